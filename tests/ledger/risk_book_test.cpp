// The windows of rules against fraud, and what becomes of payments that a rule holds or refuses.
#include "ledger/state/risk_book.hpp"

#include "security/digest.hpp"
#include "tests/ledger/ledger_by_hand.hpp"

#include <algorithm>
#include <chrono>
#include <random>

namespace settled {
BOOST_AUTO_TEST_SUITE(risk_book_test)
namespace {
using tests::xof;
constexpr Micros second = 1'000'000, minute = 60 * second, hour = 60 * minute, day = 24 * hour;
constexpr Micros monday = 1'795'435'200'000'000;

Record record_of(const std::string& name, const std::string& value, std::int64_t version = 1) {
  return {.kind = "risk_rule",
          .name = name,
          .version = version,
          .value = R"({"text":"so",)" + value + "}",
          .valid_from = 1};
}
/// Counts each payment of this party, so that the verdict shows the sums.
std::string counting(const std::string& by, Micros length, const std::string& more = "") {
  return R"("check":"count","by":")" + by + R"(","window_s":)" + std::to_string(length / second) +
         R"(,"above":0,"action":"hold")" + more;
}
std::string adding(const std::string& by, Micros length) {
  return R"("check":"total","currency":"XOF","by":")" + by + R"(","window_s":)" +
         std::to_string(length / second) + R"(,"above":"0","action":"hold")";
}

RiskVerdict judged(RiskBook& book, const RiskPayment& payment, const Records& records) {
  return book.has_rules(records, payment.at) ? book.judge(payment, 0) : RiskVerdict{};
}

/// What the windows should say: looks at all payments, and compares them without the code of the windows.
std::int64_t recounted(const RiskRule& rule, const std::vector<RiskPayment>& all, const RiskPayment& now) {
  const RiskWindow& window = rule.window;
  const auto counts = [&](const RiskPayment& one) {
    if (one.at <= now.at - window.length || one.amount.minor < window.from || one.amount.minor > window.to)
      return false;
    switch (window.by) {
      case RiskBy::payer:
        return one.payer == now.payer;
      case RiskBy::payee:
        return one.payee == now.payee;
      case RiskBy::pair:
        return one.payer == now.payer && one.payee == now.payee;
      case RiskBy::device:
        return one.device == now.device;
    }
    return false;
  };
  const bool adds = rule.check == RiskRule::Check::total;
  std::int64_t value = adds ? now.amount.minor : 1;
  for (const RiskPayment& one : all)
    if (counts(one)) value += adds ? one.amount.minor : 1;
  return value;
}
}  // namespace

BOOST_AUTO_TEST_CASE(the_fast_windows_say_the_same_as_a_recount_of_all_payments) {
  for (unsigned seed = 1; seed <= 20; ++seed) {
    std::mt19937_64 chance(seed);
    const auto below = [&](std::uint64_t most) { return chance() % most; };
    Records records;
    records.add(record_of("a", counting("payer", 10 * minute)));
    records.add(record_of("b", counting("payer", day)));
    records.add(record_of("c", counting("payee", hour)));
    records.add(record_of("d", counting("device", 90 * second)));
    records.add(record_of("e", adding("pair", hour)));
    records.add(record_of("f", adding("payer", 10 * minute)));
    RiskBook book;
    std::vector<RiskPayment> all;
    Micros now = monday;
    for (int i = 0; i < 400; ++i) {
      now += static_cast<Micros>(below(4) == 0 ? below(3 * hour) : below(2 * minute));
      const RiskPayment payment{.at = now,
                                .payer = PhoneNumber(221770000000 + below(4)),
                                .payee = PhoneNumber(221780000000 + below(4)),
                                .device = 1 + below(3),
                                .amount = {static_cast<std::int64_t>(1 + below(1'000)), xof}};
      // A new rule knows the payments before it, and so does a process that has just started.
      if (i == 200) {
        records.add(
            record_of("g", counting("pair", 2 * hour, R"(,"currency":"XOF","from":"300","to":"700")")));
        book.rules_may_change();
      }
      if (below(50) == 0) book = RiskBook(all);
      const auto verdict = judged(book, payment, records);
      const bool in_range = payment.amount.minor >= 300 && payment.amount.minor <= 700;
      BOOST_REQUIRE(verdict.fired.size() == (i >= 200 && in_range ? 7U : 6U));
      for (const auto& [rule, value] : verdict.fired)
        BOOST_REQUIRE_MESSAGE(value == recounted(*rule, all, payment),
                              "SEED=" << seed << " payment " << i << " rule " << rule->name << ": " << value);
      if (below(10) == 0) continue;  // it was refused
      book.note(payment);
      all.push_back(payment);
    }
  }
}

BOOST_AUTO_TEST_CASE(memory_has_a_limit_and_the_oldest_payments_go_first) {
  Records records;
  records.add(record_of("a", counting("payer", day)));
  RiskBook book({}, 100);
  const auto count = [&](std::uint64_t payer, Micros at) {
    const RiskPayment payment{.at = at, .payer = PhoneNumber(payer), .amount = {1, xof}};
    const auto value = judged(book, payment, records).fired.at(0).value;
    book.note(payment);
    return value;
  };
  for (int i = 0; i < 10; ++i) count(1, monday);
  for (int i = 0; i < 95; ++i) count(2, monday);
  BOOST_TEST(book.size() == 100U);
  BOOST_TEST(count(1, monday) == 6);
  BOOST_TEST(count(2, monday + day) == 1);
  BOOST_TEST(book.size() == 1U);
}

BOOST_AUTO_TEST_CASE(a_payout_counts_once_from_its_latest_slice_and_is_not_added_to_itself) {
  Records records;
  records.add(record_of("a", adding("payee", hour)));
  const auto slice = [](Micros at, std::uint64_t asker = 0) {
    return RiskPayment{.at = at,
                       .payee = PhoneNumber(1),
                       .amount = {300, xof},
                       .asker = asker,
                       .id = {make_uuid_v7(1, 1, 1)},
                       .ordered_at = monday};
  };
  RiskBook book({slice(monday), slice(monday + 2 * hour), slice(monday, asker_of("shop"))});
  const auto seen_by_another = [&](Micros at) {
    const RiskPayment other{.at = at, .payee = PhoneNumber(1), .amount = {1, xof}, .asker = asker_of("mule")};
    return judged(book, other, records).fired.at(0).value;
  };
  BOOST_TEST(seen_by_another(monday + 2 * hour) == 301);
  for (const Micros at : {monday + 150 * minute, monday + 5 * hour, monday + 3 * day}) {
    BOOST_TEST(book.judge_again(slice(at), 0).fired.at(0).value == 300);
    book.note_again(slice(at));
    BOOST_TEST(seen_by_another(at) == 301);
    BOOST_TEST(book.judge_again(slice(at), 0).fired.at(0).value == 300);
    BOOST_TEST(seen_by_another(at) == 301);
  }
  BOOST_TEST(seen_by_another(monday + 3 * day + hour) == 1);

  auto at_next_bank = slice(monday + 3 * day + 2 * hour);
  at_next_bank.ordered_at = 0;
  at_next_bank.amount.minor = 100;
  for (int tries = 0; tries < 2; ++tries) {
    BOOST_TEST(book.judge_again(at_next_bank, 0).fired.at(0).value == 300);
    book.note_again(at_next_bank);
    BOOST_TEST(seen_by_another(at_next_bank.at) == 301);
  }
}

BOOST_AUTO_TEST_CASE(nothing_is_remembered_without_rules) {
  Records records;
  RiskBook book;
  const RiskPayment payment{.at = monday, .payer = PhoneNumber(1), .amount = {1, xof}};
  BOOST_TEST(judged(book, payment, records).fired.empty());
  book.note(payment);
  BOOST_TEST(book.size() == 0U);
}

// The time is shown and not judged: machines differ.
BOOST_AUTO_TEST_CASE(a_dozen_rules_for_a_hundred_thousand_payments) {
  Records records;
  int n = 0;
  for (const char* by : {"payer", "payee", "pair", "device"})
    for (const Micros length : {minute, hour, day})
      records.add(record_of(std::to_string(++n), counting(by, length)));
  RiskBook book;
  std::mt19937_64 chance(1);  // NOLINT(bugprone-random-generator-seed): each run has the same payments.
  const auto begun = std::chrono::steady_clock::now();
  constexpr int payments = 100'000;
  for (int i = 0; i < payments; ++i) {
    const RiskPayment payment{.at = monday + i * second,
                              .payer = PhoneNumber(1 + chance() % 50'000),
                              .payee = PhoneNumber(1 + chance() % 50'000),
                              .device = 1 + chance() % 50'000,
                              .amount = {1, xof}};
    BOOST_REQUIRE(judged(book, payment, records).fired.size() == 12U);
    book.note(payment);
  }
  const std::chrono::duration<double, std::micro> took = std::chrono::steady_clock::now() - begun;
  BOOST_TEST_MESSAGE("12 rules cost " << took.count() / payments << " µs for each payment");
  BOOST_TEST(book.size() == 86'400U);
}

namespace {
/// Two wallets of this ledger, and a third one that nobody has paid.
struct Guarded : tests::LedgerByHand {
  const std::string ama = "+221771234567", kofi = "+2250701020304", yaa = "+22890123456";
  AccountId payer_wallet = wallet(221771234567, 10'000), payee_wallet = wallet(2250701020304, 0);
  AccountId third_wallet = wallet(22890123456, 0);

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
  void set_rule(const std::string& value) {
    disk.records.push_back(record_of("r" + std::to_string(disk.records.size()), value));
    restart();
  }
  SettlementPtr send(SettlementOrder order) {
    OpenSettlements::Item item{.id = {id()}, .order = {}, .connector = "any"};
    item.on_us = order.flow == Flow::transfer;
    item.order.order = std::move(order);
    item.order.idempotency_key = to_string(item.id.uuid);
    look_up_new_pair(item.order.order);
    const auto answer = book.orders.open("app", item, batch);
    BOOST_REQUIRE_MESSAGE(answer.kind == Submission::Kind::accepted, answer.refusal.detail.in(Lang::en));
    commit();
    return answer.settlement;
  }
  SettlementPtr transfer(std::int64_t minor, const std::string& to = "") {
    return send({.obligation_id = "t",
                 .payer = {.phone = recorded_phone(ama)},
                 .payee = {.phone = recorded_phone(to.empty() ? kofi : to)},
                 .amount = {minor, xof},
                 .flow = Flow::transfer});
  }
  /// As the ledger writer does it for a batch.
  void look_up_new_pair(const SettlementOrder& order) {
    const auto pair = book.risk_check.perhaps_new_pair(order);
    if (!pair) return;
    const auto store = make_memory_ledger_store({.books = std::make_shared<MemoryBooks>(disk)});
    book.risk_check.set_new_pairs(store->find_new_pairs(std::vector{*pair}));
  }
  std::string status(const SettlementPtr& s) const { return std::string(to_string(recorded(s).status)); }
  std::int64_t balance(AccountId account) const { return disk.accounts.at(account).balance; }
  std::int64_t events(const std::string& kind) const {
    return std::count_if(disk.events.begin(), disk.events.end(),
                         [&](const auto& one) { return one.second.row.kind == kind; });
  }
};
constexpr const char* large = R"("check":"amount","currency":"XOF","above":"500","action":"hold")";
}  // namespace

BOOST_FIXTURE_TEST_SUITE(between_wallets, Guarded)

BOOST_AUTO_TEST_CASE(a_payment_that_a_rule_holds_goes_on_when_two_people_release_it) {
  set_rule(large);
  BOOST_TEST(status(transfer(500)) == "COMPLETED");
  BOOST_TEST(events("settlement.assessed") == 0);
  const auto held = transfer(501);
  BOOST_TEST(status(held) == "VALIDATING");
  BOOST_TEST(to_string(held->waiting) == "compliance");
  BOOST_TEST(held->waiting_detail == "501 XOF at once, and at most 500 XOF is allowed (rule r0: so)");
  BOOST_TEST(held->next_cut_off == now + day);
  BOOST_TEST(events("settlement.assessed") == 1);
  BOOST_TEST(release().started.empty());
  BOOST_TEST(balance(payee_wallet) == 500);

  restart();
  BOOST_CHECK(decided(ActionKind::decide, held, "release").refusal.code == Errc::ok);
  now += 2 * day;  // once released, it has no end
  restart();
  BOOST_TEST(release().ended.size() == 1U);
  BOOST_TEST(status(held) == "COMPLETED");
  BOOST_TEST(balance(payee_wallet) == 1'001);
}

BOOST_AUTO_TEST_CASE(a_payment_that_two_people_reject_fails_as_fraud) {
  set_rule(large);
  const auto held = transfer(501);
  decided(ActionKind::decide, held, "reject");
  BOOST_TEST(recorded(held).failure_code == "risk_refused");
  BOOST_TEST(balance(payer_wallet) == 10'000);
}

BOOST_AUTO_TEST_CASE(a_payment_about_which_nobody_decides_expires) {
  set_rule(std::string(large) + R"(,"decide_within_s":600)");
  const auto held = transfer(501);
  now += 10 * minute - 1;
  BOOST_TEST(release().ended.empty());
  now += 1;
  quarantine = true;  // then no order ends without the word of its bank
  BOOST_TEST(release().ended.empty());
  quarantine = false;
  BOOST_TEST(release().ended.size() == 1U);
  BOOST_TEST(recorded(held).failure_code == "expired");
  BOOST_TEST(release().still_waiting == 0);
}

BOOST_AUTO_TEST_CASE(a_refused_payment_is_recorded_with_its_reason_and_does_not_count) {
  set_rule(R"("check":"amount","currency":"XOF","above":"500","action":"refuse")");
  set_rule(R"("check":"total","by":"payer","currency":"XOF","window_s":60,"above":"600","action":"hold")");
  const auto refused = transfer(501);
  BOOST_TEST(status(refused) == "FAILED");
  BOOST_TEST(refused->failure_code == "risk_refused");
  BOOST_TEST(refused->failure_detail.find("rule r0") != std::string::npos);
  BOOST_TEST(events("settlement.assessed") == 1);
  BOOST_TEST(status(transfer(400)) == "COMPLETED");
  BOOST_TEST(status(transfer(201)) == "VALIDATING");
}

BOOST_AUTO_TEST_CASE(windows_move_on_and_a_restart_forgets_nothing) {
  set_rule(R"("check":"count","by":"pair","window_s":3600,"above":2,"action":"refuse")");
  for (int i = 0; i < 2; ++i) {
    BOOST_TEST(status(transfer(10)) == "COMPLETED");
    now += 10 * minute;
  }
  BOOST_TEST(status(transfer(10)) == "FAILED");
  restart();
  BOOST_TEST(status(transfer(10)) == "FAILED");
  BOOST_TEST(status(transfer(10, yaa)) == "COMPLETED");
  now += 40 * minute;  // an hour after the first one
  BOOST_TEST(status(transfer(10)) == "COMPLETED");
  BOOST_TEST(status(transfer(10)) == "FAILED");
}

BOOST_AUTO_TEST_CASE(a_payment_that_has_waited_counts_from_when_it_left_also_after_a_restart) {
  set_rule(large);
  set_rule(R"("check":"total","by":"payee","currency":"XOF","window_s":60,"above":"600","action":"refuse")");
  const auto held = transfer(501);
  now += hour;
  decided(ActionKind::decide, held, "release");
  release();
  BOOST_TEST(status(held) == "COMPLETED");
  restart();
  BOOST_TEST(status(transfer(100)) == "FAILED");
}

BOOST_AUTO_TEST_CASE(only_the_first_payment_between_two_numbers_is_new) {
  set_rule(R"("check":"new_payee","currency":"XOF","above":"100","action":"hold")");
  const auto first = transfer(200);
  BOOST_TEST(status(first) == "VALIDATING");
  BOOST_TEST(status(transfer(200)) == "VALIDATING");  // the first one has not been paid
  decided(ActionKind::decide, first, "release");
  release();
  now += 90 * day;
  BOOST_TEST(status(transfer(200)) == "COMPLETED");
  BOOST_TEST(status(transfer(100, yaa)) == "COMPLETED");
  BOOST_TEST(status(transfer(200, yaa)) == "COMPLETED");
}

BOOST_AUTO_TEST_CASE(
    money_that_a_wallet_pays_to_an_operator_counts_for_its_number_and_goes_there_when_released) {
  settings.wallet_rails = [] {
    return std::vector<WalletRail>{{.connector = "mtn", .operators = {"MTN-CI"}}};
  };
  account(AccountKind::nostro, "MTN-CI", 10'000);
  set_rule(R"("check":"count","by":"payer","window_s":3600,"above":1,"action":"hold")");
  BOOST_TEST(status(transfer(10)) == "COMPLETED");
  for (const bool restarted : {false, true}) {
    if (restarted) restart();
    const auto held = send({.payer = {.account = payer_wallet},
                            .payee = {.phone = PhoneNumber(2250501020304)},
                            .amount = {100, xof},
                            .flow = Flow::disbursement});
    BOOST_TEST(status(held) == "VALIDATING");
    BOOST_TEST(disk.accounts.at(payer_wallet).held == (restarted ? 100 : 0));
    decided(ActionKind::decide, held, "release");
    BOOST_TEST(release().started.size() == 1U);
    BOOST_TEST(status(held) == "EXECUTING");
    BOOST_TEST(recorded(held).connector == "mtn");
  }
}

BOOST_AUTO_TEST_CASE(a_rule_holds_from_its_approval_on_also_for_refunds_but_not_for_banks) {
  const auto before = transfer(600);
  BOOST_TEST(status(before) == "COMPLETED");
  const std::string value = std::string(R"({"text":"so",)") + large + '}';
  const auto asked = book.rule_operations.change_record(
      {.caller = Caller::a_person("ada"), .kind = "risk_rule", .name = "large", .value = value}, batch);
  BOOST_REQUIRE(asked.refusals.empty());
  BOOST_TEST(status(transfer(600)) == "COMPLETED");
  const Record* proposal = asked.records.proposed("risk_rule", "large");
  BOOST_REQUIRE(proposal);
  BOOST_TEST(book.decide_record({.caller = Caller::a_person("ben"),
                                 .kind = "risk_rule",
                                 .name = "large",
                                 .digest = sha256(shown_text(*proposal, book.records().records()))},
                                batch)
                 .refusals.empty());
  commit();
  BOOST_TEST(status(transfer(600)) == "VALIDATING");

  BOOST_TEST(status(open("between banks", 600)) == "EXECUTING");
  OpenSettlements::Item back{.id = {id()}, .order = {}, .connector = "house"};
  back.order.order = {.amount = {600, xof}, .flow = Flow::refund, .parent = before->id};
  back.order.idempotency_key = "back";
  back.on_us = true;
  const auto refund = book.orders.open("app", back, batch, disk.settlements.at(before->id).settlement);
  commit();
  BOOST_TEST(!refund.settlement->id);
  BOOST_TEST(refund.refusal.detail.in(Lang::en).contains("refunds do not wait"));
}

BOOST_AUTO_TEST_SUITE_END()
BOOST_AUTO_TEST_SUITE_END()
}  // namespace settled
