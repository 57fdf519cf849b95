// The ledger in memory. It decides each request and does no I/O.
//
// The function of an operation has two parts. First all checks, in order: each returns its refusal, and
// nothing has changed. Then, after the line "From here on it cannot fail.", the writes: they change the
// memory and add rows to the batch.
//
// After a decision the memory is ahead of the database. So the caller commits the batch before it answers, or
// discards the book.
//
// Other classes keep the state: LedgerCore (accounts, holds, entries, events), WaitingOrders, PendingActions,
// Breaks, Transit, Incidents, RecordBook, RiskBook, DailySums and those of shares.hpp. The operations are
// functions of the book, because most of them change several of these at once. Netting keeps no state between
// two requests, so it has no class.
#pragma once
#include "domain/access/access.hpp"
#include "domain/records/decisions.hpp"
#include "domain/rules/funding.hpp"
#include "domain/wallets/operators.hpp"
#include "ledger/commit/ledger_store.hpp"
#include "ledger/ledger_book_settings.hpp"
#include "ledger/state/awaited_accounts.hpp"
#include "ledger/state/breaks.hpp"
#include "ledger/state/daily_sums.hpp"
#include "ledger/state/incidents.hpp"
#include "ledger/state/ledger_core.hpp"
#include "ledger/state/pending_actions.hpp"
#include "ledger/state/record_book.hpp"
#include "ledger/state/risk_book.hpp"
#include "ledger/state/shares.hpp"
#include "ledger/state/waiting_orders.hpp"
#include "messages/hub.hpp"
#include "messages/payments.hpp"

#include <functional>
#include <unordered_map>
#include <unordered_set>

namespace settled {

/// One side of a payment.
struct PaymentSide {
  PhoneNumber phone = {};
  std::string bank = {};   // its own, or the one that runs its wallet
  std::string name = {};   // of its account
  std::string owner = {};  // the participant whose wallet it is
  const char* field = "";  // of the order, for a refusal
};

/// The settlement of a break, as the database has it.
struct PastSettlement {
  SettlementPtr settlement;
  BreakHistory breaks;
};

class LedgerBook {
 public:
  LedgerBook(LedgerSnapshot snapshot, LedgerBookSettings settings);

  // Orders and their steps (ledger_book.cpp).

  /// Records a new order: with its hold and the intent to send, as waiting, or as FAILED. A refusal records
  /// nothing. `original`: the recorded transfer that a refund gives back.
  /// REQUIRES: the order's idempotency key is new.
  Submission open(const Caller& caller, const OpenSettlements::Item& item, LedgerBatch& batch,
                  const SettlementPtr& original = {});
  /// Returns nothing if the settlement is not in flight. Then the store has it.
  std::optional<SettlementFound> advance(const AdvanceSettlement& step, LedgerBatch& batch);
  const SettlementPtr* in_flight(SettlementId id) const;
  std::size_t in_flight() const { return open_.size(); }
  /// All settlements in flight, the oldest first.
  std::vector<SettlementPtr> open_settlements() const;

  // Orders that wait (ledger_book_queue.cpp).

  /// Gives each order that waits its turn: the most urgent first, then the oldest. If an account cannot pay
  /// an order, later orders on the same account wait, too, even if it could pay them.
  Released release_waiting(const ReleaseWaiting& request, LedgerBatch& batch);
  /// The windows have changed: gives the orders that wait for one a new time. Releases none.
  Released plan_waiting(const ReleaseWaiting& request, LedgerBatch& batch);
  ActionAnswered cancel(const CancelSettlement& request, LedgerBatch& batch);
  /// A connector that people hold lets none of its orders expire.
  bool held(const std::string& connector) const {
    return connector_hold(records_.records(), connector).held();
  }

  // Decisions of two people (ledger_book_people.cpp).

