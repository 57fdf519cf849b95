#include "tests/ledger/memory_ledger_store.hpp"

#include "domain/bank.hpp"
#include "domain/rules/funding.hpp"
#include "domain/settlements/kinds.hpp"
#include "domain/settlements/retries.hpp"
#include "security/digest.hpp"
#include "text/encoding/hex.hpp"

#include <algorithm>
#include <set>

namespace settled {
namespace {
void rule(bool kept, const char* name) {
  if (!kept) throw RuleBroken(name);
}

/// The CHECK available_not_negative of the accounts table, and the range of balances.
bool within_limits(const Account& a) {
  if (a.held < 0 || a.balance > largest_balance || a.balance < -largest_balance) return false;
  return a.floor == no_floor || (a.balance >= a.floor && a.held <= a.balance - a.floor);
}

using Breaks = std::map<BreakId, MemoryBooks::StoredBreak>;
void change_breaks(Breaks& breaks, const std::variant<OpenBreakRow, ClosedBreakRow>& change) {
  if (const auto* opened = std::get_if<OpenBreakRow>(&change)) {
    for (const auto& [id, other] : breaks)
      rule(!other.open || other.row.kind != opened->kind || other.row.subject.id != opened->subject.id,
           "one_open_break");
    rule(breaks.emplace(opened->id, MemoryBooks::StoredBreak{*opened, true}).second, "breaks_pkey");
  } else {
    const auto at = breaks.find(std::get<ClosedBreakRow>(change).id);
    rule(at != breaks.end() && at->second.open, "a break is closed once");
    at->second.open = false;
    at->second.in_suspense = std::get<ClosedBreakRow>(change).in_suspense;
  }
}

/// Accounts of which there may be only one: by kind, bank and currency.
std::string place_of(const Account& a) {
  const auto currency = std::string(a.currency.code());
  if (a.kind == AccountKind::vostro) return "vostro " + a.bank + ' ' + currency;
  if (a.kind == AccountKind::nostro && a.is_default) return "default nostro " + currency;
  if (a.kind == AccountKind::clearing && a.bank.empty()) return "clearing " + currency;
  if (a.kind == AccountKind::wallet) return "wallet " + a.phone.text() + ' ' + currency;
  if (a.kind == AccountKind::transit) return "transit " + currency;
  return {};
}
}  // namespace

std::string_view to_string(CommitFault fault) {
  switch (fault) {
    case CommitFault::none:
      return "none";
    case CommitFault::refused:
      return "refused";
    case CommitFault::request_lost:
      return "request_lost";
    case CommitFault::answer_lost:
      return "answer_lost";
    case CommitFault::deposed:
      return "deposed";
  }
  return "";
}

void MemoryBooks::check_accounts(const LedgerBatch& b) const {
  std::map<AccountId, Account> fresh;
  std::set<std::string> places;
  for (const Account& a : b.new_accounts) {
    rule(!accounts.contains(a.id) && fresh.emplace(a.id, a).second, "accounts_pkey");
    const auto place = place_of(a);
    if (place.empty()) continue;
    rule(places.insert(place).second, "one account of a kind, bank and currency");
    for (const auto& [id, other] : accounts)
      rule(place_of(other) != place, "one account of a kind, bank and currency");
  }
  // Each as the batch leaves it: PostgreSQL is told of lowered floors before the balances, of raised ones
  // after.
  std::map<AccountId, Account> after;
  const auto touch = [&](AccountId id) -> Account& {
    const auto at = accounts.find(id);
    const auto added = fresh.find(id);
    rule(at != accounts.end() || added != fresh.end(), "every account of a batch exists");
    return after.emplace(id, at != accounts.end() ? at->second : added->second).first->second;
  };
  for (const ChangedAccountRow& row : b.changed_accounts) touch(row.account.id).floor = row.account.floor;
  for (const auto& [id, delta] : b.deltas) {
    Account& a = touch(id);
    a.balance += delta.balance;
    a.held += delta.held;
  }
  for (const auto& [id, a] : after) rule(within_limits(a), "available_not_negative");
}

void MemoryBooks::check_settlements(const LedgerBatch& b) const {
  std::map<SettlementId, Status> opened;
  std::set<SettlementId> changed;
  std::set<Key> keys;
  for (const OpenedRow& row : b.opened) {
    const Key key{row.settlement->caller, row.idempotency_key};
    rule(row.settlement->order.amount.minor > 0, "amount above zero");
    rule(!settlements.contains(row.settlement->id) &&
             opened.emplace(row.settlement->id, row.settlement->status).second,
         "settlement_transactions_pkey");
    rule(!settlement_keys.contains(key) && keys.insert(key).second, "settlement_idempotency");
  }
  for (const ChangedRow& row : b.changed) {
    const auto at = settlements.find(row.settlement->id);
    const auto here = opened.find(row.settlement->id);
    const bool fits = at != settlements.end() ? at->second.settlement->status == row.from
                                              : here != opened.end() && here->second == row.from;
    const Settlement& s = row.settlement;
    rule(s.refunded >= 0 && s.refunded <= s.order.amount.minor, "refunded_once");
    rule(fits && changed.insert(row.settlement->id).second, "a settlement is in the state the book believes");
  }
}

void MemoryBooks::check_holds(const LedgerBatch& b) const {
  std::set<SettlementId> placed, ended;
  for (const HoldRow& row : b.holds) {
    rule(row.amount.minor > 0, "amount above zero");
    rule(!holds.contains(row.settlement) && placed.insert(row.settlement).second, "fund_locks_pkey");
  }
  for (const HoldEndRow& row : b.hold_ends) {
    const auto at = holds.find(row.settlement);
    const bool held = at == holds.end() ? placed.contains(row.settlement) : !at->second.ended;
    rule(held && ended.insert(row.settlement).second, "a hold ends once");
  }
}

void MemoryBooks::check_rows(const LedgerBatch& b) const {
  std::set<std::pair<AccountId, std::int64_t>> versions;
  for (const EntryRow& row : b.entries) {
    const std::pair key{row.account, row.version};
    rule(row.amount != 0, "amount not zero");
    rule(!entries.contains(key) && versions.insert(key).second, "ledger_entries_pkey");
  }
  std::set<Key> keys;
  for (const FundingRow& row : b.fundings) {
    const Key key{row.caller, row.idempotency_key};
    rule(row.amount.minor > 0, "amount above zero");
    rule(!fundings.contains(key) && keys.insert(key).second, "journal_entries_caller_idem_key_key");
  }
  std::set<std::int64_t> numbers;
  for (const EventRow& row : b.events)
    rule(!events.contains(row.seq) && numbers.insert(row.seq).second, "events_pkey");
}

void MemoryBooks::check(const LedgerBatch& b) const {
  check_accounts(b);
  check_settlements(b);
  check_holds(b);
  check_rows(b);
  check_decisions(b);
}

void MemoryBooks::check_decisions(const LedgerBatch& b) const {
  for (const OperatorAction& a : b.ended_actions) {
    const auto at = actions.find(a.id);
    rule(at != actions.end() && at->second.state == ActionState::pending, "an action ends once");
    rule(a.state != ActionState::approved || (!a.approved_by.empty() && a.approved_by != a.requested_by),
         "two_people");
  }
  for (const CompensationRow& c : b.compensations)
    rule(!compensations.contains(c.settlement->id) &&
             settlements.at(c.settlement->id).settlement->status == Status::COMPLETED,
         "a settlement is compensated once");
  if (!b.breaks.empty()) {
    auto after = breaks;
    for (const auto& row : b.breaks) change_breaks(after, row);
  }
  for (const BookedLateRow& row : b.booked_late) {
    const auto at = holds.find(row.settlement);
    rule(at != holds.end() && at->second.ended && at->second.end != HoldEnd::posted,
         "what is booked late has a hold that was given back");
  }
  for (const NettedRow& n : b.netted)
    rule(std::any_of(b.changed.begin(), b.changed.end(),
                     [&](const ChangedRow& row) {
                       return row.settlement->id == n.settlement &&
                              row.settlement->credit_account == n.credit_account &&
                              row.settlement->connector == netting_connector;
                     }),
         "a netted order is a changed one");
  std::set<Owed> owed;
  for (const NettingRow& n : b.nettings) {
    rule(!nettings.contains({n.caller, n.idempotency_key}), "nettings_caller_idem_key_key");
    for (const auto& o : n.owed) {
      const Owed key{o.id, o.from, o.to};
      rule((!netted_obligations.contains(key) && owed.insert(key).second) || n.by_window,
           "netted_obligations_pkey");
    }
  }
}

void MemoryBooks::write_decisions(const LedgerBatch& b) {
  for (const auto& [a, floor_before] : b.changed_accounts) {
    auto& row = accounts.at(a.id);
    row.status = a.status;
    row.floor = a.floor;
    row.tier = a.tier;
    row.external_id = a.external_id;
    row.low_threshold = a.low_threshold;
    row.high_threshold = a.high_threshold;
  }
  for (const OperatorAction& a : b.ended_actions) actions.at(a.id) = a;
  for (const OperatorAction& a : b.new_actions) actions.emplace(a.id, a);
  for (const CompensationRow& c : b.compensations) {
    compensations.emplace(c.settlement->id, c);
    auto& given_back = settlements.at(c.settlement->id).settlement;
    Settlement row = given_back;
    row.compensated_by = c.id;
    given_back = std::move(row);
  }
  for (const auto& row : b.breaks) change_breaks(breaks, row);
  for (const BookedLateRow& row : b.booked_late) holds.at(row.settlement).end = HoldEnd::posted;
  for (const RepaidRow& row : b.repaid) {
    auto& collection = settlements.at(row.collection).settlement;
    Settlement changed = collection;
    changed.refunded += row.amount;
    rule(changed.refunded <= changed.order.amount.minor, "refunded_once");
    collection = std::move(changed);
  }
  write_facts(b);
  write_nettings(b);
  std::ranges::copy(b.merchant_settlements, std::back_inserter(merchant_settlements));
  records.insert(records.end(), b.records.begin(), b.records.end());
  for (const auto& [id, incident] : b.incidents) incidents.insert_or_assign(id, incident);
}

void MemoryBooks::write_nettings(const LedgerBatch& b) {
  for (const NettingRow& n : b.nettings) {
    nettings.emplace(Key{n.caller, n.idempotency_key}, n);
    for (const auto& o : n.owed) netted_obligations.emplace(Owed{o.id, o.from, o.to}, n.id);
  }
  for (const NettingRun& run : b.netting_runs) {
    netting_runs.insert_or_assign(run.id, run);
    for (const Obligation& o : run.with_fate(NettingFate::released))
      if (const auto at = netted_obligations.find({o.id, o.from, o.to});
          at != netted_obligations.end() && at->second == run.id)
        netted_obligations.erase(at);
  }
}

void MemoryBooks::write_facts(const LedgerBatch& b) {
  for (const SettlementPtr& back : b.returned) {
    auto& paid = settlements.at(back->id).settlement;
    rule(paid->status == Status::COMPLETED && !paid->compensated_by, "what comes back was paid");
    paid = back;
  }
  for (const FactRow& row : b.facts) facts[row.settlement].push_back(row.fact);
  for (const StoppedRow& row : b.stopped) {
    auto& stored = settlements.at(row.settlement).settlement;
    Settlement changed = stored;
    changed.stopped = row.why;
    stored = std::move(changed);
  }
  for (const RefusedSliceRow& row : b.refused_slices)
    if (row.slice)
      rule(refused_slices.emplace(row.slice, row.beneficiary).second, "refused_slices_pkey");
    else
      std::erase_if(refused_slices, [&](const auto& one) { return one.second == row.beneficiary; });
  for (const BreakId closed : b.out_of_suspense)
    rule(std::exchange(breaks.at(closed).in_suspense, 0) != 0, "an item leaves suspense once");
}

bool MemoryBooks::was_reversed(SettlementId id) const {
  return std::ranges::any_of(settlements, [&](const auto& one) {
    const Settlement& next = one.second.settlement;
    return next.order.parent == id &&
           ((reverses(next.order) && next.status == Status::COMPLETED) || was_reversed(next.id));
  });
}

bool MemoryBooks::pays(SettlementId id) const {
  const Settlement& s = settlements.at(id).settlement;
  if (s.compensated_by || came_back_whole(s)) return false;
  if (s.status != Status::FAILED && s.status != Status::ROLLED_BACK)
    return !collects(s.order) || !was_reversed(id);
  const auto known = history_of(id).facts;
  return set_aside(known) + set_aside(known, false) != 0 || std::ranges::any_of(breaks, [&](const auto& one) {
           return one.second.open && one.second.row.kind == "late_success" &&
                  one.second.row.subject.settlement() == id;
         });
}

PaymentHistory MemoryBooks::history_of(SettlementId id) const {
  const auto had = [&](const char* kind) {
    return std::any_of(breaks.begin(), breaks.end(), [&](const auto& one) {
      return one.second.row.kind == kind && one.second.row.subject.settlement() == id;
    });
  };
  const auto known = facts.find(id);
  return {.may_be_paid = had("late_success") || had("no_verdict"),
          .may_be_unpaid = had("late_refusal"),
          .at_its_bank = is_at_its_bank(id),
          .facts = known == facts.end() ? std::vector<PaymentFact>() : known->second};
}

TransitLegs MemoryBooks::in_transit() const {
  TransitLegs legs;
  for (const auto& [id, row] : settlements) {
    const Settlement* s = &*row.settlement;
    if (final_status(s->status) || !out_of_transit(s->order)) continue;
    Micros since = 0;
    for (; s->status != Status::COMPLETED && s->order.parent;
         s = &*settlements.at(s->order.parent).settlement)
      since = s->created_at;
    legs.emplace(id, InTransit{s->id, collects(s->order) ? s->debit_account : s->credit_account,
                               gross_amount(row.settlement), since});
  }
  return legs;
}

RiskPayment MemoryBooks::risk_payment_of(const Settlement& s) const {
  const auto own = accounts.find(named_account(s.order));
  return as_counted(
      risk_payment(s.order, s.created_at, own == accounts.end() ? PhoneNumber() : own->second.phone), s);
}

void MemoryBooks::write(const LedgerBatch& b, std::int64_t writer_epoch) {
  commits.push_back({b.number, writer_epoch, epoch});
  batch = b.number;
  for (const Account& a : b.new_accounts) accounts.emplace(a.id, a);
  for (const OpenedRow& row : b.opened) {
    settlements.emplace(row.settlement->id, row);
    settlement_keys.emplace(Key{row.settlement->caller, row.idempotency_key}, row.settlement->id);
    by_obligation[{std::string(short_bic(row.settlement->order.payer.bank)),
                   row.settlement->order.obligation_id}]
        .push_back(row.settlement->id);
  }
  for (const ChangedRow& row : b.changed) settlements.at(row.settlement->id).settlement = row.settlement;
  for (const auto& [id, delta] : b.deltas) {
    auto& row = accounts.at(id);
    row.balance += delta.balance;
    row.held += delta.held;
    row.version += delta.entries;
  }
  for (const HoldRow& row : b.holds) holds.emplace(row.settlement, Hold{.row = row});
  for (const HoldEndRow& row : b.hold_ends) {
    auto& hold = holds.at(row.settlement);
    hold.ended = true;
    hold.end = row.end;
  }
  for (const EntryRow& row : b.entries) entries.emplace(std::pair{row.account, row.version}, row);
  for (const AttemptRow& row : b.attempts) {
    int n = 1;
    for (const auto& earlier : attempts) n += earlier.row.settlement == row.settlement;
    attempts.push_back({row, n, writer_epoch});
  }
  for (const auto& [key, sum] : b.daily_sums) daily_sums.insert_or_assign(key, sum);
  for (const auto& [id, delta] : b.deltas)
    if (delta.turnover) turnovers[id] = *delta.turnover;
  for (const Customer& one : b.customers) customers[one.id] = one;
  for (const auto& [digest, content] : b.list_contents) list_contents[digest] = *content;
  for (const FundingRow& row : b.fundings) fundings.emplace(Key{row.caller, row.idempotency_key}, row);
  for (const SettlementPtr& s : b.own_transfers) own_transfers[s->id] = {s, s->order.own};
  for (const OwnTransferEndRow& row : b.own_transfer_ends) {
    own_transfers.at(row.transfer).arrived_at = row.arrival ? row.at : 0;
    own_transfers.at(row.transfer).written_off = !row.arrival;
  }
  write_decisions(b);
  for (const EventRow& row : b.events) events.emplace(row.seq, StoredEvent{row, writer_epoch});
  if (!b.events.empty()) {
    last_seq = b.events.back().seq;
    last_hash = b.events.back().hash;
    chain_started = true;
  }
}

namespace {
class MemoryLedgerStore final : public LedgerStore {
 public:
  explicit MemoryLedgerStore(MemoryLedgerSettings settings)
      : settings_(std::move(settings)), books_(*settings_.books) {}

