// Whether customers' money is covered (docs/guides/treasury.md).
#include "http/answers.hpp"
#include "http/call.hpp"
#include "http/resources/books/book_rows.hpp"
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
  out.list("accounts", cover.accounts, stated_shape, {"The safeguarding accounts."});
  out.number("transit_days", cover.transit_days, {"For so many days an own transfer counts."});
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

Task show_cover(Call& call) {
  const auto query = query_of(call, {"date", "currency", "limit", "cursor"});
  if (!query) return {};
  const auto show = [skipped = number_cursor_of(call, *query), limit = limit_of(call, *query)](
                        PendingRequest& asker, const CoversFound& found) {
    answer_part(asker, found.all, skipped, limit, with(cover_shape, asker.lang));
  };
  return ask<CoversFound>(&FrontActors::bookkeeper,
                          ReadCover{day_of_cover(call, *query), currency_filter(call, *query)}, show,
                          &FrontLimits::job_max);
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
               .parameters = {"cover_date", "currency"},
               .refusals = {Errc::archived},
               .read = show_cover},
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
