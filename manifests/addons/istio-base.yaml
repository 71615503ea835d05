about: Custom resource definitions of Istio, for the addon istiod
namespace: istio-system
chart: {name: base, version: 1.31.3, repo: https://blob.istio.io/istio-release/charts}
