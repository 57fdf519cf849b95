#include "apps/settlectl/install/local_installation.hpp"

#include "config/places.hpp"
#include "connectors/registry.hpp"
#include "postgres/postgres_cluster.hpp"
#include "security/secrets/secret_cache.hpp"
#include "storage/pg/pg_connect.hpp"
#include "text/catalogue/ctl.hpp"

#include <fcntl.h>
#include <filesystem>
#include <fstream>
#include <sys/file.h>
#include <unistd.h>

namespace settled::ctl {
namespace {
bool is_there(const std::string& path) {
  std::error_code unknown;
  return std::filesystem::exists(path, unknown);
}

/// Returns true if no settled holds the folder's lock. A pid would not tell, because a reboot gives it away.
bool is_abandoned(const std::string& data_dir) {
  const int fd = ::open(lock_file_in(data_dir).c_str(), O_RDONLY | O_CLOEXEC);
  if (fd < 0) return false;
  const bool is_free = ::flock(fd, LOCK_SH | LOCK_NB) == 0;
  ::close(fd);
  return is_free;
}

LoadedConfig read_config(const Context& context, AskVault ask = AskVault::yes) {
  std::vector<const char*> words{"settled"};
  if (!context.config_file.empty()) {
    if (::access(context.config_file.c_str(), R_OK) != 0)
      throw Stop(exit_config, say_ctl("ctl_unreadable", context.config_file));
    words.insert(words.end(), {"--config", context.config_file.c_str()});
    if (context.data_dir_named) words.insert(words.end(), {"--data-dir", context.data_dir.c_str()});
  } else if (!is_there("settled.toml") && is_there(system_config_file)) {
    words.insert(words.end(), {"--config", system_config_file});
  }
  return load_config(static_cast<int>(words.size()), words.data(), environ, connector_schemas(), ask);
}
}  // namespace

std::optional<LoadedConfig> local_config(const Context& context) {
  auto loaded = read_config(context);
  const auto whole = [](const std::string& path) {
    std::error_code unknown;
    const auto resolved = std::filesystem::weakly_canonical(std::filesystem::absolute(path) / "", unknown);
    return (unknown ? std::filesystem::absolute(path) : resolved) / "";
  };
  if (whole(loaded.config.storage.data_dir) != whole(context.data_dir)) return std::nullopt;
  return loaded;
}

void find_data_folder(Context& context) {
  if (context.data_dir_named || (context.config_file.empty() && is_there(context.data_dir))) return;
  const auto named = read_config(context, AskVault::no).config.storage.data_dir;
  if (named != StorageConfig().data_dir) context.data_dir = named;
}

std::string database_url_of(const Context& context) {
  const auto local = local_config(context);
  auto configured = local ? local->config.database.url : "";
  if (local && !local->config.vault.database_credentials.empty()) {
    try {
      if (const auto login = local->config.secrets->store().database_login())
        return with_login(configured, login->user, login->password);
    } catch (const SecurityError& wrong) {
      throw Stop(exit_away, wrong.text);
    }
  }
  const auto endpoint = read_endpoint(context);
  if (!endpoint) return configured;
  // The lock file of a private PostgreSQL stays when its folder is lost or moved away.
  const bool was_private = is_there(cluster_paths(context.data_dir).lock);
  if (is_abandoned(context.data_dir) && (!configured.empty() || was_private)) return configured;
  // A flag may have given the server another database.
  const bool same = !configured.empty() && without_password(configured) == endpoint->database_url;
  return same ? configured : endpoint->database_url;
}

std::string secret_key_of(const Context& context, const Config& config) {
  std::string secret = config.security.secret_key.reveal();
  if (secret.empty()) std::ifstream(std::filesystem::path(context.data_dir) / "secret_key") >> secret;
  return secret;
}

}  // namespace settled::ctl
