about: Control plane of Istio, which adds proxies to pods
note: >-
  Pods get a proxy in namespaces that have the label istio-injection=enabled. This addon has no gateway for traffic from outside.
namespace: istio-system
chart: {name: istiod, version: 1.31.3, repo: https://blob.istio.io/istio-release/charts}
needs: [istio-base]
images:
  - docker.io/istio/pilot:1.31.3
  # Put into pods when they are created.
  - docker.io/istio/proxyv2:1.31.3
  # For pods that ask for the template grpc-simple.
  - docker.io/library/busybox:1.28
values:
  global:
    # Named here so that the injected proxy is the one that is carried.
    hub: docker.io/istio
    tag: 1.31.3
