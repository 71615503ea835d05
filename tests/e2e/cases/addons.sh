#!/usr/bin/env bash
# Addons of the cluster file: a chart beside it, with values, and manifests with a kind of their own. Stock helm knows them; what was cut
# off, rolled back or changed is brought to what the file says. kk addon works on single ones.
# shellcheck source=tests/e2e/lib/base.sh
source "$(dirname "${BASH_SOURCE[0]}")/../lib/base.sh"

helm() { on node1 env HOME=/etc/kubernetes/kk KUBECONFIG=/etc/kubernetes/admin.conf /etc/kubernetes/kk/helm "$@"; }
replicas() { kubectl -n shop get deployment shop -o jsonpath='{.spec.replicas}/{.status.readyReplicas}'; }
last() { helm -n shop history shop --max 1 -o json | jq -r '.[0] | "\(.revision) \(.status)"'; }

write_files() {
    mkdir -p "$state/charts"
    cp -r "$checkout/tests/fixtures/charts/shop" "$state/charts/"
    cat >"$state/offers.yaml" <<'OBJECTS'
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: offers.example.org}
spec:
  group: example.org
  scope: Namespaced
  names: {kind: Offer, plural: offers, singular: offer}
  versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]
---
apiVersion: example.org/v1
kind: Offer
metadata: {name: first}
text: "{{ not a template }}"
OBJECTS
}

hosts_that_stand
prepare
need_cluster
made=$work/cluster-before-addons.yaml
cp "$cluster_file" "$made"
trap 'cp "$made" "$cluster_file"' EXIT
write_files
cat >>"$cluster_file" <<'ADDONS'
  addons:
    - name: shop
      namespace: shop
      sources: {chart: {path: charts/shop, values: ["replicas=2"], wait: true}}
      preInstall: [{name: prices, role: worker, bash: "wc -l <offers.yaml >>/srv/prices", materials: [offers.yaml]}]
    - name: offers
      sources: {yaml: {path: [offers.yaml]}}
ADDONS
seconds_of create_cluster addons-create
[[ $(replicas) == 2/2 ]] || fail "the chart's Deployment is not as its values say: $(replicas)"
[[ $(kubectl get offer first -o jsonpath='{.text}') == '{{ not a template }}' ]] || fail "a manifest was changed on its way"
[[ $(helm list -A -q | sort | paste -sd' ') == 'offers shop' ]] || fail "helm does not list both releases"
[[ $(on node4 cat /srv/prices) == $(wc -l <"$state/offers.yaml") ]] || fail "the script of an addon has not run once on the worker"
ok "a chart and manifests are installed in $seconds s, and helm lists them; the script of one has run before it"
create_cluster addons-again
last_run 'create cluster' "${#hosts[@]}" nothing
ok "a second create changes nothing"

reach=(-f "$cluster_file" --known-hosts "$state/known_hosts")
# Somebody else's release has the name of one of kk's.
helm -n monitoring install monitoring /etc/kubernetes/kk/releases/shop/chart.tgz --create-namespace --set replicas=0 >/dev/null
sed -i 's/replicas=2/replicas=3/' "$cluster_file"
kk addon-diff addon diff "${reach[@]}" -a "$bundle"
says "$work/log/addon-diff.log" '^addon shop$' '^\+  replicas: 3$'
if grep -q '^addon offers$' "$work/log/addon-diff.log"; then fail "an addon that has not changed shows differences"; fi
kk addon-apply addon apply shop "${reach[@]}" -a "$bundle" --yes
[[ $(replicas) == 3/3 && $(last) == '2 deployed' ]] || fail "another value makes no new revision: $(replicas) $(last)"
kk addon-rollback addon rollback shop "${reach[@]}" --yes
[[ $(replicas) == 2/2 && $(last) == '3 deployed' ]] || fail "a rollback does not bring back what was: $(replicas) $(last)"
kk addon-list addon list "${reach[@]}"
says "$work/log/addon-list.log" '^offers +default .* deployed +yes$' '^shop +shop +shop-1\.0\.0 +3 +deployed +yes$'
ok "kk addon shows, applies, rolls back and lists single addons"
create_cluster addons-back
[[ $(replicas) == 3/3 && $(last) == '4 deployed' ]] || fail "a rollback by hand stays: $(replicas) $(last)"
[[ $(helm -n monitoring list --short) == monitoring ]] || fail "a release that kk did not install is gone"
cp "$cluster_file" "$work/cluster-without-monitoring.yaml"
echo '  monitoring: {enabled: true}' >>"$cluster_file"
refused addons-others 7 addon apply monitoring "${reach[@]}" -a "$bundle" --yes
says "$work/log/addons-others.log" 'has a release monitoring in namespace monitoring, of another chart, which kk did not install'
cp "$work/cluster-without-monitoring.yaml" "$cluster_file"
[[ $(helm -n monitoring history monitoring -o json | jq length) -eq 1 ]] || fail "a release that kk did not install is changed"
helm -n monitoring uninstall monitoring >/dev/null
delete_namespace monitoring
ok "a release of others is neither removed nor replaced"
# What a Helm leaves that was killed in the middle of its work.
secret=$(kubectl -n shop get secrets -l owner=helm,name=shop,version=4 -o name)
kubectl -n shop get "$secret" -o json | jq -r '.data.release' | base64 -d | base64 -d | gunzip |
    jq -c '.info.status = "pending-upgrade"' | gzip | base64 -w0 | base64 -w0 >"$work/pending"
