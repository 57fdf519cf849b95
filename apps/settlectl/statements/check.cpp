// settlectl statement check: reads a bank's file without a server, and says what is wrong with it.
#include "apps/settlectl/command_line.hpp"
#include "apps/settlectl/statements/sheet_terminal.hpp"
#include "apps/settlectl/statements/statement_commands.hpp"
#include "apps/settlectl/terminal.hpp"
#include "domain/money.hpp"
#include "formats/statements/statement_file.hpp"
#include "formats/statements/statement_json.hpp"
#include "text/catalogue/banks/statements.hpp"
#include "text/json/json_text.hpp"
#include "text/sentence.hpp"

#include <CLI/CLI.hpp>

#include <cstdio>

namespace settled::ctl {
namespace {
struct StatementCheckFlags {
  std::string file, account, currency;
  SheetFlags sheet;
  std::size_t shown = 20;
};

/// One object on one line. It is written while the file is read.
class StatementsAsJson {
 public:
  void take(const BankEntry& entry) {
    if (has_entries_) entries_ += ',';
    has_entries_ = true;
    entries_ += entry_json(entry);
    if (entries_.size() < held_bytes_max) return;
    // The balances of a long statement come after its entries, as in the file.
    if (!std::exchange(is_long_, true)) write(next_statement() + R"("entries":[)");
    write(entries_);
    entries_.clear();
  }

  void take(const BankStatement& statement) {
    JsonObject own;
    append_statement_members(own, statement, own_lang());
    auto text = (is_long_ ? entries_ + "]," : next_statement()).append(own.members());
    if (!is_long_) text.append(R"(,"entries":[)").append(entries_).append(1, ']');
    write(text + '}');
    entries_.clear();
    is_long_ = has_entries_ = false;
  }

  void finish(const StatementFile& file, bool ok) const {
    JsonObject text;
    text.open("columns", '{');
    for (const auto& [field, title] : file.reading.columns) text.text(field, title);
    text.close('}');
    append_reading_members(text, file.reading);
    text.text_or_null("refusal",
                      file.refusal ? sentences(file.refusal->detail, file.refusal->allowed, own_lang()) : "");
    text.flag("ok", ok);
    write((statements_ == 0 ? R"({"statements":[],)" : "],") + std::string(text.members()) + "}\n");
  }

 private:
  static constexpr std::size_t held_bytes_max = 1U << 20U;
  static void write(const std::string& text) { std::fwrite(text.data(), 1, text.size(), stdout); }
  std::string next_statement() { return statements_++ == 0 ? R"({"statements":[{)" : ",{"; }

  std::string entries_;
  std::size_t statements_ = 0;
  bool has_entries_ = false, is_long_ = false;
};

class StatementsForPeople {
 public:
  explicit StatementsForPeople(std::size_t shown) : shown_(shown) {}

  void take(const BankEntry& entry) {
    if (rows_.size() == shown_) return;
    const auto& [references, other, text, return_reason] = entry.details;
    std::string what = text;
    const auto note = [&what](const Text& words) {
      what.append(what.empty() ? "(" : " (") += in_own(words) + ')';
    };
    if (!entry.parts.empty()) note(say_statement("entry_of_parts", entry.parts.size()));
    if (entry.status != EntryStatus::booked) note(say_statement("entry_not_booked"));
    if (entry.reversal) note(say_statement("entry_reversal"));
    const auto either = [](const std::string& one, const std::string& another) {
      return one.empty() ? another : one;
    };
    rows_.push_back({std::to_string(entry.line), either(entry.booking_date, entry.value_date),
                     shown(entry.amount, entry.currency),
                     either(references.end_to_end, either(references.owner, references.bank)),
                     either(other.name, other.account), what});
  }

  void take(const BankStatement& statement) {
    std::string title =
        std::string(to_string(statement.format)) + "  " + statement.account + "  " + statement.currency;
    if (!statement.number.empty())
      title += "  " +
               in_own(say_statement("statement_number",
                                    statement.number + (statement.page.empty() ? "" : '/' + statement.page)));
    print(verbatim(title));
    print_entries(statement.entry_count);
    print_sums(statement);
    for (const StatementProblem& problem : statement.problems) print_problem(problem);
    if (const auto all = statement.errors + statement.warnings; all > statement.problems.size())
      print(say_statement("more_problems", all - statement.problems.size()));
    print(verbatim(""));
  }