  /// `settlement` is the recorded one; it need not be in flight.
  ActionAnswered propose(ActionId id, const ProposeAction& request, const SettlementPtr& settlement,
                         LedgerBatch& batch, const BreakHistory& past = {});
  /// The pending action that the request names; null: there is none.
  const OperatorAction* pending_action(const ApproveAction& request) const { return actions_.find(request); }
  ActionAnswered reject_action(const RejectAction& request, LedgerBatch& batch);
  /// REQUIRES: the request names a pending action, and `settlement` is the recorded one of that action.
  ActionAnswered approve(JournalId journal, const ApproveAction& request, const SettlementPtr& settlement,
                         LedgerBatch& batch, const BreakHistory& past = {});
  /// The same for a list of payments in doubt (ledger_book_lists.cpp). `rows` are the recorded settlements,
  /// in the order of the list.
  ActionAnswered propose_list(ActionId id, const ProposeAction& request,
                              const std::vector<SettlementPtr>& rows, LedgerBatch& batch);
  ActionAnswered approve_list(const ApproveAction& request, const std::vector<SettlementPtr>& rows,
                              LedgerBatch& batch);

  // Breaks (ledger_book_breaks.cpp).

  const Breaks& breaks() const { return breaks_; }
  /// The open settlement of the money that this one has brought into transit. None: the money has arrived.
  SettlementId transit_leg_of(SettlementId first) const { return transit_.leg_of(first); }
  /// Records the bank's verdict about a settlement that has ended, so that it is not asked again.
  void end_watch(const Settlement& s, const Attempt& attempt, LedgerBatch& batch);
  /// Opens a break if a bank's answer contradicts a settlement that has ended. Not if `told_before`: then a
  /// person has closed that break, and the bank says nothing new. Money that a customer has paid too late
  /// goes back at once; then the answer is the settlement that takes it back.
  SettlementPtr compare_late_answer(
      BreakId id, const SettlementPtr& settlement, const Attempt& attempt,
      const std::function<bool(const std::string& kind, const std::string& detail)>& told_before,
      LedgerBatch& batch);
  /// Opens a break for an order that waits for its bank and will expire. It closes when the order ends.
  void warn_of_failure(BreakId id, const SettlementPtr& settlement, const Text& warning, LedgerBatch& batch);
  /// Returns how many breaks it has opened.
  std::int64_t escalate_unknowns(const EscalateUnknowns& request, const std::function<BreakId()>& next_id,
                                 LedgerBatch& batch);
  /// REQUIRES: `past` is that of the break, if it is about money.
  ActionAnswered close_break(const CloseBreak& request, LedgerBatch& batch, const PastSettlement& past = {});
  ActionAnswered note_break(const NoteBreak& request, LedgerBatch& batch);

  // Payments over operators (ledger_book_ways.cpp).

  /// The ways that these payments would take now. Those that no operator can take are left out.
  WaysFound plan_ways(const PlanWays& question) const;
  /// Why a refund that had failed cannot be booked after all: other refunds of `collection` have taken its
  /// place.
  std::optional<Refusal> cannot_repay_late(const Settlement& refund, const SettlementPtr& collection) const;

  // Rules against fraud (ledger_book_risk.cpp).

  /// The payer and the payee of this order, if a rule asks whether it would be the first payment between
  /// them.
  std::optional<RiskPair> perhaps_new_pair(const SettlementOrder& order);
  /// Those between whom the store has found no payment.
  void set_new_pairs(std::vector<RiskPair> pairs) { risk_.set_new_pairs(std::move(pairs)); }

  /// `new_pairs`: those of the orders between whom the store has found no payment.
  OrdersTried try_orders(const TryOrders& request, std::vector<RiskPair> new_pairs);

  // Netting (ledger_book_netting.cpp).

  /// What each bank could pay now.
  MeansFound means() const;
  NettingWindowFound netting_window(const NettingWindow& window) const;
  NettingBooked book_netting(JournalId journal, const BookNetting& request, LedgerBatch& batch);

  // Accounts (ledger_book_accounts.cpp) and rules (ledger_book_rules.cpp).

  AccountChanged open_account(AccountId id, const OpenAccount& request, LedgerBatch& batch);
  /// Above the limit of one person it only makes a proposal.
  /// REQUIRES: the account has no funding with this reference.
  AccountChanged fund(const FundAccount& request, LedgerBatch& batch);
  AccountChanged change_account(const ChangeAccount& request, LedgerBatch& batch);
  std::optional<Account> account(AccountId id) const;
  RulesFound change_rules(const ChangeRules& request, LedgerBatch& batch);
  const Rules& rules() const { return rules_; }

  // Records (record_book.hpp).

