#include "tools/sandbox/mojaloop_routes.hpp"

#include "domain/ids.hpp"
#include "domain/money.hpp"
#include "domain/rails/rail.hpp"
#include "security/hmac.hpp"
#include "text/encoding/hex.hpp"
#include "text/time.hpp"
#include "tools/sandbox/customer.hpp"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <memory>
#include <optional>
#include <unordered_map>
#include <utility>

namespace settled::sandbox {
namespace {
using nlohmann::ordered_json;
using namespace std::chrono_literals;
using Clock = std::chrono::steady_clock;

/// What the SDK remembers of a transfer.
struct Transfer {
  enum class At { found, quoted, ended, failed, aborted };
  std::string id{}, to{}, note{}, reference{};
  Money amount{};
  At at = At::found;
  std::string why{};           // of aborted
  ordered_json fulfil{};       // of ended
  bool running = false;        // its quote was accepted, and that request has no answer yet
  std::string disturbed_by{};  // the error that this request will get
};

/// What the hub knows of it.
struct Entry {
  Transfer transfer;
  Clock::time_point ends{};
  std::string error{};  // why it is aborted in the end
  int prepares = 1, bank_calls = 1;

  std::string_view state() const {
    if (Clock::now() < ends) return "RESERVED";
    return error.empty() ? "COMMITTED" : "ABORTED";
  }
};

std::string decimal(std::int64_t minor, Currency currency) {
  auto text = format_amount(minor, currency);
  if (text.find('.') != std::string::npos) text.erase(text.find_last_not_of('0') + 1);
  if (text.ends_with('.')) text.pop_back();
  return text;
}
ordered_json money(std::int64_t minor, Currency currency) {
  return {{"amount", decimal(minor, currency)}, {"currency", currency.code()}};
}
std::int64_t whole(std::int64_t units, Currency currency) {
  return *parse_amount(std::to_string(units), currency);
}
std::string in(std::chrono::milliseconds time) {
  const auto then = std::chrono::system_clock::now() + time;
  auto text = rfc3339(std::chrono::duration_cast<std::chrono::microseconds>(then.time_since_epoch()).count());
  return text.replace(23, text.size() - 23, "Z");  // with milliseconds
}

ordered_json quote_of(const Transfer& t) {
  const auto currency = t.amount.currency;
  const auto fee = t.to.ends_with("512") ? whole(25, currency) : 0;
  return {{"body",
           {{"transferAmount", money(t.amount.minor, currency)},
            {"payeeReceiveAmount", money(t.amount.minor - fee, currency)},
            {"payeeFspFee", money(fee, currency)},
            {"expiration", in(60s)}}}};
}

ordered_json shown(const Transfer& t) {
  ordered_json json{{"transferId", t.id}};
  switch (t.at) {
    case Transfer::At::found:
      json["currentState"] = "WAITING_FOR_PARTY_ACCEPTANCE";
      if (const auto name = name_of_holder(t.to); !name.empty()) json["to"] = {{"displayName", name}};
      break;
    case Transfer::At::quoted:
      json["currentState"] = "WAITING_FOR_QUOTE_ACCEPTANCE";
      json["quoteResponse"] = quote_of(t);
      break;
    case Transfer::At::ended:  // whatever the hub said
      json["currentState"] = "COMPLETED";
      json["fulfil"] = {{"body", t.fulfil}};
      break;
    case Transfer::At::failed:
      json["currentState"] = "ERROR_OCCURRED";
      break;
    case Transfer::At::aborted:
      json["currentState"] = "ABORTED";
      json["abortedReason"] = t.why;
      break;
  }
  return json;
}

Answer invalid_at_sdk(std::string_view why) {
  return {400,
          ordered_json{{"message", "Request failed validation: " + std::string(why)}, {"statusCode", 400}}
              .dump()};
}

/// `error` is "3204: Party not found" from the scheme, or "504: Timeout …" from the SDK itself.
Answer failure(Transfer& t, const std::string& error) {
  const auto code = error.substr(0, error.find(':')), text = error.substr(code.size() + 2);
  const bool quoted = t.at == Transfer::At::quoted;
  t.at = Transfer::At::failed;
  auto transfer = shown(t);
  if (quoted) transfer["quoteResponse"] = quote_of(t);
  transfer["lastError"] = {{"httpStatusCode", code == "504" ? 504 : 500}};
  if (code.size() == 4)
    transfer["lastError"]["mojaloopError"]["errorInformation"] = {{"errorCode", code},
                                                                  {"errorDescription", text}};
  return {code == "504" ? 504 : 500,
          ordered_json{{"message", text}, {"statusCode", code}, {"transferState", transfer}}.dump()};
}

/// The documents allow no other members.
bool only_has(const ordered_json& object, std::initializer_list<std::string_view> names) {
  return object.is_object() &&
         std::all_of(object.items().begin(), object.items().end(), [&](const auto& member) {
           return std::find(names.begin(), names.end(), member.key()) != names.end();
         });
}
bool texts(const ordered_json& object, std::initializer_list<const char*> names) {
  return std::all_of(names.begin(), names.end(),
                     [&](const char* name) { return object.contains(name) && object[name].is_string(); });
}

/// Mojaloop allows 18 digits without a leading zero, and then 4 decimals without a trailing zero.
bool is_mojaloop_amount(std::string_view text) {
  const auto are_digits = [](std::string_view part, std::size_t most) {
    return !part.empty() && part.size() <= most && part.find_first_not_of("0123456789") == part.npos;
  };
  const auto point = text.find('.');
  const auto whole = text.substr(0, point);
  if (!are_digits(whole, 18) || (whole.size() > 1 && whole.front() == '0')) return false;
  return point == text.npos || (are_digits(text.substr(point + 1), 4) && text.back() != '0');
}

std::optional<Transfer> transfer_from(const std::string& text) {
  const auto body = ordered_json::parse(text, nullptr, false);
  const bool whole_body =
      only_has(body, {"homeTransactionId", "from", "to", "amountType", "currency", "amount",
                      "transactionType", "note"}) &&
      texts(body, {"homeTransactionId", "amountType", "currency", "amount", "transactionType", "note"});
  if (!whole_body || body["amountType"] != "SEND" || body["transactionType"] != "TRANSFER")
    return std::nullopt;
  for (const char* party : {"from", "to"})
    if (!body.contains(party) || !only_has(body[party], {"idType", "idValue", "type", "displayName"}) ||
        !texts(body[party], {"idType", "idValue"}))
      return std::nullopt;
  const auto currency = currency_from(body["currency"].get<std::string>());
  const auto digits = body["amount"].get<std::string>();
  const auto minor = currency ? parse_amount(digits, *currency) : Result<std::int64_t>(currency.refusal());
  if (!minor || !is_mojaloop_amount(digits)) return std::nullopt;
  Uuid id;
  read_hex(random_hex(id.bytes.size()), id.bytes);
  return Transfer{.id = to_string(id),
                  .to = body["to"]["idValue"],
                  .note = body["note"],
                  .reference = body["homeTransactionId"],
                  .amount = {*minor, *currency}};
}

/// All of it runs on the server's thread.
class Sdk {
 public:
  Sdk(HttpServer& server, FaultBook& faults, MojaloopTimes times)
      : server_(server), faults_(faults), times_(times) {}

