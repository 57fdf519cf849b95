#include "tools/sandbox/hub/hub_routes.hpp"

#include "tools/sandbox/bank_routes.hpp"

#include <nlohmann/json.hpp>

#include <chrono>

namespace settled::sandbox {
namespace {
using Json = nlohmann::ordered_json;

Micros micros_now() {
  using namespace std::chrono;
  return duration_cast<microseconds>(system_clock::now().time_since_epoch()).count();
}

/// The answer waits until the log is on the disk.
Answer written(HubSite& site, Answer answer) {
  return {.wait = [&site](std::function<void()> go_on) { site.log().when_written(std::move(go_on)); },
          .then = [answer = std::move(answer)] { return answer; }};
}

Answer carry_out(HubSite& site, const Request& request) {
  auto reply =
      site.handle(request.method, request.target.substr(std::string_view("/hub").size()), request.body);
  Answer answer{reply.status, std::move(reply.body)};
  return request.method == "GET" ? answer : written(site, std::move(answer));
}

Answer with_fault(HttpServer& server, HubSite& site, const Request& request, const Fault& fault) {
  const bool done = fault.after || fault.kind == FaultKind::drop_answer;
  if (done) carry_out(site, request);
  const auto dropped = [] { return Answer{.drop = true}; };
  switch (fault.kind) {
    case FaultKind::error:
      return {fault.status,
              R"({"errorInformation":{"errorCode":"2001","errorDescription":"Internal server error"}})"};
    case FaultKind::hang:
      return server.after(fault.time, dropped);
    case FaultKind::drop_answer:
    case FaultKind::drop_before:
      return dropped();
    default:  // faults of a bank
      return carry_out(site, request);
  }
}
}  // namespace

HubSite::HubSite(const std::filesystem::path& folder)
    : log_(folder / "hub.jsonl", [this](std::string_view line) { restore(line); }) {
  if (hub_) return;
  const auto now = micros_now();
  hub_.emplace(now);
  note("START", "", "", now, {});
}

void HubSite::restore(std::string_view line) {
  const auto in = Json::parse(line);
  const Micros at = in.at("at");
  if (!hub_)
    hub_.emplace(at);
  else
    hub_->handle(in.at("method"), in.at("target"), in.at("body"), at);
}

void HubSite::note(const std::string& method, const std::string& target, const std::string& body, Micros now,
                   const HubReply& reply) {
  log_.append(Json{{"n", log_.next_number()},
                   {"at", now},
                   {"method", method},
                   {"target", target},
                   {"body", body},
                   {"status", reply.status},
                   {"effect", reply.effect}}
                  .dump(-1, ' ', false, Json::error_handler_t::replace));
}

HubReply HubSite::handle(const std::string& method, const std::string& target, const std::string& body) {
  const auto now = micros_now();
  auto reply = hub_->handle(method, target, body, now);
  if (method != "GET") note(method, target, body, now, reply);
  return reply;
}

void add_hub_routes(HttpServer& server, HubSite& site) {
  server.route("GET", "/hub/sandbox/log", [&site](const Request&) {
    return Answer{200, site.log().read(0, 100'000), "application/x-ndjson"};
  });
  add_fault_routes(server, site.faults, "/hub/sandbox/faults");
  server.route("", "/hub/{path}", [&server, &site](const Request& request) {
    const auto operation = request.method == "GET" ? Operation::INQUIRY : Operation::SEND;
    const auto decision = site.faults.decide(operation, "");
    return server.after(decision.delay, [&server, &site, request, fault = decision.fault] {
      return fault ? with_fault(server, site, request, *fault) : carry_out(site, request);
    });
  });
}
}  // namespace settled::sandbox
