# shellcheck shell=bash
# What the tests in this folder share. All servers are children of the test, on 127.0.0.1.
children=() server=''

before_clean_up() { :; } # A suite may replace it, to end what is not its child.

clean_up() {
  local code=$? child
  ((code == 0)) || tail -n 15 said ./*.log >&2 2>/dev/null || true
  before_clean_up || true
  for child in "${children[@]}"; do kill "$child" 2>/dev/null || true; done
  wait
  for child in pg/replica pg/data; do
    [[ ! -e $child/postmaster.pid ]] || as_postgres pg_ctl -D $child -m immediate stop >/dev/null
  done
  rm -rf "$HOME"
}

# Runs the command, which must end with this code. What it prints goes to the file `said`.
ends_with() {
  local code=0
  "${@:2}" >said 2>&1 || code=$?
  ((code == $1)) || {
    echo "${*:2}: ended with $code, not with $1" >&2
    return 1
  }
}

said() { # each of these texts
  local text
  for text in "$@"; do
    grep -qF -- "$text" said || {
      echo "not said: $text" >&2
      return 1
    }
  done
}

# Each look costs CPU that the servers need, so the pause grows with the wait.
eventually() { # command
  local began_us=${EPOCHREALTIME/./} waited_ms
  until "$@" >/dev/null 2>&1; do
    waited_ms=$(((${EPOCHREALTIME/./} - began_us) / 1000))
    ((waited_ms < 120000)) || return 1
    sleep $((waited_ms < 400 ? 100 : waited_ms < 2800 ? waited_ms / 4 : 700))e-3
  done
}

member() { python3 -IS -c 'import json, sys; print(eval(sys.argv[1], {"it": json.load(sys.stdin)}))' "$1"; } # it["x"]
holds() { [[ $(member "$1" <report.json) == True ]]; }

# Runs the Python cases of a file. They start their servers with controls/house.py, in this test's folder.
cases() { # the file below tests/install without .py, then its arguments
  local tests=$SETTLED_SOURCE/tests/install
  PYTHONPATH=.:$tests/controls:$tests/books:$tests/recovery python3 -B "$tests/$1.py" "${@:2}"
}

free_port() { python3 -IS "$SETTLED_SOURCE/tests/free_port.py"; }

start_settled() { # its data folder, then its arguments
  rm -f "$1/endpoint.json"
  settled "${@:2}" >>settled.log 2>&1 &
  server=$!
  children+=("$server")
  eventually has_started "$1"
  url=$(member 'it["http"]' <"$1/endpoint.json")
  export url
}
has_started() { [[ -e $1/endpoint.json ]] || ! kill -0 "$server"; }
start_development() {
  [[ ! ${SETTLED_PREPARED:-} || -e settled-dev ]] || { mkdir settled-dev && cp -a "$SETTLED_PREPARED/postgres" settled-dev; }
  start_settled settled-dev --http-port 0 "$@"
}

stop_settled() {
  kill "$server"
  wait "$server"
}

confirm_backup_key() { # options for settlectl
  mkdir -p usb
  mv backup-key.asc usb
  ends_with 0 settlectl "$@" server backup-key confirm usb/backup-key.asc
}

restore_the_backup() { # of a development installation, from books.dump
  stop_settled
  mv settled-dev/postgres lost
  ends_with 0 settlectl server restore books.dump
  start_settled settled-dev --http-port 0
}
lift_the_quarantine() {
  ends_with 1 settlectl server ready
  stop_settled
  start_development --lift-quarantine "$(sed 's/.*--lift-quarantine \([0-9]*\).*/\1/' said)"
}

sign_off_the_recovery() { # of a development installation
  local request
  request=$(settlectl server lost sign-off | grep -oP 'record approve merchant_hold \K\S+')
  ends_with 0 settlectl --as-approver record approve merchant_hold "$request" \
    --digest "$(settlectl record show merchant_hold "$request" --json | member 'it["proposal"]["digest"]')"
}

