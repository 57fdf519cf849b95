#include "rpc/server.hpp"

#include "domain/shares.hpp"
#include "port/limits.hpp"
#include "rpc/call.hpp"
#include "rpc/exchange.hpp"
#include "rpc/gate.hpp"
#include "rpc/health.hpp"
#include "rpc/listener.hpp"
#include "rpc/tls.hpp"
#include "telemetry/log.hpp"
#include "text/catalogue/requests.hpp"

#include <fmt/format.h>

#include <grpcpp/ext/proto_server_reflection_plugin.h>
#include <grpcpp/resource_quota.h>
#include <grpcpp/server.h>
#include <grpcpp/server_builder.h>
#include <health.pb.h>
#include <settlement.grpc.pb.h>
#include <unordered_map>

namespace settled::rpc {
namespace {
/// Takes each method as a stream of bytes in both directions. Only then does gRPC show us a call before its
/// message has come, so that we can count it.
class RawService final : public grpc::Service {
 public:
  explicit RawService(const google::protobuf::ServiceDescriptor& of) : described(of) {
    paths.reserve(static_cast<std::size_t>(of.method_count()));
    for (int i = 0; i < of.method_count(); ++i)
      AddMethod(new grpc::internal::RpcServiceMethod(
          paths.emplace_back(fmt::format("/{}/{}", of.full_name(), of.method(i)->name())).c_str(),
          grpc::internal::RpcMethod::BIDI_STREAMING, nullptr));
  }
  using Service::RequestAsyncBidiStreaming;

