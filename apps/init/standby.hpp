// settled init --standby: the program settled-standby, beside ours, configures Debian's PostgreSQL.
#pragma once
#include <filesystem>
#include <string>

namespace settled {

// `config_file` is the installation's settled.toml. All functions throw StartFailure.

/// Returns the URL that the database will have on both machines. Changes nothing.
std::string url_of_primary(const std::filesystem::path& config_file, const std::string& password);
/// Makes the roles and the database, and lets the standby in. REQUIRES: the secrets are written.
void prepare_primary(const std::filesystem::path& config_file, const std::string& standby);
/// Returns the commands to join, to promote and to run on one copy, with their explanations.
std::string standby_commands(const std::filesystem::path& config_file, const std::string& standby);

}  // namespace settled
