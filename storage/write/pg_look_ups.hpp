// Those questions of the ledger writer that need nothing but a session. pg_ledger_store.cpp keeps the
// sessions.
#pragma once
#include "ledger/commit/ledger_store.hpp"
#include "storage/books/pg_cover.hpp"
#include "storage/books/pg_day_sums.hpp"
#include "storage/books/pg_journal.hpp"
#include "storage/books/pg_netting_runs.hpp"
#include "storage/books/pg_own_transfers.hpp"
#include "storage/books/pg_suspense.hpp"
#include "storage/history/pg_partitions.hpp"
#include "storage/recovery/pg_lost_items.hpp"
#include "storage/rows/pg_settlement_row.hpp"
#include "storage/statements/pg_undecided.hpp"
#include "storage/write/pg_decision_reader.hpp"
#include "storage/write/pg_known_orders.hpp"
#include "storage/write/pg_risk.hpp"

#include <pqxx/pqxx>

namespace settled {

class PgLookUps : public LedgerStore {
 public:
  std::optional<SettlementPtr> payout_since(const Settlement& dead, const PartyId& corrected) override {
    return look_up([&](pqxx::transaction_base& tx) { return read_payout_since(tx, dead, corrected); });
  }

  std::optional<SettlementPtr> payment_of_debt(const Settlement& unpaid) override {
    return look_up([&](pqxx::transaction_base& tx) { return read_payment_of_debt(tx, unpaid); });
  }

  bool is_reference_shared(const Settlement& s) override {
    return look_up([&](pqxx::transaction_base& tx) { return read_is_reference_shared(tx, s); });
  }

  std::vector<SettlementPtr> tries_of(SettlementId first) override {
    return look_up([&](pqxx::transaction_base& tx) { return read_tries(tx, first); });
  }

  std::vector<Try> tries_over_legs(const Settlement& s) override {
    return look_up([&](pqxx::transaction_base& tx) { return read_tries_over_legs(tx, s); });
  }

  std::optional<SuspenseItem> suspense_item(BreakId closed) override {
    return look_up([&](pqxx::transaction_base& tx) { return read_suspense_item(tx, closed); });
  }

  std::vector<UnnamedCredit> unnamed_credits(const Settlement& s) override {
    return look_up([&](pqxx::transaction_base& tx) { return read_unnamed_credits(tx, s); });
  }

  BreakEvidence evidence_of_break(AccountId ours, BreakId id) override {
    return look_up([&](pqxx::transaction_base& tx) { return read_break_evidence(tx, ours, id); });
  }

  CreditEvidence evidence_of_credit(BreakId id, AccountId owner) override {
    return look_up([&](pqxx::transaction_base& tx) { return read_credit_evidence(tx, id, owner); });
  }

  bool returned_since_comparison(AccountId ours, std::int64_t amount) override {
    return look_up([&](pqxx::transaction_base& tx) { return has_return_since_comparison(tx, ours, amount); });
  }

  void bring_up_to_date(AfterRestore& known) override {
    look_up([&](pqxx::transaction_base& tx) { return read_after_restore(tx, known), true; });
  }

  LostItems lost_items() override { return look_up(read_lost_items); }

  std::vector<std::string> references_of_break(BreakId id) override {
    return look_up([&](pqxx::transaction_base& tx) { return read_references_of_break(tx, id); });
  }

  TreasuryFacts treasury_facts(const SettlementOrder& transfer, const Records& records,
                               const IsBusinessDay& is_business_day, Micros now) override {
    return look_up([&](pqxx::transaction_base& tx) {
      return CoverReader(tx, records, is_business_day, now).treasury_facts(transfer);
    });
  }
  std::vector<OwnTransfer> own_transfers(SettlementId id) override {
    return look_up([&](pqxx::transaction_base& tx) { return read_own_transfers(tx, id); });
  }
  std::vector<FalseArrival> false_arrivals() override { return look_up(read_false_arrivals); }
  std::int64_t suspense_rest(Currency currency) override {
    for (const auto& item : look_up(read_suspense_items).items)
      if (!item.id && item.amount.currency == currency) return item.amount.minor;
    return 0;
  }
  bool lacks_its_line(EntryId id) override {
    return look_up([&](pqxx::transaction_base& tx) { return entry_lacks_its_line(tx, id); });
  }

