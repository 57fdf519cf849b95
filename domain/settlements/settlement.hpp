// A settlement: the client's order, the allowed transitions between states, and all that we record of it.
#pragma once
#include "domain/ids.hpp"
#include "domain/money.hpp"
#include "domain/party.hpp"
#include "domain/phone.hpp"
#include "domain/settlements/flow.hpp"
#include "domain/settlements/reason.hpp"
#include "text/text.hpp"
#include "text/time.hpp"

#include <array>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace settled {

enum class Priority : std::uint8_t { NORMAL, HIGH, URGENT };
enum class Method : std::uint8_t { SWIFT, SEPA, LOCAL_ACH, MOCK };
std::string_view to_string(Priority priority);
std::string_view to_string(Method method);
std::optional<Priority> priority_from(std::string_view text);
std::optional<Method> method_from(std::string_view text);

/// What to do if an order cannot go at once: let it wait, or refuse it. `by_policy`: as configured.
enum class Otherwise : std::uint8_t { by_policy, queue, refuse };
std::string_view to_string(Otherwise request);
/// Reads "queue" or "refuse".
std::optional<Otherwise> otherwise_from(std::string_view text);

/// What a slice knows of its payout.
struct PayoutTerms {
  PayoutId id = {};
  std::int64_t amount = 0;           // of all slices that were cut together with this one
  std::string address = {};          // of the beneficiary: PostalAddress::stored
  std::string clearing_number = {};  // of the beneficiary's bank; may be empty
  bool has_usual_method = false;     // only of a new order: its client has named none
};

enum class OwnType : std::uint8_t { transfer, sweep, refill };
/// Why the house moves its own money.
struct OwnTerms {
  OwnType type = OwnType::transfer;
  Micros needed_by = 0;  // of a refill that the forecast proposes
};

/// An order to move money from a payer to a payee. The form of every field has been checked.
struct SettlementOrder {
  std::string obligation_id;  // the client's name of the obligation, 1–64 characters
  Party payer = {}, payee = {};
  Money amount;                 // > 0
  std::string settlement_date;  // YYYY-MM-DD
  Priority priority = Priority::NORMAL;
  Method method = Method::LOCAL_ACH;
  std::string metadata;                                 // a JSON object as text, or empty
  std::string purpose;                                  // why it is paid, for the payee; may be empty
  Otherwise outside_window = Otherwise::by_policy;      // if the settlement window is closed
  Otherwise insufficient_funds = Otherwise::by_policy;  // if an account cannot pay now
  Flow flow = Flow::between_banks;
  SettlementId parent = {};   // the settlement that this one follows or gives back; none: it stands alone
  bool allow_repeat = false;  // one of several payments for its obligation; of a payout: `again`

  /// The client has chosen the operator of the wallet. Otherwise the ledger chooses it, and the connector.
  bool named_operator = false;
  /// Connectors that have provably not paid it, with a blank after each.
  std::string tried = {};

  BulkId job = {};  // the file of payments that it came in

  /// The participant whose transfer or payment it is; empty: the house. In a new order it is the participant
  /// of the client, and the ledger checks that it owns the account. For an order of the house, the ledger
  /// notes the account's owner.
  std::string owner = {};
  std::string payee_owner = {};  // of the wallet that gets a transfer

  PayoutTerms payout = {};
  OwnTerms own = {};  // only of a new order; afterwards OwnTransfer has them
  /// The first try of its obligation (domain/settlements/tries.hpp). None: it is the first one, or a slice of
  /// the first payout. The ledger sets this and the next.
  SettlementId first_try = {};
  PayoutId repeats = {};  // an equal payout that was open or paid when this one came

  OrderKind kind() const { return row_of(flow).kind; }
};

/// Checks what the form of a single field cannot show. Errors: same_bank.
std::optional<Refusal> check_order(const SettlementOrder& order);
/// Empty if its metadata has no such text.
std::string in_metadata(const SettlementOrder& order, std::string_view member);
/// True if the text is a real calendar day in the form YYYY-MM-DD.
bool valid_date(std::string_view text);

enum class Status : std::uint8_t {
  PENDING,       // no money is held: a new order, or one that waits for its window or for funds
  VALIDATING,    // no money is held: being checked, or waiting for two people's decision
  FUNDS_LOCKED,  // money is held on both accounts; nothing is on its way to the bank
  EXECUTING,     // the intent to send is on the disk: the bank may have the order
  CONFIRMING,    // the bank has the order, or we do not know: only its answer, or two people, can end this
  COMPLETED,
  FAILED,       // refused before money was held
  ROLLED_BACK,  // the hold was released; the bank has not paid
};
inline constexpr std::size_t status_count = 8;
std::string_view to_string(Status status);
std::optional<Status> status_from(std::string_view text);
constexpr bool final_status(Status s) {
  return s == Status::COMPLETED || s == Status::FAILED || s == Status::ROLLED_BACK;
}

