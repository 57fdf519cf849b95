// A file as it comes in: alone with its settings in the query, or in a form with them as fields.
#pragma once
#include "domain/bulk/file_choices.hpp"
#include "http/call.hpp"

namespace settled {

struct Upload {
  FileBytes content = {};
  std::map<std::string, std::string, std::less<>> said = {};  // the settings that are not empty
  std::vector<FileBytes> files = {};                          // all of a form, of which `content` is the last
};

/// Nothing: the query is wrong. What else is wrong is noted in the call.
std::optional<Upload> upload_of(Call& call, const std::vector<std::string_view>& settings);

/// The setting that names the column of a field: "amount_column".
std::string column_setting(std::string_view field);
/// Takes `sheet`, `decimal` or the setting of a column.
void set_file_choice(FileChoices& choices, std::string_view name, const std::string& value, Call& call);
/// Empty if it cannot be shown.
std::string shown_file_name(const std::string& name);
void refuse_setting(Call& call, std::string_view name, const std::string& value, Text allowed);

}  // namespace settled
