#include "telemetry/metrics.hpp"

#include <prometheus/counter.h>
#include <prometheus/family.h>
#include <prometheus/gauge.h>
#include <prometheus/histogram.h>
#include <prometheus/registry.h>
#include <prometheus/summary.h>
#include <prometheus/text_serializer.h>

#include <algorithm>
#include <array>
#include <atomic>
#include <charconv>
#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
#include <mutex>
#include <set>
#include <sstream>
#include <utility>
#include <vector>

namespace settled {
namespace {

using Buckets = prometheus::Histogram::BucketBoundaries;

/// The members of a metric family, by their label values. Prometheus' own lookup builds a map of strings and
/// takes a lock for each call. This one compares hashes, and takes no lock for a known member.
template <class Member, std::size_t labels, class... Options>
class Children {
 public:
  using Values = std::array<std::string_view, labels>;
  Children(prometheus::Family<Member>& family, std::array<const char*, labels> names, Options... options)
      : family_(family), names_(names), options_(std::move(options)...) {}

  Member& operator()(const Values& values) {
    auto hash = hash_of(values);
    if (auto* found = find(hash, values)) return *found;
    std::lock_guard lock(mutex_);
    auto known = known_.load(std::memory_order_relaxed);
    if (auto* found = find(hash, values)) return *found;
    if (known == entries_.size()) {
      if (!other_) {
        Values others;
        others.fill("other");
        other_ = &make(others);
      }
      return *other_;
    }
    auto& entry = entries_[known];
    entry.hash = hash;
    for (std::size_t i = 0; i < labels; ++i) entry.values[i] = values[i];
    entry.member = &make(values);
    known_.store(known + 1, std::memory_order_release);
    return *entry.member;
  }

 private:
  struct Entry {
    std::size_t hash = 0;
    std::array<std::string, labels> values;
    Member* member = nullptr;
  };

  static std::size_t hash_of(const Values& values) {
    std::size_t hash = 0;
    for (auto value : values) hash = hash * 0x9E3779B97F4A7C15ULL + std::hash<std::string_view>{}(value);
    return hash;
  }

  Member* find(std::size_t hash, const Values& values) {
    auto known = known_.load(std::memory_order_acquire);
    for (std::size_t i = 0; i < known; ++i)
      if (entries_[i].hash == hash && same(entries_[i], values)) return entries_[i].member;
    return nullptr;
  }
  static bool same(const Entry& entry, const Values& values) {
    for (std::size_t i = 0; i < labels; ++i)
      if (entry.values[i] != values[i]) return false;
    return true;
  }

  Member& make(const Values& values) {
    std::map<std::string, std::string> pairs;
    for (std::size_t i = 0; i < labels; ++i) pairs.emplace(names_[i], values[i]);
    return std::apply([&](const auto&... option) -> Member& { return family_.Add(pairs, option...); },
                      options_);
  }

  prometheus::Family<Member>& family_;
  const std::array<const char*, labels> names_;
  const std::tuple<Options...> options_;
  std::mutex mutex_;
  // Entries are only added, and they are read without a lock. An entry is complete before `known_` counts it.
  std::vector<Entry> entries_ = std::vector<Entry>(Metrics::label_values_max);
  std::atomic<std::size_t> known_{0};
  Member* other_ = nullptr;
};

/// The balances of accounts by bank and currency. There can be more of them than other labels have values.
/// They are set every few seconds, so a lock is cheap enough.
class Balances {
 public:
  explicit Balances(prometheus::Family<prometheus::Gauge>& family) : family_(family) {}

  void set(std::string_view bank, std::string_view currency, double major) {
    std::lock_guard lock(mutex_);
    auto& gauge = gauges_[{std::string(bank), std::string(currency)}];
    if (!gauge) gauge = &family_.Add({{"bank", std::string(bank)}, {"currency", std::string(currency)}});
    gauge->Set(major);
  }

