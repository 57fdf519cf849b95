#!/usr/bin/env bash
# check.sh RELEASE BIN: today's programs in BIN must open the data of a release, and end its payments in flight.
# RELEASE is the source tree of that release, with its programs in build/release/bin.
set -euo pipefail
release=$(realpath "$1") today=$(realpath "$2")
old=$release/build/release/bin
# shellcheck source=tests/upgrade/payouts.sh
source "$(dirname "$0")/payouts.sh"
# shellcheck source=tests/upgrade/office.sh
source "$(dirname "$0")/office.sh"
work=$(mktemp -d -t settled-upgrade-XXXXXX)
chmod 755 "$work" # root's PostgreSQL runs as another user
cd "$work"
data=$work/data running='' server='' receiver=''

# No variable of the caller may point a program at another server or database.
bare=(env -i PATH=/usr/bin:/bin LC_ALL=C.UTF-8)
client_of() { "${bare[@]}" "$1/settlectl" --data-dir "$data" --timeout 90 "${@:2}"; } # folder of the programs, arguments
old_client() { client_of "$old" "$@"; }
new_client() { client_of "$today" "$@"; }
old_demo() { "${bare[@]}" SETTLECTL="$old/settlectl" SETTLED_DATA_DIR="$data" "$release/examples/demo.sh"; }
endpoint() { sed -n "s/^ *\"$1\": \"\(.*\)\".*/\1/p" "$data/endpoint.json"; }

step() { # what it shows, then the command
  printf '  %s\n' "$1"
  "${@:2}" >step.log 2>&1 && return
  tail -n 30 step.log >&2
  echo "FAILED: $1. The logs and the data are in $work." >&2
  exit 1
}

await() { # a command that succeeds within two minutes, while the server runs
  local until=$((SECONDS + 120))
  until "$@"; do
    if ! kill -0 "$server" || ((SECONDS >= until)); then
      tail -n 10 settled.log
      return 1
    fi
    sleep 0.1
  done
}

start() { # folder of the programs
  rm -f "$data/endpoint.json"
  "${bare[@]}" "$1/settled" --data-dir "$data" --http-port 0 --grpc-port 0 >>settled.log 2>&1 &
  running=$1 server=$!
  await test -e "$data/endpoint.json"
}

stop() { # signal; returns the server's exit code
  local pid=$server
  server=
  kill "-$1" "$pid"
  wait "$pid"
}
trap '[[ ! $server ]] || stop TERM 2>/dev/null || true; [[ ! $receiver ]] || kill "$receiver"' EXIT

orders() { # name: writes NAME.csv with 12 orders
  echo obligation_id,from_bank,to_bank,amount,currency >"$1.csv"
  seq -f "$1-%g,ABIDCIAB,DAKRSNDA,1000,XOF" 12 >>"$1.csv"
}
ids_in() { awk -F, 'FNR > 1 && $3 != "" { print $3 }' "$@" | sort; }
at_the_bank() { (($(old_client settlement list --status CONFIRMING --json | wc -l) >= 3)); }

# The bank loses some payments and some answers, takes its time with the others, and answers no inquiry.
kill_with_payments_in_flight() {
  local fault
  for fault in '"error","op":"INQUIRY","rate":1' '"drop_answer","count":2' '"drop_before","count":2' \
    '"pending","ms":3000,"rate":1'; do
    curl -fsS --noproxy '*' "$(endpoint sandbox)/sandbox/faults" -d "{\"kind\":$fault}" || return
  done
  orders flight
  old_client settle flight.csv --no-wait --out accepted.csv || (($? == 2)) || return
  await at_the_bank || return
  stop KILL || (($? == 128 + 9))
}

# The same file has the same keys. Each order must be the one that the release has accepted.
follow_the_payments() {
  new_client settlement send flight.csv --out ended.csv && diff <(ids_in accepted.csv) <(ids_in ended.csv) &&
    (($(grep -c ,COMPLETED, ended.csv) == 12))
}

pay_and_read() {
  orders later
  new_client settlement send later.csv --out later.result.csv && new_client settlement timeline "$(ids_in ended.csv | head -n 1)" &&
    new_client server invariants
}

# Releases kept the blanks around an id, and took a BIC with XXX for another bank.
pay_untidy_orders() {
  printf '%s\n' obligation_id,from_bank,to_bank,amount,currency 'blank-1 ,ABIDCIAB,DAKRSNDA,1000,XOF' \
    long-1,COTOBJBJXXX,DAKRSNDA,1000,EUR >untidy.csv
  old_client account open --kind vostro --bank COTOBJBJXXX --currency EUR &&
    old_client account fund 9000 EUR --bank COTOBJBJXXX --kind vostro &&
    old_client account open --kind nostro --bank DAKRSNDA --currency EUR &&
    old_client account fund 9000 EUR --bank DAKRSNDA --kind nostro && old_client settle untidy.csv --out untidy.first.csv
}

