#include "ledger/operations/netting_operations.hpp"

#include "domain/bank.hpp"
#include "domain/settlements/kinds.hpp"
#include "domain/settlements/reasons.hpp"
#include "ledger/settlement_events.hpp"
#include "security/digest.hpp"
#include "text/catalogue/accounts.hpp"
#include "text/catalogue/controls.hpp"
#include "text/catalogue/decisions.hpp"
#include "text/catalogue/house/compliance.hpp"
#include "text/catalogue/orders.hpp"
#include "text/catalogue/windows.hpp"
#include "text/encoding/hex.hpp"
#include "text/json/json_text.hpp"
#include "text/time.hpp"

#include <algorithm>
#include <map>
#include <unordered_set>

namespace settled {
namespace {
std::string positions_json(const std::vector<MultilateralNet>& positions) {
  std::string json = "[";
  for (const auto& p : positions) {
    if (json.size() > 1) json += ',';
    json += JsonObject{}
                .text("participant", p.participant)
                .text("currency", p.currency.code())
                .text("in", format_amount(p.in.sum, p.currency))
                .text("out", format_amount(p.out.sum, p.currency))
                .text("net", format_amount(p.net, p.currency))
                .done();
  }
  return json + ']';
}

Means means_of_vostro(const AccountRow& a) {
  Means means{.participant = a.bank(), .currency = a.currency};
  if (a.status != AccountStatus::open) return means;
  means.available = available(a);
  means.position = a.balance - a.held;
  // How far the bank may go below zero. A floor above zero is a reserve, not a limit of debt.
  if (a.floor <= 0 && a.floor != no_floor) means.net_debit_cap = -a.floor;
  return means;
}

std::vector<Obligation> obligations_of(const auto& orders) {
  std::vector<Obligation> obligations;
  obligations.reserve(orders.size());
  for (const Settlement& s : orders)
    obligations.push_back(
        {s.id.text(), s.order.payer.bank, s.order.payee.bank, s.order.amount, s.order.priority});
  return obligations;
}

Refusal nothing_to_net(const NettingWindow& window) {
  return {Errc::nothing_to_net, input::window, say_window("nothing_waits", window.currency.code()),
          say_window("nettable_orders")};
}
}  // namespace

const AccountRow& NettingOperations::vostro_of(std::string_view bank, Currency currency) const {
  const auto* row = core_.accounts().vostro(bank, currency);
  ensure(row != nullptr, "a bank that is netted has a vostro");
  return *row;
}

MeansFound NettingOperations::means() const {
  MeansFound found;
  for (const AccountRow& a : core_.accounts().rows())
    if (a.kind == AccountKind::vostro) found.means.push_back(means_of_vostro(a));
  return found;
}

std::vector<Means> NettingOperations::means_for(std::span<const Obligation> obligations) const {
  std::vector<Means> found;
  std::unordered_set<const AccountRow*> seen{nullptr};
  for (const Obligation& one : obligations)
    for (const std::string* bank : {&one.from, &one.to})
      if (const AccountRow* vostro = core_.accounts().vostro(*bank, one.amount.currency);
          seen.insert(vostro).second)
        found.push_back(means_of_vostro(*vostro));
  return found;
}

std::vector<SettlementPtr> NettingOperations::waiting_in(const NettingWindow& window,
                                                         const std::vector<SettlementId>& ids,
                                                         const LedgerBatch& batch) const {
  std::unordered_set<SettlementId> without_answer;
  for (const OpenedRow& row : batch.opened) without_answer.insert(row.settlement->id);
  std::unordered_set<std::string_view> named;
  for (const std::string& bank : window.banks) named.insert(short_bic(bank));
  const auto takes_part = [&](const std::string& bank) {
    if ((!named.empty() && !named.contains(short_bic(bank))) || suspended(rules_, bank)) return false;
    const auto* own = core_.accounts().vostro(bank, window.currency);
    return own && own->status == AccountStatus::open;
  };
  const auto today = rfc3339(settings_.clock()).substr(0, 10);
  const auto of_the_day = [&](const Settlement& s) {
    if (!window.only.empty()) return true;
    // An order for a later day takes part only if the request names that day.
    return window.value_date.empty() ? s.order.settlement_date <= today : s.value_date == window.value_date;
  };
  std::vector<SettlementPtr> orders;
  for (const SettlementId id : ids) {
    const SettlementPtr* found = open_.find(id);
    if (!found || (*found)->status != Status::PENDING || (*found)->created_at < window.since) continue;
    const Settlement& s = *found;
    if (!window.for_funds.empty() &&
        (s.waiting != Waiting::liquidity || std::ranges::count(window.for_funds, s.order.method) == 0))
      continue;
    if (s.order.flow == Flow::between_banks && s.order.amount.currency == window.currency && of_the_day(s) &&
        (!window.one_method || s.order.method == window.method) && takes_part(s.order.payer.bank) &&
        takes_part(s.order.payee.bank) && !one_bank(s.order.payer.bank, s.order.payee.bank) &&
        !without_answer.contains(s.id) &&
        !screener_.frozen({vostro_of(s.order.payee.bank, window.currency).id, -s.order.amount.minor}) &&
        apply_checks(checks_, {CheckMoment::netting, s}).found.empty())
      orders.push_back(*found);
  }
  std::sort(orders.begin(), orders.end(), [](const auto& a, const auto& b) { return a->id < b->id; });
  return orders;
}

NettingWindowFound NettingOperations::netting_window(const ReadNettingWindow& question,
                                                     const LedgerBatch& batch) const {
  const auto& [window, page, after] = question;
  const auto ids =
      window.only.empty() ? open_.waiting().in_turn(after, page == 0 ? SIZE_MAX : page) : window.only;
  NettingWindowFound found{obligations_of(waiting_in(window, ids, batch)), {}, {}};
  found.means = means_for(found.obligations);
  if (page == 0 && found.obligations.empty()) found.refusal = nothing_to_net(window);
  if (page != 0 && ids.size() == page) found.next = open_.at(ids.back());
  return found;
}

std::optional<Refusal> NettingOperations::claimed(std::span<const Obligation> obligations) const {
  for (const Obligation& one : obligations)
    if (auto refusal = screener_.claimed(one)) return refusal;
  return std::nullopt;
}

// The rules that an order has to pass when it comes in.
std::optional<Refusal> NettingOperations::barred(const BookNetting& request) const {
  if (request.by_window) return std::nullopt;  // its orders have passed them
  if (auto refusal = claimed(request.obligations))
    return about_field(input::obligations, std::move(*refusal));
  std::unordered_set<std::string_view> screened;
  for (std::size_t i = 0; i < request.obligations.size(); ++i) {
    const auto& o = request.obligations[i];
    for (const auto& [bank, side] : {std::pair(&o.from, "from"), {&o.to, "to"}}) {
      if (!screened.insert(*bank).second) continue;
      const auto field = std::string(input::obligations) + '/' + std::to_string(i) + '/' + side + "_bank";
      if (suspended(rules_, *bank))
        return Refusal{Errc::bank_suspended, field, say_order("bank_suspended", *bank),
                       say_order("active_bank")};
      if (auto why =
              sentence_of(screener_.matches({.order = {.payer = {.bank = *bank}, .amount = o.amount}}));
          !why.empty())
        return Refusal{Errc::blocked_party, field, say_decision("blocked_bank", *bank, why),
                       say_decision("unblocked_bank")};
    }
  }
  return std::nullopt;
}

std::map<Currency, std::int64_t> NettingOperations::netted_on_behalf(const Caller& caller, const DryRun& plan,
                                                                     const std::vector<Settlement>& orders,
                                                                     std::string& whose) const {
  std::map<Currency, std::int64_t> sums;
  if (caller.seconded) return sums;
  const auto count = [&](const std::string& bank, const Money& amount) {
    if (amount.minor <= 0 || !on_behalf_.speaks_for_bank(caller, bank)) return;
    sums[amount.currency] = must_add(sums[amount.currency], amount.minor);
    whose = bank;
  };
  const bool by_one_person = on_behalf_.may_be_one_person(caller);
  const auto today = rfc3339(settings_.clock()).substr(0, 10);
  // Orders that wait were counted when they came in, but for their own day.
  for (const Settlement& s : orders)
    if (by_one_person && s.order.settlement_date > today) count(s.order.payer.bank, s.order.amount);
  if (!orders.empty()) return sums;
  // A person could invent the opposite obligation, which ends a debt without a payment.
  for (const auto& position : plan.netting.multilateral)
    count(position.participant, {by_one_person ? position.out.sum : -position.net, position.currency});
  return sums;
}

std::optional<Refusal> NettingOperations::why_infeasible(const DryRun& plan,
                                                         const BookNetting& request) const {
  const bool by_window = request.by_window;
  const std::string field = by_window ? input::window : input::obligations;
  for (const DryRunLine& line : plan.lines) {
    const auto* own = core_.accounts().vostro(line.participant, line.currency);
    if (!own)
      return Refusal{Errc::unknown_bank, field,
                     say_account("no_vostro_in", line.participant, line.currency.code()),
                     say_account("bank_with_vostro")};
    if (own->status != AccountStatus::open)
      return Refusal{Errc::account_closed, field, say_account("account_closed", own->id.text(), own->bank())};
    if (line.breaks())
      return Refusal{
          Errc::netting_infeasible, field,
          say_window("netting_short", line.participant, format_for_people(line.pays, line.currency),
                     format_for_people(line.available, line.currency)),
          say_window("see_dry_run")};
  }
  for (const auto& position : plan.netting.multilateral) {
    const AccountRow& a = vostro_of(position.participant, position.currency);
    // What it owes counts in full: a debt that is set off is paid.
    for (const auto amount : {position.out.sum, -position.in.sum})
      if (screener_.frozen({a.id, amount}))
        return Refusal{Errc::account_unavailable, field,
                       say_compliance("vostro_frozen", position.participant),
                       say_compliance("netting_without_it")};
    // By window each order has its own entries, all credits before all debits.
    const auto highest = checked_add(a.balance, by_window ? position.in.sum : position.net);
    if (!highest || *highest > largest_balance)
      return Refusal{Errc::amount_overflow, field, say_account("balance_too_large", position.participant),
                     say_account("balances_up_to", format_amount(largest_balance, position.currency))};
  }
  return std::nullopt;
}

NettingBooked NettingOperations::book_netting(JournalId journal, const BookNetting& request,
                                              LedgerBatch& batch) {
  if (auto refusal = screener_.before_the_lost_nettings()) return {.refusal = std::move(*refusal)};
  if (auto refusal = request.by_window ? std::nullopt : checks_.recovery.cannot_net(request))
    return {.refusal = std::move(*refusal)};
  std::vector<Settlement> orders;
  if (request.by_window) {
    const auto& named = request.window.only;
    if (!named.empty() && settings_.recovering())
      return {.refusal = {Errc::illegal_transition, "", say_decision("no_netting_in_quarantine"),
                          say_decision("after_quarantine")}};
    const auto found = waiting_in(request.window, named.empty() ? open_.waiting().in_turn() : named, batch);
    orders.assign(found.begin(), found.end());
    if (orders.empty() || orders.size() < named.size()) return {.refusal = nothing_to_net(request.window)};
  }
  if (auto refusal = barred(request)) return {.refusal = std::move(*refusal)};
  auto obligations = request.by_window ? obligations_of(orders) : request.obligations;
  const auto plan = dry_run(obligations, means_for(obligations));
  if (!plan) {
    auto refusal = plan.refusal();
    if (request.by_window) refusal.field = input::window;
    return {.refusal = std::move(refusal)};
  }
  if (auto refusal = why_infeasible(*plan, request)) return {.refusal = std::move(*refusal)};
  std::string whose;
  const auto on_behalf = netted_on_behalf(request.caller, *plan, orders, whose);
  for (const auto& [currency, sum] : on_behalf)
    if (auto why = on_behalf_.beyond_daily_sum(request.caller, whose, {sum, currency}); !why.empty())
      return {.refusal = {Errc::forbidden, request.by_window ? input::window : input::obligations,
                          std::move(why), say_control("own_key_or_mandate")}};

  // From here on it cannot fail.
  for (const auto& [currency, sum] : on_behalf)
    on_behalf_.count_on_behalf(request.caller, {sum, currency}, batch);
  const Micros now = settings_.clock();
  std::vector<SettlementPtr> ended;
  auto owed = request.of_a_run && !request.by_window ? std::vector<Obligation>() : obligations;
  if (request.by_window) {
    for (std::size_t i = 0; i < orders.size(); ++i) owed[i].id = orders[i].order.obligation_id;
    ended = settle_netted(journal, std::move(orders), now, batch);
  } else {
    for (const auto& position : plan->netting.multilateral)
      if (position.net != 0)
        core_.post(Posting{vostro_of(position.participant, position.currency).id, -position.net},
                   journal.uuid, now, batch);
  }
  const auto positions = positions_json(plan->netting.multilateral);
  batch.nettings.push_back({.id = journal,
                            .caller = request.caller.client,
                            .idempotency_key = request.idempotency_key,
                            .request_digest = request.request_digest,
                            .obligations = obligations,
                            .positions = positions,
                            .at = now,
                            .by_window = request.by_window,
                            .owed = std::move(owed)});
  core_.event(batch, now, "netting.booked", journal.uuid,
              JsonObject{}
                  .number("obligations", static_cast<std::int64_t>(obligations.size()))
                  .raw("positions", positions)
                  .done());
  return {.journal = journal,
          .at = now,
          .refusal = {},
          .obligations = std::move(obligations),
          .ended = std::move(ended)};
}

// Each order settles like one on us. All credits come before all debits. So on the way no balance falls below
// both its first and its last value, and only the net needs funds.
std::vector<SettlementPtr> NettingOperations::settle_netted(JournalId journal, std::vector<Settlement> orders,
                                                            Micros at, LedgerBatch& batch) {
  std::vector<LedgerCore::JournalPosting> postings;
  postings.reserve(2 * orders.size());
  for (Settlement& s : orders) {
    s.credit_account = vostro_of(s.order.payee.bank, s.order.amount.currency).id;
    s.connector = netting_connector;
    SettlementSteps::walk_on_us(s, at);
    postings.push_back({s.id.uuid, {s.credit_account, -s.order.amount.minor}});
  }
  for (const Settlement& s : orders) postings.push_back({s.id.uuid, {s.debit_account, s.order.amount.minor}});
  core_.post_together(postings, at, batch);
  std::vector<SettlementPtr> ended;
  for (auto& order : orders) {
    const SettlementPtr s(std::move(order));
    core_.event(batch, at, event_kind(s->status), s->id.uuid,
                netted_payload(s, open_.at(s->id)->waiting, journal));
    batch.change_again(s, Status::PENDING);
    batch.netted.push_back({s->id, s->credit_account});
    open_.forget_waiting(s);
    steps_.end_doubt(s, batch);
    ended.push_back(s);
  }
  return ended;
}

std::optional<Refusal> NettingOperations::cannot_take_part(const std::string& bank, Currency currency) const {
  if (auto refusal = barred({.obligations = {{"", bank, bank, {1, currency}}}}))
    return about_field("", std::move(*refusal));
  const AccountRow* own = core_.accounts().vostro(bank, currency);
  if (!own || !screener_.frozen({own->id, 1})) return std::nullopt;
  return Refusal{Errc::account_unavailable, "", say_compliance("vostro_frozen", bank),
                 say_compliance("netting_without_it")};
}

void NettingOperations::record_run(const NettingRun& run, LedgerBatch& batch) {
  JsonObject payload;
  payload.text("state", to_string(run.state())).text("currency", run.currency().code());
  for (const auto& [name, fate] : {std::pair("owed", NettingFate::owed),
                                   {"at_bank", NettingFate::at_bank},
                                   {"settled", NettingFate::settled}})
    payload.text(name, format_amount(sum_of_obligations(run.with_fate(fate)), run.currency()));
  core_.event(batch, settings_.clock(), "netting.changed", run.id.uuid,
              payload.text("progress", hex_of(sha256(progress_of(run)))).done());
  batch.netting_runs.push_back(run);
  reopened_.note(run);
  if (reopened_.empty()) return;
  // These have had their turn in the queue.
  steps_.stop_where(
      [this](const Settlement& s) {
        return pays_obligation(s.order) && !holds_nothing(s.status) &&
               reopened_.claimant_of(owed_by(s.order));
      },
      Stop::superfluous, batch);
}

}  // namespace settled
