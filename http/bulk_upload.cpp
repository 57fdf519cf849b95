#include "http/bulk_upload.hpp"

#include "http/bulk_json.hpp"
#include "http/multipart.hpp"
#include "text/catalogue.hpp"
#include "text/catalogue_bulk.hpp"
#include "text/catalogue_payments.hpp"
#include "text/closest_name.hpp"
#include "text/plain_text.hpp"
#include "text/utf8.hpp"

#include <algorithm>

namespace settled {
namespace {
/// What a client says about its file: in the query, or in the fields of a form.
const std::vector<std::string_view> settings{"account", "policy", "country", "file_name", "replaces"};

void set(UploadBulk& upload, std::string_view name, const std::string& value, std::vector<Refusal>& errors) {
  const auto refuse = [&](Text allowed) {
    errors.push_back(
        {Errc::invalid_value, std::string(name), say("not_allowed", excerpt(value)), std::move(allowed)});
  };
  if (name == "account") {
    if (const auto id = AccountId::from(value))
      upload.account = *id;
    else
      refuse(say("account_id"));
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
    if (value.size() > 4 || value.find_first_not_of("0123456789") != value.npos)
      refuse(say_payment("country_code_form"));
    else
      upload.country = value;
  } else if (name == "file_name") {
    const bool shown = hidden_in(value).empty() && character_count(value) <= 140;
    upload.file_name = shown ? value : "";
  }
}

/// Takes the file and the settings out of a form.
void read_form(Call& call, std::string_view type, UploadBulk& upload) {
  const FileBytes& body = call.request.file;
  const auto parts = form_parts(type, body);
  if (!parts)
    return call.errors.push_back(
        {Errc::malformed_body, "", say_bulk("bulk_bad_form"), say_bulk("bulk_form")});
  const FormPart* file = nullptr;
  for (const FormPart& part : *parts) {
    if (part.name == "file") {
      file = &part;
      set(upload, "file_name", part.file_name, call.errors);
    } else if (std::find(settings.begin(), settings.end(), part.name) != settings.end()) {
      set(upload, part.name, body.read(part.begin, std::min<std::size_t>(part.size, 200)), call.errors);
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
  append_bulk(response.body, *found.found, ticket.lang);
  ticket.answer(std::move(response));
}
Task upload_bulk(Call& call) {
  const auto query = query_of(call, settings);
  if (!query) return {};
  UploadBulk wish;
  wish.caller = call.acting();
  for (const auto name : settings)
    if (const auto& value = (*query)[name]; !value.empty()) set(wish, name, value, call.errors);
  const auto* type = call.request.header("content-type");
  if (type && is_form(*type))
    read_form(call, *type, wish);
  else
    wish.content = call.request.file;
  if (!wish.account && call.errors.empty())
    call.errors.push_back({Errc::missing_field, "account", say("field_missing"), say("account_id")});
  if (wish.content.size() == 0 && call.errors.empty())
    call.errors.push_back({Errc::missing_field, "file", say_bulk("bulk_no_file"), say_bulk("bulk_a_file")});
  if (!call.errors.empty()) return {};
  return ask<BulkFound>(
      &FrontActors::bulk, std::move(wish),
      [](Ticket& ticket, BulkFound& found) { answer_bulk(ticket, found, 202); }, &FrontLimits::job_max);
}

}  // namespace settled
