// The metrics that Prometheus reads at /metrics. Every method may be called from any thread.
//
// A label's value is searched by hash among the values seen so far. After label_values_max of them, all
// others count as "other", so that no client can make the output grow without limit. An id, a person or free
// text must never become a label. The balances of nostros and vostros have no such limit: only operators open
// these accounts.
#pragma once
#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace settled {

// Gauges without a label, and with one. metrics.cpp says what each one means.
enum class Gauge : std::uint8_t {
  ready,
  sends_stopped,
  unknown_oldest,
  database_up,
  secrets_readable,
  waiting,
  queue_depth,
  queue_limit,
  nats_failing
};
enum class LabelledGauge : std::uint8_t {
  unknown,
  waits_for_rail,
  held,
  open_breaks,
  slices_pending,
  invariant,
  reader_lag
};

class Metrics {
 public:
  static constexpr std::size_t label_values_max = 512;

  Metrics();
  ~Metrics();
  Metrics(const Metrics&) = delete;
  Metrics& operator=(const Metrics&) = delete;

  /// The output in Prometheus' text format ("text/plain; version=0.0.4; charset=utf-8").
  std::string expose() const;
  /// Only what is about this process and its cluster. The figures of the ledger are the owner's.
  std::string expose_as_standby() const;

  /// A count, a flag or seconds.
  struct Figure {
    template <class Number>
    requires std::is_arithmetic_v<Number> Figure(Number number) : value(static_cast<double>(number)) {}
    double value;
  };
  void set(Gauge gauge, Figure now);
  void set(LabelledGauge gauge, std::string_view label, Figure now);

  void build(std::string_view version, std::string_view commit, int schema);

  /// A settlement became final, `seconds` after it was received. The sum of amounts is a double in major
  /// units, for display only. The exact amounts are in the ledger.
  void settlement_ended(std::string_view status, std::string_view currency, double amount_major,
                        double seconds);
  /// One of a payment over an operator of wallets. `type`: its kind, such as payout; `state`: CONFIRMED …
  void payment_ended(std::string_view operator_code, std::string_view type, std::string_view state);
  void atomic_operation(std::string_view state);
  void reconciliation_discrepancy(std::size_t count = 1);
  /// Of our accounts at one bank: the lines that are not matched, and their share of all recent lines.
  void unmatched_lines(std::string_view bank, std::size_t count, double share);
  /// In major units, for display only.
  void nostro_balance(std::string_view bank, std::string_view currency, double major);
  void vostro_balance(std::string_view bank, std::string_view currency, double major);

  /// In major units, for display only.
  void unknown_amount(std::string_view rail, std::string_view currency, double major);
  void liquidity_to_add(std::string_view bank, std::string_view currency, double major);
  /// Settlements in flight on a rail, and how many more it takes.
  void rail_load(std::string_view rail, std::size_t in_flight, std::size_t room);
  /// An order that waits for its bank will fail if the bank does not take it soon.
  void failure_ahead(std::string_view rail);

  /// A check of the books has ended at `at` (seconds since 1970). It took `seconds`.
  void books_checked(double at, double seconds);

  void job_failing(const std::string& name, bool is);
  void concerns(std::string_view kind, std::string_view severity, std::int64_t count);
  /// Of the disk that has the data folder.
  void disk(double free_bytes, double size_bytes);
  /// When the certificate of the port ends, in seconds since 1970.
  void certificate_ends(double at);

  /// One group commit of the ledger writer. `oldest_waited`: how many seconds its oldest request had waited.
  /// `waiting`: requests that wait for the next commit.
  void committed(std::size_t orders, double seconds, double oldest_waited, std::size_t waiting);
  /// A request was refused because a queue is full.
  void shed();
  void restarted(std::string_view actor);
  /// Shows that this actor was not restarted yet. Prometheus sees no rise in a counter that begins at 1.
  void supervised(std::string_view actor);
  /// Parts of traces (spans) that the collector did not get.
  void spans_dropped(std::size_t count);

  /// `route` is the pattern ("/api/v1/settlements/{id}"), never the path.
  void http_request(std::string_view route, std::string_view method, int status, double seconds);

  /// `operation`: send, inquire, health; `status`: an outcome of domain/rails/rail.hpp.
  void connector_call(std::string_view connector, std::string_view operation, std::string_view status,
                      double seconds);
  void connector_failed(std::string_view connector, std::string_view error_code);
  void exchanges_dropped(std::size_t calls);
  struct OfSetting {
    std::string connector, setting;
    double seconds = 0;
  };
  /// All ages of secrets and all ends of certificates: what is not named any more disappears. `troubled`: the
  /// connectors that do not run with their newest settings. REQUIRES: one thread at a time.
  void connector_setups(const std::vector<OfSetting>& ages, const std::vector<OfSetting>& ends,
                        std::size_t troubled);
  /// Events about settlements of the hub, and whether the hub answers.
  void hub_event(std::string_view kind);
  void hub_reachable(bool is);

  /// One call to a receiver. `state` is that of its delivery afterwards.
  void webhook_call(std::string_view state);

  struct Cluster {
    bool owns = false, reaches_owner = false, has_trouble = false;
    int standbys = 0;
    bool lacks_replica = false;
    double replication_lag_s = 0, certificate_ends_s = 0;
  };
  /// A process that is in no cluster has none of these.
  void cluster(const Cluster& now);

  enum class Breaker { closed = 0, half_open = 1, open = 2 };
  /// Also counts each time that it opens after it was closed. REQUIRES: one thread at a time per connector.
  void breaker(std::string_view connector, Breaker state);

 private:
  struct Impl;
  std::unique_ptr<Impl> impl_;
};

}  // namespace settled
