// Sends traces to an OpenTelemetry collector, in batches, if the setting telemetry.otlp_endpoint names one.
//
// A trace consists of spans: a request, each settlement that it recorded, and below each settlement its calls
// to the bank. All have the trace id that the log and the settlement's row have. The parent of a
// request is the caller's span. A settlement has no parent, because it often ends long after its request.
// Requests that only read are left out.
//
// A payment never waits for a trace. A thread of its own sends the spans. What the collector does not take,
// and what comes while too many spans wait, is dropped and counted.
#pragma once
#include "connectors/connector.hpp"
#include "connectors/http_client.hpp"
#include "domain/clock.hpp"
#include "domain/settlements/settlement.hpp"
#include "http/pending_request.hpp"

#include <chrono>
#include <condition_variable>
#include <cstddef>
#include <functional>
#include <mutex>
#include <string>
#include <string_view>
#include <thread>
#include <vector>

namespace settled {

struct TraceExportSettings {
  std::string endpoint;  // "http://127.0.0.1:4318"
  Clock clock;
  /// Called with the number of spans that the collector did not get. From any thread.
  std::function<void(std::size_t)> on_dropped = [](std::size_t) {};
  std::chrono::milliseconds every{2'000};
  std::size_t batch_max = 512;
  std::size_t waiting_max = 8'192;
  std::vector<std::string> headers = {};  // "Name: value", such as the collector's key
};

class TraceExport {
 public:
  explicit TraceExport(TraceExportSettings settings);
  /// Sends what is left, for a few seconds at most.
  ~TraceExport();
  TraceExport(const TraceExport&) = delete;
  TraceExport& operator=(const TraceExport&) = delete;

  // From any thread. None of these waits.
  void answered(const RequestSeen& request);
  void ended(const Settlement& settlement);
  void called(const CallRecord& call);

 private:
  /// Keeps one span, as the JSON of the OpenTelemetry Protocol.
  void add(std::string span);
  void run();
  /// Waits for the collector's answer.
  void send(const std::vector<std::string>& spans);

  const TraceExportSettings settings_;
  HttpClient client_;
  // The threads of the port and of the HTTP client add to it, too.
  std::mutex mutex_;
  std::condition_variable wake_;
  std::vector<std::string> waiting_;
  bool ending_ = false;
  bool refused_ = false;  // the last batch; for the sending thread
  std::thread thread_;
};

}  // namespace settled
