# What the fields of files mean, in Chinese, by the English text: for `kk explain`.
#
# `cargo test --lib explain::` prints the entries that are missing, ready to be pasted here.

# Cluster
"A whole cluster file, as written.": 完整的集群配置文件，与写入时一致。
"kubekey.kubesphere.io/v1alpha2.": 固定为 kubekey.kubesphere.io/v1alpha2。
"Cluster.": 固定为 Cluster。
"The name of an object.": 对象的名称。
"Name of the cluster or the manifest. The directory with the site's keys and journal has this name.": 集群或清单的名称。保存现场密钥和操作日志的目录也用这个名称。
"Kept, but not used.": 会保留，但不使用。
"All settings of a cluster.": 集群的全部设置。
"The hosts, reached over SSH.": 通过 SSH 连接的主机。
"Name of the node. kk sets the host's name to it.": 节点名称。kk 会把主机名也设为它。
"Address for SSH. Default: internalAddress.": SSH 连接的地址。默认与 internalAddress 相同。
"Address inside the cluster; \"IPv4,IPv6\" for dual stack. Default: address.": 集群内部使用的 IP；双栈写成 "IPv4,IPv6"。默认与 address 相同。
"How kk reaches the host: over SSH, or without it where kk runs on the host itself. (kk)": kk 如何连接主机：通过 SSH；如果 kk 就在这台主机上运行，也可以不用 SSH。(kk)
"ssh, or local for the machine on which kk runs. kk must be root there.": ssh；或 local，表示运行 kk 的这台机器，kk 必须以 root 身份运行。
"With local: the content of /etc/machine-id there. On any other machine, kk refuses to touch the host.": 用于 local：那台机器的 /etc/machine-id 的内容。在其他机器上，kk 拒绝操作这台主机。
"SSH port. Default: Port of ~/.ssh/config for the host, else 22.": SSH 端口。默认取 ~/.ssh/config 中这台主机的 Port，没有则为 22。
"SSH user. Users other than root need sudo. Default: User of ~/.ssh/config for the host, else root.": SSH 用户。不是 root 的用户需要 sudo 权限。默认取 ~/.ssh/config 中这台主机的 User，没有则为 root。
"Jump hosts, as in OpenSSH's ProxyJump: [user@]host[:port], separated by commas, or none. A host of this file may be one. Default: ProxyJump of ~/.ssh/config for the host. (kk)": 跳板机，写法与 OpenSSH 的 ProxyJump 相同：[用户@]主机[:端口]，多台用逗号分隔；none 表示不用。可以是本文件中的主机。默认取 ~/.ssh/config 中这台主机的 ProxyJump。(kk)
"SSH and sudo password.": SSH 和 sudo 的密码。
"A private key, inline.": 直接写在这里的私钥内容。
"Path of a private key; ~/ is the home of the user who runs kk. Default: IdentityFile of ~/.ssh/config for the host; where the host has neither a key nor a password, those of id_ed25519, id_ecdsa and id_rsa in ~/.ssh that exist. The SSH agent's keys come last.": 私钥文件的路径；~/ 是运行 kk 的用户的主目录。默认取 ~/.ssh/config 中这台主机的 IdentityFile；如果主机既没有密钥也没有密码，则使用 ~/.ssh 下已有的 id_ed25519、id_ecdsa 和 id_rsa。最后才尝试 SSH agent 中的密钥。
"Passphrase of the private key. (kk)": 私钥的口令。(kk)
"amd64 or arm64. Default: the architecture that the host reports.": amd64 或 arm64。默认为主机自己报告的架构。
"Timeout for connecting over SSH, in seconds.": SSH 连接的超时时间，单位为秒。
"Labels of the node.": 节点的标签。
"Which hosts do what.": 每种角色由哪些主机担任。
"How all hosts reach the API server.": 所有主机访问 API server 的入口。
"haproxy, keepalived, kube-vip, or empty for no load balancer by kk.": haproxy、keepalived、kube-vip；留空表示 kk 不安装负载均衡。
"A virtual IP that moves between the control planes, by VRRP.": 虚拟 IP，通过 VRRP 在控制平面之间切换。
"The same, by a lease of the API and ARP.": 同上，通过 API 的 Lease 和 ARP 切换。
"Name of the endpoint; written to the hosts' /etc/hosts.": API 入口的域名，会写入各主机的 /etc/hosts。
"Whether the site's DNS resolves domain.": 域名是否由现场的 DNS 解析。
"Address of a load balancer or a virtual IP. Default: the first control plane.": 负载均衡的地址，或虚拟 IP。默认为第一个控制平面。
"Port of the endpoint.": API 入口的端口。
"Settings of kube-vip.": kube-vip 的设置。
"ARP or BGP.": ARP 或 BGP。
"Settings of the operating system.": 操作系统的设置。
"NTP servers; a host's name makes that host the server of the others.": NTP 服务器；写某台主机的名称，则由它为其他主机提供时间。
"Time zone such as Asia/Shanghai.": 时区，例如 Asia/Shanghai。
"Additional RPM packages, from the bundle's ISO.": 额外安装的 RPM 软件包，来自制品包中的 ISO。
"Additional Debian packages, from the bundle's ISO.": 额外安装的 Debian 软件包，来自制品包中的 ISO。
"Scripts that run after the checks, before anything else changes on hosts.": 检查通过之后、开始改动主机之前运行的脚本。
"Bash text.": Bash 脚本的内容。
"Role whose hosts run it. Empty: all hosts.": 在哪种角色的主机上运行。留空则在所有主机上运行。
"Files that are copied beside the script.": 与脚本一起复制到主机上的文件。
"Scripts that run after the cluster is ready, before the addons.": 集群就绪之后、安装 addon 之前运行的脚本。
"Scripts that run last.": 最后运行的脚本。
"Do not change the operating system: its name, kernel settings, swap and clock. kk still writes the names of the endpoint and the registry, which nodes need, and the lines of dns.nodeEtcHosts into /etc/hosts.": 不修改操作系统：主机名、内核参数、swap 和时钟都保持原样。节点需要的 API 入口和镜像仓库域名，以及 dns.nodeEtcHosts 中的行，kk 仍会写入 /etc/hosts。
"Version and settings of Kubernetes.": Kubernetes 的版本和设置。
"kubernetes, k3s or k8e.": kubernetes、k3s 或 k8e。
"With its v. Default: the version in the bundle.": 带 v 的版本号。默认为制品包中的版本。
"Name of the cluster, and domain of its hosts in /etc/hosts.": 集群名称，也是 /etc/hosts 中各主机的域名后缀。
"DNS domain of services. Default: cluster.local, or that of the running cluster.": Service 的 DNS 域名。默认为 cluster.local；已有集群则沿用其域名。
"Do not install kube-proxy: the network plugin replaces it.": 不安装 kube-proxy，由网络插件代替它。
"Masquerade the client addresses of all services.": 对所有 Service 的客户端地址做 SNAT。
"Maximum number of pods on a node.": 每个节点最多运行多少个 Pod。
"Maximum number of processes in a pod; -1 for no limit.": 每个 Pod 最多有多少个进程；-1 表示不限制。
"Prefix length of each node's part of the pod range.": 从 Pod 网段中分给每个节点的子网的掩码长度。
"The same for IPv6.": 同上，用于 IPv6。
"Additional names in the API server's certificate.": API server 证书中额外包含的域名和 IP。
"ipvs, iptables or nftables.": ipvs、iptables 或 nftables。
"Renew kubeadm's certificates in their last month, with a timer on the control planes.": 由控制平面上的定时器，在 kubeadm 证书到期前一个月内更新它们。
"A DNS cache on each node.": 每个节点上的 DNS 缓存。
"containerd, docker, crio or isula.": containerd、docker、crio 或 isula。
"Socket of the container runtime. Default: that of containerManager.": 容器运行时的 socket。默认由 containerManager 决定。
"Labels nodes with the features of their hardware.": 按硬件特性给节点加标签。
"Kata Containers: pods in small virtual machines.": Kata Containers：让 Pod 在小型虚拟机中运行。
"flag=value, without the dashes.": 写成 参数=值，不带开头的短横线。
"As apiserverArgs.": 写法与 apiserverArgs 相同。
"Feature gate → true or false, for all Kubernetes components.": 特性开关 → true 或 false，对 Kubernetes 的所有组件生效。
"Merged over the rendered KubeletConfiguration.": 合并到 kk 生成的 KubeletConfiguration 中，并覆盖其中的同名项。
"Merged over the rendered KubeProxyConfiguration.": 合并到 kk 生成的 KubeProxyConfiguration 中，并覆盖其中的同名项。
"Audit logs of the API server.": API server 的审计日志。
"containerd knows NVIDIA's runtime as nvidia. The hosts need the NVIDIA Container Toolkit, and pods a RuntimeClass with this handler.": 在 containerd 中以 nvidia 为名注册 NVIDIA 运行时。主机需要 NVIDIA Container Toolkit，Pod 需要使用该 handler 的 RuntimeClass。
"Checks of kubeadm to skip, such as SystemVerification. (kk)": 要跳过的 kubeadm 检查，例如 SystemVerification。(kk)
"Settings of containerd. (kk)": containerd 的设置。(kk)
"Merged over the rendered config.toml (configuration version 3), table by table.": 按表合并到 kk 生成的 config.toml（配置版本 3）中，并覆盖其中的同名项。
"Version-independent settings of etcd.": 与版本无关的 etcd 设置。
"kubekey: on the hosts of role etcd; kubeadm: on the control planes; external: an existing etcd.": kubekey：在角色为 etcd 的主机上；kubeadm：在控制平面上；external：使用已有的 etcd。
"kk, as a systemd service on the hosts of role etcd.": 由 kk 作为 systemd 服务，运行在角色为 etcd 的主机上。
"The same, on the control planes and nowhere else.": 同上，但只运行在控制平面上。
"An etcd cluster that kk does not manage.": 不由 kk 管理的 etcd 集群。
"Where etcd is, with type external.": type 为 external 时，etcd 的位置。
"Client URLs: https://192.0.2.21:2379.": 客户端 URL，例如 https://192.0.2.21:2379。
"CA certificate of the members, on this machine.": etcd 成员的 CA 证书，本机上的文件。
"Certificate that API servers show to etcd.": API server 访问 etcd 时出示的证书。
"Port for clients.": 客户端端口。
"Port for the other members.": etcd 成员之间通信的端口。
"Directory on the members for snapshots.": 成员上存放快照的目录。
"Minutes between two snapshots of the timer. 1440: every night at 2:00. 0: never.": 定时快照的间隔，单位为分钟。1440 表示每天凌晨 2:00；0 表示不做快照。
"How many snapshots the timer keeps on a member.": 每个成员上保留多少个定时快照。
"Directory for the script of the timer.": 定时快照脚本所在的目录。
"Data directory of etcd.": etcd 的数据目录。
"Milliseconds.": 单位为毫秒。
"Changes between two snapshots.": 两次快照之间的变更次数。
"Hours.": 单位为小时。
"basic or extensive.": basic 或 extensive。
"Bytes.": 单位为字节。
"debug, info, warn, error, panic or fatal.": debug、info、warn、error、panic 或 fatal。
"Name resolution in the cluster.": 集群的域名解析。
"Lines for CoreDNS's hosts plugin.": 写入 CoreDNS hosts 插件的行。
"Lines for the hosts' /etc/hosts.": 写入各主机 /etc/hosts 的行。
"Settings of CoreDNS.": CoreDNS 的设置。
"Lines for the Corefile.": 写入 Corefile 的行。
"Zones that other name servers answer for.": 由其他 DNS 服务器解析的域。
"Seconds.": 单位为秒。
"Rules of the rewrite plugin.": rewrite 插件的规则。
"Name servers for names outside the cluster. Default: those of the host.": 解析集群外部域名的 DNS 服务器。默认使用主机的 DNS 服务器。
"Settings of the DNS cache on each node.": 节点 DNS 缓存的设置。
"The network plugin and the address ranges.": 网络插件和网段。
"calico, flannel, cilium, kubeovn, hybridnet or none. kk installs Calico, flannel, Cilium, or none.": calico、flannel、cilium、kubeovn、hybridnet 或 none。kk 可以安装 Calico、flannel、Cilium，或不安装网络插件。
"Range of the addresses of pods.": Pod 的网段。
"Range of the addresses of services.": Service 的网段。
"Several networks for a pod, with Multus.": 用 Multus 让一个 Pod 接入多个网络。
"Settings of flannel.": flannel 的设置。
"vxlan, host-gw or another backend of flannel.": vxlan、host-gw，或 flannel 的其他 backend。
"Send packets directly to nodes on the same network.": 发往同一网络中其他节点的数据包直接路由，不封装。
"Settings of Calico.": Calico 的设置。
"Always, CrossSubnet or Never.": Always、CrossSubnet 或 Never。
"Bytes; 0: detected by Calico.": 单位为字节；0 表示由 Calico 自动检测。
"How Calico detects a host's address, such as interface=eth0.": Calico 如何检测主机的地址，例如 interface=eth0。
"Whether Calico creates an address pool for the pod range.": 是否让 Calico 为 Pod 网段创建 IPPool。
"Calico's cache in front of the API server, for many nodes.": Calico 在 API server 前的缓存，适合节点很多的集群。
"Calico's controllers.": Calico 的控制器。
"Settings of Kube-OVN.": Kube-OVN 的设置。
"Addresses of the network between nodes and pods.": 节点与 Pod 之间网络的网段。
"Label of the nodes that run OVN's databases.": 运行 OVN 数据库的节点的标签。
"geneve, vxlan or stt.": geneve、vxlan 或 stt。
"Packet processing in user space.": 在用户态处理数据包。
"The switch on each node.": 每个节点上的虚拟交换机。
"The controller.": 控制器。
"geneve or vlan.": geneve 或 vlan。
"The CNI plugin.": CNI 插件。
"The network probe. KubeKey's default address is in the internet; kk has no default.": 网络探测程序。KubeKey 默认探测互联网上的地址；kk 没有默认值。
"Settings of Hybridnet.": Hybridnet 的设置。
"Whether to create networks.": 是否创建网络。
"Storage classes.": StorageClass 的设置。
"Local volumes with OpenEBS.": 用 OpenEBS 提供本地卷。
"The private registry.": 私有镜像仓库。
"registry (the distribution registry) or harbor. Default: registry.": registry（distribution 仓库）或 harbor。默认为 registry。
"Host name of the registry, with the port if it is not 443, and the directory of all images if there is one: registry.example:5000/platform.": 镜像仓库的域名；端口不是 443 时带上端口；所有镜像都在某个目录下时带上目录：registry.example:5000/platform。
"Use HTTP without TLS for the private registry. Files for KubeKey 2 have auths.*.plainHTTP instead.": 用不带 TLS 的 HTTP 访问私有镜像仓库。KubeKey 2 的文件写在 auths.*.plainHTTP 中。
"A namespace in which every image is also available, under the last part of its name.": 每个镜像在这个命名空间下也有一份，名称取原名的最后一段。
"Replaces the namespace of images.": 替换镜像的命名空间。
"changePrefix.": 固定为 changePrefix。
"Mirrors of Docker Hub, as URLs. Nodes ask them for images that the private registry does not have.": Docker Hub 的镜像站 URL。私有镜像仓库里没有的镜像，节点从这里拉取。
"Registries without TLS, or with a certificate that is not checked.": 不使用 TLS，或不校验证书的镜像仓库。
"Registry host → its mirrors. Nodes ask them for images that the private registry does not have.": 镜像仓库域名 → 它的镜像站。私有镜像仓库里没有的镜像，节点从这里拉取。
"A URL, or several URLs that are tried in order.": 一个 URL，或按顺序尝试的多个 URL。
"Address of Docker's bridge.": Docker 网桥的地址。
"Data directory of containerd, for images and containers. Default: /var/lib/containerd.": containerd 的数据目录，存放镜像和容器。默认为 /var/lib/containerd。
"Data directory of Docker, for images and containers.": Docker 的数据目录，存放镜像和容器。
"The name of dockerDataDir and containerdDataDir in KubeKey 3.0.": KubeKey 3.0 中 dockerDataDir 和 containerdDataDir 的名称。
"Data directory of the registry.": 镜像仓库的数据目录。
"Registry host → credentials. kk pushes images with them. Nodes have another account: see pull.": 镜像仓库域名 → 账号。kk 用它推送镜像。节点使用另外的账号：见 pull。
"Do not check the registry's certificate.": 不校验镜像仓库的证书。
"Use HTTP without TLS.": 使用不带 TLS 的 HTTP。
"Directory with the files of caFile, certFile and keyFile as Docker names them: ca.crt, client.cert, client.key.": 存放 caFile、certFile 和 keyFile 的目录，文件名与 Docker 的约定相同：ca.crt、client.cert、client.key。
"PEM file of the CA that signed the registry's certificate.": 签发镜像仓库证书的 CA，PEM 文件。
"PEM file of a certificate: for the registry that kk installs, the one that it presents; for another one, that of the client.": 证书的 PEM 文件：对 kk 安装的镜像仓库，是它出示的证书；对其他镜像仓库，是客户端证书。
"PEM file of its key.": 该证书私钥的 PEM 文件。
"Other hosts that belong to this registry, such as its token server or blob store. Inside the air gap, kk connects only to hosts in this list and to hosts of the cluster. On the connected side, a token server in this list may get the password over plain HTTP if the registry itself uses plain HTTP. (kk)": 属于这个镜像仓库的其他主机，例如 token 服务器或 blob 存储。在离线侧，kk 只连接这里列出的主机和集群的主机。在联网侧，如果镜像仓库本身使用 HTTP，这里列出的 token 服务器也可能通过 HTTP 收到密码。(kk)
"How nodes pull images. (kk)": 节点如何拉取镜像。(kk)
"Port for pulls by nodes on the registry that kk installs. It accepts no pushes.": 节点从 kk 安装的镜像仓库拉取镜像的端口。这个端口不接受推送。
"Account of nodes. Default: nodes; for a registry that kk does not install, the one in auths.": 节点使用的账号。默认为 nodes；镜像仓库不是 kk 安装的，则默认为 auths 中的账号。
"Password of this account. Default: random, for the registry that kk installs.": 这个账号的密码。kk 安装的镜像仓库默认随机生成。
"A free address that the registry's name leads to. If the host that has it goes down, another registry host takes it. For registries on two or more hosts. (kk)": 一个空闲的 IP，镜像仓库的域名指向它。持有它的主机出故障时，由另一台镜像仓库主机接管。用于部署在两台及以上主机的镜像仓库。(kk)
"Settings for type: harbor. (kk)": type 为 harbor 时的设置。(kk)
"Install Trivy, which finds known vulnerabilities in images. The bundle must contain the image trivy-db, and trivy-java-db for images with Java programs.": 安装 Trivy，用来发现镜像中的已知漏洞。制品包中必须有镜像 trivy-db；要检查含 Java 程序的镜像，还要有 trivy-java-db。
"Project name → its settings.": 项目名称 → 它的设置。
"Let everybody pull without a login.": 允许所有人不登录就拉取镜像。
"The most that its images may take, such as 50Gi. Default: no limit.": 镜像最多占用的空间，例如 50Gi。默认不限制。
"Keep only this many of the newest tags of each repository; Harbor removes older ones every night. Not for projects with images of the bundle.": 每个仓库只保留最新的这么多个 tag，Harbor 每晚删除更早的。不能用于存放制品包镜像的项目。
"An existing PostgreSQL for Harbor's data.": Harbor 使用的已有 PostgreSQL。
"Address, or a name that DNS resolves.": IP，或 DNS 能解析的域名。
"Name of the database.": 数据库名称。
"disable, require, verify-ca or verify-full.": disable、require、verify-ca 或 verify-full。
"An existing Redis or Valkey.": 已有的 Redis 或 Valkey。
"host:port; with sentinelMaster, the sentinels, separated by commas.": 主机:端口；填写 sentinelMaster 时，这里写各个 sentinel，用逗号分隔。
"Name of the master that the sentinels watch.": 由 sentinel 监视的 master 的名称。
"An S3 bucket for images, instead of registryDataDir.": 存放镜像的 S3 存储桶，代替 registryDataDir。
"URL of the service, such as https://s3.example:9000.": 服务的 URL，例如 https://s3.example:9000。
"Default: us-east-1.": 默认为 us-east-1。
"Directory in the bucket.": 存储桶中的目录。
"PEM file of the CA that signed the service's certificate.": 签发该服务证书的 CA，PEM 文件。
"Metrics, alerts and dashboards. (kk)": 监控指标、告警和仪表盘。(kk)
"Install Prometheus, Alertmanager, rules and dashboards, and an exporter on every host.": 安装 Prometheus、Alertmanager、告警规则和仪表盘，并在每台主机上安装 exporter。
"prometheus, or victoriametrics for large sites. Both have the same targets, rules and dashboards.": prometheus；规模较大时可用 victoriametrics。两者的采集目标、告警规则和仪表盘相同。
"How long metrics are kept.": 监控指标保留多久。
"Size of the volume of each Prometheus or VictoriaMetrics.": 每个 Prometheus 或 VictoriaMetrics 的卷的大小。
"Default: local, directories on nodes. kk installs this class too.": 默认为 local，即节点上的目录，这个 StorageClass 也由 kk 安装。
"Port of the web pages, on every node.": 网页的端口，每个节点上都有。
"Receivers of alerts. Without one, alerts are only on the web pages.": 接收告警的对象。不填写时，告警只显示在网页上。
"webhook, email, dingtalk, wecom or feishu.": webhook、email、dingtalk（钉钉）、wecom（企业微信）或 feishu（飞书）。
"URL that alerts are sent to. For chat groups, it contains the token.": 发送告警的 URL。群机器人的 URL 中包含 token。
"Secret that signs messages to DingTalk and Feishu.": 给发往钉钉和飞书的消息签名的密钥。
"For email: recipients.": 用于 email：收件人。
"For email: sender.": 用于 email：发件人。
"For email: SMTP server and port.": 用于 email：SMTP 服务器和端口。
"For email: user name on the server.": 用于 email：服务器上的用户名。
"For email: password of this user.": 用于 email：该用户的密码。
"For email: required, or none for a server without TLS.": 用于 email：required；服务器不支持 TLS 时写 none。
"For email: CA certificate in PEM format, if a private CA signed the certificate of the server.": 用于 email：服务器证书由私有 CA 签发时，写这个 CA 证书的 PEM 内容。
"Only alerts of these severities. Default: critical and warning.": 只接收这些级别的告警。默认为 critical 和 warning。
"Always fires. If it stops, monitoring is down.": 一直触发：收不到它，就说明监控已经停止工作。
"Only alerts with these labels, as Alertmanager writes matchers: alertname=~\"Etcd.*\", node=\"node5\".": 只接收带有这些标签的告警，写法与 Alertmanager 的 matcher 相同：alertname=~"Etcd.*"、node="node5"。
"en or zh.": en 或 zh。
"Alerts that no receiver gets. They stay on the web pages.": 不发送给任何人的告警。它们仍显示在网页上。
"Name of the alert, such as DiskFull. Default: all.": 告警名称，例如 DiskFull。默认为全部告警。
"Host of the cluster file. Default: all.": 集群配置文件中的主机。默认为全部主机。
"Merged over the values of the chart.": 合并到 chart 的 values 中，并覆盖其中的同名项。
"Logs of all pods. (kk)": 所有 Pod 的日志。(kk)
"Install VictoriaLogs, and an agent on every node.": 安装 VictoriaLogs，并在每个节点上安装采集程序。
"How long logs are kept.": 日志保留多久。
"Size of the volume with the logs.": 存放日志的卷的大小。
"Charts and manifests that are installed after the cluster is ready.": 集群就绪之后安装的 chart 和 manifest。
"Source of an addon.": addon 的来源。
"A Helm chart.": Helm chart。
"A file of values, or several, the later over the earlier: beside the cluster file, or in the bundle.": values 文件，可以有多个，后面的覆盖前面的：在集群配置文件旁边，或在制品包中。
"Plain manifests.": 普通的 Kubernetes manifest。
"Timeout of one attempt, in seconds. (kk)": 每次尝试的超时时间，单位为秒。(kk)
"KubeSphere 4, an addon.": KubeSphere 4，以 addon 的方式安装。
"The checks before an installation. (kk)": 安装前的检查。(kk)
"Names of checks that only warn when they fail, such as memory.": 不通过时只警告、不停止的检查，例如 memory。
"Requirements for bundles, checked before they are read. (kk)": 对制品包的要求，在读取之前检查。(kk)
"Public keys, as lines such as ssh-ed25519 AAAA… release key. One of them, or a key that they endorsed, must have signed the bundle. Without this list, bundles need no signature.": 公钥，每行如 ssh-ed25519 AAAA… release key。制品包必须由其中一个密钥，或由它们认可的密钥签名。不填写时，制品包不需要签名。
"Public keys that are always refused, even if a trusted key endorsed them.": 一律拒绝的公钥，即使受信任的密钥认可过它。
"Approval of changes to applications by a second person. (kk)": 由第二个人审批对应用的变更。(kk)
"Public keys, as lines such as ssh-ed25519 AAAA… head of operations. kk app deploy, restore and remove then run only a saved plan that one of these keys has signed. Going back needs no approval.": 公钥，每行如 ssh-ed25519 AAAA… head of operations。填写后，kk app deploy、restore 和 remove 只执行由其中一个密钥签过名的已保存计划。回滚到旧版本不需要审批。

