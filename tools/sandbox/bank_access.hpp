// Who may call the sandbox's bank, and how the bank signs its answers (docs/reference/connectors.md).
#pragma once
#include "security/pgp_channel.hpp"
#include "security/signing/verifier.hpp"
#include "tools/sandbox/http_server.hpp"

#include <filesystem>

namespace settled::sandbox {

struct BankAccess {
  std::string key_id, key;
  std::chrono::milliseconds answer_delay{0};
  std::function<std::int64_t()> unix_seconds;
  /// In place of `key`: each line of this file is one. It is read for each request, so keys can rotate.
  std::filesystem::path keys_file = {};
  std::string bearer_token = {};  // empty: none is demanded
  /// Requests are signed with the client's private key, and need no HMAC. Null: they are not.
  std::shared_ptr<const Verifier> client = {};
  std::shared_ptr<Signer> signer = {};         // null: answers are not signed
  std::shared_ptr<const PgpChannel> pgp = {};  // of files; null: they are plain
};

/// The code with which a request is refused; empty: its signature is right.
std::string_view unsigned_because(const BankAccess& access, const Request& request,
                                  std::string_view nonce_wanted);

/// Signs each answer of the handler, if the bank has a key.
HttpServer::Handler signing(const BankAccess& access, HttpServer::Handler handler);
}  // namespace settled::sandbox
