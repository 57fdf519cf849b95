#include "storage/connectors/pg_exchange_log.hpp"

#include "storage/connectors/pg_exchanges.hpp"
#include "storage/pg/database_actor.hpp"
#include "text/catalogue/banks/connectors.hpp"

#include <caf/actor_system.hpp>
#include <caf/typed_event_based_actor.hpp>
#include <pqxx/pqxx>

namespace settled {
struct WriteExchanges {};
struct PurgeExchanges {};

namespace {
using namespace std::chrono_literals;
using ExchangeLogWithTimers =
    ExchangeLogActor::extend<caf::reacts_to<WriteExchanges>, caf::reacts_to<PurgeExchanges>>;

/// No payment depends on the log.
constexpr PgPolicy lossy_write{.may_repeat = false, .statement_max = 5s};

class ExchangeLog {
 public:
  explicit ExchangeLog(ExchangeLogSettings settings)
      : settings_(std::move(settings)), session_(settings_.database, "set synchronous_commit = off") {}
  ~ExchangeLog() { write(); }

  void write() {
    if (batch_.empty()) take_batch();
    if (batch_.empty()) return;
    try {
      session_.transact([this](pqxx::work&) { write_exchanges(session_.connection(), batch_); }, lossy_write);
    } catch (const pqxx::broken_connection&) {
      return;  // the batch waits for the database
    } catch (const std::exception&) {
      if (!std::exchange(refused_once_, true)) return;
      settings_.on_dropped(batch_.size());
    }
    refused_once_ = false;
    batch_.clear();
  }

  /// Sees each call that has ended.
  auto ask(const PgPolicy& policy, const auto& work) {
    write();
    return answer_in(session_, policy, work);
  }

 private:
  void take_batch() {
    for (auto& [exchange, secrets] : settings_.queue->take()) {
      exchange.request = redacted_body(exchange.request, *secrets);
      exchange.response = redacted_body(exchange.response, *secrets);
      batch_.push_back(std::move(exchange));
    }
  }

  const ExchangeLogSettings settings_;
  ActorSession session_;
  std::vector<BankExchange> batch_;
  bool refused_once_ = false;
};

ConnectorDocument newest_certification(pqxx::work& tx, const std::string& connector) {
  const auto rows = tx.exec_params(
      "select report from connector_certifications where connector = $1 order by at desc limit 1", connector);
  if (!rows.empty()) return {rows[0][0].c_str()};
  return {.refusal = {Errc::not_found, "path:name", say_connector("never_certified", connector),
                      verbatim("settlectl connector certify " + connector)}};
}

ExchangeLogWithTimers::behavior_type exchange_log(ExchangeLogWithTimers::pointer self,
                                                  const ExchangeLogSettings& settings) {
  const auto log = std::make_shared<ExchangeLog>(settings);
  self->send(self, WriteExchanges{});
  self->send(self, PurgeExchanges{});
  return {
      [=](const WriteExchanges&) {
        log->write();
        self->delayed_send(self, 200ms, WriteExchanges{});
      },
      [=](const PurgeExchanges&) {
        const auto purged = log->ask(lossy_write, [&](pqxx::work& tx) {
          return purge_exchanges(tx, settings.purge_before(), !settings.leaves_for_archive);
        });
        self->delayed_send(self, purged && *purged >= 1'000 ? 100ms : 60'000ms, PurgeExchanges{});
      },
      [=](const ListExchanges& q) -> caf::result<ExchangePage> {
        return log->ask(pg_policy::list, [&](pqxx::work& tx) { return read_exchanges(tx, q); });
      },
      [=](const SumExchanges& q) -> caf::result<ExchangeSums> {
        return log->ask(pg_policy::read, [&](pqxx::work& tx) { return sum_exchanges(tx, q); });
      },
      [=](const ReadCertification& q) -> caf::result<ConnectorDocument> {
        return log->ask(pg_policy::read,
                        [&](pqxx::work& tx) { return newest_certification(tx, q.connector); });
      },
  };
}
}  // namespace

ExchangeLogActor spawn_exchange_log(caf::actor_system& system, const ExchangeLogSettings& settings) {
  return system.spawn<caf::detached>(exchange_log, settings);
}
}  // namespace settled
