#!/usr/bin/env bash
# An application of a vendor's own chart beside a service: installed, upgraded, broken and rolled back, always as one.
# shellcheck source=tests/e2e/lib/base.sh
source "$(dirname "${BASH_SOURCE[0]}")/../lib/base.sh"

few_hosts
reach=(-f "$cluster_file" --known-hosts "$state/known_hosts")

# pack VERSION RELEASE CHART COPIES PAGE [OBJECT]: a bundle with this version of the chart. Its pods are ready once PAGE answers.
pack() {
    local folder=$work/pages-$1
    rm -rf "$folder"
    mkdir -p "$folder/chart/templates"
    printf 'apiVersion: v2\nname: page\nversion: %s\n' "$3" >"$folder/chart/Chart.yaml"
    printf 'image: nginx\ncopies: 1\ngreeting: none\nsecret: none\n' >"$folder/chart/values.yaml"
    # shellcheck disable=SC2016 # Helm's.
    printf 'image: "{{ registry }}docker.io/library/nginx:%s"\ncopies: %s\ngreeting: "{{ greeting }}"\nsecret: "{{ secrets }}"\n' "$nginx_version" "$4" >"$folder/values.yaml"
    cat >"$folder/chart/templates/page.yaml" <<PAGE
apiVersion: apps/v1
kind: Deployment
metadata: {name: page}
spec:
  replicas: {{ .Values.copies }}
  selector: {matchLabels: {of: page}}
  template:
    metadata: {labels: {of: page}}
    spec:
      serviceAccountName: page
      containers:
        - name: page
          image: {{ .Values.image }}
          env:
            - {name: GREETING, value: {{ .Values.greeting | quote }}}
            - {name: TOKEN, valueFrom: {secretKeyRef: {name: {{ .Values.secret }}, key: token}}}
          readinessProbe: {httpGet: {path: $5, port: 80}, periodSeconds: 2}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: page}
---
apiVersion: v1
kind: Service
metadata: {name: page}
spec: {type: NodePort, selector: {of: page}, ports: [{port: 80}]}
PAGE
    printf '\376\355\376\355\0%s' "$1" >"$folder/trust.jks"
    if [[ ${6:-} ]]; then printf 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: %s}\n' "$6" >"$folder/chart/templates/$6.yaml"; fi
    cat >"$folder/application.yaml" <<APPLICATION
apiVersion: kubekey.kubesphere.io/v1alpha2
kind: Application
metadata: {name: pages}
spec:
  version: $1
  release: $2
  helm: $helm_version
  kubectl: $kubernetes_release
  within: 40s
  settings: [{name: greeting, default: hello}, {name: token, secret: true}]
  charts: [{name: page, version: $3, path: chart, values: values.yaml}]
  images: ["docker.io/library/nginx:$nginx_version"]
  services:
    web: {image: "docker.io/library/nginx:$nginx_version", port: 80, env: {VERSION: "$1"}, files: {/trust.jks: trust.jks}}
  check: {service: page, port: 80, path: /}
APPLICATION
    kk "pages-export-$1" artifact export -m "$folder/application.yaml" -o "$work/pages-$1.tar.gz" \
        --mirror "*=http://127.0.0.1:${KK_UPSTREAM_PORT:-8480}" --yes
}
deploy() { kk "pages-$1" app deploy -a "$work/pages-$1.tar.gz" "${reach[@]}" --yes; }
# Pods of the chart that are wanted and ready, the version of the chart, that of the service, and the chart's ConfigMaps.
stands() {
    local chart
    chart=$(on node1 env HOME=/tmp /etc/kubernetes/kk/applications/helm --kubeconfig /etc/kubernetes/admin.conf --namespace pages list --output json | jq -r '.[] | select(.name == "pages-page") | .chart')
    printf '%s %s %s %s\n' "$(kubectl --namespace pages get deployment page -o 'jsonpath={.spec.replicas}/{.status.readyReplicas}')" "$chart" \
        "$(kubectl --namespace pages get deployment web -o 'jsonpath={.spec.template.spec.containers[0].env[0].value}')" \
        "$(kubectl --namespace pages get configmaps -l app.kubernetes.io/managed-by=Helm -o name | paste -sd,)"
}
is() { [[ $(stands) == "$1" ]] || fail "it is: $(stands), and not: $1"; }

prepare
need_packages jq
connected_world --product
pack 1.0.0 1 1.0.0 1 /
pack 2.0.0 2 1.1.0 2 / offers
pack 3.0.0 3 1.2.0 2 /nowhere
need_lab
grep -q 'name: local-path' "$cluster_file" || printf '  addons:\n    - name: local-path\n' >>"$cluster_file"
need_cluster
# Of an earlier run.
if kubectl get namespace pages >/dev/null 2>&1; then kk pages-former app remove pages "${reach[@]}" --data --yes; fi

first='1/1 page-1.0.0 1.0.0 ' second='2/2 page-1.1.0 2.0.0 configmap/offers'
deploy 1.0.0
is "$first"
[[ $(kubectl --namespace pages get deployment page -o 'jsonpath={.spec.template.spec.containers[0].image}') == "docker.io/library/nginx:$nginx_version" ]] ||
    fail "the chart asks for another image"
deploy 1.0.0
says "$work/log/pages-1.0.0.log" 'app deploy: .* 0 changed'
kubectl --namespace pages exec deployment/web -- cat /trust.jks | cmp - "$work/pages-1.0.0/trust.jks" || fail "the keystore has changed"
kk pages-list app list "${reach[@]}"
says "$work/log/pages-list.log" "pages .*:$(kubectl --namespace pages get service page -o 'jsonpath={..nodePort}')"
deploy 2.0.0
is "$second"
ok "a chart of the vendor's is installed and upgraded with the service beside it, and a second run changes nothing"
refused pages-3.0.0 7 app deploy -a "$work/pages-3.0.0.tar.gz" "${reach[@]}" --yes
says "$work/log/pages-3.0.0.log" 'pages is at 2.0.0 again'
is "$second"
ok "a chart whose pods never get ready went back by itself, and the service with it"
kk pages-rollback app rollback pages "${reach[@]}" --yes
is "$first"
ok "and so did both when somebody asked for it"
deploy 2.0.0
is "$second"
kk pages-set app set pages greeting=hi "${reach[@]}" --yes
same "the greeting" hi "$(kubectl --namespace pages get deployment page -o 'jsonpath={..env[0].value}')"
rm "$state/pages.settings.yaml"
ok "a value of the chart is changed without the bundle"
kk pages-remove app remove pages "${reach[@]}" --data --yes
is_absent namespace pages || fail "the namespace is still there"
ok "upgraded again, and removed"

# Nodes have the images through their mirrors, so the registry is only named.
mkdir -p "$work/pages-elsewhere"
other=(--kubeconfig "$work/pages-elsewhere/kubeconfig")
(umask 077; cp "$kubeconfig" "${other[1]}"; echo unused >"$work/pages-elsewhere/password")
kk pages-elsewhere app deploy -a "$work/pages-1.0.0.tar.gz" "${other[@]}" --registry 192.0.2.1 --skip-push-images --keep-image-names \
    --pull-username pods --pull-password-file "$work/pages-elsewhere/password" --yes
same "the pull secret" kk-registry "$(kubectl --namespace pages get pods -l of=page -o 'jsonpath={..imagePullSecrets[*].name}')"
kk pages-elsewhere-remove app remove pages "${other[@]}" --data --yes
ok "a chart with a ServiceAccount of its own gets the credentials for the registry"
