// A type of connector: its name, its settings, what its banks promise, and how one is made. Each folder of
// connectors/ defines one, and connectors/registry.cpp lists them.
#pragma once
#include "config/connectors/connector_schema.hpp"
#include "connectors/connector.hpp"
#include "connectors/http_client.hpp"
#include "domain/rails/routing.hpp"
#include "security/signing/signer.hpp"

#include <any>
#include <chrono>
#include <functional>
#include <memory>
#include <set>
#include <string>

namespace settled {

class FileQueue;  // connectors/bank_files/file_queue.hpp
class Records;    // domain/records/record.hpp

/// A setting that turns out to be wrong while its connector is made.
struct WrongSetting : SecurityError {
  WrongSetting(std::string name, const std::string& why)
      : SecurityError(verbatim(why)), setting(std::move(name)) {}
  std::string setting;
};

/// What a connector gets beside its own settings: the settings that all types have, and what the process
/// shares with its connectors.
struct ConnectorContext {
  std::string name;
  std::chrono::milliseconds send_max{}, inquiry_max{};
  Capability capability;
  std::shared_ptr<HttpClient> http;
  std::function<void(const CallRecord&)> on_call;  // for the log and the metrics
  /// Our address for call-backs, as far as this process knows it: only the sandbox can reach it. Empty while
  /// the port is closed. No function: there is no such address.
  std::function<std::string()> callback_url = {};
  const Signers* signers = nullptr;       // valid while the connector is made
  std::shared_ptr<FileQueue> queue = {};  // if it takes files; the same for all its versions
  /// As they are now. Valid until the thread asks again.
  std::function<std::shared_ptr<const Records>()> records = {};
  bool has_dual_approval = false;  // its settings are a record, and not from the configuration file
  bool has_production_rules = false;
  std::set<std::string> sent_without_payee = {};  // as in ConnectorPast
};

/// What a connector to wallets can do.
struct WalletServices {
  bool collects = true;    // it can ask a customer for money
  bool pays = true;        // it can pay to a wallet
  bool any_party = false;  // also to one that is named by another id than its number
};

struct ConnectorType {
  ConnectorSchema schema;
  /// The setting not_found_final_after_ms replaces its member of that name.
  Capability capability;
  /// It reaches wallets by their phone number. Then the `banks` of the connector are operators.
  bool wallets = false;
  /// With `wallets`: what a connector with these settings can do. `own` is a value like `schema.defaults`.
  WalletServices (*services)(const std::any& own) = [](const std::any&) { return WalletServices{}; };
  /// Without the objection, which its format has.
  RailTerms (*terms)(const std::any& own) = [](const std::any&) { return RailTerms{}; };
  /// `own` is a value like `schema.defaults`. Called once for each version of the settings and secrets, so
  /// that what a connector remembers, such as an access token, survives a restart of its actor. May block,
  /// and throws SecurityError. Without this function no message leaves, and the ledger settles the order at
  /// once.
  std::function<std::shared_ptr<Connector>(const std::any& own, ConnectorContext)> make;
};

}  // namespace settled
