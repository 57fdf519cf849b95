#include "domain/rules/funding.hpp"

#include "domain/calendars/calendar.hpp"
#include "domain/records/json_fields.hpp"
#include "domain/records/record_fields.hpp"
#include "domain/written/written_amount.hpp"
#include "text/catalogue/orders.hpp"
#include "text/catalogue/requests.hpp"
#include "text/encoding/utf8.hpp"
#include "text/json/json_text.hpp"

#include <vector>

namespace settled {
namespace {
Funding read(const JsonValue& value, std::vector<Refusal>& problems) {
  JsonFields fields(value, "", names_of(record_fields::funding), problems);
  Funding funding;
  const auto account = fields.text("account", true);
  if (const auto id = AccountId::from(account))
    funding.account = *id;
  else if (!account.empty())
    fields.refuse("account", Errc::invalid_value, say_request("not_an_id", excerpt(account), "acc_"),
                  say_request("account_id"));
  const auto code = fields.text("currency", true), amount = fields.text("amount", true);
  if (const auto currency = currency_from(code)) {
    if (auto money = positive_amount(amount, *currency))
      funding.amount = *money;
    else if (!amount.empty())
      fields.refuse("amount", std::move(money.refusal()));
  } else if (!code.empty()) {
    fields.refuse("currency", currency.refusal());
  }
  funding.reference = fields.text("reference", true, funding_reference_max);
  funding.value_date = fields.text("value_date", false);
  if (!funding.value_date.empty() && !date_from(funding.value_date))
    fields.refuse("value_date", Errc::invalid_value, say_order("not_a_day", excerpt(funding.value_date)),
                  say_order("day_form"));
  return funding;
}

/// In small letters, also those of Latin-1, and without blanks and no-break spaces around it.
std::string plain_reference(std::string_view reference) {
  for (bool shorter = true; shorter;) {
    const auto size = reference.size();
    for (const std::string_view blank : {" ", "\t", "\u00A0", "\u202F"}) {
      if (reference.starts_with(blank)) reference.remove_prefix(blank.size());
      if (reference.ends_with(blank)) reference.remove_suffix(blank.size());
    }
    shorter = reference.size() < size;
  }
  std::string plain(reference);
  for (std::size_t i = 0; i < plain.size(); ++i) {
    const auto c = static_cast<unsigned char>(plain[i]);
    const bool accented_capital = i > 0 && plain[i - 1] == '\xC3' && c >= 0x80 && c <= 0x9E && c != 0x97;
    if ((c >= 'A' && c <= 'Z') || accented_capital) plain[i] = static_cast<char>(c + 0x20);
  }
  return plain;
}
}  // namespace

bool same_reference(std::string_view a, std::string_view b) {
  return plain_reference(a) == plain_reference(b);
}

const RecordType funding_type{.name = "funding",
                              .purpose = "money that came in, above the limit of one person",
                              .check = [](const RecordCheck& check) { read(check.value, check.problems); },
                              .fields = record_fields::funding,
                              .changed_with = Scope::accounts_write,
                              .two_people = true,
                              .at_once = true};

std::string value_of(const Funding& funding) {
  JsonObject value;
  value.text("account", funding.account.text())
      .text("amount", format_amount(funding.amount.minor, funding.amount.currency))
      .text("currency", funding.amount.currency.code())
      .text("reference", funding.reference);
  if (!funding.value_date.empty()) value.text("value_date", funding.value_date);
  return value.done();
}

Funding funding_from(const Record& record) {
  std::vector<Refusal> problems;
  auto funding = read(json_value_from(record.value).value_or(JsonValue{}), problems);
  ensure(problems.empty(), "a recorded funding was checked");
  return funding;
}

std::optional<Refusal> read_funding_limit(std::string_view setting, FundingLimits& limits) {
  const auto equals = setting.find('=');
  auto currency = currency_from(setting.substr(0, equals));
  if (!currency) return std::move(currency.refusal());
  auto most =
      parse_amount(equals == setting.npos ? std::string_view() : setting.substr(equals + 1), *currency);
  if (!most) return std::move(most.refusal());
  limits[*currency] = *most;
  return std::nullopt;
}
}  // namespace settled
