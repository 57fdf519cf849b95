#include "runtime/trace_export.hpp"

#include "port/trace.hpp"
#include "security/hmac.hpp"
#include "telemetry/log.hpp"
#include "text/encoding/hex.hpp"
#include "text/json/json_text.hpp"

#include <algorithm>
#include <future>
#include <iterator>
#include <memory>
#include <utility>

namespace settled {
namespace {
using namespace std::chrono_literals;

// The numbers of the OpenTelemetry Protocol (opentelemetry/proto/trace/v1/trace.proto).
enum SpanKind { internal = 1, server = 2, client = 3 };
constexpr int status_error = 2;

class Attributes {
 public:
  Attributes& text(std::string_view name, std::string_view value) {
    return value.empty() ? *this : add(name, JsonObject{}.text("stringValue", value).done());
  }
  /// The protocol writes 64-bit numbers as text.
  Attributes& number(std::string_view name, std::int64_t value) {
    return add(name, JsonObject{}.text("intValue", std::to_string(value)).done());
  }
  std::string done() { return out_ + ']'; }

 private:
  Attributes& add(std::string_view name, const std::string& value) {
    if (out_.size() > 1) out_ += ',';
    out_ += JsonObject{}.text("key", name).raw("value", value).done();
    return *this;
  }
  std::string out_ = "[";
};

struct Span {
  std::string_view trace_id;
  std::string id, parent;  // no parent: it stands at the top of the trace
  std::string name;
  SpanKind kind;
  Micros from, to;
  bool failed;
  std::string attributes;

  std::string json() const {
    JsonObject out;
    out.text("traceId", trace_id).text("spanId", id);
    if (!parent.empty()) out.text("parentSpanId", parent);
    out.text("name", name)
        .number("kind", kind)
        .text("startTimeUnixNano", std::to_string(from * 1'000))
        .text("endTimeUnixNano", std::to_string(to * 1'000))
        .raw("attributes", attributes);
    if (failed) out.raw("status", JsonObject{}.number("code", status_error).done());
    return out.done();
  }
};

/// The same for each call of a settlement, also after a restart.
std::string span_id_of_settlement(std::string_view reference) { return stable_hash_text(reference); }
}  // namespace

TraceExport::TraceExport(TraceExportSettings settings)
    : settings_(std::move(settings)),
      client_({.http_to_loopback = true,
               .connect_max = 1s,
               .queue_max = 1s,
               .unacknowledged_max = 2s,
               .connections_per_host = 1}) {
  thread_ = std::thread([this] { run(); });
}

TraceExport::~TraceExport() {
  {
    const std::lock_guard lock(mutex_);
    ending_ = true;
  }
  wake_.notify_one();
  thread_.join();
}

void TraceExport::answered(const RequestSeen& request) {
  if (request.method == "GET" || request.trace_id.empty()) return;
  const Micros now = settings_.clock();
  const auto took = std::chrono::duration_cast<std::chrono::microseconds>(request.took).count();
  add(Span{.trace_id = request.trace_id,
           .id = random_hex(8),
           .parent = std::string(parent_id_from(request.traceparent)),
           .name = std::string(request.method) + ' ' + std::string(request.route),
           .kind = server,
           .from = now - took,
           .to = now,
           .failed = request.status >= 500,
           .attributes = Attributes{}
                             .text("http.request.method", request.method)
                             .text("http.route", request.route)
                             .number("http.response.status_code", request.status)
                             .text("settled.request", request.request_id)
                             .text("settled.client", request.caller)
                             .done()}
          .json());
}

void TraceExport::ended(const Settlement& s) {
  if (s.trace_id.empty()) return;
  add(Span{.trace_id = s.trace_id,
           .id = span_id_of_settlement(s.reference),
           .parent = {},
           .name = "settlement",
           .kind = internal,
           .from = s.created_at,
           .to = std::max(s.created_at, s.finalized_at),
           .failed = s.status != Status::COMPLETED,
           .attributes = Attributes{}
                             .text("settled.settlement", s.id.text())
                             .text("settled.status", to_string(s.status))
                             .text("settled.failure_code", s.failure_code)
                             .text("settled.connector", s.connector)
                             .text("settled.reference", s.reference)
                             .done()}
          .json());
}

void TraceExport::called(const CallRecord& call) {
  if (call.trace_id.empty()) return;
  const Micros now = settings_.clock();
  add(Span{.trace_id = call.trace_id,
           .id = call.span_id.empty() ? random_hex(8) : call.span_id,
           .parent = span_id_of_settlement(call.reference),
           .name = "bank " + std::string(call.operation),
           .kind = client,
           .from = now - call.duration.count(),
           .to = now,
           .failed = call.outcome == Outcome::unknown || call.outcome == Outcome::not_sent,
           .attributes = Attributes{}
                             .text("settled.connector", call.connector)
                             .text("settled.outcome", to_string(call.outcome))
                             .text("settled.code", call.code)
                             .text("settled.reference", call.reference)
                             .number("http.response.status_code", call.http_status)
                             .done()}
          .json());
}

void TraceExport::add(std::string span) {
  bool full = false;
  {
    const std::lock_guard lock(mutex_);
    full = waiting_.size() >= settings_.waiting_max;
    if (!full) waiting_.push_back(std::move(span));
    if (waiting_.size() < settings_.batch_max) return;
  }
  wake_.notify_one();
  if (full) settings_.on_dropped(1);
}

void TraceExport::run() {
  std::unique_lock lock(mutex_);
  while (true) {
    wake_.wait_for(lock, settings_.every,
                   [this] { return ending_ || waiting_.size() >= settings_.batch_max; });
    if (waiting_.empty()) {
      if (ending_) return;
      continue;
    }
    const auto end =
        waiting_.begin() + static_cast<std::ptrdiff_t>(std::min(waiting_.size(), settings_.batch_max));
    const std::vector<std::string> batch(std::move_iterator(waiting_.begin()), std::move_iterator(end));
    waiting_.erase(waiting_.begin(), end);
    lock.unlock();
    send(batch);
    lock.lock();
    // A collector that is away must not hold up the end of the process.
    if (ending_ && refused_) {
      settings_.on_dropped(waiting_.size());
      return;
    }
  }
}

void TraceExport::send(const std::vector<std::string>& spans) {
  std::string body =
      R"({"resourceSpans":[{"resource":{"attributes":[{"key":"service.name","value":{"stringValue":"settled"}}]},)"
      R"("scopeSpans":[{"scope":{"name":"settled"},"spans":[)";
  for (const auto& span : spans) body.append(span).append(1, ',');
  body.back() = ']';
  body += "}]}]}";
  const auto answer = std::make_shared<std::promise<HttpResponse>>();
  auto headers = settings_.headers;
  headers.emplace_back("Content-Type: application/json");
  client_.perform({.method = "POST",
                   .url = settings_.endpoint + "/v1/traces",
                   .headers = std::move(headers),
                   .body = std::move(body),
                   .total_max = 3s},
                  [answer](HttpResponse response) { answer->set_value(std::move(response)); });
  const HttpResponse response = answer->get_future().get();
  const bool taken = response.status >= 200 && response.status < 300;
  if (!taken) settings_.on_dropped(spans.size());
  if (!taken && !refused_)
    log_warning("traces_not_taken",
                {{"endpoint", settings_.endpoint},
                 {"status", response.status},
                 {"why", response.code.empty() ? response.body.substr(0, 200) : response.detail}});
  refused_ = !taken;
}
}  // namespace settled
