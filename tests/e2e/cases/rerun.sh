#!/usr/bin/env bash
# What follows an installation: a saved plan runs only on unchanged hosts, drift is reported and corrected, a support bundle has no secrets,
# and kk ui serves its page.
# shellcheck source=tests/e2e/lib/base.sh
source "$(dirname "${BASH_SOURCE[0]}")/../lib/base.sh"

prepare
need_cluster
# What a host that was without power still has to start would count as changed.
healthy

# A plan is saved and approved; the site changes before it is run.
plan=$work/approved.json
rm -f "$plan"
on node1 sed -i 's/$/ /' /etc/sysctl.d/99-kk.conf
kk plan-save plan -f "$cluster_file" -a "$bundle" --known-hosts "$state/known_hosts" --save "$plan"
says "$work/log/plan-save.log" '; 1 of [0-9]+ parts would change$' 'file /etc/sysctl.d/99-kk.conf'
[[ $(jq -c '[.work[] | .work[] | {hosts, parts: [.steps[].parts[].what]}]' "$plan") == *'{"hosts":["node1"],"parts":["file /etc/sysctl.d/99-kk.conf"]}'* ]] ||
    fail "the plan for programs says something else: $(jq -c .work "$plan")"
on node4 sed -i 's/$/ /' /etc/crictl.yaml
refused plan-other 5 "${create[@]}" --plan "$plan"
says "$work/log/plan-other.log" 'the plan is no longer the one in' '^ *\+ .* file /etc/crictl.yaml$'
on node4 sed -i 's/ $//' /etc/crictl.yaml
kk plan-run "${create[@]}" --plan "$plan"
says "$work/log/plan-run.log" 'create cluster: 5 hosts, [12] changed, '
ok "an approved plan runs where the site is unchanged, and nowhere else"

# What somebody has changed by hand is told, file by file, and a create puts it right.
found=$(unwell status-before drift)
[[ ! $found ]] || fail "drift on hosts that nobody has touched: $found"
[[ $(jq '[.concerns[] | select(.name == "drift") | .lines[] | select(.detail | test("^[0-9]+ files, .* are unchanged$"))] | length' "$work/log/status-before.json") -eq 5 ]] ||
    fail "not all five hosts were compared"
on node4 sh -c 'echo "# by hand" >>/etc/crictl.yaml; chmod 0644 /usr/local/bin/kubelet'
unwell status-drift drift >"$work/log/status-drift.txt"
says "$work/log/status-drift.txt" '^node4 file /etc/crictl.yaml: other content; lines added: 1, missing: 0$' '^node4 file /usr/local/bin/kubelet: '
[[ $(wc -l <"$work/log/status-drift.txt") -eq 2 ]] || fail "status tells of more than was changed"
says "$work/log/status-drift.err" '^hint: kk create cluster '
create_cluster drift-mended
last_run 'create cluster' 5 something
found=$(unwell status-after drift)
[[ ! $found ]] || fail "a create has not put it right: $found"
ok "two files that were changed by hand are told by name, and a create puts them right"

# What somebody elsewhere needs, and no secret.
archive=$work/support.tar.gz
rm -rf "$archive" "$work/support" && mkdir "$work/support"
kk support-bundle support-bundle -f "$cluster_file" --known-hosts "$state/known_hosts" -o "$archive"
tar -xzf "$archive" -C "$work/support"
packed=$work/support/support-quickstart
for host in "${nodes[@]}"; do [[ $(wc -l <"$packed/hosts/$host/logs/kubelet.log") -gt 20 ]] || fail "no log of kubelet on $host"; done
says "$packed/hosts/node1/cluster.txt" 'node4 +Ready'
says "$packed/hosts/node1/etcd.txt" 'is healthy'
says "$packed/hosts/node5/logs/registry.log" 'registry'
says "$packed/site/status.json" '"cluster": "quickstart"'
while read -r secret; do
    if grep -rqF -- "$secret" "$packed"; then fail "a secret of the site is in the archive: $(grep -rlF -- "$secret" "$packed")"; fi
done < <(cat "$site/pki/registry.password" "$site/pki/registry-pull.password"; sed -n 's/^.*password: *"\{0,1\}\([^", }]*\).*$/\1/p' "$cluster_file" | sort -u)
if grep -rqE 'PRIVATE KEY-----|client-key-data: [A-Za-z0-9]' "$packed"; then fail "a key is in the archive"; fi
ok "an archive for support: $(tar -tzf "$archive" | wc -l) files, $(du -h "$archive" | cut -f1), without secrets"

# The page for people at the site: as a file, and for browsers of this machine alone.
need_packages curl
look=(-f "$cluster_file" --known-hosts "$state/known_hosts")
kk page ui "${look[@]}" -o "$work/cluster.html"
for host in "${hosts[@]}"; do grep -q "<th>$host</th>" "$work/cluster.html" || fail "the page lacks $host"; done
"$KK" ui "${look[@]}" --port 0 >"$work/log/page-served.log" 2>"$work/log/page-served.err" &
served=$!
trap 'kill "$served" 2>/dev/null || true' EXIT
eventually 60 "the page has an address" grep -q '^http://127.0.0.1:' "$work/log/page-served.log"
address=$(<"$work/log/page-served.log")
curl --silent --fail "${address}zh" | grep -q '<html lang="zh">' || fail "the page is not served in Chinese"
[[ $(curl --silent --output /dev/null --write-out '%{http_code}' --header 'Host: example.com' "$address") == 421 ]] ||
    fail "a page of another site could read the cluster's"
ok "the cluster is a page, as a file and in the browser"
