#!/usr/bin/env bash
# Each rule of a vendor for the way back from a migration, on a version that never gets ready; approval by a second person; and twelve
# services of which one changes. KK_RULES names some of the rules. On the cluster of `application`, or one that it makes.
# shellcheck source=tests/e2e/lib/base.sh
source "$(dirname "${BASH_SOURCE[0]}")/../lib/base.sh"

few_hosts
reach=(-f "$cluster_file" --known-hosts "$state/known_hosts")

# product VERSION RELEASE RULE PAGE: a ledger whose migration makes a table of its own in each version. Its page decides whether it
# gets ready.
product() {
    cat <<LEDGER
apiVersion: kubekey.kubesphere.io/v1alpha2
kind: Application
metadata: {name: ledger}
spec:
  version: $1
  release: $2
  helm: $helm_version
  kubectl: $kubernetes_release
  within: 40s
  settings: [{name: password, secret: true}]
  stores:
    db:
      image: docker.io/library/postgres:$postgres_version
      port: 5432
      data: {path: /var/lib/postgresql/data, size: 1Gi}
      env: {PGDATA: /var/lib/postgresql/data/main, POSTGRES_PASSWORD: "{{ password }}"}
  migrate:
    image: docker.io/library/postgres:$postgres_version
    run: [psql, -c, "create table if not exists v${1%%.*} (id int)"]
    env: {PGHOST: db, PGUSER: postgres, PGPASSWORD: "{{ password }}"}
    back: $3
    backRun: [psql, -c, "drop table v${1%%.*}"]
    backup:
      store: db
      run: [pg_dump, --username=postgres, --format=custom, postgres]
      restore:
        - sh
        - -c
        - psql --username=postgres -c "drop schema public cascade" -c "create schema public" &&
          pg_restore --username=postgres --dbname=postgres --exit-on-error
  services:
    web: {image: "docker.io/library/nginx:$nginx_version", port: 80, ready: $4}
LEDGER
}
# pack FILE: a bundle of it, beside it.
pack() {
    rm -f "${1%.yaml}.lock"
    kk "rules-export-$(basename "$1" .yaml)" artifact export -m "$1" -o "${1%.yaml}.tar.gz" "${@:2}" \
        --mirror "*=http://127.0.0.1:${KK_UPSTREAM_PORT:-8480}" --yes
}
deploy() { kk "rules-$1" app deploy -a "$work/$1.tar.gz" "${reach[@]}" --yes "${@:2}"; }
tables() { kubectl --namespace "$1" exec db-0 -- psql --username=postgres --no-align --tuples-only -c "select tablename from pg_tables where schemaname = 'public' order by 1" | xargs; }
version_of() { run_kk app list "${reach[@]}" --output json 2>/dev/null | jq -r --arg name "$1" '.[] | select(.name == $name) | "\(.version) \(.state)"'; }
remove() { kk "rules-remove-$1" app remove "$1" "${reach[@]}" --data --yes; }

prepare
need_packages jq openssh-client
connected_world --product
need_lab
grep -q 'name: local-path' "$cluster_file" || printf '  addons:\n    - name: local-path\n' >>"$cluster_file"
need_cluster

# Of an earlier run.
for name in ledger fleet; do
    if kubectl get namespace "$name" >/dev/null 2>&1; then remove "$name"; fi
done

# --- the way back -----------------------------------------------------------------------------------------------------

for rule in ${KK_RULES-compatible command restore never}; do
    product 1.0 1 "$rule" / >"$work/ledger-1.yaml"
    product 2.0 2 "$rule" /nowhere >"$work/ledger-2.yaml"
    product 2.1 3 "$rule" / >"$work/ledger-3.yaml"
    for n in 1 2 3; do pack "$work/ledger-$n.yaml"; done
    deploy ledger-1
    [[ $(tables ledger) == v1 ]] || fail "$rule: the first version has the tables $(tables ledger)"
    refused "rules-$rule" 7 app deploy -a "$work/ledger-2.tar.gz" "${reach[@]}" --yes
    case $rule in
        compatible) want='v1 v2' runs='1.0 healthy' ;;
        command | restore) want=v1 runs='1.0 healthy' ;;
        never) want='v1 v2' runs='1.0 changing' ;;
    esac
    [[ $(tables ledger) == "$want" ]] || fail "$rule: there are the tables $(tables ledger), not $want"
    [[ $(version_of ledger) == "$runs" ]] || fail "$rule: it is $(version_of ledger), not $runs"
    [[ $rule != never ]] || says "$work/log/rules-never.log" 'the migration of 2.0 cannot be rolled back'
    deploy ledger-3
    [[ $(version_of ledger) == '2.1 healthy' ]] || fail "$rule: the next version does not run"
    ok "$rule: a version that never gets ready leaves the tables $want"
    remove ledger
