# shellcheck shell=bash disable=SC2154
# Runs the shell blocks of docs/operate on what `settled init` makes, with two people, and uses each key that a block makes.
# shellcheck source=tests/install/manual_fixture.sh
source "$here/manual_fixture.sh"

# A block with a mark, such as ```sh hsm, needs more than one server. Either another suite runs it, or nothing does.
declare -A run_by=(
  [archive]=archive_test.sh
  ['archive-only']=archive_test.sh
  ['barman-role']=recovery/barman_test.sh
  ['barman-start']=recovery/barman_test.sh
  ['point-in-time']=recovery/barman_test.sh
  [hsm]=deployment/hsm_test.sh
  [mark]=backup_test.sh
  ['nothing-lost']=recovery/barman_test.sh
  ['standby-set-up']=recovery/standby_test.sh
  ['standby-alone']=recovery/standby_test.sh
  ['standby-promote']=recovery/standby_test.sh
  ['standby-rejoin']=recovery/standby_test.sh
  ['standby-hand-over']=recovery/standby_test.sh
  ['standby-restore']=recovery/standby_test.sh
)
declare -A not_run=(
  [checkout]='It builds the source. The suite patroni runs the program that it starts.'
  [kubernetes]='It needs a Kubernetes cluster with nodes. The suite kubernetes has only an API server.'
  [timer]="It needs root's systemd."
)

mapfile -t pages < <(grep -oP '^- .*?\(\Koperate/[\w-]+\.md' "$SETTLED_SOURCE/docs/README.md")

ask_as() { # the key's file, path, then options for curl; prints the answer
  curl -sS --fail-with-body --cacert etc/certificate.pem -H "X-API-Key: $(<"$1")" "${@:3}" "$url/api/v1/$2"
}
ask() { ask_as awa.key "$1" | jq -er "$2"; } # path, filter
ctl() { ends_with 0 settlectl --api-key @awa.key "$@"; }
at_the_bank() { curl -fsS --cacert bank/certificate.pem "${@:2}" "$bank_url/sandbox/$1"; }

request_in_said() { grep -oP 'settlectl record approve \K\w+ [\w-]+' said | tail -n 1; } # prints its kind and its name
approve_what_was_said() {
  local kind name
  read -r kind name < <(request_in_said)
  ends_with 0 by_the_approver settlectl record approve "$kind" "$name"
}

order() { # obligation, the key's file; prints its id
  ask_as "${2:-awa.key}" settlements -H "Idempotency-Key: $1" \
    --json '{"obligation_id":"'"$1"'","from_bank":"ABIDCIAB","to_bank":"DAKRSNDA","amount":"100","currency":"XOF"}' | jq -er .id
}
ended_as() { # status, then the arguments of `order`; prints its id
  local id
  id=$(order "${@:2}") && eventually ask "settlements/$id" ".status == \"$1\"" && echo "$id"
}

install_production() {
  ends_with 0 settled init --person awa --person kofi --daily-max XOF=1000000 --replication accept_loss --host 127.0.0.1 --http-port "$(free_port)"
  confirm_backup_key
  start_service
  export SETTLED_URL=$url
  used_keys=" $(ask keys '[.data[].id] | join(" ")') "
}

before_the_money() { # As docs/start/install.md says for statements of the sandbox.
  ctl account open --kind nostro --bank DAKRSNDA --currency XOF --external-id SBX-DAKRSNDA-XOF
  approve_what_was_said
}

# ---- Keys

key_in() { ask keys ".data[] | select(.begins_with as \$start | \"$(<"$1")\" | startswith(\$start)) | .id"; } # file

# A key that one person has seen is accepted too, but only reads. So each key does what its holder is there for.
use_key() { # its file
  if ask_as "$1" session | jq -e .person >/dev/null; then
    ctl settlement compensate "$(ended_as COMPLETED "BY-$1")" --reason 'for a new approver'
    ends_with 0 with_yes settlectl --api-key "@$1" action approve "$(value_ACTION)"
  else
    ended_as COMPLETED "BY-$1" "$1" >/dev/null
  fi
  used_keys+="$(key_in "$1") "
}

use_keys_of() { # block
  local file
  for file in $(grep -oP '>\K[\w-]+\.key' <<<"$1" || true); do
    [[ $(<"$file") != sk_* ]] || use_key "$file"
  done
}

each_key_was_used() {
  local id
  for id in $(ask keys '.data[].id'); do
    [[ $used_keys == *" $id "* ]] || { echo "no block has led to a working key $id" >&2 && false; }
  done
}

# ---- The words in capitals

value_ACCOUNT() { echo "$wallet"; }
value_ACTION() { ask actions '.data[0].id'; }
value_BACKUP() { echo books.dump; }
value_BANK() { echo dakar; }
value_BREAK() { ask breaks '.data[] | select(.kind == "unknown_to_us").id'; }
value_FILE() { echo day.xml; }
value_INCIDENT() { ask connectors/dakar .incident; }
value_ITEM() { ask lost-payments '.items[] | select(.kind == "control").id'; }
value_KEY() { value_NAME; }
value_LIST() { echo sheet; }
value_LIST_FILE() { echo "$SETTLED_SOURCE/examples/sanctions.csv"; }
value_NAME() { request_in_said | cut -d ' ' -f 2; }
value_NUMBER() { settlectl server lost | grep -oP -m 1 '(lift-quarantine |LIFT_QUARANTINE=)\K\d+'; }
value_OLD_KEY() { key_in abidjan.key; }
value_PAID() { echo "$paid"; }
value_SETTLEMENT() { echo "$unpaid"; }
value_STATEMENT() { grep -om 1 'bst_\w*' said; }
value_STOLEN_KEY() { key_in abidjan.key; }
value_TEXT() { echo ticket-7719; }
value_UNPAID() { echo "$unpaid"; }

