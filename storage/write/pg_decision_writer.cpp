#include "storage/write/pg_decision_writer.hpp"

#include "domain/rules/rule_records.hpp"
#include "domain/settlements/reasons.hpp"
#include "ledger/state/event_chain.hpp"
#include "storage/books/pg_merchants.hpp"
#include "storage/books/pg_netting_runs.hpp"
#include "storage/books/pg_own_transfers.hpp"
#include "storage/pg/pg_array.hpp"
#include "storage/pg/pg_parameters.hpp"
#include "storage/rows/pg_facts.hpp"
#include "storage/rows/pg_incidents.hpp"
#include "storage/write/pg_compliance.hpp"
#include "text/json/json_text.hpp"

namespace settled {
namespace {

pqxx::binarystring bytes(const Digest& digest) { return {digest.data(), digest.size()}; }

void insert_action(pqxx::transaction_base& tx, const OperatorAction& a) {
  tx.exec_params(
      "insert into operator_actions(id, kind, state, settlement_id, verdict, reason, bank_reference, shown, "
      "digest, requested_by, requested_at, settlements, approved_by, approved_at, covers) "
      "values ($1, $2, $12, $3, $4, $5, $6, $7, $8, $9, " +
          time_param(10) + ", $11, $13, case when $14::bigint <> 0 then " + time_param(14) + " end, $15)",
      to_string(a.id.uuid), std::string(to_string(a.kind)),
      a.settlement ? std::optional(to_string(a.settlement.uuid)) : std::nullopt, a.verdict, a.reason,
      a.bank_reference, a.shown, bytes(a.digest), a.requested_by, a.requested_at, ids_text(a.settlements),
      std::string(to_string(a.state)), a.approved_by, a.approved_at, stored_form_of(a.covers));
}

void end_action(pqxx::transaction_base& tx, const OperatorAction& a) {
  const auto ended = tx.exec_params(
      R"(
      update operator_actions
      set state = $2, approved_by = $3, approved_at = case when $4::bigint = 0 then null else )" +
          time_param(4) + " end where id = $1 and state = 'pending'",
      to_string(a.id.uuid), std::string(to_string(a.state)), a.approved_by, a.approved_at);
  ensure(ended.affected_rows() == 1, "an action ends once");
}

void insert_compensation(pqxx::transaction_base& tx, const CompensationRow& c) {
  const Settlement& s = c.settlement;
  tx.exec_params(
      "insert into compensation_transactions(id, settlement_id, action_id, debit_account, credit_account, "
      "amount, currency, reason, at) values ($1, $2, $3, $4, $5, $6, $7, $8, " +
          time_param(9) + ")",
      to_string(c.id.uuid), to_string(s.id.uuid), to_string(c.action.uuid), to_string(s.credit_account.uuid),
      to_string(s.debit_account.uuid), s.order.amount.minor, std::string(s.order.amount.currency.code()),
      c.reason, c.at);
  const auto marked = tx.exec_params(
      "update settlement_transactions set compensated_by = $2 where id = $1 and status = 'COMPLETED' and "
      "compensated_by is null",
      to_string(s.id.uuid), to_string(c.id.uuid));
  ensure(marked.affected_rows() == 1, "a settlement is compensated once");
}

void write_break(pqxx::transaction_base& tx, const OpenBreakRow& b) {
  const BreakSubject& about = b.subject;
  const auto& proposed = about.difference;
  const auto& item = proposed.item;
  tx.exec_params(
      "insert into breaks(id, kind, subject_kind, subject_id, reference, connector, bank, currency, amount, "
      "detail, state, opened_at, settlement_id, account_id, item, posting, book_to, booking, item_kind, "
      "item_id) "
      "values ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, 'open', " +
          time_param(11) + ", $12, $13, $14, $15, $16, $17, $18, $19)",
      to_string(b.id.uuid), b.kind, std::string(to_string(about.kind)), to_string(about.id), about.reference,
      about.connector, about.bank, std::string(about.amount.currency.code()), about.amount.minor, b.detail,
      b.at, or_null(about.settlement().uuid), or_null(proposed.account.uuid), item ? item->text() : "",
      proposed.posting, or_null(proposed.book_to.uuid), proposed.booking,
      std::string(item ? item->kind() : ""), item ? std::optional(item->id) : std::nullopt);
}
void write_break(pqxx::transaction_base& tx, const ClosedBreakRow& b) {
  const auto closed = tx.exec_params(
      "update breaks set state = 'closed', closed_by = $2, close_reason = $3, closed_at = " + time_param(4) +
          ", in_suspense = $5 where id = $1 and state = 'open'",
      to_string(b.id.uuid), b.by, b.reason, b.at, b.in_suspense);
  ensure(closed.affected_rows() == 1, "a break is closed once");
}

/// The released hold now counts as posted. It may already be in the archive.
void post_ended_hold(pqxx::transaction_base& tx, const BookedLateRow& b) {
  pqxx::result::size_type posted = 0;
  for (const std::string table : {"fund_locks", "fund_locks_archive"})
    posted += tx.exec_params("update " + table + " set state = 'posted', ended_at = " + time_param(2) +
                                 " where settlement_id = $1 and state in ('released', 'expired')",
                             to_string(b.settlement.uuid), b.at)
                  .affected_rows();
  ensure(posted == 1, "what is booked late has a hold that was given back");
}

/// Changes columns that `change_settlements` leaves out.
void redirect(pqxx::transaction_base& tx, const Settlement& s) {
  const auto changed = tx.exec_params(
      "update settlement_transactions set credit_account = $2, flow = $3, owner = $4, metadata = $5, "
      "own_account = null, fee = 0, tax = 0, tax_account = null, "
      "payee_pays_fee = false, fee_account = null where id = $1 and status = 'COMPLETED'",
      to_string(s.id.uuid), to_string(s.credit_account.uuid), std::string(to_string(s.order.flow)),
      s.order.owner, s.order.metadata);
  ensure(changed.affected_rows() == 1, "what is redirected is completed");
}

void count_repayment(pqxx::transaction_base& tx, const RepaidRow& row) {
  const auto changed = tx.exec_params(
      "update settlement_transactions set refunded = refunded + $2 where id = $1 and status = "
      "'COMPLETED'",
      to_string(row.collection.uuid), row.amount);
  ensure(changed.affected_rows() == 1, "what is repaid was collected");
}

void note_return(pqxx::transaction_base& tx, const Settlement& s) {
  const auto changed = tx.exec_params(
      "update settlement_transactions set returned = $2, return_reason = $3 where id = $1 and status = "
      "'COMPLETED' and compensated_by is null",
      to_string(s.id.uuid), s.returned, s.return_reason);
  ensure(changed.affected_rows() == 1, "what comes back was paid");
}

void take_out_of_suspense(pqxx::transaction_base& tx, BreakId closed, Micros at) {
  const auto taken = tx.exec_params("update breaks set in_suspense = 0, cleared_at = " + time_param(2) +
                                        " where id = $1 and in_suspense <> 0",
                                    to_string(closed.uuid), at);
  ensure(taken.affected_rows() == 1, "an item leaves suspense once");
}

void note_stop(pqxx::transaction_base& tx, const StoppedRow& row) {
  tx.exec_params0("update settlement_transactions set stopped = $2 where id = $1",
                  to_string(row.settlement.uuid), std::string(to_string(row.why)));
}

void note_refusal(pqxx::transaction_base& tx, const RefusedSliceRow& row) {
  if (row.slice)
    tx.exec_params0("insert into refused_slices values ($1, $2)", to_string(row.slice.uuid),
                    row.beneficiary.text());
  else
    tx.exec_params0("delete from refused_slices where beneficiary = $1", row.beneficiary.text());
}

std::string obligations_json(const std::vector<Obligation>& obligations) {
  std::string json = "[";
  for (const Obligation& o : obligations) {
    if (json.size() > 1) json += ',';
    json += JsonObject{}
                .text("id", o.id)
                .text("from", o.from)
                .text("to", o.to)
                .text("amount", format_amount(o.amount.minor, o.amount.currency))
                .text("currency", o.amount.currency.code())
                .done();
  }
  return json + ']';
}

void insert_netting(pqxx::transaction_base& tx, const NettingRow& n) {
  tx.exec_params(
      "insert into nettings(id, caller, idem_key, request_digest, obligations, positions, at, is_run) "
      "values ($1, $2, $3, $4, $5, $6, " +
          time_param(7) + ", $8)",
      to_string(n.id.uuid), n.caller, n.idempotency_key, bytes(n.request_digest),
      obligations_json(n.obligations), n.positions, n.at, n.is_run);
  PgArray ids(PgArray::Of::text), payers(PgArray::Of::text), payees(PgArray::Of::text);
  for (const Obligation& o : n.owed) {
    ids.text(o.id);
    payers.text(o.from);
    payees.text(o.to);
  }
  tx.exec_params0(
      "insert into netted_obligations(obligation_id, from_bank, to_bank, netting_id) "
      "select *, $4::uuid from unnest($1::text[], $2::text[], $3::text[])" +
          std::string(n.by_window ? " on conflict do nothing" : ""),
      pqxx::binarystring(ids.bytes()), pqxx::binarystring(payers.bytes()), pqxx::binarystring(payees.bytes()),
      to_string(n.id.uuid));
}

void write_daily_sum(pqxx::transaction_base& tx, const DailySumRow& sum) {
  tx.exec_params(
      "insert into daily_sums(client, purpose, currency, day, total) values ($1, $2, $3, $4, $5) "
      "on conflict (client, purpose, currency) do update set day = excluded.day, total = excluded.total",
      sum.client, sum.purpose, std::string(sum.total.currency.code()), sum.day, sum.total.minor);
}

void insert_record(pqxx::transaction_base& tx, const Record& r) {
  tx.exec_params(
      "insert into records(kind, name, version, state, value, valid_from, changed_by, approved_by, reason, "
      "at) "
      "values ($1, $2, $3, $4, $5, " +
          time_param(6) + ", $7, $8, $9, " + time_param(10) + ")",
      r.kind, r.name, r.version, std::string(to_string(r.state)),
      r.removed() ? std::nullopt : std::optional(r.value), r.valid_from, r.changed_by, r.approved_by,
      r.reason, r.at);
}
}  // namespace