  const RecordBook& records() const { return records_; }
  RecordsFound change_record(const ChangeRecord& request, LedgerBatch& batch);
  /// An approved funding, credit line, tier or closing of a break is carried out at once.
  /// REQUIRES: a funding's account has none with its reference; `past` is that of a break that is closed.
  RecordsFound decide_record(const DecideRecord& request, LedgerBatch& batch,
                             const PastSettlement& past = {});
  RecordsFound record_notice(const RecordNotice& request, LedgerBatch& batch);
  /// The funding that this decision would approve.
  std::optional<Funding> funding_to_approve(const DecideRecord& request) const;

  // Connections to banks and their outages (incidents.hpp).

  IncidentFound report_connector(const ReportConnector& report, LedgerBatch& batch);
  /// The facts are elsewhere. Here is only their place in the chain of events.
  EventNoted note_event(const NoteEvent& request, LedgerBatch& batch);
  IncidentFound change_incident(const ChangeIncident& request, LedgerBatch& batch) {
    return incidents_.change(request, settings_.clock(), core_, batch);
  }

  const EventChain& chain() const { return core_.chain(); }

 private:
  const AccountTable& accounts() const { return core_.accounts(); }

  // Checks: accounts and funds of an order (ledger_book_kinds.cpp).
  /// Notes the accounts and the fee of the order, by its kind. An account of the house that was never needed
  /// stays empty; `open_house_accounts` opens it. `original`: as of `open`.
  std::optional<Refusal> find_accounts(Settlement& s, bool on_us, const SettlementPtr& original) const;
  std::optional<Refusal> find_wallets(Settlement& s) const;
  /// Notes whose order it is, or refuses a participant that does not own the account.
  std::optional<Refusal> find_owner(SettlementOrder& order, const SettlementPtr& original) const;
  /// Is the amount more than the sender's tier may send?
  std::optional<Refusal> beyond_senders_tier(const Settlement& s) const;
  /// Is it more than the receiver's tier may hold? `field` names the receiver in a refusal.
  std::optional<Refusal> beyond_receivers_tier(const Settlement& s, const char* field) const;
  /// Why the receiver of an order on us cannot take it. The answer depends on another's balance, so this is
  /// the last check of an order: its sender has the money, and nothing holds it.
  std::optional<Refusal> cannot_receive(const Settlement& s);
  std::optional<Refusal> find_refund(Settlement& s, const SettlementPtr& original) const;
  /// Of a payment from or to wallets at operators. REQUIRES: its way was chosen.
  std::optional<Refusal> find_payment(Settlement& s, const SettlementPtr& original) const;
  std::optional<Refusal> find_own_account(const SettlementOrder& order, AccountId& place) const;
  /// The amount of a repayment and where it goes; refuses more than is left.
  std::optional<Refusal> find_repayment(SettlementOrder& order, const SettlementPtr& original) const;

  // Screening of the parties (ledger_book_parties.cpp).
  /// Payer and payee with number, bank and name, as far as the ledger knows them.
  std::vector<PaymentSide> parties_of(const Settlement& s) const;
  /// Why compliance must review it: the order's texts or its parties are on the blocked list. Empty: it need
  /// not.
  Text held_because(const Settlement& s) const;
  Text listed_party(const PaymentSide& party) const;
  /// Refuses it with bank_suspended if the bank of a party is suspended.
  std::optional<Refusal> suspended_party(const Settlement& s) const;
  /// An order that is only tried, with the accounts that it names.
  Settlement with_known_accounts(const SettlementOrder& order) const;

  // Acting in another participant's name (ledger_book_on_behalf.cpp).
  const Participant* participant_with(std::string_view bic) const;
  /// The participant or bank whose money the caller would move alone. Empty: its own, or the house's.
  std::string in_whose_name(const Caller& caller, const Settlement& s) const;
  /// Nothing: there is no limit.
  std::optional<DailySums::Limit> on_behalf_limit(const Caller& caller, Currency currency) const;
  /// Why two people must decide. Empty: the caller may act alone.
  Text beyond_daily_sum(const Caller& caller, const std::string& whose, const Money& amount) const;
  void count_on_behalf(const Caller& caller, const Money& amount, LedgerBatch& batch);

