// The folders of the bank of files, over HTTP.
#include "text/json/json_text.hpp"
#include "text/time.hpp"
#include "tools/sandbox/bank_routes.hpp"
#include "tools/sandbox/files/file_bank.hpp"

namespace settled::sandbox {

Answer FileBank::upload(const Request& request) {
  const auto fault = faults_.decide(Operation::UPLOAD, "").fault;
  // A second upload must not replace a first one that still waits.
  if (!fault || fault->after || fault->kind == FaultKind::drop_answer)
    write_whole(folder_ / "outbox" / next_id(), request.body);
  if (!fault) return {201, "{}"};
  return fault->kind == FaultKind::error ? problem(fault->status, "sandbox_fault") : Answer{.drop = true};
}

void FileBank::add_routes(HttpServer& server) {
  const auto route = [&](const char* method, const std::string& path, const HttpServer::Handler& handler) {
    server.route(method, path, [this, handler](const Request& r) {
      if (!access_.bearer_token.empty() && r.header("authorization") != "Bearer " + access_.bearer_token)
        return problem(401, "bad_token");
      return r.id.starts_with('.') || r.id.find('/') != r.id.npos ? problem(404, "not_found") : handler(r);
    });
  };
  route("PUT", "/files/outbox/{id}", [this](const Request& r) { return upload(r); });
  route("GET", "/files/inbox", [this](const Request&) {
    const auto entry = [](const std::filesystem::path& file) {
      return JsonObject{}
          .text("name", file.filename().string())
          .number("size", static_cast<std::int64_t>(file_size(file)))
          .done();
    };
    return Answer{200, JsonObject{}.raw("files", json_array(files_in("inbox"), entry)).done()};
  });
  route("GET", "/files/inbox/{id}", [this](const Request& r) {
    const auto file = folder_ / "inbox" / r.id;
    return is_regular_file(file) ? Answer{200, bytes_of(file), "application/octet-stream"}
                                 : problem(404, "not_found");
  });
  for (const std::string shelf : {"archive", "quarantine"})
    route("POST", std::string("/files/").append(shelf).append("/{id}"), [this, shelf](const Request& r) {
      std::error_code missing;
      std::filesystem::rename(folder_ / "inbox" / r.id, folder_ / shelf / r.id, missing);
      return missing ? problem(404, "not_found") : Answer{204, ""};
    });
  server.route("POST", "/sandbox/files/statements", [this](const Request& r) {
    auto asked = r.query;
    asked.insert({{"format", "camt.053"}, {"date", rfc3339(wall_time()).substr(0, 10)}});
    const auto format = statement_format_from(asked["format"]);
    const auto day = date_from(asked["date"]);
    if (!format || !day)
      return problem(400, "invalid_value", "as for GET /sandbox/statements", format ? "/date" : "/format");
    const auto refusal = send_statement(asked["account"], *day, *format);
    return refusal ? bad_request(*refusal) : Answer{204, ""};
  });
}
}  // namespace settled::sandbox
