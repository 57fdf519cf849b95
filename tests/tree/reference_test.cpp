// The lists of the manual's reference are generated from the program. With SETTLED_WRITE_REFERENCE=1 these
// tests write them. The last column of a table is written by people: it is kept, and must not be empty.
#include "config/schema.hpp"
#include "domain/records/record.hpp"
#include "domain/webhooks/client_event.hpp"
#include "http/problem.hpp"

#include <boost/algorithm/string.hpp>
#include <boost/test/unit_test.hpp>
#include <fmt/format.h>

#include <cstdio>
#include <cstdlib>
#include <fstream>
#include <map>
#include <regex>

BOOST_AUTO_TEST_SUITE(reference_test)
namespace {
using namespace settled;
using Cells = std::vector<std::string>;

std::string source_file(const std::string& name) {
  const char* source = std::getenv("SETTLED_SOURCE");
  BOOST_REQUIRE_MESSAGE(source, "SETTLED_SOURCE names the source tree");
  return std::string(source) + '/' + name;
}

std::string text_of(const std::string& name) {
  std::ifstream in(source_file(name));
  BOOST_REQUIRE_MESSAGE(in, name << " can be read");
  return {std::istreambuf_iterator<char>(in), {}};
}

std::string as_code(std::string_view text) { return text.empty() ? "" : fmt::format("`{}`", text); }

/// Compares the text between the page's marks of this name with what `generate` makes of it.
void check_block(const std::string& page, const std::string& name, const auto& generate) {
  const auto mark = "<!-- generated: " + name + " -->\n\n";
  auto text = text_of(page);
  BOOST_REQUIRE_MESSAGE(text.find(mark) != std::string::npos, page << " has " << mark);
  const auto begin = text.find(mark) + mark.size(), size = text.find("\n<!-- end -->", begin) - begin;
  const std::string shown = text.substr(begin, size), wanted = generate(shown);
  if (std::getenv("SETTLED_WRITE_REFERENCE"))
    std::ofstream(source_file(page)) << text.replace(begin, size, wanted);
  else
    BOOST_TEST((shown == wanted),
               page << " is out of date. Run: SETTLED_WRITE_REFERENCE=1 ./dev test -R tree_reference");
}

/// The first cell of a row is its key. With `has_meanings`, the row gets the last cell that it has in the
/// page.
void check_table(const std::string& page, const std::string& name, const Cells& titles,
                 const std::vector<Cells>& rows, bool has_meanings = true) {
  BOOST_TEST(rows.size() > 10U);
  check_block(page, name, [&](const std::string& shown) {
    std::map<std::string, std::string> meanings;
    const std::regex row(R"(\| (`[^`]+`) \|(?:.* \|)? (.*) \|)");
    for (std::sregex_iterator at(shown.begin(), shown.end(), row), end; at != end; ++at)
      meanings[(*at)[1]] = (*at)[2];
    auto table = fmt::format("| {} |\n|", fmt::join(titles, " | "));
    for (std::size_t i = 0; i < titles.size(); ++i) table += "---|";
    for (Cells cells : rows) {
      if (has_meanings) {
        cells.push_back(meanings[cells.front()]);
        BOOST_TEST(!cells.back().empty(), page << " does not say what " << cells.front() << " means");
      }
      table += fmt::format("\n| {} |", fmt::join(cells, " | "));
    }
    return table + '\n';
  });
}

/// With the fields of the objects inside, as "fee_schedule: bands.flat".
void add_field_rows(std::vector<Cells>& rows, const std::string& before, std::span<const Field> fields) {
  for (const Field& field : fields) {
    const auto name = before + std::string(field.name);
    auto meaning = std::string(field.need == Field::Need::required ? "Required. " : "").append(field.meaning);
    if (!field.one_of.empty())
      meaning += " It is one of `" + boost::replace_all_copy(std::string(field.one_of), "|", "`, `") + "`.";
    rows.push_back({as_code(name), meaning});
    add_field_rows(rows, name + '.', field.below);
  }
}
}  // namespace

