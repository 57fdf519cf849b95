// The rows of domain/records/record_fields.hpp say what the readers do.
#include "domain/records/record.hpp"

#include <boost/test/unit_test.hpp>

#include <map>
#include <set>

using namespace settled;

BOOST_AUTO_TEST_SUITE(record_fields_test)

namespace {
/// The places of the problems with this code. Some kinds read a value only if its name is right.
std::set<std::string> places_of(Errc code, const RecordType& type, const std::string& json) {
  const auto value = json_value_from(json).value();
  std::set<std::string> places;
  for (const std::string name : {"XOF", "XOF-1", "SN", "default"}) {
    std::vector<Refusal> problems;
    type.check({name, value, Records(), 0, problems});
    for (const Refusal& one : problems)
      if (one.code == code) places.insert(one.field);
  }
  return places;
}

std::string object_with(const Field& field, const std::string& value) {
  const bool has_no_currency = field.name != "currency";
  return "{\"" + std::string(field.name) + "\":" + value + (has_no_currency ? R"(,"currency":"XOF"})" : "}");
}

std::string sample_of(const Field& field) {
  using enum Field::Holds;
  const std::map<Field::Holds, std::string> samples{
      {text, "\"1\""}, {number, "1"},        {text_or_number, "\"1\""}, {flag, "true"}, {object, "{}"},
      {texts, "[]"},   {text_by_name, "{}"}, {numbers, "[]"},           {objects, "[]"}};
  return samples.at(field.holds);
}
}  // namespace

BOOST_AUTO_TEST_CASE(each_reader_takes_the_type_that_its_rows_name) {
  for (const RecordType& type : record_types())
    for (const Field& field : type.fields)
      BOOST_TEST(places_of(Errc::wrong_type, type, object_with(field, sample_of(field))).empty(),
                 type.name << ": " << field.name);
}

BOOST_AUTO_TEST_CASE(each_reader_requires_the_fields_that_its_rows_require) {
  for (const RecordType& type : record_types()) {
    if (type.fields.empty()) continue;
    auto missing = places_of(Errc::missing_field, type, "{}");
    // What else a fraud rule needs depends on its check.
    if (type.name == "risk_rule")
      std::erase_if(missing, [](const auto& one) { return one == "/above" || one == "/currency"; });
    std::set<std::string> required;
    for (const Field& field : type.fields)
      if (field.need == Field::Need::required) required.insert('/' + std::string(field.name));
    BOOST_TEST((missing == required), type.name);
  }
}

BOOST_AUTO_TEST_CASE(each_reader_knows_the_fields_of_its_rows_and_no_other) {
  for (const RecordType& type : record_types()) {
    if (type.own_routes || !type.changed_at.empty()) continue;
    const bool is_strict = places_of(Errc::unknown_field, type, R"({"other":1})").contains("/other");
    BOOST_TEST(is_strict == !type.fields.empty(), type.name);
    for (const Field& field : type.fields)
      BOOST_TEST(!places_of(Errc::unknown_field, type, object_with(field, sample_of(field)))
                      .contains('/' + std::string(field.name)),
                 type.name << ": " << field.name);
  }
}

BOOST_AUTO_TEST_SUITE_END()
