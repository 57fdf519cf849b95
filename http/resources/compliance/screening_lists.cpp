// Sanctions lists and their versions.
#include "http/answers.hpp"
#include "http/call.hpp"
#include "http/json/json_in_operating.hpp"
#include "http/json/json_words.hpp"
#include "http/resources/resources.hpp"
#include "http/resources/setup/records.hpp"
#include "http/tasks.hpp"
#include "http/upload.hpp"
#include "messages/compliance.hpp"
#include "text/catalogue/house/compliance.hpp"
#include "text/encoding/plain_text.hpp"

namespace settled {
namespace {
void list_version_shape(Shape out, const Record& record) {
  const ListVersion version = list_version_from(record);
  out.named("ListVersion");
  out.number("version", record.version);
  out.text("state", to_string(record.state), {.one_of = "in_force|proposed|rejected"});
  out.text_or_null("sha256", version.content, {"Of its entries. Null: the list is removed."});
  out.text_or_null("format", version.format, {.like = "un, ofac, sheet"});
  out.text_or_null("date", version.date, {"The file's own, or else the day on which it was loaded."});
  out.number("entries", version.entries);
  out.number("names", version.names, {"With aliases."});
  out.number("wallets", version.wallets, {"That its additions hold."});
  const auto part = [&](const char* name, const ListVersion::Part& of) {
    out.object(name, [&] {
      out.number("count", of.count);
      out.texts("first", of.first, {"Up to 100 references with their names."});
    });
  };
  part("added", version.added);
  part("changed", version.changed);
  part("removed", version.removed);
  out.text("loaded_by", record.changed_by);
  out.text_or_null("approved_by", record.approved_by);
  out.time("at", record.at);
}

void screening_list_shape(Shape out, std::string_view name, const ListLoaded& lists, Lang lang) {
  const Records& records = lists.found.records;
  const auto kind = screening_list_type.name;
  const Record *current = records.in_force(kind, name, at_any_time), *proposed = records.proposed(kind, name);
  const auto all = records.history(kind, name), newest = all.last(std::min<std::size_t>(all.size(), 10));
  out.named("ScreeningList");
  out.text("name", name);
  approval_row(out, proposed != nullptr, approval_of_record(kind, name));
  out.object_or_null("current", current != nullptr, with(list_version_shape, current ? *current : Record{}));
  out.object_or_null("proposed", proposed != nullptr,
                     with(list_version_shape, proposed ? *proposed : Record{}),
                     {"Another person approves it as the record screening_list/{name}."});
  out.list("history", std::vector(newest.rbegin(), newest.rend()), list_version_shape,
           {"The newest ten. The record has all."});
  out.list("warnings", lists.warnings, [&](const Text& one) { out.text("message", one.in(lang)); },
           {"Of the file that was just loaded."});
}

Task list_screening_lists(Call& call) {
  const auto query = query_of(call, {"limit", "cursor"});
  if (!query) return {};
  return ask<RecordsFound>(&FrontActors::ledger, ReadRecords{std::string(screening_list_type.name), ""},
                           [skipped = number_cursor_of(call, *query), limit = limit_of(call, *query)](
                               PendingRequest& asker, const RecordsFound& found) {
                             answer_part(asker, found.records.names(screening_list_type.name), skipped, limit,
                                         with(screening_list_shape, ListLoaded{found}, asker.lang));
                           });
}

const std::vector<std::string_view>& list_settings() {
  static const std::vector<std::string_view> all{
      "sheet",         "name_column",  "aliases_column", "birth_date_column", "reference_column",
      "reason_column", "phone_column", "bic_column"};
  return all;
}

Task load_screening_list(Call& call) {
  const auto name = new_name_in_path(call);
  if (name == blocked_list_name ||
      name.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-_") != name.npos)
    refuse_setting(call, "path:name", name, say_compliance("list_name_form"));
  const auto upload = upload_of(call, list_settings());
  if (!upload) return {};
  LoadList request{call.acting(), name, upload->files.empty() ? std::vector{upload->content} : upload->files};
  for (const auto& [setting, value] : upload->said)
    if (setting != "file_name") set_file_choice(request.choices, setting, value, call);
  return ask<ListLoaded>(
      &FrontActors::lists, std::move(request),
      [name](PendingRequest& asker, const ListLoaded& loaded) {
        if (!loaded.found.refusals.empty())
          return asker.refuse(problem_of(loaded.found.refusals, MoneyState::untouched));
        answer_with(asker, loaded.found.records.proposed(screening_list_type.name, name) ? 202 : 200,
                    screening_list_shape, name, loaded, asker.lang);
      },
      &FrontLimits::statement_max);
}

Task remove_screening_list(Call& call) {
  return change_record(
      {.caller = call.acting(), .kind = std::string(screening_list_type.name), .name = name_in_path(call)},
      call.now);
}
}  // namespace

Resource screening_list_resource() {
  return {.schemas = R"json({
"ListUpload": {"type": "object", "required": ["file"], "description": "Each parameter may be a field of the form.", "additionalProperties": true, "properties": {
  "file": {"type": "string", "format": "binary", "description": "The UN's XML, the EU's XML or CSV, or a sheet. OFAC's CSV files go into several fields of this name, or into one ZIP file."}}}
})json",
          .shapes = {described<list_version_shape>, described<screening_list_shape>},
          .routes = {
              {.method = "GET",
               .pattern = "/api/v1/screening-lists",
               .summary = "The sanctions lists, and what has changed in each",
               .needs = Scope::operations_read,
               .answer = "[ScreeningList]",
               .read = list_screening_lists},
              {.method = "POST",
               .pattern = "/api/v1/screening-lists/{name}",
               .summary = "Load a whole list, or its next version",
               .needs = Scope::compliance_write,
               .control = Control::two_people,
               .body = "ListUpload",
               .answer = "ScreeningList",
               .parameters = list_settings(),
               .refusals = {Errc::file_refused, Errc::forbidden, Errc::changed_meanwhile},
               .other_answers = {{202, "All of it, or its removals, wait for approval", "ScreeningList"}},
               .read = load_screening_list,
               .file_body = true},
              {.method = "DELETE",
               .pattern = "/api/v1/screening-lists/{name}",
               .summary = "Propose to screen against a list no more",
               .needs = Scope::compliance_write,
               .control = Control::two_people,
               .status = 202,
               .answer = "RecordStory",
               .refusals = {Errc::not_found},
               .read = remove_screening_list,
               .by_person = true},
          }};
}

}  // namespace settled
