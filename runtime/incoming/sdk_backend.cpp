#include "connectors/mojaloop_sdk/mojaloop_sdk.hpp"
#include "connectors/mojaloop_sdk/sdk_cache.hpp"
#include "connectors/mojaloop_sdk/sdk_inbound.hpp"
#include "runtime/incoming/incoming.hpp"
#include "security/hmac.hpp"
#include "telemetry/log.hpp"
#include "text/catalogue/house/incoming.hpp"
#include "text/json/json_text.hpp"

#include <caf/send.hpp>
#include <caf/typed_event_based_actor.hpp>

#include <deque>

namespace settled {
namespace {
void decline(const Responder& responder, Errc why) {
  auto [status, body] = sdk_error(why);
  responder({.status = status, .body = std::move(body)});
}

class SdkBackend {
 public:
  SdkBackend(SdkBackendActor::pointer self, IncomingSettings settings)
      : self_(self), settings_(std::move(settings)) {
    settings_.on_concerns({});
  }

  void take(const Request& request, const Responder& responder) {
    std::string_view path = request.path;
    const auto next = [&path] {
      path.remove_prefix(std::min<std::size_t>(1, path.size()));
      const auto part = path.substr(0, path.find('/'));
      path.remove_prefix(part.size());
      return part;
    };
    const RailPtr rail = rail_with(next());
    if (!rail) return decline(responder, Errc::not_found);
    const auto call = request.method + ' ' + std::string(next());
    const auto first = next(), second = next();
    const OperatorAnswer body(request.body);
    if (call == "PUT transfers") return take_notice(first, responder);
    if (!rail->rule.open) return decline(responder, Errc::overloaded);
    if (call == "GET parties")
      return find_party(schemes_of(*rail), path.empty() ? sdk_number(first, second) : PhoneNumber(),
                        responder);
    const bool is_transfer = call == "POST transfers";
    if (!is_transfer && call != "POST quoterequests") return decline(responder, Errc::not_found);

    auto order = sdk_order(body, is_transfer ? "transferId" : "transactionId", settings_.clock());
    if (!order) return decline(responder, order.refusal().code);
    for (const Operator& one : schemes_of(*rail))
      if (one.currency == order->amount.currency &&
          (order->payer.bank.empty() || fit(one, order->payee.phone)))
        order->payer.bank = one.code;
    if (is_transfer) return take_transfer(*rail, *order, responder);
    ask<OrderPreview>(settings_.ledger, PreviewOrder{*order}, responder,
                      [this, responder, body, asked = *order](const OrderPreview& found) {
                        if (found.refusal.code != Errc::ok) return refuse(asked, found.refusal, responder);
                        responder({.body = sdk_quote(body, asked.amount)});
                      });
  }

 private:
  RailPtr rail_with(std::string_view token) const {
    for (const auto rails = settings_.rails->now(); const RailPtr& rail : rails->all)
      if (const auto* own = std::any_cast<MojaloopSdkSettings>(&rail->config.own);
          own && rail->usable && !rail->removed && !token.empty() &&
          equal_in_constant_time(own->inbound_token.reveal(), token))
        return rail;
    return nullptr;
  }

  std::vector<Operator> schemes_of(const Rail& rail) const {
    auto all = settings_.operators();
    std::erase_if(all,
                  [&](const Operator& one) { return std::ranges::count(rail.rule.banks, one.code) == 0; });
    return all;
  }

  template <class Answer>
  void ask(const auto& whom, auto question, const Responder& responder,
           std::function<void(const Answer&)> then) {
    self_->request(whom, caf::infinite, std::move(question))
        .then([then = std::move(then)](const Answer& answer) { then(answer); },
              [responder](const caf::error&) { decline(responder, Errc::overloaded); });
  }

  /// The payer is not told why, so the house needs a record of its own.
  void refuse(const SettlementOrder& order, const Refusal& refusal, const Responder& responder) {
    if (refusal.code != Errc::overloaded && refusal.code != Errc::unknown_account)
      caf::anon_send(settings_.ledger, NoteEvent{.kind = "screening.incoming_refused",
                                                 .payload = JsonObject{}
                                                                .text("transfer", order.obligation_id)
                                                                .text("wallet", order.payee.phone.masked())
                                                                .text("code", to_string(refusal.code))
                                                                .done()});
    if (refusal.code == Errc::blocked_party) caf::anon_send(settings_.ledger, NoteRefusedParty{order});
    decline(responder, refusal.code);
  }

