#include "ledger/operations/account_operations.hpp"

#include "domain/access/access.hpp"
#include "domain/settlements/reasons.hpp"
#include "security/digest.hpp"
#include "text/catalogue/accounts.hpp"
#include "text/catalogue/decisions.hpp"
#include "text/catalogue/general.hpp"
#include "text/catalogue/house/books.hpp"
#include "text/catalogue/house/compliance.hpp"
#include "text/catalogue/house/merchants.hpp"
#include "text/catalogue/orders.hpp"
#include "text/json/json_text.hpp"

namespace settled {
namespace {
/// What a funding enters on the account. It raises the account; the clearing account takes the other side.
std::int64_t debit_of(const FundAccount& request, const AccountRow& target) {
  return debit_normal(target.kind) ? request.amount.minor : -request.amount.minor;
}

/// Wallets are many, and have an index. Other accounts are opened seldom.
const AccountRow* opened_before(const OpenAccount& request, const AccountTable& accounts) {
  if (!request.mark) return nullptr;
  const auto has_mark = [&](const AccountRow& row) { return request.mark.is_on(row.id.uuid); };
  if (request.account.kind == AccountKind::wallet) {
    const AccountRow* wallet = accounts.wallet(request.account.phone, request.account.currency);
    return wallet && has_mark(*wallet) ? wallet : nullptr;
  }
  const auto made = std::ranges::find_if(accounts.rows(), has_mark);
  return made == accounts.rows().end() ? nullptr : &*made;
}
}  // namespace

std::optional<Account> AccountOperations::account(AccountId id) const {
  const auto* row = core_.accounts().find(id);
  return row ? std::optional(core_.accounts().whole(*row)) : std::nullopt;
}

AccountChanged AccountOperations::open_account(AccountId id, const OpenAccount& request, LedgerBatch& batch) {
  if (const AccountRow* made = opened_before(request, core_.accounts()))
    return {.account = core_.accounts().whole(*made), .replayed = true};
  Account a = request.account;
  const auto exists = [&](AccountId other, Text detail) {
    return AccountChanged{.account = core_.accounts().whole(core_.accounts().at(other)),
                          .refusal = {Errc::account_exists, "", std::move(detail)}};
  };
  if (a.kind == AccountKind::vostro)
    if (const auto* own = core_.accounts().vostro(a.bank, a.currency))
      return exists(own->id, say_account("vostro_exists", a.bank, a.currency.code(), own->id.text()));
  if (a.kind == AccountKind::nostro && a.is_default)
    if (const auto other = core_.default_nostro(a.currency))
      return exists(*other, say_account("default_nostro_exists", a.currency.code(), other->text()));
  if (a.kind == AccountKind::clearing && a.bank.empty())
    if (const auto other = core_.house_account(AccountKind::clearing, a.currency))
      return exists(*other, say_account("clearing_exists", a.currency.code(), other->text()));
  if (a.kind == AccountKind::transit || a.kind == AccountKind::own_transit)
    return {.account = {},
            .refusal = {Errc::invalid_value, input::kind, say_order("transit_by_ledger"),
                        say_order("another_kind")}};
  if (a.kind == AccountKind::debt)
    return {.refusal = {Errc::invalid_value, input::kind, say_merchant("debt_by_ledger"),
                        say_order("another_kind")}};
  if (a.kind == AccountKind::wallet)
    if (const auto* own = core_.accounts().wallet(a.phone, a.currency))
      return exists(own->id, say_account("wallet_exists", a.phone.text(), a.currency.code(), own->id.text()));
  if (!a.owner.empty() && !records_.records().in_force(participant_type.name, a.owner, settings_.clock()))
    return {.refusal = {Errc::invalid_value, input::owner, say_decision("no_participant", a.owner),
                        say_decision("participant_form")}};
  if (auto refusal = wrong_external_id(a)) return {.refusal = std::move(*refusal)};
  a.id = {request.mark.put_on(id.uuid)};
  a.status = AccountStatus::open;
  a.balance = a.held = a.version = 0;
  // The account of the outside world has no lowest balance.
  if (a.kind == AccountKind::clearing && a.bank.empty()) a.floor = no_floor;
  if (is_nominal(a.kind)) a.floor = no_floor;
  if (is_nominal(a.kind) && a.name.empty()) a.name = to_string(a.kind);
  if (a.floor < -largest_balance && a.floor != no_floor)
    return {.account = {},
            .refusal = {Errc::invalid_value, input::floor,
                        say_account("floor_too_low", format_for_people(a.floor, a.currency)),
                        say("at_least", format_amount(-largest_balance, a.currency))}};
  if (auto refusal = floor_above_zero(a.floor, a.currency)) return {.refusal = std::move(*refusal)};
  const auto terms = hold_back(a, {});
  if (!terms.empty() && !request.caller.person) return {.refusal = not_a_person(request.caller)};

  // From here on it cannot fail.
  core_.open_account(a, settings_.clock(), batch);
  if (a.kind == AccountKind::wallet) customers_.screen_wallet(a.id, batch);
  return terms.empty() ? AccountChanged{.account = a} : propose_terms(request.caller, a, terms, batch);
}

std::optional<Refusal> AccountOperations::cannot_fund(const FundAccount& request) const {
  const AccountRow* target = core_.accounts().find(request.account);
  const auto refuse = [](Errc code, std::string field, Text detail, Text allowed = {}) {
    return Refusal{code, std::move(field), std::move(detail), std::move(allowed)};
  };
  if (!target)
    return refuse(Errc::unknown_account, input::subject, say_account("no_account", request.account.text()));
  if (target->status != AccountStatus::open)
    return refuse(Errc::account_closed, input::subject,
                  say_account("this_account_closed", request.account.text()));
  if (target->currency != request.amount.currency)
    return refuse(Errc::currency_mismatch, input::currency,
                  say_account("another_currency", target->currency.code(), request.amount.currency.code()),
                  verbatim(std::string(target->currency.code())));
  if (target->kind == AccountKind::transit)
    return refuse(Errc::invalid_value, input::subject, say_order("funding_of_transit"),
                  say_account("another_account"));
  if (is_nominal(target->kind) || target->kind == AccountKind::debt)
    return refuse(Errc::invalid_value, input::subject,
                  say_books("funding_of_nominal", to_string(target->kind)),
                  verbatim("POST /api/v1/journal-entries"));
  const auto clearing = core_.house_account(AccountKind::clearing, request.amount.currency);
  if (clearing == request.account)
    return refuse(Errc::invalid_value, input::subject, say_account("funding_of_clearing"),
                  say_account("another_account"));
  const std::int64_t clearing_balance = clearing ? core_.accounts().at(*clearing).balance : 0;
  const auto fits = [](const Result<std::int64_t>& sum) {
    return sum && *sum <= largest_balance && *sum >= -largest_balance;
  };
  if (!fits(checked_add(target->balance, request.amount.minor)) ||
      !fits(checked_add(clearing_balance, -debit_of(request, *target))))
    return refuse(Errc::amount_overflow, input::amount, say_account("this_balance_too_large"),
                  say_account("balances_up_to", format_amount(largest_balance, target->currency)));
  const Settlement credit{.order = {.amount = request.amount}, .credit_account = target->id};
  if (auto refusal = funds_.beyond_receivers_tier(credit, input::amount)) return refusal;
  if (auto refusal = screener_.frozen({target->id, -request.amount.minor})) return refusal;
  if (auto why = sentence_of(screener_.matches(credit)); !why.empty())
    return refuse(Errc::blocked_party, input::subject, std::move(why), say_compliance("clear_it_first"));
  if (request.reference.empty() && (settings_.funding_needs_reference || needs_second_person(request)))
    return refuse(Errc::missing_field, input::reference, say_order("funding_reference_missing"),
                  say_order("a_reference"));
  return std::nullopt;
}

std::optional<DailySums::Limit> AccountOperations::funding_limit(const FundAccount& request) const {
  const auto most = settings_.funding_alone_max(request.amount.currency);
  if (most == largest_balance) return std::nullopt;
  return DailySums::Limit{request.caller.counts_for(), DailySums::funding, most};
}

bool AccountOperations::needs_second_person(const FundAccount& request) const {
  // Such a funding hides a loss, makes up income, or ends a break.
  if (const AccountKind kind = core_.accounts().at(request.account).kind;
      settings_.two_people && (kind == AccountKind::suspense || kind == AccountKind::fee ||
                               (has_statements(kind) && breaks_.has_unbooked_credit(request.account))))
    return true;
  const auto limit = funding_limit(request);
  return limit && request.amount.minor > sums_.left(*limit, request.amount.currency, settings_.clock());
}

AccountChanged AccountOperations::fund(const FundAccount& request, LedgerBatch& batch) {
  if (auto refusal = cannot_fund(request)) return {.refusal = std::move(*refusal)};
  if (needs_second_person(request)) return propose_funding(request, batch);
  if (const auto limit = funding_limit(request)) sums_.add(*limit, request.amount, settings_.clock(), batch);
  const auto journal = post_funding(request, batch);
  return {.account = *account(request.account), .journal = journal};
}

JournalId AccountOperations::post_funding(const FundAccount& request, LedgerBatch& batch) {
  const Micros now = settings_.clock();
  const JournalId journal{settings_.ids()};
  const auto clearing =
      core_.own_account(AccountKind::clearing, request.amount.currency, settings_.ids, now, batch);
  core_.transfer(request.account, clearing, journal.uuid,
                 debit_of(request, core_.accounts().at(request.account)), now, batch);
  core_.count_turnover({request.account, -request.amount.minor}, now, batch);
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

AccountChanged AccountOperations::propose_funding(const FundAccount& request, LedgerBatch& batch) {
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
  for (const Record* open : records.proposals()) {
    if (open->kind != kind || open->removed()) continue;
    const auto other = funding_from(*open);
    if (other == funding) return waits(*open, true);
    if (other.account == funding.account && same_reference(other.reference, funding.reference))
      return {
          .refusal = {Errc::reference_exists, input::reference,
                      say_order("reference_exists", request.account.text(), request.reference, open->name),
                      say_order("another_reference")}};
  }
  // The record has the name of its reference, and a number if another one has the same.
  std::string name = request.reference;
  for (int n = 2; !records.history(kind, name).empty(); ++n)
    name = request.reference + '-' + std::to_string(n);
  const auto change = records_.change(
      {.caller = request.caller, .kind = kind, .name = name, .value = value_of(funding), .reason = {}},
      settings_.clock(), core_, batch);
  if (!change.refusals.empty()) return {.refusal = change.refusals.front()};
  return waits(*records.proposed(kind, name), false);
}

std::optional<Funding> AccountOperations::funding_to_approve(const DecideRecord& request) const {
  if (!request.approve || request.kind != funding_type.name) return std::nullopt;
  const Record* proposal = records_.records().proposed(request.kind, request.name);
  return proposal && !proposal->removed() ? std::optional(funding_from(*proposal)) : std::nullopt;
}

RecordsFound AccountOperations::approve_funding(const DecideRecord& request, const Record& proposal,
                                                LedgerBatch& batch) {
  const auto funding = funding_from(proposal);
  const FundAccount approved{
      .caller = proposal.changed_by,
      .idempotency_key = "funding/" + proposal.name + '/' + std::to_string(proposal.version),
      .request_digest = sha256(proposal.value),
      .account = funding.account,
      .amount = funding.amount,
      .reference = funding.reference,
      .value_date = funding.value_date};
  if (auto refusal = cannot_fund(approved)) return {.records = {}, .refusals = {std::move(*refusal)}};
  auto decided = records_.decide(request, settings_.clock(), core_, batch);
  if (decided.refusals.empty()) post_funding(approved, batch);
  return decided;
}
}  // namespace settled
