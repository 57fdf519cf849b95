#include "tools/harness/relay.hpp"

#include <arpa/inet.h>
#include <array>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <stdexcept>
#include <sys/socket.h>
#include <sys/un.h>
#include <thread>
#include <unistd.h>

namespace settled::tools {
namespace {
bool write_all(int to, const char* data, ssize_t size) {
  while (size > 0) {
    const auto n = ::send(to, data, static_cast<std::size_t>(size), MSG_NOSIGNAL);
    if (n <= 0) return false;
    data += n;
    size -= n;
  }
  return true;
}

void pass(int client, int server) {
  std::array<pollfd, 2> ends{{{client, POLLIN, 0}, {server, POLLIN, 0}}};
  std::array<char, 65'536> bytes{};
  for (bool open = true; open && ::poll(ends.data(), ends.size(), -1) > 0;)
    for (std::size_t i = 0; i < 2 && open; ++i) {
      if (ends.at(i).revents == 0) continue;
      const auto n = ::recv(ends.at(i).fd, bytes.data(), bytes.size(), 0);
      open = n > 0 && write_all(ends.at(1 - i).fd, bytes.data(), n);
    }
  ::close(client);
  ::close(server);
}

int connected(int family, const auto& to) {
  const int fd = ::socket(family, SOCK_STREAM | SOCK_CLOEXEC, 0);
  if (::connect(fd, reinterpret_cast<const sockaddr*>(&to), sizeof to) == 0) return fd;
  ::close(fd);
  return -1;
}

/// The same socket options that PostgreSQL sets on its own port when a client asks for them.
void notice_a_cut(int client) {
  const auto set = [client](int level, int name, int value) {
    ::setsockopt(client, level, name, &value, sizeof value);
  };
  set(SOL_SOCKET, SO_KEEPALIVE, 1);
  set(IPPROTO_TCP, TCP_KEEPIDLE, 2);
  set(IPPROTO_TCP, TCP_KEEPINTVL, 1);
  set(IPPROTO_TCP, TCP_KEEPCNT, 3);
  set(IPPROTO_TCP, TCP_USER_TIMEOUT, 4'000);
  set(IPPROTO_TCP, TCP_NODELAY, 1);
}

void relay_to(int listener, int family, const auto& to) {
  for (int client = 0;
       (client = ::accept4(listener, nullptr, nullptr, SOCK_CLOEXEC)) >= 0 || errno != EINVAL;) {
    if (client < 0) continue;
    notice_a_cut(client);
    if (const int far = connected(family, to); far >= 0)
      std::thread(pass, client, far).detach();
    else
      ::close(client);
  }
  ::close(listener);
}
}  // namespace

int listen_on(const std::string& address, int port) {
  const int listener = ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
  const int one = 1;
  ::setsockopt(listener, SOL_SOCKET, SO_REUSEADDR, &one, sizeof one);
  sockaddr_in at{};
  at.sin_family = AF_INET;
  at.sin_port = htons(static_cast<std::uint16_t>(port));
  if (::inet_pton(AF_INET, address.c_str(), &at.sin_addr) != 1 ||
      ::bind(listener, reinterpret_cast<const sockaddr*>(&at), sizeof at) != 0 ||
      ::listen(listener, SOMAXCONN) != 0)
    throw std::runtime_error("cannot listen on " + address + ':' + std::to_string(port));
  return listener;
}

void relay(int listener, const std::string& unix_socket) {
  sockaddr_un to{.sun_family = AF_UNIX};
  unix_socket.copy(to.sun_path, sizeof to.sun_path - 1);
  relay_to(listener, AF_UNIX, to);
}

void relay(int listener, int loopback_port) {
  relay_to(listener, AF_INET,
           sockaddr_in{AF_INET, htons(static_cast<std::uint16_t>(loopback_port)), {htonl(INADDR_LOOPBACK)}});
}
}  // namespace settled::tools