  int executions_of(const std::string& reference) const {
    return static_cast<int>(std::count_if(hub_.begin(), hub_.end(), [&](const auto& one) {
      return one.second.transfer.reference == reference && one.second.state() == "COMMITTED";
    }));
  }

  Answer post(const Request& request) {
    auto begun = transfer_from(request.body);
    if (!begun) return invalid_at_sdk("not a transfer");
    auto& t = transfers_[begun->id] = std::move(*begun);
    if (t.to.ends_with("404")) return failure(t, "3204: Party not found");
    if (t.to.ends_with("408")) return silence(t, "Timeout resolving payee");
    return {200, shown(t).dump()};
  }

  Answer put(const Request& request) {
    const auto body = ordered_json::parse(request.body, nullptr, false);
    if (!only_has(body, {"acceptParty", "acceptQuote"}) || body.size() != 1 || !body.begin()->is_boolean())
      return invalid_at_sdk("not one acceptance");
    const auto known = transfers_.find(request.id);
    if (known == transfers_.end())
      return {500, ordered_json{{"message", "No cached data found for transferId: " + request.id},
                                {"statusCode", "500"},
                                {"transferState", ordered_json::object()}}
                       .dump()};
    Transfer& t = known->second;
    const bool party = body.value("acceptParty", false), quote = body.value("acceptQuote", false);
    if (t.at == Transfer::At::failed) return {204, ""};
    if (t.at == Transfer::At::found) return party ? quoted(t) : aborted(t, "Payee rejected by backend");
    if (t.at == Transfer::At::quoted) return quote ? accepted(t) : aborted(t, "Quote rejected by backend");
    return {200, shown(t).dump()};
  }

  /// Asks the hub, and the SDK then takes its answer for the state of the transfer.
  Answer get(const Request& request) {
    // By these ids a test plays another house, whose transfer the hub has ended.
    if (const bool paid = request.id.starts_with("cccccccc"); paid || request.id.starts_with("aaaaaaaa"))
      return {200, shown({.id = request.id,
                          .at = Transfer::At::ended,
                          .fulfil = {{"transferState", paid ? "COMMITTED" : "ABORTED"}}})
                       .dump()};
    Transfer& t = transfers_[request.id];
    t.id = request.id;
    const auto entry = hub_.find(t.id);
    if (entry == hub_.end()) {
      t.at = Transfer::At::found;
      return failure(t, "3208: Transfer ID not found - Provided Transfer ID was not found on the server.");
    }
    if (t.running) t.disturbed_by = "500: Cannot read properties of undefined (reading 'toString')";
    t.at = Transfer::At::ended;
    t.fulfil = {{"transferState", entry->second.state()}};
    if (t.fulfil["transferState"] == "ABORTED")
      t.fulfil["extensionList"]["extension"] = {{{"key", "cause"}, {"value", entry->second.error}}};
    return {200, shown(t).dump()};
  }

