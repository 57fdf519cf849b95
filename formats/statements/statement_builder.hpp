// What the readers of all formats share: it adds up the entries, checks the statement, and hands both on.
#pragma once
#include "formats/statements/statement_file.hpp"

#include <array>

namespace settled {

/// A line of the file, and what stands there.
struct FilePlace {
  std::size_t line = 0;
  std::string tag = {};
};

/// What the bank says about all credits, or all debits, of a statement.
struct StatedTotal {
  FilePlace place;
  std::optional<std::size_t> count = {};
  std::optional<BankAmount> sum = {};
};

class StatementBuilder {
 public:
  StatementBuilder(const StatementSink& sink, const StatementLimits& limits) : sink_(sink), limits_(limits) {}

  /// Problems and refusals name this file of a ZIP file, until the next call. Empty: none.
  void begin_file(std::string name) { file_name_ = std::move(name); }
  /// Ends the open statement first.
  BankStatement& begin(StatementFormat format, std::size_t line);
  /// Checks the open statement, if there is one, and hands it on.
  void end();
  bool is_open() const { return is_open_; }
  std::size_t statements() const { return statements_; }
  const StatementLimits& limits() const { return limits_; }

  // REQUIRES: a statement is open.
  BankStatement& statement() { return open_; }
  void error(const FilePlace& place, Text what);
  void warning(const FilePlace& place, Text what);
  /// The first one is the statement's. Another one is an error.
  void take_currency(std::string_view code, const FilePlace& place);
  void take_closing(BankBalance balance, FilePlace place);
  void take_total(bool debits, StatedTotal total);
  void add(BankEntry&& entry, std::string_view tag);

  /// The reader must stop. The first refusal stays.
  void refuse(Refusal why);
  const std::optional<Refusal>& refusal() const { return refusal_; }

 private:
  struct Tally {
    std::size_t count = 0;
    BankAmount sum;
  };
  /// Credits or debits.
  struct Side {
    Tally booked, all;
    std::optional<StatedTotal> stated;
  };
  void add_problem(StatementProblem::Severity severity, const FilePlace& place, Text what);
  void check_balances();
  void check_total(const Side& side);
  void check_sequence();

  const StatementSink& sink_;
  const StatementLimits limits_;
  std::string file_name_;
  BankStatement open_;
  bool is_open_ = false;
  std::optional<int> decimals_;  // of its currency, if that is known
  FilePlace closing_place_;
  std::array<Side, 2> sides_;
  std::size_t statements_ = 0, entries_ = 0;
  std::map<std::string, BankStatement> last_of_account_;
  std::optional<Refusal> refusal_;
};

}  // namespace settled
