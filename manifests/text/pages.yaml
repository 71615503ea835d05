# The words of kk's HTML pages, by page and by the name that its template uses: `{{ t.title }}`. A name that a value completes begins with
# its kind: `check-etcd`. The page `cluster` also has the words of `report`.

report:
  title: {en: "Acceptance report", zh: "验收报告"}
  cluster: {en: "Cluster", zh: "集群"}
  made: {en: "Date", zh: "日期"}
  made_by: {en: "Made by", zh: "制作人"}
  with: {en: "Made with", zh: "制作工具"}
  result: {en: "Result", zh: "结论"}
  all_passed: {en: "All checks passed", zh: "检查全部通过"}
  some_failed: {en: "Some checks failed", zh: "部分检查未通过"}
  passed: {en: "passed", zh: "通过"}
  failed: {en: "FAILED", zh: "未通过"}
  none: {en: "none", zh: "无"}
  delivery: {en: "Delivery", zh: "交付内容"}
  no_delivery: {en: "No delivery is recorded for this cluster.", zh: "该集群没有交付记录。"}
  bundle: {en: "Bundle", zh: "制品包"}
  digest: {en: "Digest", zh: "摘要"}
  release: {en: "Release", zh: "发布编号"}
  result-imported: {en: "Imported", zh: "导入时间"}
  result-installed: {en: "Installed", zh: "安装时间"}
  result-upgraded: {en: "Upgraded", zh: "升级时间"}
  signature: {en: "Signature", zh: "签名"}
  signed_by: {en: "checked, signed by", zh: "已校验，签名者："}
  unchecked: {en: "not checked: the cluster file names no trusted keys", zh: "未校验：集群配置文件没有列出可信公钥"}
  images: {en: "Container images", zh: "容器镜像数量"}
  versions: {en: "Versions", zh: "版本"}
  receipt: {en: "Receipt", zh: "回执"}
  receipt_key: {en: "signed with the key of this site:", zh: "由本现场的密钥签名："}
  hosts: {en: "Hosts", zh: "主机"}
  host: {en: "Host", zh: "主机"}
  address: {en: "Address", zh: "地址"}
  system: {en: "Operating system", zh: "操作系统"}
  kernel: {en: "Kernel", zh: "内核"}
  runtime: {en: "Container runtime", zh: "容器运行时"}
  no_role: {en: "no role", zh: "无角色"}
  role-control-plane: {en: "Control plane", zh: "控制平面"}
  role-worker: {en: "Worker", zh: "工作节点"}
  role-etcd: {en: "etcd", zh: "etcd"}
  role-registry: {en: "Registry", zh: "镜像仓库"}
  checks: {en: "Checks", zh: "检查结果"}
  details: {en: "Details are what hosts and programs say.", zh: "详情由主机和程序给出。"}
  check-hosts: {en: "Hosts", zh: "主机"}
  check-nodes: {en: "Nodes", zh: "节点"}
  check-control-plane: {en: "Control plane", zh: "控制平面"}
  check-endpoint: {en: "Endpoint of the API server", zh: "API 入口"}
  check-etcd: {en: "etcd", zh: "etcd"}
  check-registry: {en: "Registry", zh: "镜像仓库"}
  check-monitoring: {en: "Monitoring", zh: "监控"}
  check-applications: {en: "Applications", zh: "应用"}
  check-addons: {en: "Addons", zh: "addon"}
  check-certificates: {en: "Certificates", zh: "证书"}
  check-services: {en: "Services", zh: "系统服务"}
  check-network: {en: "Pod network", zh: "Pod 网络"}
  check-drift: {en: "Drift", zh: "配置漂移"}
  not-checked: {en: "Not checked", zh: "未检查"}
  check-disk: {en: "Disk space", zh: "磁盘空间"}
  item: {en: "Item", zh: "检查项"}
  state: {en: "Result", zh: "结果"}
  detail: {en: "Details", zh: "详情"}
  whole_cluster: {en: "whole cluster", zh: "整个集群"}
  differences: {en: "Differences from the cluster file", zh: "与集群配置文件的差异"}
  not_compared: {en: "No host could be compared.", zh: "没有主机可供比对。"}
  certificates: {en: "Certificates", zh: "证书"}
  certificate: {en: "Certificate", zh: "证书"}
  ends: {en: "Valid until", zh: "有效期至"}
  days: {en: "Days left", zh: "剩余天数"}
  this_machine: {en: "machine that runs kk", zh: "运行 kk 的机器"}
  certificate-valid: {en: "valid", zh: "有效"}
  certificate-expiring: {en: "EXPIRES SOON", zh: "即将过期"}
  certificate-expired: {en: "EXPIRED", zh: "已过期"}
  certificate-unreadable: {en: "UNREADABLE", zh: "无法读取"}
  runs: {en: "Installation and later runs", zh: "安装与后续执行记录"}
  installed: {en: "Cluster installed", zh: "集群安装时间"}
  not_installed: {en: "no installation is recorded", zh: "没有安装记录"}
  older: {en: "Older runs that are not listed", zh: "未列出的更早记录数"}
  journal: {en: "Journal ends with", zh: "执行记录的末行摘要"}
  run: {en: "Run", zh: "编号"}
  started: {en: "Started", zh: "开始时间"}
  command: {en: "Command", zh: "命令"}
  outcome: {en: "Outcome", zh: "执行结果"}
  took: {en: "Duration", zh: "用时"}
  run-done: {en: "done", zh: "完成"}
  run-failed: {en: "failed", zh: "失败"}
  run-interrupted: {en: "interrupted", zh: "被中断"}
  run-unfinished: {en: "unfinished", zh: "未完成"}
  signatures: {en: "Acceptance", zh: "验收签字"}
  remarks: {en: "Remarks", zh: "备注"}
  supplier: {en: "Delivered by", zh: "交付方"}
  customer: {en: "Accepted by", zh: "验收方"}
  company: {en: "Company", zh: "单位"}
  name: {en: "Name", zh: "姓名"}
  signed: {en: "Signature", zh: "签字"}
  day: {en: "Date", zh: "日期"}