BOOST_AUTO_TEST_CASE(the_reference_has_each_setting_with_its_default) {
  std::vector<Cells> rows;
  const Config defaults;
  for (const Setting<Config>& one : config_settings()) {
    if (one.name.starts_with("supervision.")) continue;  // The page describes them once for all actors.
    auto allowed = boost::replace_all_copy(one.allowed, " | ", ", ");
    for (const auto& variable : one.variables) allowed += "; also set by " + as_code(variable);
    rows.push_back({as_code(one.name), as_code(one.show(defaults)), allowed});
  }
  std::ranges::stable_sort(rows, {}, [](const Cells& row) {
    return row[0].find('.') == std::string::npos ? "" : row[0].substr(0, row[0].find('.'));
  });
  check_table("docs/reference/all-settings.md", "settings",
              {"Setting", "Default", "Allowed values", "Meaning"}, rows);
}

BOOST_AUTO_TEST_CASE(the_reference_has_each_kind_of_record_with_its_fields) {
  std::vector<Cells> kinds, fields;
  for (const RecordType& type : record_types()) {
    const bool is_set_directly = !type.own_routes && type.changed_at.empty();
    kinds.push_back({as_code(type.name),
                     type.two_people ? "always"
                     : type.widens   ? "if it allows more"
                                     : "no",
                     is_set_directly ? "`record set`" : "its own command"});
    add_field_rows(fields, std::string(type.name) + ": ", type.fields);
  }
  std::ranges::sort(kinds);
  std::ranges::stable_sort(fields, {}, [](const Cells& row) { return row[0].substr(0, row[0].find(':')); });
  check_table("docs/reference/records.md", "kinds",
              {"Kind", "Dual approval", "Changed with", "Name and purpose"}, kinds);
  check_table("docs/reference/records.md", "fields", {"Kind: field", "Meaning"}, fields, false);
}

BOOST_AUTO_TEST_CASE(the_reference_has_each_error_code_with_its_status) {
  std::vector<Cells> rows;
  for (const Errc code : all_refusals())
    rows.push_back(
        {as_code(to_string(code)), std::to_string(http_status(code)), transient(code) ? "yes" : "no"});
  std::ranges::sort(rows);
  check_table("docs/reference/errors.md", "errors", {"Code", "HTTP status", "Retryable", "Meaning"}, rows);
}

BOOST_AUTO_TEST_CASE(the_reference_has_each_type_of_webhook_event) {
  std::vector<Cells> rows;
  for (const auto type : client_event_types()) rows.push_back({as_code(type)});
  check_table("docs/reference/events.md", "webhooks", {"Type", "Meaning"}, rows);
}

BOOST_AUTO_TEST_CASE(the_reference_has_each_metric_with_its_help) {
  // A server shows a metric only once it has a value, so they are taken from their declarations.
  const auto source = std::regex_replace(text_of("telemetry/metrics.cpp"), std::regex(R"("\s+")"), "");
  const std::regex metric(R"re((counter|gauge|histogram|summar)(?:s|ies)\(\s*"(\w+)",\s*"([^"]*)")re");
  std::vector<Cells> rows;
  for (std::sregex_iterator at(source.begin(), source.end(), metric), end; at != end; ++at)
    rows.push_back({as_code((*at)[2].str()), (*at)[1] == "summar" ? "summary" : (*at)[1].str(), (*at)[3]});
  std::ranges::sort(rows);
  check_table("docs/reference/metrics.md", "metrics", {"Metric", "Type", "Meaning"}, rows, false);
}

BOOST_AUTO_TEST_CASE(the_reference_has_each_command_and_each_flag_says_what_it_does) {
  std::string help;
  // NOLINTNEXTLINE(cert-env33-c): the shell finds the program.
  FILE* program = popen(R"("$SETTLED_BIN/settlectl" --help-markdown)", "r");
  BOOST_REQUIRE(program);
  for (int c = 0; (c = std::fgetc(program)) != EOF;) help += static_cast<char>(c);
  BOOST_REQUIRE(pclose(program) == 0);
  const std::regex unexplained(R"(\| `[^`]+` \|  \|)");
  for (std::sregex_iterator at(help.begin(), help.end(), unexplained), end; at != end; ++at)
    BOOST_ERROR("A flag has no help text: " << at->str());
  check_block("docs/reference/commands.md", "commands", [&](const std::string&) { return help; });
}

BOOST_AUTO_TEST_SUITE_END()
