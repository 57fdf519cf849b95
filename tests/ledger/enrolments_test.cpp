// A person gets a passkey, and a merchant is added, in one commit each.
#include "domain/merchants/merchant_plan.hpp"
#include "domain/merchants/new_merchant.hpp"
#include "domain/wallets/fees.hpp"
#include "security/digest.hpp"
#include "tests/ledger/ledger_by_hand.hpp"

namespace settled {
BOOST_AUTO_TEST_SUITE(enrolments_test)
namespace {
using tests::xof;
constexpr Digest spoken{1, 2, 3};

struct Enrolling : tests::LedgerByHand {
  const PhoneNumber of_the_bakery{221770009201};

  Enrolling() {
    settings.two_people = true;
    restart();
  }
  const Records& records() const { return book.records().records(); }
  Errc code_of(const RecordsFound& found) {
    commit();
    return found.refusals.empty() ? Errc::ok : found.refusals.front().code;
  }
  Errc change(const Caller& caller, std::string_view kind, const std::string& name, std::string value) {
    return code_of(book.change_record({caller, std::string(kind), name, std::move(value)}, batch));
  }
  static Invitation of_an_admin(const std::string& id, const std::string& client,
                                const std::string& participant = "house") {
    return {
        .id = id,
        .client = client,
        .participant = participant,
        .new_client = R"({"participant":")" + participant + R"(","name":"A","role":"admin","person":true})"};
  }
  Errc invite(const Invitation& invitation, const Caller& inviter = Caller::a_person("default")) {
    return change(inviter, invitation_type.name, invitation.id, value_of(invitation));
  }
  Errc accept(const std::string& id) {
    return code_of(book.enrolments.accept_invitation({id, {"c", "k", "https://pay.example"}, spoken}, batch));
  }
  Errc approve(const RecordType& type, const std::string& name, const std::string& approver,
               const Digest& code = spoken) {
    const Record* proposal = records().proposed(type.name, name);
    return code_of(
        book.decide_record({.caller = Caller::a_person(approver),
                            .kind = std::string(type.name),
                            .name = name,
                            .digest = proposal ? sha256(shown_text(*proposal, records())) : Digest{},
                            .code = code},
                           batch));
  }
  void enrol(const std::string& id, const std::string& client) {
    BOOST_REQUIRE(invite(of_an_admin(id, client)) == Errc::ok && accept(id) == Errc::ok);
    BOOST_REQUIRE(approve(invitation_type, id, "approver") == Errc::ok);
  }
  bool has_access(const std::string& id) const {
    const auto key = access_key_from(records(), id);
    return key && !key->proposed && !key->has_ended(now) && client_from(records(), key->client, now);
  }

  RecordsFound request_bakery(const std::string& account_number = "SN08SN0100152000048500003035") {
    const NewMerchant bakery{
        .id = "bakery",
        .name = "Bakery",
        .number = of_the_bakery,
        .currency = xof,
        .percent = "1.5",
        .plan = R"({"merchant":"bakery","currency":"XOF","bank_account":{"name":"Bakery","bank":"DAKRSNDA",)"
                R"("account_number":")" +
                account_number + R"("}})",
        .invitation = of_an_admin("first", "fatou@bakery", "bakery")};
    return book.change_record(
        {Caller::a_person("default"), std::string(new_merchant_type.name), bakery.id, value_of(bakery)},
        batch);
  }
  bool has_any_of_the_bakery() const {
    return !records().names("participant").empty() || !records().names("fee_schedule").empty() ||
           !records().names("merchant_plan").empty() || !records().names("invitation").empty();
  }
};
}  // namespace

BOOST_FIXTURE_TEST_CASE(a_passkey_has_no_rights_until_another_person_enters_its_code, Enrolling) {
  BOOST_REQUIRE(invite(of_an_admin("one", "awa")) == Errc::ok && accept("one") == Errc::ok);
  BOOST_TEST((approve(invitation_type, "one", "default") == Errc::same_person));
  BOOST_TEST((approve(invitation_type, "one", "approver", {}) == Errc::wrong_code));
  BOOST_TEST(records().names("client").empty());
  BOOST_TEST(records().names("key").empty());
  BOOST_TEST((approve(invitation_type, "one", "approver") == Errc::ok));
  restart();
  BOOST_TEST(has_access("one"));
  BOOST_TEST(access_key_from(records(), "one").value().made_alone_by.empty());
}

BOOST_FIXTURE_TEST_CASE(an_invitation_works_once_and_for_three_days, Enrolling) {
  for (const char* name : {"early", "late"}) BOOST_REQUIRE(invite(of_an_admin(name, name)) == Errc::ok);
  now += 3 * one_day - 1;
  BOOST_TEST((accept("early") == Errc::ok));
  BOOST_TEST((accept("early") == Errc::invitation_invalid));
  ++now;
  BOOST_TEST((accept("late") == Errc::invitation_invalid));
}

BOOST_FIXTURE_TEST_CASE(the_fifth_wrong_code_cancels_that_invitation_alone, Enrolling) {
  for (const char* name : {"one", "two"})
    BOOST_REQUIRE(invite(of_an_admin(name, name)) == Errc::ok && accept(name) == Errc::ok);
  for (int n = 0; n < 4; ++n)
    for (const char* name : {"one", "two"})
      BOOST_TEST((approve(invitation_type, name, "approver", sha256("wrong")) == Errc::wrong_code));
  BOOST_TEST((approve(invitation_type, "one", "approver", sha256("wrong")) == Errc::wrong_code));
  BOOST_TEST((approve(invitation_type, "one", "approver") == Errc::already_resolved));
  BOOST_TEST((accept("one") == Errc::invitation_invalid));
  BOOST_TEST((approve(invitation_type, "two", "approver") == Errc::ok));
}

