#include "http/resources/reconciliation/reconciliation_json.hpp"

#include "formats/statements/statement_json.hpp"
#include "text/encoding/hex.hpp"
#include "text/json/json_text.hpp"

namespace settled {
namespace {
/// Null for 0.
void append_row_id(std::string& out, std::string_view name, std::int64_t id) {
  append_json_name(out, name);
  out += id == 0 ? "null" : std::to_string(id);
}

void append_side(std::string& out, std::string_view name, const std::vector<ItemView>& items,
                 ItemName::Of side) {
  append_json_name(out, name);
  out += '[';
  for (const ItemView& item : items) {
    if (item.name.of != side) continue;
    out += out.back() == '[' ? "{" : ",{";
    append_json_number(out, "id", item.name.id);
    append_json_member(out, "amount", item.amount);
    append_json_member(out, "date", item.day);
    append_json_nullable(out, "reference", item.reference);
    append_json_nullable(out, "party", item.party);
    append_json_nullable(out, "text", item.text);
    append_json_nullable(out, "source", item.source);
    out += '}';
  }
  out += ']';
}

void append_both_sides(std::string& out, const std::vector<ItemView>& items) {
  append_side(out, "lines", items, ItemName::Of::line);
  append_side(out, "entries", items, ItemName::Of::entry);
}

void append_balances(std::string& out, const Proof& proof) {
  const Account& account = proof.account;
  const auto append_amount = [&](std::string_view name, std::optional<std::int64_t> minor) {
    append_json_nullable(out, name, minor ? format_amount(*minor, account.currency) : "");
  };
  append_json_member(out, "account", account.id.text());
  append_json_nullable(out, "bank", account.bank);
  append_json_nullable(out, "external_id", account.external_id);
  append_json_member(out, "currency", account.currency.code());
  append_json_member(out, "date", proof.day);
  append_amount("book_balance", proof.book_balance);
  append_amount("not_in_books", proof.open_lines);
  append_amount("not_at_bank", proof.open_entries);
  append_amount("opening_difference", proof.opening_difference);
  append_amount("bank_balance", proof.bank_balance);
  append_json_nullable(out, "bank_balance_date", proof.bank_day);
  append_amount("unexplained", proof.unexplained());
  append_json_bool(out, "evidence", proof.evidence);
}
}  // namespace

void begin_file_json(std::string& out, const ImportedFile& file, Lang lang) {
  out += '{';
  append_json_member(out, "id", file.id.text());
  append_json_member(out, "file_name", file.name);
  append_json_member(out, "sha256", hex_of(file.hash));
  append_json_number(out, "size", file.size);
  append_json_member(out, "standing", to_string(file.standing));
  append_json_nullable(out, "fetched_from", file.fetched_from);
  append_json_member(out, "imported_by", file.imported_by);
  append_json_time(out, "imported_at", file.imported_at);
  append_json_nullable(out, "object", file.object);
  append_json_name(out, "columns");
  out += '{';
  for (const auto& [field, title] : file.reading.columns) append_json_member(out, field, title);
  out += '}';
  append_reading_members(out, file.reading);
  append_json_number(out, "statement_count", file.statement_count);
  append_json_number(out, "lines", file.lines);
  append_json_number(out, "repeated", file.repeated);
  append_json_number(out, "errors", file.errors);
  append_json_number(out, "warnings", file.warnings);
  append_json_name(out, "statements");
  out += '[';
  for (const ImportedStatement& one : file.statements) {
    out += out.back() == '[' ? "{" : ",{";
    append_json_member(out, "our_account", one.account.text());
    append_json_number(out, "repeated", one.repeated);
    append_statement_members(out, one.statement, lang);
    out += '}';
  }
  out += ']';
}

void append_line_json(std::string& out, const LineView& line) {
  append_entry_json(out, line.entry);
  out.pop_back();
  append_json_number(out, "id", line.id);
  append_json_member(out, "our_account", line.account.text());
  append_row_id(out, "repeats", line.repeats);
  append_row_id(out, "may_repeat", line.may_repeat);
  append_row_id(out, "match", line.match);
  append_json_bool(out, "open", line.open);
  out += '}';
}

void append_match_json(std::string& out, const MatchView& match, Lang lang) {
  out += '{';
  append_json_number(out, "id", match.id);
  append_json_member(out, "account", match.account.text());
  append_json_member(out, "state", to_string(match.state));
  append_json_member(out, "reason", to_string(match.reason));
  append_json_member(out, "why", why_matched(match).in(lang));
  append_json_member(out, "amount", format_amount(match.amount, match.currency));
  append_json_member(out, "currency", match.currency.code());
  append_json_number(out, "value_days", match.value_days);
  append_json_number(out, "line_count", match.line_count);
  append_json_number(out, "entry_count", match.entry_count);
  append_both_sides(out, match.items);
  append_json_nullable(out, "by", match.by);
  append_json_time(out, "at", match.at);
  out += '}';
}

void append_proof_json(std::string& out, const Proof& proof) {
  out += '{';
  append_balances(out, proof);
  append_json_number(out, "line_count", proof.open_line_count);
  append_json_number(out, "entry_count", proof.open_entry_count);
  append_both_sides(out, proof.items);
  out += '}';
}

void append_report_json(std::string& out, const ReconciliationReport& report) {
  out += '{';
  append_json_number(out, "id", report.id);
  append_json_time(out, "at", report.at);
  append_balances(out, report.proof);
  append_json_number(out, "recent_lines", report.lines);
  append_json_number(out, "unmatched_lines", report.unmatched_lines);
  append_json_number(out, "unmatched_entries", report.unmatched_entries);
  append_json_number(out, "suggestions", report.suggestions);
  append_json_number(out, "breaks", report.breaks);
  append_json_number(out, "lost", report.lost);
  out += '}';
}

void append_reports_json(std::string& out, const std::vector<ReconciliationReport>& reports) {
  append_json_name(out, "reports");
  out += '[';
  for (const ReconciliationReport& report : reports) {
    if (out.back() != '[') out += ',';
    append_report_json(out, report);
  }
  out += ']';
}

}  // namespace settled
