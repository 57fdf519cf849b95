#include "http/front/front.hpp"

#include "http/call.hpp"
#include "http/front/cors.hpp"
#include "http/front/pages.hpp"
#include "http/front/throttle.hpp"
#include "http/query.hpp"
#include "http/resources/resources.hpp"
#include "http/resources/setup/passkeys.hpp"
#include "port/server.hpp"
#include "port/trace.hpp"
#include "security/digest.hpp"
#include "text/json/json_text.hpp"

#include <boost/system/system_error.hpp>
#include <caf/send.hpp>

#include <algorithm>
#include <array>
#include <atomic>
#include <mutex>
#include <system_error>

namespace settled {

struct Front::Impl : std::enable_shared_from_this<Impl> {
  FrontSettings settings;
  SharedFront shared;
  /// For an actor that is restarted.
  struct Known {
    std::mutex mutex;
    FrontActors actors;
  };
  std::shared_ptr<Known> known = std::make_shared<Known>();
  std::shared_ptr<Replays> replays;
  Published<NumberPlans> plans{known_number_plans()};
  std::optional<Pages> pages;
  std::unique_ptr<Throttle> throttle;
  RateCounter audited_failures;
  std::unique_ptr<Server> server;

  std::optional<Response> screen(Request& request);
  std::optional<Response> screen_for_another(Request& request);
  void handle(Request request, Responder responder);
  Response refused(const Request& request, const Problem& problem);
  /// Counts and audits a failure with an invitation or a passkey. Returns the answer 429 after too many.
  std::optional<Response> note_failed_sign_in(const Request& request, const Problem& problem);
  std::optional<Problem> without_its_key(Request& request) const;
  bool has_a_receipt(const Request& request) const;
  /// Of a single order; nothing for other requests.
  static std::optional<ReplayKey> replay_key(const Request& request);
  /// Counts an answer that needs no actor, and returns what is sent.
  Response seen(const Request& request, Response response);
};

namespace {
/// The paths whose bodies may be larger, with their limits. The limit is needed before the route is known.
std::vector<std::pair<std::string_view, std::size_t>> large_bodies(const HttpLimits& limits) {
  std::vector<std::pair<std::string_view, std::size_t>> paths;
  for (const Route& route : routes())
    if (route.large_body || route.file_body)
      paths.emplace_back(route.pattern, route.statement_body ? limits.statement_body_bytes
                                        : route.file_body    ? limits.file_body_bytes
                                                             : limits.batch_body_bytes);
  return paths;
}

/// Adds what the port adds to the answers of its own screen.
class WithHeaders final : public Exchange {
 public:
  WithHeaders(const Responder& responder, std::vector<Request::Header> headers)
      : next_(responder.exchange()), headers_(std::move(headers)) {}
  bool answer(Response response) override { return next_->answer(completed(std::move(response))); }
  std::shared_ptr<StreamSink> stream(Response head, StreamEvents events) override {
    return next_->stream(completed(std::move(head)), std::move(events));
  }

