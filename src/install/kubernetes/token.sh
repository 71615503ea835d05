# A bootstrap token for one hour (Kubernetes, "Authenticating with Bootstrap Tokens"). kk_input prints it: the ID, a dot, the secret.
kk_id=$(kk_input | cut -d. -f1)

kk_exists() { kk_kubectl -n kube-system get secret "bootstrap-token-$kk_id" >/dev/null 2>&1; }

# Both halves are quoted: of digits alone they would be numbers, which a Secret does not accept.
kk_create() {
  kk_kubectl apply -f - >/dev/null <<KK_TOKEN
apiVersion: v1
kind: Secret
metadata:
  name: bootstrap-token-$kk_id
  namespace: kube-system
type: bootstrap.kubernetes.io/token
stringData:
  token-id: "$kk_id"
  token-secret: "$(kk_input | cut -d. -f2)"
  expiration: $(date -u -d '+1 hour' +%Y-%m-%dT%H:%M:%SZ)
  usage-bootstrap-authentication: "true"
  usage-bootstrap-signing: "true"
  auth-extra-groups: system:bootstrappers:kubeadm:default-node-token
KK_TOKEN
}
