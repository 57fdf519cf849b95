// The connector "pawapay": payouts to wallets and collections from them, by pawaPay's Merchant API v2.
// We have one wallet there for each country, so each country is an operator: PAWA-SN, PAWA-GH …
#pragma once

#include "connectors/connector_type.hpp"

namespace settled {

struct PawaPaySettings {
  std::string base_url;
  Secret token;
  std::vector<std::string> providers;
  /// pawaPay demands one for each statement, although we ask for the result ourselves.
  std::string statement_callback_url = "https://callback.invalid/";
};

/// For connectors/registry.cpp.
ConnectorType pawapay_type();

}  // namespace settled
