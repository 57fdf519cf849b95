// TLS for the gRPC port.
#pragma once
#include "security/tls_files.hpp"

#include <functional>
#include <grpcpp/security/server_credentials.h>

namespace settled::rpc {

/// Each new connection gets what `in_force` returns then. REQUIRES: the result lives as long as the server.
std::shared_ptr<grpc::ServerCredentials> renewing_tls(std::function<TlsTexts()> in_force);
}  // namespace settled::rpc
