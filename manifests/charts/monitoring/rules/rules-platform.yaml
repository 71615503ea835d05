groups:
  - name: platform
    rules:
      - alert: RegistryDown
        expr: max by (server) (haproxy_server_status{proxy="registry",state="UP"}) == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "The registry on {{ $labels.server }} does not answer"
          cause: "It has stopped, or its disk is full. New pods wait if their node does not have the image."
          action: "kk registry status -f CLUSTER.yaml"
          summary_zh: "{{ $labels.server }} 上的镜像仓库没有响应"
          cause_zh: "它已停止，或者磁盘已满。如果节点上没有镜像，新的 Pod 会一直等待。"
          action_zh: "kk registry status -f CLUSTER.yaml"
      - alert: TargetDown
        expr: up{job!~"node|etcd|kube-apiserver|kube-controller-manager|kube-scheduler"} == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.job }} provides no metrics: {{ $labels.instance }}"
          cause: "The program has stopped, or a firewall blocks it."
          action: "Open the page /prometheus/targets to see the error."
          summary_zh: "{{ $labels.job }} 没有提供指标：{{ $labels.instance }}"
          cause_zh: "程序已停止，或者被防火墙阻挡。"
          action_zh: "在 /prometheus/targets 页面查看错误。"
      - alert: AlertsNotSent
        expr: increase(alertmanager_notifications_failed_total[10m]) > 0
        for: 10m
        labels: {severity: critical}
        annotations:
          summary: "Alerts cannot be sent by {{ $labels.integration }}"
          cause: "The receiver does not answer or refuses: an address, a token or a password is wrong."
          action: "kubectl -n monitoring logs {{ $labels.pod }}"
          summary_zh: "无法通过 {{ $labels.integration }} 发送告警"
          cause_zh: "接收方没有响应或拒绝：地址、令牌或密码有误。"
          action_zh: "kubectl -n monitoring logs {{ $labels.pod }}"
      - alert: ApplicationBackupFailed
        expr: kk_application_backup_failed == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "The last backup of {{ $labels.application }} failed"
          cause: "A store is down, the destination is full or unreachable, or a change of the application has not finished."
          action: "kk app backup {{ $labels.application }} -f CLUSTER.yaml"
          summary_zh: "{{ $labels.application }} 最近一次备份失败"
          cause_zh: "数据存储未运行、备份目标已满或无法访问，或者应用有未完成的变更。"
          action_zh: "kk app backup {{ $labels.application }} -f CLUSTER.yaml"
      - alert: ApplicationBackupLate
        expr: time() - kk_application_backup_timestamp_seconds > 1.5 * kk_application_backup_period_seconds
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "The newest backup of {{ $labels.application }} is {{ $value | humanizeDuration }} old"
          cause: "The timer on the backup host is stopped, or backups fail."
          action: "kk app backup {{ $labels.application }} -f CLUSTER.yaml"
          summary_zh: "{{ $labels.application }} 最新的备份是 {{ $value | humanizeDuration }} 之前的"
          cause_zh: "备份主机上的定时器已停止，或者备份一直失败。"
          action_zh: "kk app backup {{ $labels.application }} -f CLUSTER.yaml"
      # Fires always. A receiver that hears nothing of it for some minutes knows that monitoring itself is down.
      - alert: Watchdog
        expr: vector(1)
        labels: {severity: watchdog}
        annotations:
          summary: "Monitoring works"
          cause: "This alert always fires."
          action: "If it stops coming, check Prometheus and Alertmanager."
          summary_zh: "监控系统工作正常"
          cause_zh: "此告警始终触发。"
          action_zh: "如果收不到此告警，请检查监控系统。"
