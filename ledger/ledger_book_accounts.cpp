// Accounts: how one is opened, funded and changed.
#include "domain/access.hpp"
#include "domain/rule_records.hpp"
#include "ledger/ledger_book.hpp"
#include "security/digest.hpp"
#include "text/catalogue.hpp"
#include "text/json_text.hpp"

#include <algorithm>

namespace settled {
namespace {
/// What a funding enters on the account. It raises the account; the clearing account takes the other side.
std::int64_t debit_of(const FundAccount& request, const AccountRow& target) {
  return debit_normal(target.kind) ? request.amount.minor : -request.amount.minor;
}
}  // namespace

std::optional<Account> LedgerBook::account(AccountId id) const {
  const auto* row = accounts().find(id);
  return row ? std::optional(accounts().whole(*row)) : std::nullopt;
}

AccountChanged LedgerBook::open_account(AccountId id, const OpenAccount& request, LedgerBatch& batch) {
  Account a = request.account;
  const auto exists = [&](AccountId other, Text detail) {
    return AccountChanged{.account = accounts().whole(accounts().at(other)),
                          .refusal = {Errc::account_exists, "", std::move(detail)}};
  };
  if (a.kind == AccountKind::vostro)
    if (const auto* own = accounts().vostro(a.bank, a.currency))
      return exists(own->id, say("vostro_exists", a.bank, a.currency.code(), own->id.text()));
  if (a.kind == AccountKind::nostro && a.is_default)
    if (const auto other = core_.default_nostro(a.currency))
      return exists(*other, say("default_nostro_exists", a.currency.code(), other->text()));
  if (a.kind == AccountKind::clearing && a.bank.empty())
    if (const auto other = core_.house_account(AccountKind::clearing, a.currency))
      return exists(*other, say("clearing_exists", a.currency.code(), other->text()));
  if (a.kind == AccountKind::transit)
    return {.account = {},
            .refusal = {Errc::invalid_value, "/kind", say("transit_by_ledger"), say("another_kind")}};
  if (a.kind == AccountKind::wallet)
    if (const auto* own = accounts().wallet(a.phone, a.currency))
      return exists(own->id, say("wallet_exists", a.phone.text(), a.currency.code(), own->id.text()));
  if (!a.owner.empty() && !records_.records().in_force(participant_type.name, a.owner, settings_.clock()))
    return {
        .refusal = {Errc::invalid_value, "/owner", say("no_participant", a.owner), say("participant_form")}};
  a.id = id;
  a.status = AccountStatus::open;
  a.balance = a.held = a.version = 0;
  // The account of the outside world has no lowest balance.
  if (a.kind == AccountKind::clearing && a.bank.empty()) a.floor = no_floor;
  if (a.floor < -largest_balance && a.floor != no_floor)
    return {.account = {},
            .refusal = {Errc::invalid_value, "/floor",
                        say("floor_too_low", format_for_people(a.floor, a.currency)),
                        say("at_least", format_amount(-largest_balance, a.currency))}};
  if (auto refusal = floor_above_zero(a.floor, a.currency)) return {.refusal = std::move(*refusal)};

  // From here on it cannot fail.
  core_.open_account(a, settings_.clock(), batch);
  return {.account = a};
}

std::optional<Refusal> LedgerBook::cannot_fund(const FundAccount& request) const {
  const AccountRow* target = accounts().find(request.account);
  const auto refuse = [](Errc code, std::string field, Text detail, Text allowed = {}) {
    return Refusal{code, std::move(field), std::move(detail), std::move(allowed)};
  };
  if (!target) return refuse(Errc::unknown_account, "path:id", say("no_account", request.account.text()));
  if (target->status != AccountStatus::open)
    return refuse(Errc::account_closed, "path:id", say("this_account_closed", request.account.text()));
  if (target->currency != request.amount.currency)
    return refuse(Errc::currency_mismatch, "/currency",
                  say("another_currency", target->currency.code(), request.amount.currency.code()),
                  verbatim(std::string(target->currency.code())));
  if (target->kind == AccountKind::transit)
    return refuse(Errc::invalid_value, "path:id", say("funding_of_transit"), say("another_account"));
  const auto clearing = core_.house_account(AccountKind::clearing, request.amount.currency);
  if (clearing == request.account)
    return refuse(Errc::invalid_value, "path:id", say("funding_of_clearing"), say("another_account"));
  const std::int64_t clearing_balance = clearing ? accounts().at(*clearing).balance : 0;
  const auto fits = [](const Result<std::int64_t>& sum) {
    return sum && *sum <= largest_balance && *sum >= -largest_balance;
  };
  if (!fits(checked_add(target->balance, request.amount.minor)) ||
      !fits(checked_add(clearing_balance, -debit_of(request, *target))))
    return refuse(Errc::amount_overflow, "/amount", say("this_balance_too_large"),
                  say("balances_up_to", format_amount(largest_balance, target->currency)));
  if (request.reference.empty() && (settings_.funding_needs_reference || needs_second_person(request)))
    return refuse(Errc::missing_field, "/reference", say("funding_reference_missing"), say("a_reference"));
  return std::nullopt;
}

bool LedgerBook::needs_second_person(const FundAccount& request) const {
  return request.amount.minor > settings_.funding_alone_max(request.amount.currency);
}

AccountChanged LedgerBook::fund(const FundAccount& request, LedgerBatch& batch) {
  if (auto refusal = cannot_fund(request)) return {.refusal = std::move(*refusal)};
  if (needs_second_person(request)) return propose_funding(request, batch);
  const auto journal = post_funding(request, batch);
  return {.account = *account(request.account), .journal = journal};
}

JournalId LedgerBook::post_funding(const FundAccount& request, LedgerBatch& batch) {
  const Micros now = settings_.clock();
  const JournalId journal{settings_.ids()};
  auto clearing = core_.house_account(AccountKind::clearing, request.amount.currency);
  if (!clearing) {
    clearing = AccountId{settings_.ids()};
    core_.open_account({.id = *clearing,
                        .kind = AccountKind::clearing,
                        .currency = request.amount.currency,
                        .name = "outside world",
                        .floor = no_floor},
                       now, batch);
  }
  core_.transfer(request.account, *clearing, journal.uuid, debit_of(request, accounts().at(request.account)),
                 now, batch);
  batch.fundings.push_back({.journal = journal,
                            .caller = request.caller.client,
                            .idempotency_key = request.idempotency_key,
                            .request_digest = request.request_digest,
                            .account = request.account,
                            .amount = request.amount,
                            .at = now,
                            .reference = request.reference,
                            .value_date = request.value_date});
  JsonObject json;
  json.text("journal", journal.text())
      .text("amount", format_amount(request.amount.minor, request.amount.currency))
      .text("currency", request.amount.currency.code());
  if (!request.reference.empty()) json.text("reference", request.reference);
  core_.event(batch, now, "account.funded", request.account.uuid, json.done());
  return journal;
}

AccountChanged LedgerBook::propose_funding(const FundAccount& request, LedgerBatch& batch) {
  const Funding funding{request.account, request.amount, request.reference, request.value_date};
  const Records& records = records_.records();
  const std::string kind(funding_type.name);
  const auto waits = [&](const Record& proposal, bool replayed) {
    return AccountChanged{.account = *account(request.account),
                          .journal = {},
                          .replayed = replayed,
                          .refusal = {},
                          .proposal = proposal.name,
                          .shown = shown_text(proposal, records)};
  };
  // The record has the name of its reference, and a number if another account has the same.
  std::string name = request.reference;
  for (int n = 2; !records.history(kind, name).empty(); ++n) {
    if (const Record* open = records.proposed(kind, name); open && !open->removed()) {
      const auto other = funding_from(*open);
      if (other == funding) return waits(*open, true);
      if (other.account == funding.account && other.reference == funding.reference)
        return {.refusal = {Errc::reference_exists, "/reference",
                            say("reference_exists", request.account.text(), request.reference, name),
                            say("another_reference")}};
    }
    name = request.reference + '-' + std::to_string(n);
  }
  const auto change = records_.change(
      {.caller = request.caller, .kind = kind, .name = name, .value = value_of(funding), .reason = {}},
      settings_.clock(), core_, batch);
  if (!change.refusals.empty()) return {.refusal = change.refusals.front()};
  return waits(*records.proposed(kind, name), false);
}

std::optional<Funding> LedgerBook::funding_to_approve(const DecideRecord& request) const {
  if (!request.approve || request.kind != funding_type.name) return std::nullopt;
  const Record* proposal = records_.records().proposed(request.kind, request.name);
  return proposal && !proposal->removed() ? std::optional(funding_from(*proposal)) : std::nullopt;
}

RecordsFound LedgerBook::decide_record(const DecideRecord& request, LedgerBatch& batch) {
  risk_.rules_may_change();
  operators_.clear();  // the next payment reads them again
  const auto funding = funding_to_approve(request);
  if (!funding) {
    auto decided = records_.decide(request, settings_.clock(), core_, batch);
    if (is_rule(request.kind)) rules_ = rules_from(records_.records());
    return decided;
  }
  const Record proposal = *records_.records().proposed(request.kind, request.name);
  const FundAccount approved{
      .caller = proposal.changed_by,
      .idempotency_key = "funding/" + proposal.name + '/' + std::to_string(proposal.version),
      .request_digest = sha256(proposal.value),
      .account = funding->account,
      .amount = funding->amount,
      .reference = funding->reference,
      .value_date = funding->value_date};
  if (auto refusal = cannot_fund(approved)) return {.records = {}, .refusals = {std::move(*refusal)}};
  auto decided = records_.decide(request, settings_.clock(), core_, batch);
  if (decided.refusals.empty()) post_funding(approved, batch);
  return decided;
}

AccountChanged LedgerBook::change_account(const ChangeAccount& request, LedgerBatch& batch) {
  const AccountRow* row = accounts().find(request.id);
  const auto refuse = [](Errc code, std::string field, Text detail, Text allowed = {}) {
    return AccountChanged{.refusal = {code, std::move(field), std::move(detail), std::move(allowed)}};
  };
  if (!row) return refuse(Errc::unknown_account, "path:id", say("no_account", request.id.text()));
  Account a = accounts().whole(*row);
  const auto show = [&](std::int64_t minor) { return format_for_people(minor, a.currency); };
  if (!request.status.empty()) {
    a.status = account_status_from(request.status).value_or(a.status);
  }
  if (!request.status.empty() && a.status == AccountStatus::closed) {
    if (a.balance != 0 || a.held != 0)
      return refuse(Errc::invalid_value, "/status", say("account_in_use", show(a.balance), show(a.held)),
                    say("empty_account"));
    // Money that comes in holds nothing before it is there.
    const auto open = std::find_if(open_.begin(), open_.end(), [&](const auto& one) {
      const Settlement& s = one.second;
      if (holds_nothing(s.status) && s.order.kind != OrderKind::reversal) return false;
      return s.debit_account == a.id || s.credit_account == a.id || s.fee_account == a.id;
    });
    if (open != open_.end())
      return refuse(Errc::invalid_value, "/status", say("account_awaits", open->first.text()),
                    say("account_at_rest"));
  }
  if (request.tier) {
    if (a.kind != AccountKind::wallet)
      return refuse(Errc::invalid_value, "/tier", say("only_wallets"), say("a_wallet"));
    a.tier = static_cast<std::int16_t>(*request.tier);
  }
  if (request.set_floor) {
    if (auto refusal = floor_above_zero(request.floor, a.currency)) return {.refusal = std::move(*refusal)};
    if (request.floor < -largest_balance || request.floor > a.balance - a.held)
      return refuse(Errc::invalid_value, "/floor",
                    say("floor_above_funds", show(request.floor), show(a.balance), show(a.held)),
                    say("at_most", show(a.balance - a.held)));
    a.floor = request.floor;
  }
  if (request.set_low) a.low_threshold = request.low;
  if (request.set_high) a.high_threshold = request.high;
  if (a.low_threshold != no_threshold && a.high_threshold != no_threshold &&
      a.low_threshold > a.high_threshold)
    return refuse(Errc::invalid_value, "/low_threshold", say("thresholds_crossed"),
                  say("at_most", show(a.high_threshold)));

  // From here on it cannot fail.
  const Micros now = settings_.clock();
  JsonObject json;
  json.text("by", request.caller.client)
      .text("status", to_string(a.status))
      .text("floor", format_amount(a.floor, a.currency));
  if (a.low_threshold != no_threshold) json.text("low_threshold", format_amount(a.low_threshold, a.currency));
  if (a.high_threshold != no_threshold)
    json.text("high_threshold", format_amount(a.high_threshold, a.currency));
  core_.event(batch, now, "account.changed", a.id.uuid, json.done());
  core_.change_limits(a, now, batch);
  return {.account = a};
}
}  // namespace settled
