// A ledger writer over a real PostgreSQL.
#pragma once
#include "ledger/commit/ledger_writer.hpp"
#include "storage/write/pg_ledger_store.hpp"
#include "tests/database_fixture.hpp"

#include <caf/all.hpp>

#include <chrono>
#include <functional>
#include <iterator>
#include <memory>
#include <mutex>
#include <random>
#include <stdexcept>
#include <string>
#include <thread>
#include <vector>

namespace settled::tests {
using namespace std::chrono_literals;

inline Micros now() {
  return std::chrono::duration_cast<std::chrono::microseconds>(
             std::chrono::system_clock::now().time_since_epoch())
      .count();
}
inline Uuid fresh_id() {
  static std::mt19937_64 chance(7);
  static std::mutex mutex;
  const std::lock_guard lock(mutex);
  return make_uuid_v7(now() / 1000, chance(), chance());
}

struct WriterOverPostgres : DatabaseFixture {
  caf::actor_system_config config;
  std::unique_ptr<caf::actor_system> system;
  LedgerActor writer;

  WriterOverPostgres() {
    config.set("scheduler.max-threads", std::size_t{2});
    system = std::make_unique<caf::actor_system>(config);
    start();
  }
  ~WriterOverPostgres() { stop(); }

  void start() {
    LedgerWriterSettings settings{
        .make_store =
            [this] {
              return make_pg_ledger_store({.database_url = url, .owner = "test", .lease_patience = 2s});
            },
        .book = {.clock = now,
                 .ids = fresh_id,
                 .connector_for = [](const SettlementOrder&) { return "bank"; }},
        .beside_commit = true};
    writer = caf::actor_cast<LedgerActor>(system->spawn<caf::detached>(ledger_writer, settings));
  }
  void stop() {
    caf::anon_send_exit(writer, caf::exit_reason::user_shutdown);
    caf::scoped_actor self{*system};
    self->wait_for(writer);
  }

  template <class Answer, class Request>
  Answer ask(const Request& request) {
    caf::scoped_actor self{*system};
    Answer result;
    std::string failure;
    self->request(writer, caf::infinite, request)
        .receive([&](Answer& answer) { result = std::move(answer); },
                 [&](const caf::error& e) { failure = system->render(e); });
    if (!failure.empty()) throw std::runtime_error(failure);
    return result;
  }

  /// Makes the writer take these requests in one batch: they arrive while an earlier commit waits for a lock.
  /// Returns when all are answered, with the orders' results in the order of the requests.
  template <class... Requests>
  std::vector<Submission> in_one_batch(const Requests&... requests) {
    return gathered([&](caf::scoped_actor& self) {
      (self->send(writer, requests), ...);
      return sizeof...(Requests);
    });
  }
  /// The same for the requests that `send` sends. `send` returns how many there are.
  std::vector<Submission> gathered(const std::function<std::size_t(caf::scoped_actor&)>& send) {
    caf::scoped_actor self{*system};
    std::size_t sent = 1;
    {
      pqxx::work blocking(db);
      blocking.exec("select from ledger_writers for update");
      self->send(writer,
                 OpenAccount{.caller = "test",
                             .account = {.kind = AccountKind::fee, .currency = *currency_from("XOF")}});
      pqxx::connection other(connection_string(url));
      pqxx::nontransaction look(other);
      while (look.exec("select from pg_stat_activity where datname = current_database() and "
                       "wait_event_type = 'Lock'")
                 .empty())
        std::this_thread::sleep_for(5ms);
      sent += send(self);
    }
    std::vector<Submission> results;
    for (; sent > 0; --sent)
      self->receive(
          [&](Submissions& s) { std::move(s.results.begin(), s.results.end(), std::back_inserter(results)); },
          [](const AccountChanged&) {}, [](const SettlementFound&) {}, [](const ActionAnswered&) {},
          [](const Released&) {}, [](const Count&) {}, [](const caf::error&) {},
          caf::after(60s) >> [] { throw std::runtime_error("the writer does not answer"); });
    return results;
  }
};
}  // namespace settled::tests