  LedgerSnapshot take_over() override {
    settings_.on_read();
    epoch_ = ++books_.epoch;
    LedgerSnapshot snapshot{.epoch = epoch_,
                            .batch = books_.batch,
                            .last_seq = books_.last_seq,
                            .last_hash = books_.last_hash,
                            .chain_started = books_.chain_started,
                            .accounts = {},
                            .open = {}};
    for (const auto& [id, account] : books_.accounts) snapshot.accounts.add(account);
    for (const auto& [id, row] : books_.settlements)
      if (!final_status(row.settlement->status)) snapshot.open.push_back(row.settlement);
    for (const auto& [id, action] : books_.actions)
      if (action.state == ActionState::pending) snapshot.pending_actions.push_back(action);
    for (const auto& [id, action] : books_.actions)
      if (action.kind == ActionKind::decide && action.verdict == "release" &&
          action.state == ActionState::approved)
        snapshot.approved.emplace_back(action.settlement, action.covers);
    for (const auto& [id, one] : books_.breaks)
      if (one.open) snapshot.open_breaks.push_back({id, one.row.kind, one.row.subject});
    for (const auto& [id, beneficiary] : books_.refused_slices)
      snapshot.refused_slices.emplace_back(beneficiary, id);
    for (const auto& [id, row] : books_.settlements)
      if (const SettlementOrder& order = row.settlement->order;
          is_retried_disbursement(order) || (is_replay(order) && row.request_digest != Digest{}))
        snapshot.recent_retries.push_back(row.settlement);
    snapshot.in_transit = books_.in_transit();
    snapshot.after_restore = books_.statements.after_restore;
    for (const auto& [key, sum] : books_.daily_sums) snapshot.daily_sums.push_back(sum);
    for (const auto& [id, one] : books_.turnovers) snapshot.accounts.set_turnover(id, one);
    for (const auto& [id, one] : books_.customers) snapshot.customers.push_back(one);
    snapshot.list_contents = books_.list_contents;
    for (const auto& [id, run] : books_.netting_runs) snapshot.netting_runs.push_back(run);
    for (const Record& record : books_.records) snapshot.records.add(record);
    for (const auto& [id, incident] : books_.incidents)
      if (incident.closed_at == 0) snapshot.open_incidents.push_back(incident);
    if (!snapshot.records.names(risk_rule_type.name).empty())
      for (const auto& [id, row] : books_.settlements)
        if (const Settlement& s = row.settlement; has_risk(s.order) && s.opened_as != Status::FAILED &&
                                                  (!is_next_banks_try(s.order) || s.locked_at > s.created_at))
          snapshot.recent_payments.push_back(books_.risk_payment_of(s));
    settings_.on_proved(settings_.steady());
    return snapshot;
  }

