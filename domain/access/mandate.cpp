#include "domain/access/mandate.hpp"

#include "domain/access/access.hpp"
#include "domain/records/json_fields.hpp"
#include "domain/records/record_fields.hpp"
#include "domain/rules/funding.hpp"
#include "domain/written/written_amount.hpp"
#include "text/catalogue/decisions.hpp"
#include "text/catalogue/requests.hpp"
#include "text/encoding/utf8.hpp"
#include "text/json/json_text.hpp"

#include <algorithm>

namespace settled {
namespace {
FundingLimits read_mandate(const JsonValue& value, std::vector<Refusal>& problems) {
  JsonFields fields(value, "", names_of(record_fields::mandate), problems);
  FundingLimits sums;
  const JsonValue* listed = fields.find("daily_max", true, JsonValue::Kind::object);
  if (!listed) return sums;
  for (const JsonValue& one : listed->below) {
    const auto place = "daily_max/" + excerpt(one.name);
    if (!fields.is(one, place, JsonValue::Kind::text)) continue;
    if (auto refusal = read_funding_limit(one.name + '=' + one.text, sums))
      fields.refuse(place, std::move(*refusal));
  }
  return sums;
}

FundingLimits sums_of(const Record* mandate) {
  std::vector<Refusal> problems;
  if (!mandate) return {};
  return read_mandate(json_value_from(mandate->value).value_or(JsonValue{}), problems);
}

void check_mandate(const RecordCheck& check) {
  if (!is_built_in(check.name) && !check.records.in_force(client_type.name, check.name, check.now))
    check.problems.push_back({Errc::invalid_value, "path:name", say_request("no_client", excerpt(check.name)),
                              say_decision("name_of_record", client_type.name)});
  read_mandate(check.value, check.problems);
}

bool raises_a_sum(const Record& change, const Records& records) {
  const auto before = sums_of(records.in_force(change.kind, change.name, change.at));
  const auto after = sums_of(&change);
  return std::any_of(after.begin(), after.end(), [&](const auto& sum) {
    return !before.contains(sum.first) || before.at(sum.first) < sum.second;
  });
}

void check_second_person(const RecordCheck& check) {
  if (!check.records.in_force(participant_type.name, check.name, check.now))
    check.problems.push_back({Errc::invalid_value, "path:name",
                              say_decision("no_participant", excerpt(check.name)),
                              say_decision("participant_form")});
  read_mandate(check.value, check.problems);
}

bool lifts_a_limit(const Record& change, const Records& records) {
  const auto after = sums_of(&change);
  return std::ranges::any_of(
      sums_of(records.in_force(change.kind, change.name, change.at)),
      [&](const auto& sum) { return !after.contains(sum.first) || after.at(sum.first) > sum.second; });
}

/// A currency that the rule does not list has the limit 0.
bool loosens_rule(const Record& change, const Records& records) {
  return lifts_a_limit(change, records) || (records.in_force(change.kind, change.name, change.at) &&
                                            (change.removed() || raises_a_sum(change, records)));
}

/// Without a sum of its own the client has that of the configuration, which may be higher.
bool widens_mandate(const Record& change, const Records& records) {
  return (!change.removed() && raises_a_sum(change, records)) ||
         (change.name == change.changed_by && lifts_a_limit(change, records));
}

std::optional<std::int64_t> sum_in(const Record* record, Currency currency) {
  const auto sums = sums_of(record);
  const auto at = sums.find(currency);
  return at == sums.end() ? std::nullopt : std::optional(at->second);
}
}  // namespace

const RecordType mandate_type{
    .name = "mandate",
    .purpose = "what a client of the institution may do alone in another's name, in a day",
    .check = check_mandate,
    .fields = record_fields::mandate,
    .changed_with = Scope::clients_write,
    .widens = widens_mandate,
    .removal_can_widen = true,
    .at_once = true};

std::optional<std::int64_t> mandated(const Records& records, std::string_view client, Currency currency,
                                     Micros now) {
  return sum_in(records.in_force(mandate_type.name, client, now), currency);
}

const RecordType second_person_type{
    .name = "second_person",
    .purpose = "what a participant's clients may pay in a day without its own approver",
    .check = check_second_person,
    .fields = record_fields::second_person,
    .changed_with = Scope::clients_write,
    .widens = loosens_rule,
    .is_a_limit = true,
    .at_once = true};

std::optional<std::int64_t> without_second_person(const Records& records, std::string_view participant,
                                                  Currency currency, Micros now) {
  return sum_in(records.in_force(second_person_type.name, participant, now), currency);
}

const RecordType notice_type{
    .name = "hub_notice",
    .purpose = "a notice to the hub that the institution sends in a participant's name",
    .check = [](const RecordCheck&) {},
    .changed_with = Scope::settlements_write,
    .two_people = true,
    .at_once = true,
    .changed_at = "POST /external-settlement/{settlementId}"};

std::string record_name_of(const HubNotice& notice) {
  // A path has room for 64 characters, and participant and reference may need more. The value has both.
  constexpr std::uint64_t offset_basis = 0xcbf29ce484222325, prime = 0x100000001b3;  // FNV-1a
  std::uint64_t hash = offset_basis;
  for (const char c : value_of(notice)) hash = (hash ^ static_cast<unsigned char>(c)) * prime;
  return std::to_string(notice.settlement) + '-' + std::to_string(hash);
}

std::string value_of(const HubNotice& notice) {
  return JsonObject{}
      .number("settlement", notice.settlement)
      .text("participant", notice.participant)
      .text("amount", format_amount(notice.amount.minor, notice.amount.currency))
      .text("currency", notice.amount.currency.code())
      .text("reference", notice.reference)
      .text("type", to_string(notice.direction))
      .done();
}

HubNotice notice_from(const Record& record) {
  const auto value = json_value_from(record.value).value_or(JsonValue{});
  const auto currency = currency_from(text_of(value, "currency"));
  ensure(static_cast<bool>(currency), "a recorded notice has a currency");
  return {.id = {},
          .settlement = std::stoll(text_of(value, "settlement")),
          .participant = text_of(value, "participant"),
          .amount = *positive_amount(text_of(value, "amount"), *currency),
          .reference = text_of(value, "reference"),
          .direction = hub_direction_from(text_of(value, "type")).value_or(HubDirection::not_said),
          .caller = record.changed_by};
}
}  // namespace settled
