// Reads specifications and sample files that are not in the repository.
#pragma once
#include <boost/test/unit_test.hpp>

#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <string>

namespace settled::tests {

inline std::filesystem::path source_folder() {
  const char* set = std::getenv("SETTLED_SOURCE");
  return set ? set : ".";
}

/// A file or a folder in SETTLED_SHARED, or in ../shared if that is not set.
inline std::filesystem::path shared_path(const std::string& below) {
  const char* set = std::getenv("SETTLED_SHARED");
  return (set ? std::filesystem::path(set) : source_folder() / ".." / "shared") / below;
}

/// A decorator for a test case. Without this file or folder, the case is reported as skipped.
inline boost::unit_test::precondition needs_shared(const std::string& below) {
  return boost::unit_test::precondition([below](boost::unit_test::test_unit_id) {
    boost::test_tools::assertion_result found = std::filesystem::exists(shared_path(below));
    found.message() << "it lacks the shared files " << below;
    return found;
  });
}

inline std::string file_text(const std::filesystem::path& path) {
  std::ifstream in(path, std::ios::binary);
  BOOST_REQUIRE_MESSAGE(in, "cannot read " + path.string());
  return {std::istreambuf_iterator<char>(in), {}};
}

}  // namespace settled::tests
