#include "domain/reconciliation/reconciliation_records.hpp"

#include "domain/records/json_fields.hpp"
#include "domain/records/record_fields.hpp"
#include "domain/statements/bank_amount.hpp"
#include "text/catalogue/banks/reconciliation.hpp"
#include "text/catalogue/requests.hpp"
#include "text/encoding/utf8.hpp"
#include "text/json/json_text.hpp"

namespace settled {
namespace {
ReconciliationRule rule_from(const JsonValue& value, std::vector<Refusal>& problems) {
  constexpr int days_max = 31;
  JsonFields fields(value, "", names_of(record_fields::reconciliation_rule), problems);
  ReconciliationRule rule;
  rule.tolerance_days = fields.whole("tolerance_days", false, 0, days_max).value_or(rule.tolerance_days);
  rule.due_days = fields.whole("due_days", false, 0, days_max).value_or(rule.due_days);
  rule.fetch = fields.flag("fetch");
  rule.fund_max = fields.text("fund_max", false, 20);
  if (!rule.fund_max.empty() && !BankAmount::from(rule.fund_max))
    fields.refuse_word("fund_max", rule.fund_max, say_reconciliation("an_amount_of_the_account"));
  return rule;
}

void check_rule(const RecordCheck& check) {
  if (!AccountId::from(check.name))
    check.problems.push_back({Errc::invalid_value, "path:name",
                              say_request("not_an_id", excerpt(check.name), "acc_"),
                              say_request("account_id")});
  rule_from(check.value, check.problems);
}

void check_mapping(const RecordCheck& check) {
  if (!sheet_mapping_from(check.value, check.problems).rows.empty())
    check.problems.push_back({Errc::invalid_value, "/rows", say_reconciliation("rows_of_one_file")});
}

/// The value of a record that holds, read by `from`.
template <class Value>
std::optional<Value> recorded(const Record* record, Value (*from)(const JsonValue&, std::vector<Refusal>&)) {
  if (!record) return std::nullopt;
  std::vector<Refusal> problems;
  auto value = from(json_value_from(record->value).value_or(JsonValue{}), problems);
  ensure(problems.empty(), "a recorded value was checked");
  return value;
}
}  // namespace

const RecordType reconciliation_rule_type{.name = "reconciliation_rule",
                                          .purpose = "how an account of ours is compared with its statements",
                                          .check = check_rule,
                                          .fields = record_fields::reconciliation_rule,
                                          .two_people = true};

ReconciliationRule reconciliation_rule(const Records& records, AccountId account, Micros now) {
  return recorded(records.in_force(reconciliation_rule_type.name, account.text(), now), rule_from)
      .value_or(ReconciliationRule{});
}

bool funds_by_itself(const ReconciliationRule& rule, Money credit) {
  const auto most = BankAmount::from(rule.fund_max);
  return most && credit.minor > 0 && BankAmount::from(format_amount(credit.minor, credit.currency)) <= most;
}

const RecordType hand_match_type{.name = "hand_match",
                                 .purpose = "lines and entries that people say are the same money",
                                 .check = [](const RecordCheck&) {},
                                 .changed_with = Scope::reconciliation_write,
                                 .two_people = true,
                                 .at_once = true,
                                 .changed_at = "POST /api/v1/matches"};

std::string record_name_of(const HandMatch& match) {
  if (!match.lines.empty()) return "line-" + std::to_string(match.lines.front());
  return match.account.text() + '-' + std::to_string(match.entries.front());
}

std::string value_of(const HandMatch& match) {
  const auto number = [](std::int64_t id) { return std::to_string(id); };
  return JsonObject{}
      .text("account", match.account.text())
      .raw("lines", json_array(match.lines, number))
      .raw("entries", json_array(match.entries, number))
      .done();
}

HandMatch hand_match_from(const Record& record) {
  const auto value = json_value_from(record.value).value();
  HandMatch match{AccountId::from(text_of(value, "account")).value()};
  for (const JsonValue& id : value.member("lines")->below) match.lines.push_back(std::stoll(id.text));
  for (const JsonValue& id : value.member("entries")->below) match.entries.push_back(std::stoll(id.text));
  return match;
}

// Debit and credit can change places by it, also in a statement that counts as evidence.
const RecordType statement_mapping_type{.name = "statement_mapping",
                                        .purpose = "how the sheets of a bank are read",
                                        .check = check_mapping,
                                        .fields = record_fields::statement_mapping,
                                        .widens = [](const Record&, const Records&) { return true; }};

std::vector<SheetMapping> statement_mappings(const Records& records, std::string_view name, Micros now) {
  std::vector<const Record*> versions;
  for (const Record& one : records.history(statement_mapping_type.name, name))
    if (one.state == RecordState::in_force && one.valid_from <= now) versions.push_back(&one);
  std::ranges::stable_sort(versions, {}, &Record::valid_from);
  std::vector<SheetMapping> all;
  for (auto version = versions.rbegin(); version != versions.rend() && !(*version)->removed(); ++version) {
    auto mapping = for_further_files(recorded(*version, sheet_mapping_from).value_or(SheetMapping{}));
    if (std::ranges::count(all, mapping.titles, &SheetMapping::titles) == 0)
      all.push_back(std::move(mapping));
  }
  return all;
}

const RecordType statement_acceptance_type{.name = "statement_acceptance",
                                           .purpose = "a file of statements that counts as the bank's word",
                                           .check = [](const RecordCheck&) {},
                                           .changed_with = Scope::reconciliation_write,
                                           .two_people = true,
                                           .at_once = true,
                                           .changed_at = "POST /api/v1/bank-statements/{id}/accept"};

const RecordType statement_retraction_type{.name = "statement_retraction",
                                           .purpose = "a file of statements that is taken back",
                                           .check = [](const RecordCheck&) {},
                                           .changed_with = Scope::reconciliation_write,
                                           .two_people = true,
                                           .at_once = true,
                                           .changed_at = "POST /api/v1/bank-statements/{id}/retract"};
}  // namespace settled
