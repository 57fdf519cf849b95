// A client that is removed, or loses a right, takes along what rests on it.
#include "domain/access/invitation.hpp"
#include "domain/bulk/bulk.hpp"
#include "domain/webhooks/webhook.hpp"
#include "security/digest.hpp"
#include "tests/ledger/ledger_by_hand.hpp"

namespace settled {
BOOST_AUTO_TEST_SUITE(departures_test)
namespace {
struct Leaving : tests::LedgerByHand {
  Leaving() {
    alone_max = 0;
    set("participant", "abidjan", R"({"kind":"bank","name":"Abidjan","bic":"ABIDCIAB"})");
    for (const char* name : {"awa", "kofi"}) give_role(name, "admin");
  }
  const Records& records() const { return book.records().records(); }
  Errc change(const ChangeRecord& request) {
    now += one_second;
    const auto found = book.change_record(request, batch);
    commit();
    return found.refusals.empty() ? Errc::ok : found.refusals.front().code;
  }
  void set(const std::string& kind, const std::string& name, const std::string& value,
           const std::string& by = "default") {
    BOOST_REQUIRE_EQUAL(to_string(change({Caller::a_person(by), kind, name, value})), "ok");
  }
  void give_role(const std::string& name, const std::string& role, const std::string& participant = "house") {
    set("client", name, R"({"participant":")" + participant + R"(","role":")" + role + R"(","person":true})");
  }
  Errc remove(const std::string& name, std::vector<std::string> keep = {}, const std::string& by = "kofi") {
    return change(
        {.caller = Caller::a_person(by), .kind = "client", .name = name, .keep_keys = std::move(keep)});
  }

  void request_deposit(const std::string& by, const std::string& reference) {
    FundAccount request{.caller = Caller::a_person(by), .account = vostro, .amount = {5'000'000, tests::xof}};
    request.idempotency_key = request.reference = reference;
    BOOST_REQUIRE_EQUAL(book.accounts.fund(request, batch).proposal, reference);
    commit();
  }
  bool waits(std::string_view kind, std::string_view name) const {
    return records().proposed(kind, name) != nullptr;
  }
  OperatorAction request_release(const std::string& by, const SettlementPtr& s) {
    const ProposeAction request{Caller::a_person(by), ActionKind::decide, s->id, "release", "checked", ""};
    const auto asked = book.people.propose({id()}, request, past(s->id), batch);
    BOOST_REQUIRE_EQUAL(to_string(asked.refusal.code), "ok");
    commit();
    return asked.action;
  }
  bool waits(const OperatorAction& action) const {
    return book.people.pending_action({.action = action.id}) != nullptr;
  }
  /// Returns a payment that waits for the approver of the participant.
  SettlementPtr order_in_team(const std::string& by) {
    set("second_person", "abidjan", R"({"daily_max":{"XOF":"0"}})");
    Caller caller = Caller::a_person(by);
    caller.participant = "abidjan";
    OpenSettlements::Item item{.id = {id()}, .order = {}, .connector = "bank"};
    item.order.idempotency_key = to_string(id());
    item.order.order = {.obligation_id = item.order.idempotency_key,
                        .payer = {.bank = tests::payer},
                        .payee = {.bank = tests::payee},
                        .amount = {100, tests::xof}};
    const auto opened = book.orders.open(caller, item, batch);
    commit();
    BOOST_REQUIRE_MESSAGE(opened.kind == Submission::Kind::accepted, opened.refusal.detail.in(Lang::en));
    BOOST_REQUIRE(find_reason(opened.settlement->reasons, ReasonKind::participant_limit) != nullptr);
    return opened.settlement;
  }

