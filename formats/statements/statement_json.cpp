#include "formats/statements/statement_json.hpp"

#include "text/json/json_text.hpp"

#include <algorithm>

namespace settled {
namespace {
using NamedText = std::pair<std::string_view, std::string_view>;

/// An object with those members that are not empty.
void append_given(std::string& out, std::string_view name, std::initializer_list<NamedText> members) {
  append_json_name(out, name);
  out += '{';
  for (const auto& [member, text] : members)
    if (!text.empty()) append_json_member(out, member, text);
  out += '}';
}

void append_details(std::string& out, const EntryDetails& details) {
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
  append_json_nullable(out, "text", details.text);
  append_json_nullable(out, "return_reason", details.return_reason);
}

void append_amount(std::string& out, std::string_view name, std::optional<BankAmount> amount, int decimals) {
  append_json_nullable(out, name, amount ? amount->text(decimals) : "");
}

void append_count(std::string& out, std::string_view name, std::size_t count) {
  append_json_number(out, name, static_cast<std::int64_t>(count));
}

/// `append_members(item)` fills the object of one item.
void append_objects(std::string& out, std::string_view name, const auto& items, const auto& append_members) {
  append_json_name(out, name);
  out += '[';
  for (const auto& item : items) {
    out += out.back() == '[' ? "{" : ",{";
    append_members(item);
    out += '}';
  }
  out += ']';
}
}  // namespace

void append_entry_json(std::string& out, const BankEntry& entry) {
  const int decimals = decimals_of(entry.currency);
  out += '{';
  append_count(out, "line", entry.line);
  append_amount(out, "amount", entry.amount, decimals);
  append_json_nullable(out, "currency", entry.currency);
  append_json_member(out, "status", to_string(entry.status));
  append_json_bool(out, "reversal", entry.reversal);
  append_json_nullable(out, "value_date", entry.value_date);
  append_json_nullable(out, "booking_date", entry.booking_date);
  append_json_nullable(out, "time", entry.time);
  append_json_nullable(out, "type", entry.type);
  append_details(out, entry.details);
  append_json_nullable(out, "information", entry.information);
  append_amount(out, "charges", entry.charges, decimals);
  append_objects(out, "parts", entry.parts, [&](const EntryPart& part) {
    append_amount(out, "amount", part.amount, decimals);
    append_details(out, part.details);
  });
  out += '}';
}

void append_statement_members(std::string& out, const BankStatement& statement, Lang lang) {
  const int decimals = decimals_of(statement.currency);
  const auto append_balance = [&](const std::string& name, const std::optional<BankBalance>& balance) {
    append_json_nullable(out, name, balance ? balance->amount.text(decimals) : "");
    append_json_nullable(out, name + "_date", balance ? balance->date : "");
  };
  append_json_member(out, "format", to_string(statement.format));
  append_count(out, "line", statement.line);
  append_json_nullable(out, "account", statement.account);
  append_json_nullable(out, "currency", statement.currency);
  append_json_nullable(out, "reference", statement.reference);
  append_json_nullable(out, "number", statement.number);
  append_json_nullable(out, "page", statement.page);
  append_json_bool(out, "last_page", statement.last_page);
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
  append_json_name(out, "balances_agree");
  out += !agree ? "null" : *agree ? "true" : "false";
  append_json_nullable(out, "text", statement.text);
  append_count(out, "entry_count", statement.entry_count);
  append_count(out, "errors", statement.errors);
  append_count(out, "warnings", statement.warnings);
  append_objects(out, "problems", statement.problems, [&](const StatementProblem& problem) {
    append_json_member(out, "severity",
                       problem.severity == StatementProblem::Severity::error ? "error" : "warning");
    append_count(out, "line", problem.line);
    append_json_nullable(out, "tag", problem.tag);
    append_json_member(out, "message", problem.text.in(lang));
  });
}

}  // namespace settled
