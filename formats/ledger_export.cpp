#include "formats/ledger_export.hpp"

#include "text/catalogue/house/books.hpp"

#include <set>

namespace settled {
namespace {
void add_sides(std::vector<SheetCell>& row, Total debit, Total credit, Currency currency) {
  for (const Total side : {debit, credit})
    row.push_back(side > 0 ? SheetCell{format_total(side, currency), SheetCell::Kind::number} : SheetCell{});
}

std::vector<SheetCell> titles_in(const Text& all, Lang lang) {
  std::vector<SheetCell> titles(1);
  for (const char c : all.in(lang))
    if (c == '|')
      titles.emplace_back();
    else
      titles.back().text += c;
  return titles;
}

/// Without what would end the line, or begin a comment or a tag.
std::string as_description(std::string text) {
  std::ranges::replace_if(
      text, [](unsigned char c) { return c < ' ' || c == ';' || c == ':'; }, ' ');
  return text;
}
}  // namespace

std::string account_title(const LedgerAccount& account, const TrialBalance& balance, Lang lang) {
  const auto row = balance.rows.find(account);
  const std::string kind(to_string(account.kind));
  auto name = row == balance.rows.end() ? "" : row->second.name;
  if (!name.empty() && name != kind && account.kind != AccountKind::clearing) return name;
  return Text(phrase_in(books_catalogue, "ledger_" + kind), {}).in(lang);
}

CellRows trial_balance_rows(const TrialBalance& balance, Lang lang) {
  CellRows rows{titles_in(say_books("trial_balance_titles"), lang)};
  for (const auto& [currency, total] : balance.totals()) {
    const std::string code(currency.code());
    Total opening = 0, closing = 0;  // of one side; the other follows from the total
    for (const auto& [account, one] : balance.in_chart_order()) {
      if (account.currency != currency) continue;
      rows.push_back({{balance.chart.number_of(account)},
                      {account_title(account, balance, lang)},
                      {std::string(to_string(account.kind))},
                      {account.id ? account.id.text() : ""},
                      {code}});
      add_sides(rows.back(), one.opening, -one.opening, currency);
      add_sides(rows.back(), one.debits, one.credits, currency);
      add_sides(rows.back(), one.closing(), -one.closing(), currency);
      opening += std::max<Total>(0, one.opening);
      closing += std::max<Total>(0, one.closing());
    }
    rows.push_back({{}, {"Total"}, {}, {}, {code}});
    add_sides(rows.back(), opening, opening - total.opening, currency);
    add_sides(rows.back(), total.debits, total.credits, currency);
    add_sides(rows.back(), closing, closing - total.closing(), currency);
  }
  return rows;
}

std::vector<SheetCell> journal_titles(Lang lang) { return titles_in(say_books("journal_titles"), lang); }

std::vector<SheetCell> journal_row(const PostedJournal& journal, const PostedJournal::Line& line,
                                   const TrialBalance& balance, Lang lang) {
  const auto& [account, customer, amount] = line;
  const AccountId id = customer ? customer : account.id;
  std::vector<SheetCell> row{{to_string(journal.day)},
                             {journal.id},
                             {journal.type},
                             {balance.chart.number_of(account)},
                             {account_title(account, balance, lang)},
                             {id ? id.text() : ""}};
  add_sides(row, amount, -amount, account.currency);
  row.insert(
      row.end(),
      {{std::string(account.currency.code())}, {journal.reference}, {journal.text}, {journal.value_date}});
  return row;
}

std::string hledger_opening(const TrialBalance& balance, Lang lang) {
  std::string text;
  for (const auto& [currency, total] : balance.totals())
    text.append("commodity 1000.")
        .append(static_cast<std::size_t>(currency.exponent()), '0')
        .append(" ")
        .append(currency.code())
        .append("\n");
  PostedJournal opening{balance.days.first, "opening", say_books("opening_balances").in(lang)};
  std::set<std::string> declared;
  for (const auto& [account, row] : balance.in_chart_order()) {
    if (const auto path = balance.chart.path_of(account); declared.insert(path).second)
      text.append("account ")
          .append(path)
          .append("  ; ")
          .append(as_description(account_title(account, balance, lang)))
          .append(", type: ")
          .append(1, static_cast<char>(class_of(account.kind)))
          .append("\n");
    if (row.opening != 0) opening.lines.push_back({account, {}, row.opening});
  }
  add_hledger_entry(text, opening, balance.chart);
  return text;
}

void add_hledger_entry(std::string& text, const PostedJournal& journal, const Chart& chart) {
  if (journal.lines.empty()) return;
  text.append("\n")
      .append(to_string(journal.day))
      .append(" (")
      .append(journal.id)
      .append(") ")
      .append(journal.type);
  for (const std::string& words : {journal.reference, journal.text})
    if (!words.empty()) text.append(" ").append(as_description(words));
  if (!journal.value_date.empty()) text.append("  ; value_date:").append(journal.value_date);
  for (const auto& [account, customer, amount] : journal.lines) {
    text.append("\n    ")
        .append(chart.path_of(account))
        .append("  ")
        .append(format_total(amount, account.currency))
        .append(" ")
        .append(account.currency.code());
    if (customer) text.append("  ; account:").append(customer.text());
  }
  text += '\n';
}

std::string hledger_trial_balance(const TrialBalance& balance, Lang lang) {
  PostedJournal turnover{balance.days.last, "turnover", say_books("turnover").in(lang)};
  for (const auto& [account, row] : balance.rows)
    for (const Total amount : {row.debits, -row.credits})
      if (amount != 0) turnover.lines.push_back({account, {}, amount});
  auto text = hledger_opening(balance, lang);
  add_hledger_entry(text, turnover, balance.chart);
  return text;
}
}  // namespace settled