 private:
  prometheus::Family<prometheus::Gauge>& family_;
  std::mutex mutex_;
  std::map<std::pair<std::string, std::string>, prometheus::Gauge*> gauges_;
};

const Buckets& second_buckets() {
  static const Buckets buckets{0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25,
                               0.5,   1,      2.5,   5,    10,    30,   60,  300};
  return buckets;
}
const Buckets& commit_buckets() {
  static const Buckets buckets{0.0002, 0.0005, 0.001, 0.002, 0.005, 0.01, 0.02,
                               0.05,   0.1,    0.25,  0.5,   1,     2.5,  5};
  return buckets;
}
const Buckets& batch_buckets() {
  static const Buckets buckets{1, 2, 5, 10, 20, 50, 100, 200, 500, 1000, 2000, 5000};
  return buckets;
}
const prometheus::Summary::Quantiles& quantiles() {
  static const prometheus::Summary::Quantiles q{{0.5, 0.05}, {0.9, 0.01}, {0.95, 0.005}, {0.99, 0.001}};
  return q;
}

}  // namespace

struct Metrics::Impl {
  prometheus::Registry registry;

  prometheus::Family<prometheus::Counter>& counters(const char* name, const char* help) {
    return prometheus::BuildCounter().Name(name).Help(help).Register(registry);
  }
  prometheus::Family<prometheus::Gauge>& gauges(const char* name, const char* help) {
    return prometheus::BuildGauge().Name(name).Help(help).Register(registry);
  }
  prometheus::Family<prometheus::Histogram>& histograms(const char* name, const char* help) {
    return prometheus::BuildHistogram().Name(name).Help(help).Register(registry);
  }
  prometheus::Family<prometheus::Summary>& summaries(const char* name, const char* help) {
    return prometheus::BuildSummary().Name(name).Help(help).Register(registry);
  }

  template <std::size_t n>
  using Counters = Children<prometheus::Counter, n>;
  template <std::size_t n>
  using Gauges = Children<prometheus::Gauge, n>;

  prometheus::Family<prometheus::Gauge>& build_info =
      gauges("settled_build_info", "Version, commit and schema; always 1");

  Counters<3> payments{counters("settled_payments_total", "Payments over operators of wallets that ended"),
                       {"operator", "type", "state"}};
  Counters<1> settlements{counters("settlement_total", "Settlements that ended, by status"), {"status"}};
  prometheus::Histogram& settlement_seconds =
      histograms("settlement_duration_seconds", "From receipt to the final status").Add({}, second_buckets());
  Counters<1> amounts{counters("settlement_amount_total", "Sum settled, in major units, for display only"),
                      {"currency"}};
  Counters<1> operations{counters("atomic_operations_total", "Atomic operations by state"), {"state"}};
  prometheus::Counter& discrepancies =
      counters("reconciliation_discrepancies_total", "Differences found between books and statements")
          .Add({});
  Balances nostro{gauges("nostro_balance", "Nostro balance, in major units, for display only")};
  Balances vostro{gauges("vostro_balance", "Vostro balance, in major units, for display only")};

  Gauges<1> unknown{gauges("settled_unknown", "Payments in doubt, by rail"), {"rail"}};
  Gauges<2> liquidity_to_add{
      gauges("settled_liquidity_to_add", "What a nostro needs within two hours, in major units"),
      {"bank", "currency"}};
  Gauges<2> unknown_amount{
      gauges("settled_unknown_amount", "Money in doubt, in major units, for display only"),
      {"rail", "currency"}};
  Gauges<1> waits_for_rail{
      gauges("settled_waiting_for_rail", "Payments that hold their money and wait for the rail"), {"rail"}};
  Gauges<1> held{gauges("settled_held", "1 while people hold the rail"), {"rail"}};

  Gauges<1> in_flight{gauges("settled_in_flight", "Settlements on their way, by rail"), {"rail"}};
  Gauges<1> room{gauges("settled_room", "Settlements that the rail still takes; 0: its orders are refused"),
                 {"rail"}};
  Counters<1> failures_ahead{
      counters("settled_failures_ahead_total", "Orders that will fail unless their bank takes them soon"),
      {"rail"}};

