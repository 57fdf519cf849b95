#include "rpc/call.hpp"

#include "text/catalogue/general.hpp"
#include "text/encoding/utf8.hpp"

namespace settled::rpc {

std::string_view metadata(const Request& sent, std::string_view name) {
  const auto* value = sent.header(name);
  return value ? std::string_view(*value) : std::string_view();
}

Call::Call(Head said, Responder way_back, const SharedFront& shared)
    : Requester(said.who.client ? Viewer(*said.who.client, said.lang) : Viewer(said.lang)),
      head(std::move(said)),
      responder(std::move(way_back)),
      pending_(shared.pending),
      on_request_(shared.on_request) {
  pending_->fetch_add(1);
}

Call::~Call() {
  if (!answered_) refuse(problem_of(NoAnswer::away, head.method.doubt));
  pending_->fetch_sub(1);
}

void Call::decline(Refusal refusal) {
  if (refusal.field.starts_with("path:")) refusal.field.clear();
  refuse(declined(std::move(refusal), head.method.doubt));
}

void Call::answer(const Message& message) {
  seen(200);
  responder({.content_type = {}, .headers = head.answer_metadata, .body = message.SerializeAsString()});
}

void Call::refuse(const Problem& problem) {
  seen(http_status(problem));
  auto refusal = answer_of(problem, head.lang, head.trace_id);
  refusal.headers = head.answer_metadata;
  responder(std::move(refusal));
}

void Call::seen(int status) {
  if (answered_.exchange(true) || !on_request_) return;
  on_request_({.method = "GRPC",
               .route = head.method.path,
               .status = status,
               .took = std::chrono::steady_clock::now() - head.received_at,
               .trace_id = head.trace_id,
               .caller = head.who.client ? std::string_view(client().id) : "",
               .peer = head.address,
               .traceparent = head.traceparent});
}

bool Call::read(const Request& sent, Message& request) {
  if (auto wrong = parse(sent.body, request)) errors.push_back(std::move(*wrong));
  return errors.empty();
}

Refusal not_allowed(const char* pointer, const std::string& value, Text allowed) {
  return {Errc::invalid_value, pointer, say("not_allowed", excerpt(value)), std::move(allowed)};
}
}  // namespace settled::rpc
