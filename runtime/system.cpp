#include "config/load.hpp"
#include "runtime/cluster/node.hpp"
#include "runtime/process/endpoint.hpp"
#include "runtime/system_impl.hpp"
#include "storage/migrate.hpp"
#include "storage/pg/pg_connect.hpp"
#include "telemetry/log.hpp"

#include <caf/scoped_actor.hpp>

#include <csignal>

namespace settled {
using namespace std::chrono_literals;

void or_start_failure(const std::function<void()>& start) {
  try {
    start();
  } catch (const StartFailure&) {
    throw;
  } catch (const UnsuitableDatabase& wrong) {
    throw StartFailure(exit_config, wrong.what());
  } catch (const WrongDatabaseUrl& wrong) {
    throw StartFailure(exit_config, wrong.what());
  } catch (const SecurityError& e) {
    throw StartFailure(dynamic_cast<const SecretsAway*>(&e) ? EX_UNAVAILABLE : exit_config,
                       e.what() + std::string("."));
  } catch (const CannotWrite& e) {
    throw StartFailure(EX_CANTCREAT, e.what());
  } catch (const std::exception& e) {
    throw StartFailure(EX_UNAVAILABLE, e.what());
  }
}

FrontActors System::Impl::start_as_owner() {
  database_url.owner = owner;
  log_info("schema", {{"number", migrate_as_owner(database_url, [this] { return goes_on(); })}});
  books.look_for_older_books(database_url.text());
  make_front();
  start_ledger();
  wait_for_the_books();
  start_rails();
  hold_rails_after_restore();
  start_intake();
  start_statements();
  start_scheduler();
  start_figures();
  wait_for_the_rules();
  wait_for_the_first_check();
  hub = start_hub();
  return with_concerns({intake_actor, ledger, reader, start_health(), scheduler_actor, searcher,
                        start_bank_watch(), hub, start_bulk(), start_supervisor(), reconciler_actor,
                        statement_reader, start_connector_manager(), start_exchange_log(), start_certifier(),
                        start_payout_reader(), start_webhooks(), start_nats(), start_cluster_desk()});
}

FrontActors System::Impl::start_as_reader() {
  if (process.replica_url.replica) database_url = process.replica_url;
  make_front();
  start_statement_reader();
  return with_concerns({.reader = start_reader("reader"),
                        .health = start_standby_health(),
                        .searcher = start_reader("searcher"),
                        .statements = statement_reader,
                        .payouts = start_payout_reader(),
                        .cluster = start_cluster_desk()});
}

void System::Impl::stop() {
  if (ending.exchange(true)) return;
  if (front) front->drain();
  stop_bulk();
  if (intake_actor && !books.lost()) let_in_flight_end();
  grpc.reset();
  if (front) front->stop(port_grace);
  for (auto slot = slots.rbegin(); slot != slots.rend(); ++slot) {
    caf::scoped_actor self{*actors};
    self->send_exit(*slot, caf::exit_reason::user_shutdown);
    self->wait_for(*slot);
  }
  if (manager) manager->close();
  manager.reset();
  http_client.reset();  // completes all calls in progress; nothing waits for them any more

  ledger = nullptr;
  reader = searcher = health_reader = nullptr;
  intake_actor = nullptr;
  scheduler_actor = nullptr;
  hub = nullptr;
  reconciler_actor = nullptr;
  statement_reader = nullptr;
  slots.clear();
  tree.clear();
  front.reset();
  actors.reset();
}

System::System(Config config, std::string program_dir)
    : process_(std::make_unique<Process>(std::move(config), std::move(program_dir))) {}
System::~System() { stop(); }

void System::start() {
  or_start_failure([this] {
    process_->start();
    if (process_->config.cluster.enabled()) {
      node_ = std::make_unique<Node>(*process_);
      return node_->start();
    }
    alone_ = std::make_unique<Impl>(*process_, process_->id, nullptr);
    alone_->start_secret_watch();
    alone_->open_port(alone_->start_as_owner());
    process_->announce(alone_->open_grpc_port());
  });
}

void System::stop() {
  if ((!alone_ && !node_) || process_->ending.exchange(true)) return;
  log_info("stopping");
  remove_endpoint(process_->config.storage.data_dir);
  node_.reset();
  alone_.reset();
  process_->stop();
  log_info("stopped");
}

std::string System::http_url() const { return process_->own_url.get(); }

int System::wait_for_end() {
  sigset_t ends;
  sigemptyset(&ends);
  sigaddset(&ends, SIGTERM);
  sigaddset(&ends, SIGINT);
  int signal = 0;
  sigwait(&ends, &signal);
  // A second signal ends the process at once. This loses nothing, because all that counts is in the database.
  std::thread([ends] {
    int again = 0;
    sigwait(&ends, &again);
    ::_exit(128 + again);
  }).detach();
  return process_->exit_code;
}
}  // namespace settled
