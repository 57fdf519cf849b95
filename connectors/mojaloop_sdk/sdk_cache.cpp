#include "connectors/mojaloop_sdk/sdk_cache.hpp"

#include "connectors/operators/operator_answer.hpp"

#include <curl/curl.h>

#include <algorithm>
#include <functional>
#include <hiredis/hiredis.h>
#include <utility>

namespace settled {
namespace {
std::string part_of_cache_url(const std::string& text, CURLUPart part) {
  const std::unique_ptr<CURLU, decltype(&curl_url_cleanup)> url(curl_url(), curl_url_cleanup);
  char* found = nullptr;
  if (curl_url_set(url.get(), CURLUPART_URL, text.c_str(), CURLU_NON_SUPPORT_SCHEME) != CURLUE_OK ||
      curl_url_get(url.get(), part, &found, CURLU_URLDECODE) != CURLUE_OK)
    return {};
  return std::unique_ptr<char, decltype(&curl_free)>(found, curl_free).get();
}
}  // namespace

bool SdkCache::is_url(const std::string& text) {
  return text.starts_with("redis://") && !part_of_cache_url(text, CURLUPART_HOST).empty() &&
         part_of_cache_url(text, CURLUPART_PATH).find_first_not_of("0123456789", 1) == std::string::npos;
}

void SdkCache::connect() {
  constexpr timeval patience{2, 0};
  const auto part = std::bind_front(part_of_cache_url, url_);
  const auto port = part(CURLUPART_PORT), user = part(CURLUPART_USER), password = part(CURLUPART_PASSWORD);
  auto host = part(CURLUPART_HOST);
  if (host.starts_with('[')) host = host.substr(1, host.size() - 2);
  line_ = {redisConnectWithTimeout(host.c_str(), port.empty() ? 6379 : std::stoi(port), patience), redisFree};
  if (!line_) throw std::bad_alloc();
  if (line_->err == 0) redisSetTimeout(line_.get(), patience);
  if (!user.empty())
    ask({"AUTH", user, password});
  else if (!password.empty())
    ask({"AUTH", password});
  if (const auto path = part(CURLUPART_PATH); path.size() > 1) ask({"SELECT", path.substr(1)});
}

std::string SdkCache::ask(const std::vector<std::string>& words) {
  std::vector<const char*> arguments;
  std::ranges::transform(words, std::back_inserter(arguments),
                         [](const std::string& one) { return one.c_str(); });
  const std::unique_ptr<redisReply, decltype(&freeReplyObject)> reply(
      static_cast<redisReply*>(
          redisCommandArgv(line_.get(), static_cast<int>(arguments.size()), arguments.data(), nullptr)),
      freeReplyObject);
  if (reply && reply->type != REDIS_REPLY_ERROR) return reply->str ? std::string(reply->str, reply->len) : "";
  const auto failed = std::exchange(line_, nullptr);
  throw std::runtime_error(std::string("cache_url: ") + (reply ? reply->str : failed->errstr));
}

std::string SdkCache::get(const std::string& key) {
  try {
    if (line_) return ask({"GET", key});
  } catch (const std::runtime_error&) {  // Redis has closed an idle connection
  }
  connect();
  return ask({"GET", key});
}

void SdkCache::expect_no_test_features(const std::string& id) {
  if (!get("callback_" + id).empty() || !get("request_" + id).empty())
    throw std::runtime_error(
        "the SDK runs with ENABLE_TEST_FEATURES, and then mixes up the hub's answers. Turn that off, and "
        "delete the keys callback_* and request_* of its Redis");
}

std::string SdkCache::model_of(const std::string& transfer, bool incoming) {
  auto stored = get((incoming ? "transferModel_in_" : "transferModel_out_") + transfer);
  if (stored.empty())
    throw std::runtime_error("cache_url does not have this transfer: it must be the SDK's CACHE_URL");
  return stored;
}

// Each question makes a new model, which the SDK stores before it answers.
void SdkCache::expect_question(const std::string& transfer, const std::string& answer) {
  const OperatorAnswer said(answer);
  const auto asked_at = said.at("initiatedTimestamp") + said.at("transferState.initiatedTimestamp");
  if (asked_at.empty() || OperatorAnswer(model_of(transfer, false)).at("initiatedTimestamp") < asked_at)
    throw std::runtime_error("cache_url does not have our last question: it must be the SDK's CACHE_URL");
}

bool SdkCache::is_prepared_as(const SettlementOrder& order) {
  expect_no_test_features(order.obligation_id);
  const OperatorAnswer model(model_of(order.obligation_id, true));
  return model.at("prepare.body.transferId") == order.obligation_id &&
         same_money(model.at("prepare.body.amount.amount"), model.at("prepare.body.amount.currency"),
                    order.amount);
}

}  // namespace settled
