#include "ledger/state/ledger_core.hpp"

#include "domain/access/masking.hpp"
#include "domain/bank.hpp"
#include "telemetry/mutant.hpp"
#include "text/json/json_text.hpp"

#include <algorithm>
#include <utility>

namespace settled {

std::string_view to_string(HoldEnd end) {
  return end == HoldEnd::posted ? "posted" : end == HoldEnd::released ? "released" : "expired";
}

LedgerCore::LedgerCore(AccountTable accounts, const EventChain& chain)
    : accounts_(std::move(accounts)), chain_(chain) {
  // The table has them in any order, and the oldest one counts.
  std::vector<const AccountRow*> ours;
  for (const AccountRow& a : accounts_.rows())
    if (!of_a_customer(a.kind)) ours.push_back(&a);
  std::sort(ours.begin(), ours.end(), [](const auto* a, const auto* b) { return a->id < b->id; });
  for (const AccountRow* a : ours) index(*a);
  for (const AccountRow& a : accounts_.rows()) count_owned(a, a.balance);
}

void LedgerCore::count_owned(const AccountRow& a, std::int64_t change) {
  if (a.kind != AccountKind::wallet) return;
  const std::string owner(accounts_.has_owners() ? accounts_.owner(&a) : std::string_view());
  if (owner.empty()) {
    of_customers_[a.currency] += change;
    return;
  }
  owned_[{owner, a.currency}] += change;
  owned_[{"", a.currency}] += change;
}

std::int64_t LedgerCore::owned_by_others(const std::string& owner, Currency currency) const {
  const auto of = [&](const std::string& whom) {
    const auto at = owned_.find({whom, currency});
    return at == owned_.end() ? 0 : at->second;
  };
  return of("") - of(owner);
}

std::int64_t LedgerCore::owned_by_customers(Currency currency) const {
  const auto at = of_customers_.find(currency);
  return at == of_customers_.end() ? 0 : at->second;
}

void LedgerCore::index(const AccountRow& a) {
  if (of_a_customer(a.kind)) return;
  if (a.kind == AccountKind::debt) return index_debt(a);
  if (a.kind == AccountKind::treasury) treasury_.push_back(a.id);
  if (a.kind == AccountKind::nostro) {
    nostros_[{std::string(short_bic(a.bank_text())), a.currency}].push_back(a.id);
    if (a.is_default) default_nostros_[a.currency.index()] = a.id;
  }
  // People may open suspense accounts, too. Only the ledger's own has no floor.
  if (a.kind == AccountKind::suspense && a.floor != no_floor) return;
  // So with costs and the like. The ledger's own has the name of its kind.
  if (is_nominal(a.kind) && accounts_.whole(a).name != to_string(a.kind)) return;
  // There may be several fee accounts: the oldest is the house's.
  if (a.kind != AccountKind::nostro && a.bank_text().empty())
    house_accounts_.try_emplace({a.kind, a.currency.index()}, a.id);
}

void LedgerCore::index_debt(const AccountRow& debt) {
  const AccountId wallet = AccountId::from(accounts_.external_ids().at(debt.id)).value();
  debt_accounts_[wallet] = debt.id;
  if (debt.balance > 0)
    debtors_.insert(wallet);
  else
    debtors_.erase(wallet);
}

AccountId LedgerCore::debt_account(AccountId wallet, const Ids& ids, Micros at, LedgerBatch& batch) {
  if (!debt_accounts_.contains(wallet))
    open_account({.id = {ids()},
                  .kind = AccountKind::debt,
                  .currency = accounts_.at(wallet).currency,
                  .name = "debt",
                  .external_id = wallet.text()},
                 at, batch);
  return debt_accounts_.at(wallet);
}

std::span<const AccountId> LedgerCore::nostros(const std::string& bank, Currency currency) const {
  const auto at = nostros_.find({std::string(short_bic(bank)), currency});
  if (at == nostros_.end()) return {};
  return at->second;
}

std::optional<AccountId> LedgerCore::default_nostro(Currency currency) const {
  const auto at = default_nostros_.find(currency.index());
  return at == default_nostros_.end() ? std::nullopt : std::optional(at->second);
}

std::optional<AccountId> LedgerCore::house_account(AccountKind kind, Currency currency) const {
  const auto at = house_accounts_.find({kind, currency.index()});
  return at == house_accounts_.end() ? std::nullopt : std::optional(at->second);
}

AccountId LedgerCore::own_account(AccountKind kind, Currency currency, const Ids& ids, Micros at,
                                  LedgerBatch& batch) {
  if (const auto known = house_account(kind, currency)) return *known;
  const AccountId id{ids()};
  const bool outside = kind == AccountKind::clearing;
  open_account({.id = id,
                .kind = kind,
                .currency = currency,
                .name = outside ? "outside world" : std::string(to_string(kind)),
                .floor = outside || kind == AccountKind::suspense || is_nominal(kind) ? no_floor : 0},
               at, batch);
  return id;
}

void LedgerCore::open_account(const Account& a, Micros at, LedgerBatch& batch) {
  accounts_.add(a);
  index(accounts_.at(a.id));
  batch.new_accounts.push_back(a);
  JsonObject json;
  json.text("kind", to_string(a.kind))
      .text("bank", a.bank)
      .text("currency", a.currency.code())
      .text("name", a.kind == AccountKind::wallet ? masked_name(a.name) : a.name);
  if (a.floor != no_floor) json.text("floor", format_amount(a.floor, a.currency));
  if (a.kind == AccountKind::wallet) json.text("msisdn", a.phone.masked()).number("tier", a.tier);
  if (!a.owner.empty()) json.text("owner", a.owner);
  if (!a.external_id.empty()) json.text("external_id", a.external_id);
  event(batch, at, "account.opened", a.id.uuid, json.done());
}

void LedgerCore::change_limits(const Account& a, Micros at, LedgerBatch& batch) {
  const AccountRow& row = accounts_.at(a.id);
  const auto before = standing(row);
  const auto floor_before = row.floor;
  accounts_.change(a);
  report_crossing(row, before, at, batch);
  const auto earlier = std::find_if(batch.changed_accounts.begin(), batch.changed_accounts.end(),
                                    [&](const auto& changed) { return changed.account.id == a.id; });
  if (earlier == batch.changed_accounts.end())
    batch.changed_accounts.push_back({a, floor_before});
  else
    earlier->account = a;
}

void LedgerCore::count_turnover(const Posting& posting, Micros at, LedgerBatch& batch) {
  if (accounts_.at(posting.account).kind != AccountKind::wallet) return;
  WalletTurnover now = accounts_.turnover(posting.account).on(utc_day_of(at));
  now.add(std::max<std::int64_t>(posting.amount, 0), std::max<std::int64_t>(-posting.amount, 0));
  accounts_.set_turnover(posting.account, now);
  batch.deltas[posting.account].turnover = now;
}

Postings LedgerCore::lowering(const Settlement& s) const {
  Postings lowering;
  for (const Posting& posting : postings(s))
    // An account of the house that is not open yet is only credited.
    if (posting.account && lowers(accounts_.at(posting.account).kind, posting.amount)) lowering.add(posting);
  return lowering;
}

void LedgerCore::hold(const Settlement& s, LedgerBatch& batch) {
  if (mutant("post_without_hold")) return;
  const Postings held = lowering(s);
  if (held.empty()) return;
  for (const Posting& posting : held) {
    accounts_.at(posting.account).held += size_of(posting);
    batch.deltas[posting.account].held += size_of(posting);
  }
  batch.holds.push_back({s.id, s.debit_account, s.credit_account, s.order.amount, s.locked_at});
}

void LedgerCore::end_hold(const Settlement& s, HoldEnd end, LedgerBatch& batch) {
  if (mutant("post_without_hold")) return;
  const Postings ending = lowering(s);
  if (ending.empty()) return;
  for (const Posting& posting : ending) {
    auto& held = accounts_.at(posting.account).held;
    ensure(held >= size_of(posting), "a hold that ends was counted");
    held -= size_of(posting);
    batch.deltas[posting.account].held -= size_of(posting);
    if (end == HoldEnd::released && mutant("release_hold_twice"))
      batch.deltas[posting.account].held -= size_of(posting);
  }
  batch.hold_ends.push_back({s.id, end, s.finalized_at});
}

void LedgerCore::post(const Posting& posting, const Uuid& journal, Micros at, LedgerBatch& batch) {
  const AccountRow& a = accounts_.at(posting.account);
  const auto before = standing(a);
  enter(posting, journal, at, batch);
  report_crossing(a, before, at, batch);
}

void LedgerCore::post_together(const std::vector<JournalPosting>& postings, Micros at, LedgerBatch& batch) {
  std::unordered_map<AccountId, Standing> before;
  for (const auto& [journal, p] : postings) before.emplace(p.account, standing(accounts_.at(p.account)));
  for (const auto& [journal, p] : postings) enter(p, journal, at, batch);
  for (const auto& [id, standing] : before) report_crossing(accounts_.at(id), standing, at, batch);
}

void LedgerCore::enter(const Posting& posting, const Uuid& journal, Micros at, LedgerBatch& batch) {
  auto& a = accounts_.at(posting.account);
  const auto change = debit_normal(a.kind) ? posting.amount : -posting.amount;
  a.balance = must_add(a.balance, change);
  ++a.version;
  count_owned(a, change);
  if (a.kind == AccountKind::debt) index_debt(a);
  auto& delta = batch.deltas[posting.account];
  delta.balance = must_add(delta.balance, change);
  ++delta.entries;
  batch.entries.push_back({posting.account, a.version, journal, posting.amount, a.balance, at});
}

LedgerCore::Standing LedgerCore::standing(const AccountRow& row) const {
  if (!row.watched) return {};
  const Account a = accounts_.whole(row);
  return {.below_low = a.low_threshold != no_threshold && a.balance < a.low_threshold,
          .above_high = a.high_threshold != no_threshold && a.balance > a.high_threshold};
}

void LedgerCore::report_crossing(const AccountRow& row, Standing before, Micros at, LedgerBatch& batch) {
  if (!row.watched) return;
  const Account a = accounts_.whole(row);
  const auto report = [&](std::string_view kind, std::int64_t threshold) {
    event(batch, at, kind, a.id.uuid,
          JsonObject{}
              .text("bank", a.bank)
              .text("currency", a.currency.code())
              .text("balance", format_amount(a.balance, a.currency))
              .text("threshold", format_amount(threshold, a.currency))
              .done());
  };
  const auto now = standing(row);
  if (a.low_threshold != no_threshold && before.below_low != now.below_low)
    report(now.below_low ? "account.below_low" : "account.above_low", a.low_threshold);
  if (a.high_threshold != no_threshold && before.above_high != now.above_high)
    report(now.above_high ? "account.above_high" : "account.below_high", a.high_threshold);
}
}  // namespace settled