# Manifest
"A whole manifest file, as written.": 完整的清单文件，与写入时一致。
"Manifest.": 固定为 Manifest。
"The contents of the bundle.": 制品包的内容。
"Architectures of the hosts: amd64, arm64.": 主机的架构：amd64、arm64。
"Operating systems whose packages are packed.": 需要打包系统软件包的操作系统。
"amd64 or arm64.": amd64 或 arm64。
"linux.": 固定为 linux。
"ID of os-release, such as debian.": os-release 中的 ID，例如 debian。
"VERSION_ID of os-release, such as 12.": os-release 中的 VERSION_ID，例如 12。
"Display name.": 显示用的名称。
"Where an operating system's packages come from.": 操作系统软件包的来源。
"An ISO image with a package repository. url has priority over localPath.": 带有软件包仓库的 ISO 镜像。url 优先于 localPath。
"Path on the exporting machine, relative to the manifest.": 执行导出的机器上的路径，相对于清单文件。
"SHA-256 of the image, as hex digits. It is always checked.": ISO 镜像的 SHA-256，十六进制。每次都会校验。
"Kubernetes releases. Several versions of one type are allowed.": Kubernetes 的版本。同一类型可以写多个版本。
"With its v.": 带 v 的版本号。
"Programs that are installed on hosts, by version.": 安装到主机上的程序及其版本。
"A program and its version.": 程序及其版本。
"As in the releases of the program, mostly with a v.": 与该程序发布时的版本号一致，多数带 v。
"The CNI plugins of containernetworking.": containernetworking 的 CNI 插件。
"Version of etcd, and the intermediate versions for an upgrade to it.": etcd 的版本，以及升级到它所需的中间版本。
"(kk) Intermediate versions for members of an older etcd. An upgrade from etcd 3.5 to 3.6 needs 3.5.32 or a later 3.5. kk upgrade plan writes them.": (kk) 供旧版 etcd 成员使用的中间版本。从 etcd 3.5 升级到 3.6，需要 3.5.32 或更新的 3.5 版本。由 kk upgrade plan 写入。
"containerd or docker.": containerd 或 docker。
"(kk) KubeKey picks a version itself.": (kk) KubeKey 自行选择版本。
"The distribution registry.": distribution 镜像仓库。
"Metrics of hosts; the addon monitoring adds it. (kk)": 采集主机的监控指标；addon monitoring 会带上它。(kk)
"This program, for the machine that installs from the bundle. (kk)": kk 本身，供使用制品包安装的机器使用。(kk)
"Image references with a tag or a digest, from any registry. A name without a registry means Docker Hub. For an image that exists only for some architectures, write {name: quay.io/x/y:1, arches: [amd64]}.": "带 tag 或摘要的镜像地址，可以来自任何镜像仓库。不写仓库时表示 Docker Hub。只有部分架构的镜像写成 {name: quay.io/x/y:1, arches: [amd64]}。"
"Reference of the image.": 镜像地址。
"Architectures of this image, instead of those of the bundle: amd64, arm64, arm/v7, or only all for everything in its index. Default: the architectures of the bundle.": 这个镜像的架构，代替制品包的架构：amd64、arm64、arm/v7；只写 all 表示 index 中的全部内容。默认为制品包的架构。
"Instead of a registry: an archive from docker save or podman save on the exporting machine, relative to the manifest.": 代替镜像仓库：执行导出的机器上由 docker save 或 podman save 生成的归档，路径相对于清单文件。
"Signatures, attestations and bills of materials that registries have beside the images. {} carries all of them. (kk)": 镜像仓库中与镜像放在一起的签名、证明和物料清单。写 {} 表示全部携带。(kk)
"Images that must be signed. The export stops if one is not.": 必须有签名的镜像。有一个没有签名，导出就会停止。
"How the names of these images begin, such as registry.example/team/. Empty: all images.": 这些镜像名称的开头，例如 registry.example/team/。留空表示全部镜像。
"Public keys of cosign, as PEM files. Paths are relative to the manifest.": cosign 的公钥，PEM 文件。路径相对于清单文件。
"The registries that images are pulled from.": 拉取镜像的来源仓库。
"Registry host → credentials and TLS settings.": 镜像仓库域名 → 账号和 TLS 设置。
"Helm charts. (kk)": Helm chart。(kk)
"As in its Chart.yaml.": 与 Chart.yaml 中的相同。
"As in its Chart.yaml: one version, not a range.": 与 Chart.yaml 中的相同：一个确定的版本，不能是范围。
"Where it is published: https://charts.example.org/stable, which has an index.yaml, or oci://registry.example.org/charts, which has the chart under its name.": 发布 chart 的地址：https://charts.example.org/stable，其中有 index.yaml；或 oci://registry.example.org/charts，其中有同名的 chart。
"Instead of repo: an archive (.tgz) or a chart directory on the exporting machine, relative to the manifest.": 代替 repo：执行导出的机器上的归档（.tgz）或 chart 目录，相对于清单文件。
"SHA-256 of the archive, as hex digits. Without it, kk checks the digest in the repository's index, or that of the first download.": 归档的 SHA-256，十六进制。不填写时，kk 核对仓库 index 中的摘要，或首次下载时的摘要。
"Addons by name, with their charts and images. kk addon catalogue lists them. (kk)": 按名称携带 addon，包括它们的 chart 和镜像。kk addon catalogue 列出可选的名称。(kk)
"Number of the delivery. Increase it each time: a site refuses a lower number than it has. (kk)": 交付编号。每次交付都要增大：现场拒绝比已有编号更低的制品包。(kk)
"Additional files, packed unchanged. (kk)": 原样打包的其他文件。(kk)
"Name below files/ in the bundle.": 在制品包中 files/ 下的名称。
"SHA-256, as hex digits. A file from a URL should have it; without it, the lock pins the first download.": SHA-256，十六进制。从 URL 下载的文件应当填写；不填写时，锁文件以首次下载的内容为准。

