#include "http/resources/bulk/bulk_upload.hpp"

#include "api/access/own_files.hpp"
#include "domain/written/written_phone.hpp"
#include "formats/orders/payroll.hpp"
#include "http/json/body.hpp"
#include "http/resources/bulk/bulk_json.hpp"
#include "http/upload.hpp"
#include "text/catalogue/bulk.hpp"
#include "text/catalogue/files.hpp"
#include "text/catalogue/general.hpp"
#include "text/catalogue/office.hpp"
#include "text/catalogue/payments.hpp"
#include "text/catalogue/requests.hpp"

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
                                        "file_name", "replaces",      "sheet",  "decimal",
                                        "pay_at",    "pay_to",        "draft"};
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

/// An earlier day is a slip of the hand, which would pay at once.
std::optional<Micros> pay_time_from(std::string_view text, Micros now) {
  const auto at = time_from(text);
  return at && *at >= now / one_day * one_day && *at <= now + settlement_days_ahead * one_day ? at
                                                                                              : std::nullopt;
}

std::pair<int, RowEdit> row_edit_body(Body& in) {
  in.named(nullptr, {"Either drop, or new texts for its cells. Each column of a file may stand here."});
  const int row = in.whole("row", true, 1, 10'000'000).value_or(0);
  const bool drop = in.flag("drop");
  RowEdit cells;
  for (const TableColumn& column : payroll_form().columns)
    if (auto typed = in.line(column.field, false, 0, 200)) cells.emplace(column.field, *std::move(typed));
  if (drop != cells.empty())
    in.refuse("row", Errc::invalid_value, say_office("edit_unclear"), say_office("cells_or_drop"));
  return {row, std::move(cells)};
}

/// REQUIRES: `country` is set before `sender_msisdn`.
void set(UploadBulk& upload, std::string_view name, const std::string& value, Call& call) {
  const auto refuse = [&](Text allowed) { refuse_setting(call, name, value, std::move(allowed)); };
  if (name == "account") {
    if (const auto id = AccountId::from(value))
      upload.account = *id;
    else
      refuse(say_request("account_id"));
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
  } else if (name == "pay_to") {
    if (value == "msisdn" || value == "bank_account")
      upload.choices.pay_to = value;
    else
      refuse(verbatim("msisdn, bank_account"));
  } else if (name == "pay_at") {
    if (const auto at = pay_time_from(value, call.now))
      upload.choices.pay_at = *at;
    else
      refuse(say_office("pay_time_form"));
  } else if (name == "draft") {
    upload.choices.as_draft = value == "true";
    if (value != "true" && value != "false") refuse(verbatim("true, false"));
  } else if (name == "file_name") {
    upload.file_name = shown_file_name(value);
  } else {
    set_file_choice(upload.choices, name, value, call);
  }
}
}  // namespace

void answer_bulk(PendingRequest& asker, BulkFound& found, int status) {
  keep_only_own(asker.viewer, found);
  if (!found.found) {
    if (found.refusals.size() == 1)
      return asker.refuse(refusal_of(asker.route, std::move(found.refusals.front())));
    return asker.refuse(problem_of(std::move(found.refusals), MoneyState::untouched));
  }
  auto response = json_response(status);
  if (status != 200) response.headers.emplace_back("Location", "/api/v1/bulk/" + found.found->job.id.text());
  if (found.found->job.state == BulkState::CHECKING && status != 200)
    response.headers.emplace_back("Preference-Applied", "respond-async");
  response.body = shaped(bulk_shape, *found.found, asker.lang);
  asker.answer(std::move(response));
}

Task upload_bulk(Call& call) {
  if (auto refusal = cannot_send_files(call.client())) {
    call.errors.push_back(std::move(*refusal));
    return {};
  }
  const auto upload = upload_of(call, upload_settings());
  if (!upload) return {};
  UploadBulk request;
  request.caller = call.acting();
  request.at_once = prefers_async(call.request);
  request.content = upload->content;
  for (const auto& [name, value] : upload->said) set(request, name, value, call);
  if (!request.account && !request.sender && call.errors.empty())
    call.errors.push_back(
        {Errc::missing_field, "account", say("field_missing"), say_file("account_or_sender")});
  if (request.account && request.sender)
    call.errors.push_back({Errc::invalid_value, "sender_msisdn", say_file("same_field", "account"),
                           say_file("account_or_sender")});
  if (request.content.size() == 0 && call.errors.empty())
    call.errors.push_back({Errc::missing_field, "file", say_bulk("bulk_no_file"), say_bulk("bulk_a_file")});
  if (!call.errors.empty()) return {};
  return ask<BulkFound>(
      &FrontActors::bulk, std::move(request),
      [](PendingRequest& asker, BulkFound& found) { answer_bulk(asker, found, 202); }, &FrontLimits::job_max);
}

UploadBulk::Correction bulk_correction_body(Body& in, Micros now) {
  in.named("BulkCorrection");
  UploadBulk::Correction correction;
  const auto* rows = in.array("rows", false, say_office("cells_or_drop"), {}, described<row_edit_body>);
  for (std::size_t n = 0; rows && n < rows->size(); ++n) {
    const auto place = "rows/" + std::to_string(n);
    if (auto edit = in.below<row_edit_body>(&(*rows)[n], place);
        edit && !correction.edits.insert(std::move(*edit)).second)
      in.refuse(place + "/row", Errc::invalid_value, say_office("edit_unclear"), say_office("cells_or_drop"));
  }
  if (const auto text = in.text("pay_at", false,
                                {.says = "No row is sent before this day or time. Null: at once.",
                                 .more = R"({"type":["string","null"]})"})) {
    correction.pay_at = pay_time_from(*text, now);
    if (!correction.pay_at) in.refuse_word("pay_at", *text, say_office("pay_time_form"));
  } else if (in.names("pay_at")) {
    correction.pay_at = 0;
  }
  return correction;
}

Task correct_bulk(Call& call) {
  if (auto refusal = cannot_send_files(call.client())) call.errors.push_back(std::move(*refusal));
  UploadBulk request;
  request.caller = call.acting();
  request.replaces = id_in_path<BulkId>(call).value_or(BulkId());
  request.correction = read_body<bulk_correction_body>(call, call.now);
  if (!call.errors.empty()) return {};
  return ask<BulkFound>(
      &FrontActors::bulk, std::move(request),
      [](PendingRequest& asker, BulkFound& found) { answer_bulk(asker, found, 202); }, &FrontLimits::job_max);
}
}  // namespace settled
