#include "ledger/ledger_book.hpp"

#include "domain/merchants/new_merchant.hpp"
#include "domain/rails/connector_record.hpp"
#include "domain/records/decisions.hpp"
#include "domain/rules/rule_records.hpp"
#include "ledger/books/connector_accounts.hpp"

namespace settled {

LedgerBook::LedgerBook(LedgerSnapshot snapshot, LedgerBookSettings settings)
    : settings_(std::move(settings)),
      core_(std::move(snapshot.accounts),
            EventChain(snapshot.last_seq, snapshot.last_hash, snapshot.chain_started)),
      open_(settings_.waiting),
      actions_(snapshot.pending_actions),
      breaks_(snapshot.open_breaks),
      incidents_(std::move(snapshot.open_incidents)),
      rules_(rules_from(snapshot.records)),
      records_(std::move(snapshot.records), record_types(), settings_.two_people),
      participants_(participants_from(records_.records())),
      risk_(std::move(snapshot.recent_payments)),
      sums_(snapshot.daily_sums),
      customer_book_(core_.accounts(), std::move(snapshot.customers)),
      reopened_(snapshot.netting_runs),
      retries(snapshot.recent_retries),
      payroll_rows(std::move(snapshot.recent_rows)) {
  settings_.has_recovery_hold = [this] { return records_.has_recovery_hold(); };
  compliance.load(snapshot.list_contents, snapshot.epoch);
  for (const SettlementPtr& s : snapshot.open) {
    open_.keep(s);
    incidents_.count_doubt(s);
  }
  for (const auto& [id, covers] : snapshot.approved) open_.note_approved(id, covers);
  for (const auto& [beneficiary, slice] : snapshot.refused_slices) open_.note_refused(beneficiary, slice);
  recovery.known = std::move(snapshot.after_restore);
  for (const auto& [leg, money] : snapshot.in_transit) {
    transit_.add(leg, money);
    if (const Settlement& s = open_.at(leg); !holds_nothing(s.status)) transit_.holds(leg, s.credit_account);
  }
  // The database does not record which account an order waits for. If no account lacks funds now, the order
  // goes with the next look at the queue; until then later orders of the same payer wait behind it.
  for (const SettlementId id : open_.waiting().in_turn()) {
    const Settlement& s = open_.at(id);
    if (s.waiting != Waiting::liquidity || !s.queue_if_short) continue;
    const AccountRow* lacking = funds_.short_account(s);
    open_.awaited().add(s.id, s.order.priority, lacking ? lacking->id : s.debit_account);
  }
}

RecordsFound LedgerBook::change_record(const ChangeRecord& request, LedgerBatch& batch) {
  if (request.kind == new_merchant_type.name) return enrolments.propose_merchant(request, batch);
  if (is_of_compliance(request.kind)) return compliance.change_record(request, batch);
  auto changed = request.kind == client_type.name && request.value.empty()
                     ? departures.remove_client(request, batch)
                     : rule_operations.change_record(request, batch);
  if (can_take_rights(request.kind) && changed.refusals.empty()) departures.withdraw_requests(batch);
  return changed;
}

void LedgerBook::change_record_alone(const ChangeRecord& request, LedgerBatch& batch) {
  const Micros now = settings_.clock();
  records_.withdraw(request.kind, request.name, request.reason, now, core_, batch);
  records_.change_alone(request, request.value.empty() ? "record.removed" : "record.changed", now, core_,
                        batch);
}

RecordsFound LedgerBook::decide_record(const DecideRecord& request, LedgerBatch& batch, BreakFacts known) {
  if (is_of_compliance(request.kind)) return compliance.decide_record(request, batch);
  const Record* open = request.approve ? records_.records().proposed(request.kind, request.name) : nullptr;
  if (open && !open->removed()) {
    const Record proposal = *open;  // the decision adds a version
    if (request.kind == funding_type.name) return accounts.approve_funding(request, proposal, batch);
    if (request.kind == account_terms_type.name) return accounts.approve_terms(request, proposal, batch);
    if (request.kind == invitation_type.name) return enrolments.approve_passkey(request, proposal, batch);
    if (request.kind == new_merchant_type.name) return enrolments.approve_merchant(request, proposal, batch);
    if (request.kind == connector_record_type.name) {
      if (auto refusal = check_connector_accounts(proposal.value, core_)) return {{}, {std::move(*refusal)}};
      auto decided = rule_operations.decide_record(request, batch);
      if (decided.refusals.empty())
        ConnectorAccountOpening{settings_, core_, records_, accounts}.open(proposal, request, batch);
      return decided;
    }
    if (request.kind == break_closing_type.name)
      return break_operations.approve_closing(request, proposal, std::move(known), batch);
  }
  auto decided = rule_operations.decide_record(request, batch);
  if (open && can_take_rights(request.kind) && decided.refusals.empty()) departures.withdraw_requests(batch);
  return decided;
}

IncidentFound LedgerBook::report_connector(const ReportConnector& report, LedgerBatch& batch) {
  std::int64_t in_doubt = 0;
  if (report.outage == ReportConnector::Outage::begins)
    for (const auto& [id, s] : open_.all())
      in_doubt += s->unknown_since != 0 && s->connector == report.connector;
  return incidents_.report(report, settings_.ids, in_doubt, settings_.clock(), core_, batch);
}
}  // namespace settled
