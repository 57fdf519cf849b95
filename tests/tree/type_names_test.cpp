// Two types of one name share their inline functions in the linked program, and no compiler reports it.
#include <boost/test/unit_test.hpp>

#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <map>
#include <regex>

BOOST_AUTO_TEST_SUITE(type_names_test)

BOOST_AUTO_TEST_CASE(no_two_headers_of_the_server_define_a_type_of_the_same_name) {
  namespace fs = std::filesystem;
  const char* source = std::getenv("SETTLED_SOURCE");
  BOOST_REQUIRE_MESSAGE(source, "SETTLED_SOURCE names the source tree");
  const std::regex scope(R"(namespace ([\w:]+) \{)"),
      type(R"((?:struct|class) (\w+)(?: final)?(?: :[^;]*)? \{.*)");
  std::map<std::string, fs::path> headers;
  for (fs::recursive_directory_iterator at(source), end; at != end; ++at) {
    for (const char* other : {".git", "apps", "build", "console", "settled-dev", "tests", "tools"})
      if (at.depth() == 0 && at->path().filename() == other) at.disable_recursion_pending();
    if (at->path().extension() != ".hpp") continue;
    std::ifstream in(at->path());
    std::string space;
    std::smatch found;
    for (std::string line; std::getline(in, line);) {
      if (line.starts_with("namespace") && std::regex_match(line, found, scope)) space = found[1];
      if (!(line.starts_with("struct") || line.starts_with("class")) || !std::regex_match(line, found, type))
        continue;
      const auto [first, is_new] = headers.emplace(space + "::" + found[1].str(), at->path());
      BOOST_TEST(is_new, first->first << " is in " << first->second << " and in " << at->path());
    }
  }
  BOOST_TEST(headers.size() > 500U);
}

BOOST_AUTO_TEST_SUITE_END()
