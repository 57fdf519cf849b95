// A Mojaloop hub: its settlement API (central-settlement, v2), and the names of its participants, which only
// its ledger has (central-ledger, GET /participants).
#pragma once
#include "connectors/connector.hpp"
#include "connectors/http_client.hpp"
#include "connectors/hub.hpp"
#include "security/secret.hpp"

#include <chrono>
#include <functional>
#include <memory>
#include <string>

namespace settled {

struct MojaloopHubSettings {
  std::string base_url;    // http://localhost:3000/v2
  std::string ledger_url;  // where GET /participants is
  Secret token;            // for the gateway before the hub; empty: it wants none
  /// A participant waits for the answer to its notice while we read. So this is short.
  std::chrono::milliseconds read_max{3'000};
  std::chrono::milliseconds step_max{15'000};
  std::function<void(const CallRecord&)> on_call = [](const CallRecord&) {};
};

class MojaloopHub final : public Hub {
 public:
  MojaloopHub(MojaloopHubSettings settings, std::shared_ptr<HttpClient> client);
  void read(std::int64_t settlement, std::function<void(HubReading)> done) override;
  void take(const HubStep& step, std::function<void(HubStepAnswer)> done) override;
  void list_new(std::function<void(HubList)> done) override;

 private:
  struct Shared;
  static void read_names(const std::shared_ptr<Shared>& shared, HttpClient& client, HubSettlement settlement,
                         const std::function<void(HubReading)>& done);
  /// What callbacks use. They must not own the client, because the client ends them.
  std::shared_ptr<Shared> shared_;
  std::shared_ptr<HttpClient> client_;
};

}  // namespace settled
