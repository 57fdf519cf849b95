// A collector of the test's own takes the traces and compares them with the JSON of the OpenTelemetry
// Protocol.
#include "runtime/trace_export.hpp"

#include <boost/test/unit_test.hpp>
#include <httplib.h>
#include <nlohmann/json.hpp>

#include <atomic>
#include <mutex>
#include <regex>
#include <thread>

namespace settled {
BOOST_AUTO_TEST_SUITE(trace_export_test)
namespace {
using nlohmann::json;
using namespace std::chrono_literals;
const std::string trace_id = "4bf92f3577b34da6a3ce929d0e0e4736";
constexpr Micros now = 1'800'000'000'000'000;

class Collector {
 public:
  Collector() {
    server_.Post("/v1/traces", [this](const httplib::Request& request, httplib::Response& response) {
      const std::lock_guard mine(mutex_);
      type_ = request.get_header_value("Content-Type");
      key_ = request.get_header_value("Api-Key");
      bodies_.push_back(request.body);
      response.status = status;
      response.set_content("{}", "application/json");
    });
    port_ = server_.bind_to_any_port("127.0.0.1");
    thread_ = std::thread([this] { server_.listen_after_bind(); });
    while (!server_.is_running()) std::this_thread::yield();
  }
  ~Collector() { stop(); }
  void stop() {
    server_.stop();
    if (thread_.joinable()) thread_.join();
  }
  /// Stops it, and returns what it has got.
  std::vector<json> spans() {
    stop();
    std::vector<json> all;
    for (const auto& text : bodies_) {
      const auto body = json::parse(text, nullptr, false);
      BOOST_REQUIRE_MESSAGE(body.is_object() && body.size() == 1U, text);
      for (const auto& resource : body.at("resourceSpans")) {
        BOOST_TEST(resource.at("resource").at("attributes").at(0).at("value").at("stringValue") == "settled");
        for (const auto& scope : resource.at("scopeSpans"))
          all.insert(all.end(), scope.at("spans").begin(), scope.at("spans").end());
      }
    }
    return all;
  }
  std::string url() const { return "http://127.0.0.1:" + std::to_string(port_); }
  const std::string& type() const { return type_; }
  const std::string& key() const { return key_; }

  std::atomic<int> status = 200;

 private:
  httplib::Server server_;
  int port_ = 0;
  std::thread thread_;
  std::mutex mutex_;  // each connection has a thread of its own
  std::vector<std::string> bodies_;
  std::string type_, key_;
};

struct Fixture {
  Collector collector;
  std::atomic<std::size_t> dropped = 0;

