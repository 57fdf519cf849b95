#include "connectors/mojaloop_hub/mojaloop_hub.hpp"

#include "connectors/failed_call.hpp"
#include "connectors/mojaloop_hub/hub_answers.hpp"

#include <algorithm>
#include <atomic>
#include <mutex>
#include <utility>

namespace settled {
namespace {
using Kind = HttpResponse::Kind;
/// All participants of a large scheme with their accounts.
constexpr std::size_t answer_bytes_max = 4 * 1024 * 1024;

std::string without_slash(std::string url) {
  while (url.ends_with('/')) url.pop_back();
  return url;
}

/// Why an answer is of no use: "connection_refused", "HTTP 500: Internal server error".
std::string trouble_of(const HttpResponse& response) {
  if (response.kind != Kind::answered) return response.code;
  if (is_about_us(response))
    return "HTTP " + std::to_string(response.status) +
           ": the hub's gateway does not accept us. Check hub.token";
  const auto said = hub_error_from(response.body);
  return "HTTP " + std::to_string(response.status) +
         (said ? ": " + said->text.substr(0, 128) : std::string(" without a readable answer"));
}

/// For metrics, which need few different words.
std::string hub_code_of(const HttpResponse& response) {
  return response.kind == Kind::answered ? "http_" + std::to_string(response.status) : response.code;
}

/// The hub has one error for all that it does not have or does not accept: status 400 with the code 3100. A
/// 404 means that the address is wrong.
std::optional<HubError> validation_error(const HttpResponse& response) {
  auto said = response.kind == Kind::answered && response.status == 400 ? hub_error_from(response.body)
                                                                        : std::nullopt;
  return said && said->code == "3100" ? std::move(said) : std::nullopt;
}

constexpr const char* no_participants =
    "participants: HTTP 404. Set HUB_LEDGER_URL (hub.ledger_url) to the address of the central ledger";

bool not_found(const HttpResponse& response) {
  const auto said = validation_error(response);
  return said && said->text.find("not found") != std::string::npos;
}
}  // namespace

struct MojaloopHub::Shared {
  explicit Shared(MojaloopHubSettings s) : settings(std::move(s)) {
    settings.base_url = without_slash(std::move(settings.base_url));
    settings.ledger_url = without_slash(std::move(settings.ledger_url));
    if (settings.ledger_url.empty()) settings.ledger_url = settings.base_url;
  }

  MojaloopHubSettings settings;
  std::mutex mutex;
  HubNames names;                               // with mutex
  std::atomic<bool> lacks_participants{false};  // then no settlement can close

  HttpRequest get(std::string url) const {
    return {.url = std::move(url), .headers = {}, .body = {}, .total_max = settings.read_max};
  }

  /// Calls the hub. `done` gets the answer, on the client's thread.
  void call(HttpClient& client, std::string_view operation, HttpRequest request,
            std::function<void(const HttpResponse&)> done) const {
    request.headers.emplace_back("Accept: application/json");
    if (request.changes()) request.headers.emplace_back("Content-Type: application/json");
    if (!settings.token.empty())
      request.headers.push_back("Authorization: Bearer " + settings.token.latest().reveal());
    request.answer_bytes_max = answer_bytes_max;
    client.perform(std::move(request), [on_call = settings.on_call, operation,
                                        done = std::move(done)](const HttpResponse& response) {
      const bool useful = response.kind == Kind::answered && response.status < 500;
      on_call({.connector = "hub",
               .operation = operation,
               .reference = {},
               .trace_id = {},
               .outcome = useful                            ? Outcome::completed
                          : response.kind == Kind::not_sent ? Outcome::not_sent
                                                            : Outcome::unknown,
               .code = useful ? "" : hub_code_of(response),
               .http_status = response.status,
               .duration = response.duration});
      done(response);
    });
  }

