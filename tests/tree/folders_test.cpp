// A reader must be able to take a folder in at one look.
#include <boost/test/unit_test.hpp>

#include <cstdlib>
#include <filesystem>
#include <map>

BOOST_AUTO_TEST_SUITE(folders_test)

BOOST_AUTO_TEST_CASE(no_folder_has_many_more_than_30_sources) {
  namespace fs = std::filesystem;
  const char* source = std::getenv("SETTLED_SOURCE");
  BOOST_REQUIRE_MESSAGE(source, "SETTLED_SOURCE names the source tree");
  std::map<fs::path, int> loose;
  for (fs::recursive_directory_iterator at(source), end; at != end; ++at) {
    const fs::path name = at->path().filename();
    for (const char* other : {".git", "build", "node_modules", "settled-dev"})
      if (name == other) at.disable_recursion_pending();
    for (const char* ending : {".cpp", ".hpp", ".ts", ".tsx", ".sh", ".py"})
      if (name.extension() == ending) ++loose[at->path().parent_path()];
  }
  BOOST_TEST(loose.size() > 50U);
  for (const auto& [folder, count] : loose) BOOST_TEST(count <= 34, folder << " needs sub-folders");
}

BOOST_AUTO_TEST_SUITE_END()
