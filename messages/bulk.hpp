// Messages about files of payments. The API sends them to actors/bulk/bulk_supervisor. An actor of
// actors/bulk/bulk_reader checks a new file, and an actor of actors/bulk/bulk_job pays an approved one.
// storage/bulk/pg_bulk has the jobs and their rows.
#pragma once
#include "domain/access/caller.hpp"
#include "domain/bulk/bulk.hpp"
#include "domain/bulk/file_bytes.hpp"
#include "domain/rails/connector_price.hpp"
#include "messages/notes.hpp"
#include "messages/operating.hpp"
#include "messages/page.hpp"
#include "messages/reading.hpp"
#include "messages/transport/interface.hpp"

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace settled {

/// A job with what has become of it.
struct BulkView {
  BulkJob job;
  BulkCounts counts;
  Money available;  // on the account that pays
  /// Above this sum, the person who has uploaded the file cannot approve it. Set by the supervisor.
  std::int64_t alone_max = 0;
  /// Only in the answer to BeginBulk, and only if a wallet pays.
  std::optional<std::int16_t> payer_tier = {};
  /// Of a draft: rows that pay the same payee. Of a job that has ended: its re-runs.
  std::vector<Text> remarks = {};
  std::string payer_owner = {};  // only in the answer to BeginBulk
  struct Signature {
    std::string client;
    Micros until = 0;  // it was given no later
  };
  /// Those of a restore, which the job does not name. Only in a list, and of a job that has not ended.
  std::vector<Signature> further_signatures = {};
};
struct BulkFound {
  std::optional<BulkView> found;  // nothing: there is no such job, or the request was refused
  std::vector<Refusal> refusals;
};

/// Stores a file with its job, and checks it. Answer: BulkFound, with refusals if the file as a whole cannot
/// be used: then nothing stays.
struct UploadBulk {
  Caller caller;
  std::string file_name;
  FileBytes content;
  AccountId account;
  PhoneNumber sender;  // in place of `account`: the number of the wallet that pays
  BulkPolicy policy = BulkPolicy::go_on;
  FileChoices choices;
  BulkId replaces;       // a draft that is stopped when this file is checked
  bool at_once = false;  // answer when the file is stored. A refusal of its rows is then the note of the job
  /// The file is that of `replaces`, with these edits on top of its own. Of the rest, only `caller` counts.
  struct Correction {
    std::map<std::int64_t, RowEdit> edits;
    std::optional<Micros> pay_at;
  };
  std::optional<Correction> correction = {};
};

/// Approves, pauses, resumes or stops a job. Answer: BulkFound.
struct ChangeBulk {
  BulkId job;
  BulkStep step = BulkStep::approve;
  Caller caller;
  Digest digest{};            // to approve: of the file that the person has seen
  bool allow_repeat = false;  // to approve: what other files have paid is due once more
  /// The files that `allow_repeat` is meant for: those that the person has seen. Nothing: any.
  std::optional<std::vector<BulkId>> repeat_of = {};
  /// To approve: the newest single payment that matches a row, as the person has seen it. Such rows are due
  /// too.
  SettlementId allow_matches_up_to = {};
  bool checked_unpaid = false;   // to resume: no file that a restore has lost has paid its rows
  std::int64_t alone_max = 0;    // see BulkView; set by the supervisor
  bool awaits_sign_off = false;  // the same
  /// Returns what an operator may charge for a payment. The supervisor sets it if there are prices.
  std::function<std::int64_t(const PricedPayment&)> operators_fee = {};
  Text note = {};  // why the program itself pauses the job
};

/// Makes a new job of all rows that have provably paid nothing and were not sent again before. A person has
/// to approve it, as any other. A row in doubt is never in it. Answer: BulkFound, with the new job.
struct RerunBulk {
  BulkId job;
  Caller caller;
};

struct ReadBulk {
  BulkId job;
  bool to_show = false;  // the counts of a large job that runs may be two seconds old
};                       // answer: BulkFound
/// Newest first, without counts. `before` is the cursor.
struct ListBulks {
  Uuid before;
  int limit = 50;
  ListFilter filter = {};
  bool after_changes = false;     // it waits for the changes that are under way
  std::string uploaded_for = {};  // empty: all
};
using BulkPage = Page<BulkView>;

/// Rows with their payments: in the order of the file, or first those with a problem.
struct ReadBulkItems {
  BulkId job;
  std::int64_t after = 0;  // the cursor
  int limit = 50;
  bool problems_first = false;
};
struct BulkItem {
  BulkRow row;
  std::optional<SettlementPtr> payment;  // the last one of the row
  std::string payee_fee = {};            // what the payee's house has kept, such as "0.25"; empty: not known
  BulkItemStatus status() const { return item_status(row, payment ? &**payment : nullptr); }
};
struct BulkItemPage : Page<BulkItem, std::int64_t> {
  std::optional<BulkJob> job;  // nothing: there is no such job
};

/// Tells a reader about a job, now and after each change. `tell` is called with null if there was nothing new
/// for a while, and returns false when the reader has gone. The last call has a job that has ended.
struct FollowBulk {
  BulkId job;
  std::function<bool(const BulkView*)> tell;
};
/// Job to supervisor: how far it has come.
struct BulkMoved {
  BulkView now;
};

/// actors/bulk/bulk_supervisor: takes files of payments, and has the approved ones paid.
using BulkSupervisorActor = caf::typed_actor<
    caf::replies_to<UploadBulk>::with<BulkFound>, caf::replies_to<ChangeBulk>::with<BulkFound>,
    caf::replies_to<RerunBulk>::with<BulkFound>, caf::replies_to<ReadBulk>::with<BulkFound>,
    caf::replies_to<ListBulks>::with<BulkPage>, caf::replies_to<ReadBulkItems>::with<BulkItemPage>,
    caf::reacts_to<FollowBulk>, caf::reacts_to<BulkMoved>>;

// What the store does for them.

/// Stores a job that is being checked together with its file, and gives it the currency of its account.
/// Refuses an account that cannot pay. For a job that is stored already, its check begins again.
struct BeginBulk {
  BulkJob job;
  FileBytes content = {};
  PhoneNumber sender = {};  // see UploadBulk
  bool again = false;       // the job must be there. No request waits for it any more
};                          // answer: BulkFound
/// Where these phone numbers have their wallets. Answer: PayeesFound, in the same order.
struct FindPayees {
  AccountId payer;
  Currency currency;
  std::vector<PhoneNumber> phones;
};
struct PayeesFound {
  std::vector<BulkPayee> wallets;
};
struct KeepBulkRows {
  BulkId job;
  std::vector<BulkRow> rows;
  std::int64_t check = 0;  // see BulkJob::checks
};                         // answer: Count, which is 0 if a later check has begun
/// All rows are stored. A job that sends failed rows again takes them over, so that no other job can. Answer:
/// BulkFound, with the files that pay the same.
struct EndBulkCheck {
  BulkJob job;
};
/// The file cannot be used after all. Only a job that is announced stays, REFUSED with this note. Answer:
/// Count.
struct DropBulk {
  BulkId job;
  Text note = {};  // empty: the check has failed, so an announced job is checked again
};

/// The jobs whose file is being checked, those that are approved and go on, and the stopped ones that may
/// have open payments. With `at_start`, deletes the re-runs that were not read to their end. Answer:
/// BulkPage.
struct ReadRunningBulks {
  bool at_start = false;
  bool restored = false;  // the database is an older backup: pause them all
  /// With `at_start`: the portions of earlier processes are forgotten, because those cannot commit any more.
  Micros process_start = 0;
  Micros drafts_before = 0;  // older ones are stopped
};
/// The next rows that can be sent. Answer: BulkRows.
struct ReadUnsentRows {
  BulkId job;
  std::int64_t after = 0;
  int limit = 1'000;
};
struct BulkRows {
  std::vector<BulkRow> rows;
};
/// The next rows that have provably failed, or that a stopped job has provably never sent. Leaves out those
/// that another job has taken over. Answer: BulkRows.
struct ReadFailedRows {
  BulkId job;
  std::int64_t after = 0;
  int limit = 1'000;
};
/// Marks the unsent rows that single payments have paid as failed. Answer: PaidRowsLeftOut.
struct LeaveOutPaidRows {
  BulkId job;
};
struct PaidRowsLeftOut {
  std::int64_t compared_up_to = 0;  // see PayrollRow
};
/// Records that these rows are about to go to the ledger. So a stop knows which rows may still be paid.
struct BeginBulkPortion {
  BulkId job;
  std::int64_t first_row = 0, last_row = 0;
  Micros process_start = 0;
};
struct BulkPortionBegun {
  std::int64_t portion = 0;  // 0: the job does not run, and the rows must not be sent
};
/// The ledger has answered a portion. All rows up to `last_row` have their settlement, but for these, which
/// the ledger refused. Answer: BulkFound.
struct KeepBulkPortion {
  BulkId job;
  std::int64_t last_row = 0;
  std::vector<BulkRow> refused;
  std::int64_t portion = 0;
};

/// Answer: OpenBulkPayments.
struct ReadOpenBulkPayments {
  BulkId job;
};
struct OpenBulkPayments {
  std::vector<SettlementId> payments;  // the oldest first
  bool more_may_come = false;          // a portion is on its way to the ledger
  Caller stopped_by;
};

/// The oldest events of files that are not in the hash chain yet. Answer: BulkEvents.
struct ReadBulkEvents {};
struct BulkEvents {
  std::vector<NoteEvent> events;
};

/// storage/bulk/pg_bulk: the jobs and their rows in the database.
using BulkStoreActor = caf::typed_actor<
    caf::replies_to<BeginBulk>::with<BulkFound>, caf::replies_to<FindPayees>::with<PayeesFound>,
    caf::replies_to<KeepBulkRows>::with<Count>, caf::replies_to<EndBulkCheck>::with<BulkFound>,
    caf::replies_to<DropBulk>::with<Count>, caf::replies_to<ReadRunningBulks>::with<BulkPage>,
    caf::replies_to<ReadUnsentRows>::with<BulkRows>, caf::replies_to<KeepBulkPortion>::with<BulkFound>,
    caf::replies_to<ReadFailedRows>::with<BulkRows>, caf::replies_to<ChangeBulk>::with<BulkFound>,
    caf::replies_to<ReadBulk>::with<BulkFound>, caf::replies_to<ListBulks>::with<BulkPage>,
    caf::replies_to<ReadBulkItems>::with<BulkItemPage>,
    caf::replies_to<LeaveOutPaidRows>::with<PaidRowsLeftOut>,
    caf::replies_to<BeginBulkPortion>::with<BulkPortionBegun>,
    caf::replies_to<ReadOpenBulkPayments>::with<OpenBulkPayments>,
    caf::replies_to<ReadBulkEvents>::with<BulkEvents>>;

}  // namespace settled
