// Reasons are data: an approval covers exactly its reasons, and no sentence decides anything.
#include "tests/ledger/payments_by_hand.hpp"

namespace settled {
BOOST_AUTO_TEST_SUITE(reasons_test)
namespace {
using tests::ama, tests::ghs;

struct WithReviews : tests::Payments {
  AccountId awa;

  WithReviews() {
    awa = opened({.kind = AccountKind::wallet,
                  .phone = PhoneNumber(233550000001),
                  .currency = ghs,
                  .name = "Awa Talmoudi"},
                 5'000);
  }
  SettlementPtr payment(std::int64_t minor, Admission admission = {}) {
    OpenSettlements::Item item{
        .id = {id()}, .order = {}, .connector = "any", .admission = std::move(admission)};
    item.order = {.idempotency_key = to_string(item.id.uuid),
                  .order = {.payer = {.account = awa},
                            .payee = {.phone = ama},
                            .amount = {minor, ghs},
                            .flow = Flow::disbursement}};
    const auto answer = book.orders.open("app", item, batch);
    commit();
    return taken(answer);
  }
  SettlementPtr waiting_payment(std::int64_t minor) {
    return payment(minor, {.reasons = tests::reasons_for(Waiting::window, "opens soon")});
  }
  void list(const std::string& list_name, const std::string& name) {
    BOOST_REQUIRE(
        book.compliance.change_list(tests::listing(list_name, {{"1", name}}), batch).refusals.empty());
    commit();
  }
  void freeze(AccountId account) {
    BOOST_REQUIRE(
        book.change_record({Caller::a_person("ada"), "freeze", "one", value_of(Freeze{.account = account})},
                           batch)
            .refusals.empty());
    commit();
  }
  void approve(const SettlementPtr& s) {
    BOOST_REQUIRE(decided(ActionKind::decide, s, "release").refusal.code == Errc::ok);
  }
  std::string kinds(const SettlementPtr& s) const {
    std::string all;
    for (const Reason& one : recorded(s).reasons)
      all.append(all.empty() ? "" : " ").append(row_of(one.kind).name);
    return all;
  }
  std::string_view status(const SettlementPtr& s) const { return to_string(recorded(s).status); }

  void overwrite_all_sentences_and_restart() {
    for (auto& [key, row] : disk.settlements) {
      Settlement s = row.settlement;
      s.waiting_detail = s.phrase = "overwritten";
      row.settlement = std::move(s);
    }
    for (auto& [key, action] : disk.actions) action.shown = "overwritten";
    restart();
  }
};

const std::string day_total =
    R"({"text":"so","check":"total","by":"payer","window_s":86400,"currency":"GHS","above":"1","action":"hold"})";
}  // namespace

BOOST_AUTO_TEST_CASE(a_kind_that_a_later_release_has_stored_is_private_and_needs_approvers) {
  const Reasons written{{ReasonKind::account_frozen, "a \"quoted\" subject"}, {ReasonKind::recovery, ""}};
  BOOST_TEST((stored_reasons(stored_form_of(written)) == written));
  const ReasonRow& row = row_of(stored_reasons(R"([{"kind":"new_kind","subject":""}])").at(0).kind);
  BOOST_TEST((row.shown == ReasonRow::hidden && row.ended_by == ReasonRow::approvers));
}

BOOST_FIXTURE_TEST_CASE(for_each_kind_an_approval_covers_its_own_subject_and_no_other, WithReviews) {
  Settlement s = payment(100);
  const Caller caller("app");
  const Draft draft{s};
  for (const ReasonRow& row : reason_rows) {
    if (row.waiting != Waiting::compliance || row.kind == ReasonKind::unspecified) continue;
    const auto effect_of = [&](const char* subject) {
      return apply_checks(book.checks,
                          {.moment = CheckMoment::opening,
                           .s = s,
                           .known = {found_reason(row.kind, subject, verbatim("the same words"))},
                           .covered = {{row.kind, "approved"}},
                           .caller = &caller,
                           .draft = &draft})
          .effect;
    };
    BOOST_TEST((effect_of("approved") == CheckEffect::no), row.name);
    BOOST_TEST((effect_of("another") == CheckEffect::review), row.name);
  }
}

BOOST_FIXTURE_TEST_CASE(the_same_name_on_another_list_stops_an_approved_order_again, WithReviews) {
  list("first", "Awa Talmoudi");
  const auto s = payment(100);
  approve(s);
  list("second", "Awa Talmoudi");
  release();
  BOOST_REQUIRE(recorded(s).reasons.size() == 1U);
  BOOST_TEST(recorded(s).reasons[0].subject == "second 1: Awa Talmoudi ~ Awa Talmoudi");
  approve(s);
  BOOST_TEST(release().started.size() == 1U);
}

BOOST_FIXTURE_TEST_CASE(another_rule_with_the_same_text_stops_an_approved_order_again, WithReviews) {
  set("risk_rule", "first", day_total);
  const auto s = payment(200);
  approve(s);
  set("risk_rule", "second", day_total);
  release();
  BOOST_TEST((recorded(s).reasons == Reasons{{ReasonKind::fraud_rule, "second"}}));
}

BOOST_FIXTURE_TEST_CASE(orders_end_as_they_would_have_after_all_sentences_were_overwritten, WithReviews) {
  list("own", "Awa Talmoudi");
  const auto approved = payment(100), rejected = payment(100);
  set("risk_rule", "day", day_total);
  const auto undecided = payment(200);
  approve(approved);
  overwrite_all_sentences_and_restart();

  decided(ActionKind::decide, rejected, "reject");
  BOOST_TEST(recorded(rejected).failure_code == "blocked_party");
  now += 2 * one_day;
  release();
  BOOST_TEST(status(approved) == "EXECUTING");
  BOOST_TEST(recorded(undecided).failure_code == "expired");
}

BOOST_FIXTURE_TEST_CASE(a_rejected_duplicate_is_no_sanctions_case, WithReviews) {
  const auto s = payment(100, {.reasons = tests::reasons_for(Waiting::compliance, "it repeats another")});
  decided(ActionKind::decide, s, "reject");
  BOOST_TEST(recorded(s).failure_code == "rejected_in_review");
  BOOST_TEST((doubt_about({recorded(s)}).at(0).reason.kind == ReasonKind::possible_duplicate));
}

BOOST_FIXTURE_TEST_CASE(an_order_that_waits_for_funds_names_a_freeze_of_its_payer, WithReviews) {
  const auto s = open("short", 5'000, {.queue_if_short = true});
  BOOST_TEST(kinds(s) == "awaits_funds");
  freeze(vostro);
  release();
  BOOST_TEST((recorded(s).reasons == Reasons{{ReasonKind::account_frozen, vostro.text()}}));
}

BOOST_FIXTURE_TEST_CASE(one_review_has_all_reasons_that_an_order_meets_at_its_turn, WithReviews) {
  const auto s = waiting_payment(200);
  list("own", "Awa Talmoudi");
  set("risk_rule", "day", day_total);
  release();
  BOOST_TEST(kinds(s) == "sanctions_match fraud_rule");
  approve(s);
  BOOST_TEST(release().started.size() == 1U);
}

BOOST_FIXTURE_TEST_CASE(a_listed_order_is_reviewed_at_its_turn_although_it_lacks_funds, WithReviews) {
  const auto s = waiting_payment(4'000);
  payment(4'000);
  list("own", "Awa Talmoudi");
  release();
  BOOST_TEST(kinds(s) == "sanctions_match");
}

BOOST_FIXTURE_TEST_CASE(a_frozen_order_asks_for_no_review_until_its_freeze_ends, WithReviews) {
  const auto s = waiting_payment(200);
  set("risk_rule", "day", day_total);
  freeze(awa);
  release();
  BOOST_TEST(kinds(s) == "account_frozen");
}

BOOST_FIXTURE_TEST_CASE(an_approval_of_a_match_does_not_cover_that_a_restore_shows_the_order_as_paid,
                        WithReviews) {
  block(tests::payer);
  const auto s = open("listed", 5'000);
  approve(s);
  disk.statements.after_restore = {.was_restored = true, .lost_references = {as_on_statements(s->reference)}};
  restart();
  release();
  BOOST_TEST(kinds(s) == "maybe_paid_before_restore");
}

BOOST_FIXTURE_TEST_CASE(the_check_of_a_payroll_names_a_rule_beside_a_match, WithReviews) {
  list("own", "Awa Talmoudi");
  set("risk_rule", "day", day_total);
  const SettlementOrder row{
      .payer = {.account = awa}, .payee = {.phone = ama}, .amount = {200, ghs}, .flow = Flow::disbursement};
  const auto said = check_payroll(book.checks, {.orders = {row}}, {}).verdicts.at(0).held.in(Lang::en);
  BOOST_TEST(said.find("of the list own") != std::string::npos, said);
  BOOST_TEST(said.find("rule day") != std::string::npos, said);
}

BOOST_AUTO_TEST_SUITE_END()
}  // namespace settled
