// The hub's place in the sandbox: everything below /hub. What it was asked to change is in its log, from
// which it is restored.
#pragma once
#include "tools/sandbox/bank_log.hpp"
#include "tools/sandbox/fault_script.hpp"
#include "tools/sandbox/http_server.hpp"
#include "tools/sandbox/hub/hub.hpp"

#include <filesystem>
#include <optional>
#include <string_view>

namespace settled::sandbox {

class HubSite {
 public:
  /// Restores the hub from hub.jsonl in this folder.
  explicit HubSite(const std::filesystem::path& folder);
  /// Carries out a request. `target` is the path below /hub, with its query.
  HubReply handle(const std::string& method, const std::string& target, const std::string& body);

  BankLog& log() { return log_; }
  FaultBook faults;

 private:
  void restore(std::string_view line);
  void note(const std::string& method, const std::string& target, const std::string& body, Micros now,
            const HubReply& reply);

  std::optional<Hub> hub_;  // before the log, which restores it
  BankLog log_;
};

/// The hub itself; its log at GET /hub/sandbox/log; and at /hub/sandbox/faults scripts for the faults delay,
/// error, hang, drop_answer and drop_before. An operation SEND is one that changes something. REQUIRES:
/// `site` lives as long as the server runs.
void add_hub_routes(HttpServer& server, HubSite& site);

}  // namespace settled::sandbox
