// A development server on a new data folder, whose clock starts in the past. Its books are written as any
// others, so all checks hold for them.
#pragma once
#include "apps/settlectl/client/context.hpp"
#include "text/time.hpp"

#include <filesystem>
#include <sys/types.h>

namespace settled::ctl {

class PastServer {
 public:
  /// Waits until it answers. Throws Stop.
  PastServer(const Context& context, Micros start);
  ~PastServer() { stop(); }
  PastServer(const PastServer&) = delete;
  PastServer& operator=(const PastServer&) = delete;

  /// Its clock never goes back, and never beyond that of the machine.
  void move_to(Micros time);

 private:
  void stop();

  std::filesystem::path clock_file_;
  Micros* behind_ = nullptr;
  pid_t pid_ = 0;
};
}  // namespace settled::ctl
