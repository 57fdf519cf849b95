// Files of payments, such as salaries: one account of this ledger pays one wallet or bank account for each
// row.
//
// The file is a job. Each row that is sent is a settlement, whose idempotency key is made of the job and the
// row. So a row is paid once, whatever happens, and what became of it stands in one place: its settlement.
#pragma once
#include "domain/access/caller.hpp"
#include "domain/bulk/file_choices.hpp"
#include "domain/compliance/name_checks.hpp"
#include "domain/digest.hpp"
#include "domain/settlements/payment_outcome.hpp"
#include "domain/settlements/settlement.hpp"

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace settled {

enum class BulkState : std::uint8_t {
  CHECKING,  // the file is stored, and is being read. If the process ends meanwhile, the next one reads it
             // again
  DRAFT,     // it is checked, and its uploader has not submitted it yet
  CHECKED,   // a person can approve it
  REFUSED,   // nothing of it will be paid
  APPROVED,
  RUNNING,
  PAUSED,   // no row is sent until a person resumes it
  STOPPED,  // no further row will be sent, and payments that have not left are cancelled
  DONE,     // each row has ended
};
std::string_view to_string(BulkState state);
std::optional<BulkState> bulk_state_from(std::string_view text);
/// PENDING, PROCESSING, COMPLETED or FAILED.
std::string_view public_status(BulkState state);

enum class BulkStep : std::uint8_t { approve, begin, pause, resume, stop, finish, submit };
/// "bulk.approved". Empty for `begin`, which only follows the approval.
std::string_view event_kind(BulkStep step);

struct BulkTransition {
  BulkState from;
  BulkStep on;
  BulkState to;
};
// A pair that is not listed is refused.
inline constexpr std::array<BulkTransition, 12> bulk_transitions{{
    {BulkState::DRAFT, BulkStep::submit, BulkState::CHECKED},
    {BulkState::DRAFT, BulkStep::stop, BulkState::STOPPED},
    {BulkState::CHECKED, BulkStep::approve, BulkState::APPROVED},
    {BulkState::CHECKED, BulkStep::stop, BulkState::STOPPED},
    {BulkState::APPROVED, BulkStep::begin, BulkState::RUNNING},
    {BulkState::APPROVED, BulkStep::pause, BulkState::PAUSED},
    {BulkState::APPROVED, BulkStep::stop, BulkState::STOPPED},
    {BulkState::RUNNING, BulkStep::pause, BulkState::PAUSED},
    {BulkState::RUNNING, BulkStep::stop, BulkState::STOPPED},
    {BulkState::RUNNING, BulkStep::finish, BulkState::DONE},
    {BulkState::PAUSED, BulkStep::resume, BulkState::RUNNING},
    {BulkState::PAUSED, BulkStep::stop, BulkState::STOPPED},
}};
constexpr std::optional<BulkState> next(BulkState from, BulkStep on) {
  for (const auto& t : bulk_transitions)
    if (t.from == from && t.on == on) return t.to;
  return std::nullopt;
}
static_assert(!next(BulkState::STOPPED, BulkStep::resume), "what was stopped stays unpaid");

/// What happens if a row cannot be paid. `go_on` is "continue" in JSON, which is a keyword of C++.
enum class BulkPolicy : std::uint8_t {
  go_on,           // the others are paid
  stop_on_error,   // the job pauses, and a person decides
  all_or_nothing,  // a file with a wrong row is refused as a whole; later the job pauses
};
std::string_view to_string(BulkPolicy policy);
std::optional<BulkPolicy> bulk_policy_from(std::string_view text);

/// What is wrong with a cell, or with a whole row if `column` is empty.
struct BulkError {
  std::string column, value;
  Errc code = Errc::invalid_value;
  Text reason, suggestion;
};

/// Stands for our own ledger where others have the code of an operator.
inline constexpr std::string_view in_house = "house";
/// The same for a row that is a payout to a bank account.
inline constexpr std::string_view at_a_bank = "bank";

struct BulkRow {
  std::int64_t number = 0;                // as a spreadsheet counts
  PhoneNumber payee;                      // none: it could not be read
  std::int64_t amount = 0;                // minor units; 0: it could not be read
  std::string given_payee, given_amount;  // as written, if they could not be read
  std::string reference, purpose, name;
  /// `in_house`: the payee has a wallet in this ledger. Otherwise the operator that its number belongs to;
  /// the ledger may choose another one.
  std::string operator_code;
  std::int64_t same_as = 0;  // an earlier row pays the same amount to the same wallet; 0: none does
  std::vector<BulkError> errors;
  /// True: the errors are the ledger's, which refused the row after a person had approved the file.
  bool refused = false;
  BulkId rerun_in;              // the job that sends it again
  PartyId party = {};           // in place of `payee`, if the file names the payee by another id
  std::string bank = {};        // a BIC, or a country and a national code: "GH 040101". May be empty
  std::string provider = {};    // of the wallet, if the file names it. Then only `operator_code` may pay
  std::string birth_date = {};  // as the file states it, for the reviewer of a sanctions match
  /// In a re-run: the settlement that this row had last, in an earlier job. It is not stored with the row.
  SettlementId earlier_try = {};
  std::string holder_here = {};  // during the check: BulkPayee::name
  std::string other_owner =
      {};  // during the check: its wallet is of this participant, and not of the payer's

  /// Tells payees apart; 0: the payee could not be read.
  std::uint64_t payee_number() const { return party ? party.number() : payee.digits(); }
};

/// Where the phone number of a row has its wallet.
enum class PayeeWallet : std::uint8_t {
  none,   // not in this ledger
  here,   // an open wallet of this ledger, in the currency of the file
  payer,  // the account that pays
};

struct BulkPayee {
  PayeeWallet wallet = PayeeWallet::none;
  // Of a wallet in this ledger:
  std::int16_t tier = 0;
  std::int64_t balance = 0;  // with that of its customer's other wallets
  std::string name = {};     // its customer's, or else its own
  std::string owner = {};
  std::uint64_t shares_ceiling_with = 0;  // the lowest number among its customer's wallets; 0: no customer
};

/// What the good rows of one operator add up to, in minor units.
struct BulkTotal {
  std::string operator_code;
  std::int64_t payments = 0, amount = 0;
  std::int64_t fee = 0;  // ours, which the payer pays on top
};

struct BulkJob {
  BulkId id;
  BulkState state = BulkState::CHECKING;
  BulkPolicy policy = BulkPolicy::go_on;
  std::string file_name;
  /// SHA-256 of the file. The person who approves it names it, and so approves exactly this file.
  Digest digest{};
  AccountId account;
  Currency currency;
  std::int64_t rows = 0, wrong = 0;
  std::int64_t repeated = 0;      // rows with `same_as`
  std::int64_t to_be_held = 0;    // good rows that would have waited for two people, at the time of the check
  std::vector<BulkTotal> totals;  // of the good rows
  std::int64_t expected_seconds = 0;  // about how long it will take
  /// An approved file that pays the same as so many rows of this one.
  struct Twin {
    BulkId job;
    std::int64_t rows = 0;
    bool is_lost = false;  // in a restore, after these rows had left
  };
  std::vector<Twin> twins;  // of a draft: as they are now. Later: as they were at its approval
  /// The rows that single payments may have paid. Of a draft: as they are now. Later: those that its approver
  /// has allowed.
  struct MatchedRows {
    std::int64_t count = 0;
    SettlementId newest_payment = {};
  } matched = {};
  BulkId rerun_of;               // it sends again what failed in that job
  BulkId replaces, replaced_by;  // a corrected file and its draft name each other
  std::int64_t last_row = 0;     // all rows up to this one have their settlement, or were refused
  std::int64_t refused = 0;      // rows that the ledger refused
  Text note;                     // why it is paused or refused
  std::string uploaded_by, approved_by;
  std::string stopped_by, stopped_with;  // a client and its key
  /// Of the two that a large file needs: who has uploaded it or, if that was a system, who approved it first.
  std::string first_person;
  bool seconded = false;           // that person and the one who has approved it are two
  std::int64_t failures_seen = 0;  // when a person last resumed it
  Micros uploaded_at = 0, approved_at = 0, started_at = 0, ended_at = 0;

  // How its file is read.
  std::int64_t file_size = 0;      // 0: a re-run, or a job of an earlier version. They have no stored file
  std::string uploaded_with = {};  // the key of the client
  FileChoices choices = {};
  FileLayout layout = {};
  NameChecks names = {};    // of the good rows
  std::int64_t checks = 0;  // how often its check has begun. Only the last one may store rows
  /// No request waits for the end of its check. So clients see it meanwhile, and it stays if its file is
  /// refused.
  bool announced = false;
  std::string uploaded_for = {};  // the participant of the client that has uploaded it; empty: the house

  bool awaits_people() const { return state == BulkState::DRAFT || state == BulkState::CHECKED; }
  bool shown() const { return state != BulkState::CHECKING || announced; }
  /// Empty: the house.
  bool is_seen_by(const std::string& participant) const {
    return participant.empty() || participant == uploaded_for;
  }
  Caller uploader() const;
  std::int64_t payments() const { return rows - wrong; }
  /// What the payees are sent.
  Money amount() const;
  /// What the payer needs: amounts and fees.
  Money needed() const;
};

/// Its file is a pain.001, which has no columns.
inline bool is_order_file(const BulkJob& job) { return job.layout.titles.empty(); }

/// What became of the rows that were sent.
struct BulkCounts {
  std::int64_t open = 0;      // on their way
  std::int64_t in_doubt = 0;  // of these: the operator has not told us whether it has paid
  std::int64_t paid = 0, failed = 0;
  std::int64_t cancelled = 0;             // of the failed ones
  std::int64_t had_left = 0;              // of all: paid in this ledger, or handed to an operator
  std::int64_t paid_amount = 0, fee = 0;  // minor units
  std::int64_t at_banks = 0;              // of the open ones: payouts

  std::int64_t all() const { return open + paid + failed; }
  friend bool operator==(const BulkCounts&, const BulkCounts&) = default;
};

/// Of each count it matters only whether it is 0. A file with a wrong row, or that was stopped, has not
/// succeeded.
PaymentOutcome outcome_of(const BulkJob& job, const BulkCounts& counts);

enum class BulkItemStatus : std::uint8_t {
  REJECTED,   // the file has an error here
  VALIDATED,  // not sent yet
  SUBMITTED,
  UNKNOWN,  // the operator may have paid
  COMPLETED,
  FAILED,
};
std::string_view to_string(BulkItemStatus status);
/// `payment` is the last settlement of the row; null: it has none.
BulkItemStatus item_status(const BulkRow& row, const Settlement* payment);

/// The cause and the remedy as the note of a job.
Text note_of(const Refusal& why);

/// "bulk blk_01j9… 17". Clients cannot send a key with a blank.
std::string bulk_key(BulkId job, std::int64_t row);
/// What the keys of all rows of a job begin with.
std::string bulk_key_start(BulkId job);
/// Stands for the digest of the request: the same key with another payee or amount is refused.
Digest bulk_digest(BulkId job, const BulkRow& row);
/// REQUIRES: the row has no errors.
SettlementOrder order_of(const BulkJob& job, const BulkRow& row);

}  // namespace settled
