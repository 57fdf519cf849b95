// The whole process: database, sandbox, actors, port. They start in this order and stop in reverse order.
#pragma once
#include "config/config.hpp"

#include <functional>
#include <memory>
#include <stdexcept>
#include <string>

namespace settled {

/// The process cannot start. The sentence is for the terminal, the exit code for the shell (sysexits.h).
struct StartFailure : std::runtime_error {
  StartFailure(int exit_code, const std::string& what) : std::runtime_error(what), code(exit_code) {}
  int code;
};

/// Gives each exception of `start` its exit code.
void or_start_failure(const std::function<void()>& start);

struct PartContext;
struct Process;
class Node;

class System {
 public:
  /// `program_dir` is the folder of the program settled-sandbox.
  System(Config config, std::string program_dir);
  ~System();
  System(const System&) = delete;
  System& operator=(const System&) = delete;

  /// Blocks until the API answers. Throws StartFailure.
  void start();
  /// Stops accepting requests, gives settlements in flight a short time to end, and stops all parts.
  void stop();

  std::string http_url() const;
  /// Blocks until SIGTERM or SIGINT comes, or until the process cannot continue. Returns the exit code.
  int wait_for_end();

 private:
  std::unique_ptr<Process> process_;
  // One of the two.
  std::unique_ptr<PartContext> alone_;
  std::unique_ptr<Node> node_;
};

}  // namespace settled