# Application
"A whole Application file, as written by the vendor.": 完整的应用文件，与供应商写入时一致。
"Application.": 固定为 Application。
"What the product consists of, and what a site is asked.": 产品由什么组成，以及需要现场回答的问题。
"Version of the product, such as 2026.12.0.": 产品版本，例如 2026.12.0。
"Number of the delivery. Increase it each time: a site refuses a lower number than it has.": 交付编号。每次交付都要增大：现场拒绝比已有编号更低的制品包。
"The oldest version that this one can follow directly. Older sites must install a version between them first.": 可以直接升级到当前版本的最早版本。比它更早的现场，必须先安装中间的某个版本。
"A text file about the changes, relative to this file. kk app deploy shows it before it asks.": 说明改动内容的文本文件，路径相对于本文件。kk app deploy 在询问之前显示它。
"Version of Helm that installs the application. Default: the newest that kk knows.": 安装应用的 Helm 版本。默认为 kk 所知的最新版本。
"Version of kubectl for machines that have none, at sites whose clusters kk did not install. Default: the newest that kk knows.": kubectl 的版本，用于集群不是由 kk 安装、机器上也没有 kubectl 的现场。默认为 kk 所知的最新版本。
"Images that neither services nor stores name: those of charts.": services 和 stores 都没有写到的镜像，即 chart 使用的镜像。
"The registries that images are pulled from at the export.": 导出时拉取镜像的来源仓库。
"Signatures that registries have beside the images, as in a manifest.": 镜像仓库中与镜像放在一起的签名，写法与清单相同。
"What the cluster must have. It is checked before anything changes.": 对集群的要求，在做任何改动之前检查。
"Versions of Kubernetes, such as >=1.33.": Kubernetes 的版本范围，例如 >=1.33。
"Helm releases that must be installed, such as the addon haproxy-ingress.": 必须已经安装的 Helm release，例如 addon haproxy-ingress。
"Number of nodes that are ready and take pods.": 就绪且可以调度 Pod 的节点数。
"Questions that a site answers once.": 现场只需回答一次的问题。
"Letters, digits and _.": 只能使用字母、数字和 _。
"The question, for people.": 给人看的问题。
"The question in Chinese.": 中文的问题。
"text, number or boolean. Without it, the type of the default.": text、number 或 boolean。不填写时与默认值的类型相同。
"Answer of sites that give none. A setting without a default must be answered.": 现场没有回答时采用的配置值。没有默认值的设置必须回答。
"The only answers that are accepted.": 只接受这些配置值。
"Lowest number.": 最小值。
"Highest number.": 最大值。
"The answer is kept in a Secret. It comes from a file of the site; without one, kk generates a password.": 配置值保存在 Secret 中，从现场的文件读取；没有文件时，由 kk 生成密码。
"The answer is the content of a file of the site, such as a licence.": 配置值是现场某个文件的内容，例如许可证。
"What keeps data, such as a database. A rollback never puts an older image on a volume that a newer one has run on.": 保存数据的部分，例如数据库。更新的镜像在卷上运行过之后，回滚不会再换回旧镜像。
"Access key that may list, read, write and delete objects.": 有权列出、读取、写入和删除对象的 Access Key。
"An image with sh and tar that reads and writes the volumes of services for backups. Default: the image of a store.": 带有 sh 和 tar 的镜像，备份时用它读写服务的卷。默认使用数据存储的镜像。
"Backups of applications outside their nodes. (kk)": 保存在应用节点之外的备份。（kk）
"CPU and memory of the Job's pod. A namespace with a quota needs them.": Job 的 Pod 使用的 CPU 和内存。命名空间有配额时必须填写。
"Command in its pod. The variables KK_OLD and KK_NEW have the values. It may run twice.": 在它的 Pod 中运行的命令。新旧值在环境变量 KK_OLD 和 KK_NEW 中。可能执行两次。
"How a store gets a new value of this secret. Without it, kk refuses to change a password that a store uses.": 数据存储如何改用这个密码的新值。不填写时，kk 拒绝修改数据存储所用的密码。
"How many backups of each application are kept. Older ones are deleted after a new one has succeeded.": 每个应用保留的备份份数。新备份成功后才删除旧备份。
"How stores are backed up and restored, in addition to migrate.backup.": migrate.backup 之外的数据存储如何备份和恢复。
"Its container. Default: the first.": 容器名称。默认为第一个容器。
"Makes the chart a store: it is installed before the migration, keeps running while services are stopped, and can be named in a backup.": 把 chart 作为数据存储：在迁移之前安装，服务停止时继续运行，并且可以在备份中引用。
"Name of an existing bucket.": 已存在的存储桶的名称。
"Numeric user and group of the Job's pod. Default: that of a store or service with the same image.": Job 的 Pod 使用的用户和组 ID。默认与使用同一镜像的数据存储或服务相同。
"PEM file with the CA of the server, relative to this file.": 服务器 CA 证书的 PEM 文件，路径相对于本文件。
"Prefix of the object keys.": 对象名称的前缀。
"Region of the bucket. Default: us-east-1.": 存储桶所在的区域。默认为 us-east-1。
"S3-compatible storage, instead of the directory.": S3 兼容存储，代替目录。
"Secret of the access key.": Access Key 对应的 Secret Key。
"Stop the services during the backup. Stores without a backup command are then backed up too, as files.": 备份期间停止服务。此时没有备份命令的数据存储也会以文件形式备份。
"The directory on that host.": 该主机上的目录。
"The host that takes the backups, and stores them unless s3 is set. Default with s3: the first control plane.": 执行备份的主机；没有设置 s3 时，备份也保存在这台主机上。设置 s3 时默认为第一个控制平面节点。
"The pod as kubectl exec takes it, such as {{ application }}-db-0 or service/db-primary.": Pod，写法与 kubectl exec 相同，例如 {{ application }}-db-0 或 service/db-primary。
"The public key that backups are encrypted to, from age-keygen -pq. Default: a key that kk creates in the .kk directory.": 加密备份所用的公钥，由 age-keygen -pq 生成。默认使用 kk 在 .kk 目录中生成的密钥。
"Time between two backups, such as 6h, or never.": 两次备份的间隔，例如 6h，或 never。
"Time of day of a backup every 24h, by the host's clock.": 间隔为 24h 时每天备份的时间，以主机的时钟为准。
"URL of the server, such as https://s3.example.com:9000.": 服务器的 URL，例如 https://s3.example.com:9000。
"Version of the data that the services need. Increase it by one with each migration: a site that skips a release is then refused or backed up, as needed.": 服务需要的数据版本。每次迁移加一：现场跳过某个版本时，kk 据此拒绝或先备份。
"kk app backup applies it": 由 kk app backup 应用
"Reference of the image, with a tag or a digest.": 镜像地址，带 tag 或摘要。
"Number of pods. Default: 1, which is also the most for a store.": Pod 的数量。默认为 1；保存数据的部分最多也只能是 1。
"Port that the pods listen on. Others reach them by the name of the service and this port.": Pod 监听的端口。其他服务用本服务的名称和这个端口访问它。
"Host name under which an ingress controller of the cluster serves the port.": 集群的 ingress 控制器对外提供这个端口时使用的域名。
"Port on every node, from 30000 to 32767, for clients outside the cluster.": 每个节点上的端口，范围是 30000 到 32767，供集群外的客户端访问。
"Environment variables.": 环境变量。
"A volume for each pod, which stays when the application is removed.": 每个 Pod 一个卷。移除应用时，卷会保留。
"Where it is in the pod.": 在 Pod 中的路径。
"Size, such as 10Gi. A later version can have a larger one if the StorageClass of the site lets volumes grow.": 大小，例如 10Gi。如果现场的 StorageClass 允许扩容，以后的版本可以改大。
"StorageClass. Without it, the default one of the cluster.": StorageClass。不填写时使用集群默认的。
"Runs at these times instead of all the time, such as 0 3 * * *.": 只在这些时间运行，而不是一直运行，例如 0 3 * * *。
"Installed only if this is true, such as {{ withSearch }}.": 只有它为 true 时才安装，例如 {{ withSearch }}。
"Numeric user and group that the pods run as.": 运行 Pod 的用户和组的数字 ID。
"Brings the data of a store to the new version, before the services start.": 在服务启动之前，把数据迁移到新版本。
"Image of the new version that knows how.": 新版本中负责迁移的镜像。
"Command with its arguments.": 命令及其参数。
"What it takes to go back to the version before.": 回滚到上一个版本需要什么。
"Nothing: the version before works with the new data.": 不需要做什么：上一个版本可以使用新的数据。
"The command of backRun.": 执行 backRun 中的命令。
"The backup is restored. The services stand still from the backup on.": 恢复备份。从备份开始，服务停止运行。
"There is no way back.": 无法回滚。
"For back: command: runs in the same image, before the old services start.": "用于 back: command：在旧版本的服务启动之前，在同一个镜像中运行。"
"How a store is backed up before the migration.": 迁移之前如何备份数据。
"Name of the store.": stores 中的名称。
"Command in its pod that writes the backup to its standard output.": 在它的 Pod 中运行的命令，把备份写到标准输出。
"Command in its pod that reads the backup from its standard input and replaces all data by it.": 在它的 Pod 中运行的命令，从标准输入读取备份，并用它替换全部数据。
"Size of the volume for backups. Default: that of the store's data.": 存放备份的卷的大小。默认与该数据卷相同。
"How long backup and migration may take, each. Default: 1h.": 备份和迁移各自最多用多久。默认为 1h。
"Helm charts of your own.": 自己的 Helm chart。
"Directory or archive, relative to this file.": 目录或归档，路径相对于本文件。
"Instead of path: where it is published, as in a manifest.": 代替 path：发布 chart 的地址，写法与清单相同。
"A file of values beside this file. {{ name }} in it is the value of a setting; {{ secrets }} is the name of the Secret that has the secret ones. Write {{ registry }} before the names of images: in clusters that kk did not install, it stands for the site's registry.": 本文件旁边的 values 文件。其中的 {{ 名称 }} 表示某项设置的配置值；{{ secrets }} 是保存机密配置值的 Secret 的名称。镜像名称前请写 {{ registry }}：在不是由 kk 安装的集群中，它表示现场的镜像仓库。
"The services. They are installed, upgraded and rolled back together.": 服务。它们一起安装、升级和回滚。
"A page that must answer when all is done.": 全部完成后必须能够访问的页面。
"Path of the page.": 页面的路径。
"How long it may take, such as 5m. Default: 2m.": 最多等待多久，例如 5m。默认为 2m。
"How long all services may take to become ready, such as 10m.": 所有服务最多用多久达到就绪，例如 10m。

