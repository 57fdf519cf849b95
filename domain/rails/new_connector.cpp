#include "domain/rails/new_connector.hpp"

#include "domain/bank.hpp"
#include "domain/records/json_fields.hpp"
#include "text/catalogue/house/setup.hpp"
#include "text/reference.hpp"

#include <algorithm>

namespace settled {
namespace {
constexpr std::size_t connector_accounts_max = 20;

std::optional<AccountKind> kind_at_a_bank(std::string_view word) {
  const auto kind = account_kind_from(word);
  return kind && has_statements(*kind) ? kind : std::nullopt;
}

void read_opening_balance(JsonFields& fields, ConnectorAccount& one) {
  const auto amount = fields.text("opening_balance", false, 24);
  if (const auto minor = parse_amount(amount, one.account.currency))
    one.opening_balance = *minor;
  else if (!amount.empty())
    fields.refuse("opening_balance", minor.refusal());
  one.reference = fields.text("reference", one.opening_balance > 0, 64);
}

ConnectorAccount read_connector_account(JsonFields fields) {
  ConnectorAccount one{.account = {}, .safeguarding = fields.flag("safeguarding")};
  Account& account = one.account;
  account.kind =
      fields.choice("kind", true, kind_at_a_bank, "treasury, nostro").value_or(AccountKind::nostro);
  account.name = fields.text("name", false);
  account.bank = fields.text("bank", true);
  if (const auto bank = bank_or_operator_from(account.bank); !bank && !account.bank.empty())
    fields.refuse("bank", bank.refusal());
  // No payout leaves a treasury account that has no number.
  account.external_id = fields.text("external_id", account.kind == AccountKind::treasury, external_id_max);
  const auto code = fields.text("currency", true, 3);
  if (const auto currency = currency_from(code)) {
    account.currency = *currency;
    read_opening_balance(fields, one);
  } else if (!code.empty()) {
    fields.refuse("currency", currency.refusal());
  }
  return one;
}

bool has_only(std::string_view text, std::string_view marks) {
  return !text.empty() && !text.contains("..") && std::ranges::all_of(text, [&](unsigned char c) {
    return std::isalnum(c) != 0 || marks.contains(static_cast<char>(c));
  });
}

/// Returns an empty text for an address whose host a library could read in another way.
std::string plain_host_of(std::string_view url) {
  const auto scheme_end = url.find("://");
  if (scheme_end == url.npos) return {};
  url.remove_prefix(scheme_end + 3);
  const auto authority = url.substr(0, url.find('/'));
  return std::string(has_only(authority, ".-:") ? authority.substr(0, authority.find(':')) : "");
}
}  // namespace

std::vector<ConnectorAccount> read_connector_accounts(const JsonValue& value,
                                                      std::vector<Refusal>& problems) {
  JsonFields record(value, "", {"type", "settings", "accounts"}, problems);
  const JsonValue* list = record.find("accounts", false, JsonKind::array);
  if (!list) return {};
  if (list->below.size() > connector_accounts_max) {
    record.refuse("accounts", Errc::invalid_value, say_setup("too_many_accounts", connector_accounts_max),
                  {});
    return {};
  }
  std::vector<ConnectorAccount> all;
  for (const auto& [n, item] : std::views::enumerate(list->below)) {
    const auto place = "accounts/" + std::to_string(n);
    if (!record.is(item, place, JsonKind::object)) continue;
    all.push_back(read_connector_account(
        {item,
         '/' + place,
         {"kind", "bank", "currency", "name", "external_id", "safeguarding", "opening_balance", "reference"},
         problems}));
  }
  return all;
}

std::vector<ConnectorAccount> connector_accounts(const std::string& value) {
  std::vector<Refusal> problems;
  auto all = read_connector_accounts(json_value_from(value).value_or(JsonValue{}), problems);
  if (!problems.empty()) all.clear();
  return all;
}

bool is_testable_alone(const std::string& value, const std::vector<std::string>& secret_prefixes) {
  const auto record = json_value_from(value).value_or(JsonValue{});
  const JsonValue* settings = record.member("settings");
  const auto host = settings ? plain_host_of(text_of(*settings, "url")) : "";
  if (host.empty()) return false;
  const auto is_for_host = [&](std::string_view reference) {
    return std::ranges::any_of(secret_prefixes, [&](const std::string& prefix) {
      const auto folder = prefix + host + '/';
      return reference.starts_with(folder) && has_only(reference.substr(folder.size()), "._-#");
    });
  };
  bool has_secret = false;
  for (const JsonValue& setting : settings->below) {
    const std::string& text = setting.text;
    if (text.empty()) continue;
    if (setting.name == "proxy") return false;
    if (setting.name == "token_url" && plain_host_of(text) != host) return false;
    if (setting.name.ends_with("_path") && !text.starts_with('/')) return false;
    if (!is_reference(text) && setting.name != "signing_key") continue;
    if (!is_for_host(text)) return false;
    has_secret = true;
  }
  return has_secret;
}

}  // namespace settled