  void know(HubNames all) {
    const std::lock_guard lock(mutex);
    names = std::move(all);
  }
  /// Gives each account the name of its participant. False: a name is not known yet.
  bool add_names(HubSettlement& settlement, bool all_read) {
    const std::lock_guard lock(mutex);
    bool all = true;
    for (HubAccount& account : settlement.accounts) {
      const auto known = names.find(account.id);
      if (known != names.end()) account.name = known->second;
      // An account that the ledger does not list can have no notice. People see its participant's number.
      else if (all_read)
        account.name = std::to_string(account.participant);
      all = all && !account.name.empty();
    }
    return all;
  }
};

MojaloopHub::MojaloopHub(MojaloopHubSettings settings, std::shared_ptr<HttpClient> client)
    : shared_(std::make_shared<Shared>(std::move(settings))), client_(std::move(client)) {}

void MojaloopHub::read(std::int64_t id, std::function<void(HubReading)> done) {
  // In a callback, the client is there: it makes the call.
  const auto read_settlement = [shared = shared_, client = client_.get(), id,
                                done = std::move(done)](const HttpResponse& response) {
    if (not_found(response)) return done({.kind = HubReading::Kind::not_found});
    auto found = response.status == 200 ? hub_settlement_from(response.body) : std::nullopt;
    if (!found || found->id != id) return done({.trouble = trouble_of(response)});
    if (shared->add_names(*found, false))
      return done({.kind = HubReading::Kind::found, .settlement = std::move(*found)});
    read_names(shared, *client, std::move(*found), done);
  };
  shared_->call(*client_, "read",
                shared_->get(shared_->settings.base_url + "/settlements/" + std::to_string(id)),
                read_settlement);
}

void MojaloopHub::read_names(const std::shared_ptr<Shared>& shared, HttpClient& client,
                             HubSettlement settlement, const std::function<void(HubReading)>& done) {
  shared->call(client, "participants", shared->get(shared->settings.ledger_url + "/participants"),
               [=, settlement = std::move(settlement)](const HttpResponse& response) {
                 auto names = response.status == 200 ? hub_names_from(response.body) : std::nullopt;
                 shared->lacks_participants = response.status == 404;
                 if (response.status == 404) return done({.trouble = no_participants});
                 if (!names) return done({.trouble = "participants: " + trouble_of(response)});
                 shared->know(std::move(*names));
                 HubReading reading{.kind = HubReading::Kind::found, .settlement = settlement};
                 shared->add_names(reading.settlement, true);
                 done(std::move(reading));
               });
}

void MojaloopHub::take(const HubStep& step, std::function<void(HubStepAnswer)> done) {
  HttpRequest request{.method = "PUT",
                      .url = shared_->settings.base_url + "/settlements/" + std::to_string(step.settlement),
                      .headers = {},
                      .body = to_json(step),
                      .total_max = shared_->settings.step_max};
  shared_->call(*client_, "step", std::move(request), [done = std::move(done)](const auto& response) {
    if (response.kind != Kind::answered || response.status != 200) {
      const auto trouble = trouble_of(response);
      return done({.text = trouble, .trouble = trouble});
    }
    auto refused = refused_accounts(response.body);
    done({.text = refused.empty() ? "HTTP 200" : "HTTP 200, " + refused.substr(0, 400), .trouble = refused});
  });
}

void MojaloopHub::list_new(std::function<void(HubList)> done) {
  auto request = shared_->get(shared_->settings.base_url + "/settlements?state=PENDING_SETTLEMENT");
  shared_->call(*client_, "list", std::move(request),
                [shared = shared_, done = std::move(done)](const auto& response) {
                  const char* trouble = shared->lacks_participants ? no_participants : "";
                  // Our filter is fixed and valid, so this is the empty list. Its words differ between
                  // releases of the hub.
                  if (validation_error(response)) return done({.ids = {}, .trouble = trouble});
                  auto ids = response.status == 200 ? hub_ids_from(response.body) : std::nullopt;
                  if (!ids) return done({.ids = {}, .trouble = trouble_of(response)});
                  done({.ids = std::move(*ids), .trouble = trouble});
                });
}
}  // namespace settled
