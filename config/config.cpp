#include "config/config.hpp"

namespace settled {

std::string_view to_string(Environment environment) {
  switch (environment) {
    case Environment::development:
      return "development";
    case Environment::production:
      return "production";
    case Environment::staging:
      return "staging";
  }
  return "?";
}

std::string_view to_string(LogFormat format) {
  switch (format) {
    case LogFormat::text:
      return "text";
    case LogFormat::json:
      return "json";
  }
  return "?";
}

std::string_view to_string(LogStream stream) { return stream == LogStream::out ? "stdout" : "stderr"; }

std::string_view to_string(LogLevel level) {
  switch (level) {
    case LogLevel::debug:
      return "debug";
    case LogLevel::info:
      return "info";
    case LogLevel::warning:
      return "warning";
    case LogLevel::error:
      return "error";
  }
  return "?";
}

std::string_view to_string(WindowUse use) {
  switch (use) {
    case WindowUse::by_environment:
      return "by_environment";
    case WindowUse::always_open:
      return "always_open";
    case WindowUse::scheduled:
      return "scheduled";
  }
  return "";
}

std::string_view to_string(Replication replication) {
  constexpr std::array<std::string_view, 4> names{"by_environment", "synchronous", "provider", "accept_loss"};
  return names.at(static_cast<std::size_t>(replication));
}
}  // namespace settled
