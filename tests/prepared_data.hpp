// The data folder that the test `prepare` has made. A test that is run by hand makes its own database.
#pragma once
#include "postgres/child_process.hpp"

#include <cstdlib>
#include <filesystem>
#include <stdexcept>

namespace settled::tests {

inline void copy_prepared_data(const std::filesystem::path& data_folder) {
  const char* prepared = std::getenv("SETTLED_PREPARED");
  if (!prepared) return;
  // Unlike std::filesystem::copy, it keeps the owner.
  const auto copy =
      run_to_end({.command = {"/bin/cp", "-a", prepared + std::string("/postgres"), data_folder}});
  if (copy.code != 0) throw std::runtime_error(copy.said);
}

}  // namespace settled::tests
