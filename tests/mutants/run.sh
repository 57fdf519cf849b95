#!/usr/bin/env bash
# Builds nothing: runs each defect of settled-mutant against the check that must find it, and says what found
# it and when. Exit 0 only where all were found, and where the same program without a defect was not.
#
#   tests/mutants/run.sh FOLDER_OF_THE_PROGRAMS [NAME…]        ./dev mutants --check [NAME…]
#
# Rounds stop at the first finding. Most are found in one of the first.
set -uo pipefail
bin=${1:-}
[[ -x $bin/settled-drill ]] || {
  echo "There is no $bin/settled-drill. Run: ./dev mutants --check [NAME…]" >&2
  exit 64
}
shift
seed=${SEED:-1} rounds=${ROUNDS:-200}
by_rounds="--rounds $rounds --seed $seed"
by_world="--world --seeds $rounds --first $seed"
by_freezes="--cluster --strike frozen --seed $seed --env FAILPOINT=in_connector:delay=20"
by_table="--table odd_debits a_larger_second_debit_that_comes_back_gives_the_payer_nothing"
lost_order='acknowledged and missing|key with two ids'
wrong_sums='the payer has paid .* it owes|more in the ledger than at the bank'
wrong_books='the books are not right|violates check constraint|^  (held|hold) \| '

names=()
declare -A drills findings
# A drill can fail for other causes, such as a slow machine. So each defect names the words that prove it.
mutant() { # name, arguments of the drill, pattern of the finding (none: the drill must pass)
  names+=("$1")
  drills[$1]=$2
  findings[$1]=${3:-}
}
mutant none "--rounds 6 --seed $seed"
mutant ack_before_commit "$by_rounds" "$lost_order"
mutant resend_without_inquiry "$by_rounds" 'blind resend'
mutant no_unique_idempotency "$by_rounds" 'key with two ids|known key, other order'
mutant no_epoch_check "--matrix F04" 'same database opened its port|the one that was frozen'
mutant release_hold_twice "$by_rounds" "$wrong_books"
mutant post_without_hold "$by_rounds" "$wrong_books"
mutant successor_without_hold "$by_rounds" "$wrong_books"
mutant async_commit "--matrix F32" "$lost_order|quarantine"
mutant expire_without_asking "--matrix F43" 'executed unasked'
mutant health_closes_breaker "--matrix F42" 'payments were in doubt at once'
mutant none_frozen "$by_freezes --rounds 2"
mutant send_without_lease "$by_freezes --rounds 40" 'sent without the lease'
mutant return_credited_twice "$by_world" "$wrong_sums"
mutant none_table "$by_table"
mutant return_ignores_surplus "$by_table" 'found +differs "breaks: paid_twice'
mutant second_try_after_late_success "$by_world" ' has left after '
mutant no_look_up_after_restore "--restore --seeds 10" 'paid twice'
mutant reference_not_used_up "--restore --seeds 10" 'paid twice|should have'
mutant none_alone --chains
mutant one_person_pays_out_wallets --chains 'has taken [0-9]+ of other people'

(($# == 0)) || names=("$@")
for name in "${names[@]}"; do
  [[ $name && ${drills[$name]:-} ]] || {
    echo "The drill has no mutant $name. It has: ${!drills[*]}" >&2
    exit 64
  }
done

out=$(mktemp -d) || exit 73
chmod 711 "$out" # Patroni runs as another user
failed=0
trap '((failed)) || rm -rf "$out"' EXIT
for name in "${names[@]}"; do
  began=$SECONDS finding=${findings[$name]} log=$out/$name.txt what=''
  read -ra arguments <<<"${drills[$name]}"
  if [[ ${arguments[0]} == --chains ]]; then
    mkdir "$out/$name"
    env -C "$out/$name" "MUTANT=$name" "SETTLED_PROGRAM=$(realpath "$bin")/settled-mutant" \
      python3 -B "$(realpath "${0%/*}")/../install/controls/chains.py" Chains.test_an_operator
  elif [[ ${arguments[0]} == --table ]]; then
    env "MUTANT=$name" "TMPDIR=$out" "$bin/settled-mutant-rules" "${0%/*}/../rules/${arguments[1]}.table" "${arguments[@]:2}"
  elif [[ ${arguments[0]} == --restore ]]; then
    env "MUTANT=$name" "SETTLED_PROGRAM=$(realpath "$bin")/settled-mutant" "TMPDIR=$out" \
      python3 -B "${0%/*}/../install/recovery/restore_drill.py" "${arguments[@]}"
  else
    "$bin/settled-drill" "${arguments[@]}" --quiet --program settled-mutant --env "MUTANT=$name" --folder "$out/$name"
  fi >"$log" 2>&1
  code=$?
  if [[ $code == 0 && ! $finding ]]; then
    result=green
  elif [[ $code == 1 && $finding ]] && what=$(grep -m1 -E "$finding" "$log"); then
    result=caught
    what=$(sed -nE '/^FAILED in /{s/^FAILED in ((round|seed) [0-9]+).*/\1: /p;q}' "$log")$(sed -E 's/^ +//; s/ .* FAILED +[0-9]+ s +/: /' <<<"$what")
  else
    result=FAILED failed=1
    what="the drill has ended with $code${finding:+ and without its finding}; see $log"
  fi
  printf '%-29s %-6s %4d s  %s\n' "$name" "$result" $((SECONDS - began)) "${what:0:220}"
  [[ $result == FAILED ]] || rm -rf "${out:?}/$name"
done
exit $failed