cluster:
  seen: {en: "As of", zh: "截至"}
  bundle_now: {en: "bundle", zh: "制品包"}
  manual: {en: "Manual", zh: "手册"}
  state: {en: "State", zh: "状态"}
  state-empty: {en: "Nothing was installed from here yet", zh: "还没有从这里安装过集群"}
  state-healthy: {en: "Everything works", zh: "一切正常"}
  state-trouble: {en: "Action required", zh: "需要处理"}
  next: {en: "What to do next", zh: "接下来做什么"}
  nothing: {en: "Nothing.", zh: "没有需要处理的事项。"}
  next-precheck: {en: "Check whether the hosts are ready for an installation.", zh: "检查主机是否具备安装条件。"}
  next-create: {en: "Install the cluster from a bundle.", zh: "用制品包安装集群。"}
  next-create-again:
    en: "The installation did not finish. Remove the cause that kk named, and run it again: it continues."
    zh: "安装没有完成。请先排除 kk 指出的原因，再重新执行：会从中断处继续。"
  next-elsewhere:
    en: "If the cluster was installed from another machine, copy the directory .kk from there to this cluster file."
    zh: "如果集群是从另一台机器安装的，请把那里的 .kk 目录复制到这个集群配置文件旁边。"
  next-hosts:
    en: "Does not answer. Check power and network, then reload this page."
    zh: "没有响应。请检查电源和网络，然后再查看一次。"
  next-etcd:
    en: "This etcd member is not healthy. The cluster works as long as more than half of the members do."
    zh: "etcd 成员异常。只要超过一半的成员正常，集群就能工作。"
  next-control-plane:
    en: "The API server does not answer. If this persists, send a support bundle to your vendor."
    zh: "API server 没有响应。如果一直不恢复，请把支持包发给供应商。"
  next-endpoint:
    en: "No API server answers at the API address. If this persists, send a support bundle to your vendor."
    zh: "API 入口地址不通。如果一直不恢复，请把支持包发给供应商。"
  next-nodes:
    en: "The node is not ready. After a restart this takes some minutes."
    zh: "节点未就绪。重启之后需要等几分钟。"
  next-disk:
    en: "A disk is nearly full. Check on the host what uses the space."
    zh: "磁盘快满了。请在该主机上查看哪些目录变大了。"
  next-certificates: {en: "Certificates expire soon. Renew them.", zh: "证书即将过期。请续期。"}
  next-registry: {en: "The registry does not answer. New pods cannot start.", zh: "镜像仓库没有响应，新的 Pod 无法启动。"}
  next-services: {en: "A service does not run. Start it again.", zh: "有系统服务没有运行。请重新启动。"}
  next-applications: {en: "An application is not ready, or its backup has failed.", zh: "有应用未就绪，或备份失败。"}
  next-addons: {en: "An addon is not installed completely.", zh: "有 addon 没有安装完整。"}
  next-monitoring: {en: "Monitoring does not answer. Install it again.", zh: "监控没有响应。请重新安装。"}
  next-drift:
    en: "Files or services are not as kk left them. See what would change."
    zh: "文件或服务与安装时不一致。请查看会有哪些改动。"
  next-status: {en: "A check fails. See which one.", zh: "有检查未通过。请查看是哪一项。"}
  next-alerts: {en: "A critical alert is firing. See Alerts below for the fix.", zh: "有严重告警。处理方法见下方的告警列表。"}
  next-application: {en: "Services of an application are not ready.", zh: "应用的部分服务未就绪。"}
  next-application-change:
    en: "A change of an application did not finish. Roll back to the previous version."
    zh: "应用的变更没有完成。请回滚到上一个版本。"
  next-approval: {en: "A plan waits for the signature of a second person.", zh: "有计划等待第二个人签名批准。"}
  pages: {en: "Web pages of the cluster", zh: "集群的网页"}
  page-dashboards: {en: "Dashboards", zh: "仪表盘"}
  page-alertmanager: {en: "Silence alerts", zh: "静默告警"}
  page-prometheus: {en: "Metrics", zh: "指标查询"}
  page-logs: {en: "Logs", zh: "日志"}
  page-console: {en: "Web console", zh: "管理界面"}
  login:
    en: "Log in as admin. The password is in this file on the machine that runs kk:"
    zh: "用户名 admin。密码在运行 kk 的机器上的这个文件里："
  warning:
    en: "The browser warns of the certificate until it trusts registry-ca.crt from the same directory."
    zh: "在浏览器信任同一目录下的 registry-ca.crt 之前，会提示证书不受信任。"
  applications: {en: "Applications", zh: "应用"}
  no_applications: {en: "None is installed.", zh: "没有安装应用。"}
  application: {en: "Application", zh: "应用"}
  version: {en: "Version", zh: "版本"}
  since: {en: "Since", zh: "开始时间"}
  app-healthy: {en: "works", zh: "正常"}
  app-notReady: {en: "NOT READY", zh: "未就绪"}
  app-changing: {en: "CHANGE NOT FINISHED", zh: "变更未完成"}
  app-goingBack: {en: "ROLLBACK NOT FINISHED", zh: "回滚未完成"}
  app-removed: {en: "removed, data kept", zh: "已移除，数据保留"}
  alerts: {en: "Alerts", zh: "告警"}
  no_alerts: {en: "No alerts are firing.", zh: "没有告警。"}
  alerts_unknown: {en: "Alertmanager does not answer, so alerts are not known.", zh: "Alertmanager 没有响应，无法得知当前告警。"}
  severity-critical: {en: "critical", zh: "严重"}
  severity-warning: {en: "warning", zh: "警告"}
  alert: {en: "Alert", zh: "告警"}
  severity: {en: "Severity", zh: "级别"}
  roles: {en: "Roles", zh: "角色"}
  well: {en: "works", zh: "正常"}
  unseen: {en: "not checked", zh: "未查看"}
  unwell: {en: "ACTION REQUIRED", zh: "需要处理"}
  disks: {en: "Disk space", zh: "磁盘空间"}
  folder: {en: "Directory", zh: "目录"}
  free: {en: "Free", zh: "剩余空间"}
  certificates_next: {en: "Certificates that expire first", zh: "最早到期的证书"}
  history: {en: "Last runs", zh: "最近的执行记录"}
  other_language: {en: "中文", zh: "英文 English"}

