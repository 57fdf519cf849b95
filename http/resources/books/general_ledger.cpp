// Trial balance, journal and closing (docs/guides/accounting.md).
#include "formats/ledger_export.hpp"
#include "http/answers.hpp"
#include "http/call.hpp"
#include "http/json/json_in_operating.hpp"
#include "http/json/json_words.hpp"
#include "http/resources/books/book_rows.hpp"
#include "http/resources/resources.hpp"
#include "http/resources/setup/records.hpp"
#include "http/sheet_answer.hpp"
#include "http/tasks.hpp"
#include "text/catalogue/general.hpp"
#include "text/catalogue/house/books.hpp"

namespace settled {
namespace {
constexpr const char* hledger_type = "text/plain; charset=utf-8";

/// An accounting package would take such a file, and miss those lines.
bool refused_for_gaps(PendingRequest& asker, const TrialBalance& balance) {
  std::string gaps;
  for (const std::string& one : balance.gaps()) gaps.append(gaps.empty() ? "" : ", ").append(one);
  if (!gaps.empty())
    asker.decline(
        {Errc::chart_gap, "", say_books("chart_lacks", gaps), verbatim("PUT /api/v1/records/chart/default")});
  return !gaps.empty();
}

void figure_rows(Shape out, const TrialBalance::Row& row, Currency currency) {
  out.currency(currency);
  total_row(out, "opening", row.opening, currency, "A debit balance is positive.");
  total_row(out, "debits", row.debits, currency);
  total_row(out, "credits", row.credits, currency);
  total_row(out, "closing", row.closing(), currency);
}

void trial_balance_shape(Shape out, const TrialBalance& balance, Lang lang) {
  out.named("TrialBalance");
  out.text("from", to_string(balance.days.first), {.format = "date"});
  out.text("to", to_string(balance.days.last), {.format = "date"});
  out.flag("closed", balance.closed, {"The period is closed, so these figures are final."});
  out.list("accounts", balance.in_chart_order(), [&](const auto& one) {
    const auto& [account, row] = one;
    out.id_or_null("account", account.id, {"Null: all wallets, or all vostros."});
    out.text("kind", to_string(account.kind), {.as = "AccountKind"});
    out.text("name", account_title(account, balance, lang));
    out.text_or_null("number", balance.chart.number_of(account), {"In the institution's chart."});
    out.text("path", balance.chart.path_of(account), {"Its name in hledger's format."});
    figure_rows(out, row, account.currency);
  });
  out.list("totals", balance.totals(), [&](const auto& one) { figure_rows(out, one.second, one.first); });
  out.texts("chart_gaps", balance.gaps(),
            {"The accounts without a number. While there are any, files are refused."});
}

Task show_trial_balance(Call& call) {
  const auto query = query_of(call, {"period", "from", "to", "format", "lang"});
  if (!query) return {};
  const auto show = [format = choice_in_query(call, *query, "format", "json, csv, xlsx, hledger"),
                     lang = lang_of(call, *query)](PendingRequest& asker, const TrialBalanceFound& found) {
    const TrialBalance& balance = found.balance;
    if (format == "json") return answer_with(asker, 200, trial_balance_shape, balance, lang);
    if (refused_for_gaps(asker, balance)) return;
    const auto name = file_name_of("balance", balance.days);
    if (format == "hledger")
      return asker.answer(
          file_response(name + ".journal", hledger_type, hledger_trial_balance(balance, lang)));
    const auto rows = trial_balance_rows(balance, lang);
    asker.answer(format == "csv" ? csv_response(name, rows, lang) : workbook_response(name, rows));
  };
  return ask_for_much<TrialBalanceFound>(&FrontActors::bookkeeper,
                                         ReadTrialBalance{days_in_query(call, *query)}, show);
}

/// Only one actor at a time has it: the front while a page is read, and then the answer maker.
struct JournalExport {
  std::string format;
  Lang lang = Lang::en;
  TrialBalance balance = {};
  std::vector<PostedJournal> journals = {};  // that are not written yet
  std::size_t lines = 0;
  bool begun = false;

