// Which folder may include which: the table of docs/inside/architecture.md, checked on each include line of
// the tree.
#include <boost/test/unit_test.hpp>

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <functional>
#include <map>
#include <regex>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace fs = std::filesystem;

BOOST_AUTO_TEST_SUITE(include_rules_test)

namespace {

using Folders = std::set<std::string>;

/// A folder may include itself and these. Folders that are not named here (apps, tools, tests) may include
/// all.
const std::map<std::string, Folders>& rules() {
  static const std::map<std::string, Folders> table{
      {"text", {}},
      {"domain", {"text"}},
      {"formats", {"domain", "text"}},
      {"messages", {"domain", "text"}},
      {"telemetry", {"text"}},
      {"security", {"domain", "text", "telemetry"}},
      {"config", {"domain", "security", "text", "telemetry"}},
      {"postgres", {"text", "telemetry"}},
      {"ledger", {"domain", "messages", "security", "text", "telemetry"}},
      {"storage", {"ledger", "domain", "messages", "security", "text", "telemetry"}},
      {"connectors", {"config", "domain", "formats", "messages", "security", "text", "telemetry"}},
      {"delivery", {"connectors", "config", "domain", "messages", "security", "text", "telemetry"}},
      {"actors", {"domain", "formats", "messages", "connectors", "delivery", "text", "telemetry"}},
      {"port", {"domain", "text"}},
      {"api", {"domain", "messages", "security", "text", "telemetry"}},
      {"http", {"api", "port", "domain", "formats", "messages", "security", "text", "telemetry"}},
      {"rpc", {"api", "port", "domain", "messages", "security", "text", "telemetry"}},
      {"cluster", {"port", "domain", "messages", "security", "text", "telemetry"}},
      {"runtime",
       {"text", "domain", "formats", "messages", "telemetry", "security", "config", "postgres", "ledger",
        "storage", "connectors", "delivery", "actors", "port", "api", "http", "rpc", "cluster"}},
  };
  return table;
}

/// All folders with sources of ours.
const Folders all_folders = [] {
  Folders all{"apps", "tools", "tests"};
  for (const auto& [folder, may_include] : rules()) all.insert(folder);
  return all;
}();

struct Include {
  std::string file;    // "actors/settlement.cpp"
  std::string folder;  // "actors"
  int line = 0;
  std::string included;  // "domain/money.hpp", "caf/all.hpp"
};

std::vector<Include> includes_of(const fs::path& file, const std::string& name) {
  static const std::regex pattern(R"re(^\s*#\s*include\s*[<"]([^>"]+)[>"])re");
  std::vector<Include> out;
  std::ifstream in(file);
  std::string text;
  for (int line = 1; std::getline(in, text); ++line) {
    std::smatch match;
    if (text.find("include") != std::string::npos && std::regex_search(text, match, pattern))
      out.push_back({name, name.substr(0, name.find('/')), line, match[1]});
  }
  return out;
}

const std::vector<Include>& all_includes() {
  static const auto all = [] {
    const char* source = std::getenv("SETTLED_SOURCE");
    BOOST_REQUIRE_MESSAGE(source, "SETTLED_SOURCE names the source tree");
    std::vector<Include> out;
    for (const auto& folder : all_folders) {
      auto root = fs::path(source) / folder;
      if (!fs::exists(root)) continue;
      for (const auto& entry : fs::recursive_directory_iterator(root)) {
        auto ending = entry.path().extension();
        if (ending != ".hpp" && ending != ".cpp") continue;
        auto found = includes_of(entry.path(), fs::relative(entry.path(), source).generic_string());
        out.insert(out.end(), found.begin(), found.end());
      }
    }
    return out;
  }();
  return all;
}

/// The folder of ours that an include line names; empty for the world's headers.
std::string our_folder(const std::string& included) {
  auto folder = included.substr(0, included.find('/'));
  return included.find('/') != std::string::npos && all_folders.contains(folder) ? folder : "";
}

bool may_do_all(const Include& i) { return !rules().contains(i.folder); }

void check(const std::string& rule, const std::function<bool(const Include&)>& broken) {
  for (const auto& i : all_includes())
    BOOST_TEST(!broken(i), i.file << ':' << i.line << ": includes " << i.included << ". " << rule);
}

}  // namespace

