#include "tools/sandbox/books/mailbox.hpp"

#include "text/json/json_text.hpp"

#include <fmt/format.h>

#include <utility>

namespace settled::sandbox {

std::vector<Upload> Mailbox::take_uploads() {
  const std::lock_guard lock(mutex_);
  return std::exchange(uploads_, {});
}

void Mailbox::send(std::string bytes) {
  const std::lock_guard lock(mutex_);
  inbox_[fmt::format("{:06}.xml", ++sent_)] = std::move(bytes);
}

bool Mailbox::all_read() const {
  const std::lock_guard lock(mutex_);
  return inbox_.empty();
}

Answer Mailbox::list() const {
  const auto entry = [](const auto& file) {
    return JsonObject{}
        .text("name", file.first)
        .number("size", static_cast<std::int64_t>(file.second.size()))
        .done();
  };
  return {200, JsonObject{}.raw("files", json_array(inbox_, entry)).done()};
}

void Mailbox::add_routes(HttpServer& server, const std::string& path) {
  const auto route = [&](const char* method, const char* below, const HttpServer::Handler& handler) {
    server.route(method, path + below, [this, handler](const Request& r) {
      const std::lock_guard lock(mutex_);
      return handler(r);
    });
  };
  route("PUT", "/outbox/{id}", [this](const Request& r) {
    uploads_.push_back({r.body, std::chrono::steady_clock::now()});
    return Answer{201, "{}"};
  });
  route("GET", "/inbox", [this](const Request&) { return list(); });
  route("GET", "/inbox/{id}", [this](const Request& r) {
    const auto at = inbox_.find(r.id);
    return at == inbox_.end() ? problem(404, "not_found")
                              : Answer{200, at->second, "application/octet-stream"};
  });
  for (const char* shelf : {"/archive/{id}", "/quarantine/{id}"})
    route("POST", shelf, [this](const Request& r) {
      return inbox_.erase(r.id) == 0 ? problem(404, "not_found") : Answer{204, ""};
    });
}

}  // namespace settled::sandbox
