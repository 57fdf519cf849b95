#include "domain/books/journal_entry.hpp"

#include "domain/books/total.hpp"
#include "domain/input.hpp"
#include "domain/records/json_fields.hpp"
#include "text/catalogue/house/books.hpp"
#include "text/json/json_text.hpp"

namespace settled {

std::int64_t JournalEntry::debits() const {
  std::int64_t sum = 0;
  for (const Line& line : lines) sum += std::max<std::int64_t>(0, line.amount);
  return sum;
}

std::optional<Refusal> check_balanced(const JournalEntry& entry) {
  Total debits = 0, credits = 0;
  for (const auto& line : entry.lines) (line.amount > 0 ? debits : credits) += std::abs(line.amount);
  const auto shown = [&](Total sum) { return format_for_people(as_balance(sum), entry.currency); };
  if (std::max(debits, credits) > largest_balance)
    return Refusal{Errc::amount_overflow, input::lines, say_books("entry_too_large", shown(largest_balance))};
  if (debits == credits && debits != 0) return std::nullopt;
  return Refusal{Errc::unbalanced, input::lines, say_books("entry_unbalanced", shown(debits), shown(credits)),
                 say_books("balanced_lines")};
}

const RecordType journal_entry_type{.name = "journal_entry",
                                    .purpose = "an entry that is made by hand, with dual approval",
                                    .check = [](const RecordCheck&) {},
                                    .changed_with = Scope::reconciliation_write,
                                    .two_people = true,
                                    .at_once = true,
                                    .changed_at = "POST /api/v1/journal-entries"};

std::string value_of(const JournalEntry& entry) {
  JsonObject value;
  value.text("currency", entry.currency.code())
      .list("lines", entry.lines, [&](const JournalEntry::Line& line) {
        value.text("account", line.account.text()).text("kind", to_string(line.kind));
        value.text(line.amount > 0 ? "debit" : "credit",
                   format_amount(std::abs(line.amount), entry.currency));
      });
  if (entry.date) value.text("date", to_string(*entry.date));
  if (entry.value_date) value.text("value_date", to_string(*entry.value_date));
  if (entry.item) value.text("item", entry.item.text());
  if (entry.payment) value.text("payment", entry.payment.text());
  if (entry.unrelated) value.flag("unrelated", true);
  if (entry.reverses) value.text("reverses", entry.reverses.text());
  return value.text_if_given("reference", entry.reference).done();
}

JournalEntry journal_entry_from(const Record& record) {
  const auto value = json_value_from(record.value).value();
  JournalEntry entry{.currency = *currency_from(text_of(value, "currency")),
                     .date = date_from(text_of(value, "date")),
                     .value_date = date_from(text_of(value, "value_date")),
                     .reference = text_of(value, "reference"),
                     .item = BreakId::from(text_of(value, "item")).value_or(BreakId{}),
                     .payment = SettlementId::from(text_of(value, "payment")).value_or(SettlementId{}),
                     .unrelated = value.member("unrelated") != nullptr,
                     .reverses = EntryId::from(text_of(value, "reverses")).value_or(EntryId{})};
  for (const JsonValue& line : value.member("lines")->below) {
    const auto amount = line.member("debit") ? text_of(line, "debit") : '-' + text_of(line, "credit");
    entry.lines.push_back({AccountId::from(text_of(line, "account")).value(),
                           account_kind_from(text_of(line, "kind")).value(),
                           *parse_signed_amount(amount, entry.currency)});
  }
  return entry;
}
}  // namespace settled
