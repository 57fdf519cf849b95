#include "domain/books/own_account.hpp"

#include "domain/bank.hpp"
#include "domain/input.hpp"
#include "domain/records/json_fields.hpp"
#include "domain/records/record_fields.hpp"
#include "text/catalogue/requests.hpp"

namespace settled {
namespace {
void read_pay_in(const JsonValue& value, OwnAccount& own, std::vector<Refusal>& problems) {
  JsonFields fields(value, "/pay_in", names_of(record_fields::bank_account), problems);
  read_bank_account(fields, own.pay_in, own.address);
}

OwnAccount read_own_account(const JsonValue& value, std::vector<Refusal>& problems) {
  JsonFields fields(value, "", names_of(record_fields::own_account), problems);
  OwnAccount own{.safeguarding = fields.flag("safeguarding")};
  if (const JsonValue* pay_in = fields.find("pay_in", false, JsonKind::object))
    read_pay_in(*pay_in, own, problems);
  const auto source = fields.text("refill_from", false);
  own.refill_from = AccountId::from(source).value_or(AccountId{});
  if (!own.refill_from && !source.empty())
    fields.refuse_word("refill_from", source, say_request("account_id"));
  return own;
}

int read_transit_days(const JsonValue& value, std::vector<Refusal>& problems) {
  constexpr int usual_days = 3;
  return JsonFields(value, "", names_of(record_fields::cover_rule), problems)
      .whole("transit_days", false, 0, transit_days_max)
      .value_or(usual_days);
}

void check_cover_rule(const RecordCheck& check) {
  if (const auto currency = currency_from(check.name); !currency)
    check.problems.push_back(about_field(input::record_name, currency.refusal()));
  read_transit_days(check.value, check.problems);
}

JsonValue value_or_nothing(const Record* record) {
  return json_value_from(record ? record->value : "{}").value();
}
}  // namespace

// The ledger checks its accounts.
const RecordType own_account_type{
    .name = "own_account",
    .purpose = "whether an account of ours holds customers' money, and how it is refilled",
    .check = [](const RecordCheck& check) { read_own_account(check.value, check.problems); },
    .fields = record_fields::own_account,
    .changed_with = Scope::operations_write,
    .two_people = true,
    .at_once = true};

OwnAccount own_account_at(const Records& records, AccountId account, Micros at) {
  std::vector<Refusal> none;
  return read_own_account(value_or_nothing(records.in_force(own_account_type.name, account.text(), at)),
                          none);
}

std::vector<AccountId> safeguarding_accounts(const Records& records, Micros at) {
  std::vector<AccountId> all;
  for (const auto name : records.names(own_account_type.name))
    if (const AccountId id = AccountId::from(name).value(); own_account_at(records, id, at).safeguarding)
      all.push_back(id);
  return all;
}

const RecordType cover_rule_type{.name = "cover_rule",
                                 .purpose = "how long money between our own accounts counts as cover",
                                 .check = check_cover_rule,
                                 .fields = record_fields::cover_rule,
                                 .two_people = true};

int transit_days(const Records& records, Currency currency, Micros at) {
  std::vector<Refusal> none;
  return read_transit_days(value_or_nothing(records.in_force(cover_rule_type.name, currency.code(), at)),
                           none);
}
}  // namespace settled
