#include "rpc/gate.hpp"

#include "port/exchange.hpp"
#include "port/trace.hpp"
#include "security/access_key.hpp"
#include "text/catalogue/access.hpp"
#include "text/catalogue/general.hpp"

#include <caf/send.hpp>

namespace settled::rpc {
namespace {
constexpr std::array methods{Method{"/settlement.SettlementService/ExecuteSettlement",
                                    Scope::settlements_write, MoneyState::doubt, execute_settlement},
                             Method{"/settlement.SettlementService/ExecuteSettlementBatch",
                                    Scope::settlements_write, MoneyState::doubt, execute_batch},
                             Method{"/settlement.SettlementService/GetSettlementStatus",
                                    Scope::settlements_read, MoneyState::none, get_status},
                             Method{"/settlement.SettlementService/ReconcileAccounts",
                                    Scope::operations_write, MoneyState::unsure, reconcile},
                             Method{"/settlement.SettlementService/StreamSettlementEvents",
                                    Scope::events_read, MoneyState::none, stream_events},
                             Method{"/settlement.SettlementService/GetNostroBalance", Scope::accounts_read,
                                    MoneyState::none, get_nostro},
                             Method{"/settlement.SettlementService/GetVostroBalance", Scope::accounts_read,
                                    MoneyState::none, get_vostro}};

std::string_view presented_key(const Exchange& exchange) {
  if (const auto key = exchange.metadata("x-api-key"); !key.empty()) return key;
  constexpr std::string_view scheme = "bearer ";
  const auto text = exchange.metadata("authorization");
  return same_ignoring_case(text.substr(0, scheme.size()), scheme) ? text.substr(scheme.size()) : "";
}

Result<CheckedToken> holder_of(std::string_view text, const Door& door, Micros now) {
  const auto key = digest_of_key(text);
  auto client = client_of(*door.keys, text.empty() ? std::nullopt : std::optional(key), now);
  if (client) return CheckedToken{{key}, std::move(*client)};
  if (!looks_like_token(text)) return std::move(client.refusal());
  auto token = check_token(text, door.tokens, *door.keys, now);
  if (token && token->grant) return only_for_checkout();
  return token;
}

/// Notes the client in the head.
std::optional<Problem> stopped(Head& head, Exchange& exchange, Door& door) {
  const MoneyState doubt = head.method.doubt;
  const auto key = presented_key(exchange);
  auto who = holder_of(key, door, head.now);
  if (!who && !key.empty() && who.refusal().code == Errc::unauthorized)
    if (const auto rate = door.rates.of_failure(head.address, head.received_at); !rate.count.allowed)
      return rate.problem(doubt);
  if (!who) return declined(who.refusal(), doubt);
  head.who = std::move(*who);
  if (auto refusal = not_admitted(*head.who.client, head.method.needs, false))
    return declined(std::move(*refusal), doubt);

  const auto rate = door.rates.of_client(head.who.client->id, head.received_at);
  if (rate.count.rate != RateLimits::unless_set) {
    exchange.context.AddInitialMetadata("ratelimit-policy", rate.policy_field());
    exchange.context.AddInitialMetadata("ratelimit", rate.limit_field());
  }
  if (!rate.count.allowed) return rate.problem(doubt);
  if (auto closed = door.closed_to(doubt)) return closed;
  return doubt == MoneyState::doubt ? door.no_turn() : std::nullopt;
}
}  // namespace

const Method& method_named(const std::string& name) {
  const auto* at =
      std::ranges::find_if(methods, [&](const Method& one) { return one.path.ends_with('/' + name); });
  ensure(at != methods.end(), "each method of the service has its row");
  return *at;
}

void take_call(const Method& method, Exchange& exchange, const Remote& remote, Door& door,
               const ServerSettings& settings) {
  const auto traceparent = exchange.metadata("traceparent");
  auto trace_id = trace_id_from(traceparent);
  Head head{.method = method,
            .lang = lang_from(exchange.metadata("accept-language")),
            .address = exchange.address(),
            .traceparent = std::string(traceparent),
            .trace_id = trace_id ? std::move(*trace_id) : make_trace_id(),
            .received_at = std::chrono::steady_clock::now(),
            .now = door.now()};
  const auto problem =
      !settings.admits || settings.admits(head.address)
          ? stopped(head, exchange, door)
          : declined({Errc::forbidden, "", say("http_not_a_proxy", head.address)}, method.doubt);
  const auto call = std::make_shared<Call>(std::move(head), remote, door);
  if (problem) return call->refuse(*problem);
  guarded(call, [&] {
    call->task = method.read(*call, exchange);
    if (!call->errors.empty())
      return call->refuse(problem_of(
          call->errors, method.doubt == MoneyState::none ? MoneyState::none : MoneyState::untouched));
    if (call->orders > 0) call->place = door.turn->take_place(call->orders);
    caf::anon_send(door.actor, RequesterPtr(call));
  });
}
}  // namespace settled::rpc
