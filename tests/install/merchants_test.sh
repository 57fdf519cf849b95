# shellcheck shell=bash
# The guide for merchants, and the command that sets one up.

test_the_commands_of_the_guide_collect_tell_and_refund() {
  begin_in_a_clone
  blocks_of start/merchants.md '```sh' | sed "s#3000/#$(free_port)/#" >guide.sh
  ends_with 0 bash -e guide.sh
  said '"status":"CONFIRMED"' payment.succeeded '"balance":"20.00"' '"decline":"no_funds"'
}

test_a_mistyped_merchant_can_be_tried_again_but_a_name_in_use_gets_no_key() {
  start_development
  ends_with 65 settlectl participant merchant add shop --msisdn 123 --currency GHS
  ends_with 0 settlectl participant merchant add shop --msisdn +233551112223 --currency GHS
  ends_with 65 settlectl participant merchant add shop --msisdn +233551112224 --currency GHS
  said 'is or was in use'
  ends_with 65 settlectl participant merchant add other --msisdn +233551112223 --currency GHS
  counts 0 "records where name = 'other'"
  counts 1 "records where kind = 'key'"
}
