// Reads a file of statements whole, for the tests of its readers.
#pragma once
#include "formats/statements/statement_file.hpp"

#include <boost/test/unit_test.hpp>

#include <string>
#include <vector>

namespace settled::tests {

struct WholeStatement : BankStatement {
  std::vector<BankEntry> entries;

  /// "-150000 2500.5"
  std::string amounts() const {
    std::string all;
    for (const BankEntry& entry : entries) all += (all.empty() ? "" : " ") + entry.amount.text();
    return all;
  }
  /// "100 to 50"; "?" for one that is missing.
  std::string balances() const {
    return (opening ? opening->amount.text() : "?") + " to " + (closing ? closing->amount.text() : "?");
  }
  /// A line for each: "error 7 :62F: The entries lead to …".
  std::string findings() const {
    std::string all;
    for (const StatementProblem& one : problems)
      all += (one.severity == StatementProblem::Severity::error ? "error " : "warning ") +
             std::to_string(one.line) + ' ' + one.tag + ' ' + one.text.in(Lang::en) + '\n';
    return all;
  }
};

struct WholeStatementFile : StatementFile {
  std::vector<WholeStatement> statements;

  std::string why_refused() const {
    return refusal ? refusal->detail.in(Lang::en) + ' ' + refusal->allowed.in(Lang::en) : "";
  }
  bool has_errors() const {
    return refusal || std::ranges::any_of(statements, [](const auto& one) { return one.errors > 0; });
  }
};

inline WholeStatementFile statements_in(std::string content, const StatementChoices& choices = {},
                                        const StatementLimits& limits = {}) {
  std::vector<WholeStatement> statements;
  std::vector<BankEntry> entries;
  const StatementSink sink{[&](BankEntry&& entry) { entries.push_back(std::move(entry)); },
                           [&](BankStatement&& one) {
                             statements.push_back({std::move(one), std::exchange(entries, {})});
                           }};
  auto file = read_statements(FileBytes(std::move(content)), choices, sink, limits);
  BOOST_REQUIRE_MESSAGE(entries.empty(), "each entry is followed by its statement");
  return {std::move(file), std::move(statements)};
}

inline WholeStatement only_statement_in(std::string content, const StatementChoices& choices = {}) {
  auto file = statements_in(std::move(content), choices);
  BOOST_REQUIRE_EQUAL(file.why_refused(), "");
  BOOST_REQUIRE_EQUAL(file.statements.size(), 1U);
  return std::move(file.statements.front());
}

/// `answers` are pairs such as {"debits", "negative"} and {"status_column", "F"}.
inline StatementChoices answered(
    std::initializer_list<std::pair<std::string_view, std::string_view>> answers) {
  constexpr std::string_view column = "_column";
  StatementChoices choices;
  for (const auto& [name, value] : answers)
    if (name.ends_with(column))
      choices.sheet.table.columns[std::string(name.substr(0, name.size() - column.size()))] = value;
    else
      BOOST_REQUIRE(!set_choice(choices.sheet, name, value));
  return choices;
}

/// The booked amounts of each statement, with its balances and its errors; or what the refusal asks for.
inline std::string reading_of(const std::string& content, const StatementChoices& choices = {}) {
  const auto file = statements_in(content, choices);
  if (file.refusal) return "asks " + file.refusal->field;
  std::string all;
  for (WholeStatement one : file.statements) {
    std::erase_if(one.entries, [](const BankEntry& entry) { return entry.status != EntryStatus::booked; });
    all +=
        (all.empty() ? "" : "; ") + (one.opening || one.closing ? one.balances() + ": " : "") + one.amounts();
    if (one.errors > 0) all += ' ' + one.findings();
  }
  return all;
}

inline bool begins(const std::string& text, std::string_view start) { return text.starts_with(start); }
inline bool mentions(const std::string& text, std::string_view part) { return text.find(part) != text.npos; }

/// REQUIRES: the text has `old`.
inline std::string with_replaced(std::string text, std::string_view old, std::string_view with) {
  BOOST_REQUIRE(mentions(text, old));
  for (auto at = text.find(old); at != text.npos; at = text.find(old, at + with.size()))
    text.replace(at, old.size(), with);
  return text;
}

}  // namespace settled::tests