 private:
  Response completed(Response response) const {
    for (const auto& [name, value] : headers_) response.headers.emplace_back(name, value);
    return response;
  }
  const std::shared_ptr<Exchange> next_;
  const std::vector<Request::Header> headers_;
};

bool is_failed_sign_in(Errc code) {
  return code == Errc::invitation_invalid || code == Errc::passkey_refused || code == Errc::wrong_code ||
         code == Errc::sent_twice;
}

// What a client calls a method may not become a label of a metric.
std::string_view known_method(const Request& request) {
  constexpr std::array<std::string_view, 7> known{"GET", "HEAD", "POST", "PUT", "PATCH", "DELETE", "OPTIONS"};
  const auto at = std::find(known.begin(), known.end(), request.method);
  return at == known.end() ? "other" : *at;
}
}  // namespace

Response Front::Impl::seen(const Request& request, Response response) {
  if (response.status == 401)
    if (auto too_many = throttle->count_failure(request)) response = std::move(*too_many);
  if (settings.on_request) {
    const auto pattern = request.route < 0 ? std::string_view() : route_of(request).pattern;
    settings.on_request({known_method(request), pattern, response.status,
                         std::chrono::steady_clock::now() - request.received_at, request.request_id,
                         request.trace_id, request.caller, request.peer});
  }
  return response;
}

Response Front::Impl::refused(const Request& request, const Problem& problem) {
  auto too_many = note_failed_sign_in(request, problem);
  return seen(request, too_many ? std::move(*too_many)
                                : problem_response(problem, {lang_from(request), request.trace_id}));
}

std::optional<Response> Front::Impl::note_failed_sign_in(const Request& request, const Problem& problem) {
  if (!is_failed_sign_in(problem.code)) return std::nullopt;
  if (auto too_many = throttle->count_failed_sign_in(request)) return too_many;
  // Events are never erased, so all strangers together get only so many. The request log has each failure.
  constexpr RequestRate audited_max{100, 3'600};
  if (!audited_failures.count(request.caller, audited_max, request.received_at).allowed) return std::nullopt;
  NoteEvent event{.kind = "sign_in.refused",
                  .payload = JsonObject{}
                                 .text("code", to_string(problem.code))
                                 .text("reason", problem.errors.front().detail.in(Lang::en))
                                 .text("trace_id", request.trace_id)
                                 .done(),
                  .caller = request.client ? request.client->acting : Caller()};
  const std::lock_guard lock(known->mutex);
  known->actors.ledger.tell(std::move(event));
  return std::nullopt;
}

std::optional<ReplayKey> Front::Impl::replay_key(const Request& request) {
  if (!route_of(request).keeps_receipt) return std::nullopt;
  auto key = idempotency_key_of(request);
  if (!key) return std::nullopt;
  return ReplayKey{.caller = request.caller, .key = *std::move(key), .lang = lang_from(request)};
}

/// The key may have been revoked while a slow body came.
std::optional<Problem> Front::Impl::without_its_key(Request& request) const {
  constexpr std::chrono::milliseconds at_once{20};
  if (!request.client || std::chrono::steady_clock::now() - request.received_at < at_once)
    return std::nullopt;
  // A large file may take longer than its token lasts.
  const auto found = shared.keys->find(credential_of(request).key, settings.now());
  auto why = found.client ? not_admitted(*found.client, route_of(request).needs, route_of(request).by_person)
                          : Refusal{Errc::unauthorized, "header:X-API-Key", found.why_not};
  return why ? std::optional(problem_of(std::move(*why), MoneyState::untouched)) : std::nullopt;
}

/// Of this key: then memory may answer it.
bool Front::Impl::has_a_receipt(const Request& request) const {
  const auto key = replay_key(request);
  return key && replays->has(*key);
}

std::optional<Response> Front::Impl::screen(Request& request) {
  request.share = share_of_strangers;
  if (auto page = pages.value().answer(request)) return seen(request, std::move(*page));
  // In a cluster, the client's node has done that.
  if (auto preflight = settings.pass_on ? std::nullopt : check_origin(request, settings.allowed_origins))
    return seen(request, std::move(*preflight));
  const auto problem = pass_gate(request, settings.gate, *shared.keys, settings.now());
  if (request.client) request.share = share_of(*request.client, request.token.get());
  if (problem) return refused(request, *problem);
  const Route& asked = route_of(request);
  request.takes_file = asked.file_body;
  request.is_probe = asked.is_probe();
  if (asked.about_health) return std::nullopt;
  if (auto too_many = throttle->count(request)) return seen(request, std::move(*too_many));
  if (const auto closed = shared.closed_to(asked.doubt(), request.share)) return refused(request, *closed);
  // By its head alone: to understand an order that has no place costs more than to refuse it.
  if (const auto full = asked.read_orders ? shared.backlog_full(request.share) : std::nullopt;
      full && !has_a_receipt(request))
    return refused(request, *full);
  return std::nullopt;
}

/// The front that takes the request decides. This one finds its share, and keeps strangers from making it
/// store large bodies.
std::optional<Response> Front::Impl::screen_for_another(Request& request) {
  request.share = shared.share_of(key_of(request), presented_key(request).value_or(""));
  if (auto preflight = check_origin(request, settings.allowed_origins))
    return seen(request, std::move(*preflight));
  const Route* route = match_route(request.method, request.path).route;
  request.takes_file = route && route->file_body;
  request.is_probe = route && route->is_probe();
  const bool stranger = request.share == share_of_strangers;
  if (!stranger && !(route && (route->file_body || route->large_body))) return std::nullopt;
  const auto* length = request.header("content-length");
  const auto most = stranger ? settings.limits.stranger_body_bytes : settings.limits.body_bytes;
  if (length ? std::strtoull(length->c_str(), nullptr, 10) <= most : !request.header("transfer-encoding"))
    return std::nullopt;
  Request head = request;
  const auto problem = pass_gate(head, settings.gate, *shared.keys, settings.now());
  if (!problem) return std::nullopt;
  return refused(head,
                 settings.knows_all_keys() ? *problem : problem_of(NoAnswer::away, MoneyState::untouched));
}

void Front::Impl::handle(Request request, Responder responder) {
  const Route& route = route_of(request);
  if (const auto problem = without_its_key(request)) {
    responder(refused(request, *problem));
    return;
  }
  if (auto refusal = lacks_touch(request, shared.keys->passkeys(), settings.now())) {
    responder(refused(request, problem_of(std::move(*refusal), MoneyState::untouched)));
    return;
  }
  if (route.answer_at_once) {
    if (auto response = route.answer_at_once(request, {shared.draining, settings.metrics_text, settings.gate,
                                                       *shared.keys, shared.rates, settings.now()})) {
      responder(seen(request, std::move(*response)));
      return;
    }
  }
  // Before the body is read as JSON: the same bytes get the same answer.
  auto key = replay_key(request);
  if (key) {
    key->body = sha256(request.body);
    if (const auto receipt = preferred_wait(request) ? nullptr : replays->find(*key)) {
      responder(seen(request, *receipt));
      return;
    }
  }
  const auto number_plans = plans.get();
  Call call{request, route, settings.now(), *number_plans, settings.gate};
  Task task;
  std::optional<NewOrders> orders;
  if (route.read_orders)
    route.read_orders(call, orders.emplace());
  else
    task = route.read(call);
  if (!call.errors.empty()) {
    const auto money = route.changes() ? MoneyState::untouched : MoneyState::none;
    responder(refused(request, problem_of(std::move(call.errors), money)));
    return;
  }
  if (orders && key) {
    orders->key = *std::move(key);
    orders->replays = replays;
  }
  // Since its head was seen; or its key was known, and memory has no answer.
  if (const auto full = orders ? shared.backlog_full(request.share) : std::nullopt) {
    responder(refused(request, *full));
    return;
  }
  auto asker =
      std::make_shared<PendingRequest>(request, std::move(responder), shared.pending, settings.on_request);
  shared.let_in(*asker, request.share, orders ? orders->orders.orders.size() : 0);
  asker->orders = std::move(orders);
  asker->task = std::move(task);
  asker->part = call.part;
  if (std::ranges::any_of(route.refusals, is_failed_sign_in))
    asker->on_refusal = [front = weak_from_this(), request](const Problem& problem) {
      const auto still_there = front.lock();
      return still_there ? still_there->note_failed_sign_in(request, problem) : std::nullopt;
    };
  shared.actor.tell(RequesterPtr(std::move(asker)));
}

Front::Front(caf::actor_system& system, FrontSettings settings) : impl_(std::make_shared<Impl>()) {
  impl_->settings = std::move(settings);
  impl_->pages.emplace(impl_->settings.pages_folder);
  impl_->replays = std::make_shared<Replays>(impl_->settings.front_limits.replays_max);
  impl_->shared.limits = impl_->settings.front_limits;
  impl_->shared.requests = Shares(impl_->shared.limits.pending_max);
  impl_->shared.orders = Shares(impl_->shared.limits.backlog_orders_max);
  impl_->shared.tokens = impl_->settings.gate.tokens;
  impl_->shared.on_request = impl_->settings.on_request;
  impl_->shared.now = impl_->settings.now;
  impl_->shared.keys =
      std::make_shared<KeyRing>(impl_->settings.gate.keys, impl_->settings.gate.first_clients_are_persons,
                                impl_->settings.gate.tokens.names.issuer, impl_->settings.sign_in,
                                impl_->settings.gate.environment == "production");
  // If the port admits only some machines, those are its proxies.
  impl_->throttle = std::make_unique<Throttle>(impl_->shared.rates, impl_->settings.access.admits);
  const FrontActorSettings of_actor{impl_->settings.front_limits, impl_->shared.backlog, impl_->shared.keys,
                                    impl_->settings.on_slowest_stream};
  impl_->shared.actor =
      caf::actor_cast<FrontActor>(impl_->settings.supervise([&system, of_actor, known = impl_->known] {
        const auto actor = system.spawn(front_actor, of_actor);
        const std::lock_guard lock(known->mutex);
        caf::anon_send(actor, FrontConnected{known->actors});
        return caf::actor_cast<caf::actor>(actor);
      }));
}

Front::~Front() { stop(std::chrono::milliseconds(0)); }

CommitListener Front::listener() const { return impl_->shared.actor; }

void Front::take(Request request, Responder responder) {
  auto refusal = impl_->screen(request);
  if (!request.answer_headers.empty())
    responder = Responder(std::make_shared<WithHeaders>(responder, std::move(request.answer_headers)));
  if (refusal)
    responder(std::move(*refusal));
  else
    impl_->handle(std::move(request), std::move(responder));
}

void Front::connect(FrontActors actors) {
  Impl& impl = *impl_;
  {
    const std::lock_guard lock(impl.known->mutex);
    impl.known->actors = actors;
  }
  impl.shared.actor.tell(FrontConnected{std::move(actors)});
}

void Front::start(FrontActors actors) {
  Impl& impl = *impl_;
  connect(std::move(actors));
  ServerSettings server;
  server.host = impl.settings.host;
  server.port = impl.settings.port;
  server.threads = impl.settings.threads;
  server.access = impl.settings.access;
  server.limits = impl.settings.limits;
  server.upload_folder = impl.settings.upload_folder;
  server.body_max = [limits = impl.settings.limits,
                     large = large_bodies(impl.settings.limits)](const Request& request) {
    if (request.share == share_of_strangers) return limits.stranger_body_bytes;
    const auto at =
        std::find_if(large.begin(), large.end(), [&](const auto& one) { return one.first == request.path; });
    if (at != large.end()) return at->second;
    // A path with a name in it equals no pattern.
    return request.takes_file ? limits.file_body_bytes : limits.body_bytes;
  };
  server.screen = [&impl](Request& request) { return impl.screen(request); };
  server.refuse = port_refusal;
  server.handle = [&impl](Request request, Responder responder) {
    impl.handle(std::move(request), std::move(responder));
  };
  if (impl.settings.pass_on) {
    server.screen = [&impl](Request& request) { return impl.screen_for_another(request); };
    server.handle = impl.settings.pass_on;
  }
  impl.server = std::make_unique<Server>(std::move(server));
  try {
    impl.server->start();
  } catch (const boost::system::system_error& e) {
    throw std::system_error(e.code());
  }
}

void Front::know(const Records& records) {
  impl_->shared.keys->know(records);
  impl_->shared.rates.know(records);
  impl_->plans.set(number_plans(records));
}
std::uint16_t Front::port() const { return impl_->server ? impl_->server->port() : std::uint16_t{0}; }
std::size_t Front::pending() const { return *impl_->shared.pending; }

SharedFront& Front::shared() { return impl_->shared; }
void Front::drain() { impl_->shared.draining = true; }

void Front::stop(std::chrono::milliseconds grace) {
  if (!impl_->shared.actor) return;
  drain();
  if (impl_->server) impl_->server->stop(grace);
  caf::anon_send_exit(impl_->shared.actor.handle(), caf::exit_reason::user_shutdown);
  impl_->shared.actor = {};
}

AnsweredBy who_answers(const Request& request) {
  if (request.method != "GET" && request.method != "HEAD") return AnsweredBy::owner;
  if (const Route* route = match_route(request.method, request.path).route) return route->answered_by;
  return AnsweredBy::owner_if_there;  // a page, or a route of a newer version
}

Response answer_without_owner(const Request& request, bool sent) {
  const Route* route = match_route(request.method, request.path).route;
  return problem_response(without_owner(sent, route ? route->doubt() : MoneyState::unsure),
                          {lang_from(request), make_trace_id()});
}
}  // namespace settled