  SettlementId payment_like(AccountId payer, std::int64_t amount) override {
    return look_up([&](pqxx::transaction_base& tx) { return read_payment_like(tx, payer, amount); });
  }
  std::string figures_until(Date last) override {
    return look_up([&](pqxx::transaction_base& tx) { return read_figures(tx, last); });
  }

  std::vector<RiskPair> find_new_pairs(std::span<const RiskPair> pairs) override {
    return look_up([&](pqxx::transaction_base& tx) { return read_new_pairs(tx, pairs); });
  }

  std::optional<KnownFunding> find_funding(const std::string& caller, const std::string& key) override {
    return look_up([&](pqxx::transaction_base& tx) -> std::optional<KnownFunding> {
      const auto rows = tx.exec_params(
          "select id, request_digest from journal_entries where caller = $1 and idem_key = $2", caller, key);
      if (rows.empty()) return std::nullopt;
      KnownFunding known;
      known.journal = {uuid_from(rows[0][0].c_str()).value()};
      const pqxx::binarystring digest(rows[0][1]);
      std::copy_n(digest.begin(), std::min(digest.size(), known.request_digest.size()),
                  known.request_digest.begin());
      return known;
    });
  }

  std::optional<KnownFunding> find_funding(AccountId account, const std::string& reference) override {
    return look_up([&](pqxx::transaction_base& tx) { return read_funding(tx, account, reference); });
  }

  std::optional<KnownNetting> find_netting(const std::string& caller, const std::string& key) override {
    return look_up([&](pqxx::transaction_base& tx) { return read_netting(tx, caller, key); });
  }

  std::vector<NettedBefore> find_netted(const std::vector<Obligation>& obligations) override {
    return look_up([&](pqxx::transaction_base& tx) { return read_netted(tx, obligations); });
  }

  std::optional<NettingRun> find_run(JournalId id, const std::string& reference) override {
    return look_up([&](pqxx::transaction_base& tx) { return read_netting_run(tx, id, reference); });
  }

  bool is_open_run(JournalId id) override {
    return look_up([&](pqxx::transaction_base& tx) {
      return !tx.exec_params("select from netting_runs where id = $1 and state <> 'ended'",
                             to_string(id.uuid))
                  .empty();
    });
  }

  bool is_archived(SettlementId id) override {
    return look_up([&](pqxx::transaction_base& tx) { return is_archived_id(tx, id.uuid); });
  }

  bool break_was_told(const std::string& kind, SettlementId settlement, const std::string& detail) override {
    return look_up([&](pqxx::transaction_base& tx) {
      return !tx.exec_params("select 1 from breaks where settlement_id = $1 and kind = $2 and detail = $3",
                             to_string(settlement.uuid), kind, detail)
                  .empty();
    });
  }

  std::optional<SettlementPtr> find(SettlementId id) override {
    return look_up([&](pqxx::transaction_base& tx) -> std::optional<SettlementPtr> {
      const auto rows = tx.exec_params(
          "select " + settlement_columns + " from settlement_transactions where id = $1", to_string(id.uuid));
      if (rows.empty()) return std::nullopt;
      return settlement_from_row(rows[0]);
    });
  }

 protected:
  /// Each statement is a transaction of its own. `read` runs again if the session is lost.
  virtual void in_look_up_session(const std::function<void(pqxx::transaction_base&)>& read) = 0;

  template <class Read, class Found = std::invoke_result_t<Read, pqxx::transaction_base&>>
  Found look_up(Read read) {
    Found found{};
    in_look_up_session([&](pqxx::transaction_base& tx) { found = read(tx); });
    return found;
  }
};

}  // namespace settled