  std::vector<KnownSettlement> find_keys(const std::string& caller,
                                         std::span<const std::string_view> keys) override {
    settings_.on_read();
    std::vector<KnownSettlement> known;
    for (const std::string& key : std::set<std::string>(keys.begin(), keys.end())) {
      const auto at = books_.settlement_keys.find({caller, key});
      if (at == books_.settlement_keys.end()) continue;
      const OpenedRow& row = books_.settlements.at(at->second);
      known.push_back({row.idempotency_key, row.request_digest, row.settlement});
    }
    return known;
  }

  std::vector<KnownPayment> find_payments(std::span<const ObligationKey> obligations) override {
    settings_.on_read();
    std::vector<KnownPayment> payments;
    for (const auto& [payer, obligation] : obligations) {
      const auto at = books_.by_obligation.find({std::string(payer), std::string(obligation)});
      if (at == books_.by_obligation.end()) continue;
      KnownPayment found;
      for (const SettlementId id : at->second)
        if (const auto& s = books_.settlements.at(id).settlement; pays_obligation(s->order)) prefer(found, s);
      if (found.settlement->id) payments.push_back(found);
    }
    return payments;
  }

  std::vector<KnownPayment> find_equal(std::span<const NewOrder> orders) override {
    settings_.on_read();
    std::vector<KnownPayment> found(orders.size());
    for (std::size_t i = 0; i < orders.size(); ++i)
      if (may_have_equal(orders[i]))
        for (const auto& [id, row] : books_.settlements)
          if (is_equal(orders[i], row.settlement->order)) prefer(found[i], row.settlement);
    return found;
  }