untidy_orders_are_known() {
  new_client settlement send untidy.csv --out untidy.new.csv && diff <(ids_in untidy.first.csv) <(ids_in untidy.new.csv) || return
  sed 's/ ,/,/; s/XXX//' untidy.csv >tidy.csv
  new_client settlement send tidy.csv --out tidy.result.csv || true
  # A release that trims the id has given that row the same key, so it is found again.
  (($(grep -cFf <(echo ,obligation_exists, && ids_in untidy.first.csv) tidy.result.csv) == 2))
}

verify_today() {
  ids_in accepted.csv later.result.csv "$data"/demo/*.result.csv >acknowledged.txt
  new_client verify --acknowledged acknowledged.txt
}

count_settlements() { in_books 'select count(*) from settlement_transactions'; }

# The first two releases have no command for it. Their manuals name pg_dump.
back_up() {
  count_settlements >settlements.count || return
  if [[ -e $release/apps/settlectl/install/backup.cpp ]]; then
    old_client backup books.dump
  else
    pg_dump -Fc "$(endpoint database_url)" >books.dump
  fi
}

# As on a new machine, which has the secrets of the former one.
restore_the_backup() {
  local former=$data
  data=$work/restored
  ids_in untidy.first.csv "$former"/demo/*.result.csv >acknowledged.txt
  new_client server restore books.dump --nothing-lost && cp -p "$former"/*_key "$data" && start "$today" &&
    is "$(count_settlements)" "$(<settlements.count)" && new_client verify --acknowledged acknowledged.txt --sandbox none
}

step "the release starts" start "$old"
step "its demo fills the books" old_demo
step "it pays an id with a blank, and from a BIC with XXX" pay_untidy_orders
step "it is backed up" back_up
step "it is killed with payments in flight" kill_with_payments_in_flight
step "today's program opens its data" start "$today"
step "each of these payments is completed" follow_the_payments
step "new orders are paid, and the old ones can be read" pay_and_read
step "that id and that BIC are paid in neither spelling again" untidy_orders_are_known
step "today's verify finds each payment executed once" verify_today
step "today's program stops" stop TERM
step "the release's backup is restored whole" restore_the_backup
step "today's program stops" stop TERM

if [[ -e $release/docs/guides/merchant-settlements.md ]]; then
  data=$work/office
  bare+=(SETTLED_SECURITY_CONTROLS=2) # Without it, these releases ran by other rules.
  step "the release starts two days ago" start_two_days_ago
  step "a merchant's money is in a safeguarding account" fill_a_past_day
  step "it signs that day's safeguarding check, and closes the day" sign_and_close_that_day
  step "it pays the merchant by a plan" pay_by_a_plan
  step "it is killed with a sanctions list, and an order in review" kill_with_an_order_in_review
  step "today's program opens its data" start "$today"
  step "the order stays in review until two people release it" order_needs_its_release
  step "the list stops the next order" list_still_applies
  step "the plan pays only the merchant's new money" plan_pays_only_new_money
  step "the safeguarding check is unchanged, and its signature is valid" cover_is_whole
  step "the closed day has the same figures, and takes no entry" day_stays_closed
  step "today's verify finds each payout executed once" verify_payouts 2
  step "today's program stops" stop TERM
  unset 'bare[-1]'
fi

if [[ -e $release/docs/payouts.md || -e $release/docs/guides/payouts.md ]]; then
  data=$work/payouts
  mkdir archive
  bare+=(SETTLED_HISTORY_SEAL_EVERY_S=1 SETTLED_JOBS_CHECK_INVARIANTS_EVERY_S=1 SETTLED_ARCHIVE_AFTER_DAYS=0
    "SETTLED_ARCHIVE_FOLDER=$work/archive")
  step "the release starts with an archive, two days ago" start_two_days_ago
  step "it opens accounts for payouts" open_payout_accounts
  step "it gets a webhook" add_webhook
  step "it archives a month with a returned payout" archive_a_month
  step "it books returns from reports, and through breaks" book_returns
  step "it exports evidence" export_evidence
  step "it is killed with payouts and deliveries in flight" kill_with_payouts_in_flight
  step "today's program opens its data" start "$today"
  step "the returns have become facts" returns_are_facts
  step "the statements are there, and the payouts in flight are paid" payouts_in_flight_end
  step "no return is credited again when the bank tells it once more" returns_are_told_again
  step "the webhook gets what it has missed" webhook_catches_up
  step "the archive is whole, and its payout is not paid again" archive_is_whole
  step "the release's evidence is valid" evidence_is_valid
  step "today's verify finds each payout executed once" verify_payouts 9
  step "today's program stops" stop TERM
fi

rm -rf "$work"
