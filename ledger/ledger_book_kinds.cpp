// The kinds of money: which accounts each one moves, and what the ledger opens when one has ended.
#include "domain/rules/wallet_limits.hpp"
#include "domain/settlements/kinds.hpp"
#include "domain/wallets/fees.hpp"
#include "ledger/bank_reference.hpp"
#include "ledger/ledger_book.hpp"
#include "ledger/settlement_events.hpp"
#include "text/catalogue/controls.hpp"
#include "text/catalogue/general.hpp"
#include "text/catalogue/payments.hpp"

namespace settled {
namespace {
/// Notes the account in `place`, or returns why there is none.
std::optional<Refusal> take(AccountId& place, Result<AccountId> found) {
  if (!found) return std::move(found.refusal());
  place = *found;
  return std::nullopt;
}
}  // namespace

std::optional<Refusal> LedgerBook::find_accounts(Settlement& s, bool on_us,
                                                 const SettlementPtr& original) const {
  const SettlementOrder& order = s.order;
  if (at_operators(order)) return find_payment(s, original);
  const Currency currency = order.amount.currency;
  const auto transit = [&] {
    return core_.house_account(AccountKind::transit, currency).value_or(AccountId{});
  };
  switch (order.kind) {
    case OrderKind::settlement:
      if (auto refusal = take(s.debit_account, vostro_of(order))) return refusal;
      return take(s.credit_account,
                  on_us ? payee_vostro(order) : nostro_at(order.to_bank, "/to_bank", order.amount));
    case OrderKind::collection: {
      s.credit_account = transit();
      // The money must be able to go on.
      AccountId pays_on;
      if (auto refusal = take(pays_on, nostro_at(order.to_bank, "/to_bank", order.amount))) return refusal;
      if (auto refusal = take(s.debit_account, nostro_at(order.from_bank, "/from_bank", {0, currency})))
        return refusal;
      return too_much_for(accounts().at(s.debit_account), order.amount);
    }
    case OrderKind::payout:
    case OrderKind::reversal:
      s.debit_account = transit();
      return take(s.credit_account, nostro_at(order.to_bank, "/to_bank", order.amount));
    case OrderKind::transfer:
      return find_wallets(s);
    case OrderKind::refund:
      return find_refund(s, original);
    case OrderKind::repayment:  // always at an operator
      break;
  }
  return std::nullopt;
}

std::optional<Refusal> LedgerBook::find_owner(SettlementOrder& order, const SettlementPtr& original) const {
  const auto claim = [&](std::string_view owner) {
    if (order.owner.empty()) order.owner = owner;
    return order.owner == owner;
  };
  // The same answer for a wallet of another participant and for one that does not exist.
  const auto foreign = [&](const char* field, const std::string& wallet) {
    return Refusal{Errc::forbidden, field,
                   say_payment("not_your_wallet", wallet, order.owner, order.amount.currency.code()),
                   say_payment("an_own_wallet")};
  };
  if (order.parent) {
    const SettlementOrder& paid = original->order;
    if (claim(order.kind == OrderKind::refund ? paid.payee_owner : paid.owner)) return std::nullopt;
    if (order.owner == paid.owner)
      return Refusal{Errc::forbidden, "path:id", say_payment("receiver_refunds")};
    return Refusal{Errc::not_found, "path:id", say("no_transfer")};
  }
  if (order.account) {
    if (!claim(accounts().owner(accounts().find(order.account))))
      return foreign("/account", order.account.text());
  } else if (order.kind == OrderKind::transfer) {
    const auto sender = recorded_phone(order.from_bank);
    if (!claim(accounts().owner(sender ? accounts().wallet(sender, order.amount.currency) : nullptr)))
      return foreign("/sender_msisdn", order.from_bank);
  } else if (!order.owner.empty() && !accounts().has_wallets(order.owner)) {
    return Refusal{Errc::forbidden, "/type", say_payment("owns_no_wallet", order.owner)};
  }
  return std::nullopt;
}

std::optional<Refusal> LedgerBook::find_wallets(Settlement& s) const {
  const SettlementOrder& order = s.order;
  for (const auto& [phone, field, place] : {std::tuple(&order.from_bank, "/sender_msisdn", &s.debit_account),
                                            {&order.to_bank, "/receiver_msisdn", &s.credit_account}}) {
    if (order.account && phone == &order.from_bank) {  // an account of the house's client pays, and no wallet
      if (auto refusal = find_own_account(order, s.debit_account)) return refusal;
      continue;
    }
    const auto number = recorded_phone(*phone);
    ensure(static_cast<bool>(number), "the phone numbers of a transfer were checked");
    const auto* wallet = accounts().wallet(number, order.amount.currency);
    if (!wallet)
      return Refusal{Errc::unknown_account, field, say("no_wallet", *phone, order.amount.currency.code()),
                     say("number_with_wallet")};
    if (wallet->status != AccountStatus::open)
      return Refusal{Errc::account_closed, field, say("wallet_closed", *phone), say("open_wallet")};
    *place = wallet->id;
  }
  if (auto refusal = beyond_senders_tier(s)) return refusal;
  auto fee = fee_for(records_.records(), order.amount, s.created_at);
  if (!fee) return std::move(fee.refusal());
  s.fee = fee->minor;
  s.payee_pays_fee = fee->payee_pays;
  if (s.fee != 0)
    s.fee_account = core_.house_account(AccountKind::fee, order.amount.currency).value_or(AccountId{});
  return std::nullopt;
}

std::optional<Refusal> LedgerBook::beyond_senders_tier(const Settlement& s) const {
  const Money& amount = s.order.amount;
  const AccountRow& sender = accounts().at(s.debit_account);
  if (sender.kind != AccountKind::wallet) return std::nullopt;
  const auto most =
      wallet_limits(records_.records(), amount.currency, sender.tier(), s.created_at).transfer_max;
  if (amount.minor <= most) return std::nullopt;
  return Refusal{Errc::amount_above_max, "/amount",
                 say("tier_sends_less", format_for_people(amount.minor, amount.currency), sender.tier()),
                 say("at_most", format_amount(most, amount.currency))};
}

namespace {
Refusal wallet_is_full(const AccountRow& receiver, const char* field) {
  return {Errc::amount_above_max, field, say("tier_holds_less", receiver.tier()),
          say("smaller_amount_or_tier")};
}
}  // namespace

std::optional<Refusal> LedgerBook::beyond_receivers_tier(const Settlement& s, const char* field) const {
  const Money& amount = s.order.amount;
  const AccountRow& receiver = accounts().at(s.credit_account);
  if (receiver.kind != AccountKind::wallet) return std::nullopt;
  const auto incoming = incoming_.find(receiver.id);
  const auto expected = receiver.balance + (incoming == incoming_.end() ? 0 : incoming->second);
  const auto most =
      wallet_limits(records_.records(), amount.currency, receiver.tier(), settings_.clock()).balance_max;
  return expected > most - amount.minor ? std::optional(wallet_is_full(receiver, field)) : std::nullopt;
}

std::optional<Refusal> LedgerBook::cannot_receive(const Settlement& s) {
  const SettlementOrder& order = s.order;
  const AccountRow& receiver = accounts().at(s.credit_account);
  if (order.kind == OrderKind::transfer) {
    constexpr auto field = "/receiver_msisdn";
    const bool foreign = !order.owner.empty() && order.owner != order.payee_owner && !order.job;
    if (foreign && full_wallets_.closed_to(order.owner, receiver.id, settings_.clock()))
      return wallet_is_full(receiver, field);
    if (auto refusal = beyond_receivers_tier(s, field)) {
      if (foreign) full_wallets_.refused(order.owner, receiver.id, settings_.clock());
      return refusal;
    }
  }
  return on_us(s) ? too_much_for(receiver, order.amount) : std::nullopt;
}

std::optional<Refusal> LedgerBook::find_refund(Settlement& s, const SettlementPtr& original) const {
  const Settlement& paid = original;
  if (paid.order.kind != OrderKind::transfer || paid.status != Status::COMPLETED)
    return Refusal{Errc::illegal_transition, "path:id",
                   say("no_refund", paid.id.text(), to_string(paid.order.kind), to_string(paid.status)),
                   say("completed_transfer")};
  const auto left = paid.order.amount.minor - paid.refunded;
  const Currency currency = paid.order.amount.currency;
  if (left == 0) return Refusal{Errc::already_resolved, "path:id", say("refunded_in_full", paid.id.text())};
  Money& amount = s.order.amount;
  if (amount.minor == 0) amount = {left, currency};
  if (amount.currency != currency)
    return Refusal{Errc::currency_mismatch, "/currency", say("transfer_currency", currency.code()),
                   verbatim(std::string(currency.code()))};
  if (amount.minor > left)
    return Refusal{
        Errc::amount_above_max, "/amount",
        say("refund_too_large", format_for_people(amount.minor, currency), format_for_people(left, currency)),
        say("at_most", format_amount(left, currency))};
  s.order.parent = paid.id;
  s.order.from_bank = paid.order.to_bank;
  s.order.to_bank = paid.order.from_bank;
  s.order.obligation_id = paid.order.obligation_id;
  s.debit_account = paid.credit_account;
  s.credit_account = paid.debit_account;
  // The fee goes the other way, too, so the other side of the order bears it.
  s.fee = -refunded_fee(paid.fee, paid.order.amount.minor, paid.refunded, paid.refunded + amount.minor);
  s.payee_pays_fee = !paid.payee_pays_fee;
  s.fee_account = s.fee == 0 ? AccountId{} : paid.fee_account;
  return std::nullopt;
}

Refusal LedgerBook::no_connector(const SettlementOrder& order) {
  return {Errc::no_rail, "/to_bank", say("no_connector", order.to_bank, to_string(order.method)),
          say("another_connector")};
}

Result<AccountId> LedgerBook::vostro_of(const SettlementOrder& order) const {
  if (const auto* own = accounts().vostro(order.from_bank, order.amount.currency)) return own->id;
  std::string elsewhere;
  for (std::uint8_t i = 0; i < Currency::count(); ++i)
    if (const auto currency = Currency::from_index(i); accounts().vostro(order.from_bank, currency))
      elsewhere += (elsewhere.empty() ? "" : ", ") + std::string(currency.code());
  if (!elsewhere.empty())
    return Refusal{Errc::currency_mismatch, "/currency",
                   say("no_vostro_in", order.from_bank, order.amount.currency.code()),
                   verbatim(std::move(elsewhere))};
  return Refusal{Errc::unknown_bank, "/from_bank", say("no_vostro", order.from_bank),
                 say("bank_with_vostro")};
}

const AccountRow& LedgerBook::vostro_of(std::string_view bank, Currency currency) const {
  const auto* row = accounts().vostro(bank, currency);
  ensure(row != nullptr, "a bank that is netted has a vostro");
  return *row;
}

Result<AccountId> LedgerBook::nostro_at(const std::string& bank, std::string_view field,
                                        const Money& wanted) const {
  const auto nostros = core_.nostros(bank, wanted.currency);
  for (const AccountId id : nostros)
    if (const auto& a = accounts().at(id); a.status == AccountStatus::open && available(a) >= wanted.minor)
      return id;
  if (!nostros.empty()) return nostros.front();
  if (const auto fallback = core_.default_nostro(wanted.currency)) return *fallback;
  return Refusal{Errc::unknown_bank, std::string(field), say("no_nostro", bank, wanted.currency.code()),
                 say("bank_with_nostro")};
}

Result<AccountId> LedgerBook::payee_vostro(const SettlementOrder& order) const {
  const auto* payee = accounts().vostro(order.to_bank, order.amount.currency);
  if (!payee)
    return Refusal{Errc::unknown_bank, "/to_bank",
                   say("no_vostro_in", order.to_bank, order.amount.currency.code()), say("bank_with_vostro")};
  return payee->id;
}

std::optional<Refusal> LedgerBook::too_much_for(const AccountRow& account, const Money& amount) {
  const auto balance = checked_add(account.balance, amount.minor);
  if (balance && *balance <= largest_balance) return std::nullopt;
  return Refusal{Errc::amount_overflow, "/amount", say("balance_too_large", account.holder_name()),
                 say("balances_up_to", format_amount(largest_balance, amount.currency))};
}

std::optional<Refusal> LedgerBook::cannot_post(const Postings& postings) const {
  for (const Posting& posting : postings) {
    const AccountRow& a = accounts().at(posting.account);
    const auto size = size_of(posting);
    if (!lowers(a.kind, posting.amount)) {
      if (auto refusal = too_much_for(a, {size, a.currency})) return refusal;
    } else if (available(a) < size) {
      return insufficient_funds(accounts().whole(a), size);
    }
  }
  return std::nullopt;
}

Refusal LedgerBook::insufficient(const AccountRow& account, const Settlement& s) const {
  std::int64_t asked = 0;
  for (const Posting& posting : core_.lowering(s))
    if (posting.account == account.id) asked = size_of(posting);
  const Currency currency = account.currency;
  auto refusal = insufficient_funds(accounts().whole(account), asked);
  if (available(account) >= asked)
    refusal.detail =
        say_control("kept_for_others", account.bank(),
                    format_for_people(std::max<std::int64_t>(0, spendable(account, s)), currency),
                    format_for_people(asked, currency));
  // A file pauses for both kinds of shortage.
  if (account.kind == AccountKind::nostro && at_operators(s.order) && !s.order.job)
    refusal.code = Errc::operator_funds;
  return refusal;
}

void LedgerBook::open_house_accounts(Settlement& s, LedgerBatch& batch) {
  const Currency currency = s.order.amount.currency;
  const auto open = [&](AccountKind kind) {
    return core_.own_account(kind, currency, settings_.ids, settings_.clock(), batch);
  };
  if (!s.credit_account) s.credit_account = open(AccountKind::transit);
  if (s.fee != 0 && !s.fee_account) s.fee_account = open(AccountKind::fee);
}

SettlementPtr LedgerBook::open_successor(const SettlementPtr& ended, LedgerBatch& batch, bool booked_late) {
  auto order = successor_of(ended, booked_late);
  if (order) return open_after(ended, std::move(*order), batch);
  end_transit(ended->id, batch);
  return {};
}

void LedgerBook::end_transit(SettlementId leg, LedgerBatch& batch) {
  if (const auto money = transit_.take(leg))
    end_break(Breaks::stuck_in_transit, money->first, std::string(runtime_client), "the money has arrived",
              batch);
}

// It cannot fail: the money is in the transit account, and each franc there has one settlement that takes it
// out.
SettlementPtr LedgerBook::open_after(const SettlementPtr& ended, SettlementOrder order, LedgerBatch& batch) {
  const Micros now = settings_.clock();
  const std::string key = successor_key(ended);
  Settlement s;
  s.id = {settings_.ids()};
  s.caller = ended->caller;
  s.order = std::move(order);
  s.reference = bank_reference_of(s.caller, key);
  s.trace_id = ended->trace_id;
  s.value_date = ended->value_date;
  s.next_cut_off = ended->next_cut_off;
  s.created_at = now;
  if (s.order.kind != OrderKind::collection && !s.order.account) {
    const AccountId came_to =
        ended->order.kind == OrderKind::collection ? ended->debit_account : ended->credit_account;
    transit_.add(s.id,
                 transit_.take(ended->id).value_or(InTransit{ended->id, came_to, s.order.amount.minor, now}));
  }
  // Money that goes back waits for whatever it needs. Money that cannot be paid on goes back.
  s.queue_if_short = s.order.kind == OrderKind::reversal;
  std::string way;
  std::optional<Refusal> refusal;
  if (at_operators(s.order)) {
    // Without a way, it is recorded between the accounts where its money is.
    const bool goes_on = ended->order.kind == OrderKind::collection && s.order.kind != OrderKind::collection;
    s.debit_account = goes_on ? ended->credit_account : ended->debit_account;
    s.credit_account = goes_on ? ended->debit_account : ended->credit_account;
    if (auto chosen = choose_way(s))
      way = std::move(*chosen);
    else
      refusal = std::move(chosen.refusal());
  } else {
    s.connector = settings_.connector_for(s.order);
  }
  if (!refusal) refusal = find_accounts(s, false, {});
  if (s.fee != 0) open_house_accounts(s, batch);  // the fee schedule may be newer than the first try
  if (!refusal && s.connector.empty()) refusal = no_connector(s.order);
  if (!refusal) refusal = barred(s);
  if (!refusal) refusal = suspended_party(s);
  if (!refusal)
    if (const AccountRow* lacking = short_account(s)) refusal = insufficient(*lacking, s);
  if (!refusal && ended->order.kind != OrderKind::reversal) {
    lock_and_send(s, now, batch);
  } else if (s.queue_if_short || settings_.quarantined()) {  // its bank may have it already
    s.waiting = Waiting::bank;
    set_waiting_detail(s, refusal ? refusal->detail : say("money_not_taken_back", ended->failure_detail));
    // The first refusal may be a mishap. After that, a bank does not change its mind in seconds.
    s.release_at = now + (ended->release_at == 0 ? first_reversal_pause : reversal_pause);
  } else {
    record_failed(s, *refusal);
  }
  s.opened_as = s.status;
  core_.event(batch, now, event_kind(s.status), s.id.uuid, opened_payload(s));
  if (!way.empty()) core_.event(batch, now, routed_event, s.id.uuid, std::move(way));
  SettlementPtr row(std::move(s));
  batch.opened.push_back({.settlement = row, .idempotency_key = key, .request_digest = {}});
  if (final_status(row->status)) return open_successor(row, batch);
  keep_open(row);
  return row;
}
}  // namespace settled
