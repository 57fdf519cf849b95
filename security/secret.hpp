// A value that must not be shown, as a handle that can be asked for its newer version.
#pragma once
#include "security/locked_text.hpp"
#include "text/text.hpp"
#include "text/time.hpp"

#include <cstring>
#include <memory>
#include <mutex>
#include <ostream>
#include <stdexcept>
#include <string>
#include <utility>

namespace settled {

/// A secret, a key or a signature cannot be used. The text names the cause and the remedy, never the secret.
struct SecurityError : std::runtime_error {
  explicit SecurityError(Text why) : std::runtime_error(why.in(Lang::en)), text(std::move(why)) {}
  Text text;
};

/// The same call may succeed later: Vault is sealed, or does not answer.
struct SecretsAway : SecurityError {
  using SecurityError::SecurityError;
};

struct SecretVersion {
  std::string value;
  Micros made_at = 0;      // 0: its source does not say
  Micros valid_until = 0;  // unless its source confirms it again; 0: for ever
};

/// The newest version of one secret. security/secrets/secret_cache.hpp renews it.
class SecretCell {
 public:
  SecretVersion get() const {
    const std::lock_guard lock(mutex_);
    return {std::string(value_.view()), made_at_, valid_until_};
  }
  void set(SecretVersion version) {
    const std::lock_guard lock(mutex_);
    value_ = LockedText(version.value);
    made_at_ = version.made_at;
    valid_until_ = version.valid_until;
    ::explicit_bzero(version.value.data(), version.value.size());
  }

 private:
  mutable std::mutex mutex_;
  LockedText value_;
  Micros made_at_ = 0, valid_until_ = 0;
};

/// Prints as ***. Where it came from ("env:B1_SECRET") may be shown. Its value never changes, so a user can
/// check a new version before it takes it, and take a certificate together with its key.
class Secret {
 public:
  Secret() = default;
  Secret(std::string reference, std::string value)
      : reference_(std::move(reference)), version_{std::move(value)} {}
  Secret(std::string reference, std::shared_ptr<const SecretCell> cell)
      : reference_(std::move(reference)), version_(cell->get()), cell_(std::move(cell)) {}

  const std::string& reveal() const { return version_.value; }
  const std::string& reference() const { return reference_; }
  bool empty() const { return version_.value.empty(); }
  Micros made_at() const { return version_.made_at; }
  bool valid_at(Micros now) const { return version_.valid_until == 0 || now < version_.valid_until; }
  /// The newest version that this process has read. It does not ask the source.
  Secret latest() const { return cell_ ? Secret(reference_, cell_) : *this; }

  friend std::ostream& operator<<(std::ostream& out, const Secret&) { return out << "***"; }

 private:
  std::string reference_;
  SecretVersion version_;
  std::shared_ptr<const SecretCell> cell_;
};
}  // namespace settled
