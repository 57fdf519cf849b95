// The connector "telecel_cash": a stand-in for Telecel Cash (Ghana). It speaks like the M-Pesa OpenAPI, which
// served Ghana while the operator was Vodafone. Nobody has said in public whether it still does. So paths,
// number form and codes are settings. Compare them with the operator's document before you use it.
//
// A session takes the place of an access token. Its id and our API key travel encrypted with the operator's
// RSA key. The first answer to a payment says at most that the operator has taken it. The end is always
// learnt by asking.
#pragma once
#include "connectors/operators/operator_codes.hpp"
#include "connectors/operators/operator_line.hpp"
#include "security/secret.hpp"

#include <chrono>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace settled {

struct TelecelCashSettings {
  std::string base_url;  // with the market: "https://openapi.m-pesa.com/openapi/ipg/v2/vodafoneGHA"
  Secret api_key;
  std::string public_key;  // of the operator; empty, for the sandbox only: nothing is encrypted
  std::string origin = "*";
  std::string service_provider_code;
  std::string country = "GHA";
  std::chrono::seconds session{600};
  NumberForm number_form = NumberForm::international;
  std::string session_path = "/getSession/", status_path = "/queryTransactionStatus/";
  std::string collect_path = "/c2bPayment/singleStage/", pay_path = "/b2cPayment/";
  std::vector<std::string> codes;  // changes of the table
  OperatorLine line;
  /// Everything that is wrong with these settings, a sentence each.
  std::vector<std::string> problems(const std::string& who, Environment environment) const;
};

class TelecelCash final : public Connector {
 public:
  TelecelCash(TelecelCashSettings settings, std::shared_ptr<HttpClient> client);

  std::string_view name() const override { return settings_.line.name; }
  Capability capability() const override { return settings_.line.capability; }
  void send(const SettlementPtr& settlement, int attempt, std::int64_t not_after, Done done) override;
  void inquire(const SettlementPtr& settlement, Done done) override;

  /// What codes and states mean, without changes by settings.
  static const OperatorCodes& usual_codes();
  /// What an answer means. Pure functions, public for the tests.
  static RailAnswer read_send(const HttpResponse& response, const OperatorCodes& codes);
  static RailAnswer read_inquiry(const HttpResponse& response, const OperatorCodes& codes);

 private:
  HttpRequest request_to(const std::string& path) const;
  std::string encode(const Settlement& settlement) const;

  const TelecelCashSettings settings_;
  const std::shared_ptr<const OperatorCodes> codes_;  // shared with calls that outlive the connector
  const std::shared_ptr<HttpClient> client_;
  const TokenClient sessions_;
};

/// For connectors/registry.cpp.
ConnectorType telecel_cash_type();

}  // namespace settled