  /// What the rules against fraud say of a new order (ledger_book_risk.cpp).
  struct Assessed {
    RiskPayment payment;
    std::string event = {};                   // empty: no rule has fired
    std::optional<Refusal> refusal = {};      // the order fails
    std::optional<Admission> admission = {};  // the order is held, and this replaces its admission
  };
  /// Nothing: no rule applies to this order. Notes in the settlement until when people can decide.
  std::optional<Assessed> assess_risk(Settlement& s, const Admission& admission);
  /// The phone number of a wallet. Empty: the account is none.
  PhoneNumber phone_of(AccountId account) const;
  std::int64_t tier_of_payer(const RiskPayment& payment) const;
  /// Payments that a rule holds, and about which nobody has decided in time, fail.
  void end_undecided(Released& released, LedgerBatch& batch);

  // The way of a payment to or from a wallet at an operator (ledger_book_ways.cpp).
  /// Chooses operator and connector, and notes them in the settlement. Returns the choice with its reasons,
  /// for an event. Refuses with no_operator if none can take it.
  /// Refuses with overloaded if the best way is over one of `full_rails`.
  Result<std::string> choose_way(Settlement& s, const std::vector<std::string>& full_rails = {}) const;
  /// Turns a transfer into a payout if its receiver has no wallet here, and a payment scheme reaches the
  /// number.
  void look_for_another_house(Settlement& s) const;
  /// The same for a collection that will be paid on: can anybody pay the payee?
  std::optional<Refusal> no_way_on(const Settlement& s) const;
  Way way_over(const WalletRail& rail, const Operator& one, const Settlement& s) const;
  const std::vector<Operator>& operators_now() const;
  Result<AccountId> vostro_of(const SettlementOrder& order) const;
  /// REQUIRES: the bank has a vostro in this currency.
  const AccountRow& vostro_of(std::string_view bank, Currency currency) const;
  /// Our account at the bank, if possible one that can pay this amount. `field`: of the order, for a refusal.
  Result<AccountId> nostro_at(const std::string& bank, std::string_view field, const Money& wanted) const;
  Result<AccountId> payee_vostro(const SettlementOrder& order) const;
  /// Payer and payee have their accounts here, so no bank takes part.
  bool on_us(const Settlement& s) const;
  /// What the account has for this order: without what is in transit for others, and within the share of the
  /// order's participant.
  std::int64_t spendable(const AccountRow& account, const Settlement& s) const;
  /// Counts a payment at an operator for its participant's share. `sign`: 1 it uses our funds, -1 it adds to
  /// them.
  void count_share(const Settlement& s, int sign);
  /// The first account that cannot pay its part of the order; null: all can.
  const AccountRow* short_account(const Settlement& s) const;
  /// Whose funds the order has to wait for; null: none. If the order may wait, it also waits for an account
  /// that `awaited` lists for an order of the same or a higher priority.
  const AccountRow* account_to_wait_for(const Settlement& s, const AwaitedAccounts& awaited) const;
  Text why_to_wait_for(const AccountRow& account, const Settlement& s) const;
  /// REQUIRES: the order lowers this account.
  Refusal insufficient(const AccountRow& account, const Settlement& s) const;
  /// Would the account's balance become too large?
  static std::optional<Refusal> too_much_for(const AccountRow& account, const Money& amount);
  /// Why these entries cannot be posted now: an account lacks funds, or would have too much.
  std::optional<Refusal> cannot_post(const Postings& postings) const;

  // Money that comes in.
  std::optional<Refusal> cannot_fund(const FundAccount& request) const;
  /// Nothing: there is no limit.
  std::optional<DailySums::Limit> funding_limit(const FundAccount& request) const;
  bool needs_second_person(const FundAccount& request) const;
  RecordsFound approve_funding(const DecideRecord& request, const Record& proposal, LedgerBatch& batch);
  AccountChanged propose_funding(const FundAccount& request, LedgerBatch& batch);
  /// Refuses nothing. REQUIRES: `cannot_fund` has no objection.
  JournalId post_funding(const FundAccount& request, LedgerBatch& batch);

  // Credit lines and tiers (ledger_book_terms.cpp).
  /// The account after the change, or why it cannot be made.
  Result<Account> changed(const ChangeAccount& request) const;
  void record_change(const Account& after, const std::string& by, LedgerBatch& batch);
  /// Takes out of `after` what needs a second person, and returns it.
  AccountTerms hold_back(Account& after, const Account& before) const;
  /// Refuses nothing. REQUIRES: the caller is a person.
  AccountChanged propose_terms(const Caller& caller, const Account& account, const AccountTerms& terms,
                               LedgerBatch& batch);
  RecordsFound approve_terms(const DecideRecord& request, const Record& proposal, LedgerBatch& batch);

