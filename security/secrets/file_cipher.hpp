// Encrypts files for the database or the bucket, so that any part of one can still be read.
//
//   512 bytes   the SHA-256 of the content, then the data key as the store has wrapped it, then blanks
//   the rest    pieces of 64 KiB under AES-256-GCM, each with its tag, and with its number as the nonce
//
// Each start makes a data key, and a file's key is derived from that and from its hash. No plain file begins
// with its own hash, so encrypted and plain files can lie side by side.
#pragma once
#include "domain/bulk/file_bytes.hpp"
#include "domain/digest.hpp"
#include "security/secrets/secret_cache.hpp"

#include <map>
#include <memory>
#include <mutex>

namespace settled {

/// Thread-safe.
class FileCipher {
 public:
  /// With `encrypts` it asks the store now, so that no upload has to. Throws SecurityError.
  FileCipher(std::shared_ptr<SecretCache> secrets, bool encrypts);

  /// REQUIRES: `hash` is the SHA-256 of `content`.
  FileBytes stored_form(const FileBytes& content, const Digest& hash) const;

  /// The content that has this size and hash. It blocks and throws SecurityError, and so does reading the
  /// result.
  FileBytes content_of(const FileBytes::Read& stored, std::size_t size, const Digest& hash);

 private:
  std::string unwrapped(const std::string& wrapped);

  const std::shared_ptr<SecretCache> secrets_;
  std::string data_key_, wrapped_;  // empty: new files stay plain
  std::mutex mutex_;
  std::map<std::string, std::string> data_keys_;  // by their wrapped form
};
}  // namespace settled
