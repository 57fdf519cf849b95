// What is recorded of statements and of their comparison with our books, as people see it.
#pragma once
#include "domain/account.hpp"
#include "domain/digest.hpp"
#include "domain/reconciliation/match_terms.hpp"
#include "domain/statements/sheet_reading.hpp"
#include "text/time.hpp"

namespace settled {

struct StatementFileTag {
  static constexpr std::string_view prefix = "bst";
};
using StatementFileId = Id<StatementFileTag>;

enum class FileStanding : std::uint8_t {
  unconfirmed,  // its lines are matched, but prove nothing
  faulty,       // it has errors; only its statements without any count
  evidence,     // we fetched it from the bank, or two people accepted it
  withdrawn,
};
std::string_view to_string(FileStanding standing);
std::optional<FileStanding> file_standing_from(std::string_view text);

/// One statement of a file.
struct ImportedStatement {
  AccountId account;
  BankStatement statement;
  std::int64_t repeated = 0;  // lines that an earlier statement has, and that count only there
};

struct ImportedFile {
  static constexpr std::size_t statements_shown = 200;

  StatementFileId id = {};
  std::string name = {};
  Digest hash = {};
  std::int64_t size = 0;
  std::string fetched_from = {};  // a connector; empty: a client has sent it
  std::string imported_by = {};
  Micros imported_at = 0;
  FileStanding standing = FileStanding::unconfirmed;
  std::string object = {}, object_version = {};  // its address in S3; empty: it is in the database
  SheetReading reading = {};
  bool archived = false;         // some of its days are
  std::string proposed_as = {};  // the kind of record about it that waits for approval
  // Of all its statements.
  std::int64_t statement_count = 0, lines = 0, repeated = 0, errors = 0, warnings = 0;
  std::vector<ImportedStatement> statements = {};  // the first ones; those with problems come first
};

/// A line of a statement, or an entry of our account.
struct ItemView {
  ItemName name;
  std::string amount, day;  // with its sign; negative: out of the account
  std::string reference = {}, party = {}, text = {};
  std::string source = {};  // the id of a line's file, or of an entry's settlement or journal
};

struct LineView {
  std::int64_t id = 0;
  AccountId account;
  BankEntry entry;
  std::int64_t repeats = 0, match = 0;  // ids; 0: none
  bool open = false;
  std::int64_t may_repeat = 0;
};

enum class MatchState : std::uint8_t { matched, suggested, undone };
std::string_view to_string(MatchState state);
std::optional<MatchState> match_state_from(std::string_view text);

struct MatchView {
  static constexpr std::size_t items_shown = 20;  // of each side

  std::int64_t id = 0;
  AccountId account;
  Currency currency;
  MatchState state = MatchState::matched;
  MatchReason reason = MatchReason::reference;
  std::int64_t amount = 0;
  int value_days = 0;  // from the first entry to the value date of the first line
  std::int64_t line_count = 0, entry_count = 0;
  std::vector<ItemView> items = {};
  std::string by = {};  // who made or undid it; empty: the matching
  Micros at = 0;
  std::int64_t fee = 0;  // what its entries have more than its lines
};
/// Why they belong together, in a sentence or two.
Text why_matched(const MatchView& match);

/// book balance + lines that are not in the books − entries that are not at the bank + opening difference =
/// the bank's balance. All at the end of one day in UTC, and in minor units.
struct Proof {
  static constexpr std::size_t items_max = 100'000;  // of each side

  Account account;
  std::string day = {};
  std::int64_t book_balance = 0, open_lines = 0, open_entries = 0, opening_difference = 0;  // sums
  std::int64_t open_fees = 0;  // The part of `open_lines` that is fees of matched lines.
  std::int64_t open_line_count = 0, open_entry_count = 0;
  std::optional<std::int64_t> bank_balance = {};  // nothing: no statement has a balance for this day
  std::string bank_day = {};                      // of that balance; before `day` if a statement is missing
  bool evidence = false;                          // that statement is
  std::vector<ItemView> items = {};

  /// What the open items do not explain. It is 0 unless a statement is missing or wrong.
  std::optional<std::int64_t> unexplained() const;
};

/// The result of one comparison for one account: a row of reconciliation_reports.
struct ReconciliationReport {
  std::int64_t id = 0;
  Micros at = 0;
  Proof proof;             // of the last day that a statement has, without its items
  std::int64_t lines = 0;  // of the 31 days until then
  std::int64_t unmatched_lines = 0, unmatched_entries = 0, suggestions = 0, breaks = 0;
  std::int64_t lost = 0;  // payments with a reference of ours that the books do not have
};

}  // namespace settled
