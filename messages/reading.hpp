// Questions about recorded data. The API asks, and storage/read/pg_reader answers from the database.
#pragma once
#include "domain/rails/exchange.hpp"
#include "domain/settlements/allowed.hpp"
#include "domain/settlements/payment_outcome.hpp"
#include "domain/written/amount_range.hpp"
#include "messages/page.hpp"
#include "messages/settling.hpp"
#include "messages/views.hpp"

#include <map>

namespace settled {

struct ReadSettlement {
  SettlementId id;
};  // answer: SettlementFound
/// From the first moment on, and before the second. 0: no limit.
struct TimeRange {
  Micros from = 0, to = 0;
};
/// What each list of payments can be narrowed by. What is empty matches everything.
struct ListFilter {
  std::optional<PaymentOutcome> outcome = {};
  std::vector<Flow> flows = {};  // of its first settlement
  TimeRange created = {};
  bool takes(PaymentOutcome found) const { return !outcome || outcome == found; }
};
/// Newest first. Empty filters match everything. `before` is the cursor: only smaller ids match. Zero starts
/// at the newest.
struct ListSettlements {  // answer: SettlementPage
  std::string status;     // several with commas between them
  std::string from_bank, to_bank, currency, obligation_id;
  std::vector<Flow> flows;  // none: all
  bool by_phone = false;    // from_bank and to_bank are phone numbers
  Uuid before;
  int limit = 50;
  std::string only_bank = {};   // payer or payee
  std::string only_owner = {};  // of one of its wallets
  std::string bank = {};        // the same, as a filter of the client
  std::string connector = {}, failure_code = {}, trace_id = {}, caller = {};
  std::string reference = {}, bank_reference = {};  // ours at the bank, and the bank's own
  AmountRange amount = {};
  bool in_doubt = false;
  bool still_owed = false;  // its payee has no money, and it was not sent again
  bool is_retry = false;    // took the place of an order that ended unpaid
  TimeRange created = {}, finalized = {};
  std::optional<PaymentOutcome> outcome = {};
  bool with_aftermaths = false;
  /// Only what clients have ordered, of all kinds. Then one of `only_bank` and `only_owner` is enough, and
  /// `outcome` also lets through what others follow.
  bool as_ordered = false;
  PhoneNumber phone = {};  // of payer or payee
};
/// How many settlements match, and how much money that is, by status and currency. `before` and `limit` mean
/// nothing.
struct SumSettlements {  // answer: GroupSums
  ListSettlements filters;
};
/// What has this text as its id, reference, obligation, amount, phone number, BIC or trace id.
struct FindText {  // answer: FoundThings
  std::string text;
  std::vector<PhoneNumber> phones = {};  // that it is in some country
};
struct FoundThings {
  struct Thing {
    std::string type, id;  // "settlement", "set_…"
    std::string matched;   // the field that has the text
    std::string title;     // "150 000 XOF ABIDCIAB → DAKRSNDA"
    std::string status;
    Micros at = 0;
    std::string_view stage = {};  // of a payment
  };
  std::vector<Thing> things;
  bool more = false;  // there may be more: the search ended at a limit
};
/// What happened in a period, for the next shift.
struct ReadShift {  // answer: ShiftReport
  Micros from = 0, to = 0;
};
struct ShiftReport {
  /// By connector and currency. `of` is completed, failed, expired or cancelled for what ended in the period;
  /// in_doubt and waiting for what is open now.
  GroupSums payments;
  GroupSums breaks;               // open now, by kind
  std::vector<EventView> events;  // all but the steps of settlements; the oldest first
  bool more = false;              // there are more events
};
/// The versions after the first one, up to the second.
struct EntrySpan {
  std::int64_t after = 0, last = 0;
  bool empty() const { return after >= last; }
};
/// The entries of an account in a period, the oldest first. An answer has a page of them.
struct ReadStatement {  // answer: StatementFound
  AccountId account;
  Micros from = 0, to = 0;
  EntrySpan rest = {};  // of the answer before; empty: begin with the period
};
struct StatementLine {
  EntryView entry;
  /// What the money was for. Empty where there is no such thing: a funding has no payee.
  std::string kind, from_bank, to_bank, obligation_id, reference, bank_reference, purpose, value_date;
};
struct StatementFound {
  std::int64_t opening = 0, closing = 0;  // balances in minor units
  std::vector<StatementLine> lines;
  EntrySpan rest = {};
};
struct SettlementPage : Page<Settlement> {
  std::map<SettlementId, Aftermath> aftermaths = {};  // of those that have one
};
/// The events of one subject, oldest first. `after` is the cursor: only events with a higher number.
struct ReadTimeline {  // answer: EventPage
  Uuid subject;
  std::int64_t after = 0;
  int limit = 50;
  std::string only_bank;        // no events, unless the subject is a settlement or an account of this bank
  std::string only_owner = {};  // or a wallet of this participant, or a payment of one
  bool with_exchanges = false;
};
struct ReadAccount {
  AccountId id;
};  // answer: AccountPage, with one account or none
/// Oldest first. `after` is the cursor: only larger ids match.
struct ListAccounts {  // answer: AccountPage
  std::string kind, bank, currency;
  PhoneNumber phone;
  Uuid after;
  int limit = 50;
  std::string only_bank;        // accounts that this bank owns: a nostro at this bank is ours
  std::string only_owner = {};  // and the wallets of this participant
  std::string name = {};        // a part of it. Capitals and accents make no difference
  std::string owner = {};
};
using AccountPage = Page<Account>;
/// The currency of a transfer that names none: that of its two wallets, if each number has only one. A key
/// that was used keeps its currency, so that a repeated request is not refused after another wallet was
/// opened.
struct ReadImpliedCurrency {  // answer: ImpliedCurrency
  PhoneNumber sender, receiver;
  std::string caller, key;
  std::string only_owner;  // of the sender's wallet
};
struct ImpliedCurrency {
  std::optional<Currency> currency;
};
/// Newest first. `before` is the cursor; 0 starts at the newest.
struct ReadEntries {  // answer: EntryPage
  AccountId account;
  std::int64_t before = 0;
  int limit = 50;
  bool with_names = false;  // of the accounts on the other side
};
using EntryPage = Page<EntryView, std::int64_t>;
/// Events of one stream, oldest first. `after` is the cursor: only events with a higher number.
struct ReadEvents {  // answer: EventPage
  int stream = 0;
  std::int64_t after = 0;
  int limit = 500;
  bool with_banks = false;  // also find the banks of each event
};
struct EventPage : Page<EventView, std::int64_t> {
  std::vector<BankExchange> exchanges = {};  // only for a timeline that asks for them
};
/// The newest sequence number of a stream.
struct ReadLastEvent {
  int stream = 0;
};  // answer: EventsCommitted

/// Asks about the state of the process. actors/health asks the other actors the same and gathers their
/// answers.
struct ReadHealth {};  // answer: HealthReport
struct HealthItem {
  std::string name;  // "database", "rail:sandbox", "recovery"
  bool ok = false;
  std::string detail;  // for operators
};
/// How full a rail is. It takes `room` more orders. Further ones are refused.
struct RailLoad {
  std::string connector;
  std::int64_t in_flight = 0, room = 0;
};
struct HealthReport {
  bool ready = false;
  std::vector<HealthItem> items;
  std::int64_t in_flight = 0, unknown = 0, recovering = 0;
  std::int64_t waiting = 0;  // orders without a hold
  std::vector<RailLoad> rails = {};
  bool awaits_first_check = false;  // that is all that holds up the sends
};

}  // namespace settled