  // Checks: orders that wait.
  /// What the checks say about an order whose turn it is.
  struct Turn {
    enum class Next : std::uint8_t { go, wait, review, fail };
    Next next = Next::go;
    Waiting waiting = Waiting::no;      // wait: for this
    Text why;                           // wait and review: for people
    const AccountRow* lacks = nullptr;  // wait: for funds of this account
    Refusal refusal;                    // fail
  };
  Turn turn_of(const Settlement& s, const ReleaseWaiting::Gate* gate, bool bank_is_full,
               const AwaitedAccounts& awaited);
  /// What has changed while the order waited, and ends it now.
  std::optional<Refusal> barred(const Settlement& s) const;
  /// In quarantine no person may end an order that waits.
  std::optional<Refusal> ends_blindly() const;
  static Refusal no_connector(const SettlementOrder& order);

  // Checks: decisions and netting.
  /// Why this kind of action is not possible in the settlement's state.
  std::optional<Refusal> does_not_fit(const OperatorAction& action, const Settlement& s,
                                      const BreakHistory& past = {}) const;
  /// Not by this person, or not with this digest.
  static std::optional<Refusal> cannot_approve(const ApproveAction& request, const OperatorAction& action);
  std::optional<Refusal> closed_account_of(const Settlement& s) const;
  std::optional<Refusal> barred(const BookNetting& request) const;
  /// What the netting takes from participants' vostros, by currency.
  std::map<Currency, std::int64_t> netted_on_behalf(const DryRun& plan, std::string& whose) const;
  std::optional<Refusal> why_infeasible(const DryRun& plan, bool by_window) const;
  /// The oldest first. Without orders that `batch` opens, because their clients have no answer yet.
  std::vector<Settlement> waiting_in(const NettingWindow& window, const LedgerBatch& batch) const;

  // The booking that ends a break (ledger_book_breaks.cpp).
  struct Difference {
    Posting posting = {};   // without an account: nothing is posted
    AccountId other = {};   // takes the other side; none: the suspense account
    SettlementId leg = {};  // the open settlement of money in transit, which ends
  };
  Result<Difference> difference_of(const OpenBreak& open, const std::string& book_to,
                                   const PastSettlement& past) const;
  Result<Difference> difference_in_transit(SettlementId first, const std::string& book_to) const;
  /// What the settlement posts on our account at its bank.
  std::optional<Posting> outside_posting(const Settlement& s) const;
  Postings without_outside(const Postings& all) const;
  std::string in_words(const Difference& difference) const;
  RecordsFound approve_closing(const DecideRecord& request, const Record& proposal,
                               const PastSettlement& past, LedgerBatch& batch);
  void close_with(const OpenBreak& open, const Difference& difference, const std::string& by,
                  const std::string& reason, LedgerBatch& batch);
  void adjust(const Difference& difference, const std::string& key, LedgerBatch& batch);
  /// Posts what two people have decided. If the difference of this settlement is in the suspense account, it
  /// is taken out first: our account at the bank must not count it twice.
  void post_after_suspense(const Postings& all, const Uuid& journal, SettlementId in_suspense,
                           LedgerBatch& batch);
  /// Closes the settlement's break of this kind, if it has one, and ends a proposal to close it.
  void end_break(const char* kind, SettlementId settlement, const std::string& by, const std::string& reason,
                 LedgerBatch& batch);
  /// The money that this settlement carried, if any, has arrived.
  void end_transit(SettlementId leg, LedgerBatch& batch);

