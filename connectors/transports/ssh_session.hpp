// One SFTP session through libssh, with a host whose key is pinned. For this folder only.
#pragma once
#include "connectors/transports/file_transport.hpp"

#include <atomic>
#include <libssh/libssh.h>
#include <libssh/sftp.h>
#include <thread>

namespace settled {

template <auto release>
struct SshFree {
  void operator()(auto* thing) const { release(thing); }
};
template <class T, auto release>
using SshOwner = std::unique_ptr<T, SshFree<release>>;

class SshSession {
 public:
  /// Logs in. Nothing of ours is shown to a host with another key. Throws TransportFailure.
  explicit SshSession(const TransportSettings& settings);
  ~SshSession();
  SshSession(const SshSession&) = delete;
  SshSession& operator=(const SshSession&) = delete;

  /// Call it for each step. libssh waits for ever for a host that has frozen, so the connection is cut when
  /// this was not called for the patience of the settings.
  sftp_session step();
  std::chrono::steady_clock::duration idle_for() const {
    return std::chrono::steady_clock::now() - last_step_.load();
  }

  /// Throws the error of the last step.
  [[noreturn]] void fail(const std::string& what) const;

 private:
  void connect(const TransportSettings& settings);
  void log_in(const TransportSettings& settings) const;

  std::atomic<std::chrono::steady_clock::time_point> last_step_ = std::chrono::steady_clock::now();
  std::jthread guard_;  // it outlasts the two below, whose ends may wait for the host
  SshOwner<ssh_session_struct, ssh_free> ssh_{ssh_new()};
  SshOwner<sftp_session_struct, sftp_free> sftp_;
};

/// "/bank/" of "sftp://host/bank". Empty: the folder of the login.
std::string folder_in(const std::string& url);
}  // namespace settled
