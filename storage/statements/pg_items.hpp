// What the files of this folder share: the two sides of a comparison as SQL, and how their values are read.
#pragma once
#include "domain/reconciliation/statement_store.hpp"
#include "storage/database_url.hpp"
#include "storage/pg/pg_columns.hpp"
#include "storage/pg/pg_results.hpp"
#include "storage/pg/spare_sessions.hpp"

#include <pqxx/pqxx>

#include <string>

namespace settled {

/// Returns the item of a row of `breaks`, or nothing if that break is not about a statement.
inline std::optional<ItemName> item_in(const pqxx::row& row) {
  return ItemName::from(row["item_kind"].c_str(), row["item_id"].as<std::int64_t>(0));
}

/// One transaction, which sees one state of the database.
class StatementWork {
 public:
  explicit StatementWork(PgConnection& db) : tx_(own_.emplace(db)), db_(db) {}
  /// REQUIRES: `tx` has one snapshot.
  StatementWork(PgConnection& db, pqxx::transaction_base& tx) : tx_(tx), db_(db) {}

  template <class... Values>
  pqxx::result run(const std::string& sql, const Values&... values) {
    return tx_.exec_params(sql, values...);
  }
  template <class... Values>
  pqxx::row one(const std::string& sql, const Values&... values) {
    return tx_.exec_params1(sql, values...);
  }
  void commit() {
    tx_.commit();
    db_.expect_replicated();
  }
  pqxx::transaction_base& transaction() { return tx_; }
  pg_conn* handle() const { return db_.handle(); }

 private:
  std::optional<pqxx::transaction<pqxx::repeatable_read>> own_;
  pqxx::transaction_base& tx_;
  PgConnection& db_;
};

/// A session for long transactions, which uses one core.
BorrowedSession connect_for_statements(const DatabaseUrl& database_url);

/// Subqueries. The lines of all statements, with `day`, `evidence` and the columns of their statement.
extern const std::string lines_sql;
/// The final statements of evidence that have a balance.
extern const std::string balanced_statements_sql;
/// The entries of all accounts, with `day` and what their journal says.
extern const std::string entries_sql;
/// The open lines of the account $1 whose ids are in the array $2.
inline constexpr const char* asked_lines_sql =
    "select * from reconciliation_open_items where account_id = $1 and is_line and id in (select "
    "unnest($2::bigint[]))";
inline constexpr const char* matches_to_copy =
    "reconciliation_matches(account_id, amount, first_day, last_day, state, reason, lines, entries, fee, "
    "fee_group, fee_of)";
/// "from …": each line `i.id` of the query `ids` as `v`, with the facts of the statement that speaks for it.
std::string best_lines_of(const std::string& ids);
/// A condition: the line `i.id`, or a repeat of it, stands in one of the balanced statements.
std::string stands_beside_a_balance();
/// A condition: the statement `s` of the file `f` is evidence, and reaches beyond a restore of this time.
std::string is_later_than(std::string_view restored_at);
/// A subquery: the fundings of the customer's account $1 from 31 days before this date on, with `at`,
/// `amount` and `reference`. `proved`: it follows from a line that stands beside a balance.
std::string fundings_around(const std::string& date);

/// "from … where …": each row `w` of another file of evidence which says that the line `v` has failed.
std::string failures_of_line();

/// A sum that fits into our numbers, whatever a file says. Null becomes 0.
std::string bounded(const std::string& sum);
/// The DayNumber of a date, and the date of a parameter that is one.
std::string day_number(const std::string& date);
std::string date_of(const std::string& day);

inline std::int64_t number_in(const pqxx::field& field) { return integer_from<std::int64_t>(text_of(field)); }

/// "{1,2,3}", and back.
std::string array_text(std::span<const std::int64_t> numbers);
std::vector<std::int64_t> numbers_in(const pqxx::field& array);

/// Nothing: we have no such account at a bank.
std::optional<Account> read_our_account(StatementWork& work, AccountId id);

/// The rows of a query for `ids`, for people. `ids` has the account as $1, and may use $2.
std::vector<ItemView> view_lines(StatementWork& work, const Account& account, const std::string& ids,
                                 const std::string& second, const std::string& where = "true");
std::vector<ItemView> view_entries(StatementWork& work, const Account& account, const std::string& ids,
                                   const std::string& second, const std::string& where = "true");

/// Ends the matches that `which` selects among those in the state matched: their items are open again,
/// and their fees leave their groups.
/// `change` is "delete from reconciliation_matches", or an update of it.
std::string reopening(const std::string& change, const std::string& which);

}  // namespace settled
