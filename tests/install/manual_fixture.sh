# shellcheck shell=bash disable=SC2154
# Types the manual's blocks for production, as the two people of `settled init` would. The manual's paths, hosts and ports are
# replaced by the test's. Functions stand in for what needs the machine: sudo, the service's user and systemd.
export SETTLED_CONFIG=$PWD/etc/settled.toml
export SETTLED_SETTLEMENT_WINDOWS=always_open # The tests must pass on Sundays too.
bank_port=$(free_port) test_bank_port=$(free_port)

sudo() {
  [[ $1 != -u ]] || shift 2
  "$@"
}

systemctl() {
  case $* in
    'stop settled') stop_settled ;;
    'start settled' | 'enable --now settled') start_service ;;
    'restart settled')
      stop_settled
      start_service
      ;;
    *) false ;;
  esac
}

# As systemd does, it reads the file `environment`, and waits until the service says that it has started.
start_service() {
  local variables=()
  [[ ! -e etc/environment ]] || mapfile -t variables <etc/environment
  rm -f notify
  python3 -c 'import socket
listener = socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM)
listener.bind("notify")
print(listener.recv(100).decode())' >notified &
  children+=("$!")
  eventually test -S notify
  local -x NOTIFY_SOCKET=$PWD/notify "${variables[@]}"
  start_settled etc/data
  eventually grep -qx READY=1 notified
}

# The person reads what the command asks, and types "yes".
with_yes() {
  python3 -IS -c 'import os, sys
person, terminal = os.openpty()
os.write(person, b"yes\n")
os.set_inheritable(person, True)
os.dup2(terminal, 0)
os.execvp(sys.argv[1], sys.argv[1:])' "$@"
}
by_the_approver() { SETTLED_API_KEY=$(<kofi.key) with_yes "$@"; }

# A word in capitals, such as BANK, stands for what the function value_BANK prints when its line is typed.
value_PROMISE() { echo 2000; }
value_BACKUP_KEY() { # The holder moves a new one off the machine.
  [[ ! -e backup-key.asc ]] || { mkdir -p usb && mv backup-key.asc usb; }
  echo usb/backup-key.asc
}

# shellcheck disable=SC2016 # for the typed lines
type_in() { # lines of the manual; what they print goes to the file `said`
  local words
  words=$(compgen -A function value_ | sed 's/^value_//' | paste -sd '|')
  sed -E "s#/etc/settled#$PWD/etc#g; s#/var/lib/settled#$PWD/etc/data#g; s#-o settled ##
    s#https://(bank.example/api|127.0.0.1:9100)#https://127.0.0.1:$bank_port#; s#https://test.bank.example/api#https://127.0.0.1:$test_bank_port#
    s#settled init#& --host 127.0.0.1 --http-port \$(free_port)#
    s/^(.*[^ ]) +# the approver\$/by_the_approver \\1/; s/ +# .*//
    s/\\b($words)\\b/\$(value_\\1)/g"'
    s/^settlectl key revoke .* --stolen-since/with_yes &/
    s/^settlectl status$/& || (($? == 1))/' <<<"$1" >steps # It exits with 1 while the server has an alert.
  local -x SETTLED_API_KEY
  [[ ! -e awa.key ]] || SETTLED_API_KEY=$(<awa.key)
  # shellcheck source=/dev/null
  source ./steps >said 2>&1 </dev/null
}

# Sets `blocks` to a page's shell blocks, or to those of one section. Each begins with its line "```sh", which may have a mark.
read_blocks() { # page, the section's heading
  mapfile -d '' blocks < <(awk -v heading="${2:-}" '
    /^ *```/ { if (inside && is_taken) printf "%c", 0; inside = !inside; indent = index($0, "`"); is_taken = /```sh( |$)/ && is_in_section }
    !inside && /^#/ { is_in_section = heading == "" || $0 == heading }
    inside && is_taken { print substr($0, indent) }' "$SETTLED_SOURCE/docs/$1")
}

# The bank gets the secret that the manual has made, and sends the certificate of its private CA.
open_the_bank() {
  start_bank our-key etc/connectors/bank.example/dakar.secret
  cp bank/certificate.pem etc/dakar-ca.pem
}

before_the_money() { :; } # A suite may replace it.

connect_the_bank() {
  local block blocks
  read_blocks operate/connect-a-bank.md '## In the terminal'
  for block in "${blocks[@]}"; do
    [[ $block != *'connector add'* ]] || open_the_bank
    [[ $block != *'account fund'* ]] || before_the_money
    type_in "${block#*$'\n'}"
  done
  said '1 completed'
}
