#include "domain/records/decisions.hpp"

#include "domain/records/json_fields.hpp"
#include "text/json/json_text.hpp"

#include <algorithm>
#include <array>

namespace settled {

const RecordType account_terms_type{.name = "account_terms",
                                    .purpose = "a credit line, a tier or the bank's number of an account",
                                    .check = [](const RecordCheck&) {},
                                    .changed_with = Scope::accounts_write,
                                    .two_people = true,
                                    .at_once = true,
                                    .changed_at = "PATCH /api/v1/accounts/{id}"};

std::string value_of(const AccountTerms& terms, const AccountTerms& today, const std::string& holder,
                     Currency currency) {
  JsonObject value;
  value.text("holder", holder).text("currency", currency.code());
  if (terms.floor)
    value.text("floor", format_amount(*terms.floor, currency))
        .text("floor_before", format_amount(today.floor.value_or(0), currency));
  if (terms.tier) value.number("tier", *terms.tier).number("tier_before", today.tier.value_or(0));
  if (terms.external_id)
    value.text("external_id", *terms.external_id).text("external_id_before", today.external_id.value_or(""));
  return value.done();
}

AccountTerms account_terms_from(const Record& record, Currency currency) {
  const auto value = json_value_from(record.value).value_or(JsonValue{});
  AccountTerms terms;
  // No floor is above zero.
  if (const auto floor = text_of(value, "floor"); !floor.empty())
    terms.floor = -*parse_amount(floor.substr(floor.starts_with('-') ? 1 : 0), currency);
  if (const auto tier = text_of(value, "tier"); !tier.empty()) terms.tier = std::stoi(tier);
  if (const JsonValue* number = value.member("external_id")) terms.external_id = number->text;
  return terms;
}

const RecordType break_closing_type{
    .name = "break_closing",
    .purpose = "the end of a break about money, and where its difference is booked",
    .check = [](const RecordCheck&) {},
    .changed_with = Scope::reconciliation_write,
    .two_people = true,
    .at_once = true,
    .changed_at = "POST /api/v1/breaks/{id}/close"};

std::string break_closing_value(std::string_view kind, SettlementId settlement, const std::string& book_to,
                                const std::string& booking, const ClosingEntries& entries) {
  JsonObject value;
  value.text("kind", kind);
  if (settlement) value.text("settlement", settlement.text());
  value.text("book_to", book_to).text("booking", booking);
  if (entries.amount.minor == 0) return value.done();
  const Currency currency = entries.amount.currency;
  const auto name_of = [](AccountId id) { return id ? id.text() : std::string(to_suspense); };
  value.text("amount", format_amount(entries.amount.minor, currency))
      .text("currency", currency.code())
      .text("debit", name_of(entries.debit))
      .text("credit", name_of(entries.credit));
  if (entries.fee != 0) value.text("fee", format_amount(entries.fee, currency));
  return value.done();
}

bool is_same_closing(const std::string& proposed, const std::string& now) {
  const auto first = json_value_from(proposed).value_or(JsonValue{}),
             second = json_value_from(now).value_or(JsonValue{});
  return std::ranges::all_of(std::array{"kind", "settlement", "book_to", "booking"},
                             [&](const char* name) { return text_of(first, name) == text_of(second, name); });
}

std::string book_to_of(const Record& closing) {
  return text_of(json_value_from(closing.value).value_or(JsonValue{}), "book_to");
}
}  // namespace settled