  std::optional<SettlementPtr> payment_of_debt(const Settlement& unpaid) override {
    settings_.on_read();
    const auto is_of_its_kinds = [&](const SettlementOrder& order) {
      return !is_slice(unpaid.order) || (!is_slice(order) && !order.obligation_id.empty() &&
                                         order.obligation_id == unpaid.order.obligation_id);
    };
    for (const auto& [id, row] : books_.settlements)
      if (const Settlement& s = row.settlement;
          first_try_of(s) != first_try_of(unpaid) && is_of_its_kinds(s.order) &&
          !(is_retried_disbursement(s.order) && time_of_id(s.order.first_try.uuid) < unpaid.finalized_at) &&
          may_pay_debt_of(s, unpaid) && books_.pays(id))
        return row.settlement;
    return std::nullopt;
  }

  bool is_reference_shared(const Settlement& of) override {
    settings_.on_read();
    std::set<std::pair<std::uint64_t, std::string>> payees;
    for (const auto& [id, row] : books_.settlements)
      if (const Settlement& s = row.settlement; s.order.obligation_id == of.order.obligation_id &&
                                                s.debit_account == of.debit_account &&
                                                is_recent(s, time_of_id(first_try_of(of).uuid)))
        payees.emplace(s.order.payee.phone.digits(), s.order.payee.id.text());
    return payees.size() > payees_of_one_debt_max;
  }

