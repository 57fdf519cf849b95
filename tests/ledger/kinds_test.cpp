// Wallets, refunds, and money that is collected at one bank and paid on at another. Each commit passes the
// rules of the database (MemoryBooks::check).
#include "domain/settlements/kinds.hpp"

#include "ledger/bank_reference.hpp"
#include "tests/ledger/ledger_by_hand.hpp"

namespace settled {
BOOST_AUTO_TEST_SUITE(kinds_test)
namespace {
using tests::payee, tests::xof;

struct Kinds : tests::LedgerByHand {
  Kinds() {
    settings.connector_for = [](const SettlementOrder& order) { return "to " + order.payee.bank; };
    restart();
  }
  void set(const std::string& kind, const std::string& name, const std::string& value) {
    disk.records.push_back({.kind = kind, .name = name, .version = 1, .value = value, .valid_from = 1});
    restart();
  }
  void set_fees(const std::string& value) { set("fee_schedule", "XOF", value); }

  AccountId wallet(std::uint64_t phone, std::int64_t minor) {
    const auto opened = book.accounts.open_account(
        {id()},
        {.caller = "ops",
         .account = {.kind = AccountKind::wallet, .phone = PhoneNumber(phone), .currency = xof}},
        batch);
    BOOST_REQUIRE_MESSAGE(opened.refusal.code == Errc::ok, opened.refusal.detail.in(Lang::en));
    commit();
    if (minor > 0) fund(opened.account.id, minor);
    return opened.account.id;
  }
  Submission send(SettlementOrder order, const SettlementPtr& original = {}) {
    OpenSettlements::Item item{.id = {id()}, .order = {}, .connector = "bank"};
    item.order.order = std::move(order);
    item.order.idempotency_key = to_string(item.id.uuid);
    item.on_us = stays_inside(item.order.order);
    auto answer = book.orders.open("test", item, batch, original);
    commit();
    return answer;
  }
  Submission transfer(std::int64_t minor, const std::string& from = "+221771234567",
                      const std::string& to = "+2250701020304") {
    return send({.obligation_id = "t",
                 .payer = {.phone = recorded_phone(from)},
                 .payee = {.phone = recorded_phone(to)},
                 .amount = {minor, xof},
                 .flow = Flow::transfer});
  }
  Submission refund(const SettlementPtr& transfer, std::int64_t minor) {
    return send({.amount = {minor, xof}, .flow = Flow::refund, .parent = transfer->id},
                disk.settlements.at(transfer->id).settlement);
  }
  std::int64_t balance(AccountId account) const { return disk.accounts.at(account).balance; }
  std::int64_t house_balance(AccountKind kind) const {
    for (const auto& [id, account] : disk.accounts)
      if (account.kind == kind) return account.balance;
    return 0;
  }

