// An obligation is paid once, whoever orders it and under whatever key.
#include "domain/settlements/payer_charge.hpp"
#include "storage/write/pg_known_orders.hpp"
#include "tests/storage/two_banks.hpp"

#include <boost/test/unit_test.hpp>

namespace settled {
BOOST_AUTO_TEST_SUITE(obligations_test)
namespace {
struct Owing : tests::TwoBanks {
  /// An order for the obligation "rent".
  NewSettlement rent(const std::string& key, std::int64_t minor = 100, bool repeat = false) {
    auto one = order(key, minor);
    one.order.obligation_id = "rent";
    one.order.allow_repeat = repeat;
    return one;
  }
  /// Its bank refuses it, and a netting settles the obligation.
  SettlementId netted_after_refusal(bool repeat, std::int64_t netted = 100) {
    open_account(AccountKind::vostro, "DAKRSNDA");
    const auto first = submit(rent("k1", 100, repeat)).settlement->id;
    advance(first, {Event::reject}, Outcome::rejected);
    const BookNetting netting{.caller = "test",
                              .idempotency_key = "n",
                              .obligations = {{"rent", "ABIDCIAB", "DAKRSNDA", {netted, vostro.currency}}}};
    BOOST_REQUIRE_EQUAL(to_string(ask<NettingBooked>(netting).refusal.code), "ok");
    return first;
  }
  /// Collects the rent. Returns its second leg, which the payee's bank refuses, so that the money goes back.
  SettlementId collected_and_given_back() {
    open_account(AccountKind::nostro, "ABIDCIAB");
    auto collection = rent("k1");
    collection.order.flow = Flow::bank_collection;
    const auto next = [&](SettlementId id, std::vector<Event> path) {
      return ask<SettlementFound>(AdvanceSettlement{.id = id, .path = std::move(path)}).next->id;
    };
    const auto leg = next(submit(collection).settlement->id, {Event::confirm, Event::confirm});
    next(next(leg, {Event::reject}), {Event::confirm, Event::confirm});
    return leg;
  }
  void check_refused(const Submission& answer, SettlementId first) {
    BOOST_TEST((answer.kind == Submission::Kind::refused));
    BOOST_TEST(to_string(answer.refusal.code) == "obligation_exists");
    BOOST_TEST(answer.settlement->id.text() == first.text());
  }
};
}  // namespace

BOOST_FIXTURE_TEST_SUITE(of_one_payer, Owing)

BOOST_AUTO_TEST_CASE(a_second_order_is_refused_while_the_first_is_open_and_when_it_is_paid) {
  const auto first = submit(rent("k1")).settlement->id;
  check_refused(submit(rent("k2")), first);
  auto of_another_client = call({rent("k1")});
  of_another_client.caller = "other";
  check_refused(ask<Submissions>(of_another_client).results.at(0), first);
  advance(first, {Event::confirm, Event::confirm});
  check_refused(submit(rent("k2", 200)), first);
  BOOST_TEST((submit(rent("k1")).kind == Submission::Kind::replayed));
  BOOST_TEST(query("select count(*) from settlement_transactions") == 1);
}

BOOST_AUTO_TEST_CASE(what_ended_unpaid_can_be_ordered_again) {
  advance(submit(rent("k1")).settlement->id, {Event::reject}, Outcome::rejected);
  BOOST_TEST(to_string(submit(rent("too much", 100'000)).settlement->status) == "FAILED");
  BOOST_TEST((submit(rent("k2")).kind == Submission::Kind::accepted));
}

BOOST_AUTO_TEST_CASE(a_request_that_has_an_obligation_twice_pays_it_once) {
  const auto answer = ask<Submissions>(call({rent("k1"), order("k2", 1), rent("k3")})).results;
  BOOST_TEST((answer.at(0).kind == Submission::Kind::accepted));
  BOOST_TEST((answer.at(1).kind == Submission::Kind::accepted));
  check_refused(answer.at(2), answer.at(0).settlement->id);
}

BOOST_AUTO_TEST_CASE(instalments_say_that_they_are_some_of_several) {
  BOOST_TEST((submit(rent("k1", 10, true)).kind == Submission::Kind::accepted));
  BOOST_TEST((submit(rent("k2", 10, true)).kind == Submission::Kind::accepted));
  BOOST_TEST(to_string(submit(rent("k3", 10)).refusal.code) == "obligation_exists");
}

BOOST_AUTO_TEST_CASE(another_payer_may_owe_the_same) {
  open_account(AccountKind::vostro, "NIAMNENE");
  submit(rent("k1"));
  auto theirs = rent("k2");
  theirs.order.payer.bank = "NIAMNENE";
  BOOST_TEST((submit(theirs).kind == Submission::Kind::accepted));
}

BOOST_AUTO_TEST_CASE(a_payment_that_its_bank_made_after_all_counts) {
  const auto first = submit(rent("k1")).settlement->id;
  advance(first, {Event::reject}, Outcome::rejected);
  advance(first, {Event::confirm}, Outcome::completed);  // late: opens a break
  BOOST_TEST(query("select count(*) from breaks where kind = 'late_success' and state = 'open'") == 1);
  check_refused(submit(rent("k2")), first);
}

BOOST_AUTO_TEST_CASE(an_instalment_that_was_netted_is_not_retried_and_a_later_one_is) {
  auto retry = rent("k2", 100, true);
  retry.earlier_try = netted_after_refusal(true);
  BOOST_TEST(to_string(submit(retry).refusal.code) == "already_resolved");
  retry.earlier_try = submit(rent("k3", 100, true)).settlement->id;
  advance(retry.earlier_try, {Event::reject}, Outcome::rejected);
  BOOST_TEST((submit(retry).kind == Submission::Kind::accepted));
}

BOOST_AUTO_TEST_CASE(a_late_payment_is_not_charged_to_a_payer_who_has_paid_by_a_netting) {
  const auto first = netted_after_refusal(false);
  advance(first, {Event::confirm}, Outcome::completed);
  const ProposeAction charge{.caller = "ada", .settlement = first, .verdict = "executed", .reason = "paid"};
  BOOST_TEST(
      ask<ActionAnswered>(charge).refusal.detail.in(Lang::en).starts_with("the payer is charged for jrn_"));
  expect_account(vostro, 900, 0);
}

BOOST_AUTO_TEST_CASE(a_netting_of_one_franc_leaves_the_rest_of_a_late_payment_to_its_payer) {
  const auto first = advance(netted_after_refusal(false, 1), {Event::confirm}, Outcome::completed);
  const auto db = pg_connect(url);
  pqxx::work tx(*db);
  BOOST_TEST(uncharged({first}, read_rivals(tx, first)) == 99);
}

BOOST_AUTO_TEST_CASE(a_collection_whose_second_leg_is_paid_late_counts) {
  advance(collected_and_given_back(), {Event::confirm}, Outcome::completed);
  BOOST_TEST(to_string(submit(rent("k2")).refusal.code) == "obligation_exists");
}

BOOST_AUTO_TEST_CASE(a_late_second_leg_stops_the_new_order_of_its_obligation) {
  const auto leg = collected_and_given_back();
  submit(rent("k2"));
  advance(leg, {Event::confirm}, Outcome::completed);
  BOOST_TEST(
      query(
          "select count(*) from settlement_transactions where idem_key = 'k2' and stopped = 'superfluous'") ==
      1);
}

BOOST_AUTO_TEST_CASE(a_late_second_leg_is_not_charged_to_a_payer_who_has_paid_again) {
  const auto leg = collected_and_given_back();
  advance(submit(rent("k2")).settlement->id, {Event::confirm, Event::confirm});
  advance(leg, {Event::confirm}, Outcome::completed);
  const auto late =
      pqxx::nontransaction(*pg_connect(url)).exec1("select id from breaks")[0].as<std::string>();
  CloseBreak closing{.caller = "ada", .id = {uuid_from(late).value()}, .reason = "paid late"};
  BOOST_TEST(to_string(ask<ActionAnswered>(closing).refusal.code) == "ok");
  closing.book_to = vostro.id.text();
  BOOST_TEST(
      ask<ActionAnswered>(closing).refusal.detail.in(Lang::en).starts_with("the payer is charged for"));
}

BOOST_AUTO_TEST_CASE(a_late_second_leg_is_not_charged_as_far_as_a_line_has_returned_it) {
  advance(collected_and_given_back(), {Event::confirm}, Outcome::completed);
  const auto db = pg_connect(url);
  const auto late = pqxx::nontransaction(*db).exec1("select id from breaks")[0].as<std::string>();
  CloseBreak closing{.caller = "ada", .id = {uuid_from(late).value()}, .reason = "paid late"};
  BOOST_TEST(to_string(ask<ActionAnswered>(closing).refusal.code) == "ok");
  pqxx::nontransaction(*db).exec0(R"(
      insert into breaks select credit.* from breaks b, jsonb_populate_record(b, jsonb_build_object(
        'id', gen_random_uuid(), 'kind', 'unknown_to_us', 'item', 'line 1', 'item_kind', 'line', 'item_id', 1,
        'posting', 60, 'in_suspense', 0)) credit)");
  closing.book_to = vostro.id.text();
  closing.caller = Caller::a_person("ada");
  BOOST_TEST(to_string(ask<ActionAnswered>(closing).refusal.code) == "ok");
  BOOST_TEST(query("select value::json ->> 'amount' from records where kind = 'break_closing'") == 40);
}

BOOST_AUTO_TEST_CASE(a_new_ledger_writer_knows_what_was_paid) {
  const auto first = submit(rent("k1")).settlement->id;
  advance(first, {Event::confirm, Event::confirm});
  stop();
  start();
  check_refused(submit(rent("k2")), first);
}

BOOST_AUTO_TEST_SUITE_END()
BOOST_AUTO_TEST_SUITE_END()
}  // namespace settled
