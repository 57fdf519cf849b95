// Messages about the statements of banks and their comparison with our books. The API sends changes to
// actors/statements/reconciler, and questions to storage/statements/pg_statement_reader.
#pragma once
#include "domain/access/caller.hpp"
#include "domain/bulk/file_bytes.hpp"
#include "domain/reconciliation/reconciliation.hpp"
#include "domain/reconciliation/reconciliation_records.hpp"
#include "domain/records/words.hpp"
#include "domain/statements/sheet_mapping.hpp"
#include "messages/records.hpp"
#include "messages/transport/interface.hpp"

namespace settled {

/// Records a file, and compares its accounts. Refusals: file_refused, unknown_account, currency_mismatch,
/// not_found, illegal_transition, peer_unavailable.
struct ImportStatement {
  Caller caller;
  FileBytes content = {};
  std::string file_name = {};
  AccountId account = {};     // for a file that names none
  std::string mapping = {};   // the name of a record; empty: that of the account's bank, if there is one
  SheetMapping choices = {};  // they replace those of the mapping
  bool read_by_bank = false;  // the account's bank reads it for us
  /// Of a file that a file sender has brought: it may be about accounts at this bank only.
  std::string of_bank = {};
  std::string fetched_from = {};  // the connector that makes it evidence; may be empty
};

/// Asks the bank of an account for the statement of a day, and imports it as evidence. The refusals are the
/// same, and no_rail.
struct FetchStatement {
  Caller caller;
  AccountId account;
  std::string day;
};

/// Refusals: not_found, illegal_transition.
struct WithdrawStatement {
  Caller caller;
  StatementFileId id;
};

struct StatementImported {
  ImportedFile file = {};
  bool duplicate = false;  // an earlier request has imported the same bytes
  std::vector<ReconciliationReport> reports = {};
  Refusal refusal = {};
  StatementFileId replaces = {};  // an earlier reading of the same bytes, which is withdrawn
};

/// Compares the accounts that it names, or all if it names none.
struct Reconcile {
  Caller caller = {};
  AccountId account = {};             // refused with not_found unless it is ours at a bank
  bool fetch = false;                 // first asks the banks for the statements that the rules want
  std::vector<AccountId> among = {};  // those of them that have statements
  StatementFileId of_file = {};       // the accounts of its statements
};

struct ReportsFound {
  std::vector<ReconciliationReport> reports = {};
  std::int64_t next = 0;
  Refusal refusal = {};
  std::string trouble = {};  // what could not be fetched or compared; empty: all could
};

struct MatchByHand {
  Caller caller;
  HandMatch match;
};

/// Ends a match, or rejects a suggestion. Matching never makes it again.
struct UndoMatch {
  Caller caller;
  std::int64_t id = 0;
};

struct MatchesFound {
  std::vector<MatchView> matches = {};
  std::int64_t next = 0;
  Refusal refusal = {};
  Records proposal = {};  // in place of a match that waits for a second person
};

/// DecideRecord approves a match by hand, which it then makes.
using ReconcilerActor = caf::typed_actor<
    caf::replies_to<ImportStatement>::with<StatementImported>,
    caf::replies_to<FetchStatement>::with<StatementImported>,
    caf::replies_to<WithdrawStatement>::with<StatementImported>,
    caf::replies_to<Reconcile>::with<ReportsFound>, caf::replies_to<MatchByHand>::with<MatchesFound>,
    caf::replies_to<UndoMatch>::with<MatchesFound>, caf::replies_to<DecideRecord>::with<RecordsFound>>;

// Questions. Lists have the newest first, and an account that is none selects all.

struct ReadStatementFile {
  StatementFileId id;
};
struct ListStatementFiles {
  AccountId account;
  Uuid before;
  int limit = 50;
};
struct StatementFilesFound {
  std::vector<ImportedFile> files = {};
  Uuid next = {};
  Refusal refusal = {};
};

/// In the order of the file.
struct ReadStatementLines {
  StatementFileId file;
  std::int64_t after = 0;
  int limit = 50;
};
struct StatementLinesFound {
  std::vector<LineView> lines = {};
  std::int64_t next = 0;
  Refusal refusal = {};
};

struct ReadStatementBytes {
  static constexpr std::size_t bytes_max = 32U << 20U;
  StatementFileId file;
  std::optional<std::size_t> offset;  // nothing: the whole file, which is refused if it is larger
};
struct StatementBytesFound {
  std::string bytes = {};
  Refusal refusal = {};
};

struct ListMatches {
  std::int64_t id = 0;  // only this one, in any state
  AccountId account = {};
  MatchState state = MatchState::suggested;
  std::int64_t before = 0;
  int limit = 50;
};

struct ReadProof {
  AccountId account;
  std::string day;  // empty: the last one that a statement has
};
struct ProofFound {
  Proof proof = {};
  Refusal refusal = {};
};

/// The reports of one account, or the newest one of each.
struct ListReports {
  AccountId account;
  std::int64_t before = 0;
  int limit = 50;
};

/// What a second person reads beside the text that is signed. Answered with InWords.
struct DescribeProposal {
  Record proposal;
};
struct DescribeAction {
  ActionId action;
};

using StatementReaderActor = caf::typed_actor<
    caf::replies_to<ReadStatementFile>::with<StatementFilesFound>,
    caf::replies_to<ListStatementFiles>::with<StatementFilesFound>,
    caf::replies_to<ReadStatementLines>::with<StatementLinesFound>,
    caf::replies_to<ReadStatementBytes>::with<StatementBytesFound>,
    caf::replies_to<ListMatches>::with<MatchesFound>, caf::replies_to<ReadProof>::with<ProofFound>,
    caf::replies_to<ListReports>::with<ReportsFound>, caf::replies_to<DescribeProposal>::with<InWords>,
    caf::replies_to<DescribeAction>::with<InWords>>;

}  // namespace settled
