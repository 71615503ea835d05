# Chinese texts of the command line, shown where KK_LANG or the locale asks for Chinese.
#
# Keys are names of commands and ids of arguments, and do not depend on the English wording. `cargo test chinese::` names each
# entry that is missing or superfluous. The first line of a text is what `-h` and lists show; `--help` shows all of it. A paragraph
# is one line: kk breaks it to the width of the terminal.

headings:
  usage: 用法
  commands: 命令
  arguments: 参数
  options: 选项
  environment: 环境变量
  default: 默认值
  values: 可选值
  help_alone: 显示帮助
  help: 显示帮助（--help 更详细）
  help_in_full: 显示帮助（-h 只显示摘要）
  help_of_commands: 显示 kk 或某个命令的帮助
  first_delivery: 首次交付，按顺序执行
  prepare: 准备交付
  install: 安装集群
  operate: 运维集群
  program: 程序本身
  version: 显示版本

# Arguments that several commands have, by id. A command whose argument means something else has its own text below.
arguments:
  accept_new_host_keys: 首次连接时直接信任 known_hosts 里没有的主机，不再询问
  allow_downgrade: 接受交付编号比现场用过的更低的制品包
  arch: 主机的 CPU 架构
  artifact: kk artifact export 生成的制品包；已拆分的，写任意一个分卷或分卷所在的目录
  catalog: 代替内置组件目录的文件
  concurrency: 同时操作的主机数
  debug: 把对每台主机的操作和对每个服务器的请求写入文件，带时间，不含密码等敏感信息
  log_level: 同样写入文件，并指定详细程度：info 只有阶段和步骤，debug 还有每条命令和每个请求
  dry_run: 只显示将要执行的操作，不执行
  executables: 清单要求携带 kk 时，为某个架构指定 kk 文件；可以重复
  filename: 集群配置文件
  force: 同时删除没有控制器管理的 Pod，它们不会在别处重建
  images: 按名称末尾匹配镜像，或用 * 通配，例如 pause:3.10、'registry.k8s.io/*'；不写则为全部镜像
  kubeconfig: 读取这个 kubeconfig 对应的集群，按它的现状生成清单
  known_hosts: 除现场自己的 known_hosts 外，再用这个文件核对主机公钥
  load_balancer: 携带哪种 API server 负载均衡的镜像：haproxy、keepalived、kube-vip 或 none
  mirrors: 改从镜像站下载：HOST=URL 只替换一个域名，'*=URL' 替换全部；可以重复
  name: 清单的名称
  skip_chart_check: 不渲染 Application 的 chart，也就不检查镜像是否列全
  network: 携带哪些网络插件的镜像，用逗号分隔：calico、flannel 或 none
  no_peers: 所有文件都从本机上传，主机之间不互相传输
  output: 输出文本，或每行一个 JSON 对象
  overwrite: 文件已存在时覆盖
  passphrase_file: 第一行是密钥口令的文件，例如 /dev/fd/3；不指定则在终端询问
  plan: 只有将要执行的操作与这份已保存的计划一致时才执行
  read: 读取全部数据并核对摘要，可以发现磁盘损坏；耗时相当于拉取所有镜像
  save_plan: 把将要执行的操作保存成计划文件供审批，不执行
  skip_failed_hosts: 跳过出故障或连不上的工作节点，继续处理其余主机；结束时列出被跳过的主机
  skip_push_images: 不推送制品包里的镜像：镜像仓库里已经有了
  ssh_config: 代替 ~/.ssh/config 的 OpenSSH 配置，用来补充集群配置文件没写的连接参数；none 表示不使用
  store: 这个目录里的制品库
  timeout_drain: 等待节点上的 Pod 迁走的时间，单位为秒
  update_lock: 忽略已有的 manifest.lock，重新解析所有版本和 tag
  with_addons: 携带哪些 addon 及其依赖，用逗号分隔；kk addon catalogue 列出可选的名称
  with_packages: 从制品包安装主机缺少的系统软件包，例如 conntrack 和 socat
  with_registry: 同时携带镜像仓库程序：registry 或 harbor
  "yes": 对所有询问回答 yes；检查不通过时仍会停止

