#include "delivery/nats/jetstream.hpp"

#include <algorithm>
#include <chrono>
#include <nats/nats.h>
#include <stdexcept>

namespace settled {
namespace {
constexpr std::int64_t nats_patience_ms = 3'000;

void expect_ok(natsStatus status, const std::string& what) {
  if (status == NATS_OK) return;
  std::string why = natsStatus_GetText(status);
  // The library writes "(file:line): words". Only the server's words are shown, because others may repeat the
  // URL.
  if (const char* last = status == NATS_ERR ? nats_GetLastError(nullptr) : nullptr) {
    why = last;
    why.erase(0, why.find(' ') + 1);
  }
  throw std::runtime_error(what + ": " + why);
}

natsStatus add_stream(jsCtx* context, const NatsConfig& config, jsStreamInfo** made) {
  const auto subjects = config.subject + ".>";
  const char* only = subjects.c_str();
  jsStreamConfig stream;
  jsStreamConfig_Init(&stream);
  stream.Name = config.stream.c_str();
  stream.Subjects = &only;
  stream.SubjectsLen = 1;
  stream.Storage = js_FileStorage;
  stream.MaxAge = std::chrono::nanoseconds(std::chrono::days(30)).count();
  return js_AddStream(made, context, &stream, nullptr, nullptr);
}

natsStatus set_access(natsOptions* options, const NatsConfig& config) {
  constexpr const char* trusted_by_machine = "/etc/ssl/certs/ca-certificates.crt";
  if (!config.credentials_file.empty())
    if (const auto status =
            natsOptions_SetUserCredentialsFromFiles(options, config.credentials_file.c_str(), nullptr);
        status != NATS_OK)
      return status;
  if (!config.has_tls()) return NATS_OK;
  if (const auto status = natsOptions_SetSecure(options, true); status != NATS_OK) return status;
  return natsOptions_LoadCATrustedCertificates(
      options, config.ca_file.empty() ? trusted_by_machine : config.ca_file.c_str());
}
}  // namespace

struct JetStream::Handles {
  natsOptions* options = nullptr;
  natsConnection* connection = nullptr;
  jsCtx* context = nullptr;

  ~Handles() {
    jsCtx_Destroy(context);
    natsConnection_Destroy(connection);
    natsOptions_Destroy(options);
  }
};

JetStream::JetStream(const NatsConfig& config) : config_(config), nats_(std::make_unique<Handles>()) {
  const auto servers = config.servers();
  std::vector<const char*> urls(servers.size());
  std::ranges::transform(servers, urls.begin(), [](const std::string& one) { return one.c_str(); });
  expect_ok(natsOptions_Create(&nats_->options), "NATS cannot be set up");
  natsOptions_SetName(nats_->options, "settled");
  natsOptions_SetAllowReconnect(nats_->options, false);
  natsOptions_SetWriteDeadline(nats_->options, nats_patience_ms);
  // Without one, the library writes to standard error. The request that fails tells us, too.
  natsOptions_SetErrorHandler(
      nats_->options, [](natsConnection*, natsSubscription*, natsStatus, void*) {}, nullptr);
  expect_ok(natsOptions_SetServers(nats_->options, urls.data(), static_cast<int>(urls.size())),
            "NATS_URL cannot be read");
  expect_ok(set_access(nats_->options, config), "nats.ca_file or nats.credentials_file cannot be used");
  expect_ok(natsConnection_Connect(&nats_->connection, nats_->options), "no connection to NATS_URL");
  jsOptions options;
  jsOptions_Init(&options);
  options.Wait = nats_patience_ms;
  expect_ok(natsConnection_JetStream(&nats_->context, nats_->connection, &options),
            "JetStream cannot be set up");
}

JetStream::~JetStream() = default;

JetStream::State JetStream::look() {
  constexpr std::int64_t room_for_headers = 512;
  jsStreamInfo* info = nullptr;
  auto status = js_GetStreamInfo(&info, nats_->context, config_.stream.c_str(), nullptr, nullptr);
  if (status == NATS_NOT_FOUND) status = add_stream(nats_->context, config_, &info);
  expect_ok(status, status == NATS_NO_RESPONDERS
                        ? "NATS has no JetStream; start it with -js"
                        : "the stream " + config_.stream + " cannot be read or made");
  auto most = natsConnection_GetMaxPayload(nats_->connection);
  if (info->Config->MaxMsgSize > 0) most = std::min<std::int64_t>(most, info->Config->MaxMsgSize);
  const State state{static_cast<std::int64_t>(info->State.LastSeq),
                    static_cast<std::size_t>(std::max<std::int64_t>(0, most - room_for_headers))};
  jsStreamInfo_Destroy(info);
  return state;
}

// The server stores a message only right behind the one before it. So the last acknowledgement stands for
// all.
std::int64_t JetStream::publish(std::span<const NatsMessage> messages, std::int64_t after) {
  const auto refused = "the stream " + config_.stream + " does not take " + config_.subject + ".>";
  jsPubOptions options;
  jsPubOptions_Init(&options);
  options.ExpectStream = config_.stream.c_str();
  options.ExpectLastSeq = static_cast<std::uint64_t>(after);
  for (const NatsMessage& one : messages.first(messages.size() - 1)) {
    options.MsgId = one.id.c_str();
    expect_ok(js_PublishAsync(nats_->context, one.subject.c_str(), one.body.data(),
                              static_cast<int>(one.body.size()), &options),
              refused);
    options.ExpectLastSeq = 0;
    options.ExpectLastMsgId = options.MsgId;
  }
  const NatsMessage& last = messages.back();
  options.MsgId = last.id.c_str();
  jsPubAck* ack = nullptr;
  expect_ok(js_Publish(&ack, nats_->context, last.subject.c_str(), last.body.data(),
                       static_cast<int>(last.body.size()), &options, nullptr),
            refused);
  const auto number = static_cast<std::int64_t>(ack->Sequence);
  jsPubAck_Destroy(ack);
  // A cluster can answer so for an id that it has seen and not stored.
  if (number == 0) throw std::runtime_error(refused + ": a message has got no number");
  return number;
}
}  // namespace settled
