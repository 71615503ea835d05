# shellcheck shell=bash
# An etcd that the site runs: one member on node5, with an authority of its own. Sourced after base.sh.
# shellcheck disable=SC2154

etcd_pki=$work/site-etcd

# pair NAME SUBJECT USAGE: a certificate of the site's authority.
etcd_pair() {
    openssl req -newkey rsa:2048 -nodes -keyout "$etcd_pki/$1.key" -subj "/CN=$2" -out "$etcd_pki/$1.csr" 2>/dev/null
    openssl x509 -req -in "$etcd_pki/$1.csr" -CA "$etcd_pki/ca.crt" -CAkey "$etcd_pki/ca.key" -CAcreateserial -days 30 -out "$etcd_pki/$1.crt" \
        -extfile <(printf 'extendedKeyUsage=%s\nsubjectAltName=IP:%s,IP:127.0.0.1\n' "$3" "$(address node5)") 2>/dev/null
}

start_site_etcd() {
    rm -rf "$etcd_pki"
    mkdir -p "$etcd_pki"
    openssl req -x509 -newkey rsa:2048 -nodes -keyout "$etcd_pki/ca.key" -out "$etcd_pki/ca.crt" -days 30 -subj "/CN=site-etcd" 2>/dev/null
    etcd_pair server server serverAuth,clientAuth
    etcd_pair client kubernetes clientAuth
    tar -C "$etcd_pki" -c ca.crt server.crt server.key | on node5 sh -c 'mkdir -p /srv/etcd/pki && tar -x -C /srv/etcd/pki --no-same-owner'
    tar -C "$(built etcd "$etcd_version")" -c etcd | on node5 tar -x -C /srv/etcd --no-same-owner
    on node5 systemd-run --quiet --unit site-etcd /srv/etcd/etcd --name site --data-dir /srv/etcd/data \
        --listen-client-urls https://0.0.0.0:2379 --advertise-client-urls "https://$(address node5):2379" \
        --cert-file /srv/etcd/pki/server.crt --key-file /srv/etcd/pki/server.key --trusted-ca-file /srv/etcd/pki/ca.crt --client-cert-auth
}
