#include "tools/harness/machines.hpp"

#include "postgres/child_process.hpp"
#include "tools/harness/relay.hpp"

#include <fmt/format.h>

#include <fcntl.h>
#include <memory>
#include <sched.h>
#include <sys/socket.h>
#include <thread>
#include <unistd.h>

namespace settled::tools {
namespace {
int this_network() { return ::open("/proc/thread-self/ns/net", O_RDONLY | O_CLOEXEC); }

int enter_new_network() {
  if (::unshare(CLONE_NEWNET) != 0)
    throw std::runtime_error("network namespaces are not allowed here. Run it as root.");
  run_shell("ip link set lo up");
  return this_network();
}
}  // namespace

void run_shell(const std::string& command) {
  const auto ran = run_to_end({.command = {"/bin/bash", "-eo", "pipefail", "-c", command},
                               .environment = {"PATH=/usr/sbin:/usr/bin:/sbin:/bin"}});
  if (ran.code != 0) throw std::runtime_error(command + ": " + ran.said);
}

Machines::Machines(int count, bool isolated) {
  if (!isolated) return;
  home_ = this_network();
  for (int i = 0; i < count; ++i) networks_.push_back(enter_new_network());
  router_ = enter_new_network();
  run_shell("echo 1 >/proc/sys/net/ipv4/ip_forward");
  for (int i = 0; i < count; ++i) {
    run_shell(
        fmt::format("ip link add name to{0} type veth peer name cable netns /proc/{1}/fd/{2}; ip addr add "
                    "10.77.{0}.1/24 dev to{0}; ip link set to{0} up",
                    i, ::getpid(), networks_.at(static_cast<std::size_t>(i))));
    on(i, [&] {
      run_shell(fmt::format(
          "ip addr add {}/24 dev cable; ip link set cable up; ip route add default via 10.77.{}.1",
          address(i), i));
    });
  }
}

Machines::~Machines() {
  if (!isolated()) return;
  for (const int listener : listeners_) ::shutdown(listener, SHUT_RDWR);
  ::setns(home_, CLONE_NEWNET);
  networks_.insert(networks_.end(), {home_, router_});
  for (const int network : networks_) ::close(network);
}

std::string Machines::address(int machine) const {
  return isolated() ? fmt::format("10.77.{}.2", machine) : "127.0.0.1";
}
std::string Machines::own_address() const { return isolated() ? "10.77.0.1" : "127.0.0.1"; }

void Machines::on(int machine, const std::function<void()>& work) const {
  if (!isolated()) return work();
  if (::setns(networks_.at(static_cast<std::size_t>(machine)), CLONE_NEWNET) != 0)
    throw std::runtime_error("cannot enter the network of a machine");
  const std::shared_ptr<void> back(nullptr, [this](void*) { ::setns(router_, CLONE_NEWNET); });
  work();
}

void Machines::share_port(int machine, int port) {
  if (!isolated()) return;
  on(machine, [&] { listeners_.push_back(listen_on("127.0.0.1", port)); });
  std::thread([listener = listeners_.back(), port] { relay(listener, port); }).detach();
}

void Machines::cut(int one, int other) const {
  if (isolated())
    run_shell(fmt::format(
        "ip rule add priority 9 from {0} to {1} blackhole; ip rule add priority 9 from {1} to {0} blackhole",
        address(one), address(other)));
}

void Machines::unplug(int machine) const {
  if (isolated())
    run_shell(
        fmt::format("ip rule add priority 9 from {0} blackhole; ip rule add priority 9 to {0} blackhole",
                    address(machine)));
}

void Machines::mend() const {
  if (isolated()) run_shell("while ip rule del priority 9; do :; done");
}
}  // namespace settled::tools