# ---- Following a page

bring_about() { # what this block needs
  case $1 in
    *'connector certify'*)
      settled-sandbox --tls --data-dir test-bank --key-id our-key --key @etc/connectors/test.bank.example/dakar.secret \
        --port "$test_bank_port" >>bank.log 2>&1 &
      children+=("$!")
      eventually test -e test-bank/sandbox.json
      cat test-bank/certificate.pem >>etc/dakar-ca.pem
      ;;
    *'key rotate'*) follow operate/security.md '## Give a partner a key' ;; # The first one was stolen.
    *'bank incident own'*)
      at_the_bank faults -d '{"kind":"drop_answer","rate":1,"op":"ANY"}' >said
      for n in {1..12}; do order "SILENT-$n" >said; done
      eventually ask connectors/dakar '.incident and .in_doubt.count + .waiting.count == 12'
      ;;
    *'--dry-run'*) at_the_bank faults -X DELETE >said ;;
    *'--failure bank_refused'*)
      eventually ask connectors/dakar '.in_doubt.count + .waiting.count == 0'
      at_the_bank faults -d '{"kind":"refuse","count":1}' >said
      unpaid=$(ended_as ROLLED_BACK REFUSED)
      paid=$(ended_as COMPLETED PAID)
      ;;
    *'timeline SETTLEMENT'*)
      at_the_bank 'statements?account=SBX-DAKRSNDA-XOF&format=camt.053&faults=unknown' >day.xml
      settlectl --api-key @awa.key statement import day.xml >said || (($? == 1))
      ctl statement accept "$(value_STATEMENT)" --reason "from the bank's portal"
      approve_what_was_said
      eventually value_BREAK
      ;;
    *'restore of 5 January'*) eventually ask lost-payments 'any(.items[]; .kind == "line")' ;;
    *'action list'*'client list'*) ctl settlement compensate "$(ended_as COMPLETED PAID-TWICE)" --reason 'paid twice' ;;
  esac
}

follow() { # page, the heading of one section
  local block blocks
  read_blocks "$@"
  for block in "${blocks[@]}"; do
    [[ $block == $'```sh\n'* ]] || continue
    bring_about "$block"
    type_in "${block#*$'\n'}"
    use_keys_of "$block"
  done
  each_key_was_used
}

test_each_block_is_run_here_or_by_another_suite_or_has_a_reason() {
  local block blocks page mark marks=''
  diff <(printf '%s\n' "${pages[@]}" | sort) <(cd "$SETTLED_SOURCE/docs" && printf '%s\n' operate/*)
  for page in "${pages[@]}"; do
    ends_with 1 grep -P '^ *```(bash|shell|console|zsh)' "$SETTLED_SOURCE/docs/$page"
    read_blocks "$page"
    for block in "${blocks[@]}"; do marks+=$(sed -n '1s/^```sh //p' <<<"$block")$'\n'; done
  done
  # So each mark stands on one block, and the lists have no other.
  diff <(grep . <<<"$marks" | sort) <(printf '%s\n' "${!run_by[@]}" "${!not_run[@]}" | sort)
  for mark in "${!run_by[@]}"; do
    grep -qP "(run_block \\w+ |\`\`\`sh )$mark(?![\\w-])" "$here/${run_by[$mark]}" || { echo "${run_by[$mark]} does not run $mark" >&2 && false; }
  done
}

test_two_people_do_the_routine_work() {
  install_production
  connect_the_bank
  follow operate/connect-a-bank.md '## Certification'
  local page
  for page in "${pages[@]}"; do
    [[ $page =~ /(connect-a-bank|runbook|recovery).md ]] || follow "$page"
  done
}

test_two_people_follow_the_runbook() {
  install_production
  connect_the_bank
  follow operate/runbook.md
}

test_two_people_restore_a_backup_and_recover_what_was_lost() {
  install_production
  connect_the_bank
  ctl account open --kind wallet --msisdn +221770000001 --currency XOF --json
  wallet=$(jq -r .id said)
  ctl account open --kind wallet --msisdn +221770000002 --currency XOF --json
  local unfrozen
  unfrozen=$(jq -r .id said)
  follow operate/backup.md '## Make a backup'
  ctl compliance freeze "$wallet" --reason 'an order of the court'
  ctl compliance freeze "$unfrozen" --reason 'need not come again'
  ctl compliance load "$(value_LIST)" "$(value_LIST_FILE)"
  ended_as COMPLETED LOST >said

  follow operate/recovery.md
  said after-recovery.dump
  ask lost-payments '.hold == null' >said
  ended_as COMPLETED AFTERWARDS >said
  paid_once_each 3 bank
  ask 'accounts?kind=vostro' '.data[0].balance == "9700"' >said
}
