// The lease and the list of nodes, in one session. It touches no table of the ledger, and waits for no
// standby of the database. So neither a migration nor a lost standby deposes a sound owner. A claim that a
// failover loses does no harm: the epoch decides about each commit.
#pragma once
#include "messages/cluster.hpp"
#include "storage/database_url.hpp"

#include <memory>
#include <optional>

namespace settled {
class PgConnection;

/// What must be equal on all nodes.
struct MoneySettings {
  int revision = 0;
  std::string digests;  // a JSON object, by the setting's name
};

/// One node's time as the owner.
struct Term {
  std::int64_t number = 0;
  std::string owner;                            // "PROCESS/N"
  std::vector<std::string> open_breakers = {};  // of the owner before
};

/// All functions throw what libpqxx throws.
class PgRoster {
 public:
  PgRoster(const DatabaseUrl& url, const std::string& process, std::string address, MoneySettings settings);
  ~PgRoster();

  bool outdated() const;
  bool has_tables();

  LeaseSight look();
  /// Nothing if the lease has changed since that sight.
  std::optional<Term> claim(const LeaseSight& sight, const std::string& owner);
  /// Makes ours those of the cluster. REQUIRES: the term has started, so that they are known to work.
  void publish_settings(const Term& term);
  /// False if the lease is lost.
  bool renew(const Term& term);
  /// Ends the sessions of former owners, with their locks.
  void depose_others(const Term& term);
  void release(const Term& term, const std::string& successor);
  /// Asks the owner for a hand-over to this node.
  void ask_for_lease();

  void report(const NodeView& self);
  void leave();
  std::vector<NodeView> nodes();
  std::vector<ReplicaView> replicas();

 private:
  std::unique_ptr<PgConnection> db_;
  const std::string address_;
  const MoneySettings settings_;
};
}  // namespace settled
