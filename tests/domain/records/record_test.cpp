#include "domain/access/access.hpp"
#include "domain/records/json_fields.hpp"

#include <boost/test/unit_test.hpp>

using namespace settled;

BOOST_AUTO_TEST_SUITE(record_test)

namespace {
Record version(std::int64_t number, std::string value, Micros valid_from,
               RecordState state = RecordState::in_force) {
  return {"fee", "standard", number, state, std::move(value), valid_from, "awa", "", "", valid_from};
}

std::string holds(const Records& records, Micros now) {
  const Record* found = records.in_force("fee", "standard", now);
  return found ? found->value : "nothing";
}

/// The problems of a new value: "/bic: invalid_value".
std::vector<std::string> problems(const RecordType& type, const std::string& name, std::string_view json,
                                  const Records& records = {}) {
  const auto value = json_value_from(json);
  BOOST_REQUIRE(value);
  std::vector<Refusal> found;
  type.check({name, *value, records, 1, found});
  std::vector<std::string> texts;
  texts.reserve(found.size());
  for (const Refusal& one : found) texts.push_back(one.field + ": " + std::string(to_string(one.code)));
  return texts;
}
using Texts = std::vector<std::string>;

Records two_participants() {
  Records records;
  records.add({"participant", "abidjan", 1, RecordState::in_force,
               R"({"kind":"bank","name":"Banque d'Abidjan","bic":"ABIDCIAB"})", 1, "default", "", "", 1});
  records.add({"participant", "teranga", 1, RecordState::in_force, R"({"kind":"merchant","name":"Teranga"})",
               1, "default", "", "", 1});
  return records;
}
}  // namespace

BOOST_AUTO_TEST_CASE(a_planned_change_holds_from_its_date_on_whatever_changes_before) {
  Records records;
  records.add(version(1, "old", 10));
  records.add(version(2, "planned", 100));
  records.add(version(3, "corrected", 20));
  BOOST_TEST(holds(records, 9) == "nothing");
  BOOST_TEST(holds(records, 10) == "old");
  BOOST_TEST(holds(records, 20) == "corrected");
  BOOST_TEST(holds(records, 99) == "corrected");
  BOOST_TEST(holds(records, 100) == "planned");
  records.add(version(4, "planned better", 100));
  BOOST_TEST(holds(records, 100) == "planned better");
}

BOOST_AUTO_TEST_CASE(a_proposal_holds_nothing_and_a_removal_ends_the_record) {
  Records records;
  records.add(version(1, "old", 10));
  records.add(version(2, "new", 20, RecordState::proposed));
  BOOST_TEST(holds(records, 30) == "old");
  BOOST_REQUIRE(records.proposed("fee", "standard"));
  records.add(version(3, "new", 20, RecordState::rejected));
  BOOST_TEST(!records.proposed("fee", "standard"));
  BOOST_TEST(holds(records, 30) == "old");
  records.add(version(4, "", 40));
  BOOST_TEST(holds(records, 39) == "old");
  BOOST_TEST(holds(records, 40) == "nothing");
  BOOST_TEST(records.in_force("fee", 30).size() == 1U);
  BOOST_TEST(records.in_force("fee", 40).empty());
  BOOST_TEST(records.history("fee", "standard").size() == 4U);
}

BOOST_AUTO_TEST_CASE(versions_have_no_gaps) {
  Records records;
  BOOST_CHECK_THROW(records.add(version(2, "new", 1)), std::logic_error);
}

BOOST_AUTO_TEST_CASE(json_is_read_with_its_escapes_and_nothing_else_is_json) {
  const auto value = json_value_from(R"( {"a\n":[1.50,-0,true,null,"\u00e9\ud83d\ude00/"],"b":{}} )");
  BOOST_REQUIRE(value);
  const JsonValue* list = value->member("a\n");
  BOOST_REQUIRE(list);
  BOOST_REQUIRE(list->below.size() == 5U);
  BOOST_TEST(list->below[0].text == "1.50");
  BOOST_TEST(list->below[4].text == "é😀/");
  BOOST_TEST((value->member("b")->kind == JsonValue::Kind::object));
  for (const char* wrong : {"", "{", "[1,]", "{\"a\"}", "01", "1.", "\"\\ud83d\"", "\"\\u0000\"", "tru",
                            "1 2", "\"a\nb\"", "{\"a\":1,}", "\"\xff\"", "-"})
    BOOST_TEST(!json_value_from(wrong), wrong);
  BOOST_TEST(!json_value_from(std::string(100, '[') + std::string(100, ']')));
}

BOOST_AUTO_TEST_CASE(all_problems_of_a_value_are_told_at_once) {
  BOOST_TEST(problems(participant_type, "dakar", R"({"kind":"shop","bic":"dakar","nam":"x"})") ==
                 (Texts{"/nam: unknown_field", "/name: missing_field", "/kind: invalid_value",
                        "/bic: invalid_value"}),
             boost::test_tools::per_element());
  BOOST_TEST(problems(participant_type, "Da kar", R"({"kind":"bank","name":"Dakar"})") ==
                 (Texts{"path:name: invalid_value", "/bic: missing_field"}),
             boost::test_tools::per_element());
}

BOOST_AUTO_TEST_CASE(a_bank_is_one_participant) {
  const auto records = two_participants();
  const auto value = R"({"kind":"bank","name":"The same","bic":"ABIDCIAB"})";
  BOOST_TEST(problems(participant_type, "other", value, records) == Texts{"/bic: invalid_value"},
             boost::test_tools::per_element());
  BOOST_TEST(problems(participant_type, "abidjan", value, records).empty());
}

BOOST_AUTO_TEST_CASE(a_client_has_only_scopes_of_its_role_and_participant) {
  const auto records = two_participants();
  const auto of = [&](const char* json) { return problems(client_type, "erp", json, records); };
  BOOST_TEST(of(R"({"participant":"abidjan","role":"operator"})").empty());
  BOOST_TEST(of(R"({"participant":"house","role":"approver","scopes":["approve"],"person":true})").empty());
  BOOST_TEST(
      of(R"({"participant":"abidjan","role":"viewer","scopes":["settlements:read","approve","settlements:write"]})") ==
          (Texts{"/scopes/1: invalid_value", "/scopes/2: invalid_value"}),
      boost::test_tools::per_element());
  BOOST_TEST(of(R"({"participant":"nobody","role":"king"})") ==
                 (Texts{"/participant: invalid_value", "/role: invalid_value"}),
             boost::test_tools::per_element());
  BOOST_TEST(problems(client_type, "default", R"({"participant":"house","role":"admin"})") ==
                 Texts{"path:name: invalid_value"},
             boost::test_tools::per_element());
}

// Otherwise the new participant could read the answers to the orders of the old one.
BOOST_AUTO_TEST_CASE(a_client_never_changes_its_participant_even_after_a_removal) {
  auto records = two_participants();
  records.add({"client", "erp", 1, RecordState::in_force, R"({"participant":"abidjan","role":"operator"})", 1,
               "default", "", "", 1});
  records.add({"client", "erp", 2, RecordState::in_force, "", 1, "default", "", "", 1});
  BOOST_TEST(problems(client_type, "erp", R"({"participant":"teranga","role":"operator"})", records) ==
                 Texts{"/participant: invalid_value"},
             boost::test_tools::per_element());
  BOOST_TEST(problems(client_type, "erp", R"({"participant":"abidjan","role":"viewer"})", records).empty());
}

BOOST_AUTO_TEST_CASE(a_client_sees_its_own_bank_and_a_client_without_a_bank_sees_none) {
  auto records = two_participants();
  const auto add = [&](const char* name, const char* value) {
    records.add({"client", name, 1, RecordState::in_force, value, 1, "default", "", "", 1});
  };
  add("erp", R"({"participant":"abidjan","role":"operator"})");
  add("shop", R"({"participant":"teranga","role":"admin"})");
  add("awa", R"({"participant":"house","role":"approver","person":true})");
  add("narrow", R"({"participant":"house","role":"admin","scopes":["accounts:read"]})");
  const auto erp = client_from(records, "erp", 2), shop = client_from(records, "shop", 2),
             awa = client_from(records, "awa", 2), narrow = client_from(records, "narrow", 2);
  BOOST_REQUIRE((erp && shop && awa && narrow));
  BOOST_TEST(erp->bank == "ABIDCIAB");
  BOOST_TEST(erp->scopes.has(Scope::settlements_write));
  BOOST_TEST(!erp->scopes.has(Scope::operations_read));
  BOOST_TEST(shop->bank == no_bank);
  BOOST_TEST(!shop->scopes.has(Scope::clients_write));
  BOOST_TEST(awa->bank.empty());
  BOOST_TEST(awa->person);
  BOOST_TEST(awa->scopes.has(Scope::approve));
  BOOST_TEST(!awa->scopes.has(Scope::settlements_write));
  BOOST_TEST(narrow->scopes.has(Scope::accounts_read));
  BOOST_TEST(!narrow->scopes.has(Scope::settlements_read));
  BOOST_TEST(!client_from(records, "nobody", 2));
  records.add({"participant", "abidjan", 2, RecordState::in_force, "", 3, "default", "", "", 3});
  BOOST_TEST(!client_from(records, "erp", 3));
}

BOOST_AUTO_TEST_CASE(a_participant_has_a_name_at_the_hub_that_no_other_one_has) {
  auto records = two_participants();
  const auto client = R"({"participant":"teranga","role":"operator"})";
  records.add({"client", "till", 1, RecordState::in_force, client, 1, "default", "", "", 1});
  BOOST_TEST(client_from(records, "till", 2)->dfsp == "teranga");
  BOOST_TEST(house_admin("ops", true).dfsp == "");
  const auto named = [&](const std::string& dfsp) {
    return problems(participant_type, "mtn", R"({"kind":"merchant","name":"MTN","dfsp":")" + dfsp + "\"}",
                    records);
  };
  BOOST_TEST(named("mtn-ci").empty());
  BOOST_TEST(named("teranga") == Texts{"/dfsp: invalid_value"}, boost::test_tools::per_element());
  records.add({"participant", "mtn", 1, RecordState::in_force,
               R"({"kind":"wallet_operator","name":"MTN","dfsp":"mtn-ci"})", 1, "default", "", "", 1});
  BOOST_TEST(problems(participant_type, "mtn-ci", R"({"kind":"merchant","name":"x"})", records) ==
                 Texts{"/dfsp: invalid_value"},
             boost::test_tools::per_element());
}

BOOST_AUTO_TEST_SUITE_END()