BOOST_AUTO_TEST_CASE(the_tree_is_there) {
  // A wrong path would let every rule hold.
  BOOST_TEST(all_includes().size() > 50U);
}

BOOST_AUTO_TEST_CASE(each_folder_knows_only_whom_it_may) {
  check("See docs/inside/architecture.md, \"Which folder may include which\".", [](const Include& i) {
    auto to = our_folder(i.included);
    return !may_do_all(i) && !to.empty() && to != i.folder && !rules().at(i.folder).contains(to);
  });
}

BOOST_AUTO_TEST_CASE(the_use_cases_know_no_protocol) {
  BOOST_TEST(std::ranges::count(all_includes(), "api", &Include::folder) > 20);
  check("A front calls api/, never the other way round.", [](const Include& i) {
    return i.folder == "api" && (our_folder(i.included) == "http" || our_folder(i.included) == "port" ||
                                 i.included.starts_with("boost/beast"));
  });
}

BOOST_AUTO_TEST_CASE(use_cases_and_handlers_compile_without_caf) {
  // These two only declare the names with which an actor's interface is written.
  static const Folders declarations{"caf/fwd.hpp", "caf/replies_to.hpp"};
  std::set<std::string> with_caf;  // the files that include it, directly or through other headers
  const auto brings_caf = [&](const Include& i) {
    return with_caf.contains(i.included) ||
           (i.included.starts_with("caf/") && !declarations.contains(i.included));
  };
  for (bool has_grown = true; std::exchange(has_grown, false);)
    for (const auto& i : all_includes())
      if (brings_caf(i) && with_caf.insert(i.file).second) has_grown = true;
  BOOST_TEST(with_caf.contains("api/front/front_actor.cpp"));

  check("Ask an actor through api/front/front_context.hpp.", [&](const Include& i) {
    const bool runs_the_front_actor =
        i.file.starts_with("api/front/") || i.file.starts_with("http/front/front.");
    return (i.folder == "api" || i.folder == "http" || i.folder == "rpc") && !runs_the_front_actor &&
           brings_caf(i);
  });
}

BOOST_AUTO_TEST_CASE(nothing_includes_runtime_but_programs_and_tests) {
  check("Only apps/, tools/ and tests may.", [](const Include& i) {
    return our_folder(i.included) == "runtime" && !may_do_all(i) && i.folder != "runtime";
  });
}

BOOST_AUTO_TEST_CASE(only_config_and_runtime_see_the_settings_of_the_whole_program) {
  check("Take a struct of your own settings. A connector describes its settings with config/setting.hpp.",
        [](const Include& i) {
          return i.included == "config/config.hpp" && !may_do_all(i) && i.folder != "config" &&
                 i.folder != "runtime";
        });
}

BOOST_AUTO_TEST_CASE(nothing_includes_tests_or_apps) {
  check("They are at the end of the chain.", [](const Include& i) {
    auto to = our_folder(i.included);
    return (to == "tests" || to == "apps" || to == "tools") && !may_do_all(i);
  });
}

BOOST_AUTO_TEST_CASE(only_runtime_and_programs_name_an_implementation) {
  static const std::regex implementation(R"((^|/)(pg|vault|pkcs11)_[^/]*$)");
  check("Name the interface, so that a test can put another in its place.", [](const Include& i) {
    auto to = our_folder(i.included);
    return std::regex_search(i.included, implementation) && !to.empty() && to != i.folder && !may_do_all(i) &&
           i.folder != "runtime";
  });
}

BOOST_AUTO_TEST_CASE(heavy_headers_stay_in_source_files) {
  // Seconds per include: they belong into the one file that needs them.
  static const Folders heavy{"caf/all.hpp", "httplib.h", "boost/beast.hpp", "nlohmann/json.hpp"};
  check("Move it into a .cpp or a private *_impl.hpp.", [](const Include& i) {
    return heavy.contains(i.included) && i.file.ends_with(".hpp") && !i.file.ends_with("_impl.hpp");
  });
}

BOOST_AUTO_TEST_CASE(our_headers_are_named_from_the_top) {
  check("Write \"folder/file.hpp\".",
        [](const Include& i) { return i.included.starts_with("../") || i.included.starts_with("./"); });
}

BOOST_AUTO_TEST_SUITE_END()
