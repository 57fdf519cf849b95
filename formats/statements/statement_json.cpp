#include "formats/statements/statement_json.hpp"

#include "text/json/json_text.hpp"

#include <algorithm>

namespace settled {
namespace {
using NamedText = std::pair<std::string_view, std::string_view>;

/// An object with those members that are not empty.
void append_given(JsonObject& out, std::string_view name, std::initializer_list<NamedText> members) {
  out.open(name, '{');
  for (const auto& [member, text] : members) out.text_if_given(member, text);
  out.close('}');
}

void append_details(JsonObject& out, const EntryDetails& details) {
  const auto& [owner, end_to_end, batch, bank, creditor, uetr] = details.references;
  append_given(out, "references",
               {{"owner", owner},
                {"end_to_end", end_to_end},
                {"batch", batch},
                {"bank", bank},
                {"creditor", creditor},
                {"uetr", uetr}});
  const Counterparty& other = details.counterparty;
  append_given(out, "counterparty", {{"name", other.name}, {"account", other.account}, {"bank", other.bank}});
  out.text_or_null("text", details.text);
  out.text_or_null("return_reason", details.return_reason);
}

void append_amount(JsonObject& out, std::string_view name, std::optional<BankAmount> amount, int decimals) {
  out.text_or_null(name, amount ? amount->text(decimals) : "");
}

void append_count(JsonObject& out, std::string_view name, std::size_t count) {
  out.number(name, static_cast<std::int64_t>(count));
}

}  // namespace

std::string entry_json(const BankEntry& entry) {
  const int decimals = decimals_of(entry.currency);
  JsonObject out;
  append_count(out, "line", entry.line);
  append_amount(out, "amount", entry.amount, decimals);
  out.text_or_null("currency", entry.currency);
  out.text("status", to_string(entry.status));
  out.flag("reversal", entry.reversal);
  out.text_or_null("value_date", entry.value_date);
  out.text_or_null("booking_date", entry.booking_date);
  out.text_or_null("time", entry.time);
  out.text_or_null("type", entry.type);
  append_details(out, entry.details);
  out.text_or_null("information", entry.information);
  append_amount(out, "charges", entry.charges, decimals);
  out.list("parts", entry.parts, [&](const EntryPart& part) {
    append_amount(out, "amount", part.amount, decimals);
    append_details(out, part.details);
  });
  return std::move(out).done();
}

void append_statement_members(JsonObject& out, const BankStatement& statement, Lang lang) {
  const int decimals = decimals_of(statement.currency);
  const auto append_balance = [&](const std::string& name, const std::optional<BankBalance>& balance) {
    out.text_or_null(name, balance ? balance->amount.text(decimals) : "");
    out.text_or_null(name + "_date", balance ? balance->date : "");
  };
  out.text("format", to_string(statement.format));
  append_count(out, "line", statement.line);
  out.text_or_null("account", statement.account);
  out.text_or_null("currency", statement.currency);
  out.text_or_null("reference", statement.reference);
  out.text_or_null("number", statement.number);
  out.text_or_null("page", statement.page);
  out.flag("last_page", statement.last_page);
  append_balance("opening", statement.opening);
  append_balance("closing", statement.closing);
  append_balance("available", statement.available);
  append_amount(out, "credits", statement.credits, decimals);
  append_amount(out, "debits", statement.debits, decimals);
  if (const auto& counts = statement.counts) {
    append_count(out, "credit_count", counts->credits);
    append_count(out, "debit_count", counts->debits);
  }
  const auto agree = statement.balances_agree();
  out.raw("balances_agree", !agree ? "null" : *agree ? "true" : "false");
  out.text_or_null("text", statement.text);
  append_count(out, "entry_count", statement.entry_count);
  append_count(out, "errors", statement.errors);
  append_count(out, "warnings", statement.warnings);
  out.list("problems", statement.problems, [&](const StatementProblem& problem) {
    out.text("severity", problem.severity == StatementProblem::Severity::error ? "error" : "warning");
    append_count(out, "line", problem.line);
    out.text_or_null("tag", problem.tag);
    out.text("message", problem.text.in(lang));
  });
}

}  // namespace settled
