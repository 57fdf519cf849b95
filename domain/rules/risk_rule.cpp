// Reads rules against fraud from their records.
#include "domain/records/json_fields.hpp"
#include "domain/records/record_fields.hpp"
#include "domain/rules/risk.hpp"
#include "domain/written/written_phone.hpp"
#include "text/catalogue/general.hpp"
#include "text/catalogue/requests.hpp"
#include "text/catalogue/risk.hpp"

#include <algorithm>
#include <array>
#include <charconv>

namespace settled {
namespace {
using Check = RiskRule::Check;
using Action = RiskRule::Action;

/// Each payment looks at all rules, and a list is looked through for each.
constexpr std::size_t rules_max = 50, numbers_max = 1'000;
constexpr std::int64_t payments_max = 1'000'000, decide_within_max_s = 7 * 86'400;

constexpr std::array<std::string_view, 5> check_names{"amount", "count", "total", "new_payee", "number"};
constexpr std::array<std::string_view, 3> action_names{"pass", "hold", "refuse"};
constexpr std::array<std::string_view, 4> by_names{"payer", "payee", "pair", "device"};

/// The fields that a rule of this kind has, besides those of all rules.
std::vector<std::string_view> fields_of(std::optional<Check> check) {
  std::vector<std::string_view> known{"check", "action", "text", "tier", "hours", "decide_within_s"};
  const auto add = [&](std::initializer_list<std::string_view> more) { known.insert(known.end(), more); };
  if (check == Check::number)
    add({"numbers"});
  else
    add({"currency", "above"});
  if (check == Check::count || check == Check::total) add({"by", "window_s", "from", "to"});
  if (!check) add({"by", "window_s", "from", "to", "numbers"});
  return known;
}

class RuleReader {
 public:
  RuleReader(std::optional<Check> check, const JsonValue& value, std::vector<Refusal>& problems)
      : fields_(value, "", fields_of(check), problems) {}

  RiskRule read() {
    rule_.check = word<Check>("check", check_names, true).value_or(Check::amount);
    rule_.action = word<Action>("action", action_names, true).value_or(Action::hold);
    if (rule_.action == Action::pass && rule_.check != Check::number)
      fields_.refuse_word("action", "pass", verbatim("hold, refuse"));
    rule_.text = fields_.text("text", true);
    if (fields_.find("tier", false)) rule_.tier = whole("tier", 0, 9);
    if (const auto within = whole("decide_within_s", 60, decide_within_max_s, false); within != 0)
      rule_.decide_within = within * one_second;
    read_hours();
    if (rule_.check == Check::number)
      read_numbers();
    else
      read_limit();
    return std::move(rule_);
  }

 private:
  template <class Word, std::size_t count>
  std::optional<Word> word(std::string_view name, const std::array<std::string_view, count>& names,
                           bool required) {
    const auto text = fields_.text(name, required, 20);
    if (text.empty()) return std::nullopt;
    const auto at = std::find(names.begin(), names.end(), text);
    if (at != names.end()) return static_cast<Word>(at - names.begin());
    std::string allowed;
    for (const auto one : names) allowed.append(allowed.empty() ? "" : ", ").append(one);
    fields_.refuse_word(name, text, verbatim(std::move(allowed)));
    return std::nullopt;
  }

  /// 0 if it is absent or wrong.
  std::int64_t whole(std::string_view name, std::int64_t least, std::int64_t most, bool required = true) {
    const JsonValue* found = fields_.find(name, required, JsonValue::Kind::number);
    if (!found) return 0;
    std::int64_t value = 0;
    const char* last = found->text.data() + found->text.size();
    const auto [end, error] = std::from_chars(found->text.data(), last, value);
    if (error == std::errc{} && end == last && value >= least && value <= most) return value;
    fields_.refuse_word(name, found->text, say_request("whole_from_to", least, most));
    return 0;
  }

  void amount(std::string_view name, bool required, std::int64_t& place) {
    const auto text = fields_.text(name, required, 20);
    if (text.empty() || !rule_.window.currency) return;
    if (auto minor = parse_amount(text, *rule_.window.currency))
      place = *minor;
    else
      fields_.refuse(name, std::move(minor.refusal()));
  }

