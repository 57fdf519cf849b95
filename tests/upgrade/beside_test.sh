# shellcheck shell=bash disable=SC2154
# Today's nodes beside those of the last release, whose programs are in the folder SETTLED_RELEASE_BIN.
# shellcheck source=tests/install/cluster_fixture.sh
source "$SETTLED_SOURCE/tests/install/cluster_fixture.sh"

# The nodes `a` and `b` run in production, and their bank is a connector in the configuration file.
start_the_release() {
  bank_flag=--tls prepare_cluster
  printf 'cacert = "%s"\n' "$PWD/bank/certificate.pem" >.curlrc
  sed -i -e '1i environment = "production"' -e '/^\[sandbox\]/,+2d' -e '/^\[security\]/a controls = 2' \
    -e '/^\[settlement\]/a windows = "always_open"' -e '/^\[cluster\]/a replication = "accept_loss"' node.toml
  cat >>node.toml <<TOML
[limits]
funding_alone_max = ["XOF=1000000"]
on_behalf_max = ["XOF=1000000"]
[[connector]]
name = "dakar"
url = "$(url_of bank)"
ca_file = "bank/certificate.pem"
key_id = "settled"
secret = "file:hmac"
banks = ["DAKRSNDA"]
not_found_final_after_ms = 2000
timeout_ms = 1000
inquiry_max_delay_ms = 1000
TOML
  program=$SETTLED_RELEASE_BIN/settled start_node a
  program=$SETTLED_RELEASE_BIN/settled start_node b
  use b
  SETTLED_API_KEY=$(<api_key)
  export SETTLED_API_KEY PGPASSWORD=open-sesame
  eventually settlectl server cluster
  open_accounts
  # The release does not know this setting, and has read its configuration by now.
  printf '[storage]\naccept_plain_copies = true\n' >>node.toml
}

test_a_cluster_of_the_release_is_upgraded_node_by_node_and_fails_no_order() {
  start_the_release
  keep_ordering b
  start_node c
  keep_ordering c
  eventually shows cluster 'it["nodes"][2]["can_take_over"]'
  stop_node a
  eventually owns b
  start_node a
  ends_with 0 settlectl server cluster handover --to c
  eventually owns c
  local before
  before=$(wc -l <accepted)
  # shellcheck disable=SC2317 # called by eventually
  orders_go_on() { (($(wc -l <accepted) > before + 20)); }
  eventually orders_go_on
  use c
  no_order_has_failed
  books_are_right
}

sent_bodies() { grep '"op":"SEND".*"e2e":"ST' bank/bank.jsonl | grep -o '"biz_sha":"[0-9a-f]\+"'; }

# The release left the payee out. A bank may refuse a reference that comes again with another body.
test_a_payment_in_doubt_is_resent_with_the_body_that_the_release_has_sent() {
  start_the_release
  fault bank '{"kind":"late_effect","ms":600000,"count":1}'
  fault bank '{"kind":"error","op":"INQUIRY","rate":1}'
  order IN-DOUBT DAKRSNDA ',"metadata":{"creditor":"Awa Diop","creditor_account":"SN08SN0100152000048500003035"}'
  eventually sent_bodies
  start_node c
  eventually shows cluster 'it["nodes"][2]["can_take_over"]'
  ends_with 0 settlectl server cluster handover --to c
  eventually owns c
  heal bank
  eventually paid_once_each 1 bank
  [[ $(sent_bodies | wc -l) == 2 && $(sent_bodies | sort -u | wc -l) == 1 ]]
}

test_a_connector_keeps_the_time_for_not_found_that_its_approver_was_shown() {
  run_bank dakar
  local bank=("url=$(url_of dakar)" key_id=settled secret=file:hmac banks=DAKRSNDA)
  PATH=$SETTLED_RELEASE_BIN:$PATH SETTLED_PREPARED='' start_development
  agreed add shown "${bank[@]}" sends_beneficiary=false
  eventually counts 1 "bank_connectors_registry where name = 'shown'"
  stop_settled
  start_development
  agreed add later "${bank[@]}"
  agreed set shown priority=5
  eventually counts 1 "bank_connectors_registry where name = 'shown' and priority = 5 and notfound_final_after = '30 s'"
  eventually counts 1 "bank_connectors_registry where name = 'later' and notfound_final_after is null"
}
