// Rules against fraud over PostgreSQL: what a new ledger writer reads, and who has never paid whom.
#include "domain/written/written_phone.hpp"
#include "tests/storage/house_impl.hpp"

namespace settled {
BOOST_AUTO_TEST_SUITE(risk_test)
namespace {
using namespace tests;
const std::string awa = "+221771234567", kofi = "+2250701020304", yaa = "+22890123456";

struct Guarded : House {
  Guarded() {
    for (const auto& [phone, minor] : {std::pair(awa, 10'000), {kofi, 0}, {yaa, 0}})
      open({.kind = AccountKind::wallet, .phone = *phone_from(phone), .currency = xof}, minor);
  }
  /// A rule that two people have approved before this process.
  void set_rule(const std::string& name, const std::string& value) {
    stop();
    execute(
        "insert into records(kind, name, version, state, value, valid_from, changed_by, approved_by, reason, "
        "at) "
        "values ('risk_rule', '" +
        name + R"(', 1, 'in_force', '{"text":"so",)" + value + "}', now(), 'ada', 'ben', '', now())");
    start();
  }
  Settlement transfer(const std::string& key, std::int64_t minor, const std::string& to = kofi) {
    OpenSettlements::Item item{.id = {fresh_id()}, .order = {}, .connector = "house", .on_us = true};
    item.order.idempotency_key = key;
    item.order.order = {.obligation_id = key,
                        .payer = {.phone = recorded_phone(awa)},
                        .payee = {.phone = recorded_phone(to)},
                        .amount = {minor, xof},
                        .settlement_date = "2026-11-23",
                        .metadata = R"({"device":"phone-1"})",
                        .flow = Flow::transfer};
    const auto answer = ask<Submissions>(OpenSettlements{.caller = "app", .items = {item}}).results.at(0);
    BOOST_REQUIRE_MESSAGE(answer.kind == Submission::Kind::accepted, words(answer.refusal));
    return answer.settlement;
  }
  void release(const Settlement& s) {
    const auto asked = ask<ActionAnswered>(ProposeAction{.caller = "ada",
                                                         .kind = ActionKind::decide,
                                                         .settlement = s.id,
                                                         .verdict = "release",
                                                         .reason = "known"});
    BOOST_REQUIRE_MESSAGE(asked.refusal.code == Errc::ok, words(asked.refusal));
    ask<ActionAnswered>(
        ApproveAction{.caller = "ben", .action = asked.action.id, .digest = asked.action.digest});
    ask<Released>(ReleaseWaiting{});
  }
};
}  // namespace

BOOST_FIXTURE_TEST_CASE(a_new_ledger_writer_counts_the_payments_of_the_one_before, Guarded) {
  set_rule("often", R"("check":"count","by":"device","window_s":3600,"above":2,"action":"refuse")");
  BOOST_TEST(status(transfer("a", 10)) == "COMPLETED");
  BOOST_TEST(status(transfer("b", 10, yaa)) == "COMPLETED");
  for (const char* key : {"c", "d"}) {
    const auto refused = transfer(key, 10);
    BOOST_TEST(refused.failure_code == "risk_refused");
    stop();
    start();
  }
  BOOST_TEST(query("select count(*) from events where kind = 'settlement.assessed'") == 2);
  expect_right_books();
}

BOOST_FIXTURE_TEST_CASE(a_number_that_was_paid_once_is_not_new_any_more, Guarded) {
  set_rule("first", R"("check":"new_payee","currency":"XOF","above":"100","action":"hold")");
  const auto held = transfer("a", 200);
  BOOST_TEST(status(held) == "VALIDATING");
  BOOST_TEST(
      query<std::string>("select why from lists.held_orders") ==
      "200 XOF to a number that this payer has never paid, and at most 100 XOF is allowed (rule first: so)");
  BOOST_TEST(query("select count(*) from lists.held_orders where expires_at > now() + interval '23 hours'") ==
             1);
  release(held);
  BOOST_TEST(status(held) == "COMPLETED");
  BOOST_TEST(status(transfer("b", 200)) == "COMPLETED");
  BOOST_TEST(status(transfer("c", 200, yaa)) == "VALIDATING");
  expect_right_books();
}

BOOST_FIXTURE_TEST_CASE(payments_over_operators_count_with_the_numbers_of_their_customers, Guarded) {
  // As the ledger writer records them: collected from the first number, and paid on to the second.
  execute(
      "insert into settlement_transactions(id, caller, idem_key, request_digest, obligation_id, from_bank, "
      "to_bank, "
      "currency, settlement_date, priority, method, status, opened_as, reference, created_at, finalized_at, "
      "kind, flow, "
      "parent, payer_msisdn, payee_msisdn, debit_account, credit_account, amount) "
      "select id, 'app', id::text, '', '', 'MTN-GH', 'TELECEL-GH', 'GHS', '2026-11-23', 'NORMAL', 'MOCK', "
      "'COMPLETED', 'EXECUTING', id::text, now(), now(), kind::settlement_kind, ('operator_' || "
      "kind)::settlement_flow, parent, 233241234567, "
      "233201234567, id, id, "
      "500 "
      "from (values ('" +
      to_string(fresh_id()) + "'::uuid, 'collection', null::uuid), ('" + to_string(fresh_id()) +
      "', 'payout', gen_random_uuid())) t(id, kind, parent)");
  set_rule("any", R"("check":"number","numbers":["+233241234567"],"action":"hold")");
  stop();
  const auto store = make_pg_ledger_store({.database_url = url, .owner = "test", .lease_patience = 2s});
  const auto recent = store->take_over().recent_payments;
  BOOST_REQUIRE(recent.size() == 1U);  // one payment, although it has two settlements
  BOOST_TEST(recent[0].payer.text() == "+233241234567");
  BOOST_TEST(recent[0].payee.text() == "+233201234567");
  BOOST_TEST(recent[0].amount.minor == 500);
  const PhoneNumber payer(233241234567), payee(233201234567);
  const std::vector<RiskPair> pairs{{payer, payee}, {payee, payer}};
  const auto found = store->find_new_pairs(pairs);
  BOOST_REQUIRE(found.size() == 1U);
  BOOST_TEST(found[0].payer.text() == payee.text());
}

BOOST_FIXTURE_TEST_CASE(a_start_reads_an_order_of_last_week_that_has_left_today, Guarded) {
  set_rule("any", R"("check":"number","numbers":["+233241234567"],"action":"hold")");
  const auto left_today = transfer("a", 10), left_then = transfer("b", 20);
  transfer("c", 30);
  stop();
  for (const Settlement* s : {&left_today, &left_then})
    execute("update settlement_transactions set id = '" + to_string(make_uuid_v7(1, 0, s == &left_then)) +
            "', created_at = created_at - interval '7 days', locked_at = locked_at - interval '" +
            (s == &left_then ? "6 days" : "23 hours") + "' where id = '" + to_string(s->id.uuid) + "'");
  const auto store = make_pg_ledger_store({.database_url = url, .owner = "test", .lease_patience = 2s});
  const auto recent = store->take_over().recent_payments;
  BOOST_REQUIRE(recent.size() == 2U);
  BOOST_TEST(recent[1].amount.minor == 10);
  BOOST_TEST(recent[1].at == left_today.locked_at - micros(23h));
}

BOOST_AUTO_TEST_SUITE_END()
}  // namespace settled