bool has_decisions(const LedgerBatch& b) {
  return !(b.ended_actions.empty() && b.new_actions.empty() && b.compensations.empty() && b.breaks.empty() &&
           b.booked_late.empty() && b.redirected.empty() && b.repaid.empty() && b.returned.empty() &&
           b.nettings.empty() && b.netted.empty() && b.records.empty() && b.incidents.empty() &&
           b.daily_sums.empty() && b.facts.empty() && b.stopped.empty() && b.refused_slices.empty() &&
           b.out_of_suspense.empty() && b.own_transfers.empty() && b.own_transfer_ends.empty() &&
           b.manual_lines.empty() && b.customers.empty() && b.netting_runs.empty() &&
           b.merchant_settlements.empty());
}

void write_decisions(pqxx::transaction_base& tx, const LedgerBatch& batch) {
  for (const OperatorAction& a : batch.ended_actions) end_action(tx, a);
  for (const OperatorAction& a : batch.new_actions) insert_action(tx, a);
  for (const CompensationRow& c : batch.compensations) insert_compensation(tx, c);
  for (const auto& change : batch.breaks) std::visit([&](const auto& row) { write_break(tx, row); }, change);
  for (const BookedLateRow& b : batch.booked_late) post_ended_hold(tx, b);
  for (const Settlement& s : batch.redirected) redirect(tx, s);
  for (const RepaidRow& row : batch.repaid) count_repayment(tx, row);
  for (const SettlementPtr& s : batch.returned) note_return(tx, s);
  for (const FactRow& row : batch.facts) insert_fact(tx, row.settlement, row.fact);
  for (const StoppedRow& row : batch.stopped) note_stop(tx, row);
  for (const RefusedSliceRow& row : batch.refused_slices) note_refusal(tx, row);
  for (const BreakId closed : batch.out_of_suspense) take_out_of_suspense(tx, closed, batch.events.back().at);
  for (const NettingRow& n : batch.nettings) insert_netting(tx, n);

  for (const NettingRun& run : batch.netting_runs) write_netting_run(tx, run);
  for (const MerchantSettlement& one : batch.merchant_settlements) insert_merchant_settlement(tx, one);
  write_own_books(tx, batch);
  write_compliance(tx, batch);
  for (const Record& record : batch.records) insert_record(tx, record);
  for (const auto& [id, incident] : batch.incidents) write_incident(tx, incident);
  for (const auto& [key, sum] : batch.daily_sums) write_daily_sum(tx, sum);
}

void write_default_rules(pqxx::transaction_base& tx, Records& records) {
  const auto now = tx.exec1("select (extract(epoch from now()) * 1000000)::bigint")[0].as<Micros>();
  for (Record& record : default_rule_records(now)) {
    insert_record(tx, record);
    records.add(std::move(record));
  }
}
}  // namespace settled