# What a change does to a running cluster
"it is added to the certificates of API servers, and the kubeconfig uses it": 加入 API server 的证书，kubeconfig 也改用它
"only kk uses it, to connect to the host": 只有 kk 连接主机时使用它
"only for the check of bundles": 只用于检查制品包
"labels are added to the node, and removed if the file no longer has them": 给节点加上标签；文件中已删除的标签，也从节点上删除
"new hosts are added; the taint is removed from a control plane that is also a worker": 加入新的主机；兼作工作节点的控制平面会去掉污点
"the load balancer is installed on hosts, another one is removed, and /etc/hosts is updated": 在主机上安装这种负载均衡，移除原来的，并更新 /etc/hosts
"/etc/hosts of all hosts is updated": 更新所有主机的 /etc/hosts
"/etc/hosts of all hosts and the certificates of API servers are updated": 更新所有主机的 /etc/hosts 和 API server 的证书
"for kube-vip, which kk runs only with ARP": 用于 kube-vip，而 kk 只以 ARP 方式运行它
"chrony uses the new servers": chrony 改用新的服务器
"the time zone of all hosts changes": 修改所有主机的时区
"for packages of hosts: each installation adds missing packages, and removes none": 用于主机的软件包：每次安装时补齐缺少的，不删除任何软件包
"new and changed scripts run; the others do not run again": 运行新增和改动过的脚本，其他脚本不再运行
"names, kernel settings, swap and clock are managed, or no longer managed": 开始管理，或不再管理主机名、内核参数、swap 和时钟
"kube-proxy pods are replaced, 10 % at a time": 替换 kube-proxy 的 Pod，每次 10%
"kubelets restart: control planes and a first worker one by one, then the others": 重启 kubelet：控制平面和第一个工作节点逐台重启，然后是其余节点
"applies to new nodes; existing nodes keep their ranges": 只对新节点生效，已有节点的子网不变
"for dual-stack clusters, where it works like nodeCidrMaskSize": 用于双栈集群，作用与 nodeCidrMaskSize 相同
"they are added to the certificates of API servers": 加入 API server 的证书
"the timer on control planes is installed or removed": 在控制平面上安装或移除定时器
"for a DNS cache on nodes, which kk does not run": 用于节点上的 DNS 缓存，而 kk 不安装它
"it is installed; kk addon remove node-feature-discovery removes it": 安装它；kk addon remove node-feature-discovery 可以移除它
"static pods are replaced on control planes, one host at a time": 逐台替换控制平面上的静态 Pod
"control planes, kubelets and kube-proxy are updated in this order, each as above": 依次更新控制平面、kubelet 和 kube-proxy，方式与上面各项相同
"containerd restarts; pods keep running": 重启 containerd，Pod 继续运行
"for kubeadm, before a host joins or is upgraded": 用于主机加入或升级之前的 kubeadm 检查
"for an etcd of type external": 用于 external 类型的 etcd
"etcd members restart one by one": 逐个重启 etcd 成员
"the timer for etcd snapshots is updated": 更新 etcd 快照的定时器
"the Corefile is updated, and CoreDNS pods are replaced one by one": 更新 Corefile，并逐个替换 CoreDNS 的 Pod
"Multus is installed; kk addon remove multus removes it": 安装 Multus；kk addon remove multus 可以移除它
"flannel pods are replaced one by one": 逐个替换 flannel 的 Pod
"Calico pods are replaced one by one": 逐个替换 Calico 的 Pod
"for the IPv6 pool, when Calico creates it": 用于 Calico 创建的 IPv6 IPPool
"applies only if there is no pool; an existing pool stays": 只在没有 IPPool 时生效，已有的保持不变
"the registry gets a certificate with the new name, then nodes pull by this name": 镜像仓库换用包含新域名的证书，然后节点按新域名拉取镜像
"images are pushed under these names too; existing images stay": 镜像也按这些名称推送，已有的镜像保留
"nodes ask these mirrors for images that the private registry does not have": 私有镜像仓库里没有的镜像，节点从这些镜像站拉取
"hosts pull from these registries too, over HTTP": 主机也可以通过 HTTP 从这些镜像仓库拉取镜像
"Docker and Harbor restart": 重启 Docker 和 Harbor
"the registry that kk installs gets the account and the certificate, and kk pushes with the account": kk 安装的镜像仓库换用这个账号和证书，kk 用它推送镜像
"first the registry is changed, then the nodes": 先修改镜像仓库，再修改节点
"keepalived is installed, changed or removed on registry hosts, and /etc/hosts is updated": 在镜像仓库主机上安装、修改或移除 keepalived，并更新 /etc/hosts
"Harbor restarts, with Trivy or without": 重启 Harbor，启用或停用 Trivy
"projects are created and changed; none is removed": 创建和修改项目，不删除任何项目
"kk stops before it changes a Harbor that has its data elsewhere: data does not move by itself": 如果 Harbor 的数据在别处，kk 会先停止，不做改动：数据不会自动迁移
"Harbor restarts with it": 重启 Harbor，并使用新的值
"it is installed or removed, and its volumes stay; etcd members restart": 安装或移除监控，它的卷会保留；etcd 成员会重启
"the other engine starts without history; the volumes of the old one stay": 新的引擎没有历史数据；原来引擎的卷会保留
"the release monitoring is upgraded": 升级名为 monitoring 的 release
"the space for metrics changes; existing volumes keep their size": 修改监控指标可用的空间，已有卷的大小不变
"applies to new volumes": 只对新建的卷生效
"it is installed or removed, and its volume stays": 安装或移除日志，它的卷会保留
"the release logging is upgraded": 升级名为 logging 的 release
"the space for logs changes; the existing volume keeps its size": 修改日志可用的空间，已有卷的大小不变
"applies to a new volume": 只对新建的卷生效
"releases are installed or upgraded; releases of removed addons stay": 安装或升级 release；从文件中删除的 addon，其 release 会保留
"KubeSphere is installed; kk addon remove kubesphere removes it": 安装 KubeSphere；kk addon remove kubesphere 可以移除它
"for KubeSphere 3 and older releases": 用于 KubeSphere 3 及更早的版本
"only for the checks before hosts are changed": 只用于改动主机之前的检查
"only for changes of applications": 只用于对应用的变更
"Add the cluster's rules to firewalld or ufw.": "在 firewalld 或 ufw 中添加集群的规则。"
"Other tags for images of the addons whose chart is part of kk, such as docker.io/victoriametrics/vlagent:v1.54.0. (kk)": "为内置 chart 的 addon 指定其他 tag 的镜像，例如 docker.io/victoriametrics/vlagent:v1.54.0。（kk）"
"Set it to permissive, now and after a reboot.": "设为宽容模式，重启后仍然有效。"
"Stop and disable the firewall, as KubeKey does.": "与 KubeKey 一样，停止并禁用防火墙。"
"configure adds the cluster's rules to firewalld or ufw, and disable turns the firewall off. auto is configure on new hosts, and unchanged on hosts that were installed without rules. (kk)": "configure 在 firewalld 或 ufw 中添加集群的规则，disable 关闭防火墙。auto 对新主机相当于 configure，对安装时没有添加规则的主机相当于 unchanged。（kk）"
"configure on new hosts; unchanged on hosts that were installed without rules.": "新主机按 configure 处理；安装时没有添加规则的主机按 unchanged 处理。"
"permissive turns enforcement off, now and after a reboot. kk labels the files that it installs in either case. (kk)": "permissive 切换到宽容模式，重启后仍然有效。无论哪种设置，kk 都会给自己安装的文件打标签。（kk）"
"permissive turns enforcement off; unchanged does not turn it on again": "permissive 切换到宽容模式；改回 unchanged 不会恢复强制模式"
"rules are added, or the firewall is disabled; unchanged undoes neither": "添加规则或禁用防火墙；改为 unchanged 不会撤销"

