# The frame around every script: frame.rs fills in the script and a random word. What runs in the background watches standard
# input, which ends with the connection. In bash, TMOUT would end that read too.
# shellcheck disable=SC2034
{
PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin:$PATH
LC_ALL=C
export PATH LC_ALL
unset TMOUT kk_proxies
umask 022
cd /
kk_main() {
:
kk_script
}
kk_end() {
for kk_child in $(cat /proc/"$1"/task/*/children 2>/dev/null; kill -TERM "$1" 2>/dev/null)
do
[ "$kk_child" = "$kk_self" ] || kk_end "$kk_child"
done
}
exec 3<&0
(
read -r kk_self kk_line </proc/self/stat
while read -r kk_line <&3; do :; done
kk_end $$
) </dev/null >/dev/null 2>&1 &
kk_watch=$!
echo kk_marker
echo kk_marker >&2
(kk_main) </dev/null 3<&-
kk_status=$?
exec 2>/dev/null
kill $kk_watch
exit $kk_status
}
