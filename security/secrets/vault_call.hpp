// One call to Vault's HTTP API. It blocks and needs no thread of its own, so the configuration can be read
// with it.
#pragma once
#include "security/secrets/store_settings.hpp"
#include "text/json/json_value.hpp"

#include <initializer_list>

namespace settled {

struct VaultAnswer {
  long status = 0;
  JsonValue body;

  bool ok() const { return status / 100 == 2; }
  /// A member of a member…; an empty value if there is none.
  const JsonValue& at(std::initializer_list<std::string_view> path) const;
  /// Vault's words for an error, in one line.
  std::string cause() const;
};

/// GET, or POST if there is a body. `path` follows /v1/. Throws SecretsAway if Vault does not answer, is
/// sealed or is busy.
VaultAnswer call_vault(const VaultSettings& vault, const std::string& token, const std::string& path,
                       const std::string& body = {});
}  // namespace settled
