#include "http/upload.hpp"

#include "http/multipart.hpp"
#include "text/catalogue/bulk.hpp"
#include "text/catalogue/general.hpp"
#include "text/closest_name.hpp"
#include "text/encoding/plain_text.hpp"

namespace settled {
namespace {
constexpr std::string_view column_suffix = "_column";
constexpr std::size_t field_bytes_max = 8'192;

void read_form(Call& call, std::string_view type, const std::vector<std::string_view>& settings,
               Upload& upload) {
  const FileBytes& body = call.request.file;
  const auto parts = form_parts(type, body);
  if (!parts)
    return call.errors.push_back(
        {Errc::malformed_body, "", say_bulk("bulk_bad_form"), say_bulk("bulk_form")});
  for (const FormPart& part : *parts) {
    if (part.name == "file") {
      upload.content = upload.files.emplace_back(body.part(part.begin, part.size));
      upload.said["file_name"] = part.file_name;
    } else if (std::find(settings.begin(), settings.end(), part.name) != settings.end()) {
      upload.said[part.name] = body.read(part.begin, std::min(part.size, field_bytes_max));
    } else {
      call.errors.push_back({Errc::unknown_field, excerpt(part.name), say("unknown_field"),
                             verbatim("file, " + listed(settings))});
    }
  }
}
}  // namespace

std::optional<Upload> upload_of(Call& call, const std::vector<std::string_view>& settings) {
  const auto query = query_of(call, settings);
  if (!query) return std::nullopt;
  Upload upload;
  for (const auto name : settings) upload.said[std::string(name)] = (*query)[name];
  const auto* type = call.request.header("content-type");
  if (type && is_form(*type))
    read_form(call, *type, settings, upload);
  else
    upload.content = call.request.file;
  std::erase_if(upload.said, [](const auto& setting) { return setting.second.empty(); });
  return upload;
}

std::string column_setting(std::string_view field) { return std::string(field).append(column_suffix); }

void refuse_setting(Call& call, std::string_view name, const std::string& value, Text allowed) {
  call.errors.push_back(
      {Errc::invalid_value, std::string(name), say("not_allowed", excerpt(value)), std::move(allowed)});
}

void set_file_choice(FileChoices& choices, std::string_view name, const std::string& value, Call& call) {
  if (name == "decimal") {
    if (const auto sign = decimal_sign_from(value))
      choices.decimal = *sign;
    else
      refuse_setting(call, name, value, verbatim("point, comma"));
  } else if (!valid_utf8(value) || has_control(value)) {
    refuse_setting(call, name, value, say("utf8_text"));
  } else if (name == "sheet") {
    choices.sheet = value;
  } else {
    choices.columns[std::string(name.substr(0, name.size() - column_suffix.size()))] = value;
  }
}

std::string shown_file_name(const std::string& name) {
  constexpr std::size_t characters_max = 140;
  return hidden_in(name).empty() && character_count(name) <= characters_max ? name : "";
}

}  // namespace settled
