// endpoint.json tells scripts and settlectl how to reach the running process.
#pragma once
#include <filesystem>
#include <string>

namespace settled {
struct Endpoint {
  std::string http, grpc, sandbox;
  std::string certificate;  // with TLS: the file with the certificate that the port shows now
  /// In production, without the password. In development, with it, so that `settlectl verify` needs no
  /// settings. Only our own user can read the file, and it contains the API keys, too.
  std::string database_url;
  std::string api_key;       // in development only
  std::string approver_key;  // in development only: for a second person
};
/// Writes the whole file or nothing, with mode 0600. Throws CannotWrite.
void write_endpoint(const std::filesystem::path& data_dir, const Endpoint& endpoint);
void remove_endpoint(const std::filesystem::path& data_dir);
}  // namespace settled