# Sets bank_url. Its certificate is bank/certificate.pem.
start_bank() { # the name of our key, the file with the secret
  settled-sandbox --tls --data-dir bank --name dakar --key-id "$1" --key "@$2" --port "${bank_port:-0}" >>bank.log 2>&1 &
  children+=("$!")
  eventually test -e bank/sandbox.json
  bank_url=$(member 'it["url"]' <bank/sandbox.json)
  export bank_url
}

as_postgres() {
  if ((EUID == 0)); then setpriv --reuid postgres --regid postgres --clear-groups "$@"; else "$@"; fi
}

# As a provider offers it: over TCP, with TLS and passwords. Its admin is reached at $admin_url.
start_postgres() {
  mkdir pg
  echo admin-password >pg/password
  make_certificate pg/server
  ((EUID != 0)) || chown -R postgres: pg
  pg_port=$(free_port)
  as_postgres initdb -D pg/data -U admin --pwfile pg/password --auth-host scram-sha-256 --auth-local trust -E UTF8 \
    --locale C --no-sync >>postgres.log
  printf '%s\n' "port = $pg_port" "listen_addresses = '127.0.0.1'" "unix_socket_directories = '$PWD/pg'" "ssl = on" \
    "ssl_cert_file = '$PWD/pg/server.pem'" "ssl_key_file = '$PWD/pg/server.key'" >>pg/data/postgresql.conf
  as_postgres pg_ctl -D "$PWD/pg/data" start >>postgres.log
  admin_url=postgresql://admin:admin-password@127.0.0.1:$pg_port/postgres
  sql "create role settled login password 'open-sesame'"
}
sql() { psql -qAt -v ON_ERROR_STOP=1 "${2:-$admin_url}" -c "$1"; }

new_database() { # name; prints its URL
  sql "create database $1 owner settled"
  echo "postgresql://settled:open-sesame@127.0.0.1:$pg_port/$1"
}

make_certificate() { # NAME.pem and NAME.key, days, then more options for openssl
  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days "${2:-90}" -subj "/CN=${1##*/}" \
    -addext subjectAltName=IP:127.0.0.1 -keyout "$1.key" -out "$1.pem" "${@:3}" 2>/dev/null
}

make_stubs() {
  cp /usr/share/grpc-proto/grpc/{health/v1/health,reflection/v1alpha/reflection}.proto "$SETTLED_SOURCE/proto/settlement.proto" .
  protoc --python_out=. --grpc_out=. --plugin=protoc-gen-grpc=/usr/bin/grpc_python_plugin ./*.proto
}
grpc_client() { GRPC_VERBOSITY=NONE cases grpc_client "$@"; }

open_accounts() {
  settlectl account fund 100000 XOF --bank DAKRSNDA --kind nostro --open --reference IN-1 >said
  settlectl account fund 100000 XOF --bank ABIDCIAB --kind vostro --open --reference IN-2 >said
}

pay() { # obligation
  printf 'obligation_id,from_bank,to_bank,amount,currency\n%s,ABIDCIAB,DAKRSNDA,100,XOF\n' "$1" >order.csv
  ends_with 0 settlectl settlement send order.csv --yes
}
obligations() { settlectl settlement list --json | sed 's/.*"obligation_id":"\([^"]*\)".*/\1/' | sort | xargs; }

begin_in_a_clone() { # A development server, in a folder that has what the manual's examples need of a clone.
  mkdir -p build/release
  ln -s "$SETTLED_BIN" build/release/bin
  ln -s "$SETTLED_SOURCE/examples" examples
  start_development
}

# The lines of a page's blocks that begin with this line, such as ```sh.
blocks_of() { awk -v begin="$2" '/^ *```/ { sub(/^ */, ""); inside = $0 == begin; next } inside' "$SETTLED_SOURCE/docs/$1"; }
