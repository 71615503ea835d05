about: Labels of nodes that name their hardware, such as GPUs and CPU features
namespace: node-feature-discovery
chart: {name: node-feature-discovery, version: 0.20.0, repo: "oci://registry.k8s.io/nfd/charts"}
images:
  - registry.k8s.io/nfd/node-feature-discovery:v0.20.0