  std::optional<SettlementPtr> payout_since(const Settlement& dead, const PartyId& corrected) override {
    settings_.on_read();
    const SettlementOrder& first = books_.settlements.at({dead.order.payout.id.uuid}).settlement->order;
    for (const auto& [id, row] : books_.settlements) {
      const SettlementOrder& order = row.settlement->order;
      const bool same_payee = order.payee.id == dead.order.payee.id || order.payee.id == corrected;
      if (order.payout.id > dead.order.payout.id && row.settlement->debit_account == dead.debit_account &&
          (dead.order.obligation_id.empty() ? same_payee : order.obligation_id == dead.order.obligation_id) &&
          (order.payout.amount == dead.order.amount.minor || order.payout.amount == first.payout.amount) &&
          books_.pays(id))
        return row.settlement;
    }
    return std::nullopt;
  }

  std::vector<SettlementPtr> tries_of(SettlementId first) override {
    settings_.on_read();
    std::vector<SettlementPtr> tries;
    for (const auto& [id, row] : books_.settlements)
      if (const SettlementOrder& order = row.settlement->order;
          id == first || order.payout.id.uuid == first.uuid || order.first_try == first)
        tries.push_back(row.settlement);
    return tries;
  }

  std::optional<SuspenseItem> suspense_item(BreakId closed) override {
    settings_.on_read();
    const auto at = books_.breaks.find(closed);
    if (at == books_.breaks.end() || at->second.in_suspense == 0) return std::nullopt;
    return SuspenseItem{{closed, at->second.row.kind, at->second.row.subject}, at->second.in_suspense};
  }

