// Orders and their steps.
#include "ledger/ledger_book.hpp"

#include "domain/rules/rule_records.hpp"
#include "domain/settlements/kinds.hpp"
#include "ledger/bank_reference.hpp"
#include "ledger/settlement_events.hpp"
#include "telemetry/mutant.hpp"
#include "text/catalogue/controls.hpp"
#include "text/catalogue/general.hpp"
#include "text/catalogue/payments.hpp"
#include "text/json/json_text.hpp"
#include "text/time.hpp"

#include <algorithm>

namespace settled {
namespace {
/// The receipt's members of an order that waits, as JSON without braces.
std::string opened_note(const Settlement& s) {
  JsonObject why;
  why.text("for", to_string(s.waiting)).text("detail", s.waiting_detail);
  if (s.release_at != 0) why.text("release_at", rfc3339(s.release_at));
  JsonObject json;
  json.text("value_date", s.value_date);
  if (s.next_cut_off != 0) json.text("next_cut_off", rfc3339(s.next_cut_off));
  json.raw("waiting", why.done());
  const auto object = json.done();
  return object.substr(1, object.size() - 2);
}

/// As the order comes in: PENDING, and not decided yet.
Settlement new_settlement(const std::string& caller, const OpenSettlements::Item& item, Micros now) {
  Settlement s;
  s.id = item.id;
  s.caller = caller;
  s.order = item.order.order;
  s.connector = item.connector;
  s.reference = bank_reference_of(caller, item.order.idempotency_key);
  s.trace_id = item.order.trace_id;
  s.value_date = item.admission.value_date;
  s.next_cut_off = item.admission.next_cut_off;
  s.queue_if_short = item.admission.queue_if_short;
  s.created_at = now;
  return s;
}

/// The wallet's owner has asked for it. A transfer counts for its receiver only when it is paid.
bool comes_to_a_wallet(const SettlementOrder& order) { return needs_approval(order) && order.account; }

void wait_no_more(Settlement& s) {
  s.waiting = Waiting::no;
  set_waiting_detail(s, {});
}

/// The payment did not leave, so it waits for its bank. If not one byte left us, this send does not count.
void take_back_send(Settlement& s, const RailAnswer& answer) {
  s.waiting = Waiting::bank;
  set_waiting_detail(
      s, answer.detail.empty() ? say("not_taken_yet", s.connector) : say("not_sent_yet", answer.detail));
  if (answer.reached > Reached::nowhere) return;
  --s.attempts;
  if (s.sent_at == s.last_sent_at) s.sent_at = s.last_sent_at = 0;
}

void postpone(Settlement& s, const AdvanceSettlement& step) {
  s.waiting = Waiting::bank;
  if (step.next_cut_off != 0) {
    s.next_cut_off = step.next_cut_off;
    s.value_date = step.value_date;
  }
  if (!step.warning.empty()) set_waiting_detail(s, step.warning);
}

/// A decision of two people is no call to the bank, but it may bring the bank's reference.
void take_answer(Settlement& s, const Attempt& attempt) {
  if (attempt.kind != Attempt::Kind::none) s.last_outcome = to_string(attempt.answer.outcome);
  if (attempt.answer.outcome == Outcome::accepted && s.accepted_at == 0) s.accepted_at = attempt.ended_at;
  if (!attempt.answer.bank_reference.empty()) s.bank_reference = attempt.answer.bank_reference;
}

bool possible(Status from, const std::vector<Event>& path) {
  for (const Event event : path) {
    const auto to = next(from, event);
    if (!to) return false;
    from = *to;
  }
  return true;
}

/// One transition, with the times and texts that it changes.
/// REQUIRES: the event is possible in the settlement's state.
void take_step(Settlement& s, Event event, const AdvanceSettlement& step, Micros now) {
  if (event == Event::send) {
    ++s.attempts;
    s.last_sent_at = now;
    if (s.sent_at == 0) s.sent_at = now;
    wait_no_more(s);
  }
  if (event == Event::not_sent) take_back_send(s, step.attempt.answer);
  if (event == Event::postpone) postpone(s, step);
  if (event == Event::doubt && s.unknown_since == 0) s.unknown_since = now;
  if (event == Event::doubt && s.last_outcome.empty()) s.last_outcome = to_string(Outcome::unknown);
  if (event == Event::accept || event == Event::confirm || event == Event::absent) s.unknown_since = 0;
  if (event == Event::confirm && s.confirmed_at == 0) s.confirmed_at = now;
  s.status = *next(s.status, event);
}
}  // namespace

LedgerBook::LedgerBook(LedgerSnapshot snapshot, LedgerBookSettings settings)
    : settings_(std::move(settings)),
      core_(std::move(snapshot.accounts),
            EventChain(snapshot.last_seq, snapshot.last_hash, snapshot.chain_started)),
      waiting_(settings_.waiting),
      passed_(snapshot.released.begin(), snapshot.released.end()),
      actions_(snapshot.pending_actions),
      breaks_(snapshot.open_breaks),
      incidents_(std::move(snapshot.open_incidents)),
      rules_(rules_from(snapshot.records)),
      records_(std::move(snapshot.records), record_types(), settings_.two_people),
      participants_(participants_from(records_.records())),
      risk_(std::move(snapshot.recent_payments)),
      sums_(snapshot.daily_sums) {
  for (const SettlementPtr& s : snapshot.open) {
    keep_open(s);
    incidents_.count_doubt(s);
  }
  for (const auto& [leg, money] : snapshot.in_transit) {
    transit_.add(leg, money);
    if (const Settlement& s = open_.at(leg); !holds_nothing(s.status)) transit_.holds(leg, s.credit_account);
  }
  // The database does not record which account an order waits for. If no account lacks funds now, the order
  // goes with the next look at the queue; until then later orders of the same payer wait behind it.
  for (const SettlementId id : waiting_.in_turn()) {
    const Settlement& s = open_.at(id);
    if (s.waiting != Waiting::liquidity || !s.queue_if_short) continue;
    const AccountRow* lacking = short_account(s);
    awaited_.add(s.id, s.order.priority, lacking ? lacking->id : s.debit_account);
  }
}

const SettlementPtr* LedgerBook::in_flight(SettlementId id) const {
  const auto at = open_.find(id);
  return at == open_.end() ? nullptr : &at->second;
}

std::vector<SettlementPtr> LedgerBook::open_settlements() const {
  std::vector<SettlementPtr> all;
  all.reserve(open_.size());
  for (const auto& [id, s] : open_) all.push_back(s);
  std::sort(all.begin(), all.end(), [](const auto& a, const auto& b) { return a->id < b->id; });
  return all;
}

Submission LedgerBook::open(const Caller& caller, const OpenSettlements::Item& item, LedgerBatch& batch,
                            const SettlementPtr& original) {
  const auto& order = item.order.order;
  if (item.connector.empty() && !at_operators(order)) return {.refusal = no_connector(order)};
  if (order.kind == OrderKind::collection && !at_operators(order)) {
    auto on = order;
    on.kind = OrderKind::payout;
    if (settings_.connector_for(on).empty()) return {.refusal = no_connector(order)};
  }
  Settlement s = new_settlement(caller.client, item, settings_.clock());
  if (auto refusal = find_owner(s.order, original)) return {.refusal = std::move(*refusal)};
  if (order.kind == OrderKind::transfer) look_for_another_house(s);
  std::string way;
  if (at_operators(s.order) || order.kind == OrderKind::repayment) {
    if (order.kind == OrderKind::repayment)
      if (auto refusal = find_repayment(s.order, original)) return {.refusal = std::move(*refusal)};
    auto chosen = choose_way(s, item.full_rails);
    if (!chosen) return {.refusal = std::move(chosen.refusal())};
    way = std::move(*chosen);
    if (needs_approval(s.order) && !s.order.account)
      if (auto refusal = no_way_on(s)) return {.refusal = std::move(*refusal)};
  }
  if (auto refusal = find_accounts(s, item.on_us, original)) return {.refusal = std::move(*refusal)};
  if (stays_inside(s.order.kind)) s.order.payee_owner = accounts().owner(accounts().find(s.credit_account));
  for (const AccountId id : {s.debit_account, s.credit_account})
    if (const auto* a = accounts().find(id); a && a->status != AccountStatus::open)
      return {.refusal = {Errc::account_closed, id == s.debit_account ? "/from_bank" : "/to_bank",
                          say("account_closed", id.text(), a->holder_name())}};
  if (item.admission.refusal.code != Errc::ok) return {.refusal = item.admission.refusal};
  // The intake has seen the order's texts. Its parties are known only now.
  if (auto refusal = suspended_party(s)) return {.refusal = std::move(*refusal)};
  Admission admission = item.admission;
  if (auto why = settings_.listed || order.parent ? held_because(s) : Text(); !why.empty()) {
    if (order.parent) return {.refusal = {Errc::blocked_party, "path:id", say_payment("refund_blocked")}};
    admission.waiting = Waiting::compliance;
    admission.waiting_detail = std::move(why);
  }
  const auto whose = in_whose_name(caller, s);
  if (auto why = whose.empty() ? Text() : beyond_daily_sum(caller, whose, s.order.amount);
      !why.empty() && admission.waiting != Waiting::compliance) {
    if (order.kind == OrderKind::refund)
      return {.refusal = {Errc::forbidden, "path:id", std::move(why), say_control("own_key_or_mandate")}};
    admission.waiting = Waiting::compliance;
    admission.waiting_detail = std::move(why);
  }
  const auto risk = assess_risk(s, admission);
  if (risk && risk->admission) admission = *risk->admission;
  const AccountRow* lacking = admission.waiting == Waiting::no ? account_to_wait_for(s, awaited_) : nullptr;
  const bool waits =
      admission.waiting != Waiting::no || (lacking && (s.queue_if_short || settings_.quarantined()));
  // A refund counts on its transfer in the commit that opens it, so it is paid now or not at all.
  if (waits && order.kind == OrderKind::refund) {
    Text why = lacking ? why_to_wait_for(*lacking, s) : admission.waiting_detail;
    // A participant must not read our balances and lists.
    if (!order.owner.empty())
      why = verbatim(std::string(to_string(lacking ? Waiting::liquidity : admission.waiting)));
    return {.refusal = {Errc::illegal_transition, "", say("refund_would_wait", why), say("refund_later")}};
  }
  if (waits)
    if (auto refusal = waiting_.no_room_for(caller.client)) return {.refusal = std::move(*refusal)};
  if (item.on_us && !waits && !lacking && !(risk && risk->refusal))
    if (auto refusal = cannot_receive(s)) return {.refusal = std::move(*refusal)};

  // From here on it cannot fail.
  open_house_accounts(s, batch);
  if (risk && risk->refusal) {
    record_failed(s, *risk->refusal);
  } else if (admission.waiting != Waiting::no) {
    s.status = admission.waiting == Waiting::compliance ? Status::VALIDATING : Status::PENDING;
    s.waiting = admission.waiting;
    set_waiting_detail(s, admission.waiting_detail);
    s.release_at = admission.release_at;
  } else if (!lacking) {
    lock_and_send(s, s.created_at, batch);
  } else if (waits) {
    s.waiting = Waiting::liquidity;
    set_waiting_detail(s, why_to_wait_for(*lacking, s));
    if (s.queue_if_short) awaited_.add(s.id, s.order.priority, lacking->id);
  } else {
    record_failed(s, insufficient(*lacking, s));
  }
  s.opened_as = s.status;
  s.opened_note = s.waiting == Waiting::no ? "" : opened_note(s);
  core_.event(batch, s.created_at, event_kind(s.status), s.id.uuid, opened_payload(s));
  if (!way.empty()) core_.event(batch, s.created_at, routed_event, s.id.uuid, std::move(way));
  if (risk && !risk->event.empty()) core_.event(batch, s.created_at, assessed_event, s.id.uuid, risk->event);
  if (risk && s.status != Status::FAILED) risk_.note(as_counted(risk->payment, s));
  // What two people have to release is not the work of one.
  if (!whose.empty() && s.status != Status::FAILED && s.waiting != Waiting::compliance)
    count_on_behalf(caller, s.order.amount, batch);
  const SettlementPtr row(std::move(s));
  if (!final_status(row->status)) keep_open(row);
  if (row->order.kind == OrderKind::refund && row->status == Status::COMPLETED) {
    Settlement given_back = original;
    given_back.refunded += row->order.amount.minor;
    batch.change_again(std::move(given_back), Status::COMPLETED);
  }
  batch.opened.push_back({.settlement = row,
                          .idempotency_key = item.order.idempotency_key,
                          .request_digest = item.order.request_digest});
  return {.kind = Submission::Kind::accepted, .settlement = row, .refusal = {}};
}

std::optional<SettlementFound> LedgerBook::advance(const AdvanceSettlement& step, LedgerBatch& batch) {
  const auto found = open_.find(step.id);
  if (found == open_.end()) return std::nullopt;
  const Status from = found->second->status;
  // These steps were recorded before. The settlement's actor continues from the recorded state.
  if (!possible(from, step.path)) return SettlementFound{true, found->second, false};
  ensure(found->second->accepted_at == 0 || step.proof.empty(),
         "what a rail has accepted is never proved absent");
  ensure(step.path.back() != Event::abandon || needs_approval(found->second->order),
         "only what holds no money of ours is abandoned");

  // From here on it cannot fail.
  Settlement s = found->second;
  const Micros now = settings_.clock();
  std::string steps = "[";
  for (const Event event : step.path) {
    take_step(s, event, step, now);
    steps += (steps.size() > 1 ? ",\"" : "\"") + std::string(to_string(s.status)) + '"';
  }
  steps += ']';
  take_answer(s, step.attempt);
  if (final_status(s.status)) finish(s, step, now, batch);
  // In the good case (the first send was executed at once) the settlement's own row has all of the attempt.
  const bool good_case = s.status == Status::COMPLETED && s.attempts == 1 && from == Status::EXECUTING &&
                         step.attempt.kind == Attempt::Kind::send;
  if (step.attempt.kind != Attempt::Kind::none && !good_case)
    batch.attempts.push_back({s.id, step.attempt, step.proof});
  if (step.path.back() == Event::postpone)
    core_.event(batch, now, "settlement.waiting", s.id.uuid, waiting_payload(s));
  else if (s.status == from && step.attempt.kind == Attempt::Kind::inquiry)
    core_.event(batch, now, "settlement.inquired", s.id.uuid, advanced_payload(s, step, steps));
  else
    core_.event(batch, now, event_kind(s.status), s.id.uuid, advanced_payload(s, step, steps));
  const SettlementPtr row(std::move(s));
  batch.changed.push_back({row, from});
  incidents_.count_step(found->second, row, batch);
  if (final_status(row->status))
    drop_open(row->id);
  else
    found->second = row;
  if (from == Status::CONFIRMING && row->status != from) end_lists_without_doubt(batch);
  if (step.contradicts && !breaks_.find(Breaks::contradiction, row->id))
    breaks_.open({settings_.ids()}, Breaks::contradiction, row,
                 row->connector + " accepted " + row->reference + " at " + clock_time(row->accepted_at) +
                     ", and now says that it does not know it. The funds stay held; nothing is sent again.",
                 now, core_, batch);
  if (!final_status(row->status)) return SettlementFound{true, row, true};
  end_doubt(row, batch);
  if (row->status == Status::ROLLED_BACK && step.attempt.answer.try_elsewhere && may_go_elsewhere(row->order))
    if (auto other = try_elsewhere(row, batch); other->id)
      return SettlementFound{true, row, true, std::move(other)};
  return SettlementFound{true, row, true, open_successor(row, batch)};
}

IncidentFound LedgerBook::report_connector(const ReportConnector& report, LedgerBatch& batch) {
  std::int64_t in_doubt = 0;
  if (report.outage == ReportConnector::Outage::begins)
    for (const auto& [id, s] : open_) in_doubt += s->unknown_since != 0 && s->connector == report.connector;
  return incidents_.report(report, settings_.ids, in_doubt, settings_.clock(), core_, batch);
}

void LedgerBook::finish(Settlement& s, const AdvanceSettlement& step, Micros now, LedgerBatch& batch) {
  s.finalized_at = now;
  s.unknown_since = 0;
  wait_no_more(s);
  s.failure_code = step.failure_code;
  s.decline = step.decline;
  set_failure_detail(s, step.failure_detail);
  if (s.status == Status::COMPLETED) {
    core_.end_hold(s, HoldEnd::posted, batch);
    core_.post(postings(s), s.id.uuid, now, batch);
    count_repayment(s, batch);
    if (needs_approval(s.order)) {
      risk_.agreed(s);
      count_share(s, -1);
    }
  } else {
    if (!needs_approval(s.order)) count_share(s, -1);
    core_.end_hold(s, step.path.back() == Event::expire ? HoldEnd::expired : HoldEnd::released, batch);
  }
}

void LedgerBook::count_repayment(const Settlement& s, LedgerBatch& batch) {
  if (s.order.kind == OrderKind::repayment) batch.repaid.push_back({s.order.parent, s.order.amount.minor});
}

bool LedgerBook::on_us(const Settlement& s) const {
  return !debit_normal(accounts().at(s.debit_account).kind) &&
         !debit_normal(accounts().at(s.credit_account).kind);
}

void LedgerBook::lock_and_send(Settlement& s, Micros at, LedgerBatch& batch) {
  if (on_us(s)) {
    walk_on_us(s, at);
    core_.post(postings(s), s.id.uuid, at, batch);
    return;
  }
  s.status = Status::EXECUTING;
  wait_no_more(s);
  s.locked_at = s.sent_at = s.last_sent_at = at;
  s.attempts = 1;
  if (!(s.order.parent && mutant("successor_without_hold"))) core_.hold(s, batch);
  transit_.holds(s.id, s.credit_account);
  if (!needs_approval(s.order)) count_share(s, 1);
}

// No other bank takes part, so there is no intent to record before and no outcome to wait for. The money
// moves in this commit, so it is never held.
void LedgerBook::walk_on_us(Settlement& s, Micros at) {
  s.status = Status::FUNDS_LOCKED;
  for (const Event event : {Event::send, Event::confirm, Event::confirm}) s.status = *next(s.status, event);
  wait_no_more(s);
  s.locked_at = s.sent_at = s.last_sent_at = s.confirmed_at = s.finalized_at = at;
  s.last_outcome = to_string(Outcome::completed);
}

void LedgerBook::record_failed(Settlement& s, const Refusal& refusal) {
  s.status = Status::FAILED;
  wait_no_more(s);
  s.failure_code = to_string(refusal.code);
  set_failure_detail(s, refusal.detail);
  s.finalized_at = settings_.clock();
}

void LedgerBook::keep_open(const SettlementPtr& s) {
  waiting_.remove(s);
  const bool is_new = open_.insert_or_assign(s->id, s).second;
  if (is_new && comes_to_a_wallet(s->order)) incoming_[s->credit_account] += s->order.amount.minor;
  if (holds_nothing(s->status)) waiting_.add(s);
}

void LedgerBook::drop_open(SettlementId id) {
  const auto dropped = open_.extract(id);
  if (!dropped || !comes_to_a_wallet(dropped.mapped()->order)) return;
  const Settlement& s = dropped.mapped();
  if ((incoming_.at(s.credit_account) -= s.order.amount.minor) == 0) incoming_.erase(s.credit_account);
}

void LedgerBook::end_doubt(const Settlement& s, LedgerBatch& batch) {
  const Micros now = settings_.clock();
  if (const OperatorAction* pending = actions_.of(s.id)) actions_.supersede(*pending, now, core_, batch);
  for (const char* kind : {Breaks::unknown_outcome, Breaks::contradiction, Breaks::failure_ahead})
    if (breaks_.find(kind, s.id))
      end_break(kind, s.id, std::string(runtime_client),
                "the outcome is known: " + std::string(to_string(s.status)), batch);
}
}  // namespace settled