  const google::protobuf::ServiceDescriptor& described;
  std::vector<std::string> paths;
};

/// Of one share: calls whose message has not come, and those that watch the health.
constexpr std::size_t unread_calls_max = 1'024, unread_of_strangers_max = 256;

void set_limits(grpc::ServerBuilder& builder) {
  using std::chrono::milliseconds;
  constexpr HttpLimits as_rest;
  builder.SetMaxReceiveMessageSize(as_rest.batch_body_bytes);
  builder.SetResourceQuota(grpc::ResourceQuota().Resize(512 << 20).SetMaxThreads(16));
  // A small message could unpack to any size.
  for (const auto coding : {GRPC_COMPRESS_DEFLATE, GRPC_COMPRESS_GZIP})
    builder.SetCompressionAlgorithmSupportStatus(coding, false);
  // gRPC counts 32 bytes more for each header than REST does.
  builder.AddChannelArgument(GRPC_ARG_MAX_METADATA_SIZE, int{as_rest.head_bytes + 32 * as_rest.headers});
  builder.AddChannelArgument(GRPC_ARG_ENABLE_CHANNELZ, 0);
  builder.AddChannelArgument(GRPC_ARG_MAX_CONCURRENT_STREAMS, 1'024);
  builder.AddChannelArgument(GRPC_ARG_SERVER_HANDSHAKE_TIMEOUT_MS,
                             int{milliseconds(as_rest.head_max).count()});
  builder.AddChannelArgument(GRPC_ARG_MAX_CONNECTION_IDLE_MS, int{milliseconds(as_rest.idle_max).count()});
  builder.AddChannelArgument(GRPC_ARG_KEEPALIVE_TIME_MS, 60'000);
  builder.AddChannelArgument(GRPC_ARG_HTTP2_MIN_RECV_PING_INTERVAL_WITHOUT_DATA_MS, 5'000);
}
}  // namespace

class Server::Impl {
 public:
  explicit Impl(ServerSettings settings)
      : settings_(std::move(settings)),
        credentials_(settings_.tls ? renewing_tls(settings_.tls) : grpc::InsecureServerCredentials()),
        listener_(settings_.address) {
    if (listener_.port() == 0) return;
    // Strangers can cause these lines.
    gpr_set_log_function([](gpr_log_func_args* line) { log_debug("grpc", {{"what", line->message}}); });
    google::protobuf::SetLogHandler(nullptr);
    grpc::reflection::InitProtoReflectionServerBuilderPlugin();
    grpc::ServerBuilder builder;
    set_limits(builder);
    acceptor_ =
        builder.RegisterService(&service_)
            .RegisterService(&health_calls_)
            .experimental()
            .AddExternalConnectionAcceptor(
                grpc::ServerBuilder::experimental_type::ExternalConnectionType::FROM_FD, credentials_);
    loop_ = std::make_shared<Loop>(builder.AddCompletionQueue());
    server_ = builder.BuildAndStart();
    if (!server_) return;
    for (RawService* service : {&service_, &health_calls_})
      for (int i = 0; i < service->described.method_count(); ++i) await_call(*service, i);
    loop_->start([this] { ask_readiness(); });
    listener_.start([this](int listener, int connection) {
      grpc::experimental::ExternalConnectionAcceptor::NewConnectionParameters accepted;
      accepted.listener_fd = listener;
      accepted.fd = connection;
      acceptor_->HandleNewConnection(&accepted);
    });
  }

  ~Impl() {
    using namespace std::chrono_literals;
    if (!server_) return;
    listener_.stop();
    loop_->post([this] {
      for (const auto& [share, calls] : std::map(unread_))
        for (const auto& call : calls) call->end({grpc::UNAVAILABLE, "The server stops."});
    });
    std::jthread no_new_calls(
        [this] { server_->Shutdown(std::chrono::system_clock::now() + settings_.grace + 500ms); });
    for (auto waited = 0ms; unanswered_ > 0 && waited < settings_.grace; waited += 10ms)
      std::this_thread::sleep_for(10ms);
    loop_->post([this] {
      for (const auto& [exchange, doubt] : std::exchange(open_, {}))
        exchange->end(status_of(answer_of(problem_of(NoAnswer::away, doubt), Lang::en, "")));
    });
    no_new_calls.join();
    loop_->stop();
  }
  Impl(const Impl&) = delete;
  Impl& operator=(const Impl&) = delete;

  std::uint16_t port() const { return server_ ? listener_.port() : std::uint16_t{0}; }

 private:
  void await_call(RawService& service, int index) {
    const bool streams = service.described.method(index)->server_streaming();
    const auto exchange = std::make_shared<Exchange>();
    const Remote remote{loop_, exchange};
    // An idle stream writes nothing, so only this tells that its client has gone.
    auto* const left = streams ? Loop::tag([remote](bool) {
      remote.post([](Exchange& gone) { gone.end(grpc::Status::CANCELLED); });
    })
                               : nullptr;
    auto* const arrived = Loop::tag([=, this, &service](bool ok) {
      if (!ok) return delete left;  // the server stops
      await_call(service, index);
      const std::string& path = service.paths.at(static_cast<std::size_t>(index));
      count_as_unread(exchange, listener_.saw_call(exchange->connection(), [&] {
        return settings_.share_of(exchange->as_request(path));
      }));
      exchange->read([=, this, &service, &path] {
        &service == &health_calls_ ? health_.answer(exchange, streams)
                                   : take(exchange, *method_at(path), streams);
      });
    });
    if (streams) exchange->context.AsyncNotifyWhenDone(left);
    service.RequestAsyncBidiStreaming(index, &exchange->context, &exchange->wire, loop_->queue(),
                                      loop_->queue(), arrived);
  }

  /// Until its `on_end` is called.
  void count_as_unread(const std::shared_ptr<Exchange>& exchange, const std::string& share) {
    auto& calls = unread_[share];
    exchange->on_end = [&calls, place = calls.insert(calls.end(), exchange)] { calls.erase(place); };
    if (calls.size() > (share == share_of_strangers ? unread_of_strangers_max : unread_calls_max))
      std::shared_ptr(calls.front())
          ->end({grpc::UNAVAILABLE, "Your share of the calls without a message is in use."});
  }

  void take(const std::shared_ptr<Exchange>& exchange, const Method& method, bool streams) {
    const Remote remote{loop_, exchange};
    open_.emplace(exchange, method.doubt);
    if (!streams) ++unanswered_;
    exchange->on_end();
    exchange->on_end = [this, streams, call = remote.exchange] {
      if (!streams) --unanswered_;
      open_.erase(call.lock());
    };
    auto request = exchange->as_request(method.path);
    const Lang lang = lang_of(request);
    const auto responder = responder_for(remote, lang);
    if (!settings_.admits || settings_.admits(request.peer))
      return settings_.handle(std::move(request), responder);
    responder(answer_of(
        declined({Errc::forbidden, "", say_request("http_not_a_proxy", request.peer)}, method.doubt), lang,
        ""));
  }

  void ask_readiness() {
    settings_.ask_readiness(
        [this, loop = loop_](bool ready) { loop->post([this, ready] { health_.set_serving(ready); }); });
  }

  const ServerSettings settings_;
  const std::shared_ptr<grpc::ServerCredentials> credentials_;
  Listener listener_;
  RawService service_{*pb::Settlement::descriptor()->file()->service(0)},
      health_calls_{*grpc::health::v1::HealthCheckRequest::descriptor()->file()->service(0)};
  HealthService health_;
  std::shared_ptr<Loop> loop_;
  std::unique_ptr<grpc::experimental::ExternalConnectionAcceptor> acceptor_;
  std::unique_ptr<grpc::Server> server_;
  /// With what the loss of their answer means. For the loop's thread.
  std::unordered_map<std::shared_ptr<Exchange>, MoneyState> open_;
  std::atomic<int> unanswered_{0};  // those of them that are no streams
  /// By share, the oldest first.
  std::map<std::string, std::list<std::shared_ptr<Exchange>>> unread_;
};

Server::Server(ServerSettings settings) : impl_(std::make_unique<Impl>(std::move(settings))) {}
Server::~Server() = default;
std::uint16_t Server::port() const { return impl_->port(); }
}  // namespace settled::rpc