  Answer journal() const {
    auto all = ordered_json::array();
    for (const auto& [id, entry] : hub_) {
      const Transfer& t = entry.transfer;
      ordered_json one{{"transferId", id},
                       {"amount", decimal(t.amount.minor, t.amount.currency)},
                       {"currency", t.amount.currency.code()},
                       {"state", entry.state()},
                       {"prepares", entry.prepares},
                       {"bankCalls", entry.bank_calls}};
      // The hub learns them from the payee's bank.
      if (entry.bank_calls > 0) one.update({{"to", t.to}, {"note", t.note}});
      all.push_back(std::move(one));
    }
    return {200, all.dump()};
  }

 private:
  Answer silence(Transfer& t, const std::string& what) {
    return server_.after(times_.answer_max, [this, id = t.id, what] {
      return failure(transfers_.at(id), "504: " + what + " for transfer " + id);
    });
  }
  static Answer aborted(Transfer& t, std::string why) {
    t.at = Transfer::At::aborted;
    t.why = std::move(why);
    return {200, shown(t).dump()};
  }

  Answer quoted(Transfer& t) {
    if (t.to.ends_with("510")) return failure(t, "5103: Payee FSP rejected quote");
    if (t.to.ends_with("511")) return silence(t, "Timeout requesting quote");
    t.at = Transfer::At::quoted;
    return {200, shown(t).dump()};
  }

  Answer accepted(Transfer& t) {
    if (const auto known = hub_.find(t.id); known != hub_.end()) {
      // The SDK gives each request a new expiry, so the hub takes it for another one.
      ++known->second.prepares;
      t.disturbed_by = "3106: Modified request";
      return failure(t, t.disturbed_by);
    }
    Entry entry{.transfer = t};
    auto takes = 0ms;
    const auto fault = t.reference.starts_with(certification_prefix)
                           ? faults_.decide(Operation::SEND, "", t.reference).fault
                           : std::nullopt;
    if (t.amount.minor > whole(1'000'000, t.amount.currency)) {
      entry.error = "4001: Payer FSP insufficient liquidity";
      entry.bank_calls = 0;
    } else if (t.to.ends_with("530") || (fault && fault->kind == FaultKind::refuse)) {
      entry.error = "5001: Payee FSP insufficient liquidity";
    } else if (t.to.ends_with("531")) {
      entry.error = "3303: Transfer expired";
      takes = times_.expiry;
    } else if (t.to.ends_with("532") || (fault && fault->kind == FaultKind::late_effect)) {
      takes = 3s;
      if (takes >= times_.expiry) entry.error = "3303: Transfer expired";
    }
    takes = std::min(takes, times_.expiry);
    entry.ends = Clock::now() + takes;
    const auto error = entry.error;
    hub_.emplace(t.id, std::move(entry));
    t.running = true;
    const bool silent = takes >= times_.answer_max || t.to.ends_with("533");
    return server_.after(silent ? times_.answer_max : takes, [this, id = t.id, error, silent] {
      return ended(transfers_.at(id), silent ? "504: Timeout waiting for fulfil for transfer " + id : error);
    });
  }

  static Answer ended(Transfer& t, const std::string& error) {
    t.running = false;
    if (!t.disturbed_by.empty()) return failure(t, std::exchange(t.disturbed_by, {}));
    if (!error.empty()) return failure(t, error);
    t.at = Transfer::At::ended;
    t.fulfil = {{"transferState", "COMMITTED"}};
    return {200, shown(t).dump()};
  }

  HttpServer& server_;
  FaultBook& faults_;
  const MojaloopTimes times_;
  std::unordered_map<std::string, Transfer> transfers_;
  std::unordered_map<std::string, Entry> hub_;
};
}  // namespace

std::function<int(const std::string&)> add_mojaloop_routes(HttpServer& server, FaultBook& faults,
                                                           MojaloopTimes times) {
  const auto sdk = std::make_shared<Sdk>(server, faults, times);
  server.route("GET", "/sdk/", [](const Request&) { return Answer{200, ""}; });
  server.route("GET", "/sdk/journal", [sdk](const Request&) { return sdk->journal(); });
  server.route("GET", "/sdk/parties/{path}", [](const Request& r) {
    return Answer{200, R"({"currentState":"COMPLETED","party":{"headers":{},"body":{"name":")" +
                           std::string(name_of_holder(r.id)) + "\"}}}"};
  });
  server.route("POST", "/sdk/transfers", [sdk](const Request& r) { return sdk->post(r); });
  server.route("PUT", "/sdk/transfers/{id}", [sdk](const Request& r) { return sdk->put(r); });
  server.route("GET", "/sdk/transfers/{id}", [sdk](const Request& r) { return sdk->get(r); });
  return std::bind_front(&Sdk::executions_of, sdk);
}
}  // namespace settled::sandbox
