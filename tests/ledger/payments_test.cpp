// Payments from and to wallets at operators: the way that the ledger chooses, what it books, and what becomes
// of money that comes too late. Each commit passes the rules of the database (MemoryBooks::check).
#include "domain/settlements/kinds.hpp"
#include "domain/settlements/retries.hpp"
#include "domain/settlements/tries.hpp"
#include "security/digest.hpp"
#include "tests/ledger/payments_by_hand.hpp"

namespace settled {
BOOST_AUTO_TEST_SUITE(payments_test)
using tests::ama, tests::ghs, tests::kwame, tests::Payments;

BOOST_FIXTURE_TEST_SUITE(over_operators, Payments)

BOOST_AUTO_TEST_CASE(after_an_operators_cut_off_another_way_to_the_wallet_comes_first) {
  rails.push_back({.connector = "scheme", .operators = {"MOJA-GH"}});
  opened({.kind = AccountKind::nostro, .bank = "MOJA-GH", .currency = ghs}, 10'000);
  Micros time = 0;
  settings.clock = [&] { return time; };
  set("operator", "MTN-GH",
      R"({"title":"MTN","currency":"GHS","country":"233","prefixes":["24"],"cut_off":"23:30","opens":"00:30"})");
  for (const auto& [at, connector] : {std::pair("2026-12-17T23:29:59Z", "mtn"),
                                      {"2026-12-17T23:30:00Z", "scheme"},
                                      {"2026-12-18T00:29:59Z", "scheme"},
                                      {"2026-12-18T00:30:00Z", "mtn"}}) {
    time = time_from(at).value();
    BOOST_TEST(collect(500)->connector == connector, at);
  }
}

BOOST_AUTO_TEST_CASE(an_approved_change_of_an_operator_holds_for_the_next_payment) {
  BOOST_TEST(collect(500)->connector == "mtn");
  const std::string value = R"({"title":"MTN","currency":"GHS","country":"233","prefixes":["24"],"max":"1"})";
  const auto asked = book.rule_operations.change_record(
      {.caller = Caller::a_person("ada"), .kind = "operator", .name = "MTN-GH", .value = value}, batch);
  BOOST_REQUIRE(asked.refusals.empty());
  const auto digest =
      sha256(shown_text(*asked.records.proposed("operator", "MTN-GH"), book.records().records()));
  book.decide_record(
      {.caller = Caller::a_person("ben"), .kind = "operator", .name = "MTN-GH", .digest = digest}, batch);
  BOOST_TEST(collect(500)->connector == "telecel");
}

BOOST_AUTO_TEST_CASE(a_customer_who_was_blocked_after_the_payment_gets_no_refund) {
  const auto payment = collect(500);
  ends(payment, true);
  block(ama.text());
  BOOST_TEST((refund(payment, 500).refusal.code == Errc::blocked_party));
}

BOOST_AUTO_TEST_CASE(collections_under_way_count_for_the_largest_balance_of_a_tier) {
  const auto first = collect(600);
  set("wallet_limits", "GHS-0", R"({"transfer_max":"10","balance_max":"10"})");
  collect(400);
  const auto refused = send(
      {.payer = {.phone = ama}, .payee = {.account = shop}, .amount = {1, ghs}, .flow = Flow::collection});
  BOOST_TEST((refused.refusal.code == Errc::amount_above_max));
  ends(first, false);
  collect(600);
}

BOOST_AUTO_TEST_CASE(a_customer_pays_a_shop_over_the_operator_of_the_number) {
  const auto payment = collect(500);
  BOOST_TEST(payment->connector == "mtn");
  BOOST_TEST(payment->order.payer.bank == "MTN-GH");
  BOOST_TEST(state_of(payment) == "PROCESSING");
  BOOST_TEST(balance(shop) == 0);
  BOOST_TEST(!ends(payment, true)->id);
  BOOST_TEST(balance(shop) == 500);
  BOOST_TEST(balance(mtn) == 10'500);
  BOOST_TEST(state_of(payment) == "CONFIRMED");
}

BOOST_AUTO_TEST_CASE(the_shop_pays_the_fee_of_a_collection_and_gets_its_part_back_with_a_refund) {
  set("fee_schedule", "GHS-collect", R"({"paid_by":"receiver","bands":[{"percent":"3"}]})");
  const auto payment = collect(1'000);
  ends(payment, true);
  BOOST_TEST(balance(shop) == 970);
  const auto half = taken(refund(payment, 500));
  BOOST_TEST(half->order.payee.phone.digits() == ama.digits());
  BOOST_TEST(disk.accounts.at(shop).held == 485);
  ends(half, true);
  BOOST_TEST(balance(shop) == 485);
  BOOST_TEST(balance(mtn) == 10'500);
  BOOST_TEST(house_balance(AccountKind::fee) == 15);
  BOOST_TEST(recorded(payment).refunded == 500);
  BOOST_TEST(state_of(payment) == "CONFIRMED");
  ends(taken(refund(payment, 0)), true);  // all that is left
  BOOST_TEST(balance(shop) == 0);
  BOOST_TEST(house_balance(AccountKind::fee) == 0);
  BOOST_TEST(state_of(payment) == "REFUNDED");
  BOOST_CHECK(refund(payment, 1).refusal.code == Errc::already_resolved);
}

BOOST_AUTO_TEST_CASE(a_refund_that_the_operator_refuses_can_be_made_again) {
  const auto payment = collect(400);
  ends(payment, true);
  const auto first = taken(refund(payment, 400));
  BOOST_CHECK(refund(payment, 1).refusal.code == Errc::illegal_transition);  // one after the other
  ends(first, false);
  BOOST_TEST(balance(shop) == 400);
  BOOST_TEST(recorded(payment).refunded == 0);
  ends(taken(refund(payment, 400)), true);
  BOOST_TEST(recorded(payment).refunded == 400);
}

BOOST_AUTO_TEST_CASE(more_than_was_paid_is_not_refunded_and_neither_is_a_payment_that_failed) {
  const auto payment = collect(400), failed = collect(300);
  ends(payment, true);
  ends(failed, false);
  BOOST_CHECK(refund(payment, 401).refusal.code == Errc::amount_above_max);
  BOOST_CHECK(refund(failed, 1).refusal.code == Errc::illegal_transition);
}

BOOST_AUTO_TEST_CASE(a_shop_pays_a_customer_with_the_fee_on_top) {
  set("fee_schedule", "GHS-payout", R"({"bands":[{"flat":"0.10"}]})");
  ends(collect(1'000), true);
  const auto payout = taken(pay(500, kwame));
  BOOST_TEST(payout->connector == "telecel");
  BOOST_TEST(disk.accounts.at(shop).held == 510);
  ends(payout, true);
  BOOST_TEST(balance(shop) == 490);
  BOOST_TEST(balance(telecel) == 9'500);
  BOOST_TEST(house_balance(AccountKind::fee) == 10);
}

BOOST_AUTO_TEST_CASE(a_payout_that_fails_gives_the_hold_back_and_opens_nothing) {
  ends(collect(1'000), true);
  BOOST_TEST(!ends(taken(pay(500)), false)->id);
  BOOST_TEST(balance(shop) == 1'000);
  BOOST_TEST(disk.accounts.at(shop).held == 0);
  BOOST_TEST(disk.accounts.at(mtn).held == 0);
}

BOOST_AUTO_TEST_CASE(a_shop_without_money_pays_nobody) {
  BOOST_TEST(pay(1).settlement->failure_code == "insufficient_funds");
}

BOOST_AUTO_TEST_CASE(a_number_that_moved_to_another_operator_is_paid_there) {
  ends(collect(1'000), true);
  const auto first = taken(pay(500, ama));
  BOOST_TEST(first->connector == "mtn");
  const auto second = ends(first, false, true);
  BOOST_TEST(second->connector == "telecel");
  BOOST_TEST(second->order.payee.bank == "TELECEL-GH");
  BOOST_TEST(disk.accounts.at(shop).held == 500);
  BOOST_TEST(!ends(second, false, true)->id);  // no operator is left
  BOOST_TEST(balance(shop) == 1'000);
  BOOST_TEST(state_of(first) == "FAILED");
}

BOOST_AUTO_TEST_CASE(a_disbursement_that_the_next_operator_has_paid_cannot_be_ordered_again) {
  ends(collect(1'000), true);
  const auto first = taken(pay(500));
  const auto second = ends(first, false, true);
  BOOST_TEST(!is_retried_disbursement(second->order));
  BOOST_TEST((first_try_of(second) == first->id));
  ends(second, true);
  const Try refused{recorded(first)};
  const auto found = clearance_to_repeat(refused, rivals_of(refused, {refused, {recorded(second)}}));
  BOOST_TEST_REQUIRE(found.refusal.has_value());
  BOOST_TEST(to_string(found.refusal.value().code) == "already_resolved");
}

BOOST_AUTO_TEST_CASE(an_order_is_compared_with_a_retry_for_one_week) {
  ends(collect(1'000), true);
  const auto retry = taken(pay(500));
  const RecentRetries retries({retry});
  const auto after = [&](int days) { return retry->created_at + micros(std::chrono::days(days)); };
  BOOST_TEST(retries.equal_to(retry->order, shop, after(6)).size() == 1U);
  BOOST_TEST(retries.equal_to(retry->order, mtn, after(6)).empty());
  BOOST_TEST(retries.equal_to(retry->order, shop, after(7)).empty());
}

BOOST_AUTO_TEST_CASE(an_earlier_payment_may_pay_the_same_debt_only_by_its_reference_and_for_one_week) {
  ends(collect(1'000), true);
  Settlement earlier = taken(pay(500)), unpaid = taken(pay(500));
  unpaid.order.obligation_id = "order 8";
  BOOST_TEST(may_pay_debt_of(unpaid, earlier));
  BOOST_TEST(!may_pay_debt_of(earlier, unpaid));
  earlier.order.obligation_id = "order 8";
  earlier.created_at = time_of_id(unpaid.id.uuid) - micros(std::chrono::days(6));
  BOOST_TEST(may_pay_debt_of(earlier, unpaid));
  earlier.created_at -= micros(std::chrono::days(1));
  BOOST_TEST(!may_pay_debt_of(earlier, unpaid));
}

BOOST_AUTO_TEST_CASE(no_other_operator_is_tried_if_the_client_has_named_one) {
  ends(collect(1'000), true);
  const auto payout = taken(send({.payer = {.account = shop},
                                  .payee = {.bank = "MTN-GH", .phone = kwame},
                                  .amount = {500, ghs},
                                  .flow = Flow::disbursement}));
  BOOST_TEST(payout->connector == "mtn");
  BOOST_TEST(!ends(payout, false, true)->id);
}

BOOST_AUTO_TEST_CASE(money_goes_from_one_operator_to_the_other_through_the_transit_account) {
  const auto payment = transfer(400);
  const auto payout = ends(payment, true);
  BOOST_TEST(payout->connector == "telecel");
  BOOST_TEST(house_balance(AccountKind::transit) == 400);
  BOOST_TEST(state_of(payment) == "PROCESSING");
  BOOST_TEST(!ends(payout, true)->id);
  BOOST_TEST(balance(mtn) == 10'400);
  BOOST_TEST(balance(telecel) == 9'600);
  BOOST_TEST(house_balance(AccountKind::transit) == 0);
  BOOST_TEST(state_of(payment) == "CONFIRMED");
}

BOOST_AUTO_TEST_CASE(money_that_the_payee_cannot_get_goes_back_to_the_payer) {
  const auto payment = transfer(400);
  const auto reversal = ends(ends(payment, true), false);
  BOOST_TEST(to_string(reversal->order.kind()) == "reversal");
  BOOST_TEST(reversal->connector == "mtn");
  BOOST_TEST(reversal->order.payee.phone.digits() == ama.digits());
  BOOST_TEST(!ends(reversal, true)->id);
  BOOST_TEST(balance(mtn) == 10'000);
  BOOST_TEST(house_balance(AccountKind::transit) == 0);
  BOOST_TEST(state_of(payment) == "REFUNDED");
}

BOOST_AUTO_TEST_CASE(a_payment_that_is_approved_after_its_end_goes_back_by_itself) {
  const auto payment = collect(400);
  abandoned(payment);
  BOOST_TEST(state_of(payment) == "EXPIRED");
  const auto reversal = comes_late(payment);
  BOOST_TEST(balance(shop) == 0);
  BOOST_TEST(house_balance(AccountKind::transit) == 400);
  BOOST_TEST(to_string(reversal->order.kind()) == "reversal");
  ends(reversal, true);
  BOOST_TEST(balance(mtn) == 10'000);
  BOOST_TEST(state_of(payment) == "REFUNDED");
}

BOOST_AUTO_TEST_CASE(only_a_customers_payment_is_given_up_without_a_verdict) {
  const auto order = open("o", 100);
  BOOST_REQUIRE(book.steps.advance({.id = order->id, .path = {Event::accept}}, batch).value().advanced);
  commit();
  BOOST_CHECK_THROW(book.steps.advance({.id = order->id, .path = {Event::abandon}}, batch), std::logic_error);
}

BOOST_AUTO_TEST_CASE(a_payment_that_no_operator_can_take_is_refused_with_each_reason) {
  const auto refused = send({.payer = {.phone = PhoneNumber(221771234567)},
                             .payee = {.account = shop},
                             .amount = {500, ghs},
                             .flow = Flow::collection});
  BOOST_CHECK(refused.refusal.code == Errc::no_operator);
  BOOST_TEST(refused.refusal.detail.in(Lang::en).find("MTN-GH: country") != std::string::npos);
  rails.clear();
  BOOST_CHECK(pay(1).refusal.code == Errc::no_operator);
}

BOOST_AUTO_TEST_CASE(an_operator_that_does_not_answer_gets_no_new_payment_if_another_one_can_take_it) {
  rails.push_back({.connector = "mtn_2", .operators = {"MTN-GH"}});
  BOOST_TEST(collect(1)->connector == "mtn");
  rails[0].working = false;
  BOOST_TEST(collect(1)->connector == "mtn_2");
  rails[2].working = false;
  BOOST_TEST(collect(1)->connector == "mtn");  // it waits: Telecel does not have this wallet
}

BOOST_AUTO_TEST_CASE(an_account_of_another_kind_or_currency_takes_part_in_no_payment) {
  const auto to = [&](AccountId account) {
    return send({.payer = {.phone = ama},
                 .payee = {.account = account},
                 .amount = {5, ghs},
                 .flow = Flow::collection})
        .refusal.code;
  };
  BOOST_CHECK(to(mtn) == Errc::invalid_value);
  BOOST_CHECK(to(vostro) == Errc::currency_mismatch);
  BOOST_CHECK(to({id()}) == Errc::unknown_account);
}

BOOST_AUTO_TEST_CASE(the_choice_is_an_event_that_gives_the_same_choice_again) {
  const auto payment = collect(500);
  const auto routed = std::find_if(disk.events.begin(), disk.events.end(), [](const auto& one) {
    return one.second.row.kind == "settlement.routed";
  });
  BOOST_REQUIRE((routed != disk.events.end()));
  auto choice = route_choice_from(routed->second.row.payload).value();
  choice.choose();
  BOOST_TEST(choice.ways.at(choice.chosen.value()).connector == payment->connector);
  auto again = explained(choice);
  again.insert(again.size() - 1, R"(,"client":"settled")");
  BOOST_TEST(again == routed->second.row.payload);
}

BOOST_AUTO_TEST_CASE(a_refund_that_one_connector_refuses_ends_and_is_not_passed_to_the_next) {
  rails.push_back({.connector = "mtn_2", .operators = {"MTN-GH"}});
  const auto payment = collect(400);
  ends(payment, true);
  BOOST_TEST(!ends(taken(refund(payment, 400)), false, true)->id);
  BOOST_TEST(disk.accounts.at(shop).held == 0);
}

BOOST_AUTO_TEST_CASE(a_failed_refund_is_not_booked_late_when_another_one_has_taken_its_place) {
  const auto payment = collect(400);
  ends(payment, true);
  const auto first = taken(refund(payment, 400));
  ends(first, false);
  BOOST_CHECK(!cannot_repay_late(book.facts, first, recorded(payment)));
  const auto second = taken(refund(payment, 400));
  BOOST_CHECK(cannot_repay_late(book.facts, first, recorded(payment)));
  ends(second, true);
  BOOST_CHECK(cannot_repay_late(book.facts, first, recorded(payment)));
}

BOOST_AUTO_TEST_CASE(a_recalled_refund_that_its_customer_still_pays_goes_back) {
  const auto paid = ends(transfer(400), true);
  ends(paid, true);
  const auto asked = taken(
      send({.amount = {400, ghs}, .flow = Flow::refund_collection, .parent = paid->id}, recorded(paid)));
  book.steps.stop(asked, Stop::recalled, batch);
  commit();
  BOOST_TEST(to_string(ends(asked, true)->order.flow) == "refund_reversal");
  BOOST_TEST(recorded(paid).refunded == 0);
}

BOOST_AUTO_TEST_CASE(the_receiver_cannot_pay_the_fee_of_a_payout) {
  const auto answer =
      book.rule_operations.change_record({.caller = Caller::a_person("ada"),
                                          .kind = "fee_schedule",
                                          .name = "GHS-payout",
                                          .value = R"({"paid_by":"receiver","bands":[{"percent":"2"}]})"},
                                         batch);
  BOOST_TEST(answer.refusals.at(0).field == "/value/paid_by");
}

BOOST_AUTO_TEST_CASE(a_fee_that_begins_between_two_tries_has_its_account) {
  ends(collect(1'000), true);
  const auto first = taken(pay(500));
  set("fee_schedule", "GHS-payout", R"({"bands":[{"flat":"0.10"}]})");
  ends(ends(first, false, true), true);
  BOOST_TEST(house_balance(AccountKind::fee) == 10);
}

BOOST_AUTO_TEST_CASE(the_limits_of_a_tier_also_hold_towards_operators) {
  set("wallet_limits", "GHS-0", R"({"transfer_max":"5","balance_max":"10"})");
  ends(collect(1'000), true);
  BOOST_CHECK(pay(501).refusal.code == Errc::amount_above_max);
  BOOST_TEST(
      send(
          {.payer = {.phone = ama}, .payee = {.account = shop}, .amount = {1, ghs}, .flow = Flow::collection})
          .refusal.field == "/account");
}

BOOST_AUTO_TEST_CASE(a_full_connector_gets_no_new_payment) {
  full_rails = {"mtn"};
  BOOST_CHECK(pay(1).refusal.code == Errc::overloaded);
  rails.push_back({.connector = "mtn_2", .operators = {"MTN-GH"}});
  BOOST_TEST(collect(1)->connector == "mtn_2");
}

BOOST_AUTO_TEST_CASE(a_transfer_to_a_number_without_a_wallet_here_goes_over_the_scheme) {
  ends(collect(1'000), true);
  const SettlementOrder order{.payer = {.phone = recorded_phone("+233551112223")},
                              .payee = {.phone = ama},
                              .amount = {300, ghs},
                              .flow = Flow::transfer};
  BOOST_CHECK(send(order).refusal.code == Errc::unknown_account);
  rails.push_back({.connector = "scheme", .operators = {"MOJA-GH"}, .collects = false});
  const auto position = opened({.kind = AccountKind::nostro, .bank = "MOJA-GH", .currency = ghs}, 500);
  const auto sent = taken(send(order));
  BOOST_TEST(sent->connector == "scheme");
  BOOST_TEST(!ends(sent, true)->id);
  BOOST_TEST(balance(shop) == 700);
  BOOST_TEST(balance(position) == 200);
}

BOOST_AUTO_TEST_CASE(ways_are_planned_for_payments_that_nobody_has_sent) {
  const auto found =
      book.ways.plan_routes({{{.payee = {.phone = kwame}, .amount = {5, ghs}, .flow = Flow::disbursement}}});
  auto choice = route_choice_from(found.choices.at(0).choice).value();
  choice.choose();
  BOOST_TEST(choice.ways.at(choice.chosen.value()).connector == "telecel");
}

BOOST_AUTO_TEST_CASE(a_draining_connector_gives_back_what_it_has_collected) {
  const auto collection = transfer(100);
  rails.front().drains = true;
  const auto reversal = ends(ends(collection, true), false);
  BOOST_TEST(reversal->connector == "mtn");
  BOOST_CHECK(reversal->status == Status::EXECUTING);
  BOOST_TEST(collect(100)->connector == "telecel");
}

BOOST_AUTO_TEST_CASE(a_second_connector_to_an_operator_stands_by_while_the_first_works) {
  rails = {{.connector = "second", .operators = {"MTN-GH"}, .priority = 2},
           {.connector = "first", .operators = {"MTN-GH"}, .success = 900, .priority = 1}};
  BOOST_TEST(collect(100)->connector == "first");
  rails.back().working = false;
  BOOST_TEST(collect(100)->connector == "second");
}

BOOST_AUTO_TEST_SUITE_END()
BOOST_AUTO_TEST_SUITE_END()
}  // namespace settled