commands:
  kk:
    help: |-
      把 Kubernetes 平台送进离线机房

      在联网侧，kk artifact export 把所需内容打成一个制品包；在机房内，kk create cluster 用这个制品包通过 SSH 安装集群，只连接集群配置文件里写明的主机和镜像仓库。

  add:
    help: 向集群添加主机
  add nodes:
    help: |-
      把集群配置文件里新写入的主机加入集群

      工作节点、控制平面和 etcd 成员都可以添加。集群原有的主机逐台更新，只修改必须改动的配置。可以重复执行，中断后会接着做完。
    arguments:
      artifact: &site_artifact kk artifact export 生成的制品包，或它的任意一个分卷；不指定则使用现场最近用过、版本与集群配置文件一致的那个

  addon:
    help: 安装、比较、回滚和删除集群上的 addon
  addon list:
    help: |-
      列出集群的 addon 及其安装情况

      不做任何修改。其他人用 Helm 安装的 release 也会列出。
  addon catalogue:
    help: |-
      列出 kk 内置的 addon

      在制品包的清单里写入 addons，在集群配置文件里写入 spec.addons，就可以使用它们。监控和日志在集群配置文件里有单独的字段。
  addon diff:
    help: |-
      显示 kk addon apply 将会改动什么

      不做任何修改。手工改动过的内容也会显示；Secret 的数据不显示。
    arguments:
      artifact: *site_artifact
      names: addon 的名称；不写则为集群配置文件里的全部 addon
  addon apply:
    help: |-
      安装或更新集群配置文件里的 addon

      只做 kk create cluster 中与 addon 有关的部分：先推送镜像，再安装 Helm release。已经符合要求的不会改动。
    arguments:
      artifact: *site_artifact
      names: addon 的名称；不写则为集群配置文件里的全部 addon
  addon rollback:
    help: |-
      把 addon 回滚到以前的版本

      下次执行 kk create cluster 时，会重新按集群配置文件和制品包安装。
    arguments:
      name: addon 或其他 Helm release 的名称
      to: 要回滚到的修订版本号，见 helm history；不写则为上一个修订版本
  addon remove:
    help: |-
      删除 addon 及其创建的全部对象

      StatefulSet 创建的 PVC 和其中的数据会保留。
    arguments:
      name: addon 或其他 Helm release 的名称

  adopt:
    help: |-
      纳管 kubeadm 或 KubeKey 安装的集群

      把集群 CA 的私钥保存到现场目录，并把 etcd 成员逐个改为由 kk 管理的系统服务，业务 Pod 不中断。制品包的 Kubernetes 版本必须与集群当前版本一致。纳管之后可以使用 kk apply、kk add nodes、kk upgrade、kk certs 和 kk etcd。集群配置文件用 kk create config --from-cluster 生成。可以重复执行。
    arguments:
      artifact: *site_artifact

  app:
    help: 安装、升级、回滚和删除供应商交付的应用
  app config:
    help: |-
      为本现场回答应用的问题

      配置值写入集群配置文件或 kubeconfig 旁边的 NAME.settings.yaml，只问文件里还没有回答的问题。文件里不保存密码：kk app deploy 会生成密码，或从你指定的文件读取。
    arguments:
      name: 应用在本现场的名称，例如 shop-test：在单独的命名空间里再装一份同样的应用
      settings: 设置文件，代替集群配置文件或 kubeconfig 旁边的 NAME.settings.yaml
      yes: 不提问：使用默认值，其余设置留空
      filename: 集群配置文件
      kubeconfig: 不是由 kk 安装的集群的 kubeconfig，例如 OpenShift 或 RKE2
      keys: 配合 --kubeconfig：只接受这个密钥签名的制品包；可以重复
  app deploy:
    help: |-
      把应用升级到制品包里的版本

      先备份和迁移数据，再升级全部服务。任何一步失败，服务和数据一起回滚到原来的版本。可以重复执行：中断的升级会继续，已经符合要求时不做改动。
    arguments:
      name: 应用在本现场的名称，例如 shop-test：在单独的命名空间里再装一份同样的应用
      settings: 设置文件，代替集群配置文件或 kubeconfig 旁边的 NAME.settings.yaml
      skip_backup: 变更前不备份，例如数据存储无法启动时；迁移可能因此无法回滚
      secret_applied: 数据存储已经使用这个保密设置的新值；可以重复
      filename: 集群配置文件
      kubeconfig: 不是由 kk 安装的集群的 kubeconfig，例如 OpenShift 或 RKE2
      keys: 配合 --kubeconfig：只接受这个密钥签名的制品包；可以重复
      registry: 配合 --kubeconfig：节点拉取镜像的仓库，后面可以带目录
      username: 镜像仓库的用户名；不写则使用 docker login 的登录信息
      password_file: 只包含密码的文件
      pull_username: Pod 拉取镜像的用户名，用于节点没有仓库账号的集群
      pull_password_file: 只包含拉取密码的文件
      plain_http: 镜像仓库使用 HTTP，不使用 TLS
      ca_cert: 镜像仓库的 CA 证书（PEM）
      insecure: 不校验镜像仓库的证书
      allow_host: 属于该镜像仓库的其他主机，例如颁发 token 的服务器；可以重复
      keep_image_names: 不把镜像仓库写进镜像名称：节点已配置指向它的镜像加速
  app list:
    help: |-
      列出集群上的应用及其版本、状态和访问地址

      不做任何修改。
    arguments:
      filename: 集群配置文件
      kubeconfig: 不是由 kk 安装的集群的 kubeconfig，例如 OpenShift 或 RKE2
  app history:
    help: |-
      列出应用在集群上用过的版本

      不做任何修改。每次执行 kk 的记录和操作人见 kk history。
    arguments:
      filename: 集群配置文件
      kubeconfig: 不是由 kk 安装的集群的 kubeconfig，例如 OpenShift 或 RKE2
      name: 应用的名称
  app rollback:
    help: |-
      把应用连同数据回滚到上一个版本

      不需要制品包，所需的内容都在集群和镜像仓库里。迁移过的数据怎样处理由供应商规定；kk 会先说明将丢失什么，再请你确认。
    arguments:
      filename: 集群配置文件
      kubeconfig: 不是由 kk 安装的集群的 kubeconfig，例如 OpenShift 或 RKE2
      name: 应用的名称
  app status:
    help: |-
      显示应用的 Pod、地址和告警

      对每个未就绪的 Pod 给出原因。不做任何改动。有需要处理的问题时，退出码为 12。
    arguments:
      filename: 集群配置文件
      kubeconfig: 不是由 kk 安装的集群的 kubeconfig，例如 OpenShift 或 RKE2
      name: 应用的名称
  app logs:
    help: |-
      打印应用的 Pod 日志

      每行以 Pod 和容器的名称开头。机密设置的值会被隐藏。
    arguments:
      filename: 集群配置文件
      kubeconfig: 不是由 kk 安装的集群的 kubeconfig，例如 OpenShift 或 RKE2
      name: 应用的名称
      services: 服务或数据存储；不指定则为全部
      tail: 每份日志末尾的行数
      since: 只显示这段时间内的日志，例如 10m 或 2h
      previous: 打印容器上次重启之前的日志
      follow: 持续打印新的日志，按 Ctrl-C 结束
  app restart:
    help: |-
      重启应用的 Pod

      逐个替换 Pod，并等待它们就绪。
    arguments:
      filename: 集群配置文件
      kubeconfig: 不是由 kk 安装的集群的 kubeconfig，例如 OpenShift 或 RKE2
      name: 应用的名称
      services: 服务或数据存储；不指定则重启所有服务，不重启数据存储
  app set:
    help: |-
      修改应用的设置，不需要制品包

      用新的值重新部署当前版本，成功后写入 NAME.settings.yaml。不给值时按该文件的现有内容部署，并续期即将过期的证书。Pod 未能就绪时，kk 会回滚。
    arguments:
      filename: 集群配置文件
      kubeconfig: 不是由 kk 安装的集群的 kubeconfig，例如 OpenShift 或 RKE2
      name: 应用的名称
      values: 新的值；机密或文件请写 SETTING=@FILE
      settings: 设置文件，代替集群配置文件或 kubeconfig 旁边的 NAME.settings.yaml
      secret_applied: 数据存储中已经是该机密设置的新值；可以重复指定
  app backup:
    help: |-
      备份应用的数据存储和卷

      集群配置文件中有 spec.backups 时，安装定时任务并在备份主机上备份。既没有 spec.backups 也没有 --to 时，备份保存在应用自己的节点上。未备份的卷会逐个列出。
    arguments:
      filename: 集群配置文件
      kubeconfig: 不是由 kk 安装的集群的 kubeconfig，例如 OpenShift 或 RKE2
      name: 应用的名称
      backups: 包含 spec.backups 各字段的文件，代替集群配置文件中的设置；其中的 directory 是本机的目录
      to: 把加密的备份写到本机的这个文件或目录
      stop: 备份期间停止服务，并复制没有备份命令的数据存储的文件
  app backups:
    help: |-
      列出或删除应用的备份

      列出应用备份卷上和集群之外的备份，最新的在前。
    arguments:
      filename: 集群配置文件
      kubeconfig: 不是由 kk 安装的集群的 kubeconfig，例如 OpenShift 或 RKE2
      name: 应用的名称
      backups: 包含 spec.backups 各字段的文件，代替集群配置文件中的设置；其中的 directory 是本机的目录
      delete: 删除这个 ID 的备份
  app restore:
    help: |-
      用备份替换应用的数据

      先校验备份、停止服务，并为当前数据保存安全副本。丢失节点上的卷会重建。加 -a 时，尚未部署的应用会先用备份中的配置和密码部署。
    arguments:
      filename: 集群配置文件
      kubeconfig: 不是由 kk 安装的集群的 kubeconfig，例如 OpenShift 或 RKE2
      name: 应用的名称
      backups: 包含 spec.backups 各字段的文件，代替集群配置文件中的设置；其中的 directory 是本机的目录
      backup: kk app backups 列出的 ID、一个文件，或 "latest"（spec.backups 目的地中最新的备份）
      artifact: 应用的制品包，用于尚未部署该应用的集群
      other: 恢复到这个名称的应用，例如 shop-test，原应用保持不变
      backup_key: 解密备份的密钥，代替 .kk 目录中的 backup.key
      keys: 配合 --kubeconfig：只接受这个密钥签名的制品包；可以重复
      registry: 配合 --kubeconfig：节点拉取镜像的仓库，后面可以带目录
      username: 镜像仓库的用户名；不写则使用 docker login 的登录信息
      password_file: 只包含密码的文件
      pull_username: Pod 拉取镜像的用户名，用于节点没有仓库账号的集群
      pull_password_file: 只包含拉取密码的文件
      plain_http: 镜像仓库使用 HTTP，不使用 TLS
      ca_cert: 镜像仓库的 CA 证书（PEM）
      insecure: 不校验镜像仓库的证书
      allow_host: 属于该镜像仓库的其他主机，例如颁发 token 的服务器；可以重复
      keep_image_names: 不把镜像仓库写进镜像名称：节点已配置指向它的镜像加速
  app remove:
    help: |-
      删除应用

      不加 --data 时保留卷和其中的数据，以后用 kk app deploy 重新部署时继续使用。
    arguments:
      filename: 集群配置文件
      kubeconfig: 不是由 kk 安装的集群的 kubeconfig，例如 OpenShift 或 RKE2
      name: 应用的名称
      data: 同时删除卷、备份以及应用命名空间里的其他全部内容

  apply:
    help: |-
      让集群与集群配置文件一致

      Kubernetes、etcd 和主机的配置逐台生效，前一台恢复健康后才处理下一台。加 --dry-run 可以先看差异。运行中的集群不能修改的字段会被拒绝，并说明原因。与 kk create cluster 的操作相同，集群不存在时也会创建。可以重复执行。
    arguments:
      artifact: *site_artifact

  artifact:
    help: 制作、校验和查看制品包
  artifact audit:
    help: |-
      按严重程度列出影响制品包或现场的安全公告

      读取制品包的镜像和二进制文件中的软件包，用你提供的公告核对。只指定集群配置文件时，核对该现场的平台和应用。不需要网络，也不连接主机。
    arguments:
      artifact: kk artifact export 生成的制品包，或它的任一分卷
      filename: 现场的集群配置文件
      advisories: 存放 OSV、CSAF 或 VEX 公告的目录、压缩包或文件；可以重复
      exit_code: &affected 有受影响的结果时退出码为 13，否则有无法确定的结果时为 14
  artifact check:
    help: |-
      检查制品包是否满足集群配置文件

      按每个角色和架构核对组件、软件包和镜像：包括 kubeadm、网络插件、负载均衡和 addon 需要的镜像，以及 chart 渲染后引用的镜像。缺少的和多余的都会列出。有缺少时退出码为 4。
  artifact check-pins:
    help: |-
      检查所有默认版本和 addon 是否仍可下载

      逐一查询 kk 默认使用的二进制文件、镜像和 chart（amd64 和 arm64），但不下载。有不可用的内容时退出码为 6。
  artifact convert:
    help: |-
      用 KubeKey 制品的内容制作制品包

      生成清单和它的锁文件，并把制品里的镜像和程序放入缓存。之后 kk artifact export 只下载制品里没有的内容。
    arguments:
      kubekey: KubeKey 3 的制品
      manifest: 要写入的清单
  artifact diff:
    help: |-
      比较两个制品包

      只读取两份内容清单，与制品包大小无关。列出新增、删除和变化的组件、镜像、chart、软件包和文件，对应的字节数，以及为已有旧包的现场制作增量包时需要携带的内容。
    arguments:
      old: 现场已有的制品包；已拆分的，写任意一个分卷或分卷所在的目录
      new: 新的制品包
      exit_code: 两个制品包不同时，以退出码 10 结束
  artifact export:
    help: |-
      按清单导出制品包

      先把 tag 和版本解析成摘要，记录在清单旁边的 manifest.lock 里，再并行下载镜像和组件，校验后写入制品包。manifest.lock 相同，导出的制品包逐字节相同。中断后重新执行即可继续。

      代理读取 HTTP_PROXY、HTTPS_PROXY 和 NO_PROXY。设置 KK_OUTPUT=json 时，每行输出一个 JSON 对象。
    arguments:
      manifest: 清单文件，列出要携带的内容
      output: 要写入的制品包，以 .tar、.tar.gz 或 .tar.zst 结尾
      base: 只携带它缺少的内容：以前的制品包（或其分卷、目录）、kk artifact inspect --output json 的输出，或现场的回执
      concurrency: 同时下载的数量
      dry_run: 只显示将要打包和下载的内容以及所需的磁盘空间，不下载
      filename: 写入之前，按这份集群配置文件检查制品包是否齐全，与 kk artifact check 相同
      no_cache: 不使用缓存：磁盘占用不超过制品包本身，都在输出文件旁边
      sbom: |-
        制品包携带的软件物料清单（sbom.cdx.json）的详细程度

        - packages：制品包的全部内容，以及镜像里的软件包；需要解压每个镜像层
        - images：制品包的全部内容
        - none：不携带
      sign_key: 用这个密钥给制品包签名，与 kk artifact sign 相同
      sites: 把这次发布的内容清单和软件包登记到这个目录，供 kk sites 使用 [默认值：清单所在的目录，前提是其中有 sites 和 releases 两个目录]
      sync: 等数据真正写入介质后才结束；不指定则由操作系统稍后写入
      "yes": 对所有询问回答 yes：输出文件已存在时覆盖
  artifact import:
    help: |-
      把制品包导入现场的制品库

      多个制品包共有的内容只保存一份，格式是 OCI image layout，skopeo 和 oras 可以直接读取。增量包会用制品库里已有的内容补全。只读取一遍制品包，边写入边校验；中断后重新执行即可继续。
    arguments:
      filename: &site_store 集群配置文件，使用它所在现场的制品库：.kk/<集群名>/store
  artifact inspect:
    help: |-
      显示制品包的内容

      只读取内容清单，与制品包大小无关。加 --output json 会原样输出内容清单。
  artifact join:
    help: |-
      把分卷合并成一个文件

      一般不需要合并：所有命令都能直接读取分卷。复制时会校验每个分卷。
    arguments:
      output: 要写入的文件；不指定则写到当前目录，使用制品包原来的文件名
      "yes": 对所有询问回答 yes：文件已存在时覆盖
  artifact images:
    help: 列出制品包里的镜像、推送到镜像仓库，或导出给 docker load
  artifact images export:
    help: |-
      把制品包里的镜像导出成 docker load 用的 tar

      每次导出一个平台；nerdctl、podman、ctr 和 skopeo（docker-archive）也能读取。相同的镜像导出的 tar 逐字节相同。
    arguments:
      file: 要写入的 tar
      platform: 平台，例如 linux/arm64；制品包含有多个架构时必须指定
      "yes": 对所有询问回答 yes：tar 已存在时覆盖
  artifact images list:
    help: |-
      列出制品包里的镜像

      只读取内容清单。大小是一个镜像所有 blob 的总和，多个镜像共用的 blob 会重复计算。
  artifact images push:
    help: |-
      把制品包里的镜像推送到镜像仓库

      直接从制品包推送，多个 blob 并行；仓库里已有的不再上传。镜像的来源仓库名成为第一级目录：HOST/docker.io/library/nginx。中断后重新执行即可继续。登录信息来自 --username 或 docker login。
    arguments:
      to: 目标镜像仓库，后面可以带目录
      filename: 推送到这份集群配置文件的镜像仓库，并使用现场的账号
      flat: 去掉来源仓库名：HOST/library/nginx
      username: 镜像仓库的用户名
      password_file: 只包含密码的文件
      plain_http: 使用 HTTP，不使用 TLS
      ca_cert: 信任的 CA 证书（PEM）
      insecure: 不校验镜像仓库的证书
      allow_host: |-
        属于该镜像仓库的其他主机，例如颁发 token 的服务器；可以重复

        除此之外，kk 不会连接镜像仓库指向的其他主机。
      concurrency: 同时上传的 blob 数
      dry_run: 只列出镜像仓库缺少的内容，不推送
  artifact packages:
    help: 为主机的操作系统制作软件包集合
  artifact packages build:
    help: |-
      为与本机系统相同的主机制作软件包集合

      在联网的机器或容器里执行，发行版、版本和架构都要与机房内的主机相同。它用 apt 或 dnf 下载 conntrack、socat 等 Kubernetes 需要的软件包，以及你指定的软件包和全部依赖。把生成的文件写入清单的 spec.operatingSystems，安装时加上 kk create cluster --with-packages。
    arguments:
      packages: 额外的软件包
      output: 要写入的文件
  artifact sbom:
    help: |-
      以 CycloneDX 格式或网页显示制品包及其镜像的软件物料清单

      先校验制品包，再输出它携带的物料清单：每个组件、镜像、chart 和文件的摘要；如果 kk artifact export 读取过镜像内容，还包括镜像里的软件包。加 --recompute 会根据制品包的实际内容重新生成。用 -o FILE.html 生成一个可以查看、搜索和打印的网页，不需要网络。
    arguments:
      output: 写入这个文件，而不是标准输出；以 .html 结尾时写成网页，否则为 CycloneDX
      recompute: |-
        重新生成物料清单，并指定详细程度

        - packages：制品包的全部内容，以及镜像里的软件包；需要解压每个镜像层
        - images：制品包的全部内容
  artifact serve:
    help: |-
      把制品包当作只读镜像仓库提供服务

      校验全部数据后直接从制品包读取，不需要解压。仓库名就是镜像的来源名称：registry.k8s.io/pause。作为 containerd 的 mirror 时，可以代替所有来源仓库。按 Ctrl-C 停止。
    arguments:
      listen: 监听的地址和端口；端口写 0 表示自动选择
      tls_cert: HTTPS 证书（PEM）
      tls_key: 证书的私钥（PEM）
  artifact sign:
    help: |-
      给制品包签名

      签名覆盖内容清单，而内容清单记录了所有内容的摘要。签名写入制品包，替换已有的签名，其他内容不变。签名之前会完整校验，损坏的制品包不会被签名。需要拆分的制品包，应先签名再拆分。

      ssh-keygen 也能校验签名：先执行 tar xf BUNDLE bundle.json bundle.sig，再执行
      ssh-keygen -Y verify -f ALLOWED_SIGNERS -I NAME -n kk-bundle -s bundle.sig < bundle.json
    arguments:
      key: 签名用的私钥，由 kk key generate 或 ssh-keygen -t ed25519 生成；它的背书会一并写入
      output: 把签名后的制品包写到这里，原文件保持不变
      "yes": 对所有询问回答 yes：输出文件已存在时覆盖
  artifact split:
    help: |-
      把制品包拆分成分卷，便于用小容量介质摆渡

      所有命令都能直接读取分卷，顺序不限，也可以分散在几个目录里：用 -a 写任意一个分卷或所在的目录。每个分卷都带有自己的校验和，介质损坏时会指出是第几卷，只需重新复制这一卷。制品包和大小相同，拆分结果也相同。
    arguments:
      size: 每个分卷的大小上限：字节数，或带 K、M、G 的数字（FAT32 用 4G）
      only: 只写这些分卷，例如 3 或 1-3,5
      output: 要写入的目录；不指定则为制品包所在的目录
  artifact store:
    help: 查看和清理 kk artifact import 导入的内容
  artifact store list:
    help: 列出制品库里的制品包，最近导入的排在最后
    arguments:
      filename: *site_store
  artifact store prune:
    help: |-
      删除旧的制品包，以及其他制品包不需要的内容

      现场主机正在使用的版本和上一个版本始终保留，与之后导入了什么无关。
    arguments:
      filename: *site_store
      keep: 保留最近导入的多少个制品包
      "yes": 对所有询问回答 yes
  artifact verify:
    help: |-
      完整校验制品包

      把文件完整读取一遍，列出每个与内容清单不符的条目，以及它属于哪个镜像或组件。加 --key 时先校验签名：不是由这些密钥或它们背书的密钥签名的，不再继续读取。
    arguments:
      sha256: 除 BLAKE3 外再核对 SHA-256；处理器没有相应指令时较慢
      keys: 只接受由这个密钥签名的制品包：.pub 文件、多行公钥或 allowed signers 文件；可以重复
      parts: 只校验已有的分卷，不要求分卷齐全

  cache:
    help: 查看和清理导出制品包时的下载缓存
  cache list:
    help: 列出缓存内容：大小、最近使用时间和用途
  cache prune:
    help: |-
      清理缓存；不带条件时全部删除

      会等待正在进行的导出结束，不会删除导出正在使用的文件。导出记录会保留：它们很小，制作增量包时要用到。
    arguments:
      older_than: 删除这段时间内没有用过的文件，例如 30d、12h、8w
      max_size: 从最久没有用过的开始删除，直到缓存不超过这个大小，例如 20G、500M
      dry_run: 只显示将要删除的内容，不删除
      "yes": 对所有询问回答 yes
  cache path:
    help: 显示缓存目录

  certs:
    help: 查看证书有效期，续期证书，更换 CA
  certs check-expiration:
    help: |-
      列出集群的所有证书：剩余有效期，以及运行中的进程是否已经用上

      不做任何修改。有证书已过期或在期限内到期时，退出码为 11；否则，有主机或文件无法检查时，退出码为 7。
    arguments:
      within: 提示在这段时间内到期的证书，例如 30d、12h、8w
  certs renew:
    help: |-
      续期所有主机上已过期或即将到期的证书，并重启使用它们的服务

      API server 无法访问时也能执行。可以重复执行，中断后会接着做完。不更换 CA。
    arguments:
      within: 续期剩余有效期少于这个时间的证书，例如 180d、26w
      all: 续期全部证书，不论剩余有效期
      only: 只续期这个名称的证书，名称见 check-expiration；可以重复
  certs rotate-ca:
    help: |-
      更换签发证书的 CA，集群不停机

      分三轮进行：先让所有组件同时信任新旧 CA，再用新 CA 重新签发证书，最后移除旧 CA。中断后重新执行即可继续；完成之前，其他修改现场的命令需要等待。
    arguments:
      only: 只更换这个 CA，名称见 check-expiration；可以重复
      leave_workloads: 只重启集群自身的 Pod，第一轮之后停止：请自行重启业务 Pod，再执行同一条命令

  completion:
    help: |-
      生成 shell 的命令补全脚本

      bash：在 ~/.bashrc 里加入 source <(kk completion bash)。zsh：把脚本保存为 $fpath 中某个目录下的 _kk 文件。fish：保存到 ~/.config/fish/completions/kk.fish。
    arguments:
      shell: shell 的名称

  config:
    help: 查看集群配置文件和清单，以及它们的字段说明
  config view:
    help: |-
      显示集群配置文件或清单，并补全所有默认值

      密码等敏感内容显示为 ********。文件里的错误一次全部列出，并给出行号和列号。kk create cluster 会拒绝的设置，以及没有填写、而默认值又与 KubeKey 3 不同的字段，会单独提示。
    arguments:
      filename: 集群配置文件或清单文件
  config schema:
    help: 输出集群配置文件或清单的 JSON schema，供编辑器使用
    arguments:
      kind: 文件类型
  config template:
    help: |-
      列出内置模板，或输出其中一个

      把同名文件放到集群配置文件旁边的 .kk/<集群名>/templates/ 目录，就会在这个现场代替内置模板。
    arguments:
      name: 要输出的模板，例如 haproxy.cfg

  create:
    help: 创建集群，或生成集群配置文件和清单
  create cluster:
    help: |-
      用制品包在裸机上安装集群

      可以重复执行：已经符合要求的不会改动，中断后会接着做完。不加 -f 时在本机安装单机集群，不需要 SSH，并写入集群配置文件 cluster.yaml。
    arguments:
      filename: 集群配置文件；不指定则在本机安装单机集群
      artifact: *site_artifact
      address: 不加 -f 时：本机供其他主机访问的地址；本机有多个地址时需要指定
      with_kubernetes: 不加 -f 时：Kubernetes 版本；制品包有多个版本时需要指定
      container_manager: 不加 -f 时：容器运行时，containerd 或 docker
      with_local_storage: 不加 -f 时：安装插件 local-path，作为默认存储类
      skip_install_addons: 不加 -f 时：不安装监控和日志；默认制品包里有就会安装
  create application:
    help: |-
      生成 Application 文件：带注释的示例，或由 Compose 文件转换而来

      Compose 文件中的变量会变成设置，卷会变成 data。未能转换的键都会列出，并写在新文件的开头。
    arguments:
      from: 要转换的 Compose 文件；默认值取自它旁边的 .env
      name: 应用的名称；默认为 Compose 项目的名称
      filename: 要写入的文件；- 表示标准输出
  create config:
    help: 生成一份带注释的集群配置文件
    arguments:
      name: 集群的名称
      filename: 要写入的文件；- 表示标准输出
      with_kubernetes: Kubernetes 版本；不指定则安装制品包里的版本
      from_cluster: 按运行中的集群生成，集群由 --kubeconfig 指定
      kubeconfig: 该集群的 kubeconfig
  create manifest:
    help: |-
      生成清单，包含高可用集群所需的全部内容，或现有集群正在使用的内容

      每个版本都包含 kubeadm 指定的镜像和配套的组件。加 --kubeconfig 时，按集群的节点和所有 Pod 使用的镜像生成；另外指定的版本会一并加入，可用于升级。
    arguments:
      filename: 要写入的文件；- 表示标准输出
      with_kubernetes: Kubernetes 版本，多个用逗号分隔
      runtime: &runtime 要打包的节点容器运行时：containerd 或 docker

  cri:
    help: 更换节点的容器运行时
  cri migrate:
    help: |-
      把节点逐台从 Docker 迁移到 containerd

      请先把 spec.kubernetes.containerManager 设为 containerd。每个节点会先排空，装好 containerd 后再恢复调度。Docker 和其中的镜像会被删除。中断后重新执行即可继续。
    arguments:
      artifact: *site_artifact
      role: |-
        要迁移哪些节点

        - all：全部节点
        - master：控制平面
        - worker：工作节点
      to: 新的容器运行时

  delete:
    help: 删除集群、集群的一个节点，或镜像仓库
  delete cluster:
    help: |-
      卸载集群：停止并删除 kk 安装的全部内容

      执行前会列出将要删除的内容并询问。完成后主机可以再次安装。
    arguments:
      all: 同时删除镜像仓库及其镜像，以及 etcd 快照
      site_lost: 保存集群密钥的现场目录已经丢失时，仍然删除
  delete node:
    help: |-
      从集群移除一台主机：工作节点、控制平面或 etcd 成员

      先排空节点，再把它从 etcd 和 Kubernetes 中移除，清理 kk 安装的全部内容，并更新其余主机的配置。会使 etcd 失去多数（quorum）的操作会被拒绝。完成后会提示应从集群配置文件中删除哪些行。
    arguments:
      name: 主机在集群配置文件里的名称
      gone: 主机已经永久损坏、无法连接：不在它上面执行任何操作
  delete registry:
    help: |-
      卸载 kk 安装的镜像仓库，不改动集群

      镜像数据默认保留在磁盘上，重新执行 kk init registry 后可以继续使用；加 --with-data 则一并删除。
    arguments:
      with_data: 同时删除镜像仓库的所有镜像、账号和设置

  etcd:
    help: 查看 etcd 状态，备份和恢复 etcd
  etcd backup:
    help: |-
      创建 etcd 快照并取回本机

      由一个健康的成员把快照写入主机上的 spec.etcd.backupDir，并用 etcdutl 校验；然后取回到集群配置文件旁边的 .kk/<集群名>/etcd-backups/，核对 SHA-256，并附上一份 JSON 说明。快照包含集群的所有 Secret，请妥善保管。
    arguments:
      to: 保存快照的目录，代替 .kk/<集群名>/etcd-backups/
  etcd restore:
    help: |-
      用快照恢复 etcd 的所有成员

      用于 etcd 成员丢失或数据错误的集群。快照之后的所有改动都会丢失。恢复期间控制平面停止服务，Pod 继续运行。旧数据只会移到主机上的另一个目录，不会删除。中断后用同一个快照重新执行即可继续。
    arguments:
      snapshot: 快照文件，例如 kk etcd backup 取回的快照
  etcd status:
    help: |-
      显示每个 etcd 成员的状态

      在每个成员所在的主机上查询版本、leader、数据大小、raft、告警和磁盘上最新的快照。无法连接的主机也会列在表里。有成员不健康时退出码为 9，可用于监控。

  docs:
    help: |-
      离线阅读和搜索手册

      不带参数时列出所有主题。给出主题（如 etcd 或 create-cluster#端口）时打印其内容。给出其他词时，列出包含所有这些词的章节。用 kk ui 可以在浏览器中阅读手册。
    arguments:
      words: 主题，或要搜索的词
      search: 即使这些词是一个主题，也执行搜索
  explain:
    help: |-
      说明集群配置文件或清单的一个字段

      显示字段的用途、类型、默认值、可选值、修改后对运行中集群的影响，以及下级字段。列表不需要写下标：spec.hosts.address。
    arguments:
      field: 字段，例如 spec.network.calico；清单的字段写成 manifest.spec.images
      recursive: 显示所有下级字段，而不只是下一级

  history:
    help: |-
      列出对集群执行过的命令：时间、命令、制品包和结果

      执行记录的每一行都写有前一行的摘要，回执和报告里写有最后一行的摘要。--verify 校验全部摘要；有人修改过记录时，退出码为 10。
    arguments:
      kubeconfig: 不是由 kk 安装的集群的 kubeconfig
      filename: 集群配置文件
      timeline: 用时间条显示最近一次执行的各个步骤
      verify: 校验执行记录没有被修改
      receipt: 与 --verify 一起使用：校验出具这份回执时的记录仍然完整；可以重复
  history show:
    help: 显示某次执行在每台主机上的每个步骤和失败原因
    arguments:
      filename: 集群配置文件
      kubeconfig: 不是由 kk 安装的集群的 kubeconfig
      run: kk history 里的编号

  host:
    help: 在主机之间传输文件；由 kk 在主机上自动调用
  host fetch:
    help: 从另一台主机获取一个文件，边接收边校验；从标准输入读取 token
    arguments:
      from: 提供文件的主机地址
      sha256: 文件的 SHA-256，64 位十六进制数
      size: 文件大小，单位为字节
      to: 要写入的文件
  host probe:
    help: 响应或执行 Pod 网络检查；在探测 Pod 中运行
    arguments:
      request: 要检查的内容，JSON 格式；省略时响应其他 Pod 的检查
  host registry-proxy:
    help: 把 Docker 的拉取请求转发给 containerd 会访问的镜像仓库
    arguments:
      listen: 监听的地址和端口
      hosts: containerd 的目录，其中每个镜像仓库有一个 hosts.toml
      state: 保存代理的 CA 和 Docker 环境变量文件的目录
      allow_host: 镜像仓库可以重定向到的主机，例如它的对象存储；可以重复使用
  host serve:
    help: 按摘要向其他主机提供一个目录里的文件；从标准输入读取 token
    arguments:
      folder: 文件所在的目录
      listen: 监听的地址；端口由系统选择
      tell: 写入端口号的文件

  init:
    help: 单独执行 create cluster 的前几个阶段：操作系统或镜像仓库
  init os:
    help: |-
      只配置所有主机的操作系统

      包括主机名、/etc/hosts、内核模块和参数、swap。这些也是 kk create cluster 的第一步，做过之后不会重复修改。可以重复执行。
    arguments:
      artifact: *site_artifact
  init registry:
    help: |-
      只在 registry 角色的主机上安装镜像仓库

      配置这些主机的操作系统和证书，安装镜像仓库，直到它可以访问。不连接其他主机，除非集群已经存在。kk create cluster 不会重复这些操作。可以重复执行。
    arguments:
      artifact: *site_artifact
      push_images: 同时推送制品包里的镜像；不指定则留给 kk artifact images push 或 kk create cluster

  key:
    help: 管理给制品包签名的密钥
  key generate:
    help: |-
      生成给制品包签名的密钥

      写入只有你能读取的私钥，并在旁边写入公钥，供现场信任。两者都是 OpenSSH 的 ed25519 格式，ssh-keygen 生成的密钥同样可以使用。已有的文件不会被覆盖。
    arguments:
      output: 私钥文件；公钥写入 FILE.pub
      comment: 密钥的说明，供他人辨认；默认为文件名
      no_passphrase: 不设置口令：能读取该文件的人都可以签名
  key endorse:
    help: |-
      用现场信任的密钥为新密钥背书

      背书写在新密钥旁边：NEW.pub 对应 NEW.endorsed。新密钥签名的制品包会携带背书，信任旧密钥的现场就会接受。
    arguments:
      key: 现场信任的密钥
      new: 新密钥的公钥
  key list:
    help: |-
      显示现场信任的密钥

      包括集群配置文件里的密钥、它们在已接受的制品包中背书的密钥、已吊销的密钥，以及现场接受过的每种制品包的最高版本。

  kubeconfig:
    help: |-
      输出管理员的 kubeconfig，或写入文件

      证书剩余有效期不足一周时会重新签发。它属于 system:masters 组，拥有集群的全部权限，请妥善保管。
    arguments:
      output_file: 写入这个文件（权限 0600），而不是输出到终端

  lease:
    help: 管理执行期间占用主机的租约
  lease break:
    help: |-
      解除被强行终止的任务对主机的占用

      修改主机的 kk 会在主机上持有租约，避免其他人同时修改。进程被强行终止后，租约不会自动释放。本命令会先显示租约属于谁、哪些操作可能只做了一半，再询问是否解除。任务仍在执行时，租约不会被解除。
    arguments:
      "yes": 对所有询问回答 yes

  man:
    help: |-
      把所有命令的 man 手册页写入目录

      执行 kk man /usr/local/share/man/man1 之后，本机所有用户都可以使用 man kk-create-cluster。
    arguments:
      folder: 手册页的目录；不存在时自动创建

  manifest:
    help: 处理清单
  manifest find-images:
    help: |-
      找出 chart 和 YAML 文件需要的镜像，并补进清单

      用 Helm 渲染 chart，再从工作负载、自定义资源、启动参数和环境变量中查找镜像。查找范围包括清单里的 chart 和 addon、集群配置文件里的 addon（使用其中的参数），以及每个 PATH。chart 和 Helm 的下载方式与 kk artifact export 相同。只是疑似镜像的（例如 ConfigMap 里的）单独列出，不会写入清单。有内容无法读取时退出码为 3。
    arguments:
      paths: chart（目录或 .tgz）、YAML 文件，或包含它们的目录；- 表示标准输入
      manifest: 清单文件
      filename: 集群配置文件
      write: 把缺少的镜像写入清单的 spec.images，文件的其余内容不变
  manifest lock:
    help: |-
      生成清单的锁文件，供导出前审核

      把每个 tag 解析成摘要，为每个组件和文件记录 SHA-256 和大小。镜像和已发布校验和的文件不需要下载；其余文件会下载后计算，并留在缓存里供导出使用。
    arguments:
      manifest: 清单文件；锁文件写在它旁边
      check: 不写入文件；上游内容与锁文件不一致时报错并列出差异
      concurrency: 同时下载的数量

  move:
    help: |-
      主机换了 IP 地址后恢复集群

      用于搬到其他网络的集群，例如在一处装好、再运到另一处的服务器。先给主机配置新地址，把同样的地址写入集群配置文件，再执行这条命令。它会更新 etcd、证书、控制平面、kubelet、负载均衡、镜像仓库和 kubeconfig，数据全部保留。集群没有响应时也能执行，不需要制品包。可以重复执行。
    arguments:
      filename: 写有新地址的集群配置文件

  plan:
    help: |-
      显示 kk create cluster 会在每台主机上改动什么，不执行

      加 --save 可以保存成计划文件；现场没有变化时，kk create cluster --plan FILE 会按它执行。其他修改主机的命令用 --save-plan 保存计划。
    arguments:
      artifact: *site_artifact
      save: 把计划保存到这个文件，供审批

  plugin:
    help: |-
      查看由 kk-* 程序提供的命令

      PATH 中名为 kk-NAME 的程序可以用 kk NAME 执行，后面的参数会原样传给它。
  plugin list:
    help: 列出 PATH 中名为 kk-* 的程序
    arguments:
      name_only: 只显示名称，不显示目录

  precheck:
    help: |-
      在没有制品包时检查主机是否满足安装要求

      执行 kk create cluster 中不需要制品包的检查，并测量 etcd 所用磁盘的写入延迟：会写入一个小文件，然后删除。除此之外不做任何修改。有检查不通过时退出码为 5。

  receipt:
    help: |-
      生成回执，告诉联网侧现场已有哪个制品包

      输出最近一次交付的签名记录，内容很短，可以在联网侧手工输入。联网侧用 kk receipt check 校验，再交给 kk artifact export --base。现场密钥在第一次生成回执时创建。
    arguments:
      application: 为这个应用生成回执，而不是为平台
      all: 为平台和每个应用各输出一份回执，每行一份
      kubeconfig: 不是由 kk 安装的集群的 kubeconfig，只能用于应用
      filename: 集群配置文件
      key: 用这个密钥签名，而不是现场自己的密钥
      qr: 同时显示二维码
  receipt check:
    help: |-
      校验从现场带出的回执

      手工输入或扫描得到的内容都可以；输错的行会逐行指出。最后校验现场密钥的签名。
    arguments:
      receipt: 回执文件，或回执内容本身
      keys: 现场的公钥；可以重复

  registry:
    help: 查看、修复和备份私有镜像仓库，释放磁盘空间
  registry status:
    help: |-
      显示每台主机上私有镜像仓库的状态

      统计节点能完整拉取的镜像数和磁盘剩余空间。不做任何修改。
  registry list:
    help: |-
      列出私有镜像仓库的所有镜像，以及它们来自哪个制品包

      不做任何修改。
  registry check:
    help: |-
      检查节点能否完整拉取当前制品包的每个镜像

      用节点的账号向镜像仓库查询每个 manifest、配置和镜像层。不做任何修改。有缺失或损坏时退出码为 12。
  registry repair:
    help: |-
      补传私有镜像仓库中缺失或损坏的镜像

      检查方法与 kk registry check 相同，只补传缺失或损坏的内容，然后再检查一遍。期间节点可以正常拉取镜像。
  registry backup:
    help: |-
      把镜像仓库备份到所在主机的目录

      备份包括全部镜像；Harbor 还包括项目、账号和密钥。请使用另一块磁盘上的目录，例如挂载的共享存储。对同一个目录再次执行时，只复制新增的镜像。期间可以正常拉取和推送镜像。
    arguments:
      to: 镜像仓库主机上的目录，必须为空，或者是同一个镜像仓库的备份
      host: 有多台镜像仓库主机时，指定其中一台；默认第一台
  registry restore:
    help: |-
      用 kk registry backup 的备份替换镜像仓库

      镜像仓库必须已经安装，且版本与备份相同：主机丢失后，请先执行 kk init registry。备份之后新增的镜像、项目和账号会丢失。恢复后执行 kk create cluster，更新节点使用的账号。
    arguments:
      from: 镜像仓库主机上存放备份的目录
      host: 有多台镜像仓库主机时，指定其中一台；默认第一台
  registry gc:
    help: |-
      删除旧制品包中不再需要的镜像，释放磁盘空间

      当前制品包和上一个制品包的镜像、工作负载使用的镜像，以及其他人推送的镜像都会保留。期间节点可以正常拉取镜像，推送需要等待。

  relay:
    help: |-
      把告警转发给钉钉、企业微信和飞书的机器人

      在集群内与 Alertmanager 一起运行；spec.monitoring.receivers 里写了这类机器人时使用。
    arguments:
      config: 机器人配置（JSON）
      listen: 监听的地址

  report:
    help: |-
      生成现场验收报告：一个可以打印和签字的 HTML 页面

      内容包括交付的制品包、主机、kk status 的检查项、证书、执行记录，以及与集群配置文件的差异。不改动主机。有检查不通过时退出码为 12，页面仍会生成。加 --output json 时以 JSON 输出内容，只有用 -o 指定了文件才会生成页面。
    arguments:
      output_file: 要写入的页面 [默认值：当前目录下的 report-<集群名>-<时间>.html]
      lang: |-
        页面的语言；不指定则与终端的语言相同

        - en：英文
        - zh：中文
      sign: 用这个密钥给页面签名；签名写在页面旁边，文件名以 .sig 结尾

  sites:
    help: |-
      根据回执，列出各个现场使用的发布

      供应商在联网侧使用。记录都是普通文件，放在一个目录里，其中有 sites 和 releases 两个子目录，适合用 Git 管理。导出时会登记发布，kk sites take 登记现场发回的回执和支持包。
    arguments:
      sites: &sites 存放现场记录的目录 [默认值：当前目录]
      output_file: 不输出表格，而是写成一个便于查看、发送和打印的页面
      lang: |-
        页面的语言；不指定则与终端的语言相同

        - en：英文
        - zh：中文
  sites add:
    help: |-
      登记一个现场和它用来签署回执的密钥

      写入 sites/NAME，包括 site.yaml 和公钥。当前目录没有记录时，会新建。
    arguments:
      site: 你对这个现场的称呼
      key: 现场的公钥：现场的 .kk/<集群名>/receipt-key.pub
      contact: 安全公告发给谁：姓名、邮箱或电话
      lang: |-
        安全公告的语言

        - en：英文
        - zh：中文
      sites: *sites
  sites take:
    help: |-
      把回执和支持包登记到签署它们的现场

      也可以登记 kk artifact export 生成的制品包，用于建立记录之前导出的发布：保存它们的内容清单，并列出镜像里的软件包。
    arguments:
      files: 回执、支持包或制品包
      sites: *sites
  sites find:
    help: |-
      查找受某个软件包、镜像或安全公告影响的现场

      每个现场的结果为受影响、不受影响或无法确定（附原因）。只有回执覆盖现场的全部产品，且这类软件包在每个镜像和二进制文件中都已完整列出，现场才是不受影响。
    arguments:
      package: NAME、NAME@VERSION 或 'NAME@>=2.0,<2.15'；package URL；镜像；SHA-256；CVE 或 GHSA 编号；OSV、CSAF 或 VEX 文件
      advisory: 为每个受影响或无法确定的现场输出一份公告，使用该现场的语言
      advisories: &advisories 存放 OSV、CSAF 或 VEX 公告的目录、压缩包或文件；可以重复 [默认值：记录中的 advisories/]
      exit_code: *affected
      sites: *sites
  sites audit:
    help: |-
      按严重程度列出影响每个现场的安全公告

      用每条公告核对每个现场，结果与 kk sites find 一样分为三种。在现场请使用 kk artifact audit。
    arguments:
      advisories: *advisories
      exit_code: *affected
      sites: *sites
  sites export:
    help: |-
      按现场已有的内容分组，为每组导出一个增量包

      从记录中得知各个现场已有的内容，不需要以前的制品包，也不需要当时导出的机器。
    arguments:
      manifest: 新发布的清单或 Application
      output_folder: 存放制品包的目录
      format: 制品包的格式
      only: 只为这个现场导出；它还没有任何发布时，导出完整的制品包；可以重复
      sign_key: 用这个密钥给制品包签名，与 kk artifact sign 相同
      sites: *sites
      "yes": 对所有询问回答 yes：制品包已存在时覆盖

  status:
    help: |-
      显示集群状态：主机、节点、etcd、镜像仓库、证书和磁盘

      通过 SSH 查询每台主机，并列出被手工改动的文件。不做任何修改。先列出异常，再按类别各显示一行。发现异常时退出码为 12。
    arguments:
      all: 显示每台主机的每项检查；JSON 输出总是包含全部
      probe: 同时在每个节点上运行一个 Pod（持续几秒），检查它能否访问其他节点、Service、DNS 和 API server

  support-bundle:
    help: |-
      收集所有主机的日志、状态和配置，打成一个包供远程分析

      不做任何修改；无法连接的主机会在包里注明。包里有现场的回执和签名，供应商用 kk sites take 登记。密码、私钥和令牌已经去除，但仍有主机名、IP 地址和程序写入日志的内容，发送之前请先检查。
    arguments:
      archive: 要写入的文件 [默认值：当前目录下的 support-<集群名>-<时间>.tar.gz]

  ui:
    help: |-
      用浏览器查看集群：需要处理的事项、应用、告警、主机

      在 127.0.0.1 上提供页面，按 Ctrl-C 结束；有人查看时会重新检查集群。加 -o 时只把页面写入文件。不改动任何主机。--output json 以 JSON 输出内容。
    arguments:
      filename: 集群配置文件
      port: 监听端口；0 表示自动选择空闲端口
      output_file: 把页面写入这个文件，不启动服务
      lang: |-
        页面语言 [默认值：终端的语言]

        - en：英语
        - zh：中文

  upgrade:
    help: |-
      把集群逐个次版本升级到集群配置文件里写的 Kubernetes 版本

      一个制品包带齐途经的所有版本。每升一个次版本之前，先把镜像放到所有节点，并取回一份 etcd 快照；然后逐台升级控制平面，再分批排空并升级工作节点。中断或在某台主机上停下后，重新执行同一条命令即可继续。
    arguments:
      artifact: *site_artifact
      filename: 集群配置文件；spec.kubernetes.version 是要升级到的版本
      ignore: |-
        跳过指定的检查

        - removed-apis：有客户端在使用新版本已经移除的 API
        - budgets：有 PodDisruptionBudget 不允许驱逐任何 Pod
        - certificates：有证书已经过期
      max_unavailable: 同时排空的工作节点数
  upgrade registry:
    help: |-
      只升级镜像仓库，升级到制品包中的版本

      与 kk init registry 相同。Kubernetes 和节点保持不变。
    arguments:
      artifact: *site_artifact
      push_images: 同时推送制品包里的镜像；不指定则留给 kk artifact images push 或 kk create cluster
  upgrade plan:
    help: |-
      列出两个版本之间途经的版本，并生成包含它们的清单

      在联网侧使用；带 --kubeconfig 时在内网使用。kubeadm 只能逐个次版本升级，不能跳过。清单包含途经的每个版本所需的内容，导出的一个制品包就能让 kk upgrade 完成全程。
    arguments:
      from: 集群当前的版本
      to: 要升级到的版本
      via: 途经的版本，代替 kk 已知的该次版本最新版；可以重复
      runtime: *runtime
      manifest: 要写入的文件；- 表示标准输出
      kubeconfig: 同时携带这个 kubeconfig 对应的集群正在使用的镜像

  version:
    help: 显示 kk 的版本
    arguments:
      kubernetes: 显示 kk 内置了默认组件版本的 Kubernetes 版本
      output: 输出一句话、版本号、JSON 或 YAML

