# shellcheck shell=bash
# needs: build/tools/etcd
# What `./dev cluster` starts.

test_payments_go_on_when_the_primary_is_killed() {
  TMPDIR=$PWD settled-cluster >cluster.log 2>&1 &
  local cluster=$! primary child
  children+=("$cluster")
  eventually grep -q "cluster ready" cluster.log
  ln -s settled-cluster-*/node2 settled-dev
  cp settled-cluster-*/api_key settled-dev
  ln -s settled-cluster-*/sandbox bank
  open_accounts
  pay before
  ends_with 0 settlectl server cluster
  said "each commit waits for a standby" "(sync)"
  primary=$(grep -lE "listen: .*:$(sql "select inet_server_port()" "$(database)")\"" settled-cluster-*/pg?/patroni.yml | xargs dirname)
  for child in $(<"/proc/$cluster/task/$cluster/children"); do
    [[ ! /proc/$child/cwd -ef $primary ]] || kill -9 "$child"
  done
  kill -QUIT "$(head -1 "$primary/data/postmaster.pid")"
  eventually order after
  eventually paid_once_each 2 bank
  eventually settlectl verify
  [[ ! -e $primary/data/postmaster.pid ]]
  kill "$cluster"
  wait "$cluster"
}