  Response write() {
    const bool first = !std::exchange(begun, true);
    const auto name = file_name_of("journal", balance.days);
    if (format == "hledger") {
      auto text = first ? hledger_opening(balance, lang) : "";
      for (const PostedJournal& one : std::exchange(journals, {}))
        add_hledger_entry(text, one, balance.chart);
      return file_response(name + ".journal", hledger_type, std::move(text));
    }
    CellRows rows;
    auto csv = csv_response(name, {}, lang, first);
    // Cells take ten times the room of their text, and one journal may have very many lines.
    const auto write_rows = [&] {
      csv.body += csv_response(name, std::exchange(rows, {}), lang, false).body;
    };
    if (first) rows.push_back(journal_titles(lang));
    for (const PostedJournal& one : std::exchange(journals, {}))
      for (const auto& line : one.lines) {
        rows.push_back(journal_row(one, line, balance, lang));
        if (format == "csv" && rows.size() == 1'000) write_rows();
      }
    if (format != "csv") return workbook_response(name, rows);
    write_rows();
    return csv;
  }
};
using JournalExportPtr = std::shared_ptr<JournalExport>;

Task read_journal_page(const JournalExportPtr& job, const ReadJournal& question);

void take_journal_page(const FrontContext& context, const PendingPtr& asker, const JournalExportPtr& job,
                       JournalPage page) {
  const bool as_workbook = job->format == "xlsx";
  for (PostedJournal& one : page.journals) {
    job->lines += one.lines.size();
    job->journals.push_back(std::move(one));
  }
  if (as_workbook && job->lines > workbook_rows_max) return asker->decline(workbook_too_long());
  if (page.next && (as_workbook || job->journals.empty()))
    return read_journal_page(job, *page.next)(context, asker);
  const auto rest = page.next ? asker->continued(context, read_journal_page(job, *page.next)) : nullptr;
  context.answer_later(asker, [=](PendingRequest& one) {
    auto response = job->write();
    response.rest = rest;
    one.answer(std::move(response));
  });
}

Task read_journal_page(const JournalExportPtr& job, const ReadJournal& question) {
  return [=](FrontContext context, const PendingPtr& asker) {
    const auto take = [=](PendingRequest&, JournalPage& page) {
      take_journal_page(context, asker, job, std::move(page));
    };
    context.ask<JournalPage>(&FrontActors::bookkeeper, question, asker, take, &FrontLimits::job_max);
  };
}

Task export_journal(Call& call) {
  const auto query = query_of(call, {"period", "from", "to", "format", "by", "lang"});
  if (!query) return {};
  const auto job = std::make_shared<JournalExport>(
      JournalExport{choice_in_query(call, *query, "format", "csv, xlsx, hledger"), lang_of(call, *query)});
  const bool by_day = choice_in_query(call, *query, "by", "entry, day") == "day";
  return [=, days = days_in_query(call, *query)](FrontContext context, const PendingPtr& asker) {
    context.ask<TrialBalanceFound>(
        &FrontActors::bookkeeper, ReadTrialBalance{days}, asker,
        [=](PendingRequest& t, TrialBalanceFound& found) {
          if (refused_for_gaps(t, found.balance)) return;
          job->balance = std::move(found.balance);
          if (by_day) return take_journal_page(context, asker, job, {journals_by_day(found.sums)});
          read_journal_page(job, {utc_start_of(days.first), std::min(found.at, utc_end_of(days.last))})(
              context, asker);
        });
  };
}

/// `closed_by`: the record that has closed it, or a later period. Null: it is open.
void closing_shape(Shape out, const Closing& closing, const Record* closed_by, bool waits, Lang lang) {
  const Record decision = closed_by ? *closed_by : Record{};
  const auto* not_closed = waits ? "proposed" : "open";
  out.named("Closing");
  out.text("period", closing.period);
  out.text("state", closed_by && !waits ? "closed" : not_closed, {.one_of = "open|proposed|closed"});
  approval_row(out, waits, approval_of_record(closing_type.name, closing.period));
  out.text_or_null("closed_with", decision.name, {"This period, or another one that ends no earlier."});
  out.text_or_null("requested_by", decision.changed_by);
  out.text_or_null("approved_by", decision.approved_by);
  out.time("closed_at", decision.at);
  out.text("figures", closing.figures,
           {"The SHA-256 of all debits and credits up to its end, account by account."});
  out.list("turnover", closing.turnover, [&](const Closing::Debits& one) {
    out.text("amount", one.amount, {.as = "AmountText"});
    out.currency(one.currency);
  });
  out.list(
      "open", closing.open,
      [&](const Closing::Open& one) {
        out.text("kind", one.kind,
                 {.like = "cover|statements|breaks|suspense|fundings|own_transfers|payments|entries|short_"
                          "days|unproved_days"});
        out.number("count", one.count);
        out.only_if(!one.days.empty())
            .texts("days", one.days, {"Each is a day and a currency: 2027-03-08 XOF."});
        out.text("sentence", one.kind.empty() ? "" : open_in_words(one).in(lang));
      },
      {"What is not finished, or was not when the closing was asked for. None of it prevents a closing."});
}

Task show_closing(Call& call) {
  query_of(call);
  const std::string period(call.slot()), kind(closing_type.name);
  return [=, last = days_of(call, period, "path:period").last](FrontContext context,
                                                               const PendingPtr& asker) {
    context.ask<RecordsFound>(
        &FrontActors::ledger, ReadRecords{kind, ""}, asker,
        [=](PendingRequest& t, const RecordsFound& found) {
          if (const Record* own = found.records.in_force(kind, period, std::numeric_limits<Micros>::max()))
            return answer_with(t, 200, closing_shape, closing_from(*own), own, false, t.lang);
          const auto show = [=, records = found.records](PendingRequest& one, const Closing& now) {
            answer_with(one, 200, closing_shape, now,
                        is_closed(records, last) ? last_closing(records) : nullptr,
                        records.proposed(kind, period) != nullptr, one.lang);
          };
          context.ask<Closing>(&FrontActors::bookkeeper, ReadClosing{period}, asker, show,
                               &FrontLimits::job_max);
        });
  };
}

Task close_period(Call& call) {
  const ChangeRecord change{.caller = call.acting(),
                            .kind = std::string(closing_type.name),
                            .name = std::string(call.slot()),
                            .value = {},
                            .reason = read_body<reason_body>(call).value_or("")};
  days_of(call, change.name, "path:period");
  return [change, now = call.now](FrontContext context, const PendingPtr& asker) {
    const auto propose = [=](PendingRequest&, const Closing& closing) {
      auto whole = change;
      whole.value = value_of(closing);
      change_record(whole, now)(context, asker);
    };
    context.ask<Closing>(&FrontActors::bookkeeper, ReadClosing{change.name}, asker, propose,
                         &FrontLimits::job_max);
  };
}
}  // namespace

Resource general_ledger_resource() {
  return {.shapes = {described<trial_balance_shape>, described<closing_shape>},
          .routes = {
              {.method = "GET",
               .pattern = "/api/v1/trial-balance",
               .summary = "Balances and turnover of a period",
               .needs = Scope::operations_read,
               .answer = "TrialBalance|text/csv|text/plain|file/xlsx",
               .parameters = {"in_period", "first_day", "last_day", "balance_format", "lang"},
               .refusals = {Errc::chart_gap, Errc::archived},
               .read = show_trial_balance},
              {.method = "GET",
               .pattern = "/api/v1/journal",
               .summary = "The journal of a period as a file",
               .needs = Scope::operations_read,
               .answer = "text/csv|text/plain|file/xlsx",
               .parameters = {"in_period", "first_day", "last_day", "journal_format", "journal_by", "lang"},
               .refusals = {Errc::chart_gap, Errc::archived},
               .read = export_journal},
              {.method = "GET",
               .pattern = "/api/v1/closings/{period}",
               .summary = "Whether a day or a month is closed, and what is still open",
               .needs = Scope::operations_read,
               .answer = "Closing",
               .refusals = {Errc::invalid_value, Errc::archived},
               .read = show_closing},
              {.method = "POST",
               .pattern = "/api/v1/closings/{period}",
               .summary = "Ask to close a day or a month, which another person approves",
               .needs = Scope::reconciliation_write,
               .control = Control::two_people,
               .body = "Reason",
               .status = 202,
               .answer = "RecordStory",
               .refusals = {Errc::period_closed, Errc::illegal_transition, Errc::archived},
               .read = close_period,
               .by_person = true},
          }};
}
}  // namespace settled
