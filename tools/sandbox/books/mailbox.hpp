// The folders of a bank of files, in memory and over HTTP (docs/reference/bank-files.md). Thread-safe.
#pragma once
#include "tools/sandbox/http_server.hpp"

#include <mutex>

namespace settled::sandbox {

struct Upload {
  std::string bytes;
  std::chrono::steady_clock::time_point at;
};

class Mailbox {
 public:
  /// Serves the folders below `path`, such as "/files/DAKRSNDA". REQUIRES: `server` stops before this ends.
  void add_routes(HttpServer& server, const std::string& path);

  /// The client's files since the last call, in their order.
  std::vector<Upload> take_uploads();
  void send(std::string bytes);
  /// True if the client has moved each of the bank's files out of the inbox.
  bool all_read() const;

 private:
  Answer list() const;

  mutable std::mutex mutex_;
  std::vector<Upload> uploads_;
  std::map<std::string, std::string> inbox_;  // by name, which sorts as they were sent
  int sent_ = 0;
};

}  // namespace settled::sandbox
