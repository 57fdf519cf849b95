#include "security/backups/unconfirmed_key.hpp"

#include <fstream>

namespace settled {

std::filesystem::path UnconfirmedKey::note_for(const std::filesystem::path& public_file) {
  return public_file.string() + ".unconfirmed";
}

std::optional<UnconfirmedKey> UnconfirmedKey::waiting_for(const std::filesystem::path& public_file) {
  std::ifstream lines(note_for(public_file));
  std::string fingerprint, secret_file;
  if (!std::getline(lines, fingerprint) || !std::getline(lines, secret_file)) return std::nullopt;
  return UnconfirmedKey{fingerprint, secret_file};
}

std::string UnconfirmedKey::note() const { return fingerprint + '\n' + secret_file.string() + '\n'; }

}  // namespace settled
