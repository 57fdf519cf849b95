// Certificates for TLS: read them, make one, and trust exactly one.
#pragma once
#include "security/tls_files.hpp"
#include "text/time.hpp"

#include <chrono>
#include <memory>
#include <stdexcept>
#include <string>
#include <vector>

struct ssl_ctx_st;  // OpenSSL's SSL_CTX

namespace settled {

/// The text names the file, the cause and the remedy.
struct WrongTlsFile : std::runtime_error {
  using std::runtime_error::runtime_error;
};

struct Certificate {
  std::string subject;  // "CN=pay.example"
  Micros begins_at = 0, ends_at = 0;
  std::string pem;
};
/// People are told so long before a certificate ends. deploy/prometheus/alerts.yml has the same time.
inline constexpr std::chrono::days certificate_notice{14};

/// All of a PEM file, and at least one. Throws WrongTlsFile.
std::vector<Certificate> certificates_in(const std::string& file);

/// The same of a text. Throws SecurityError.
std::vector<Certificate> certificates_from(const std::string& pem);
/// The first certificate of `chain`. Throws SecurityError unless `key` is its private key.
Certificate certificate_with_key(const std::string& chain, const std::string& key);
/// Throws SecurityError.
void expect_valid(const Certificate& certificate, Micros now);

/// What a server needs for its handshakes. It does not change, so all threads may use it.
struct ServerIdentity {
  std::shared_ptr<ssl_ctx_st> context;
  Certificate certificate;
};
/// For TLS 1.2 and later, with forward secrecy. Throws WrongTlsFile.
ServerIdentity server_identity(const TlsFiles& files);

/// For both ends of a connection between equals: TLS 1.3, and each shows a certificate of `client_ca`.
ServerIdentity peer_identity(const TlsFiles& files);
/// Why an equal with the same authorities would refuse its certificate. Empty: it would not.
std::string why_peers_refuse(const ServerIdentity& identity);

struct SelfSigned {
  std::string certificate, key;  // PEM
};
/// A server's certificate for these host names and IP addresses. It can sign no other one. A negative `lasts`
/// makes one that has ended. Throws WrongTlsFile if a name is neither.
SelfSigned self_signed(const std::vector<std::string>& names, std::chrono::days lasts);

/// Makes a client accept the server with this certificate and no other, whatever its name and its dates.
/// REQUIRES: `pem` lives as long as the context is used.
void trust_only(ssl_ctx_st* client, const std::string& pem);

}  // namespace settled
