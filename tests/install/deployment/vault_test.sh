# shellcheck shell=bash
# Secrets, certificates and logins of the database from a real Vault.
# needs: build/tools/vault/bin/vault
# shellcheck source=tests/install/vault_fixture.sh
source "$SETTLED_SOURCE/tests/install/vault_fixture.sh"

logins_last() { # seconds, and at most with their renewals
  vault database/roles/settled "$(blocks_of operate/secrets.md '```sql' | python3 -c 'import json, sys
print(json.dumps({"db_name": "pg", "default_ttl": sys.argv[1], "max_ttl": sys.argv[2], "creation_statements": [sys.stdin.read()]}))' "$@")"
}
logins_from_vault() {
  start_postgres
  books=$(new_database books)
  vault sys/mounts/database '{"type":"database"}'
  vault database/config/pg "{\"plugin_name\":\"postgresql-database-plugin\",\"allowed_roles\":\"settled\",\"connection_url\":\"${admin_url:?}\"}" >/dev/null
  logins_last "$@"
  printf '%s\n' 'database_credentials = "database/creds/settled"' '[database]' "url = 'postgresql://${books#*@}'" >>settled.toml
}
logged() { (($(grep -c "$1" settled.log) >= $2)); }

test_keys_and_the_login_rotate_under_load_and_vault_is_sealed_for_a_while() {
  start_vault 600 600
  logins_from_vault 12 12
  make_certificate ca
  make_certificate old 5 -CA ca.pem -CAkey ca.key
  make_certificate new 90 -CA ca.pem -CAkey ca.key
  put bank/tls certificate=old.pem key=old.key
  cp hmac accepted
  run_bank dakar --tls --client-ca ca.pem --bank-keys accepted
  start_development
  add_bank dakar dakar secret=vault:bank/dakar#hmac ca_file=dakar/certificate.pem
  ends_with 1 settlectl connector health dakar # the bank demands a certificate
  agreed set dakar client_certificate=vault:bank/tls#certificate client_key=vault:secret/bank/tls#key
  eventually settlectl connector health dakar
  api GET health/detailed >said
  said 'client_certificate ends at'
  begin_load DAKRSNDA
  goes_on_paying dakar

  echo second-key-of-the-bank | tee -a accepted >second
  put bank/dakar hmac=second
  eventually logged connector_replaced 2
  goes_on_paying dakar
  mv second accepted
  put bank/tls certificate=new.pem key=old.key
  eventually shows connectors/dakar '"does not fit" in it["trouble"]'
  goes_on_paying dakar
  put bank/tls certificate=new.pem key=new.key
  eventually counts 1 "bank_connector_secrets where expires_at > now() + interval '80 days'"
  eventually logged database_login_replaced 4 # by now Vault has dropped the first user
  logins_last 600 600
  eventually counts 0 "pg_roles where rolvaliduntil < now() + interval '5 minutes'"

  seal
  eventually metric 'settled_secrets_readable 0'
  sleep 5 # so many times it cannot read its secrets again
  metric 'settled_secrets_readable 0'
  goes_on_paying dakar
  unseal
  eventually metric 'settled_secrets_readable 1'
  end_load dakar
  ends_with 1 grep '"sig_ok":false' dakar/bank.jsonl
  ends_with 1 grep actor_restarts settled.log
  ends_with 0 settlectl verify --bank-log "sandbox=$(url_of settled-dev/sandbox)"

  { pg_dump "$books" && settled config check && curl -s "${url:?}/metrics" && cat settled.log settled-dev/endpoint.json; } >all 2>&1
  for path in connectors connectors/dakar/logs records/connector/dakar; do api GET "$path" >>all; done
  grep -q vault:bank/dakar#hmac all
  ends_with 1 grep -F -e key-of-the-bank -e "$(<secret_id)" -e hvs. -e "$(sed -n 3p old.key)" -e "$(sed -n 3p new.key)" -e "password=" all
}

test_a_token_and_a_lease_are_renewed_and_then_replaced() {
  start_vault 9 15
  logins_from_vault 9 600
  start_development
  open_accounts
  local first
  first=$(sql "select rolname from pg_roles where rolvaliduntil is not null order by oid limit 1")
  eventually counts 0 "pg_roles where rolname = '$first'" # with its token
  pay LATER
  logged database_login_replaced 1
  ends_with 1 grep secrets_not_read settled.log
}

