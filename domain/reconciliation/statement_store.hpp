// Where statements and their matches are kept: storage/statements/. Each function is one transaction, and
// throws if the database fails.
#pragma once
#include "domain/bulk/file_bytes.hpp"
#include "domain/reconciliation/differences.hpp"
#include "domain/reconciliation/reconciliation.hpp"
#include "domain/reconciliation/reconciliation_records.hpp"

#include <memory>

namespace settled {

/// Records one file: all of it with `commit`, or nothing.
class StatementWriter {
 public:
  virtual ~StatementWriter() = default;
  /// Withdraws an earlier reading of the same bytes, with the refusals of `withdraw`. REQUIRES: nothing is
  /// added yet.
  virtual std::optional<Refusal> replace(StatementFileId earlier) = 0;
  /// The entries of a statement come before it.
  virtual void add(const BankEntry& entry) = 0;
  virtual void add(const BankStatement& statement, const Account& account) = 0;
  /// Keeps the bytes, too, unless the file has an `object`.
  virtual void commit(const ImportedFile& file, const FileBytes& content) = 0;
};

/// A break that a statement has opened, and that is open or was closed by people.
struct KnownBreak {
  BreakId id;
  std::string kind;
  ItemName item;
  std::int64_t posting = 0;
  AccountId book_to;
  bool open = false;
  SettlementId payment = {};
  /// It is open, its item is not matched, and something that one client can cause would explain it: a
  /// suggestion, or a file that came later and is no evidence.
  bool may_be_explained_away = false;
  /// People have booked nothing for it, and have booked the gap or the line that cancels it.
  bool lacks_its_half = false;
};

/// How the reason begins with which a match by hand closes a break. That break opens again with its item.
inline constexpr std::string_view closed_by_match = "matched by hand: ";

class StatementStore {
 public:
  virtual ~StatementStore() = default;

  /// Our accounts at banks and operators: nostro and treasury.
  virtual std::vector<Account> our_accounts() = 0;
  /// The file with these bytes, unless it was withdrawn. If `fetched`, only one that was fetched.
  virtual std::optional<ImportedFile> file_with(const Digest& hash, bool fetched) = 0;
  virtual std::optional<ImportedFile> file(StatementFileId id) = 0;
  /// REQUIRES: no other function is called while the writer lives.
  virtual std::unique_ptr<StatementWriter> begin_file(StatementFileId id) = 0;
  /// Its lines count no more, and their matches end. Refusals: not_found, illegal_transition.
  virtual std::optional<Refusal> withdraw(StatementFileId id) = 0;
  /// True if an open break would end with it.
  virtual bool has_open_breaks(StatementFileId id) = 0;
  /// True if the match stands, and one of its entries was posted for a line or for a break.
  virtual bool has_a_booking(std::int64_t match) = 0;
  /// The last day for which a statement of the account was fetched.
  virtual std::optional<DayNumber> last_fetched(AccountId account) = 0;
  /// The last day of which entries are archived. Empty: none.
  virtual std::string last_archived_day() = 0;
  /// Makes evidence of the files that two people have accepted, withdraws those that they have taken back,
  /// and notes which notices to the hub a line of evidence shows.
  virtual void take_evidence() = 0;
  virtual std::vector<AccountId> accounts_with_statements() = 0;

  /// Matches what is new or open, and returns the rest. Nothing: the account has never had a statement.
  virtual std::optional<Leftovers> match(const Account& account, const ReconciliationRule& rule) = 0;
  /// Each returns the match. Refusals: not_found, already_resolved, invalid_value.
  virtual Result<MatchView> match_by_hand(const HandMatch& request, const std::string& by) = 0;
  /// Changes nothing. Returns it with the items of its suggestion.
  virtual Result<HandMatch> try_match(const HandMatch& request) = 0;
  virtual Result<MatchView> undo(std::int64_t match, const std::string& by) = 0;

  virtual std::vector<KnownBreak> breaks_of(AccountId account) = 0;
  /// Records the state of the account. Nothing: it has no statement that counts.
  virtual std::optional<ReconciliationReport> report(AccountId account, std::int64_t lost) = 0;
};

/// Keeps files so that nobody can change or delete them.
class ObjectStore {
 public:
  struct Object {
    std::string address, version;
  };
  virtual ~ObjectStore() = default;
  /// Both block, and throw std::runtime_error with the cause.
  virtual Object put(const Digest& hash, const FileBytes& content) = 0;
  virtual std::string read(const Object& object, std::size_t at, std::size_t count) = 0;
};

}  // namespace settled