  void make_key(const std::string& name, const std::string& holder, const std::string& by,
                const std::string& seen_by) {
    const AccessKey key{.id = name, .client = holder, .digest = sha256(name), .made_alone_by = seen_by};
    set("key", name, value_of(key), by);
  }
  bool works(const std::string& key) const { return !access_key_from(records(), key).value().has_ended(now); }
  std::string_view state_of(const Webhook& webhook) const {
    return to_string(with_pause(webhook, records()).state);
  }
};
}  // namespace

BOOST_FIXTURE_TEST_CASE(the_commit_that_removes_a_person_withdraws_their_proposals_and_no_others, Leaving) {
  request_deposit("awa", "BP-1");
  request_deposit("kofi", "BP-2");
  const auto commits = batch.number;
  BOOST_REQUIRE(remove("awa") == Errc::ok);
  BOOST_TEST(batch.number == commits + 1);
  give_role("awa", "admin");
  restart();
  BOOST_TEST(!waits("funding", "BP-1"));
  BOOST_TEST(records().history("funding", "BP-1").back().reason.starts_with("awa was removed"));
  BOOST_TEST(waits("funding", "BP-2"));
}

BOOST_FIXTURE_TEST_CASE(a_demotion_withdraws_only_the_requests_that_the_new_role_cannot_make, Leaving) {
  request_deposit("awa", "BP-1");
  const auto release = request_release("awa", order_in_team("teller"));
  give_role("awa", "operator");
  BOOST_TEST(waits("funding", "BP-1"));
  BOOST_TEST(waits(release));
  give_role("awa", "accounting");
  BOOST_TEST(waits("funding", "BP-1"));
  BOOST_TEST(!waits(release));
  give_role("awa", "approver");
  BOOST_TEST(!waits("funding", "BP-1"));
}

BOOST_FIXTURE_TEST_CASE(a_demotion_that_needs_an_approver_withdraws_the_requests_when_it_is_approved,
                        Leaving) {
  give_role("ama", "accounting");
  request_deposit("ama", "BP-1");
  settings.two_people = true;
  restart();
  give_role("ama", "approver");
  BOOST_TEST(waits("funding", "BP-1"));
  const auto approval =
      book.records().approval_by(Caller::a_person("kofi"), *records().proposed("client", "ama"));
  BOOST_REQUIRE(book.decide_record(approval, batch).refusals.empty());
  BOOST_TEST(!waits("funding", "BP-1"));
}

BOOST_FIXTURE_TEST_CASE(a_payment_that_waits_for_its_teams_approver_is_cancelled_when_its_sender_leaves,
                        Leaving) {
  for (const char* name : {"fatou@abidjan", "moussa@abidjan"}) give_role(name, "operator", "abidjan");
  const auto hers = order_in_team("fatou@abidjan"), his = order_in_team("moussa@abidjan");
  BOOST_REQUIRE(remove("fatou@abidjan") == Errc::ok);
  BOOST_TEST(recorded(hers).failure_code == "cancelled");
  BOOST_TEST(!final_status(recorded(his).status));
  set("participant", "abidjan", "");
  BOOST_TEST(recorded(his).failure_code == "cancelled");
}

BOOST_FIXTURE_TEST_CASE(during_a_recovery_such_a_payment_is_stopped_and_does_not_end, Leaving) {
  give_role("fatou@abidjan", "operator", "abidjan");
  const auto hers = order_in_team("fatou@abidjan");
  quarantine = true;
  BOOST_REQUIRE(remove("fatou@abidjan") == Errc::ok);
  BOOST_TEST(!final_status(recorded(hers).status));
  BOOST_TEST((book.open_orders().at(hers->id)->stopped == Stop::recalled));
  BOOST_TEST(book.departures.cannot_approve(recorded(hers), "abidjan").has_value());
}

BOOST_FIXTURE_TEST_CASE(a_request_that_arrives_after_its_requesters_demotion_cannot_be_approved, Leaving) {
  give_role("awa", "viewer");
  request_deposit("awa", "BP-1");
  const auto approval =
      book.records().approval_by(Caller::a_person("kofi"), *records().proposed("funding", "BP-1"));
  BOOST_TEST(to_string(book.departures.cannot_approve(approval).value().code) == "already_resolved");
  BOOST_TEST(book.departures.cannot_approve(request_release("awa", order_in_team("teller"))).has_value());
}

BOOST_FIXTURE_TEST_CASE(a_request_that_is_on_its_way_while_its_client_is_removed_is_refused, Leaving) {
  Caller awa = Caller::a_person("awa");
  awa.key = "a1b2c3d4";
  BOOST_TEST(!revoked_meanwhile(records(), awa));
  BOOST_REQUIRE(remove("awa") == Errc::ok);
  BOOST_TEST(to_string(change({awa, "client", "robot", R"({"participant":"house","role":"viewer"})"})) ==
             "unauthorized");
}

BOOST_FIXTURE_TEST_CASE(an_invitation_stays_void_when_its_inviter_gets_the_role_back, Leaving) {
  const Invitation invitation{.id = "link", .client = "kofi", .participant = "house"};
  set("invitation", "link", value_of(invitation), "awa");
  BOOST_TEST(invitation_from(records(), "link").value().is_pending(now));
  give_role("awa", "operator");
  give_role("awa", "admin");
  BOOST_TEST(!invitation_from(records(), "link").value().is_pending(now));
}

BOOST_FIXTURE_TEST_CASE(a_removal_revokes_the_keys_that_the_person_has_seen_unless_they_are_kept, Leaving) {
  give_role("reader", "viewer");
  make_key("seen", "reader", "awa", "awa");
  make_key("kept", "reader", "awa", "awa");
  make_key("rotated", "reader", "reader", "awa");
  make_key("halves", "reader", "awa", "");
  make_key("other", "reader", "kofi", "kofi");
  BOOST_TEST(keys_made_by(records(), "awa", now).size() == 4U);
  BOOST_TEST(to_string(remove("awa", {"other"})) == "invalid_value");
  BOOST_TEST(to_string(remove("awa", {"kept"}, "awa")) == "same_person");
  BOOST_TEST(works("seen"));
  BOOST_REQUIRE(remove("awa", {"kept"}) == Errc::ok);
  for (const char* key : {"seen", "rotated"}) BOOST_TEST(!works(key), key);
  for (const char* key : {"kept", "halves", "other"}) BOOST_TEST(works(key), key);
}

BOOST_FIXTURE_TEST_CASE(a_payroll_is_void_when_its_uploader_or_its_first_signer_has_left, Leaving) {
  give_role("clerk", "payroll");
  BulkJob payroll;
  payroll.uploaded_by = "clerk";
  payroll.first_person = "awa";
  payroll.uploaded_at = now;
  give_role("awa", "approver");
  BOOST_TEST(!requester_has_left(records(), payroll));
  give_role("awa", "operator");
  BOOST_TEST(requester_has_left(records(), payroll).has_value());

  payroll.first_person = "clerk";
  BOOST_TEST(!requester_has_left(records(), payroll));
  BOOST_REQUIRE(remove("clerk") == Errc::ok);
  give_role("clerk", "payroll");
  BOOST_TEST(requester_has_left(records(), payroll).has_value());
  payroll.uploaded_at = now;
  BOOST_TEST(!requester_has_left(records(), payroll));
}

BOOST_FIXTURE_TEST_CASE(a_webhook_pauses_when_a_client_that_has_made_or_changed_it_leaves, Leaving) {
  make_key("kofis", "kofi", "kofi", "");
  Webhook webhook{
      .participant = "house", .created_by = "awa", .created_at = now, .changed_with = {{"kofis", now}}};
  BOOST_TEST(state_of(webhook) == "enabled");
  BOOST_REQUIRE(remove("awa") == Errc::ok);
  give_role("awa", "admin");
  BOOST_TEST(state_of(webhook) == "paused");
  BOOST_TEST(with_pause(webhook, records()).paused_by == "awa");

  webhook.resumed_after = last_departure(webhook, records()).at;
  BOOST_TEST(state_of(webhook) == "enabled");
  give_role("kofi", "operator");
  BOOST_TEST(with_pause(webhook, records()).paused_by == "kofi");
}

BOOST_FIXTURE_TEST_CASE(no_client_has_the_servers_name_and_a_stored_one_cannot_act, Leaving) {
  const std::string value = R"({"participant":"house","role":"admin"})";
  BOOST_TEST(to_string(change({"kofi", "client", "settled", value})) == "invalid_value");

  LedgerSnapshot stored;
  stored.records.add({.kind = "client", .name = "settled", .version = 1, .value = value});
  begin_with(std::move(stored));
  BOOST_TEST(records().in_force("client", "settled", now) != nullptr);
  BOOST_TEST(!client_from(records(), "settled", now));
  BOOST_TEST(
      book.change_record({.caller = "kofi", .kind = "client", .name = "settled"}, batch).refusals.empty());
  BOOST_TEST(records().in_force("client", "settled", now) == nullptr);
}

BOOST_AUTO_TEST_SUITE_END()
}  // namespace settled
