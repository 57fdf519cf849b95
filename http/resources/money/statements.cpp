// The statement of an account: its entries on a day with what they were for, as JSON or as a file for
// spreadsheets.
#include "api/accounts.hpp"
#include "domain/bank.hpp"
#include "formats/sheets/csv.hpp"
#include "http/call.hpp"
#include "http/json/account_fields.hpp"
#include "http/resources/resources.hpp"
#include "http/tasks.hpp"
#include "text/catalogue/accounts.hpp"
#include "text/catalogue/requests.hpp"
#include "text/time.hpp"

#include <algorithm>
#include <cstdlib>
#include <sstream>
#include <string>
#include <string_view>

namespace settled {
namespace {
/// The other bank of the payment, or the beneficiary of a payout.
const std::string& counterparty(const StatementLine& line, const Account& account) {
  const auto own = account.phone ? account.phone.text() : account.bank;
  return line.kind == "payout" || one_bank(line.from_bank, own) ? line.to_bank : line.from_bank;
}

// This and the next write one page. The first has the beginning of the text, and the last its end.
void statement_line_shape(Shape out, const StatementLine& line, const Account& account) {
  EntryView entry = line.entry;
  entry.counterparty = counterparty(line, account);
  entry.reference = line.reference;
  out.extends(with(entry_shape, entry, account.currency));
  out.text("kind", line.kind, {.like = "settlement|funding|compensation|netting"});
  out.text_or_null("obligation_id", line.obligation_id);
  out.text_or_null("bank_reference", line.bank_reference);
  out.text_or_null("purpose", line.purpose);
  out.text_or_null("value_date", line.value_date, {.format = "date"});
}

void statement_shape(Shape out, const Account& account, const ReadStatement& period,
                     const StatementFound& found) {
  out.named("Statement");
  out.object("account", with(account_shape, account));
  out.time("from", period.from);
  out.time("to", period.to);
  out.amount("opening_balance", found.opening, account.currency);
  out.list("entries", found.lines, with(statement_line_shape, account));
  out.amount("closing_balance", found.closing, account.currency);
}

/// A long statement comes in pieces. Only the first has what is before the entries, and only the last the
/// end.
std::string statement_piece(const Account& account, const ReadStatement& period,
                            const StatementFound& found) {
  constexpr std::string_view entries = R"("entries":[)";
  auto json = shaped(statement_shape, account, period, found);
  if (!found.rest.empty()) json.erase(json.rfind(']'));
  if (!period.rest.empty())
    json.replace(0, json.find(entries) + entries.size(), found.lines.empty() ? "" : ",");
  return json;
}

std::string csv_of(const Account& account, const ReadStatement& period, const StatementFound& found,
                   Lang lang) {
  std::ostringstream text;
  CsvWriter csv(text, lang);
  const auto amount = [&](std::int64_t minor) { csv.number(format_amount(minor, account.currency)); };

  const auto balance = [&](Micros at, const Text& what, std::int64_t minor) {
    csv.text(rfc3339(at)).text("").text(what.in(lang));
    for (int i = 0; i < 7; ++i) csv.text("");
    amount(minor);
    csv.text("");
    csv.end_row();
  };
  if (period.rest.empty()) {
    text << "\xEF\xBB\xBF";  // so that spreadsheets read it as UTF-8
    for (const Text& title :
         {say_account("column_time"), say_account("column_value_date"), say_account("column_kind"),
          say_account("column_counterparty"), say_account("column_obligation"),
          say_account("column_reference"), say_account("column_bank_reference"),
          say_account("column_purpose"), say_account("column_debit"), say_account("column_credit"),
          say_account("column_balance"), say_account("column_journal")})
      csv.text(title.in(lang));
    csv.end_row();
    balance(period.from, say_account("opening_balance"), found.opening);
  }
  for (const StatementLine& line : found.lines) {
    csv.text(rfc3339(line.entry.at)).text(line.value_date).text(line.kind).text(counterparty(line, account));
    csv.text(line.obligation_id).text(line.reference).text(line.bank_reference).text(line.purpose);
    if (line.entry.amount < 0) csv.text("");
    amount(std::abs(line.entry.amount));
    if (line.entry.amount > 0) csv.text("");
    amount(line.entry.balance_after);
    csv.text(line.entry.journal);
    csv.end_row();
  }
  if (found.rest.empty()) balance(period.to, say_account("closing_balance"), found.closing);
  return std::move(text).str();
}

struct StatementAsked {
  ReadStatement period;
  bool csv = false;
};

Response page_of_statement(const Account& account, const StatementAsked& asked, const StatementFound& found,
                           Lang lang) {
  Response response;
  if (!asked.csv) {
    response.body = statement_piece(account, asked.period, found);
    return response;
  }
  response.content_type = "text/csv; charset=utf-8";
  const auto owner = account.phone ? account.phone.text().substr(1) : account.bank;
  response.headers.emplace_back(
      "Content-Disposition", "attachment; filename=\"" + std::string(to_string(account.kind)) + '-' + owner +
                                 '-' + std::string(account.currency.code()) + '-' +
                                 rfc3339(asked.period.from).substr(0, 10) + ".csv\"");
  response.body = csv_of(account, asked.period, found, lang);
  return response;
}

/// Asks for a page of entries, which is written on a thread of its own. Other lists get their turn between
/// two pages.
Task read_entries(Account account, StatementAsked asked) {
  return [account = std::move(account), asked](FrontContext context, const PendingPtr& asker) {
    context.search<StatementFound>(
        asked.period, asker,
        [=](PendingRequest& t, const StatementFound& found) {
          StatementAsked next = asked;
          next.period.rest = found.rest;
          const auto rest = found.rest.empty() ? nullptr : t.continued(context, read_entries(account, next));
          context.answer_later(asker, [=](PendingRequest& one) {
            auto response = page_of_statement(account, asked, found, one.lang);
            response.rest = rest;
            one.answer(std::move(response));
          });
        },
        say_request("from_and_to"));
  };
}

/// A day, or the time between two moments.
ReadStatement period_of(Call& call, const Query& query) {
  ReadStatement period{
      .account = {}, .from = time_filter(call, query, "from"), .to = time_filter(call, query, "to", true)};
  const auto date = time_filter(call, query, "date");
  if (date != 0 && (period.from != 0 || period.to != 0))
    call.errors.push_back(not_allowed("date", query["date"], say_request("date_or_times")));
  if (period.from == 0 && period.to == 0) {
    period.from = (date != 0 ? date : call.now) / one_day * one_day;
    period.to = period.from + one_day;
  }
  if (period.to == 0) period.to = call.now;
  if (period.from >= period.to && call.errors.empty())
    call.errors.push_back(
        not_allowed("from", rfc3339(period.from), say_request("before_time", rfc3339(period.to))));
  return period;
}

Task statement(Call& call) {
  const auto query = query_of(call, {"date", "from", "to", "format"});
  const auto id = id_in_path<AccountId>(call);
  if (!query || !id) return {};
  StatementAsked asked{.period = period_of(call, *query)};
  asked.period.account = *id;
  const auto& format = (*query)["format"];
  if (!format.empty() && format != "json" && format != "csv")
    call.errors.push_back(not_allowed("format", format, verbatim("json, csv")));
  const auto* accept = call.request.header("accept");
  asked.csv = format == "csv" || (format.empty() && accept && accept->find("text/csv") != accept->npos);
  return [asked](FrontContext context, const PendingPtr& asker) {
    find_account(context, asker, asked.period.account,
                 [=](const Account& account) { read_entries(account, asked)(context, asker); });
  };
}
}  // namespace

Resource statement_resource() {
  return {.shapes = {described<statement_shape>},
          .routes = {{.method = "GET",
                      .pattern = "/api/v1/accounts/{id}/statement",
                      .summary = "The entries of an account on a day, with its balances before and after",
                      .needs = Scope::accounts_read,
                      .answer = "Statement|text/csv",
                      .parameters = {"day", "from", "to", "format"},
                      .refusals = {Errc::not_found, Errc::search_too_long, Errc::archived},
                      .read = statement,
                      .answered_by = AnsweredBy::any_node}}};
}
}  // namespace settled
