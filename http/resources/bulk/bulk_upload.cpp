#include "http/resources/bulk/bulk_upload.hpp"

#include "domain/written/written_phone.hpp"
#include "formats/payroll.hpp"
#include "http/resources/bulk/bulk_json.hpp"
#include "http/upload.hpp"
#include "text/catalogue/bulk.hpp"
#include "text/catalogue/files.hpp"
#include "text/catalogue/general.hpp"
#include "text/catalogue/payments.hpp"

#include <algorithm>
#include <map>

namespace settled {
namespace {
/// What a client may say about its file: in the query, or in the fields of a form.
const std::vector<std::string_view>& upload_settings() {
  static const auto columns = [] {
    std::vector<std::string> names;
    for (const TableColumn& column : payroll_form().columns) names.push_back(column_setting(column.field));
    return names;
  }();
  static const auto all = [] {
    std::vector<std::string_view> names{"account",   "sender_msisdn", "policy", "country",
                                        "file_name", "replaces",      "sheet",  "decimal"};
    names.insert(names.end(), columns.begin(), columns.end());
    return names;
  }();
  return all;
}

/// "+225" and "00225" are 225.
std::optional<std::string> country_from(std::string_view text, const NumberPlans& plans) {
  text.remove_prefix(std::min(text.size(), text.find_first_not_of("+ 0")));
  return std::ranges::count(plans, text, &NumberPlan::code) > 0 ? std::optional(std::string(text))
                                                                : std::nullopt;
}

/// REQUIRES: `country` is set before `sender_msisdn`.
void set(UploadBulk& upload, std::string_view name, const std::string& value, Call& call) {
  const auto refuse = [&](Text allowed) { refuse_setting(call, name, value, std::move(allowed)); };
  if (name == "account") {
    if (const auto id = AccountId::from(value))
      upload.account = *id;
    else
      refuse(say("account_id"));
  } else if (name == "sender_msisdn") {
    if (const auto phone = phone_from(value, call.plans, {upload.choices.country}))
      upload.sender = *phone;
    else
      call.errors.push_back(
          {Errc::invalid_value, std::string(name), phone.refusal().detail, phone.refusal().allowed});
  } else if (name == "replaces") {
    if (const auto id = BulkId::from(value))
      upload.replaces = *id;
    else
      refuse(say_bulk("bulk_an_id"));
  } else if (name == "policy") {
    if (const auto policy = bulk_policy_from(value))
      upload.policy = *policy;
    else
      refuse(verbatim("continue, stop_on_error, all_or_nothing"));
  } else if (name == "country") {
    if (const auto code = country_from(value, call.plans))
      upload.choices.country = *code;
    else
      refuse(say_payment("country_code_form"));
  } else if (name == "file_name") {
    upload.file_name = shown_file_name(value);
  } else {
    set_file_choice(upload.choices, name, value, call);
  }
}
}  // namespace

void answer_bulk(Ticket& ticket, BulkFound& found, int status) {
  if (!found.found) {
    if (found.refusals.size() == 1)
      return ticket.refuse(refusal_of(ticket.route, std::move(found.refusals.front())));
    return ticket.refuse(problem_of(std::move(found.refusals), MoneyState::untouched));
  }
  auto response = json_response(status);
  if (status != 200) response.headers.emplace_back("Location", "/api/v1/bulk/" + found.found->job.id.text());
  if (found.found->job.state == BulkState::CHECKING && status != 200)
    response.headers.emplace_back("Preference-Applied", "respond-async");
  append_bulk(response.body, *found.found, ticket.lang);
  ticket.answer(std::move(response));
}

Task upload_bulk(Call& call) {
  const auto upload = upload_of(call, upload_settings());
  if (!upload) return {};
  UploadBulk wish;
  wish.caller = call.acting();
  wish.at_once = prefers_async(call.request);
  wish.content = upload->content;
  for (const auto& [name, value] : upload->said) set(wish, name, value, call);
  if (!wish.account && !wish.sender && call.errors.empty())
    call.errors.push_back(
        {Errc::missing_field, "account", say("field_missing"), say_file("account_or_sender")});
  if (wish.account && wish.sender)
    call.errors.push_back({Errc::invalid_value, "sender_msisdn", say_file("same_field", "account"),
                           say_file("account_or_sender")});
  if (wish.content.size() == 0 && call.errors.empty())
    call.errors.push_back({Errc::missing_field, "file", say_bulk("bulk_no_file"), say_bulk("bulk_a_file")});
  if (!call.errors.empty()) return {};
  return ask<BulkFound>(
      &FrontActors::bulk, std::move(wish),
      [](Ticket& ticket, BulkFound& found) { answer_bulk(ticket, found, 202); }, &FrontLimits::job_max);
}

}  // namespace settled
