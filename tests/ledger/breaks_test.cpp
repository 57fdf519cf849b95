// For each kind of break about money, and each kind of settlement, two people have a booking that ends it.
#include "domain/records/decisions.hpp"
#include "security/digest.hpp"
#include "tests/ledger/payments_by_hand.hpp"

namespace settled {
BOOST_AUTO_TEST_SUITE(breaks_test)
namespace {
using tests::ghs, tests::xof;

struct Disputed : tests::Payments {
  Disputed() {
    settings.two_people = true;
    settings.connector_for = [](const SettlementOrder&) { return std::string("bank"); };
    restart();
    account(AccountKind::nostro, tests::payer, 1'000);
    ends(collect(5'000), true);
  }
  /// A settlement of this kind that is on its way to its rail.
  SettlementPtr under_way(std::string_view kind) {
    if (kind == "settlement") return open(to_string(id()), 100);
    if (kind == "collection between banks")
      return taken(send({.payer = {.bank = tests::payer},
                         .payee = {.bank = tests::payee},
                         .amount = {100, xof},
                         .flow = Flow::bank_collection}));
    if (kind == "collect") return collect(100);
    if (kind == "disburse") return taken(pay(100));
    if (kind == "first leg") return transfer(100);
    if (kind == "second leg") return ends(transfer(100), true);
    if (kind == "reversal") return ends(under_way("second leg"), false);
    const auto paid = collect(100);
    ends(paid, true);
    return taken(refund(paid, 100));
  }
  void says(const SettlementPtr& s, Outcome outcome) { hears_late(s, outcome); }
  /// One person asks, and another one approves. Returns the first refusal.
  Errc closed(const char* kind, SettlementId of, const std::string& book_to = "") {
    const BreakId* found = book.breaks().find(kind, of);
    BOOST_REQUIRE_MESSAGE(found, "no break " << kind);
    const BreakId open = *found;
    const auto asked = book.break_operations.close_break(
        {Caller::a_person("ada"), open, "agreed with the bank", book_to}, batch, {past(of)});
    if (asked.refusal.code != Errc::ok) return asked.refusal.code;
    commit();
    BOOST_REQUIRE(book.breaks().contains(open));
    const auto shown =
        shown_text(*asked.proposal.proposed(break_closing_type.name, open.text()), asked.proposal);
    DecideRecord yes{.caller = Caller::a_person("ada"),
                     .kind = "break_closing",
                     .name = open.text(),
                     .digest = sha256(shown),
                     .reason = {}};
    BOOST_TEST(to_string(book.decide_record(yes, batch, {past(of)}).refusals.at(0).code) == "same_person");
    yes.caller = Caller::a_person("ben");
    const auto decided = book.decide_record(yes, batch, {past(of)});
    commit();
    BOOST_TEST(book.breaks().contains(open) != decided.refusals.empty());
    return decided.refusals.empty() ? Errc::ok : decided.refusals.front().code;
  }
  Errc booked(ActionKind kind, const SettlementPtr& s, const std::string& verdict) {
    const auto before = past(s->id);
    const auto asked = book.people.propose(
        {id()},
        {.caller = "ada", .kind = kind, .settlement = s->id, .verdict = verdict, .reason = "statement"},
        before, batch);
    if (asked.refusal.code != Errc::ok) return asked.refusal.code;
    commit();
    const auto answer = book.people.approve(
        {id()}, {.caller = "ben", .settlement = s->id, .digest = asked.action.digest}, before, batch);
    commit();
    return answer.refusal.code;
  }
  std::int64_t escalated() {
    now += 1'000'000;
    const auto opened = book.break_operations.escalate_unknowns(
        {.unknown_before = now}, [this] { return BreakId{id()}; }, batch);
    commit();
    return opened;
  }
  /// A transfer that neither operator takes. Returns its collection.
  SettlementPtr stuck(std::int64_t minor) {
    auto first = transfer(minor);
    ends(ends(ends(first, true), false), false);
    return first;
  }
  std::int64_t suspense() const { return house_balance(AccountKind::suspense); }
};
}  // namespace

BOOST_FIXTURE_TEST_SUITE(about_money, Disputed)

BOOST_AUTO_TEST_CASE(a_late_success_of_each_kind_can_be_closed_with_its_difference) {
  for (const auto& [kind, change] : {std::pair("settlement", -100),
                                     {"collection between banks", 100},
                                     {"disburse", -100},
                                     {"second leg", -100},
                                     {"reversal", -100},
                                     {"refund", -100}})
    BOOST_TEST_CONTEXT(kind) {
      const auto s = under_way(kind);
      ends(s, false);
      says(s, Outcome::completed);
      const auto before = suspense();
      BOOST_TEST(to_string(closed(Breaks::late_success, s->id)) == "ok");
      BOOST_TEST(suspense() - before == change);
    }
}

BOOST_AUTO_TEST_CASE(a_late_refusal_of_each_kind_can_be_closed_with_its_difference) {
  for (const auto& [kind, change] : {std::pair("settlement", 100),
                                     {"collection between banks", -100},
                                     {"collect", -100},
                                     {"disburse", 100},
                                     {"first leg", -100},
                                     {"second leg", 100},
                                     {"reversal", 100},
                                     {"refund", 100}})
    BOOST_TEST_CONTEXT(kind) {
      const auto s = under_way(kind);
      ends(s, true);
      says(s, Outcome::rejected);
      const auto before = suspense();
      BOOST_TEST(to_string(closed(Breaks::late_refusal, s->id)) == "ok");
      BOOST_TEST(suspense() - before == change);
    }
}

BOOST_AUTO_TEST_CASE(a_payment_that_was_written_off_can_still_be_booked_and_counts_once) {
  const auto s = under_way("disburse");
  ends(s, false);
  says(s, Outcome::completed);
  const auto at_operator = balance(mtn);
  BOOST_TEST(to_string(closed(Breaks::late_success, s->id)) == "ok");
  restart();
  BOOST_TEST(to_string(booked(ActionKind::resolve, s, "executed")) == "ok");
  BOOST_TEST(suspense() == 0);
  BOOST_TEST(balance(mtn) == at_operator - 100);
  BOOST_TEST(balance(shop) == 4'900);
}

BOOST_AUTO_TEST_CASE(a_collect_that_was_never_paid_is_taken_back_from_the_shop) {
  const auto s = under_way("collect");
  ends(s, true);
  BOOST_TEST(to_string(booked(ActionKind::compensate, s, "")) == "illegal_transition");
  says(s, Outcome::rejected);
  BOOST_TEST(to_string(booked(ActionKind::compensate, s, "")) == "ok");
  BOOST_TEST(balance(shop) == 5'000);
  BOOST_TEST(book.breaks().size() == 0U);
}

BOOST_AUTO_TEST_CASE(a_system_cannot_close_a_break_about_money) {
  const auto s = under_way("disburse");
  ends(s, false);
  says(s, Outcome::completed);
  const CloseBreak request{"erp", *book.breaks().find(Breaks::late_success, s->id), "fine"};
  BOOST_TEST(to_string(book.break_operations.close_break(request, batch, {past(s->id)}).refusal.code) ==
             "forbidden");
}

BOOST_AUTO_TEST_CASE(money_that_stays_in_transit_opens_one_break_and_two_people_send_it_elsewhere) {
  const auto first = stuck(700);
  restart();
  BOOST_TEST(escalated() == 1);
  BOOST_TEST(escalated() == 0);
  BOOST_TEST(to_string(closed(Breaks::stuck_in_transit, first->id, "nothing")) == "invalid_value");
  BOOST_TEST(to_string(closed(Breaks::stuck_in_transit, first->id, shop.text())) == "ok");
  BOOST_TEST(house_balance(AccountKind::transit) == 0);
  BOOST_TEST(balance(shop) == 5'700);
  BOOST_TEST(book.open_orders().all().size() == 0U);
}

BOOST_AUTO_TEST_CASE(the_break_of_money_in_transit_ends_when_the_money_arrives) {
  stuck(700);
  BOOST_TEST(escalated() == 1);
  now += 10'000'000;
  ends(release().started.at(0), true);
  BOOST_TEST(book.breaks().size() == 0U);
}

BOOST_AUTO_TEST_CASE(other_payments_cannot_spend_what_is_in_transit) {
  stuck(700);
  const auto rich = opened({.kind = AccountKind::vostro, .bank = "ACCRGHAC", .currency = ghs}, 100'000);
  const auto pay_out = [&](std::int64_t minor) {
    return taken(send({.payer = {.account = rich},
                       .payee = {.bank = "MTN-GH", .phone = tests::ama},
                       .amount = {minor, ghs},
                       .flow = Flow::disbursement}));
  };
  BOOST_TEST(pay_out(balance(mtn) - 699)->failure_code == "operator_funds");
  BOOST_TEST(to_string(pay_out(balance(mtn) - 700)->status) == "EXECUTING");
}

BOOST_AUTO_TEST_CASE(a_collection_without_a_verdict_opens_a_break_which_the_late_money_ends) {
  const auto s = collect(300);
  abandoned(s);
  book.break_operations.escalate_unknowns(
      {.without_verdict = {recorded(s)}}, [this] { return BreakId{id()}; }, batch);
  commit();
  BOOST_TEST(book.breaks().count(Breaks::no_verdict) == 1U);
  BOOST_TEST(to_string(booked(ActionKind::resolve, s, "executed")) == "ok");
  BOOST_TEST(book.breaks().size() == 0U);
  BOOST_TEST(house_balance(AccountKind::transit) == 300);
  BOOST_TEST(balance(shop) == 5'000);
}

BOOST_AUTO_TEST_CASE(many_notices_under_one_reference_open_one_break) {
  const HubNotice notice{.participant = "mtn-ci", .amount = {5, xof}, .reference = "R-1"};
  for (int i = 0; i < 3; ++i) {
    book.break_operations.note_event({"hub.notice_conflict", "{}", notice}, batch);
    commit();
    restart();
  }
  BOOST_TEST(book.breaks().count(Breaks::notice_conflict) == 1U);
}

BOOST_AUTO_TEST_SUITE_END()
BOOST_AUTO_TEST_SUITE_END()
}  // namespace settled
