// The calls to a rest_bank: it signs each request, and checks the signature of its answer. For this folder
// only.
#pragma once
#include "connectors/rest_bank/rest_bank.hpp"
#include "security/signing/verifier.hpp"

#include <optional>

namespace settled {

/// Calls may outlive the connector, but not the client, which makes them.
class RestBankLine : public std::enable_shared_from_this<RestBankLine> {
 public:
  struct Call {
    std::string_view operation;
    SettlementPtr settlement;
    int attempt = 0;
    HttpRequest request = {};
    std::string signed_text = {};
    std::string unsigned_because = {};  // then it does not leave
  };
  /// An answer whose signature is wrong comes as no answer: `unknown`.
  using Read = std::function<RailAnswer(const HttpResponse&)>;

  RestBankLine(RestBankSettings own, HttpClient* client);

  /// `call` has its method, body and time limit. Blocks while the HSM signs, so never call it in a `Read`.
  Call signed_call(Call call, const std::string& path, const std::string& nonce) const;
  Call get(std::string_view operation, const SettlementPtr& settlement, const std::string& path) const;

  void perform(Call call, Read read, Connector::Done done) const;

  const RestBankSettings settings;

 private:
  void check_signature(const std::string& request, HttpResponse& response) const;

  HttpClient* client_;
  std::string path_prefix_;  // of base_url: part of what is signed
  std::optional<Verifier> verifier_;
};
}  // namespace settled
