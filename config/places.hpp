// Where an installation has its files. The programs find them from their own place, so that any prefix works.
#pragma once
#include <filesystem>

namespace settled {

/// Of the package's service.
inline constexpr const char* system_config_file = "/etc/settled/settled.toml";
inline constexpr const char* system_data_folder = "/var/lib/settled";
inline constexpr const char* system_user = "settled";

/// A server locks it while it runs. It stays, and so marks a folder that a server has used.
inline std::filesystem::path lock_file_in(const std::filesystem::path& data_dir) {
  return data_dir / "settled.lock";
}

inline std::filesystem::path program_folder() {
  return std::filesystem::read_symlink("/proc/self/exe").parent_path();
}
/// Has the examples, the commented settled.toml and, once installed, the pages.
inline std::filesystem::path share_folder(const std::filesystem::path& programs = program_folder()) {
  return programs.parent_path() / "share" / "settled";
}

}  // namespace settled
