#!/usr/bin/env bash
# spec.kubernetes.autoRenewCerts: the timer goes off by itself and renews what has less than 30 days left, also where the run before
# was cut off, while the cluster works.
# shellcheck source=tests/e2e/lib/base.sh
source "$(dirname "${BASH_SOURCE[0]}")/../lib/base.sh"
# shellcheck source=tests/e2e/lib/short_certs.sh
source "$checkout/tests/e2e/lib/short_certs.sh"

need_packages openssl
scratch=$(mktemp -d)
pki=$site/pki
# shellcheck disable=SC2034  # short_certs.sh reads it.
life=$((20 * 86400))
host=node2
made=$scratch/cluster.yaml

clean() {
    [[ ! -e $made ]] || cp "$made" "$cluster_file"
    rm -rf "$scratch"
}
trap clean EXIT

shorten() {
    prepare_authorities
    short_pair "$host" /etc/kubernetes/pki/apiserver.crt /etc/kubernetes/pki/apiserver.key kubernetes-ca
    short_pair "$host" /etc/kubernetes/pki/front-proxy-client.crt /etc/kubernetes/pki/front-proxy-client.key front-proxy-ca
    short_conf "$host" /etc/kubernetes/scheduler.conf
}

api_answers() { kubectl get --raw /readyz; }

prepare
need_cluster
cp "$cluster_file" "$made"
sed -i 's/^  kubernetes:$/&\n    autoRenewCerts: true/' "$cluster_file"
apply=(apply -f "$cluster_file" -a "$bundle" --known-hosts "$state/known_hosts" --yes)
kk timer-set "${apply[@]}"
hours=$(for one in "${control_planes[@]}"; do on "$one" systemctl show -p NextElapseUSecRealtime --value "$renewal.timer" | grep -oE '[0-9]+:15:00'; done | sort -u | wc -l)
[[ $hours -eq 3 ]] || fail "the control planes' timers do not go off at three hours"
ok "each control plane has a timer, at an hour of its own"

shorten
[[ $(days_of_file "$host") -eq 19 || $(days_of_file "$host") -eq 20 ]] || fail "the certificate was not shortened"
hurry_renewal "$host"
eventually 300 "the timer has renewed the certificates of $host, and the API server shows the new one" is_renewed "$host"
eventually 60 "the run has ended" renewal_is "$host" inactive
eventually 30 "the API answers" api_answers
on "$host" journalctl --no-pager -o cat -u "$renewal.service" >"$work/log/timer-journal.log"
says "$work/log/timer-journal.log" 'less than 30 days left: .*apiserver' 'less than 30 days left: .*scheduler\.conf'

shorten
eventually 30 "it renews again" renewal_is "$host" activating
on "$host" systemctl kill --signal KILL "$renewal.service"
ok "that run is killed"
eventually 300 "the next one ends what it had begun" is_renewed "$host"
eventually 60 "it has ended" renewal_is "$host" inactive
calm_renewal "$host"
healthy

cp "$made" "$cluster_file"
kk timer-gone "${apply[@]}"
not_on "$host" systemctl cat "$renewal.timer" >/dev/null 2>&1 || fail "the timer is still there"
ok "without the setting there is no timer"