kubectl -n shop patch "$secret" --type merge -p "{\"metadata\":{\"labels\":{\"status\":\"pending-upgrade\"}},\"data\":{\"release\":\"$(<"$work/pending")\"}}" >/dev/null
create_cluster addons-healed
[[ $(replicas) == 3/3 && $(last) == *' deployed' ]] || fail "a release that was cut off is not healed: $(replicas) $(last)"
ok "a changed value, a rollback by hand and a change that was cut off are brought to what the file says"

on node4 rm /srv/prices
for addon in shop offers; do kk "addon-remove-$addon" addon remove "$addon" "${reach[@]}" --yes; done
prints_nothing helm list --all-namespaces --deployed --failed --pending --short || fail "releases are left after kk addon remove"
delete_namespace shop
kubectl delete crd offers.example.org --timeout 30s >/dev/null

# An addon that brings its Namespace, and an object that was there before it.
cp "$made" "$cluster_file"
cat >"$state/market.yaml" <<'OBJECTS'
apiVersion: v1
kind: Namespace
metadata: {name: market}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: prices, namespace: market}
data: {apples: "2"}
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: shelf}
provisioner: kubernetes.io/no-provisioner
volumeBindingMode: WaitForFirstConsumer
OBJECTS
cat >>"$cluster_file" <<'ADDONS'
  addons:
    - {name: market, namespace: market, sources: {yaml: {path: [market.yaml]}}}
ADDONS
sed -n '/StorageClass/,$p' "$state/market.yaml" | sed '1i apiVersion: storage.k8s.io/v1' | kubectl apply -f - >/dev/null
kk addon-diff-market addon diff market "${reach[@]}" -a "$bundle"
kk addon-apply-market addon apply market "${reach[@]}" -a "$bundle" --yes
[[ $(kubectl get storageclass shelf -o jsonpath='{.metadata.annotations.meta\.helm\.sh/release-name}') == market ]] || fail "an object that was there before is not the addon's"
kubectl -n market create configmap of-others --from-literal=a=b >/dev/null
# Without its Namespace in the file, the addon still leaves it.
sed -i '/^kind: Namespace/,/^---/d; 1d' "$state/market.yaml"
kk addon-apply-rest addon apply market "${reach[@]}" -a "$bundle" --yes
kubectl -n market get configmap of-others prices >/dev/null || fail "the Namespace went with its line in the file"
kk addon-rollback-market addon rollback market "${reach[@]}" --yes
kk addon-remove-market addon remove market "${reach[@]}" --yes
[[ $(kubectl -n market get configmaps -o name | grep -v kube-root-ca) == configmap/of-others ]] || fail "kk addon remove took what others have, or left its own"
prints_nothing kubectl get storageclass shelf --ignore-not-found -o name || fail "an object of the addon is left"
delete_namespace market
ok "an addon with its own Namespace is installed at once, and what others have in there outlives it"