  void read_limit() {
    RiskWindow& window = rule_.window;
    const bool counts = rule_.check == Check::count;
    // Payments can be counted over all currencies. Amounts cannot.
    const bool has_amounts = !counts || fields_.find("from", false) || fields_.find("to", false);
    if (const auto code = fields_.text("currency", has_amounts, 3); !code.empty()) {
      if (const auto known = currency_from(code))
        window.currency = *known;
      else
        fields_.refuse("currency", known.refusal());
    }
    if (counts)
      rule_.above = whole("above", 0, payments_max);
    else
      amount("above", true, rule_.above);
    if (!rule_.looks_back()) return;
    window.by = word<RiskBy>("by", by_names, true).value_or(RiskBy::payer);
    window.length = whole("window_s", 1, risk_window_max / one_second) * one_second;
    amount("from", false, window.from);
    amount("to", false, window.to);
    if (window.to < window.from)
      fields_.refuse_word("to", fields_.text("to", false, 20), say_risk("risk_from_first"));
  }

  void read_numbers() {
    const JsonValue* list = fields_.find("numbers", true, JsonValue::Kind::array);
    if (!list) return;
    if (list->below.empty() || list->below.size() > numbers_max)
      return fields_.refuse("numbers", Errc::invalid_value, say_risk("risk_number_count", list->below.size()),
                            say("from_to", 1, numbers_max));
    for (std::size_t i = 0; i < list->below.size(); ++i) {
      const JsonValue& one = list->below[i];
      const auto text = one.kind == JsonValue::Kind::text ? one.text : std::string();
      if (const auto number = any_phone_from(text))
        rule_.numbers.push_back(number);
      else
        fields_.refuse("numbers/" + std::to_string(i), phone_from(text).refusal());
    }
    std::sort(rule_.numbers.begin(), rule_.numbers.end());
  }

  /// "22:00" as minutes. Nothing: it is no time of the day.
  static std::optional<int> time_of_day(std::string_view text) {
    if (text.size() != 5 || text[2] != ':') return std::nullopt;
    for (const std::size_t i : {0U, 1U, 3U, 4U})
      if (text[i] < '0' || text[i] > '9') return std::nullopt;
    const int hours = (text[0] - '0') * 10 + text[1] - '0', minutes = (text[3] - '0') * 10 + text[4] - '0';
    return hours < 24 && minutes < 60 ? std::optional(hours * 60 + minutes) : std::nullopt;
  }

  void read_hours() {
    const auto text = fields_.text("hours", false, 20);
    if (text.empty()) return;
    const auto hyphen = std::min(text.find('-'), text.size());
    const auto from = time_of_day(std::string_view(text).substr(0, hyphen));
    const auto to = time_of_day(std::string_view(text).substr(std::min(hyphen + 1, text.size())));
    if (!from || !to || from == to) return fields_.refuse_word("hours", text, say_risk("risk_hours_form"));
    rule_.hours_from = *from;
    rule_.hours_to = *to;
  }

  JsonFields fields_;
  RiskRule rule_;
};

RiskRule rule_from(const JsonValue& value, std::vector<Refusal>& problems) {
  const JsonValue* check = value.member("check");
  const auto at = std::find(check_names.begin(), check_names.end(), check ? check->text : "");
  const auto known =
      at == check_names.end() ? std::nullopt : std::optional(static_cast<Check>(at - check_names.begin()));
  return RuleReader(known, value, problems).read();
}

void check_rule(const RecordCheck& check) {
  const auto there = check.records.in_force(risk_rule_type.name, check.now);
  const bool changes_one =
      std::any_of(there.begin(), there.end(), [&](const Record* one) { return one->name == check.name; });
  if (!changes_one && there.size() >= rules_max)
    check.problems.push_back({Errc::invalid_value, "", say_risk("risk_too_many_rules", there.size()),
                              say_risk("risk_rules_max", rules_max)});
  rule_from(check.value, check.problems);
}
}  // namespace

std::string_view to_string(RiskBy by) { return by_names.at(static_cast<std::size_t>(by)); }
std::string_view to_string(Check check) { return check_names.at(static_cast<std::size_t>(check)); }
std::string_view to_string(Action action) { return action_names.at(static_cast<std::size_t>(action)); }

const RecordType risk_rule_type{.name = "risk_rule",
                                .purpose = "a rule against fraud: which payments are held or refused",
                                .check = check_rule,
                                .fields = record_fields::risk_rule,
                                .two_people = true};

RiskRule risk_rule_from(const Record& record) {
  std::vector<Refusal> problems;
  auto rule = rule_from(json_value_from(record.value).value_or(JsonValue{}), problems);
  ensure(problems.empty(), "a recorded rule against fraud was checked");
  rule.name = record.name;
  rule.version = record.version;
  return rule;
}
}  // namespace settled