  prometheus::Histogram& batch_orders =
      histograms("settled_batch_orders", "Settlements in one group commit").Add({}, batch_buckets());
  prometheus::Histogram& commit_seconds =
      histograms("settled_commit_seconds", "Duration of one group commit").Add({}, commit_buckets());
  prometheus::Histogram& oldest_waited =
      histograms("settled_batch_oldest_wait_seconds", "Waiting time of the oldest request of a group commit")
          .Add({}, commit_buckets());
  prometheus::Histogram& waiting_requests =
      histograms("settled_writer_queue_requests", "Requests that wait for the next group commit, at each one")
          .Add({}, batch_buckets());
  Gauges<1> unmatched_lines{
      gauges("molam_bank_statement_lines_unmatched", "Lines of statements that no entry of ours matches"),
      {"bank_profile"}};
  Gauges<1> unmatched_share{
      gauges("settled_statement_unmatched_ratio", "Those lines as a share of the lines of the last 31 days"),
      {"bank_profile"}};
  Gauges<1> open_breaks{gauges("settled_open_breaks", "Breaks that wait for people"), {"kind"}};
  Gauges<1> slices_pending{gauges("molam_payout_slices_pending", "Slices of payouts that have not ended"),
                           {"currency"}};
  Gauges<1> invariants{gauges("settled_invariant_violations", "What the last check of the books found"),
                       {"name"}};
  prometheus::Gauge& books_checked_at =
      gauges("settled_books_checked_timestamp_seconds", "End of the last check of the books").Add({});
  prometheus::Gauge& books_check_seconds =
      gauges("settled_books_check_seconds", "How long the last check of the books took").Add({});
  prometheus::Family<prometheus::Gauge>& certificate_ends =
      gauges("settled_certificate_expiry_timestamp_seconds", "When the certificate of the port ends");
  prometheus::Family<prometheus::Gauge>& job_failing =
      gauges("settled_job_failing", "1 if the last run of this job has failed");
  prometheus::Family<prometheus::Gauge>& concerns =
      gauges("settled_concerns", "How many things of this kind are not well");
  /// Of the settings that exist now.
  struct SettingGauges {
    prometheus::Family<prometheus::Gauge>& family;
    std::set<prometheus::Gauge*> shown = {};

    void set(const std::vector<OfSetting>& all) {
      auto gone = std::exchange(shown, {});
      for (const OfSetting& one : all) {
        auto& gauge = family.Add({{"connector", one.connector}, {"setting", one.setting}});
        gauge.Set(one.seconds);
        gone.erase(&gauge);
        shown.insert(&gauge);
      }
      for (auto* gauge : gone) family.Remove(gauge);
    }
  };
  SettingGauges secret_ages{gauges("settled_secret_age_seconds", "Since a connector's secret was written")};
  SettingGauges connector_certificates{gauges("settled_connector_certificate_expiry_timestamp_seconds",
                                              "When a connector's certificate ends")};
  prometheus::Gauge& connectors_troubled =
      gauges("settled_connectors_not_set_up", "Connectors whose newest settings or secrets cannot be used")
          .Add({});
  prometheus::Counter& exchanges_dropped =
      counters("settled_exchanges_dropped_total", "Calls that the log of exchanges has lost").Add({});
  prometheus::Gauge& disk_free =
      gauges("settled_disk_free_bytes", "Free space on the disk that has the data folder").Add({});
  prometheus::Gauge& disk_size =
      gauges("settled_disk_size_bytes", "Size of the disk that has the data folder").Add({});
  prometheus::Gauge& started_at =
      gauges("process_start_time_seconds", "Start of the process, in seconds since 1970").Add({});
  prometheus::Counter& shed =
      counters("settled_shed_total", "Requests refused because a queue was full").Add({});
  Counters<1> restarts{counters("settled_restarts_total", "Restarts by supervision"), {"actor"}};
  prometheus::Counter& spans_dropped =
      counters("settled_spans_dropped_total", "Parts of traces that the collector did not get").Add({});

  Counters<1> webhook_calls{counters("settled_webhook_calls_total",
                                     "Calls to receivers, by the state of their delivery afterwards"),
                            {"state"}};

