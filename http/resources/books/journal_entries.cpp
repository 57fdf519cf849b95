// Journal entries by two people, and the items in suspense that they clear (docs/guides/accounting.md).
#include "domain/rules/funding.hpp"
#include "domain/written/written_amount.hpp"
#include "http/answers.hpp"
#include "http/call.hpp"
#include "http/json/json_words.hpp"
#include "http/resources/books/book_rows.hpp"
#include "http/resources/resources.hpp"
#include "http/tasks.hpp"
#include "security/digest.hpp"
#include "text/catalogue/general.hpp"
#include "text/catalogue/house/books.hpp"
#include "text/encoding/hex.hpp"

namespace settled {
namespace {
JournalEntry::Line entry_line_body(Body& in, Currency currency) {
  in.named("NewEntryLine", {"It has a debit or a credit."});
  JournalEntry::Line line;
  if (const auto account =
          in.text("account", true, {"acc_…, or the kind of an account of the institution, such as cost."})) {
    const auto kind = account_kind_from(*account);
    line.account = AccountId::from(*account).value_or(AccountId{});
    line.kind = kind.value_or(AccountKind::wallet);
    if (!line.account && !names_house_account(line.kind))
      in.refuse_word(
          "account", *account,
          say_books("account_or_kind", "cost, income, tax, equity, suspense, clearing, own_transit"));
  }
  for (const auto& [side, sign] : {std::pair("debit", 1), {"credit", -1}})
    if (const auto amount = in.text(side, false, {.as = "AmountText"}))
      line.amount = sign * in.checked(side, positive_amount(*amount, currency)).value_or(Money{}).minor;
  if (in.given("debit") == in.given("credit"))
    in.refuse("debit", Errc::invalid_value, say_books("debit_or_credit"), {});
  return line;
}

constexpr About about_entry_date{
    "The day in whose figures it counts. It must be open. Left out: the day of its approval."};

ProposeEntry journal_entry_body(Body& in) {
  in.named("NewJournalEntry");
  ProposeEntry request{.reason = in.reason(true)};
  JournalEntry& entry = request.entry;
  entry.currency = in.currency().value_or(Currency{});
  const Text allowed = say_books("lines_allowed", JournalEntry::lines_max);
  if (const auto* lines = in.array("lines", true, allowed, {}, described<entry_line_body>)) {
    if (lines->size() < 2 || lines->size() > JournalEntry::lines_max)
      in.refuse("lines", Errc::invalid_value, say_books("lines_given", lines->size()), allowed);
    for (std::size_t n = 0; n < std::min(lines->size(), JournalEntry::lines_max); ++n)
      if (const auto line =
              in.below<entry_line_body>(&(*lines)[n], "lines/" + std::to_string(n), entry.currency))
        entry.lines.push_back(*line);
  }
  entry.date = in.date("date", false, about_entry_date);
  entry.value_date = in.date("value_date", false, {"The day that it is about, which may be closed."});
  if (entry.value_date && !is_book_day(*entry.value_date))
    in.refuse_word("value_date", in.peek("value_date"), say_books("a_book_day"));
  entry.reference =
      in.line("reference", false, 1, funding_reference_max, {"Of its voucher, or as a statement shows it."})
          .value_or("");
  if (const auto item = in.text("item", false, {"The item that it takes out of suspense, brk_…."})) {
    entry.item = BreakId::from(*item).value_or(BreakId{});
    if (!entry.item) in.refuse_word("item", *item, verbatim("brk_…"));
  }
  if (const auto payment =
          in.text("payment", false, {"The payment or part of which it gives money back, set_…."})) {
    entry.payment = SettlementId::from(*payment).value_or(
        SettlementId{PayoutId::from(*payment).value_or(PayoutId{}).uuid});
    if (!entry.payment) in.refuse_word("payment", *payment, verbatim("set_…"));
  }
  entry.unrelated = in.flag("unrelated", {"It only looks like the refund of a payment."});
  return request;
}

ProposeEntry entry_reversal_body(Body& in) {
  in.named("EntryReversal");
  return {.entry = {.date = in.date("date", false, about_entry_date)}, .reason = in.reason(true)};
}

void entry_line_rows(Shape out, const JournalEntry::Line& line, Currency currency) {
  out.id_or_null("account", line.account);
  out.text("kind", to_string(line.kind), {.as = "AccountKind"});
  out.text_or_null("debit", line.amount > 0 ? format_amount(line.amount, currency) : "");
  out.text_or_null("credit", line.amount < 0 ? format_amount(-line.amount, currency) : "");
}

/// `newest`: the last version of its record.
void journal_entry_shape(Shape out, const Record& newest, const Records& records) {
  const JournalEntry entry = newest.removed() ? JournalEntry{} : journal_entry_from(newest);
  const bool waits = newest.state == RecordState::proposed, posted = newest.state == RecordState::in_force;
  const auto versions = records.history(newest.kind, newest.name);
  const auto shown = waits ? shown_text(newest, records) : "";
  out.named("JournalEntry");
  out.text("id", newest.name,
           {"Also the name of its record of the kind journal_entry, which another person approves."});
  out.text("state", posted ? "posted" : to_string(newest.state), {.one_of = "proposed|posted|rejected"});
  out.text("reason", waits || versions.size() < 2 ? newest.reason : versions[versions.size() - 2].reason);
  out.money({entry.debits(), entry.currency}, {"The sum of its debits."});
  out.list("lines", entry.lines, with(entry_line_rows, entry.currency));
  day_row(out, "date", posted ? entry.date.value_or(utc_day_of(newest.at)) : entry.date);
  day_row(out, "value_date", entry.value_date);
  out.text_or_null("reference", entry.reference);
  out.id_or_null("item", entry.item);
  out.id_or_null("payment", entry.payment);
  out.id_or_null("reverses", entry.reverses);
  out.text("requested_by", newest.changed_by);
  out.text_or_null("decided_by", newest.approved_by);
  out.time("at", newest.at);
  approval_row(out, waits, approval_of_record(newest.kind, newest.name));
  out.object_or_null("proposal", waits, [&] {
    out.text("shown", shown);
    out.text("digest", hex_of(sha256(shown)));
  });
}

void entry_preview_shape(Shape out, const EntryProposed& preview) {
  const Currency currency = preview.entry.currency;
  out.named("EntryPreview");
  out.money({preview.entry.debits(), currency});
  std::size_t n = 0;
  out.list("lines", preview.entry.lines, [&](const JournalEntry::Line& line) {
    const Account account = n < preview.accounts.size() ? preview.accounts[n++] : Account{};
    entry_line_rows(out, line, currency);
    out.text("name", account.name);
    out.amount("balance", account.balance, currency);
    out.amount("balance_after", account.balance + (debit_normal(line.kind) ? line.amount : -line.amount),
               currency);
  });
}

std::vector<Record> newest_versions(const Records& records) {
  std::vector<Record> all;
  for (const auto name : records.names(journal_entry_type.name))
    all.push_back(records.history(journal_entry_type.name, name).back());
  return all;
}

Task ask_for_entry(const Call& call, ProposeEntry request) {
  request.caller = call.acting();
  const bool preview = request.preview;
  return ask<EntryProposed>(
      &FrontActors::ledger, std::move(request), [preview](PendingRequest& asker, const EntryProposed& found) {
        if (refused(asker, found.refusal)) return;
        if (preview) return answer_with(asker, 200, entry_preview_shape, found);
        auto response = json_response(202);
        if (found.replayed) mark_replayed(response);
        response.body = shaped(journal_entry_shape, newest_versions(found.history).at(0), found.history);
        asker.answer(std::move(response));
      });
}

Task propose_entry(Call& call) {
  auto request = read_body<journal_entry_body>(call);
  if (!request) return {};
  request->idempotency_key = *idempotency_key_of(call.request);
  return ask_for_entry(call, std::move(*request));
}

Task preview_entry(Call& call) {
  auto request = read_body<journal_entry_body>(call);
  if (!request) return {};
  request->preview = true;
  return ask_for_entry(call, std::move(*request));
}

Task reverse_entry(Call& call) {
  const auto id = id_in_path<EntryId>(call);
  auto request = read_body<entry_reversal_body>(call);
  if (!id || !request) return {};
  request->entry.reverses = *id;
  return ask_for_entry(call, std::move(*request));
}

Task list_journal_entries(Call& call) {
  const auto query = query_of(call, {"limit", "cursor"});
  if (!query) return {};
  const auto show = [before = number_cursor_of(call, *query), limit = limit_of(call, *query)](
                        PendingRequest& asker, const RecordsFound& found) {
    const auto asked_at = [&](const Record& one) {
      return found.records.history(one.kind, one.name).front().at;
    };
    auto all = newest_versions(found.records);
    std::erase_if(all, [&](const Record& one) { return before != 0 && asked_at(one) >= before; });
    std::ranges::sort(all, std::greater(), asked_at);
    const auto page = std::span(all).first(std::min(all.size(), static_cast<std::size_t>(limit)));
    answer_page(asker, page, page.size() < all.size() ? asked_at(page.back()) : 0,
                with(journal_entry_shape, found.records));
  };
  return ask_for_much<RecordsFound>(&FrontActors::ledger,
                                    ReadRecords{std::string(journal_entry_type.name), ""}, show);
}

Task show_journal_entry(Call& call) {
  query_of(call);
  const auto name = id_in_path<EntryId>(call).value_or(EntryId{}).text();
  return ask<RecordsFound>(&FrontActors::ledger, ReadRecords{std::string(journal_entry_type.name), name},
                           [name](PendingRequest& asker, const RecordsFound& found) {
                             const auto versions = newest_versions(found.records);
                             if (versions.empty())
                               return asker.refuse(nothing_here(say_books("no_entry", name)));
                             answer_with(asker, 200, journal_entry_shape, versions.front(), found.records);
                           });
}

void suspense_item_shape(Shape out, const SuspenseFound::Item& item, Micros now) {
  out.named("SuspenseItem");
  out.id_or_null("item", item.id,
                 {"The break that has put it there. Null: the part of the balance that no break explains."});
  out.text("side", item.amount.minor > 0 ? "credit" : "debit",
           {.says = "A credit is somebody's money, and a debit is a loss.", .one_of = "credit|debit"});
  out.money({std::abs(item.amount.minor), item.amount.currency});
  out.text_or_null("kind", item.kind);
  out.text_or_null("bank", item.bank);
  out.text_or_null("reference", item.reference);
  out.id_or_null("payment", item.payment);
  out.text_or_null("detail", item.detail);
  out.time("since", item.since);
  out.number_or_null("age_days", item.since != 0, (now - item.since) / one_day);
}

Task list_suspense(Call& call) {
  const auto query = query_of(call, {"limit", "cursor"});
  if (!query) return {};
  const auto show = [skipped = number_cursor_of(call, *query), limit = limit_of(call, *query),
                     now = call.now](PendingRequest& asker, const SuspenseFound& found) {
    answer_part(asker, found.items, skipped, limit, with(suspense_item_shape, now));
  };
  return ask<SuspenseFound>(&FrontActors::bookkeeper, ReadSuspense{}, show);
}
}  // namespace

Resource journal_entry_resource() {
  const auto refusals =
      with_amount({Errc::unbalanced, Errc::period_closed, Errc::unknown_account, Errc::account_closed,
                   Errc::account_unavailable, Errc::currency_mismatch, Errc::insufficient_funds,
                   Errc::amount_above_max, Errc::blocked_party, Errc::not_found, Errc::already_resolved,
                   Errc::illegal_transition, Errc::reference_exists});
  return {.shapes = {described<journal_entry_body>, described<entry_reversal_body>,
                     described<journal_entry_shape>, described<entry_preview_shape>,
                     described<suspense_item_shape>},
          .routes = {
              {.method = "POST",
               .pattern = "/api/v1/journal-entries",
               .summary = "Ask for a journal entry, which another person approves",
               .needs = Scope::reconciliation_write,
               .control = Control::two_people,
               .moves_money = true,
               .body = "NewJournalEntry",
               .status = 202,
               .answer = "JournalEntry",
               .refusals = with_key(refusals),
               .read = propose_entry,
               .by_person = true},
              {.method = "POST",
               .pattern = "/api/v1/journal-entries/preview",
               .summary = "Check an entry, and see the balances after it",
               .needs = Scope::reconciliation_write,
               .control = Control::free,
               .body = "NewJournalEntry",
               .answer = "EntryPreview",
               .refusals = refusals,
               .read = preview_entry},
              {.method = "GET",
               .pattern = "/api/v1/journal-entries",
               .summary = "Entries made by hand, newest first",
               .needs = Scope::operations_read,
               .answer = "[JournalEntry]",
               .read = list_journal_entries},
              {.method = "GET",
               .pattern = "/api/v1/journal-entries/{id}",
               .summary = "One entry made by hand",
               .needs = Scope::operations_read,
               .answer = "JournalEntry",
               .refusals = {Errc::not_found},
               .read = show_journal_entry},
              {.method = "POST",
               .pattern = "/api/v1/journal-entries/{id}/reverse",
               .summary = "Ask for the opposite entry, once",
               .needs = Scope::reconciliation_write,
               .control = Control::two_people,
               .body = "EntryReversal",
               .status = 202,
               .answer = "JournalEntry",
               .refusals = refusals,
               .read = reverse_entry,
               .by_person = true},
              {.method = "GET",
               .pattern = "/api/v1/suspense",
               .summary = "The open items in suspense, oldest first",
               .needs = Scope::operations_read,
               .answer = "[SuspenseItem]",
               .read = list_suspense},
          }};
}
}  // namespace settled
