// Fills in deploy/settled.toml, where most settings stand as comments.
#pragma once
#include <map>
#include <string>
#include <vector>

namespace settled {

/// By the name of the setting, such as "server.http_port". Each value is TOML.
using TomlValues = std::map<std::string, std::string>;

std::string toml_text(const std::string& text);
std::string toml_list(const std::vector<std::string>& texts);
/// The installation's commented file with these values. Throws StartFailure if it is missing or lacks one of
/// them.
std::string config_text(TomlValues values);

}  // namespace settled
