// Our side of the wire to a wallet operator: a connector of any type, and payments to send over it.
#pragma once
#include "connectors/registry.hpp"
#include "domain/settlements/kinds.hpp"
#include "tests/sandbox/temp_dir.hpp"
#include "tests/values.hpp"
#include "tools/sandbox/server.hpp"

#include <boost/test/unit_test.hpp>

#include <future>
#include <memory>
#include <mutex>
#include <string>
#include <utility>
#include <vector>

namespace settled::tests {

/// A payment between us and a wallet, with the reference that the ledger would give it.
inline Settlement wallet_payment(const std::string& key, OrderKind kind = OrderKind::collection,
                                 std::uint64_t phone = 233'241'234'567) {
  Settlement s;
  s.reference = "ST0000000000000000000000000000";
  s.reference.replace(28 - key.size(), std::string::npos, key);
  s.id = SettlementId{{{7, static_cast<std::uint8_t>(key.size())}}};
  s.order.flow =
      flows_where([&](const FlowRow& row) {
        return row.kind == kind && row.carrier == Carrier::operators && row.flow != Flow::to_another_house;
      }).front();
  s.order.amount = {15025, *currency_from("GHS")};
  outer_party(s.order) = {.bank = "MTN-GH", .phone = PhoneNumber(phone)};
  s.trace_id = "4bf92f3577b34da6a3ce929d0e0e4736";
  return s;
}

struct WalletRail {
  std::mutex mutex;
  std::vector<CallRecord> calls;
  std::string callbacks;  // our address, if any
  std::shared_ptr<HttpClient> client =
      std::make_shared<HttpClient>(HttpClientSettings{.http_to_loopback = true});
  std::shared_ptr<Connector> connector;

  WalletRail(const std::string& type, const std::any& own,
             std::chrono::milliseconds longest = std::chrono::seconds(10)) {
    connector = connector_type(type).make(own, {.name = type,
                                                .send_max = longest,
                                                .inquiry_max = longest,
                                                .capability = {true, true, std::chrono::seconds(2)},
                                                .http = client,
                                                .on_call =
                                                    [this](const CallRecord& record) {
                                                      const std::lock_guard lock(mutex);
                                                      calls.push_back(record);
                                                    },
                                                .callback_url = [this] { return callbacks; }});
  }
  ~WalletRail() {
    connector.reset();
    client.reset();  // ends its thread before what the hook uses goes
  }
  /// Microseconds of the steady clock.
  static std::int64_t in(std::chrono::seconds time) {
    const auto then = BootClock::now() + time;
    return std::chrono::duration_cast<std::chrono::microseconds>(then.time_since_epoch()).count();
  }
  RailAnswer send(const Settlement& what, int attempt = 1,
                  std::int64_t not_after = in(std::chrono::seconds(5))) {
    std::promise<RailAnswer> promise;
    connector->send(what, attempt, not_after, [&promise](RailAnswer a) { promise.set_value(std::move(a)); });
    return promise.get_future().get();
  }
  RailAnswer inquire(const Settlement& what) {
    std::promise<RailAnswer> promise;
    connector->inquire(what, [&promise](RailAnswer a) { promise.set_value(std::move(a)); });
    return promise.get_future().get();
  }
  /// Sends it and asks until there is a verdict.
  RailAnswer settle(const Settlement& what) {
    auto answer = send(what);
    while (answer.outcome == Outcome::accepted) answer = inquire(what);
    return answer;
  }
};

/// The operators of the sandbox, in this process.
struct SandboxOperators {
  TempDir dir;
  sandbox::Server sandbox{{.data_dir = dir.path(), .key = "secret"}};
  const Secret key{"", "secret"};
  const std::string user = "sandbox";

  void fault(const std::string& json) {
    auto script = sandbox::fault_script_from(json);
    BOOST_REQUIRE_MESSAGE(script, json);
    sandbox.faults().add(*script);
  }
  /// How often the operator moved money under this reference, by its log.
  int executed(const Settlement& payment) {
    const auto log = sandbox.bank().log().read(0, 1'000'000);
    int times = 0;
    for (std::size_t at = 0, end = 0; (end = log.find('\n', at)) != std::string::npos; at = end + 1) {
      const auto line = log.substr(at, end - at);
      times += line.find("\"e2e\":\"" + payment.reference + '"') != std::string::npos &&
               line.find("\"effect\":true") != std::string::npos;
    }
    return times;
  }
};

}  // namespace settled::tests