  std::vector<RiskPair> find_new_pairs(std::span<const RiskPair> pairs) override {
    settings_.on_read();
    std::set<RiskPair> found(pairs.begin(), pairs.end());
    for (const auto& [id, row] : books_.settlements) {
      const Settlement& s = row.settlement;
      if (s.status != Status::COMPLETED) continue;
      if (s.order.flow != Flow::transfer && s.order.kind() != OrderKind::payout) continue;
      const auto payment = books_.risk_payment_of(s);
      found.erase({payment.payer, payment.payee});
    }
    return {found.begin(), found.end()};
  }

  std::optional<KnownFunding> find_funding(AccountId account, const std::string& reference) override {
    settings_.on_read();
    for (const auto& [key, row] : books_.fundings)
      if ((!account || row.account == account) && same_reference(row.reference, reference) &&
          !reference.empty())
        return KnownFunding{row.request_digest, row.journal};
    return std::nullopt;
  }

  std::optional<KnownFunding> find_funding(const std::string& caller, const std::string& key) override {
    settings_.on_read();
    const auto at = books_.fundings.find({caller, key});
    if (at == books_.fundings.end()) return std::nullopt;
    return KnownFunding{at->second.request_digest, at->second.journal};
  }

  std::optional<KnownNetting> find_netting(const std::string& caller, const std::string& key) override {
    settings_.on_read();
    const auto at = books_.nettings.find({caller, key});
    if (at == books_.nettings.end()) return std::nullopt;
    return KnownNetting{at->second.request_digest, at->second.id, at->second.obligations};
  }

  std::vector<NettedBefore> find_netted(const std::vector<Obligation>& obligations) override {
    settings_.on_read();
    std::vector<NettedBefore> found;
    for (std::size_t i = 0; i < obligations.size(); ++i) {
      const auto& o = obligations[i];
      const auto at = books_.netted_obligations.find({o.id, o.from, o.to});
      if (at != books_.netted_obligations.end()) found.push_back({i, at->second});
    }
    return found;
  }
  std::optional<NettingRun> find_run(JournalId wanted, const std::string& reference) override {
    settings_.on_read();
    for (const auto& [id, run] : books_.netting_runs)
      if (wanted ? id == wanted : run.reference == reference) return run;
    return std::nullopt;
  }

