// The income statement, and the margin on payments (docs/guides/accounting.md).
#include "formats/ledger_export.hpp"
#include "http/answers.hpp"
#include "http/resources/books/book_rows.hpp"
#include "http/resources/resources.hpp"
#include "http/tasks.hpp"

namespace settled {
namespace {
/// The accounts of one currency that make its result. Revenue and expenses are both positive.
struct Income {
  struct Line {
    LedgerAccount account = {};
    std::string number = {}, name = {};
    Total amount = 0;
  };
  Currency currency = {};
  std::vector<Line> revenue = {}, expenses = {};

  static Total sum_of(const std::vector<Line>& lines) {
    Total sum = 0;
    for (const Line& one : lines) sum += one.amount;
    return sum;
  }
  Total result() const { return sum_of(revenue) - sum_of(expenses); }
};

std::vector<Income> incomes_of(const TrialBalance& balance, Lang lang) {
  std::vector<Income> all;
  for (const auto& [account, row] : balance.in_chart_order()) {
    const bool is_revenue = class_of(account.kind) == AccountClass::revenue;
    if (!is_revenue && class_of(account.kind) != AccountClass::expense) continue;
    if (all.empty() || all.back().currency != account.currency) all.push_back({account.currency});
    (is_revenue ? all.back().revenue : all.back().expenses)
        .push_back({account, balance.chart.number_of(account), account_title(account, balance, lang),
                    is_revenue ? row.credits - row.debits : row.debits - row.credits});
  }
  return all;
}

void period_rows(Shape out, Days days) {
  out.text("from", to_string(days.first), {.format = "date"});
  out.text("to", to_string(days.last), {.format = "date"});
}

void income_shape(Shape out, const TrialBalance& balance, Lang lang) {
  out.named("IncomeStatement");
  period_rows(out, balance.days);
  out.flag("closed", balance.closed, {"A closing has fixed these figures."});
  out.list("currencies", incomes_of(balance, lang), [&](const Income& income) {
    const auto line_rows = [&](const Income::Line& line) {
      out.text("account", line.account.id.text());
      out.text_or_null("number", line.number, {"In your chart of accounts."});
      out.text("name", line.name);
      total_row(out, "amount", line.amount, income.currency);
    };
    out.currency(income.currency);
    out.list("revenue", income.revenue, line_rows);
    out.list("expenses", income.expenses, line_rows);
    total_row(out, "result", income.result(), income.currency, "Below zero: a loss.");
  });
}

ReportTable income_table(const Income& income, Lang lang) {
  ReportTable table{.titles = {verbatim(""), verbatim(""), verbatim(std::string(income.currency.code()))},
                    .texts = 2};
  const auto add_sum = [&](const Text& title, Total sum) {
    table.rows.push_back({"", title.in(lang), format_total(sum, income.currency)});
  };
  for (const auto& [title, lines] : {std::pair(say_books("income_revenue"), &income.revenue),
                                     {say_books("income_expenses"), &income.expenses}}) {
    for (const Income::Line& one : *lines)
      table.rows.push_back({one.number, one.name, format_total(one.amount, income.currency)});
    add_sum(title, Income::sum_of(*lines));
  }
  add_sum(say_books("income_result"), income.result());
  return table;
}

Task show_income(Call& call) {
  const auto query = query_of(call, {"period", "from", "to", "format", "lang"});
  if (!query) return {};
  const auto show = [form = report_form_of(call, *query)](PendingRequest& asker,
                                                          const TrialBalanceFound& found) {
    const TrialBalance& balance = found.balance;
    if (form.format == ReportForm::Format::json)
      return answer_with(asker, 200, income_shape, balance, form.lang);
    std::vector<ReportTable> tables;
    for (const Income& one : incomes_of(balance, form.lang)) tables.push_back(income_table(one, form.lang));
    answer_tables(asker, form, file_name_of("income", balance.days),
                  say_books("income_title", to_string(balance.days.first), to_string(balance.days.last)), {},
                  tables);
  };
  return ask_for_much<TrialBalanceFound>(&FrontActors::bookkeeper,
                                         ReadTrialBalance{days_in_query(call, *query)}, show);
}

void margins_shape(Shape out, const Margins& margins, const ReadMargins& question) {
  out.named("Margins");
  period_rows(out, question.days);
  out.text("by", question.by_merchant ? "merchant" : "operator", {.one_of = "operator|merchant"});
  out.list("rows", margins.rows, [&](const Margins::Row& row) {
    out.text_or_null("of", row.of, {"A bank or an operator, or a merchant. Null: the fees that have none."});
    out.currency(row.currency);
    total_row(out, "earned", row.earned, row.currency, "Without tax, and less what refunds gave back.");
    total_row(out, "paid", row.paid, row.currency, "As accepted statements state them.");
    total_row(out, "margin", row.earned - row.paid, row.currency);
  });
}

std::vector<ReportTable> margin_tables(const Margins& margins, Lang lang) {
  std::map<Currency, std::vector<Margins::Row>> by_currency;
  for (const Margins::Row& row : margins.rows) by_currency[row.currency].push_back(row);
  std::vector<ReportTable> tables;
  for (auto& [currency, rows] : by_currency) {
    Margins::Row total{currency, "Total"};
    for (const Margins::Row& row : rows) {
      total.earned += row.earned;
      total.paid += row.paid;
    }
    rows.push_back(total);
    ReportTable& table =
        tables.emplace_back(ReportTable{{verbatim(std::string(currency.code())), say_books("margin_earned"),
                                         say_books("margin_paid"), say_books("margin_margin")},
                                        1});
    for (const Margins::Row& row : rows)
      table.rows.push_back({row.of.empty() ? say_books("margin_other").in(lang) : row.of,
                            format_total(row.earned, currency), format_total(row.paid, currency),
                            format_total(row.earned - row.paid, currency)});
  }
  return tables;
}

Task show_margins(Call& call) {
  const auto query = query_of(call, {"period", "from", "to", "by", "format", "lang"});
  if (!query) return {};
  const ReadMargins question{days_in_query(call, *query),
                             choice_in_query(call, *query, "by", "operator, merchant") == "merchant"};
  const auto show = [question, form = report_form_of(call, *query)](PendingRequest& asker,
                                                                    const Margins& margins) {
    if (form.format == ReportForm::Format::json)
      return answer_with(asker, 200, margins_shape, margins, question);
    const Days days = question.days;
    answer_tables(asker, form, file_name_of("margins", days),
                  say_books("margin_title", to_string(days.first), to_string(days.last)),
                  {say_books("margin_note")}, margin_tables(margins, form.lang));
  };
  return ask<Margins>(&FrontActors::bookkeeper, question, show, &FrontLimits::job_max);
}
}  // namespace

Resource income_resource() {
  return {.shapes = {described<income_shape>, described<margins_shape>},
          .routes = {
              {.method = "GET",
               .pattern = "/api/v1/income-statement",
               .summary = "Revenue, expenses and the result of a period",
               .needs = Scope::operations_read,
               .answer = "IncomeStatement",
               .parameters = {"in_period", "first_day", "last_day", "report_format", "lang"},
               .refusals = {Errc::archived},
               .read = show_income},
              {.method = "GET",
               .pattern = "/api/v1/margins",
               .summary = "Fees earned, fees paid and the margin, by operator or by merchant",
               .needs = Scope::operations_read,
               .answer = "Margins",
               .parameters = {"in_period", "first_day", "last_day", "margins_by", "report_format", "lang"},
               .refusals = {Errc::archived},
               .read = show_margins},
          }};
}

}  // namespace settled
