# shellcheck shell=bash disable=SC2154
# The steps of check.sh for a release that has merchants' plans, sanctions lists and the institution's own books.
# They use the functions of payouts.sh.
#
# Two days ago the merchant `bookshop` had 10,000 XOF in its wallet, and the safeguarding account held 12,000.
# The release signs that day's safeguarding check and closes the day. Today a transfer of 700 to a listed person
# is in review, and the merchant's plan has paid out once.
past_day=$(date -u -d '2 days ago' +%F)
shop_number=+221770000001 listed_number=+221770000002

open_wallet() { # number, name; prints its id
  api accounts -H "Idempotency-Key: $1" --json '{"kind":"wallet","currency":"XOF","msisdn":"'"$1"'","name":"'"$2"'"}' | member 'it["id"]'
}
has_balance() { [[ $(api "accounts/$(<"$1")" | member 'it["balance"]') == "$2" ]]; } # the file with its id, the balance

fill_a_past_day() {
  old_client participant merchant add bookshop --msisdn $shop_number --currency XOF &&
    api merchants/bookshop | member 'it["wallets"][0]["id"]' >shop &&
    old_client account fund "$(<shop)" 10000 XOF --reference IN-1 &&
    old_client --json account open --kind treasury --bank SANDSNDA --currency XOF --external-id "$treasury" | member 'it["id"]' >ours &&
    old_client treasury set "$(<ours)" --safeguarding yes && approve_record own_account "$(<ours)" &&
    bank statement-lines '{"id":"in","account":"'"$treasury"'","amount":"12000","reference":"IN-1"}' &&
    old_client account fund "$(<ours)" 12000 XOF --reference IN-1 && bank_sends_statement camt.053 &&
    stop TERM && start "$old"
}

cover_proof() { api "cover/proof?date=$past_day"; }
closed_balance() { api "trial-balance?from=$past_day&to=$past_day" | member '(it["closed"], it["totals"])'; }

sign_and_close_that_day() {
  old_client jobs run treasury && books_say 'count(*) > 0 from cover_proofs' && cover_proof >cover.before &&
    is "$(api "cover?date=$past_day" | member '[it["data"][0][name] for name in ("state", "owed", "held")]')" "['covered', '10000', '12000']" &&
    old_client books close "$past_day" --reason 'day end' && approve_record closing "$past_day" && closed_balance >balance.before &&
    grep '^(True' balance.before
}

merchant_settlements_are() { # each as amount:status, the newest first
  [[ $(api merchants/bookshop/settlements | member '" ".join(one["amount"] + ":" + one["status"] for one in it["data"])') == "$*" ]]
}
settle_the_merchant() { api merchants/bookshop/settle -H "Idempotency-Key: $SRANDOM" --json '{}'; }

# The plan's weekday is yesterday's, so that the job leaves it alone.
pay_by_a_plan() {
  echo '{"merchant":"bookshop","currency":"XOF","reserve":"4000","delay_days":0,"weekdays":['"$(date -u -d yesterday +%u)"'],
    "bank_account":{"name":"Librairie","account_number":"SN08SN0100152000048500003035","bank":"DAKRSNDA"}}' |
    old_client record set merchant_plan "$(<shop)" - && approve_record merchant_plan "$(<shop)" &&
    settle_the_merchant && await merchant_settlements_are 6000:COMPLETED
}

pay_the_listed_person() { # key; prints the payment's id
  api transfers -H "Idempotency-Key: $1" \
    --json '{"sender_msisdn":"+221770000003","receiver_msisdn":"'$listed_number'","amount":"700","currency":"XOF"}' | member 'it["id"]'
}
in_review() { api held | member '" ".join(sorted(one["settlement"] for one in it["data"]))'; }

kill_with_an_order_in_review() {
  old_client compliance load own "$release/examples/sanctions.csv" &&
    open_wallet $listed_number 'Uthman Exemplaire' >listed && open_wallet +221770000003 'Awa Diop' >customer &&
    old_client account fund "$(<customer)" 2000 XOF --reference IN-2 &&
    pay_the_listed_person first >reviewed && is "$(in_review)" "$(<reviewed)" || return
  stop KILL || (($? == 128 + 9))
}

order_needs_its_release() {
  is "$(in_review)" "$(<reviewed)" && is "$(pay_the_listed_person first)" "$(<reviewed)" && has_balance listed 0 &&
    new_client --json settlement decide "$(<reviewed)" --verdict release --reason 'passport checked' >action.json &&
    new_client --as-approver action approve "$(member 'it["id"]' <action.json)" --digest "$(member 'it["digest"]' <action.json)" &&
    await has_balance listed 700
}

list_still_applies() {
  pay_the_listed_person second >reviewed && is "$(in_review)" "$(<reviewed)" && has_balance listed 700
}

plan_pays_only_new_money() {
  settle_the_merchant && merchant_settlements_are 6000:COMPLETED &&
    new_client account fund "$(<shop)" 1500 XOF --reference IN-3 && settle_the_merchant &&
    await merchant_settlements_are 1500:COMPLETED 6000:COMPLETED && has_balance shop 4000
}

cover_is_whole() {
  new_client server job run treasury && cover_proof | cmp cover.before - &&
    new_client evidence check cover.before --key "$(new_client evidence key)"
}

day_stays_closed() {
  closed_balance | diff balance.before - &&
    ! new_client books add XOF --debit cost=25 --credit tax=25 --reason 'too late' --date "$past_day" 2>refused && grep closed refused
}
