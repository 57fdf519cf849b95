#include "telemetry/log.hpp"

#include "text/card_numbers.hpp"
#include "text/json/json_text.hpp"

#include <spdlog/logger.h>
#include <spdlog/pattern_formatter.h>
#include <spdlog/sinks/base_sink.h>
#include <spdlog/sinks/stdout_sinks.h>

#include <memory>
#include <mutex>

namespace settled {
namespace {

bool plain(std::string_view text) {
  if (text.empty()) return false;
  for (char c : text) {
    auto byte = static_cast<unsigned char>(c);
    if (byte <= 0x20 || byte >= 0x7F || c == '"' || c == '\\' || c == '=') return false;
  }
  return true;
}

void append_quoted(std::string& out, std::string_view text) {
  out += '"';
  append_json_escaped(out, text);
  out += '"';
}

std::string shown_value(const LogField& field) {
  auto masked = without_card_numbers(field.value);
  if (masked != field.value && names_an_id(field.key)) return field.value;
  return masked;
}

class FunctionSink final : public spdlog::sinks::base_sink<std::mutex> {
 public:
  explicit FunctionSink(std::function<void(std::string_view)> to) : to_(std::move(to)) {}

 private:
  void sink_it_(const spdlog::details::log_msg& message) override {
    spdlog::memory_buf_t line;
    formatter_->format(message, line);
    std::string_view text(line.data(), line.size());
    while (text.ends_with('\n')) text.remove_suffix(1);
    to_(text);
  }
  void flush_() override {}
  std::function<void(std::string_view)> to_;
};

spdlog::level::level_enum level_of(LogSeverity severity) {
  switch (severity) {
    case LogSeverity::debug:
      return spdlog::level::debug;
    case LogSeverity::info:
      return spdlog::level::info;
    case LogSeverity::warning:
      return spdlog::level::warn;
    case LogSeverity::error:
      return spdlog::level::err;
  }
  return spdlog::level::err;
}

struct Log {
  LogShape shape = LogShape::text;
  std::shared_ptr<spdlog::logger> logger;

  void open(LogShape as, LogSeverity least, std::function<void(std::string_view)> to) {
    spdlog::sink_ptr sink;
    if (to)
      sink = std::make_shared<FunctionSink>(std::move(to));
    else
      sink = std::make_shared<spdlog::sinks::stderr_sink_mt>();
    auto made = std::make_shared<spdlog::logger>("settled", std::move(sink));
    made->set_formatter(std::make_unique<spdlog::pattern_formatter>(
        as == LogShape::json ? R"({"ts":"%Y-%m-%dT%H:%M:%S.%eZ","level":"%l",%v})"
                             : "%Y-%m-%dT%H:%M:%S.%eZ %l %v",
        spdlog::pattern_time_type::utc));
    made->set_level(level_of(least));
    made->flush_on(spdlog::level::debug);
    shape = as;
    logger = std::move(made);
  }
};

Log& the_log() {
  static Log log = [] {
    Log made;
    made.open(LogShape::text, LogSeverity::info, {});
    return made;
  }();
  return log;
}

}  // namespace

void open_log(LogShape shape, LogSeverity least, std::function<void(std::string_view)> to) {
  the_log().open(shape, least, std::move(to));
}

bool log_wants(LogSeverity severity) { return the_log().logger->should_log(level_of(severity)); }

void log_line(LogSeverity severity, std::string_view event, std::initializer_list<LogField> fields) {
  auto& log = the_log();
  if (!log.logger->should_log(level_of(severity))) return;
  std::string line;
  line.reserve(160);
  if (log.shape == LogShape::json) {
    line += R"("event":)";
    append_quoted(line, event);
    for (const auto& field : fields) {
      line += ',';
      append_quoted(line, field.key);
      line += ':';
      append_quoted(line, shown_value(field));
    }
  } else {
    line += event;
    for (const auto& field : fields) {
      line += ' ';
      line += field.key;
      line += '=';
      if (const auto value = shown_value(field); plain(value))
        line += value;
      else
        append_quoted(line, value);
    }
  }
  // The line is an argument and not the format, because it may contain braces.
  log.logger->log(level_of(severity), spdlog::string_view_t(line.data(), line.size()));
}

}  // namespace settled
