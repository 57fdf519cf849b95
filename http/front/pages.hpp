// The pages for a browser: the console at /console, the manual at /manual, and /api/docs (Swagger UI) and
// /api/redoc (ReDoc), which show the document /openapi.json.
#pragma once
#include "port/exchange.hpp"

#include <chrono>
#include <cstdint>
#include <filesystem>
#include <mutex>
#include <optional>

namespace settled {

/// `./dev pages` puts the files into a folder beside the program. Without them, the pages say how to get
/// them.
class Pages {
 public:
  explicit Pages(std::filesystem::path folder) : folder_(std::move(folder)) {}
  /// Nothing if the path is neither a page nor a file of one.
  std::optional<Response> answer(const Request& request);

 private:
  bool may_answer(std::uintmax_t bytes);

  const std::filesystem::path folder_;
  std::mutex mutex_;
  std::chrono::steady_clock::time_point period_began_{};
  std::uintmax_t bytes_ = 0;  // in this period
};

}  // namespace settled
