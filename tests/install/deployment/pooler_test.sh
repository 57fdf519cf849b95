# shellcheck shell=bash
# needs: build/tools/pgbouncer
# PgBouncer between settled and its database.

test_a_pooler_is_refused_in_transaction_mode_and_works_in_session_mode() {
  start_postgres
  new_database books >/dev/null
  local port pooler user=()
  port=$(free_port) pooler=postgresql://settled:open-sesame@127.0.0.1:$port
  echo '"settled" "open-sesame"' >users
  printf '%s\n' '[databases]' {session,transaction}" = host=127.0.0.1 port=${pg_port:?} dbname=books" '[pgbouncer]' 'listen_addr = 127.0.0.1' \
    "listen_port = $port" 'unix_socket_dir =' 'auth_file = users' 'default_pool_size = 60' | sed '/^transaction/s/$/ pool_mode=transaction/' >pooler.ini
  ((EUID != 0)) || user=(-u postgres)
  "$SETTLED_SOURCE/build/tools/pgbouncer" "${user[@]}" pooler.ini 2>pooler.log &
  children+=("$!")
  eventually sql 'select 1' "$pooler/session"
  DATABASE_URL=$pooler/transaction ends_with 78 settled --http-port 0
  said 'a pooler in transaction mode'
  DATABASE_URL=$pooler/transaction ends_with 1 settlectl doctor --json
  said 'a pooler in transaction mode'
  DATABASE_URL=$pooler/session start_development
  open_accounts
  pay through
  ends_with 0 settlectl doctor
  said 'pg_dump (PostgreSQL)'
  stop_settled
}
