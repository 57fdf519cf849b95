// OpenPGP between two parties: each file is signed by one and encrypted for the other. Each side may have
// several keys, so that they rotate without a pause.
#pragma once

#include "text/time.hpp"

#include <memory>
#include <string>
#include <string_view>

namespace settled {

struct OpenedPgp {
  std::string bytes;
  bool was_encrypted = false, was_signed = false;
};

/// Thread-safe. Each function throws SecurityError.
class PgpChannel {
 public:
  /// The keys are armoured: our secret ones, and the public ones of the other side.
  PgpChannel(const std::string& own_keys, const std::string& passphrase, const std::string& their_keys);

  /// Signed by our oldest valid key, which the other side knows best. Each valid key of both sides can read
  /// it.
  std::string sealed(std::string_view bytes, const std::string& file_name, bool armoured) const;
  /// Opens one layer of a message. If it has signatures, each must be by a valid key of the other side.
  OpenedPgp opened(std::string_view message, std::size_t bytes_max) const;

 private:
  struct Rings;
  std::shared_ptr<Rings> rings_;
};

/// When these keys can no longer both sign and encrypt; 0: never. Throws SecurityError.
Micros end_of_pgp_keys(const std::string& keys);

bool looks_like_pgp(std::string_view bytes);

}  // namespace settled
