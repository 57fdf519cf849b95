#include "security/secrets/local_store.hpp"

#include "security/hmac.hpp"
#include "security/secrets/aes_gcm.hpp"
#include "security/secrets/secret_cache.hpp"
#include "text/catalogue/secrets.hpp"
#include "text/encoding/base64.hpp"

#include <fstream>

namespace settled {
namespace {
namespace fs = std::filesystem;
constexpr std::size_t salt_digits = 32;

/// A reader never finds half of it.
void write_line(const fs::path& file, const std::string& line, bool replaces) {
  std::error_code error;
  fs::create_directories(file.parent_path(), error);
  fs::permissions(file.parent_path(), fs::perms::owner_all, error);
  const auto draft = file.parent_path() / random_hex(8);
  const bool written = !error && (std::ofstream(draft) << line << '\n').flush();
  if (written) replaces ? fs::rename(draft, file, error) : fs::create_hard_link(draft, file, error);
  const bool done = written && (!error || error == std::errc::file_exists);
  fs::remove(draft, error);
  if (!done) throw SecurityError(say_secret("local_store_unwritten", file.string()));
}
}  // namespace

fs::path LocalStore::file_of(const SecretName& name) const { return folder_ / sha256_hex(name.text()); }

void LocalStore::put(const SecretName& name, const std::string& value) {
  write_line(file_of(name), wrap(value), true);
}

SecretVersion LocalStore::read(const SecretName& name) {
  if (std::error_code none; !fs::exists(file_of(name), none))
    throw SecurityError(say_secret("no_local_secret", name.text()));
  auto version = read_secret_file(file_of(name));
  version.value = unwrap(version.value);
  return version;
}

std::string LocalStore::wrap(const std::string& key) {
  write_line(folder_ / "key", random_hex(32), false);
  const auto salt = random_hex(salt_digits / 2);
  return salt +
         base64_text(gcm_encrypted(derived_key(read_secret_file(folder_ / "key").value, salt), 0, key));
}

std::string LocalStore::unwrap(const std::string& wrapped) {
  const auto salt = wrapped.substr(0, salt_digits);
  return gcm_decrypted(derived_key(read_secret_file(folder_ / "key").value, salt), 0,
                       bytes_from_base64(wrapped.substr(salt.size())).value_or(""));
}
}  // namespace settled
