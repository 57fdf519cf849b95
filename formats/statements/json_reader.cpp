#include "formats/statements/json_reader.hpp"

#include "formats/file_kind.hpp"
#include "formats/statements/field_values.hpp"
#include "text/catalogue/banks/statements.hpp"
#include "text/encoding/utf8.hpp"
#include "text/json/json_value.hpp"
#include "text/words.hpp"

namespace settled {
namespace {
std::string member_text(const JsonValue& object, std::string_view name) {
  const JsonValue* found = object.member(name);
  return found && found->kind != JsonKind::null ? tidy_text(found->text) : "";
}

/// `amount` has a sign, or `debit_credit` is D, C, RD or RC.
std::optional<BankAmount> signed_amount_of(const JsonValue& object) {
  const auto text = member_text(object, "amount"), side = member_text(object, "debit_credit");
  const bool minus = text.starts_with('-'), out = side == "D" || side == "RC";
  const auto size = BankAmount::from(std::string_view(text).substr(minus ? 1 : 0));
  if (!size || (!side.empty() && !out && (minus || (side != "C" && side != "RD")))) return std::nullopt;
  return minus || out ? -*size : *size;
}

std::optional<BankBalance> json_balance(const JsonValue& statement, const char* name,
                                        StatementBuilder& builder) {
  const JsonValue* given = statement.member(name);
  const auto amount = given ? signed_amount_of(*given) : std::nullopt;
  if (amount) return BankBalance{*amount, iso_day(member_text(*given, "date"))};
  builder.error({1, name}, say_statement("json_without_amount"));
  return std::nullopt;
}

void read_transaction(const JsonValue& one, std::size_t place, StatementBuilder& builder) {
  const auto amount = signed_amount_of(one);
  if (!amount) return builder.error({place, "amount"}, say_statement("json_without_amount"));
  const auto text = [&one](const char* name) { return member_text(one, name); };
  const auto status = text("status").empty() ? EntryStatus::booked : entry_status_from(text("status"));
  if (!status) builder.error({place, "status"}, say_statement("json_status", excerpt(text("status"))));
  BankEntry entry;
  entry.line = place;
  entry.amount = *amount;
  entry.currency = text("currency");
  entry.status = status.value_or(EntryStatus::information);
  entry.reversal = text("debit_credit").starts_with('R');
  entry.value_date = iso_day(text("value_date"));
  entry.booking_date = iso_day(text("entry_date"));
  entry.type = text("transaction_type");
  entry.details.references.end_to_end = tidy_reference(text("reference"));
  entry.details.references.bank = tidy_reference(text("bank_reference"));
  entry.details.counterparty = {text("counterparty_name"), text("counterparty_account"),
                                text("counterparty_bank")};
  entry.details.text = text("supplementary_details");
  entry.details.return_reason = text("return_reason");
  entry.charges = BankAmount::from(text("charges"));
  builder.add(std::move(entry), "amount");
}
}  // namespace

bool begins_as_json(std::string_view text) {
  text = trimmed(text);
  return text.starts_with('{') && trimmed(text.substr(1)).starts_with('"');
}

void read_json_statement(const FileBytes& content, StatementBuilder& builder) {
  constexpr std::size_t bytes_max = 16U << 20U;  // it is read as a whole
  if (content.size() > bytes_max)
    return builder.refuse(file_refusal(say_statement("statement_file_large", bytes_max >> 20U),
                                       say_statement("statement_formats")));
  const auto root = json_value_from(content.read(0, content.size()));
  const JsonValue* transactions = root ? root->member("transactions") : nullptr;
  if (!transactions || transactions->kind != JsonKind::array) return;
  BankStatement& statement = builder.begin(StatementFormat::json, 1);
  statement.reference = member_text(*root, "transaction_reference");
  statement.account = member_text(*root, "account_number");
  statement.number = member_text(*root, "statement_number");
  builder.take_currency(member_text(*root, "currency"), {1, "currency"});
  statement.opening = json_balance(*root, "opening_balance", builder);
  if (auto closing = json_balance(*root, "closing_balance", builder))
    builder.take_closing(std::move(*closing), {1, "closing_balance"});
  for (std::size_t place = 0; place < transactions->below.size() && !builder.refusal(); ++place)
    read_transaction(transactions->below[place], place + 1, builder);
}
}  // namespace settled
