// The two actors that bring payments of other houses to the intake.
#pragma once

#include "domain/concerns.hpp"
#include "domain/wallets/operators.hpp"
#include "port/exchange.hpp"
#include "runtime/rails/connector_registry.hpp"
#include "storage/database_url.hpp"

namespace settled {

struct IncomingSettings {
  const ConnectorRegistry* rails = nullptr;
  DatabaseUrl database;
  LedgerActor ledger;
  IntakeActor intake;
  Clock clock;
  std::function<std::vector<Operator>()> operators;
  std::function<void(std::vector<Concern>)> on_concerns;
};

/// The same each time that the rail tells of this payment.
NewSettlement incoming_order(SettlementOrder order, Arrival arrival);

/// FEED READER books what has come in or back on each rail that has a feed, and sends approved recalls.
///
/// Spawned by   runtime/, one per owner of the ledger, on a thread of its own.
/// Remembers    how far it has read, in the database. The ledger books nothing twice, so it may read again.
/// On failure   a rail that cannot be read is a concern, and is read again.
caf::actor spawn_feed_reader(caf::actor_system& system, const IncomingSettings& settings);

struct SdkCall {
  Request request;
  Responder responder;
};
using SdkBackendActor = caf::typed_actor<caf::reacts_to<SdkCall>>;

/// SDK BACKEND answers a Mojaloop SDK about our wallets: parties, quotes and transfers. Its yes to a transfer
/// comes after the commit. The settlement then asks the hub, and only COMMITTED credits.
///
/// Spawned by   runtime/, one per owner of the ledger, if server.inbound_port is set; on a thread of its own.
/// Remembers    the newest transfers, so that the SDK's notice can wake their settlements.
/// On failure   the SDK gets an error, and the hub aborts the transfer.
SdkBackendActor spawn_sdk_backend(caf::actor_system& system, const IncomingSettings& settings);

}  // namespace settled
