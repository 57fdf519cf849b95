#include "domain/access/access.hpp"
#include "domain/account.hpp"
#include "domain/records/json_fields.hpp"
#include "domain/records/record_fields.hpp"
#include "domain/wallets/fees.hpp"
#include "text/catalogue/accounts.hpp"
#include "text/catalogue/decisions.hpp"
#include "text/catalogue/general.hpp"
#include "text/catalogue/house/merchants.hpp"
#include "text/catalogue/payments.hpp"
#include "text/encoding/utf8.hpp"

#include <algorithm>
#include <array>
#include <charconv>

namespace settled {
namespace {
constexpr std::size_t bands_max = 50;
/// So that a balance, a fee and an amount together fit into 64 bits.
constexpr std::int64_t fee_amount_max = 1'000'000'000'000'000'000;

/// Reads a schedule, and notes everything that is wrong with it.
FeeSchedule schedule_from(Currency currency, const JsonValue& value, std::vector<Refusal>& problems) {
  FeeSchedule schedule{.currency = currency};
  JsonFields fields(value, "", names_of(record_fields::fee_schedule), problems);
  const auto payer = fields.text("paid_by", false, 10);
  schedule.payee_pays = payer == "receiver";
  if (!payer.empty() && !schedule.payee_pays && payer != "sender")
    fields.refuse_word("paid_by", payer, verbatim("sender, receiver"));
  const JsonValue* bands = fields.find("bands", true, JsonValue::Kind::array);
  if (!bands) return schedule;
  if (bands->below.empty() || bands->below.size() > bands_max)
    fields.refuse("bands", Errc::invalid_value, say_account("band_count", bands->below.size()),
                  say_account("band_limit", bands_max));
  for (std::size_t i = 0; i < bands->below.size(); ++i) {
    const auto name = "bands/" + std::to_string(i);
    JsonFields band(bands->below[i], '/' + name, names_of(record_fields::fee_band), problems);
    schedule.bands.push_back(fee_band_from(band, currency));
    if (i == 0) continue;
    const auto& before = schedule.bands[i - 1].up_to;
    const auto& here = schedule.bands[i].up_to;
    if (!before || (here && *here <= *before))
      fields.refuse(name, Errc::invalid_value, say_account("bands_unordered"), say_account("bands_form"));
  }
  return schedule;
}

/// By Charged.
constexpr std::array<std::string_view, 5> name_endings{"", "-collect", "-payout", "-transfer", "-receive"};

void read_fee_tax(const JsonValue& value, FeeSchedule& schedule, std::vector<Refusal>& problems) {
  JsonFields fields(value, "", names_of(record_fields::fee_tax), problems);
  const auto percent = fields.text("percent", true, 8);
  const auto rate = per_million_from(percent);
  if (!rate && !percent.empty())
    fields.refuse("percent", Errc::invalid_value, say_account("not_a_percentage", percent),
                  say_account("percentage_form"));
  schedule.tax_per_million = rate.value_or(0);
  schedule.tax_included = fields.flag("included");
}

void check_fee_tax(const RecordCheck& check) {
  if (const auto currency = currency_from(check.name); !currency)
    check.problems.push_back(about_field(input::record_name, currency.refusal()));
  FeeSchedule any;
  read_fee_tax(check.value, any, check.problems);
}

void check_schedule(const RecordCheck& check) {
  const auto general = std::string_view(check.name).substr(0, check.name.find('@'));
  if (const auto owner = counted_as(check.name);
      general != check.name && !check.records.in_force(participant_type.name, owner, check.now))
    return check.problems.push_back({Errc::invalid_value, input::record_name,
                                     say_decision("no_participant", excerpt(owner)),
                                     say_merchant("own_price_name")});
  const auto hyphen = std::min(general.find('-'), general.size());
  const auto ending = general.substr(hyphen);
  const auto currency = currency_from(general.substr(0, hyphen));
  if (!currency)
    return check.problems.push_back(
        {currency.refusal().code, "path:name", currency.refusal().detail, say_account("schedule_currency")});
  if (std::find(name_endings.begin(), name_endings.end(), ending) == name_endings.end())
    return check.problems.push_back({Errc::invalid_value, "path:name", say("not_allowed", check.name),
                                     say_payment("schedule_names", currency->code())});
  const auto schedule = schedule_from(*currency, check.value, check.problems);
  // The customer approves one amount, and pays exactly that.
  if ((ending == name_endings[1] || ending == name_endings[3] || ending == name_endings[4]) &&
      !schedule.payee_pays)
    check.problems.push_back(
        {Errc::invalid_value, "/paid_by", say_payment("collection_fee_payer"), verbatim("receiver")});
  if (ending == name_endings[2] && schedule.payee_pays)
    check.problems.push_back(
        {Errc::invalid_value, "/paid_by", say_payment("payout_fee_payer"), verbatim("sender")});
}
}  // namespace

FeeBand fee_band_from(JsonFields& fields, Currency currency) {
  const auto amount = [&](std::string_view name) -> std::optional<std::int64_t> {
    const auto text = fields.text(name, false, 20);
    if (text.empty()) return std::nullopt;
    auto minor = parse_amount(text, currency);
    if (minor && *minor > fee_amount_max)
      minor = Refusal{Errc::amount_above_max, "", say("amount_too_large", text),
                      say("at_most", format_amount(fee_amount_max, currency))};
    if (minor) return *minor;
    fields.refuse(name, std::move(minor.refusal()));
    return std::nullopt;
  };
  FeeBand band{.up_to = amount("up_to"),
               .flat = amount("flat").value_or(0),
               .min = amount("min").value_or(0),
               .max = amount("max")};
  if (const auto percent = fields.text("percent", false, 8); !percent.empty()) {
    if (const auto share = per_million_from(percent))
      band.per_million = *share;
    else
      fields.refuse("percent", Errc::invalid_value, say_account("not_a_percentage", percent),
                    say_account("percentage_form"));
  }
  if (band.max && *band.max < band.min)
    fields.refuse("max", Errc::invalid_value, say_account("fee_max_below_min"), say_account("at_least_min"));
  return band;
}

std::optional<std::int64_t> per_million_from(std::string_view percent) {
  const auto point = std::min(percent.find('.'), percent.size());
  std::string digits(percent.substr(0, point));
  const auto decimals = percent.substr(std::min(point + 1, percent.size()));
  if (digits.empty() || decimals.size() > 4 || (point < percent.size() && decimals.empty()))
    return std::nullopt;
  digits.append(decimals).append(4 - decimals.size(), '0');
  std::int64_t value = 0;
  const auto [end, error] = std::from_chars(digits.data(), digits.data() + digits.size(), value);
  if (error != std::errc{} || end != digits.data() + digits.size() || value < 0 || value > 1'000'000)
    return std::nullopt;
  return value;
}

const RecordType fee_schedule_type{.name = "fee_schedule",
                                   .purpose = "what transfers and payments in a currency cost",
                                   .check = check_schedule,
                                   .fields = record_fields::fee_schedule,
                                   .two_people = true};

const RecordType fee_tax_type{.name = "fee_tax",
                              .purpose = "the tax on the fees of a currency",
                              .check = check_fee_tax,
                              .fields = record_fields::fee_tax,
                              .two_people = true};

std::string fee_schedule_name(Currency currency, Charged what, const std::string& owner) {
  return std::string(currency.code())
      .append(name_endings.at(static_cast<std::size_t>(what)))
      .append(owner.empty() ? "" : "@")
      .append(owner);
}

const Record* fee_schedule_record(const Records& records, Currency currency, Micros now, Charged what,
                                  const std::string& owner) {
  const Record* own = records.in_force(fee_schedule_type.name, fee_schedule_name(currency, what, owner), now);
  return own || owner.empty() ? own : fee_schedule_record(records, currency, now, what, "");
}

std::optional<FeeSchedule> fee_schedule(const Records& records, Currency currency, Micros now, Charged what,
                                        const std::string& owner) {
  const Record* found = fee_schedule_record(records, currency, now, what, owner);
  if (!found) return std::nullopt;
  std::vector<Refusal> problems;
  auto schedule = schedule_from(currency, json_value_from(found->value).value_or(JsonValue{}), problems);
  if (const Record* tax = records.in_force(fee_tax_type.name, currency.code(), now))
    read_fee_tax(json_value_from(tax->value).value(), schedule, problems);
  ensure(problems.empty(), "a recorded fee schedule was checked");
  return schedule;
}

Result<Fee> fee_for(const Records& records, const Money& amount, Micros now, Charged what,
                    const std::string& owner) {
  const Currency currency = amount.currency;
  if (amount.minor > largest_balance)
    return Refusal{Errc::amount_overflow, "/amount",
                   say("amount_too_large", format_amount(amount.minor, currency)),
                   say("at_most", format_amount(largest_balance, currency))};
  const auto schedule = fee_schedule(records, currency, now, what, owner);
  if (!schedule) return Fee{.payee_pays = what == Charged::collection || what == Charged::between_operators};
  const Fee fee = fee_and_tax_of(*schedule, amount.minor);
  if (fee.payee_pays && fee.minor >= amount.minor)
    return Refusal{Errc::amount_below_min, "/amount",
                   say_account("fee_takes_all", format_for_people(fee.minor, currency)),
                   say_account("more_than", format_amount(fee.minor, currency))};
  return fee;
}

std::string whose_price(const Records& records, Currency currency, Micros now, Charged what,
                        const std::string& sender, const std::string& receiver) {
  if (what != Charged::transfer) return sender;
  const auto is_for_receiving = [&](const std::string& owner) {
    if (owner.empty() ||
        !records.in_force(fee_schedule_type.name, fee_schedule_name(currency, what, owner), now))
      return false;
    const auto own = fee_schedule(records, currency, now, what, owner);
    return own && own->payee_pays;
  };
  if (is_for_receiving(receiver)) return receiver;
  return is_for_receiving(sender) ? "" : sender;
}

}  // namespace settled
