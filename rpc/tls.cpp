// The C++ API can only watch files, and would take a certificate before its key. The C API asks for each
// handshake.
#include "rpc/tls.hpp"

#include <grpc/grpc_security.h>
#include <mutex>

namespace settled::rpc {
namespace {
class RenewingTls final : public grpc::ServerCredentials {
 public:
  explicit RenewingTls(std::function<TlsTexts()> in_force) : in_force_(std::move(in_force)) {}
  void SetAuthMetadataProcessor(const std::shared_ptr<grpc::AuthMetadataProcessor>&) override {}

 private:
  int AddPortToServer(const std::string& address, grpc_server* server) override {
    const auto of_clients = in_force_().client_ca.empty()
                                ? GRPC_SSL_DONT_REQUEST_CLIENT_CERTIFICATE
                                : GRPC_SSL_REQUEST_AND_REQUIRE_CLIENT_CERTIFICATE_AND_VERIFY;
    auto* credentials = grpc_ssl_server_credentials_create_with_options(
        grpc_ssl_server_credentials_create_options_using_config_fetcher(of_clients, fetch, this));
    const int port = grpc_server_add_http2_port(server, address.c_str(), credentials);
    grpc_server_credentials_release(credentials);
    return port;
  }

  static grpc_ssl_certificate_config_reload_status fetch(void* own,
                                                         grpc_ssl_server_certificate_config** config) {
    auto& self = *static_cast<RenewingTls*>(own);
    const std::lock_guard lock(self.mutex_);
    const TlsTexts now = self.in_force_();
    if (now == self.given_) return GRPC_SSL_CERTIFICATE_CONFIG_RELOAD_UNCHANGED;
    self.given_ = now;
    const grpc_ssl_pem_key_cert_pair pair{now.key.c_str(), now.certificate.c_str()};
    // gRPC aborts without roots, also if it asks no client for a certificate.
    const std::string& roots = now.client_ca.empty() ? now.certificate : now.client_ca;
    *config = grpc_ssl_server_certificate_config_create(roots.c_str(), &pair, 1);
    return GRPC_SSL_CERTIFICATE_CONFIG_RELOAD_NEW;
  }

  const std::function<TlsTexts()> in_force_;
  std::mutex mutex_;
  TlsTexts given_;
};
}  // namespace

std::shared_ptr<grpc::ServerCredentials> renewing_tls(std::function<TlsTexts()> in_force) {
  return std::make_shared<RenewingTls>(std::move(in_force));
}
}  // namespace settled::rpc