/// The order is recorded, but no money is held for it yet.
constexpr bool holds_nothing(Status s) { return s == Status::PENDING || s == Status::VALIDATING; }

enum class Event : std::uint8_t {
  validate,  // begin to check the order
  lock,      // place the hold
  refuse,    // a rule or a person refused the order before any hold
  send,      // record the intent to send
  not_sent,  // this send has certainly paid nothing
  accept,    // the bank has the order and is working on it
  doubt,     // no clear answer: the bank may have paid
  confirm,   // the bank has paid
  reject,    // the bank has not paid and will not pay
  absent,    // the bank says finally that it never had the order; this proof allows a resend
  expire,    // the bank did not take the order in time
  postpone,  // not possible yet: the order waits on
  book,      // the bank paid after the end, and two people book the payment
  cancel,    // the client cancelled an order that holds money and has provably paid nothing
  abandon,   // the payer did not approve a collection in time. If the money comes all the same, it goes back
};

struct Transition {
  Status from;
  Event on;
  Status to;
};
// Every pair that is not listed is refused. In CONFIRMING money may have moved. So only the bank's answer, or
// a decision of two people, leads out of it. It leads to another send only with proof that the bank never had
// the order. `abandon` is for collections alone: they hold no money of ours.
inline constexpr std::array<Transition, 21> settlement_transitions{{
    {Status::PENDING, Event::validate, Status::VALIDATING},
    {Status::PENDING, Event::refuse, Status::FAILED},
    {Status::VALIDATING, Event::lock, Status::FUNDS_LOCKED},
    {Status::VALIDATING, Event::refuse, Status::FAILED},
    {Status::VALIDATING, Event::postpone, Status::PENDING},
    {Status::FUNDS_LOCKED, Event::send, Status::EXECUTING},
    {Status::FUNDS_LOCKED, Event::expire, Status::ROLLED_BACK},
    {Status::FUNDS_LOCKED, Event::postpone, Status::FUNDS_LOCKED},
    {Status::FUNDS_LOCKED, Event::cancel, Status::ROLLED_BACK},
    {Status::EXECUTING, Event::not_sent, Status::FUNDS_LOCKED},
    {Status::EXECUTING, Event::accept, Status::CONFIRMING},
    {Status::EXECUTING, Event::doubt, Status::CONFIRMING},
    {Status::EXECUTING, Event::confirm, Status::CONFIRMING},
    {Status::EXECUTING, Event::reject, Status::ROLLED_BACK},
    {Status::CONFIRMING, Event::accept, Status::CONFIRMING},
    {Status::CONFIRMING, Event::doubt, Status::CONFIRMING},
    {Status::CONFIRMING, Event::confirm, Status::COMPLETED},
    {Status::CONFIRMING, Event::reject, Status::ROLLED_BACK},
    {Status::CONFIRMING, Event::absent, Status::FUNDS_LOCKED},
    {Status::CONFIRMING, Event::abandon, Status::ROLLED_BACK},
    {Status::ROLLED_BACK, Event::book, Status::COMPLETED},
}};

constexpr std::optional<Status> next(Status from, Event on) {
  for (const auto& t : settlement_transitions)
    if (t.from == from && t.on == on) return t.to;
  return std::nullopt;
}
static_assert(!next(Status::CONFIRMING, Event::send), "never pay twice on a doubt");
static_assert(!next(Status::ROLLED_BACK, Event::send) && !next(Status::ROLLED_BACK, Event::confirm),
              "what has ended is never sent again, and no bank's word alone moves it");
static_assert(!next(Status::CONFIRMING, Event::expire), "a time-out never overrules a doubt");
static_assert(!next(Status::EXECUTING, Event::expire), "what may have left cannot expire");
static_assert(!next(Status::EXECUTING, Event::cancel), "what may have left cannot be cancelled");

/// The four groups into which the API's `waiting.for` sorts the reasons (reasons.hpp). Only an order that
/// waits for its bank in FUNDS_LOCKED holds funds.
enum class Waiting : std::uint8_t {
  no,
  window,      // it holds nothing and goes on by itself, mostly when its window opens
  liquidity,   // an account cannot pay it yet
  compliance,  // it is in review
  bank,        // the bank does not answer, or takes no more payments now
};
std::string_view to_string(Waiting waiting);
std::optional<Waiting> waiting_from(std::string_view text);

/// Why an operator has refused a payment, in the same words for all operators.
enum class Decline : std::uint8_t {
  none,  // not refused, or with a code that has no word here
  no_funds,
  wrong_pin,
  limit,
  no_wallet,
  refused_by_customer,
  not_approved_in_time,
  operator_closed,
  compliance,  // of a bank
};
std::string_view to_string(Decline decline);
std::optional<Decline> decline_from(std::string_view text);