test_payments_wait_when_vault_has_been_sealed_for_too_long() {
  start_vault 600 600
  run_bank dakar
  SETTLED_VAULT_CACHE_MAX_S=3 start_development
  open_accounts
  add_bank dakar dakar secret=vault:bank/dakar
  seal
  eventually shows connectors/dakar '"has not confirmed this secret" in it["trouble"]'
  order WAITS >said
  eventually shows connectors/dakar 'it["state"] == "locked_out"'
  SETTLED_HUB_TOKEN=vault:bank/dakar ends_with 69 settled config check
  said 'Vault is sealed'
  unseal
  eventually paid_once_each 1 dakar
}

test_a_revoked_login_is_replaced_before_its_lease_is_due() {
  start_vault 43200 43200
  logins_from_vault 43200 43200
  start_development
  open_accounts
  vault sys/leases/revoke-prefix/database/creds/settled '{}'
  eventually logged database_login_replaced 1
  as_postgres pg_ctl -D "$PWD/pg/data" -m fast restart >>postgres.log
  eventually order after
  eventually paid_once_each 1 settled-dev/sandbox
}

test_a_refused_login_is_not_repeated() {
  start_vault 600 600
  run_bank dakar
  mv secret_id right
  echo wrong >secret_id
  start_development
  for _ in {1..6}; do # five would lock the role out
    ends_with 65 settlectl connector add dakar "url=$(url_of dakar)" key_id=settled secret=vault:bank/dakar banks=DAKRSNDA
    said 'refused our login'
  done
  mv right secret_id
  add_bank dakar dakar secret=vault:bank/dakar
  ends_with 65 settlectl connector set dakar secret=vault:bank/dakar#other
  said 'has the keys hmac'
}

test_a_pod_signs_in_with_its_service_account() {
  start_vault 600 600
  let_pods_sign_in pod
  printf '%s\n' 'hub.token = "vault:bank/dakar#hmac"' '[vault]' 'auth = "kubernetes"' 'role = "pod"' 'jwt_file = "jwt"' >settled.toml
  ends_with 0 settled config check
  SETTLED_VAULT_ROLE=other ends_with 78 settled config check
  said 'refused our login'
}

test_stored_files_are_encrypted_under_a_key_that_transit_wraps() {
  start_vault 600 600
  vault sys/mounts/transit '{"type":"transit"}'
  vault transit/keys/settled '{}' >/dev/null
  SETTLED_STORAGE_ENCRYPT_FILES=true start_development
  seal
  settlectl account open --kind nostro --bank DAKRSNDA --currency XOF --external-id SBX-DAKRSNDA-XOF >said
  curl -sf "$(url_of settled-dev/sandbox)/sandbox/statements?account=SBX-DAKRSNDA-XOF&faults=charge" >day.sta
  settlectl statement import day.sta --json >report.json
  counts 1 "bank_statement_bytes where position('vault:v1:' in bytes) > 0 and position('DAKRSNDA' in bytes) = 0"
  unseal
  vault transit/keys/settled/rotate '{}' >/dev/null
  kill_and_start
  settlectl statement file "$(member 'it["id"]' <report.json)" | cmp - day.sta
}

test_an_encrypted_upload_is_checked_after_a_crash() {
  start_vault 600 600
  vault sys/mounts/transit '{"type":"transit"}'
  vault transit/keys/settled '{}' >/dev/null
  SETTLED_STORAGE_ENCRYPT_FILES=true start_development
  local account
  account=$(settlectl account open --kind wallet --msisdn +221771234567 --currency XOF --json | member 'it["id"]')
  printf '%s\n' msisdn,amount +221771234568,100 +221771234569,200 >salaries.csv
  # The first check gets stuck at its rows.
  sql "create function stall() returns trigger language plpgsql as 'begin
         perform pg_sleep(100) from bulk_jobs where checks < 2; return null; end';
       create trigger stall before insert on bulk_rows execute function stall()" "$(database)"
  curl -sf "$url/api/v1/bulk?account=$account" -H "X-API-Key: $(<settled-dev/api_key)" -H 'Prefer: respond-async' \
    --data-binary @salaries.csv >said
  counts 1 "bulk_files where position('vault:v1:' in bytes) > 0 and position('+22177' in bytes) = 0"
  kill_and_start
  sql "select pg_terminate_backend(pid) from pg_stat_activity where wait_event = 'PgSleep'" "$(database)" >said
  eventually counts 2 bulk_rows
}