done

# --- approval ---------------------------------------------------------------------------------------------------------

keys=$work/approvers
rm -rf "$keys" && mkdir -m 0700 "$keys"
for name in head other; do ssh-keygen -q -t ed25519 -N '' -C "$name" -f "$keys/$name"; done
cp "$cluster_file" "$work/cluster-without-approval.yaml"
trap 'cp "$work/cluster-without-approval.yaml" "$cluster_file"' EXIT
printf '  approval: {keys: ["%s"]}\n' "$(<"$keys/head.pub")" >>"$cluster_file"
plan=$keys/plan.json
refused rules-unapproved 5 app deploy -a "$work/ledger-1.tar.gz" "${reach[@]}" --yes
kk rules-save app deploy -a "$work/ledger-1.tar.gz" "${reach[@]}" --save-plan "$plan"
refused rules-unsigned 5 app deploy -a "$work/ledger-1.tar.gz" "${reach[@]}" --yes --plan "$plan"
ssh-keygen -q -Y sign -n kk-plan -f "$keys/other" "$plan" 2>/dev/null
refused rules-other-key 5 app deploy -a "$work/ledger-1.tar.gz" "${reach[@]}" --yes --plan "$plan"
says "$work/log/rules-other-key.log" 'not in spec.approval.keys'
rm "$plan.sig"
ssh-keygen -q -Y sign -n kk-plan -f "$keys/head" "$plan" 2>/dev/null
refused rules-other-bundle 5 app deploy -a "$work/ledger-3.tar.gz" "${reach[@]}" --yes --plan "$plan"
sed -i 's/"ledger 1.0/"ledger 1.1/' "$plan"
refused rules-changed 5 app deploy -a "$work/ledger-1.tar.gz" "${reach[@]}" --yes --plan "$plan"
kk rules-save-again app deploy -a "$work/ledger-1.tar.gz" "${reach[@]}" --save-plan "$plan"
rm "$plan.sig"
ssh-keygen -q -Y sign -n kk-plan -f "$keys/head" "$plan" 2>/dev/null
deploy ledger-1 --plan "$plan"
run_kk history -f "$cluster_file" 2>/dev/null | grep -q 'approved by .*head' || fail "history does not say who has approved"
ok "only what the head of operations has signed is run, and history has the name"
cp "$work/cluster-without-approval.yaml" "$cluster_file"
trap - EXIT
remove ledger

# --- twelve services --------------------------------------------------------------------------------------------------

fleet() { # VERSION RELEASE CHANGED
    printf 'apiVersion: kubekey.kubesphere.io/v1alpha2\nkind: Application\nmetadata: {name: fleet}\n'
    printf 'spec:\n  version: %s\n  release: %s\n  helm: %s\n  kubectl: %s\n  services:\n' "$1" "$2" "$helm_version" "$kubernetes_release"
    local n
    for n in $(seq 12); do
        printf '    service-%s: {image: "docker.io/library/nginx:%s", port: 80, env: {VERSION: "%s"}}\n' "$n" "$nginx_version" "$([[ $n == "$3" ]] && echo "$1" || echo 1.0)"
    done
}
fleet 1.0 1 0 >"$work/fleet-1.yaml"
fleet 2.0 2 7 >"$work/fleet-2.yaml"
pack "$work/fleet-1.yaml"
pack "$work/fleet-2.yaml" --base "$work/fleet-1.tar.gz"
seconds_of deploy fleet-1
first=$seconds
before=$(kubectl --namespace fleet get pods -o name | sort)
seconds_of deploy fleet-2
# The old pod says goodbye for a few seconds.
twelve_pods() { [[ $(kubectl --namespace fleet get pods -o name | wc -l) -eq 12 ]]; }
eventually 60 "twelve pods are left" twelve_pods
after=$(kubectl --namespace fleet get pods -o name | sort)
stayed=$(comm -12 <(echo "$before") <(echo "$after") | wc -l)
[[ $stayed -eq 11 ]] || fail "$stayed of twelve pods were left alone, and one service has changed"
deploy fleet-2
says "$work/log/rules-fleet-2.log" 'app deploy: .* 0 changed'
ok "twelve services in $first s; one of them changed in $seconds s, with $(du -k "$work/fleet-2.tar.gz" | cut -f1) KiB in place of $(du -k "$work/fleet-1.tar.gz" | cut -f1); a second run changes nothing"
remove fleet
