about: Volumes in directories on nodes, with OpenEBS Local PV Hostpath
note: >-
  A volume stays on the node where it was created, and has no replicas. The StorageClass is openebs-hostpath; it is not the default one.
namespace: openebs
chart: {name: localpv-provisioner, version: 4.4.0, repo: https://openebs.github.io/dynamic-localpv-provisioner}
images:
  - docker.io/openebs/provisioner-localpv:4.4.0
  # The pods that make and remove the folders.
  - docker.io/openebs/linux-utils:4.3.0
values:
  # It reports each volume to Google Analytics.
  analytics: {enabled: false}
