#include "domain/books/own_words.hpp"

#include "domain/books/closing.hpp"
#include "domain/books/journal_entry.hpp"
#include "domain/books/own_account.hpp"
#include "domain/books/own_transfer.hpp"
#include "domain/records/json_fields.hpp"
#include "domain/settlements/kinds.hpp"
#include "text/catalogue/house/books.hpp"

namespace settled {
namespace {
InWords entry_in_words(const JournalEntry& entry, const AccountOf& account_of) {
  std::vector<Text> all;
  if (entry.reverses) all.push_back(say_books("words_reverses", entry.reverses.text()));
  for (const auto& line : entry.lines) {
    const auto amount = format_for_people(std::abs(line.amount), entry.currency);
    const Text account = account_in_words(line.account, account_of);
    all.push_back(line.amount > 0 ? say_books("words_debit", amount, account)
                                  : say_books("words_credit", amount, account));
  }
  if (entry.date) all.push_back(say_books("words_date", to_string(*entry.date)));
  if (entry.value_date) all.push_back(say_books("words_value_date", to_string(*entry.value_date)));
  if (entry.item) all.push_back(say_books("words_item", entry.item.text()));
  if (entry.payment) all.push_back(say_books("words_payment", entry.payment.text()));
  if (entry.unrelated) all.push_back(say_books("words_unrelated"));
  return {std::move(all), Money{entry.debits(), entry.currency}};
}

std::vector<Text> period_in_words(const Closing& closing) {
  std::vector<Text> all{say_books("words_closing", closing.period)};
  for (const auto& [currency, amount] : closing.turnover) {
    const auto minor = parse_amount(amount, currency);
    all.push_back(say_books("words_turnover", minor ? format_for_people(*minor, currency) : amount));
  }
  for (const auto& open : closing.open) all.push_back(open_in_words(open));
  return all;
}

std::vector<Text> own_account_in_words(const Record& proposal, const AccountOf& account_of) {
  const auto value = json_value_from(proposal.value).value();
  const Text account = account_in_words(AccountId::from(proposal.name).value(), account_of);
  std::vector<Text> all{text_of(value, "safeguarding") == "true"
                            ? say_books("words_safeguarding", account)
                            : say_books("words_not_safeguarding", account)};
  if (const JsonValue* to = value.member("pay_in"))
    all.push_back(say_books("words_pay_in", text_of(*to, "name"), text_of(*to, "account_number"),
                            text_of(*to, "bank")));
  if (const auto source = AccountId::from(text_of(value, "refill_from")))
    all.push_back(say_books("words_refill_from", account_in_words(*source, account_of)));
  return all;
}
}  // namespace

std::vector<Text> own_transfer_in_words(const Settlement& s, const AccountOf& account_of) {
  const auto& [minor, currency] = s.order.amount;
  const Party& payee = s.order.payee;
  return {
      say_books("words_own_transfer", format_for_people(minor, currency),
                account_in_words(s.credit_account, account_of), account_in_words(payee.account, account_of)),
      needs_no_rail(s.order) ? say_books("words_made_outside")
                             : say_books("words_pay_in", payee.name, payee.id.id, payee.bank)};
}

bool is_of_own_books(const Record& proposal) {
  return std::ranges::count(
             std::array{&journal_entry_type, &closing_type, &own_account_type, &own_arrival_type},
             proposal.kind, &RecordType::name) > 0;
}

InWords own_books_in_words(const Record& proposal, const AccountOf& account_of) {
  if (proposal.kind == journal_entry_type.name)
    return entry_in_words(journal_entry_from(proposal), account_of);
  if (proposal.kind == closing_type.name) return {period_in_words(closing_from(proposal))};
  if (proposal.kind == own_account_type.name) return {own_account_in_words(proposal, account_of)};
  const auto value = json_value_from(proposal.value).value();
  return {{say_books("words_arrival", proposal.name, text_of(value, "amount"),
                     account_in_words(AccountId::from(text_of(value, "account")).value(), account_of))}};
}
}  // namespace settled
