// One connection of the port, from its first byte to its last.
#pragma once
#include "domain/shares.hpp"
#include "port/port_exchange.hpp"
#include "port/server.hpp"
#include "port/upload_file.hpp"
#include "port/waiting_room.hpp"

#include <boost/asio/awaitable.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/use_awaitable.hpp>

#include <atomic>
#include <condition_variable>
#include <memory>
#include <mutex>

namespace settled {

/// The type of the loop's own executor. With Asio's general executor, each use would cost an indirect call.
using PortExecutor = boost::asio::io_context::executor_type;
using PortSocket = boost::asio::basic_stream_socket<boost::asio::ip::tcp, PortExecutor>;
using PortTimer =
    boost::asio::basic_waitable_timer<std::chrono::steady_clock,
                                      boost::asio::wait_traits<std::chrono::steady_clock>, PortExecutor>;
template <class T>
using PortTask = boost::asio::awaitable<T, PortExecutor>;
inline constexpr boost::asio::use_awaitable_t<PortExecutor> use_task{};

/// Shared by the server and its connections. It lives until the last of them is gone.
struct PortShared {
  ServerSettings settings;
  std::mutex mutex;
  std::condition_variable gone;
  std::atomic<std::size_t> connections{0};
  WaitingRoom waiting;
  Shares places, bytes;  // of connections, and of the bodies in memory
  UploadFile::OpenCount uploads = std::make_shared<std::atomic<std::size_t>>(0);

  void left() {
    if (connections.fetch_sub(1) == 1) {
      const std::lock_guard lock(mutex);
      gone.notify_all();
    }
  }
};

/// Serves a socket on the loop's thread, until the client or the server ends the connection. If the port is
/// `full`, another connection has to give way. If none can, this client gets a 503, unless it is a probe.
///
/// REQUIRES: the caller has counted the connection in `shared->connections`. Its end is counted here.
void serve_connection(PortSocket socket, Loop& loop, std::shared_ptr<PortShared> shared, bool full);

}  // namespace settled
