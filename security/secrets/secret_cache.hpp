// The secrets that this process has read from files and from its store. Payments use what is here, and never
// wait for Vault.
#pragma once
#include "security/secrets/secret_store.hpp"

#include <chrono>
#include <map>
#include <memory>
#include <mutex>
#include <string>
#include <vector>

namespace settled {

/// Its first line, or all of it if it is PEM. Throws SecurityError.
SecretVersion read_secret_file(const std::string& file);

/// Without the line end that an editor or `echo` has added.
std::string without_line_end(std::string secret);

/// Thread-safe.
class SecretCache {
 public:
  /// `store` may be null. What it has not confirmed for `cache_max` is no longer valid.
  SecretCache(std::shared_ptr<SecretStore> store, std::chrono::seconds cache_max)
      : store_(std::move(store)), cache_max_(cache_max) {}

  /// Reads "file:PATH" or "vault:PATH#KEY". While the store is away, it gives what it has read before.
  /// Blocks, and throws SecurityError.
  Secret open(const std::string& reference);

  /// Reads each secret again that is still in use. Returns what could not be read. Blocks.
  std::vector<std::string> refresh();

  bool has_store() const { return store_ != nullptr; }
  /// Throws SecurityError if there is none.
  SecretStore& store() const;

 private:
  SecretVersion read(const std::string& reference) const;
  /// A store that has kept us waiting is not asked for ten times as long, so that many secrets wait only
  /// once.
  SecretVersion read_unless_away(const std::string& reference);

  const std::shared_ptr<SecretStore> store_;
  const std::chrono::seconds cache_max_;
  // It is used before any actor runs, and by settlectl.
  std::mutex mutex_;
  std::map<std::string, std::weak_ptr<SecretCell>> cells_;  // by reference
  std::chrono::steady_clock::time_point away_until_;
  Text away_because_;
};
}  // namespace settled
