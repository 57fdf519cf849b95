// The secret half of the key for backups. The server does not keep it: a holder brings it for a restore.
#pragma once
#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>

struct rnp_ffi_st;
struct rnp_key_handle_st;

namespace settled {

/// Not thread-safe. Each function throws SecurityError.
class PgpSecretKey {
 public:
  using Sink = std::function<void(std::string_view)>;

  /// Makes a key that does not expire. It has no passphrase, because a forgotten one would cost each backup.
  static PgpSecretKey generate();
  /// "-" is the standard input. Unlike /dev/stdin, it also works for another user than the one who opened it.
  static PgpSecretKey in_file(const std::string& file);

  std::string fingerprint() const;
  /// Both are text that GnuPG imports.
  std::string secret_half() const;
  std::string public_half() const;
  /// A change in the file shows only at its end, after `to` has got most of it.
  void decrypt_file(const std::string& file, Sink to) const;

 private:
  PgpSecretKey();
  std::string exported(std::uint32_t half) const;

  std::shared_ptr<rnp_ffi_st> library_;
  std::shared_ptr<rnp_key_handle_st> primary_;
};

}  // namespace settled