/// Why a settlement is not sent any more, and no other try follows it by itself. If it has left already, it
/// ends as its bank says.
enum class Stop : std::uint8_t {
  no,
  replaced,     // it is a merchant's settlement to a bank account that its plan no longer has
  superfluous,  // a bank has taken another try of its obligation
  restored,     // a restored backup may lack a payment of the same money
  compliance,   // a bank has refused a payment to its beneficiary
  recalled,
  dismissed,  // of a dead letter: it is not to be paid
};
std::string_view to_string(Stop stop);
std::optional<Stop> stop_from(std::string_view text);

/// The steps that a receipt lists, each with the time of its commit.
enum class Checkpoint : std::uint8_t { Validation, Lock, Transfer, Confirm, Finalize };
std::string_view to_string(Checkpoint checkpoint);

/// The whole settlement, as the ledger and the database have it.
struct Settlement {
  SettlementId id;
  std::string caller;  // the client that sent it
  SettlementOrder order;
  Status status = Status::PENDING;
  AccountId debit_account, credit_account;  // the payer's vostro; the nostro that pays
  /// In minor units. The payer pays it on top of the amount or, with `payee_pays_fee`, the payee gets that
  /// much less. Below zero, a refund gives it back.
  std::int64_t fee = 0;
  bool payee_pays_fee = false;
  AccountId fee_account;  // none: the house earns nothing
  std::int64_t tax = 0;   // a part of `fee`
  AccountId tax_account = {};
  std::int64_t refunded = 0;  // what refunds of this settlement give back, in minor units
  std::string connector;
  std::string reference;       // our name of the payment at the bank
  std::string bank_reference;  // the bank's own name of it; empty until known
  int attempts = 0;            // sends that may have reached the bank; no inquiries
  std::string last_outcome;    // of the last send or inquiry; empty before the first
  std::string failure_code, failure_detail;
  std::string trace_id;
  Status opened_as = Status::EXECUTING;  // the status that the first commit recorded
  /// Only for an order that had to wait at first: more members of its receipt, as JSON. A replay repeats
  /// them.
  std::string opened_note;
  Waiting waiting = Waiting::no;
  Decline decline = Decline::none;
  Stop stopped = Stop::no;
  Reasons reasons = {};        // why it waits
  std::string waiting_detail;  // the same in English; no code reads a meaning out of it
  /// What failure_detail or waiting_detail says, for readers of other languages: Text::stored(). A settlement
  /// that failed does not wait, so one member is enough. Empty: only the English words are known.
  std::string phrase;
  bool queue_if_short = false;  // if funds are missing, wait instead of failing
  std::string value_date;       // YYYY-MM-DD: the business day for which it counts
  JournalId compensated_by;     // the journal that gave the money back; none: not compensated
  Micros release_at = 0;        // waits at least until then
  Micros next_cut_off = 0;      // cut-off of its session
  Micros created_at = 0, locked_at = 0, sent_at = 0, last_sent_at = 0, confirmed_at = 0, finalized_at = 0,
         unknown_since = 0;
  /// When its rail first said that it has the payment. From then on "not found" is no proof.
  Micros accepted_at = 0;
  /// What the payer has got back after it was paid, in minor units, and the bank's code for the last reason.
  /// Of a sale, that is what its operator has reversed.
  std::int64_t returned = 0;
  std::string return_reason = {};
  /// Behind an aggregator, the provider's own id of the payment. The customer's SMS shows it.
  std::string provider_reference = {};
  /// Then it has only its id, and what it was looked up by.
  bool archived = false;
};

inline bool came_back_whole(const Settlement& s) { return s.returned >= s.order.amount.minor; }

/// Sets the sentence about why it waits, or why it failed. The English words are recorded as they are now: a
/// receipt is repeated byte for byte, also after the catalogue has changed.
void set_waiting_detail(Settlement& s, const Text& why);
void set_failure_detail(Settlement& s, const Text& why);
/// The recorded detail in this language; in English if there is no other.
std::string detail_in(Lang lang, const Settlement& s, const std::string& detail);

/// A shared pointer to a settlement, never null. The settlement does not change: each step makes a new one.
/// The ledger, the settlement's actor and all answers share it.
class SettlementPtr {
 public:
  SettlementPtr() : row_(empty()) {}
  SettlementPtr(Settlement row) : row_(std::make_shared<const Settlement>(std::move(row))) {}
  const Settlement& operator*() const { return *row_; }
  const Settlement* operator->() const { return row_.get(); }
  operator const Settlement&() const { return *row_; }

 private:
  static const std::shared_ptr<const Settlement>& empty();
  std::shared_ptr<const Settlement> row_;
};

}  // namespace settled
