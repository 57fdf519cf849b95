// A new key for backups is used only after a holder has shown a copy of its secret half. Until then, its
// public half is not on the server, and a note beside that file's place says which key is expected.
#pragma once
#include <filesystem>
#include <optional>
#include <string>

namespace settled {

/// The name of the public half, beside the configuration.
inline constexpr const char* backup_key_file = "backup.pub";

struct UnconfirmedKey {
  std::string fingerprint;
  std::filesystem::path secret_file;  // where it was written; the holder must move it away

  static std::filesystem::path note_for(const std::filesystem::path& public_file);
  /// Returns nothing if no key waits to be written to `public_file`.
  static std::optional<UnconfirmedKey> waiting_for(const std::filesystem::path& public_file);
  std::string note() const;
};

}  // namespace settled
