# shellcheck shell=bash
# What pods ask of their network: a server on every node, which the others reach, each by its addresses and all by the Service's name.
# Sourced after base.sh.
# shellcheck disable=SC2154


web_image=docker.io/library/nginx:$nginx_version

# run_web FAMILIES: it listens on IPv6 too where there are two families of addresses.
run_web() {
    kubectl apply -f - >/dev/null <<YAML
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: web}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      tolerations: [{operator: Exists}]
      containers:
        - name: web
          image: $web_image
          command: [sh, -c, "sed -i 's/listen 80 default_server;/&$([[ $1 -eq 1 ]] || echo " listen [::]:80 default_server;")/' /etc/nginx/sites-enabled/default; exec nginx -g 'daemon off;'"]
          readinessProbe: {httpGet: {path: /, port: 80}, periodSeconds: 1}
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {selector: {app: web}, ports: [{port: 80}], ipFamilyPolicy: PreferDualStack}
YAML
    eventually 120 "a server runs on each node" kubectl rollout status daemonset/web --timeout 1s
}

web_on() { kubectl get pods -l app=web -o jsonpath="{.items[?(@.spec.nodeName==\"$1\")].metadata.name}"; }
# get_from POD URL
get_from() { kubectl exec "$1" -- curl -sS --max-time 5 "$2" | grep -q 'Welcome to nginx'; }

all_reach_all() {
    local node pod ip
    for node in "${nodes[@]}"; do
        pod=$(web_on "$node")
        for ip in $(kubectl get pods -l app=web -o jsonpath='{.items[*].status.podIPs[*].ip}') \
            $(kubectl get service web -o jsonpath='{.spec.clusterIPs[*]}') web; do
            if [[ $ip == *:* ]]; then ip="[$ip]"; fi
            get_from "$pod" "http://$ip/" || { echo "a pod on $node does not reach $ip"; return 1; }
        done
    done
}
