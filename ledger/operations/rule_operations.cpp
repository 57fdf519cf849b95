#include "ledger/operations/rule_operations.hpp"

#include "domain/bank.hpp"
#include "domain/books/own_account.hpp"
#include "domain/rails/connector_price.hpp"
#include "domain/rails/connector_record.hpp"
#include "domain/records/json_fields.hpp"
#include "domain/rules/rule_records.hpp"
#include "domain/settlements/kinds.hpp"
#include "ledger/books/connector_accounts.hpp"
#include "ledger/checks/account_checks.hpp"
#include "ledger/checks/merchant_check.hpp"
#include "ledger/recovery/recovery.hpp"
#include "text/catalogue/accounts.hpp"
#include "text/catalogue/banks/connectors.hpp"
#include "text/catalogue/banks/reconciliation.hpp"
#include "text/catalogue/house/books.hpp"
#include "text/catalogue/house/merchants.hpp"
#include "text/catalogue/windows.hpp"
#include "text/encoding/utf8.hpp"
#include "text/json/json_text.hpp"

#include <algorithm>
#include <map>

namespace settled {
namespace {
struct RuleChange {
  std::string_view kind;
  std::string name, value;
  std::string event;  // if it holds without a second person
  std::string reason = {};
};

Result<RuleChange> change_holiday(const Rules& rules, const Records& records, const ChangeRules& request) {
  const Calendar* current = find_calendar(rules.calendars, request.calendar);
  if (!current)
    return Refusal{Errc::not_found, input::subject, say_window("no_calendar", request.calendar),
                   say_window("a_calendar")};
  // A person may change several days before the second person looks at them.
  const Record* proposal = records.proposed(calendar_type.name, request.calendar);
  const bool goes_on = proposal && proposal->changed_by == request.caller.client;
  Calendar calendar = goes_on ? read_recorded(*proposal, read_calendar) : *current;
  std::string reason = goes_on ? proposal->reason + "; " : "";
  const auto day = request.put_holiday ? request.put_holiday->date : request.drop_holiday;
  const auto removed = std::erase_if(calendar.rules, [&](const auto& rule) { return rule.date == day; });
  if (!request.put_holiday && removed == 0)
    return Refusal{Errc::not_found, input::date, say_window("no_such_holiday")};
  if (request.put_holiday) calendar.rules.push_back(*request.put_holiday);
  reason += (request.put_holiday ? "add " : "remove ") + to_string(day.value());
  return RuleChange{calendar_type.name, calendar.name, value_of(calendar),
                    request.put_holiday ? "rules.holiday_set" : "rules.holiday_dropped", std::move(reason)};
}

/// The rest of its profile stays, and so does the spelling of its BIC.
RuleChange change_name_and_status(const Rules& rules, const BankProfile& asked) {
  const BankProfile* known = profile_of(rules, asked.bic);
  BankProfile bank = known ? *known : asked;
  bank.name = asked.name;
  bank.status = asked.status;
  return {bank_type.name, bank.bic, value_of(bank), "rules.bank_" + std::string(to_string(bank.status))};
}

Result<RuleChange> change_of(const Rules& rules, const Records& records, const ChangeRules& request) {
  if (const auto& window = request.put_window)
    return RuleChange{window_type.name, window->name, value_of(*window), "rules.window_set"};
  if (const auto& name = request.drop_window; !name.empty()) {
    if (std::none_of(rules.windows.begin(), rules.windows.end(),
                     [&](const auto& w) { return w.name == name; }))
      return Refusal{Errc::not_found, input::subject, say_window("no_window", name), say_window("a_window")};
    return RuleChange{window_type.name, name, "", "rules.window_dropped"};
  }
  if (const auto& calendar = request.put_calendar)
    return RuleChange{calendar_type.name, calendar->name, value_of(*calendar), "rules.calendar_set",
                      "replace all rules"};
  if (const auto& bank = request.put_bank) return change_name_and_status(rules, *bank);
  return change_holiday(rules, records, request);
}

/// Only its own bank can make a payment, or say what became of it. `change` has `kind`, `name` and `value`.
std::vector<Refusal> check_open_payments(const auto& change, const OpenOrders& open) {
  if (change.kind != connector_record_type.name || !leaves_its_bank(change.value)) return {};
  const std::string& name = change.name;
  const auto count = std::count_if(open.all().begin(), open.all().end(),
                                   [&](const auto& one) { return one.second->connector == name; });
  if (count == 0) return {};
  return {{Errc::connector_in_use, input::record_name, say_connector("connector_has_payments", name, count),
           say_connector("drain_first")}};
}

/// The type of the record cannot see the accounts.
std::optional<Refusal> check_own_account(const ChangeRecord& change, const LedgerCore& core) {
  if (change.kind != own_account_type.name || change.value.empty()) return std::nullopt;
  const auto id = AccountId::from(change.name);
  if (!id) return Refusal{Errc::unknown_account, input::record_name, say_account("no_account", change.name)};
  if (auto refusal = not_at_a_bank(core, *id, std::nullopt, input::record_name)) return refusal;
  constexpr auto field = "/value/refill_from";
  const auto source =
      AccountId::from(text_of(json_value_from(change.value).value_or(JsonValue{}), "refill_from"));
  if (source == id)
    return Refusal{Errc::invalid_value, field, say_books("same_own_account"), say_account("another_account")};
  return source ? not_at_a_bank(core, *source, core.accounts().at(*id).currency, field) : std::nullopt;
}

/// A price under a mistyped name would never apply.
std::optional<Refusal> check_connector_price(const ChangeRecord& change, const LedgerBookSettings& settings,
                                             const Records& records) {
  if (change.kind != connector_price_type.name || change.value.empty()) return std::nullopt;
  const auto rails = settings.rails();
  if (std::ranges::count(*rails, change.name, &RailRule::connector) > 0 ||
      !records.history(connector_record_type.name, change.name).empty())
    return std::nullopt;
  return Refusal{Errc::not_found, input::record_name,
                 say_reconciliation("price_of_nothing", excerpt(change.name)),
                 verbatim("settlectl connector list")};
}

/// The merchant hears of it by webhook.
void tell_of_new_account(const MerchantPlan& plan, Micros now, LedgerCore& core, LedgerBatch& batch) {
  if (plan.account_since != now) return;
  core.event(batch, now, "merchant.bank_account_changed", Uuid{},
             JsonObject{}
                 .text("merchant", plan.merchant)
                 .text("account", plan.wallet.text())
                 .text("bank_account", plan.payee.id.masked())
                 .time("pays_from", plan.pays_from)
                 .done());
}

/// A bank's name moves no money, and a suspension cannot wait for a second person.
bool can_let_money_go(const Rules& rules, const ChangeRules& request) {
  const auto& bank = request.put_bank;
  return !bank || (bank->status == BankStatus::active && suspended(rules, bank->bic));
}
}  // namespace

RecordsFound RuleOperations::change_record(const ChangeRecord& request, LedgerBatch& batch) {
  if (auto refusal = check_merchants_wallet(request, core_)) return {{}, {std::move(*refusal)}};
  if (is_further_account(request, records_.records(), settings_.clock())) {
    ChangeRecord marked = request;
    marked.value.insert(marked.value.rfind('}'), R"(,"new_account":true)");
    return change_record(marked, batch);
  }
  if (auto refusal = check_own_account(request, core_)) return {{}, {std::move(*refusal)}};
  if (request.kind == connector_record_type.name)
    if (auto refusal = check_connector_accounts(request.value, core_)) return {{}, {std::move(*refusal)}};
  if (auto refusal = check_connector_price(request, settings_, records_.records()))
    return {{}, {std::move(*refusal)}};
  if (auto refusals = check_open_payments(request, open_); !refusals.empty())
    return {{}, std::move(refusals)};
  const Micros now = settings_.clock();
  auto changed = records_.change(request, now, core_, batch);
  if (request.kind == participant_type.name) participants_ = participants_from(records_.records());
  return changed;
}

RecordsFound RuleOperations::decide_record(const DecideRecord& request, LedgerBatch& batch) {
  const Micros now = settings_.clock();
  if (const Record* proposal = records_.records().proposed(request.kind, request.name);
      request.approve && proposal) {
    if (auto refusals = check_open_payments(*proposal, open_); !refusals.empty())
      return {{}, std::move(refusals)};
    if (is_further_account({request.caller, proposal->kind, proposal->name, proposal->value},
                           records_.records(), now))
      return {{}, {{Errc::digest_mismatch, "", say_merchant("other_plan_came_first")}}};
  }
  risk_.rules_may_change();
  ways_.forget_operators();
  auto decided = records_.decide(request, now, core_, batch);
  if (is_rule(request.kind)) rules_ = rules_from(records_.records());
  if (request.kind == participant_type.name) participants_ = participants_from(records_.records());
  if (request.kind == merchant_plan_type.name && request.approve && decided.refusals.empty())
    if (const auto plan = merchant_plan(records_.records(), AccountId::from(request.name).value(), now)) {
      tell_of_new_account(*plan, now, core_, batch);
      steps_.stop_where(
          [&](const Settlement& s) {
            return s.debit_account == plan->wallet && settles_a_merchant(s) && !plan->pays_to(s.order.payee);
          },
          Stop::replaced, batch);
    }
  return decided;
}

KeyRevoked RuleOperations::revoke_stolen_key(const RevokeStolenKey& request,
                                             const std::vector<SettlementPtr>& further, LedgerBatch& batch) {
  KeyRevoked revoked{records_.revoke_stolen(request, settings_.clock(), core_, batch)};
  for (const OperatorAction& action : actions_.all()) {
    if (!revoked.made.is_by_thief(action.requested_by, action.requested_at)) continue;
    revoked.actions.push_back(action.id);
    if (!request.only_list) actions_.supersede(action, settings_.clock(), core_, batch);
  }
  std::map<SettlementId, SettlementPtr> orders;
  for (const SettlementPtr& s : further)
    if (s->id) orders.emplace(s->id, s);
  // A row ends with its file, from which it can be run again.
  for (const auto& [id, s] : open_.all())
    if (!s->order.job && revoked.made.is_by_thief(s->caller, s->created_at)) orders.emplace(id, s);
  for (const auto& [id, s] : orders) {
    if (reverses(s->order)) continue;
    revoked.waiting_orders.push_back(id);
    if (request.only_list) continue;
    const auto stopped = steps_.stop(s, Stop::recalled, batch);
    if (open_.find(id)) revoked.still_open.push_back(id);
    if (final_status(s->status) && stopped->stopped != s->stopped) steps_.note_stop(stopped, batch);
  }
  return revoked;
}

RulesFound RuleOperations::change_rules(const ChangeRules& request, LedgerBatch& batch) {
  const auto change = change_of(rules_, records_.records(), request);
  if (!change) return {rules_, change.refusal()};
  const ChangeRecord record{.caller = request.caller,
                            .kind = std::string(change->kind),
                            .name = change->name,
                            .value = change->value,
                            .reason = change->reason};
  auto found = settings_.two_people && can_let_money_go(rules_, request)
                   ? records_.change(record, settings_.clock(), core_, batch)
                   : records_.change_alone(record, change->event, settings_.clock(), core_, batch);
  if (!found.refusals.empty()) return {rules_, std::move(found.refusals.front())};

  // From here on it cannot fail.
  rules_ = rules_from(records_.records());
  return {rules_, {}, std::move(found.records)};
}
}  // namespace settled
