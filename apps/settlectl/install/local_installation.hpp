// The installation on this machine, as its configuration and its data folder describe it.
#pragma once
#include "apps/settlectl/client/context.hpp"
#include "config/load.hpp"

#include <optional>
#include <string>

namespace settled::ctl {

/// With its problems. Nothing if it would be that of another data folder than the context's.
std::optional<LoadedConfig> local_config(const Context& context);
/// Takes the data folder of the configuration, unless one was named or the default one exists.
void find_data_folder(Context& context);
/// The database of the running server, or else of the configuration; with its password, if the configuration
/// has it. Empty: neither names one. A private database has a URL only while its server runs.
std::string database_url_of(const Context& context);
/// SECRET_KEY, or the one that the data folder keeps. Empty: neither is there.
std::string secret_key_of(const Context& context, const Config& config);

}  // namespace settled::ctl
