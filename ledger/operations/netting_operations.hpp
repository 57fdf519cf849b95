// Netting: many obligations are replaced by one net amount per bank, all or none. The obligations are given
// by the client, or they are orders that wait here.
#pragma once
#include "domain/rules/rules.hpp"
#include "ledger/checks/on_behalf.hpp"
#include "ledger/checks/screener.hpp"
#include "ledger/ledger_book_settings.hpp"
#include "ledger/operations/settlement_steps.hpp"
#include "ledger/state/ledger_core.hpp"
#include "ledger/state/open_orders.hpp"

namespace settled {

class NettingOperations {
 public:
  NettingOperations(LedgerCore& core, const Rules& rules, OpenOrders& open, ReopenedRuns& reopened,
                    const CheckFacts& checks, OnBehalf& on_behalf, SettlementSteps& steps)
      : settings_(checks.settings),
        core_(core),
        rules_(rules),
        open_(open),
        reopened_(reopened),
        screener_(checks.screener),
        checks_(checks),
        on_behalf_(on_behalf),
        steps_(steps) {}

  /// What each bank could pay now.
  MeansFound means() const;
  /// Only of their banks.
  std::vector<Means> means_for(std::span<const Obligation> obligations) const;
  NettingWindowFound netting_window(const ReadNettingWindow& question, const LedgerBatch& batch = {}) const;
  /// A bank of these obligations is suspended or listed.
  std::optional<Refusal> barred(const BookNetting& request) const;
  /// A reopened run claims one of them.
  std::optional<Refusal> claimed(std::span<const Obligation> obligations) const;
  NettingBooked book_netting(JournalId journal, const BookNetting& request, LedgerBatch& batch);
  /// At a settlement bank: it is suspended, listed, or frozen here.
  std::optional<Refusal> cannot_take_part(const std::string& bank, Currency currency) const;
  void record_run(const NettingRun& run, LedgerBatch& batch);

 private:
  /// REQUIRES: the bank has a vostro in this currency.
  const AccountRow& vostro_of(std::string_view bank, Currency currency) const;
  /// What the netting takes from participants' vostros, by currency.
  std::map<Currency, std::int64_t> netted_on_behalf(const Caller& caller, const DryRun& plan,
                                                    const std::vector<Settlement>& orders,
                                                    std::string& whose) const;
  std::optional<Refusal> why_infeasible(const DryRun& plan, const BookNetting& request) const;
  /// Those among `ids`, the oldest first. Without orders that `batch` opens, because their clients have no
  /// answer yet.
  std::vector<SettlementPtr> waiting_in(const NettingWindow& window, const std::vector<SettlementId>& ids,
                                        const LedgerBatch& batch) const;
  std::vector<SettlementPtr> settle_netted(JournalId journal, std::vector<Settlement> orders, Micros at,
                                           LedgerBatch& batch);

  const LedgerBookSettings& settings_;
  LedgerCore& core_;
  const Rules& rules_;
  OpenOrders& open_;
  ReopenedRuns& reopened_;
  const Screener& screener_;
  const CheckFacts& checks_;
  OnBehalf& on_behalf_;
  SettlementSteps& steps_;
};

}  // namespace settled
