# shellcheck shell=bash disable=SC2154,SC2016,SC2034
# Runs the commands from docs/start/install.md to a first payment, and compares the pages with the programs and with their translations.
# shellcheck source=tests/install/manual_fixture.sh
source "$here/manual_fixture.sh"

installation() { blocks_of start/install.md '```sh production'; }
apt() { [[ $1 == install ]]; }

test_the_french_pages_have_the_headings_tables_commands_and_settings_of_the_english_ones() {
  python3 -B "$here/french_check.py"
}

test_the_first_production_payment_takes_at_most_twelve_commands() {
  read_blocks operate/connect-a-bank.md '## In the terminal'
  # Without the lines that go on with a command, and without those of a here-document.
  { installation && printf %s "${blocks[@]}"; } | sed "/<<'END'/,/^END$/{/<<'END'/!d}" | grep -v '^[ `]' >commands
  (($(wc -l <commands) >= 8 && $(wc -l <commands) + $(grep -c ' | ' commands) <= 12))
}

test_the_commands_lead_from_an_empty_database_to_a_payment_over_tls() {
  start_postgres
  sql "drop role settled"
  mkdir etc
  cp pg/server.pem etc/db-ca.pem
  type_in "$(installation | sed "s|db.example|127.0.0.1:$pg_port|g; s|ADMIN_PASSWORD|admin-password|g")"
  connect_the_bank
  [[ $url == https://* && $(grep -c '"effect":true' bank/bank.jsonl) == 1 ]]
  ends_with 0 settlectl doctor
  said "Failures: 0"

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

  # Without the bank's CA, the doctor names the remedy.
  make_certificate other
  cp other.pem etc/dakar-ca.pem
  systemctl restart settled
  ends_with 1 settlectl doctor
  said "failure  connectors" "ca_file"
  stop_settled
}

test_the_links_commands_settings_and_routes_of_the_manual_exist() {
  unset SETTLED_CONFIG
  start_development
  curl -fsS "$url/openapi.json" >openapi.json
  python3 -B "$SETTLED_SOURCE/tests/install/manual_check.py" openapi.json
}
