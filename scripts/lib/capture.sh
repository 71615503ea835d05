# shellcheck shell=bash
# Proof of the gap: all that passes the lab's bridge is recorded, and read for anything meant for elsewhere.

capture_start() {
    need_packages tcpdump
    if is_ours "$state/tcpdump.pid" tcpdump; then die "a capture runs already"; fi
    rm -f "$state/capture.pcap"
    # Heads only: the question is who talks to whom.
    setsid tcpdump -i "$bridge" -nn -s 160 -U -Z root -w "$state/capture.pcap" >"$state/tcpdump.log" 2>&1 </dev/null &
    echo $! >"$state/tcpdump.pid"
    local tries=50
    until [[ -s $state/capture.pcap ]]; do
        ((tries-- > 0)) || die "tcpdump did not start: see $state/tcpdump.log"
        sleep 0.1
    done
    say "capturing on $bridge into $state/capture.pcap"
}

capture_stop() {
    is_ours "$state/tcpdump.pid" tcpdump || die "no capture runs"
    kill -INT "$(<"$state/tcpdump.pid")"
    while is_ours "$state/tcpdump.pid" tcpdump; do sleep 0.1; done
    rm -f "$state/tcpdump.pid"
}

packets() { tcpdump -nn -r "$state/capture.pcap" "$@" 2>/dev/null; }

# range_of FIELD: a range of the cluster's own addresses, as the cluster file has it.
range_of() { sed -nE "s/.*$1: *([0-9.\/]+).*/\\1/p" "$state/cluster.yaml"; }

# Says how many packets there were of each kind; fails when any was for an address outside the lab. What hosts
# send each other in tunnels is theirs: the outer addresses count. Before a node has all rules and routes, addresses of pods and Services
# may come onto the wire, where nobody has them: such packets are counted apart.
capture_report() {
    need_packages tcpdump
    [[ -s $state/capture.pcap ]] || die "nothing was captured: scripts/lab capture start"
    local inside="src net $subnet/24 and dst net $subnet/24" pods early outside
    pods=$(range_of kubePodsCIDR)
    early="(src net $subnet/24 or src net $pods) and (dst net $subnet/24 or dst net $pods or dst net $(range_of kubeServiceCIDR)) and not ($inside)"
    outside="ip and not ($inside) and not ($early) and not ip multicast and not ip broadcast"
    echo "packets:                                $(packets | wc -l)"
    echo "between the lab's own addresses:        $(packets "ip and $inside" | wc -l)"
    echo "of pods and Services, too early:        $(packets "(ip or arp) and $early" | wc -l)"
    echo "multicast and broadcast, IPv4:          $(packets "(ip multicast or ip broadcast) and not ($inside)" | wc -l)"
    echo "IPv6 (link-local and multicast only):   $(packets 'ip6 and (dst net fe80::/10 or ip6 multicast)' | wc -l)"
    echo "ARP for the lab's own addresses:        $(packets "arp and $inside" | wc -l)"
    echo
    echo "names asked of $(gateway), which answers none:"
    # A name that is looked up may tell of a wish to call out, though nothing could.
    packets "udp dst port 53 and dst host $(gateway)" | sed -nE 's/.* (A|AAAA|PTR|SRV)\? ([^ ]+) .*/  \2/p' | sort | uniq -c | sort -rn
    echo
    local strays
    strays=$(
        packets "$outside"
        packets "arp and not ($inside) and not ($early)"
        packets 'ip6 and not (dst net fe80::/10 or ip6 multicast)'
    )
    if [[ $strays ]]; then
        echo "to or from outside the lab: $(wc -l <<<"$strays")"
        # shellcheck disable=SC2001
        sed 's/^/  /' <<<"$strays"
        return 1
    fi
    echo "to or from outside the lab: 0"
}
