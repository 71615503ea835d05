# shellcheck shell=bash
# Certificates that end soon: the same as before, of the same key and authority; and the timer that renews them. Sourced after
# base.sh.
# Set before: $scratch, a folder for files in between; $pki, the site's keys; $life, the seconds until they end.
# shellcheck disable=SC2154

prepare_authorities() {
    : >"$scratch/index.txt"
    cat >"$scratch/ca.cnf" <<CNF
[ca]
default_ca = any
[any]
database = $scratch/index.txt
new_certs_dir = $scratch
rand_serial = yes
unique_subject = no
default_md = sha256
policy = anything
preserve = yes
copy_extensions = copyall
[anything]
commonName = supplied
organizationName = optional
CNF
    began=$(date -u -d '-1 hour' +%Y%m%d%H%M%SZ)
    ends_at=$(($(date +%s) + life))
    ends=$(date -u -d "@$ends_at" +%Y%m%d%H%M%SZ)
}

# short CERTIFICATE KEY AUTHORITY: the same certificate of the same key, that ends soon, in the place of the file.
short() {
    {
        openssl x509 -x509toreq -in "$1" -signkey "$2" -copy_extensions copy -out "$scratch/request"
        openssl ca -batch -notext -config "$scratch/ca.cnf" -cert "$pki/$3.crt" -keyfile "$pki/$3.key" -in "$scratch/request" \
            -startdate "$began" -enddate "$ends" -out "$scratch/short"
        openssl x509 -in "$scratch/short" -out "$1"
    } 2>"$work/log/openssl.log"
}

read_file() { on "$1" cat "$2"; }
write_file() { on "$1" sh -c "cat >$2"; }

# short_pair HOST CERTIFICATE KEY AUTHORITY
short_pair() {
    read_file "$1" "$2" >"$scratch/crt"
    read_file "$1" "$3" >"$scratch/key"
    short "$scratch/crt" "$scratch/key" "$4"
    write_file "$1" "$2" <"$scratch/crt"
}

# short_conf HOST KUBECONFIG
short_conf() {
    read_file "$1" "$2" >"$scratch/conf"
    sed -n 's/^ *client-certificate-data: *//p' "$scratch/conf" | base64 -d >"$scratch/crt"
    sed -n 's/^ *client-key-data: *//p' "$scratch/conf" | base64 -d >"$scratch/key"
    short "$scratch/crt" "$scratch/key" kubernetes-ca
    sed -i "s|client-certificate-data: .*|client-certificate-data: $(base64 -w0 "$scratch/crt")|" "$scratch/conf"
    write_file "$1" "$2" <"$scratch/conf"
}

# --- spec.kubernetes.autoRenewCerts ---------------------------------------------------------------------------------

renewal=kk-renew-certs

# Days that the API server's certificate is valid for: as it lies on the host, and as the API server shows it.
days() { echo $((($(date -d "$(openssl x509 -noout -enddate | cut -d= -f2)" +%s) - $(date +%s)) / 86400)); }
days_of_file() { read_file "$1" /etc/kubernetes/pki/apiserver.crt | days; }
days_shown() { openssl s_client -connect "$(address "$1"):6443" </dev/null 2>/dev/null | days; }
is_renewed() { [[ $(days_of_file "$1") -gt 300 && $(days_shown "$1") -gt 300 ]] && ! on "$1" test -e /var/lib/kk/renew-certs-begun; }
renewal_is() { [[ $(on "$1" systemctl show -p ActiveState --value $renewal.service) == "$2" ]]; }

# The same timer, every ten seconds and not once a day; and once a day again.
hurry_renewal() {
    on "$1" sh -c "mkdir -p /run/systemd/system/$renewal.timer.d && cat >/run/systemd/system/$renewal.timer.d/soon.conf && systemctl daemon-reload && systemctl restart $renewal.timer" <<'UNIT'
[Timer]
OnCalendar=
OnCalendar=*-*-* *:*:00/10
AccuracySec=1s
UNIT
}
calm_renewal() { on "$1" sh -c "rm -r /run/systemd/system/$renewal.timer.d && systemctl daemon-reload && systemctl restart $renewal.timer"; }
