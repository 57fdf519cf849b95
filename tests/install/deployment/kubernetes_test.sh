# shellcheck shell=bash
# needs: build/tools/kubernetes/bin/kube-apiserver
# deploy/k8s against a real API server. No pod runs.

PATH=$SETTLED_SOURCE/build/tools/kubernetes/bin:$SETTLED_SOURCE/build/tools:$PATH

k() { kubectl --kubeconfig=/dev/null -s "https://127.0.0.1:$api_port" --certificate-authority=api.pem --token="$token" "$@"; }
dry_run() { k apply --dry-run=server --validate=strict --warnings-as-errors -f "$1"; }

start_api_server() {
  local etcd
  etcd=http://127.0.0.1:$(free_port) api_port=$(free_port) token=$(openssl rand -hex 16)
  etcd --data-dir etcd --listen-client-urls "$etcd" --advertise-client-urls "$etcd" --listen-peer-urls "http://127.0.0.1:$(free_port)" >etcd.out 2>&1 &
  children+=("$!")
  make_certificate api
  echo "$token,admin,1,system:masters" >tokens.csv
  kube-apiserver --etcd-servers="$etcd" --bind-address=127.0.0.1 --advertise-address=127.0.0.1 --secure-port="$api_port" \
    --endpoint-reconciler-type=none --tls-cert-file=api.pem --tls-private-key-file=api.key --token-auth-file=tokens.csv \
    --authorization-mode=RBAC --service-account-key-file=api.pem --service-account-signing-key-file=api.key \
    --service-account-issuer=https://localhost --service-cluster-ip-range=10.0.0.0/24 >api.out 2>&1 &
  api_server=$!
  children+=("$api_server")
  eventually k get --raw /readyz
}

test_both_overlays_pass_a_strict_dry_run_under_the_restricted_pod_policy() {
  start_api_server
  local overlay
  for overlay in staging production; do
    k kustomize "$SETTLED_SOURCE/deploy/k8s/$overlay" >all.yaml
    ends_with 0 k apply -f all.yaml -l pod-security.kubernetes.io/enforce=restricted # the namespace
    ends_with 0 dry_run all.yaml
    said deployment.apps/ service/ configmap/ secret/ serviceaccount/ rolebinding horizontalpodautoscaler poddisruptionbudget networkpolicy
  done
  sed 's/runAsNonRoot: true/runAsNonRoot: false/' all.yaml >as_root.yaml
  ends_with 1 dry_run as_root.yaml
  said 'violate PodSecurity "restricted'
  kill -9 "$api_server" # in order, it would wait for etcd
}

test_settled_accepts_the_settings_of_its_pod() {
  kubectl --kubeconfig=/dev/null kustomize "$SETTLED_SOURCE/deploy/k8s/production" | sed "s#/run/settled#$PWD#" >all.yaml
  mkdir vault port-tls node-tls
  local name variables
  for name in port-tls/tls node-tls/tls; do make_certificate $name && mv $name.pem $name.crt; done
  cp node-tls/{tls,ca}.crt
  for name in api_key approver_key secret_key; do openssl rand -hex 32 >vault/$name; done
  mkdir trust
  ends_with 0 settlectl server backup-key make backup-key.asc
  confirm_backup_key
  mv backup.pub trust
  echo "postgresql://settled@127.0.0.1:1/settled" >vault/database_url
  mapfile -t variables < <(sed -nE 's/^  ([A-Z_]+): "?([^"]*)"?$/\1=\2/p' all.yaml | grep -v VAULT_)
  ends_with 0 env "${variables[@]}" SETTLED_CLUSTER_ADDRESS=127.0.0.1:8087 settled config check
  said "environment SETTLED_CLUSTER_CA_FILE"
}
