#include "http/pending_request.hpp"

#include "api/front/gathering.hpp"
#include "domain/access/access.hpp"
#include "http/answers.hpp"
#include "http/resources/money/orders.hpp"

namespace settled {

PendingRequest::PendingRequest(const Request& request, Responder responder,
                               std::shared_ptr<std::atomic<std::size_t>> pending, OnRequest on_request)
    : Requester(request.client ? Viewer(*request.client, lang_from(request)) : Viewer(lang_from(request))),
      route(route_of(request)),
      lang(viewer.lang),
      responder_(std::move(responder)),
      pending_(std::move(pending)),
      on_request_(std::move(on_request)),
      method_(request.method),
      request_id_(request.request_id),
      trace_id_(request.trace_id),
      caller_(request.caller),
      peer_(request.peer),
      received_at_(request.received_at) {
  if (const auto* sent = request.header("traceparent")) traceparent_ = *sent;
  pending_->fetch_add(1);
}

PendingRequest::PendingRequest(const PendingRequest& before, Responder responder)
    : Requester(before.viewer),
      route(before.route),
      lang(before.lang),
      responder_(std::move(responder)),
      pending_(before.pending_) {
  pending_->fetch_add(1);
}

std::function<void(Responder)> PendingRequest::continued(const FrontContext& context, Task next) {
  return [before = shared_from_this(), front = context.front(), next = std::move(next)](Responder responder) {
    const auto asker = std::make_shared<PendingRequest>(*before, std::move(responder));
    asker->task = next;
    front.tell(RequesterPtr(asker));
  };
}

PendingRequest::~PendingRequest() {
  if (!answered_) fail(NoAnswer::away);
  pending_->fetch_sub(1);
}

void PendingRequest::begin(const FrontContext& context) {
  if (orders && orders->complete)
    return std::exchange(orders->complete, nullptr)(context, shared_from_this());
  if (orders) return gather(context.self, shared_from_this(), orders.value().orders);
  task(context, shared_from_this());
}
void PendingRequest::recorded(const FrontContext& context, const Submissions& answer) {
  answer_orders(context, shared_from_this(), answer);
}
void PendingRequest::decline(Refusal refusal) { refuse(refusal_of(route, std::move(refusal))); }
void PendingRequest::fail(NoAnswer why) { refuse(problem_of(why, route.doubt())); }

void PendingRequest::seen(int status) const {
  if (!on_request_) return;
  on_request_({method_, route.pattern, status, std::chrono::steady_clock::now() - received_at_, request_id_,
               trace_id_, caller_, peer_, traceparent_});
}

void PendingRequest::answer(Response response) {
  answered_ = true;
  seen(response.status);
  responder_(std::move(response));
}

void PendingRequest::refuse(const Problem& problem) {
  auto instead = on_refusal ? on_refusal(problem) : std::nullopt;
  answer(instead ? std::move(*instead) : problem_response(problem, {lang, trace_id_}));
}

StreamWriter PendingRequest::stream(Response head, StreamEvents events) {
  answered_ = true;
  seen(head.status);
  return responder_.stream(std::move(head), std::move(events));
}

}  // namespace settled
