// What the files of `settlectl connector` share.
#pragma once
#include "apps/settlectl/client/api_json.hpp"
#include "apps/settlectl/command_line.hpp"
#include "text/encoding/hex.hpp"

namespace settled::ctl {

inline std::string connector_path(const std::string& name) {
  return "/api/v1/connectors/" + percent_encoded(name);
}

/// types, add, set, remove, profile
void add_connector_changes(CLI::App& connector, Line& line);
void add_certify(CLI::App& connector, Line& line);

/// A list as its items with commas between them, and any other value as it is.
std::string setting_text(const json& value);
/// With its bodies.
void print_exchange(const json& exchange);
}  // namespace settled::ctl
