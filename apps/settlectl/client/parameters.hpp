// Commands whose options are the parameters of a request.
#pragma once
#include "apps/settlectl/command_line.hpp"

#include <map>

namespace settled::ctl {

/// The options of a command, under the names of the API's parameters.
using Parameters = std::map<std::string, std::string>;

/// An option in capitals is a required word.
void with_options(CLI::App* c, Line& line, int (*run)(const Context&, Parameters&),
                  const std::vector<std::pair<std::string, std::string>>& options = {});
std::string query_from(const Parameters& given);
/// Writes the answer to standard output as it comes.
int download(const Context& context, const std::string& path);

}  // namespace settled::ctl
