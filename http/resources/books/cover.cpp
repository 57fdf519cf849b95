// Whether customers' money is covered (docs/guides/treasury.md).
#include "http/answers.hpp"
#include "http/call.hpp"
#include "http/resources/books/book_rows.hpp"
#include "http/resources/books/cover_reports.hpp"
#include "http/resources/resources.hpp"
#include "http/sheet_answer.hpp"
#include "http/tasks.hpp"
#include "text/catalogue/house/books.hpp"
#include "text/whole_number.hpp"

namespace settled {
namespace {
Text cover_in_words(const Cover& cover) {
  const auto code = cover.currency.code();
  const auto day = to_string(cover.day),
             difference = format_for_people(std::abs(as_balance(cover.surplus())), cover.currency);
  switch (cover.state()) {
    case CoverState::covered:
      return say_books("is_covered", day, difference);
    case CoverState::shortfall:
      return say_books("is_short", day, difference);
    case CoverState::missing:
      break;
  }
  return cover.accounts.empty() ? say_books("none_marked", code)
                                : say_books("cover_lacks_statement", code, day);
}

void stated_shape(Shape out, const StatedBalance& one) {
  out.text("account", one.account.id.text());
  out.text("name", one.account.name);
  out.text("bank", one.account.bank);
  out.text_or_null("balance", one.balance ? format_total(*one.balance, one.account.currency) : "",
                   {"As the bank states it. Null: its statement is missing."});
  out.text_or_null("statement", one.statement, {"Null beside a balance: the operator's API has stated it."});
  out.text_or_null("sha256", one.sha256, {"Of that file or answer."});
  out.time("received_at", one.stated_at);
  out.flag("idle", one.is_idle,
           {"The bank has sent no statement for this day. The next one opens with the balance of the one "
            "before."});
}

void cover_shape(Shape out, const CoverView& view, Lang lang) {
  const Cover& cover = view.cover;
  const Currency currency = cover.currency;
  out.named("Cover");
  out.currency(currency);
  out.text("date", to_string(cover.day), {.format = "date"});
  out.flag("day_has_ended", view.day_has_ended);
  out.text("state", to_string(cover.state()),
           {.says = "missing: a statement is, or no account is marked as safeguarding.",
            .one_of = "covered|shortfall|missing"});
  out.text("sentence", cover_in_words(cover).in(lang));
  total_row(out, "owed", cover.owed(), currency, "To customers.");
  total_row(out, "held", cover.held(), currency, "The stated balances, and what is in transit between them.");
  out.text_or_null("surplus",
                   cover.state() == CoverState::missing ? "" : format_total(cover.surplus(), currency),
                   {"Below zero: the shortfall."});
  out.object("owed_in", [&] {
    total_row(out, "wallets", cover.wallets, currency);
    total_row(out, "vostros", cover.vostros, currency);
    total_row(out, "payments_in_transit", cover.payments_in_transit, currency);
    total_row(out, "suspense", cover.suspense, currency);
  });
  out.list("corrections", cover.corrections,
           [&](const auto& one) {
             const auto& [key, items] = one;
             out.text("account", key.first.text());
             out.text("kind", to_string(key.second),
                      {.one_of = "not_debited|not_credited|debited|credited|unexplained"});
             out.text("sentence", correction_in_words(key.second).in(lang));
             out.number("count", items.count);
             total_row(out, "amount", items.amount, currency);
           },
           {"The open items that move what we owe to the bank's day. In owed_in, suspense includes the kinds "
            "credited and unexplained, and payments_in_transit the others."});
  out.list("accounts", cover.accounts, stated_shape, {"The safeguarding accounts."});
  out.number("transit_days", cover.transit_days, {"For so many business days, money in transit counts."});
  out.list("in_transit", cover.in_transit, [&](const Cover::InTransit& one) {
    out.text("transfer", one.transfer.text());
    out.amount("amount", one.amount, currency, {"Below zero: both balances have it."});
    day_row(out, "debited_on", one.debited);
  });
  total_row(out, "fees_not_swept", view.fees_not_swept, currency, "Now.");
  out.object("unbacked_fundings",
             [&] {
               out.number("count", view.funding_count);
               total_row(out, "amount", view.funding_sum, currency);
               out.list("newest", view.fundings,
                        [&](const ClearingEntry& one) {
                          out.text("journal", one.journal.text());
                          out.text("account", one.account.text());
                          out.amount("amount", one.amount, currency);
                          out.text_or_null("reference", one.reference);
                          out.time("at", one.at);
                        },
                        {"At most 100."});
             },
             {"Fundings by hand that no statement has shown by now."});
}

std::optional<Date> day_of_cover(Call& call, const Query& query) {
  const auto day = day_in_query(call, query, "date");
  if (day > utc_day_of(call.now))
    call.errors.push_back(not_allowed("date", query["date"], say_books("today_or_earlier")));
  return day;
}

std::optional<Days> period_of_cover(Call& call, const Query& query) {
  constexpr std::chrono::days longest{366};
  if (query["period"].empty() && query["from"].empty() && query["to"].empty()) return std::nullopt;
  Days days = days_in_query(call, query);
  days.last = std::min(days.last, utc_day_of(call.now));
  if (!query["date"].empty())
    call.errors.push_back(not_allowed("date", query["date"], say_books("period_or_date")));
  else if (days.first > days.last)
    call.errors.push_back(not_allowed("from", to_string(days.first), say_books("today_or_earlier")));
  else if (days.last - days.first >= longest)
    call.errors.push_back(not_allowed("from", to_string(days.first), say_books("period_of_a_year")));
  return days;
}

Task show_cover(Call& call) {
  const auto query =
      query_of(call, {"date", "period", "from", "to", "currency", "format", "lang", "limit", "cursor"});
  if (!query) return {};
  const ReadCover question{day_of_cover(call, *query), currency_filter(call, *query),
                           period_of_cover(call, *query)};
  const auto show = [skipped = number_cursor_of(call, *query), limit = limit_of(call, *query),
                     form = report_form_of(call, *query), period = question.period,
                     today = utc_day_of(call.now)](PendingRequest& asker, const CoversFound& found) {
    if (form.format == ReportForm::Format::json)
      return answer_part(asker, found.all, skipped, limit, with(cover_shape, form.lang));
    const Date day = found.all.empty() ? today : found.all.front().cover.day;
    const Days days = period.value_or(Days{day, day});
    answer_tables(asker, form, file_name_of("safeguarding", days),
                  say_books("check_title", to_string(days.first), to_string(days.last)),
                  {say_books("check_note")},
                  period ? tables_of_period(found.all, form.lang) : tables_of_day(found.all, form.lang));
  };
  return ask<CoversFound>(&FrontActors::bookkeeper, question, show, &FrontLimits::job_max);
}

/// The last page ends with what is owed outside customers' accounts, and with the total.
Task read_balances_page(const ReadCustomerBalances& question, const std::shared_ptr<const Cover>& cover,
                        Lang lang) {
  return [=](FrontContext context, const PendingPtr& asker) {
    const auto show = [=](PendingRequest& one, const CustomerBalances& page) {
      const bool is_first = !question.after;
      auto next = question;
      next.after = page.next;
      auto response = csv_response("balances-" + to_string(question.day),
                                   customer_balance_rows(page, *cover, is_first, lang), lang, is_first);
      if (page.next) response.rest = one.continued(context, read_balances_page(next, cover, lang));
      one.answer(std::move(response));
    };
    context.ask<CustomerBalances>(&FrontActors::bookkeeper, question, asker, show, &FrontLimits::job_max);
  };
}

Task export_customer_balances(Call& call) {
  const auto query = query_of(call, {"date", "currency", "lang"});
  if (!query) return {};
  const ReadCover question{day_of_cover(call, *query), currency_filter(call, *query)};
  if ((*query)["currency"].empty())
    call.errors.push_back(not_allowed("currency", "", say_books("a_currency_code")));
  if (question.day >= utc_day_of(call.now))
    call.errors.push_back(not_allowed("date", (*query)["date"], say_books("period_that_ended")));
  return [question, lang = lang_of(call, *query), yesterday = utc_day_of(call.now - one_day)](
             FrontContext context, const PendingPtr& asker) {
    const Date day = question.day.value_or(yesterday);
    const auto begin = [=](PendingRequest&, CoversFound& found) {
      const Currency currency = *currency_from(question.currency);
      const auto cover = std::make_shared<const Cover>(
          found.all.empty() ? Cover{currency, day} : std::move(found.all.front().cover));
      read_balances_page({day, currency}, cover, lang)(context, asker);
    };
    context.ask<CoversFound>(&FrontActors::bookkeeper, ReadCover{day, question.currency}, asker, begin,
                             &FrontLimits::job_max);
  };
}

Task show_cover_proof(Call& call) {
  const auto query = query_of(call, {"date", "version"});
  if (!query) return {};
  const auto& asked = (*query)["version"];
  const int version = whole_number_in<int>(asked).value_or(0);
  if (version < 1 && !asked.empty())
    call.errors.push_back(not_allowed("version", asked, verbatim("1, 2, 3 …")));
  const auto show = [](PendingRequest& asker, CoverProof& proof) {
    if (proof.text.empty())
      return asker.refuse(nothing_here(say_books("no_such_proof", to_string(proof.day))));
    asker.answer(file_response("cover-" + to_string(proof.day) + ".evidence", "text/plain; charset=utf-8",
                               std::move(proof.text)));
  };
  return ask<CoverProof>(&FrontActors::bookkeeper, ReadCoverProof{day_of_cover(call, *query), version}, show,
                         &FrontLimits::job_max);
}
}  // namespace

Resource cover_resource() {
  return {.shapes = {described<cover_shape>},
          .routes = {
              {.method = "GET",
               .pattern = "/api/v1/cover",
               .summary = "What we owe customers, against what banks say that they hold for them",
               .needs = Scope::operations_read,
               .answer = "[Cover]",
               .parameters = {"cover_date", "in_period", "first_day", "last_day", "currency", "report_format",
                              "lang"},
               .refusals = {Errc::archived},
               .read = show_cover},
              {.method = "GET",
               .pattern = "/api/v1/cover/balances",
               .summary = "Customers' balances at the end of a past day, which add up to what its check says "
                          "that we owed",
               .needs = Scope::operations_read,
               .answer = "text/csv",
               .parameters = {"balances_date", "currency", "lang"},
               .refusals = {Errc::archived},
               .read = export_customer_balances},
              {.method = "GET",
               .pattern = "/api/v1/cover/proof",
               .summary = "The signed proof of a day's cover",
               .needs = Scope::operations_read,
               .answer = "text/plain",
               .parameters = {"cover_date", "proof_version"},
               .refusals = {Errc::not_found, Errc::archived},
               .read = show_cover_proof},
          }};
}
}  // namespace settled
