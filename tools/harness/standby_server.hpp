// A streaming standby of a private PostgreSQL. It runs as long as this object lives.
#pragma once
#include "postgres/postgres_cluster.hpp"

#include <chrono>
#include <filesystem>

namespace settled::tools {

class StandbyServer {
 public:
  /// Copies the primary as it is now into `home`, which is also the folder of its socket. The copy applies
  /// each later commit after `lag`. Throws std::exception if it does not come up. REQUIRES: the calling
  /// thread lives as long as this object.
  StandbyServer(const ClusterPaths& primary, const std::filesystem::path& home,
                std::chrono::milliseconds lag = {});
  ~StandbyServer() { stop(); }
  StandbyServer(const StandbyServer&) = delete;
  StandbyServer& operator=(const StandbyServer&) = delete;

 private:
  void stop() const;

  pid_t pid_ = 0;
};

}  // namespace settled::tools