# Services, ports, alerts and dashboards of an Application
"A PromQL query.": "PromQL 查询。"
"A PromQL query. The alert fires while it has a result. Select your pods with namespace=\"{{ application }}\".": "PromQL 查询，有结果时告警触发。用 namespace=\"{{ application }}\" 选出自己的 Pod。"
"A host name, or IP addresses separated by commas; usually {{ name }}. An IP address may have another port: 192.0.2.7:6380.": "主机名，或用逗号分隔的 IP 地址；通常写 {{ name }}。IP 地址可以另带端口：192.0.2.7:6380。"
"A probe like ready. The pod is restarted when it fails.": "与 ready 格式相同的探针，失败时重启 Pod。"
"Alert rules for the cluster's monitoring. They are installed, rolled back and removed with the application.": "集群监控的告警规则，随应用一起安装、回滚和删除。"
"Arguments for the entry point of the image, or for run.": "传给镜像入口或 run 的参数。"
"CPU and memory of each pod.": "每个 Pod 的 CPU 和内存。"
"CPU limit, such as 2.": "CPU 上限，例如 2。"
"Changes to the generated objects, by kind: Pod, Deployment, StatefulSet, CronJob, Service or Ingress. Items of lists are merged by name, and null deletes a field.": "按类型修改生成的对象：Pod、Deployment、StatefulSet、CronJob、Service 或 Ingress。列表项按 name 合并，null 表示删除字段。"
"Command in the pod.": "在 Pod 中执行的命令。"
"Command with its arguments. It replaces the entry point of the image.": "命令及其参数，会替换镜像的入口。"
"Dashboards for the cluster's monitoring.": "集群监控的仪表盘。"
"Default: /metrics.": "默认为 /metrics。"
"Default: the first TCP port of the service.": "默认为服务的第一个 TCP 端口。"
"Directories of the node: path in the pod → path on the node, with :ro for read-only. Backups do not contain them.": "节点上的目录：Pod 中的路径 → 节点上的路径，加 :ro 表示只读。备份不包含这些目录。"
"Files in the pods: path → a text or binary file beside the Application, or {{ name }} for the value of a setting.": "Pod 中的文件：路径 → Application 旁的文本或二进制文件，或用 {{ name }} 引用某个设置的值。"
"For a setting without a default: a value that the export checks the application and its charts with.": "用于没有默认值的设置：导出时用这个值检查应用和 chart。"
"Gives each pod a DNS name that survives restarts: web-0.web-pods, web-1.web-pods.": "给每个 Pod 一个重启后不变的 DNS 名称：web-0.web-pods、web-1.web-pods。"
"How long the query must have a result before the alert fires, such as 5m.": "查询持续有结果多久才触发告警，例如 5m。"
"Instead of path: several directories of the volume, by name, and where each is in the pod.": "代替 path：卷中的多个目录，名称 → 在 Pod 中的路径。"
"Instead of port: several ports. Each is 8080, 1700/udp, or has the fields below.": "代替 port：多个端口。每项写 8080、1700/udp，或使用下列字段。"
"Its port. Default: the first TCP port of the service. A Service of a chart needs it.": "端口。默认为服务的第一个 TCP 端口；chart 中的 Service 必须填写。"
"Labels that a node must have to run the pods. An empty value is left out.": "运行这些 Pod 的节点必须带有的标签。值为空的标签会被忽略。"
"Memory limit, such as 1Gi.": "内存上限，例如 1Gi。"
"Name of each line, with labels in braces: {{pod}}.": "每条曲线的名称，标签写在花括号中：{{pod}}。"
"Name of the port. Default: protocol and number, such as tcp-8080.": "端口名称。默认为协议加端口号，例如 tcp-8080。"
"Name of the service, or of a Service of a chart.": "服务的名称，或 chart 中某个 Service 的名称。"
"Number of the port.": "端口号。"
"Only requests to address whose path begins with this go to the port. Default: /.": "只把 address 上以此开头的路径转发到该端口。默认为 /。"
"Path of a page that answers with a status below 400.": "页面路径，返回的状态码应低于 400。"
"Requested CPU, such as 500m or 2.": "CPU 请求值，例如 500m 或 2。"
"Requested memory, such as 512Mi. It is also the limit, unless limits has another.": "内存请求值，例如 512Mi。limits 未另行指定时也是上限。"
"Servers outside the cluster, such as a database of the site. Pods reach each by its name here.": "集群外的服务器，例如现场的数据库。Pod 通过这里的名称访问它们。"
"TCP port that pods connect to.": "Pod 连接的 TCP 端口。"
"The graphs, two in a row.": "图表，每行两个。"
"The likely cause.": "可能的原因。"
"The most that a pod may use.": "Pod 的资源上限。"
"Title of the graph.": "图表的标题。"
"Title of the page.": "页面的标题。"
"Unit of the values, such as s, bytes or %.": "数值的单位，例如 s、bytes 或 %。"
"What is wrong. It may have {{ $labels.pod }} and {{ $value }}.": "出了什么问题。可以使用 {{ $labels.pod }} 和 {{ $value }}。"
"What the operator should do.": "运维人员应该怎么做。"
"When a pod is ready: the path of a page, or a probe with the fields below. Default: the first TCP port accepts connections.": "Pod 何时就绪：页面路径，或使用下列字段的探针。默认为第一个 TCP 端口可以连接。"
"Where the cluster's monitoring scrapes the pods.": "集群监控从哪里采集这些 Pod 的指标。"
"action in Chinese.": "action 的中文。"
"cause in Chinese.": "cause 的中文。"
"hosts: pods run on different nodes where there are enough. separateHosts: never two on one node.": "hosts：节点足够时，Pod 分散到不同节点。separateHosts：同一节点上绝不运行两个。"
"summary in Chinese.": "summary 的中文。"
"tcp or udp.": "tcp 或 udp。"
"true: all addresses are served over HTTPS, with the site's certificate or one from kk's CA.": "true：所有地址都使用 HTTPS，证书由现场提供或由 kk 的 CA 签发。"
"warning or critical.": "warning 或 critical。"