  void find_party(std::vector<Operator> schemes, PhoneNumber phone, const Responder& responder) {
    if (schemes.empty() || !phone) return decline(responder, Errc::unknown_account);
    const SettlementOrder order{.payer = {.bank = schemes.back().code},
                                .payee = {.phone = phone},
                                .amount = {0, schemes.back().currency},
                                .flow = Flow::from_another_house};
    schemes.pop_back();
    ask<OrderPreview>(settings_.ledger, PreviewOrder{order}, responder, [=, this](const OrderPreview& found) {
      if (found.refusal.code != Errc::ok) return find_party(schemes, phone, responder);
      responder({.body = sdk_party(phone, found.payee)});
    });
  }

  void take_transfer(const Rail& rail, const SettlementOrder& order, const Responder& responder) {
    const std::string& url = std::any_cast<const MojaloopSdkSettings&>(rail.config.own).cache_url.reveal();
    try {
      if (!url.empty() && !caches_.try_emplace(url, url).first->second.is_prepared_as(order))
        return refuse(order, {Errc::changed_meanwhile}, responder);
    } catch (const std::runtime_error& e) {
      log_warning("incoming_not_checked", {{"connector", rail.name()}, {"why", e.what()}});
      note_trouble(rail, e.what());
      return decline(responder, Errc::overloaded);
    }
    if (!concerns_.empty()) note_trouble(rail, "");
    reserve(rail, order, responder);
  }

  /// An empty `why` ends it.
  void note_trouble(const Rail& rail, const std::string& why) {
    const auto subject = rail.name() + " incoming";
    std::erase_if(concerns_, [&](const Concern& one) { return one.subject == subject; });
    if (!why.empty())
      concerns_.push_back(
          {ConcernKind::connector, subject, say_incoming("incoming_is_refused", rail.name(), why)});
    settings_.on_concerns(concerns_);
  }

  void reserve(const Rail& rail, const SettlementOrder& order, const Responder& responder) {
    ask<Submissions>(
        settings_.intake,
        SubmitSettlements{std::string(runtime_client), {incoming_order(order, {rail.name()})}}, responder,
        [=, this](const Submissions& answer) {
          const Submission& result = answer.results.at(0);
          if (result.kind == Submission::Kind::refused) return refuse(order, result.refusal, responder);
          if (result.settlement->status == Status::ROLLED_BACK)
            return decline(responder, Errc::already_resolved);
          if (result.kind == Submission::Kind::accepted) remember(result.settlement);
          responder({.body = JsonObject{}.text("homeTransactionId", result.settlement->id.text()).done()});
        });
  }

  void remember(const SettlementPtr& s) {
    constexpr std::size_t awaited_max = 10'000;
    awaited_.emplace(in_turn_.emplace_back(incoming_key(s->bank_reference)), s);
    if (in_turn_.size() <= awaited_max) return;
    awaited_.erase(in_turn_.front());
    in_turn_.pop_front();
  }

  void take_notice(std::string_view id, const Responder& responder) {
    responder({.body = "{}"});
    if (const auto known = awaited_.extract(incoming_key(id)))
      caf::anon_send(settings_.intake, WatchEnded{{known.mapped()}});
  }

  SdkBackendActor::pointer self_;
  const IncomingSettings settings_;
  std::unordered_map<std::string, SettlementPtr> awaited_;
  std::deque<std::string> in_turn_;
  std::map<std::string, SdkCache> caches_;
  std::vector<Concern> concerns_;
};

SdkBackendActor::behavior_type sdk_backend(SdkBackendActor::pointer self, const IncomingSettings& settings) {
  return {[backend = std::make_shared<SdkBackend>(self, settings)](const SdkCall& call) {
    backend->take(call.request, call.responder);
  }};
}
}  // namespace

SdkBackendActor spawn_sdk_backend(caf::actor_system& system, const IncomingSettings& settings) {
  return system.spawn<caf::detached>(sdk_backend, settings);
}

}  // namespace settled