  TraceExportSettings settings() {
    return {.endpoint = collector.url(),
            .clock = [] { return now; },
            .on_dropped = [this](std::size_t spans) { dropped += spans; }};
  }
};

Settlement paid() {
  Settlement s;
  s.status = Status::COMPLETED;
  s.connector = "DAKAR";
  s.reference = "ST738KWQKT67N9R1XBZ5WP5Q8QHB";
  s.trace_id = trace_id;
  s.created_at = now - 2'000;
  s.finalized_at = now;
  return s;
}

CallRecord call_of(const Settlement& s) {
  return {.connector = s.connector,
          .operation = "send",
          .reference = s.reference,
          .trace_id = s.trace_id,
          .outcome = Outcome::unknown,
          .code = "timeout",
          .duration = 1'500us,
          .span_id = "00f067aa0ba902b7"};
}

std::string attribute(const json& span, const std::string& name) {
  for (const auto& one : span.at("attributes"))
    if (one.at("key") == name) return one.at("value").begin().value();
  return "";
}
}  // namespace

BOOST_FIXTURE_TEST_SUITE(traces, Fixture)

BOOST_AUTO_TEST_CASE(a_request_its_settlement_and_the_call_to_the_bank_are_spans_of_one_trace) {
  {
    TraceExport traces(settings());
    traces.answered(
        {.method = "POST", .route = "/api/v1/settlements", .status = 202, .took = 3ms, .trace_id = trace_id});
    traces.answered({.method = "GET", .route = "/metrics", .status = 200, .trace_id = trace_id});
    traces.called(call_of(paid()));
    traces.ended(paid());
  }
  const auto spans = collector.spans();
  BOOST_TEST(collector.type() == "application/json");
  BOOST_REQUIRE(spans.size() == 3U);
  for (const json& span : spans) {
    BOOST_TEST(span.at("traceId") == trace_id);
    BOOST_TEST(std::regex_match(span.at("spanId").get<std::string>(), std::regex("[0-9a-f]{16}")));
    BOOST_TEST(span.at("endTimeUnixNano") == "1800000000000000000");
  }
  const json &request = spans[0], &call = spans[1], &settlement = spans[2];
  BOOST_TEST(request.at("name") == "POST /api/v1/settlements");
  BOOST_TEST(request.at("kind") == 2);  // SPAN_KIND_SERVER
  BOOST_TEST(request.at("startTimeUnixNano") == "1799999999997000000");
  BOOST_TEST(attribute(request, "http.response.status_code") == "202");
  BOOST_TEST(!request.contains("status"));

  BOOST_TEST(settlement.at("kind") == 1);  // SPAN_KIND_INTERNAL
  BOOST_TEST(attribute(settlement, "settled.status") == "COMPLETED");

  BOOST_TEST(call.at("kind") == 3);  // SPAN_KIND_CLIENT
  BOOST_TEST(call.at("spanId") == "00f067aa0ba902b7");
  BOOST_TEST(call.at("parentSpanId") == settlement.at("spanId"));
  BOOST_TEST(call.at("status").at("code") == 2);  // STATUS_CODE_ERROR
  BOOST_TEST(attribute(call, "settled.code") == "timeout");
  BOOST_TEST(dropped == 0U);
}

BOOST_AUTO_TEST_CASE(spans_go_in_batches_and_what_is_too_much_is_dropped_and_counted) {
  constexpr std::size_t all = 1'000;
  {
    auto few = settings();
    few.batch_max = 10;
    few.waiting_max = 50;
    TraceExport traces(few);
    for (std::size_t n = 0; n < all; ++n) traces.ended(paid());
  }
  BOOST_TEST(collector.spans().size() + dropped == all);
}

BOOST_AUTO_TEST_CASE(what_a_collector_refuses_is_counted_as_dropped) {
  collector.status = 503;
  { TraceExport(settings()).ended(paid()); }
  BOOST_TEST(dropped == 1U);
}

BOOST_AUTO_TEST_CASE(a_collector_that_is_away_holds_up_neither_payments_nor_the_end) {
  auto nowhere = settings();
  collector.stop();
  nowhere.batch_max = 10;
  {
    TraceExport traces(nowhere);
    for (int n = 0; n < 100; ++n) traces.ended(paid());
  }
  BOOST_TEST(dropped == 100U);
}

BOOST_AUTO_TEST_CASE(a_request_is_a_child_of_the_callers_span_and_the_collector_gets_its_key) {
  {
    auto with_key = settings();
    with_key.headers = {"Api-Key: k 1"};
    TraceExport traces(with_key);
    for (const auto& header :
         {"00-" + trace_id + "-b7ad6b7169203331-01", "00-" + trace_id + "-0000000000000000-01"})
      traces.answered(
          {.method = "POST", .route = "/", .status = 202, .trace_id = trace_id, .traceparent = header});
  }
  const auto spans = collector.spans();
  BOOST_REQUIRE(spans.size() == 2U);
  BOOST_TEST(spans[0].at("parentSpanId") == "b7ad6b7169203331");
  BOOST_TEST(!spans[1].contains("parentSpanId"));
  BOOST_TEST(collector.key() == "k 1");
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_SUITE_END()
}  // namespace settled