 private:
  static std::string shown(BankAmount amount, std::string_view currency) {
    return grouped(amount.text(decimals_of(currency)));
  }

  void print_entries(std::size_t all) {
    Table table({right(say_statement("head_file_line")), say_statement("head_entry_date"),
                 right(say_statement("head_entry_amount")), say_statement("head_entry_reference"),
                 say_statement("head_counterparty"), say_statement("head_entry_text")});
    for (auto& row : rows_) table.add(std::move(row));
    if (!rows_.empty()) table.print();
    if (all > rows_.size())
      print(say_statement("more_entries", grouped(static_cast<long long>(all - rows_.size()))));
    rows_.clear();
  }

  static void print_sums(const BankStatement& statement) {
    const auto of = [&statement](BankAmount amount) { return shown(amount, statement.currency); };
    const auto counts = statement.counts.value_or(BankStatement::Counts{});
    print(say_statement("sums_counted", counts.credits, of(statement.credits), counts.debits,
                        of(statement.debits)));
    if (!statement.opening || !statement.closing) return;
    const bool agree = statement.balances_agree().value_or(false);
    print(say_statement("sums_and_balances", of(statement.opening->amount), of(statement.credits),
                        of(statement.debits), agree ? "=" : "≠", of(statement.closing->amount)),
          agree ? Colour::green : Colour::red);
  }

  static void print_problem(const StatementProblem& problem) {
    const auto place = std::to_string(problem.line) + (problem.tag.empty() ? "" : " (" + problem.tag + ')');
    print_line(problem.severity == StatementProblem::Severity::error
                   ? say_statement("error_in_line", place, problem.text)
                   : say_statement("warning_in_line", place, problem.text));
  }

  const std::size_t shown_;
  std::vector<std::vector<std::string>> rows_;
};

int check_statement_file(const Context& context, const StatementCheckFlags& o) {
  if (const auto known = currency_from(o.currency); !known && !o.currency.empty())
    throw Stop(exit_usage,
               "--currency: " + sentences(known.refusal().detail, known.refusal().allowed, own_lang()));
  const StatementChoices choices{mapping_of(o.sheet), o.account, o.currency};
  StatementsAsJson as_json;
  StatementsForPeople for_people(o.shown);
  std::size_t statements = 0, errors = 0, warnings = 0;
  const auto show = [&](const auto& read) { context.json ? as_json.take(read) : for_people.take(read); };
  const auto take_statement = [&](const BankStatement& statement) {
    ++statements;
    errors += statement.errors;
    warnings += statement.warnings;
    show(statement);
  };
  const auto file =
      read_statements(open_input(o.file, StatementLimits().file_bytes_max), choices, {show, take_statement});
  if (context.json) as_json.finish(file, errors == 0 && !file.refusal);
  if (!context.json) print_reading(file.reading);
  if (const auto& why = file.refusal)
    throw Stop(exit_data, o.file + ": " + sentences(why->detail, why->allowed, own_lang()));
  if (!context.json) print(say_statement("statements_checked", statements, errors, warnings));
  return errors == 0 ? exit_ok : exit_failed;
}
}  // namespace

void add_statement_check(CLI::App& statement, Line& line) {
  const auto o = std::make_shared<StatementCheckFlags>();
  auto* check = command(statement, "check", "Read a statement file and check its sums; needs no server",
                        "  settlectl statement check statement.sta\n"
                        "  settlectl statement check camt053.xml --json\n"
                        "  settlectl statement check releve.xlsx --currency XOF --column text=Objet\n\n"
                        "Exit codes: 0 no error, perhaps warnings; 1 a statement has errors; 65 the file is "
                        "refused.\n");
  check->add_option("FILE", o->file, "MT940, MT942, MT950, camt.052, .053, .054, CSV, .xlsx or a ZIP of them")
      ->required();
  check->add_option("--entries", o->shown, "Show so many entries of each statement; --json has all")
      ->check(CLI::Range(0, 100'000))
      ->capture_default_str();
  check->add_option("--account", o->account, "The account of a sheet that does not name it");
  check->add_option("--currency", o->currency, "The currency of a sheet that does not name it");
  add_sheet_flags(*check, o->sheet);
  check->callback([&line, o] { line.run = [&line, o] { return check_statement_file(line.context, *o); }; });
}
}  // namespace settled::ctl
