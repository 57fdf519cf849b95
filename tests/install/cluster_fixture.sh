# shellcheck shell=bash
# Nodes on one PostgreSQL, with one sandbox. settlectl and `api` talk to the node that `use` has named.

declare -A pid_of port_of

prepare_cluster() { # `bank_flag` may give the bank one more argument
  start_postgres
  books=$(new_database books)
  sql "grant pg_monitor to settled"
  run_bank bank ${bank_flag:+"$bank_flag"}
  make_certificate ca
  make_certificate node 90 -CA ca.pem -CAkey ca.key
  local key
  for key in api_key approver_key secret_key; do openssl rand -hex 32 >$key; done
  cat >node.toml <<TOML
[database]
url = "$books"
[security]
api_key = "file:api_key"
approver_key = "file:approver_key"
secret_key = "file:secret_key"
[sandbox]
url = "$(url_of bank)"
key = "file:hmac"
[settlement]
send_begins_max_ms = 3000
inquiry_max_ms = 1000
[cluster]
certificate = "node.pem"
key = "node.key"
ca_file = "ca.pem"
TOML
}

launch_node() { # name, then its arguments; `program` may name another one than settled
  rm -f "$1/endpoint.json"
  : "${port_of[$1]:=$(free_port)}"
  SETTLED_CLUSTER_NAME=$1 SETTLED_CLUSTER_ADDRESS=127.0.0.1:${port_of[$1]} \
    "${program:-settled}" --config node.toml --data-dir "$1" --http-port 0 "${@:2}" >>"$1.log" 2>&1 &
  server=$!
  pid_of[$1]=$server
  children+=("$server")
  eventually has_started "$1"
  cp api_key "$1"
}

start_node() {
  launch_node "$@"
  eventually has_figure "$1" 'settled_cluster_reaches_owner 1'
}

# `a` is the owner, and `b` is used.
start_two_nodes() {
  prepare_cluster
  start_node a
  start_node b
  use b
  eventually settlectl server cluster
}

# Sets `replica` to its URL.
start_replica() {
  replica_port=$(free_port)
  as_postgres pg_basebackup -d "${admin_url:?}" -D pg/replica -R -c fast --no-sync 2>>postgres.log
  as_postgres pg_ctl -D "$PWD/pg/replica" -o "-p $replica_port" start >>postgres.log
  export replica=${books/${pg_port:?}/$replica_port}
}

stop_node() {
  kill "${pid_of[$1]}"
  wait "${pid_of[$1]}"
}

node_url() { sed -E 's/.*"http": ?"([^"]*)".*/\1/;t;d' "$1/endpoint.json"; }
use() {
  ln -sfn "$1" settled-dev
  url=$(node_url "$1")
  export url
}
has_figure() { curl -s -H "X-API-Key: $(<api_key)" "$(node_url "$1")/metrics" | grep "^$2" >/dev/null; }
owns() { has_figure "$1" 'settled_cluster_owner 1'; }
answers_with() { [[ $(curl -s -o said -w '%{http_code}' "$(node_url "$2")/api/v1/$3" "${@:4}") == "$1" ]]; } # status, node, path, for curl
cluster_says() { settlectl server cluster >said 2>&1 || true && said "$@"; }

post_order() { # status, node, key, for curl
  answers_with "$1" "$2" settlements -H "X-API-Key: $(<api_key)" -H "Idempotency-Key: $3" "${@:4}" \
    --json '{"obligation_id":"'"$3"'","from_bank":"ABIDCIAB","to_bank":"DAKRSNDA","amount":"10","currency":"XOF"}'
}

# A client that sends no order twice, until `no_order_has_failed`.
keep_ordering() { # node
  mkdir -p "client_$1"
  touch ordering
  (
    cd "client_$1" || exit
    ln -sf ../api_key .
    while [[ -e ../ordering ]]; do
      if post_order 202 "../$1" "$1-$EPOCHREALTIME"; then echo >>../accepted; else cat said >>../failed.log; fi
      sleep 0.05
    done
  ) &
  clients+=("$!") children+=("$!")
}

no_order_has_failed() {
  rm ordering
  wait "${clients[@]}"
  clients=()
  [[ ! -e failed.log ]]
  eventually paid_once_each "$(wc -l <accepted)" bank
}
