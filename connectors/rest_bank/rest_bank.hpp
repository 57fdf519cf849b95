// The connector "rest_bank": a bank with a signed JSON API.
//
// What the bank promises, and what this connector therefore concludes from an answer to a send:
//   200 201 202  the payment, with our reference, amount and currency: COMPLETED, PENDING or REJECTED
//   422          the same, REJECTED: a verdict for ever
//   400          the order was refused before anything was done with it
//   401 403 429  the request was turned away before the order was looked at: signature, rights and rate are
//                checked first. Nothing was executed *by this request*: not_sent
//   409          our reference stands for another order at the bank: unknown, a person must look
// All else proves nothing and is `unknown`: 5xx, other statuses, unreadable answers, another reference or
// amount, silence. "Not found" of an inquiry counts only if it comes as the bank's own {"code":"not_found"}.
//
// not_sent is about one attempt. If an earlier send of the same order is unknown, it stays unknown.
#pragma once
#include "connectors/connector_type.hpp"
#include "connectors/http_client.hpp"
#include "connectors/statement_source.hpp"
#include "domain/rails/routing.hpp"
#include "security/secret.hpp"

#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace settled {

struct RestBankSettings {
  std::string name = "rest_bank";
  std::string base_url;  // "https://bank.example/api": without a slash at its end
  std::string key_id;
  Secret secret;        // of the HMAC
  Secret bearer_token;  // empty: none
  Secret signing_key;   // "hsm:LABEL", or PEM; empty: only the HMAC signs
  SignatureAlgorithm signing_algorithm = SignatureAlgorithm::rsa_sha256;
  std::shared_ptr<Signer> signer;  // of that key
  Secret bank_certificate;         // empty: the bank does not sign its answers
  /// The references of payments that must be resent as they were first sent, without their payee.
  std::set<std::string> sent_without_payee;
  PayoutOffer payouts = {};
  std::chrono::milliseconds send_max{15'000};
  std::chrono::milliseconds inquiry_max{5'000};
  Capability capability{true, true};
  std::function<void(const CallRecord&)> on_call;  // may be empty; called on the client's thread
  std::function<std::int64_t()> unix_seconds;      // empty: the system's clock
  /// Everything that is wrong with these settings, a sentence each. Operators read them, so they name the
  /// settings as settled.toml does.
  std::vector<std::string> problems() const;
};

class RestBankLine;

class RestBank final : public Connector, private StatementSource {
 public:
  /// Throws std::invalid_argument where settings have problems.
  RestBank(RestBankSettings settings, std::shared_ptr<HttpClient> client);

  std::string_view name() const override;
  Capability capability() const override;
  void send(const SettlementPtr& settlement, int attempt, std::int64_t not_after, Done done) override;
  void inquire(const SettlementPtr& settlement, Done done) override;
  void check(const SettlementPtr& settlement, Done done) override;
  StatementSource* statements() override { return this; }

  /// The exact bytes of the body of a send, for the ledger's digest: a function of the order alone.
  static std::string encode_order(const Settlement& settlement, bool with_beneficiary = true,
                                  const std::string& paying_bank = {});
  /// What an answer to a send or an inquiry means. Pure functions, public for the tests.
  static RailAnswer read_send(const HttpResponse& response, const Settlement& settlement, int attempt);
  static RailAnswer read_inquiry(const HttpResponse& response, const Settlement& settlement);

 private:
  // rest_bank_statements.cpp
  Result<std::string> statement_of(const Account& account, const std::string& day) override;
  Result<std::string> read_for_us(const std::string& file) override;
  /// Waits for the body of a good answer.
  Result<std::string> ask_for_statement(const std::string& path, HttpRequest request = {}) const;

  std::shared_ptr<HttpClient> client_;
  std::shared_ptr<const RestBankLine> line_;
};

/// For connectors/registry.cpp.
ConnectorType rest_bank_type();

}  // namespace settled
