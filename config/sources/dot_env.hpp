// Reads a file .env: lines NAME=value, as developers' tools and Docker write them.
#pragma once
#include "config/schema.hpp"

#include <istream>
#include <string>
#include <vector>

namespace settled {

/// Adds the file's variables to `variables`; one that is there already wins. If the file has a name twice,
/// its last value counts, as in a shell. A value may stand in quotes, and then have several lines. Lines that
/// begin with # and empty values do not count. Nothing is expanded. Each line that cannot be read is a
/// problem.
void add_dot_env(std::istream& in, const std::string& name, Variables& variables,
                 std::vector<std::string>& problems);

}  // namespace settled
