#include "domain/merchants/merchant_plan.hpp"

#include "domain/access/access.hpp"
#include "domain/bank.hpp"
#include "domain/calendars/calendar.hpp"
#include "domain/compliance/compliance_records.hpp"
#include "domain/records/json_fields.hpp"
#include "domain/records/record_fields.hpp"
#include "text/catalogue/general.hpp"
#include "text/catalogue/house/merchants.hpp"

#include <algorithm>

namespace settled {
namespace {
void read_merchants_account(const JsonValue& value, MerchantPlan& plan, std::vector<Refusal>& problems) {
  JsonFields fields(value, "/bank_account", names_of(record_fields::bank_account), problems);
  read_bank_account(fields, plan.payee, plan.address);
}

MerchantPlan read_merchant_plan(const JsonValue& value, std::vector<Refusal>& problems) {
  constexpr int delay_max = 30, six_o_clock = 360;
  constexpr int minute_max = 23 * 60;  // the job must come round before the day ends
  JsonFields fields(value, "", names_of(record_fields::merchant_plan), problems);
  MerchantPlan plan{.merchant = fields.text("merchant", true),
                    .delay_days = fields.whole("delay_days", false, 0, delay_max).value_or(1)};
  if (const JsonValue* account = fields.find("bank_account", true, JsonKind::object))
    read_merchants_account(*account, plan, problems);
  const auto time = fields.text("at", false);
  const int minute = time.empty() ? six_o_clock : minutes_from(time).value_or(minute_max + 1);
  if (minute > minute_max) fields.refuse_word("at", time, verbatim("00:00 … 23:00 (UTC)"));
  plan.minute = std::min(minute, minute_max);
  if (const JsonValue* days = fields.find("weekdays", false, JsonKind::array))
    for (const JsonValue& day : days->below)
      plan.weekdays.insert(fields.whole(day, "weekdays", 1, 7).value_or(1));
  const auto code = fields.text("currency", true);
  const auto currency = currency_from(code);
  if (!currency && !code.empty()) fields.refuse("currency", currency.refusal());
  if (!currency) return plan;
  plan.currency = *currency;
  for (const auto& [name, sum] : {std::pair("minimum", &plan.minimum), {"reserve", &plan.reserve}}) {
    const auto text = fields.text(name, false, 15);
    if (const auto minor = parse_amount(text.empty() ? "0" : text, *currency))
      *sum = *minor;
    else
      fields.refuse(name, minor.refusal());
  }
  return plan;
}

/// A payout abroad needs the beneficiary's town and country, and no bank takes a town without its country.
void check_merchant_plan(const RecordCheck& check) {
  const auto before = check.problems.size();
  const MerchantPlan plan = read_merchant_plan(check.value, check.problems);
  const PostalAddress& address = plan.address;
  if (check.problems.size() == before && (payout_to(plan).method == Method::SWIFT || !address.town.empty()) &&
      (address.town.empty() || address.country.empty()))
    check.problems.push_back({Errc::missing_field,
                              address.town.empty() ? "/bank_account/town" : "/bank_account/country",
                              say_merchant("plan_needs_address")});
}

MerchantPlan merchant_plan_in(const Record& record) {
  std::vector<Refusal> none;
  return read_merchant_plan(json_value_from(record.value).value(), none);
}

/// With the time since when its account is the approved one. A removal in between makes no account the first.
MerchantPlan dated_plan(const Record& newest, const Records& records) {
  MerchantPlan plan = merchant_plan_in(newest);
  plan.version = newest.version;
  plan.account_since = newest.at;
  const Record* first = &newest;
  const auto versions = records.history(newest.kind, newest.name);
  plan.exists_since = newest.at;
  for (const Record& one : versions)
    if (one.state == RecordState::in_force) plan.exists_since = std::min(plan.exists_since, one.at);
  for (auto earlier = versions.rend() - (newest.version - 1); earlier != versions.rend(); ++earlier) {
    if (earlier->state != RecordState::in_force || earlier->removed()) continue;
    if (!plan.pays_to(merchant_plan_in(*earlier).payee)) {
      plan.pays_from = plan.account_since + new_account_wait;
      break;
    }
    plan.account_since = earlier->at;
    first = &*earlier;
  }
  if (json_value_from(first->value).value().member("new_account"))
    plan.pays_from = plan.account_since + new_account_wait;
  return plan;
}

/// The plan that this removal ends. Without one, it has no reserve.
MerchantPlan removed_plan(const Record& removal, const Records& before) {
  const Record* plan = before.in_force(removal.kind, removal.name, at_any_time);
  return plan ? merchant_plan_in(*plan) : MerchantPlan{};
}

/// A new plan pays a wallet out, and the removal of a plan frees its reserve.
bool pays_or_frees_money(const Record& change, const Records& before) {
  return !change.removed() || removed_plan(change, before).reserve > 0;
}

/// Returns what follows "every": "day", or "Monday and Thursday". Monday is 1.
Text weekdays_in_words(const std::set<int>& weekdays) {
  using Day = PhraseWith<merchant_catalogue, 0>;
  constexpr std::array<Day, 7> names{"plan_monday", "plan_tuesday",  "plan_wednesday", "plan_thursday",
                                     "plan_friday", "plan_saturday", "plan_sunday"};
  if (weekdays.empty() || weekdays.size() == names.size()) return say_merchant("plan_any_day");
  Text all;
  for (const int day : weekdays) {
    const Text name = say_merchant(names.at(static_cast<std::size_t>(day - 1)));
    all = all.empty() ? name : say_merchant("plan_days_and", all, name);
  }
  return all;
}
}  // namespace

// The ledger checks its wallet.
const RecordType merchant_plan_type{
    .name = "merchant_plan",
    .purpose = "when and to which bank account a merchant's wallet is paid out",
    .check = check_merchant_plan,
    .fields = record_fields::merchant_plan,
    .widens = pays_or_frees_money,
    .is_a_limit = true,
    .at_once = true};

bool MerchantPlan::pays_to(const Party& account) const {
  return account.id == payee.id && one_bank(account.bank, payee.bank);
}

SettlementOrder payout_to(const MerchantPlan& plan) {
  SettlementOrder order;
  order.flow = Flow::payout_slice;
  order.payer.account = plan.wallet;
  order.payee = plan.payee;
  order.amount.currency = plan.currency;
  order.owner = plan.merchant;
  order.payout = {.address = plan.address.stored(), .has_usual_method = true};
  order.method = usual_method(order);
  // Its amount and its bank account would be out of date when the window opens.
  order.outside_window = Otherwise::refuse;
  return order;
}

std::optional<MerchantPlan> merchant_plan(const Records& records, AccountId wallet, Micros now) {
  const Record* record = records.in_force(merchant_plan_type.name, wallet.text(), now);
  if (!record) return std::nullopt;
  MerchantPlan plan = dated_plan(*record, records);
  plan.wallet = wallet;
  return plan;
}

InWords merchant_plan_in_words(const Record& proposal, const Records& records) {
  if (proposal.removed()) {
    const MerchantPlan ended = removed_plan(proposal, records);
    return {{say_merchant("plan_ends", proposal.name, format_for_people(ended.reserve, ended.currency))}};
  }
  const MerchantPlan plan = dated_plan(proposal, records);
  InWords words{{say_merchant("plan_pays_to", plan.merchant, proposal.name, plan.payee.name, plan.payee.id.id,
                              plan.payee.bank),
                 say_merchant("plan_terms", clock_time(one_day + micros(std::chrono::minutes(plan.minute))),
                              weekdays_in_words(plan.weekdays), plan.delay_days,
                              format_for_people(plan.minimum, plan.currency),
                              format_for_people(plan.reserve, plan.currency))}};
  if (plan.pays_from > proposal.at) words.sentences.push_back(say_merchant("plan_has_other_account"));
  return words;
}

}  // namespace settled
