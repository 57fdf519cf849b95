// The connector "mtn_momo": wallets of MTN over its Open API. It collects (requesttopay) and pays (transfer).
//
// X-Reference-Id is made of our reference. So each repeat has the same one, and MTN carries it out once.
// What an answer to a payment proves:
//   202          MTN has the payment, and nothing more is known: accepted
//   409          MTN has it already (RESOURCE_ALREADY_EXIST): the same
//   400          refused before anything was done with it
//   500          refused, if the code says so; not_sent, if the code is about our API user
//   401 403 429  turned away: not_sent. Before that, a new token was tried once
// All else is `unknown`. The end is always learnt by asking: SUCCESSFUL, or FAILED with a reason. Call-backs
// are not signed, so http/resources/money/callbacks.cpp only has the connector ask sooner.
#pragma once
#include "connectors/operators/operator_codes.hpp"
#include "connectors/operators/operator_line.hpp"
#include "domain/ids.hpp"
#include "security/secret.hpp"

#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace settled {

/// MTN gives us other keys for each of its products.
struct MomoProduct {
  Secret subscription_key;
  std::string user;
  Secret key;

  /// False: we have not subscribed to this product.
  bool given() const { return !subscription_key.empty() || !user.empty() || !key.empty(); }
};

struct MtnMomoSettings {
  std::string base_url;
  std::string target_environment = "sandbox";
  MomoProduct collection, disbursement;
  std::string callback_url;  // our /api/v1/callbacks as MTN reaches it; empty: MTN calls nobody back
  /// MTN keeps an account for each product, so their balances add up. Otherwise only one is asked, and
  /// nothing counts twice.
  bool separate_balances = false;
  std::vector<std::string> codes;  // changes of the table
  OperatorLine line;
  /// If `callback_url` is empty: the same, as far as it is known now.
  std::function<std::string()> own_callback_url;
  /// Everything that is wrong with these settings, a sentence each.
  std::vector<std::string> problems(const std::string& who, Environment environment) const;
};

class MtnMomo final : public Connector, public BalanceSource, public HolderSource {
 public:
  MtnMomo(MtnMomoSettings settings, std::shared_ptr<HttpClient> client);

  std::string_view name() const override { return settings_.line.name; }
  Capability capability() const override { return settings_.line.capability; }
  void send(const SettlementPtr& settlement, int attempt, std::int64_t not_after, Done done) override;
  void inquire(const SettlementPtr& settlement, Done done) override;
  BalanceSource* balances() override { return this; }
  Result<OperatorBalance> balance(const std::string& operator_code, Currency currency) override;
  HolderSource* holders() override { return this; }
  void ask_holder(const Party& wallet, Told told) override;

  /// The X-Reference-Id of a payment: a UUID of version 4 that follows from our reference.
  static Uuid reference_id(std::string_view reference);
  /// The exact bytes of the body of a send: a function of the order alone.
  static std::string encode(const Settlement& settlement);
  /// What codes and reasons mean, without changes by settings.
  static const OperatorCodes& usual_codes();
  /// What an answer means. Pure functions, public for the tests.
  static RailAnswer read_send(const HttpResponse& response, OrderKind kind, const OperatorCodes& codes);
  static RailAnswer read_inquiry(const HttpResponse& response, const Settlement& settlement,
                                 const OperatorCodes& codes);

 private:
  struct Product {
    const MomoProduct& keys;
    std::string path;  // of its payments
    const TokenClient& client;
  };
  Product product_for(const Settlement& settlement) const;
  HttpRequest request_to(const Product& product, std::string path) const;
  TokenSettings tokens_of(std::string_view product, const MomoProduct& keys) const;

  const MtnMomoSettings settings_;
  const std::shared_ptr<const OperatorCodes> codes_;  // shared with calls that outlive the connector
  const std::shared_ptr<HttpClient> client_;
  const TokenClient collection_, disbursement_;
};

/// For connectors/registry.cpp.
ConnectorType mtn_momo_type();

}  // namespace settled
