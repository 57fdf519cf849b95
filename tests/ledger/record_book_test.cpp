#include "ledger/state/record_book.hpp"

#include "domain/records/json_fields.hpp"
#include "security/digest.hpp"

#include <boost/test/unit_test.hpp>

#include <array>

using namespace settled;

BOOST_AUTO_TEST_SUITE(record_book_test)

namespace {
void check_fee(const RecordCheck& check) {
  JsonFields(check.value, "", {"percent"}, check.problems).text("percent", true);
}
const std::array types{RecordType{.name = "fee", .purpose = "", .check = check_fee, .two_people = true},
                       RecordType{.name = "colour", .purpose = "", .check = check_fee, .at_once = true}};

struct Books {
  LedgerCore core{AccountTable{}, EventChain{}};
  LedgerBatch batch;
  RecordBook book{Records{}, types};
  Micros now = 1'000'000;

  RecordsFound change(const std::string& kind, std::string value, const std::string& caller = "awa",
                      bool person = true, Micros from = 0) {
    return book.change(
        {person ? Caller::a_person(caller) : Caller(caller), kind, "a", std::move(value), from, "because"},
        now, core, batch);
  }
  RecordsFound approve(const std::string& caller, Digest digest, bool person = true) {
    return book.decide({person ? Caller::a_person(caller) : Caller(caller), "fee", "a", true, digest, ""},
                       now, core, batch);
  }
  Digest shown() const { return sha256(shown_text(*book.records().proposed("fee", "a"), book.records())); }
  std::string fee() const {
    const Record* found = book.records().in_force("fee", "a", now);
    return found ? found->value : "none";
  }
};
Errc code(const RecordsFound& answer) { return answer.refusals.empty() ? Errc::ok : answer.refusals[0].code; }
const std::string one = R"({"percent":"1"})", two = R"({"percent":"2"})";
}  // namespace

BOOST_FIXTURE_TEST_CASE(a_change_holds_at_once_and_names_its_client_in_an_event, Books) {
  const auto answer = change("colour", one, "default", false);
  BOOST_TEST((code(answer) == Errc::ok));
  BOOST_TEST(answer.records.history("colour", "a").size() == 1U);
  BOOST_REQUIRE(batch.events.size() == 1U);
  BOOST_TEST(batch.events[0].kind == "record.changed");
  BOOST_TEST(batch.events[0].payload ==
             R"({"kind":"colour","name":"a","version":1,"by":"default","reason":"because",)"
             R"("before":null,"value":{"percent":"1"},"client":"settled"})");
  BOOST_TEST(batch.records.size() == 1U);
}

BOOST_FIXTURE_TEST_CASE(the_same_value_again_is_no_new_version, Books) {
  change("colour", one);
  BOOST_TEST(change("colour", one).records.history("colour", "a").size() == 1U);
  BOOST_TEST(change("colour", two).records.history("colour", "a").size() == 2U);
  BOOST_TEST(change("colour", one).records.history("colour", "a").size() == 3U);
}

BOOST_FIXTURE_TEST_CASE(a_refused_change_leaves_no_trace, Books) {
  const auto answer = change("colour", R"({"percent":7,"x":1})");
  BOOST_REQUIRE(answer.refusals.size() == 2U);
  BOOST_TEST(answer.refusals[0].field == "/value/x");
  BOOST_TEST(answer.refusals[1].field == "/value/percent");
  BOOST_TEST((code(change("colour", "[]")) == Errc::wrong_type));
  BOOST_TEST((code(change("colour", "")) == Errc::not_found));
  BOOST_TEST((code(change("taste", one)) == Errc::not_found));
  BOOST_TEST((code(change("colour", one, "awa", true, now + 5)) == Errc::invalid_value));
  BOOST_TEST(batch.empty());
  BOOST_TEST(batch.records.empty());
}

BOOST_FIXTURE_TEST_CASE(what_money_depends_on_holds_only_after_a_second_person_has_approved_it, Books) {
  BOOST_TEST((code(change("fee", one, "robot", false)) == Errc::forbidden));
  change("fee", one, "awa");
  BOOST_TEST(fee() == "none");
  BOOST_TEST((code(approve("awa", shown())) == Errc::same_person));
  BOOST_TEST((code(approve("robot", shown(), false)) == Errc::forbidden));
  BOOST_TEST((code(approve("kofi", Digest{})) == Errc::digest_mismatch));
  BOOST_TEST(fee() == "none");
  now += 10;
  const auto answer = approve("kofi", shown());
  BOOST_TEST((code(answer) == Errc::ok));
  BOOST_TEST(fee() == one);
  const Record& approved = answer.records.history("fee", "a").back();
  BOOST_TEST(approved.changed_by == "awa");
  BOOST_TEST(approved.approved_by == "kofi");
  BOOST_TEST(approved.valid_from == now);
  BOOST_TEST((code(approve("kofi", Digest{})) == Errc::already_resolved));
}

BOOST_FIXTURE_TEST_CASE(the_digest_of_a_replaced_proposal_approves_nothing, Books) {
  change("fee", one);
  const auto read = shown();
  change("fee", two);
  BOOST_TEST((code(approve("kofi", read)) == Errc::digest_mismatch));
  approve("kofi", shown());
  BOOST_TEST(fee() == two);
}

BOOST_FIXTURE_TEST_CASE(a_removal_takes_two_people_as_well_and_can_be_rejected, Books) {
  change("fee", one);
  approve("kofi", shown());
  change("fee", "");
  BOOST_TEST(fee() == one);
  BOOST_TEST((code(book.decide({Caller::a_person("kofi"), "fee", "a", false, {}, "no"}, now, core, batch)) ==
              Errc::ok));
  BOOST_TEST(fee() == one);
  change("fee", "");
  approve("kofi", shown());
  BOOST_TEST(fee() == "none");
}

BOOST_AUTO_TEST_SUITE_END()
