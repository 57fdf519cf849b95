// Machines for a cluster on this one. If they are isolated, each is a network namespace, and the calling
// thread moves into one more, which routes between them. Nothing of this touches the real network, and
// nothing is left at the end.
#pragma once
#include <functional>
#include <string>
#include <vector>

namespace settled::tools {

/// Runs a command of the shell. Throws std::runtime_error with what it has said.
void run_shell(const std::string& command);

/// REQUIRES: one thread makes, uses and destroys it. Threads that it starts meanwhile are in its network.
class Machines {
 public:
  /// Not isolated, all are 127.0.0.1. Throws std::runtime_error if namespaces are not allowed.
  Machines(int count, bool isolated);
  ~Machines();
  Machines(const Machines&) = delete;
  Machines& operator=(const Machines&) = delete;

  std::string address(int machine) const;
  /// Where all machines reach us.
  std::string own_address() const;
  /// Sockets that `work` opens, and children that it starts, are on that machine.
  void on(int machine, const std::function<void()>& work) const;
  /// Makes a port of our loopback also one of that machine's.
  void share_port(int machine, int port);

  // These do nothing unless the machines are isolated. Packets are lost without a word.
  void cut(int one, int other) const;
  /// Also from us.
  void unplug(int machine) const;
  void mend() const;

 private:
  bool isolated() const { return !networks_.empty(); }

  int home_ = -1, router_ = -1;
  std::vector<int> networks_, listeners_;
};
}  // namespace settled::tools