  // Writes. None of these refuses.
  /// Holds the funds and records the intent to send. An order on us is settled at once.
  void lock_and_send(Settlement& s, Micros at, LedgerBatch& batch);
  /// Takes an order on us through all states, without its entries.
  static void walk_on_us(Settlement& s, Micros at);
  void record_failed(Settlement& s, const Refusal& refusal);
  /// Opens the accounts of the house that the settlement needs for the first time.
  void open_house_accounts(Settlement& s, LedgerBatch& batch);
  /// Before money that a bank did not take back is sent to it again.
  static constexpr Micros first_reversal_pause = 5'000'000, reversal_pause = 600'000'000;
  /// `s` has ended, and its money may have to go on: opens the next settlement of the chain, with its hold.
  /// Returns the one that is in flight now, or an empty one.
  SettlementPtr open_successor(const SettlementPtr& s, LedgerBatch& batch, bool booked_late = false);
  /// An operator has provably not paid it, and another one may. Empty: there is no other.
  SettlementPtr try_elsewhere(const SettlementPtr& s, LedgerBatch& batch);
  /// Opens this order as the settlement that follows `ended`.
  SettlementPtr open_after(const SettlementPtr& ended, SettlementOrder order, LedgerBatch& batch);
  SettlementPtr send_back_late_money(const SettlementPtr& ended, const Attempt& attempt, LedgerBatch& batch);
  /// Ends the hold, and posts the entries if the bank has paid.
  void finish(Settlement& s, const AdvanceSettlement& step, Micros at, LedgerBatch& batch);
  /// `s` was paid. If it is a repayment, its collection counts it.
  static void count_repayment(const Settlement& s, LedgerBatch& batch);
  void keep_open(const SettlementPtr& s);
  void drop_open(SettlementId id);
  /// An order that waited has ended.
  void forget_waiting(const Settlement& s);
  /// Closes what waited for the settlement's end: its break for the doubt, a pending action.
  void end_doubt(const Settlement& s, LedgerBatch& batch);
  /// Ends each request about a list that has nothing left to decide.
  void end_lists_without_doubt(LedgerBatch& batch);
  SettlementPtr release(Settlement s, Micros at, LedgerBatch& batch);
  void wait_on(Settlement s, const Turn& turn, Micros at, LedgerBatch& batch);
  void hold_for_review(Settlement s, const Text& why, LedgerBatch& batch);
  SettlementPtr fail_waiting(const Settlement& waiting, const Refusal& refusal, LedgerBatch& batch);
  /// The same, but its money does not go anywhere.
  SettlementPtr end_waiting(const Settlement& waiting, const Refusal& refusal, LedgerBatch& batch);
  /// The payout or reversal that followed this one. Empty: none is open.
  SettlementPtr opened_after(SettlementId id) const;
  std::vector<SettlementPtr> settle_netted(JournalId journal, std::vector<Settlement> orders, Micros at,
                                           LedgerBatch& batch);

  // One function for each kind of action that two people decide. Each has its own checks and writes.
  ActionAnswered compensate(JournalId journal, OperatorAction action, const std::string& approver,
                            const SettlementPtr& s, bool in_suspense, LedgerBatch& batch);
  ActionAnswered reject_reviewed(OperatorAction action, const std::string& approver, const SettlementPtr& s,
                                 LedgerBatch& batch);
  ActionAnswered release_reviewed(OperatorAction action, const std::string& approver, const SettlementPtr& s,
                                  LedgerBatch& batch);
  ActionAnswered resolve_doubt(OperatorAction action, const std::string& approver, const SettlementPtr& s,
                               LedgerBatch& batch);
  /// Ends a payment in doubt as two people have decided.
  SettlementPtr end_as_decided(const OperatorAction& action, const SettlementPtr& s, LedgerBatch& batch);
  ActionAnswered book_late(OperatorAction action, const std::string& approver, const SettlementPtr& s,
                           bool in_suspense, LedgerBatch& batch);
  void record_approval(OperatorAction& action, const std::string& approver, LedgerBatch& batch);

  LedgerBookSettings settings_;
  LedgerCore core_;
  std::unordered_map<SettlementId, SettlementPtr> open_;  // in flight
  /// What the collections among them will bring to each wallet. It counts for the largest balance of its
  /// tier.
  __extension__ std::unordered_map<AccountId, __int128> incoming_;
  WaitingOrders waiting_;
  AwaitedAccounts awaited_;                  // by PENDING orders that may wait for funds
  std::unordered_set<SettlementId> passed_;  // in flight, and released by two people after a review
  PendingActions actions_;
  Breaks breaks_;
  Transit transit_;
  OperatorShares shares_;
  FullWallets full_wallets_;
  Incidents incidents_;
  Rules rules_;  // as `records_` has them
  RecordBook records_;
  std::vector<Participant> participants_;  // as `records_` has them
  RiskBook risk_;
  DailySums sums_;
  mutable std::vector<Operator> operators_;  // as the records had them at that time
  mutable Micros operators_read_at_ = 0;
};

}  // namespace settled
