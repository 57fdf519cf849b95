# shellcheck shell=bash disable=SC2154,SC2016,SC2034
# Runs the commands of docs/start/install.md. Its paths, hosts and ports are replaced by the test's. These functions stand in
# for what needs the machine: apt, sudo, the service's user and systemd.
production_steps() { blocks_of "$1" '```sh production'; }

apt() { [[ $1 == install ]]; }
sudo() { "$@"; }
systemctl() {
  [[ $* == "enable --now settled" ]]
  start_bank our-key etc/secrets/dakar
  cp bank/certificate.pem etc/dakar-ca.pem
  python3 -c 'import socket
listener = socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM)
listener.bind("notify")
print(listener.recv(100).decode())' >notified &
  children+=("$!")
  eventually test -S notify
  # The test must pass on Sundays too.
  NOTIFY_SOCKET=$PWD/notify SETTLED_SETTLEMENT_WINDOWS=always_open start_settled etc/data
  eventually grep -qx READY=1 notified
}

test_both_languages_have_the_same_commands() {
  diff <(production_steps start/install.md | sed 's/  *# .*//') <(production_steps fr/install.md | sed 's/  *# .*//')
}

test_the_first_production_payment_takes_at_most_twelve_commands() {
  # Without the lines that go on with a command, and without those of a here-document.
  production_steps start/install.md | sed "/<<'END'/,/^END$/{/<<'END'/!d}" | grep -v '^ ' >commands
  (($(wc -l <commands) >= 8 && $(wc -l <commands) + $(grep -c ' | ' commands) <= 12))
}

test_the_commands_lead_from_an_empty_database_to_a_payment_over_tls() {
  start_postgres
  sql "drop role settled"
  bank_port=$(free_port)
  mkdir etc
  cp pg/server.pem etc/db-ca.pem
  export SETTLED_CONFIG=$PWD/etc/settled.toml
  production_steps start/install.md | sed "s|/etc/settled|$PWD/etc|g; s|db.example|127.0.0.1:$pg_port|g; s|ADMIN_PASSWORD|admin-password|g
    s|https://bank.example/api|https://127.0.0.1:$bank_port|; s|-o settled ||
    s|settled init|& --host 127.0.0.1 --http-port $(free_port)|" >steps
  # shellcheck source=/dev/null
  source steps >said 2>&1
  said "Failures: 0" "1 completed"
  [[ $url == https://* && $(grep -c '"effect":true' bank/bank.jsonl) == 1 ]]

  # What the page says about the result.
  [[ $(stat -c %a awa.key kofi.key etc/secrets/* | sort -u) == 600 && $(stat -c %a etc/secrets) == 700 ]]
  ends_with 1 grep -r PASSWORD etc/settled.toml etc/data settled.log
  for person in awa kofi; do
    curl -fsS --cacert etc/certificate.pem -H "X-API-Key: $(<$person.key)" "$url/api/v1/session" >said
    said "\"client\":\"$person\",\"person\":true" '"environment":"production"'
  done
  ends_with 0 settlectl --api-key @awa.key account fund 900000000 XOF --bank DAKRSNDA --kind nostro --reference LARGE
  said "record approve"
  ends_with 0 settlectl --ca-file bank/certificate.pem verify --bank-log "dakar=$bank_url"
  said "executed 1 = completed 1"
  ends_with 0 settlectl server backup books.dump

  # Production refuses what invents money.
  ends_with 77 settlectl --api-key @awa.key demo
  ends_with 77 settlectl --api-key @awa.key server load
  said "--production"
  ends_with 64 settlectl --api-key @awa.key server load --production
  said "--from-bank"
  stop_settled

  # Without the bank's CA, the doctor names the remedy.
  sed -i '/^ca_file/d' etc/settled.toml
  start_settled etc/data
  ends_with 1 settlectl doctor
  said "failure  connectors" "ca_file"
  stop_settled
}

test_the_links_commands_settings_and_routes_of_the_manual_exist() {
  start_development
  curl -fsS "$url/openapi.json" >openapi.json
  python3 -B "$SETTLED_SOURCE/tests/install/manual_check.py" openapi.json
}
