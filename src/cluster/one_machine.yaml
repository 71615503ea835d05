# A cluster on one machine, written by kk create cluster. Every command takes this file:
#
#   kk status -f ${path}
#   kk apply -f ${path}      after a change of a setting
#   kk explain spec.FIELD   explains a field; kk config view -f ${path} shows all of them
apiVersion: kubekey.kubesphere.io/v1alpha2
kind: Cluster
metadata:
  name: ${name}
spec:
  hosts:
    # The machine on which kk runs. kk needs no SSH here, and refuses this file on any other machine.
    - name: ${name}
      address: ${address}
      connector:
        type: local
        machineId: ${machine_id}
    # To add a host, name it here and in roleGroups, then run kk add nodes -f ${path}
    # - {name: node2, address: 192.0.2.12, user: root, privateKeyPath: ~/.ssh/id_ed25519}
  roleGroups:
    control-plane: [${name}]
    etcd: [${name}]
    worker: [${name}]
    registry: [${name}]
  kubernetes:
    version: ${version}
    containerManager: ${container_manager}
${cgroup_1}    kubeletConfiguration:
${cgroup_1}      # This machine has cgroup v1, which newer kubelets refuse otherwise.
${cgroup_1}      failCgroupV1: false
${cgroup_1}${container}      cgroupDriver: cgroupfs
${container}    # This machine is a container: it cannot read the kernel's configuration, size its conntrack table, or lower an OOM score.
${container}    ignorePreflightErrors: [SystemVerification]
${container}    kubeProxyConfiguration:
${container}      conntrack: {maxPerCore: 0, min: 0}
${container}${containerd}    containerd:
${container}${containerd}      config:
${container}${containerd}        plugins:
${container}${containerd}          io.containerd.cri.v1.runtime: {restrict_oom_score_adj: true}
  network:
    plugin: ${plugin}
  # Metrics, alerts and dashboards
  monitoring:
    enabled: ${monitoring}
  # Logs of all pods
  logging:
    enabled: ${logging}
${local_storage}  addons:
${local_storage}    # Volumes in folders on nodes, as the default storage class
${local_storage}    - name: local-path
