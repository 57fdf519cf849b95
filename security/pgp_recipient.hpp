// Encrypts for the holder of an OpenPGP key, who reads the result with `gpg --decrypt`.
#pragma once
#include <memory>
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

  /// The file has one public key that can encrypt today, and no secret key.
  explicit PgpRecipient(std::string key_file);

  const std::string& fingerprint() const { return fingerprint_; }
  std::string encrypted(std::string_view bytes) const;
  void encrypt_file(const std::string& from, const std::string& to) const;

 private:
  void find_key();
  void encrypt(rnp_input_st* in, rnp_output_st* out) const;
  void expect_success(std::uint32_t result) const;

  std::string key_file_, fingerprint_;
  std::shared_ptr<rnp_ffi_st> library_;
  std::shared_ptr<rnp_key_handle_st> key_;
};

/// True if a file that begins with this byte is encrypted for an OpenPGP key.
constexpr bool begins_pgp_message(int byte) { return byte == 0xC1 || (byte & 0xFC) == 0x84; }

}  // namespace settled
