// Changes of an account. A credit line makes money available without an entry, and a tier changes limits.
// With another external id, the bank's statements would count for another account. So in production each
// waits for a second person; all else holds at once.
#include "domain/records/decisions.hpp"
#include "domain/settlements/kinds.hpp"
#include "domain/statements/account_number.hpp"
#include "ledger/operations/account_operations.hpp"
#include "text/catalogue/accounts.hpp"
#include "text/catalogue/banks/reconciliation.hpp"
#include "text/catalogue/controls.hpp"
#include "text/catalogue/general.hpp"
#include "text/catalogue/house/compliance.hpp"
#include "text/catalogue/house/merchants.hpp"
#include "text/catalogue/orders.hpp"
#include "text/json/json_text.hpp"

#include <algorithm>

namespace settled {
namespace {
JsonObject& add_terms(JsonObject& json, const Account& a) {
  json.text("status", to_string(a.status));
  if (a.floor != no_floor) json.text("floor", format_amount(a.floor, a.currency));
  if (a.kind == AccountKind::wallet) json.number("tier", a.tier);
  if (!a.external_id.empty()) json.text("external_id", a.external_id);
  if (a.low_threshold != no_threshold) json.text("low_threshold", format_amount(a.low_threshold, a.currency));
  if (a.high_threshold != no_threshold)
    json.text("high_threshold", format_amount(a.high_threshold, a.currency));
  return json;
}
}  // namespace

std::optional<Refusal> AccountOperations::wrong_external_id(const Account& a) const {
  if (a.external_id.empty()) return std::nullopt;
  if (!has_statements(a.kind))
    return Refusal{Errc::invalid_value, input::external_id, say_reconciliation("external_id_of_ours"),
                   say_reconciliation("nostro_or_treasury")};
  for (const auto& [other, number] : core_.accounts().external_ids())
    if (other != a.id && core_.accounts().at(other).currency == a.currency &&
        same_account_number(number, a.external_id))
      return Refusal{Errc::account_exists, input::external_id,
                     say_reconciliation("external_id_taken", other.text()),
                     say_reconciliation("number_at_the_bank")};
  return std::nullopt;
}

Result<Account> AccountOperations::changed(const ChangeAccount& request) const {
  const AccountRow* row = core_.accounts().find(request.id);
  const auto refuse = [](Errc code, std::string field, Text detail, Text allowed = {}) {
    return Refusal{code, std::move(field), std::move(detail), std::move(allowed)};
  };
  if (!row)
    return refuse(Errc::unknown_account, input::subject, say_account("no_account", request.id.text()));
  if (row->kind == AccountKind::debt)
    return refuse(Errc::invalid_value, input::subject, say_merchant("debt_by_ledger"));
  const Customer* customer = funds_.customers().of_wallet(row->id);
  if (customer && customer->is_anonymous())
    return refuse(Errc::account_closed, input::subject, say_account("this_account_closed", row->id.text()));
  Account a = core_.accounts().whole(*row);
  const auto show = [&](std::int64_t minor) { return format_for_people(minor, a.currency); };
  a.status = account_status_from(request.status).value_or(a.status);
  // Payments and fundings rely on these accounts. One that was closed before this rule may be opened again.
  const bool closes = !request.status.empty() && a.status == AccountStatus::closed;
  if (a.kind != AccountKind::treasury && core_.house_account(a.kind, a.currency) == a.id &&
      (closes || request.set_floor))
    return refuse(Errc::invalid_value, closes ? input::status : input::floor,
                  say_control("account_of_the_ledger", a.id.text(), to_string(a.kind)),
                  say_control("thresholds_only"));
  if (closes) {
    if (a.balance != 0 || a.held != 0)
      return refuse(Errc::invalid_value, input::status,
                    say_account("account_in_use", show(a.balance), show(a.held)),
                    say_account("empty_account"));
    if (const auto debt = core_.debt_of(a.id); debt > 0)
      return refuse(Errc::invalid_value, input::status, say_merchant("wallet_has_debt", show(debt)));
    if (has_statements(a.kind) && settings_.has_recovery_hold())
      return refuse(Errc::invalid_value, input::status, say_merchant("hold_keeps_account"));
    // Money that comes in holds nothing before it is there.
    const auto open = std::find_if(open_.all().begin(), open_.all().end(), [&](const auto& one) {
      const Settlement& s = one.second;
      if (holds_nothing(s.status) && !reverses(s.order)) return false;
      return s.debit_account == a.id || s.credit_account == a.id || s.fee_account == a.id ||
             s.tax_account == a.id;
    });
    if (open != open_.all().end())
      return refuse(Errc::invalid_value, input::status, say_order("account_awaits", open->first.text()),
                    say_order("account_at_rest"));
  }
  if (request.tier) {
    if (a.kind != AccountKind::wallet)
      return refuse(Errc::invalid_value, input::tier, say_account("only_wallets"), say_account("a_wallet"));
    if (customer && *request.tier != a.tier)
      return refuse(Errc::invalid_value, input::tier,
                    say_compliance("wallet_of_customer", a.id.text(), customer->id.text()),
                    verbatim("PATCH /api/v1/customers/" + customer->id.text()));
    a.tier = static_cast<std::int16_t>(*request.tier);
  }
  if (request.set_floor) {
    if (auto refusal = floor_above_zero(request.floor, a.currency)) return std::move(*refusal);
    if (request.floor < -largest_balance || request.floor > a.balance - a.held)
      return refuse(Errc::invalid_value, input::floor,
                    say_account("floor_above_funds", show(request.floor), show(a.balance), show(a.held)),
                    say("at_most", show(a.balance - a.held)));
    a.floor = request.floor;
  }
  if (request.external_id) {
    a.external_id = *request.external_id;
    if (auto refusal = wrong_external_id(a)) return std::move(*refusal);
  }
  if (request.set_low) a.low_threshold = request.low;
  if (request.set_high) a.high_threshold = request.high;
  if (a.low_threshold != no_threshold && a.high_threshold != no_threshold &&
      a.low_threshold > a.high_threshold)
    return refuse(Errc::invalid_value, input::low_threshold, say_account("thresholds_crossed"),
                  say("at_most", show(a.high_threshold)));
  return a;
}

AccountTerms AccountOperations::hold_back(Account& after, const Account& before) const {
  AccountTerms terms;
  if (!settings_.two_people) return terms;
  if (after.floor < before.floor && after.floor != no_floor)
    terms.floor = std::exchange(after.floor, before.floor);
  if (after.tier != before.tier) terms.tier = std::exchange(after.tier, before.tier);
  if (after.external_id != before.external_id)
    terms.external_id = std::exchange(after.external_id, before.external_id);
  return terms;
}

void AccountOperations::record_change(const Account& after, const std::string& by, LedgerBatch& batch) {
  const Micros now = settings_.clock();
  JsonObject json, before;
  add_terms(json.text("by", by), after).raw("before", add_terms(before, *account(after.id)).done());
  core_.event(batch, now, "account.changed", after.id.uuid, json.done());
  if (after.kind == AccountKind::wallet && after.status != core_.accounts().at(after.id).status)
    customers_.note_new_status(after.id, batch);
  core_.change_limits(after, now, batch);
}

AccountChanged AccountOperations::propose_terms(const Caller& caller, const Account& a,
                                                const AccountTerms& terms, LedgerBatch& batch) {
  const auto holder =
      a.kind == AccountKind::wallet ? a.phone.text() : std::string(to_string(a.kind)) + ' ' + a.bank;
  const ChangeRecord change{.caller = caller,
                            .kind = std::string(account_terms_type.name),
                            .name = a.id.text(),
                            .value = value_of(terms, {a.floor, a.tier, a.external_id}, holder, a.currency),
                            .reason = {}};
  records_.propose(change, settings_.clock(), core_, batch);
  const Records& records = records_.records();
  return {.account = a,
          .proposal = change.name,
          .shown = shown_text(*records.proposed(change.kind, change.name), records)};
}

AccountChanged AccountOperations::change_account(const ChangeAccount& request, LedgerBatch& batch) {
  auto after = changed(request);
  if (!after) return {.refusal = std::move(after.refusal())};
  const auto terms = hold_back(*after, *account(request.id));
  if (!terms.empty() && !request.caller.person) return {.refusal = not_a_person(request.caller)};

  // From here on it cannot fail.
  if (terms.empty() || !request.status.empty() || request.set_low || request.set_high ||
      (request.set_floor && !terms.floor) || (request.external_id && !terms.external_id))
    record_change(*after, request.caller.client, batch);
  return terms.empty() ? AccountChanged{.account = *after}
                       : propose_terms(request.caller, *after, terms, batch);
}

RecordsFound AccountOperations::approve_terms(const DecideRecord& request, const Record& proposal,
                                              LedgerBatch& batch) {
  const AccountId id = AccountId::from(proposal.name).value();
  const auto terms = account_terms_from(proposal, core_.accounts().at(id).currency);
  auto after = changed({.id = id,
                        .set_floor = terms.floor.has_value(),
                        .floor = terms.floor.value_or(0),
                        .tier = terms.tier,
                        .external_id = terms.external_id});
  if (!after) return {.records = {}, .refusals = {std::move(after.refusal())}};
  auto decided = records_.decide(request, settings_.clock(), core_, batch);
  if (decided.refusals.empty()) record_change(*after, request.caller.client, batch);
  return decided;
}
}  // namespace settled
