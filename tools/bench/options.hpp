// The options of a benchmark.
#pragma once
#include <filesystem>
#include <string>
#include <vector>

namespace settled::bench {

struct Options {
  std::vector<std::string> cases;  // none: all except soak
  bool quick = false;
  int rounds = 3;
  double seconds = 2;  // for one run of one side
  bool json = false, keep = false;
  std::string rail = "on_us";  // or "sandbox": each order goes to the bank over HTTP
  double soak_minutes = 10;
  std::filesystem::path folder;          // for all files of this run
  std::filesystem::path program_folder;  // has settled and settled-sandbox
  std::filesystem::path against;         // has another build's settled, to compare with; empty: none
  std::filesystem::path bench_folder;    // has the references' scripts
};

}  // namespace settled::bench
