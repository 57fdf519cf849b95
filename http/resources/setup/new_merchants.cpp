// Adds a merchant with one request and one approval (domain/merchants/new_merchant.hpp).
#include "domain/merchants/new_merchant.hpp"
#include "http/json/json_words.hpp"
#include "http/resources/resources.hpp"
#include "http/resources/setup/invitations.hpp"
#include "http/tasks.hpp"

namespace settled {
namespace {
struct MerchantPrice {
  std::string percent, flat;
};

MerchantPrice merchant_price_body(Body& in) {
  in.named("MerchantPrice", {"What the merchant pays for each collection. Left out: your general price."});
  return {std::string(in.digits("percent", false, {.like = "1.5"}).value_or("")),
          std::string(in.digits("flat", false, {.like = "50"}).value_or(""))};
}

InvitedPerson first_admin_body(Body& in) {
  in.named("FirstAdmin");
  return invited_person_rows(in, true);
}

/// Returns the value of the plan's record, which also names the merchant and the currency.
std::string plan_of(const NewMerchant& merchant, JsonValue plan) {
  std::erase_if(plan.below,
                [](const JsonValue& one) { return one.name == "merchant" || one.name == "currency"; });
  plan.below.push_back({JsonKind::text, "merchant", merchant.id, {}});
  plan.below.push_back({JsonKind::text, "currency", std::string(merchant.currency.code()), {}});
  return json_text(plan);
}

struct NewMerchantIn {
  NewMerchant merchant;
  InvitedPerson admin;
};

NewMerchantIn new_merchant_body(Body& in, const NumberPlans& plans) {
  in.named("NewMerchant");
  NewMerchant merchant{
      .id =
          in.line("id", false, 1, 30, {"Of the participant. Left out: it is made of the name."}).value_or(""),
      .name = in.line("name", true, 1, 140).value_or(""),
      .number = in.phone("msisdn", true, plans, "The number of its wallet."),
      .currency = in.currency().value_or(Currency{})};
  if (merchant.id.empty() && !merchant.name.empty())
    merchant.id = in.checked("name", id_for_name(merchant.name)).value_or("");
  const auto price = in.object<merchant_price_body>("price", false).value_or(MerchantPrice{});
  merchant.percent = price.percent;
  merchant.flat = price.flat;
  const JsonValue* plan =
      in.json("plan", true,
              {.says = "The fields of a record merchant_plan, without `merchant` and `currency`.",
               .more = R"({"$ref": "#/components/schemas/NewMerchantPlan"})"});
  if (plan && plan->kind != JsonKind::object)
    in.refuse("plan", not_an_object(plan->kind, ""));
  else if (plan && in.error_count() == 0)
    merchant.plan = plan_of(merchant, *plan);
  return {std::move(merchant), in.object<first_admin_body>("admin", true).value_or(InvitedPerson{})};
}

void merchant_requested_shape(Shape out, const std::string& id, const std::string& token) {
  out.named("MerchantRequested");
  out.text("id", id);
  approval_row(out, true, approval_of_record(new_merchant_type.name, id));
  link_rows(out, token);
}

Task request_merchant(Call& call) {
  auto in = read_body<new_merchant_body>(call, call.plans);
  if (!in) return {};
  NewMerchant& merchant = in->merchant;
  auto [invitation, token] =
      invitation_for(call, in->admin, merchant.id, std::string(to_string(Role::admin)));
  merchant.invitation = std::move(invitation);
  const ChangeRecord change{.caller = call.acting(),
                            .kind = std::string(new_merchant_type.name),
                            .name = merchant.id,
                            .value = value_of(merchant)};
  return ask<RecordsFound>(&FrontActors::ledger, change,
                           [id = merchant.id, token](PendingRequest& asker, const RecordsFound& found) {
                             if (!refused_by_records(asker, found))
                               answer_with(asker, 202, merchant_requested_shape, id, token);
                           });
}
}  // namespace

Resource new_merchant_resource() {
  return {.shapes = {described<new_merchant_body>, described<merchant_requested_shape>},
          .routes = {
              {.method = "POST",
               .pattern = "/api/v1/merchants",
               .summary = "Request a merchant with its wallet, price, plan and first admin, for one approval",
               .needs = Scope::clients_write,
               .control = Control::two_people,
               .body = "NewMerchant",
               .status = 202,
               .answer = "MerchantRequested",
               .refusals = {Errc::sent_twice, Errc::account_exists},
               .read = request_merchant,
               .by_person = true}}};
}
}  // namespace settled
