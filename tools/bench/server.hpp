// The program under test: the real `settled` as a child process, on a database of the cluster.
#pragma once
#include "tools/harness/running_settled.hpp"

#include <chrono>
#include <filesystem>
#include <memory>
#include <string>
#include <sys/types.h>
#include <vector>

namespace settled::bench {

struct ServerSettings {
  std::filesystem::path program_folder, folder;  // `folder` is for its log, settings and data
  std::string database_url;
  std::string settings;  // the text of settled.toml
};

class Server {
 public:
  explicit Server(ServerSettings settings);

  /// Returns when it says that it is ready. REQUIRES: the thread that made this object calls it.
  void start();
  /// Seconds from the start of the process until it was ready.
  double start_timed();
  /// Seconds until the port was open, at the last start.
  double port_after_s() const { return port_after_s_; }
  /// `signal` is SIGTERM or SIGKILL.
  void end(int signal);
  pid_t pid() const { return process_.pid(); }
  int port() const { return port_; }
  bool has_tls() const { return url_.starts_with("https://"); }
  const std::string& api_key() const { return api_key_; }
  std::string grpc_address() const { return process_.endpoint("grpc"); }
  std::string approver_key() const { return process_.endpoint("approver_key"); }
  std::unique_ptr<tools::Web> web(std::chrono::seconds patience = std::chrono::seconds(30)) const;
  double cpu_s() const;
  /// Resident memory in bytes.
  std::int64_t resident_bytes() const;
  /// The most resident memory since the last call, in MiB.
  double take_peak_mib() const;
  const std::filesystem::path& folder() const { return settings_.folder; }
  std::string log_end() const;

 private:
  void start_until_ready();
  void await_ready();
  /// Payments wait for the first check of the ledger. With a long history, this takes a while.
  void await_first_check();

  const ServerSettings settings_;
  tools::RunningSettled process_;
  int port_ = 0;
  std::string url_, api_key_;
  double port_after_s_ = 0;
  double cpu_before_ = 0;  // of earlier processes
};

/// The sandbox bank as a process of its own, so that it continues when settled ends.
class Bank {
 public:
  Bank(const std::filesystem::path& program_folder, const std::filesystem::path& folder,
       const std::vector<std::string>& flags = {});
  ~Bank();
  Bank(const Bank&) = delete;
  Bank& operator=(const Bank&) = delete;
  /// The section [[connector]] for settled.toml.
  std::string connector(const std::string& name, int in_flight_max, const std::string& more = {},
                        const std::string& banks = "*") const;
  /// The same for its MTN MoMo and its Telecel Cash.
  std::string wallet_connectors(int in_flight_max) const;
  tools::Reply fault(const std::string& script);
  void heal();
  double cpu_s() const;
  const std::string& url() const { return url_; }

 private:
  pid_t pid_ = 0;
  std::filesystem::path key_;
  std::string url_;
};

/// Throws unless the answer has this status.
tools::Reply must(tools::Reply reply, int status);
void sleep_ms(long ms);

/// As Server::take_peak_mib. 0 if the process has ended.
double take_peak_mib_of(pid_t process);

}  // namespace settled::bench
