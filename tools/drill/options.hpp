// The options of a drill.
#pragma once
#include <cstdint>
#include <filesystem>
#include <string>
#include <vector>

namespace settled::drill {

struct Options {
  int rounds = 20;
  int first_round = 1;  // drawn from (seed, number), so each round can be repeated alone
  std::uint64_t seed = 1;
  int orders = 60;          // per round
  bool failpoints = false;  // some restarts use one, if the program has any
  bool keep = false, json = false, quiet = false;
  bool matrix = false, cluster = false, world = false;
  // Of the drill against the world:
  int seeds = 20;
  std::uint64_t first_seed = 1;
  int together = 10;   // seeds that share one settled
  bool go_on = false;  // after a seed that has failed

  std::string strike;                    // of a cluster; empty: all take turns
  bool full = false;                     // rows of the matrix at full length: minutes
  std::vector<std::string> rows;         // names of rows; none: all
  std::filesystem::path folder;          // for all files of this run
  std::filesystem::path program_folder;  // has settled and settled-sandbox
  std::string program = "settled";       // or another one in the same folder: settled-mutant
  std::vector<std::string> environment;  // for that program: "NAME=value"
};

inline constexpr int exit_ok = 0, exit_failed = 1, exit_usage = 64, exit_cannot = 70;

}  // namespace settled::drill