BOOST_FIXTURE_TEST_CASE(an_invitation_ends_with_the_access_of_its_inviter, Enrolling) {
  enrol("awas", "awa");
  for (const char* name : {"open", "waiting"})
    BOOST_REQUIRE(invite(of_an_admin(name, name), Caller::a_person("awa")) == Errc::ok);
  BOOST_REQUIRE(accept("waiting") == Errc::ok);
  BOOST_REQUIRE(change("default", "client", "awa", "") == Errc::ok);
  BOOST_TEST((accept("open") == Errc::invitation_invalid));
  BOOST_TEST((invitation_from(records(), "waiting").value().state == InvitationState::cancelled));
  BOOST_TEST((approve(invitation_type, "waiting", "approver") == Errc::already_resolved));
}

BOOST_FIXTURE_TEST_CASE(a_second_invitation_for_a_new_person_is_void_once_that_person_exists, Enrolling) {
  BOOST_REQUIRE(invite(of_an_admin("lost", "awa")) == Errc::ok);
  enrol("found", "awa");
  BOOST_TEST((accept("lost") == Errc::invitation_invalid));
}

BOOST_FIXTURE_TEST_CASE(a_stolen_passkey_takes_its_invitations_and_their_passkeys_with_it, Enrolling) {
  enrol("stolen", "awa");
  const Micros since = now += one_hour;
  for (const char* name : {"open", "waiting", "approved"}) {
    Invitation invitation = of_an_admin(name, name);
    invitation.made_with = "stolen";
    BOOST_REQUIRE(invite(invitation, Caller::a_person("awa")) == Errc::ok);
  }
  BOOST_REQUIRE(accept("waiting") == Errc::ok && accept("approved") == Errc::ok);
  BOOST_REQUIRE(approve(invitation_type, "approved", "approver") == Errc::ok);
  const auto ended = book.rule_operations.revoke_stolen_key({"default", "stolen", since}, {}, batch);
  BOOST_TEST(ended.made.invitations == std::vector<std::string>{"open"});
  for (const char* name : {"open", "waiting"})
    BOOST_TEST((invitation_from(records(), name).value().state == InvitationState::cancelled), name);
  BOOST_TEST(!has_access("approved"));
}

BOOST_FIXTURE_TEST_CASE(a_key_that_a_person_makes_with_a_passkey_needs_an_approver, Enrolling) {
  enrol("passkey", "awa");
  const auto make_key = [&](const std::string& id, const std::string& made_with) {
    const AccessKey key{.id = id, .client = "awa", .digest = sha256(id), .made_with = made_with};
    return change(Caller::a_person("awa"), key_type.name, id, value_of(key));
  };
  BOOST_REQUIRE(make_key("first", "passkey") == Errc::ok);
  BOOST_TEST(!has_access("first"));
  BOOST_REQUIRE(approve(key_type, "first", "approver") == Errc::ok);
  BOOST_REQUIRE(make_key("second", "first") == Errc::ok);
  BOOST_TEST(has_access("second"));
}

BOOST_FIXTURE_TEST_CASE(one_approval_adds_a_merchant_with_all_that_it_needs, Enrolling) {
  BOOST_REQUIRE(code_of(request_bakery()) == Errc::ok);
  BOOST_TEST((code_of(request_bakery()) == Errc::sent_twice));
  BOOST_TEST((approve(new_merchant_type, "bakery", "default") == Errc::same_person));
  BOOST_TEST(!has_any_of_the_bakery());
  const auto commits = batch.number;
  BOOST_REQUIRE(approve(new_merchant_type, "bakery", "approver") == Errc::ok);
  BOOST_TEST(batch.number == commits + 1);
  restart();
  const AccountId wallet = AccountId::from(records().names("merchant_plan").at(0)).value();
  BOOST_TEST(book.accounts.account(wallet).value().owner == "bakery");
  BOOST_TEST(merchant_plan(records(), wallet, now).value().payee.bank == "DAKRSNDA");
  BOOST_TEST(fee_for(records(), {10'000, xof}, now, Charged::collection, "bakery")->minor == 150);
  // The institution's admin has seen the link, so the merchant's first admin needs an approver too.
  BOOST_TEST((accept("first") == Errc::ok));
  BOOST_TEST(!has_access("first"));
}

BOOST_FIXTURE_TEST_CASE(a_merchant_with_one_wrong_part_leaves_nothing, Enrolling) {
  for (const char* mistyped : {"SN00SN0100152000048500003035", "SNO8SN0100152000048500003035"})
    BOOST_TEST(request_bakery(mistyped).refusals.at(0).field == "/value/plan/bank_account/account_number");
  BOOST_REQUIRE(code_of(request_bakery()) == Errc::ok);
  book.accounts.open_account(
      {id()}, {"ops", {.kind = AccountKind::wallet, .phone = of_the_bakery, .currency = xof}}, batch);
  BOOST_TEST((approve(new_merchant_type, "bakery", "approver") == Errc::account_exists));
  BOOST_TEST(!has_any_of_the_bakery());
}

BOOST_AUTO_TEST_CASE(a_name_gives_an_id_in_plain_letters) {
  BOOST_TEST(*id_for_name("Aïssatou N'Diaye") == "aissatou-ndiaye");
  BOOST_TEST(*id_for_name(" Pêcheries & Cie, 2 ") == "pecheries-cie-2");
  BOOST_TEST(!id_for_name("李"));
}

BOOST_AUTO_TEST_SUITE_END()
}  // namespace settled
