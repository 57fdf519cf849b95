// Encrypts for the holder of an OpenPGP key, who reads the result with `gpg --decrypt`.
#pragma once
#include "text/time.hpp"

#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>

struct rnp_ffi_st;
struct rnp_key_handle_st;
struct rnp_input_st;
struct rnp_output_st;

namespace settled {

/// Not thread-safe. Each function throws SecurityError.
class PgpRecipient {
 public:
  static constexpr const char* suffix = ".gpg";

  /// Fills the buffer or a part of it, and returns the number of bytes; 0 at the end.
  using Source = std::function<std::size_t(std::span<char>)>;

  /// The file has one public key that can encrypt, and no secret key. A key that has expired is still used:
  /// its holder can open the result, and a date must not cost a backup.
  explicit PgpRecipient(std::string key_file);

  const std::string& fingerprint() const { return fingerprint_; }
  /// Returns nothing if the key never expires.
  std::optional<Micros> expires_at() const { return expires_at_; }
  std::string encrypted(std::string_view bytes) const;
  void encrypt_file(Source from, const std::string& to) const;

 private:
  void load(std::optional<Micros> as_of);
  void find_key();
  void encrypt(rnp_input_st* in, rnp_output_st* out) const;
  void expect_success(std::uint32_t result) const;

  std::string key_file_, fingerprint_;
  std::optional<Micros> expires_at_;
  std::shared_ptr<rnp_ffi_st> library_;
  std::shared_ptr<rnp_key_handle_st> key_;
};

/// True if a file that begins with this byte is encrypted for an OpenPGP key.
constexpr bool begins_pgp_message(int byte) { return byte == 0xC1 || (byte & 0xFC) == 0x84; }

}  // namespace settled
