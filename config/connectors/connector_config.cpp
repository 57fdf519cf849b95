#include "config/connectors/connector_config.hpp"

#include "config/address.hpp"
#include "domain/bank.hpp"
#include "security/tls.hpp"
#include "text/encoding/plain_text.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <cmath>
#include <filesystem>

namespace settled {
namespace {
using namespace setting;

Setting<ConnectorConfig> connector_proxy() {
  Setting<ConnectorConfig> key;
  key.name = "proxy";
  key.allowed = "http://HOST:PORT or https://…; with a password, env:NAME or file:PATH";
  key.secret = true;
  key.set = [](ConnectorConfig& c, const RawValue& raw) -> std::optional<std::string> {
    std::string text;
    if (auto wrong = read_text(raw, text)) return wrong;
    Secret proxy("", text);
    if (is_reference(text)) {
      if (auto wrong = resolve_secret(text, raw, proxy)) return wrong;
    } else if (text.find('@') != std::string::npos) {
      return R"(has a password. A secret does not stand in the configuration: write "env:NAME" or "file:PATH".)";
    }
    const std::string& url = proxy.reveal();
    const bool http = url.starts_with("http://") || url.starts_with("https://");
    if (!url.empty() && (!http || host_in(url).empty() || !visible_ascii(url)))
      return "is not the address of a proxy. Write http://proxy.example:3128.";
    if (is_link_local(host_in(url))) return "is a link-local or metadata address. Write the proxy's own.";
    c.proxy = proxy;
    return std::nullopt;
  };
  key.show = [](const ConnectorConfig& c) {
    return c.proxy.reference().empty() ? c.proxy.reveal() : "*** (" + c.proxy.reference() + ")";
  };
  key.secret_in = [](ConnectorConfig& c) -> Secret& { return c.proxy; };
  return key;
}

Setting<ConnectorConfig> multiplier_setting() {
  return {.name = "backoff_multiplier",
          .allowed = "1–10, such as 1.5",
          .set = [](ConnectorConfig& c, const RawValue& raw) -> std::optional<std::string> {
            const auto* text = raw.typed ? nullptr : std::get_if<std::string>(&raw.value);
            const std::string_view digits = text ? *text : raw.written;
            double value = 0;
            const bool is_number = std::from_chars(digits.begin(), digits.end(), value).ptr == digits.end();
            if (!is_number || std::isnan(value) || value < 1 || value > 10)
              return "is not a number from 1 to 10. Write 2, or 1.5.";
            c.backoff_multiplier = value;
            return std::nullopt;
          },
          .show = [](const ConnectorConfig& c) { return fmt::to_string(c.backoff_multiplier); },
          .kind = SettingKind::number};
}

Setting<ConnectorConfig> not_found_setting() {
  const Range range{0, 86'400'000, "milliseconds"};
  return {.name = "not_found_final_after_ms",
          .allowed = range.text(),
          .set = [range](ConnectorConfig& c, const RawValue& raw) -> std::optional<std::string> {
            std::int64_t ms = c.not_found_final_after.value_or(std::chrono::minutes(1)).count();
            if (auto wrong = read_number(raw, range, ms)) return wrong;
            c.not_found_final_after = std::chrono::milliseconds(ms);
            return std::nullopt;
          },
          .show =
              [](const ConnectorConfig& c) {
                return c.not_found_final_after ? std::to_string(c.not_found_final_after->count()) : "";
              },
          .kind = SettingKind::number};
}

std::vector<Setting<ConnectorConfig>> breaker_and_retry_settings() {
  using C = ConnectorConfig;
  const auto time = [](const char* name, std::chrono::milliseconds C::*at, std::int64_t least) {
    return number<C>(name, at, least, 3'600'000, "milliseconds");
  };
  return {
      number<C>("failure_threshold", &C::failure_threshold, 0, 1'000'000)
          .means("so many failed sends in a row open the breaker; 0: as in `[breaker]`"),
      number<C>("success_threshold", &C::success_threshold, 0, 1'000'000)
          .means("so many answered sends close it again; 0: as in `[breaker]`"),
      time("timeout_ms", &C::breaker_timeout, 0)
          .means("so long it stays open after a failed send; 0: as in `[breaker]`"),
      number<C>("half_open_max_calls", &C::half_open_max_calls, 0, 1'000)
          .means("sends at once while it is half open; 0: as in `[breaker]`"),
      number<C>("inquiry_failure_threshold", &C::inquiry_failure_threshold, 0, 1'000'000)
          .means("so many failed inquiries in a row open theirs; 0: as `failure_threshold`"),
      time("inquiry_pause_ms", &C::inquiry_pause, 0)
          .means("while that is open, one inquiry goes in this time; 0: a sixth of `timeout_ms`"),
      number<C>("max_attempts", &C::max_attempts, 0, 1'000)
          .means("sends of one payment that the bank turns away or provably loses; 0: 8 and 4"),
      time("initial_delay_ms", &C::initial_delay, 1)
          .means("the first pause after a send that has paid nothing"),
      time("max_delay_ms", &C::max_delay, 1).means("the longest such pause"),
      time("inquiry_initial_delay_ms", &C::inquiry_initial_delay, 0)
          .means("the pause before the first inquiry; 0: `settlement.inquiry_first_ms`"),
      time("inquiry_max_delay_ms", &C::inquiry_max_delay, 0)
          .means("the longest pause between inquiries; 0: `settlement.inquiry_max_ms`"),
      multiplier_setting().means("each pause is so many times the one before"),
      number<C>("jitter", &C::jitter_percent, 0, 100, "percent").means("each pause varies by so much"),
  };
}

}  // namespace

std::vector<Setting<ConnectorConfig>> connector_settings(const std::vector<ConnectorSchema>& types,
                                                         const ConnectorSchema* type) {
  using C = ConnectorConfig;
  std::vector<std::string> names;
  names.reserve(types.size());
  for (const auto& one : types) names.push_back(one.type);
  auto type_setting = text<C>("type", &C::type, joined(names, ", "));
  type_setting.set = [names](C& c, const RawValue& raw) -> std::optional<std::string> {
    const auto* s = std::get_if<std::string>(&raw.value);
    if (!s || std::find(names.begin(), names.end(), *s) == names.end())
      return "is not a type of connector. Write \"" + joined(names, "\" or \"") + "\".";
    c.type = *s;
    return std::nullopt;
  };
  auto banks = list<C>("banks", &C::banks, R"(BICs, operators such as "MTN-GH", or ["*"])");
  // A new connector must not take the payments of every bank by an oversight.
  banks.required = type && type->banks.empty();
  std::vector<Setting<C>> all{
      text<C>("name", &C::name, "1–64 characters, each name once")
          .means("its name in logs, metrics and the ledger"),
      std::move(type_setting).means("the protocol of the bank"),
      std::move(banks).means("payee banks; `*` is every bank"),
      list<C>("methods", &C::methods, "SWIFT, SEPA, LOCAL_ACH, MOCK", {"SWIFT", "SEPA", "LOCAL_ACH", "MOCK"})
          .means("methods of settlement"),
      choice<C>("status", &C::status, connector_statuses)
          .means("only an `active` one takes new orders, and only one in `testing` is certified"),
      number<C>("priority", &C::priority, 0, 1'000)
          .means("the lowest number that works gets the order. 0: it ranks as 100, and never stands in or "
                 "gives way"),
      number<C>("send_timeout_ms", &C::send_timeout, 100, 300'000, "milliseconds")
          .means("without an answer for so long, the outcome of a payment is unknown; longer than the bank's "
                 "own limit"),
      number<C>("inquiry_timeout_ms", &C::inquiry_timeout, 100, 300'000, "milliseconds")
          .means("how long an inquiry waits for an answer"),
      not_found_setting().means(
          "so long after the last send, *not found* is final. The bank must promise this: a value "
          "that is too short can pay twice. Without a value, such a payment stays in doubt"),
      number<C>("in_flight_max", &C::in_flight_max, 1, 100'000)
          .means("payments that are sent and not answered; beyond it, orders wait with their money held"),
      number<C>("inquiries_per_s", &C::inquiries_per_s, 0, 100'000)
          .means("the bank is asked about payments at most this often; 0: no limit"),
      number<C>("health_every_s", &C::health_every, 0, 86'400, "seconds")
          .means("a bank that was idle for so long is checked; 0: never"),
      connector_proxy().means("its calls leave through a tunnel of this proxy; empty: directly"),
      path<C>("ca_file", &C::ca_file, "a PEM file")
          .means("the only authorities that may sign the bank's certificate; empty: those that this machine "
                 "trusts"),
      secret<C>("client_certificate", &C::client_certificate)
          .means("PEM, with its chain: what we show a bank that asks (mTLS)"),
      secret<C>("client_key", &C::client_key).means("PEM: the key of that certificate"),
  };
  for (auto& one : breaker_and_retry_settings()) all.push_back(std::move(one));
  if (!type) return all;
  auto place = all.begin() + 2;  // behind `type`
  for (const auto& own : type->settings) place = all.insert(place, inside<C>(own, &C::own)) + 1;
  return all;
}

const ConnectorSchema* find_type(const std::vector<ConnectorSchema>& types, std::string_view name) {
  const auto at =
      std::find_if(types.begin(), types.end(), [&](const auto& type) { return type.type == name; });
  return at == types.end() ? nullptr : &*at;
}

ConnectorConfig connector_of(const ConnectorSchema& type) {
  ConnectorConfig fresh{.type = type.type,
                        .own = type.defaults,
                        .banks = type.banks,
                        .not_found_final_after = type.not_found_final_after};
  if (type.send_timeout.count() > 0) fresh.send_timeout = type.send_timeout;
  if (type.inquiry_timeout.count() > 0) fresh.inquiry_timeout = type.inquiry_timeout;
  return fresh;
}

std::vector<std::string> problems_of_connector(const ConnectorConfig& c,
                                               const std::vector<ConnectorSchema>& types,
                                               Environment environment) {
  const auto who = "connector \"" + c.name + '"';
  std::vector<std::string> out;
  const auto add = [&](const std::string& sentence) { out.push_back(who + ": " + sentence); };
  if (c.client_certificate.empty() != c.client_key.empty())
    add("client_certificate and client_key belong together. Set both.");
  try {
    // A pipe would keep us waiting.
    if (std::error_code none; std::filesystem::is_other(c.ca_file, none))
      throw WrongTlsFile(c.ca_file + " is a pipe or a device. Name a file.");
    if (!c.ca_file.empty()) certificates_in(c.ca_file);
    if (out.empty() && !c.client_key.empty())
      certificate_with_key(c.client_certificate.reveal(), c.client_key.reveal());
  } catch (const WrongTlsFile& wrong) {
    add(std::string("ca_file: ") + wrong.what());
  } catch (const SecurityError& wrong) {
    add(std::string("client_certificate: ") + wrong.what() + '.');
  }
  if (c.banks.empty())
    add(R"(banks is missing. Name the banks or operators that it pays, such as ["DAKRSNDA"], or write ["*"] for every bank.)");
  for (const auto& bank : c.banks)
    if (bank != "*" && !bank_or_operator_from(bank))
      add("banks has \"" + bank +
          R"(", which is not a BIC. Write 8 or 11 capital letters and digits, an operator such as "MTN-GH", or "*".)");
  if (c.initial_delay > c.max_delay) add("initial_delay_ms is greater than max_delay_ms. Lower it.");
  if (const auto* type = find_type(types, c.type); type && type->problems)
    for (auto& problem : type->problems(c.own, who, environment, c.status)) out.push_back(std::move(problem));
  return out;
}
}  // namespace settled
