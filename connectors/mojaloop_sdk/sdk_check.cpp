#include "connectors/mojaloop_sdk/sdk_check.hpp"

#include "telemetry/log.hpp"

#include <boost/asio/post.hpp>

namespace settled {
RailAnswer SdkCheck::believed(const Settlement& settlement, RailAnswer answer, const std::string& inquired) {
  const bool is_first = answer.code == payee_found;
  const Party& payee = settlement.order.payee;
  const std::string& transfer =
      answer.bank_reference.empty() ? settlement.bank_reference : answer.bank_reference;
  try {
    if (is_first) {
      cache_.model_of(transfer, false);
      cache_.expect_no_test_features(payee.id ? payee.id.id : payee.phone.text().substr(1));
    } else if (answer.outcome != Outcome::not_sent && answer.outcome != Outcome::unknown &&
               !transfer.empty()) {
      if (inquired.empty())
        cache_.model_of(transfer, false);
      else
        cache_.expect_question(transfer, inquired);
      cache_.expect_no_test_features(transfer);
    }
    return answer;
  } catch (const std::runtime_error& why) {
    log_warning("sdk_not_trusted", {{"reference", settlement.reference}, {"why", why.what()}});
    return {.outcome = is_first ? Outcome::not_sent : Outcome::unknown,
            .bank_reference = is_first ? "" : transfer,
            .code = "sdk_not_trusted",
            .detail = why.what(),
            .reached = Reached::bank,
            .about_us = true};
  }
}

void SdkCheck::pass_on(const SettlementPtr& settlement, RailAnswer answer, Connector::Done done,
                       std::string inquired) {
  boost::asio::post(worker_,
                    [this, settlement, answer = std::move(answer), done = std::move(done),
                     inquired = std::move(inquired)] { done(believed(settlement, answer, inquired)); });
}

}  // namespace settled