  /// Collects at `payee` and pays on to LOMETGLO.
  SettlementPtr collect(std::int64_t minor) {
    const auto answer = send({.obligation_id = "c",
                              .payer = {.bank = payee},
                              .payee = {.bank = "LOMETGLO"},
                              .amount = {minor, xof},
                              .flow = Flow::bank_collection});
    BOOST_REQUIRE_MESSAGE(answer.kind == Submission::Kind::accepted, answer.refusal.detail.in(Lang::en));
    return answer.settlement;
  }
  /// Its bank has paid although the settlement has ended without.
  ActionAnswered booked_late(const SettlementPtr& s) {
    hears_late(s, Outcome::completed);
    return decided(ActionKind::resolve, s, "executed");
  }
  /// The bank has answered the first send. Returns what the same commit has opened.
  SettlementPtr ends(const SettlementPtr& s, bool paid) {
    AdvanceSettlement step{.id = s->id, .path = {Event::reject}, .failure_code = "bank_refused"};
    if (paid) step.path = {Event::confirm, Event::confirm};
    const auto found = book.steps.advance(step, batch);
    BOOST_REQUIRE(found && found->advanced);
    commit();
    return found->next;
  }
};
}  // namespace

BOOST_AUTO_TEST_CASE(a_key_keeps_its_reference_in_every_version) {
  BOOST_TEST(bank_reference_of("test", "k1") == "ST51DZ398DYCV435B1J5TE4JKZ1J");
}

BOOST_FIXTURE_TEST_SUITE(wallets, Kinds)

BOOST_AUTO_TEST_CASE(a_transfer_between_wallets_is_one_commit_with_its_fee) {
  const auto sender = wallet(221771234567, 1'000), receiver = wallet(2250701020304, 0);
  set_fees(R"({"bands":[{"flat":"5","percent":"1"}]})");
  const auto sent = transfer(500);
  BOOST_TEST(to_string(sent.settlement->status) == "COMPLETED");
  BOOST_TEST(sent.settlement->fee == 10);
  BOOST_TEST(balance(sender) == 490);
  BOOST_TEST(balance(receiver) == 500);
  BOOST_TEST(house_balance(AccountKind::fee) == 10);
}

BOOST_AUTO_TEST_CASE(a_receiver_who_pays_the_fee_gets_less) {
  const auto sender = wallet(221771234567, 1'000), receiver = wallet(2250701020304, 0);
  set_fees(R"({"paid_by":"receiver","bands":[{"flat":"10"}]})");
  transfer(500);
  BOOST_TEST(balance(sender) == 500);
  BOOST_TEST(balance(receiver) == 490);
  BOOST_CHECK(transfer(10).refusal.code == Errc::amount_below_min);  // nothing would be left
}

BOOST_AUTO_TEST_CASE(the_amount_is_there_and_the_fee_is_not_so_the_transfer_fails) {
  const auto sender = wallet(221771234567, 500);
  wallet(2250701020304, 0);
  set_fees(R"({"bands":[{"flat":"1"}]})");
  const auto sent = transfer(500);
  BOOST_TEST(sent.settlement->failure_code == "insufficient_funds");
  BOOST_TEST(balance(sender) == 500);
}

BOOST_AUTO_TEST_CASE(wallets_that_are_not_there_closed_or_of_another_currency_are_refused_by_name) {
  wallet(221771234567, 500);
  BOOST_TEST(transfer(1).refusal.field == "/receiver_msisdn");
  close(wallet(2250701020304, 0));
  BOOST_CHECK(transfer(1).refusal.code == Errc::account_closed);
  BOOST_TEST(transfer(1, "+233241234567").refusal.field == "/sender_msisdn");
}

BOOST_AUTO_TEST_CASE(a_tier_limits_what_a_wallet_sends_and_what_it_holds) {
  const auto sender = wallet(221771234567, 1'000);
  wallet(2250701020304, 0);
  set("wallet_limits", "XOF-0", R"({"transfer_max":"300","balance_max":"500"})");
  BOOST_TEST(transfer(301).refusal.field == "/amount");
  BOOST_TEST(to_string(transfer(300).settlement->status) == "COMPLETED");
  BOOST_TEST(transfer(201).refusal.field == "/receiver_msisdn");
  book.accounts.change_account({.caller = "ops", .id = sender, .tier = 1}, batch);
  commit();
  restart();
  BOOST_TEST(to_string(transfer(200).settlement->status) == "COMPLETED");
  BOOST_CHECK(transfer(400).refusal.code == Errc::amount_above_max);  // by the receiver's tier
}

BOOST_AUTO_TEST_CASE(refunds_in_parts_give_back_the_amount_and_the_whole_fee) {
  const auto sender = wallet(221771234567, 1'000), receiver = wallet(2250701020304, 0);
  set_fees(R"({"bands":[{"flat":"10"}]})");
  const auto paid = transfer(300).settlement;
  for (const std::int64_t part : {100, 99})
    BOOST_TEST(to_string(refund(paid, part).settlement->status) == "COMPLETED");
  BOOST_CHECK(refund(paid, 102).refusal.code == Errc::amount_above_max);
  refund(paid, 0);  // the rest
  BOOST_TEST(balance(sender) == 1'000);
  BOOST_TEST(balance(receiver) == 0);
  BOOST_TEST(house_balance(AccountKind::fee) == 0);
  BOOST_CHECK(refund(paid, 0).refusal.code == Errc::already_resolved);
}

BOOST_AUTO_TEST_CASE(a_refund_that_the_receiver_cannot_pay_can_be_tried_again) {
  wallet(221771234567, 500);
  const auto receiver = wallet(2250701020304, 0);
  const auto paid = transfer(500).settlement;
  transfer(400, "+2250701020304", "+221771234567");
  BOOST_TEST(refund(paid, 0).settlement->failure_code == "insufficient_funds");
  fund(receiver, 400);
  BOOST_TEST(to_string(refund(paid, 0).settlement->status) == "COMPLETED");
}

BOOST_AUTO_TEST_CASE(only_a_refund_gives_a_transfer_back_and_a_compensation_does_not) {
  wallet(221771234567, 500);
  wallet(2250701020304, 0);
  const auto paid = transfer(500).settlement;
  refund(paid, 0);
  const auto asked = book.people.propose(
      {id()},
      {.caller = "ada", .kind = ActionKind::compensate, .settlement = paid->id, .reason = "a second time"},
      past(paid->id), batch);
  BOOST_CHECK(asked.refusal.code == Errc::illegal_transition);
}

BOOST_AUTO_TEST_CASE(a_refund_does_not_wait_because_nothing_would_count_it_later) {
  wallet(221771234567, 500);
  const auto receiver = wallet(2250701020304, 0);
  const auto paid = transfer(500).settlement;
  transfer(500, "+2250701020304", "+221771234567");
  quarantine = true;
  BOOST_CHECK(refund(paid, 0).refusal.code == Errc::illegal_transition);
  fund(receiver, 500);
  quarantine = false;
  BOOST_TEST(to_string(refund(paid, 0).settlement->status) == "COMPLETED");
  BOOST_TEST(recorded(paid).refunded == 500);
}

BOOST_AUTO_TEST_CASE(a_refund_may_be_as_small_as_the_fee_that_goes_back_with_it) {
  wallet(221771234567, 500);
  wallet(2250701020304, 0);
  set_fees(R"({"paid_by":"receiver","bands":[{"percent":"1"}]})");
  const auto paid = transfer(500).settlement;
  for (const std::int64_t part : {49, 1})
    BOOST_TEST(to_string(refund(paid, part).settlement->status) == "COMPLETED");
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_FIXTURE_TEST_SUITE(chains, Kinds)

BOOST_AUTO_TEST_CASE(what_was_collected_is_paid_on_in_the_same_commit) {
  const auto there = account(AccountKind::nostro, "LOMETGLO", 1'000);
  const auto collection = collect(400);
  BOOST_TEST(disk.accounts.at(nostro).held == 0);
  const auto payout = ends(collection, true);
  BOOST_TEST(to_string(payout->order.kind()) == "payout");
  BOOST_TEST(to_string(payout->status) == "EXECUTING");
  BOOST_TEST(payout->connector == "to LOMETGLO");
  BOOST_TEST(payout->reference == bank_reference_of("test", "after " + collection->reference));
  BOOST_TEST(balance(nostro) == 1'400);
  BOOST_TEST(disk.accounts.at(there).held == 400);
  BOOST_TEST(disk.accounts.at(payout->debit_account).held == 400);
  BOOST_TEST(!ends(payout, true)->id);
  BOOST_TEST(balance(there) == 600);
  BOOST_TEST(house_balance(AccountKind::transit) == 0);
}

BOOST_AUTO_TEST_CASE(what_cannot_be_paid_on_goes_back) {
  const auto there = account(AccountKind::nostro, "LOMETGLO", 1'000);
  const auto reversal = ends(ends(collect(400), true), false);
  BOOST_TEST(to_string(reversal->order.kind()) == "reversal");
  BOOST_TEST(reversal->order.payee.bank == payee);
  BOOST_TEST(to_string(reversal->status) == "EXECUTING");
  BOOST_TEST(!ends(reversal, true)->id);
  BOOST_TEST(balance(nostro) == 1'000);
  BOOST_TEST(balance(there) == 1'000);
  BOOST_TEST(house_balance(AccountKind::transit) == 0);
}

BOOST_AUTO_TEST_CASE(what_is_collected_after_its_recall_goes_back_and_not_on) {
  account(AccountKind::nostro, "LOMETGLO", 1'000);
  const auto collection = collect(400);
  book.steps.stop(collection, Stop::recalled, batch);
  commit();
  const auto reversal = ends(collection, true);
  BOOST_TEST(to_string(reversal->order.kind()) == "reversal");
  ends(reversal, true);
  BOOST_TEST(house_balance(AccountKind::transit) == 0);
}

BOOST_AUTO_TEST_CASE(a_recalled_second_leg_leaves_no_money_in_transit) {
  account(AccountKind::nostro, "LOMETGLO", 1'000);
  const auto payout = ends(collect(400), true);
  book.steps.stop(payout, Stop::recalled, batch);
  commit();
  ends(ends(payout, false), true);
  BOOST_TEST(house_balance(AccountKind::transit) == 0);
}

BOOST_AUTO_TEST_CASE(without_money_at_the_second_bank_it_goes_back_at_once) {
  account(AccountKind::nostro, "LOMETGLO", 399);
  const auto reversal = ends(collect(400), true);
  BOOST_TEST(to_string(reversal->order.kind()) == "reversal");
  BOOST_TEST(to_string(reversal->status) == "EXECUTING");
}

BOOST_AUTO_TEST_CASE(money_that_the_first_bank_does_not_take_back_is_sent_again_later) {
  account(AccountKind::nostro, "LOMETGLO", 0);
  const auto again = ends(ends(collect(400), true), false);
  BOOST_TEST(to_string(again->status) == "PENDING");
  BOOST_TEST(house_balance(AccountKind::transit) == 400);
  BOOST_TEST(release().started.empty());
  BOOST_CHECK(book.queue.cancel({.caller = "ops", .id = again->id, .reason = "no"}, batch).refusal.code ==
              Errc::illegal_transition);
  now = again->release_at;
  const auto refused_again = ends(release().started.at(0), false);
  BOOST_TEST(refused_again->release_at - now == 600'000'000);  // it does not hurry any more
  now = refused_again->release_at;
  BOOST_TEST(!ends(release().started.at(0), true)->id);
  BOOST_TEST(house_balance(AccountKind::transit) == 0);
}

BOOST_AUTO_TEST_CASE(the_settings_say_how_often_a_refused_reversal_is_sent_again) {
  settings.reversal_pause = 30'000'000;
  restart();
  account(AccountKind::nostro, "LOMETGLO", 0);
  now = ends(ends(collect(400), true), false)->release_at;
  BOOST_TEST(ends(release().started.at(0), false)->release_at - now == 30'000'000);
}

BOOST_AUTO_TEST_CASE(a_collection_that_is_refused_moves_nothing) {
  account(AccountKind::nostro, "LOMETGLO", 1'000);
  BOOST_TEST(!ends(collect(400), false)->id);
  BOOST_TEST(balance(nostro) == 1'000);
}

BOOST_AUTO_TEST_CASE(a_collection_that_comes_after_its_end_goes_back_and_not_on) {
  account(AccountKind::nostro, "LOMETGLO", 1'000);
  const auto collection = collect(400);
  ends(collection, false);
  booked_late(collection);
  const auto open = book.open_orders().oldest_first();
  BOOST_REQUIRE(open.size() == 1U);
  BOOST_TEST(to_string(open.front()->order.kind()) == "reversal");
}

BOOST_AUTO_TEST_CASE(what_went_back_after_all_ends_the_next_try_and_is_not_paid_twice) {
  account(AccountKind::nostro, "LOMETGLO", 0);
  const auto reversal = ends(collect(400), true);
  const auto again = ends(reversal, false);
  BOOST_CHECK(booked_late(reversal).refusal.code == Errc::ok);
  BOOST_TEST(recorded(again).failure_code == "cancelled");
  BOOST_TEST(book.open_orders().oldest_first().empty());
  BOOST_TEST(house_balance(AccountKind::transit) == 0);
  BOOST_TEST(balance(nostro) == 1'000);
}

BOOST_AUTO_TEST_CASE(a_late_payout_is_not_booked_while_its_money_goes_back) {
  account(AccountKind::nostro, "LOMETGLO", 1'000);
  const auto payout = ends(collect(400), true);
  const auto reversal = ends(payout, false);
  BOOST_CHECK(booked_late(payout).refusal.code == Errc::illegal_transition);
  ends(reversal, true);
  ends(collect(500), true);  // other money is in transit, and is not taken for it
  BOOST_CHECK(decided(ActionKind::resolve, payout, "executed").refusal.code == Errc::illegal_transition);
}

BOOST_AUTO_TEST_CASE(a_payout_that_its_bank_denies_afterwards_is_compensated_and_goes_back) {
  const auto there = account(AccountKind::nostro, "LOMETGLO", 1'000);
  const auto payout = ends(collect(400), true);
  ends(payout, true);
  BOOST_CHECK(decided(ActionKind::compensate, payout, "").refusal.code == Errc::ok);
  BOOST_TEST(balance(there) == 1'000);
  const auto open = book.open_orders().oldest_first();
  BOOST_REQUIRE(open.size() == 1U);
  BOOST_TEST(to_string(open.front()->order.kind()) == "reversal");
  ends(open.front(), true);
  BOOST_TEST(house_balance(AccountKind::transit) == 0);
}

BOOST_AUTO_TEST_CASE(in_quarantine_a_payout_without_money_waits_because_its_bank_may_have_paid_it) {
  account(AccountKind::nostro, "LOMETGLO", 0);
  quarantine = true;
  const auto payout = ends(collect(400), true);
  BOOST_TEST(to_string(payout->order.kind()) == "payout");
  BOOST_TEST(to_string(payout->status) == "PENDING");
  quarantine = false;
  now = payout->release_at;
  release();
  BOOST_TEST(to_string(recorded(payout).waiting) == "compliance");
}

BOOST_AUTO_TEST_CASE(
    a_second_leg_that_a_restore_finds_unpaid_goes_back_because_it_may_have_gone_back_before) {
  account(AccountKind::nostro, "LOMETGLO", 1'000);
  const auto in_the_backup = ends(collect(400), true);
  quarantine = true;
  book.compliance.screen_again({}, batch);
  const auto opened_since = ends(collect(300), true);
  quarantine = false;
  restart();
  for (const auto& leg : {in_the_backup, opened_since}) {
    const auto ended = book.steps.advance({.id = leg->id, .path = {Event::not_sent, Event::send}}, batch);
    BOOST_TEST(to_string(ended.value().next->order.kind()) == "reversal");
  }
}

BOOST_AUTO_TEST_CASE(money_goes_back_if_no_connector_is_left_to_pay_it_on) {
  account(AccountKind::nostro, "LOMETGLO", 1'000);
  const auto collection = collect(400);
  settings.connector_for = [](const SettlementOrder& order) {
    return order.payee.bank == payee ? "to " + payee : std::string();
  };
  restart();
  const auto reversal = ends(collection, true);
  BOOST_TEST(to_string(reversal->order.kind()) == "reversal");
  BOOST_TEST(reversal->connector == "to " + payee);
}

BOOST_AUTO_TEST_CASE(an_account_that_money_is_on_its_way_to_cannot_be_closed) {
  account(AccountKind::nostro, "LOMETGLO", 0);
  const auto empty = account(AccountKind::nostro, "OUAGBFBF", 0);
  const auto answer = send({.obligation_id = "c",
                            .payer = {.bank = "OUAGBFBF"},
                            .payee = {.bank = "LOMETGLO"},
                            .amount = {1, xof},
                            .flow = Flow::bank_collection});
  const auto refused =
      book.accounts.change_account({.caller = "ops", .id = empty, .status = "closed"}, batch);
  BOOST_TEST(refused.refusal.detail.in(Lang::en).find(answer.settlement->id.text()) != std::string::npos);
}

BOOST_AUTO_TEST_SUITE_END()
BOOST_AUTO_TEST_SUITE_END()
}  // namespace settled
