// CERTIFIER: decides whether a connector may be certified, runs the cases, and records the report.
//
// Spawned by   runtime/, one per process, on a thread of its own.
// Refuses      a connector that is not in the status `testing`, but for the sandbox's own. In production also
// one at
//              whose address a connector was ever active.
// On failure   no report is kept. Its payments are in no ledger, so nothing is left to do.
#pragma once
#include "domain/wallets/operators.hpp"
#include "messages/connectors.hpp"
#include "runtime/rails/connector_registry.hpp"
#include "storage/database_url.hpp"

namespace settled {

struct CertifierSettings {
  const ConnectorRegistry* rails = nullptr;
  DatabaseUrl database;
  LedgerActor ledger;
  Ids ids;
  bool real_money = true;
  std::function<std::vector<Operator>()> operators;
  std::function<bool()> keep_going;
};

CertifierActor spawn_certifier(caf::actor_system& system, const CertifierSettings& settings);
}  // namespace settled