  std::vector<OwnTransfer> own_transfers(SettlementId wanted) override {
    std::vector<OwnTransfer> found;
    for (auto [id, transfer] : books_.own_transfers) {
      transfer.settlement = find(id).value();
      if (wanted ? id == wanted : transfer.is_under_way()) found.push_back(std::move(transfer));
    }
    return found;
  }

  std::vector<Try> tries_over_legs(const Settlement& s) override {
    const bool is_leg = s.order.flow == Flow::bank_payout;
    std::vector<Try> tries;
    if (s.order.allow_repeat || (!is_leg && s.order.flow != Flow::between_banks)) return tries;
    settings_.on_read();
    for (const auto& [id, row] : books_.settlements) {
      Settlement one = row.settlement;
      const Flow flow = one.order.flow;
      const bool is_order =
          flow == Flow::between_banks || (flow == Flow::bank_collection && !final_status(one.status));
      if (obligation_of(one.order) != obligation_of(s.order) || one.order.allow_repeat ||
          !(flow == Flow::bank_payout || (is_leg && is_order)))
        continue;
      for (const auto& [account_id, account] : books_.accounts)
        if (flow == Flow::bank_payout && account.kind == AccountKind::vostro &&
            one_bank(account.bank, s.order.payer.bank) && account.currency == one.order.amount.currency)
          one.debit_account = account_id;
      tries.push_back({std::move(one), {.facts = books_.history_of(id).facts}});
    }
    return tries;
  }

  bool is_open_run(JournalId id) override {
    settings_.on_read();
    const auto at = books_.netting_runs.find(id);
    return at != books_.netting_runs.end() && to_string(at->second.state()) != "ended";
  }

  bool returned_since_comparison(AccountId ours, std::int64_t amount) override {
    settings_.on_read();
    const auto compared = books_.statements.compared_until.find(ours);
    if (compared == books_.statements.compared_until.end()) return false;
    return std::ranges::any_of(books_.entries, [&](const auto& one) {
      const EntryRow& entry = one.second;
      return entry.account == ours && entry.amount == amount && entry.version > compared->second &&
             std::ranges::any_of(books_.fundings, [&](const auto& journal) {
               return journal.second.journal.uuid == entry.journal && journal.second.kind == "return";
             });
    });
  }

  std::int64_t suspense_rest(Currency currency) override {
    settings_.on_read();
    std::int64_t rest = 0;
    for (const auto& [id, account] : books_.accounts)
      if (account.kind == AccountKind::suspense && account.currency == currency) rest += account.balance;
    for (const auto& [id, one] : books_.breaks)
      if (const Money& amount = one.row.subject.amount; amount.currency == currency)
        rest -= one.open && one.row.kind == "not_credited" ? amount.minor : one.in_suspense;
    return rest;
  }

  SettlementId payment_like(AccountId payer, std::int64_t amount) override {
    settings_.on_read();
    for (const auto& [id, row] : books_.settlements)
      if (const Settlement& s = row.settlement;
          s.debit_account == payer &&
          (amount == s.order.amount.minor || amount == s.fee || amount == s.order.amount.minor + s.fee ||
           amount == s.order.payout.amount))
        return id;
    return {};
  }

  TreasuryFacts treasury_facts(const SettlementOrder& transfer, const Records&, const IsBusinessDay&,
                               Micros) override {
    TreasuryFacts known{.proved = books_.statements.proved};
    for (const auto& [id, one] : books_.own_transfers)
      if (one.settlement->order.amount.currency == transfer.amount.currency)
        known.transfers.push_back(own_transfers(id).at(0));
    for (const auto& [id, one] : books_.breaks)
      if (const auto& line = one.row.subject.difference;
          one.row.kind == "unknown_to_us" &&
          (line.account == transfer.payer.account || line.account == transfer.payee.account))
        known.strays.push_back(
            {id, line.account, line.posting, one.row.subject.reference, one.row.at, !one.open});
    return known;
  }

  std::string figures_until(Date last) override {
    settings_.on_read();
    std::string figures;
    for (const auto& [key, entry] : books_.entries)
      if (utc_day_of(entry.at) <= last)
        figures += entry.account.text() + ' ' + std::to_string(entry.amount) + '\n';
    return hex_of(sha256(figures));
  }

