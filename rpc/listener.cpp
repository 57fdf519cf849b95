#include "rpc/listener.hpp"

#include "domain/shares.hpp"

#include <algorithm>
#include <array>
#include <cerrno>
#include <fcntl.h>
#include <linux/tcp.h>
#include <netdb.h>
#include <poll.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <unistd.h>
#include <vector>

namespace settled::rpc {
namespace {
constexpr std::chrono::milliseconds look_every{50};

/// -1: it cannot be opened.
int listen_on(const std::string& host, const std::string& port) {
  const addrinfo kind{.ai_flags = AI_NUMERICSERV, .ai_socktype = SOCK_STREAM};
  addrinfo* at = nullptr;
  if (::getaddrinfo(host.c_str(), port.c_str(), &kind, &at) != 0) return -1;
  const int socket = ::socket(at->ai_family, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0), on = 1, off = 0;
  ::setsockopt(socket, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on);
  if (at->ai_family == AF_INET6) ::setsockopt(socket, IPPROTO_IPV6, IPV6_V6ONLY, &off, sizeof off);
  const bool listens = ::bind(socket, at->ai_addr, at->ai_addrlen) == 0 && ::listen(socket, SOMAXCONN) == 0;
  ::freeaddrinfo(at);
  if (!listens) ::close(socket);
  return listens ? socket : -1;
}

struct SocketEnd {
  std::string address, port;
};
/// `read` is getsockname or getpeername.
SocketEnd end_of(int socket, decltype(::getsockname) read) {
  sockaddr_storage storage{};
  auto* const at = reinterpret_cast<sockaddr*>(&storage);
  socklen_t size = sizeof storage;
  std::array<char, NI_MAXHOST> host{};
  std::array<char, NI_MAXSERV> port{'0'};
  if (read(socket, at, &size) == 0)
    ::getnameinfo(at, size, host.data(), host.size(), port.data(), port.size(),
                  NI_NUMERICHOST | NI_NUMERICSERV);
  std::string_view address = host.data();
  if (constexpr std::string_view mapped = "::ffff:"; address.starts_with(mapped))
    address.remove_prefix(mapped.size());
  return {std::string(address), port.data()};
}

ino_t inode_of(int descriptor) {
  struct stat facts {};
  return ::fstat(descriptor, &facts) == 0 && S_ISSOCK(facts.st_mode) ? facts.st_ino : 0;
}

std::uint64_t bytes_received_by(int socket) {
  tcp_info facts{};
  socklen_t size = sizeof facts;
  ::getsockopt(socket, IPPROTO_TCP, TCP_INFO, &facts, &size);
  return facts.tcpi_bytes_received;
}
}  // namespace

Listener::Listener(const std::string& address) {
  const auto colon = address.rfind(':');
  auto host = address.substr(0, colon);
  std::erase_if(host, [](char c) { return c == '[' || c == ']'; });
  const auto port = address.substr(colon + 1);
  if (host == "0.0.0.0") socket_ = listen_on("::", port);  // both versions of IP
  if (socket_ < 0) socket_ = listen_on(host, port);
  if (socket_ >= 0) port_ = static_cast<std::uint16_t>(std::stoi(end_of(socket_, ::getsockname).port));
}

Listener::~Listener() {
  stop();
  if (socket_ >= 0) ::close(socket_);
}

void Listener::start(std::function<void(int, int)> hand_over) {
  thread_ = std::jthread([this, hand_over = std::move(hand_over)](const std::stop_token& ends) {
    for (bool has_strangers = false; !ends.stop_requested();) {
      pollfd waiting{.fd = socket_, .events = POLLIN, .revents = 0};
      if (::poll(&waiting, 1, has_strangers ? static_cast<int>(look_every.count()) : -1) > 0)
        accept_one(hand_over);
      const std::lock_guard lock(mutex_);
      look_at_strangers();
      has_strangers = std::ranges::any_of(
          connections_, [](const auto& one) { return one.second.share == share_of_strangers; });
    }
  });
}

void Listener::stop() {
  if (!thread_.joinable()) return;
  thread_.request_stop();
  ::shutdown(socket_, SHUT_RDWR);
  thread_.join();
}

void Listener::accept_one(const std::function<void(int, int)>& hand_over) {
  const int connection = ::accept4(socket_, nullptr, nullptr, SOCK_CLOEXEC | SOCK_NONBLOCK), on = 1;
  if (connection < 0) {
    if (errno != EAGAIN && errno != EINVAL) std::this_thread::sleep_for(look_every);  // no descriptor is left
    return;
  }
  ::setsockopt(connection, IPPROTO_TCP, TCP_NODELAY, &on, sizeof on);
  const auto [address, port] = end_of(connection, ::getpeername);
  {
    const std::lock_guard lock(mutex_);
    make_room();
    connections_[address + ' ' + port] = {connection, inode_of(connection), ++accepted_,
                                          std::string(share_of_strangers)};
  }
  hand_over(socket_, connection);
}

std::string Listener::saw_call(const std::string& connection,
                               const std::function<std::string()>& share_of_call) {
  const std::lock_guard lock(mutex_);
  const auto at = connections_.find(connection);
  if (at == connections_.end()) return std::string(share_of_strangers);
  if (at->second.share == share_of_strangers) at->second.share = share_of_call();
  return at->second.share;
}

void Listener::forget_closed() {
  const auto now = std::chrono::steady_clock::now();
  if (now < next_sweep_) return;
  next_sweep_ = now + 10 * look_every;
  std::erase_if(connections_,
                [](const auto& one) { return inode_of(one.second.descriptor) != one.second.inode; });
}

void Listener::look_at_strangers() {
  const auto now = std::chrono::steady_clock::now();
  if (now < next_look_) return;
  next_look_ = now + look_every;
  forget_closed();

  std::vector<std::pair<std::uint64_t, Connections::iterator>> strangers;
  for (auto at = connections_.begin(); at != connections_.end(); ++at)
    if (at->second.share == share_of_strangers)
      strangers.emplace_back(bytes_received_by(at->second.descriptor), at);
  std::ranges::sort(strangers, {}, [](const auto& one) { return one.first; });
  std::uint64_t received = 0;
  for (const auto& [bytes, connection] : strangers) {
    received += bytes;
    if (received > bytes_of_strangers_max) cut(connection);
  }
}

void Listener::make_room() {
  forget_closed();
  if (connections_.size() < strangers_max) return;
  std::map<std::string, std::size_t> used;
  for (const auto& [name, one] : connections_) ++used[one.share];
  const std::string strangers(share_of_strangers);
  const bool many_strangers = used.contains(strangers) && used.at(strangers) >= strangers_max;
  if (!many_strangers && connections_.size() < connections_max) return;
  const auto share = many_strangers ? strangers : share_to_give_way(used, connections_max);
  cut(std::ranges::min_element(connections_, {}, [&](const auto& one) {
    return std::pair(one.second.share != share, one.second.number);
  }));
}

// On a copy of the descriptor, which cannot become another socket between the check and the shutdown.
void Listener::cut(Connections::iterator connection) {
  const int copy = ::fcntl(connection->second.descriptor, F_DUPFD_CLOEXEC, 0);
  if (copy >= 0) {
    if (inode_of(copy) == connection->second.inode) ::shutdown(copy, SHUT_RDWR);
    ::close(copy);
  }
  connections_.erase(connection);
}
}  // namespace settled::rpc
