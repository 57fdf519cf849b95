// Runs a program as our child. The child gets a signal when we end, and it inherits nothing from us.
#pragma once
#include <filesystem>
#include <optional>
#include <string>
#include <sys/types.h>
#include <vector>

namespace settled {

struct UnixUser {
  uid_t uid = 0;
  gid_t gid = 0;
  std::string name;
};
/// Returns nullopt if the machine has no such user.
std::optional<UnixUser> unix_user(const std::string& name);
/// The name of the user, or the number if it has none.
std::string name_of_user(uid_t uid);

/// The path at which a child finds the folder `door` of its ChildSpec.
inline constexpr const char* child_door = "/proc/self/fd/3";

struct ChildSpec {
  std::vector<std::string> command;      // [0] is an absolute path
  std::vector<std::string> environment;  // complete: "NAME=value"
  std::filesystem::path log;             // stdout and stderr are appended to it; we open it, not the child
  int death_signal = 9;                  // sent to the child when the *thread* that started it ends
  std::optional<UnixUser> become;        // only root can do this; empty: keep our own user
  /// A folder that we open for the child, and that it finds as `child_door`. So the child can work in its
  /// folder even if it may not enter the folders above, for example if the data is under /root.
  std::filesystem::path door = {};
};

/// Starts a program in its own process group, without our descriptors, signal mask and environment. Throws
/// std::runtime_error with the step and the file if the program cannot be started.
///
/// REQUIRES: the calling thread lives as long as the child is needed. The kernel sends `death_signal` when
/// the thread that forked ends, not when the process ends.
pid_t spawn_child(const ChildSpec& spec);

struct ChildRun {
  int code = 0;      // its exit code, or 128 and the signal that ended it
  std::string said;  // on both streams, without the last line end; and the signal, if there was one
};
/// Starts the program as `spawn_child` does, and waits for its end. The spec's `log` is not used.
ChildRun run_to_end(ChildSpec spec);

/// The variables of this process that libpq reads, such as PGSSLMODE and HOME, as "NAME=value".
std::vector<std::string> libpq_variables();

/// Returns the wait status of a child that has ended, or nullopt while it runs.
std::optional<int> child_ended(pid_t child);
/// Such as "ended with code 1" or "was killed by signal 9 (Killed)".
std::string describe_end(int wait_status);

/// Returns the first of `folders`, in the given order, that `user` cannot enter. Returns nullopt if the user
/// can enter all of them. A child process tries it as this user, so access lists count, too.
std::optional<std::filesystem::path> first_barred(const std::vector<std::filesystem::path>& folders,
                                                  const UnixUser& user);

}  // namespace settled
