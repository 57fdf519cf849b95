// Files over HTTPS. docs/reference/bank-files.md has the four calls.
#include "connectors/failed_call.hpp"
#include "connectors/http_client.hpp"
#include "connectors/transports/file_transport.hpp"
#include "domain/records/json_fields.hpp"
#include "text/encoding/hex.hpp"
#include "text/whole_number.hpp"

#include <future>

namespace settled {
namespace {

class HttpsTransport final : public FileTransport {
 public:
  HttpsTransport(TransportSettings settings, std::shared_ptr<HttpClient> client)
      : settings_(std::move(settings)), client_(std::move(client)) {}

  /// Shows that the bank answers, so that a dead gateway puts no file in doubt.
  void stage(const std::string&, const std::string&) override { list(); }

  void publish(const std::string& name, const std::string& bytes) override {
    call({.method = "PUT",
          .url = url_of(settings_.outbox, name),
          .headers = {"Content-Type: application/octet-stream"},
          .body = bytes});
  }

  Trace trace_of(const std::string&, std::uint64_t) override { return Trace::none; }

  std::vector<RemoteFile> list() override {
    constexpr std::size_t list_bytes_max = 16U << 20U;
    const auto answer = json_value_from(
        call({.url = settings_.url + '/' + settings_.inbox, .answer_bytes_max = list_bytes_max}));
    const JsonValue* listed = answer ? answer->member("files") : nullptr;
    if (!listed)
      throw TransportFailure(Cause::line, "unreadable_answer",
                             "the bank's list of files has no member `files`");
    std::vector<RemoteFile> files;
    files.reserve(listed->below.size());
    for (const JsonValue& one : listed->below) {
      const auto size = whole_number_in<std::uint64_t>(text_of(one, "size"));
      if (!size)
        throw TransportFailure(Cause::line, "unreadable_answer",
                               "a file in the bank's list has no `size` in bytes");
      files.push_back({.name = text_of(one, "name"), .size = *size, .whole = true});
    }
    return files;
  }

  std::string fetch(const RemoteFile& file) override {
    constexpr std::size_t error_page_max = 64U << 10U;
    return call({.url = url_of(settings_.inbox, file.name), .answer_bytes_max = file.size + error_page_max});
  }

  void put_away(const std::string& name, Shelf shelf, const std::string&) override {
    call({.method = "POST",
          .url = url_of(shelf == Shelf::archive ? settings_.archive : settings_.quarantine, name)});
  }

 private:
  using Cause = TransportFailure::Cause;

  std::string url_of(const std::string& folder, const std::string& name) const {
    return settings_.url + '/' + folder + '/' + percent_encoded(name);
  }

  std::string call(HttpRequest request) const {
    request.total_max = settings_.patience;
    if (!settings_.bearer_token.empty())
      request.headers.push_back("Authorization: Bearer " + settings_.bearer_token.reveal());
    const auto answered = std::make_shared<std::promise<HttpResponse>>();
    auto answer = answered->get_future();
    client_->perform(std::move(request),
                     [answered](HttpResponse got) { answered->set_value(std::move(got)); });
    HttpResponse response = answer.get();
    if (response.kind != HttpResponse::Kind::answered || is_turned_away(response)) {
      const RailAnswer failed = is_turned_away(response) ? turned_away(response) : unanswered(response);
      throw TransportFailure(failed.about_us ? Cause::us : Cause::line, failed.code, failed.detail,
                             failed.outcome == Outcome::not_sent);
    }
    const auto status = std::to_string(response.status);
    if (response.status / 100 != 2)
      throw TransportFailure(response.status / 100 == 4 ? Cause::file : Cause::line, "http_" + status,
                             "HTTP " + status + " to " + response.asked);
    return std::move(response.body);
  }

  const TransportSettings settings_;
  const std::shared_ptr<HttpClient> client_;
};

}  // namespace

std::unique_ptr<FileTransport> https_transport(TransportSettings settings,
                                               std::shared_ptr<HttpClient> client) {
  return std::make_unique<HttpsTransport>(std::move(settings), std::move(client));
}
}  // namespace settled
