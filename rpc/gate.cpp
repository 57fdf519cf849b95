#include "rpc/gate.hpp"

#include "port/exchange.hpp"
#include "port/trace.hpp"
#include "rpc/call.hpp"
#include "security/access_key.hpp"
#include "text/catalogue/access.hpp"

namespace settled::rpc {
namespace {
constexpr std::array methods{Method{"/settlement.SettlementService/ExecuteSettlement",
                                    Scope::settlements_write, MoneyState::doubt, execute_settlement},
                             Method{"/settlement.SettlementService/ExecuteSettlementBatch",
                                    Scope::settlements_write, MoneyState::doubt, execute_batch},
                             Method{"/settlement.SettlementService/GetSettlementStatus",
                                    Scope::settlements_read, MoneyState::none, get_status},
                             Method{"/settlement.SettlementService/ReconcileAccounts",
                                    Scope::reconciliation_write, MoneyState::unsure, reconcile},
                             Method{"/settlement.SettlementService/StreamSettlementEvents",
                                    Scope::events_read, MoneyState::none, stream_events},
                             Method{"/settlement.SettlementService/GetNostroBalance", Scope::accounts_read,
                                    MoneyState::none, get_nostro},
                             Method{"/settlement.SettlementService/GetVostroBalance", Scope::accounts_read,
                                    MoneyState::none, get_vostro}};

std::string_view presented_key(const Request& request) {
  if (const auto key = metadata(request, "x-api-key"); !key.empty()) return key;
  constexpr std::string_view scheme = "bearer ";
  const auto text = metadata(request, "authorization");
  return same_ignoring_case(text.substr(0, scheme.size()), scheme) ? text.substr(scheme.size()) : "";
}

Result<CheckedToken> holder_of(std::string_view text, const SharedFront& shared, Micros now) {
  const auto key = digest_of_key(text);
  auto client = client_of(*shared.keys, text.empty() ? std::nullopt : std::optional(key), now);
  if (client) return CheckedToken{{key}, std::move(*client)};
  if (!looks_like_token(text)) return std::move(client.refusal());
  auto token = check_token(text, shared.tokens, *shared.keys, now);
  if (token && token->grant) return only_for_checkout();
  return token;
}

/// Notes the client in the head.
std::optional<Problem> stopped(Head& head, const Request& request, SharedFront& shared) {
  const MoneyState doubt = head.method.doubt;
  const auto key = presented_key(request);
  auto who = holder_of(key, shared, head.now);
  if (!who && !key.empty() && who.refusal().code == Errc::unauthorized)
    if (const auto rate = shared.rates.of_failure(head.address, head.received_at); !rate.count.allowed)
      return rate.problem(doubt);
  if (!who) return declined(who.refusal(), doubt);
  head.who = std::move(*who);
  if (auto refusal = not_admitted(*head.who.client, head.method.needs, false))
    return declined(std::move(*refusal), doubt);

  const auto rate = shared.rates.of_client(head.who.client->id, head.received_at);
  if (rate.count.rate != RateLimits::unless_set) {
    head.answer_metadata = {{"ratelimit-policy", rate.policy_field()}, {"ratelimit", rate.limit_field()}};
  }
  if (!rate.count.allowed) return rate.problem(doubt);
  const auto share = head.who.client->only_owner();
  if (auto closed = shared.closed_to(doubt, share)) return closed;
  return doubt == MoneyState::doubt ? shared.backlog_full(share) : std::nullopt;
}

class ReadinessProbe final : public Requester, public std::enable_shared_from_this<ReadinessProbe> {
 public:
  explicit ReadinessProbe(std::function<void(bool)> tell) : Requester(Viewer()), tell_(std::move(tell)) {}
  void begin(const FrontContext& context) override {
    context.ask<HealthReport>(
        &FrontActors::health, ReadHealth{}, shared_from_this(),
        [](ReadinessProbe& probe, const HealthReport& report) { probe.tell_(report.ready); },
        &FrontLimits::health_max);
  }
  void recorded(const FrontContext&, const Submissions&) override {}
  void decline(Refusal) override { tell_(false); }
  void fail(NoAnswer) override { tell_(false); }

 private:
  const std::function<void(bool)> tell_;
};
}  // namespace

const Method* method_at(std::string_view path) {
  const auto* at = std::ranges::find(methods, path, &Method::path);
  return at == methods.end() ? nullptr : at;
}

std::string share_of(const Request& request, const SharedFront& shared) {
  const auto key = presented_key(request);
  return shared.share_of(digest_of_key(key), key);
}

bool may_change(const Request& request) { return method_at(request.path)->doubt != MoneyState::none; }

Response answer_without_owner(const Request& request, bool sent) {
  return answer_of(without_owner(sent, method_at(request.path)->doubt), lang_of(request), "");
}

void ask_readiness(const SharedFront& shared, const std::function<void(bool)>& tell) {
  shared.actor.tell(RequesterPtr(std::make_shared<ReadinessProbe>(tell)));
}

void take_call(const Request& request, const Responder& responder, SharedFront& shared) {
  const Method* known = method_at(request.path);
  if (!known) {  // from a node of a newer version
    responder(answer_of(problem_of(NoAnswer::away, MoneyState::untouched), lang_of(request), ""));
    return;
  }
  const Method& method = *known;
  const auto traceparent = metadata(request, "traceparent");
  auto trace_id = trace_id_from(traceparent);
  Head head{.method = method,
            .lang = lang_of(request),
            .address = request.peer,
            .traceparent = std::string(traceparent),
            .trace_id = trace_id ? std::move(*trace_id) : make_trace_id(),
            .received_at = std::chrono::steady_clock::now(),
            .now = shared.now()};
  const auto problem = stopped(head, request, shared);
  const auto call = std::make_shared<Call>(std::move(head), responder, shared);
  if (problem) return call->refuse(*problem);
  guarded(call, [&] {
    call->task = method.read(*call, request);
    if (!call->errors.empty())
      return call->refuse(problem_of(
          call->errors, method.doubt == MoneyState::none ? MoneyState::none : MoneyState::untouched));
    shared.let_in(*call, call->viewer.owner, call->orders);
    shared.actor.tell(RequesterPtr(call));
  });
}
}  // namespace settled::rpc
