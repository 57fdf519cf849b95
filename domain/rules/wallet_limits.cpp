#include "domain/rules/wallet_limits.hpp"

#include "domain/records/json_fields.hpp"
#include "domain/records/record_fields.hpp"
#include "domain/written/written_amount.hpp"
#include "text/catalogue/accounts.hpp"
#include "text/catalogue/general.hpp"

namespace settled {
namespace {
WalletLimits limits_from(Currency currency, const JsonValue& value, std::vector<Refusal>& problems) {
  JsonFields fields(value, "", names_of(record_fields::wallet_limits), problems);
  const auto read = [&](std::string_view name, std::int64_t& limit) {
    const auto text = fields.text(name, false, 20);
    if (text.empty()) return;
    const auto money = positive_amount(text, currency);
    if (money)
      limit = money->minor;
    else
      fields.refuse(name, money.refusal());
  };
  WalletLimits limits;
  read("transfer_max", limits.transfer_max);
  read("balance_max", limits.balance_max);
  read("day_max", limits.day_max);
  read("month_max", limits.month_max);
  read("month_in_max", limits.month_in_max);
  return limits;
}

void check_wallet_limits(const RecordCheck& check) {
  const auto currency = currency_from(std::string_view(check.name).substr(0, 3));
  const bool has_tier =
      check.name.size() == 5 && check.name[3] == '-' && check.name[4] >= '0' && check.name[4] <= '9';
  if (!currency || !has_tier)
    check.problems.push_back(
        {Errc::invalid_value, "path:name", say_account("not_a_tier"), say_account("tier_form")});
  else
    limits_from(*currency, check.value, check.problems);
}
}  // namespace

const RecordType wallet_limits_type{.name = "wallet_limits",
                                    .purpose = "how much the wallets of a tier may hold and send",
                                    .check = check_wallet_limits,
                                    .fields = record_fields::wallet_limits,
                                    .two_people = true};

const Record* wallet_limits_record(const Records& records, Currency currency, std::int16_t tier, Micros now) {
  return records.in_force(wallet_limits_type.name, std::string(currency.code()) + '-' + std::to_string(tier),
                          now);
}

WalletLimits wallet_limits(const Records& records, Currency currency, std::int16_t tier, Micros now) {
  const Record* found = wallet_limits_record(records, currency, tier, now);
  if (!found) return {};
  std::vector<Refusal> problems;
  const auto limits = limits_from(currency, json_value_from(found->value).value_or(JsonValue{}), problems);
  ensure(problems.empty(), "recorded limits were checked");
  return limits;
}

std::optional<Refusal> sends_too_much(const WalletLimits& limits, std::int16_t tier, const Money& amount) {
  if (amount.minor <= limits.transfer_max) return std::nullopt;
  return Refusal{Errc::amount_above_max, "/amount",
                 say_account("tier_sends_less", format_for_people(amount.minor, amount.currency), tier),
                 say("at_most", format_amount(limits.transfer_max, amount.currency))};
}

__extension__ std::optional<Refusal> holds_too_much(const WalletLimits& limits, std::int16_t tier,
                                                    __int128 expected, std::int64_t amount) {
  return expected > limits.balance_max - amount ? std::optional(wallet_is_full(tier)) : std::nullopt;
}

Refusal wallet_is_full(std::int16_t tier) {
  return {Errc::amount_above_max, "", say_account("tier_holds_less", tier),
          say_account("smaller_amount_or_tier")};
}
WalletTurnover WalletTurnover::on(Date later) const {
  if (later <= day) return *this;
  const std::chrono::year_month_day from(day), to(later);
  return from.year() == to.year() && from.month() == to.month()
             ? WalletTurnover{later, 0, sent_in_month, received_in_month}
             : WalletTurnover{later};
}

void WalletTurnover::add(std::int64_t sent, std::int64_t received) {
  for (const auto& [sum, more] :
       {std::pair(&sent_in_day, sent), {&sent_in_month, sent}, {&received_in_month, received}})
    *sum += std::min(more, largest_balance - *sum);
}

}  // namespace settled
