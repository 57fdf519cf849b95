#include "config/database_tls.hpp"

#include "config/address.hpp"

#include <algorithm>
#include <map>
#include <string_view>

namespace settled {
namespace {
using DatabaseOptions = std::map<std::string, std::string>;

/// Removes and returns what stands before the next `end`.
std::string_view take_until(std::string_view& text, char end) {
  const auto part = text.substr(0, text.find(end));
  text.remove_prefix(std::min(part.size() + 1, text.size()));
  return part;
}

/// "postgresql://user@a:5432,[::1]/settled?sslmode=require"
DatabaseOptions options_of_uri(std::string_view uri) {
  uri.remove_prefix(uri.find("://") + 3);
  if (const auto end = uri.find_first_of("@/"); end != std::string_view::npos && uri[end] == '@')
    uri.remove_prefix(end + 1);
  auto before_query = take_until(uri, '?');
  std::string hosts;
  for (auto all = take_until(before_query, '/'); !all.empty();) {
    auto one = take_until(all, ',');
    hosts.append(one.starts_with('[') ? take_until(one, ']').substr(1) : take_until(one, ':')).append(1, ',');
  }
  DatabaseOptions options{{"host", hosts}};
  while (!uri.empty()) {
    auto value = take_until(uri, '&');
    const std::string name(take_until(value, '='));
    options[name] = value;
  }
  return options;
}

/// "host=db.example password='a \' b' sslmode = require"
DatabaseOptions options_of_words(std::string_view words) {
  const auto skip_blanks = [&words] {
    words.remove_prefix(std::min(words.find_first_not_of(' '), words.size()));
  };
  DatabaseOptions options;
  for (skip_blanks(); !words.empty(); skip_blanks()) {
    auto name = take_until(words, '=');
    std::string& value = options[std::string(take_until(name, ' '))];
    value.clear();
    skip_blanks();
    const bool quoted = words.starts_with('\'');
    std::size_t at = quoted ? 1 : 0;
    for (; at < words.size() && words[at] != (quoted ? '\'' : ' '); ++at) {
      if (words[at] == '\\' && at + 1 < words.size()) ++at;
      value += words[at];
    }
    words.remove_prefix(std::min(at + 1, words.size()));
  }
  return options;
}

/// No host is the usual unix socket, and a path is another one.
bool is_local_database(std::string_view host) {
  return host.empty() || host.starts_with('/') || host.starts_with('@') || host.starts_with("%2F") ||
         host.starts_with("%2f") || is_this_machine(host);
}
}  // namespace

std::string problem_of_database_tls(const std::string& url, const Variables& environment) {
  if (url.empty()) return {};
  auto options = url.starts_with("postgres") && url.find("://") != std::string::npos ? options_of_uri(url)
                                                                                     : options_of_words(url);
  const auto value_of = [&](const std::string& option, const std::string& variable) {
    const auto found = environment.find(variable);
    return options[option].empty() && found != environment.end() ? found->second : options[option];
  };
  auto mode = options["ssl"];  // as asyncpg calls it
  if (mode.empty() || !options["sslmode"].empty()) mode = value_of("sslmode", "PGSSLMODE");
  if (mode == "verify-full" || mode == "disable") return {};
  auto hosts = value_of("hostaddr", "PGHOSTADDR");
  if (hosts.empty()) hosts = value_of("host", "PGHOST");
  for (std::string_view rest = hosts; !rest.empty();)
    if (const auto host = take_until(rest, ','); !is_local_database(host))
      return " leads to " + std::string(host) +
             (mode.empty() ? " without sslmode" : " with sslmode=" + mode) +
             ", so nothing proves that it is your database. Add sslmode=verify-full and sslrootcert=FILE. If "
             "you "
             "protect the way by other means, write sslmode=disable.";
  return {};
}
}  // namespace settled
