#include "http/resources/settling/merchant_reports.hpp"

#include "text/catalogue/house/merchants.hpp"

#include <algorithm>

namespace settled {
namespace {
std::string kind_of_line_in(Lang lang, const std::string& kind) {
  return Text(*std::ranges::find(merchant_catalogue, "line_" + kind, &Phrase::id), {}).in(lang);
}

/// Programs read the English statement, so that has the words of the API.
std::string statement_kind(const std::string& kind, Lang lang) {
  return lang == Lang::en ? kind : kind_of_line_in(lang, kind);
}

std::string statement_time(Micros at, Lang lang) {
  constexpr std::size_t day = 10, clock = 8;
  const auto exact = rfc3339(at);
  return lang == Lang::en ? exact : exact.substr(0, day) + ' ' + exact.substr(day + 1, clock);
}

std::vector<ReportTable> fee_tables(const MerchantFees& fees, Lang lang) {
  std::vector<ReportTable> tables;
  bool begins_table = true;
  for (const auto& [currency, kind, count, gross, fee, tax] : fees.rows) {
    if (begins_table)
      tables.push_back({.titles = {verbatim(std::string(currency.code())), say_merchant("fees_count"),
                                   say_merchant("fees_gross"), say_merchant("fees_fee"),
                                   say_merchant("fees_tax"), say_merchant("fees_total")},
                        .texts = 1});
    begins_table = kind.empty();
    tables.back().rows.push_back({kind_of_line_in(lang, kind.empty() ? "total" : kind), std::to_string(count),
                                  format_amount(gross, currency), format_amount(fee, currency),
                                  format_amount(tax, currency), format_amount(fee + tax, currency)});
  }
  return tables;
}
}  // namespace

CellRows merchant_statement_rows(const MerchantSettlement& settlement, const MerchantLinePage& page,
                                 bool is_first, Lang lang) {
  const Currency currency = settlement.amount.currency;
  const SheetCell code{std::string(currency.code())};
  CellRows rows;
  if (is_first) rows.push_back(title_cells(say_merchant("statement_titles"), lang));
  for (const MerchantLine& line : page.items)
    rows.push_back({{statement_time(line.at, lang)},
                    {statement_kind(line.kind, lang)},
                    {line.id},
                    {line.reference},
                    amount_cell(line.gross(), currency),
                    amount_cell(line.fee, currency),
                    amount_cell(line.tax, currency),
                    amount_cell(line.net, currency),
                    code});
  if (page.next != 0) return rows;
  const auto add_sum = [&](const char* kind, std::int64_t sum) {
    rows.push_back({{},
                    {statement_kind(kind, lang)},
                    {settlement.payout.text()},
                    {},
                    {},
                    {},
                    {},
                    amount_cell(sum, currency),
                    code});
  };
  add_sum("opening_balance", settlement.opening());
  add_sum("closing_balance", settlement.closing);
  for (const auto& [kind, sum] : {std::pair("reserve", settlement.reserve),
                                  {"payout_fee", settlement.payout_fee},
                                  {"kept", settlement.kept_otherwise()}})
    if (sum != 0) add_sum(kind, sum);
  add_sum("paid_out", settlement.amount.minor);
  return rows;
}

std::string merchant_fees_report(const MerchantFees& fees, const std::string& month, bool month_has_ended,
                                 const ReportForm& form) {
  const Text title = say_merchant("fees_title", month);
  std::vector<Text> notes{say_merchant("fees_of", fees.name, fees.id)};
  if (!month_has_ended) notes.push_back(say_merchant("fees_so_far"));
  if (fees.rows.empty()) notes.push_back(say_merchant("fees_none"));
  const auto tables = fee_tables(fees, form.lang);
  if (form.format == ReportForm::Format::csv) {
    std::vector heading{title.in(form.lang)};
    for (const Text& note : notes) heading.push_back(note.in(form.lang));
    return report_csv(heading, tables, form.lang);
  }
  ReportPage page(title, form.lang);
  for (const Text& note : notes) page.paragraph(note);
  for (const ReportTable& table : tables) page.table(table);
  return page.done();
}

}  // namespace settled