  Gauges<1> reader_lag{
      gauges("settled_event_reader_lag", "Events of the log that a reader does not have yet"), {"reader"}};
  prometheus::Family<prometheus::Gauge>& cluster_owner =
      gauges("settled_cluster_owner", "1 on the node that owns the ledger");
  prometheus::Family<prometheus::Gauge>& cluster_reaches_owner =
      gauges("settled_cluster_reaches_owner", "1 if this node is the owner, or has a link to it");
  prometheus::Family<prometheus::Gauge>& cluster_trouble =
      gauges("settled_cluster_node_trouble", "1 if this node may not take over, or only as the last one");
  prometheus::Family<prometheus::Gauge>& cluster_standbys =
      gauges("settled_cluster_standbys", "Nodes that can take over");
  prometheus::Family<prometheus::Gauge>& cluster_replicas =
      gauges("settled_cluster_lacks_replica", "1 if commits need a standby of PostgreSQL, and there is none");
  prometheus::Family<prometheus::Gauge>& cluster_lag =
      gauges("settled_cluster_replication_lag_seconds", "Of the slowest standby of PostgreSQL");
  prometheus::Family<prometheus::Gauge>& cluster_certificate =
      gauges("settled_cluster_certificate_expiry_timestamp_seconds",
             "The end of this node's certificate for the others");
  Counters<1> hub_events{counters("settled_hub_events_total", "Events about settlements of the hub"),
                         {"kind"}};
  Gauges<1> hub_reachable{gauges("settled_hub_reachable", "1 while the hub answers"), {"hub"}};

  Children<prometheus::Histogram, 3, Buckets> http{
      histograms("settled_http_request_duration_seconds", "From request to answer"),
      {"route", "method", "status"},
      second_buckets()};

  Counters<3> bank_requests{counters("molam_bank_connector_requests_total", "Calls to banks"),
                            {"connector", "operation", "status"}};
  // Each value is written to every window. So there are two windows that change every 30 s, not the usual
  // five.
  Children<prometheus::Summary, 1, prometheus::Summary::Quantiles, std::chrono::milliseconds, int>
      bank_latency{summaries("molam_bank_connector_latency_seconds",
                             "Duration of calls to banks, of the last half to whole minute"),
                   {"connector"},
                   quantiles(),
                   std::chrono::seconds(60),
                   2};
  Counters<2> bank_failures{counters("molam_bank_connector_failures_total", "Failed calls to banks"),
                            {"connector", "error_code"}};
  Gauges<1> bank_breaker{
      gauges("molam_bank_connector_circuit_breaker_state", "0 closed, 1 half open, 2 open"), {"connector"}};
  Gauges<1> breaker{gauges("settled_breaker_state", "0 closed, 1 half open, 2 open"), {"connector"}};
  Counters<1> breaker_trips{counters("settled_breaker_trips_total", "How often the breaker has opened"),
                            {"connector"}};

