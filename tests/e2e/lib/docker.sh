# shellcheck shell=bash
# Nodes with Docker in the lab. Sourced after base.sh.
# shellcheck disable=SC2154

# Containers of the lab may not lower their oom_score_adj, as Docker has those of pods do: its runtime leaves that out here. containerd has a
# setting for it.
lab_runtime='"runtimes": {"lab": {"path": "/opt/lab/runc"}}, "default-runtime": "lab",'

# docker_in_lab HOST…: the Docker that kk installs there has that runtime.
docker_in_lab() {
    local host
    mkdir -p "$site/templates"
    sed "s|^{\$|&\\n  $lab_runtime|" "$checkout/templates/node-docker.json" >"$site/templates/node-docker.json"
    for host; do
        on "$host" sh -c 'mkdir -p /opt/lab; cat >/opt/lab/runc; chmod 755 /opt/lab/runc' <<'RUNC'
#!/bin/sh
for word; do
    [ "$before" != --bundle ] || sed -i 's/"oomScoreAdj":-[0-9]*/"oomScoreAdj":0/' "$word/config.json"
    before=$word
done
PATH=/usr/local/sbin:$PATH exec runc "$@"
RUNC
    done
}

# Those of all nodes, each once.
runtimes() { kubectl get nodes -o jsonpath='{range .items[*]}{.status.nodeInfo.containerRuntimeVersion}{"\n"}{end}' | sed 's/:.*//' | sort -u; }
