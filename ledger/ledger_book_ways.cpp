// Payments from and to wallets at operators: which operator and connector take one, which accounts it moves,
// and what happens to money that comes too late.
#include "domain/settlements/kinds.hpp"
#include "domain/wallets/fees.hpp"
#include "ledger/ledger_book.hpp"
#include "ledger/settlement_events.hpp"
#include "text/catalogue/controls.hpp"
#include "text/catalogue/general.hpp"
#include "text/catalogue/payments.hpp"
#include "text/json/json_text.hpp"

#include <algorithm>

namespace settled {
namespace {
/// Operators are read from the records at most this often: each payment needs them.
constexpr Micros operators_valid = 1'000'000;

/// Money comes in: the payer's operator takes part. Otherwise the payee's.
bool comes_in(const SettlementOrder& order) { return order.kind == OrderKind::collection; }
std::string& operator_of(SettlementOrder& order) { return comes_in(order) ? order.from_bank : order.to_bank; }

std::int64_t cost_of(const Operator& one, std::int64_t amount) {
  return fee_of(
      {.currency = one.currency, .bands = {{.flat = one.flat_cost, .per_million = one.per_million_cost}}},
      amount);
}

std::string operators_of(const std::vector<WalletRail>& rails) {
  std::string out;
  for (const WalletRail& rail : rails)
    for (const std::string& code : rail.operators) out += (out.empty() ? "" : ", ") + code;
  return out;
}

/// "MTN-GH: amount, TELECEL-GH: no_account"
std::string reasons_of(const WayChoice& choice) {
  std::string out;
  for (const Way& way : choice.ways)
    out += (out.empty() ? "" : ", ") + way.operator_code + ": " + way.excluded;
  return out;
}
}  // namespace

const std::vector<Operator>& LedgerBook::operators_now() const {
  const Micros now = settings_.clock();
  if (operators_.empty() || now - operators_read_at_ >= operators_valid || now < operators_read_at_) {
    operators_ = operators(records_.records(), now);
    operators_read_at_ = now;
  }
  return operators_;
}

Way LedgerBook::way_over(const WalletRail& rail, const Operator& one, const Settlement& s) const {
  const SettlementOrder& order = s.order;
  const Money& amount = order.amount;
  const bool pauses = after_cut_off(one, settings_.clock());
  Way way{.connector = rail.connector,
          .operator_code = one.code,
          .excluded = {},
          .working = rail.working && !pauses,
          .after_cut_off = pauses,
          .success = rail.success,
          .answer_ms = rail.answer_ms};
  const auto number = order.payee_party ? std::optional(0)
                                        : fit(one, comes_in(order) ? order.payer_phone : order.payee_phone);
  way.number = number.value_or(0);
  way.cost = cost_of(one, std::min(amount.minor, largest_balance));
  for (const AccountId id : core_.nostros(one.code, amount.currency))
    if (const auto& a = accounts().at(id); a.status == AccountStatus::open)
      way.funds = std::max(way.funds, available(a));
  const auto open_float = [&] {
    const auto all = core_.nostros(one.code, amount.currency);
    return std::any_of(all.begin(), all.end(),
                       [&](AccountId id) { return accounts().at(id).status == AccountStatus::open; });
  };
  if (one.currency != amount.currency)
    way.excluded = "currency";
  else if (!number)
    way.excluded = "country";
  else if (amount.minor < one.min || amount.minor > one.max)
    way.excluded = "amount";
  else if (comes_in(order) && !rail.collects)
    way.excluded = "cannot_collect";
  else if (!comes_in(order) && !rail.pays)
    way.excluded = "cannot_pay";
  else if (order.payee_party && !rail.any_party)
    way.excluded = "id_type";
  else if (suspended(rules_, one.code))
    way.excluded = "suspended";
  else if ((' ' + order.tried).find(' ' + rail.connector + ' ') != std::string::npos)
    way.excluded = "refused_before";
  else if (!open_float())
    way.excluded = "no_account";
  return way;
}

Result<std::string> LedgerBook::choose_way(Settlement& s, const std::vector<std::string>& full_rails) const {
  const auto full = [&](const std::string& connector) {
    return std::find(full_rails.begin(), full_rails.end(), connector) != full_rails.end();
  };
  const std::string wished = operator_of(s.order);
  WayChoice choice{.amount = s.order.amount,
                   .collects = comes_in(s.order),
                   .weights = way_weights(records_.records(), s.order.amount.currency, settings_.clock())};
  auto rails = settings_.wallet_rails();
  for (WalletRail& rail : rails) rail.working = rail.working && !full(rail.connector);
  for (const WalletRail& rail : rails)
    for (const std::string& code : rail.operators) {
      if (!wished.empty() && code != wished) continue;
      const auto& known = operators_now();
      const auto one =
          std::find_if(known.begin(), known.end(), [&](const auto& o) { return o.code == code; });
      if (one != known.end()) choice.ways.push_back(way_over(rail, *one, s));
    }
  const std::string field = comes_in(s.order) ? "/payer_msisdn" : "/payee_msisdn";
  if (choice.ways.empty() && !rails.empty() && !wished.empty())
    return Refusal{Errc::no_operator, comes_in(s.order) ? "/payer_operator" : "/payee_operator",
                   say_payment("operator_not_connected", wished), verbatim(operators_of(rails))};
  if (choice.ways.empty())
    return Refusal{Errc::no_operator, field, say_payment("no_wallet_connector"),
                   say_payment("a_wallet_connector")};
  choice.choose();
  if (!choice.chosen)
    return Refusal{Errc::no_operator, field, say_payment("no_way", reasons_of(choice)),
                   say_payment("another_number_or_operator")};
  const Way& way = choice.ways[*choice.chosen];
  if (full(way.connector)) return Refusal{Errc::overloaded, "", say_payment("operator_full", way.connector)};
  s.connector = way.connector;
  s.order.named_operator = !wished.empty();
  operator_of(s.order) = way.operator_code;
  return explained(choice);
}

void LedgerBook::look_for_another_house(Settlement& s) const {
  const Currency currency = s.order.amount.currency;
  const auto receiver = recorded_phone(s.order.to_bank);
  if (s.order.account || !receiver || accounts().wallet(receiver, currency)) return;
  const auto sender = recorded_phone(s.order.from_bank);
  const AccountRow* wallet = sender ? accounts().wallet(sender, currency) : nullptr;
  if (!wallet || wallet->status != AccountStatus::open) return;
  // A scheme has no numbers of its own. We take part in it if we have a position there.
  const auto& known = operators_now();
  const auto scheme = std::find_if(known.begin(), known.end(), [&](const Operator& one) {
    return one.prefixes.empty() && fit(one, receiver) && !core_.nostros(one.code, currency).empty();
  });
  if (scheme == known.end()) return;
  s.order.kind = OrderKind::payout;
  s.order.account = wallet->id;
  s.order.payer_phone = sender;
  s.order.payee_phone = receiver;
  s.order.from_bank.clear();
  s.order.to_bank = scheme->code;
}

WaysFound LedgerBook::plan_ways(const PlanWays& question) const {
  WaysFound found;
  for (const SettlementOrder& order : question.payments) {
    Settlement s{.order = order};
    if (auto way = choose_way(s)) found.choices.push_back({{}, std::move(*way)});
  }
  return found;
}

std::optional<Refusal> LedgerBook::cannot_repay_late(const Settlement& refund,
                                                     const SettlementPtr& collection) const {
  auto again = refund.order;
  return find_repayment(again, collection);
}

std::optional<Refusal> LedgerBook::no_way_on(const Settlement& s) const {
  Settlement on = s;
  on.order.kind = OrderKind::payout;
  auto way = choose_way(on);
  if (!way) return std::move(way.refusal());
  // At the same operator the payer's own money pays. In quarantine the payer may have been asked already.
  if (on.order.to_bank == s.order.from_bank || settings_.quarantined()) return std::nullopt;
  if (auto refusal = find_payment(on, {})) return refusal;
  if (spendable(accounts().at(on.credit_account), on) >= on.order.amount.minor) return std::nullopt;
  return Refusal{Errc::operator_funds, "/amount", say_control("cannot_pay_on", on.order.to_bank),
                 say_control("later_or_less")};
}

std::optional<Refusal> LedgerBook::find_own_account(const SettlementOrder& order, AccountId& place) const {
  const AccountRow* own = accounts().find(order.account);
  if (!own)
    return Refusal{Errc::unknown_account, "/account",
                   say_payment("no_such_payment_account", order.account.text())};
  if (own->kind != AccountKind::wallet && own->kind != AccountKind::vostro)
    return Refusal{Errc::invalid_value, "/account",
                   say_payment("not_for_payments", order.account.text(), to_string(own->kind)),
                   say_payment("wallet_or_vostro")};
  if (own->currency != order.amount.currency)
    return Refusal{Errc::currency_mismatch, "/currency",
                   say_payment("payment_account_currency", own->currency.code()),
                   verbatim(std::string(own->currency.code()))};
  if (own->status != AccountStatus::open)
    return Refusal{Errc::account_closed, "/account", say("this_account_closed", order.account.text())};
  place = own->id;
  return std::nullopt;
}

std::optional<Refusal> LedgerBook::find_repayment(SettlementOrder& order,
                                                  const SettlementPtr& original) const {
  const Settlement& paid = original;
  if (paid.order.payee_phone || paid.order.payee_party)
    return Refusal{Errc::illegal_transition, "path:id",
                   say_payment("only_collect_is_refunded", paid.id.text()), say_payment("collected_payment")};
  if (!needs_approval(paid.order) || !paid.order.account || paid.status != Status::COMPLETED ||
      paid.compensated_by)
    return Refusal{
        Errc::illegal_transition, "path:id",
        say_payment("no_repayment", paid.id.text(), to_string(paid.order.kind), to_string(paid.status)),
        say_payment("collected_payment")};
  const Currency currency = paid.order.amount.currency;
  // One after the other, so that the parts of the fee add up to the fee.
  if (const auto other = opened_after(paid.id); other->id)
    return Refusal{Errc::illegal_transition, "path:id", say_payment("refund_under_way", other->id.text()),
                   say_payment("after_that_refund")};
  const auto left = paid.order.amount.minor - paid.refunded;
  if (left == 0) return Refusal{Errc::already_resolved, "path:id", say("refunded_in_full", paid.id.text())};
  Money& amount = order.amount;
  if (amount.minor == 0) amount = {left, currency};
  if (amount.currency != currency)
    return Refusal{Errc::currency_mismatch, "/currency", say("transfer_currency", currency.code()),
                   verbatim(std::string(currency.code()))};
  if (amount.minor > left)
    return Refusal{
        Errc::amount_above_max, "/amount",
        say("refund_too_large", format_for_people(amount.minor, currency), format_for_people(left, currency)),
        say("at_most", format_amount(left, currency))};
  // A rest that the operator does not pay could never be given back.
  const auto& known = operators_now();
  const auto one = std::find_if(known.begin(), known.end(),
                                [&](const Operator& o) { return o.code == paid.order.from_bank; });
  if (const auto rest = left - amount.minor;
      !order.account && one != known.end() && rest > 0 && rest < one->min)
    return Refusal{
        Errc::amount_below_min, "/amount",
        say_control("rest_too_small", format_for_people(rest, currency), one->code,
                    format_for_people(one->min, currency)),
        say_control("all_or_less", format_amount(std::max<std::int64_t>(0, left - one->min), currency))};
  order.parent = paid.id;
  order.obligation_id = paid.order.obligation_id;
  order.to_bank = paid.order.from_bank;  // the wallet is there
  order.payee_phone = paid.order.payer_phone;
  order.account = paid.order.account;
  return std::nullopt;
}

std::optional<Refusal> LedgerBook::find_payment(Settlement& s, const SettlementPtr& original) const {
  const SettlementOrder& order = s.order;
  const Currency currency = order.amount.currency;
  const bool in = comes_in(order);
  AccountId inside = core_.house_account(AccountKind::transit, currency).value_or(AccountId{});
  if (order.account)
    if (auto refusal = find_own_account(order, inside)) return refusal;
  // The account that can pay, if there are several.
  AccountId outside;
  for (const AccountId id : core_.nostros(in ? order.from_bank : order.to_bank, currency)) {
    const auto& a = accounts().at(id);
    if (a.status != AccountStatus::open) continue;
    if (!outside || available(a) > available(accounts().at(outside))) outside = id;
  }
  ensure(static_cast<bool>(outside), "a way was chosen that has an account");
  s.debit_account = in ? outside : inside;
  s.credit_account = in ? inside : outside;
  if (order.kind == OrderKind::repayment) {
    const Settlement& paid = original;
    s.fee =
        -refunded_fee(paid.fee, paid.order.amount.minor, paid.refunded, paid.refunded + order.amount.minor);
  } else if (order.account) {
    if (auto refusal = in ? beyond_receivers_tier(s, "/account") : beyond_senders_tier(s)) return refusal;
    auto fee =
        fee_for(records_.records(), order.amount, s.created_at, in ? Charged::collection : Charged::payout);
    if (!fee) return std::move(fee.refusal());
    s.fee = fee->minor;
    s.payee_pays_fee = fee->payee_pays;
  }
  if (s.fee != 0) s.fee_account = core_.house_account(AccountKind::fee, currency).value_or(AccountId{});
  return in ? too_much_for(accounts().at(outside), order.amount) : std::nullopt;
}

SettlementPtr LedgerBook::try_elsewhere(const SettlementPtr& ended, LedgerBatch& batch) {
  auto order = next_try_of(ended);
  Settlement probe;
  probe.order = order;
  return choose_way(probe) ? open_after(ended, std::move(order), batch) : SettlementPtr();
}

// The customer approved it after we had given it up. The client knows it as EXPIRED, and does not wait for
// this money.
SettlementPtr LedgerBook::send_back_late_money(const SettlementPtr& ended, const Attempt& attempt,
                                               LedgerBatch& batch) {
  const Micros now = settings_.clock();
  Settlement paid = ended;
  paid.order.account = {};
  paid.fee = 0;
  paid.payee_pays_fee = false;
  paid.fee_account = {};
  paid.credit_account =
      core_.house_account(AccountKind::transit, paid.order.amount.currency).value_or(AccountId{});
  paid.status = *next(ended->status, Event::book);
  paid.confirmed_at = paid.finalized_at = now;
  paid.last_outcome = to_string(Outcome::completed);
  if (!attempt.answer.bank_reference.empty()) paid.bank_reference = attempt.answer.bank_reference;
  open_house_accounts(paid, batch);
  core_.post(postings(paid), paid.id.uuid, now, batch);
  core_.event(batch, now, event_kind(paid.status), paid.id.uuid,
              JsonObject{}
                  .text("status", to_string(paid.status))
                  .raw("steps", R"(["COMPLETED"])")
                  .text("words", "the customer paid after the end; the money goes back")
                  .done());
  const SettlementPtr row(std::move(paid));
  batch.changed.push_back({row, ended->status});
  batch.paid_too_late.push_back({row->id, row->credit_account});
  for (const char* kind : {Breaks::late_success, Breaks::no_verdict})
    end_break(kind, row->id, std::string(runtime_client), "the money goes back to the customer", batch);
  if (const OperatorAction* pending = actions_.of(row->id)) actions_.supersede(*pending, now, core_, batch);
  count_share(row, -1);
  return open_successor(row, batch, true);
}
}  // namespace settled
