// The pages must be true of the code: states, paths and functions are compared with what is there.
#include "domain/settlements/settlement.hpp"

#include <boost/test/unit_test.hpp>

#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <regex>
#include <set>
#include <sstream>
#include <string>
#include <vector>

namespace fs = std::filesystem;
using namespace settled;

BOOST_AUTO_TEST_SUITE(docs_test)

namespace {

fs::path root() {
  const char* source = std::getenv("SETTLED_SOURCE");
  BOOST_REQUIRE_MESSAGE(source, "SETTLED_SOURCE names the source tree");
  return source;
}

std::string text_of(const fs::path& file) {
  std::ifstream in(file);
  BOOST_REQUIRE_MESSAGE(in, file << " can be read");
  std::ostringstream text;
  text << in.rdbuf();
  return text.str();
}

std::vector<fs::path> pages() {
  std::vector<fs::path> all{root() / "README.md"};
  for (const auto& entry : fs::recursive_directory_iterator(root() / "docs"))
    if (entry.path().extension() == ".md") all.push_back(entry.path());
  return all;
}

std::string_view name_of(Event event) {
  switch (event) {
    case Event::validate:
      return "validate";
    case Event::lock:
      return "lock";
    case Event::refuse:
      return "refuse";
    case Event::send:
      return "send";
    case Event::not_sent:
      return "not_sent";
    case Event::accept:
      return "accept";
    case Event::doubt:
      return "doubt";
    case Event::confirm:
      return "confirm";
    case Event::reject:
      return "reject";
    case Event::absent:
      return "absent";
    case Event::expire:
      return "expire";
    case Event::postpone:
      return "postpone";
    case Event::book:
      return "book";
    case Event::cancel:
      return "cancel";
    case Event::abandon:
      return "abandon";
  }
  return "";
}

std::string arrow(std::string_view from, std::string_view on, std::string_view to) {
  return std::string(from) + " --> " + std::string(to) + ": " + std::string(on);
}

}  // namespace

BOOST_AUTO_TEST_CASE(the_diagram_shows_exactly_the_transitions_of_the_table) {
  std::set<std::string> shown, real;
  const auto page = text_of(root() / "docs/inside/life-of-a-payment.md");
  const std::regex line(R"(([A-Z_]+) --> ([A-Z_]+): ([a-z_]+))");
  for (std::sregex_iterator at(page.begin(), page.end(), line), end; at != end; ++at)
    shown.insert(arrow((*at)[1].str(), (*at)[3].str(), (*at)[2].str()));
  for (const Transition& t : settlement_transitions)
    real.insert(arrow(to_string(t.from), name_of(t.on), to_string(t.to)));
  BOOST_TEST(shown == real, boost::test_tools::per_element());
}

BOOST_AUTO_TEST_CASE(every_file_that_a_page_names_is_there) {
  const std::regex path(
      R"(`([A-Za-z0-9_.\-]+(?:/[A-Za-z0-9_.\-]+)+\.(?:cpp|hpp|sql|md|sh|txt|cmake|csv|xml))`)");
  std::size_t named = 0;
  for (const auto& page : pages()) {
    const auto text = text_of(page);
    for (std::sregex_iterator at(text.begin(), text.end(), path), end; at != end; ++at, ++named)
      BOOST_TEST(fs::exists(root() / (*at)[1].str()), page.filename() << " names " << (*at)[1].str());
  }
  BOOST_TEST(named > 50U);  // a pattern that finds nothing would find nothing wrong
}

// "`Front::handle` in `http/front/front.cpp`": the last name stands in that file.
BOOST_AUTO_TEST_CASE(every_function_that_a_page_names_is_in_its_file) {
  const std::regex place(R"(`([A-Za-z_:]+)`(?:, `[A-Za-z_:]+`)* in `([a-z0-9_/]+\.[ch]pp)`)");
  std::size_t named = 0;
  for (const auto& page : pages()) {
    const auto text = text_of(page);
    for (std::sregex_iterator at(text.begin(), text.end(), place), end; at != end; ++at, ++named) {
      auto name = (*at)[1].str();
      if (const auto colon = name.rfind(':'); colon != std::string::npos) name.erase(0, colon + 1);
      const auto file = (*at)[2].str();
      BOOST_TEST(text_of(root() / file).find(name) != std::string::npos,
                 page.filename() << ": there is no " << name << " in " << file);
    }
  }
  BOOST_TEST(named > 20U);  // a pattern that finds nothing would find nothing wrong
}

// The tree explains itself: a source names no page that a reader does not have.
BOOST_AUTO_TEST_CASE(every_page_that_a_source_names_is_there) {
  const std::regex page(R"(([A-Za-z0-9_/.\-]+\.md))");
  for (auto entry = fs::recursive_directory_iterator(root()); entry != std::default_sentinel; ++entry) {
    const auto name = entry->path().lexically_relative(root()).generic_string();
    // A released migration is never edited.
    if (name == "build" || name == ".git" || name == "storage/migrations") entry.disable_recursion_pending();
    if (const auto ending = entry->path().extension();
        ending != ".cpp" && ending != ".hpp" && ending != ".sql")
      continue;
    // The pattern is slow, so it reads only these lines.
    std::string text;
    std::ifstream source(entry->path());
    for (std::string line; std::getline(source, line);)
      if (line.contains(".md")) text += line + '\n';
    for (std::sregex_iterator at(text.begin(), text.end(), page), end; at != end; ++at) {
      auto named = (*at)[1].str();
      named.erase(0, named.find_first_not_of('/'));
      BOOST_TEST((fs::exists(root() / named) || fs::exists(root() / "docs" / named) ||
                  fs::exists(root() / "docs/operate" / named)),
                 name << " names " << named);
    }
  }
}

// "`tests/…_test.cpp`: *this_claim*, *that_claim*": each is a test of that file.
BOOST_AUTO_TEST_CASE(every_test_that_the_page_of_promises_names_is_in_its_file) {
  const auto page = text_of(root() / "docs/inside/promises.md");
  const std::regex named(R"(`(tests/[a-z0-9_/]+\.cpp)`: ((?:\*[a-z0-9_]+\*(?:, )?)+))"),
      claim(R"(\*([a-z0-9_]+)\*)");
  std::size_t found = 0;
  for (std::sregex_iterator at(page.begin(), page.end(), named), end; at != end; ++at) {
    const auto source = text_of(root() / (*at)[1].str());
    const auto claims = (*at)[2].str();
    for (std::sregex_iterator one(claims.begin(), claims.end(), claim); one != end; ++one, ++found)
      BOOST_TEST(source.find("_CASE(" + (*one)[1].str()) != std::string::npos,
                 (*at)[1].str() << " has no test " << (*one)[1].str());
  }
  BOOST_TEST(found > 30U);  // a pattern that finds nothing would find nothing wrong
}

BOOST_AUTO_TEST_SUITE_END()
