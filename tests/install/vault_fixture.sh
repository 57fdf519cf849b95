# shellcheck shell=bash
# A real Vault.

vault() { curl -sf -H 'X-Vault-Token: root' "$VAULT_ADDR/v1/$1" ${2:+-d "$2"}; } # path, body
put() {                                                                          # path, then KEY=FILE
  vault "secret/data/$1" "$(python3 -c 'import json, sys
print(json.dumps({"data": {key: open(file).read() for key, file in (one.split("=") for one in sys.argv[1:])}}))' "${@:2}")" >/dev/null
}
seal() { vault sys/seal '{}'; }
unseal() { vault sys/unseal "{\"key\":\"$(sed -n 's/^Unseal Key: //p' vault.out)\"}" >/dev/null; }

start_vault() { # the seconds that a token lasts, and at most with its renewals
  VAULT_ADDR=http://127.0.0.1:$(free_port)
  export VAULT_ADDR
  # Without these, its drivers for clouds would look for one.
  SNOWFLAKE_DISABLE_PLATFORM_DETECTION=true AWS_EC2_METADATA_DISABLED=true "$SETTLED_SOURCE/build/tools/vault/bin/vault" server -dev \
    -dev-no-store-token -dev-root-token-id=root "-dev-listen-address=${VAULT_ADDR#http://}" >vault.out 2>&1 &
  children+=("$!")
  eventually vault secret/config
  vault sys/policies/acl/settled "$(blocks_of operate/secrets.md '```hcl' | python3 -c 'import json, sys; print(json.dumps({"policy": sys.stdin.read()}))')"
  vault sys/auth/approle '{"type":"approle"}'
  vault auth/approle/role/settled "{\"role_id\":\"house\",\"token_policies\":\"settled\",\"token_ttl\":$1,\"token_max_ttl\":$2}" >/dev/null
  vault auth/approle/role/settled/secret-id '{}' | member 'it["data"]["secret_id"]' >secret_id
  printf '%s\n' '[vault]' 'auth = "approle"' 'role_id = "house"' 'secret_id = "file:secret_id"' 'refresh_s = 1' >settled.toml
  echo first-key-of-the-bank >hmac
  put bank/dakar hmac=hmac
}

# The Kubernetes API that Vault asks about the token in the file `jwt` is a stand-in.
let_pods_sign_in() { # their role
  local port
  port=$(free_port)
  python3 "$SETTLED_SOURCE/tests/install/token_review.py" "$port" jwt 2>review.log &
  children+=("$!")
  eventually test -s jwt
  vault sys/auth/kubernetes '{"type":"kubernetes"}'
  vault auth/kubernetes/config "{\"kubernetes_host\":\"http://127.0.0.1:$port\",\"disable_local_ca_jwt\":true}"
  vault "auth/kubernetes/role/$1" '{"bound_service_account_names":"settled","bound_service_account_namespaces":"pay","token_policies":"settled"}' >/dev/null
}
