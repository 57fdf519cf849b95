// What a bank's channel puts around a file: its name, ZIP and OpenPGP.
#pragma once

#include "formats/payments/payment_format.hpp"
#include "security/pgp_channel.hpp"

#include <array>

namespace settled {

inline constexpr std::size_t bank_file_bytes_max = 128U << 20U;

struct PackedFile {
  std::string name, bytes;
};

struct UnpackedFile {
  std::string name, bytes;
  bool is_signed = false;  // by the bank's OpenPGP key
  Text problem = {};       // then the bytes are as they came
  bool was_encrypted = false;
};

/// What a bank promises to do to each of its files with OpenPGP.
enum class PgpPromise : std::uint8_t { both, signs, encrypts };
inline constexpr std::array pgp_promises{PgpPromise::both, PgpPromise::signs, PgpPromise::encrypts};
constexpr std::string_view to_string(PgpPromise promise) {
  constexpr std::array<std::string_view, 3> names{"signed_and_encrypted", "signed", "encrypted"};
  return names.at(static_cast<std::size_t>(promise));
}

struct Packing {
  std::string file_name = "{message_id}{ending}";
  bool zip = false, armoured = false;
  std::string pgp_ending = ".pgp";
  std::optional<PgpChannel> pgp = {};
  PgpPromise promise = PgpPromise::both;

  bool bank_signs() const { return pgp && promise != PgpPromise::encrypts; }
  bool bank_encrypts() const { return pgp && promise != PgpPromise::signs; }

  /// Other bytes each time, so keep them for a second upload. Throws SecurityError.
  PackedFile packed(const FileHead& head, WrittenFile written) const;
  /// The files inside, or one with a problem.
  std::vector<UnpackedFile> unpacked(PackedFile file) const;
  /// Empty: the settings give each file a name of its own, which any server takes.
  std::string problem_of_name() const;
};

/// A small file whose name says that another one has arrived, or has not.
enum class Receipt : std::uint8_t { none, positive, negative };
Receipt receipt_in(const UnpackedFile& file);
/// Its name has the id that is in the name of our file.
bool is_receipt_for(std::string_view receipt, const BankFile& ours);

}  // namespace settled