  const std::map<Gauge, prometheus::Gauge*> plain{
      {Gauge::ready, &gauges("settled_ready", "1 while requests are taken").Add({})},
      {Gauge::unknown_oldest,
       &gauges("settled_unknown_oldest_seconds", "Age of the oldest payment in doubt").Add({})},
      {Gauge::waiting,
       &gauges("settled_waiting", "Orders that hold no funds yet: for a window, for funds, for a person")
            .Add({})},
      {Gauge::sends_stopped,
       &gauges("settled_sends_stopped", "1 while nothing is sent because the books are not right").Add({})},
      {Gauge::database_up, &gauges("settled_database_up", "1 while the database answers").Add({})},
      {Gauge::secrets_readable,
       &gauges("settled_secrets_readable", "0 while Vault or a file does not give a secret that is in use")
            .Add({})},
      {Gauge::queue_depth, &gauges("settled_queue_depth", "HTTP requests that wait for an answer").Add({})},
      {Gauge::queue_limit, &gauges("settled_queue_limit", "Beyond this many requests are refused").Add({})},
      {Gauge::nats_failing,
       &gauges("settled_nats_failing", "1 while events cannot be published to NATS").Add({})},
  };
  const std::map<LabelledGauge, Gauges<1>*> labelled{{LabelledGauge::unknown, &unknown},
                                                     {LabelledGauge::waits_for_rail, &waits_for_rail},
                                                     {LabelledGauge::held, &held},
                                                     {LabelledGauge::open_breaks, &open_breaks},
                                                     {LabelledGauge::slices_pending, &slices_pending},
                                                     {LabelledGauge::invariant, &invariants},
                                                     {LabelledGauge::reader_lag, &reader_lag}};
};

Metrics::Metrics() : impl_(std::make_unique<Impl>()) { impl_->started_at.SetToCurrentTime(); }
Metrics::~Metrics() = default;

std::string Metrics::expose() const {
  std::ostringstream out;
  prometheus::TextSerializer().Serialize(out, impl_->registry.Collect());
  return out.str();
}

std::string Metrics::expose_as_standby() const {
  constexpr std::array own{"settled_cluster_", "settled_http_", "settled_build_", "settled_certificate_",
                           "settled_secrets_", "settled_shed_", "process_"};
  auto families = impl_->registry.Collect();
  std::erase_if(families, [&](const auto& family) {
    return std::ranges::none_of(own, [&](const char* begin) { return family.name.starts_with(begin); });
  });
  return prometheus::TextSerializer().Serialize(families);
}

void Metrics::set(Gauge gauge, Figure now) { impl_->plain.at(gauge)->Set(now.value); }
void Metrics::set(LabelledGauge gauge, std::string_view label, Figure now) {
  (*impl_->labelled.at(gauge))({label}).Set(now.value);
}

void Metrics::cluster(const Cluster& now) {
  impl_->cluster_owner.Add({}).Set(now.owns ? 1 : 0);
  impl_->cluster_reaches_owner.Add({}).Set(now.reaches_owner ? 1 : 0);
  impl_->cluster_trouble.Add({}).Set(now.has_trouble ? 1 : 0);
  impl_->cluster_standbys.Add({}).Set(now.standbys);
  impl_->cluster_replicas.Add({}).Set(now.lacks_replica ? 1 : 0);
  impl_->cluster_lag.Add({}).Set(now.replication_lag_s);
  impl_->cluster_certificate.Add({}).Set(now.certificate_ends_s);
}

void Metrics::build(std::string_view version, std::string_view commit, int schema) {
  impl_->build_info
      .Add({{"version", std::string(version)},
            {"commit", std::string(commit)},
            {"schema", std::to_string(schema)}})
      .Set(1);
}

void Metrics::settlement_ended(std::string_view status, std::string_view currency, double amount_major,
                               double seconds) {
  impl_->settlements({status}).Increment();
  // Only a completed settlement has moved money.
  if (status == "COMPLETED") impl_->amounts({currency}).Increment(amount_major);
  impl_->settlement_seconds.Observe(seconds);
}

void Metrics::payment_ended(std::string_view operator_code, std::string_view type, std::string_view state) {
  impl_->payments({operator_code, type, state}).Increment();
}
void Metrics::atomic_operation(std::string_view state) { impl_->operations({state}).Increment(); }
void Metrics::reconciliation_discrepancy(std::size_t count) {
  impl_->discrepancies.Increment(static_cast<double>(count));
}
void Metrics::unmatched_lines(std::string_view bank, std::size_t count, double share) {
  impl_->unmatched_lines({bank}).Set(static_cast<double>(count));
  impl_->unmatched_share({bank}).Set(share);
}

void Metrics::nostro_balance(std::string_view bank, std::string_view currency, double major) {
  impl_->nostro.set(bank, currency, major);
}
void Metrics::vostro_balance(std::string_view bank, std::string_view currency, double major) {
  impl_->vostro.set(bank, currency, major);
}

void Metrics::unknown_amount(std::string_view rail, std::string_view currency, double major) {
  impl_->unknown_amount({rail, currency}).Set(major);
}
void Metrics::liquidity_to_add(std::string_view bank, std::string_view currency, double major) {
  impl_->liquidity_to_add({bank, currency}).Set(major);
}

void Metrics::books_checked(double at, double seconds) {
  impl_->books_checked_at.Set(at);
  impl_->books_check_seconds.Set(seconds);
}
void Metrics::concerns(std::string_view kind, std::string_view severity, std::int64_t count) {
  impl_->concerns.Add({{"kind", std::string(kind)}, {"severity", std::string(severity)}})
      .Set(static_cast<double>(count));
}
void Metrics::job_failing(const std::string& name, bool is) {
  impl_->job_failing.Add({{"name", name}}).Set(is ? 1 : 0);
}
void Metrics::exchanges_dropped(std::size_t calls) {
  impl_->exchanges_dropped.Increment(static_cast<double>(calls));
}
void Metrics::connector_setups(const std::vector<OfSetting>& ages, const std::vector<OfSetting>& ends,
                               std::size_t troubled) {
  impl_->secret_ages.set(ages);
  impl_->connector_certificates.set(ends);
  impl_->connectors_troubled.Set(static_cast<double>(troubled));
}
void Metrics::certificate_ends(double at) { impl_->certificate_ends.Add({}).Set(at); }

void Metrics::disk(double free_bytes, double size_bytes) {
  impl_->disk_free.Set(free_bytes);
  impl_->disk_size.Set(size_bytes);
}
void Metrics::rail_load(std::string_view rail, std::size_t in_flight, std::size_t room) {
  impl_->failures_ahead({rail});  // it begins at 0: see supervised()
  impl_->in_flight({rail}).Set(static_cast<double>(in_flight));
  impl_->room({rail}).Set(static_cast<double>(room));
}
void Metrics::failure_ahead(std::string_view rail) { impl_->failures_ahead({rail}).Increment(); }

void Metrics::committed(std::size_t orders, double seconds, double oldest_waited, std::size_t waiting) {
  impl_->batch_orders.Observe(static_cast<double>(orders));
  impl_->commit_seconds.Observe(seconds);
  impl_->oldest_waited.Observe(oldest_waited);
  impl_->waiting_requests.Observe(static_cast<double>(waiting));
}
void Metrics::shed() { impl_->shed.Increment(); }
void Metrics::restarted(std::string_view actor) { impl_->restarts({actor}).Increment(); }
void Metrics::supervised(std::string_view actor) { impl_->restarts({actor}); }
void Metrics::spans_dropped(std::size_t count) { impl_->spans_dropped.Increment(static_cast<double>(count)); }

void Metrics::http_request(std::string_view route, std::string_view method, int status, double seconds) {
  std::array<char, 12> digits{};
  auto [end, error] = std::to_chars(digits.data(), digits.data() + digits.size(), status);
  std::string_view text(digits.data(), static_cast<std::size_t>(end - digits.data()));
  impl_->http({route, method, text}).Observe(seconds);
}

void Metrics::connector_call(std::string_view connector, std::string_view operation, std::string_view status,
                             double seconds) {
  impl_->bank_requests({connector, operation, status}).Increment();
  impl_->bank_latency({connector}).Observe(seconds);
}

void Metrics::connector_failed(std::string_view connector, std::string_view error_code) {
  impl_->bank_failures({connector, error_code}).Increment();
}

void Metrics::webhook_call(std::string_view state) { impl_->webhook_calls({state}).Increment(); }

void Metrics::hub_event(std::string_view kind) { impl_->hub_events({kind}).Increment(); }
void Metrics::hub_reachable(bool is) { impl_->hub_reachable({"mojaloop"}).Set(is ? 1 : 0); }

void Metrics::breaker(std::string_view connector, Breaker state) {
  auto& shown = impl_->breaker({connector});
  auto& trips = impl_->breaker_trips({connector});
  if (state == Breaker::open && shown.Value() == static_cast<double>(Breaker::closed)) trips.Increment();
  shown.Set(static_cast<double>(state));
  impl_->bank_breaker({connector}).Set(static_cast<double>(state));
}

}  // namespace settled
