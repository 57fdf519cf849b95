#include "config/load.hpp"
#include "runtime/cluster/node.hpp"
#include "runtime/parts/parts.hpp"
#include "runtime/process/endpoint.hpp"
#include "storage/migrate.hpp"
#include "storage/pg/pg_connect.hpp"
#include "telemetry/log.hpp"

#include <csignal>

namespace settled {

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
    alone_ = std::make_unique<PartContext>(*process_, process_->id, nullptr);
    start_secret_watch(*alone_);
    alone_->start(parts_of_owner);
    open_port(*alone_);
    process_->announce(open_grpc_port(*alone_));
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
