# shellcheck shell=bash disable=SC2154
# mounts: as root
# Runs the commands that `settled init --standby` prints, on two machines a and b. Each is a set of namespaces with its own
# /etc, /var and processes, and Debian's PostgreSQL. They reach only each other. systemd and SSH are not used.

declare -A first_process holder

on() { nsenter --target "${first_process[$1]}" --mount --net --pid --uts --ipc --wd="$PWD" "${@:2}"; } # machine, command

boot() { # machine
  [[ -e $1 ]] || { mkdir -p "$1"/{lib/postgresql,log,run} && cp -a /etc "$1" && rm -rf "$1"/etc/{settled,postgresql/*}; }
  # Debian gives a machine's own name a loopback address.
  printf '10.0.0.1 a\n10.0.0.2 b\n127.0.0.1 localhost\n' | sed "s/.* $1\$/127.0.1.1 $1/" >"$1/etc/hosts"
  rm -rf "$1"/run/*
  # shellcheck disable=SC2016 # for the inner shell
  unshare --mount --net --pid --uts --ipc --fork --kill-child --mount-proc bash -ec '
    for folder in /etc /var/lib /var/log /run; do mount --bind "$0/${folder##*/}" $folder; done
    hostname "$0"; ip link set lo up; touch /run/booted; while :; do sleep 1000; done' "$1" 2>>machines.log &
  holder[$1]=$!
  eventually test -e "$1/run/booted"
  read -r "first_process[$1]" <"/proc/$!/task/$!/children" || true
  # Shared memory in files of the machine, so that a power cut leaves none behind.
  [[ -e $1/etc/postgresql/15 ]] ||
    on "$1" pg_createcluster 15 main -o dynamic_shared_memory_type=mmap -- --no-sync >>postgres.log
}

connect_machines() {
  ip link add wire netns "${first_process[a]}" type veth peer name wire netns "${first_process[b]}"
  on a sh -ec 'ip address add 10.0.0.1/24 dev wire; ip link set wire up'
  on b sh -ec 'ip address add 10.0.0.2/24 dev wire; ip link set wire up'
}

cut_power() { # machine
  kill -9 "${first_process[$1]}"
  wait "${holder[$1]}" || true
  unset "first_process[$1]"
}

before_clean_up() {
  local machine
  for machine in "${!first_process[@]}"; do cut_power "$machine"; done
}

# Runs the command that init has printed below this heading.
follow() { # machine, heading
  local command
  command=$(grep -A 1 -xF "  $2" printed | sed -n '2s/^ *sudo //p')
  [[ $command ]]
  ends_with 0 on "$1" bash -c "$command"
}

# Runs a block of the manual, whose pay1 is a and whose pay2 is b. A line's comment may name its machine.
run_block() { # page, the block's mark, the machine, a script for sed
  local line machine lines
  mapfile -t lines < <(blocks_of "operate/$1.md" "\`\`\`sh $2" | sed "${4:-}; s/pay1/a/g; s/pay2/b/g")
  ((${#lines[@]} > 0))
  for line in "${lines[@]}"; do
    machine=${3:-}
    [[ ! $line =~ '# on '([ab]) ]] || machine=${BASH_REMATCH[1]}
    ends_with 0 eval "$line"
  done
}
sudo() { on "$machine" env SETTLED_CONFIG=/etc/settled/settled.toml "$@"; }
ssh() { machine=$1 "${@:2}"; }

# The bank's log is outside both machines. Its process runs beside the settled that pays.
start_paying() { # machine
  on "$1" settled-sandbox --tls --data-dir bank --key-id settled --key @bank.key --port 9100 >>bank.log 2>&1 &
  eventually test -e bank/certificate.pem
  cp bank/certificate.pem "$1/etc/settled/bank.pem"
  start_server "$1"
}
start_server() { # machine
  on "$1" env SETTLED_SETTLEMENT_WINDOWS=always_open settled --config /etc/settled/settled.toml >>settled.log 2>&1 &
}
ctl() { on "$1" settlectl --config /etc/settled/settled.toml --api-key @awa.key "${@:2}"; }
status_says() { ctl "$1" status >said 2>&1 || true && said "${@:2}"; }

standby_says() { on b settled-standby status >said 2>&1 || true && said "$1"; }

send() { # machine, obligation
  on "$1" curl -sf -m 20 --cacert /etc/settled/certificate.pem https://localhost:8086/api/v1/settlements -H "X-API-Key: $(<awa.key)" \
    -H "Idempotency-Key: $2" --json '{"obligation_id":"'"$2"'","from_bank":"ABIDCIAB","to_bank":"DAKRSNDA","amount":"10","currency":"XOF"}'
}
ledger() { on "$1" runuser -u postgres -- psql -XqAt settled -c "$2" 2>/dev/null; }
all_are_paid_once() { # machine
  [[ $(ledger "$1" "select count(*) from settlement_transactions where status <> 'COMPLETED'") == 0 ]] &&
    paid_once_each "$(ledger "$1" 'select count(*) from settlement_transactions')" bank
}

install_both() {
  boot a
  boot b
  connect_machines
  on a settled init --standby b --user root --person awa --person kofi --daily-max XOF=1000000 >printed
  on a tar -C /etc -c settled | on b tar -C /etc -x
  ends_with 78 on b settled-standby join a
  said 'backup-key confirm'
  mv backup-key.asc copy.asc
  ends_with 0 ctl a server backup-key confirm copy.asc
  openssl rand -hex 32 | tee bank.key >a/etc/settled/secrets/bank
  cat >>a/etc/settled/settled.toml <<'TOML'
[[connector]]
name = "bank"
url = "https://127.0.0.1:9100"
ca_file = "bank.pem"
key_id = "settled"
secret = "file:secrets/bank"
banks = ["DAKRSNDA"]
not_found_final_after_ms = 2000
TOML
  grep -qF 'sudo tar -C /etc -c settled | ssh b sudo tar -C /etc -x' printed
  on a tar -C /etc -c settled | on b tar -C /etc -x
  ends_with 78 on a settled --config /etc/settled/settled.toml
  said 'the ledger has one copy'
  follow b 'on b:'
  follow a 'here:'
  start_paying a
  eventually ctl a server ready
  ends_with 0 ctl a account fund 100000 XOF --bank DAKRSNDA --kind nostro --open --reference IN-1
  ends_with 0 ctl a account fund 100000 XOF --bank ABIDCIAB --kind vostro --open --reference IN-2
}

test_the_standby_has_every_acknowledged_order_when_the_primary_is_destroyed_under_load() {
  install_both
  ctl a doctor >said || true
  said 'Each commit waits for a synchronous standby'
  [[ $(<said) != *'has one copy'* ]]
  ends_with 69 on b settled-standby promote --nothing-lost
  said 'is the primary, and two primaries'
  ends_with 69 on a settled-standby join a
  ends_with 0 on a settled-standby status
  ends_with 0 on b settled-standby status

  local client clients=()
  for client in 1 2 3 4; do
    (for ((n = 1; ; ++n)); do
      send a "ORDER-$client-$n" >/dev/null 2>&1 || break
      echo "ORDER-$client-$n" >>acknowledged
    done) &
    clients+=("$!")
  done
  eventually has_paid bank 60
  cut_power a
  wait "${clients[@]}"
  rm -r a

  follow b 'if this machine is lost, on b:'
  start_paying b
  eventually ctl b server ready
  [[ -z $(comm -23 <(sort acknowledged) <(ledger b 'select obligation_id from settlement_transactions' | sort)) ]]
  send b AFTER >said
  eventually all_are_paid_once b
  ends_with 0 ctl b status
  said 'The ledger has one copy'
}

test_an_absent_standby_is_named_and_the_primary_pays_alone_until_it_is_back() {
  install_both
  cut_power b
  ends_with 22 send a FIRST
  eventually status_says a "synchronous standby is missing"
  [[ $(<said) != *'Bring PostgreSQL back'* ]]
  ends_with 69 on a settled-standby together
  ends_with 1 on a settled-standby status

  follow a 'if b is away, here:'
  eventually send a FIRST
  on a bash -c "kill $(<a/lib/settled/settled.lock)"
  eventually test ! -e a/lib/settled/endpoint.json
  start_server a
  eventually send a SECOND
  eventually all_are_paid_once a
  ends_with 0 ctl a status
  said 'The ledger has one copy'

  boot b
  connect_machines
  on b pg_ctlcluster 15 main start >>postgres.log
  follow a 'here:'
  ends_with 0 ctl a status
  [[ $(<said) != *'one copy'* ]]
}

test_a_standby_that_was_not_waited_for_is_promoted_only_into_quarantine() {
  install_both
  ends_with 0 on a settled-standby alone
  eventually standby_says "the primary runs alone"
  cut_power a
  ends_with 65 on b settled-standby promote --nothing-lost
  said 'The primary ran alone'
  ends_with 0 on b settled-standby promote --commits-lost
  start_paying b
  eventually status_says b --lift-quarantine
}

test_a_former_primary_pays_nothing_and_can_only_become_the_standby() {
  install_both
  cut_power a
  run_block standby standby-promote b
  start_paying b
  eventually send b FIRST

  boot a
  connect_machines
  on a pg_ctlcluster 15 main start >>postgres.log
  on a settled --config /etc/settled/settled.toml >former.log 2>&1 &
  eventually grep -q standby_missing former.log
  ends_with 69 on a settled-standby alone
  said 'two primaries would pay the same orders'
  ends_with 69 on b settled-standby join a
  said 'This machine has run alone'
  ends_with 1 grep 'settled ready' former.log

  on a bash -c "kill -9 $(<a/lib/settled/settled.lock)"
  run_block standby standby-rejoin
  [[ $(ledger a 'select obligation_id from settlement_transactions') == FIRST ]]
}

test_a_primary_that_has_run_alone_neither_hands_over_nor_gives_up_its_ledger_unasked() {
  install_both
  on b pg_ctlcluster 15 main stop
  run_block standby standby-alone a
  send a ONLY-ON-A >said
  ends_with 69 on a settled-standby hand-over
  said 'The standby may lack commits'

  on a pg_ctlcluster 15 main stop
  ends_with 0 on b settled-standby promote --commits-lost
  ends_with 69 on a settled-standby join b
  said 'This machine has run alone'
  ends_with 0 on a settled-standby join b --discard
}

test_a_planned_hand_over_loses_nothing_also_if_the_promotion_is_interrupted() {
  install_both
  send a FIRST >said
  eventually all_are_paid_once a
  ends_with 0 on a settled-standby hand-over
  cut_power a
  ends_with 1 on b env PATH=/usr/sbin:/usr/bin "$SETTLED_BIN/settled-standby" promote --nothing-lost # It finds no settlectl.
  ends_with 0 on b settled-standby promote --nothing-lost
  start_paying b
  eventually ctl b server ready
  all_are_paid_once b
  ends_with 69 on b settled-standby promote --nothing-lost
}

test_the_manuals_planned_hand_over_lets_the_other_machine_pay() {
  install_both
  run_block standby standby-hand-over
  start_paying b
  eventually send b FIRST
  eventually all_are_paid_once b
}

test_a_backup_is_restored_into_a_prepared_database_and_a_standby_with_a_new_address_joins_it() {
  install_both
  ends_with 0 ctl a server backup books.dump
  on a bash -c "kill $(<a/lib/settled/settled.lock)"
  eventually test ! -e a/lib/settled/endpoint.json
  ends_with 73 on a settled-standby prepare b
  eventually on a runuser -u postgres -- psql -c 'alter database settled rename to damaged'
  run_block recovery standby-restore a 's/pay2/10.0.0.9/; s/BACKUP_KEY/copy.asc/; s/BACKUP/books.dump/'
  ends_with 69 on b settled-standby join a
  said 'settled-standby allow b'
  ends_with 0 on a settled-standby allow b
  run_block standby standby-set-up
}
