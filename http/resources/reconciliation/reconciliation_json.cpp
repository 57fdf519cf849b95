#include "http/resources/reconciliation/reconciliation_json.hpp"

#include "formats/statements/statement_json.hpp"
#include "http/json/json_out.hpp"
#include "http/json/json_words.hpp"
#include "text/encoding/hex.hpp"
#include "text/json/json_text.hpp"

namespace settled {
namespace {

void compared_item_shape(Shape out, const ItemView& item) {
  out.named("ComparedItem");
  out.number("id", item.name.id);
  out.text("amount", item.amount, {.as = "AmountText"});
  out.text("date", item.day, {.format = "date"});
  out.text_or_null("reference", item.reference);
  out.text_or_null("party", item.party);
  out.text_or_null("text", item.text);
  out.text_or_null("source", item.source,
                   {"The id of a line's file, or of an entry's settlement or journal."});
}

void both_sides_shape(Shape out, const std::vector<ItemView>& items, std::int64_t line_count,
                      std::int64_t entry_count) {
  std::vector<ItemView> lines, entries;
  for (const ItemView& item : items) {
    if (item.name.of == ItemName::Of::line) lines.push_back(item);
    if (item.name.of == ItemName::Of::entry) entries.push_back(item);
  }
  out.named("BothSides");
  out.number("line_count", line_count);
  out.number("entry_count", entry_count);
  out.list("lines", lines, compared_item_shape,
           {"Of the bank: at most 100,000 in a proof, and 20 in a match."});
  out.list("entries", entries, compared_item_shape, {"Of our books, with the same limits."});
}

void balances_shape(Shape out, const Proof& proof) {
  const Account& account = proof.account;
  out.named("ProofBalances",
            "book_balance + not_in_books - not_at_bank + opening_difference + unexplained = bank_balance, at "
            "the end of the day in UTC. A negative amount leaves our account.");
  const auto if_known = [&](std::optional<std::int64_t> minor) {
    return minor ? format_amount(*minor, account.currency) : "";
  };
  out.text("account", account.id.text());
  out.text_or_null("bank", account.bank);
  out.text_or_null("external_id", account.external_id);
  out.currency(account.currency);
  out.text("date", proof.day, {.format = "date"});
  out.amount("book_balance", proof.book_balance, account.currency);
  out.amount("not_in_books", proof.open_lines, account.currency);
  out.only_if(proof.open_fees != 0)
      .amount("fees_not_in_books", proof.open_fees, account.currency,
              {"The part of not_in_books that is fees of matched lines."});
  out.amount("not_at_bank", proof.open_entries, account.currency);
  out.amount("opening_difference", proof.opening_difference, account.currency);
  out.text_or_null("bank_balance", if_known(proof.bank_balance), {"Null: no statement has a balance."});
  out.text_or_null("bank_balance_date", proof.bank_day);
  out.text_or_null("unexplained", if_known(proof.unexplained()),
                   {"Zero, unless a statement is missing or wrong."});
  out.flag("evidence", proof.evidence, {"The bank's balance is from a file that was fetched or accepted."});
}
}  // namespace

void file_shape(Shape out, const ImportedFile& file, Lang lang) {
  out.text("id", file.id.text());
  out.text("file_name", file.name);
  out.text("sha256", hex_of(file.hash));
  out.number("size", file.size);
  out.text("standing", to_string(file.standing));
  approval_row(out, !file.proposed_as.empty(), approval_of_record(file.proposed_as, file.id.text()));
  out.text_or_null("fetched_from", file.fetched_from);
  out.text("imported_by", file.imported_by);
  out.time("imported_at", file.imported_at);
  out.text_or_null("object", file.object);
  JsonObject columns;
  for (const auto& [field, title] : file.reading.columns) columns.text(field, title);
  out.json("columns", columns.done());
  JsonObject reading;
  append_reading_members(reading, file.reading);
  out.stored_members(reading.members());
  out.number("statement_count", file.statement_count);
  out.number("lines", file.lines);
  out.number("repeated", file.repeated);
  out.number("errors", file.errors);
  out.number("warnings", file.warnings);
  out.list("statements", file.statements, [&](const ImportedStatement& one) {
    out.text("our_account", one.account.text());
    out.number("repeated", one.repeated);
    JsonObject own;
    append_statement_members(own, one.statement, lang);
    out.stored_members(own.members());
  });
}

void line_shape(Shape out, const LineView& line) {
  stored_shape(out, entry_json(line.entry));
  out.number("id", line.id);
  out.text("our_account", line.account.text());
  out.number_or_null("repeats", line.repeats != 0, line.repeats);
  out.number_or_null("may_repeat", line.may_repeat != 0, line.may_repeat);
  out.number_or_null("match", line.match != 0, line.match);
  out.flag("open", line.open);
}

void match_shape(Shape out, const MatchView& match, Lang lang) {
  out.named("Match");
  out.number("id", match.id);
  out.text("account", match.account.text());
  out.text("state", to_string(match.state), {.one_of = "matched|suggested|undone"});
  out.text("reason", to_string(match.reason), {.like = "reference|amount_and_party|file_total|by_hand"});
  out.text("why", why_matched(match).in(lang));
  out.amount("amount", match.amount, match.currency);
  out.currency(match.currency);
  out.number("value_days", match.value_days, {"From our entry to the bank's value date."});
  out.extends(with(both_sides_shape, match.items, match.line_count, match.entry_count));
  out.text_or_null("by", match.by, {"Who made or undid it."});
  out.time("at", match.at);
}

void proof_shape(Shape out, const Proof& proof) {
  out.named("Proof");
  out.extends(with(balances_shape, proof));
  out.extends(with(both_sides_shape, proof.items, proof.open_line_count, proof.open_entry_count));
}

void report_shape(Shape out, const ReconciliationReport& report) {
  out.named("ReconciliationReport");
  out.number("id", report.id);
  out.time("at", report.at);
  out.extends(with(balances_shape, report.proof));
  out.number("recent_lines", report.lines, {"Of the last 31 days."});
  out.number("unmatched_lines", report.unmatched_lines);
  out.number("unmatched_entries", report.unmatched_entries);
  out.number("suggestions", report.suggestions);
  out.number("breaks", report.breaks);
  out.number("lost", report.lost, {"Payments with a reference of ours that the books do not have."});
}

void reports_rows(Shape out, const std::vector<ReconciliationReport>& reports) {
  out.list("reports", reports, report_shape);
}

}  // namespace settled
