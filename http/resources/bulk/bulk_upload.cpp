#include "http/resources/bulk/bulk_upload.hpp"

#include "domain/written/written_phone.hpp"
#include "formats/payroll.hpp"
#include "http/multipart.hpp"
#include "http/resources/bulk/bulk_json.hpp"
#include "text/catalogue/bulk.hpp"
#include "text/catalogue/files.hpp"
#include "text/catalogue/general.hpp"
#include "text/catalogue/payments.hpp"
#include "text/closest_name.hpp"
#include "text/encoding/plain_text.hpp"
#include "text/encoding/utf8.hpp"

#include <algorithm>
#include <map>

namespace settled {
namespace {
constexpr std::string_view column_suffix = "_column";
using Said = std::map<std::string, std::string, std::less<>>;

/// What a client may say about its file: in the query, or in the fields of a form.
const std::vector<std::string_view>& upload_settings() {
  static const auto columns = [] {
    std::vector<std::string> names;
    for (const TableColumn& column : payroll_form().columns)
      names.push_back(std::string(column.field).append(column_suffix));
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
  const auto refuse = [&](Text allowed) {
    call.errors.push_back(
        {Errc::invalid_value, std::string(name), say("not_allowed", excerpt(value)), std::move(allowed)});
  };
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
    const bool shown = hidden_in(value).empty() && character_count(value) <= 140;
    upload.file_name = shown ? value : "";
  } else if (name == "decimal") {
    if (const auto sign = decimal_sign_from(value))
      upload.choices.decimal = *sign;
    else
      refuse(verbatim("point, comma"));
  } else if (!valid_utf8(value) || has_control(value)) {
    refuse(say("utf8_text"));
  } else if (name == "sheet") {
    upload.choices.sheet = value;
  } else {
    upload.choices.columns[std::string(name.substr(0, name.size() - column_suffix.size()))] = value;
  }
}

/// Takes the file and the settings out of a form.
void read_form(Call& call, std::string_view type, UploadBulk& upload, Said& said) {
  const auto& settings = upload_settings();
  const FileBytes& body = call.request.file;
  const auto parts = form_parts(type, body);
  if (!parts)
    return call.errors.push_back(
        {Errc::malformed_body, "", say_bulk("bulk_bad_form"), say_bulk("bulk_form")});
  const FormPart* file = nullptr;
  for (const FormPart& part : *parts) {
    if (part.name == "file") {
      file = &part;
      said["file_name"] = part.file_name;
    } else if (std::find(settings.begin(), settings.end(), part.name) != settings.end()) {
      said[part.name] = body.read(part.begin, std::min<std::size_t>(part.size, 200));
    } else {
      call.errors.push_back({Errc::unknown_field, excerpt(part.name), say("unknown_field"),
                             verbatim("file, " + listed(settings))});
    }
  }
  if (file) upload.content = body.part(file->begin, file->size);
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
  const auto query = query_of(call, upload_settings());
  if (!query) return {};
  UploadBulk wish;
  wish.caller = call.acting();
  wish.at_once = prefers_async(call.request);
  Said said;
  for (const auto name : upload_settings()) said[std::string(name)] = (*query)[name];
  const auto* type = call.request.header("content-type");
  if (type && is_form(*type))
    read_form(call, *type, wish, said);
  else
    wish.content = call.request.file;
  for (const auto& [name, value] : said)
    if (!value.empty()) set(wish, name, value, call);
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
