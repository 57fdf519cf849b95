#include "domain/wallets/operators.hpp"

#include "domain/bank.hpp"
#include "domain/records/json_fields.hpp"
#include "domain/records/record_fields.hpp"
#include "domain/wallets/fees.hpp"
#include "domain/wallets/providers.hpp"
#include "text/catalogue/accounts.hpp"
#include "text/catalogue/general.hpp"
#include "text/catalogue/payments.hpp"
#include "text/time.hpp"

#include <algorithm>

namespace settled {
namespace {
constexpr std::size_t prefixes_max = 100;

/// An operator that pays the wallets of one provider.
Operator direct_operator(std::string code, std::string title, Currency currency, std::string_view country) {
  Operator one{std::move(code), std::move(title), currency, std::string(country), {}};
  constexpr std::size_t prefix_size = 2;
  for (const WalletNetwork& network : wallet_networks())
    if (network.country == country && network.provider == provider_in(one.title)->code)
      for (std::size_t at = 0; at < network.prefixes.size(); at += prefix_size + 1)
        one.prefixes.emplace_back(network.prefixes.substr(at, prefix_size));
  return one;
}

/// The number plans of 2026. National prefixes change, so they can be changed by a record. MOJA are schemes
/// of Mojaloop: they reach the wallets of all houses of their country.
std::vector<Operator> known_operators() {
  const Currency ghs = *currency_from("GHS"), xof = *currency_from("XOF");
  return {
      direct_operator("AT-GH", "AT Money (Ghana)", ghs, "233"),
      {"MOJA-CI", "Mojaloop (Côte d'Ivoire)", xof, "225", {}},
      {"MOJA-GH", "Mojaloop (Ghana)", ghs, "233", {}},
      direct_operator("MTN-CI", "MTN MoMo (Côte d'Ivoire)", xof, "225"),
      direct_operator("MTN-GH", "MTN MoMo (Ghana)", ghs, "233"),
      {"PAWA-BF", "pawaPay (Burkina Faso)", xof, "226", {"0", "4", "5", "6", "7"}},
      {"PAWA-BJ", "pawaPay (Bénin)", xof, "229", {"01"}},
      {"PAWA-CI", "pawaPay (Côte d'Ivoire)", xof, "225", {"05", "07"}},
      {"PAWA-GH", "pawaPay (Ghana)", ghs, "233", {"2", "5"}},
      {"PAWA-SN", "pawaPay (Sénégal)", xof, "221", {"7"}},
      {pi_spi_code, "PI-SPI (UEMOA)", xof, "0", {}, 1, 100'000'000},  // no number begins with 0
      direct_operator("TELECEL-GH", "Telecel Cash (Ghana)", ghs, "233"),
  };
}

bool digits(std::string_view text) {
  return !text.empty() && std::all_of(text.begin(), text.end(), [](char c) { return c >= '0' && c <= '9'; });
}

std::vector<std::string> prefixes_from(const JsonValue& list, JsonFields& fields) {
  std::vector<std::string> all;
  if (list.below.size() > prefixes_max)
    fields.refuse("prefixes", Errc::invalid_value, say_payment("too_many_prefixes", list.below.size()),
                  say("at_most", prefixes_max));
  for (const JsonValue& one : list.below) {
    if (one.kind == JsonValue::Kind::text && digits(one.text) && one.text.size() <= 6)
      all.push_back(one.text);
    else
      fields.refuse_word("prefixes", one.text, say_payment("prefix_form"));
  }
  return all;
}

int time_of_day(JsonFields& fields, std::string_view name) {
  const auto text = fields.text(name, true);
  const auto minutes = minutes_from(text);
  if (!minutes && !text.empty()) fields.refuse_word(name, text, verbatim("00:00 … 23:59 (UTC)"));
  return minutes.value_or(0);
}

Operator operator_from(std::string_view code, const JsonValue& value, std::vector<Refusal>& problems) {
  JsonFields fields(value, "", names_of(record_fields::wallet_operator), problems);
  Operator one{.code = std::string(code), .title = fields.text("title", true)};
  const auto currency = fields.text("currency", true, 3);
  if (const auto known = currency_from(currency))
    one.currency = *known;
  else if (!currency.empty())
    fields.refuse("currency", known.refusal());
  one.country = fields.text("country", false, 4);
  if (!one.country.empty() && !digits(one.country))
    fields.refuse_word("country", one.country, say_payment("country_code_form"));
  if (const JsonValue* list = fields.find("prefixes", false, JsonValue::Kind::array))
    one.prefixes = prefixes_from(*list, fields);
  const auto amount = [&](std::string_view name, std::int64_t& place) {
    const auto text = fields.text(name, false, 20);
    if (text.empty()) return;
    if (const auto minor = parse_amount(text, one.currency))
      place = *minor;
    else
      fields.refuse(name, minor.refusal());
  };
  amount("min", one.min);
  amount("max", one.max);
  amount("flat_cost", one.flat_cost);
  if (one.min > one.max)
    fields.refuse_word("max", format_amount(one.max, one.currency), say_payment("above_min"));
  if (const auto percent = fields.text("percent_cost", false, 10); !percent.empty()) {
    if (const auto share = per_million_from(percent))
      one.per_million_cost = *share;
    else
      fields.refuse_word("percent_cost", percent, say_account("percentage_form"));
  }
  if (value.member("cut_off") || value.member("opens")) {
    one.cut_off = time_of_day(fields, "cut_off");
    one.opens = time_of_day(fields, "opens");
  }
  return one;
}

void check_operator(const RecordCheck& check) {
  if (!operator_code(check.name))
    check.problems.push_back({Errc::invalid_value, "path:name",
                              say_payment("not_an_operator_code", check.name),
                              say_payment("operator_code_form")});
  operator_from(check.name, check.value, check.problems);
}
}  // namespace

const RecordType operator_type{.name = "operator",
                               .purpose = "an operator of mobile wallets: its numbers, limits and costs",
                               .check = check_operator,
                               .fields = record_fields::wallet_operator,
                               .two_people = true};

std::vector<Operator> operators(const Records& records, Micros now) {
  auto all = known_operators();
  for (const Record* record : records.in_force(operator_type.name, now)) {
    const auto value = json_value_from(record->value);
    std::vector<Refusal> problems;
    auto changed = operator_from(record->name, value.value_or(JsonValue{}), problems);
    ensure(problems.empty(), "a recorded operator was checked");
    const auto at =
        std::find_if(all.begin(), all.end(), [&](const auto& one) { return one.code == changed.code; });
    if (at == all.end())
      all.push_back(std::move(changed));
    else
      *at = std::move(changed);
  }
  return all;
}

bool after_cut_off(const Operator& one, Micros now) {
  constexpr int day = 24 * 60;
  return (now / 60'000'000 + day - one.cut_off) % day < (one.opens + day - one.cut_off) % day;
}

std::optional<int> fit(const Operator& one, PhoneNumber phone) {
  const auto number = phone.text().substr(1);
  if (!number.starts_with(one.country)) return std::nullopt;
  if (one.prefixes.empty()) return 500;
  const auto national = std::string_view(number).substr(one.country.size());
  const bool begins = std::any_of(one.prefixes.begin(), one.prefixes.end(),
                                  [&](const auto& prefix) { return national.starts_with(prefix); });
  return begins ? 1000 : 0;
}

bool is_aggregator(std::string_view operator_code) { return operator_code.starts_with("PAWA-"); }

bool reaches(const Operator& one, PhoneNumber phone, std::string_view provider) {
  if (is_aggregator(one.code)) {
    const WalletNetwork* network = network_of(phone, provider);
    return network && !network->at_pawapay.empty();
  }
  if (const WalletProvider* own = provider_in(one.code + ' ' + one.title)) return own->code == provider;
  const WalletNetwork* issuer = network_of(phone);
  return issuer && issuer->provider == provider;
}
}  // namespace settled
