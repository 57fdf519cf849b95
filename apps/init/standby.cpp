#include "apps/init/standby.hpp"

#include "config/places.hpp"
#include "postgres/child_process.hpp"
#include "runtime/system.hpp"

namespace settled {
namespace {
/// Returns what the program has printed.
std::string run_standby_program(const std::filesystem::path& config_file, std::vector<std::string> words) {
  words.insert(words.begin(), program_folder() / "settled-standby");
  std::vector<std::string> variables{"PATH=/usr/sbin:/usr/bin:/sbin:/bin",
                                     "SETTLED_CONFIG=" + config_file.string()};
  const auto run = run_to_end({.command = std::move(words), .environment = std::move(variables)});
  if (run.code != 0) throw StartFailure(run.code, run.said);
  return run.said;
}
}  // namespace

std::string url_of_primary(const std::filesystem::path& config_file, const std::string& password) {
  return "postgresql://settled:" + password + "@127.0.0.1:" + run_standby_program(config_file, {"port"}) +
         "/settled";
}

void prepare_primary(const std::filesystem::path& config_file, const std::string& standby) {
  run_standby_program(config_file, {"prepare", standby});
}

std::string standby_commands(const std::filesystem::path& config_file, const std::string& standby) {
  return run_standby_program(config_file, {"steps", standby});
}

}  // namespace settled
