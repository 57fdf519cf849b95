#include "http/resources/books/cover_reports.hpp"

#include "http/sheet_answer.hpp"
#include "text/catalogue/house/books.hpp"

namespace settled {
namespace {
std::string result_in_words(const Cover& cover, Lang lang) {
  return Text(phrase_in(books_catalogue, "cover_is_" + std::string(to_string(cover.state()))), {}).in(lang);
}

/// Returns an empty text while a statement is missing.
std::string if_proved(const Cover& cover, Total figure) {
  return cover.state() == CoverState::missing ? "" : format_total(figure, cover.currency);
}

ReportTable table_of_day(const Cover& cover, Lang lang) {
  ReportTable table{.titles = {verbatim(to_string(cover.day)), verbatim(std::string(cover.currency.code()))},
                    .texts = 1};
  const auto add = [&](const Text& what, Total amount) {
    table.rows.push_back({what.in(lang), format_total(amount, cover.currency)});
  };
  add(say_books("ledger_wallet"), cover.wallets);
  add(say_books("ledger_vostro"), cover.vostros);
  add(say_books("ledger_transit"), cover.payments_in_transit);
  add(say_books("ledger_suspense"), cover.suspense);
  add(say_books("ctl_owed"), cover.owed());
  for (const auto& [key, items] : cover.corrections)
    add(say_books("check_of_which", correction_in_words(key.second)), items.amount);
  for (const StatedBalance& one : cover.accounts)
    table.rows.push_back(
        {(one.account.name.empty() ? one.account.bank : one.account.name) + ' ' + one.account.external_id,
         one.balance ? format_total(*one.balance, cover.currency) : ""});
  for (const Cover::InTransit& one : cover.in_transit) add(say_books("ledger_own_transit"), one.amount);
  table.rows.push_back({say_books("ctl_held").in(lang), if_proved(cover, cover.held())});
  table.rows.push_back({say_books("check_surplus").in(lang) + " (" + result_in_words(cover, lang) + ')',
                        if_proved(cover, cover.surplus())});
  return table;
}
}  // namespace

Text correction_in_words(CorrectionKind kind) {
  return {phrase_in(books_catalogue, "correction_" + std::string(to_string(kind))), {}};
}

std::vector<ReportTable> tables_of_day(const std::vector<CoverView>& checks, Lang lang) {
  std::vector<ReportTable> tables;
  tables.reserve(checks.size());
  for (const CoverView& one : checks) tables.push_back(table_of_day(one.cover, lang));
  return tables;
}

std::vector<ReportTable> tables_of_period(const std::vector<CoverView>& checks, Lang lang) {
  std::map<Currency, ReportTable> by_currency;
  for (const CoverView& one : checks) {
    const Cover& cover = one.cover;
    by_currency[cover.currency].rows.push_back(
        {to_string(cover.day), result_in_words(cover, lang), format_total(cover.owed(), cover.currency),
         if_proved(cover, cover.held()), if_proved(cover, cover.surplus())});
  }
  std::vector<ReportTable> tables;
  tables.reserve(by_currency.size());
  for (auto& [currency, table] : by_currency)
    tables.push_back({{verbatim(std::string(currency.code())), say_books("check_result"),
                       say_books("ctl_owed"), say_books("ctl_held"), say_books("check_surplus")},
                      2,
                      std::move(table.rows)});
  return tables;
}

CellRows customer_balance_rows(const CustomerBalances& page, const Cover& cover, bool is_first, Lang lang) {
  const Currency currency = cover.currency;
  const SheetCell code{std::string(currency.code())};
  CellRows rows;
  if (is_first) rows.push_back(title_cells(say_books("balances_titles"), lang));
  for (const Account& one : page.accounts)
    rows.push_back({{one.id.text()},
                    {std::string(to_string(one.kind))},
                    {one.name},
                    {one.phone ? one.phone.text() : one.bank},
                    {one.owner},
                    amount_cell(one.balance, currency),
                    amount_cell(std::max<std::int64_t>(0, one.balance), currency),
                    code});
  if (page.next) return rows;
  const auto add = [&](std::string account, std::string kind, const Text& name, Total owed) {
    rows.push_back({{std::move(account)},
                    {std::move(kind)},
                    {name.in(lang)},
                    {},
                    {},
                    {},
                    {format_total(owed, currency), SheetCell::Kind::number},
                    code});
  };
  Total in_transit = cover.payments_in_transit, in_suspense = cover.suspense;
  for (const auto& [key, items] : cover.corrections) {
    add(key.first.text(), std::string(to_string(key.second)), correction_in_words(key.second), items.amount);
    (counts_as_suspense(key.second) ? in_suspense : in_transit) -= items.amount;
  }
  if (in_transit != 0) add("", "transit", say_books("ledger_transit"), in_transit);
  if (in_suspense != 0) add("", "suspense", say_books("ledger_suspense"), in_suspense);
  add("", "total", say_books("ctl_owed"), cover.owed());
  return rows;
}

}  // namespace settled
