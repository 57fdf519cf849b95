#include "tools/sandbox/hub/hub_books.hpp"

#include "domain/hub/hub_amount.hpp"
#include "tools/sandbox/hub/hub.hpp"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <array>
#include <charconv>

namespace settled::sandbox {
namespace {
using Json = nlohmann::ordered_json;

constexpr std::array<std::string_view, 5> account_states{"PENDING_SETTLEMENT", "PS_TRANSFERS_RECORDED",
                                                         "PS_TRANSFERS_RESERVED", "PS_TRANSFERS_COMMITTED",
                                                         "SETTLED"};
constexpr std::array<std::string_view, 7> settlement_states{"PENDING_SETTLEMENT",
                                                            "PS_TRANSFERS_RECORDED",
                                                            "PS_TRANSFERS_RESERVED",
                                                            "PS_TRANSFERS_COMMITTED",
                                                            "SETTLING",
                                                            "SETTLED",
                                                            "ABORTED"};
constexpr std::array<std::string_view, 5> window_states{"OPEN", "CLOSED", "PENDING_SETTLEMENT", "SETTLED",
                                                        "ABORTED"};

/// The state that accounts may go to while their settlement has this one; empty: none.
std::string_view next_state(std::string_view settlement) {
  if (settlement == "SETTLING") return "SETTLED";
  const auto at = std::find(account_states.begin(), account_states.end(), settlement);
  return at == account_states.end() || at + 1 == account_states.end() ? std::string_view() : *(at + 1);
}

[[noreturn]] void invalid(std::string detail) { throw HubError{400, "3100", std::move(detail)}; }

template <std::size_t n>
void must_be_one_of(const std::string& name, const Json& value,
                    const std::array<std::string_view, n>& allowed) {
  if (value.is_string() &&
      std::find(allowed.begin(), allowed.end(), value.get<std::string>()) != allowed.end())
    return;
  std::string list;
  for (const auto one : allowed) list.append(list.empty() ? "" : ", ").append(one);
  throw HubError{400, "3101", '"' + name + "\" must be one of [" + list + ']'};
}

/// The database has no room for more, and says so with an error of its own.
void must_fit(const Json& account) {
  constexpr std::size_t reference_max = 50, reason_max = 512;
  if (account.value("externalReference", "").size() > reference_max ||
      account.value("reason", "").size() > reason_max)
    throw HubError{500, "2001", "Data too long for column"};
}

/// Finds a wrong form before anything is changed.
void check_form(const Json& participants) {
  for (std::size_t p = 0; p < participants.size(); ++p) {
    const auto& accounts = participants[p].at("accounts");
    for (std::size_t a = 0; a < accounts.size(); ++a) {
      const auto name = "participants[" + std::to_string(p) + "].accounts[" + std::to_string(a) + ']';
      must_be_one_of(name + ".state", accounts[a].value("state", Json()), account_states);
      if (!participants[p].at("id").is_number_integer() || !accounts[a].at("id").is_number_integer())
        throw HubError{400, "3101", '"' + name + ".id\" must be a number"};
      must_fit(accounts[a]);
    }
  }
}

}  // namespace

void must_have(const Json& body, std::initializer_list<const char*> names) {
  for (const char* name : names)
    if (!body.contains(name)) throw HubError{400, "3102", '"' + std::string(name) + "\" is required"};
}

nlohmann::ordered_json information(const std::string& code, const std::string& detail) {
  static const std::map<std::string, std::string> texts{
      {"2001", "Internal server error"}, {"3000", "Generic client error"},
      {"3002", "Unknown URI"},           {"3100", "Generic validation error"},
      {"3101", "Malformed syntax"},      {"3102", "Missing mandatory element"}};
  constexpr std::size_t longest = 128;
  return {{"errorCode", code}, {"errorDescription", (texts.at(code) + " - " + detail).substr(0, longest)}};
}

std::int64_t number_from(std::string_view text) {
  std::int64_t number = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  if (error != std::errc{} || end != text.data() + text.size() || number <= 0)
    invalid("'id' URI path parameter");
  return number;
}

// Windows.

HubWindow& HubBooks::open_window(const std::string& reason) {
  return windows_.emplace_back(HubWindow{.id = static_cast<std::int64_t>(windows_.size()) + 1,
                                         .reason = reason,
                                         .created = now,
                                         .changed = now});
}

void HubBooks::finish_closing() {
  for (HubWindow& window : windows_) {
    if (window.state != "PROCESSING" || now < window.closed_at) continue;
    window.state = "CLOSED";
    for (const auto& [currency, nets] : window.nets)
      window.content.push_back({.id = ++contents_,
                                .state = "CLOSED",
                                .currency = currency,
                                .created = window.closed_at,
                                .changed = window.closed_at});
  }
}

HubBooks::Json HubBooks::find_windows(const Query& query) const {
  if (query.empty())
    invalid("Use at least one parameter: participantId, state, fromDateTime, toDateTime, currency");
  const auto state = query.find("state");
  if (state != query.end()) must_be_one_of("state", state->second, window_states);
  Json found = Json::array();
  for (const HubWindow& window : windows_)
    if (state == query.end() || window.state == state->second)
      found.push_back(to_json(window, WindowIn::list));
  if (!found.empty()) return found;
  std::string filters;
  for (const auto& [name, value] : query) filters += (filters.empty() ? "" : ",") + name + ':' + value;
  invalid("settlementWindow by filters: {" + filters + "} not found");
}

HubBooks::Json HubBooks::read_window(std::int64_t id) const {
  if (id > static_cast<std::int64_t>(windows_.size()))
    throw HubError{500, "2001", "settlementWindowId: " + std::to_string(id) + " not found"};
  return to_json(windows_[static_cast<std::size_t>(id) - 1], WindowIn::list);
}

HubBooks::Json HubBooks::close_window(std::int64_t id, const Json& body) {
  must_have(body, {"state", "reason"});
  must_be_one_of("state", body["state"], std::array<std::string_view, 1>{"CLOSED"});
  const auto name = "Window " + std::to_string(id);
  if (id > static_cast<std::int64_t>(windows_.size())) invalid(name + " does not exist");
  HubWindow& window = windows_[static_cast<std::size_t>(id) - 1];
  if (window.state != "OPEN") invalid(name + " is not open");
  if (window.nets.empty()) invalid(name + " is empty");
  window.state = "PROCESSING";
  window.reason = body["reason"];
  window.changed = now;
  window.closed_at = now + std::chrono::microseconds(Hub::closing_takes).count();
  return to_json(open_window(body["reason"]), WindowIn::closing);
}

// Settlements.

bool HubBooks::applicable(std::int64_t id, Currency currency) const {
  if (id < 1 || id > static_cast<std::int64_t>(windows_.size())) return false;
  const auto& content = windows_[static_cast<std::size_t>(id) - 1].content;
  return std::any_of(content.begin(), content.end(), [&](const HubContent& one) {
    return one.currency == currency && (one.state == "CLOSED" || one.state == "ABORTED");
  });
}

HubBooks::Json HubBooks::create(const Json& body) {
  must_have(body, {"settlementModel", "reason", "settlementWindows"});
  constexpr std::string_view prefix = "DEFERREDNET";
  const std::string model = body["settlementModel"];
  const auto currency = currency_from(std::string_view(model).substr(std::min(prefix.size(), model.size())));
  if (!model.starts_with(prefix) || !currency) invalid("Settlement model not found: " + model);
  SettlementAtHub settlement{.id = static_cast<std::int64_t>(settlements_.size()) + 1,
                             .model = model,
                             .reason = body["reason"],
                             .created = now,
                             .changed = now,
                             .windows = {},
                             .accounts = {}};
  std::string wrong;
  for (const auto& window : body["settlementWindows"]) {
    const std::int64_t id = window["id"];
    if (!applicable(id, *currency)) wrong += (wrong.empty() ? "" : ", ") + std::to_string(id);
    settlement.windows.push_back(id);
  }
  if (!wrong.empty()) invalid("Inapplicable windows " + wrong);
  bind(settlement, *currency);
  settlements_.push_back(std::move(settlement));
  effect = true;
  return to_json(settlements_.back(), windows_, true);
}

void HubBooks::bind(SettlementAtHub& settlement, Currency currency) {
  std::map<std::int64_t, Decimal4> nets;
  for (const auto id : settlement.windows) {
    HubWindow& window = windows_[static_cast<std::size_t>(id) - 1];
    window.state = "PENDING_SETTLEMENT";
    window.reason = settlement.reason;
    window.changed = now;
    for (HubContent& content : window.content) {
      if (content.currency != currency) continue;
      content.state = "PENDING_SETTLEMENT";
      content.settlement = settlement.id;
      content.changed = now;
    }
    for (const auto& [participant, net] : window.nets[currency]) nets[participant] += net;
  }
  for (const auto& [participant, net] : nets)
    settlement.accounts.push_back({.id = position_account(participant, currency),
                                   .participant = participant,
                                   .state = "PENDING_SETTLEMENT",
                                   .reason = settlement.reason,
                                   .net = net,
                                   .currency = currency});
}

SettlementAtHub& HubBooks::find(std::int64_t id, const std::string& otherwise) {
  if (id > static_cast<std::int64_t>(settlements_.size())) invalid(otherwise);
  return settlements_[static_cast<std::size_t>(id) - 1];
}

HubBooks::Json HubBooks::read_settlement(std::int64_t id) {
  return to_json(find(id, "Settlement with ID '" + std::to_string(id) + "' not found"), windows_, false);
}

HubBooks::Json HubBooks::find_settlements(const Query& query) const {
  if (query.empty())
    invalid(
        "Use at least one parameter: state, fromDateTime, toDateTime, currency, settlementWindowId, "
        "fromSettlementWindowDateTime, toSettlementWindowDateTime, participantId, accountId");
  const auto state = query.find("state"), window = query.find("settlementWindowId");
  if (state != query.end()) must_be_one_of("state", state->second, settlement_states);
  Json found = Json::array();
  for (const SettlementAtHub& one : settlements_) {
    const auto& ids = one.windows;
    if (state != query.end() && one.state != state->second) continue;
    if (window != query.end() && std::find(ids.begin(), ids.end(), number_from(window->second)) == ids.end())
      continue;
    found.push_back(listed(one, windows_));
  }
  if (found.empty())
    invalid(older_words_ ? "Settlements not found" : "No settlements found for these parameters");
  return found;
}

HubBooks::Json HubBooks::read_part(std::int64_t id, std::int64_t participant, std::int64_t account) {
  const SettlementAtHub& settlement = find(id);
  std::vector<AccountAtHub> part = settlement.accounts;
  std::erase_if(part, [&](const AccountAtHub& one) { return one.participant != participant; });
  if (part.empty()) invalid("Participant not in settlement");
  if (account != 0) std::erase_if(part, [&](const AccountAtHub& one) { return one.id != account; });
  if (part.empty()) invalid("Account not in settlement");
  return {{"id", id},
          {"state", settlement.state},
          {"settlementWindows", Json::array()},
          {"participants", participants_of(part)}};
}

// Changes of states.

HubBooks::Json HubBooks::change(std::int64_t id, const Json& body) {
  if (!body.contains("participants")) return abort(id, body);
  if (body.size() > 1) invalid("No other properties are allowed when participants is provided");
  check_form(body["participants"]);
  SettlementAtHub& settlement = find(id);
  std::vector<std::int64_t> done;
  bool changed = false;
  Json participants = Json::array();
  for (const Json& participant : body["participants"]) {
    Json accounts = Json::array();
    for (const Json& account : participant["accounts"])
      accounts.push_back(change_account(settlement, participant.at("id"), account, done, changed));
    participants.push_back({{"id", participant["id"]}, {"accounts", std::move(accounts)}});
  }
  settle_windows(settlement);
  const bool moved = follow_accounts(settlement);
  effect = changed;
  return {{"id", id},
          {"state", settlement.state},
          {"createdDate", moved ? fresh_time(now) : stored_time(settlement.changed)},
          {"settlementWindows",
           changed ? to_json(settlement, windows_, false)["settlementWindows"] : Json::array()},
          {"participants", std::move(participants)}};
}

HubBooks::Json HubBooks::change_account(SettlementAtHub& settlement, std::int64_t participant,
                                        const Json& wish, std::vector<std::int64_t>& done,
                                        bool& changed) const {
  const std::int64_t id = wish.at("id");
  const auto refused = [](Json answer, const char* why) {
    answer["errorInformation"] = information("3000", why);
    return answer;
  };
  const auto at = std::find_if(settlement.accounts.begin(), settlement.accounts.end(),
                               [&](const AccountAtHub& one) { return one.id == id; });
  if (at == settlement.accounts.end()) return refused({{"id", id}}, "Account not found");
  if (at->participant != participant) return refused({{"id", id}}, "Participant and account mismatch");
  const std::string state = wish["state"];
  const Json kept{{"id", id},
                  {"state", at->state},
                  {"reason", at->reason ? Json(*at->reason) : Json()},
                  {"netSettlementAmount", net_of(*at, true)}};
  if (std::find(done.begin(), done.end(), id) != done.end())
    return refused(kept, "Account already processed once");
  const bool same = at->state == state;
  if (!same && state != next_state(settlement.state)) return refused(kept, "State change not allowed");
  done.push_back(id);
  changed = changed || !same;
  at->state = state;
  at->reason.reset();
  Json answer{{"id", id}, {"state", state}};
  if (wish.contains("reason")) answer["reason"] = *(at->reason = wish["reason"].get<std::string>());
  if (wish.contains("externalReference")) answer["externalReference"] = wish["externalReference"];
  answer["createdDate"] = fresh_time(now);
  answer["netSettlementAmount"] = net_of(*at, true);
  return answer;
}

bool HubBooks::follow_accounts(SettlementAtHub& settlement) const {
  const auto to = next_state(settlement.state);
  const auto there = std::count_if(settlement.accounts.begin(), settlement.accounts.end(),
                                   [&](const AccountAtHub& one) { return one.state == to; });
  if (to.empty() || there == 0) return false;
  const bool all = there == static_cast<std::ptrdiff_t>(settlement.accounts.size());
  if (!all && settlement.state != "PS_TRANSFERS_COMMITTED") return false;
  settlement.state = all ? to : "SETTLING";
  settlement.reason =
      all ? "All settlement accounts are " + std::string(to) : "Some settlement accounts are SETTLED";
  settlement.changed = now;
  return true;
}

void HubBooks::settle_windows(const SettlementAtHub& settlement) {
  const auto is_settled = [](const auto& one) { return one.state == "SETTLED"; };
  if (!std::all_of(settlement.accounts.begin(), settlement.accounts.end(), is_settled)) return;
  for (const auto id : settlement.windows) {
    HubWindow& window = windows_[static_cast<std::size_t>(id) - 1];
    if (window.state == "SETTLED") continue;
    for (HubContent& content : window.content)
      if (content.settlement == settlement.id) content.state = "SETTLED";
    if (!std::all_of(window.content.begin(), window.content.end(), is_settled)) continue;
    window.state = "SETTLED";
    window.reason = "All settlement window content is SETTLED";
  }
}

HubBooks::Json HubBooks::abort(std::int64_t id, const Json& body) {
  if (!body.contains("state") || !body.contains("reason"))
    throw HubError{400, "3102", "State and reason are mandatory"};
  must_be_one_of("state", body["state"], std::array<std::string_view, 2>{"ABORTED", "INVALID"});
  const auto& state = find(id).state;
  if (state == "PS_TRANSFERS_COMMITTED" || state == "SETTLING" || state == "SETTLED")
    invalid("State change is not allowed for settlement '" + std::to_string(id) + "' in state '" + state +
            '\'');
  throw HubError{500, "2001",
                 "updateSettlementById method did not return a value, a promise, or throw an error"};
}

// What only the sandbox has.

HubBooks::Json HubBooks::add_transfer(const Json& transfer) {
  const auto from = participant_of(transfer.at("from").get<std::string>()),
             to = participant_of(transfer.at("to").get<std::string>());
  const auto currency = currency_from(transfer.at("currency").get<std::string>());
  if (from == 0 || to == 0 || !currency) invalid("transfers need two participants and a currency of theirs");
  const auto exact = hub_amount_from(transfer.at("amount").get<std::string>(), *currency);
  if (!exact || exact->money.minor < 0)
    invalid("amount: write a number above zero with at most four decimals");
  Decimal4 amount = exact->money.minor;
  for (int decimals = currency->exponent(); decimals < 4; ++decimals) amount *= 10;
  amount += exact->rest;
  auto& nets = windows_.back().nets[*currency];
  nets[from] += amount;
  nets[to] -= amount;
  return transfer;
}

HubBooks::Json HubBooks::choose_words(const Json& body) {
  older_words_ = body.at("older").get<bool>();
  return body;
}

HubBooks::Json HubBooks::make_settlement(const Json& body) {
  for (const Json& transfer : body.at("transfers")) add_transfer(transfer);
  const auto id = windows_.back().id;
  const std::string currency = body["transfers"].at(0).at("currency");
  close_window(id, {{"state", "CLOSED"}, {"reason", "sandbox"}});
  windows_[static_cast<std::size_t>(id) - 1].closed_at = now;
  finish_closing();
  return create({{"settlementModel", "DEFERREDNET" + currency},
                 {"reason", "sandbox"},
                 {"settlementWindows", Json::array({{{"id", id}}})}});
}
}  // namespace settled::sandbox
