# shellcheck shell=bash
# needs: build/tools/vault/bin/vault
# mounts: as root
# The two programs of a pod of deploy/k8s, with its variables, its user and a root that cannot be written. No kubelet runs.
# shellcheck source=tests/install/vault_fixture.sh
source "$SETTLED_SOURCE/tests/install/vault_fixture.sh"
# shellcheck source=tests/install/cluster_fixture.sh
source "$SETTLED_SOURCE/tests/install/cluster_fixture.sh"

manifests=$SETTLED_SOURCE/deploy/k8s/base
pod_user=$(sed -n 's/ *runAsUser: //p' "$manifests/deployment.yaml")

# Only addresses and ports differ from the manifests'. The mounts are seen by this process alone.
in_pod() { # more variables, then the command
  local variables
  mapfile -t variables < <(
    sed -nE 's/^  ([A-Z_]+): "?([^"]*)"?$/\1=\2/p' "$manifests"/{configmap,secret}.yaml
    sed -nE 's/.*name: ([A-Z_]+), value: (\/[^}]*).*/\1=\2/p' "$manifests/deployment.yaml"
  )
  # shellcheck disable=SC2016 # for the inner shell
  unshare --mount --propagation private bash -ec 'mount --bind "$1" pod/run/bin; mount --bind "$2" pod/run/agent
    mount --rbind pod/run /run; mount --bind pod/lib /var/lib; mount --bind pod/tmp /tmp; mount -o remount,bind,ro /
    cd /; exec "${@:3}"' _ "$SETTLED_BIN" "$SETTLED_SOURCE/build/tools/vault/bin" \
    setpriv --reuid "$pod_user" --regid "$pod_user" --clear-groups --no-new-privs --bounding-set -all \
    env -i ASAN_OPTIONS=detect_leaks=0 HOME=/ "${variables[@]}" "VAULT_ADDR=$VAULT_ADDR" HTTP_PORT=0 GRPC_PORT=0 "$@" >>pod.log 2>&1 &
  children+=("$!")
}

test_the_agent_renders_the_secrets_and_a_node_starts_with_them() {
  start_postgres
  books=$(new_database books)
  start_replica
  sql "alter system set synchronous_standby_names = '*'"
  sql 'select pg_reload_conf()' >said
  start_vault 600 600
  let_pods_sign_in settled
  vault sys/policies/acl/settled '{"policy":"path \"secret/data/settled\" { capabilities = [\"read\"] }"}'
  local name mounts=pod/run/settled
  for name in api_key approver_key secret_key; do openssl rand -hex 32 >$name; done
  echo "$books?sslmode=verify-full" >database_url
  put settled api_key=api_key approver_key=approver_key secret_key=secret_key database_url=database_url

  mkdir -p pod/{tmp,lib/settled,run/{bin,agent}} $mounts/{vault,login,trust,port-tls,node-tls}
  for name in "$mounts"/{port,node}-tls/tls; do make_certificate "$name" && mv "$name".{pem,crt}; done
  cp $mounts/node-tls/{tls,ca}.crt
  for name in database vault; do cp pg/server.pem $mounts/trust/$name.crt; done
  ends_with 0 settlectl server backup-key make backup-key.asc
  confirm_backup_key
  mv backup.pub $mounts/trust
  cp jwt $mounts/login/token
  cp "$manifests/vault-agent.hcl" pod/run
  chgrp -R "$pod_user" pod # as fsGroup does
  chmod 440 $mounts/*-tls/*
  chmod 2777 pod/{tmp,lib/settled} $mounts/vault

  in_pod SNOWFLAKE_DISABLE_PLATFORM_DETECTION=true AWS_EC2_METADATA_DISABLED=true /run/agent/vault agent -config=/run/vault-agent.hcl
  eventually ls $mounts/vault/{token,database_url,api_key,approver_key,secret_key}
  in_pod "SETTLED_CLUSTER_ADDRESS=127.0.0.1:$(free_port)" /run/bin/settled
  eventually test -e pod/lib/settled/node/endpoint.json
  ask() { curl -sf --cacert $mounts/port-tls/tls.crt "$(node_url pod/lib/settled/node)/api/v1/$1" "${@:2}"; }
  eventually ask health/node
  ask accounts -H "X-API-Key: $(<api_key)" -H 'Idempotency-Key: first' --json '{"kind":"nostro","bank":"DAKRSNDA","currency":"XOF"}' >said
  counts 1 "accounts where kind = 'nostro'"
}