# Parts of a job, and stages of a plan by their names. Most stages belong to several commands, so the text names the thing, and the
# text of each step says what is done with it. * stands for the rest of a name.
phases:
  accounts: 镜像仓库的项目和账号
  addons: CoreDNS 和 kube-proxy
  addresses: 主机的新地址
  administrator: Harbor 管理员密码
  api: API server
  auto-renew: 证书自动续期
  back-*: 恢复向 * 调度 Pod
  backup: 备份镜像仓库
  backup-host: 在备份主机上备份
  balancers: 负载均衡
  begin: 卸载准备
  binaries: Kubernetes 程序
  check: 检查应用能否访问
  check-bundle: 检查制品包是否齐全
  clean: 清理主机
  cluster: 集群
  configuration: kubeadm 配置
  connect: 连接主机
  control-plane-*: 升级 * 的控制平面
  control-planes: 控制平面
  damaged: 损坏的镜像数据
  data: etcd 数据
  dns: CoreDNS
  dns-service: 让 CoreDNS 使用 kubelet 指定的地址
  download: 下载组件和镜像
  drain: 排空节点
  drain-*: 排空 *
  end: 结束改动
  endpoint: API 入口
  etcd: etcd
  etcd-v2-data: 检查 etcd 中新版本不接受的数据
  etcd-*: 升级 etcd 到 *
  etcd-again: 重新加入的 etcd 成员
  etcd-backup: etcd 定时快照
  etcd-files: etcd 证书
  etcd-follow: etcd 成员列表
  etcd-install: etcd 程序
  etcd-join: 新的 etcd 成员
  etcd-moved: etcd 的新地址
  export: 导出制品包
  exporters: node_exporter
  fetch-snapshot: 取回快照
  find-digests: 获取摘要和大小
  find-left-out: 查找增量包省略的内容
  first-kubelets: 首批 kubelet
  flush: 把制品包写入介质
  forget: 未完成加入的节点
  garbage: 释放磁盘空间
  helm: 应用使用的 Helm
  hosts: /etc/hosts
  images: 镜像
  import-bundle: 导入制品包
  init: 初始化 Kubernetes
  ipvs: 旧的 kube-proxy 规则
  join: 加入集群
  join-parts: 合并分卷
  kube-proxy: kube-proxy
  kubeconfig: kubeconfig
  kubelet: kubelet
  kubelets: kubelet
  kubernetes: Kubernetes
  labels: 节点标签和污点
  check-cluster: 检查集群
  look-at-hosts: 检查主机
  migrate: 迁移数据
  mirrors: 镜像拉取配置
  network: 网络插件
  node: 移除节点
  node-*: 升级 *
  nodes: 节点
  os: 操作系统
  packages: 系统软件包
  push: 推送镜像
  probe: Pod 网络检查
  push-images: 推送镜像
  put-back: 恢复节点调度
  read-packages: 读取镜像里的软件包
  ready: 等待集群就绪
  registry: 镜像仓库
  release: Helm release
  release-*: addon *
  remove-*: 删除 *
  render-charts: 渲染 chart
  replication: Harbor 之间的镜像同步
  resolve: 解析版本和 tag
  restore: 恢复镜像仓库
  runtime: 容器运行时
  script-*: 自定义脚本 *
  set-aside: 停止向被跳过的主机调度 Pod
  settings: 现场的设置
  settled-*: 等待 * 的控制平面
  sign-bundle: 签名并校验制品包
  signing: 签发证书的 CA
  signing-as-usual: 恢复签发证书的 CA
  snapshot: etcd 快照
  start: 启动服务
  stop: 停止服务
  stop-api: 停止控制平面
  stop-etcd: 停止 etcd
  stores: 保存数据的服务
  verify-backup: 校验备份
  volumes: 卷的大小
  pull: 拉取镜像的账号
  system: 操作系统设置
  token: 加入集群的凭据
  trust: 信任的 CA
  verify-bundle: 校验制品包
  virtual-address: 虚拟 IP
  work: 处理主机
  write-bundle: 写入制品包
  write-parts: 写入分卷
  write-sbom: 写入软件物料清单

