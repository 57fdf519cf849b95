#include "security/secrets/secret_cache.hpp"

#include "text/catalogue/secrets.hpp"
#include "text/encoding/plain_text.hpp"

#include <filesystem>
#include <fstream>
#include <sys/stat.h>

namespace settled {
namespace {
constexpr std::string_view file_scheme = "file:", store_scheme = "vault:";
constexpr std::size_t secret_file_max = 256U << 10U;
}  // namespace

SecretName SecretName::from(std::string_view text) {
  const auto mark = std::min(text.find('#'), text.size());
  SecretName name{std::string(text.substr(0, mark)),
                  std::string(text.substr(std::min(mark + 1, text.size())))};
  const auto whole = '/' + name.path + '/';
  if (!visible_ascii(text) || whole.find_first_of("?%\\") != std::string::npos ||
      whole.find("//") != std::string::npos || whole.find("/../") != std::string::npos)
    throw SecurityError(say_secret("secret_name_form"));
  return name;
}

std::string without_line_end(std::string secret) {
  secret.resize(secret.find_last_not_of("\r\n ") + 1);
  return secret;
}

SecretVersion read_secret_file(const std::string& file) {
  std::string text(secret_file_max, '\0');
  std::ifstream in(file, std::ios::binary);
  text.resize(
      static_cast<std::size_t>(in.read(text.data(), static_cast<std::streamsize>(text.size())).gcount()));
  const bool pem = text.find("-----BEGIN ") != std::string::npos;
  auto value = without_line_end(text.substr(0, pem ? std::string::npos : text.find('\n')));
  struct stat about {};
  if (value.empty() || ::stat(file.c_str(), &about) != 0)
    throw SecurityError(say_secret("secret_file_unread", file));
  return {std::move(value), about.st_mtime * one_second};
}

SecretStore& SecretCache::store() const {
  if (!store_) throw SecurityError(say_secret("no_vault"));
  return *store_;
}

SecretVersion SecretCache::read(const std::string& reference) const {
  if (reference.starts_with(file_scheme)) {
    const auto file = reference.substr(file_scheme.size());
    // A pipe would keep us waiting.
    if (std::error_code none; !std::filesystem::is_regular_file(file, none))
      throw SecurityError(say_secret("secret_file_unread", file));
    return read_secret_file(file);
  }
  auto version = store().read(SecretName::from(reference.substr(store_scheme.size())));
  version.valid_until = wall_time() + micros(cache_max_);
  return version;
}

SecretVersion SecretCache::read_unless_away(const std::string& reference) {
  const auto began = std::chrono::steady_clock::now();
  if (const std::lock_guard lock(mutex_); began < away_until_ && reference.starts_with(store_scheme))
    throw SecretsAway(away_because_);
  try {
    return read(reference);
  } catch (const SecretsAway& away) {
    const auto waited = std::chrono::floor<std::chrono::seconds>(std::chrono::steady_clock::now() - began);
    const std::lock_guard lock(mutex_);
    away_until_ = began + 10 * waited;
    away_because_ = away.text;
    throw;
  }
}

Secret SecretCache::open(const std::string& reference) {
  std::shared_ptr<SecretCell> cell;
  {
    const std::lock_guard lock(mutex_);
    auto& known = cells_[reference];
    cell = known.lock();
    if (!cell) known = cell = std::make_shared<SecretCell>();
  }
  try {
    cell->set(read_unless_away(reference));
  } catch (const SecretsAway&) {
    if (cell->get().value.empty()) throw;
  }
  return {reference, cell};
}

std::vector<std::string> SecretCache::refresh() {
  std::unique_lock lock(mutex_);
  std::erase_if(cells_, [](const auto& one) { return one.second.expired(); });
  const auto in_use = cells_;
  lock.unlock();

  std::vector<std::string> troubles;
  for (const auto& [reference, known] : in_use) {
    try {
      if (const auto cell = known.lock()) cell->set(read(reference));
    } catch (const SecretsAway& away) {
      troubles.emplace_back(away.what());
      break;  // files come first, and each further call would wait as long
    } catch (const SecurityError& wrong) {
      troubles.emplace_back(wrong.what());
    }
  }
  return troubles;
}
}  // namespace settled
