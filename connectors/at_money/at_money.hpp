// The connector "at_money": a stand-in for AT Money (Ghana). AT shows its API only to its partners. So this
// connector speaks like the open API of Airtel Africa, from which the service comes, and its paths, number
// form and codes are settings. Compare them with AT's document before you use it.
//
// The first answer to a payment says at most that AT has taken it. The end is always learnt by asking.
#pragma once
#include "connectors/operators/operator_codes.hpp"
#include "connectors/operators/operator_line.hpp"
#include "security/secret.hpp"

#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace settled {

struct AtMoneySettings {
  std::string base_url;
  std::string client_id;
  Secret client_secret;
  Secret pin;  // encrypted with the operator's key
  std::string country = "GH";
  NumberForm number_form = NumberForm::national;
  std::string token_path = "/auth/oauth2/token";
  std::string collect_path = "/merchant/v1/payments/", collect_status_path = "/standard/v1/payments/";
  std::string pay_path = "/standard/v1/disbursements/", pay_status_path = "/standard/v1/disbursements/";
  std::vector<std::string> codes;  // changes of the table
  OperatorLine line;
  /// Everything that is wrong with these settings, a sentence each.
  std::vector<std::string> problems(const std::string& who, Environment environment) const;
};

class AtMoney final : public Connector {
 public:
  AtMoney(AtMoneySettings settings, std::shared_ptr<HttpClient> client);

  std::string_view name() const override { return settings_.line.name; }
  Capability capability() const override { return settings_.line.capability; }
  void send(const SettlementPtr& settlement, int attempt, std::int64_t not_after, Done done) override;
  void inquire(const SettlementPtr& settlement, Done done) override;

  /// What codes and states mean, without changes by settings.
  static const OperatorCodes& usual_codes();
  /// What an answer means. Pure functions, public for the tests.
  static RailAnswer read_send(const HttpResponse& response, const Settlement& settlement,
                              const OperatorCodes& codes);
  static RailAnswer read_inquiry(const HttpResponse& response, const Settlement& settlement,
                                 const OperatorCodes& codes);

 private:
  HttpRequest request_to(const std::string& path, const Settlement& settlement) const;
  std::string encode(const Settlement& settlement) const;

  const AtMoneySettings settings_;
  const std::shared_ptr<const OperatorCodes> codes_;  // shared with calls that outlive the connector
  const std::shared_ptr<HttpClient> client_;
  const TokenClient tokens_;
};

/// For connectors/registry.cpp.
ConnectorType at_money_type();

}  // namespace settled
