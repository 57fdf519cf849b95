// Messages of actors/settler and the pages about merchants and nettings, to storage/books/pg_settler_reader.
#pragma once

#include "domain/merchants/merchant_settlement.hpp"
#include "domain/merchants/settlement_turn.hpp"
#include "domain/nettings/netting_position.hpp"
#include "domain/nettings/netting_run.hpp"
#include "domain/payouts/payout_state.hpp"
#include "messages/history.hpp"
#include "messages/operating.hpp"
#include "messages/page.hpp"
#include "messages/reading.hpp"
#include "messages/transport/interface.hpp"

namespace settled {

/// The next settlement of each of these wallets that has its minimum to pay.
struct DraftSettlements {
  std::vector<MerchantPlan> plans;
  bool by_a_person = false;  // It is due now, whatever the timetable says.
};
/// A first settlement may cover years of entries.
inline constexpr std::chrono::seconds draft_time_max{600};
struct NextSettlement {
  MerchantSettlement draft;
  SettlementTurn turn;
  Micros pays_at = 0;  // It is due then, its bank account may be paid, and its window is open.
  bool goes_now = false;
};
struct SettlementDrafts {
  std::vector<NextSettlement> all;
};

/// What a merchant is owed and has not been sent.
struct MerchantDue {
  AccountId wallet;
  std::string merchant;
  Money amount;
  Micros pays_at = 0, due_since = 0;  // `due_since` is 0 while it is not due.
  Text cause = {};                    // why it is overdue. While its window is closed, an earlier cause stays
  bool needs_a_person = false;
};
/// Replaces the list that the liquidity forecast and the alerts read.
struct KeepMerchantDues {
  std::string merchant = {};  // empty: of all
  std::vector<MerchantDue> all = {};
};

/// The newest first.
struct ListMerchantSettlements {
  std::string merchant = {};  // empty: of all
  PayoutId id = {};
  Uuid before = {};
  int limit = 1;
  TimeRange made = {};
};
struct MerchantSettlementView {
  MerchantSettlement settlement;
  PayoutView payout = {};  // empty: it is archived
};
struct MerchantSettlementPage : Page<MerchantSettlementView> {
  bool merchant_is_unknown = false;
};

struct ReadSettlementLines {
  AccountId wallet;
  std::int64_t after = 0, last = 0;  // versions
  int limit = 50;
};
struct MerchantLine {
  std::int64_t version = 0;
  Micros at = 0;
  std::string kind, id, reference;
  std::int64_t fee = 0, tax = 0, net = 0;

  std::int64_t gross() const { return net + fee + tax; }
};
struct MerchantLinePage : Page<MerchantLine, std::int64_t> {};

struct ReadMerchant {
  std::string name;
};
struct MerchantFound {
  static constexpr int wallets_max = 50;
  struct Wallet {
    Account account;
    std::optional<MerchantPlan> plan;
    Takings volume;
    Micros volume_since = 0;
    std::optional<NextSettlement> next = {};
    Text overdue_because = {};
    std::int64_t debt = 0;
    Micros debt_since = 0;
  };
  std::string id = {}, name = {};  // empty: there is none
  std::vector<Wallet> wallets = {};
  std::vector<Record> people = {}, prices = {};
};

/// The fees and the tax that a merchant has paid in a period, over all its wallets.
struct ReadMerchantFees {
  std::string name;
  TimeRange period;
};
struct MerchantFees {
  struct Row {
    Currency currency;
    std::string kind;  // as in MerchantLine; empty: the total of its currency
    std::int64_t count = 0, gross = 0, fee = 0, tax = 0;
  };
  std::string id = {}, name = {};  // empty: there is no such merchant
  std::vector<Row> rows = {};
};

/// The newest first.
struct ListNettingRuns {
  bool only_open = false;
  Uuid before = {};
  int limit = 50;
};
struct RunSummary {
  JournalId id;
  RunState state = RunState::open;
  Money owed;
};
struct RunPage : Page<RunSummary> {};

/// The nettings in which a bank has an obligation, the newest first.
struct ListNettingPositions {
  std::string bank = {};
  JournalId id = {};  // only this one
  Uuid before = {};
  int limit = 1;
};
struct NettingPositionPage : Page<NettingPosition> {};

using SettlerReaderActor = caf::typed_actor<
    caf::replies_to<DraftSettlements>::with<SettlementDrafts>,
    caf::replies_to<ListMerchantSettlements>::with<MerchantSettlementPage>,
    caf::replies_to<ReadSettlementLines>::with<MerchantLinePage>,
    caf::replies_to<ReadMerchant>::with<MerchantFound>, caf::replies_to<ReadMerchantFees>::with<MerchantFees>,
    caf::replies_to<KeepMerchantDues>::with<Count>, caf::replies_to<ListNettingRuns>::with<RunPage>,
    caf::replies_to<ListNettingPositions>::with<NettingPositionPage>>;

// To the settler.

struct SettleMerchants {};
struct LookAfterNettings {};
/// Before its time of day, once more, or after a rejection. All else of its plans holds.
struct SettleMerchantNow {
  std::string name;
};
struct MerchantsSettled {
  std::vector<PayoutId> payouts;
  std::vector<Refusal> refusals;
  bool merchant_is_unknown = false;
};

using SettlerActor = caf::typed_actor<caf::replies_to<SettleMerchants>::with<HistoryDone>,
                                      caf::replies_to<LookAfterNettings>::with<HistoryDone>,
                                      caf::replies_to<SettleMerchantNow>::with<MerchantsSettled>>;

}  // namespace settled
