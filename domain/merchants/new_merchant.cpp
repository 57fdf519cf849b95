#include "domain/merchants/new_merchant.hpp"

#include "domain/access/access.hpp"
#include "domain/merchants/merchant_plan.hpp"
#include "domain/records/json_fields.hpp"
#include "domain/wallets/fees.hpp"
#include "domain/written/written_phone.hpp"
#include "text/catalogue/house/people.hpp"
#include "text/json/json_text.hpp"

namespace settled {
namespace {
Record first_version(const RecordType& type, std::string name, std::string value) {
  return {.kind = std::string(type.name), .name = std::move(name), .version = 1, .value = std::move(value)};
}

/// Returns the place in the request of what is wrong at `field` of one of its records.
std::string field_of_request(const Record& part, const std::string& field) {
  if (part.kind == merchant_plan_type.name) return "/plan" + field;
  if (part.kind == fee_schedule_type.name) return "/price/" + field.substr(field.rfind('/') + 1);
  if (part.kind == invitation_type.name) return "/admin" + (field.starts_with('/') ? field : "/name");
  return "/name";
}

/// Each record is checked by its own type, as if the participant were there already.
void check_new_merchant(const RecordCheck& check) {
  if (!check.records.history(participant_type.name, check.name).empty())
    return check.problems.push_back({Errc::invalid_value, "/name", say_people("merchant_exists", check.name),
                                     say_people("merchant_other_name")});
  const NewMerchant merchant = new_merchant_in(check.name, check.value);
  Records with_participant = check.records;
  with_participant.add(merchant.participant());
  auto parts = merchant.terms({});
  parts.push_back(merchant.participant());
  parts.push_back(first_version(invitation_type, merchant.invitation.id, value_of(merchant.invitation)));
  for (const Record& part : parts) {
    std::vector<Refusal> problems;
    record_type(part.kind)->check(
        {part.name, json_value_from(part.value).value(), with_participant, check.now, problems});
    for (const Refusal& problem : problems)
      check.problems.push_back(about_field(field_of_request(part, problem.field), problem));
  }
}
}  // namespace

const RecordType new_merchant_type{
    .name = "new_merchant",
    .purpose = "a merchant with its wallet, its price, its plan and the invitation of its first admin",
    .check = check_new_merchant,
    .changed_with = Scope::clients_write,
    .two_people = true,
    .at_once = true,
    .own_routes = true};

Account NewMerchant::wallet() const {
  Account account;
  account.kind = AccountKind::wallet;
  account.phone = number;
  account.currency = currency;
  account.name = name;
  account.owner = id;
  return account;
}

Record NewMerchant::participant() const {
  return first_version(participant_type, id, JsonObject{}.text("kind", "merchant").text("name", name).done());
}

std::vector<Record> NewMerchant::terms(AccountId wallet) const {
  std::vector records{first_version(merchant_plan_type, wallet.text(), plan)};
  if (percent.empty() && flat.empty()) return records;
  const auto band = JsonObject{}.text_if_given("percent", percent).text_if_given("flat", flat).done();
  records.push_back(
      first_version(fee_schedule_type, fee_schedule_name(currency, Charged::collection, id),
                    JsonObject{}.text("paid_by", "receiver").raw("bands", '[' + band + ']').done()));
  return records;
}

std::string value_of(const NewMerchant& merchant) {
  return JsonObject{}
      .text("name", merchant.name)
      .text("msisdn", merchant.number.text())
      .text("currency", merchant.currency.code())
      .text_if_given("percent", merchant.percent)
      .text_if_given("flat", merchant.flat)
      .raw("plan", merchant.plan)
      .text("invitation_id", merchant.invitation.id)
      .raw("invitation", value_of(merchant.invitation))
      .done();
}

NewMerchant new_merchant_in(const std::string& id, const JsonValue& value) {
  return {.id = id,
          .name = text_of(value, "name"),
          .number = any_phone_from(text_of(value, "msisdn")),
          .currency = *currency_from(text_of(value, "currency")),
          .percent = text_of(value, "percent"),
          .flat = text_of(value, "flat"),
          .plan = json_text(*value.member("plan")),
          .invitation = invitation_in(text_of(value, "invitation_id"), *value.member("invitation"))};
}

InWords new_merchant_in_words(const Record& proposal, const Records& records) {
  const NewMerchant merchant = new_merchant_in(proposal.name, json_value_from(proposal.value).value());
  const auto flat = parse_amount(merchant.flat.empty() ? "0" : merchant.flat, merchant.currency);
  InWords words{
      {say_people("merchant_is_added", merchant.name, merchant.currency.code(), merchant.number.text()),
       merchant.percent.empty() && merchant.flat.empty()
           ? say_people("merchant_pays_general")
           : say_people("merchant_pays", merchant.percent.empty() ? "0" : merchant.percent,
                        format_for_people(*flat, merchant.currency))}};
  // The wallet has no id yet, so the plan names it by its number.
  const Record plan = first_version(merchant_plan_type, merchant.number.text(), merchant.plan);
  words.sentences.append_range(merchant_plan_in_words(plan, records).sentences);
  words.sentences.push_back(say_people(
      "merchant_first_admin", text_of(json_value_from(merchant.invitation.new_client).value(), "name")));
  return words;
}

}  // namespace settled