# Steps on hosts by their ids.
steps:
  accounts/prepare-harbor: 创建 Harbor 的项目和账号
  administrator/keep-file: 保存 Harbor 管理员密码
  adopt/etcd: 纳管 etcd
  adopt/node: 纳管节点
  adopt/registry: 纳管镜像仓库
  application/*: 更新应用
  application/schedule: 定时备份
  application/helm: 安装应用使用的 Helm
  docker/install: 安装 Docker
  endpoint/haproxy: 安装 HAProxy
  endpoint/keepalived: 安装 keepalived
  endpoint/kube-vip: 安装 kube-vip
  etcd/again: 准备重新加入 etcd
  etcd/announce: 登记新的 etcd 成员
  etcd/backup: 设置 etcd 定时快照
  etcd/follow: 更新 etcd 成员列表
  etcd/install: 安装 etcd
  etcd/moved: 用新地址启动 etcd
  etcd/promote: 把新的 etcd 成员转为正式成员
  etcd/remove-member: 移除 etcd 成员
  etcd/restore-data: 用快照恢复数据
  etcd/restore-kubelet: 重启 kubelet
  etcd/restore-reported: 等待 kubelet 上报状态
  etcd/restore-start: 启动 etcd
  etcd/restore-start-api: 启动控制平面
  etcd/restore-stop: 停止 etcd
  etcd/restore-stop-api: 停止控制平面
  etcd/restore-upload: 上传并校验快照
  etcd/snapshot: 创建 etcd 快照
  etcd/start: 启动 etcd
  etcd/v2-data: 检查 etcd 中有没有 v2 API 的数据
  etcd/start-learner: 以 learner 身份启动 etcd
  etcd/start-moved: 用新地址启动 etcd
  etcd/tell: 更新 etcd 成员的地址
  garbage/collect-garbage: 由 Harbor 清理不再使用的数据
  images/pull: 从私有镜像仓库拉取镜像
  images/remove-images: 删除镜像
  kubeconfig/keep-file: 保存 kubeconfig
  kubernetes/api: 等待 API server
  kubernetes/auto-renew: 设置证书自动续期
  kubernetes/binaries: 安装 Kubernetes 程序
  kubernetes/cluster-configuration: 更新 kubeadm 配置
  kubernetes/control-plane: 更新控制平面配置
  kubernetes/dns-service: 让 CoreDNS 使用 kubelet 指定的地址
  kubernetes/forget: 清理未完成加入的节点
  kubernetes/init: 初始化 Kubernetes
  kubernetes/ipvs: 清理旧的 kube-proxy 规则
  kubernetes/join: 加入集群
  kubernetes/kube-proxy: 更新 kube-proxy 配置
  kubernetes/kubelet: 更新 kubelet 配置
  kubernetes/moved: 更新 Kubernetes 使用的主机地址
  kubernetes/token: 创建加入集群的凭据
  loadbalancer/endpoint: 把 API 入口指向负载均衡
  loadbalancer/follow: 更新负载均衡的后端
  monitoring/gone: 删除 node_exporter
  monitoring/host: 安装 node_exporter
  network/calico: 应用网络插件 Calico
  network/dns: 配置 CoreDNS
  network/flannel: 应用网络插件 flannel
  nodes/marks: 设置节点标签和污点
  nodes/ready: 等待集群就绪
  os/configure: 配置操作系统
  os/hosts: 更新 /etc/hosts
  os/packages: 安装系统软件包
  probe/network: 检查 Pod 之间以及到 Service、DNS 和 API server 的连通性
  push/push-images: 推送镜像
  registry/address: 安装镜像仓库的 keepalived
  registry/address-gone: 删除镜像仓库的 keepalived
  registry/back-up: 备份镜像仓库
  registry/damaged: 清除损坏的镜像数据
  registry/garbage: 释放已删除镜像的空间
  registry/install: 安装镜像仓库
  registry/restore: 恢复镜像仓库
  release/*: Helm release *
  remove/begun: 标记主机正在清理
  remove/etcd: 删除 etcd
  remove/kubelet: 停止 kubelet
  remove/kubernetes: 删除 Kubernetes 和 containerd
  remove/registry: 删除镜像仓库
  remove/system: 还原操作系统设置
  renew/control-plane: 续期控制平面证书
  renew/etcd: 重启 etcd
  renew/etcd-files: 写入 etcd 证书
  renew/kubelet: 续期 kubelet 证书
  renew/ready: 等待集群就绪
  renew/registry: 续期镜像仓库证书
  renew/restart: 重启控制平面
  replication/replicate-harbor: 设置 Harbor 之间的镜像同步
  rotate/cluster: 把信任的 CA 写入集群
  rotate/kubeconfigs: 更新 kubeconfig 中的 CA
  rotate/kubelet: 重启 kubelet
  rotate/signing: 设置签发证书的 CA
  rotate/trust: 写入信任的 CA
  runtime/containerd: 安装 containerd
  runtime/docker: 安装 Docker
  runtime/kubelet: 让 kubelet 使用 containerd 并启动
  runtime/leave-docker: 删除 Docker
  runtime/recorded: 记录节点的容器运行时
  runtime/mirrors: 配置节点从私有镜像仓库拉取镜像
  script/*: 执行自定义脚本
  status/drift: 比对 kk 管理的内容
  upgrade/addons: 升级 CoreDNS 和 kube-proxy
  upgrade/control-plane: 升级控制平面
  upgrade/kubelet: 升级 kubelet
  upgrade/node: 升级节点配置
