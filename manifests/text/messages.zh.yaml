# Errors, hints, warnings and findings (messages), and questions and results (texts) in Chinese,
# by the English template that stands in the code.
#
# {} and {name} are the places of values, as `format!` has them. The Chinese text names the same ones, in any order; {} is the first,
# the second, … as in the English text, and {1} names one of them. {said!} keeps a value as it is, as the output of a binary; other
# values that are sentences of this file are written in Chinese too. Spaces between Chinese and Latin letters are added where a value
# needs them. A text that begins with a quote or a brace, or has ": " in it, needs quotes.
#
# `cargo test --lib messages::` prints the entries that are missing, ready to be pasted here.

messages:
  # change/approval
  "kk {} tried to run a plan that was not approved": "kk {} 试图执行未经批准的计划"
  # jobs/registry/backup
  "The backup is in {place}.": "备份位于 {place}。"
  # jobs/upgrade/path
  "the catalog does not contain Kubernetes 1.{minor}, which is needed between {from} and {target}": 组件目录里没有 Kubernetes 1.{minor}，从 {from} 升级到 {target} 需要它
  "the catalog does not contain Kubernetes {version}": 组件目录里没有 Kubernetes {version}
  # cli/examples
  "more in the manual: {}": "详见手册：{}"
  # cli/docs
  "the manual has nothing about {:?}": "手册中没有关于 {:?} 的内容"
  "try fewer words; kk docs lists all topics": "请减少搜索词；kk docs 会列出所有主题"
  # application/answers
  "The private key of that certificate, as PEM": "该证书的私钥，PEM 格式"
  "The site's certificate for HTTPS, with its chain, as PEM. Default: one from kk's CA": "现场的 HTTPS 证书（含证书链），PEM 格式。默认由 kk 的 CA 签发"
  # application/compose/mod
  "a secret setting: kk generates a password unless the site gives one": "机密设置：现场不提供时由 kk 生成密码"
  "all services of an application share one network": "应用的所有服务共用一个网络"
  "invalid YAML: {0}": "YAML 无效：{0}"
  "it has no services, or more than {MOST_SERVICES}": "其中没有服务，或服务超过 {MOST_SERVICES} 个"
  "not converted; docker compose config prints a file without it": "未转换；可用 docker compose config 生成不含此项的文件"
  "{text} is left out: settings have no conditions": "已略去 {text}：设置不支持条件表达式"
  "{variable} has no value: write one in .env, and convert again": "{variable} 没有值：请在 .env 中填写后重新转换"
  # application/compose/mounts
  "the files of {source} are read-only; if the service keeps data there, use data": "{source} 中的文件是只读的；如果服务要在这里保存数据，请改用 data"
  "the options of the volume {source} are left out: use storageClass": "已略去卷 {source} 的选项：请改用 storageClass"
  "there is no file {source}: create it, and convert again": "文件 {source} 不存在：请创建后重新转换"
  "{source} is left out: write it into a file, and name that in files": "已略去 {source}：请把它写入文件，并在 files 中引用"
  "{source} is shared with {other}, and each service gets a volume of its own": "{source} 与 {other} 共用，转换后每个服务各有一个卷"
  "{target} is left out: copy {source} beside the Compose file, and convert again": "已略去 {target}：请把 {source} 复制到 Compose 文件旁，再重新转换"
  "{target} is left out: it is lost when a pod is replaced": "已略去 {target}：Pod 被替换时其中的内容会丢失"
  "{target} is left out: nodes do not run Docker": "已略去 {target}：节点上没有 Docker"
  "{target} is left out: {source} has more than {MOST_FILES} files, so put them into the image": "已略去 {target}：{source} 中的文件超过 {MOST_FILES} 个，请把它们放进镜像"
  # application/compose/service
  "Kubernetes does not run the health check of an image: write ready": "Kubernetes 不执行镜像自带的健康检查：请填写 ready"
  "a store: add its backup and restore commands to backups": "这是数据存储：请在 backups 中添加备份和恢复命令"
  "aliases are left out: use the name of the service": "已略去别名：请使用服务名"
  "it has no image: build one, and write its name": "没有镜像：请先构建镜像，再填写镜像名"
  "it has no port: if other services connect to it, add that to ports": "没有端口：如果其他服务要连接它，请在 ports 中添加"
  "its intervals are replaced by those of kk": "检查间隔改用 kk 的默认值"
  "left out, as it has a secret: write ready with a command that reads it from a variable": "含有机密，已略去：请在 ready 中改用从环境变量读取机密的命令"
  "left out: another service has the name {name} too": "已略去：另一个服务也叫 {name}"
  "left out: its quotes do not match": "已略去：引号不配对"
  "left out: write memory in resources": "已略去：请在 resources 中填写 memory"
  "not converted: if the pods need it, set it with patch": "未转换：如果 Pod 需要，请用 patch 设置"
  "not needed": "不需要"
  "other services reach it only as {}": "其他服务只能通过 {} 访问它"
  "pods are always restarted: use migrate or schedule for a task that ends": "Pod 总会被重启：一次性任务请用 migrate 或 schedule"
  "renamed to {name}: change it where other services connect to it": "已改名为 {name}：请同时修改其他服务中连接它的地方"
  "stores start first; other pods are restarted until what they need is ready": "数据存储先启动；其他 Pod 会不断重启，直到依赖就绪"
  "there is no file {path}: create it, and convert again": "文件 {path} 不存在：请创建后重新转换"
  "user must be one number, which is also the group, not {text}": "user 必须是一个数字（同时用作组 ID），不能是 {text}"
  "{name} has no value and is left out": "{name} 没有值，已略去"
  "{name} is the same at all sites: make it a setting with secret: true": "{name} 在所有现场都相同：请改为带 secret: true 的设置"
  "{text} is left out: write each port of a range": "已略去 {text}：请逐个写出范围内的端口"
  # application/monitoring
  "did you mean \"name\"?": "是否想写 \"name\"？"
  "it is longer than {LONGEST_QUERY} bytes": "长度超过 {LONGEST_QUERY} 字节"
  "its result is a range or a string": "结果是区间向量或字符串"
  "write severity, summary, cause and action directly in the alert": "请把 severity、summary、cause 和 action 直接写在告警里"
  # application/service
  "did you mean \"copies\"?": "是否想写 \"copies\"？"
  "did you mean \"env\"?": "是否想写 \"env\"？"
  "for UDP, or for several ports, write ports: [8080, 1700/udp]": "UDP 或多个端口请写 ports: [8080, 1700/udp]"
  "write args for the arguments of the image's entry point, or run to replace it": "镜像入口的参数请写在 args 中；要替换入口请用 run"
  "write cpu and memory directly in resources: they are the requests": "请把 cpu 和 memory 直接写在 resources 下：它们就是请求值"
  "write data for a volume, files for single files, or hostPaths for a directory of the node": "卷请用 data，单个文件请用 files，节点上的目录请用 hostPaths"
  # application/validate/mod
  "a dashboard needs a title, and a query in each panel": "仪表盘需要 title，每个面板都需要 query"
  "a service or a store has the name {name:?} too": "已有服务或数据存储叫 {name:?}"
  "an alert needs expr, summary, and a name of letters, digits and \"_\"": "告警需要 expr、summary，名称只能含字母、数字和 \"_\""
  "an application has at most {MOST_QUERIES} alerts, and as many panels": "一个应用最多有 {MOST_QUERIES} 条告警，面板数的上限相同"
  "for a Service of a chart, add its port to check": "如果是 chart 中的 Service，请在 check 中加上它的 port"
  "invalid duration {text:?}": "时长 {text:?} 无效"
  "run must begin with a command": "run 的第一项必须是命令"
  "there is no service {name:?}": "没有名为 {name:?} 的服务"
  "{name} has no port": "{name} 没有端口"
  "{name} has no port {port}": "{name} 没有端口 {port}"
  "{path} needs an image, and run or args": "{path} 需要 image，以及 run 或 args"
  # application/validate/service
  "a patch has metadata and spec, and cannot change a name or a namespace": "patch 只能包含 metadata 和 spec，且不能修改名称或命名空间"
  "a path needs an address": "path 需要与 address 一起使用"
  "a probe has either run, or port and path": "探针只能二选一：run，或者 port 和 path"
  "a service has either port or ports": "port 和 ports 只能写一个"
  "a volume has either path or paths": "path 和 paths 只能写一个"
  "an address serves HTTP: use nodePort for UDP": "address 只用于 HTTP：UDP 请用 nodePort"
  "another port of the service has this name or number": "该服务已有同名或同号的端口"
  "invalid port": "端口无效"
  "invalid schedule {:?}": "定时表达式 {:?} 无效"
  "invalid volume size {:?}": "卷大小 {:?} 无效"
  "move {key} into an item of ports": "请把 {key} 移到 ports 的某一项中"
  "the service has no {kind} to patch, only {}": "该服务没有可修改的 {kind}，只有 {}"
  "write 8080, 1700/udp, or {{port: 8080, nodePort: 30080}}": "请写 8080、1700/udp 或 {{port: 8080, nodePort: 30080}}"
  "{path} needs a TCP port, and the service has none": "{path} 需要 TCP 端口，但该服务没有"
  "{place} is mounted twice": "{place} 被挂载了两次"
  "{source} must be beside the Application, or in a directory there": "{source} 必须位于 Application 文件所在的目录或其子目录中"
  # application/validate/values
  "between braces, write a setting, $labels.NAME or $value, with at most one function such as humanize": "花括号中只能写设置名、$labels.NAME 或 $value，最多再加一个函数（如 humanize）"
  "invalid CPU quantity {text:?}": "CPU 数量 {text:?} 无效"
  "invalid duration {time:?}": "时长 {time:?} 无效"
  "invalid host name {address:?}": "主机名 {address:?} 无效"
  "invalid memory quantity {text:?}": "内存数量 {text:?} 无效"
  "invalid node port {number:?}: the range is 30000 to 32767": "节点端口 {number:?} 无效：范围是 30000 到 32767"
  "invalid number of pods {copies:?}": "Pod 数量 {copies:?} 无效"
  "invalid query: {reason}": "查询无效：{reason}"
  "invalid schedule {schedule:?}": "定时表达式 {schedule:?} 无效"
  "invalid server address {address:?}": "服务器地址 {address:?} 无效"
  "invalid template": "模板无效"
  "invalid volume size {size:?}": "卷大小 {size:?} 无效"
  "the node port {number} is used twice": "节点端口 {number} 被使用了两次"
  "the request is higher than the limit": "请求值高于上限"
  "write a host name, or IP addresses with commas between them; only an IP address can have another port": "请写主机名，或用逗号分隔的 IP 地址；只有 IP 地址可以另带端口"
  "write a lower-case host name without a scheme or a port; for an IP address, use nodePort": "请写小写的主机名，不带协议和端口；要用 IP 地址访问请用 nodePort"
  "write one such as 500m or 2": "例如 500m 或 2"
  "write {example}; in Kubernetes, m means a thousandth and a plain number means bytes": "请写 {example}；在 Kubernetes 中 m 表示千分之一，不带单位的数字表示字节"
  "{address}{prefix} leads to two ports": "{address}{prefix} 指向了两个端口"
  # bundle/parts/find
  "join the pieces with cat {0}.* > {0}, and name the result with -a": "请用 cat {0}.* > {0} 合并这些分片，再用 -a 指定合并后的文件"
  "name the parts themselves with -a, or join them with kk artifact join": "请用 -a 直接指定各分卷，或用 kk artifact join 合并"
  "{} consists of parts of kk that were concatenated, with their headers in between": "{} 是把 kk 的分卷直接拼接而成的，中间夹着分卷头"
  "{} is the first piece of a file that another program has cut": "{} 是被其他程序切分的文件的第一个分片"
  # chart/images
  "has the placeholder auto, which an injector replaces with an image of its own": "使用了占位符 auto，注入器会把它替换成自己的镜像"
  "names the image {text:?} without a registry or a tag, so kk cannot tell which it is": "引用的镜像 {text:?} 没有仓库地址或标签，kk 无法确定是哪一个"
  "needs {image}-OS for the operating system of each node, such as ubuntu24.04: list these images yourself": "需要与各节点操作系统对应的 {image}-OS（如 ubuntu24.04）：请自行列出这些镜像"
  "repository and image": "repository 和 image"
  "the image of {place} needs {}, which has no default": "{place} 的镜像用到 {}，但它没有默认值"
  "{place} has the invalid image {:?}": "{place} 的镜像 {:?} 无效"
  "{} has the invalid image {:?}": "{} 的镜像 {:?} 无效"
  # cli/app/operate
  "write each value as SETTING=VALUE": "请按 SETTING=VALUE 的格式填写每个值"
  # disk/create
  "another kk is writing it": "另一个 kk 正在写入它"
  # install/application/needs
  "{service} needs {needed} ready nodes with the labels {labels}, and the cluster has {found}": "{service} 需要 {needed} 个带标签 {labels} 的就绪节点，集群中只有 {found} 个"
  "{service} needs {needed} ready nodes, one for each pod, and the cluster has {found}": "{service} 需要 {needed} 个就绪节点（每个 Pod 一个），集群中只有 {found} 个"
  # jobs/addon/chart_images
  "The values of {name} are not validated: its schema refers to {address}, which a site cannot reach.": "未校验 {name} 的 values：它的 schema 引用了现场无法访问的 {address}。"
  # jobs/app/certificate
  "it has no certificate: run kk app set {name}": "没有证书：请执行 kk app set {name}"
  "its certificate is valid until {end}: renew it with kk app set {name}": "证书有效期至 {end}：请用 kk app set {name} 续期"
  "the certificate {} cannot be used; nothing was changed": "证书 {} 不可用；没有做任何改动"
  # jobs/app/deploy
  # jobs/app/deployment
  "{name} {} cannot be deployed": "无法部署 {name} {}"
  # jobs/app/logs
  "at most {MOST_FOLLOWED} pods can be followed, and there are {}": "最多能同时跟踪 {MOST_FOLLOWED} 个 Pod，现在有 {} 个"
  "kk app status {name} shows the pods": "用 kk app status {name} 查看 Pod"
  "name a service: kk app logs {name} SERVICE": "请指定服务：kk app logs {name} SERVICE"
  "no pod of {} has such a log": "{} 的 Pod 都没有这样的日志"
  # jobs/app/mod
  "{application} has no running services": "{application} 没有运行中的服务"
  "{application} has no service {name:?}, only {}": "{application} 没有名为 {name:?} 的服务，只有 {}"
  # jobs/app/set
  "run kk app deploy once with its bundle: that keeps them in the .kk directory": "请用它的制品包执行一次 kk app deploy，这些文件就会保存到 .kk 目录"
  "this machine does not have the files and charts of {name} {}": "本机没有 {name} {} 的文件和 chart"
  # jobs/app/settings
  "the application has no setting {name:?}, only {}": "应用没有名为 {name:?} 的设置，只有 {}"
  "write {name}=@FILE: its value is read from a file": "请写 {name}=@FILE：它的值要从文件读取"
  "{file} cannot be read": "无法读取 {file}"
  "{} needs both tlsCertificate and tlsKey": "{} 需要同时提供 tlsCertificate 和 tlsKey"
  # jobs/app/status
  "the alert {} needs attention": "告警 {} 需要处理"
  "{} is not healthy": "{} 状态异常"
  # jobs/artifact/export/application_check
  "--skip-chart-check exports without this check, such as for a chart that renders only against a cluster": "加 --skip-chart-check 可跳过此检查，例如 chart 只能连着集群渲染时"
  "The bundle lacks an image that a chart may need: {image}": "制品包缺少 chart 可能用到的镜像：{image}"
  "kk manifest find-images -m {path} --write adds them to spec.images": "用 kk manifest find-images -m {path} --write 把它们加入 spec.images"
  "the charts of {path} need images that it does not list": "{path} 中的 chart 需要一些未列出的镜像"
  "the files of spec.{part} need {size} in one Kubernetes object, which holds 1 MiB: put the large ones into an image": "spec.{part} 的文件在一个 Kubernetes 对象中要占 {size}，而上限是 1 MiB：请把大文件放进镜像"
  "{path} has {}, and a file has at most 1 MiB: put it into the image": "{path} 有 {}，而单个文件最大 1 MiB：请把它放进镜像"
  "{path} is not UTF-8 text": "{path} 不是 UTF-8 文本"
  # jobs/artifact/export/find_images/application
  "A site cannot install {because}: {reason}": "现场无法安装 {because}：{reason}"
  "No chart has a Service {name} with the port {port}, which spec.check names.": "没有哪个 chart 包含 spec.check 指定的 Service {name}（端口 {port}）。"
  "The settings of {because} have more than {MOST} combinations: each answer is checked alone.": "{because} 的设置组合超过 {MOST} 种：改为逐个检查每个取值。"
  "an image depends on the value of {}, which has no choices": "有镜像取决于 {} 的值，但该设置没有 choices"
  "{reason}; if it needs a real value, give {} an example": "{reason}；如果需要真实的值，请给 {} 加上 example"
  # jobs/artifact/export/manifest_source
  "kk create application --from {path} converts it into an Application": "用 kk create application --from {path} 把它转换成 Application"
  "{path} is a Compose file, not a manifest": "{path} 是 Compose 文件，不是清单"
  # jobs/artifact/export/resolve/images
  "{reference} has a foreign layer, which is at {url} and not in the registry: docker pull and docker save it, and name the archive in localPath": "{reference} 含有外部层，它位于 {url}，不在镜像仓库中：请先 docker pull 再 docker save，并在 localPath 中指定该归档"
  # jobs/create/application
  "the Compose file {} cannot be read": "无法读取 Compose 文件 {}"
  "their paths are relative: move the Application to {}": "这些路径是相对路径：请把 Application 文件移到 {}"
  # kube/dry_run
  "A chart has an Ingress, and the cluster has no ingress controller.": "chart 中有 Ingress，但集群没有 Ingress 控制器。"
  # kube/monitoring
  "Prometheus refuses the query of the alert {}": "Prometheus 不接受告警 {} 的查询"
  "The alerts and dashboards of {} are not up to date: {failure}.": "{} 的告警和仪表盘未能更新：{failure}。"
  "the cluster has no monitoring by kk, or one from an older platform bundle": "集群没有 kk 安装的监控，或监控来自较旧的平台制品包"
  # kube/observe
  "the log of {} cannot be read": "无法读取 {} 的日志"
  "{reason}, exit code {}": "{reason}，退出码 {}"
  # kube/site_secrets
  "kk cannot give the registry's credentials to the ServiceAccount {name}: its pods need {{{{ pullSecret }}}} in the chart's values.": "kk 无法把镜像仓库的凭据交给 ServiceAccount {name}：请在 chart 的 values 中为它的 Pod 配置 {{{{ pullSecret }}}}。"
  # kube/workloads
  "{} has the update strategy OnDelete: delete its pods yourself": "{} 的更新策略是 OnDelete：请自行删除它的 Pod"
  # plan/application
  "Restart the pods of {}": "重启 {} 的 Pod"
  "Store the certificate and the registry's credentials": "保存证书和镜像仓库的凭据"
  # yaml/conform
  "use single quotes for text with a backslash in it": "含反斜杠的文本请用单引号"
  "{path} has a tab, a line break or another control character: in double quotes, a backslash begins an escape": "{path} 含有制表符、换行或其他控制字符：在双引号中，反斜杠表示转义"
  # hosts, pins and the probe
  "Check the registry with kk registry status, and that nodes may connect to it.": "请用 kk registry status 检查镜像仓库，并确认节点可以连接它。"
  "{name} on {node} cannot pull its image": "{node} 上的 {name} 无法拉取镜像"
  "{name} on {node} keeps crashing": "{node} 上的 {name} 反复崩溃"
  "the catalog has invalid pins": "内置目录中有无效的版本"
  "the list of pins cannot be made": "无法生成默认版本列表"
  "KKZONE={zone}: downloading through public mirrors. What has no digest in the catalog or in the lock is taken as they serve it.": "KKZONE={zone}：通过公共镜像站下载。内置目录和锁文件中都没有摘要的内容，以镜像站提供的为准。"
  "{name} {version} for {arch} is not the published build: its digest is {served}, not {known}.": "{arch} 架构的 {name} {version} 不是官方构建：摘要是 {served}，应为 {known}。"
  "{}. For another version, write {line}": "{}。要换用其他版本，请写 {line}"
  "invalid probe request": "探测请求无效"
  "the probe cannot listen": "探测进程无法监听端口"
  "no control plane answers": "没有控制平面节点响应"
  "no probe pod was created": "探测 Pod 未被创建"
  "other nodes failed first": "其他节点已先失败"
  "the Service {NAME} has no address": "Service {NAME} 没有地址"
  "the bundle has no probe image": "制品包里没有探测镜像"
  "the bundle's kk does not run as a probe": "制品包里的 kk 无法作为探测进程运行"
  "the node has no capacity for a probe pod": "节点没有余量运行探测 Pod"
  "the node is not ready": "节点未就绪"
  "the registry has no probe image": "镜像仓库里没有探测镜像"
  "write the full name with a tag; for a published chart, list it in spec.charts and its images in spec.images": "请写带 tag 的完整名称；上游 chart 请写进 spec.charts，其镜像写进 spec.images"
  "{image:?} replaces no image of an addon whose chart is part of kk": "{image} 不对应任何内置 chart 的 addon 镜像"
  "unknown: its check got no answer": "未知：检查没有得到响应"
  "the check of \"{}\" got no answer": "检查“{}”时没有得到响应"
  "Install {debian} (Debian, Ubuntu) or {red_hat} (Red Hat and its derivatives) from the installation media: kk cannot unpack the bundle's packages yet.": "请从系统安装介质安装 {debian}（Debian、Ubuntu）或 {red_hat}（Red Hat 系）：缺少它们时，kk 无法解压制品包里的软件包。"
  "Install the module {module} from the installation media (kernel-modules-extra in the RHEL family, linux-modules-extra on Ubuntu){instead}.": "请从系统安装介质安装模块 {module}（Red Hat 系是 kernel-modules-extra，Ubuntu 是 linux-modules-extra）{instead}。"
  "Remove the lines for {module} from that file{instead}.": "请从该文件中删除 {module} 的相关行{instead}。"
  "{file} forbids loading the kernel module {module}, and {because}": "{file} 禁止加载内核模块 {module}，而{because}"
  "Install policycoreutils from the installation media, or set spec.system.selinux to permissive.": "请从系统安装介质安装 policycoreutils，或者把 spec.system.selinux 设为 permissive。"
  "SELinux is enforcing, now or after a reboot, and kk cannot label its files without restorecon": "SELinux 当前或重启后为 enforcing，没有 restorecon，kk 无法给文件打标签"
  "Calico needs an x86-64-v2 CPU, and this one lacks {}": "Calico 需要 x86-64-v2 的 CPU，而这台主机缺少 {}"
  "Give the virtual machine the CPU model of its hypervisor instead of qemu64 or kvm64, or set network.plugin to flannel.": "请把虚拟机的 CPU 型号从 qemu64 或 kvm64 改为宿主机直通，或者把 network.plugin 设为 flannel。"
  "Install a newer kernel, or set network.plugin to flannel.": "请升级内核，或者把 network.plugin 设为 flannel。"
  "Use a newer operating system, or a bundle with containerd 2.3 or later, which is static.": "请使用更新的操作系统，或者使用带 containerd 2.3 及以上版本（静态链接）的制品包。"
  "the bundle's containerd {containerd} needs glibc {needed}, and the host has {found}": "制品包里的 containerd {containerd} 需要 glibc {needed}，而主机上是 {found}"
  "{plugin} needs kernel 5.10 or that of RHEL 8, and the host has {}": "{plugin} 需要 5.10 或 RHEL 8 的内核，而主机上是 {}"
  "In its input and forward chains, accept the addresses of all hosts and {pods}. Or set spec.system.firewall to disable.": "请在它的 input 和 forward 链中放行所有主机的地址和 {pods}，或者把 spec.system.firewall 设为 disable。"
  "Remove that line. If that file is applied again, as by sysctl -p, pods lose their network.": "请删除这一行。该文件再次生效时（例如执行 sysctl -p），Pod 网络会中断。"
  "Run systemctl disable --now fapolicyd. Or allow /usr/local/, /opt/cni/, /var/lib/kk/, /var/lib/kubelet/, /var/lib/containerd/ and /run/containerd/ in /etc/fapolicyd/rules.d, and add fapolicyd to spec.preflight.ignore.": "请执行 systemctl disable --now fapolicyd。或者在 /etc/fapolicyd/rules.d 中放行 /usr/local/、/opt/cni/、/var/lib/kk/、/var/lib/kubelet/、/var/lib/containerd/ 和 /run/containerd/，并把 fapolicyd 加入 spec.preflight.ignore。"
  "Set spec.system.firewall to configure, or allow all traffic from the other hosts and from {pods}.": "请把 spec.system.firewall 设为 configure，或者放行来自其他主机和 {pods} 的所有流量。"
  "fapolicyd is running, and denies binaries that are not from a package": "fapolicyd 正在运行，会拒绝执行不是来自软件包的二进制文件"
  "{} is on, and may block connections between the hosts": "{} 已开启，可能阻断主机之间的连接"
  "{} sets {} to 0, and pods need it to be 1": "{} 把 {} 设为 0，而 Pod 需要它为 1"
  "packets of {mtu} bytes are lost": "{mtu} 字节的数据包丢失"
  "A firewall on or between these nodes probably blocks {transport}, or does not forward packets of pods.": "这些节点上或节点之间的防火墙可能阻断了 {transport}，或者不转发 Pod 的流量。"
  "A firewall on the control planes probably blocks the API server's port for pods.": "控制平面节点的防火墙可能没有对 Pod 放行 API server 的端口。"
  "A firewall probably blocks TCP 10250 from the control planes to that node.": "防火墙可能阻断了控制平面到该节点的 TCP 10250。"
  "Check CoreDNS: kubectl -n kube-system logs -l k8s-app=kube-dns": "请检查 CoreDNS：kubectl -n kube-system logs -l k8s-app=kube-dns"
  "Check kube-proxy on that node, and that net.bridge.bridge-nf-call-iptables is 1.": "请检查该节点的 kube-proxy，并确认 net.bridge.bridge-nf-call-iptables 为 1。"
  "Check the network plugin and the container runtime on that node.": "请检查该节点的网络插件和容器运行时。"
  "The network between these nodes probably does not route the addresses of pods.": "这些节点之间的网络可能没有 Pod 地址的路由。"
  "The network between these nodes probably has a smaller MTU than their interfaces. Lower the MTU of the interfaces, and reboot the nodes.": "这些节点之间链路的 MTU 可能小于网卡的 MTU。请调低网卡的 MTU，然后重启节点。"
  "a pod on {node} cannot reach a Service: {error}": "{node} 上的 Pod 无法访问 Service：{error}"
  "a pod on {node} cannot reach a pod on {peer}: {error}": "{node} 上的 Pod 无法访问 {peer} 上的 Pod：{error}"
  "a pod on {node} cannot reach the API server: {error}": "{node} 上的 Pod 无法访问 API server：{error}"
  "a pod on {node} cannot resolve the name of a Service: {error}": "{node} 上的 Pod 无法解析 Service 的域名：{error}"
  "a pod on {node} does not start: {error}": "{node} 上的 Pod 无法启动：{error}"
  "a pod on {node} reaches a pod on {peer} only with small packets: {error}": "{node} 上的 Pod 只能用小数据包访问 {peer} 上的 Pod：{error}"
  "a pod pulled its image, and reached a Service, DNS and the API server": "Pod 已拉取镜像，并能访问 Service、DNS 和 API server"
  "a pod pulled its image, and reached a pod on {peer}, a Service, DNS and the API server": "Pod 已拉取镜像，并能访问 {peer} 上的 Pod、Service、DNS 和 API server"
  "the API server cannot reach the kubelet on {node}: {error}": "API server 无法访问 {node} 上的 kubelet：{error}"
  "{node} cannot pull from the registry: {error}": "{node} 无法从镜像仓库拉取镜像：{error}"
  "Check the pod network": 检查 Pod 网络
  "The pod network was not checked on {}: {reason}": "{} 上的 Pod 网络未检查：{reason}"
  # application
  "a second document; a settings file has one": 有第二个 YAML 文档；设置文件只能有一个
  "{name} is a secret and must not be in this file": "{name} 是保密的，不能写在这个文件里"
  "{name} is the content of a file": "{name} 是一个文件的内容"
  "the value of {name} {reason}": "{name} 的配置值{reason}"
  "the value of {} {reason}": "{} 的配置值{reason}"
  "{place}: {{{{ {name} }}}} is not a setting and is left unchanged. Did you mean {near}?": "{place}: 没有名为 {name} 的设置，这里会保持原样。是不是想写 {near}？"
  "{place}: {{{{ {name} }}}} is not a setting and is left unchanged.": "{place}: 没有名为 {name} 的设置，这里会保持原样。"
  "{}: the application has no setting {name}. Did you mean {near}?": "{}: 应用没有名为 {name} 的设置。是不是想写 {near}？"
  "{}: the application has no setting {name} any more.": "{}: 应用已没有名为 {name} 的设置。"
  "{path} is used unchanged: settings cannot be used there": "{path} 按原样使用：不能引用配置值"
  "write one such as \"0 3 * * *\": minute, hour, day, month, weekday": "写法如 \"0 3 * * *\"：分、时、日、月、星期"
  "write backup with store, run and restore": 请写 backup，包括 store、run 和 restore
  "must be an integer": 必须是整数
  "must be at least {min}": 不能小于 {min}
  "must be at most {high}": 不能大于 {high}
  "must be from {min} to {max}": 必须在 {min} 到 {max} 之间
  "must be one of {}": 只能是 {} 之一
  "must be true or false": 必须是 true 或 false
  "put it into a separate file, and write {name}: {{file: FILE}} here": "请把它写进单独的文件，这里写 {name}: {{file: 文件}}"
  "{name} is neither a secret nor a file: write the value itself": "{name} 既不保密也不是文件：请直接写配置值"
  "a second document of kind {kind:?}; a file contains one Application": 有第二个 kind 为 {kind} 的 YAML 文档；一个文件只能有一个 Application
  "a release of the application has the name \"stores\" already": 应用已有名为 "stores" 的 release
  "a service with a schedule cannot have a volume of its own": 定时运行的服务不能有自己的卷
  "a store has the name {name:?} too": stores 里也有名为 {name} 的一项
  "an image cannot depend on a setting": 镜像不能由配置值决定
  "another setting has the name {:?}": 已有名为 {} 的设置
  "back: command needs the command in backRun": "back: command 需要在 backRun 里写命令"
  "back: restore needs a backup": "back: restore 需要 backup"
  "back: restore needs the command that restores the backup": "back: restore 需要恢复备份的命令"
  "write compatible, command, restore or never to define how the migration is rolled back": "请写 compatible、command、restore 或 never：怎样回滚要现在决定，而不是出了故障再想"
  "leave the default out: kk generates a password for each site": 请去掉默认值：kk 会为每个现场生成密码
  "letters, digits and \"_\", a letter first": 只能用字母、数字和 "_"，以字母开头
  "the application has neither services nor charts": 应用既没有 services 也没有 charts
  "the bundle must have the image: write one service for each, and use `when`": 制品包必须包含镜像：请为每种情况各写一个服务，并使用 `when`
  "the default of {} {reason}": "{} 的默认值{reason}"
  "use it in env, run or files": 请用在 env、run 或 files 里
  "write 90s, 10m or 2h, a week at most": 写法如 90s、10m 或 2h，最长一周
  "write one such as 10Gi": 写法如 10Gi
  "write one such as 2026.12.0": 写法如 2026.12.0
  "write them as \">=1.33\"": 写法如 ">=1.33"
  "invalid name {:?}": "{} 不能用作这里的名称"
  "invalid {program} version {version:?}": "{version} 不是 {program} 的版本"
  "invalid version {:?}": "{} 不是版本号"
  "invalid name {name:?}": "{name} 不能用作这里的名称"
  "invalid environment variable name {name:?}": "{name} 不能用作环境变量的名称"
  "{name} is a secret, and everybody in the cluster can read {path}": "{name} 是保密的，而 {path} 在集群里人人可读"
  "{path} does not define a rollback": "{path} 没有写明怎样回滚"
  "{path} has no command": "{path} 没有命令"
  "{path} has no image": "{path} 没有镜像"
  "{path} has no port to forward to": "{path} 没有可以指向的端口"
  "invalid version range {wanted:?}": "{wanted} 不是版本范围"
  "{{{{ {name} }}}} is not a setting": "没有名为 {name} 的设置"
  "{} is a secret, and its default would be the same at all sites": "{} 是保密的，写了默认值就会在所有现场都一样"
  "These settings still need a value in {path}: {}.": "{path} 中还有问题没有回答：{}。"
  "another addon has the name {:?} in the same namespace": 同一个 namespace 里已有名为 {} 的 addon
  "install the same chart twice under two names, or in two namespaces": 同一个 chart 装两份时，请使用不同的名称或不同的 namespace
  "it needs Kubernetes {}, and the cluster has {}": 需要 Kubernetes {}，集群是 {}
  "it needs the addon {addon}, which is not installed": 需要 addon {addon}，但没有安装
  "it needs {nodes} ready, schedulable nodes, and the cluster has {there}": 需要 {nodes} 个就绪且可调度的节点，集群只有 {there} 个
  "The application needs {nodes} nodes that are ready, and the account of the kubeconfig may not see nodes.": 应用需要 {nodes} 个就绪的节点，而 kubeconfig 的账号无权查看节点。
  "The application needs {addons}, and the account of the kubeconfig may not see what is installed in other namespaces.": 应用需要 {addons}，而 kubeconfig 的账号无权查看其他命名空间里安装了什么。
  "the account of the kubeconfig needs the ClusterRole admin in the application's namespace": kubeconfig 的账号需要应用命名空间里的 ClusterRole admin
  "name the registry that the cluster's nodes pull from: --registry HOST[:PORT][/PATH]": 请指定集群节点拉取镜像的仓库：--registry 主机[:端口][/目录]
  "no registry is needed with --skip-push-images and --keep-image-names, if every node already has the images": 如果每个节点都已有镜像，可以用 --skip-push-images 和 --keep-image-names 代替
  "the bundle lacks the image {image}": 制品包缺少镜像 {image}
  "cannot determine the images of the chart {}: {said}": kk 无法确定 chart {} 引用了哪些镜像：{said}
  "charts of the application name images that are not in the site's registry; nothing was changed": 应用的 chart 引用了现场镜像仓库以外的镜像；没有做任何改动
  "the vendor writes {{{{ {REGISTRY} }}}} before the names of images in the file of values; --keep-image-names is for clusters whose nodes have mirrors": 供应商需要在 values 文件里的镜像名称前写 {{{{ {REGISTRY} }}}}；如果节点已配置镜像加速，可以用 --keep-image-names
  "kk connects to the API server and to nothing else. A kubeconfig with the token of a ServiceAccount always works": kk 只连接 API server。使用 ServiceAccount 的 token 的 kubeconfig 总是可以用的
  "it names a proxy-url, and kk uses no proxy": 它指定了 proxy-url，而 kk 不使用代理
  "this machine has no {name}": 本机没有 {name}
  "kk app deploy installs it from the application's bundle, if that was exported for this machine's architecture": 如果应用的制品包包含本机的架构，kk app deploy 会从中取得
  "{} does not allow running binaries": "{} 不允许运行程序"
  "copy the kubeconfig into a directory of another disk": 请把 kubeconfig 复制到另一个磁盘的目录里
  "Without --key, kk accepts unsigned bundles for {}, and refused them before.": 没有 --key，kk 会接受 {} 的未签名制品包，而之前会拒绝。
  "{name} is a store, so each of its pods would have its own, different data": "{name} 是保存数据的服务，多个 Pod 的卷里会是不同的数据"
  "{name} has {now}, and its base is release {then}: sites that have the base would refuse it": "{name} 的交付编号是 {now}，而基础包是 {then}：已有基础包的现场会拒绝它"
  "no release number": 没有交付编号
  "release {now}": "{now}"
  "write release: {} into the file": "请在文件里写 release: {}"
  "port {number} of the nodes, for {service}, belongs to the Service {owner} in the namespace {namespace}": "{service} 要用的节点端口 {number} 已被命名空间 {namespace} 里的 Service {owner} 占用"
  "the volume of {name} has the StorageClass {class}, which cannot be changed": "{name} 的卷属于 StorageClass {class}，不能改成别的：请保持原来的 StorageClass"
  "the volume of {name} has {} and cannot shrink: keep the size": "{name} 的卷是 {}，不能缩小：请保持原来的大小"
  "the volume of {name} has {} and cannot be resized to {}: the StorageClass {class} does not allow volume expansion": "{name} 的卷是 {}，不能改成 {}：StorageClass {class} 的卷不能扩容"
  "{service} has the address {address}, and the cluster has no ingress controller": "{service} 设置了地址 {address}，但集群没有 Ingress 控制器"
  "{service} keeps data in the StorageClass {class}, which the cluster does not have": "{service} 要把数据保存在 StorageClass {class} 里，但集群没有它"
  "{service} keeps data, and the cluster has no default StorageClass": "{service} 需要保存数据，但集群没有默认 StorageClass"
  "name one of them: {}": 请指明其中一个：{}
  "several namespaces have a release {name}": 有多个 namespace 包含名为 {name} 的 release
  "its signature {} cannot be read": 无法读取它的签名 {}
  "save the plan with --save-plan plan.json, have it signed, and run it with --plan plan.json": 请用 --save-plan plan.json 保存计划，由审批人签名，再用 --plan plan.json 执行
  "the approver signs it with ssh-keygen -Y sign -n kk-plan -f KEY plan.json": 审批人用 ssh-keygen -Y sign -n kk-plan -f KEY plan.json 签名
  "{signer} is not in spec.approval.keys": "{signer} 不在 spec.approval.keys 里"
  "{} requires approval of this change; nothing was changed": "{} 要求这项改动经过审批；没有做任何改动"
  "{} is not approved: {reason}; nothing was changed": "{} 没有通过审批：{reason}；没有做任何改动"
  "kk create cluster and kk upgrade install what it has; kk artifact export -m APPLICATION packs one": 它的内容请用 kk create cluster 或 kk upgrade 安装；kk artifact export -m APPLICATION 可以打包应用
  "the bundle lacks the chart {} {}": 制品包里没有 chart {} {}
  "the bundle {} has no application": 制品包 {} 里没有应用
  "{path} of the bundle is larger than {} MiB": 制品包中的 {path} 超过 {} MiB
  "{path} of the bundle is not text": 制品包中的 {path} 不是文本
  "name the bundle with the application: -a FILE": 请用 -a 文件 指定包含应用的制品包
  "kk app rollback {name} tries it again": 请用 kk app rollback {name} 再试一次
  "name one in spec.registry.privateRegistry, or add --skip-push-images if every node has the images": 请在 spec.registry.privateRegistry 中指定镜像仓库；如果每个节点都已有镜像，加 --skip-push-images
  "{name} {version} cannot run on this cluster; nothing was changed": "{name} {version} 不能在这个集群上运行；没有做任何改动"
  "{} names no registry for the images of the application": "{} 没有为应用的镜像指定镜像仓库"
  "kk app list shows the applications": kk app list 可以列出应用
  "lower-case letters, digits and \"-\", at most {LONGEST_NAME} of them": 只能用小写字母、数字和 "-"，最多 {LONGEST_NAME} 个字符
  "there is no application {name} on this cluster": 集群上没有名为 {name} 的应用
  "invalid application name {name:?}": "{name} 不能用作应用的名称"
  "the application's objects cannot be packed": 无法打包应用的对象
  "kk app config asks these questions, and writes the file": kk app config 会询问这些问题，并写好文件
  "{} lacks required settings of the application; nothing was changed": "{} 没有回答应用的全部问题；没有做任何改动"
  "the application cannot be written": 无法写入应用
  "move it away; the next kk app deploy creates a new one": 请把它移走；下次执行 kk app deploy 会新建
  "the site's applications cannot be written": 无法写入现场的应用记录
  # application: backups
  "a backup needs the command that restores it": 备份必须有对应的恢复命令
  "a chart that is a store needs the name of its pod": 作为数据存储的 chart 必须写明 Pod 的名称
  "a store has the name {:?} too": 已有名为 {} 的数据存储
  "change needs a command in run, and a setting that is secret and not a file": change 必须在 run 中写明命令，且只能用于不是文件的保密设置
  "remove copies; deliver a replicated database as a chart, and mark it with store": 请删除 copies；多副本数据库请以 chart 交付，并用 store 标记
  "the store {name} has no data": 数据存储 {name} 没有 data
  "the store {} has more than one backup": 数据存储 {} 定义了多个备份
  "there is no store {name:?}": 没有名为 {name} 的数据存储
  "it has format {0}, which needs a newer kk": 格式版本为 {0}，需要更新的 kk
  "it is encrypted with another key": 它是用另一个密钥加密的
  "it is not a backup of kk": 它不是 kk 的备份
  "it is truncated or altered": 文件不完整或已被修改
  "the S3 server answers {status} {code}": S3 服务器返回 {status} {code}
  "the S3 server has stored another size than was sent": S3 服务器保存的大小与上传的不一致
  "the S3 server sent no upload ID": S3 服务器没有返回上传 ID
  "the S3 server sent no ETag": S3 服务器没有返回 ETag
  "the bucket lists too many objects": 存储桶中的对象过多
  "S3 storage needs endpoint, bucket, accessKeyId and secretAccessKey": S3 存储需要 endpoint、bucket、accessKeyId 和 secretAccessKey
  "at least one backup must be kept": 至少要保留一份备份
  "invalid interval {:?}": 时间间隔 {} 无效
  "invalid time of day {:?}": 时间 {} 无效
  "the endpoint must begin with https:// or http://": endpoint 必须以 https:// 或 http:// 开头
  "there is no host {host:?} in spec.hosts": spec.hosts 中没有主机 {host}
  "this is not a public key from age-keygen -pq: it begins with age1pq": 这不是 age-keygen -pq 生成的公钥：公钥以 age1pq 开头
  "write one from 1m to 168h, or never": 请写 1m 到 168h 之间的值，或 never
  "write one such as \"02:00\"": "写法如 \"02:00\""
  "{host}: the transfer failed": "{host}: 传输失败"
  "--stop does not apply to the backups of the cluster file": "--stop 不适用于集群配置文件中定义的备份"
  "Not in the backup: {reason}": 未包含在备份中：{reason}
  "This backup is on the same node as the data, and is lost with it. Use --to FILE or spec.backups for a copy elsewhere.": 这份备份和数据在同一个节点上，会随节点一起丢失。请用 --to FILE 或 spec.backups 备份到其他位置。
  "a backup of {name} would contain no data": "{name} 没有可备份的数据"
  "deleted the expired backup {location}": 已删除过期的备份 {location}
  "name a new file, or a directory": 请指定一个新文件或目录
  "set spec.backups.stop, or add --to FILE": 请设置 spec.backups.stop，或加上 --to FILE
  "the Secret {} no longer exists": Secret {} 已不存在
  "the ledger has no such backup": 台账中没有这份备份
  "{name} cannot be backed up": 无法备份 {name}
  "kk app backups {name} lists the backups": 用 kk app backups {name} 查看所有备份
  "the backup {id} cannot be deleted": 无法删除备份 {id}
  "the backup {location} cannot be deleted": 无法删除备份 {location}
  "{name} has no backup {id:?}": "{name} 没有备份 {id}"
  "Nothing has been replaced. Starting the services again.": 数据没有被替换，正在重新启动服务。
  "The change has failed. Removing {name} again.": 变更失败，正在重新删除 {name}。
  "The change has failed. Rolling back to {name} {}.": 变更失败，正在回滚到 {name} {}。
  "The restore has failed. Putting the safety copy back.": 恢复失败，正在还原安全副本。
  "ask the vendor for the releases in between": 请向供应商索取中间版本
  "deploy {found} first": 请先部署 {found}
  "deploy {version} again, or run kk app rollback {name}": 请重新部署 {version}，或执行 kk app rollback {name}
  "kk app deploy --allow-downgrade deploys an older bundle on the data as it is": kk app deploy --allow-downgrade 可以在现有数据上部署旧制品包
  "kk app deploy installs it, and finds the data that was kept": kk app deploy 会重新安装应用，并继续使用保留的数据
  "kk app remove {name} --data finishes it": 请执行 kk app remove {name} --data 完成删除
  "kk app restore {name} {id} restores the backup from before this change": kk app restore {name} {id} 可以恢复这次变更之前的备份
  "kk app rollback {name} also restores the data; --allow-downgrade deploys the older bundle anyway": kk app rollback {name} 会同时回滚数据；确实要部署旧制品包，请加 --allow-downgrade
  "no data was deleted: fix the cause, then run the same command again": 没有删除任何数据：请排除故障后再执行同样的命令
  "put the old value back; or change it in the store yourself, and deploy with --secret-applied {setting}": 请改回原来的值；或者自己在数据存储中修改，再加上 --secret-applied {setting} 部署
  "run the same kk app restore again, or kk app rollback {name}": 请再次执行同样的 kk app restore，或执行 kk app rollback {name}
  "the backup {id} contains {parts}": 备份 {id} 包含 {parts}
  "the backup {} has the data from before the last migration": 备份 {} 包含上次迁移之前的数据
  "the data is that of the backup {id}, taken at {time}": 当前数据来自备份 {id}，备份时间 {time}
  "the rollback failed too: {second}": 回滚也失败了：{second}
  "the services are stopped: run kk app deploy to finish the change": 服务已停止：请执行 kk app deploy 完成变更
  "the step \"{}\" failed": 步骤“{}”失败
  "the stores keep their newer image, because it has already run on their volumes": 数据存储保留较新的镜像，因为它已经在这些卷上运行过
  "this is the first installation, so there is nothing to roll back: fix the cause, then deploy again": 这是首次安装，没有可回滚的版本：请排除故障后重新部署
  "what was written after that is only in the safety copy {id}; kk app backups {name} lists it": 此后写入的数据只保存在安全副本 {id} 中，可用 kk app backups {name} 查看
  "when the cluster answers, run the same command again, or kk app rollback {name}": 集群恢复响应后，请再执行同样的命令，或执行 kk app rollback {name}
  "{name} is at {} again": "{name} 已回到 {}"
  "{name} is removed again": "{name} 已恢复为删除状态"
  "{name} was not rolled back: {refusal}": "{name} 没有回滚：{refusal}"
  "{what}: {refusal}; nothing was changed": "{what}：{refusal}；没有做任何改动"
  "the nodes, storage and ports of the cluster cannot be read": 无法读取集群的节点、存储和端口
  "{name} has no scheduled backups yet: run kk app backup {name}.": "{name} 还没有定时备份：请执行 kk app backup {name}。"
  "the backup host {host} cannot be reached": 无法连接备份主机 {host}
  "the backups in {} cannot be listed": 无法列出 {} 中的备份
  "the settings of the S3 storage are invalid": S3 存储的配置无效
  "a change has not finished: see kk app history {name}": 有变更尚未完成：见 kk app history {name}
  "no backups are scheduled: run kk app backup": 没有定时备份：请执行 kk app backup
  "pods are not ready: {waiting}": Pod 未就绪：{waiting}
  "the backup at {time} failed: {reason}": "{time} 的备份失败：{reason}"
  "there has been no backup since {}": 自 {} 以来没有备份
  "version {version} is ready": 版本 {version} 已就绪
  "the applications of the cluster cannot be read": 无法读取集群中的应用
  "{name} cannot be removed": 无法删除 {name}
  "{name} was removed, but a hook or an operator has deleted volumes": "{name} 已删除，但有 hook 或 operator 删除了卷"
  "Not in the backup: {}": 未包含在备份中：{}
  "The secret {} had another value when the backup was taken. The current value stays.": 备份时密码 {} 的值与现在不同，将保留当前的值。
  "This plan covers the deployment. Once that has run, the same command plans the restore.": 这个计划只包含部署。部署完成后，同样的命令会生成恢复计划。
  "add -a BUNDLE to deploy it first": 请加上 -a BUNDLE 先部署应用
  "deploy the version that the backup was taken of, with the same settings": 请用相同的配置部署备份时的版本
  "kk app backup {name} --to FILE takes one that can": 请用 kk app backup {name} --to FILE 备份到集群之外
  "name the key of the site that took the backup with --backup-key FILE": 请用 --backup-key FILE 指定创建该备份的现场的密钥
  "restore a backup from outside the cluster": 请恢复集群之外的备份
  "the backup contains {key}, and the deployed version cannot restore that; nothing was changed": 备份包含 {key}，已部署的版本无法恢复它；没有做任何改动
  "the backup belongs to the product {found}, not to {wanted}; nothing was changed": 这是产品 {found} 的备份，不是 {wanted} 的；没有做任何改动
  "the backup {id} was on the volume {}, which is lost": 备份 {id} 所在的卷 {} 已丢失
  "the backup {location} cannot be restored; nothing was changed": 无法恢复备份 {location}；没有做任何改动
  "the backup {wanted} is on the volumes of {name}, and cannot be restored into another application": 备份 {wanted} 在 {name} 的卷上，不能恢复到其他应用
  "the backup {} cannot be restored": 无法恢复备份 {}
  "the vendor provides no command that restores {}": 供应商没有提供恢复 {} 的命令
  "{location} is a backup of the application {}, not of {name}; nothing was changed": "{location} 是应用 {} 的备份，不是 {name} 的；没有做任何改动"
  "{name} is deployed, and its data is not restored yet": "{name} 已部署，但数据尚未恢复"
  "{name} is not deployed on this cluster; nothing was changed": "{name} 没有部署在这个集群上；没有做任何改动"
  "{name} cannot be rolled back": 无法回滚 {name}
  "kk cannot read its own binary": kk 无法读取自己的二进制文件
  "kubectl cannot be copied to {}": 无法把 kubectl 复制到 {}
  "run this command with a kk for the architecture of that host": 请用与该主机架构相同的 kk 执行这条命令
  "the backup host cannot be reached": 无法连接备份主机
  "the backup host {} runs a copy of this kk, which is built for {}": 备份主机 {} 要运行本机 kk 的副本，而本机 kk 的架构是 {}
  "the backup of {name} failed on {}": "{name} 在 {} 上备份失败"
  "the settings cannot be written": 无法写入配置
  "Afterwards, restore {name} with kk app restore {name} BACKUP. Its newest backup outside the cluster is of {time}.": 之后请用 kk app restore {name} BACKUP 恢复 {name}。它在集群之外的最新备份时间是 {time}。
  "It is not known which volumes are on {node}, because the API does not answer.": API 没有响应，无法确定 {node} 上有哪些卷。
  "The applications could not be listed, so it is not known whether they have backups.": 无法列出应用，因此无法确定它们是否有备份。
  "These volumes are only on {node}, and their data is lost with it: {}": 以下卷只存在于 {node} 上，数据会随它一起丢失：{}
  "{name} has no backup outside the cluster. If {node} still runs, take one first: kk app backup {name} --to FILE": "{name} 在集群之外没有备份。如果 {node} 仍在运行，请先备份：kk app backup {name} --to FILE"
  "The rest of the cluster file needs a plan of its own, once the API answers": API 恢复响应后，集群配置文件的其余部分需要单独的计划
  "Then the rest of the cluster file is applied": 然后应用集群配置文件的其余部分
  "A change of {name} has not finished. The receipt names the last version that passed its check.": "{name} 有变更尚未完成。回执中是最近一个通过检查的版本。"
  "The receipt is made from the record on this machine, because the cluster cannot be asked: {error}": 无法查询集群，回执根据本机的记录生成：{error}
  "kk app list shows the applications; kk app deploy records the bundle": kk app list 列出所有应用；kk app deploy 会记录制品包
  "no bundle is known to run as {name}": 没有 {name} 对应的制品包记录
  "Backups are encrypted with the new key {}. Copy it to a safe place now: no backup can be restored without it.": 备份使用新生成的密钥 {} 加密。请立即把它复制到安全的地方：没有它就无法恢复任何备份。
  "the backup key {} cannot be read": 无法读取备份密钥 {}
  "{} contains no age key": "{} 中没有 age 密钥"
  "deleting the backup": 删除备份
  "kk app backups {name} lists the backups, and deletes one with --delete ID": 用 kk app backups {name} 查看备份，加 --delete ID 可以删除
  "reading the backup": 读取备份
  "the backup": 备份
  "the backup cannot be read: {}": 无法读取备份：{}
  "the backup cannot be written: {}": 无法写入备份：{}
  "the backup has no destination": 没有指定备份的保存位置
  "the backup volume {} is full": 备份卷 {} 已满
  "the backup {id} is truncated or altered: its checksum differs, and it has {size} of {recorded}": 备份 {id} 不完整或已被修改：校验和不一致，大小为 {size}，应为 {recorded}
  "the restore": 恢复操作
  "{what} of {key} failed with exit code {code}": "{key}: {what}失败，退出码 {code}"
  "{what} of {key} has no data": "{key}: {what}没有数据"
  "{what} of {key} is incomplete": "{key}: {what}不完整"
  "its image needs sh and tar: the vendor can name another one in backupImage": 镜像中需要有 sh 和 tar：供应商可以用 backupImage 指定其他镜像
  "no image is known that can open the volume of {}": 没有可用于打开 {} 的卷的镜像
  "the pod that opens the volume of {} does not start": 用于打开 {} 的卷的 Pod 无法启动
  "event of {}: {line}": "{} 的事件：{line!}"
  "pod {name} has the status {state}": Pod {name} 的状态是 {state}
  "pod {name} is not ready: {state}": Pod {name} 未就绪：{state}
  "{}, exit code {code}": "{}，退出码 {code}"
  "The pods of {name} cannot be checked in advance: {}": 无法预先检查 {name} 的 Pod：{}
  "ask the vendor, or the administrator of the cluster": 请联系供应商或集群管理员
  "the cluster refuses pods of this version": 集群拒绝这个版本的 Pod
  "the vendor sets resources for these pods, or the site adds a LimitRange with defaults": 请供应商为这些 Pod 设置 resources，或由现场添加带默认值的 LimitRange
  "the vendor sets user for these pods, or the site lowers the Pod Security level of the namespace": 请供应商为这些 Pod 设置 user，或由现场降低命名空间的 Pod Security 级别
  "Helm failed": Helm 执行失败
  "Helm has no record of the release {release}": Helm 没有 release {release} 的记录
  "revision {revision} of the release {release} is missing or damaged": release {release} 的修订版本 {revision} 不存在或已损坏
  "the chart has a PersistentVolumeClaim in a List, and Helm would delete it": chart 的 List 中有 PersistentVolumeClaim，Helm 会删除它
  "the manifest of the release cannot be read": 无法读取 release 的 manifest
  "the namespace has a Helm release {release} of another chart, which kk did not install": 命名空间中已有另一个 chart 的 Helm release {release}，它不是 kk 安装的
  "the Job no longer exists": Job 已不存在
  "the Job {} has failed": Job {} 失败
  "the Job {} has not finished within {} s": Job {} 没有在 {} 秒内完成
  "the cluster refuses the pod of the Job {}": 集群拒绝 Job {} 的 Pod
  "kubectl get {} printed invalid output": kubectl get {} 的输出无效
  "kubectl printed more than {} MiB": kubectl 的输出超过 {} MiB
  "no answer from the API server: {reason}": API server 没有响应：{reason}
  "the ConfigMap {}-change is damaged": ConfigMap {}-change 已损坏
  "The step {} failed, and the run continues: {failure}": 步骤 {} 失败，继续执行：{failure}
  "the bundle has no release {release}": 制品包中没有 release {release}
  "Kubernetes has not issued a token for the backups": Kubernetes 没有为备份签发 token
  "the Secret {secret} no longer has the setting {setting}": Secret {secret} 中已没有设置 {setting}
  "the command failed in {}": 命令在 {} 中执行失败
  "another kk has changed the application, and this one stops": 另一个 kk 修改了这个应用，本次执行停止
  "restore the Secret from an etcd snapshot": 请从 etcd 快照恢复这个 Secret
  "the Secret {SECRET} is damaged": Secret {SECRET} 已损坏
  "the application was changed during the backup": 应用在备份期间发生了变更
  "the ledger cannot be saved: {error}": 无法保存台账：{error}
  "the ledger cannot be saved: {failure}": 无法保存台账：{failure}
  "the ledger has format {}, which needs a newer kk": 台账的格式版本为 {}，需要更新的 kk
  "the volume {shown} belongs to a store without backup and restore commands; --stop copies its files": 卷 {shown} 所属的数据存储没有备份和恢复命令；加 --stop 可以复制它的文件
  "the volume {shown} does not belong to the application": 卷 {shown} 不属于这个应用
  "the volume {shown} is a block device": 卷 {shown} 是块设备
  "the volume {shown} is not bound": 卷 {shown} 尚未绑定
  "{} of {workload} is a directory of the host": "{workload} 的 {} 是主机上的目录"
  "not deleted within {} s: {names}": "{} 秒内没有删除完成：{names}"
  "not ready within {} s: {}": "{} 秒内没有就绪：{}"
  "these have not stopped within {} s, and may still write": 以下对象没有在 {} 秒内结束，可能仍在写入
  "{} of {} has not answered within {} s": "{1} 的 {0} 在 {2} 秒内没有响应"
  "a restore has not finished, and the data is incomplete": 恢复尚未完成，数据不完整
  "a store was initialized with another value of {setting}, and the vendor provides no command to change it": 数据存储初始化时 {setting} 使用的是另一个值，供应商没有提供修改它的命令
  "it is not deployed": 应用没有部署
  "its removal with --data has not finished": 带 --data 的删除尚未完成
  "the backup from before the migration to {version} no longer exists": 迁移到 {version} 之前的备份已不存在
  "the backup was taken of incomplete data, after an interrupted restore": 这份备份是在恢复中断后做的，数据不完整
  "the change to {version} has not finished": 到 {version} 的变更尚未完成
  "the data is of {found}, which is newer than {version}": 数据属于 {found}，比 {version} 更新
  "the data of {part} is incomplete, and the backup does not contain it": "{part} 的数据不完整，而备份中不包含它"
  "the migration of {version} cannot be rolled back": "{version} 的迁移无法回滚"
  "the migration to {found} has not finished, and {version} has no migration": 到 {found} 的迁移尚未完成，而 {version} 没有迁移命令
  "the unfinished change needs this backup for its rollback": 未完成的变更需要这份备份才能回滚
  "{version} follows {needed} or a later version, and the data is of {found}: install {needed} first": "{version} 只能从 {needed} 或更高版本升级，而数据属于 {found}：请先安装 {needed}"
  "{version} is an older delivery than {deployed}": "{version} 比已部署的 {deployed} 更旧"
  "{version} is not known to work with the current data": 无法确认 {version} 能使用当前的数据
  "{version} is the first version at this site": "{version} 是本现场的第一个版本"
  "{version} needs data version {needed} and has no migration, and the data is at version {found}": "{version} 需要数据版本 {needed} 且没有迁移命令，而当前数据版本是 {found}"
  # application: titles of steps
  "Back up the data of {}": 备份 {} 的数据
  "Change {setting} in the store": 在数据存储中修改 {setting}
  "Check the pods with a server-side dry run": 通过服务端 dry run 检查 Pod
  "Create the Secrets for the settings": 为配置创建 Secret
  "Delete finished Jobs and old Helm revisions": 删除已完成的 Job 和旧的 Helm 修订版本
  "Delete the backup {}": 删除备份 {}
  "Delete the files of the interrupted backup {}": 删除中断的备份 {} 的文件
  "Delete the namespace with all volumes": 删除命名空间及其全部卷
  "Install the release {}": 安装 release {}
  "Migrate the data to {version}": 把数据迁移到 {version}
  "Record that the store has the new {setting}": 记录数据存储已使用新的 {setting}
  "Record the attempt in the ledger": 在台账中记录本次操作
  "Record the result in the ledger": 在台账中记录结果
  "Record the rollback in the ledger": 在台账中记录回滚
  "Replace the lost volumes {}": 重建丢失的卷 {}
  "Restart the stores": 重启数据存储
  "Restore {} from the backup {}": 从备份 {1} 恢复 {0}
  "Roll the release {release} back to revision {}": 把 release {release} 回滚到修订版本 {}
  "Run the vendor's check": 执行供应商的检查
  "Start the services and wait for them": 启动服务并等待就绪
  "Stop migration Jobs": 停止迁移 Job
  "Stop the services and Jobs": 停止服务和 Job
  "Take a safety copy of {}": 为 {} 保存安全副本
  "Undo the migration with backRun": 用 backRun 撤销迁移
  "Uninstall the release {release} and keep its volumes": 卸载 release {release} 并保留它的卷
  "Verify the backup {}": 校验备份 {}
  "Wait for the Job of the last attempt": 等待上次操作的 Job
  "Wait for the stores": 等待数据存储就绪
  # jobs
  "give each host its new address first, then write the same addresses into the cluster file": 请先给每台主机配置新地址，再把同样的地址写入集群配置文件
  "{} does not match the hosts; nothing was changed": "{} 与主机不符；没有做任何改动"
  "{}: no interface of the host has the address {address}": "{}: 主机的网卡上没有地址 {address}"
  "{}: {} is the address of the host {other}": "{}: {} 对应的是主机 {other}"
  "copy the whole .kk directory from the machine that the cluster was installed from": 请从安装集群的机器上复制整个 .kk 目录
  "etcd cannot continue at the new addresses; nothing was changed": etcd 无法用新地址继续运行；没有做任何改动
  "kk etcd status shows the state of each member; if their data is lost, restore a snapshot with kk etcd restore": 用 kk etcd status 查看每个成员的状态；如果数据已经丢失，请用 kk etcd restore 恢复快照
  "the cluster answers at its new addresses, but {} also changes settings that a running cluster cannot change": 集群已经可以用新地址访问，但 {} 还修改了运行中的集群不能改变的设置
  "the .kk directory has no record of what was installed": 现场没有安装内容的记录
  "the state of etcd on {host} cannot be read; nothing was changed": 无法读取 {host} 上 etcd 的状态；没有做任何改动
  "the state of some hosts cannot be read": 无法读取部分主机的状态
  "the values of {} cannot be read on {lead}": 无法在 {lead} 上读取 {} 的 values
  "Kubernetes knows the host at {former}, but the cluster file has {}": Kubernetes 记录的主机地址是 {former}，集群配置文件中是 {}
  "if the hosts have new addresses, run kk move with this cluster file; it keeps all data": 如果主机换了地址，请用这份集群配置文件执行 kk move，数据会全部保留
  "Install or upgrade {}?": 确定安装或升级 {} 吗？
  "cluster {} does not exist yet; no host was changed": 集群 {} 还不存在；没有改动任何主机
  "kk can pack Kubernetes {version}, but it installs v{OLDEST} and later only": kk 可以打包 Kubernetes {version}，但只能安装 v{OLDEST} 及更高版本
  "kk create cluster will refuse {one}": kk create cluster 会拒绝 {one}
  "create it with kk create cluster, which also installs its addons": 请用 kk create cluster 创建集群，同时会安装 addon
  "{lead} cannot show what {} would change": "{lead} 无法显示 {} 会改动什么"
  "{lead} is not connected": "{lead} 未连接"
  "kk status shows whether the API answers": kk status 可以查看 API 是否有响应
  "name it in spec.addons of the cluster file first": 请先把它写入集群配置文件的 spec.addons
  "the releases of the cluster cannot be listed on any control plane": 在任何一个控制平面上都无法列出集群的 release
  "there is no release {name}; there are: {known}": 没有名为 {name} 的 release；现有的是：{known}
  "{}: its list of releases cannot be read": "{}: 无法读取 release 列表"
  "The cluster file still names {name}: the next kk create cluster installs it again. Remove it from the file too.": 集群配置文件里仍有 {name}，下次执行 kk create cluster 会重新安装它。请同时从集群配置文件中删除。
  "This removes {} from the namespace {}, with all its objects. PersistentVolumeClaims that a StatefulSet made stay, with their data, and so do Namespaces and CustomResourceDefinitions.\nRemove it?": "将从 namespace {1} 删除 {0} 及其全部对象。StatefulSet 创建的 PVC 和其中的数据会保留，namespace 和 CRD 也会保留。\n确定删除吗？"
  "Roll {} back from revision {} to {revision}?": 确定把 {} 从修订版本 {} 回滚到 {revision} 吗？
  "The next kk create cluster again installs {name} as in the cluster file and its bundle. Change the file to keep this revision.": 下次执行 kk create cluster 时，会按集群配置文件和制品包重新安装 {name}。要保留当前修订版本，请修改集群配置文件。
  "{} is at revision {} and has no earlier revision": "{} 处于修订版本 {}，没有更早的修订版本"
  "adopt the cluster with a bundle of the release that it runs, then upgrade it": 请先用与集群版本相同的制品包纳管集群，再升级
  "export a bundle with a later patch release of the running etcd: spec.components.etcd of the manifest": 请导出包含当前 etcd 次版本更高补丁版本的制品包：清单的 spec.components.etcd
  "it is not a node of a cluster": 它不是集群的节点
  "it runs Kubernetes {}, but the bundle has {wanted}": 它运行的是 Kubernetes {}，但制品包里是 {wanted}
  "it runs etcd {version}, but the bundle has {wanted}": 它运行的是 etcd {version}，但制品包里是 {wanted}
  "its container runtime is at {}": 它的容器运行时位于 {}
  "its container runtime is Docker": 它的容器运行时是 Docker
  "its container runtime is containerd": 它的容器运行时是 containerd
  "set spec.kubernetes.containerManager to docker. After the adoption, kk cri migrate moves nodes to containerd": 请把 spec.kubernetes.containerManager 设为 docker。纳管之后，可以用 kk cri migrate 把节点迁移到 containerd
  "set spec.kubernetes.containerManager to containerd": 请把 spec.kubernetes.containerManager 设为 containerd
  "its Docker does not answer": 它的 Docker 没有响应
  "start the service docker": 请启动 docker 服务
  "it runs Docker {version}, but the bundle has {wanted}": 它运行的是 Docker {version}，但制品包里是 {wanted}
  "export a bundle with the running release of Docker: spec.components.containerRuntimes of the manifest": 请导出包含当前 Docker 版本的制品包：清单的 spec.components.containerRuntimes
  "its Docker keeps its data in {data}": 它的 Docker 数据位于 {data}
  "name that directory as spec.registry.dockerDataDir": 把这个目录写入 spec.registry.dockerDataDir
  "its Docker has the storage driver {storage_driver}, not overlay2": 它的 Docker 使用的存储驱动是 {storage_driver}，不是 overlay2
  "its Docker does not use containerd.service": 它的 Docker 没有使用 containerd.service
  "containers run in Docker that are not pods: {others}": Docker 里还有不属于 Pod 的容器在运行：{others}
  "move these containers to another host: Docker on nodes will have no network of its own": 请把这些容器移到其他主机：纳管之后，节点上的 Docker 没有自己的网络
  "its etcd keeps its data in {}": 它的 etcd 数据位于 {}
  "its node name is {}": 它的节点名称是 {}
  "kk signs the certificates of new nodes and etcd members itself. Copy the CA keys to /etc/kubernetes/pki": 新节点和 etcd 成员的证书由 kk 签发。请把 CA 的私钥复制到 /etc/kubernetes/pki
  "move the node to containerd first: drain it, and let its kubelet use containerd's socket": 请先把该节点迁移到 containerd：排空节点，再让 kubelet 使用 containerd 的 socket
  "name that directory as spec.etcd.dataDir": 把这个目录写入 spec.etcd.dataDir
  "name the members of etcd in spec.roleGroups.etcd, or set spec.etcd.type: kubeadm": "在 spec.roleGroups.etcd 中列出 etcd 成员，或设置 spec.etcd.type: kubeadm"
  "no etcd runs there": 那里没有运行 etcd
  "remove it from the file now, and add it later with kk add nodes": 请先从集群配置文件中删除它，以后再用 kk add nodes 添加
  "spec.etcd.type is external, and kk does not adopt an external etcd": spec.etcd.type 是 external，kk 不纳管外部 etcd
  "the API servers of these nodes have different ports": 这些节点的 API server 端口不一致
  "the cluster cannot be adopted in its present state": 集群当前的状态无法纳管
  "the first control plane has no {name}": 第一个控制平面上没有 {name}
  "the state of some hosts cannot be read; nothing was changed": 无法读取部分主机的状态；没有做任何改动
  "use the node's name as the name of the host in spec.hosts": 在 spec.hosts 中使用节点名称作为主机名称
  "{message}; no host was changed": "{message}；没有改动任何主机"
  "missing too: {}": 还缺少：{}
  "the images of the bundle cannot be read": 无法读取制品包里的镜像
  "there is no published checksum for the downloaded helm": 下载的 helm 没有官方发布的校验和
  "cannot be started: {error}": 无法启动：{error}
  "did not answer within {} seconds": "{} 秒内没有响应"
  "is not installed": 没有安装
  "is not the name of a binary": 不是程序名称
  "packages of": 软件包，用于
  "chart {}: {error}": chart {}：{error}
  "kk has no chart {}": kk 没有内置 chart {}
  "Run the same command again.": 请重新执行同一条命令。
  "{digest} vanished from the cache while the bundle was made": 制作制品包期间，{digest} 从缓存中消失了
  "This delta omits {}: {} has them.": 这个增量包省略了 {}：{} 里已经有了。
  "its inventory cannot be written": 无法写入它的内容清单
  "name the bundle itself with --base, or its inventory: kk artifact inspect --output json": 请用 --base 指定制品包本身，或它的内容清单：kk artifact inspect --output json
  "the base cannot be used: {error}": 无法使用 base：{error}
  "the receipt names the bundle {digest}, which was not exported from this machine": 回执指向制品包 {digest}，但它不是从本机导出的
  "{} is not a bundle, an inventory or a receipt": "{} 不是制品包、内容清单或回执"
  "{} is not the inventory of a bundle": "{} 不是制品包的内容清单"
  "packages of {id} {version} for {arch}": "{arch} 的 {id} {version} 软件包"
  "the file \"{}\" would be among the files of the component with that name": 文件 "{}" 会与同名组件的文件混在一起
  "there is no {shown}": "{shown} 不存在"
  "{:?} cannot be a path in a bundle: {reason}": "{} 不能作为制品包内的路径：{reason}"
  "{folder:?} is the path of a file, and a directory of {path:?}: it cannot be both": "{folder} 既是一个文件的路径，又是 {path} 所在的目录"
  "{shown} cannot be packed: {error}": 无法打包 {shown}：{error}
  "{shown} is not this chart: {}": "{shown} 不是这个 chart：{}"
  "{} is listed twice": "{} 重复列出"
  "it is larger than {} MiB": 它大于 {} MiB
  "the registry has an index of images there, not a chart": 镜像仓库中该地址是多架构镜像的 index，不是 chart
  "the registry has an artifact there that is not a chart": 镜像仓库中该地址不是 chart
  " and {} to be copied": ，复制 {}
  "Free some space there, or set KK_CACHE to a directory on another disk.": 请清理磁盘空间，或把 KK_CACHE 设为其他磁盘上的目录。
  "Run the same command again: it continues with what has been downloaded.": 请重新执行同一条命令：已下载的内容不会重新下载。
  "Upstream has other content than {} recorded. Find out why before you accept it with --update-lock.": 上游内容与 {} 中的记录不同。请先查明原因，再用 --update-lock 接受。
  "some downloads failed": 部分内容无法下载
  "{} must be downloaded{copied}, but {folder} has only {} free": 需要下载 {}{copied}，但 {folder} 只剩 {}
  "{}: its digest and size are not published, so it is downloaded.": "{}: 没有公布摘要和大小，因此需要下载。"
  "{}: the download is not this chart: {}": "{}: 下载的内容不是这个 chart：{}"
  "Check the mirrors and proxies in use.": 请检查使用的镜像站和代理。
  "Check the names and versions in the manifest, and the mirrors and proxies in use.": 请检查清单中的名称和版本，以及使用的镜像站和代理。
  "Log in with docker login or podman login, or in the manifest: spec.registry.auths.": 请用 docker login 或 podman login 登录，或在清单的 spec.registry.auths 中填写账号。
  "{why}: needed for {}": "{why}: {} 需要它"
  "This export is not recorded here: {}.": 这次导出没有记录在本机：{}。
  "the inventory cannot be written": 无法写入内容清单
  "the lock cannot be written": 无法写入锁文件
  "the manifest cannot be written without its secrets": 无法写入去除敏感信息后的清单
  "Free some space there, or choose another path with -o.": 请清理磁盘空间，或用 -o 指定其他位置。
  "Free some space there, or set KK_CACHE to a directory on another disk. --no-cache needs no more space than the bundle.": 请清理磁盘空间，或把 KK_CACHE 设为其他磁盘上的目录。加 --no-cache 时，占用的空间不超过制品包本身。
  "the bundle": 制品包
  "what is downloaded": 下载内容
  "what is downloaded and for the bundle": 下载内容和制品包
  "{} has {free} left, and at least {least} are needed there for {what}": "{} 只剩 {free}，而{what}至少需要 {least}"
  "{} is listed twice, with different architectures": "{} 重复列出，且架构不同"
  "the export was interrupted": 导出被中断
  "kk {version} for {arch} is not this binary ({OWN_VERSION} for {}): specify its file with --kk {arch}=PATH": "{arch} 的 kk {version} 不是当前程序（{} 的 {OWN_VERSION}）：请用 --kk {arch}=路径 指定文件"
  "{path} is packed as kk for {arch}, but is not a Linux binary for {arch}. Alerts to chat groups and nodes with Docker will not work. Specify the right file with --kk {arch}=PATH.": "{path} 被打包为 {arch} 的 kk，但它不是 {arch} 的 Linux 程序。群聊告警和使用 Docker 的节点将无法工作。请用 --kk {arch}=路径 指定正确的文件。"
  "{path} is packed as kk for {arch}, but is not a static binary. Alerts to chat groups will not work, and hosts may lack its libraries. Specify a release binary with --kk {arch}=PATH, or build kk for a musl target.": "{path} 被打包为 {arch} 的 kk，但它不是静态链接的程序。群聊告警将无法工作，主机上也可能缺少它依赖的库。请用 --kk {arch}=路径 指定发布版的程序，或者用 musl 目标编译 kk。"
  "kk {version} for {arch}: {} cannot be packed: {error}": "{arch} 的 kk {version}：无法打包 {}：{error}"
  "chart {} {}": chart {} {}
  "component {} {} for {}": "{2} 的组件 {0} {1}"
  "image {}": 镜像 {}
  "kk manifest lock -m FILE --update-lock writes it again; exports keep using the present lock.": kk manifest lock -m FILE --update-lock 会重新生成；在此之前，导出继续使用当前的锁文件。
  "kk manifest lock -m FILE writes it.": kk manifest lock -m FILE 会生成它。
  "packages of {} {} for {}": "{2} 的 {0} {1} 软件包"
  "there is no lock {} to check": 没有可以比较的锁文件 {}
  "{} does not match upstream": "{} 与上游内容不一致"
  "--sbom images needs no layers; or export once without --base, so that the cache knows them.": "--sbom images 不需要镜像层；或先不加 --base 导出一次，使缓存中有它们。"
  "the SBOM cannot be made": 无法生成 SBOM
  "the SBOM cannot be written": 无法写入 SBOM
  "the layers of images cannot be read": 无法读取镜像层
  "the packages in layer {error} cannot be listed: the base has it, and the cache has not": 无法列出镜像层 {error} 中的软件包：它只在 base 里，缓存中没有
  "the export cannot continue": 导出无法继续
  "{what} It is downloaded again.": "{what}将重新下载。"
  "the image of kk cannot be made": 无法生成 kk 的镜像
  "there is no kk binary for {arch}, so its image cannot be built": 本机没有 {arch} 的 kk 程序，无法生成它的镜像
  "Free some space, or choose another path with -o. Everything is downloaded already.": 请清理磁盘空间，或用 -o 指定其他位置。所有内容都已下载。
  "Choose another path with -o. Everything is downloaded already.": 请用 -o 指定其他位置。所有内容都已下载。
  "The disk of the cache returns wrong data. Set KK_CACHE to a directory on another disk.": 缓存所在的磁盘返回了错误的数据。请把 KK_CACHE 设为其他磁盘上的目录。
  "the bundle cannot be flushed to its medium": 无法把制品包写入介质
  "the bundle cannot be written": 无法写入制品包
  "name an ISO image with a package repository, or a set that kk artifact packages build has made": 请指定包含软件源的 ISO 镜像，或 kk artifact packages build 生成的软件包集合
  "set of {}": "{} 的软件包集合"
  "{} cannot be packed": 无法打包 {}
  "Addon {name}: {}": Addon {name}：{}
  "registry.auths of {host}: {mistake}": "{host} 的 registry.auths：{mistake}"
  "the manifest's registries cannot be used": 无法使用清单中的镜像仓库设置
  "--update-lock makes a new one from the present upstream.": "--update-lock 会按上游当前的内容重新生成。"
  "The lock {} cannot be written ({error}); it is only in the bundle.": 无法写入锁文件 {}（{error}）；它只在制品包里。
  "the lock {} cannot be read": 无法读取锁文件 {}
  "the lock {} cannot be used": 无法使用锁文件 {}
  "{error}. If that is enough, write {{name: {image}, arches: [{}]}}": "{error}。如果这些架构已经够用，请写成 {{name: {image}, arches: [{}]}}"
  "{named}: {url} is a checksum file without one for {file}": "{named}: 校验和文件 {url} 中没有 {file}"
  "{} is not a file": "{} 不是文件"
  "{} of {all} components, images and files are not available": "{all} 个组件、镜像和文件中，有 {} 个无法获取"
  "{} {} for {} has no checksum file at {url}: using the digest of the download.": "{2} 的 {0} {1} 在 {url} 没有校验和文件，将使用下载内容的摘要。"
  "{}: only charts are available from {source}": "{}: {source} 只能提供 chart"
  "the built-in catalog cannot be read": 无法读取内置的组件目录
  "the catalog {} cannot be read": 无法读取组件目录 {}
  "the catalog {} cannot be used": 无法使用组件目录 {}
  "{} is not a directory to write a bundle to": "{} 不是可以写入制品包的目录"
  "the manifest {} cannot be read": 无法读取清单 {}
  "the manifest {} names an unknown addon": 清单 {} 中有未知的 addon
  "Kubernetes distribution \"{other}\" cannot be packed: kubernetes and k3s can": 不支持打包 Kubernetes 发行版 "{other}"：只支持 kubernetes 和 k3s
  "The catalog does not know which images Kubernetes {version} needs, so kk cannot check that the bundle has them.": 组件目录中没有 Kubernetes {version} 所需镜像的信息，kk 无法检查制品包是否齐全。
  "spec.arches is empty: name at least one, such as amd64": spec.arches 为空：请至少填写一种架构，例如 amd64
  "spec.arches: {arch} is not for Linux": spec.arches：{arch} 不是 Linux 平台
  "spec.arches: {error}": spec.arches：{error}
  "the manifest has entries that cannot be exported": 清单中有无法导出的内容
  "{message}. Only the first is packed.": "{message}。只打包第一个。"
  "{program} needs {needed}, which is not in the manifest: using {version}.": "{program} 需要 {needed}，但清单中没有：将使用 {version}。"
  "kk artifact images list shows the images of the bundle": kk artifact images list 列出制品包里的镜像
  "no image of the bundle is named {pattern}": 制品包里没有名为 {pattern} 的镜像
  "the bundle does not have all the named images": 制品包里缺少部分指定的镜像
  "a registry address must not contain credentials or a digest: it has an @": 镜像仓库地址不能包含账号或摘要：其中有 @
  "Name the registry in a cluster file, with certFile and keyFile in spec.registry.auths, and push with -f.": 在集群配置文件的 spec.registry.auths 中为该镜像仓库写明 certFile 和 keyFile，然后用 -f 推送。
  "--username and --password-file log in; so does docker login": 请用 --username 和 --password-file 登录，或先执行 docker login
  "cannot read {}": 无法读取 {}
  "name one in spec.registry.privateRegistry, or push with --to": 请在 spec.registry.privateRegistry 中填写，或用 --to 指定
  "with --allow-host": 请加 --allow-host
  "write HOST[:PORT][/PATH], without a scheme; --plain-http uses HTTP": 请写成 主机[:端口][/目录]，不带协议；加 --plain-http 使用 HTTP
  "{} is not a registry": "{} 不是镜像仓库地址"
  "{} names no registry": "{} 中没有指定镜像仓库"
  "Not for {platform}, and left out: {}.": 没有 {platform} 平台，已跳过：{}。
  "a tar for docker load holds images of one platform": docker load 使用的 tar 只能包含一个平台的镜像
  "choose one with --platform: the bundle has {}": 请用 --platform 选择一个平台：制品包里有 {}
  "choose another path with -o": 请用 -o 指定其他位置
  "not every image is there for {platform}": 部分镜像没有 {platform} 平台
  "the export was cut off": 导出中断
  "the images have": 镜像大小为
  "the manifest of {} cannot be read": 无法读取 {} 的 manifest
  "the platform cannot be read": 无法识别平台
  "{} cannot be written": 无法写入 {}
  "{} is not there for {platform}": "{} 没有 {platform} 平台"
  "--ca-cert names the CA of the registry's certificate; --plain-http uses HTTP": 请用 --ca-cert 指定签发镜像仓库证书的 CA；加 --plain-http 使用 HTTP
  "A registry that sends kk to a foreign host may be after your password. Ask its administrator.": 镜像仓库让 kk 连接其他主机，可能是为了获取你的密码。请询问它的管理员。
  "Create the project in Harbor, or log in with an account that may create it. It can be private.": 请在 Harbor 中创建该项目，或用有权创建项目的账号登录。项目可以是私有的。
  "Run the same command again: it continues, and sends nothing twice.": 请重新执行同一条命令：会接着做完，不会重复发送。
  "kk artifact verify lists all damage. Copy the bundle again; if it is still damaged, export it again.": kk artifact verify 列出所有损坏的内容。请重新复制制品包；如果仍然损坏，请重新导出。
  "the bundle is damaged; no damaged image is in the registry": 制品包已损坏；镜像仓库中没有损坏的镜像
  "the images could not be pushed to {registry}": 无法把镜像推送到 {registry}
  "{image}: the index of this digest names {} too, which the bundle lacks": "{image}: 这个摘要的 index 还包含 {}，制品包里没有"
  "{registry} rejected {count} of {} images; it has all others": "{registry} 拒绝了 {} 个镜像中的 {count} 个；其余镜像都已在仓库中"
  "an image cannot be named": 无法确定镜像的名称
  "{reference} cannot have the name {target} in the registry": "{reference} 在镜像仓库中不能使用名称 {target}"
  "different images would have one name; nothing was pushed": 不同的镜像会使用同一个名称；没有推送任何镜像
  "without --flat, their names contain the source registry and differ": 不加 --flat 时，名称中带有来源仓库，不会重复
  "{one} and {other} would both be {place}": "{one} 和 {other} 都会成为 {place}"
  "free some space there, remove bundles with kk artifact store prune, or choose another directory with --store": 请清理磁盘空间，用 kk artifact store prune 删除旧的制品包，或用 --store 指定其他位置
  "free some space there, then run the same command again: it continues": 请清理磁盘空间，然后重新执行同一条命令，会接着做完
  "kk artifact import makes a store": kk artifact import 会创建制品库
  "the bundle needs {needed} in the store, and {root} has {free} left": 制品包需要在制品库中占用 {needed}，但 {root} 只剩 {free}
  "an unknown signer": 未知的签名者
  "join on another disk with -o, or do not join: every command reads the parts directly": 用 -o 在其他磁盘上合并；也可以不合并，所有命令都能直接读取分卷
  "name the parts of one bundle with -a": 请用 -a 指定同一个制品包的分卷
  "the bundle has": 制品包大小为
  "{path} must end with {ending}, like the bundle of these parts": "{path} 必须以 {ending} 结尾，与这些分卷的制品包一致"
  "{} is not split": "{} 没有拆分"
  "{what}. Its credentials are not used.": "{what}。其中的登录信息不会使用。"
  "{} cannot be read: {error}": 无法读取 {}：{error}
  "{} names docker-credential-{helper}, which {reason}": "{} 指定了 docker-credential-{helper}，但它{reason}"
  "{}:{line}:{column} cannot be understood": 无法识别 {}:{line}:{column}
  "Downloading {} packages and their dependencies": 正在下载 {} 个软件包及其依赖
  "install createrepo_c": 请安装 createrepo_c
  "install dnf-plugins-core, and check that the repositories of this machine have these packages": 请安装 dnf-plugins-core，并检查本机的软件源里有没有这些软件包
  "install dpkg": 请安装 dpkg
  "run apt-get update first, and check that its sources have these packages": 请先执行 apt-get update，并检查软件源里有没有这些软件包
  "run the command on a machine, or in a container, with the operating system of the hosts": 请在与主机操作系统相同的机器或容器里执行
  "the set cannot be written": 无法写入软件包集合
  "this machine has neither apt-get nor dnf": 本机既没有 apt-get，也没有 dnf
  "this machine has no /etc/os-release, so its operating system is not known": 本机没有 /etc/os-release，无法确定操作系统
  "{program} cannot be started": 无法启动 {program}
  "{program} failed": "{program} 执行失败"
  "--recompute makes one from the bundle's content.": "--recompute 会根据制品包的内容生成。"
  "the bundle cannot be read: {error}": 无法读取制品包：{error}
  "the bundle {} has no SBOM": 制品包 {} 没有携带 SBOM
  "--listen 127.0.0.1:0 takes any port that is free": "--listen 127.0.0.1:0 会自动选择空闲端口"
  "Anyone who can reach {address} can read the images, over plain HTTP.": 能访问 {address} 的人都可以通过 HTTP 读取这些镜像。
  "cannot listen on {}": 无法监听 {}
  "cannot read the port": 无法读取端口
  "cannot watch for signals": 无法监听信号
  "the bundle {} cannot be read": 无法读取制品包 {}
  "{title} of {peer} was cut off: {failure}": "{peer} 的请求 {title} 中断：{failure}"
  "{} and {} cannot be served with": 无法用 {} 和 {} 提供 HTTPS 服务
  "a split bundle cannot be signed": 已拆分的制品包不能签名
  "it was not signed": 没有签名
  "join the parts with kk artifact join, sign the bundle, and split it again": 请先用 kk artifact join 合并分卷，签名后再重新拆分
  "name one bundle with -a": 请用 -a 指定一个制品包
  "signing does not change the bundle's format": 签名不会改变制品包的格式
  "the bundle was not signed": 制品包没有签名
  "the endorsement beside the key is for another one, {}": 密钥旁边的背书属于另一个密钥 {}
  "the key cannot sign": 无法用这个密钥签名
  "the signed copy has": 签名后的副本大小为
  "{} does not end with {}": "{} 不以 {} 结尾"
  "--size takes bytes, or a number with K, M or G: --size 4G": "--size 填写字节数，或带 K、M、G 的数字：--size 4G"
  "name a directory on another disk with -o, or write some parts at a time: --only 1-3": 请用 -o 指定其他磁盘上的目录，或分批写入分卷：--only 1-3
  "name a larger --size": 请指定更大的 --size
  "name another directory with -o, or remove that file": 请用 -o 指定其他目录，或删除这个文件
  "name the --size with which the other parts were made": 请指定拆分其他分卷时使用的 --size
  "the parts need {needed}, and {} has {free} left": 分卷需要 {needed}，但 {} 只剩 {free}
  "there is no part {number}: cut to this size, the bundle has parts 1 to {count}": 没有第 {number} 卷：按这个大小拆分，制品包共有 {count} 卷
  "this medium does not support files of that size; use a smaller --size": 这种介质不支持这么大的文件；请指定更小的 --size
  "{} exists and is not a part of this bundle": "{} 已存在，但不是这个制品包的分卷"
  "{} is not a directory to write parts to": "{} 不是可以写入分卷的目录"
  "Remove the content that no bundle in the store needs?": 确定删除制品库里任何制品包都不需要的内容吗？
  "Remove {} from the store?": 确定从制品库删除 {} 吗？
  "nothing was removed": 没有删除任何内容
  "check a bundle in one piece without --parts": 校验没有拆分的制品包时，不要加 --parts
  "parts of {} are damaged": "{} 的部分分卷已损坏"
  "{} is not a part of a bundle": "{} 不是制品包的分卷"
  "Set HOME, or KK_CACHE to a directory.": 请设置 HOME，或把 KK_CACHE 设为一个目录。
  "This removes {} files and {} unfinished downloads, {} in all, from {}. Later exports download again what they need.\nRemove them?": "将从 {3} 删除 {0} 个文件和 {1} 个未完成的下载，共 {2}。以后导出时，需要的内容会重新下载。\n确定删除吗？"
  "the cache cannot be used": 无法使用缓存
  "there is no directory for the download cache": 没有可以存放下载内容的目录
  "some certificates could not be read": 无法读取部分证书
  "{expired} certificates have expired": 有 {expired} 个证书已过期
  "{expired} certificates have expired, and {expiring} expire within {days} days": 有 {expired} 个证书已过期，{expiring} 个将在 {days} 天内到期
  "{expiring} certificates expire within {days} days": 有 {expiring} 个证书将在 {days} 天内到期
  "it is not connected": 未连接
  "no plan can be made": 无法生成计划
  "repair the file by hand, or name the others with --only": 请手工修复这个文件，或用 --only 指定其他证书
  "some certificates cannot be read; nothing was changed": 无法读取部分证书；没有做任何改动
  "the certificates were renewed, but some are not in use": 证书已续期，但部分证书没有被使用
  "{}: the running service does not use {}": "{}: 运行中的服务没有使用 {}"
  "{}: {} is not valid": "{}: {} 无效"
  "cannot sign for {host}": 无法为 {host} 签发证书
  "cannot write the time": 无法写入时间
  "add them with kk add nodes, or remove them from the cluster file until the rotation is complete": 请用 kk add nodes 添加它们，或先从集群配置文件中删除，直到 CA 更换完成
  "all hosts trust the new CA; restart everything that talks to the API server, then run the same command again": 所有主机都已信任新的 CA；请重启所有访问 API server 的程序，然后重新执行同一条命令
  "cluster {} has no registry that kk installed, so kk has no CA for it": 集群 {} 没有由 kk 安装的镜像仓库，因此没有它的 CA
  "pass 1 of 3: trust the new CA too": 第 1 轮（共 3 轮）：同时信任新 CA
  "pass 2 of 3: sign everything with the new CA": 第 2 轮（共 3 轮）：用新 CA 重新签发所有证书
  "pass 3 of 3: remove the old CA": 第 3 轮（共 3 轮）：移除旧 CA
  "repair the file, then run the same command again": 请修复这个文件，然后重新执行同一条命令
  "run the command without --only: it continues there": 请去掉 --only 重新执行：会接着做完
  "run the same command again: it continues here": 请重新执行同一条命令：会从这里继续
  "some certificates cannot be read, so the CA that signed them is not known": 无法读取部分证书，因此不知道由哪个 CA 签发
  "the old CA has signed some certificates again, so it stays trusted": 旧 CA 又签发了新的证书，因此继续保留对它的信任
  "{authority} cannot be read": 无法读取 {authority}
  "{} of cluster {} are being rotated": 集群 {1} 的 {0} 正在更换
  "{} of the cluster file are not nodes of the cluster yet, or cannot be checked": 集群配置文件中的 {} 还不是集群的节点，或无法检查
  "did you mean kk explain {}.{near}?": 是不是想写 kk explain {}.{near}？
  "kk explain cluster.spec, manifest.spec and application.spec list the fields": 用 kk explain cluster.spec、manifest.spec 或 application.spec 列出字段
  "the {kind} file": "{kind} 文件"
  "there is no such field": 没有这个字段
  "{parent} has no field {:?}": "{parent} 没有字段 {}"
  "did you mean {near:?}?": 是不是想写 {near}？
  "kk config template lists all of them": kk config template 列出全部模板
  "there is no template {name:?}": 没有模板 {name}
  "cannot show the file": 无法显示这个文件
  "{path} is not set: kk uses {here}, KubeKey 3 uses {}": 没有设置 {path}：kk 使用 {here}，KubeKey 3 使用 {}
  "for a newer release use kk upgrade; otherwise set spec.kubernetes.version to the running release": 要升级到新版本，请用 kk upgrade；否则请把 spec.kubernetes.version 设为当前版本
  "etcd has members on hosts that were reinstalled: {names}; no host was changed": 这些主机已重新安装，但 etcd 中仍有它们的旧成员：{names}；没有改动任何主机
  "remove the old member with `kk delete node {first} --gone`, then add the new host with `kk add nodes`": 先用 `kk delete node {first} --gone` 移除旧成员，再用 `kk add nodes` 加入新主机
  "the bundle has etcd {wanted}, but members run another minor release; no host was changed": 制品包里是 etcd {wanted}，但现有成员运行的是另一个次版本；没有改动任何主机
  "the cluster does not run Kubernetes {wanted}, which {} names; no host was changed": 集群运行的不是 {} 中指定的 Kubernetes {wanted}；没有改动任何主机
  "upgrade etcd with kk upgrade, or use the bundle that the cluster was installed from": 请用 kk upgrade 升级 etcd，或使用安装集群时的制品包
  "the kubeconfig {} cannot be used": 无法使用 kubeconfig {}
  "the settings of the cluster cannot be read": 无法读取集群的设置
  "the user of the kubeconfig must be allowed to list nodes, daemon sets, and the config maps, services and pods of kube-system": kubeconfig 的用户必须有权列出节点、DaemonSet，以及 kube-system 中的 ConfigMap、Service 和 Pod
  "cannot write {}": 无法写入 {}
  "name another file with -f, or replace this one with --overwrite": 请用 -f 指定其他文件，或加 --overwrite 覆盖
  "{version:?} is not a version of Kubernetes": "{version} 不是 Kubernetes 版本"
  "{} exists already": "{} 已存在"
  "unknown {what} {name:?}": kk 不支持{what} {name}
  "supported: {}": 可选的有 {}
  "load balancer": 负载均衡
  "network plugin": 网络插件
  "network plugin {name}": 网络插件 {name}
  "the catalog has no components for Kubernetes {version}": 组件目录中没有 Kubernetes {version} 的组件
  "An image of a pod is left out: {error}.": 已忽略一个 Pod 的镜像：{error}。
  "Images that only {host} has are left out, and stay there: {images}.": 已忽略只有 {host} 才有的镜像，它们仍留在其中：{images}。
  "Nodes of architecture {other:?} are left out.": 已忽略架构为 {other} 的节点。
  "The container runtime {text:?} cannot be packed.": 不支持打包容器运行时 {text}。
  "The version {version:?} of a node cannot be read.": 无法识别节点的版本 {version}。
  "the contents of the cluster cannot be read": 无法读取集群正在使用的内容
  "the user of the kubeconfig must be allowed to list nodes, and pods of all namespaces": kubeconfig 的用户必须有权列出节点，以及所有 namespace 中的 Pod
  "{text:?} is not an operating system that kk knows: add it to operatingSystems.": kk 无法识别操作系统 {text}：请自行写入 operatingSystems。
  "{} has no nodes": "{} 没有节点"
  "cannot read the built-in catalog": 无法读取内置的组件目录
  "supported: amd64 and arm64": 可选的有 amd64 和 arm64
  "{arch:?} is not an architecture that kk supports": kk 不支持架构 {arch}
  "Not in the cluster yet: {new}": 尚未加入集群：{new}
  "cluster {name} does not exist yet, so no nodes can be added; no host was changed": 集群 {name} 还不存在，无法添加节点；没有改动任何主机
  "create it with kk create cluster, which installs all hosts of the file": 请用 kk create cluster 创建集群，它会安装集群配置文件中的所有主机
  "keep the present members in spec.roleGroups.etcd, add the new ones, then delete the old ones": 请在 spec.roleGroups.etcd 中保留现有成员，先添加新成员，再删除旧成员
  "no host of role etcd is a member of the etcd of cluster {name}; no host was changed": etcd 角色的主机都不是集群 {name} 的 etcd 成员；没有改动任何主机
  "exit status {status}: {}": 退出码 {status}：{!}
  "kk create cluster completes an interrupted installation": kk create cluster 可以完成中断的安装
  "none of the remaining control planes is a node of the cluster; nothing was changed": 其余的控制平面都不是集群的节点；没有做任何改动
  "{lead} cannot list the pods on {node}: {reason}; nothing was changed": "{lead} 无法列出 {node} 上的 Pod：{reason}；没有做任何改动"
  "{refusal}; nothing was changed": "{refusal}；没有做任何改动"
  "The API does not answer, so kubeadm's configuration keeps the host until the next kk apply.": API 没有响应，因此在下次执行 kk apply 之前，kubeadm 的配置中仍有这台主机。
  "if {} is lost permanently, remove it from the cluster with --gone": 如果 {} 已经永久损坏，请加 --gone 把它从集群移除
  "{} has no host with the role registry": "{} 中没有 registry 角色的主机"
  "{host}: {real} is kept, because it has files that are not kk's: {names}": "{host}: {real} 中还有不属于 kk 的文件，因此保留：{names}"
  "{path} of the bundle cannot be read": 无法读取制品包里的 {path}
  "{} is not a chart": "{} 不是 chart"
  " It was at {place}.": " 它原来位于 {place}。"
  "Its digest is {}.{was}": 它的摘要是 {}。{was}
  "No bundle was named: using {about} at {place}.": 没有指定制品包：使用 {place} 的 {about}。
  "No bundle was named: using {about} in the site's store.": 没有指定制品包：使用现场制品库里的 {about}。
  "kk artifact import keeps a bundle in the site's store": kk artifact import 可以把制品包保存到现场的制品库
  "name the bundle from kk artifact export with -a FILE": 请用 -a FILE 指定 kk artifact export 生成的制品包
  "no bundle was named, and this site has none yet": 没有指定制品包，这个现场也没有用过制品包
  "no bundle was named, and {about} is no longer at this site": 没有指定制品包，而 {about} 已不在这个现场
  "the site's store cannot be used": 无法使用现场的制品库
  "the store lacks {}": 制品库里缺少 {}
  "an old bundle may reintroduce bugs that were fixed; --allow-downgrade accepts it anyway": 旧的制品包可能带回已修复的问题；确实需要时，加 --allow-downgrade
  "has no release number": 没有发布编号
  "is release {release}": 的发布编号是 {release}
  "it is not signed": 没有签名
  "its bundle.sig cannot be used: {0}": 无法使用它的 bundle.sig：{0}
  "the bundle {name} {found}, and release {highest} was accepted at this site before": 制品包 {name} {found}，而这个现场已经接受过发布编号 {highest}
  "{file} no longer has spec.artifact.trustedKeys: kk now accepts unsigned bundles for {}, and refused them before": "{file} 中已没有 spec.artifact.trustedKeys：kk 现在会接受 {} 的未签名制品包，以前会拒绝"
  "{} requires a signature by {wanted}; nothing else of the bundle was read": "{} 要求由 {wanted} 签名；没有读取制品包的其他内容"
  "Copy it again, and check that the medium has enough space.": 请重新复制，并检查介质的空间是否足够。
  "Copy the bundle again. If it is still damaged, export it again.": 请重新复制制品包。如果仍然损坏，请重新导出。
  "Copy these parts again and no others. If they are still damaged, write them again with kk artifact split --only.": 只需重新复制这些分卷。如果仍然损坏，请用 kk artifact split --only 重新生成。
  "at least ": "至少 "
  "name a bundle with -a": 请用 -a 指定制品包
  "name one bundle with -a, or the delta first": 用 -a 指定一个制品包即可；使用增量包时，请先写增量包
  "name the delta bundle first, then the bundles that it needs": 请先写增量包，再写它需要的制品包
  "name the directories of all media with -a, once each": 请用 -a 指定所有介质上的目录，每个目录写一次
  "the bundle {} is truncated: {least}{missing} are missing at its end": 制品包 {} 不完整：末尾缺少{least}{missing}
  "the bundle {} is damaged": 制品包 {} 已损坏
  "the check of the bundle was cut off": 制品包的校验中断
  "write lost parts again on the connected side: {}": 请在联网侧重新生成丢失的分卷：{}
  "{newer} is a delta to {older}, which was named before it": "{newer} 是 {older} 的增量包，但写在了它后面"
  "{} belongs to another bundle and is skipped.": "{} 属于另一个制品包，已跳过。"
  "{} is a full bundle and needs no other bundle": "{} 是完整的制品包，不需要其他制品包"
  "component {} {} {}": 组件 {} {} {}
  "image {}: {} blobs, {bytes}": 镜像 {}：{} 个 blob，{bytes}
  "import the base first with kk artifact import, or name it with a further -a: {base}": 请先用 kk artifact import 导入 base，或再加一个 -a 指定它：{base}
  "or export a full bundle on the connected side, without --base": 或在联网侧导出完整的制品包，不加 --base
  "packages of {} {} {}": "{2} 的 {0} {1} 软件包"
  "the search was cut off": 查找中断
  "this delta bundle needs {base}, and this site lacks {} entries of it ({}); nothing was changed": 这个增量包需要 {base}，但现场缺少其中 {} 个条目（{}）；没有做任何改动
  "{} was made for another base, {} ({}). kk looks for the missing content in the bundles that were named.": "{} 是为另一个 base {}（{}）制作的。kk 会在指定的制品包里查找缺少的内容。"
  "kk registry status shows the state of the registry": kk registry status 可以查看镜像仓库的状态
  "the password of Harbor's administrator was changed: write the new one into spec.registry.auths of the cluster file": Harbor 管理员的密码已被修改：请把新密码写入集群配置文件的 spec.registry.auths
  "this run has no bundle to push from": 这次执行没有可以推送的制品包
  "1 thing": 1 项内容
  "add them to the manifest, export again on the connected side, and bring the new bundle to the site": 请把它们加入清单，在联网侧重新导出，再把新的制品包送到现场
  "the bundle lacks {things} that {} needs": 制品包缺少 {} 需要的{things}
  "{several} things": "{several} 项内容"
  "export the bundle again with this kk": 请用当前的 kk 重新导出制品包
  "make a package set with kk artifact packages build on a machine with the same operating system, and name it in spec.operatingSystems of the manifest": 请在操作系统相同的机器上用 kk artifact packages build 制作软件包集合，并写入清单的 spec.operatingSystems
  "the bundle lacks packages for the operating systems of some hosts; no host was changed": 制品包缺少部分主机的操作系统软件包；没有改动任何主机
  "{path} of the bundle cannot be used": 无法使用制品包里的 {path}
  "{} cannot list its packages": "{} 无法列出已安装的软件包"
  "{}: the package {name}": "{}: 软件包 {name}"
  "Name the image in the manifest as {{name: IMAGE, arches: [all]}}, or by its tag alone, and export again.": "请在清单中把镜像写成 {{name: 镜像, arches: [all]}}，或只写 tag，然后重新导出。"
  "Pods do not get {image}: {error}. {WHOLE}": Pod 无法使用 {image}：{error}。{WHOLE}
  "The registry cannot be searched for the content that the delta leaves out: {error}": 无法在镜像仓库中查找增量包省略的内容：{error}
  "the bundle does not contain {reference}": 制品包里没有 {reference}
  "no connection to the private registry can be opened": 无法连接私有镜像仓库
  "push it there with helm push; for a new cluster, which has no registry yet, pack its charts into the bundle": 请用 helm push 推送；新建集群时还没有镜像仓库，请把 chart 打进制品包
  "the chart {address} cannot be fetched from the private registry: {reason}": 无法从私有镜像仓库获取 chart {address}：{reason}
  "the private registry cannot be queried": 无法查询私有镜像仓库
  "there is something else than a chart": 那里不是 chart
  "kk downloads nothing inside the air gap; pack it with files of the manifest": kk 在机房内不下载任何内容；请用清单的 files 打包它
  "name it in charts of the manifest, and export the bundle again": 请把它写入清单的 charts，并重新导出制品包
  "the bundle does not contain the chart {} {version}": 制品包里没有 chart {} {version}
  "the manifests of addon {} cannot be used": 无法使用 addon {} 的 manifest
  "the values of addon {} cannot be used": 无法使用 addon {} 的 values
  "write them as a mapping: values: {{service: {{port: 80}}}}": "请写成键值形式：values: {{service: {{port: 80}}}}"
  "{path} of addon {} is neither in the bundle nor beside the cluster file": addon {} 的 {path} 既不在制品包里，也不在集群配置文件旁边
  "{}, which addon {} is": "{}，而 addon {} 需要它"
  "The bundle has no helm for {arch}": 制品包里没有 {arch} 的 helm
  "The bundle's helm is not run: {why}": 没有运行制品包里的 helm：{why}
  "a chart cannot be rendered on this machine": 本机无法渲染 chart
  "chart {} cannot be rendered: {reason}": 无法渲染 chart {}：{reason}
  "{because} cannot be rendered with its default values ({reason}).": 无法用默认 values 渲染 {because}（{reason}）。
  "{name} is not a chart": "{name} 不是 chart"
  "{path}: kk downloads nothing inside the air gap; pack it with files of the manifest": "{path}: kk 在机房内不下载任何内容；请用清单的 files 打包它"
  "{why}. Charts are not rendered: kk searches their default values for images, which may miss some.": "{why}。没有渲染 chart：kk 只在它们的默认 values 中查找镜像，可能有遗漏。"
  "{} names no keys in spec.artifact.trustedKeys, so the bundle is not trusted": "{} 的 spec.artifact.trustedKeys 没有列出公钥，因此制品包不受信任"
  "is not a file": 不是文件
  "put it beside the cluster file, or name it in files of the manifest and export the bundle again": 请把它放在集群配置文件旁边，或写入清单的 files 并重新导出制品包
  "{path}, which a script of {} needs, {reason}": "{} 的脚本需要的 {path} {reason}"
  "a pair has no =": 键值对缺少 =
  "{key} has a value, and cannot also have nested keys": "{key} 已有值，不能再包含下级字段"
  "The member on {} is not healthy: {trouble}.": "{} 上的成员不健康：{trouble}。"
  "cannot check the snapshot on {host}": 无法检查 {host} 上的快照
  "cannot describe the snapshot": 无法写入快照的说明
  "cannot fetch the snapshot from {host}": 无法从 {host} 取回快照
  "cannot make the directory {}": 无法创建目录 {}
  "etcdutl on {host} cannot read the snapshot that was taken there": "{host} 上的 etcdutl 无法读取刚创建的快照"
  "kk etcd status shows their state, and the snapshots on their hosts": kk etcd status 显示各成员的状态，以及主机上的快照
  "no etcd member is healthy, so no snapshot can be taken": 没有健康的 etcd 成员，无法创建快照
  "not healthy": 不健康
  "run the command again; if it happens again, check the disks of both machines": 请重新执行；如果再次出现，请检查两台机器的磁盘
  "the snapshot on {host} is undamaged: {path}": "{host} 上的快照完好：{path}"
  "the snapshot was corrupted in transfer from {host}": 从 {host} 取回的快照在传输中损坏
  "there is no session to {}": 没有到 {} 的连接
  "check it and take its snapshots with its own tools": 请用它自己的工具检查和创建快照
  "{} has etcd of type {kind}, which kk does not run": "{} 的 etcd 类型是 {kind}，不由 kk 管理"
  "Continuing the restore that was started at {}.": 继续 {} 开始的恢复。
  "cannot record the restore": 无法记录这次恢复
  "cannot remove {}": 无法删除 {}
  "the check of the snapshot was cut off": 快照的检查中断
  "{} is of cluster {other}, and not of {}": "{} 属于集群 {other}，不属于 {}"
  "{} sets a separate wal-dir for etcd, which kk etcd restore does not support": "{} 为 etcd 单独设置了 wal-dir，kk etcd restore 不支持"
  "does not describe a snapshot": 不是快照的说明
  "has no digest at its end: it is a copy of a database, or is truncated": 末尾没有摘要：它是数据库文件的副本，或者不完整
  "is damaged: it does not have the digest that it had when it was taken": 已损坏：摘要与创建时不同
  "is not a snapshot of etcd": 不是 etcd 快照
  "it grows while it is read": 文件在读取期间变大
  "name a file that kk etcd backup, the timer on a member, or etcdctl snapshot save wrote": 请指定由 kk etcd backup、成员上的定时任务或 etcdctl snapshot save 生成的文件
  "the snapshot {} cannot be read": 无法读取快照 {}
  "{} is another file than {} describes": "{} 与 {} 描述的不是同一个文件"
  "etcd needs a quorum of healthy members; kk etcd restore restores all of them from a snapshot": etcd 需要多数（quorum）成员健康；kk etcd restore 可以用快照恢复所有成员
  "{} of {all} etcd members are not healthy": "{all} 个 etcd 成员中有 {} 个不健康"
  "Give another name with -o, or --yes to replace it.": 请用 -o 指定其他名称，或加 --yes 覆盖。
  "name one as spec.kubernetes.version in {}": 在 {} 中用 spec.kubernetes.version 指定其中一个
  "the bundle does not contain Kubernetes": 制品包里没有 Kubernetes
  "the bundle contains several Kubernetes versions: {}": 制品包里有多个 Kubernetes 版本：{}
  "{what} {size}, and {} has {free} left": "{what} {size}，但 {} 只剩 {free}"
  "{} has settings that this kk does not support; no host was touched": "{} 中有当前 kk 不支持的设置；没有连接任何主机"
  "cannot read the journals in {}": 无法读取 {} 中的执行记录
  "the last run is {last}; kk history lists all runs": 最近一次执行的编号是 {last}；kk history 列出全部记录
  "there are no runs for this site yet": 这个现场还没有执行记录
  "this site has no run {number}": 这个现场没有编号为 {number} 的执行记录
  "--sha256 is not a valid digest": "--sha256 不是有效的摘要"
  "cannot fetch": 无法获取文件
  "cannot serve": 无法提供文件
  "no token is given": 没有提供 token
  "check the firewalls between this machine and the registry's port, then run the same command again": 请检查本机与镜像仓库端口之间的防火墙，然后重新执行同一条命令
  "the registry {} runs, but cannot be used from this machine": 镜像仓库 {} 正在运行，但本机无法使用它
  "name the host that is to be the registry in spec.roleGroups.registry": 在 spec.roleGroups.registry 中指定安装镜像仓库的主机
  "{} has no host with the role registry; no host was touched": "{} 中没有 registry 角色的主机；没有连接任何主机"
  "instead of {}: {}": "{} 的替代办法：{}"
  "make a new plan and have it approved": 请重新生成计划并审批
  "run the same command again when the API answers": 请在 API 恢复后重新执行同一条命令
  "the API answers again, and the next steps are not in the approved plan": API 已恢复响应，但后面的步骤不在已批准的计划中
  "the cluster's settings cannot be read from any control plane": 无法从任何一个控制平面读取集群的设置
  "{} changes settings that a running cluster cannot change; no host was changed": "{} 修改了运行中的集群不能修改的设置；没有改动任何主机"
  "a key cannot endorse itself": 密钥不能为自己背书
  "the endorsement is written beside the key: release-key.endorsed for release-key.pub": 背书写在密钥旁边：release-key.pub 对应 release-key.endorsed
  "{} should end with .pub": "{} 应以 .pub 结尾"
  "--no-passphrase leaves the key unprotected": "--no-passphrase 表示不设置口令"
  "New passphrase for {}: ": 请输入 {} 的新口令：
  "Repeat the passphrase: ": 请再次输入口令：
  "a comment is one short line": 说明必须是一行短文本
  "an empty passphrase protects nothing": 口令不能为空
  "give a file or descriptor with --passphrase-file, or leave the key unprotected with --no-passphrase": 请用 --passphrase-file 指定文件或文件描述符，或加 --no-passphrase 不设置口令
  "kk replaces no key, because sites may trust it. Give another name with -o.": kk 不会覆盖已有的密钥，因为可能有现场信任它。请用 -o 指定其他名称。
  "no key can be made": 无法生成密钥
  "the two passphrases differ; no key was made": 两次输入的口令不同；没有生成密钥
  "there is no terminal to ask for a passphrase": 没有可以输入口令的终端
  "endorsed by {by}": 由 {by} 背书
  "Passphrase of {}: ": 请输入 {} 的口令：
  "run the command on a terminal, or give a file or descriptor with --passphrase-file": 请在终端执行，或用 --passphrase-file 指定文件或文件描述符
  "{} cannot sign": 无法用 {} 签名
  "{} contains no key that can be trusted": "{} 中没有可以信任的公钥"
  "{} is not a public key": "{} 不是公钥"
  "{} is not a file from kk key endorse": "{} 不是 kk key endorse 生成的文件"
  "the passphrase in {} cannot be read": 无法读取 {} 中的口令
  "the kubeconfig cannot be written": 无法写入 kubeconfig
  "Break the lease?": 确定解除租约吗？
  "It is not known which run holds these hosts: {}": 不知道这些主机被哪个任务占用：{}
  "This breaks the lease of a run that has not renewed it for {quiet} minutes:\n  {}\nIts work may be half done: run the same command again, or the one that undoes it.\nIf that run is only cut off from the hosts, a step that it started there may continue beside yours. It starts no further step. Ask its operator if you can.": "将解除一个任务的租约，它已有 {quiet} 分钟没有续期：\n  {}\n它的操作可能只做了一半：请重新执行同一条命令，或执行相反的命令。\n如果那个任务只是与主机断开了连接，它已经开始的步骤可能会与你的操作同时进行，但不会再开始新的步骤。如有可能，请先询问操作者。"
  "a run is active on the hosts; no lease was broken": 有任务正在这些主机上执行；没有解除任何租约
  "no lease was broken": 没有解除任何租约
  "run the same command again: it shows which run holds the hosts now": 重新执行同一条命令，可以看到主机现在被谁占用
  "some leases were renewed meanwhile, or their hosts do not answer": 部分租约在此期间已被续期，或主机没有响应
  "stop it with Ctrl-C where it runs; a killed run is recognised after one minute": 请在执行它的终端按 Ctrl-C 停止；被强行终止的任务，一分钟后可以识别
  "kk create cluster refuses such hosts; spec.preflight.ignore: [NAME] turns a check into a warning": "kk create cluster 会拒绝这些主机；用 spec.preflight.ignore: [名称] 可以把某项检查降为警告"
  "{count} hosts cannot be checked": 有 {count} 台主机无法检查
  "{errors} checks failed": "{errors} 项检查不通过"
  "{count} files were not imported": 有 {count} 个文件没有登记
  "{} cannot be imported": 无法登记 {}
  "{} has a receipt that cannot be read": "{} 中有无法识别的回执"
  "{}: no site on record has the key that signed this receipt": "{}: 已登记的现场都没有签署这份回执的密钥"
  "{}: no site on record has the key {}": "{}: 已登记的现场都没有密钥 {}"
  "if you know where it is from, move it into the directory support/ of that site yourself": 如果知道它来自哪个现场，请自行把它移到该现场的 support/ 目录
  "register the site with kk sites add {name} --key FILE: the file is .kk/CLUSTER/receipt-key.pub at the site": "请用 kk sites add {name} --key FILE 登记现场：文件是现场的 .kk/CLUSTER/receipt-key.pub"
  "the bundle cannot be read": 无法读取制品包
  "each site has a key of its own: .kk/CLUSTER/receipt-key.pub": 每个现场都有自己的密钥：.kk/CLUSTER/receipt-key.pub
  "the site {} has this key already": 现场 {} 已有这个密钥
  "to give this site a further key, add it as a line to {}": 要为这个现场增加密钥，请在 {} 中加一行
  "use letters, digits, \"-\", \"_\" and \".\"": 请使用字母、数字、"-"、"_" 和 "."
  "{:?} cannot be the name of a site": "{} 不能用作现场的名称"
  "--site NAME exports a full bundle for a site that has nothing yet": --site NAME 为还没有任何发布的现场导出完整的制品包
  "Exporting a delta to {label} for {names}.": 正在为 {names} 导出基于 {label} 的增量包。
  "Exporting a full bundle for {names}.": 正在为 {names} 导出完整的制品包。
  "kk sites lists them": kk sites 会列出现场
  "no site on record has {}": 已登记的现场都没有 {}
  "there is no site {name} on record": 没有登记现场 {name}
  "{} cannot be made": 无法创建 {}
  "{} cannot be removed": 无法删除 {}
  "there is no file {text}": 没有文件 {text}
  "invalid query {text:?}": 无法查找 {text}
  "{} has no advisory that can be used": "{} 中没有可用的安全公告"
  "specify their directory with --sites or KK_SITES; kk sites add NAME --key FILE creates them in the current one": 用 --sites 或 KK_SITES 指定目录；kk sites add NAME --key FILE 会在当前目录新建
  "the records of sites cannot be read": 无法读取现场记录
  "the records of sites cannot be used": 无法使用现场记录
  "the records of sites cannot be written": 无法写入现场记录
  "there are no records of sites in this directory": 当前目录没有现场记录
  "{} is not a directory": "{} 不是目录"
  "kk sites knows this release as {}: {}": kk sites 已登记这次发布，名称为 {}：{}
  "compare them with a copy, such as the one in a support bundle": 请与副本对比，例如支持包里的记录
  "the journals of this site have been modified": 这个现场的执行记录被修改过
  "it is not an OSV, CSAF, CycloneDX VEX or OpenVEX document": 不是 OSV、CSAF、CycloneDX VEX 或 OpenVEX 文档
  "it has more than {MOST_VALUES} values or {MOST_REFERENCES} product references": 超过 {MOST_VALUES} 个值或 {MOST_REFERENCES} 次产品引用
  "the reference {reference} cannot be resolved": 无法解析引用 {reference}
  "unsupported ecosystem {}": 不支持的生态系统 {}
  "the advisory was withdrawn": 该公告已撤回
  "it names no package": 没有写明软件包
  "it is a link, or it is nested more than {DEEPEST} directories deep": 是链接，或目录层级超过 {DEEPEST} 层
  "the advisory is larger than 64 MiB": 公告超过 64 MiB
  "the archive expands to more than {EXPANSION} times its size": 压缩包解压后超过自身大小的 {EXPANSION} 倍
  "there are more than {MOST_FILES} files or 1 GiB of advisories": 公告超过 {MOST_FILES} 个文件或 1 GiB
  "no advisories were found": 没有找到安全公告
  "no advisory has the ID or the alias {id}": 没有编号或别名为 {id} 的安全公告
  "put OSV records into advisories/, or name a directory or an archive of them with --advisories": 请把 OSV 记录放入 advisories/，或用 --advisories 指定存放它们的目录或压缩包
  "an advisory file was skipped: {file}": 已跳过公告文件：{file}
  "no key of the site signed its newest receipt": 最新的回执不是由该现场的密钥签署的
  "the result is unknown for {unknown} of {sites} sites": "{sites} 个现场中有 {unknown} 个无法确定"
  "{affected} of {sites} sites are affected": "{sites} 个现场中有 {affected} 个受影响"
  "it is not JSON: {0}": 它不是 JSON：{0}
  "{id} names no package": "{id} 没有写明软件包"
  "{0:?} has no version behind its sign": "{0} 的符号后面没有版本"
  "invalid range {0:?}: write a version, or limits such as >=2.0,<2.15": "{0} 不是版本范围：请写一个版本，或 >=2.0,<2.15 这样的界限"
  "a second document; site.yaml has one": 有第二个 YAML 文档；site.yaml 只能有一个
  "{} is a link, and is not followed": "{} 是链接，不会跟随"
  "{} is not a receipt": "{} 不是回执"
  "{} is not valid": "{} 无效"
  "it has more than {MOST_FILES} files": 文件超过 {MOST_FILES} 个
  "it is not a support bundle": 它不是支持包
  "it is not signed: an older kk made it, or the site had no key yet": 它没有签名：由旧版 kk 生成，或当时现场还没有密钥
  "its signature is not valid: {0}": 签名无效：{0}
  "{0} is not as the site wrote it": "{0} 与现场写入的不一致"
  "compare these lines with the receipt; the last two characters of a line are its checksum": 请对照回执检查这些行；每行最后两个字母是校验码
  "it names the site {}: is this the key of that site?": 回执来自现场 {}：这是那个现场的公钥吗？
  "the receipt cannot be read": 无法识别回执
  "the receipt was not signed by {}": 回执不是由 {} 签名的
  "the records of exports cannot be read": 无法读取导出记录
  "{given} cannot be read": 无法读取 {given}
  "cannot log in to the registry {}; no host was changed": 无法登录镜像仓库 {}；没有改动任何主机
  "check spec.registry.privateRegistry, and that this machine reaches the registry": 请检查 spec.registry.privateRegistry，并确认本机能访问该镜像仓库
  "if it uses HTTP without TLS, set spec.registry.auths.\"{host}\".plainHTTP: true": "如果它使用不带 TLS 的 HTTP，请设置 spec.registry.auths.\"{host}\".plainHTTP: true"
  "if that host belongs to the registry, add it to spec.registry.auths.\"{host}\".allowedHosts": 如果该主机属于这个镜像仓库，请把它加入 spec.registry.auths."{host}".allowedHosts
  "name a client certificate in spec.registry.auths.\"{host}\": certFile and keyFile, or certsPath": 请在 spec.registry.auths."{host}" 中写明客户端证书：certFile 和 keyFile，或 certsPath
  "name the CA of its certificate in spec.registry.auths.\"{host}\".caFile": 请在 spec.registry.auths."{host}".caFile 中写明其证书的 CA
  "write the user name and password into spec.registry.auths.\"{host}\"": 请把用户名和密码写入 spec.registry.auths."{host}"
  "cosign sign --key KEY NAME@DIGEST signs an image; then run the same command again": 用 cosign sign --key KEY NAME@DIGEST 给镜像签名，然后再次执行同一条命令
  "it has no block \"PUBLIC KEY\"": 其中没有 "PUBLIC KEY" 段
  "it is not an ECDSA P-256 key, which cosign uses": 它不是 cosign 生成的那种 P-256 曲线 ECDSA 密钥
  "the public key {} cannot be used": 公钥 {} 无法使用
  "images have no signature by the keys that the manifest names; no bundle was written": 有镜像没有清单所写密钥的签名；没有写入制品包
  "spec.signatures.required: no image has a name that begins with {prefix:?}": "spec.signatures.required: 没有名称以 {prefix} 开头的镜像"
  "write full names, such as docker.io/library/nginx": 请写完整名称，例如 docker.io/library/nginx
  "{path} is empty: no signature could match": "{path} 为空：没有签名能符合"
  "{} manifests refer to one image; at most {MOST} are carried": "{} 个 manifest 引用同一个镜像；最多打包 {MOST} 个"
  "correct the user name and password in spec.registry.auths.\"{host}\"": 请更正 spec.registry.auths."{host}" 中的用户名和密码
  "give this account the right to push, at the registry": 请在镜像仓库中给该账号推送权限
  "Name certFile and keyFile in the manifest: spec.registry.auths.": 请在清单的 spec.registry.auths 中写明 certFile 和 keyFile。
  "listing what refers to {image}": 列出引用 {image} 的内容
  "two Harbors share all of their data or none: name database, redis and s3, or none of them.": 两个 Harbor 要么共享全部数据，要么完全不共享：请同时写明 database、redis 和 s3，或者都不写。
  "a delivery is recorded when kk create cluster or kk artifact import has succeeded": kk create cluster 或 kk artifact import 成功后会记录交付
  "no bundle was delivered to {} yet": 还没有向 {} 交付过制品包
  "--port names another one": 用 --port 指定其他端口
  "cannot listen on {wanted}": 无法监听 {wanted}
  "no run of this site has changed a host yet": 这个现场还没有改动过主机的执行记录
  "this site signs its receipts with a new key; register {} on the connected side": 这个现场用新的密钥给回执签名；请在联网侧登记 {}
  "back up this registry with its own tools": 请用这个镜像仓库自己的工具备份
  "hosts with the registry: {}": 安装了镜像仓库的主机：{}
  "kk backs up only registries that it installed": kk 只备份由它安装的镜像仓库
  "{directory} is not an absolute path on {}": "{directory} 不是 {} 上的绝对路径"
  "{name} has no registry": "{name} 上没有镜像仓库"
  "kk registry repair -f {} -a BUNDLE pushes what is missing": kk registry repair -f {} -a BUNDLE 会补传缺少的内容
  "{} of {} images are incomplete in {}": "{2} 中 {1} 个镜像有 {0} 个不完整"
  "cannot check the images of the registry": 无法检查镜像仓库中的镜像
  "clean up this registry with its own tools": 请用这个镜像仓库自己的工具清理
  "kk cleans up only registries that it installed": kk 只清理由它安装的镜像仓库
  "no control plane is a node of the cluster": 没有控制平面是集群的节点
  "the running images cannot be listed on any control plane; nothing was removed": 在任何一个控制平面上都无法列出正在使用的镜像；没有删除任何内容
  "{} unused images of older deliveries are removed from {registry}:\n  {list}\nRemove them?": "将从 {registry} 删除旧制品包中不再使用的 {} 个镜像：\n  {list}\n确定删除吗？"
  "cannot list the images of the registry": 无法列出镜像仓库中的镜像
  "name one in spec.registry.privateRegistry, or give a host the role registry": 请在 spec.registry.privateRegistry 中填写，或为一台主机指定 registry 角色
  "no bundle was installed from the directory of cluster {}": 没有从集群 {} 的目录安装过制品包
  "run it with the cluster file from which the cluster was installed": 请使用安装集群时的集群配置文件
  "Checking all images again.": 正在重新检查所有镜像。
  "check the registry's disk and log; its storage may lose data again": 请检查镜像仓库的磁盘和日志；它可能会再次丢失数据
  "the bundle does not contain all images that need repair; nothing was changed": 制品包里缺少部分要修复的镜像；没有做任何改动
  "use the bundle that the cluster was last installed from or upgraded with; kk receipt names it": 请使用最近一次安装或升级集群的制品包；kk receipt 会显示它的名称
  "{} of {} images are still incomplete in {}": "{2} 中 {1} 个镜像仍有 {0} 个不完整"
  "kk registry check lists what is missing, and kk registry repair pushes it": kk registry check 列出缺少的内容，kk registry repair 会补传
  "the registry {} is not healthy on {count} of {} hosts": 镜像仓库 {} 在 {1} 台主机中的 {count} 台上不健康
  "the client for webhooks cannot be set up": 无法初始化 webhook 客户端
  "the configuration {path} cannot be used": 无法使用配置 {path}
  "the site's journals cannot be read": 无法读取现场的执行记录
  "the template {PAGE} cannot be rendered": 无法渲染模板 {PAGE}
  "--save-plan FILE makes one": "--save-plan FILE 可以生成"
  "check what has changed at the site; --save-plan makes a new plan for approval": 请检查现场有哪些变化；--save-plan 可以重新生成计划供审批
  "its format is {its}, but this kk supports {known}": 它的格式是 {its}，当前 kk 支持 {known}
  "the plan cannot be written": 无法写入计划
  "the plan is no longer the one in {}; nothing was changed": 计划与 {} 中的不一致；没有做任何改动
  "{} is not a saved plan": "{} 不是已保存的计划"
  "check the hosts and their addresses in the cluster file": 请检查集群配置文件中的主机和地址
  "hosts in {} do not belong to the cluster {} of this directory; no host was changed": "{} 中有主机不属于这个目录的集群 {}；没有改动任何主机"
  "if that directory is lost permanently, kk delete cluster --site-lost removes the cluster from the hosts": 如果那个目录已经丢失，kk delete cluster --site-lost 可以从主机上删除集群
  "if they are correct, the cluster was made from another directory: work there, or copy its .kk/{} beside this cluster file": 如果配置无误，则集群是从另一个目录安装的：请在那里执行，或把其中的 .kk/{} 复制到这份集群配置文件旁边
  "name another file with --ssh-config, or use `--ssh-config none`": 请用 --ssh-config 指定其他文件，或使用 `--ssh-config none`
  "{} of {all} hosts cannot be reached; nothing was changed": "{all} 台主机中有 {} 台无法连接；没有做任何改动"
  "cannot save the site's receipt key": 无法保存现场的回执密钥
  "move it away; the next delivery creates a new one": 请把它移走；下次交付会重新生成
  "the site's deliveries cannot be written": 无法写入现场的交付记录
  "the site's key for receipts cannot be used": 无法使用现场的回执密钥
  "{} is damaged": "{} 已损坏"
  "cannot be checked: {error}": 无法检查：{error}
  "cannot be compared: {error}: {details}": 无法比较：{error}：{details}
  "not compared: nothing is recorded yet; kk create cluster records what it installs": 未比较：还没有记录；kk create cluster 会记录它安装的内容
  "the cluster file has settings that are not installed: {error}": 集群配置文件中有尚未生效的设置：{error}
  "cannot listen for Ctrl-C": 无法监听 Ctrl-C
  "this run has no bundle to take {path} from": 本次执行未指定制品包，无法获取 {path}
  "spec.etcd.external.{field} {file} cannot be read": 无法读取 spec.etcd.external.{field} 指定的 {file}
  "Waiting for commands of an earlier run on {}.": 正在等待 {} 上次执行的命令结束。
  "if a check does not apply to this site, spec.preflight.ignore: [NAME] turns it into a warning": "如果某项检查不适用于这个现场，可以用 spec.preflight.ignore: [名称] 把它降为警告"
  "the data directories of some hosts cannot be read; nothing was changed": 无法读取部分主机的数据目录；没有做任何改动
  "the next kk create cluster or kk upgrade writes it again": 下次执行 kk create cluster 或 kk upgrade 时会重新生成
  "The result may change, because another run is active: {}.": 另一个任务正在执行，结果可能会变化：{}。
  "Waiting for another run to finish: {}.": 正在等待另一个任务结束：{}。
  "another run holds the hosts; nothing was changed": 主机被另一个任务占用；没有做任何改动
  "check whether /run on these hosts is full or mounted read-only": 请检查这些主机的 /run 是否已满或以只读方式挂载
  "that run was killed or has lost its connection: it has not renewed its lease for a minute. The same operator can continue it with the same command. To release the hosts, run kk lease break -f CLUSTER.yaml": 那个任务已被强行终止或失去了连接：它有一分钟没有续期租约。原来的操作者可以用同一条命令继续执行。要解除占用，请执行 kk lease break -f CLUSTER.yaml
  "the lease cannot be written on some hosts; nothing was changed": 无法在部分主机上写入租约；没有做任何改动
  "wait until it has finished, or ask its operator to stop it; then run the same command again": 请等待它结束，或请它的操作者停止；然后重新执行同一条命令
  "remove the cause, then run the same command again: it continues with these hosts": 请排除原因，然后重新执行同一条命令：会继续处理这些主机
  "{host} is left out: {why}": 已跳过 {host}：{why}
  "{} {hosts} left out; all others are done": 已跳过 {} 台主机（{hosts}）；其余主机都已完成
  "Waiting for an API server to answer.": 正在等待 API server 响应。
  "cannot lock {what}": 无法锁定{what}
  "continue it with kk certs rotate-ca -f CLUSTER.yaml": 请用 kk certs rotate-ca -f CLUSTER.yaml 继续
  "the site": 现场
  "the site's CAs are being replaced; {command} must wait until that is done": 现场的 CA 正在更换；{command} 必须等它完成
  "the store": 制品库
  "wait until that process exits, which releases its lock": 请等待那个进程结束；进程结束后会自动解锁
  "a site has one cluster: use a separate directory for each": 一个现场只能有一个集群：请为每个集群使用单独的目录
  "a template of the site is invalid": 现场的模板有错误
  "cannot find the directory of {}": 找不到 {} 所在的目录
  "cannot prepare the operator's keys": 无法准备管理员的密钥
  "cannot prepare the site's keys": 无法准备现场的密钥
  "cannot read the template {}": 无法读取模板 {}
  "missing: {}": 缺少：{}
  "run it on the machine that the cluster was installed from, or copy its .kk directory beside this cluster file": 请在安装集群的机器上执行，或把它的 .kk 目录复制到这份集群配置文件旁边
  "spec.registry.auths.\"{name}\" cannot be used: {mistake}": 无法使用 spec.registry.auths."{name}"：{mistake}
  "the registry's certificate in spec.registry.auths.\"{name}\" cannot be used; no host was touched": 无法使用 spec.registry.auths."{name}" 指定的镜像仓库证书；没有改动任何主机
  "{} contains no .cert file with its .key": "{} 中没有 .cert 文件和对应的 .key"
  "{} contains no .crt file of a CA": "{} 中没有 CA 的 .crt 文件"
  "kk does not renew the registry's certificate, which spec.registry.auths.\"{name}\" names: replace its files, then run kk apply -f {}": 镜像仓库的证书由 spec.registry.auths."{name}" 指定，kk 不会为它续期：请替换证书文件，然后执行 kk apply -f {}
  "replace the registry's certificate, which spec.registry.auths names, then run kk apply -f {file}": 请替换 spec.registry.auths 指定的镜像仓库证书，然后执行 kk apply -f {file}
  "clients refuse the certificate: {0}": 客户端会拒绝这个证书：{0}
  "the certificate does not chain to a CA in the CA file; append the intermediate certificates to it": 证书不是由 CA 文件中的 CA 签发的；如有中间 CA，请把它们的证书追加到证书文件末尾
  "the certificate expired on {0}": 证书已于 {0} 过期
  "the certificate is not for {missing}, only for {names}": 证书不适用于 {missing}，只适用于 {names}
  "the certificate is not for {missing}: it has no subject alternative names, and clients ignore its common name": 证书不适用于 {missing}：它没有 subjectAltName，而客户端不看 Common Name
  "the certificate is not readable PEM": 证书不是可读取的 PEM
  "the certificate is not valid before {0}; check the clock of this machine too": 证书从 {0} 起才有效；也请检查本机的时间
  "the certificate is that of a CA, which clients do not accept from a server; create one with CA:FALSE": 这是 CA 自身的证书，客户端不接受服务器使用它；请生成带 CA:FALSE 的证书
  "the key cannot be read; kk reads RSA with 2048 bits or more, ECDSA P-256 and P-384, and Ed25519, as PEM": 无法读取私钥；kk 支持 PEM 格式的 RSA（2048 位以上）、ECDSA P-256 和 P-384、Ed25519
  "the key does not belong to the first certificate of the file; in a chain, that of the server comes first": 私钥与文件中的第一个证书不匹配；证书链中服务器的证书应放在最前面
  "the key has a passphrase; openssl pkey -in KEY -out NEW writes one without": 私钥带有密码；可用 openssl pkey -in KEY -out NEW 生成不带密码的私钥
  "spec.registry.harbor.s3.caFile {} cannot be read": 无法读取 spec.registry.harbor.s3.caFile 指定的 {}
  "the cluster's CAs cannot be adopted; no host was changed": 无法纳管集群的 CA；没有改动任何主机
  "the keys of cluster {} are not in {}": 集群 {} 的密钥不在 {} 中
  "cannot read the site's {name}": 无法读取现场的 {name}
  "cannot hash the registry's password": 无法计算镜像仓库密码的哈希
  "cannot save the site's {name}": 无法保存现场的 {name}
  "cannot read the site's {}": 无法读取现场的 {}
  "restore it from a backup; without it, kk cannot tell old bundles and keys from new ones": 请从备份恢复；没有它，kk 无法区分新旧制品包和密钥
  "what the site trusts cannot be written": 无法写入现场信任的内容
  "{} is damaged: it lists the keys that this site trusts": "{} 已损坏：它记录了这个现场信任的密钥"
  "answers on port {port}{whom}": 端口 {port} 有响应{whom}
  "cluster {} is not healthy": 集群 {} 不健康
  "its answer was cut off": 它的回答不完整
  "kk create cluster --dry-run with the bundle shows the differences line by line; without --dry-run it repairs them": 用制品包执行 kk create cluster --dry-run 可以逐行查看差异；去掉 --dry-run 会修复它们
  "no TLS on {}:{port}{whom}": "{}:{port} 没有 TLS{whom}"
  "no TLS there": 没有 TLS
  "The etcd snapshot from before {version} is in {}.": 升级到 {version} 之前的 etcd 快照位于 {}。
  "kk takes no snapshot before {version}: etcd is external": 升级到 {version} 之前 kk 不创建快照：使用的是外部 etcd
  "nodes cannot be uncordoned: {trouble}": 无法恢复节点调度：{trouble}
  "remove the cause, then run the same kk upgrade again: it continues from there": 请排除原因，然后重新执行同一条 kk upgrade：会从这里继续
  "the etcd snapshot from before this release is in .kk/<cluster>/etcd-backups/; kk etcd restore restores it, and all later changes are lost": 升级到该版本之前的 etcd 快照在 .kk/<集群名>/etcd-backups/；可以用 kk etcd restore 恢复，之后的改动都会丢失
  "Waiting for {what}: {}.": 正在等待{what}：{}。
  "nodes to be ready": 节点就绪
  "skip a check that does not apply with --ignore removed-apis, budgets or certificates": 不适用的检查可以用 --ignore 跳过：removed-apis、budgets 或 certificates
  "spec.kubernetes.version in {} names the release": "{} 中的 spec.kubernetes.version 指定要升级到的版本"
  "{count} {} the upgrade; nothing was changed": 有 {count} 个问题（{}）阻止升级；没有做任何改动
  "{no}; nothing was changed": "{no}；没有做任何改动"
  "{version:?} is not a Kubernetes release that kk can upgrade to": "{version} 不是 kk 可以升级到的 Kubernetes 版本"
  "Then the same for {hop}": 然后以同样的方式升级到 {hop}
  "Then, after a snapshot of etcd, to {hop}": 然后在创建 etcd 快照之后，升级到 {hop}
  "To {hop}, without disruption": 升级到 {hop}，不中断业务
  "repair them, or remove them with kk delete node; then run the same kk upgrade again": 请修复它们，或用 kk delete node 移除；然后重新执行同一条 kk upgrade
  "the cluster runs {reached}, but some hosts were left out; {next} must wait for them": 集群已升级到 {reached}，但跳过了部分主机；它们完成之后才能升级到 {next}
  "a cluster of {from} needs no upgrade to {to}": 集群已是 {from}，不需要升级到 {to}
  "name the release of an unknown minor with --via": 组件目录中没有的次版本，请用 --via 指定版本
  "releases are written as v1.36.3": 版本的写法如 v1.36.3
  "the cluster": 集群
  "{text:?} is not a release of Kubernetes": "{text} 不是 Kubernetes 版本"
  "cordoned until kk upgrade continues": 已停止调度，直到 kk upgrade 继续
  "not ready": 未就绪
  "present state:": 当前状态：
  "{host}: does not answer": "{host}: 没有响应"
  "document {number} cannot be read: {reason}": 无法读取第 {number} 个文档：{reason}
  "document {number} is for kustomize: use what kubectl kustomize prints": 第 {number} 个文档是 kustomize 的配置：请使用 kubectl kustomize 输出的内容
  "document {number} is not a Kubernetes object": 第 {number} 个文档不是 Kubernetes 对象
  "it is for kustomize; run kubectl kustomize {path} | kk manifest find-images -": 它是 kustomize 目录；请执行 kubectl kustomize {path} | kk manifest find-images -
  "add these lines to the list yourself": 请自行把这些行加入列表
  "all charts": 所有 chart
  "helm cannot be run here: {reason}": 无法在这里运行 helm：{reason}
  "nothing can be added to {}": 无法向 {} 添加内容
  "charts that a cluster file names must be in charts of the manifest, or beside the cluster file": 集群配置文件里的 chart 必须写在清单的 charts 里，或者放在集群配置文件旁边
  "name the version of the chart in the cluster file": 请在集群配置文件里写明 chart 的版本
  "the newest version of chart {} is not known": 无法确定 chart {} 的最新版本
  "Upstream has other content than the lock recorded. Find out why before you accept it with --update-lock. An earlier bundle still has the image: kk artifact images push puts it into a registry.": 上游内容与锁文件中的记录不同。请先查明原因，再用 --update-lock 接受。以前的制品包里仍有这个镜像：可以用 kk artifact images push 推送到镜像仓库。
  "{name} is an image of this machine: podman save {name} -o FILE.tar, and write {{name: {name}, localPath: FILE.tar}}": "{name} 是本机上的镜像：请执行 podman save {name} -o FILE.tar，并写成 {{name: {name}, localPath: FILE.tar}}"
  "{name}: the registry no longer has {target} of {lock}": "{name}: 镜像仓库中已没有 {lock} 里记录的 {target}"
  "it does not have this image, but {}": 其中没有这个镜像，只有 {}
  "it has no manifest.json: write it with docker save, or podman save --format docker-archive": 其中没有 manifest.json：请用 docker save 或 podman save --format docker-archive 导出
  "its configuration cannot be read": 无法读取它的配置
  "its manifest.json cannot be read": 无法读取它的 manifest.json
  "its {path} is missing": 缺少 {path}
  "one without a name": 一个没有名称的镜像
  "The bundle has Kubernetes {0}, but not {1}. kk create manifest --with-kubernetes {0} lists all images.": 制品包里有 Kubernetes {0}，但没有 {1}。kk create manifest --with-kubernetes {0} 会列出全部镜像。
  "The API refuses to list {kind} (HTTP {status}): the manifest may lack the images of those that have no pods now.": API 拒绝列出 {kind}（HTTP {status}）：其中当前没有 Pod 的，清单里可能缺少它们的镜像。
  "run kubectl kustomize {folder} > objects.yaml, and name objects.yaml in its place": 请执行 kubectl kustomize {folder} > objects.yaml，并改用 objects.yaml
  "{folder} is for kustomize, which kk does not run": "{folder} 是 kustomize 目录，kk 不运行 kustomize"
  "What chart {chart} renders to cannot be read in full: {fault}.": 无法完整读取 chart {chart} 的渲染结果：{fault}。
  "helm cannot run on this machine, so the images of the charts cannot be determined": 无法在这里运行 helm，因此 kk 不知道 chart 需要哪些镜像
  "the downloaded helm cannot be read": 无法读取下载的 helm
  "use another machine, or export without -f: then the images of charts are not checked": 请换一台机器，或者导出时不加 -f：这样不会检查 chart 用到的镜像
  "what chart {chart} renders to: ": chart {chart} 的渲染结果：
  "{image} (default values or manifests name it)": "{image}（默认参数或 YAML 文件中有它）"
  # plan
  "If the hosts have new addresses, run `kk move -f CLUSTER.yaml`. It keeps all data. Do not reset any host.": 如果主机换了地址，请执行 `kk move -f CLUSTER.yaml`，数据会全部保留。不要重置任何主机。
  "Kubernetes knows the host at {former}, but the cluster file has {address}": Kubernetes 记录的主机地址是 {former}，集群配置文件中是 {address}
  "stage {} would write other content": 阶段 {} 会写入不同的内容
  "the plan's data and its text do not match": 计划的数据与文本不一致
  "the stages are different": 阶段不同
  "… {more} more lines": … 还有 {more} 行
  "Push {} images to {registry}": 推送 {} 个镜像到 {registry}
  "Push up to {all} images to {registry}, which cannot be asked yet for those that it has": 推送最多 {all} 个镜像到 {registry}；现在还无法查询它已有哪些镜像
  "all hosts at once": 所有主机同时执行
  "one host at a time": 逐台执行
  "does not hold": 不符合要求
  "another release of kk installed the cluster; this one would change {count} parts (kk create cluster --dry-run)": 集群由另一个版本的 kk 安装；当前版本会更新 {count} 处（用 kk create cluster --dry-run 查看）
  "not installed": 未安装
  "does not run, or has not read its configuration": 没有运行，或没有读取新的配置
  "has another mode or owner": 权限或所有者不同
  "is missing": 不存在
  "is missing, or has another mode or owner": 不存在，或权限、所有者不同
  "is missing, or has other content, mode or owner": 不存在，或内容、权限、所有者不同
  "is missing, or points elsewhere": 不存在，或指向别处
  "is not unpacked, or was changed": 没有解压，或内容已改变
  "other content; lines added: {added}, missing: {missing}": 内容不同；多出 {added} 行，缺少 {missing} 行
  "should not exist": 不应存在
  "{} files, directories, links and units are unchanged": "{} 个文件、目录、链接和服务没有变化"
  "(this machine)": （本机）
  "--force deletes them permanently": 加 --force 会永久删除它们
  "add another one first with kk add nodes, or remove the whole cluster with kk delete cluster": 请先用 kk add nodes 添加一个，或用 kk delete cluster 删除整个集群
  "etcd answers on none of the remaining hosts, so its members cannot be changed": 其余主机上的 etcd 都没有响应，无法修改 etcd 成员
  "etcd has no quorum, with {healthy} healthy members of {all}: its members cannot be changed": etcd 没有多数（quorum）成员健康（{all} 个中有 {healthy} 个）：无法修改成员
  "etcd keeps {members} members, which tolerate no more failures than {}": etcd 还剩 {members} 个成员，可以容忍的故障数与 {} 个成员时相同
  "etcd would lose its quorum: without {name}, {healthy} of {left} members would be healthy": etcd 会失去多数（quorum）：移除 {name} 后，{left} 个成员中只有 {healthy} 个健康
  "its hosts are {}": 现有的主机是 {}
  "move the registry first; kk delete cluster --all removes it with the cluster": 请先迁移镜像仓库；kk delete cluster --all 会把它和集群一起删除
  "start etcd on {} first": 请先启动 {} 上的 etcd
  "start the members that are down; if too many are lost, restore etcd from a snapshot": 请启动停止的成员；如果丢失过多，请用快照恢复 etcd
  "the cluster file has no host {name}": 集群配置文件中没有主机 {name}
  "{name} is the last control plane, and cannot be removed": "{name} 是最后一个控制平面，不能移除"
  "{name} is the last etcd member, and cannot be removed": "{name} 是最后一个 etcd 成员，不能移除"
  "{name} is the last worker: its pods can only move to control planes without a taint": "{name} 是最后一个工作节点：它的 Pod 只能迁移到没有污点的控制平面"
  "{name} runs the registry that all hosts pull from, and cannot be removed": "{name} 上有所有主机使用的镜像仓库，不能移除"
  "{} on {name} have no controller that would start them again elsewhere": "{name} 上的 {} 没有控制器，不会在别处重建"
  "Create projects and accounts in Harbor": 创建 Harbor 的项目和账号
  "Remove images": 删除镜像
  "Run Harbor's garbage collection": 由 Harbor 清理不再使用的数据
  "Set up replication to the other Harbor": 设置到另一个 Harbor 的镜像同步
  "account {}": 账号 {}
  "every push is also sent to {}": 每次推送也会同步到 {}
  "project {name}": 项目 {name}
  "Other hosts still run the cluster: `{node}` clears only this host, and kk add nodes adds it again.": 其他主机仍在运行集群：`{node}` 只清理这台主机，之后可以用 kk add nodes 重新添加。
  "Run `{command}` again until it finishes, then install again.": 请重新执行 `{command}` 直到完成，然后再安装。
  "a {began} was interrupted there, and files that an installation needs are gone": 上次的 {began} 在这里中断，安装需要的文件已被删除
  "Set the clock, and synchronise it with chrony or systemd-timesyncd from an NTP server of the site.": 请校准时钟，并用 chrony 或 systemd-timesyncd 与现场的 NTP 服务器同步。
  "Set this machine's clock: it decides from when new certificates are valid.": 请校准本机的时钟：它决定新证书从什么时候开始有效。
  "compared with all hosts, the clock of this machine is {}": 与所有主机相比，本机的时钟{}
  "Install {debian} (Debian, Ubuntu) or {red_hat} (Red Hat and its derivatives) on the host.": 请在主机上安装 {debian}（Debian、Ubuntu）或 {red_hat}（Red Hat 及其衍生版）。
  "it lacks {names}": 缺少{names}
  "it lacks {names}, needed later": 缺少{names}，以后会用到
  "the command": 命令
  "Set controlPlaneEndpoint.address to a free address of the control planes' own network, or use a load balancer of the site.": 请把 controlPlaneEndpoint.address 设为控制平面所在网段中空闲的 IP，或使用现场的负载均衡。
  "Set controlPlaneEndpoint.address to a free address of the same network.": 请把 controlPlaneEndpoint.address 设为同一网段中空闲的 IP。
  "the virtual IP {address} is in another network, behind {router}": 虚拟 IP {address} 在另一个网段，需要经过 {router}
  "the virtual IP {address} is in use by another machine ({machine})": 虚拟 IP {address} 已被另一台机器（{machine}）使用
  "etcd has {members} members, and must have an odd number of them": etcd 有 {members} 个成员，必须是奇数个
  "etcd has {members} members, which tolerate no more failures than {}": etcd 有 {members} 个成员，可以容忍的故障数与 {} 个成员时相同
  "{members} members tolerate no more failures than {}; remove one or add one": "{members} 个成员可以容忍的故障数与 {} 个成员时相同；请减少或增加一个"
  "/etc/cni/net.d contains {}, and the runtime uses the first file by name": /etc/cni/net.d 中已有 {}，容器运行时会使用按名称排序的第一个文件
  "/etc/kubernetes contains the credentials of a cluster that kk did not create": /etc/kubernetes 中有其他集群的凭据，该集群不是由 kk 创建的
  "/var/lib/etcd contains data of an etcd that kk did not install": /var/lib/etcd 中有 etcd 的数据，但不是由 kk 安装的
  "A node cannot change its kind: remove it with kk delete node, then add it again with kk add nodes.": 节点的角色不能直接改变：请用 kk delete node 移除，再用 kk add nodes 重新添加。
  "Docker is installed there ({}), but not by kk": 已安装 Docker（{}），但不是由 kk 安装的
  "kk installs its own Docker: remove this one from the host, or choose another host.": kk 会安装自己的 Docker：请从主机上卸载现有的 Docker，或选择其他主机。
  "it still runs the Docker that it was adopted with": 它运行的仍是纳管之前的 Docker
  "Run kk apply first, with containerManager: docker in the cluster file.": "请先在集群配置文件中保留 containerManager: docker，并执行 kk apply。"
  "Move it away if you no longer need it, or set etcd.dataDir to another directory.": 如果不再需要，请把它移走；否则请把 etcd.dataDir 设为其他目录。
  "Remove the files of an earlier installation there.": 请删除以前安装时留下的文件。
  "Remove the host from that cluster first (`kubectl drain`, `kubectl delete node`, and on the host `kubeadm reset`), or choose another host.": 请先把主机从原来的集群移除（执行 `kubectl drain`、`kubectl delete node`，并在主机上执行 `kubeadm reset`），或选择其他主机。
  "Remove the packages kubelet and kubeadm from the host.": 请在主机上卸载软件包 kubelet 和 kubeadm。
  "Remove {name} from the host. kk installs its own containerd at the usual paths, and does not adopt existing containers.": 请从主机上卸载 {name}。kk 会在常规路径安装自己的 containerd，不会接管已有的容器。
  "Run `kubeadm reset` on the host if that cluster is gone.": 如果该集群已不存在，请在主机上执行 `kubeadm reset`。
  "Stop and remove it, or set etcd.type to external to use it.": 请停止并删除它；要使用它，请把 etcd.type 设为 external。
  "To keep that cluster, adopt it with kk adopt. {UNDO}": 要保留该集群，请用 kk adopt 纳管。{UNDO}
  "Uninstall {name}, or choose another host.": 请卸载 {name}，或选择其他主机。
  "a control plane": 控制平面
  "a kubelet is installed there, but not by kk": 已安装 kubelet，但不是由 kk 安装的
  "a worker": 工作节点
  "etcd runs there ({}), but kk did not install it": etcd 正在运行（{}），但不是由 kk 安装的
  "it has joined as {}, and the cluster file names it as {}": 它是以{}的身份加入集群的，但集群配置文件中是{}
  "it is a node of this cluster, but asks the API server at {server}, and no host of the cluster file has that address": 它是本集群的节点，但访问的 API server 是 {server}，而集群配置文件中没有主机用这个地址
  "it is a node of another cluster, at {server}": 它是另一个集群 {server} 的节点
  "it is a node of the cluster at {server}, which kk did not create": 它是集群 {server} 的节点，该集群不是由 kk 创建的
  "{name} is installed there": 已安装 {name}
  "{name} is installed there ({}), but not by kk": 已安装 {name}（{}），但不是由 kk 安装的
  "{name} runs there ({}), but kk did not install it": "{name} 正在运行（{}），但不是由 kk 安装的"
  "The running cluster is not affected. A new one needs a dedicated directory.": 该集群可以继续这样运行；新集群需要使用单独的目录。
  "Move it away if you no longer need it, or set {field} to an empty directory.": 如果不再需要，请把它移走；否则请把 {field} 设为空目录。
  "Name a directory that is used for nothing else and has no link in its path.": 请使用没有其他用途、路径中没有符号链接的目录。
  "{field} resolves to {real}, and {} to {}": "{field} 实际指向 {real}，而 {} 指向 {}"
  "{field} resolves to {real}: {owner}": "{field} 实际指向 {real}：{owner}"
  "{real} contains files that are not kk's: {}": "{real} 中有不属于 kk 的文件：{}"
  "Give it a new one: `rm /etc/machine-id /var/lib/dbus/machine-id; systemd-machine-id-setup`.": 请重新生成：`rm /etc/machine-id /var/lib/dbus/machine-id; systemd-machine-id-setup`。
  "It has {}.": 它的地址有 {}。
  "List each machine once under `hosts`; one host may have several roles.": 每台机器在 `hosts` 中只能写一次；一台主机可以有多个角色。
  "Put the line `127.0.1.1 {name}` into /etc/hosts on the host.": 请在主机的 /etc/hosts 中加入一行 `127.0.1.1 {name}`。
  "it cannot resolve its own name {name}, so every sudo call may be slow": 无法解析自己的主机名 {name}，每次执行 sudo 都可能很慢
  "it has the same machine-id as {}, as cloned machines do": 它的 machine-id 与 {} 相同，可能是克隆的机器
  "it is the same machine as {}": 它与 {} 是同一台机器
  "its internalAddress {address} is on none of its interfaces": internalAddress {address} 不在它的任何一块网卡上
  "Remove the option that disables them from the kernel's command line, such as cgroup_disable=memory.": 请从内核启动参数中删除禁用它们的选项，例如 cgroup_disable=memory。
  "Run `swapoff -a` and remove the swap from /etc/fstab, or set kubernetes.kubeletConfiguration.failSwapOn to false.": 请执行 `swapoff -a` 并从 /etc/fstab 中删除 swap，或把 kubernetes.kubeletConfiguration.failSwapOn 设为 false。
  "Set kubernetes.kubeletConfiguration.failCgroupV1 to false, or {boot}.": 请把 kubernetes.kubeletConfiguration.failCgroupV1 设为 false，或{boot}。
  "To keep it, set kubernetes.kubeletConfiguration.failSwapOn to false.": 要保留 swap，请把 kubernetes.kubeletConfiguration.failSwapOn 设为 false。
  "When convenient, {boot}.": 请在方便的时候{boot}。
  "boot the host with systemd.unified_cgroup_hierarchy=1 on the kernel's command line": 在内核启动参数中加入 systemd.unified_cgroup_hierarchy=1 并重启主机
  "use an operating system with kernel 5.8 or later": 改用内核版本不低于 5.8 的操作系统
  "the kernel is {}, which kubeadm {} refuses": 内核版本是 {}，kubeadm {} 拒绝使用
  "Use a newer operating system, or set kubernetes.ignorePreflightErrors to [{SYSTEM}].": 请使用更新的操作系统，或把 kubernetes.ignorePreflightErrors 设为 [{SYSTEM}]。
  "swap is on ({names}), the kubelet refuses that, and skipConfigureOS keeps kk from turning it off": swap 已开启（{names}），kubelet 不接受，而 skipConfigureOS 使 kk 不能关闭它
  "swap is on ({names}); kk turns it off, now and for later boots": swap 已开启（{names}）；kk 会关闭它，重启后也不再开启
  "the cgroup controllers {} are disabled": cgroup 控制器 {} 被禁用
  "the host uses cgroup v1": 主机使用 cgroup v1
  "the kernel is {}, and Kubernetes is tested from {}.{} on": 内核版本是 {}，Kubernetes 只在 {}.{} 及更高版本上测试过
  "the kernel {} has no {feature}, and {because}": 内核 {} 不支持 {feature}，而{because}
  "{says}, which Kubernetes will stop supporting": "{says}，Kubernetes 将不再支持"
  "{says}, which the kubelet of v1.{minor} refuses": "{says}，v1.{minor} 的 kubelet 拒绝使用"
  "Give etcd a dedicated SSD, and set spec.etcd.dataDir to it. On a slow disk, etcd loses its leader under load.": 请为 etcd 使用单独的 SSD，并写入 spec.etcd.dataDir。磁盘太慢时，负载一高 etcd 就会失去 leader。
  "the disk of {} needs {:.1} ms for a small synchronous write, and etcd needs {:.0} ms at most": "{} 所在的磁盘同步写入少量数据需要 {} ms，而 etcd 要求不超过 {} ms"
  "Add {arch} to `arches` of the manifest, export again, and bring the new bundle to the site.": 请在清单的 `arches` 中加入 {arch}，重新导出，再把新的制品包送到现场。
  "Correct or remove `arch` of the host.": 请更正或删除主机的 `arch`。
  "Use a distribution with systemd, booted by it.": 请使用以 systemd 启动的发行版。
  "a control plane should have {CONTROL_PLANE_CPUS} CPUs, and the host has {}": 控制平面至少需要 {CONTROL_PLANE_CPUS} 核 CPU，这台主机只有 {} 核
  "If it has none, add one that is there after each boot: `ip route add {range} dev {interface}`.": 如果没有，请添加一条重启后仍然有效的路由：`ip route add {range} dev {interface}`。
  "the host has no default route, and may have none to Services ({range}), which network plugins need": 主机没有默认路由，也可能没有到 Service 网段（{range}）的路由，而网络插件需要它
  "a {role} needs {least} MiB of memory, and the host has {mib} MiB": "{role}至少需要 {least} MiB 内存，这台主机只有 {mib} MiB"
  "control plane": 控制平面
  "kubeadm refuses such a host unless `NumCPU` is in kubernetes.ignorePreflightErrors.": 除非 kubernetes.ignorePreflightErrors 中包含 `NumCPU`，否则 kubeadm 会拒绝这台主机。
  "the cluster file says arch: {declared}, but the host is {arch}": "集群配置文件中写的是 arch: {declared}，但主机是 {arch}"
  "the host ({}) does not run systemd, which starts all that kk installs": 主机（{}）没有使用 systemd，而 kk 安装的服务都由它启动
  "the host is {arch}, but the bundle is for {}": 主机是 {arch}，但制品包只支持 {}
  "the host runs {}, but kk installs only on Linux": 主机的操作系统是 {}，但 kk 只支持 Linux
  "spec.preflight.ignore names the check {name:?}, which does not exist": spec.preflight.ignore 中的检查 {name} 不存在
  "the checks are {}": 可用的检查有 {}
  "`ss -ltnp sport = :{}` on the host shows it; stop it, or give it another port.": 在主机上执行 `ss -ltnp sport = :{}` 可以查看；请停止它，或让它使用其他端口。
  "port {} is for {}, and {holder}": 端口 {} 要用于{}，但{holder}
  "something listens there": 已有程序正在监听
  "the process {process} listens there": 进程 {process} 正在监听
  "Free or add space, or mount a larger disk at one of these directories.": 请清理或增加空间，或在其中一个目录上挂载更大的磁盘。
  "Free or add space, or set kubernetes.kubeletConfiguration.evictionHard.": 请清理或增加空间，或设置 kubernetes.kubeletConfiguration.evictionHard。
  "{path} has {} free, and {} are needed there for {}": "{path} 只剩 {}，而 {2} 需要 {1}"
  "{path} will have less than {PRESSURE_PERCENT} % of its {} free, and the kubelet then evicts pods": "{path} 的剩余空间将少于总容量 {} 的 {PRESSURE_PERCENT} %，kubelet 会因此驱逐 Pod"
  "this machine": 本机
  "expire soon": 即将到期
  "it is not a node": 不是集群的节点
  "the nodes cannot be listed on any control plane": 在任何一个控制平面上都无法列出节点
  "{detail}; the first to expire is {} on {}, in {days} days ({end})": "{detail}；最先到期的是 {1} 上的 {0}，还有 {days} 天（{end}）"
  "{} certificates": "{} 个证书"
  "chart {}{version}": chart {}{version}
  "component {name} {}": 组件 {name} {}
  "component {name} {least} or later for {arch} (it has {}, and {because})": "{arch} 的组件 {name}，版本不低于 {least}（现在是 {}，{because}）"
  "it does not read the configuration that kk writes": 它不能读取 kk 写的配置
  "it does not speak with containerd 2": 它不能与 containerd 2 通信
  "{name} {versions} is too old for an installation: {because}. Name {least} or later in the manifest.": "{name} {versions} 太旧，无法用于安装：{because}。请在清单中写 {least} 或更高版本。"
  "it lacks commands that kk uses": 它缺少 kk 使用的命令
  "its configuration has another form": 它的配置格式不同
  "it does not read the configuration of Harbor": 它不能读取 Harbor 的配置
  "kubeadm refuses it": kubeadm 拒绝使用
  "Trivy, for images with Java programs": Trivy，用于含 Java 程序的镜像
  "The bundle has no image {java}, so Trivy cannot scan images with Java programs.": 制品包里没有镜像 {java}，Trivy 无法扫描含 Java 程序的镜像。
  "component {name}{version} for {arch}": "{arch} 的组件 {name}{version}"
  "image {} for {arch}": "{arch} 的镜像 {}"
  "image {} for {}": "{1} 的镜像 {0}"
  "packages of the operating system for {}": "{} 的操作系统软件包"
  "packages of {} {}": "{} {} 软件包"
  "new, {} lines": 新增，{} 行
  "the content stays; the mode or owner would change": 内容不变；权限或所有者会改变
  "PodDisruptionBudget {} allows no eviction: {} of its {} pods are healthy": PodDisruptionBudget {} 不允许驱逐任何 Pod：{2} 个 Pod 中有 {1} 个健康
  "add a replica, repair the pods that are down, or relax the budget: a node with such a pod cannot be drained": 请增加副本、修复停止的 Pod，或放宽限制：有这种 Pod 的节点无法排空
  "add it to the cluster file, or remove it from the cluster: otherwise it is not upgraded": 请把它加入集群配置文件，或从集群移除；否则它不会被升级
  "an upgrade restarts control planes one by one, so all etcd members must be healthy; kk etcd status shows them": 升级时控制平面会逐台重启，因此所有 etcd 成员必须健康；kk etcd status 可以查看
  "certificate {certificate} has expired": 证书 {certificate} 已过期
  "clients use {}, which Kubernetes 1.{} no longer has": 有客户端在使用 {}，Kubernetes 1.{} 已移除这个 API
  "kk create cluster completes an interrupted installation, and kk add nodes adds new hosts": kk create cluster 可以完成中断的安装，kk add nodes 可以添加新主机
  "kk status shows the state of the hosts": kk status 可以查看主机的状态
  "move these clients to a newer API version first; an API server counts requests since its start, so restart it to see whether they still use it": 请先让这些客户端改用新的 API 版本；API server 统计的是启动以来的请求，重启后可以看出是否仍在使用
  "node {} is not ready": 节点 {} 未就绪
  "renew it with kk certs renew": 请用 kk certs renew 续期
  "repair it first, or remove it with kk delete node: the other nodes run its pods during the upgrade": 请先修复它，或用 kk delete node 移除：升级期间，其他节点要运行它的 Pod
  "the cluster's nodes cannot be listed on any control plane": 在任何一个控制平面上都无法列出集群的节点
  "{} is a node of the cluster, but not in the cluster file": "{} 是集群的节点，但不在集群配置文件中"
  "{} is not a node of the cluster yet": "{} 还不是集群的节点"
  "kk status shows the state of the hosts; kk create cluster completes an interrupted installation": kk status 可以查看主机的状态；kk create cluster 可以完成中断的安装
  "no control plane reports the release of its API server": 没有控制平面上报 API server 的版本
  "on the connected side, kk upgrade plan --from {from} --to {target} writes a manifest with all of them": 请在联网侧执行 kk upgrade plan --from {from} --to {target}，生成的清单包含途经的所有版本
  "remove {host} with kk delete node and add it again, or upgrade its kubelet first": 请用 kk delete node 移除 {host} 再重新添加，或先升级它的 kubelet
  "set spec.kubernetes.version to the running release or a newer one; only etcd snapshots hold the earlier state": 请把 spec.kubernetes.version 设为当前版本或更新的版本；以前的状态只保存在 etcd 快照中
  "the API servers are more than one minor apart, {lowest} on {host} and {highest} elsewhere": 各 API server 相差超过一个次版本：{host} 上是 {lowest}，其他主机上是 {highest}
  "the bundle does not contain Kubernetes 1.{minor}, which is needed between {from} and {target}": 制品包里没有 Kubernetes 1.{minor}，从 {from} 升级到 {target} 需要它
  "the bundle does not contain Kubernetes {version}": 制品包里没有 Kubernetes {version}
  "first upgrade the older ones manually to the next minor version": 请先手工把较旧的升级到下一个次版本
  "use a bundle with this release, or set spec.kubernetes.version to the release of the bundle": 请使用包含该版本的制品包，或把 spec.kubernetes.version 设为制品包里的版本
  "{host} runs kubelet {version}, which is too old for an API server of {hop}": "{host} 的 kubelet 是 {version}，对 {hop} 的 API server 来说太旧"
  "{host} runs {version}, which is newer than {target}: Kubernetes cannot be downgraded": "{host} 运行的是 {version}，比 {target} 更新：Kubernetes 不能降级"
  # cluster
  "a second document of kind {kind:?}; a cluster file contains one Cluster": 第二个 YAML 文档的 kind 是 {kind}；一份集群配置文件只能有一个 Cluster
  "a second document without a kind; a cluster file contains one Cluster": 第二个 YAML 文档没有 kind；一份集群配置文件只能有一个 Cluster
  "this file is for KubeKey 4: kk create config writes a cluster file, which names the hosts too": 这是 KubeKey 4 的配置：kk create config 可以生成集群配置文件，其中也包含主机
  "the kubelet": kubelet
  "the network plugins": 网络插件
  "in {path}, {member} becomes {}": "{path} 中的 {member} 改为 {}"
  "the host {name} in spec.hosts": spec.hosts 中的主机 {name}
  "a version looks like \"v1.35.4\"": 版本的写法如 "v1.35.4"
  "name the patch release too, such as \"v{bare}.0\"": 请写出完整的版本号，例如 "v{bare}.0"
  "write \"{with_v}\"": 请写成 "{with_v}"
  "`none` cannot be combined with jump hosts": "`none` 不能与跳板机同时使用"
  "a jump host is missing at a comma": 逗号处缺少跳板机
  "the jump host {0:?} has no such port: ports are 1 to 65535": 跳板机 {0} 的端口无效：端口范围是 1 到 65535
  "they are more than {MOST_HOPS} jump hosts": 跳板机超过 {MOST_HOPS} 台
  "{0:?} is not a jump host: write [user@]host[:port], and an IPv6 address in brackets": "{0} 不是跳板机的写法：应为 [用户@]主机[:端口]，IPv6 地址要加方括号"
  "the brackets of \"{0}\" do not contain a range such as [1:10]": "\"{0}\" 的方括号中不是 [1:10] 这样的范围"
  "the range of \"{0}\" ends before it begins": "\"{0}\" 的范围终点小于起点"
  "the range of \"{0}\" names more than {LIMIT} hosts": "\"{0}\" 的范围超过 {LIMIT} 台主机"
  "{path} has no name": "{path} 没有名称"
  "must be one range, or an IPv4 range, a comma and an IPv6 range": 必须是一个网段，或用逗号分隔的一个 IPv4 网段和一个 IPv6 网段
  "{part:?} is an address inside a range; the range itself is {}": "{part} 是网段中的一个地址；网段应写成 {}"
  "{part:?} is not a range of addresses such as 10.233.64.0/18": "{part} 不是网段，写法如 10.233.64.0/18"
  "paste the line of the file that ends with .pub, in quotes": 请粘贴 .pub 文件中的那一行，并加引号
  "{path} cannot be a key to trust: {error}": "{path} 不能作为可信公钥：{error}"
  "{path} is one of spec.artifact.trustedKeys as well": "{path} 也出现在 spec.artifact.trustedKeys 中"
  "choose an unused address of the same network": 请选择同一网段中未使用的地址
  "internalLoadbalancer: haproxy needs no address, but one is set": "internalLoadbalancer: haproxy 不需要 address，但配置中填写了"
  "internalLoadbalancer: {balancer} needs the virtual IP in address": "internalLoadbalancer: {balancer} 需要在 address 中填写虚拟 IP"
  "leave address empty": 请把 address 留空
  "name the address of a load balancer, or leave address empty": 请填写负载均衡的地址，或把 address 留空
  "other hosts cannot reach the API servers at {:?}": 其他主机无法通过 {} 访问 API server
  "remove domain": 请删除 domain
  "remove externalDNS: kk writes the name into /etc/hosts of all hosts": 请删除 externalDNS：kk 会把这个域名写入所有主机的 /etc/hosts
  "set internalLoadbalancer: haproxy, or address to that of a load balancer of the site": "请设置 internalLoadbalancer: haproxy，或把 address 设为现场负载均衡的地址"
  "the site's DNS must resolve {} to {}": 现场的 DNS 必须把 {} 解析到 {}
  "with externalDNS: true the site's DNS has the endpoint's address, but another one is set": "externalDNS: true 表示由现场的 DNS 解析 API 入口，但又填写了另一个地址"
  "with haproxy, every host reaches the API servers through itself; leave address empty, or leave internalLoadbalancer empty and use the load balancer at that address": 使用 haproxy 时，每台主机通过自己访问 API server；请把 address 留空，或把 internalLoadbalancer 留空并使用该地址的负载均衡
  "write it into address and remove domain; if nodes of a running cluster use this address for the API, set externalDNS: true": "请把它写入 address 并删除 domain；如果运行中集群的节点正用这个地址访问 API，请设置 externalDNS: true"
  "{:?} cannot be the name of the endpoint": "{} 不能作为 API 入口的域名"
  "{:?} is neither an address nor a host name": "{} 既不是 IP 地址，也不是主机名"
  "{:?} is not an IPv4 address, and {balancer} needs one": "{} 不是 IPv4 地址，而 {balancer} 需要 IPv4 地址"
  "{:?} is the name that every machine has for itself": "{} 是每台机器用来表示自己的名称"
  "{control_planes} control planes need a load balancer in front of them": "{control_planes} 个控制平面前面需要负载均衡"
  "{} is an IP address, and domain must be a DNS name": "{} 是 IP 地址，而 domain 应填写指向它的域名"
  "{} is the address of {} already": "{} 已是 {} 的地址"
  "each name has one address in /etc/hosts: give one of them another name": 每个名称在 /etc/hosts 中只能对应一个地址：请修改其中一个
  "the endpoint": API 入口
  "the host {}": 主机 {}
  "the registry": 镜像仓库
  "{address} in dns.nodeEtcHosts": dns.nodeEtcHosts 中的 {address}
  "{} is the name of {} and of {}": "{} 同时是{}和{}的名称"
  "etcd of type external needs spec.etcd.external.endpoints": external 类型的 etcd 需要 spec.etcd.external.endpoints
  "etcd with TLS needs spec.etcd.external.{key}": 使用 TLS 的 etcd 需要 spec.etcd.external.{key}
  "set spec.etcd.type: external": "请设置 spec.etcd.type: external"
  "spec.etcd.electionTimeout must be at least five times spec.etcd.heartbeatInterval": spec.etcd.electionTimeout 至少为 spec.etcd.heartbeatInterval 的 5 倍
  "spec.etcd.electionTimeout must be at most 50000 milliseconds": spec.etcd.electionTimeout 不能超过 50000 毫秒
  "spec.etcd.external is for etcd of type external": spec.etcd.external 只用于 external 类型的 etcd
  "spec.etcd.external.{key} is for endpoints that begin with https://": spec.etcd.external.{key} 只用于以 https:// 开头的 endpoint
  "spec.etcd.heartbeatInterval must be at least 1 millisecond": spec.etcd.heartbeatInterval 至少为 1 毫秒
  "spec.etcd.keepBackupNumber must be at least 1": spec.etcd.keepBackupNumber 至少为 1
  "spec.etcd.port and spec.etcd.peerPort cannot be the same": spec.etcd.port 和 spec.etcd.peerPort 不能相同
  "ten times is usual": 通常设为 10 倍
  "to turn off the snapshot timer, set backupPeriod: 0": "要关闭定时快照，请设置 backupPeriod: 0"
  "write it as https://192.0.2.21:2379": 写法如 https://192.0.2.21:2379
  "{endpoint:?} is not the URL of an etcd member": "{endpoint} 不是 etcd 成员的 URL"
  "removing one would remove the other: use two separate directories": 删除其中一个会连带删除另一个：请使用两个独立的目录
  "spec.registry.containerdDataDir cannot have {letter:?} in it": spec.registry.containerdDataDir 中不能有 {letter}
  "this character has a special meaning in mount options of container file systems": 这个字符在容器文件系统的挂载选项中有特殊含义
  "use a directory that has no other purpose, such as {}": 请使用没有其他用途的目录，例如 {}
  "write {plain:?}": 请写成 {plain}
  "{path} cannot be {plain}: {owner}": "{path} 不能是 {plain}：{owner}"
  "{} has \"//\" or \"/.\" in it": "{} 中有 \"//\" 或 \"/.\""
  "{path} has a control character in it, such as a line break": "{path} 中有控制字符，例如换行符"
  "{path} is longer than a path on a host should be": "{path} 超过了主机路径的长度限制"
  "{} and {} cannot be the same directory": "{} 和 {} 不能是同一个目录"
  "{} cannot be inside {}": "{} 不能位于 {} 之内"
  "{} cannot contain {}": "{} 不能包含 {}"
  "use ASCII letters, digits and punctuation, without spaces, quotes, $, # and backslashes": 只能使用 ASCII 字母、数字和符号，不能有空格、引号、$、# 和反斜杠
  "use lower-case letters, digits, and single . _ - between them": 请使用小写字母、数字，中间可以有单个的 . _ -
  "write 50Gi": 写法如 50Gi
  "{:?} is not a size": "{} 不是有效的大小"
  "{name:?} cannot be the name of a project in Harbor": "{name} 不能作为 Harbor 的项目名称"
  "{path} cannot be {text:?}": "{path} 不能是 {text}"
  "{path} contains characters that Harbor does not allow": "{path} 中有 Harbor 不支持的字符"
  "{path} has several addresses, and no sentinelMaster": "{path} 有多个地址，但没有 sentinelMaster"
  "{path} is missing": 缺少 {path}
  "{path}.address must be host:port": "{path}.address 必须是“主机:端口”"
  "{path}.endpoint must be a URL such as https://s3.example:9000": "{path}.endpoint 必须是 URL，例如 https://s3.example:9000"
  "{path}.host must be an address or a host name": "{path}.host 必须是 IP 地址或主机名"
  "{path}.keepTags must be 1 or more": "{path}.keepTags 至少为 1"
  "a host that is reached directly needs no proxyJump, or \"none\"": 直接连接的主机不需要 proxyJump，也可以写 "none"
  "cannot be that of a host": 不能作为主机地址
  "did you mean \"amd64\"?": 是不是想写 "amd64"？
  "did you mean \"arm64\"?": 是不是想写 "arm64"？
  "give the host a unique name, such as node1": 请为主机取一个不重复的名称，例如 node1
  "lower-case letters, digits, \"-\" and \".\" only, at most 63 between dots": 只能使用小写字母、数字、"-" 和 "."，两个点之间最多 63 个字符
  "must be an IP address, not {text:?}": 必须是 IP 地址，不能是 {text}
  "must be an address by which other hosts reach this one": 必须是其他主机可以访问的地址
  "must be one address, or an IPv4 address, a comma and an IPv6 address": 必须是一个地址，或用逗号分隔的一个 IPv4 地址和一个 IPv6 地址
  "set internalAddress to the host's address in the cluster network": 请在 internalAddress 中填写主机在集群内的地址
  "spec.hosts[{first}] has the same address {ip}": spec.hosts[{first}] 的地址也是 {ip}
  "spec.hosts[{first}] has the same address {ssh}": spec.hosts[{first}] 的地址也是 {ssh}
  "spec.hosts[{first}] has the same name {:?}": spec.hosts[{first}] 的名称也是 {}
  "the cluster has no hosts": 集群没有主机
  "write {lower:?}: lower-case letters, digits, \"-\" and \".\" only": 请写成 {lower}：只能使用小写字母、数字、"-" 和 "."
  "{:?} cannot be the name of a host": "{} 不能作为主机名称"
  "{address} must be an address or a host name, not {:?}": "{address} 必须是 IP 地址或主机名，不能是 {}"
  "{key:?} cannot be the name of a label": "{key} 不能作为标签的名称"
  "{path} cannot be {arch:?}; supported: {}": "{path} 不能是 {arch}：可选的有 {}"
  "{path} has no address": "{path} 没有地址"
  "{path}.timeout must be at least 1 second": "{path}.timeout 至少为 1 秒"
  "{path}.user is empty": "{path}.user 为空"
  "{path}: {:?} is the host itself": "{path}: {} 就是这台主机自己"
  "{value:?} cannot be the value of a label": "{value} 不能作为标签的值"
  "a node has {addresses} addresses for its pods, and maxPods is {}": 每个节点有 {addresses} 个 Pod 地址，而 maxPods 是 {}
  "lower maxPods or nodeCidrMaskSize": 请减小 maxPods 或 nodeCidrMaskSize
  "spec.kubernetes.maxPods must be at least 1": spec.kubernetes.maxPods 至少为 1
  "spec.kubernetes.nodeCidrMaskSize must be between {prefix} and 30, because it divides {pods}": spec.kubernetes.nodeCidrMaskSize 必须在 {prefix} 到 30 之间，因为它用来划分 {pods}
  "spec.kubernetes.podPidsLimit must be at least 1, or -1 for no limit": spec.kubernetes.podPidsLimit 至少为 1，或用 -1 表示不限制
  "widen spec.network.kubePodsCIDR, or raise nodeCidrMaskSize": 请扩大 spec.network.kubePodsCIDR，或增大 nodeCidrMaskSize
  "{:?} is not a version of Kubernetes": "{} 不是 Kubernetes 版本"
  "{name:?} cannot be a domain": "{name} 不能作为域名"
  "{name:?} is neither an address nor a host name": "{name} 既不是 IP 地址，也不是主机名"
  "{pods} has space for {nodes} nodes of /{mask} each, but there are {}": "{pods} 按 /{mask} 划分只够 {nodes} 个节点，但现在有 {} 个"
  "apiVersion must be {API_VERSION}": apiVersion 必须是 {API_VERSION}
  "letters, digits, \"-\", \"_\" and \".\", at most 63 of them, a letter or digit first and last": 只能使用字母、数字、"-"、"_" 和 "."，最多 63 个字符，首尾必须是字母或数字
  "this file is for KubeKey 1: write v1alpha2, and remove the unknown keys": 这是 KubeKey 1 的配置：请写成 v1alpha2，并删除无法识别的字段
  "write {bare}=…": 请写成 {bare}=…
  "{name:?} cannot be a name": "{name} 不能作为名称"
  "{path} cannot be {given:?}; supported: {}": "{path} 不能是 {given}：可选的有 {}"
  "{path} must be a path that begins with \"/\" and has no \"..\" in it": "{path} 必须是以 \"/\" 开头、不含 \"..\" 的路径"
  "{path} must be between 1 and 65535": "{path} 必须在 1 到 65535 之间"
  "{path} must look like flag=value": "{path} 的写法必须是“参数=值”"
  "{path} must not begin with dashes": "{path} 不能以横线开头"
  "another receiver has the name {:?}": 已有名为 {} 的接收者
  "mail needs {path}.{key}": 邮件通知需要 {path}.{key}
  "{path}.ca is not a certificate in PEM format": "{path}.ca 不是 PEM 格式的证书"
  "write the lines from BEGIN CERTIFICATE to END CERTIFICATE after `ca: |`": "请在 `ca: |` 之后写入从 BEGIN CERTIFICATE 到 END CERTIFICATE 的各行"
  "spec.monitoring.port must be between {} and {}": spec.monitoring.port 必须在 {} 到 {} 之间
  "write 15d, or 36h": 写法如 15d 或 36h
  "write 20Gi": 写法如 20Gi
  "{:?} cannot be the name of a receiver": "{} 不能作为接收者的名称"
  "{path}.url must begin with https:// or http://": "{path}.url 必须以 https:// 或 http:// 开头"
  "VictoriaMetrics keeps metrics for a day at least": VictoriaMetrics 的保留时间至少是一天
  "VictoriaMetrics does not send samples to another system": VictoriaMetrics 不能把数据转发到其他系统
  "remove remoteWrite, or set engine: prometheus": "请删除 remoteWrite，或者设置 engine: prometheus"
  "{retention:?} is not a retention time": "{retention} 不是有效的保留时间"
  "{size:?} is not a volume size": "{size} 不是有效的卷大小"
  "choose a range without addresses of machines at the site": 请选择不包含现场机器地址的网段
  "choose ranges that share no address": 请选择互不重叠的网段
  "the join network": join 网络
  "{range} for {} has the address {ip} of spec.hosts[{index}] in it": "{}的网段 {range} 中包含 spec.hosts[{index}] 的地址 {ip}"
  "{range} for {} overlaps with {near} for {} ({})": "{}的网段 {range} 与{}的 {near} 重叠（{}）"
  "{range} is too large for Services: the API server allows /{widest} at most": "{range} 作为 Service 网段太大：API server 最大支持 /{widest}"
  "nodes store it: choose another one": 它会保存在节点上：请使用另一个密码
  "write \"{bare}\"": 请写成 "{bare}"
  "write \"{name}\", and put the credentials in auths": 请写成 "{name}"，并把账号写入 auths
  "write only the name, without a scheme, a port or a path": 只写主机名，不带协议、端口和路径
  "{allowed:?} is not the name of a host, such as auth.registry.example": "{allowed} 不是主机名，写法如 auth.registry.example"
  "{name:?} is not the host name of a registry, such as registry.example:5000": "{name} 不是镜像仓库的主机名，写法如 registry.example:5000"
  "{path} has a caFile, and plainHTTP: true means that there is no TLS": "{path} 填写了 caFile，但 plainHTTP: true 表示不使用 TLS"
  "{path} has a password and no username": "{path} 有密码，但没有用户名"
  "{path} is the address of spec.controlPlaneEndpoint": "{path} 是 spec.controlPlaneEndpoint 的地址"
  "{path} is the address of {}": "{path} 是 {} 的地址"
  "{path} must be a host name, without credentials": "{path} 必须是主机名，不带账号"
  "{path} must be a host name, without a scheme": "{path} 必须是主机名，不带协议"
  "{path} must be an IPv4 address": "{path} 必须是 IPv4 地址"
  "{path} must begin with https:// or http://": "{path} 必须以 https:// 或 http:// 开头"
  "{path} needs certFile and keyFile together": "{path} 的 certFile 和 keyFile 必须同时填写"
  "{path} needs two or more hosts of role registry": "{path} 需要至少两台 registry 角色的主机"
  "{path} needs username and password together": "{path} 的 username 和 password 必须同时填写"
  "{path}.password is the password of an account in spec.registry.auths": "{path}.password 与 spec.registry.auths 中某个账号的密码相同"
  "{path}.port cannot be the registry's own port, {port}": "{path}.port 不能是镜像仓库自己的端口 {port}"
  "{path}.username cannot have a colon": "{path}.username 中不能有冒号"
  "a range looks like node[1:10]": 范围的写法如 node[1:10]
  "did you mean \"{near}\"?": 是不是想写 "{near}"？
  "name at least one host in spec.roleGroups.control-plane": 请在 spec.roleGroups.control-plane 中至少指定一台主机
  "name one, three or five hosts in spec.roleGroups.etcd": 请在 spec.roleGroups.etcd 中指定一台、三台或五台主机
  "role {role} names host {name:?} twice": 角色 {role} 中重复列出了主机 {name}
  "role {role} names host {name:?}, which is not in spec.hosts": 角色 {role} 中的主机 {name} 不在 spec.hosts 中
  "the cluster has no control plane": 集群没有控制平面
  "the cluster has no etcd": 集群没有 etcd
  "there is no role {role:?} for a script": 没有可以执行脚本的角色 {role}
  "line {} of {path} is not an address followed by host names": "{path} 的第 {} 行不是“地址 主机名”的形式"
  "{path} has no bash text": "{path} 没有 bash 内容"
  "{path} is for role {:?}, which spec.roleGroups does not have": "{path} 用于角色 {}，但 spec.roleGroups 中没有这个角色"
  "{server:?} is neither an address nor a host name": "{server} 既不是 IP 地址，也不是主机名"
  "this file is a manifest, for kk artifact export; kk create config writes a cluster file": 这个文件是清单，用于 kk artifact export；kk create config 生成集群配置文件
  "remove it: kk addon apply NAME installs one addon alone": 请删除它：kk addon apply NAME 可以单独安装一个 addon
  "remove it: name the addon local-path in spec.addons": 请删除它：在 spec.addons 中写上 local-path
  "remove it: name the addon nfs in spec.addons": 请删除它：在 spec.addons 中写上 nfs
  "remove it: the images of the bundle have their own names": 请删除它：制品包里的镜像使用自己的名称
  "remove it: the release has the name of the addon": 请删除它：release 与 addon 同名
  "write backupDir in spec.etcd": 请改写为 spec.etcd 中的 backupDir
  "write backupPeriod in spec.etcd": 请改写为 spec.etcd 中的 backupPeriod
  "write backupScript in spec.etcd": 请改写为 spec.etcd 中的 backupScript
  "write controlPlaneEndpoint": 请改写为 controlPlaneEndpoint
  "write kubePodsCIDR": 请改写为 kubePodsCIDR
  "write kubeServiceCIDR": 请改写为 kubeServiceCIDR
  "write multusCNI: {{enabled: true}}, or remove it": "请改写为 multusCNI: {{enabled: true}}，或者删除它"
  "write namespace beside the name of the addon": 请把 namespace 写在 addon 的 name 旁边
  "{key} needs a list index between [ and ]": "{key} 的 [ 和 ] 之间不是列表中的序号"
  "lower-case letters, digits and \"-\", at most 63 of them": 只能使用小写字母、数字和 "-"，最多 63 个字符
  "lower-case letters, digits and \"-\", at most {longest} of them": 只能使用小写字母、数字和 "-"，最多 {longest} 个字符
  "write service.port=80, or all values as a mapping: {{service: {{port: 80}}}}": "请写成 service.port=80，或者把全部参数写成键值对：{{service: {{port: 80}}}}"
  "{name:?} cannot be the name of an addon": "{name} 不能作为 addon 的名称"
  "{namespace:?} cannot be the name of a namespace": "{namespace} 不能作为 namespace 的名称"
  "{path} is not a pair": "{path} 不是键值对"
  # manifest
  "a second document of kind {kind:?}; a manifest file contains one Manifest": 第二个 YAML 文档的 kind 是 {kind}；一份清单只能有一个 Manifest
  "image {reference} names blob {digest}, which the lock does not list": 镜像 {reference} 引用了 blob {digest}，但锁文件中没有
  "it has format {found}, but this kk supports format {FORMAT}: it was written by a later kk": 格式是 {found}，而当前 kk 支持格式 {FORMAT}：它由更新的 kk 写入
  "it is not a lock file": 不是锁文件
  "another file has the name {:?}": 已有名为 {} 的文件
  "both repo and path; name one": 同时填写了 repo 和 path；只能填写一个
  "charts have versions such as 1.2.3; name one of them, not a range": chart 版本的写法如 1.2.3；请指定一个版本，不要写范围
  "contains a user name or password, and the manifest is part of the bundle: remove them": 包含用户名或密码，而清单会写入制品包：请删除它们
  "is not a valid address: {error}": 不是有效的地址：{error}
  "must begin with {} or {last}": 必须以 {} 或 {last} 开头
  "has no host": 没有主机名
  "neither repo nor path": 没有填写 repo 或 path
  "write a manifest for each type": 请为每种类型单独写一份清单
  "{:?} cannot be the name of a chart": "{} 不能作为 chart 的名称"
  "{:?} cannot be the name of a file below files/": "{} 不能作为 files/ 下的文件名"
  "{:?} is not the version of a chart": "{} 不是 chart 的版本"
  "{ALL:?} cannot be combined: it means everything in the index of the image": "{ALL} 不能与其他架构同时使用：它表示镜像 index 中的全部内容"
  "{arch:?} is not an architecture: write amd64, arm64, arm/v7, or {ALL}": "{arch} 不是有效的架构：请填写 amd64、arm64、arm/v7 或 {ALL}"
  "{path} has neither localPath nor url": "{path} 没有填写 localPath 或 url"
  "{path} is of type {}, and the one before of {}": "{path} 的类型是 {}，而前一个的类型是 {}"
  "{path}.checksum must be the 64 hex digits of a SHA-256": "{path}.checksum 必须是 64 位十六进制的 SHA-256"
  "{path}.version is empty": "{path}.version 为空"
  "{path}.via is set to {via:?}, but the version is missing": "{path}.via 填写了 {via}，但没有要升级到的版本"
  "{path}.{key} must be that of os-release, not {text:?}": "{path}.{key} 必须与 os-release 中的相同，不能是 {text}"
  "{version:?} cannot be a version of {name}": "{version} 不能作为 {name} 的版本"
  "{via:?} is not a version of etcd before {}": "{via} 不是早于 {} 的 etcd 版本"
  "is a cluster file": 是集群配置文件
  "is for KubeKey 4": 是 KubeKey 4 的文件
  "this file {what}: kk create manifest --with-kubernetes {version} --arch {arches} writes a manifest": 这个文件{what}：请用 kk create manifest --with-kubernetes {version} --arch {arches} 生成清单
  "its spec.{0} is written in a form that kk cannot edit": kk 无法修改它的 spec.{0} 的写法
  # yaml
  "\"{}\" is a key of {place}": "\"{}\" 是 {place} 的字段"
  "a list": 列表
  "a long text": 长文本
  "a single value": 单个值
  "a whole number": 整数
  "keys with values": 键值对
  "text that begins with # needs quotes around it; a comment has a space after its #": "以 # 开头的文本要加引号；注释的 # 后面有空格"
  "text with a comma in it needs quotes around it": 包含逗号的文本要加引号
  "the key \"{key}\" is missing": 缺少字段 "{key}"
  "the key \"{key}\" is missing in {path}": "{path} 中缺少字段 \"{key}\""
  "the text {:?}": 文本 {}
  "the value of {} ends at a comma": "{} 的值在逗号处被截断"
  "true or false": true 或 false
  "unknown key that begins with {word:?}{place}": 无法识别的字段{place}，以 {word} 开头
  "unknown key {:?}{place}": 无法识别的字段 {}{place}
  "unknown key{place}, without a value": 无法识别的字段{place}，且没有值
  "write each element on its own line after \"- \", or all in [ ]": 请把每一项单独写一行，以 "- " 开头；或全部写在 [ ] 中
  "{path} is empty": "{path} 为空"
  "{path} is empty: what follows # is a comment": "{path} 为空：# 后面的内容是注释"
  "{path} must be a list": "{path} 必须是列表"
  "{path} must be an integer, not {}": "{path} 必须是整数，不能是{}"
  "{path} must be between {low} and {high}, and is {number}": "{path} 必须在 {low} 到 {high} 之间，现在是 {number}"
  "{path} must be true or false, not {}": "{path} 必须是 true 或 false，不能是{}"
  "{path} must be {wanted}, not {is}": "{path} 必须是{wanted}，不能是{is}"
  "an error": 1 处错误
  "{errors} errors": "{errors} 处错误"
  "the file is empty": 文件为空
  "the file is longer than {} MiB": 文件大于 {} MiB
  "the file is not a {kind}": 文件不是 {kind}
  "the kind must be {kind}, not {other:?}": kind 必须是 {kind}，不能是 {other}
  "\"<<\" must name a mapping, or a list of mappings": "\"<<\" 后面必须是键值对，或键值对的列表"
  "YAML allows no tab here": YAML 不允许使用制表符
  "a key must be a single word or text": 键必须是单个词或文本
  "a value cannot begin with {sign}": 值不能以 {sign} 开头
  "a value with a tag is not understood here": 不支持带标签（tag）的值
  "indent with spaces": 请用空格缩进
  "text in {{ }} or [ ] needs quotes around it": 包含 {{ }} 或 [ ] 的文本要加引号
  "text that begins with {sign} needs quotes around it": 以 {sign} 开头的文本要加引号
  "write the text in single quotes, and each ' in it twice": "用单引号把文本括起来，其中的每个 ' 写两遍"
  "text with \": \" in it needs quotes around it": "包含 \": \" 的文本要加引号"
  "the file has more than {MAX_NODES} values, aliases counted in full": 文件中的值超过 {MAX_NODES} 个（别名按展开后计算）
  "the file is nested deeper than {MAX_DEPTH} levels": 文件嵌套超过 {MAX_DEPTH} 层
  "the key {key:?} is a duplicate of line {line}": 键 {key} 与第 {line} 行重复
  "the value has a second colon": 值中有第二个冒号
  "this alias is inside the value that it repeats": 这个别名（alias）位于它所引用的值之内
  "this alias refers to an undefined anchor": 这个别名（alias）前面没有对应的锚点
  "this is an anchor without a value": 这个锚点（anchor）没有值
  "this is an anchor, and no alias repeats its value": 这是锚点（anchor），但没有别名引用它
  "this is not valid YAML: {}": 不是有效的 YAML：{}
  "\"{key}\" is indented too far: it belongs beside \"{}\"": "\"{key}\" 缩进太多：它应当与 \"{}\" 对齐"
  "\"{key}\" is indented too little: it belongs below \"{name}\"": "\"{key}\" 缩进太少：它属于 \"{name}\""
  "move it and all below it to the left": 请把它和它下面的内容一起左移
  "move it and all below it to the right": 请把它和它下面的内容一起右移
  "remove one of the two dashes": 请删除两个横线中的一个
  "replace this dash with a space": 请把这个横线改成空格
  "type it again; if it belongs there, write \"\\u{code:04x}\" in double quotes": 请重新输入；如果确实需要它，请在双引号中写 "\u{code:04x}"
  "write \" before and after it": 请在前后写 "
  "{path} begins with {sign}, which is not a quote of YAML": "{path} 以 {sign} 开头，它不是 YAML 的引号"
  "{path} ends before #: what follows is a comment": "{path} 在 # 之前结束：后面的内容是注释"
  "{path} has a character that cannot be seen (U+{code:04X})": "{path} 中有不可见的字符（U+{code:04X}）"
  "{path} has a full-width sign (U+{code:04X}), as a Chinese keyboard types it": "{path} 中有中文输入法输入的全角符号（U+{code:04X}）"
  "{} has only a part of its keys: each dash begins a new element": "{} 只有一部分字段：每个横线都会开始一个新元素"
  "invalid escape sequence after \\ in double quotes": 双引号中的 \ 是转义符，而这个转义不存在
  "text with # in it needs quotes around it; a comment has a space after its #": "包含 # 的文本要加引号；注释的 # 后面有空格"
  "remove it": 请删除它
  "the bracket is not closed: what follows # is a comment": "括号没有闭合：# 后面的内容是注释"
  "a key needs a colon and a space behind it": 键的后面需要冒号和空格
  "write key: value": "请写成 key: value"
  "this line is indented differently from those that it belongs to": 这一行的缩进与同级的行不一致
  "give keys that belong together the same indentation": 请让同级的键使用相同的缩进
  "use single quotes, in which \\ is a letter like others": 请改用单引号，其中的 \ 是普通字符
  "``` belongs to the page or chat that the text was copied from": "``` 属于复制来源的网页或聊天窗口"
  "a full-width space": 全角空格
  "a no-break space": 不换行空格
  "an unusual space": 特殊空格
  "unexpected invisible character (U+{:04X})": 这里有不可见的字符（U+{:04X}）
  "remove this line": 请删除这一行
  "replace it with spaces": 请改成普通空格
  "write \" instead": 请改成 "
  "write : and a space": "请改成 : 加一个空格"
  "write {} instead": 请改成 {}
  "{sign} is a full-width sign": "{sign} 是全角符号"
  "{sign} is a full-width colon": "{sign} 是全角冒号"
  "{sign} is not a quote of YAML": "{sign} 不是 YAML 的引号"
  "{} (U+{:04X}): YAML needs ordinary spaces here": 这里应当是普通空格，现在是{}（U+{:04X}）
  # install
  "the data of etcd can be read on {readable} of {all} members only": "{all} 个成员中，只有 {readable} 个的 etcd 数据可以读取"
  "an addon needs a name, which its release gets.": addon 需要名称，它的 release 使用这个名称。
  "it follows the cluster file: write `monitoring: {{enabled: true}}` or `logging: {{enabled: true}}`.": "它由集群配置文件的其他字段控制：请写 `monitoring: {{enabled: true}}` 或 `logging: {{enabled: true}}`。"
  "it uses the address and the credentials of monitoring: write `monitoring: {{enabled: true}}`.": "它使用监控的地址和登录方式：请写 `monitoring: {{enabled: true}}`。"
  "kk installs OpenEBS as an addon: name openebs in spec.addons, and basePath in its values.": OpenEBS 以 addon 的方式安装：请在 spec.addons 中加入 openebs，并在它的 values 中设置 basePath。
  "manifests have no values; turn them into a chart.": manifest 不支持 values；请把它做成 chart。
  "key of service accounts": service account 的密钥
  "the key and the certificate of {0} do not match": "{0} 的密钥与证书不匹配"
  "the key of {0} is of a kind that kk cannot use": kk 不支持 {0} 的密钥类型
  "the site has keys already, and its {0} is different": 现场已有密钥，其中的 {0} 不同
  "cannot issue a certificate for {name}": 无法签发证书 {name}
  "the key or certificate kept as {name} cannot be read or written": 无法读写保存在 {name} 的密钥或证书
  "for etcd on {host}": "{host} 上 etcd 使用的证书"
  "for the registry": 镜像仓库使用的证书
  "the key and the certificate there do not match": 密钥与证书不匹配
  "its answer about certificates was cut off": 它返回的证书信息不完整
  "line {0} of its answer about certificates cannot be read": 无法识别它返回的证书信息的第 {0} 行
  "it is a CA: replace it with kk certs rotate-ca, which also replaces the certificates that it signed": 这是 CA：请用 kk certs rotate-ca 更换，它签发的证书也会一并更换
  "it is one of {}": 可选的有 {}
  "it contains no certificate": 其中没有证书
  "it is larger than {} KiB": 它大于 {} KiB
  "its certificate cannot be read": 无法识别它的证书
  "it is missing, or its key does not match": 它不存在，或与密钥不匹配
  "kk runs no DNS cache on nodes. Pods use CoreDNS, which has the cache and the zones.": kk 不在节点上运行 DNS 缓存。Pod 使用 CoreDNS，缓存和域名设置都在 CoreDNS 中。
  "running containers would lose their images": 运行中的容器会失去镜像
  "the load balancer of the API servers": API server 的负载均衡
  "the file has no field for the BGP routers. Use ARP, or a load balancer of the site.": 配置中没有填写 BGP 路由器的字段。请使用 ARP，或现场的负载均衡。
  "every node and kubeconfig reaches the API by it": 所有节点和 kubeconfig 都用它访问 API
  "all data of the cluster is in its etcd": 集群的全部数据都在 etcd 中
  "etcd members connect by it": etcd 成员通过它连接
  "etcd's clients": etcd 的客户端
  "etcd's metrics": etcd 的监控指标
  "etcd's peers": etcd 成员之间的通信
  "the new directory would not have its data": 新目录中没有原来的数据
  "check etcd on {host} with kk etcd status": 请用 kk etcd status 检查 {host} 上的 etcd
  "etcd {running} runs, and the bundle has {target}, but no 3.{minor} for the step between them": 正在运行 etcd {running}，制品包里是 {target}，但缺少中间步骤需要的 3.{minor}
  "etcd {running} runs, and {target} is safe only from 3.{minor}.{patch} on, which the bundle does not have": 正在运行 etcd {running}，从 3.{minor}.{patch} 起才能安全升级到 {target}，制品包里没有这样的版本
  "etcd {running} runs, but the bundle has {target}: etcd cannot be downgraded to an earlier minor": 正在运行 etcd {running}，而制品包里是 {target}：etcd 不能降级到更早的次版本
  "members of etcd {lowest} run beside members of {highest}: {highest} is safe only when no member runs the older release": etcd 成员中同时有 {lowest} 和 {highest}：没有成员运行旧版本时，{highest} 才是安全的
  "name {version} or a later one of that minor as spec.components.etcd.via of the manifest and export again; kk upgrade plan writes such a manifest": 请在清单的 spec.components.etcd.via 中填写 {version} 或该次版本的更高版本，并重新导出；kk upgrade plan 会生成这样的清单
  "remove the members of {lowest} with kk delete node, one by one, and add them again": 请用 kk delete node 逐个移除 {lowest} 的成员，再重新添加
  "the etcd release on {host} is not known": 不知道 {host} 上 etcd 的版本
  "use a bundle with etcd v{running} or later": 请使用包含 etcd v{running} 或更高版本的制品包
  "etcd is not installed here": 没有安装 etcd
  "etcd runs but does not answer": etcd 正在运行，但没有响应
  "etcd.service is {}": etcd.service 的状态是 {}
  "etcd.service is {} and not enabled": etcd.service 的状态是 {}，没有设为开机启动
  "it belongs to another etcd cluster than the first healthy member": 它与第一个健康的成员不属于同一个 etcd 集群
  "it cannot commit": 无法提交写入
  "it has no leader": 没有 leader
  "its health cannot be read": 无法读取健康状态
  "kk does not support arguments for kube-proxy; spec.kubernetes.kubeProxyConfiguration has all of its settings.": kk 不支持 kube-proxy 的命令行参数；spec.kubernetes.kubeProxyConfiguration 中有它的全部设置。
  "kk installs Kubernetes v{OLDEST} and later only.": kk 只支持安装 Kubernetes v{OLDEST} 及更高版本。
  "kube-proxy's health": kube-proxy 的健康检查
  "kube-proxy's metrics": kube-proxy 的监控指标
  "proxyMode is iptables": proxyMode 是 iptables
  "proxyMode is ipvs": proxyMode 是 ipvs
  "proxyMode is nftables": proxyMode 是 nftables
  "services on every node": 每个节点上的 Service
  "the API server": API server
  "the control plane": 控制平面
  "the controller manager": controller manager
  "the kubelet's own health": kubelet 的健康检查
  "the sandbox of every pod": 每个 Pod 的沙箱
  "the scheduler": scheduler
  "without it, pods on bridges cannot reach Services": 没有它，网桥上的 Pod 无法访问 Service
  "another release needs an upgrade": 换成其他版本需要升级
  "hosts, kubeconfigs and Services use it in their names": 主机、kubeconfig 和 Service 的名称中都使用它
  "names of Services, certificates and tokens contain it": Service 的名称、证书和 token 中都包含它
  "no Service could be reached until another program replaces it": 在其他程序代替它之前，所有 Service 都无法访问
  "upgrade to a newer release with kk upgrade": 请用 kk upgrade 升级到更新的版本
  "Harbor {version} cannot check the certificate of a second Harbor: use 2.15 or later, or give only one host the role registry": Harbor {version} 无法校验另一个 Harbor 的证书：请使用 2.15 或更高版本，或只为一台主机指定 registry 角色
  "cannot write {what}": 无法写入 {what}
  "no host has role {role}": 没有 {role} 角色的主机
  "nothing is known of host {host}": 没有主机 {host} 的信息
  "project {project} has images of the bundle, so spec.registry.harbor.projects.{project}.keepTags could remove images that the cluster needs": 项目 {project} 中有制品包的镜像，spec.registry.harbor.projects.{project}.keepTags 可能会删除集群需要的镜像
  "template {name} cannot be rendered": 无法渲染模板 {name}
  "the bundle does not contain the image {reference}": 制品包里没有镜像 {reference}
  "the bundle does not contain {component} for {arch}": 制品包里没有 {arch} 的 {component}
  "the site has no certificate {name}": 现场没有证书 {name}
  "the site has no passwords for {what}": 现场没有{what}的密码
  "{address} is on no interface of {host}": "{address} 不在 {host} 的任何一块网卡上"
  "{one} and {other} would both be {place} in the registry: namespaceOverride and namespaceRewrite must keep them apart": "{one} 和 {other} 在镜像仓库中都会成为 {place}：请调整 namespaceOverride 和 namespaceRewrite，避免重名"
  "{image} cannot have the name in the registry that namespaceOverride or namespaceRewrite gives it": 按 namespaceOverride 或 namespaceRewrite，{image} 在镜像仓库中的名称无效
  "metrics of kube-proxy": kube-proxy 的监控指标
  "metrics of the controller manager": controller manager 的监控指标
  "metrics of the host": 主机的监控指标
  "metrics of the scheduler": scheduler 的监控指标
  "Calico supports Always, CrossSubnet and Never.": Calico 支持 Always、CrossSubnet 和 Never。
  "Calico's BGP": Calico 的 BGP
  "Calico's Typha": Calico 的 Typha
  "Calico's health": Calico 的健康检查
  "a pool has IPIP or VXLAN; set ipipMode to Never for VXLAN.": 一个地址池只能使用 IPIP 或 VXLAN；使用 VXLAN 时请把 ipipMode 设为 Never。
  "change that object with kubectl, and then write the same value here": 请用 kubectl 修改该对象，再把相同的值写到这里
  "flannel's backend is vxlan": flannel 的 backend 是 vxlan
  "flannel's health": flannel 的健康检查
  "kk does not configure this backend of flannel yet; vxlan and host-gw are usual.": kk 还不支持 flannel 的这种 backend；常用的是 vxlan 和 host-gw。
  "pods on nodes with different backends could not reach each other": backend 不同的节点上，Pod 之间无法访问
  "a dual-stack cluster needs an IPv4 and an IPv6 range for both pods and services.": 双栈集群的 Pod 和 Service 都需要一个 IPv4 网段和一个 IPv6 网段。
  "kk does not install {plugin} itself. Set plugin: none, and name the chart of {plugin} in spec.addons.": "kk 不直接安装 {plugin}。请设置 plugin: none，并在 spec.addons 中加入 {plugin} 的 chart。"
  "kk does not support IPv6-only clusters. Write an IPv4 range first: 10.233.64.0/18,fd85::/56.": kk 不支持只有 IPv6 的集群。请先写 IPv4 网段：10.233.64.0/18,fd85::/56。
  "nodes and pods have addresses in this range": 节点和 Pod 的地址都在这个网段
  "pods could not reach each other during the change": 更换期间 Pod 之间无法访问
  "a dual-stack cluster needs an IPv6 address too: 192.0.2.11,2001:db8::11.": 双栈集群还需要 IPv6 地址：192.0.2.11,2001:db8::11。
  "a node keeps its name": 节点的名称不能改变
  "kk does not support IPv6-only clusters. Write the IPv4 address too, before the IPv6 one.": kk 不支持只有 IPv6 的集群。请在 IPv6 地址之前写上 IPv4 地址。
  "nodes and etcd members connect by it": 节点和 etcd 成员通过它连接
  "in spec.registry.auths.\"{host}\".allowedHosts of the cluster file": 请写入集群配置文件的 spec.registry.auths."{host}".allowedHosts
  "hosts check the registry's certificate with its CA: name that in caFile too.": 主机用 CA 检查镜像仓库的证书：请在 caFile 中也写明这个 CA。
  "kk creates the certificate of the registry that it installs, unless certFile and keyFile name one too.": 由 kk 安装的镜像仓库，其证书由 kk 生成，除非同时用 certFile 和 keyFile 指定。
  "nodes that pull from the registry": 节点从镜像仓库拉取镜像
  "the new directory would not have its images": 新目录中没有原来的镜像
  "the registry that kk installs has TLS, and its certificate is checked.": 由 kk 安装的镜像仓库使用 TLS，并且会校验证书。
  "kk needs a host of role registry, or the name of the site's own in spec.registry.privateRegistry.": 需要一台 registry 角色的主机，或在 spec.registry.privateRegistry 中填写现场已有的镜像仓库。
  "only the registry that kk installs has a port for nodes; name that of another one in spec.registry.privateRegistry.": 只有 kk 安装的镜像仓库才有节点专用的端口；其他镜像仓库的端口请写在 spec.registry.privateRegistry 中。
  "Harbor needs a directory name with only ASCII letters, digits, dots, dashes and underscores.": Harbor 的目录名只能使用 ASCII 字母、数字、点、横线和下划线。
  "harbor-ha is Harbor on two hosts; give two hosts the role registry, or write harbor.": harbor-ha 表示在两台主机上安装 Harbor；请为两台主机指定 registry 角色，或改为 harbor。
  "kk installs Harbor on one host or on two.": kk 只支持在一台或两台主机上安装 Harbor。
  "nodes pull from Harbor at its own port, with a robot account that kk creates.": 节点通过 Harbor 自己的端口拉取镜像，使用 kk 创建的 robot 账号。
  "this is the account of Harbor's administrator, which is called admin.": 这是 Harbor 管理员的账号，名称固定为 admin。
  "in bucket {} at {}, directory \"{}\"": 在 {1} 的 bucket {0} 中，目录 "{2}"
  "its database {database}, its images {images}": 数据库{database}，镜像{images}
  "on this host": 在这台主机上
  "the images are in the running registry": 镜像都在正在运行的镜像仓库中
  "it cannot be packed": 无法打包
  "invalid YAML: {reason}": 不是 YAML：{reason}
  "containerd keeps images in overlay file systems": containerd 用 overlay 文件系统保存镜像
  "the new directory would not have the images and containers": 新目录中没有原来的镜像和容器
  "KubeSphere 4 has other settings: name kubesphere in spec.addons, with values for its chart ks-core.": "KubeSphere 4 的设置不同：请在 spec.addons 中写上 kubesphere，并填写 chart ks-core 的参数。"
  "kk installs KubeSphere 4, in the version of the bundle. Remove the field.": kk 安装制品包中的 KubeSphere 4。请删除这个字段。
  "health checks of Cilium": Cilium 的健康检查
  "health of the Cilium agent": Cilium agent 的健康状态
  "kk does not install Kata Containers yet.": kk 还不支持安装 Kata Containers。
  "set this directory with registry.containerdDataDir.": 请用 registry.containerdDataDir 设置这个目录。
  "a value was changed after it was written": 值在写入后被修改
  "it has control characters in it": 其中有控制字符
  "line {} of the file: {why}": 文件第 {} 行：{why}
  "no JSON can be made": 无法生成 JSON
  "the value contains a single quote and is used between single quotes; use double quotes": 值中有单引号，而它位于单引号之内；请使用双引号
  "the value has a zero byte in it": 值中有零字节
  "the value contains characters that are not allowed there": 值中有不能写在这里的字符
  "the value means something to the shell there; give it to a variable before, as in name={{{{ value }}}}": 这个值在 shell 中有特殊含义；请先赋给变量，例如 name={{{{ value }}}}
  "the value needs quotes, but is part of an unquoted string; put the whole string in double quotes": 值需要引号，但它所在的文本没有引号；请给整段文本加双引号
  "kk does not install {chosen} yet; {known} {verb} what it installs.": kk 还不支持安装 {chosen}；目前支持 {known}（{verb}）。
  # run
  "cannot read {} from the bundle": 无法从制品包读取 {}
  "the files that the host needs cannot be copied to it": 主机无法接收需要的文件
  "\"{}\" failed on {}{rest}": 在 {1} 上执行“{0}”失败{rest}
  "; {unfinished} steps are left": ；还有 {unfinished} 个步骤未执行
  "Check that {host} is still up and reachable.": 请检查 {host} 是否仍在运行、能否连接。
  "Check that {host} is up and that its SSH port answers at {address}.": 请检查 {host} 是否已启动，以及 {address} 的 SSH 端口能否连接。
  "Check what {host} is busy with. Commands that kk started there continue.": 请检查 {host} 正在忙什么。kk 在上面启动的命令会继续执行。
  "When the cause is gone, run the same command again: it continues and skips what is done.": 排除原因后，请重新执行同一条命令：会接着做完，已完成的步骤不会重复。
  "Run the same command again: it continues and skips what is done.": 请重新执行同一条命令：会接着做完，已完成的步骤不会重复。
  "cannot write the journal {}": 无法写入执行记录 {}
  "stopped with {unfinished} steps left": 提前停止：还有 {unfinished} 个步骤未执行
  "the plan cannot be run: {message}": 无法执行计划：{message}
  "{} steps failed on {}{rest}": "{1} 上有 {0} 个步骤失败{rest}"
  "Hosts copied {} from other hosts.": 主机之间互相传输了 {}。
  "it names the host {host}, which is not connected": 计划中的主机 {host} 未连接
  "the journal's writer has ended": 执行记录的写入已终止
  "this run no longer holds the lease on {host}, and changes nothing more there{now}": 这次执行已失去 {host} 的租约，不再改动它{now}
  "an unnamed machine": 未命名的机器
  "another kk is running for this site: {holder}": 另一个 kk 正在操作这个现场：{holder}
  "cannot lock {}": 无法锁定 {}
  "it has not written its name yet": 它还没有写入自己的名称
  "process {}{user} runs \"{}\" since {}": 进程 {}{user}从 {2} 开始执行 "{1}"
  "cannot push the images to {registry}": 无法把镜像推送到 {registry}
  "{task} failed in {registry}": "{registry}：{task}失败"
  "{about} is left out. The other hosts continue.": 已跳过 {about}。其他主机继续执行。
  "stage {} waits for stage {name}, which is not in the plan": 阶段 {} 要等待阶段 {name}，但计划中没有它
  "stages wait for each other: {}": 阶段互相等待：{}
  "it took too long": 耗时过长
  "the script ended early": 脚本提前结束
  "the state of the host could not be read": 无法读取主机的状态
  "Stopping: running steps are being finished. Press Ctrl-C again to stop immediately.": 正在停止：等待执行中的步骤完成。再按一次 Ctrl-C 立即停止。
  "the state of the host could not be read: {}": 无法读取主机的状态：{}
  "Check the disks of {host}: a file system is mounted read-only.": 请检查 {host} 的磁盘：有文件系统以只读方式挂载。
  "Free some space on {host}.": 请清理 {host} 的磁盘空间。
  "The registry lacks a part of this image. kk registry check lists what is missing, and kk registry repair pushes it.": 镜像仓库缺少该镜像的一部分。kk registry check 列出缺少的内容，kk registry repair 会补传。
  "Wait until the other kk has finished, or check what runs on {host}.": 请等待另一个 kk 结束，或检查 {host} 上正在运行什么。
  "Wait until the other run has finished, then run the same command again.": 请等待另一个任务结束，然后重新执行同一条命令。
  "kk status --all shows every check.": kk status --all 列出全部检查结果。
  "{host} got no answer to a request. kk status shows which hosts and services run.": "{host} 的请求没有得到响应。kk status 可以查看正在运行的主机和服务。"
  # host
  "the host did not report its system: {}": 主机没有报告自己的系统信息：{!}
  "commands of an earlier run there did not finish within {seconds} s": 上次执行的命令在 {seconds} 秒内没有结束
  "it has {} bytes or more, and not {size}": 大小是 {} 字节或更多，而不是 {size}
  "it printed more than {} MiB": 它的输出超过 {} MiB
  "no shell is named for this machine": 本机没有指定 shell
  "{count} of {size} bytes arrived": "{size} 字节中只收到 {count} 字节"
  "{host}: cannot connect to {address}": "{host}: 无法连接 {address}"
  "{host}: no answer within {} s": "{host}: {} 秒内没有响应"
  "{host}: reading {path} failed: {reason}": "{host}: 读取 {path} 失败：{reason}"
  "{host}: the connection was lost: {reason}": "{host}: 连接中断：{reason}"
  "{host}: writing {path} failed: {reason}": "{host}: 写入 {path} 失败：{reason}"
  "no socket can be made for connections to {host}: {source}": 无法为 {host} 的连接创建 socket：{source}
  "a port is a number from 1 to 65535": 端口必须是 1 到 65535 的数字
  "a quote is not closed": 引号没有闭合
  "there is nothing behind the keyword": 关键字后面没有内容
  "files are included more than {DEEPEST} deep, most likely in a circle": include 嵌套超过 {DEEPEST} 层，很可能是循环引用
  "more than {MOST_FILES} files are included": include 的文件超过 {MOST_FILES} 个
  "cannot read the SSH configuration {}: {source}": 无法读取 SSH 配置 {}：{source}
  "Another machine answers in the host's place, or several hosts share the address.": 可能有另一台机器在冒充它，或多台主机使用了同一个地址。
  "the connection to the jump host {}: {}": 到跳板机 {} 的连接：{}
  "the host has not answered for 40 s": 主机 40 秒没有响应
  "the server closed it": 连接被服务器关闭
  "the server said: {}": 服务器返回：{!}
  "{} sent different host keys for two connections": "{} 在两次连接中给出了不同的主机公钥"
  "it is not an absolute path": 不是绝对路径
  "received more than the {size} bytes that were announced": 收到的数据超过预告的 {size} 字节
  "nothing has moved for {} s": "{} 秒内没有传输任何数据"
  "the command on the host exited with status {}": 主机上的命令以退出码 {} 结束
  "the login shell prints too much": 登录 shell 的输出过多
  "{} of {size} bytes arrived": "{size} 字节中只收到 {} 字节"
  "it complained of more than {} MiB to standard error": 它的错误输出超过 {} MiB
  "its output is not read": 它的输出没有被读取
  "reading what is to be sent failed: {0}": 读取要发送的内容失败：{0}
  "the connection is gone": 连接已断开
  "the server refuses to run commands": 服务器拒绝执行命令
  "no answer within {} s; check the address, that the host is up, and the firewalls between": "{} 秒内没有响应；请检查地址、主机是否已启动，以及中间的防火墙"
  "nothing listens there; check that sshd runs and that the port is right": 端口没有监听；请检查 sshd 是否运行、端口是否正确
  "the SSH handshake failed": SSH 握手失败
  "the SSH handshake failed: the server and kk have no {kind} in common; the server offers {theirs}": SSH 握手失败：服务器与 kk 没有共同支持的 {kind}；服务器支持 {theirs}
  "the connection failed": 连接失败
  "the jump host {jump} accepts no more connections": 跳板机 {jump} 不再接受新的连接
  "the jump host {jump} cannot connect there: it cannot resolve the name, has no route to the address, or nothing listens there": 跳板机 {jump} 无法连接那里：无法解析域名、没有路由，或端口没有监听
  "the jump host {jump} does not forward connections there; its sshd says what it allows (AllowTcpForwarding, PermitOpen, options of the key in authorized_keys)": 跳板机 {jump} 不允许转发到那里的连接；请检查它的 sshd 设置（AllowTcpForwarding、PermitOpen，以及 authorized_keys 中的选项）
  "the name {name:?} cannot be resolved": 无法解析域名 {name}
  "the server closed the connection during the SSH handshake; its log says why (MaxStartups, a ban, a deny list)": 服务器在 SSH 握手期间关闭了连接；原因见它的日志（MaxStartups、封禁或拒绝名单）
  "the server opened a connection and did not finish the SSH handshake within {} s": 服务器接受了连接，但 {} 秒内没有完成 SSH 握手
  "the service there is not an SSH 2 server": 该端口上不是 SSH 2 服务
  "there is no route to that address from this machine; check the address and the routes": 本机没有到该地址的路由；请检查地址和路由
  "Compare it with `ssh-keygen -lf /etc/ssh/ssh_host_…_key.pub` on the host's console. Then run again with --accept-new-host-keys, or add the key to {}.": 请在主机的控制台用 `ssh-keygen -lf /etc/ssh/ssh_host_…_key.pub` 核对，然后加上 --accept-new-host-keys 重新执行，或把公钥加入 {}。
  "Give the host a new key, or find out which machine answers in its place.": 请为主机更换密钥，或查明是哪台机器在冒充它。
  "If the host was reinstalled, compare the fingerprint on its console, remove the old key with `ssh-keygen -R {} -f {}`, and run again.": 如果主机重装过，请在它的控制台核对指纹，用 `ssh-keygen -R {} -f {}` 删除旧公钥，然后重新执行。
  "the host key could not be recorded: {error}": 无法保存主机公钥：{error}
  "the host key of {} is not known: {} {}": "{} 的主机公钥未知：{} {}"
  "the host key of {} is not the recorded one: {} {}, where {} line {} records another. Someone may be answering in the host's place (a man in the middle)": "{} 的主机公钥与记录不符：{} {}，而 {} 第 {} 行记录的是另一个。可能有人在冒充这台主机（中间人攻击）"
  "the host key of {} was not accepted": 没有接受 {} 的主机公钥
  "{} has the host key {}, which {} line {} marks as revoked": "{} 的主机公钥是 {}，它在 {} 第 {} 行被标记为已吊销"
  "For the jump host {host}, kk uses its settings in the cluster file, if it is one of the hosts. Otherwise it uses User and IdentityFile of ~/.ssh/config, the usual keys and the SSH agent.": 连接跳板机 {host} 时，如果它在集群配置文件的主机中，就使用那里的设置；否则使用 ~/.ssh/config 中的 User 和 IdentityFile、常用密钥和 SSH agent。
  "the connection is in use before the login": 连接在登录之前就被使用
  "there is no jump host before it": 它前面没有跳板机
  "through {}": 经过 {}
  "cannot {action} the known-hosts file {}: {source}": 无法{action} known_hosts 文件 {}：{source}
  "the SSH agent (not usable: {error})": SSH agent（不可用：{error}）
  "the agent's certificate {comment} ({})": agent 中的证书 {comment}（{}）
  "the agent's key {comment} ({} {})": agent 中的密钥 {comment}（{} {}）
  "the password": 密码
  "the password (keyboard-interactive)": 密码（keyboard-interactive）
  "the privateKey of the cluster file": 集群配置文件中的 privateKey
  "the server closed the connection": 服务器关闭了连接
  "{} (not usable: {error})": "{}（不可用：{error}）"
  "Check the password; many hosts refuse root's password over SSH (PermitRootLogin), so log in as another user who may use sudo, or with a key.": 请检查密码；很多主机不允许 root 用密码登录 SSH（PermitRootLogin），请改用可以执行 sudo 的其他用户，或使用密钥。
  "Check the user and the password of the host in the cluster file.": 请检查集群配置文件中该主机的用户名和密码。
  "Nothing could be tried": 没有可以尝试的登录方式
  "Set `password` or an authorized key for the host in the cluster file.": 请在集群配置文件中为该主机设置 `password` 或它认可的密钥。
  "Slow logins are often caused by DNS or LDAP lookups of sshd or PAM; increase `timeout` of the host in the cluster file.": 登录慢通常是因为 sshd 或 PAM 在查询 DNS 或 LDAP；请在集群配置文件中增大该主机的 `timeout`。
  "The host accepts none of the methods that kk supports: publickey, password, keyboard-interactive.": 主机不接受 kk 支持的任何登录方式：publickey、password、keyboard-interactive。
  "The host accepts only keys: set `privateKeyPath` to one whose public half is in its authorized_keys, or run an SSH agent that holds it.": 主机只接受密钥登录：请把 `privateKeyPath` 设为公钥已写入其 authorized_keys 的私钥，或使用包含该私钥的 SSH agent。
  "The host accepts only keys: set `privateKeyPath` to one whose public half is in its authorized_keys.": 主机只接受密钥登录：请把 `privateKeyPath` 设为公钥已写入其 authorized_keys 的私钥。
  "Tried: {}": 尝试过：{}
  "no method that kk supports": 没有 kk 支持的登录方式
  "sshd's log on the host says why; after many failures it closes connections or bans addresses.": 原因见主机上 sshd 的日志；失败次数过多时，它会关闭连接或封禁地址。
  "the login as {} at {} was interrupted: {error}. {}": 以 {} 登录 {} 时中断：{error}。{}
  "the login at {} did not finish within {} s": 在 {} 上的登录没有在 {} 秒内完成
  "{} refused the login as {}. {}; the server accepts: {}": "{} 拒绝以 {} 登录。{}；服务器接受：{}"
  "Check privateKeyPassphrase of the host.": 请检查该主机的 privateKeyPassphrase。
  "Check privateKeyPath in the cluster file; ~/ is the home of the user who runs kk.": 请检查集群配置文件中的 privateKeyPath；~/ 是执行 kk 的用户的主目录。
  "Public keys and damaged files do not work; check the file with `ssh-keygen -y -f FILE`.": 公钥和损坏的文件无法使用；请用 `ssh-keygen -y -f FILE` 检查。
  "Set privateKeyPassphrase for the host, or add the key to an SSH agent.": 请为该主机设置 privateKeyPassphrase，或把密钥加入 SSH agent。
  "`ssh-keygen -p -f FILE` asks for the passphrase, and writes the key in a format that kk reads. You can keep the passphrase.": 执行 `ssh-keygen -p -f FILE` 并输入口令，可以把密钥转换成 kk 支持的格式。口令可以不变。
  "the key {}": 密钥 {}
  "the private key {} cannot be read: {source}": 无法读取私钥 {}：{source}
  "{label} is encrypted and the passphrase does not open it": "{label}已加密，口令不正确"
  "{label} is encrypted and there is no passphrase for it": "{label}已加密，但没有提供口令"
  "{label} is encrypted in an old form that kk does not read": "{label}使用了 kk 不支持的旧加密格式"
  "{label} is not a private key of a format that kk reads (OpenSSH, PKCS#1, PKCS#8, SEC1, PuTTY)": "{label}不是 kk 支持的私钥格式（OpenSSH、PKCS#1、PKCS#8、SEC1、PuTTY）"
  "See proxyJump of the host in the cluster file, and ProxyJump in ~/.ssh/config.": 请查看集群配置文件中该主机的 proxyJump，以及 ~/.ssh/config 中的 ProxyJump。
  "the jump hosts of {text} form a circle": "{text} 的跳板机形成了循环"
  "there are more than {MOST_HOPS} jump hosts on the way through {text}": 经过 {text} 的跳板机超过 {MOST_HOPS} 台
  "invalid jump hosts {text:?}: {error}": "{text} 不是跳板机的写法：{error}"
  "sudo did not answer within {} s": sudo 在 {} 秒内没有响应
  "sudo often waits for an unreachable name server; add a line with 127.0.1.1 and the host's name to its /etc/hosts.": sudo 经常因为 DNS 无法访问而等待；请在主机的 /etc/hosts 中加入一行：127.0.1.1 和主机名。
  "the SSH server refuses another session: {error}": SSH 服务器拒绝新的会话：{error}
  "the login shell of {} did not run a script: {}": "{} 的登录 shell 没有执行脚本：{!}"
  "the script was killed by the signal {}; the kernel does that when memory runs out": 脚本被信号 {} 终止；内存耗尽时，内核会这样做
  "this machine provides no random numbers": 本机无法提供随机数
  "Install the package sudo on the host, or log in as root.": 请在主机上安装软件包 sudo，或以 root 登录。
  "Put the line `Defaults:{user} !requiretty` into /etc/sudoers.d/kk on the host.": 请在主机的 /etc/sudoers.d/kk 中加入一行 `Defaults:{user} !requiretty`。
  "Put the line `{user} ALL=(ALL) ALL` into /etc/sudoers.d/kk on the host.": 请在主机的 /etc/sudoers.d/kk 中加入一行 `{user} ALL=(ALL) ALL`。
  "Set `password` for the host in the cluster file, or put the line `{user} ALL=(ALL) NOPASSWD: ALL` into /etc/sudoers.d/kk on the host.": "请在集群配置文件中为该主机设置 `password`，或在主机的 /etc/sudoers.d/kk 中加入一行 `{user} ALL=(ALL) NOPASSWD: ALL`。"
  "sudo did not accept the password of {user}": sudo 不接受 {user} 的密码
  "sudo did not run a shell for {user}, and printed nothing": sudo 没有为 {user} 启动 shell，也没有任何输出
  "sudo did not run a shell for {user}: {said}": sudo 没有为 {user} 启动 shell：{said!}
  "sudo does not let {user} become root": sudo 不允许 {user} 切换为 root
  "sudo needs a password for {user}, but none is set": "{user} 执行 sudo 需要密码，但没有设置"
  "sudo runs only on a terminal for {user} (requiretty)": "{user} 只能在终端上执行 sudo（requiretty）"
  "sudo uses the host's `password` in the cluster file; check it.": sudo 使用集群配置文件中该主机的 `password`；请检查。
  "the user {user} is not root, and sudo is not installed there": 用户 {user} 不是 root，而且主机上没有安装 sudo
  "{} through {}": "{}，经过 {}"
  "it is not an absolute path of a file": 不是文件的绝对路径
  "no temporary directory could be made: {}": 无法创建临时目录：{}
  "the bytes could not be read here: {error}": 无法在本机读取数据：{error}
  "the command on the host was killed by the signal {signal}": 主机上的命令被信号 {signal} 终止
  "{total} bytes are there where {size} were announced": 实际有 {total} 字节，而预告的是 {size}
  # image
  "HTTP {} with another range than asked for": HTTP {} 返回的数据范围与请求的不同
  "reading blob {digest}": 读取 blob {digest}
  "reading blob {}": 读取 blob {}
  "the blob ends after {} of {} bytes": blob 共 {1} 字节，只收到 {0} 字节
  "the blob is longer than its {} bytes": blob 的长度超过它的 {} 字节
  "logging in": 登录
  " through the proxy {proxy}": （经代理 {proxy}）
  "\"{host}\" cannot be used as a registry: {reason}": "\"{host}\" 不能作为镜像仓库：{reason}"
  "Harbor {host} has no project {project}, and this account may not create it": Harbor {host} 没有项目 {project}，而且当前账号无权创建
  "TLS for registry {host} could not be set up": 无法为镜像仓库 {host} 初始化 TLS
  "blob {digest} of {image} could not be read": 无法读取 {image} 的 blob {digest}
  "cannot connect to registry {} ({subject})": 无法连接镜像仓库 {}（{subject}）
  "cannot connect to registry {}{proxy}: {why}": 无法连接镜像仓库 {}{proxy}：{why}
  "cannot trust registry {host}: {problem}": 无法信任镜像仓库 {host}：{problem}
  "it does not answer in TLS; it may speak plain HTTP only": 它没有用 TLS 响应；可能只支持 HTTP
  "its certificate is made for another name": 它的证书属于另一个名称
  "its certificate is not signed by a trusted CA": 它的证书不是由已知的 CA 签发的
  "its certificate is not valid at this time; check the clocks on both sides too": 它的证书目前不在有效期内；请同时检查两边的时钟
  "requires credentials": 需要登录
  "no platform": 没有任何平台
  "refuses the user name and password": 不接受用户名和密码
  "registry {host} rejects an incomplete index: that of {image} also names {}, and an image that is named by digest cannot be reduced{said}": 镜像仓库 {host} 不接受不完整的 index：{image} 的 index 还包含 {}，而按摘要指定的镜像无法精简{said!}
  "registry {} limits the request rate ({subject}){said}": 镜像仓库 {} 要求减少请求（{subject}）{said!}
  "registry {} did not answer for {seconds} s": 镜像仓库 {} 在 {seconds} 秒内没有响应
  "registry {} did not answer for {seconds} s ({subject})": 镜像仓库 {} 在 {seconds} 秒内没有响应（{subject}）
  "registry {} does not allow this ({subject}){said}": 镜像仓库 {} 不允许这个操作（{subject}）{said!}
  "registry {} does not have it ({subject}){said}": 镜像仓库 {} 中没有该内容（{subject}）{said!}
  "registry {} failed with HTTP {status} ({subject}){said}": 镜像仓库 {} 出错，返回 HTTP {status}（{subject}）{said!}
  "registry {} gave an answer that cannot be used ({subject}): {reason}": 镜像仓库 {} 的响应无法使用（{subject}）：{reason}
  "registry {} is too slow ({subject}): {slow}": 镜像仓库 {} 太慢（{subject}）：{slow}
  "registry {} named another address, at host {named}, and kk did not connect to it ({subject}): {barred}": 镜像仓库 {} 指向了主机 {named} 上的另一个地址，kk 没有连接（{subject}）：{barred}
  "registry {} requires credentials": 镜像仓库 {} 需要登录
  "registry {} refused with HTTP {status} ({subject}){said}": 镜像仓库 {} 拒绝请求，返回 HTTP {status}（{subject}）{said!}
  "registry {} refuses the user name and password": 镜像仓库 {} 不接受用户名和密码
  "registry {} sent wrong data ({subject}): expected {expected}, got {found}": 镜像仓库 {} 返回了错误的数据（{subject}）：应为 {expected}，实际为 {found}
  "registry {} {} ({subject}){said}": 镜像仓库 {} {}（{subject}）{said!}
  "the TLS handshake failed": TLS 握手失败
  "it accepts only clients with a certificate that it trusts": 它只接受持有受信任证书的客户端
  "the connection to registry {} broke ({subject})": 到镜像仓库 {} 的连接中断（{subject}）
  "the manifest of {image} cannot be read": 无法识别 {image} 的 manifest
  "{image} is not there for {}; it is there for {}": "{image} 没有 {}；现有的是 {}"
  "{} and {more} more": "{} 等，另有 {more} 个"
  "looking for blob {digest}": 查找 blob {digest}
  "collecting garbage": 清理不再使用的数据
  "it ended with {ended}; its log is in Harbor": 结果是 {ended}；日志在 Harbor 中
  "it has not finished after 12 hours": 12 小时后仍未结束
  "looking at garbage collection": 查询垃圾回收的状态
  "asking whether it is a Harbor": 确认是否为 Harbor
  "its answer is not understood: {error}": 无法识别它的响应：{error}
  "changing the administrator's password": 修改管理员密码
  "logging in as administrator": 以管理员登录
  "changing project {name}": 修改项目 {name}
  "looking at project {name}": 查询项目 {name}
  "looking for project {name}": 查找项目 {name}
  "making project {name}": 创建项目 {name}
  "setting the quota of project {name}": 设置项目 {name} 的配额
  "setting which tags project {name} keeps": 设置项目 {name} 保留的 tag
  "the project has no quota": 项目没有配额
  "asking for registry {}": 查询镜像仓库 {}
  "changing registry {}": 修改镜像仓库 {}
  "it is not there after it was made": 创建后找不到它
  "looking at replication {}": 查询镜像同步 {}
  "looking for {name}": 查找 {name}
  "looking for {what}": 查找 {what}
  "making registry {}": 创建镜像仓库 {}
  "making replication {name}": 创建镜像同步 {name}
  "registry {}": 镜像仓库 {}
  "replication {name}": 镜像同步 {name}
  "starting replication {name}": 启动镜像同步 {name}
  "its answer names no account": 它的响应中没有账号
  "{what} account {}": "{what}账号 {}"
  "its list has more than {MOST_PAGES} pages": 它的列表超过 {MOST_PAGES} 页
  "its list is invalid JSON: {}": 它的列表不是 JSON：{}
  "its list is too long for a page": 它的列表一页过长
  "its next page has no address": 它的列表没有下一页的地址
  "its next page is on another host": 它的列表下一页在另一台主机上
  "listing repositories": 列出仓库
  "listing tags": 列出 tag
  "asking how to log in": 查询登录方式
  "asking {} for a token for {}": 向 {} 申请 {} 的 token
  "it requires an unsupported authentication scheme (Basic and Bearer are supported)": 它要求的登录方式不受支持（只支持 Basic 和 Bearer）
  "its token is too large": 它的 token 过长
  "its token server sent no token": 它的 token 服务器没有返回 token
  "entry {position} has the digest \"{digest}\"; only sha256 is supported": 条目 {position} 的摘要是 "{digest}"；只支持 sha256
  "entry {position} has the media type \"{media_type}\", which can be none": 条目 {position} 的 media type "{media_type}" 无效
  "entry {position} has the size {size}": 条目 {position} 的大小是 {size}
  "entry {position} is for the platform \"{platform}\", which can be none": 条目 {position} 的平台 "{platform}" 无效
  "it has {count} entries; at most {MOST_ENTRIES} are read": 它有 {count} 个条目；最多读取 {MOST_ENTRIES} 个
  "it is larger than {LARGEST_DOCUMENT} bytes": 它大于 {LARGEST_DOCUMENT} 字节
  "it is not a manifest of a known shape: {0}": 不是已知格式的 manifest：{0}
  "its announced type is \"{announced}\", but its own type is \"{own}\"": 它声明的类型是 "{announced}"，但自身的类型是 "{own}"
  "it declares more than {} GiB of blobs": 它声明的 blob 超过 {} GiB
  "its indexes name indexes, more than {depth} deep": 它的 index 嵌套超过 {depth} 层
  "its media type \"{media_type}\" is not supported": 不支持它的 media type "{media_type}"
  "its schema version is {version}; only 2 is supported. Such images are older than 2017: build or pull the image again": 它的 schema version 是 {version}；只支持 2。这种镜像早于 2017 年：请重新构建或拉取
  "the index says that {digest} has {told} bytes, and it has {found}": index 中 {digest} 的大小是 {told} 字节，实际是 {found}
  "its bytes have another digest": 它的内容与摘要不符
  "it sent a web page, perhaps from a login page or a proxy": 返回的是网页，可能来自登录页面或代理
  "looking for manifest {target}": 查找 manifest {target}
  "reading manifest {target}": 读取 manifest {target}
  "Registry {} rejects an index with missing platforms. Its images get only the platforms in the bundle, so their digests differ from the source. Nodes pull them as usual.": 镜像仓库 {} 不接受缺少平台的 index。它的镜像只包含制品包里的平台，因此摘要与来源不同，不影响节点拉取。
  "writing manifest {target}": 写入 manifest {target}
  "removing manifest {digest}": 删除 manifest {digest}
  "certificate and key cannot be used together: {reason}": 证书与密钥不能一起使用：{reason}
  "the certificate cannot be used: {0}": 无法使用证书：{0}
  "the key file contains no private key: a PEM block \"BEGIN PRIVATE KEY\" is needed": 密钥文件中没有私钥：需要 PEM 块 "BEGIN PRIVATE KEY"
  "TLS cannot be set up: {reason}": 无法初始化 TLS：{reason}
  "certificate {position} of the CA file is damaged: {reason}": CA 文件中的第 {position} 个证书已损坏：{reason}
  "the CA certificate is not readable PEM: {reason}": CA 证书不是有效的 PEM：{reason}
  "the CA file contains no certificate: a PEM block \"BEGIN CERTIFICATE\" is needed": CA 文件中没有证书：需要 PEM 块 "BEGIN CERTIFICATE"
  "the client certificate and its key cannot be used: {reason}": 无法使用客户端证书及其密钥：{reason}
  "invalid HTTP: {}": 不是 HTTP：{}
  "it redirects from HTTPS to plain HTTP": 它从 HTTPS 跳转到 HTTP
  "it redirects to a URL that is not HTTP": 它跳转到了非 HTTP 的地址
  "it was given up": 已放弃发送
  "its token server redirects to another one, which must not get the credentials": 它的 token 服务器跳转到另一台服务器，不能向其发送登录信息
  "it redirected more than {MOST_REDIRECTS} times": 它的跳转超过 {MOST_REDIRECTS} 次
  "its Location is not an address": 它的 Location 不是地址
  "its Location is not text": 它的 Location 不是文本
  "no address can be made for \"{path}\": {error}": 无法为 "{path}" 生成地址：{error}
  "write a host name, with its port if it is not the default one": 请写主机名；端口不是默认值时，一并写上端口
  "{} through the proxy {proxy}": "{}（经代理 {proxy}）"
  "it is longer than its declared size": 长度超过了它声明的大小
  "it started an upload but sent no address for it": 它开始了上传，但没有返回上传地址
  "mounting blob {digest}": 挂载 blob {digest}
  "the registry has forgotten the upload": 镜像仓库丢失了这次上传
  "uploading blob {digest}": 上传 blob {digest}
  "registry {} refuses requests of this size ({}): a proxy in front of it limits them (nginx: client_max_body_size 0)": 镜像仓库 {} 拒绝这么大的请求（{}）：它前面的代理限制了大小（nginx：client_max_body_size 0）
  # fetch
  "registry {host} sent wrong data for {expected} of {repository}: its digest is {actual}": 镜像仓库 {host} 返回的 {repository} 的 {expected} 有误：它的摘要是 {actual}
  "Another export uses the cache {}; waiting for it to finish.": 另一个导出正在使用缓存 {}；等待它结束。
  "cannot be created": 无法创建
  "cannot be locked": 无法锁定
  "cannot be opened": 无法打开
  "cannot be put in place": 无法移动到目标位置
  "cannot be read": 无法读取
  "cannot be removed": 无法删除
  "cannot be written": 无法写入
  "{address} (through the proxy {proxy})": "{address}（经代理 {proxy}）"
  ": it is an HTML page": ：它是 HTML 页面
  "a task of the download ended early": 下载任务提前结束
  "an inventory cannot be kept or read back": 无法保存或读取内容清单
  "the HTTP client cannot be set up": 无法初始化 HTTP 客户端
  "the download of {url} broke off after {}": "{url} 的下载在 {} 后中断"
  "{path} is damaged": "{path} 已损坏"
  "{scheme}://{}{proxy} cannot be reached: {why}": 无法连接 {scheme}://{}{proxy}：{why}
  "{url} answered {status}": "{url} 返回 {status}"
  "{url} cannot be reached": 无法连接 {url}
  "{url} ended after {actual} bytes where {expected} were announced": "{url} 只返回了 {actual} 字节，而预告的是 {expected}"
  "{url} has the digest {actual}, not {expected}{}": "{url} 的摘要是 {actual}，而不是 {expected}{}"
  "{url} is a checksum file without an entry for {file}": 校验和文件 {url} 中没有 {file}
  "{url} is an HTML page, not the file: it may be an error page or a login page": "{url} 返回的是 HTML 页面，不是文件：可能是错误页面或登录页面"
  "{url} is longer than the {} that it may have": "{url} 超过了上限 {}"
  "{url} is not an address that can be fetched": "{url} 不是可以下载的地址"
  "{url} is not text": "{url} 不是文本"
  "{url} is sent too slowly: {slow}": "{url} 传输太慢：{slow}"
  "{} cannot be read into the cache": 无法把 {} 读入缓存
  "\"{rule}\" is not a mirror rule: {reason}. Write HOST=URL, or *=URL for every host": "\"{rule}\" 不是有效的镜像站规则：{reason}。请写成 HOST=URL，或用 *=URL 表示所有主机"
  "after the \"=\" write a URL": "\"=\" 之后应为 URL"
  "before the \"=\" write a host name, with its port if it is not 443, or *": "\"=\" 之前应为主机名（端口不是 443 时带上端口）或 *"
  "it has no \"=\"": 缺少 "="
  "the URL begins with http:// or https:// and a host": URL 应以 http:// 或 https:// 加主机名开头
  "the URL is only a host and a path; credentials belong into the manifest or ~/.docker/config.json": URL 只能包含主机和路径；账号请写在清单或 ~/.docker/config.json 中
  "the same host has another mirror already": 同一主机已有另一个镜像站
  "cannot be compressed": 无法压缩
  "cannot be emptied": 无法清空
  "cannot be shortened": 无法截短
  "cannot be synced to disk": 无法同步到磁盘
  "An interrupted export left an incomplete bundle; its content is used again.": 上次中断的导出留下了不完整的制品包；会继续使用其中的内容。
  "cannot be replaced": 无法替换
  "cannot be parsed": 无法拆解
  # bundle
  "chart {name} {version}": chart {name} {version}
  "component {name} {version} {arch}": 组件 {name} {version} {arch}
  "image {reference}": 镜像 {reference}
  "packages of {system} {arch}": "{system} {arch} 的软件包"
  "the end of the archive": 归档末尾
  "a chart must be under charts/": chart 位于 charts/ 之下
  "a component must be under files/": 组件位于 files/ 之下
  "artifacts of an image": 镜像的附属内容
  "images of a release": 版本的镜像
  "it has ..": 包含 ..
  "it has an empty part": 有空的部分
  "it has control characters or backslashes": 包含控制字符或反斜杠
  "it is absolute": 是绝对路径
  "it is empty": 为空
  "it is too long for a tar header": 对 tar 头来说太长
  "packages must be under packages/": 软件包位于 packages/ 之下
  "platforms of an image": 镜像的平台
  "releases of Kubernetes": Kubernetes 版本
  "the layout itself uses this name": 这个名称由制品包格式自己使用
  "it ends {} bytes early": 它少了 {} 字节
  "it has more than {} bytes": 它超过 {} 字节
  "its content has blake3 {found} where the inventory says {}": 它的 blake3 是 {found}，而内容清单中是 {}
  "{} is not what it was: {what}": "{} 的内容已改变：{what}"
  "it is out of reach: an entry before it is damaged": 无法读取：它前面的条目已损坏
  "its content has blake3 {found} where the inventory says {expected}": 它的 blake3 是 {found}，而内容清单中是 {expected}
  "its content has sha256 {found} where the inventory says {expected}": 它的 sha256 是 {found}，而内容清单中是 {expected}
  "its place holds {found}": 它的位置上是{found}
  "its tar header has another owner, mode or time than kk writes": 它的 tar 头中，所有者、权限或时间与 kk 写入的不同
  "reading at byte {offset} failed: {source}": 在第 {offset} 字节处读取失败：{source}
  "the file ends at byte {offset}, in the middle of it": 文件在第 {offset} 字节处结束，它不完整
  "the padding after its content is not zeros": 它后面的填充不全是零
  "the {what} at byte {offset} is damaged": 第 {offset} 字节处的{what}已损坏
  "{count} bytes follow the end of the archive": 归档末尾之后还有 {count} 字节
  "{path} is too long for a tar header": "{path} 对 tar 头来说太长"
  "Decompress it with gzip -d, and name the result with -a.": 请用 gzip -d 解压，再用 -a 指定解压后的文件。
  "Decompress it with zstd -d, and name the result with -a.": 请用 zstd -d 解压，再用 -a 指定解压后的文件。
  "Decompress it with {program} -d, and name the result with -a.": 请用 {program} -d 解压，再用 -a 指定解压后的文件。
  "Download the file again; log in at the portal first.": 请重新下载文件；先在下载页面登录。
  "Make a bundle from its manifest with kk artifact export -m FILE.": 请用它的清单重新制作制品包：kk artifact export -m FILE。
  "Name the images in a manifest, and export that: kk artifact export -m FILE": 请把这些镜像写入清单再导出：kk artifact export -m FILE
  "Use the original file from kk artifact export.": 请使用 kk artifact export 生成的原始文件。
  "contains images from docker save, and is not a bundle": 包含 docker save 导出的镜像，不是制品包
  "contains the files of a bundle, packed again by another program": 包含制品包的文件，但被其他程序重新打包过
  "is a bundle that another program compressed again, which moved its entries": 是被其他程序重新压缩过的制品包，条目的位置已改变
  "is a web page: a login page or an error was saved in place of the file": 是网页：保存的是登录页面或错误页面，而不是文件
  "is an artifact of KubeKey, which kk cannot read": 是 KubeKey 的制品，kk 无法读取
  "was compressed by another program, in a format that kk cannot read": 被其他程序压缩过，kk 无法读取这种格式
  "start of the file": 文件开头
  "a device": 设备文件
  "a directory": 目录
  "a file": 文件
  "a hard link": 硬链接
  "a header with a wrong checksum": 校验和错误的条目头
  "a long name": 长文件名
  "a pipe": 管道
  "a symbolic link": 符号链接
  "an entry of unknown type": 未知类型的条目
  "an extended header": 扩展头
  "the path {path} is too long for a tar header": 路径 {path} 对 tar 头来说太长
  "{kind} named {path:?} of unreadable size": 名为 {path}、大小无法识别的{kind}
  "{kind} named {path:?} of {size} bytes": 名为 {path}、大小 {size} 字节的{kind}
  "Kubernetes {version:?} needs {image:?}, which is not an image by name and tag": Kubernetes {version} 需要 {image}，但没有以这个名称和 tag 列出的镜像
  "entries are marked absent, but no base is named": 有条目标记为省略，但没有指定 base
  "format {found} is unknown to this kk, which reads format {FORMAT}": 当前 kk 不支持格式 {found}，只支持格式 {FORMAT}
  "image {image:?} needs {digest}, which is not among the blobs": 镜像 {image} 需要 {digest}，但 blob 中没有
  "image {image:?} is {digest}, and not {named} as its name says": 镜像 {image} 的摘要是 {digest}，而不是名称中的 {named}
  "it lists {count} entries; at most {MAX_ENTRIES} are allowed": 它列出了 {count} 个条目；最多允许 {MAX_ENTRIES} 个
  "the list of {list} is not sorted, or repeats an item, at {item:?}": "{list}的列表没有排序，或在 {item} 处重复"
  "the path {path:?} is a file and also a directory of other files": 路径 {path} 既是文件，又是其他文件所在的目录
  "the path {path:?} is listed twice": 路径 {path} 重复列出
  "the path {path:?} is not allowed: {reason}": 不允许使用路径 {path}：{reason}
  "the {what} {name:?} is not allowed: {reason}": 不允许使用{what} {name}：{reason}
  "{path:?}: its blake3 digest is not 64 lower-case hex digits": "{path}: 它的 blake3 摘要不是 64 位小写十六进制数"
  "{path:?}: {size} bytes are more than any entry may have": "{path}: {size} 字节超过了条目的上限"
  "charts have versions such as 1.2.3": chart 版本的写法如 1.2.3
  "it is longer than {LONGEST} bytes": 超过 {LONGEST} 字节
  "it must consist of letters, digits, \"-\", \"_\" and \".\", at most 63 of them, a letter or digit first and last": 只能使用字母、数字、"-"、"_" 和 "."，最多 63 个字符，首尾必须是字母或数字
  "it must consist of printable ASCII characters": 只能使用可见的 ASCII 字符
  "it must look like amd64 or arm/v7": 写法必须如 amd64 或 arm/v7
  "it must look like linux/amd64": 写法必须如 linux/amd64
  "media type": media type
  "operating system": 操作系统
  "release of Kubernetes": Kubernetes 版本
  "version of a chart": chart 版本
  "version of a component": 组件版本
  "version of an operating system": 操作系统版本
  "parts of {} are too small: their headers alone have {}": "{} 的分卷太小：仅分卷头就有 {}"
  "parts of {} would be {count}; at most {MAX_PARTS} are allowed": "{} 会有 {count} 个分卷；最多允许 {MAX_PARTS} 个"
  "the file has {size} bytes and should have {}": 文件有 {size} 字节，应为 {} 字节
  "there is no bundle and no part of one in {}": "{} 中没有制品包或分卷"
  "{} cannot be read: {source}": 无法读取 {}：{source}
  "{} cannot be used: {source}": 无法使用 {}：{source}
  "{} contains several bundles: {}. Name a file of one of them": "{} 中有多个制品包：{}。请指定其中一个的文件"
  "{} has more than {MAX_ENTRIES} entries; name the parts themselves": "{} 中的条目超过 {MAX_ENTRIES} 个；请直接指定分卷"
  "it has format {found} of parts, and this kk reads format {FORMAT}: use the kk that came with the bundle": 分卷格式是 {found}，当前 kk 支持格式 {FORMAT}：请使用制品包附带的 kk
  "it is not a part of a bundle": 不是制品包的分卷
  "its header contradicts itself: {what}": 它的分卷头自相矛盾：{what}
  "its header is damaged": 它的分卷头已损坏
  "its numbers contradict each other": 其中的数字互相矛盾
  "no such cut": 没有这种拆分方式
  "no such name": 没有这个名称
  "no such number of a part": 没有这个分卷编号
  "no such spelling": 没有这种格式
  "not written": 没有写入
  "the parts do not make the bundle that their headers name: {0}": 这些分卷合并后不是分卷头中的制品包：{0}
  "{} cannot be written: {source}": 无法写入 {}：{source}
  "part {index} of {count} ({path}): {error}": 第 {index}/{count} 卷（{path}）：{error}
  "the file became shorter": 文件变短了
  "the bundle cannot be read at byte {offset}: {source}": 无法在第 {offset} 字节处读取制品包：{source}
  "the hashing thread ended": 校验线程已结束
  "the hashing thread failed": 校验线程失败
  "a compressed frame is not what it was": 压缩数据块的内容已改变
  "bundle.json of the bundle {} cannot be read: {source}. If a newer kk wrote it, use the kk that came with the bundle": 无法识别制品包 {} 的 bundle.json：{source}。如果它由更新的 kk 写入，请使用制品包附带的 kk
  "bundle.json of the bundle {} is not written as kk writes it": 制品包 {} 的 bundle.json 不是 kk 写入的格式
  "bundle.json of the bundle {} is refused: {source}": 不接受制品包 {} 的 bundle.json：{source}
  "the bundle {}": 制品包 {}
  "the bundle {} cannot be read: {source}": 无法读取制品包 {}：{source}
  "the bundle {} changed since it was verified: {object}": 制品包 {} 在校验之后发生了变化：{object}
  "the bundle {} has format {found}, this kk reads format {FORMAT}: use the kk that came with the bundle": 制品包 {} 的格式是 {found}，当前 kk 支持格式 {FORMAT}：请使用制品包附带的 kk
  "the bundle {} does not contain {entry}": 制品包 {} 中没有 {entry}
  "the bundle {} is damaged: {entry} does not have the checksum in bundle.sha256. Copy it again": 制品包 {} 已损坏：{entry} 与 bundle.sha256 中的校验和不符。请重新复制
  "the bundle {} is damaged: {object}. Copy it again": 制品包 {} 已损坏：{object}。请重新复制
  "the bundle {} is refused: {source}": 不接受制品包 {}：{source}
  "the parts of {} do not contain the bundle that their headers describe; export and split it again": "{} 的分卷与分卷头描述的不是同一个制品包；请重新导出并拆分"
  "{entry} is not in the delta bundle {} itself, and no other bundle or store that was named has it": 增量包 {} 中没有 {entry}，指定的其他制品包和制品库中也没有
  "{entry} of the bundle {} claims {size} bytes; at most {most} are allowed": 制品包 {} 的 {entry} 声明大小为 {size} 字节；最多允许 {most}
  "{entry}, which the delta bundle {} leaves out, cannot be read from {holder}: {source}": 增量包 {} 省略了 {entry}，但无法从 {holder} 读取：{source}
  "{} is not a bundle of kk: its first entry should be bundle.json, but there is {found}": "{} 不是 kk 的制品包：第一个条目应为 bundle.json，实际是{found}"
  "{} is not a tar, a tar.gz or a tar.zst, and so not a bundle of kk": "{} 不是 tar、tar.gz 或 tar.zst，因此不是 kk 的制品包"
  "the bundle {} cannot be written: {source}": 无法写入制品包 {}：{source}
  "the bundle {} changed while it was copied": 制品包 {} 在复制期间发生了变化
  "the signature has {size} bytes; at most {MAX_SIGNATURE} are allowed": 签名有 {size} 字节；最多允许 {MAX_SIGNATURE}
  "the signed copy cannot be read back: {0}": 无法重新读取签名后的副本：{0}
  "{} has no known format: end its name with .tar, .tar.gz, .tgz or .tar.zst": 无法识别 {} 的格式：文件名应以 .tar、.tar.gz、.tgz 或 .tar.zst 结尾
  "it does not have the digest in its name": 它的内容与名称中的摘要不符
  "the inventory {} in the store is damaged: {reason}": 制品库中的内容清单 {} 已损坏：{reason}
  "the store at {} cannot be used: {source}": 无法使用制品库 {}：{source}
  "the store {}": 制品库 {}
  "{entry} does not have the content that the inventory says: {source}": "{entry} 的内容与内容清单不符：{source}"
  "{} is not a kk store: it has no oci-layout": "{} 不是 kk 的制品库：没有 oci-layout"
  "it has {} and {} bytes": 它有 {} 和 {} 字节
  "it is longer than that": 长度超过了它
  "A part is damaged; kk reads its other copy instead.": 有一个分卷已损坏；kk 改为读取它的另一份副本。
  "frame header": 数据帧头
  "{behind} entries behind it, which cannot be found for that": 它后面的 {behind} 个条目，因此无法定位
  "a compressing thread failed": 压缩线程失败
  "the bundle was not begun: {source}": 没有开始写入制品包：{source}
  "the bundle's inventory cannot be written: {source}": 无法写入制品包的内容清单：{source}
  "the writing thread failed": 写入线程失败
  "writing ended early": 写入提前结束
  "{entry} cannot be put into the bundle: {source}": 无法把 {entry} 放入制品包：{source}
  "{entry} has blake3 {found} where the inventory says {expected}; its source changed since it was measured": "{entry} 的 blake3 是 {found}，而内容清单中是 {expected}；来源在测量之后发生了变化"
  "{entry} has {found} bytes where the inventory says {expected}; its source changed since it was measured": "{entry} 有 {found} 字节，而内容清单中是 {expected}；来源在测量之后发生了变化"
  # trust
  "it is signed by {signer}, a key that was revoked": 它由 {signer} 签名，而这个密钥已被吊销
  "it is signed by {signer}, which is not a trusted key and is not endorsed by one": 它由 {signer} 签名，但这不是可信密钥，也没有可信密钥为它背书
  "it is signed by {signer}, whose endorsement by the trusted key {by} is forged: {source}": 它由 {signer} 签名，但可信密钥 {by} 为它所做的背书是伪造的：{source}
  "the signature is refused: {0}": 不接受签名：{0}
  "the key of an endorsement is not written as kk writes it": 背书中的密钥不是 kk 写入的格式
  "the key of an endorsement is refused: {0}": 不接受背书中的密钥：{0}
  "the signature of an endorsement is refused: {0}": 不接受背书的签名：{0}
  "it names no key": 其中没有密钥
  "line {line}: kk does not support the option {option:?}, and does not trust a key with unknown limits": 第 {line} 行：kk 不支持选项 {option}，因此不信任限制条件未知的密钥
  "it is a key of type {found}; only ssh-ed25519 is accepted": 密钥类型是 {found}；只接受 ssh-ed25519
  "it is a private key; use the line in the file that ends with .pub": 这是私钥；请使用 .pub 文件中的那一行
  "it is not a public key: expected ssh-ed25519, the key in base64, and a name for it": 不是公钥：应为 ssh-ed25519、base64 编码的公钥和它的名称
  "it is a receipt of version {found}; this kk reads up to version {VERSION}": 回执的版本是 {found}；当前 kk 最高支持版本 {VERSION}
  "it is not a receipt": 不是回执
  "has no checksum": 没有校验字符
  "has {count} characters, where {full} are expected": 有 {count} 个字符，应为 {full} 个
  "contains {letter:?}, which is not valid in a receipt": 中有 {letter}，回执不使用这个字符
  "is in the place of another line": 应该是另一行
  "is mistyped in several places": 有多处输入错误
  "is mistyped, most likely in group {}": 有输入错误，很可能在第 {} 组
  "is mistyped, most likely in its last group": 有输入错误，很可能在最后一组
  "is not the end of a receipt": 不是回执的末行
  "is there twice, and differs": 重复出现，且内容不同
  "it does not match: it was made for other content, or not with the key {signer}": 签名不匹配：它属于其他内容，或不是由密钥 {signer} 生成的
  "it is made for {found:?}, not for {}": 它的用途是 {found}，而不是 {}
  "it is made with a key of type {found}; only ssh-ed25519 is accepted": 签名使用的密钥类型是 {found}；只接受 ssh-ed25519
  "it is not a signature as ssh-keygen writes it": 不是 ssh-keygen 生成的签名
  "it signs a digest by {found}; only sha512 is accepted": 它签名的摘要类型是 {found}；只接受 sha512
  "it carries more than {MOST_ENDORSEMENTS} endorsements": 其中的背书超过 {MOST_ENDORSEMENTS} 个
  "it is not a signature followed by endorsements": 开头不是签名，或后面不是背书
  "it is not a text": 不是文本
  "it is a key of type {found}; only ssh-ed25519 signs bundles": 密钥类型是 {found}；只有 ssh-ed25519 可以给制品包签名
  "it is a public key; use the file without .pub": 这是公钥；请使用不带 .pub 的文件
  "it is encrypted, but there is no passphrase": 已加密，但没有提供口令
  "it is not a private key as ssh-keygen writes it": 不是 ssh-keygen 生成的私钥
  "the key cannot be written or used to sign": 无法写入密钥，或无法用它签名
  "the passphrase does not open it": 口令不正确
  # chart
  "it depends on {}, which is missing from its charts/ directory": 它依赖 {}，但 charts/ 目录中没有
  "it has more than {MOST_ENTRIES} entries": 其中的条目超过 {MOST_ENTRIES} 个
  "it has no {file}": 其中没有 {file}
  "it is not a gzipped tar": 不是 gzip 压缩的 tar
  "it unpacks to more than {} MiB": 解压后超过 {} MiB
  "its entry {path:?} points outside the chart": 其中的条目 {path} 指向 chart 之外
  "its {file} cannot be read: {reason}": 无法识别其中的 {file}：{reason}
  "its {file} is longer than {} MiB": 其中的 {file} 大于 {} MiB
  "too large": 太大
  "it cannot be started": 无法启动
  "its thread ended early": 它的线程提前结束
  "the kernel cannot restrict a program's access to files": 内核无法限制程序访问文件
  "the kernel cannot restrict a program's access to the network": 内核无法限制程序访问网络
  "cannot switch to the user nobody": 当前程序无法切换为 nobody 用户
  "the chart is larger than {} MiB": chart 大于 {} MiB
  "{} is neither a file nor a directory; a chart can contain only these": "{} 既不是文件也不是目录；chart 中只能有文件和目录"
  "{} is nested too deeply": "{} 嵌套过深"
  "helm cannot be run": 无法运行 helm
  "helm cannot be unpacked": 无法解压 helm
  "helm cannot render it: {complaint}": helm 无法渲染：{complaint!}
  "helm has not rendered it in {} s": helm 在 {} 秒内没有完成渲染
  "helm is not run, since it cannot be confined": 没有运行 helm，因为无法限制它的权限
  "it renders to more than {} MiB": 渲染后超过 {} MiB
  "the archive does not contain helm": 归档中没有 helm
  "; it has {}": ；现有 {}
  "it has no chart {name}": 其中没有 chart {name}
  "it has no entries": 其中没有条目
  "it has no version {version} of {name}{}": 其中没有 {name} 的版本 {version}{}
  "its index.yaml cannot be read: {reason}": 无法识别它的 index.yaml：{reason}
  "its index.yaml has the invalid URL {url:?} for {name} {version}": 它的 index.yaml 中 {name} {version} 的地址 {url} 不是文件地址
  "{} does not allow running binaries; set TMPDIR to another directory": "{} 不允许运行程序；请把 TMPDIR 设为其他目录"
  "{} downloads something when it starts, and fails inside the air gap: {what}.": "{} 启动时要下载内容，在离线环境里会失败：{what}。"
  "{} has the key {key} twice: the last value is used.": "{} 中的键 {key} 出现了两次：使用最后一个值。"
  # disk
  "a catalog": 组件目录
  "a chart": chart
  "a cluster file": 集群配置文件
  "a configuration of Docker": Docker 配置
  "a file beside a script": 脚本使用的文件
  "a file of Kubernetes objects": Kubernetes 对象文件
  "a file of certificates": 证书文件
  "a file of kk's own": kk 自己的文件
  "a file of public keys": 公钥文件
  "a file of values": values 文件
  "a journal": 执行记录
  "a known-hosts file": known_hosts 文件
  "a kubeconfig": kubeconfig
  "a lock": 锁文件
  "a manifest": 清单
  "a passphrase": 口令
  "a password": 密码
  "a private key": 私钥
  "a receipt": 回执
  "an SBOM": 软件物料清单
  "an advisory": 安全公告
  "a saved plan": 已保存的计划
  "a template": 模板
  "an SSH configuration": SSH 配置
  "an inventory": 内容清单
  "the list of a layer's packages": 镜像层的软件包列表
  "a FIFO": FIFO
  "a plain file": 普通文件
  "a socket": socket
  "belongs to the user with the number {0}": 属于编号为 {0} 的用户
  "can be written by every user": 任何用户都可以写入
  "has {0} names (hard links)": 有 {0} 个硬链接
  "is {0} and not a directory": 是{0}，不是目录
  "is {0} and not a plain file": 是{0}，不是普通文件
  "{} {trouble}; kk does not write to it: remove it, or choose another path": "{} {trouble}；kk 不会写入它：请删除它，或指定其他位置"
  "{path} contains {}, but others may read it (mode {mode:04o}): run chmod 600 on it": "{path} 包含{}，但其他用户可以读取（权限 {mode}）：请对它执行 chmod 600"
  "{} cannot be read: {}": 无法读取 {}：{}
  "{} cannot be written: in the directory {} nothing can be: {}": 无法写入 {}：目录 {} 中不能写入文件：{}
  "{} cannot be written: there is no directory {}": 无法写入 {}：没有目录 {}
  "{} is a chain of links without a file": "{} 是一串没有指向文件的链接"
  "{} is {}, but kk writes only plain files": "{} 是{}，而 kk 只写入普通文件"
  "it did not finish within {} seconds": 它在 {} 秒内没有读完
  "it goes on after {}, and {} ends there": 它超过了 {}，而{}到此应该结束
  "it has {}, and {} has at most {}": 它有 {}，而{}最多 {}
  "it is {0} and not a plain file": 它是{0}，不是普通文件
  "it is not UTF-8 text: save it as UTF-8": 不是 UTF-8 文本：请另存为 UTF-8
  "it is saved as {charset}, not as UTF-8: save it as UTF-8, or convert it with iconv -f {charset} -t UTF-8": 它的编码是 {charset}，不是 UTF-8：请另存为 UTF-8，或者用 iconv -f {charset} -t UTF-8 转换
  # oci
  "\"{text}\" is not a platform: write amd64, arm64, arm/v7 or linux/amd64": "\"{text}\" 不是有效的平台：请填写 amd64、arm64、arm/v7 或 linux/amd64"
  "\"{address}\" is not an IPv6 address": "\"{address}\" 不是 IPv6 地址"
  "\"{component}\" begins or ends with a separator": "\"{component}\" 以分隔符开头或结尾"
  "\"{component}\" has the separators \"{separator}\" in a row": "\"{component}\" 中有连续的分隔符 \"{separator}\""
  "\"{name}\" is not a host name": "\"{name}\" 不是主机名"
  "\"{text}\" is not an image reference: {reason}": "\"{text}\" 不是镜像地址：{reason}"
  "64 hex digits are an image ID, and no registry can be asked for one": 64 位十六进制数是镜像 ID，无法用它向镜像仓库查询
  "a digest must follow the \"@\": sha256: and 64 lower-case hex digits": "\"@\" 后面必须是摘要：sha256: 加 64 位小写十六进制数"
  "it begins with a scheme; write only host/name:tag": 以协议开头；只需写“主机/名称:tag”
  "it has credentials before the registry; write only host/name:tag": 镜像仓库前带有账号；只需写“主机/名称:tag”
  "it contains {odd:?}": 包含 {odd}
  "its digest is of the kind \"{algorithm}\"; only sha256 is supported": 摘要的类型是 "{algorithm}"；只支持 sha256
  "its name contains {odd:?}": 名称中包含 {odd}
  "its name has an empty part between slashes": 名称中的两个斜杠之间为空
  "its name has upper-case letters; registries accept lower case only": 名称中有大写字母；镜像仓库只接受小写
  "its name is longer than {LONGEST_NAME} characters": 名称超过 {LONGEST_NAME} 个字符
  "its tag begins with \"{}\"": tag 以 "{}" 开头
  "its tag contains {odd:?}": tag 中包含 {odd}
  "its tag is empty": tag 为空
  "its tag is longer than {LONGEST_TAG} characters": tag 超过 {LONGEST_TAG} 个字符
  "only a port may follow the registry's IPv6 address": 镜像仓库的 IPv6 地址后面只能是端口
  "the registry's IPv6 address has no \"]\"": 镜像仓库的 IPv6 地址缺少 "]"
  "the registry's name \"{host}\" has upper-case letters; write it in lower case": 镜像仓库的名称 "{host}" 中有大写字母；请改为小写
  "the registry's port \"{port}\" is not a number from 1 to 65535": 镜像仓库的端口 "{port}" 不是 1 到 65535 的数字
  # apiserver
  "it is not a PEM key": 不是 PEM 格式的密钥
  "the client for {server} cannot be set up": 无法初始化 {server} 的客户端
  "what {server} gave for {path} is not a list of it": "{server} 返回的 {path} 不是列表"
  "{0} of the kubeconfig cannot be used: {1}": 无法使用 kubeconfig 中的 {0}：{1}
  "{server} answered {status} when it was asked for {path}{}": 请求 {path} 时，{server} 返回 {status}{!}
  "{server} answers too slowly: {slow}": "{server} 响应太慢：{slow}"
  "{server} cannot be reached": 无法连接 {server}
  "{server} gave more than {MOST_PAGES} pages of {path}": "{server} 返回的 {path} 超过 {MOST_PAGES} 页"
  "{server} gave more than {} MiB for one page of {path}": "{server} 返回的 {path} 一页超过 {} MiB"
  "it has neither a client certificate nor a token": 其中没有客户端证书，也没有 token
  "it is not a kubeconfig (line {line})": 不是 kubeconfig（第 {line} 行）
  "it names no {what}{}": 其中没有 {what}{}
  "it sets insecure-skip-tls-verify; kk checks certificates: set the cluster's certificate-authority": 它设置了 insecure-skip-tls-verify，而 kk 会校验证书：请填写集群的 certificate-authority
  "its credentials come from a program, which kk does not run; use one with a client certificate or a token": 它的凭据来自外部程序，kk 不会执行；请使用带客户端证书或 token 的 kubeconfig
  "its server is not an https:// address; kk uses no other": 它的 server 不是 https:// 地址；kk 只支持 HTTPS
  "its {field} is not base64 text": 它的 {field} 不是 base64 文本
  "{} cannot be read": 无法读取 {}
  # catalog
  "\"{version}\" cannot be a version of {name}": "\"{version}\" 不能作为 {name} 的版本"
  "; did you mean \"{name}\"?": ；是不是想写 "{name}"？
  "no component is called \"{name}\"{}": 没有名为 "{name}" 的组件{}
  "the catalog is not usable: {reason}": 无法使用组件目录：{reason}
  "{name} has no sources": "{name} 没有下载来源"
  "{name} is published for {published}, not for {arch}": "{name} 只发布了 {published}，没有 {arch}"
  # cli
  "the addons that kk is built with cannot be read": 无法读取 kk 内置的 addon
  "{} and {} differ": "{} 与 {} 不同"
  "write amd64=PATH or arm64=PATH": 请写成 amd64=路径 或 arm64=路径
  "{} exists. Replace it?": "{} 已存在。确定覆盖吗？"
  "{} is signed by {}": "{} 由 {} 签名"
  "write numbers of parts as 3 or 1-3, from 1 to 999": 请用 3 或 1-3 的形式填写分卷编号，范围是 1 到 999
  "downloads stay in the cache; see kk cache": 下载内容保留在缓存中；见 kk cache
  "etcd is upgraded with the cluster": etcd 与集群一起升级
  "everything comes from the bundle": 所有内容都来自制品包
  "kk downloads by itself. Name mirrors with --mirror and a proxy with HTTPS_PROXY": kk 自己下载。请用 --mirror 指定镜像站，用 HTTPS_PROXY 指定代理
  "set kubesphere: {{enabled: true}} in the cluster file, and name the addon kubesphere in the manifest": "请在集群配置文件中设置 kubesphere: {{enabled: true}}，并在清单中写上 addon kubesphere"
  "kk has no command {command}: {answer}": kk 没有命令 {command}：{answer}
  "kk has no flag {flag}: {instead}": kk 没有参数 {flag}：{instead}
  "kk keeps the state of a cluster beside the cluster file": kk 把集群的状态保存在集群配置文件旁边
  "kk checks the state of the hosts": kk 会查看主机上实际有什么
  "kk pushes straight from the bundle": kk 直接从制品包推送
  "kk pushes straight from the bundle. Name it with -a": kk 直接从制品包推送。请用 -a 指定制品包
  "kk support-bundle packs logs, states and configurations, without secrets": kk support-bundle 会打包日志、状态和配置，不含敏感信息
  "kk takes images from registries. Push local images to one first": kk 从镜像仓库获取镜像。本地镜像请先推送到镜像仓库
  "name the addon local-path in the manifest and in spec.addons of the cluster file": 请在清单和集群配置文件的 spec.addons 中加入 addon local-path
  "name the checks to skip with --ignore": 请用 --ignore 指定要跳过的检查
  "nodes pull only the images that they need and lack": 节点只拉取需要且缺少的镜像
  "only root can read keys and kubeconfigs that kk writes": kk 写入的密钥和 kubeconfig 只有 root 能读取
  "remove spec.addons from the cluster file, and install the addons later with kk addon apply": 请从集群配置文件中删除 spec.addons，以后再用 kk addon apply 安装
  "run kk create cluster again: it continues where it stopped": 请重新执行 kk create cluster：会从中断处继续
  "run kk upgrade again: it continues where it stopped": 请重新执行 kk upgrade：会从中断处继续
  "the hosts of spec.roleGroups.etcd are the etcd members, and existing members stay unchanged": spec.roleGroups.etcd 中的主机就是 etcd 成员，现有成员不变
  "the next export continues an interrupted one": 下次导出会继续中断的导出
  "write it into the cluster file: spec.kubernetes.containerManager": 请写入集群配置文件：spec.kubernetes.containerManager
  "write the version into the cluster file: spec.kubernetes.version": 请把版本写入集群配置文件：spec.kubernetes.version
  "{flag} of KubeKey is not needed: {why}.": 不需要 KubeKey 的参数 {flag}：{why}。
  "a manual page cannot be made": 无法生成手册页
  "cannot make the directory": 无法创建目录
  "cannot write": 无法写入
  "choose a directory that you can write to, or use sudo": 请指定你自己的目录，或使用 sudo
  "--debug and --log-level need a file in this directory, and it cannot be written": "--debug 和 --log-level 需要在当前目录写入文件，但无法写入"
  "What was done in detail is in {}.": 详细的操作记录在 {} 中。
  "cannot start worker threads": 无法启动工作线程
  "No executable named kk-* was found in PATH.": PATH 的目录中没有名为 kk-* 的程序。
  "{} is never run: {hidden_by} has the same name.": "{} 不会被执行：{hidden_by} 与它同名。"
  "cannot start {}": 无法启动 {}
  "name the cluster file with -f": 请用 -f 指定集群配置文件
  "name one with -o": 请用 -o 指定页面文件
  "there is no page to sign": 没有可以签名的页面
  "Other patch releases of these minors can be installed too.": 这些次版本的其他补丁版本也可以安装。
  "the catalog cannot be read": 无法读取组件目录
  "the version cannot be shown": 无法显示版本
  # digest
  "\"{text}\" is not a digest: expected sha256: and 64 lower-case hex digits": "\"{text}\" 不是摘要：应为 sha256: 加 64 位小写十六进制数"
  # pace
  "{} in {} s, where at least {} must move": "{1} 秒内只传输了 {0}，至少应为 {2}"
  # packages
  "it cannot be read or written": 无法读写
  "it does not begin with a list of packages": 开头不是软件包列表
  "the ISO image is damaged": ISO 镜像已损坏
  "there are packages for apt and for dnf in it": 其中同时有 apt 和 dnf 的软件包
  "there is no package index at its root; run {0} in the directory that it was made from, then make it again": 根目录下没有软件包索引；请在制作它所用的目录中执行 {0}，然后重新制作
  "its indexes are in {0}, as on an installation medium, and not at its root; add these directories as package sources to a machine with that system, and run kk artifact packages build there": 它和安装光盘一样，索引在 {0} 中，而不在根目录下；请在一台装有该系统的机器上把这些目录添加为软件源，并在那里执行 kk artifact packages build
  "there is no package in it: no file whose name ends with .deb or .rpm": 其中没有软件包：没有以 .deb 或 .rpm 结尾的文件
  "{0:?} cannot be the name of a file in it": "{0} 不能作为其中的文件名"
  # peer
  "{from} does not answer: {source}": "{from} 没有响应：{source}"
  "{from} ended early: {source}": "{from} 提前结束：{source}"
  "{from} has {promised} bytes of it, and {wanted} are wanted": "{from} 有 {promised} 字节，而需要 {wanted}"
  "{from} is slower than {} MB/s": "{from} 的速度低于 {} MB/s"
  "{from} sent sha256:{got}": "{from} 发送的是 sha256:{got}"
  "standard input cannot be read: {0}": 无法读取标准输入：{0}
  "the first line of standard input is not a token: 32 hex digits": 标准输入的第一行不是 token：应为 32 位十六进制数
  # preset
  "the addon {name} cannot be read: {reason}": 无法读取 addon {name}：{reason}
  "there is no addon {name:?}; available: {known}": 没有 addon {name}；可选的有 {known}
  # printable
  "{}… ({} characters)": "{}…（共 {} 个字符）"
  # quantity
  "write a number of bytes, or one with K, M or G: 700M, 4G": 请填写字节数，或带 K、M、G 的数字：700M、4G
  "write a number with m, h, d or w: 30d, 12h": 请填写带 m、h、d 或 w 的数字：30d、12h
  # relay
  "the receiver cannot be reached: {0}": 无法连接接收者：{0}
  "the receiver rejected the message: {0}": 接收者拒绝了消息：{0}
  "the template of messages cannot be used: {0}": 无法使用消息模板：{0}
  "there is no receiver {0:?}": 没有接收者 {0}
  "this is not an Alertmanager notification: {0}": 不是 Alertmanager 的通知：{0}
  "it has no alerts": 其中没有告警
  "HTTP status {status}, without a valid answer": HTTP 状态码 {status}，且响应无效
  "the address of {} is not valid": "{} 的地址无效"
  # sbom
  "a header has another checksum": 条目头的校验和不符
  "an extended header is not valid": 扩展头无效
  "an extended header is too large": 扩展头过大
  "it cannot be read: {0}": 无法读取：{0}
  "it ends in the middle of an entry": 它在条目中间结束
  "it is not a tar: {what}": 不是 tar：{what}
  "the size of an entry is not a number": 条目的大小不是数字
  "it is not in this bundle": 不在这个制品包中
  "another version of kk scanned it": 由其他版本的 kk 扫描
  "the image has no package database": 镜像中没有软件包数据库
  "this archive is not unpacked": 此归档不会解包
  "packages for hosts are not read": 不读取供主机安装的软件包
  "zipped eggs are not read": 不支持读取压缩的 egg
  "asar archives are not read": 不支持读取 asar 归档
  "the binary is packed with UPX": 二进制文件经 UPX 加壳
  "the Go build information is missing or older than Go 1.18": Go 构建信息缺失，或早于 Go 1.18
  "the Go build information is invalid or larger than 4 MiB": Go 构建信息无效，或超过 4 MiB
  "the binary was built without Go modules": 二进制文件构建时未使用 Go 模块
  "the archive is larger than 2 GiB": 归档超过 2 GiB
  "archives are nested more than {DEEPEST} levels deep": 归档嵌套超过 {DEEPEST} 层
  "nested archives expand to more than {EXPANSION} times the size of the file": 嵌套的归档解压后超过文件大小的 {EXPANSION} 倍
  "the archive has too many entries, packages or namespaces": 归档中的条目、软件包或命名空间过多
  "unsupported ZIP compression method": 不支持的 ZIP 压缩方法
  "the ZIP directory is truncated": ZIP 目录不完整
  "a database of rpm in Berkeley DB's format, which is not read": Berkeley DB 格式的 rpm 数据库，不支持读取
  "a database of rpm in the format ndb, which is not read": ndb 格式的 rpm 数据库，不支持读取
  "a journal of rpm's database, whose changes are not read": rpm 数据库的日志文件，其中的改动没有读取
  "it decompresses to more than {LARGEST_LAYER} bytes": 解压后超过 {LARGEST_LAYER} 字节
  "it has more than {most} bytes": 它超过 {most} 字节
  "it is a link to another file": 它是指向其他文件的链接
  "it lists more than {HEAVIEST} packages and files": 其中的软件包和文件超过 {HEAVIEST} 个
  "its media type {media_type} is not that of a layer that is read": 不支持它的 media type {media_type}
  "it is not a database of packages: {what}": 不是软件包数据库：{what}
  "it lists more than {MOST_PACKAGES} packages": 其中的软件包超过 {MOST_PACKAGES} 个
  "a row of its table Packages has no header": Packages 表中有一行没有软件包头
  "it has no table Packages": 其中没有 Packages 表
  "a page of its table is of another kind": 表中有一页属于其他类型
  "a page points outside itself": 有一页指向自身之外
  "a row is outside its page": 有一行超出了所在的页
  "a row has too many columns": 有一行的列过多
  "a row is shorter than it says": 有一行比声明的短
  "a row is too large": 有一行过长
  "a value is of a kind that does not exist": 有一个值的类型不存在
  "it is not a file of SQLite": 不是 SQLite 文件
  "its pages have an impossible size": 它的页大小无效
  "the database is corrupt: its pages form a cycle or are outside the file": 它的页形成循环，或位于文件之外

# Whole sentences that the code puts together from pieces, or that the search for messages does not find.
  # monitoring, images of charts, the page of an SBOM
  "write node=\"node5\", or alertname=~\"Etcd.*\"": 例如写 node="node5" 或 alertname=~"Etcd.*"
  "{:?} is not the name of an alert": "{:?} 不是告警名称"
  "{matcher:?} does not match labels": "{matcher:?} 不是有效的标签匹配条件"
  "{path} would silence every alert: name an alert or a host": "{path} 会静默所有告警：请指定告警或主机"
  "{path}.host is not in spec.hosts: {:?}": "{path}.host 不是 spec.hosts 中的主机：{:?}"
  "a stream of Kubernetes objects": Kubernetes 对象流
  "helm dependency update {} fetches them": 执行 helm dependency update {} 可以下载它们
  "name a manifest with -m and a cluster file with -f": 请用 -m 指定清单，用 -f 指定集群配置文件
  "standard input": 标准输入
  "{} cannot be used as a chart": "{} 不能作为 chart 使用"
  "{} has more than {MOST} files below it": "{} 下的文件超过 {MOST} 个"
  "{} has no chart and no YAML file in it": "{} 中既没有 chart，也没有 YAML 文件"
  "{} is a file of kk, and not of Kubernetes objects": "{} 是 kk 的文件，不是 Kubernetes 对象"
  "it cannot be rendered with its default values: {reason}": 无法用默认的 values 渲染：{reason}
  "images may be missing in the list: {things} could not be read": 列表可能缺少镜像：无法读取 {things}
  "the SBOM has more than {} MiB, too much for a page": SBOM 超过 {} MiB，无法生成页面
  "the SBOM of the bundle cannot be read": 无法读取制品包的 SBOM
  "the page cannot be rendered": 无法生成页面
  "-o FILE.json writes it as JSON": 用 -o FILE.json 可以输出供程序读取的格式
  "it cannot be read": 无法读取
  # settings that do without a feature of the kernel
  "set network.calico.ipipMode to Never and network.calico.vxlanMode to Always": 把 network.calico.ipipMode 设为 Never，把 network.calico.vxlanMode 设为 Always
  "set network.calico.vxlanMode to Never if all hosts are on one network": 主机都在同一网络时，把 network.calico.vxlanMode 设为 Never
  "set network.flannel.backendMode to host-gw if all hosts are on one network": 主机都在同一网络时，把 network.flannel.backendMode 设为 host-gw
  # src/cli/kubekey.rs
  "it is called kk cri migrate. Set spec.kubernetes.containerManager to containerd in the cluster file first": 该命令是 kk cri migrate。请先在集群配置文件中把 spec.kubernetes.containerManager 设为 containerd
  # src/image/docker/forward.rs
  "it redirects to {0}; if that host belongs to the registry, add it to allowedHosts in spec.registry.auths": 它重定向到 {0}；如果该主机属于这个镜像仓库，请把它加入 spec.registry.auths 的 allowedHosts
  # src/image/docker/hosts.rs
  "cannot read {path}": 无法读取 {path}
  "{0:?} is not the name of a registry": "{0:?} 不是镜像仓库的名称"
  "{path} is not a hosts.toml as containerd has it": "{path} 不是 containerd 的 hosts.toml 格式"
  # src/install/runtime/docker.rs
  "Harbor needs a dedicated Docker: give {} no other role, or set containerManager to containerd.": Harbor 需要自己的 Docker：不要给 {} 其他角色，或者把 containerManager 设为 containerd。
  "the registry proxy for Docker": Docker 的镜像仓库代理
  "kk collects logs only from containerd. Set containerManager to containerd, or remove the field.": kk 只收集 containerd 的日志。请把 containerManager 设为 containerd，或者删除这个字段。
  # src/install/runtime/mod.rs
  "a node keeps its containers in its runtime": 节点的容器保存在它的容器运行时里
  "kk installs Docker only for Harbor, and where containerManager is docker. Remove the field.": 只有 Harbor 需要，或 containerManager 为 docker 时，kk 才安装 Docker。请删除这个字段。
  "move the nodes to containerd, one by one, with kk cri migrate": 用 kk cri migrate 把节点逐台迁移到 containerd
  "only the Docker for Harbor has a bridge: containers of pods use the network plugin. Remove the field.": 只有 Harbor 的 Docker 有网桥，Pod 的容器使用网络插件。请删除这个字段。
  "the runtime that kk installs is at {socket}. Remove the field.": kk 安装的容器运行时位于 {socket}。请删除这个字段。
  # src/jobs/artifact/convert
  "images/index.json: {}": "images/index.json: {}"
  "{digest} is missing": 缺少 {digest}
  "{digest} is not the manifest of an image": "{digest} 不是镜像的 manifest"
  "{} has no digest": "{} 没有摘要"
  "compare the file with the original, and copy it again": 请与原文件比较，并重新复制
  "the content of {} cannot be stored": 无法保存 {} 里的内容
  "{} cannot be read completely": 无法完整读取 {}
  "the content of {} does not match its digest": "{} 的内容与名称不符"
  "{} is damaged: {reason}": "{} 已损坏：{reason}"
  "{} is not an artifact of KubeKey: it has no images/index.json": "{} 不是 KubeKey 的制品：其中没有 images/index.json"
  # src/jobs/create/manifest/closure.rs
  "container runtime": 容器运行时
  # src/jobs/cri.rs
  "kk status shows what is down": kk status 会显示哪些部分没有运行
  "set spec.kubernetes.containerManager to containerd, then run it again": 请把 spec.kubernetes.containerManager 设为 containerd，再重新执行
  "the API does not answer, so no node can be drained; no host was changed": API 没有响应，无法排空节点；没有改动任何主机
  "{} does not name containerd as the runtime; no host was changed": "{} 指定的容器运行时不是 containerd；没有改动任何主机"
  # src/jobs/registry_proxy.rs
  "cannot make a CA": 无法创建 CA
  "cannot make a password": 无法创建密码
  "cannot read or write {}": 无法读写 {}
  "cannot tell systemd that the service is ready": 无法通知 systemd 服务已就绪
  # src/cli/create/cluster.rs
  "KKLOCALIP must be an address of this machine": KKLOCALIP 必须是本机的地址
  "write it into the cluster file: spec.hosts": "请写入集群配置文件：spec.hosts"
  "{flag} is for a cluster without a cluster file: {instead}": "{flag} 只用于没有集群配置文件的情况：{instead}"
  # src/cluster/validate/hosts.rs
  "reach all other hosts over SSH: remove connector there": "其他主机都通过 SSH 访问：请删除它们的 connector"
  "{first} is the machine on which kk runs already": "已经指定 {first} 为运行 kk 的机器"
  "{path}.machineId is only for hosts of the type local": "{path}.machineId 只用于类型为 local 的主机"
  # src/host/here.rs
  "its address {address} is on no interface here": 本机没有网卡使用它的地址 {address}
  "its machine-id is {wanted}, and not {}": 它的 machine-id 是 {wanted}，而不是 {}
  "kk must run as root to work on its own machine": kk 必须以 root 身份运行，才能操作本机
  "run the same command with sudo": 请用 sudo 运行同一条命令
  # src/host/local.rs
  "the shell of this machine did not run a script: {complaint}": "本机的 shell 没有执行脚本：{complaint}"
  # src/host/machine.rs
  "run kk on that host; to reach it from here over SSH, remove its connector from the cluster file, and copy the .kk directory too": 请在那台主机上运行 kk；如果要从这里通过 SSH 访问它，请删除集群配置文件中它的 connector，并把 .kk 目录一起复制过来
  "{host}: the cluster file names this host as the machine where kk runs, and this is another machine: {difference}": "{host}: 集群配置文件指定这台主机是运行 kk 的机器，但本机是另一台机器：{difference}"
  # src/jobs/create/this_machine.rs
  "a machine with Internet access makes one: kk create manifest --with-kubernetes v1.35.4 --with-registry, then kk artifact export -m manifest-sample.yaml": "请在能访问互联网的机器上制作：先执行 kk create manifest --with-kubernetes v1.35.4 --with-registry，再执行 kk artifact export -m manifest-sample.yaml"
  "change the file instead, and run the command without these flags": 请修改该文件，然后不带这些参数重新运行
  "choose one with --with-kubernetes": 请用 --with-kubernetes 选择一个
  "choose the one that other hosts reach, with --address": 请用 --address 指定其他主机能访问的地址
  "give a network interface an address, or name one with --address": 请为网卡配置地址，或用 --address 指定
  "name the cluster file with -f: this directory has {file}": "请用 -f 指定集群配置文件：当前目录有 {file}"
  "run the same command with sudo, or name a cluster file for other hosts with -f": 请用 sudo 运行同一条命令；如果要安装其他主机，请用 -f 指定集群配置文件
  "spec.addons does not name local-path": spec.addons 中没有 local-path
  "the host's address": 主机地址
  "there is no bundle to install from: name one with -a FILE": "没有可用于安装的制品包：请用 -a 文件 指定"
  "this directory cannot be read": 无法读取当前目录
  "this machine cannot be inspected; nothing was changed": 无法读取本机状态；没有做任何改动
  "this machine does not have the address {wanted}": 本机没有地址 {wanted}
  "this machine has no IPv4 address that other hosts could reach; nothing was changed": 本机没有其他主机能访问的 IPv4 地址；没有做任何改动
  "this machine has several addresses and no default route; nothing was changed": 本机有多个地址，但没有默认路由；没有做任何改动
  "to install a cluster on this machine alone, run the command without -f in an empty directory": 如果只在本机安装集群，请在空目录中不带 -f 运行此命令
  "to install other hosts than this machine, name a cluster file with -f; kk create config writes one": 如果要安装其他主机，请用 -f 指定集群配置文件；kk create config 可以生成
  "without a cluster file, kk installs a cluster on this machine, and must run as root": 没有指定集群配置文件时，kk 会在本机安装集群，必须以 root 身份运行
  "{field} is {has}, and the command line says {wanted}": "{field} 是 {has}，而命令行指定的是 {wanted}"
  "{} of an earlier run conflicts with the command line": 之前运行写入的 {} 与命令行参数不一致

composed:
  # Lines below an error: those of a file's mistakes and of a step's causes.
  "hint: {hint}": "建议: {hint}"
  "because: {cause}": "原因: {cause}"
  "and {count} more": 还有 {count} 项
  "{about}, approved by {key}": "{about}，由 {key} 批准"
  # A step that failed (run/error.rs). The second group is what the line of progress says after the step's title.
  "{host}: \"{title}\" failed at \"{part}\" (exit status {status}): {reason}": "{host}: 步骤“{title}”在“{part}”失败（退出码 {status}）：{reason}"
  "{host}: \"{title}\" failed at \"{part}\" (exit status {status})": "{host}: 步骤“{title}”在“{part}”失败（退出码 {status}）"
  "{host}: \"{title}\" failed at \"{part}\": {reason}": "{host}: 步骤“{title}”在“{part}”失败：{reason}"
  "{host}: \"{title}\" failed at \"{part}\"": "{host}: 步骤“{title}”在“{part}”失败"
  "{host}: \"{title}\" failed (exit status {status}): {reason}": "{host}: 步骤“{title}”失败（退出码 {status}）：{reason}"
  "{host}: \"{title}\" failed (exit status {status})": "{host}: 步骤“{title}”失败（退出码 {status}）"
  "{host}: \"{title}\" failed: {reason}": "{host}: 步骤“{title}”失败：{reason}"
  "{host}: \"{title}\" failed": "{host}: 步骤“{title}”失败"
  " at \"{part}\" (exit status {status}): {reason}": 在“{part}”（退出码 {status}）：{reason}
  " at \"{part}\" (exit status {status})": 在“{part}”（退出码 {status}）
  " at \"{part}\": {reason}": 在“{part}”：{reason}
  " at \"{part}\"": 在“{part}”
  " (exit status {status}): {reason}": （退出码 {status}）：{reason}
  " (exit status {status})": （退出码 {status}）
  "\"{title}\" failed on {hosts}; {unfinished} steps are left": 在 {hosts} 上执行“{title}”失败；还有 {unfinished} 个步骤未执行
  "{count} steps failed on {hosts}; {unfinished} steps are left": "{hosts} 上有 {count} 个步骤失败；还有 {unfinished} 个步骤未执行"
  # Files.
  "{path} has an error": "{path} 中有 1 处错误"
  "{path} has 1 error": "{path} 中有 1 处错误"
  "{path} has {count} errors": "{path} 中有 {count} 处错误"
  "{path} line {line}: {reason}": "{path} 第 {line} 行：{reason}"
  "line {line}: {reason}": 第 {line} 行：{reason}
  " in {path}": （位于 {path}）
  "unknown key {key} in {path}": "{path} 中有无法识别的字段 {key}"
  "unknown key that begins with {word} in {path}": "{path} 中有无法识别的字段，以 {word} 开头"
  "it is an HTML page": 它是 HTML 页面
  "there is no receipt in it: its lines begin with their numbers, 1, 2, 3 …": 其中没有回执：回执的每行以行号开头：1、2、3 …
  "it is too large for a receipt": 它太大，不是回执
  # Settings that a cluster keeps, and folders that are somebody's.
  "{path} is {now} in the running cluster, but {wanted} in the cluster file: {because}": "{path} 在运行中的集群里是 {now}，而集群配置文件中是 {wanted}：{because}"
  "API servers and etcd members connect by it": API server 和 etcd 成员通过它连接
  "Calico keeps it in the IPPool default-ipv4-ippool, and pods use it": Calico 把它保存在 IPPool default-ipv4-ippool 中，Pod 正在使用
  "Services have addresses in this range": Service 的地址都在这个网段
  "create a new cluster with kk create cluster, and move the workloads": 请用 kk create cluster 创建新集群，再迁移业务
  "remove the host with kk delete node, then add it again with kk add nodes": 请用 kk delete node 移除这台主机，再用 kk add nodes 重新添加
  "stop the program, copy the data to the new disk, and mount that disk at the old path": 请停止该程序，把数据复制到新磁盘，再把新磁盘挂载到原来的路径
  "kk does not install {chosen} yet; {known} is what it installs.": kk 还不支持安装 {chosen}；目前支持 {known}。
  "kk does not install {chosen} yet; {known} are what it installs.": kk 还不支持安装 {chosen}；目前支持 {known}。
  "it belongs to the operating system": 它属于操作系统
  "it belongs to {name}": 它属于 {name}
  "it contains other directories of the system": 其中有系统的其他目录
  "it is a home directory": 它是用户的主目录
  "the operating system empties it": 操作系统会清空它
  # Checks before an installation.
  "the command {name}": 命令 {name}
  "the commands {names}": 命令 {names}
  "its clock is {time} ahead of this machine's": 它的时钟比本机快 {time}
  "its clock is {time} behind this machine's": 它的时钟比本机慢 {time}
  "compared with all hosts, the clock of this machine is {time} ahead": 与所有主机相比，本机的时钟快 {time}
  "compared with all hosts, the clock of this machine is {time} behind": 与所有主机相比，本机的时钟慢 {time}
  "1 problem blocks the upgrade; nothing was changed": 有 1 个问题阻止升级；没有做任何改动
  "{count} problems block the upgrade; nothing was changed": 有 {count} 个问题阻止升级；没有做任何改动
  "1 pod on {name} have no controller that would start them again elsewhere": "{name} 上有 1 个 Pod 没有控制器，不会在别处重建"
  "{count} pods on {name} have no controller that would start them again elsewhere": "{name} 上有 {count} 个 Pod 没有控制器，不会在别处重建"
  "1 host was left out; all others are done": 已跳过 1 台主机；其余主机都已完成
  "{count} hosts were left out; all others are done": 已跳过 {count} 台主机；其余主机都已完成
  "the plan is for kk {then}, but this is {now}": 计划用于 kk {then}，而现在是 {now}
  "the plan is of cluster {then}, but this is {now}": 计划属于集群 {then}，而现在是 {now}
  "the plan is of kk {then}, but this is {now}": 计划由 kk {then} 生成，而现在是 {now}
  "the plan is for the bundle {then}, but this is {now}": 计划用于制品包 {then}，而现在是 {now}
  # Other runs.
  "{holder} runs \"kk {command}\" since {since}": "{holder} 从 {since} 开始执行 \"kk {command}\""
  "process {pid} of {user} runs \"{command}\" since {since}": "{user} 的进程 {pid} 从 {since} 开始执行 \"{command}\""
  # The state of a cluster, as its hosts tell it (install/status.sh).
  "ready, {version}": 就绪，{version}
  "not ready, {version}": 未就绪，{version}
  "ready, cordoned, {version}": 就绪，已停止调度，{version}
  "not ready, cordoned, {version}": 未就绪，已停止调度，{version}
  "{percent} % free, {size} GiB": 剩余 {percent} %，{size} GiB
  "deployed, revision {number}": 已部署，修订版本 {number}
  "{state}, revision {number}": "{state}，修订版本 {number}"
  "these checks fail: {names}": 以下检查未通过：{names}
  "inactive": 未运行
  "activating": 正在启动
  "deactivating": 正在停止
  "reloading": 正在重新加载
  "failed": 失败
  "unknown": 未知
  "not installed": 未安装
  "it does not answer": 没有响应
  "pending-install": 安装未完成
  "pending-upgrade": 升级未完成
  "pending-rollback": 回滚未完成
  "uninstalling": 正在卸载
  # What etcdctl and kubectl answer there.
  "{endpoint} is healthy: successfully committed proposal: took = {time}": "{endpoint} 正常，写入用时 {time}"
  "{endpoint} is unhealthy: failed to commit proposal: {reason}": "{endpoint} 异常，无法写入：{reason}"
  "context deadline exceeded": 超时
  "context deadline exceeded Error: unhealthy cluster": 超时
  "The connection to the server {address} was refused - did you specify the right host or port?": API server {address} 拒绝连接
  "Unable to connect to the server: {reason}": 无法连接 API server：{reason!}
  # The same in the error that says what is not healthy.
  "hosts: {line}": "主机: {line}"
  "nodes: {line}": "节点: {line}"
  "control-plane: {line}": "控制平面: {line}"
  "endpoint: {line}": "API 入口: {line}"
  "registry: {line}": "镜像仓库: {line}"
  "monitoring: {line}": "监控: {line}"
  "addons: {line}": "addon: {line}"
  "certificates: {line}": "证书: {line}"
  "services: {line}": "系统服务: {line}"
  "disk: {line}": "磁盘: {line}"
  "drift: {line}": "配置漂移: {line}"
  # What has to leave the cluster file with a host.
  "line {line}: {name} in spec.roleGroups.{role}": 第 {line} 行：spec.roleGroups.{role} 中的 {name}
  # Parts of steps, as plans and differences name them.
  "file {path}": 文件 {path}
  "directory {path}": 目录 {path}
  "unit {name}": 服务 {name}
  "link {path} to {target}": 链接 {path}（指向 {target}）
  "{name} unpacked in {folder}": 解压到 {folder} 的 {name}
  "cannot write to standard output": 无法写入标准输出
  "{state}: swap is on ({names}), and the kubelet refuses that": "{state}：已启用 swap（{names}），kubelet 因此无法启动"
  # Why a host does not answer, where its name stands beside it.
  "cannot connect to {address}": 无法连接 {address}
  "no answer within {seconds} s": "{seconds} 秒内没有响应"
  "the connection was lost: {reason}": 连接中断：{reason}
  "answers on port {port}, for nodes": 供节点使用的端口 {port} 有响应
  "no TLS on {address}:{port}, for nodes": 供节点使用的 {address}:{port} 没有 TLS
  "the first to expire is {name} on {place}, in {days} days ({end})": 最先到期的是 {place} 上的 {name}，还有 {days} 天（{end}）
  "the first to expire is {name} on (this machine), in {days} days ({end})": 最先到期的是本机上的 {name}，还有 {days} 天（{end}）
  "{all} certificates; the first to expire is {name} on (this machine), in {days} days ({end})": "{all} 个证书；最先到期的是本机上的 {name}，还有 {days} 天（{end}）"
  "{all} certificates; the first to expire is {name} on (this machine), in {days} days ({end}); {count} cannot be read": "{all} 个证书；最先到期的是本机上的 {name}，还有 {days} 天（{end}）；{count} 个无法读取"
  "{all} certificates; {count} cannot be read": "{all} 个证书；{count} 个无法读取"
  "{count} expired": "{count} 个已过期"
  "{count} expire soon": "{count} 个即将到期"
  "{all} certificates; the first to expire is {name} on {place}, in {days} days ({end}); {count} cannot be read": "{all} 个证书；最先到期的是 {place} 上的 {name}，还有 {days} 天（{end}）；{count} 个无法读取"
  # Bundles.
  "the bundle {path} is damaged: 1 entry is bad": 制品包 {path} 已损坏：有 1 个条目有问题
  "the bundle {path} is damaged: {count} entries are bad": 制品包 {path} 已损坏：有 {count} 个条目有问题
  "Copy the bundle again; if it is still damaged, export it again": 请重新复制制品包；如果仍然损坏，请重新导出
  "the inventory contradicts itself": 内容清单自相矛盾
  "at least {size}": 至少 {size}
  "part {index} of {count} ({path}) is damaged; copy it again": 第 {index}/{count} 卷（{path}）已损坏；请重新复制
  "part {index} of {count} ({path}) is damaged: {how}; copy it again": 第 {index}/{count} 卷（{path}）已损坏：{how}；请重新复制
  "part {index} of {count} of {name} is missing": "{name} 共 {count} 卷，缺少第 {index} 卷"
  "parts {first} and {last} of {count} of {name} are missing": "{name} 共 {count} 卷，缺少第 {first} 和 {last} 卷"
  "parts {first} to {last} of {count} of {name} are missing": "{name} 共 {count} 卷，缺少第 {first} 到 {last} 卷"
  "parts {numbers} of {count} of {name} are missing": "{name} 共 {count} 卷，缺少第 {numbers} 卷"
  "{file} is signed by {signer}, endorsed by {by}": "{file} 由 {signer} 签名，{by} 为它背书"
  # Registries: what was asked, and of which repository.
  "{subject}, through the proxy {proxy}": "{subject}，经代理 {proxy}"
  "reading manifest {target} of {repository}": 读取 manifest {target}（{repository}）
  "looking for manifest {target} of {repository}": 查找 manifest {target}（{repository}）
  "writing manifest {target} of {repository}": 写入 manifest {target}（{repository}）
  "removing manifest {target} of {repository}": 删除 manifest {target}（{repository}）
  "reading blob {digest} of {repository}": 读取 blob {digest}（{repository}）
  "looking for blob {digest} of {repository}": 查找 blob {digest}（{repository}）
  "mounting blob {digest} of {repository}": 挂载 blob {digest}（{repository}）
  "uploading blob {digest} of {repository}": 上传 blob {digest}（{repository}）
  "listing tags of {repository}": 列出 tag（{repository}）
  "kk does not connect to it inside the air gap": kk 在机房内不会连接它
  "if that host belongs to the registry, allow it {setting}": 如果那台主机属于镜像仓库，{setting}
  "through the jump host only the registry itself can be reached": 经过跳板机只能访问镜像仓库本身
  "it would get the password over plain HTTP": 密码会通过 HTTP 明文发送给它
  # Texts of src/install that look like titles there.
  "DNS in the cluster": 集群内的 DNS
  "Harbor needs 8 to 128 letters, digits and signs, with an upper-case letter, a lower-case letter and a digit; without blanks, quotes, $, # and backslashes.": Harbor 的密码需要 8 到 128 个字母、数字和符号，并包含大写字母、小写字母和数字；不能有空格、引号、$、# 和反斜杠。
  # Sums below tables.
  "{folder}: {files} files, {size} in all; {exports} exports on record": "{folder}: {files} 个文件，共 {size}；{exports} 条导出记录"
  "{folder}: {files} files, {unfinished} unfinished downloads of {bytes}, {size} in all; {exports} exports on record": "{folder}: {files} 个文件，{unfinished} 个未完成的下载（{bytes}），共 {size}；{exports} 条导出记录"
  "{name} and {more} more": "{name} 等 {more} 项"
  "signed by {key}, not verified: check it with kk artifact verify --key": 由 {key} 签名，尚未校验：请用 kk artifact verify --key 校验
  "{components} components {size}, {images} images in {blobs} blobs {bytes}, in all {all}": "{components} 个组件 {size}，{images} 个镜像（{blobs} 个 blob）{bytes}，共 {all}"
  "Both have the same content.": 两者内容相同。
  "{added} added, {removed} removed, {kept} kept": 新增 {added}，删除 {removed}，保留 {kept}
  "a delta bundle carries {entries} entries, {bytes}, and the inventory": 增量包需要携带 {entries} 个条目（{bytes}）和内容清单
  "{entries} entries and {images} images in {blobs} blobs: {size}, of which {cached} are cached and {missing} to be fetched": "{entries} 个条目和 {images} 个镜像（{blobs} 个 blob）：{size}，其中 {cached} 已缓存，{missing} 待下载"
  "{size} more are files of this machine": 另有 {size} 是本机的文件
  "{size} more are omitted: the base has them": 另有 {size} 已省略：base 里有
  "the size of {count} is not known before the download": 有 {count} 个文件下载之前不知道大小
  "the bundle will be about {size}": 制品包大小约为 {size}
  "{what} {path}: {needed} needed, and {free} are free": "{what} {path}：需要 {needed}，剩余 {free}"
  "{registry} has all {images} images": "{registry} 中已有全部 {images} 个镜像"
  "{missing} of {images} images are not in {registry}": "{images} 个镜像中有 {missing} 个不在 {registry} 中"
  "{missing} of {images} images pushed to {registry}, {size} sent, in {time}": "{images} 个镜像中推送了 {missing} 个到 {registry}，发送 {size}，用时 {time}"
  "A registry that checks indexes, such as Harbor, rejects these images, which are named by digest:": 会检查 index 的镜像仓库（例如 Harbor）不接受以下按摘要指定的镜像：
  "{image}: its index also names {platforms}, which the bundle lacks": "{image}: 它的 index 还包含 {platforms}，制品包里没有"
  "Serving {images} in {repositories} of {bundle} on {url}; Ctrl-C stops it.": 正在 {url} 提供 {bundle} 的镜像（{images}，{repositories}）；按 Ctrl-C 停止。
  "to use it for images of all registries, write this into /etc/containerd/certs.d/_default/hosts.toml:": 要用它代替所有镜像仓库，请把以下内容写入 /etc/containerd/certs.d/_default/hosts.toml：
  "every host": 所有主机
  "hosts that become nodes": 作为节点的主机
  "role {role}": 角色 {role}
  # Templates that say too little by themselves, with what they are used for.
  "it lacks the command {name}": 缺少命令 {name}
  "it lacks the commands {names}": 缺少命令 {names}
  "port {port} is for {what}, and the process {process} listens there": 端口 {port} 要用于{what}，但进程 {process} 正在监听
  "port {port} is for {what}, and something listens there": 端口 {port} 要用于{what}，但已有程序正在监听
  "the bundle has {size}, and {path} has {free} left": 制品包大小为 {size}，但 {path} 只剩 {free}
  "the signed copy has {size}, and {path} has {free} left": 签名后的副本大小为 {size}，但 {path} 只剩 {free}
  "the images have {size}, and {path} has {free} left": 镜像大小为 {size}，但 {path} 只剩 {free}
  "cannot lock the site": 无法锁定现场
  "cannot lock the store": 无法锁定制品库
  "{path} must be text, not {is}": "{path} 必须是文本，不能是{is}"
  "{path} must be a list, not {is}": "{path} 必须是列表，不能是{is}"
  "{path} must be keys with values, not {is}": "{path} 必须是键值对，不能是{is}"
  "registry {host} requires credentials ({subject}){said}": 镜像仓库 {host} 需要登录（{subject}）{said!}
  "registry {host} refuses the user name and password ({subject}){said}": 镜像仓库 {host} 不接受用户名和密码（{subject}）{said!}
  "looking for account {name}": 查找账号 {name}
  "setting the secret of account {name}": 设置账号 {name} 的密钥
  "Create projects and accounts in Harbor failed in {registry}": "{registry}：创建 Harbor 的项目和账号失败"
  "Set up replication to the other Harbor failed in {registry}": "{registry}：设置到另一个 Harbor 的镜像同步失败"
  "Remove images failed in {registry}": "{registry}：删除镜像失败"
  "Run Harbor's garbage collection failed in {registry}": "{registry}：清理 Harbor 中不再使用的数据失败"
  # What the operating system says.
  "No such file or directory (os error 2)": 文件或目录不存在 (os error 2)
  "Input/output error (os error 5)": 输入输出错误 (os error 5)
  "Permission denied (os error 13)": 权限不足 (os error 13)
  "File exists (os error 17)": 文件已存在 (os error 17)
  "Not a directory (os error 20)": 不是目录 (os error 20)
  "Is a directory (os error 21)": 是目录 (os error 21)
  "Too many open files (os error 24)": 打开的文件过多 (os error 24)
  "File too large (os error 27)": 文件过大 (os error 27)
  "No space left on device (os error 28)": 磁盘空间不足 (os error 28)
  "Read-only file system (os error 30)": 文件系统只读 (os error 30)
  "Broken pipe (os error 32)": 管道已断开 (os error 32)
  "Address already in use (os error 98)": 地址已被占用 (os error 98)
  "Network is unreachable (os error 101)": 网络不可达 (os error 101)
  "Connection reset by peer (os error 104)": 连接被对方重置 (os error 104)
  "Connection timed out (os error 110)": 连接超时 (os error 110)
  "Connection refused (os error 111)": 连接被拒绝 (os error 111)
  "No route to host (os error 113)": 没有到主机的路由 (os error 113)
  # The same from the library of the static program.
  "I/O error (os error 5)": 输入输出错误 (os error 5)
  "No file descriptors available (os error 24)": 打开的文件过多 (os error 24)
  "Address in use (os error 98)": 地址已被占用 (os error 98)
  "Network unreachable (os error 101)": 网络不可达 (os error 101)
  "Operation timed out (os error 110)": 连接超时 (os error 110)
  "Host is unreachable (os error 113)": 没有到主机的路由 (os error 113)

  # What a kernel lacks (plan/preflight/kernel.rs).
  ", or {setting}": ，或者{setting}
  "Calico uses it unless {setting} is Never": 除非 {setting} 设为 Never，否则 Calico 需要它
  # What addons are for, and what to know before (manifests/addons).
  "CSI drivers that mount Ceph volumes into pods, for the addon rook-ceph": "把 Ceph 存储卷挂载到 Pod 的 CSI 驱动，配合 addon rook-ceph 使用"
  "Create a StorageClass for each pool or file system; its provisioner is rook-ceph.rbd.csi.ceph.com or rook-ceph.cephfs.csi.ceph.com. For snapshots install the CRDs and the controller of the project external-snapshotter first, then set snapshotPolicy.": "请为每个存储池或文件系统创建 StorageClass，provisioner 是 rook-ceph.rbd.csi.ceph.com 或 rook-ceph.cephfs.csi.ceph.com。要使用快照，先安装 external-snapshotter 项目的 CRD 和控制器，再设置 snapshotPolicy。"
  "Certificates as Kubernetes objects, renewed before they expire": "以 Kubernetes 对象管理证书，到期前自动续期"
  "Public CAs such as Let's Encrypt cannot be reached from an air gap. Create an Issuer of type ca, selfSigned or vault, or one of type acme for your own server.": "离线环境无法访问 Let's Encrypt 等公共 CA。请创建类型为 ca、selfSigned 或 vault 的 Issuer，或者指向自己服务器的 acme。"
  "Network plugin Cilium, with network policies for layers 3 to 7": "网络插件 Cilium，支持三层到七层的网络策略"
  "Nodes need Linux 5.10 or newer, or RHEL 8.10. Hubble is off: its images are not carried.": "节点需要 Linux 5.10 及以上版本，或 RHEL 8.10。Hubble 没有启用，它的镜像不在制品包里。"
  "Collector that sends the logs of all pods to the addon loki": "把全部 Pod 的日志发给 addon loki"
  "To send the logs elsewhere, such as to Elasticsearch or Kafka, set config.outputs in the values of the chart.": "要把日志发到 Elasticsearch、Kafka 等其他地方，请在 chart 的 values 里设置 config.outputs。"
  "GitLab Community Edition, in one pod": "GitLab 社区版，运行在一个 Pod 里"
  "Set url in the values of the addon, and timeout to 1800, because the first start is slow. It needs 4 GiB of memory. Log in as root; the password is in the Secret gitlab. Upgrade through each version that GitLab requires on the way.": "请在 addon 的 values 里设置 url，并把 timeout 设为 1800，因为第一次启动较慢。需要 4 GiB 内存。用户名是 root，密码在 Secret gitlab 里。升级时要依次经过 GitLab 要求的每个版本。"
  "Ingress controller with HAProxy": "基于 HAProxy 的 Ingress 控制器"
  "Headlamp, a web interface to see and change what runs in the cluster": "Headlamp，查看和修改集群内容的 Web 界面"
  "It is a page of monitoring, with the same login: write monitoring: {{enabled: true}} into the cluster file too. The account admin may change everything in the cluster, viewer only reads. Graphs need the addon metrics-server.": "它使用监控的地址、用户名和密码：集群配置文件里还要写上 monitoring: {{enabled: true}}。admin 可以修改集群里的全部内容，viewer 只能查看。资源用量图表需要 addon metrics-server。"
  "Ingress controller with NGINX": "基于 NGINX 的 Ingress 控制器"
  "The project ended in March 2026. It gets no more security fixes. Use it only if your Ingress objects need its annotations. For a new cluster, use traefik or haproxy-ingress.": "项目已于 2026 年 3 月停止维护，不再修复安全漏洞。只在 Ingress 用到它的注解时才选；新集群请用 traefik 或 haproxy-ingress。"
  "Custom resource definitions of Istio, for the addon istiod": "Istio 的 CRD，配合 addon istiod 使用"
  "Control plane of Istio, which adds proxies to pods": "Istio 的控制平面，为 Pod 加上代理"
  "Pods get a proxy in namespaces that have the label istio-injection=enabled. This addon has no gateway for traffic from outside.": "带有标签 istio-injection=enabled 的命名空间，其中的 Pod 会加上代理。这个 addon 不包含接入外部流量的网关。"
  "Jenkins, an automation server": "自动化服务器 Jenkins"
  "Its image has no plugins, so neither Git nor pipelines, and an air gap has none to download. Build an image with the plugins that you need, carry it in the bundle, and set controller.image in the values. Log in as admin; the password is in the Secret jenkins.": "镜像不带插件，所以没有 Git 和流水线，离线环境也无法下载插件。请构建带有所需插件的镜像，放进制品包，再在 values 里设置 controller.image。用户名是 admin，密码在 Secret jenkins 里。"
  "Web interface for Kubernetes": "Kubernetes 的 Web 界面"
  "The project ended in January 2026 and gets no more fixes. Its developers recommend Headlamp: name the addon headlamp instead. Users log in with the token of a ServiceAccount that you create. Graphs need the addon metrics-server.": "项目已于 2026 年 1 月终止，不再修复问题。它的开发者推荐 Headlamp：请改用 addon headlamp。用户用 ServiceAccount 的 token 登录，ServiceAccount 要自己创建。图表需要 addon metrics-server。"
  "KubeSphere 4, a web interface to manage clusters and their users": "KubeSphere 4，管理集群和用户的 Web 界面"
  "Since July 2025 its maker, QingCloud, no longer offers the chart and the images for download. Without copies of your own, name the addon headlamp instead. Export copies with --mirror. By its licence you need QingCloud's permission to sell it, to offer it as a service, or to hand it to others, also in a bundle. Set authentication.adminPassword in the values of the addon: before that, nobody can log in as admin. Its extensions need images of their own; add them to the manifest.": "2025 年 7 月起，青云不再提供 chart 和镜像下载。自己没有保存的话，请改用 addon headlamp。导出自己保存的副本要用 --mirror。按照许可证，销售、作为服务提供或交给他人（包括放在制品包里）都需要青云的许可。请在 addon 的 values 里设置 authentication.adminPassword，否则 admin 无法登录。扩展组件需要各自的镜像，请写进清单。"
  "Volumes in directories on nodes, as the default storage class": "使用节点目录的存储卷，默认 StorageClass"
  "Logs of all pods in VictoriaLogs, with a page to search them": "用 VictoriaLogs 保存全部 Pod 的日志，带搜索页面"
  "Logs in Grafana Loki, on one volume": "用 Grafana Loki 保存日志，只有一个存储卷"
  "Loki has the licence AGPL-3.0, which also applies to the copy of its image in your bundle. To search the logs, add the data source http://loki.loki.svc:3100 to a Grafana of your own. Loki asks for no password: every pod can read the logs. The addon fluent-bit sends it the logs of all pods.": "Loki 的许可证是 AGPL-3.0，也适用于制品包里的镜像。要搜索日志，请在自己的 Grafana 里添加数据源 http://loki.loki.svc:3100。Loki 没有密码，任何 Pod 都能读取日志。addon fluent-bit 会把全部 Pod 的日志发给它。"
  "CPU and memory metrics of pods and nodes, for kubectl top and HorizontalPodAutoscalers": "Pod 和节点的 CPU、内存用量，供 kubectl top 和 HorizontalPodAutoscaler 使用"
  "Prometheus, Alertmanager, rules and dashboards": "Prometheus、Alertmanager、告警规则和仪表盘"
  "Further network interfaces for pods, with Multus": "用 Multus 为 Pod 增加网卡"
  "Describe each network in a NetworkAttachmentDefinition, and name it in the annotation k8s.v1.cni.cncf.io/networks of pods. The usual CNI plugins are on every node, macvlan and ipvlan among them.": "每个网络写成一个 NetworkAttachmentDefinition，再在 Pod 的注解 k8s.v1.cni.cncf.io/networks 里写上它的名称。常用的 CNI 插件每个节点上都有，包括 macvlan 和 ipvlan。"
  "Nacos, a registry of services and their configuration": "服务注册与配置中心 Nacos"
  "One server with its own database, without replicas. Clients connect to nacos.nacos.svc:8848 and have to log in. The password of the user nacos is in the Secret nacos.": "只有一个服务器，自带数据库，没有副本。客户端连接 nacos.nacos.svc:8848，需要登录。用户 nacos 的密码在 Secret nacos 里。"
  "Volumes in directories of an existing NFS server": "使用已有 NFS 服务器上的目录作为存储卷"
  "Set nfs.server and nfs.path in the values of the addon, and install the NFS client on every node. The latest release is of March 2023.": "请在 addon 的 values 里设置 nfs.server 和 nfs.path，并在每个节点上安装 NFS 客户端。最新版本发布于 2023 年 3 月。"
  "Nightingale, another web interface for the metrics and alerts of the addon monitoring": "夜莺，addon monitoring 的指标和告警的另一种 Web 界面"
  "Also set monitoring.enabled in the cluster file. Log in as root; the password is in the Secret nightingale. Its alert rules are its own: those of monitoring stay in Alertmanager.": "集群配置文件里还要启用 monitoring.enabled。用户名是 root，密码在 Secret nightingale 里。它有自己的告警规则，monitoring 的规则仍然在 Alertmanager 里。"
  "Labels of nodes that name their hardware, such as GPUs and CPU features": "用标签标出节点的硬件，例如 GPU 和 CPU 特性"
  "Node conditions for kernel problems, such as a read-only file system": "把内核问题写入节点状态，例如文件系统变为只读"
  "Volumes in directories on nodes, with OpenEBS Local PV Hostpath": "使用节点目录的存储卷，由 OpenEBS Local PV Hostpath 提供"
  "A volume stays on the node where it was created, and has no replicas. The StorageClass is openebs-hostpath; it is not the default one.": "存储卷留在创建它的节点上，没有副本。StorageClass 是 openebs-hostpath，它不是默认的 StorageClass。"
  "Operator for Ceph, which provides block, file and object storage on the disks of nodes": "Ceph 的 operator，用节点的磁盘提供块、文件和对象存储"
  "The operator alone provides no storage: then create a CephCluster with cephVersion.image quay.io/ceph/ceph:v20.2.4. Ceph needs empty disks or partitions, on three nodes for three copies. Pods cannot mount its volumes without the addon ceph-csi-drivers.": "operator 本身不提供存储：还要创建 CephCluster，其中 cephVersion.image 为 quay.io/ceph/ceph:v20.2.4。Ceph 需要空的磁盘或分区，保存三份副本需要三个节点。没有 addon ceph-csi-drivers，Pod 无法挂载它的存储卷。"
  "Apache SkyWalking, which collects traces and metrics of applications": "Apache SkyWalking，收集应用的调用链和指标"
  "Agents send to skywalking-oap.skywalking.svc:11800; put them into the images of your applications. The web interface, the Service skywalking-ui, has no login: open it with kubectl port-forward, or through an Ingress that asks for a password.": "agent 把数据发到 skywalking-oap.skywalking.svc:11800，请把 agent 放进应用的镜像。Web 界面（Service skywalking-ui）没有登录，请用 kubectl port-forward 打开，或者通过需要密码的 Ingress 访问。"
  "Ingress controller that also routes TCP and UDP, with a dashboard": "Ingress 控制器，也转发 TCP 和 UDP，带仪表盘"

# What is done on hosts, as plans and errors name it: titles of commands and of waits in src/install.
parts:
  "Add the cluster's rules to {firewall}": 在 {firewall} 中添加集群的规则
  "Disable the firewall {name}": "禁用防火墙 {name}"
  "Remove the cluster's firewall rules": "删除集群的防火墙规则"
  "Remove the virtual servers of IPVS": "删除 IPVS 虚拟服务器"
  "Set SELinux to permissive": "把 SELinux 设为宽容模式"
  Remove the backup schedule: 删除定时备份
  "no /{path}": 删除 /{path}
  "lines \"{marker}\" in {path}": "{path} 中的“{marker}”部分"
  Stop the etcd that kk did not start: 停止不是由 kk 启动的 etcd
  Record that the host is a node: 记录该主机是节点
  "Set the time zone {zone}": 设置时区 {zone}
  Use the site's NTP servers: 使用现场的 NTP 服务器
  Write the site's Corefile for CoreDNS: 写入 CoreDNS 的现场 Corefile
  Remove Docker's network: 删除 Docker 的网络
  "Cordon {node}": 停止向 {node} 调度 Pod
  "Uncordon {node}": 恢复向 {node} 调度 Pod
  "Drain {node} within {seconds} s": 在 {seconds} 秒内排空 {node}
  "Wait until {node} is ready with {name}": 等待 {node} 以 {name} 就绪
  "Wait until the API server answers at {address}": 等待 API server 在 {address} 响应
  "Start {name} with it": 按新配置启动 {name}
  "Wait until {name} runs with this configuration": 等待 {name} 按新配置运行
  "Remove the virtual IP": 移除虚拟 IP
  "Take the snapshot {name}": 创建快照 {name}
  Record that the host is an etcd member: 记录该主机是 etcd 成员
  "Add {name} to etcd as a learner": 把 {name} 以 learner 身份加入 etcd
  "Promote {name} to a voting member": 把 {name} 转为有投票权的成员
  "Remove {name} from etcd": 从 etcd 移除 {name}
  Check that etcd has no data of its version 2 API: 检查 etcd 中没有 v2 API 的数据
  Check for settings that etcd has not read yet: 检查有没有 etcd 尚未读取的设置
  Wait until the member answers: 等待该成员响应
  Wait until every etcd member is healthy: 等待所有 etcd 成员健康
  Wait until etcd has quorum: 等待 etcd 达到法定人数
  "Continue etcd with the data of {name}": 用 {name} 的数据继续运行 etcd
  Start etcd at its new address: 用新地址启动 etcd
  "Tell etcd the new address of {name}": 把 {name} 的新地址告诉 etcd
  "Move the former data of etcd aside, as {name}": 把 etcd 原有的数据移到 {name}
  etcd is installed here: 本机已安装 etcd
  etcdutl reads the snapshot, and finds in it what was taken: 用 etcdutl 读取快照，核对内容与创建时一致
  Stop the API server, the controller manager and the scheduler: 停止 API server、controller manager 和 scheduler
  Stop etcd and its snapshot timer: 停止 etcd 和定时快照
  "Move the old data aside, as {name}": 把旧数据移到 {name}
  Restore the member from the snapshot: 用快照恢复该成员
  Start etcd: 启动 etcd
  Remove the snapshot from the host: 从主机上删除快照
  Start the API server, the controller manager and the scheduler: 启动 API server、controller manager 和 scheduler
  Restart the kubelet: 重启 kubelet
  Wait until the API server is ready: 等待 API server 就绪
  "Wait until {count} kubelets have reported": 等待 {count} 个 kubelet 上报状态
  Remove kk's names from KubeKey's lines in /etc/hosts: 从 /etc/hosts 的 KubeKey 部分删除由 kk 管理的名称
  Remove KubeKey's lines from /etc/hosts: 删除 /etc/hosts 的 KubeKey 部分
  Remove KubeKey's timer for etcd snapshots: 删除 KubeKey 的 etcd 定时快照
  Let containers outlive their Docker: 让容器在 Docker 停止后继续运行
  Record that the node has Docker: 记录节点使用 Docker
  Stop the Docker that kk did not start: 停止不是由 kk 启动的 Docker
  Enable the kubelet: 设置 kubelet 开机启动
  Let each kubelet have its own name servers: 让每个 kubelet 使用各自主机的 DNS 服务器
  Initialise the first control plane: 初始化第一个控制平面
  Create a bootstrap token for one hour: 创建一小时内有效的 bootstrap token
  "Remove the half-joined node {name}": 移除没有完成加入的节点 {name}
  Join as a control plane: 以控制平面身份加入集群
  Join as a worker: 以工作节点身份加入集群
  Wait until the API server answers: 等待 API server 响应
  Give Kubernetes the host's new addresses: 让 Kubernetes 使用主机的新地址
  Save kubeadm's configuration of the cluster: 保存集群的 kubeadm 配置
  Apply the cluster's settings to the control plane: 把集群设置应用到控制平面
  Name all hosts in the API server's certificate: 在 API server 的证书里写入所有主机的名称
  Apply the cluster's settings to kube-proxy: 把集群设置应用到 kube-proxy
  Remove the addresses of IPVS: 删除 IPVS 的地址
  Apply the cluster's settings to the kubelet: 把集群设置应用到 kubelet
  Create the Service kube-dns: 创建 Service kube-dns
  Label and taint nodes: 设置节点标签和污点
  "Change {key} in {name}": 修改 {name} 中的 {key}
  Wait until kubelets run the pods of their own files: 等待 kubelet 运行静态 Pod
  Remove flags that the kubelet does not know: 删除 kubelet 不再支持的参数
  End static pods before the new kubelet starts: 启动新 kubelet 前先停止静态 Pod
  "Upgrade this host with kubeadm to {version}": 用 kubeadm 把这台主机升级到 {version}
  "Wait until the API server of {version} is ready": 等待 {version} 的 API server 就绪
  Wait until the control plane's pods are ready: 等待控制平面的 Pod 就绪
  Update kubeadm's configuration of the cluster: 更新集群的 kubeadm 配置
  Update CoreDNS: 更新 CoreDNS
  Update kube-proxy: 更新 kube-proxy
  "Apply {name}": 应用 {name}
  "Delete node {node}": 删除节点 {node}
  "Wait until {count} nodes are ready": 等待 {count} 个节点就绪
  "Wait until {name} runs on every node": 等待 {name} 在所有节点上运行
  Wait until CoreDNS runs: 等待 CoreDNS 运行
  "Set the host's name to {name}": 把主机名设为 {name}
  Keep cloud-init from changing names: 防止 cloud-init 修改主机名
  Keep NetworkManager from managing the interfaces of pods: 不让 NetworkManager 管理 Pod 的网络接口
  Keep systemd-networkd from removing routes of network plugins: 防止 systemd-networkd 删除网络插件的路由
  Restart the kubelet if its environment has changed: 环境变量有变化时重启 kubelet
  Load kernel modules: 加载内核模块
  Set kernel parameters: 设置内核参数
  Turn swap off, now and after a reboot: 关闭 swap，重启后仍然关闭
  Configure kk's services to use no proxy: 让 kk 安装的服务不使用代理
  Remove the proxy settings of removed services: 删除已移除的服务的代理设置
  "Install {name}": 安装 {name}
  Remove its unpacked files: 删除解压出来的文件
  Copy images and settings: 复制镜像和设置
  Copy images and settings back: 把镜像和设置复制回去
  Free the space of deleted images: 释放已删除镜像占用的空间
  Start the registry again: 重新启动镜像仓库
  "Let Trivy read {path}": 允许 Trivy 读取 {path}
  "Wait until port {port} of the registry answers": 等待镜像仓库的端口 {port} 响应
  "Wait until the registry listens on port {port}": 等待镜像仓库监听端口 {port}
  "Remove release {name}": 删除 release {name}
  "Roll release {name} back to revision {revision}": 把 release {name} 回滚到修订 {revision}
  "Install release {name}": 安装 release {name}
  Stop all pods: 停止所有 Pod
  Stop remaining containers and unmount their file systems: 停止剩余的容器，并卸载它们的文件系统
  "Remove empty directories": 删除空目录
  Remove the snapshots of etcd: 删除 etcd 的快照
  "Remove {folder} if it is empty": 如果 {folder} 是空的，就删除它
  Remove the units from systemd: 从 systemd 移除服务
  Restore the host's old name: 恢复原来的主机名
  Remove tables of nftables: 删除 nftables 的表
  Remove the pods' network: 删除 Pod 网络
  Record that the host is being cleared: 记录正在清理该主机
  "Renew {name}": 续期 {name}
  Wait until the API server uses its new certificate: 等待 API server 使用新证书
  Point kubelet.conf to the kubelet's certificate: 让 kubelet.conf 指向 kubelet 的证书
  Restart kubelet if it started before its certificate was installed: 如果 kubelet 在证书安装之前启动，就重启它
  Renew the kubelet's serving certificate: 续期 kubelet 的服务端证书
  "Restart {name} if it started before its certificate was written": 如果 {name} 在证书写入之前启动，就重启它
  "Restart {name} if it started before its certificates were written": 如果 {name} 在证书写入之前启动，就重启它
  "Let the controller manager sign with {file}": 让 controller manager 用 {file} 签发证书
  "Trust the CAs in {file}": 信任 {file} 中的 CA
  "Remove the old {key} from aggregated API servers": 从聚合 API server 移除旧的 {key}
  Publish the CAs to joining hosts: 向要加入的主机公布 CA
  Restart pods of all workloads, a few at a time: 分批重启所有工作负载的 Pod
  Restart pods of the cluster's own workloads, a few at a time: 分批重启集群自身工作负载的 Pod
  Wait until every namespace has the CAs: 等待每个命名空间都有 CA
  Wait until pods of all workloads run: 等待所有工作负载的 Pod 运行
  Wait until pods of the cluster's own workloads run: 等待集群自身工作负载的 Pod 运行
  Take Docker's client off the path: 把 Docker 客户端移出 PATH
  Unmount Docker's network namespaces: 卸载 Docker 的网络命名空间
  Put Docker's client on the path: 把 Docker 客户端放进 PATH
  Stop the kubelet and the pods in Docker: 停止 kubelet 和 Docker 中的 Pod
  Lead the kubelet to containerd: 让 kubelet 使用 containerd
  "Record the runtime of {node}": 记录 {node} 的容器运行时
  "Pull {reference}": 拉取 {reference}
  "Mark {path} as the data directory of {name}": 把 {path} 标记为 {name} 的数据目录
  "Run the script {name}": 执行脚本 {name}
  Remove the route to Services: 删除到 Service 的路由
  Check where Harbor has its data: 检查 Harbor 的数据目录
  Check which Harbor runs: 检查正在运行的 Harbor 版本
  Keep the data that the previous Harbor needs: 保留旧版 Harbor 需要的数据
  Load Harbor's images: 加载 Harbor 的镜像
  Load the certificate into Harbor: 让 Harbor 加载证书
  Remove blobs from the registry's records: 从镜像仓库的记录中移除 blob
  "Remove the data of {name} from {path}": 从 {path} 删除 {name} 的数据
  Wait until Harbor is healthy: 等待 Harbor 恢复健康
  Write Harbor's configuration: 写入 Harbor 的配置
  # What this machine does.
  "Write {path}": 写入 {path}

# Headings and cells of tables.
words:
  "any value": 任意值
  "boolean": 布尔值
  "integer": 整数
  "number": 数字
  "object": 对象
  "string": 字符串
  topic: 主题
  title: 标题
  pending: 待触发
  FIRING: 告警中
  query fails: 查询失败
  not loaded: 未加载
  pod: Pod
  restarts: 重启次数
  node: 节点
  alert: 告警
  "network": Pod 网络
  "deploy": 部署
  "rollback": 回滚
  "restore": 恢复
  "backup": 备份
  "remove": 删除
  "action": 操作
  "manual": 手动
  "MISSING": 已丢失
  "external": 集群外
  "kind": 类型
  "contains": 内容
  "location": 位置
  "applications": 应用
  "before upgrade": 升级前
  "safety copy": 安全副本
  "host": 主机
  "concern": 类别
  "roles": 角色
  "role": 角色
  "system": 系统
  "kernel": 内核
  "arch": 架构
  "cpus": CPU
  "memory": 内存
  "/var free": /var 剩余
  "write": 写入延迟
  "state": 状态
  "detail": 详情
  "name": 名称
  "folder": 目录
  "service": 服务
  "what": 对象
  "there": 已有
  "for": 用于
  "may be needed": 可能需要
  "by": 来源
  "not needed": 不需要
  "own bytes": 独占空间
  "images": 镜像
  "image": 镜像
  "free": 剩余空间
  "from": 来源
  "part": 内容
  "version": 版本
  "size": 大小
  "in use": 使用中
  "last backup on host": 主机上最近的快照
  "health": 健康状态
  "expires": 到期时间
  "days left": 剩余天数
  "file": 文件
  "entry": 条目
  "digest": 摘要
  "platforms": 平台
  "to fetch": 待下载
  "run": 编号
  "when": 时间
  "command": 命令
  "bundle": 制品包
  "outcome": 结果
  "changed": 改动
  "unchanged": 无需改动
  "took": 用时
  "ended": 结束时间
  "step": 步骤
  "revision": 修订版本
  "in the cluster file": 集群配置文件中
  "purpose": 用途
  "last used": 最近使用
  "used as": 用途
  "hosts": 主机
  "nodes": 节点
  "registry": 镜像仓库
  "certificates": 证书
  "disk": 磁盘
  "drift": 配置漂移
  "services": 系统服务
  "control-plane": 控制平面
  "endpoint": API 入口
  "addons": addon
  "monitoring": 监控
  "answers": 有响应
  "ok": 正常
  "active": 运行中
  "healthy": 正常
  "DEGRADED": 异常
  "DOWN": 不可用
  "yes": "是"
  "no": "否"
  "valid": 有效
  "expires soon": 即将到期
  "EXPIRED": 已过期
  "unreadable": 无法读取
  "not read": 未读取
  "no, started before": 否，启动时间更早
  "no, uses another": 否，使用另一个
  "not running": 未运行
  "unreachable": 无法连接
  "ready": 就绪
  "images are missing": 缺少镜像
  "installed bundle": 当前制品包
  "previous bundle": 上一个制品包
  "older bundle": 更早的制品包
  "missing": 缺失
  "damaged": 已损坏
  "the tag points to another image": tag 指向另一个镜像
  "done": 完成
  "failed": 失败
  "interrupted": 中断
  "unfinished": 未完成
  "to copy": 待复制
  "in the base": base 里有
  "cached": 已缓存
  "component": 组件
  "packages of": 软件包
  "site": 现场
  "product": 产品
  "release": 发布
  "since": 交付日期
  "age in days": 导出天数
  "newer releases": 更新的发布数
  "days since receipt": 回执天数
  "imported": 已导入
  "none": 无
  "overdue": 逾期
  "uncertain": 不确定
  "found": 找到的内容
  "as of": 截至
  "fixed in": 修复版本
  "image or file": 镜像或文件
  "severity": 严重程度
  "advisory": 公告
  "critical": 严重
  "high": 高危
  "medium": 中危
  "low": 低危
  "unrated": 未评级
  "nothing new": 没有新内容
  "delta to": 基于
  "sites": 现场
  "namespace": 命名空间
  "application": 应用
  "address": 地址
  "change interrupted": 变更中断
  "rollback interrupted": 回滚中断
  "removed, data is kept": 已移除，数据保留
  "can be rolled back": 可以回滚
  "old": 旧
  "new": 新
  "in manifest": 清单中
  "named by": 来源
  "added": 已加入
  "key": 公钥
  "status": 状态
  "components": 组件
  "installed": 已安装
  "upgraded": 已升级
  "signed by": 签名者
  "signed": 签名时间
  "about": 应用
  "journal": 执行记录

texts:
  # change/approval
  "nothing was changed": "没有做任何改动"
  # cli/app/config
  "{path} answers all questions.": "{path} 已回答全部问题。"
  "{path} has {new} new settings.": "{path} 新增了 {new} 项设置。"
  # cli/artifact/check_pins
  "{components} downloads, {images} images and {charts} charts are published. Not checked: {skipped}": "{components} 个下载文件、{images} 个镜像和 {charts} 个 chart 均已发布。未检查：{skipped}"
  # cli/artifact/export
  "{path}: {size}, {components} components, {images} images ({blobs} blobs), in {took}\ndigest {digest}": "{path}: {size}，{components} 个组件，{images} 个镜像（{blobs} 个 blob），用时 {took}\ndigest {digest}"
  # cli/artifact/images
  "{path}: {size}, {images} images for {platform}": "{path}: {size}，{images} 个 {platform} 镜像"
  # cli/artifact/import
  "{name} is in {store}: {written} contents written ({size}), {found} existed, in {took}\ndigest {digest}": "{name} 已导入 {store}：写入 {written} 项内容（{size}），{found} 项已存在，用时 {took}\ndigest {digest}"
  # cli/artifact/join
  "{path}: {size} of {parts} parts, in {took}\ndigest {digest}": "{path}: {size}，由 {parts} 个分卷合并，用时 {took}\ndigest {digest}"
  # cli/artifact/packages
  "{path}: {packages} packages, {size}\n\nName it in the manifest:": "{path}: {packages} 个软件包，{size}\n\n请写进清单："
  # cli/artifact/sign
  "{path} is signed by {signer}": "{path} 已由 {signer} 签名"
  "\n  endorsed by {by}": "\n  由 {by} 背书"
  # cli/artifact/split
  "{parts} of {count} parts, in {took}\ndigest {digest}": "共 {count} 卷，写入 {parts} 卷，用时 {took}\ndigest {digest}"
  # cli/artifact/store
  "removed {bundles} bundles and {contents} contents ({size})": "已删除 {bundles} 个制品包和 {contents} 项内容（{size}）"
  # cli/artifact/verify
  "{path} is undamaged: {components} components, {images} images ({blobs} blobs)\ndigest {digest}": "{path} 完好：{components} 个组件，{images} 个镜像（{blobs} 个 blob）\ndigest {digest}"
  "\nsigned by {signer}": "\n签名者 {signer}"
  "\nsigned; --key checks by whom": "\n已签名；用 --key 校验签名者"
  " to ": "-"
  " and ": ", "
  "; not here: {missing}": "；不在这里的分卷：{missing}"
  "undamaged: {whole} of {count} parts of {name}{elsewhere}": "{name} 共 {count} 卷，完好的分卷：{whole}{elsewhere}"
  # cli/cache
  "would remove {files} files and {unfinished} unfinished downloads, {size}; {kept} would stay": "将删除 {files} 个文件和 {unfinished} 个未完成的下载，共 {size}；保留 {kept}"
  "removed {files} files and {unfinished} unfinished downloads, {size}; {kept} stay": "已删除 {files} 个文件和 {unfinished} 个未完成的下载，共 {size}；保留 {kept}"
  "{size} of that becomes free once you delete the exported bundles that hold it": "其中 {size} 还被导出的制品包占用，删除这些制品包后才会释放"
  # cli/chinese/mistakes
  "unexpected argument {argument}": "没有参数 {argument}"
  "unknown command {name}": "没有命令 {name}"
  "{argument} is required": "缺少参数 {argument}"
  "{argument} needs a value": "参数 {argument} 需要一个值"
  "invalid value {value} for {argument}": "参数 {argument} 的值 {value} 无效"
  "{argument} cannot be used with {other}": "参数 {argument} 不能与 {other} 同时使用"
  "{argument} cannot be repeated": "参数 {argument} 只能使用一次"
  "possible values: {values}": "可选值：{values}"
  "did you mean {close}?": "是不是想写 {close}？"
  "usage: {usage}": "用法：{usage}"
  "--help explains the command": "加 --help 查看说明"
  # cli/cri
  "The chosen nodes now run their pods in containerd.": "所选节点已改用 containerd 运行 Pod。"
  # cli/examples
  "Examples:": "示例："
  "Manual:": "手册："
  # cli/key
  "{private} is the private key: keep it secret, and keep a backup\n{public} is the public key for sites:\n{line}": "{private} 是私钥：请妥善保密，并做好备份\n{public} 是公钥，供现场使用：\n{line}"
  "{path}: {by} endorses {key}": "{path}: {by} 为 {key} 背书"
  "no keys: bundles need no signature": "没有公钥：制品包不需要签名"
  "\nbundle {name}: release {release} was accepted": "\n制品包 {name}: 已接受发布 {release}"
  # cli/lease
  "no run holds a host of this cluster": "没有任务占用这个集群的主机"
  "released: {hosts}": "已解除租约：{hosts}"
  # cli/man
  "{count} pages written to {folder}": "已把 {count} 个手册页写入 {folder}"
  # cli/manifest
  "matches upstream": "与上游一致"
  "is unchanged": "没有变化"
  "is written": "已写入"
  "{path} {state}: {components} components, {images} images ({blobs} blobs), {files} files": "{path} {state}：{components} 个组件，{images} 个镜像（{blobs} 个 blob），{files} 个文件"
  # cli/receipt
  "not exported from this machine": "不是从这台机器导出的"
  # cli/support_bundle
  "not reached: {missing}": "未能收集：{missing}"
  "{path}: {files} files, {size}": "{path}: {files} 个文件，{size}"
  # cluster/sample
  "# A cluster with three control planes that also run etcd, a worker, and the registry that all of them pull from.\n# Replace names, addresses, users and keys with yours. A line that begins with # and no space after it is a field\n# with its default: remove the # to change it. kk create cluster refuses the fields that kk does not support, and names them.\n#\n#   kk config view -f FILE     shows this file with every default filled in\n#   kk create cluster -f FILE -a BUNDLE     installs it\n": "# 三个控制平面节点（同时运行 etcd）、一个工作节点，以及各节点拉取镜像的镜像仓库。\n# 请换成自己的名称、地址、用户和密钥。# 后面没有空格的行是带默认值的字段：去掉 # 就可以修改。\n# kk create cluster 会拒绝 kk 不支持的字段，并指出是哪些。\n#\n#   kk config view -f FILE     查看补全默认值之后的内容\n#   kk create cluster -f FILE -a BUNDLE     安装集群\n"
  # fleet/reason
  "there is no valid receipt": "没有有效的回执"
  "the receipt is overdue, so the release may have changed": "回执已逾期，现场可能已更换版本"
  "the newest receipt does not list the site's products": "最新的回执没有列出现场的全部产品"
  "a product of the site has no current receipt": "现场有产品缺少最新的回执"
  "a record is invalid": "记录无效"
  "the release is not on record": "该发布没有登记"
  "the SBOM does not record its coverage": "SBOM 没有记录其覆盖范围"
  "the package list is incomplete": "软件包列表不完整"
  "no SBOM covers this package type": "没有 SBOM 覆盖这类软件包"
  "unidentified Java classes may belong to the package": "有无法识别的 Java 类可能属于该软件包"
  "the version or tag does not decide it": "无法根据版本或标签判断"
  "the advisory covers only other distributions or releases": "公告只涉及其他发行版或其他版本"
  "the advisory gives no final status for this version": "公告没有给出该版本的最终状态"
  "no release contains anything of this name": "所有发布中都没有这个名称"
  "an advisory cannot be evaluated": "有公告无法评估"
  "{reason} ({detail})": "{reason}（{detail}）"
  "{reason} ({detail}; {more} more)": "{reason}（{detail}；另有 {more} 项）"
  # jobs/adopt
  "Adopt cluster {name} with {nodes} nodes? etcd members are moved one by one; pods keep running.": "纳管有 {nodes} 个节点的集群 {name} 吗？etcd 成员逐个切换，Pod 继续运行。"
  # jobs/app/backups
  "Delete it?": "确定删除吗？"
  "A rollback from {version} can then no longer restore the data.\n": "之后从 {version} 回滚时将无法恢复数据。\n"
  "This deletes the backup {id} of {name} permanently.\n": "将永久删除 {name} 的备份 {id}。\n"
  "This deletes {location} permanently.\n": "将永久删除 {location}。\n"
  # jobs/app/config
  "# Answers of this site for {name} {version}\n": "# 本现场对 {name} {version} 的回答\n"
  " [name of the file]": "（文件名）"
  "there is no file {text}": "没有文件 {text}"
  # jobs/app/deploy
  "Deploy it?": "确定部署吗？"
  # jobs/app/remove
  "This removes {name} with ALL ITS DATA: everything in the namespace {name}, and these volumes with the backups on them: {volumes}\nBackups outside the cluster are kept.\n": "将删除 {name} 及其全部数据：命名空间 {name} 中的所有内容，以及这些卷和其中的备份：{volumes}\n集群之外的备份会保留。\n"
  "This removes {name}. Its Secrets are kept, and so are these volumes, with their data and backups: {volumes}\n": "将删除 {name}，保留它的 Secret，以及这些卷和其中的数据、备份：{volumes}\n"
  "Remove it?": "确定删除吗？"
  # jobs/app/restart
  "This restarts the pods of {list} in {name}. A service with a volume and one pod is down meanwhile.\n": "将重启 {name} 中 {list} 的 Pod。带卷且只有一个 Pod 的服务在此期间不可用。\n"
  "Restart them?": "确定重启吗？"
  # jobs/app/restore
  "Restore it?": "确定恢复吗？"
  # jobs/app/rollback
  "Roll back?": "确定回滚吗？"
  # jobs/app/schedule
  "This installs the backup schedule of {name} on {host}, and takes a backup there.\n": "将在 {host} 上安装 {name} 的定时备份，并在那里执行一次备份。\n"
  # jobs/app/set
  "Apply the settings?": "确定应用这些设置吗？"
  # jobs/certs/renew
  "No certificate of cluster {name} needs renewal. Services that still use an older certificate are restarted, one host at a time. Continue?": "集群 {name} 没有需要续期的证书。仍在使用旧证书的服务会逐台重启。继续吗？"
  "These certificates of cluster {name} are renewed:\n{list}\nThe services that use them are restarted: etcd members and control planes one by one, kubelets and the registry too. Pods keep running.\nRenew them?": "将续期集群 {name} 的这些证书：\n{list}\n使用它们的服务会重启：etcd 成员和控制平面逐台重启，kubelet 和镜像仓库也会重启。Pod 继续运行。\n确定续期吗？"
  # jobs/certs/rotate
  "The rotation of {list} continues with {pass}.": "继续更换 {list}，从这一轮开始：{pass}。"
  "These CAs of cluster {name} are replaced: {list}.": "将更换集群 {name} 的这些 CA：{list}。"
  "Pods keep running.": "Pod 继续运行。"
  "All Deployments, DaemonSets and StatefulSets restart their pods in a rolling update, and kk waits for them. You must restart pods of Jobs, of paused Deployments and of workloads that update OnDelete, and pods without a controller.": "所有 Deployment、DaemonSet 和 StatefulSet 会滚动重启 Pod，并等待完成。以下 Pod 需要你自行重启：Job 的、已暂停的 Deployment 的、更新策略为 OnDelete 的，以及没有控制器管理的。"
  "The cluster's own pods are restarted. The command ends after the first pass, so that you can restart yours.": "只重启集群自身的 Pod；第一轮之后命令结束，由你重启业务 Pod。"
  "{first}\nAll certificates that they signed are replaced. Each of three passes restarts etcd members and control planes one by one, and kubelets. {pods}\nOther kubeconfigs of this cluster stop working at the end.\nReplace them?": "{first}\n由它们签发的证书会全部重新签发。每一轮都会逐台重启 etcd 成员和控制平面，并重启 kubelet。{pods}\n完成后，其他人手中的 kubeconfig 会失效。\n确定更换吗？"
  # jobs/create/config/from_cluster
  "# Written from a running cluster. Check the logins of all hosts before you use it: the API does not know them.\n# A line that begins with # and no space after it is a field with its default.\n#\n#   kk config view -f FILE     shows this file with every default filled in\n#   kk adopt -f FILE -a BUNDLE     adopts the cluster\n": "# 根据正在运行的集群生成。API 里没有主机的登录信息，使用前请逐台检查。\n# # 后面没有空格的行是带默认值的字段。\n#\n#   kk config view -f FILE     查看补全默认值之后的内容\n#   kk adopt -f FILE -a BUNDLE     纳管这个集群\n"
  # jobs/create/newcomers
  "Install cluster {name} on this machine?": "在本机安装集群 {name} 吗？"
  "Install cluster {name} on {hosts} hosts?": "在 {hosts} 台主机上安装集群 {name} 吗？"
  "Every host is already in cluster {name}. Update all {hosts} hosts?": "所有主机都已在集群 {name} 中。按集群配置文件更新全部 {hosts} 台主机吗？"
  "Add {new} to cluster {name}?": "把 {new} 加入集群 {name} 吗？"
  # jobs/create/this_machine
  "Wrote {file}: Kubernetes {version} on this machine, {name} at {address}. To install with other settings, edit it and run the command again.": "已写入 {file}：在本机 {name}（{address}）上安装 Kubernetes {version}。如需使用其他设置，请编辑该文件后重新运行此命令。"
  "Kubernetes {version} on this machine, {name} at {address}. Without --dry-run, kk writes {file} for it.": "在本机 {name}（{address}）上安装 Kubernetes {version}。不带 --dry-run 运行时会写入 {file}。"
  "The bundle has no monitoring. kk create manifest --with-addons monitoring packs it.": "制品包中没有监控组件。可用 kk create manifest --with-addons monitoring 打包。"
  # jobs/cri
  "This moves these nodes from Docker to containerd, one by one: {nodes}\n  each node is drained, and its pods are created again\n  Docker is removed with its images\nMigrate them?": "将把这些节点逐台从 Docker 迁移到 containerd：{nodes}\n  每个节点会先排空，它的容器会重新创建，Docker 和其中的镜像会被删除\n确定迁移吗？"
  # jobs/delete/cluster
  "  the snapshots of etcd in {backups} on {members}\n  the registry with all its images on {registries}": "  {members} 上 {backups} 里的 etcd 快照\n  {registries} 上的镜像仓库及其全部镜像"
  "Snapshots of etcd stay in {backups} on {members}.": "{members} 上 {backups} 里的 etcd 快照会保留。"
  "This removes cluster {name} permanently:\n  Kubernetes, containerd and every pod on {nodes}\n  etcd with all its data on {members}\n{rest}\nDelete it?": "将彻底删除集群 {name}：\n  {nodes} 上的 Kubernetes、containerd 和全部 Pod\n  {members} 上的 etcd 及其全部数据\n{rest}\n确定删除吗？"
  # jobs/delete/node
  "  nothing is changed on the host itself, because it is lost": "  主机已经无法使用，不在它上面执行任何操作"
  "  its pods move to other nodes; their data on this node is lost\n  Kubernetes, containerd and etcd are removed from it with their data": "  它的 Pod 会迁移到其他节点，保存在本机的数据会丢失\n  删除它上面的 Kubernetes、containerd 和 etcd，以及它们的数据"
  "This removes {host} ({roles}) from cluster {name}:\n{effects}\nDelete it?": "将从集群 {name} 移除 {host}（{roles}）：\n{effects}\n确定移除吗？"
  # jobs/delete/registry
  "All its images are deleted, also those that others pushed: {data}.": "全部镜像都会删除，包括其他人推送的：{data}。"
  "Its images stay in {data}; kk init registry uses them again.": "镜像保留在 {data}，执行 kk init registry 后可以继续使用。"
  "This removes the registry on {hosts}.\n{images}\nNodes cannot pull images until there is a registry again. Delete it?": "将删除 {hosts} 上的镜像仓库。\n{images}\n重新安装镜像仓库之前，节点无法拉取镜像。确定删除吗？"
  # jobs/etcd/restore
  "of {time} from {member}, revision {revision}, {keys} keys": "{time} 取自 {member}，revision {revision}，{keys} 个键"
  "of an unknown time: it has no description beside it": "创建时间未知：快照旁边没有说明文件"
  "No etcd member is healthy now.": "目前没有健康的 etcd 成员。"
  "etcd WORKS now on {hosts}, at revision {revision}.": "注意：{hosts} 上的 etcd 目前工作正常，revision 为 {revision}。"
  "This restores cluster {name} from the snapshot {file}\n  {origin}, {size}\nAll changes in Kubernetes since then are lost: objects, their status, Secrets, signed certificates.\n  {now}\nThe control plane on {control} and etcd on {members} are down during the restore; pods keep running.\nThe old data is kept on the hosts, as {data}.before-restore-{time}, or within it where it is a mount point.\nRestore it?": "将把集群 {name} 恢复到快照 {file}\n  {origin}，{size}\n快照之后 Kubernetes 的所有改动都会丢失，包括对象、Secret 和已签发的证书。\n  {now}\n恢复期间，{control} 上的控制平面和 {members} 上的 etcd 停止服务，Pod 继续运行。旧数据保留在主机的 {data}.before-restore-{time}；如果数据目录是挂载点，则保留在它里面。\n确定恢复吗？"
  # jobs/init
  "Prepare the operating systems of all hosts of cluster {name}?": "配置集群 {name} 所有主机的操作系统吗？"
  "Install the registry of cluster {name} on {hosts}, and push the bundle's images into it?": "在 {hosts} 上安装集群 {name} 的镜像仓库，并推送制品包里的镜像吗？"
  "Install the registry of cluster {name} on {hosts}?": "在 {hosts} 上安装集群 {name} 的镜像仓库吗？"
  # jobs/move_cluster
  "etcd continues with the data of {lead}, which is the newest; {others} join it again, and their former data is kept.\n": "etcd 以 {lead} 的数据为准（它的数据最新），{others} 作为新成员重新加入，原有数据保留在这些主机上。\n"
  "This gives cluster {name} the addresses that {file} has for its {count} hosts.\n{etcd}Control planes, kubelets and pods in the network of the hosts restart. All data is kept.\nContinue?": "将按 {file} 中的新地址更新集群 {name} 的 {count} 台主机。\n{etcd}控制平面、kubelet 和使用主机网络的 Pod 会重启，所有数据都会保留。\n继续吗？"
  # jobs/registry/backup
  "This replaces the registry on {name} by the backup in {place}.\nImages, projects and accounts that came after the backup are lost. The registry is stopped meanwhile. Restore it?": "将用 {place} 中的备份替换 {name} 上的镜像仓库。\n备份之后新增的镜像、项目和账号都会丢失。恢复期间镜像仓库停止服务。确定恢复吗？"
  # jobs/registry/repair
  "These images are incomplete in the registry:\n  {images}\nPush them again?": "镜像仓库中的这些镜像不完整：\n  {images}\n重新推送吗？"
  # jobs/upgrade/texts
  "This upgrades cluster {name}: {releases}\n  before each release, images are placed on all nodes and a snapshot of etcd is fetched\n  control planes are upgraded one by one, then workers in batches; each node is drained first\nUpgrade it?": "将升级集群 {name}：{releases}\n  每升一个次版本之前，先把镜像放到所有节点，并取回一份 etcd 快照\n  控制平面逐台升级，然后分批升级工作节点，期间它们的 Pod 会迁移到其他节点\n确定升级吗？"
  # plan/preview
  "Plan for cluster {cluster}: {stages} stages, {steps} steps on {hosts} hosts; {differing} of {all} parts would change\n": "集群 {cluster} 的计划: {hosts} 台主机，{stages} 个阶段，{steps} 个步骤；共 {all} 项，其中 {differing} 项会改变\n"
  "after {after}": "在 {after} 之后"
  # plan/summary
  "{name} {version}, on the kept data of {from}": "{name} {version}，使用 {from} 保留的数据"
  "{name} {version}, on kept data of an UNKNOWN version": "{name} {version}，使用保留的数据，其版本未知"
  "{name} {version}, new at this site": "{name} {version}，首次安装"
  "  new      {part}: {new}": "  新增 {part}: {new}"
  "  removed  {part}; its volumes are kept": "  移除 {part}，保留它的卷"
  "  removed  {part}": "  移除 {part}"
  "  changed  {part}: its values or templates": "  变更 {part}: values 或模板"
  "  changed  the file {path}": "  变更 文件 {path}"
  "  same     images and fields of {same} others": "  不变 其他 {same} 个组件的镜像和字段"
  "  changed  {part} {field}: {old} → {new}": "  变更 {part} {field}: {old} → {new}"
  "  https    a new certificate from kk's CA; clients must trust {ca}": "  HTTPS 由 kk 的 CA 签发新证书；客户端需要信任 {ca}"
  "  https    the site's certificate from {issuer}, valid until {end}": "  HTTPS 使用现场的证书，签发者 {issuer}，有效期至 {end}"
  "  volume   {name}: {from} → {to}; it cannot shrink again": "  卷 {name}: {from} → {to}，之后不能缩小"
  "  setting  {name}: {old} → {new}": "  设置 {name}: {old} → {new}"
  "  default  {name}: the vendor has changed it from {old} to {new}; here it is {here}": "  默认值 {name}: 供应商把它从 {old} 改为 {new}；本现场的值是 {here}"
  "  secrets  have changed; the pods that use them restart": "  机密设置有变化，使用它们的 Pod 会重启"
  "  migrate  WITHOUT A BACKUP": "  数据迁移 不备份！"
  "  migrate  after a backup of {backup}": "  数据迁移 先备份 {backup}"
  "  backup   of {backup}, before the stores change": "  备份 变更数据存储之前先备份 {backup}"
  "  downtime the services are stopped until the new version starts": "  停机 服务会停止，直到新版本启动"
  "  rollback the previous version works with the new data": "  回滚方式 旧版本可以直接使用新数据"
  "  rollback a command of the new version undoes the migration": "  回滚方式 由新版本的命令撤销迁移"
  "  rollback the backup is restored; later writes are then only in a safety copy": "  回滚方式 恢复备份；此后写入的数据只保留在安全副本中"
  "  rollback IS NOT POSSIBLE once the migration has started": "  回滚方式 迁移开始后无法回滚！"
  "  warning  this version has no migration: if you skip a release that has one, deploy that first": "  注意 此版本没有数据迁移：如果跳过了带迁移的版本，请先部署那个版本"
  "  password {setting} is changed in the store, by the vendor's command": "  密码 用供应商的命令在数据存储中修改 {setting}"
  "  delete   the old backup {id} of {time}": "  删除 {time} 的旧备份 {id}"
  "  replace  the lost volumes {claims} by empty ones": "  替换 用空卷替换已丢失的卷 {claims}"
  "  stores   keep their newer image, which has already run on their volumes": "  数据存储 保留较新的镜像，因为它已在这些卷上运行过"
  "  restore  {parts} from the backup {id} of {time}; later writes are no longer in the application": "  恢复 用 {time} 的备份 {id} 恢复 {parts}；此后写入的数据将不在应用中"
  "  data     a command of {from} undoes its migration": "  数据 由 {from} 的命令撤销迁移"
  "  data     stays as it is": "  数据 保持不变"
  "  copy     of the current {copied} is taken first, and kept until you delete it": "  副本 先为当前的 {copied} 保存安全副本，直到手动删除"
  "  migrate  the restored data to the deployed version": "  数据迁移 把恢复的数据迁移到当前部署的版本"
  "  downtime the services are stopped meanwhile": "  停机 在此期间服务会停止"
  # site/facts
  "{count} checks failed; no host was changed": "{count} 项检查不通过，没有改动任何主机"
  # ui/addon
  "nothing would change": "没有需要改动的内容"
  ". ": "。"
  # ui/artifact
  "{images} images and {components} binaries of the artifact are in the cache.": "制品中的 {images} 个镜像和 {components} 个程序已在缓存中。"
  "\nThe export downloads: {missing}": "\n导出时会下载：{missing}"
  "\nOS packages are not converted: {packages}": "\n没有取出系统软件包：{packages}"
  "\n\nmake a bundle  kk artifact export -m {file}": "\n\n制作制品包  kk artifact export -m {file}"
  "1 image": "1 个镜像"
  "{count} images": "{count} 个镜像"
  "1 repository": "1 个仓库"
  "{count} repositories": "{count} 个仓库"
  "Serving {images} in {repositories} of {path} on {url}; Ctrl-C stops it.": "正在 {url} 提供 {path} 中的 {images}（{repositories}）；按 Ctrl-C 停止。"
  "{file} has settings that kk does not support, with any bundle.": "{file} 中有 kk 不支持的设置，与制品包无关。"
  "The bundle has everything.": "制品包齐全。"
  "The bundle is not complete: {count} missing.": "制品包不齐全：缺少 {count} 项。"
  # ui/etcd
  "snapshot     {file}\non its host  {on_host}\nof           {time}, etcd {version} on {member}\nholds        revision {revision}, {keys} keys, {size}\nhash         {hash}\nsha256       {sha256}": "快照      {file}\n主机上    {on_host}\n来自      {member}，etcd {version}，{time}\n内容      revision {revision}，{keys} 个 key，{size}\nhash      {hash}\nsha256    {sha256}"
  # ui/explain
  "KIND": "文件"
  "FIELD": "字段"
  "TYPE": "类型"
  "REQUIRED": "必填"
  "yes": "是"
  "DEFAULT": "默认值"
  "A secret: it is never shown, logged or journalled.": "机密：不会显示，也不会写入任何日志。"
  "AFTER A CHANGE IN THE FILE OF A RUNNING CLUSTER": "集群运行后再修改它"
  "VALUES": "可选的值"
  "FIELDS": "下级字段"
  "list of {elements}": "{elements}列表"
  "map of {values}": "映射，值为{values}"
  "kk apply: {how}": "kk apply：{how}。"
  "nothing: {whom}": "没有影响：{whom}。"
  "refused: {reason}. Instead: {instead}": "不能修改：{reason}。{instead}。"
  ", required": "，必填"
  ", default {default}": "，默认 {default}"
  # ui/flow
  " of {total}": " / {total}"
  ", {left} left": ", 剩余 {left}"
  # ui/found_images
  "No images are named.": "没有找到镜像。"
  "Without a tag, or with the tag latest, an image may change at any time:\n{unpinned}": "没有写 tag 或 tag 为 latest 的镜像，内容随时可能变化：\n{unpinned}"
  "Charts that the manifest lacks:": "清单中没有的 chart："
  "Added to charts of the manifest:": "已加入清单的 chart："
  "{first} and {more} more": "{first} 等，另有 {more} 处"
  # ui/history
  "There are no runs for this site yet.": "这个现场还没有执行记录。"
  "run {run}: the run before it is missing, was changed, or has lost its end": "第 {run} 次执行：前一次执行的记录缺失、被修改，或缺少末尾"
  "run {run}: line {before} was changed, or lines behind it are missing": "第 {run} 次执行：第 {before} 行被修改，或后面缺少内容"
  "run {run}: line {line} has no digest: another program or an older kk wrote it": "第 {run} 次执行：第 {line} 行没有摘要：由其他程序或旧版 kk 写入"
  "{receipt}: the journals have all that it saw": "{receipt}: 执行记录包含出具回执时的全部内容"
  "{receipt}: the journals were changed since, or it is of another site": "{receipt}: 出具回执后执行记录被修改，或回执来自其他现场"
  "{receipt}: it is of an earlier kk, and says nothing of the journals": "{receipt}: 由旧版 kk 出具，没有执行记录的信息"
  "runs {first} to {last}: an earlier kk wrote no digests, so changes to them cannot be detected": "第 {first} 至 {last} 次执行：旧版 kk 没有写入摘要，无法判断是否被修改"
  "runs verified as unmodified: {checked}": "未被修改的执行记录：{checked} 次"
  "last line  {head}": "末行摘要  {head}"
  " after {took}": "，用时 {took}"
  "run {number}  {command}\nbegan   {began}\nended   {end}{took}\n": "第 {number} 次  {command}\n开始    {began}\n结束    {end}{took}\n"
  "bundle  {bundle}\n": "制品包  {bundle}\n"
  "{changed} changed": "改动 {changed} 处"
  "{held} unchanged": "{held} 处无需改动"
  "FAILED": "失败"
  "done": "完成"
  "failed at {step} on {host}": "在 {host} 的 {step} 失败"
  "failed": "失败"
  "interrupted": "中断"
  "unfinished, failed at {step} on {host}": "未完成，在 {host} 的 {step} 失败"
  "unfinished": "未完成"
  # ui/manual
  "{list}\n\nkk docs TOPIC prints one.": "{list}\n\n用 kk docs 主题 查看内容。"
  # ui
  "{command}: 1 host, {changed} changed, {time}": "{command}: 1 台主机，改动 {changed} 处，用时 {time}"
  "{command}: {hosts} hosts, {changed} changed, {time}": "{command}: {hosts} 台主机，改动 {changed} 处，用时 {time}"
  "note:": "提示:"
  "error:": "错误:"
  "because:": "原因:"
  "hint:": "建议:"
  # ui/narrator
  "{title}: done in {time}": "{title}: 完成，用时 {time}"
  "no change": "无需改动"
  "{count} changed": "改动 {count} 处"
  "  {host}: {title}: {what}, {time}": "  {host}: {title}: {what}，{time}"
  "  {host}: {title}: FAILED {reason}": "  {host}: {title}: 失败 {reason}"
  "warning: {message}": "警告: {message}"
  "note: {message}": "提示: {message}"
  # ui/notice
  "{id}: {summary}\n": "{id}：{summary}\n"
  "  - {package} in {places}\n": "  - {package}，位于 {places}\n"
  "Other parts of this site may be affected too:": "贵现场的其他部分也可能受影响："
  "We cannot tell yet whether this site is affected:": "目前无法确定贵现场是否受影响："
  "Please send us the output of kk receipt --all.\n": "请把 kk receipt --all 的输出发给我们。\n"
  "Security advisory for the site {site}\n\n": "致现场 {site} 的安全公告\n\n"
  "\nAs of {date}, this site has imported, but not installed, {release}. It contains:\n": "\n截至 {date}，贵现场已导入但未安装 {release}，其中包含：\n"
  "\nAs of {date}, this site runs {release}. It contains:\n": "\n截至 {date}，贵现场正在使用 {release}，其中包含：\n"
  "It is fixed in {fix}. Please upgrade. The delta has about {size}.\n": "{fix} 已修复该问题，请升级。增量包约 {size}。\n"
  "It is fixed in {fix}. Please upgrade.\n": "{fix} 已修复该问题，请升级。\n"
  "No release is known to fix it yet. You will hear from us.\n": "目前还没有确认已修复该问题的版本，我们会另行通知。\n"
  "Our information is old. Please send a new receipt (kk receipt), also if you have upgraded since.\n": "我们掌握的信息较旧。请重新出具回执（kk receipt），已经升级的现场也请出具。\n"
  # ui/outcome
  "\nThis plan is saved in {file}; --plan {file} runs it.": "\n计划已保存到 {file}；用 --plan {file} 执行。"
  "nodes cannot be listed: {error}\n": "无法列出节点：{error}\n"
  "\nkubeconfig   {kubeconfig}\nshow nodes   kubectl --kubeconfig {kubeconfig} get nodes\n": "\nkubeconfig  {kubeconfig}\n查看节点    kubectl --kubeconfig {kubeconfig} get nodes\n"
  "show state   kk status -f {file}\n": "查看状态    kk status -f {file}\n"
  "monitoring   {monitoring}, as admin with the password in {password}\n": "监控        {monitoring} （用户名 admin，密码在 {password}）\n"
  "web console  {console}{query}, with the same login\n": "管理界面    {console}{query} （用户名和密码同监控）\n"
  "read only    as viewer, with the password in monitoring-viewer.password beside it\ncertificate  browsers warn of it until they trust {ca}\n": "只读用户    viewer，密码在同一目录的 monitoring-viewer.password\n证书        浏览器会提示证书不受信任，导入 {ca} 后不再提示\n"
  "\nThese addons still have the former addresses. An update needs the bundle:\n": "\n这些 addon 仍在使用旧地址，更新它们需要制品包：\n"
  "continue     kk create cluster {files}\n": "继续安装    kk create cluster {files}\n"
  " at {address}": "，地址 {address}"
  ", account {account}": "，账号 {account}"
  "registry     {name}\n": "镜像仓库    {name}\n"
  "CA           {ca}\n": "CA          {ca}\n"
  "push images  kk artifact images push {files}\n": "推送镜像    kk artifact images push {files}\n"
  "nodes        pull on port {port}, with an account that cannot push\n": "节点        用只读账号从端口 {port} 拉取镜像\n"
  "The cluster is adopted. Show the differences to {file}, then apply them:\n\nkk apply {files} --dry-run\nkk apply {files}": "集群已纳管。请先查看与 {file} 的差异，再应用：\n\nkk apply {files} --dry-run\nkk apply {files}"
  "{name} is no longer in the cluster. Remove it from {file} now:\n": "{name} 已不在集群中。请马上从 {file} 中删除：\n"
  "Until then, kk create cluster and kk add nodes would add it again.": "否则下次执行 kk create cluster 或 kk add nodes，它又会加入集群。"
  "\nIf {name} ever starts again, it does not know that it was removed: run kk delete node {name} again, without --gone, before you remove its lines.": "\n{name} 如果以后又开机，它并不知道自己已被移除：请先不加 --gone 再执行一次 kk delete node {name}，然后再删除这些行。"
  "etcd is restored, and the cluster is ready.\nThe old data is on the members' hosts as {data}.before-restore-{time}, or as before-restore-{time} in {data} where that is a mount point. Remove it when you no longer need it.": "etcd 已恢复，集群已就绪。\n旧数据保留在各成员主机的 {data}.before-restore-{time}；如果 {data} 是挂载点，则在其中的 before-restore-{time}。不再需要时请删除。"
  # ui/precheck
  "\n\n-  not installed; what the cluster needs of it is named below as missing": "\n\n-  未安装；集群必需而缺少的程序会在下面列出"
  "warning:": "警告:"
  "ready, 1 warning": "就绪，1 个警告"
  "ready, {warnings} warnings": "就绪，{warnings} 个警告"
  "{errors} errors": "{errors} 个错误"
  # ui/question
  "There is no terminal to ask on; --yes answers yes.": "当前环境无法询问；加 --yes 表示同意。"
  "The host {host} at {endpoint} is not known yet. The fingerprint of its {algorithm} key is\n  {fingerprint}\nCompare it with the output of `ssh-keygen -lf {file}` on the host. Trust this key?": "首次连接主机 {host}（{endpoint}）。它的 {algorithm} 公钥指纹是\n  {fingerprint}\n请与主机上 ssh-keygen -lf {file} 的输出核对。信任这个公钥吗？"
  # ui/registry
  "{part} of {whole}": "{part} / {whole}"
  "{registry}, bundle {bundle}": "{registry}，制品包 {bundle}"
  "{all}; nothing to repair": "{all}，无需修复"
  "{all}; repaired: {count}\n  {repaired}": "{all}，修复了 {count} 个\n  {repaired}"
  "all {images} images are complete in {registry}": "{registry} 中的 {images} 个镜像全部完整"
  # ui/sites
  "There are no sites on record yet. kk sites add registers one.": "还没有登记现场。用 kk sites add 登记。"
  "{file}: a receipt of {site}, now {path}": "{file}: {site} 的回执，已存为 {path}"
  "{file}: a receipt of {site} that is on record already": "{file}: {site} 的回执，此前已登记"
  "{file}: a support bundle of {site}, now {path}": "{file}: {site} 的支持包，已存为 {path}"
  "{file}: a support bundle of {site} that is on record already": "{file}: {site} 的支持包，此前已登记"
  "{file}: a release, now {path}": "{file}: 已登记的发布，位于 {path}"
  "{file}: a release that is on record already, {path}": "{file}: 此前已登记的发布，位于 {path}"
  # ui/status
  "not checked: {concern} on {hosts}: {reason}\n": "未检查：{hosts} 上的{concern}：{reason}\n"
  "all that could be checked is healthy": "能检查的项目都健康"
  "the cluster is healthy": "集群健康"
  "the cluster is not healthy": "集群不健康"
  # ui/terminal
  "{sign} and {more} more hosts": "{sign} 另有 {more} 台主机"
  # ui/timeline
  "Run {run} took {took}. It waited for the steps with #: a shorter one of these makes it shorter.": "第 {run} 次执行用时 {took}。带 # 的步骤决定总时长，缩短它们才能缩短总时长。"
  # ui/vulnerabilities
  "Advisories checked: {count}. {summary}": "已检查 {count} 条公告。{summary}"
  "Affected by {affecting} of {count} advisories; unknown for {undecided}": "受 {count} 条公告中的 {affecting} 条影响；{undecided} 条无法确定"
  "Not affected by any of {count} advisories": "不受这 {count} 条公告影响"
  "Unknown: none of {count} advisories matches, but not everything was checked": "无法确定：{count} 条公告均未命中，但有内容未能检查"
  "No site needs an advisory.": "没有现场需要公告。"
  "{affected} of {sites} sites affected, {not_affected} not affected, {unknown} unknown": "共 {sites} 个现场：{affected} 个受影响，{not_affected} 个不受影响，{unknown} 个无法确定"
  "Unknown: {sites}: {reason}\n": "无法确定：{sites}：{reason}\n"
  "Not affected: {sites}": "不受影响：{sites}"
  "Ask these sites for the output of kk receipt --all.\n": "请这些现场提供 kk receipt --all 的输出。\n"
  "kk sites take BUNDLE records a release with its packages.\n": "用 kk sites take BUNDLE 登记发布及其软件包。\n"
  "Put a CycloneDX SBOM from Syft or Trivy for each image beside sbom.cdx.json, as NAME.cdx.json.\n": "请用 Syft 或 Trivy 为每个镜像生成 CycloneDX SBOM，以 NAME.cdx.json 为名放在 sbom.cdx.json 旁边。\n"
  "Check the spelling, or name the package type with a package URL, such as pkg:maven/GROUP/NAME.\n": "请检查拼写，或用 package URL 指明软件包类型，例如 pkg:maven/GROUP/NAME。\n"
  # yaml/annotate
  "(Added by kk.)": "（kk 新增）"
  " Each has: {names}.": "每项的字段：{names}。"