  std::vector<UnnamedCredit> unnamed_credits(const Settlement& s) override {
    return statements().unnamed_credits[s.id];
  }
  BreakEvidence evidence_of_break(AccountId, BreakId id) override { return statements().of_breaks[id]; }
  CreditEvidence evidence_of_credit(BreakId id, AccountId) override { return statements().of_credits[id]; }
  std::vector<std::string> references_of_break(BreakId id) override { return statements().references[id]; }
  std::vector<FalseArrival> false_arrivals() override { return statements().false_arrivals; }
  bool lacks_its_line(EntryId id) override { return statements().entries_without_line.contains(id); }
  LostItems lost_items() override { return statements().lost_items; }
  void bring_up_to_date(AfterRestore& known) override {
    auto used_up = std::move(known.used_up);  // the ledger keeps these itself
    known = statements().after_restore;
    known.used_up.merge(used_up);
  }

  // Memory has no archive, and writes a batch only when it commits.
  bool is_archived(SettlementId) override { return false; }
  bool lane_ready(int) override { return true; }
  void write_ahead(const LedgerBatch&) override {}

  bool may_have_nettings() const override { return !books_.netted_obligations.empty(); }

  bool break_was_told(const std::string& kind, SettlementId settlement, const std::string& detail) override {
    settings_.on_read();
    return std::any_of(books_.breaks.begin(), books_.breaks.end(), [&](const auto& known) {
      const OpenBreakRow& row = known.second.row;
      return row.kind == kind && row.subject.settlement() == settlement && row.detail == detail;
    });
  }

  std::vector<SettlementPtr> find_transfers(std::span<const std::string_view> ids) override {
    settings_.on_read();
    std::vector<SettlementPtr> found;
    for (const auto& [id, row] : books_.settlements)
      if (const auto& order = row.settlement->order;
          is_transfer(order) && std::find(ids.begin(), ids.end(), order.obligation_id) != ids.end())
        found.push_back(row.settlement);
    return found;
  }

  PaymentHistory history_of(SettlementId settlement) override {
    settings_.on_read();
    return books_.history_of(settlement);
  }

  std::optional<SettlementPtr> find(SettlementId id) override {
    settings_.on_read();
    const auto at = books_.settlements.find(id);
    if (at == books_.settlements.end()) return std::nullopt;
    return at->second.settlement;
  }

  bool end_with(std::int64_t batch) override {
    settings_.on_read();
    prove_epoch(batch);
    settings_.on_proved(settings_.steady());
    return books_.batch == batch;
  }

  void commit(const LedgerBatch& batch) override {
    ensure(!batch.events.empty(), "a batch has events");
    for (bool doubt = false;; doubt = true) {
      const auto since = settings_.steady();
      // After a lost session: the recorded number tells whether the last try was written.
      if (doubt && prove_epoch(batch.number) && books_.batch == batch.number)
        return settings_.on_proved(since);
      switch (settings_.fault(batch)) {
        case CommitFault::refused:
          throw std::runtime_error("the database refused the commit");
        case CommitFault::deposed:
          ++books_.epoch;
          [[fallthrough]];
        case CommitFault::none:
          write(batch);
          return settings_.on_proved(since);
        case CommitFault::request_lost:
          continue;
        case CommitFault::answer_lost:
          write(batch);
          continue;
      }
    }
  }

 private:
  MemoryBooks::Statements& statements() {
    settings_.on_read();
    return books_.statements;
  }

  /// One that pays comes first, then the later one.
  void prefer(KnownPayment& found, const SettlementPtr& later) const {
    if (const bool pays = books_.pays(later->id); pays || !found.pays) found = {later, pays};
  }

  bool prove_epoch(std::int64_t batch) {
    if (epoch_ == books_.epoch) return true;
    const auto why =
        "commit " + std::to_string(batch) + " refused: epoch " + std::to_string(epoch_) + " has passed";
    settings_.on_fenced(why);
    throw Fenced(why);
  }

  void write(const LedgerBatch& batch) {
    if (!prove_epoch(batch.number) || batch.number != books_.batch + 1)
      throw Fenced("the batch number was used");
    books_.check(batch);
    books_.write(batch, epoch_);
    settings_.on_durable();
  }

  MemoryLedgerSettings settings_;
  MemoryBooks& books_;
  std::int64_t epoch_ = 0;
};
}  // namespace

std::unique_ptr<LedgerStore> make_memory_ledger_store(MemoryLedgerSettings settings) {
  return std::make_unique<MemoryLedgerStore>(std::move(settings));
}
}  // namespace settled
