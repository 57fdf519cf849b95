#include "http/json/json_in_operating.hpp"

#include "domain/bank.hpp"
#include "domain/rules/rule_records.hpp"
#include "http/json/json_values.hpp"
#include "text/catalogue/accounts.hpp"
#include "text/catalogue/decisions.hpp"
#include "text/catalogue/general.hpp"
#include "text/catalogue/orders.hpp"
#include "text/catalogue/requests.hpp"
#include "text/catalogue/windows.hpp"
#include "text/encoding/plain_text.hpp"

#include <unordered_set>

namespace settled {
namespace {
constexpr std::size_t reason_max = 500;
constexpr std::size_t errors_told_max = 100;  // of one list

std::string reason_of(JsonFields& fields) { return fields.line("reason", true, 1, reason_max).value_or(""); }

std::string verdict_of(JsonFields& fields, ActionKind kind) {
  const auto text = fields.text("verdict", true);
  if (!text) return {};
  if (!verdict_allowed(kind, *text))
    fields.refuse("verdict", {Errc::invalid_value, "", say("not_allowed", excerpt(*text)),
                              verbatim(std::string(allowed_verdicts(kind)))});
  return std::string(*text);
}

std::optional<Obligation> obligation_at(const JsonTree& tree, std::uint32_t index, const std::string& pointer,
                                        std::vector<Refusal>& errors) {
  static const std::vector<std::string_view> known{"obligation_id", "from_bank", "to_bank", "amount",
                                                   "currency"};
  if (tree[index].kind != JsonKind::object) {
    errors.push_back(not_an_object(tree[index].kind, pointer));
    return std::nullopt;
  }
  const auto before = errors.size();
  JsonFields fields(tree, index, pointer, known, errors);
  Obligation o;
  o.id = fields.line("obligation_id", true, 1, 64).value_or("");
  o.from = read_bic(fields, "from_bank", true);
  o.to = read_bic(fields, "to_bank", true);
  if (const auto money = read_amount(fields, read_currency(fields))) o.amount = *money;
  if (!o.from.empty() && one_bank(o.from, o.to))
    fields.refuse("to_bank", {Errc::same_bank, "", say_order("same_bank", o.to), say_order("two_banks")});
  if (errors.size() > before) return std::nullopt;
  return o;
}

void read_obligations(const JsonTree& tree, std::uint32_t list, NettingIn& in, std::vector<Refusal>& errors) {
  std::unordered_set<std::string> ids;
  std::size_t place = 0;
  for (auto i = list + 1; i < tree[list].end; i = tree[i].end, ++place) {
    // The rest would be no news.
    if (errors.size() >= errors_told_max) return;
    const auto pointer = "/obligations/" + std::to_string(place);
    auto obligation = obligation_at(tree, i, pointer, errors);
    if (!obligation) continue;
    if (!ids.emplace(without_outer_blanks(obligation->id)).second)
      errors.push_back({Errc::invalid_value, pointer + "/obligation_id",
                        say_window("obligation_twice", obligation->id), say_window("obligation_once")});
    in.obligations.push_back(std::move(*obligation));
  }
  if (place == 0)
    errors.push_back({Errc::invalid_value, "/obligations", say_window("nothing_to_net"),
                      say_window("obligations_count", netting_obligations_max)});
}

/// Texts that are BICs, each once; what is wrong is noted and ends it.
std::vector<std::string> bics_of(const JsonTree& tree, std::uint32_t list, const std::string& name,
                                 std::vector<Refusal>& errors) {
  std::vector<std::string> bics;
  std::unordered_set<std::string_view> named;
  for (auto i = list + 1; i < tree[list].end; i = tree[i].end) {
    const auto pointer = name + '/' + std::to_string(bics.size());
    if (tree[i].kind != JsonKind::text) {
      errors.push_back({Errc::wrong_type, pointer,
                        say_request("wrong_type", name_of(tree[i].kind), say_request("json_string")),
                        say_order("a_bic")});
      return bics;
    }
    auto bic = bic_from(tree[i].text);
    if (!bic) {
      errors.push_back({Errc::invalid_value, pointer, bic.refusal().detail, bic.refusal().allowed});
      return bics;
    }
    if (!named.insert(short_bic(tree[i].text)).second) {
      errors.push_back(
          {Errc::invalid_value, pointer, say_window("bank_twice", *bic), say_window("bank_once")});
      return bics;
    }
    bics.push_back(std::move(*bic));
  }
  return bics;
}

NettingWindow read_netting_window(const JsonTree& tree, std::uint32_t index, std::vector<Refusal>& errors) {
  static const std::vector<std::string_view> known{"currency", "value_date", "method", "banks"};
  NettingWindow window;
  if (tree[index].kind != JsonKind::object) {
    errors.push_back(not_an_object(tree[index].kind, "/window"));
    return window;
  }
  JsonFields fields(tree, index, "/window", known, errors);
  if (const auto currency = read_currency(fields)) window.currency = *currency;
  if (const auto date = read_date(fields, "value_date", false)) window.value_date = to_string(*date);
  window.one_method = fields.find("method", false).has_value();
  read_choice(fields, "method", false, method_from, "SWIFT, SEPA, LOCAL_ACH, MOCK", window.method);
  const auto list = read_array(fields, "banks", false, say_request("array_of_bics"));
  if (!list) return window;
  const auto before = errors.size();
  window.banks = bics_of(tree, *list, "/window/banks", errors);
  if (errors.size() == before && (window.banks.size() < 2 || window.banks.size() > netting_banks_max))
    fields.refuse("banks", {Errc::invalid_value, "", say_window("one_bank"),
                            say_window("banks_count", netting_banks_max)});
  return window;
}

void read_what_to_net(const JsonTree& tree, JsonFields& fields, NettingIn& in, std::vector<Refusal>& errors) {
  const auto window = fields.find("window", false), obligations = fields.find("obligations", false);
  if (window && obligations) {
    fields.refuse("window",
                  {Errc::invalid_value, "", say_window("two_nettings"), say_window("obligations_or_window")});
  } else if (window) {
    in.window = read_netting_window(tree, *window, errors);
  } else if (!obligations) {
    fields.refuse("obligations",
                  {Errc::missing_field, "", say_window("no_netting"), say_window("obligations_or_window")});
  } else if (const auto list = read_array(fields, "obligations", true, say_request("array_of_obligations"))) {
    read_obligations(tree, *list, in, errors);
  }
}

void read_without(const JsonTree& tree, JsonFields& fields, NettingIn& in, std::vector<Refusal>& errors) {
  const auto list = read_array(fields, "without", false, say_request("array_of_bics"));
  if (!list || tree[*list].end == *list + 1) return;
  if (!in.dry_run) {
    fields.refuse("without",
                  {Errc::invalid_value, "", say_window("without_is_dry"), say_window("dry_or_fewer")});
    return;
  }
  // Who takes part in a window shows when it is looked at.
  if (in.window) {
    in.without = bics_of(tree, *list, "/without", errors);
    return;
  }
  std::unordered_set<std::string_view> there;
  for (const auto& o : in.obligations) there.insert({o.from, o.to});
  for (auto i = *list + 1; i < tree[*list].end; i = tree[i].end) {
    const auto pointer = "/without/" + std::to_string(in.without.size());
    if (tree[i].kind != JsonKind::text) {
      errors.push_back({Errc::wrong_type, pointer,
                        say_request("wrong_type", name_of(tree[i].kind), say_request("json_string")),
                        say_order("a_bic")});
      return;
    }
    if (!there.contains(tree[i].text)) {
      errors.push_back({Errc::invalid_value, pointer, say_window("takes_no_part", excerpt(tree[i].text)),
                        say_window("bank_of_obligations")});
      return;
    }
    in.without.emplace_back(tree[i].text);
  }
}

}  // namespace

Parsed<ProposalIn> parse_proposal(std::string& body, ActionKind kind) {
  std::vector<std::string_view> known{"reason"};
  if (kind != ActionKind::compensate) known.emplace_back("verdict");
  if (kind == ActionKind::resolve) known.emplace_back("bank_reference");
  return parse_object<ProposalIn>(body, known, [&](JsonFields& fields, const JsonTree&, auto&) {
    ProposalIn in;
    if (kind != ActionKind::compensate) in.verdict = verdict_of(fields, kind);
    in.reason = reason_of(fields);
    if (kind != ActionKind::resolve) return in;
    in.bank_reference = fields.line("bank_reference", false, 1, 64).value_or("");
    if (!in.bank_reference.empty() && in.verdict == "not_executed")
      fields.refuse("bank_reference", {Errc::invalid_value, "", say_decision("reference_of_nothing"),
                                       say_decision("reference_or_executed")});
    return in;
  });
}

Parsed<std::string> parse_reason(std::string& body) {
  return parse_object<std::string>(
      body, {"reason"}, [](JsonFields& fields, const JsonTree&, auto&) { return reason_of(fields); });
}

Parsed<std::string> parse_cancellation(std::string& body) {
  constexpr const char* no_reason = "no reason given";
  if (body.empty()) return {.value = no_reason, .errors = {}};
  return parse_object<std::string>(body, {"reason"}, [&](JsonFields& fields, const JsonTree&, auto&) {
    return fields.line("reason", false, 1, reason_max).value_or(no_reason);
  });
}

Parsed<std::string> parse_note(std::string& body) {
  return parse_object<std::string>(body, {"text"}, [](JsonFields& fields, const JsonTree&, auto&) {
    return fields.line("text", true, 1, 500).value_or("");
  });
}

Parsed<Digest> parse_approval(std::string& body) {
  return parse_object<Digest>(body, {"digest"}, [](JsonFields& fields, const JsonTree&, auto&) {
    const auto text = fields.text("digest", true);
    const auto digest = text ? digest_from(*text) : std::nullopt;
    if (text && !digest)
      fields.refuse("digest",
                    {Errc::invalid_value, "", say_decision("not_a_digest"), say_decision("digest_form")});
    return digest.value_or(Digest{});
  });
}

Parsed<AccountChangeIn> parse_account_change(std::string& body) {
  static const std::vector<std::string_view> known{"status",        "tier",           "floor",
                                                   "low_threshold", "high_threshold", "external_id"};
  return parse_object<AccountChangeIn>(
      body, known, [](JsonFields& fields, const JsonTree&, std::vector<Refusal>& errors) {
        AccountChangeIn in;
        AccountStatus status{};
        read_choice(fields, "status", false, account_status_from, "open, closed", status);
        if (fields.find("status", false)) in.status = to_string(status);
        in.tier = read_whole(fields, "tier", false, 0, 9);
        if (const auto text = fields.digits("floor", false)) in.floor = *text;
        const auto threshold = [&](std::string_view name, bool& given, std::optional<std::string>& value) {
          given = fields.names(name);  // null removes it
          if (const auto text = fields.digits(name, false)) value = *text;
        };
        threshold("low_threshold", in.low_given, in.low);
        threshold("high_threshold", in.high_given, in.high);
        if (fields.names("external_id"))
          in.external_id = fields.line("external_id", false, 1, external_id_max).value_or("");
        if (errors.empty() && in.status.empty() && !in.external_id && !in.tier && !in.floor &&
            !in.low_given && !in.high_given)
          errors.push_back({Errc::missing_field, "", say_account("nothing_to_change"),
                            verbatim("status, tier, floor, low_threshold, high_threshold, external_id")});
        return in;
      });
}

namespace {
/// The body is the value of a record.
template <class Rule>
Parsed<Rule> parse_rule(std::string& body, std::string name,
                        Rule (*read)(const JsonValue&, std::string, std::vector<Refusal>&)) {
  Parsed<Rule> parsed;
  const auto* tree = object_of(body, parsed.errors);
  if (!tree) return parsed;
  std::string json;
  append_json(json, *tree, 0);
  auto rule = read(json_value_from(json).value_or(JsonValue{}), std::move(name), parsed.errors);
  if (parsed.errors.empty()) parsed.value = std::move(rule);
  return parsed;
}
}  // namespace

Parsed<BankProfile> parse_bank(std::string& body, std::string bic) {
  return parse_rule(body, std::move(bic), read_bank);
}

Parsed<BankProfile> parse_bank_profile(std::string& body, std::string bic) {
  return parse_rule(body, std::move(bic), read_bank_profile);
}

Parsed<WindowDefinition> parse_window(std::string& body, std::string name) {
  return parse_rule(body, std::move(name), read_window);
}

Parsed<Calendar> parse_calendar(std::string& body, std::string name) {
  auto parsed = parse_rule(body, std::move(name), read_calendar);
  if (parsed.value && parsed.value->rules.empty()) {
    parsed.value.reset();
    parsed.errors.push_back({Errc::invalid_value, "/rules", say_window("no_rule"),
                             say_window("rules_count", calendar_rules_max)});
  }
  return parsed;
}

Parsed<HolidayRule> parse_holiday(std::string& body) {
  return parse_object<HolidayRule>(body, {"date", "name"}, [](JsonFields& fields, const JsonTree&, auto&) {
    HolidayRule rule;
    rule.kind = HolidayKind::single;
    rule.date = read_date(fields, "date", true);
    rule.name = fields.line("name", true, 1, 140).value_or("");
    return rule;
  });
}

Parsed<NettingIn> parse_netting(std::string& body) {
  static const std::vector<std::string_view> known{"obligations", "window", "dry_run", "without"};
  return parse_object<NettingIn>(body, known,
                                 [](JsonFields& fields, const JsonTree& tree, std::vector<Refusal>& errors) {
                                   NettingIn in;
                                   in.dry_run = fields.boolean("dry_run").value_or(false);
                                   read_what_to_net(tree, fields, in, errors);
                                   read_without(tree, fields, in, errors);
                                   return in;
                                 });
}

std::vector<Refusal> check_no_body(std::string& body) {
  std::vector<Refusal> errors;
  if (body.empty()) return errors;
  if (const auto* tree = object_of(body, errors)) JsonFields(*tree, 0, "", {}, errors);
  return errors;
}
}  // namespace settled