sbom:
  title: {en: "Software bill of materials", zh: "软件物料清单（SBOM）"}
  bundle: {en: "Bundle", zh: "制品包"}
  release: {en: "Release", zh: "发布编号"}
  digest: {en: "Digest", zh: "摘要"}
  arches: {en: "Architectures", zh: "CPU 架构"}
  made: {en: "Date of this page", zh: "页面生成日期"}
  with: {en: "Made with", zh: "制作工具"}
  filter: {en: "Filter", zh: "筛选"}
  components: {en: "Components", zh: "组件"}
  charts: {en: "Helm charts", zh: "Helm chart"}
  images: {en: "Container images", zh: "容器镜像"}
  packages: {en: "Packages inside images", zh: "镜像里的软件包"}
  files: {en: "Files", zh: "文件"}
  licenses: {en: "Licenses", zh: "许可证"}
  name: {en: "Name", zh: "名称"}
  version: {en: "Version", zh: "版本"}
  arch: {en: "Architecture", zh: "架构"}
  license: {en: "License", zh: "许可证"}
  image: {en: "Image", zh: "镜像"}
  platform: {en: "Platform", zh: "平台"}
  system: {en: "Operating system", zh: "操作系统"}
  count: {en: "Packages", zh: "软件包数"}
  uses: {en: "Components and packages", zh: "组件和软件包数"}
  unstated: {en: "not stated", zh: "未注明"}
  unasked:
    en: "The packages inside images are not listed: they were not read. kk artifact sbom --recompute reads them."
    zh: "没有读取镜像里的软件包，因此没有列出。kk artifact sbom --recompute 会读取它们。"
  unread: {en: "Not read", zh: "未能读取"}
  none: {en: "No packages of an operating system.", zh: "没有操作系统软件包。"}

