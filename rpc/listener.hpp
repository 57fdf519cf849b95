// The socket of the gRPC port. gRPC has no limit of connections, and accepts no more once the process has run
// out of descriptors. So we accept them, hand them over, and close those that have to give way
// (domain/shares.hpp).
#pragma once
#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
#include <mutex>
#include <string>
#include <sys/types.h>
#include <thread>

namespace settled::rpc {

class Listener {
 public:
  static constexpr std::size_t connections_max = 1'024, strangers_max = 256;
  /// So much may come over all connections that have shown no key.
  static constexpr std::uint64_t bytes_of_strangers_max = 32U << 20U;

  /// `address` is "127.0.0.1:50056" or "[::1]:50056".
  explicit Listener(const std::string& address);
  ~Listener();
  Listener(const Listener&) = delete;
  Listener& operator=(const Listener&) = delete;

  /// 0: it could not be opened.
  std::uint16_t port() const { return port_; }
  /// `hand_over` owns the connection's descriptor from then on.
  void start(std::function<void(int listener, int connection)> hand_over);
  void stop();

  /// A call has come over this connection, named as by Exchange::connection. Its first valid key gives the
  /// connection its share, which is returned. From any thread.
  std::string saw_call(const std::string& connection, const std::function<std::string()>& share_of_call);

 private:
  /// gRPC closes the descriptor without telling us. The inode shows whether it is still this socket.
  struct Accepted {
    int descriptor = -1;
    ino_t inode = 0;
    std::uint64_t number = 0;
    std::string share;
  };
  using Connections = std::map<std::string, Accepted>;

  void accept_one(const std::function<void(int, int)>& hand_over);
  // These need the mutex.
  void forget_closed();
  void look_at_strangers();
  void make_room();
  void cut(Connections::iterator connection);

  int socket_ = -1;
  std::uint16_t port_ = 0;
  std::mutex mutex_;
  Connections connections_;
  std::uint64_t accepted_ = 0;
  std::chrono::steady_clock::time_point next_look_, next_sweep_;
  std::jthread thread_;
};
}  // namespace settled::rpc
