// Three PostgreSQL servers under Patroni in strict synchronous mode, with one etcd.
#pragma once
#include "tools/harness/machines.hpp"

#include <array>
#include <filesystem>
#include <sys/types.h>

namespace settled::tools {

/// Kills a child of ours with all its threads, and waits for it. 0 is none.
void kill_child_process(pid_t& child);

/// REQUIRES: one thread makes, uses and destroys it. Its functions throw std::runtime_error.
class Patroni {
 public:
  static constexpr int size = 3;

  /// Member n runs on the machine `first + n`. A primary that is silent for `ttl_s` is replaced.
  Patroni(const Machines& machines, int first, std::filesystem::path folder, int ttl_s);
  ~Patroni();
  Patroni(const Patroni&) = delete;
  Patroni& operator=(const Patroni&) = delete;

  /// With an empty database for settled.
  void start(const std::filesystem::path& etcd);
  /// With all hosts.
  std::string url(const std::string& user = "settled") const;
  /// Waits until there is one.
  int primary() const;
  /// Until there are a primary, a synchronous standby and another one.
  void await_whole() const;
  /// Patroni and PostgreSQL at once, as when the machine dies.
  void kill(int member);
  /// The same two stand still, as when the disk hangs. They stay so until `start_missing` replaces them.
  void freeze(int member);
  void start_missing();

 private:
  struct Member {
    int port = 0, api_port = 0;
    pid_t patroni = 0;
    bool frozen = false;
  };
  const Member& at(int member) const { return members_.at(static_cast<std::size_t>(member)); }
  std::filesystem::path home_of(int member) const { return folder_ / ("pg" + std::to_string(member + 1)); }
  std::string settings_of(int member) const;
  /// The first member whose Patroni says yes to this path; -1: none.
  int member_that_is(const char* path) const;

  const Machines& machines_;
  const int first_, ttl_s_;
  const std::filesystem::path folder_;
  const std::string password_, etcd_address_;
  std::array<Member, size> members_;
  pid_t etcd_ = 0;
};
}  // namespace settled::tools