fleet:
  title: {en: "Sites and releases", zh: "现场与发布"}
  made: {en: "As of", zh: "截至"}
  with: {en: "Made with", zh: "制作工具"}
  sites: {en: "Sites", zh: "现场"}
  releases: {en: "Releases", zh: "发布"}
  overdue: {en: "Overdue receipts", zh: "逾期回执"}
  advisories: {en: "Open advisories", zh: "未处理的安全公告"}
  affected: {en: "Affected sites", zh: "受影响的现场"}
  not_known: {en: "Unknown", zh: "无法确定"}
  not_affected: {en: "Not affected", zh: "不受影响"}
  severity: {en: "Severity", zh: "严重程度"}
  critical: {en: "critical", zh: "严重"}
  high: {en: "high", zh: "高危"}
  medium: {en: "medium", zh: "中危"}
  low: {en: "low", zh: "低危"}
  unrated: {en: "unrated", zh: "未评级"}
  more_unknown: {en: "Further advisories with unknown results", zh: "其他结果无法确定的公告"}
  none_checked: {en: "There are no usable advisories in advisories/.", zh: "advisories/ 中没有可用的安全公告。"}
  advisory: {en: "Advisory", zh: "安全公告"}
  no_advisories: {en: "No advisory in advisories/ affects a site.", zh: "advisories/ 中的安全公告不影响任何现场。"}
  filter: {en: "Filter", zh: "筛选"}
  site: {en: "Site", zh: "现场"}
  platform: {en: "Platform", zh: "平台"}
  others: {en: "Others", zh: "其他"}
  unknown: {en: "release not on record", zh: "发布没有登记"}
  receipt: {en: "Last receipt", zh: "最近一次回执"}
  none: {en: "none", zh: "无"}
  days: {en: "days", zh: "天"}
  days_old: {en: "days old", zh: "天前导出"}
  newer: {en: "newer", zh: "个更新的发布"}
  newest: {en: "newest", zh: "最新"}
  imported: {en: "imported, not installed", zh: "已导入，未安装"}
  late: {en: "OVERDUE", zh: "逾期"}
  support: {en: "Support until", zh: "支持截止日期"}
  ended: {en: "ENDED", zh: "已到期"}
  release: {en: "Release", zh: "发布"}
  exported: {en: "Exported", zh: "导出日期"}
  used: {en: "Sites with it", zh: "使用它的现场数"}
  ages: {en: "Colors show the age of a release", zh: "颜色表示发布的新旧"}
  age-new: {en: "under 90 days", zh: "90 天以内"}
  age-middle: {en: "under 180 days", zh: "180 天以内"}
  age-old: {en: "under a year", zh: "一年以内"}
  age-oldest: {en: "a year or more", zh: "一年以上"}
  no_sites: {en: "There are no sites on record yet.", zh: "还没有登记现场。"}

manual:
  cluster: {en: "Cluster", zh: "集群"}
  manual: {en: "Manual", zh: "手册"}
  search: {en: "Search", zh: "搜索"}
  nothing: {en: "Nothing found. Try fewer words.", zh: "没有找到。请减少搜索词。"}
  other_language: {en: "中文", zh: "英文 English"}
