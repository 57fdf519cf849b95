// The alerts and the dashboard name metrics, views of the console and sections of the runbook. All of them
// must exist.
#include "domain/concerns.hpp"

#include <boost/test/unit_test.hpp>

#include <cstdlib>
#include <fstream>
#include <iterator>
#include <regex>
#include <set>
#include <string>
#include <vector>

BOOST_AUTO_TEST_SUITE(monitoring_test)

namespace {
std::string text_of(const std::string& file) {
  const char* source = std::getenv("SETTLED_SOURCE");
  BOOST_REQUIRE_MESSAGE(source, "SETTLED_SOURCE names the source tree");
  std::ifstream in(std::string(source) + '/' + file);
  BOOST_REQUIRE_MESSAGE(in, file << " can be read");
  return {std::istreambuf_iterator<char>(in), {}};
}

/// The first group of each match.
std::set<std::string> found(const std::string& text, const std::string& pattern) {
  const std::regex wanted(pattern);
  std::set<std::string> all;
  for (std::sregex_iterator at(text.begin(), text.end(), wanted), end; at != end; ++at)
    all.insert((*at)[1].str());
  return all;
}

const std::set<std::string>& metrics() {
  static const auto all =
      found(text_of("telemetry/metrics.cpp"), R"re((?:counters|gauges|histograms|summaries)\(\s*"(\w+)")re");
  BOOST_REQUIRE(all.size() > 40U);
  return all;
}

/// One text for each alert.
std::vector<std::string> alerts() {
  const auto text = text_of("deploy/prometheus/alerts.yml");
  std::vector<std::string> all;
  for (auto at = text.find("- alert: "); at != std::string::npos;) {
    const auto next = text.find("- alert: ", at + 1);
    all.push_back(text.substr(at, next - at));
    at = next;
  }
  BOOST_REQUIRE(all.size() > 20U);
  return all;
}
}  // namespace

BOOST_AUTO_TEST_CASE(each_metric_that_an_alert_or_the_dashboard_names_exists) {
  for (const char* file : {"deploy/prometheus/alerts.yml", "deploy/grafana/settled.json"}) {
    const auto named = found(
        text_of(file), R"re(\b((?:settled|settlement|molam|nostro|vostro|process)_\w+?)(?:_bucket)?\b)re");
    BOOST_TEST(named.size() > 15U);
    for (const auto& name : named)
      BOOST_TEST((metrics().contains(name) || name == "settled_url"), file << " names " << name);
  }
}

BOOST_AUTO_TEST_CASE(each_metric_stands_in_the_reference) {
  const auto page = text_of("docs/reference/metrics.md");
  for (const auto& name : metrics()) BOOST_TEST(page.find('`' + name + '`') != std::string::npos, name);
}

BOOST_AUTO_TEST_CASE(each_alert_speaks_two_languages_and_leads_to_a_view_and_to_a_section_of_the_runbook) {
  const auto views = text_of("console/src/frame/views.ts");
  const auto english = text_of("docs/operate/runbook.md"), french = text_of("docs/fr/runbook.md");
  for (const auto& alert : alerts()) {
    const auto name = alert.substr(0, alert.find('\n'));
    for (const char* part : {"severity: ", " summary: ", " summary_fr: "})
      BOOST_TEST(alert.find(part) != std::string::npos, name << " has no" << part);
    const auto view = found(alert, R"re(settled_url \}\}/console/?(\w*))re");
    const auto section = found(alert, R"re(runbook: docs/operate/runbook\.md#([\w-]+))re");
    BOOST_REQUIRE_MESSAGE(view.size() == 1U && section.size() == 1U, name);
    BOOST_TEST((view.begin()->empty() || views.find(' ' + *view.begin() + ": ") != std::string::npos),
               name << ": the console has no view " << *view.begin());
    for (const auto* page : {&english, &french})
      BOOST_TEST(page->find("<a id=\"" + *section.begin() + "\">") != std::string::npos,
                 name << ": the runbook has no section " << *section.begin());
  }
}

BOOST_AUTO_TEST_CASE(each_kind_of_concern_has_its_row_in_the_manual_and_its_section_in_both_runbooks) {
  const auto page = text_of("docs/operate/monitoring.md");
  std::string with_own_alert = "|";
  for (const auto& kinds : found(text_of("deploy/prometheus/alerts.yml"), R"re(kind!~"([^"]+)")re"))
    with_own_alert += kinds + '|';
  for (const auto& row : settled::concern_rows()) {
    const std::string name(row.name), section(row.section);
    auto line = "[`" + name;
    line.append("`](runbook.md#")
        .append(section)
        .append(with_own_alert.find('|' + name + '|') == std::string::npos ? ") | " : ") * | ")
        .append(to_string(row.severity));
    BOOST_TEST(page.find(line) != std::string::npos, line);
    for (const char* runbook : {"docs/operate/runbook.md", "docs/fr/runbook.md"})
      BOOST_TEST(text_of(runbook).find("<a id=\"" + section + "\">") != std::string::npos,
                 runbook << " lacks " << section);
  }
}

BOOST_AUTO_TEST_CASE(each_alert_has_a_test) {
  const auto tests = text_of("deploy/prometheus/alerts_test.yml");
  for (const auto& name : found(text_of("deploy/prometheus/alerts.yml"), R"re(- alert: (\w+))re"))
    BOOST_TEST(tests.find('"' + name + '"') != std::string::npos, name);
}

BOOST_AUTO_TEST_SUITE_END()
