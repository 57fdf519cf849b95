// The SDK passes on the amount of a transfer's quote, and the hub's answer has none. Only the SDK's Redis
// shows what the payer's house has really prepared.
#pragma once

#include "domain/settlements/settlement.hpp"

struct redisContext;

namespace settled {

/// For one thread. It only reads.
class SdkCache {
 public:
  /// redis://[[USER]:PASSWORD@]HOST[:PORT][/DATABASE]
  static bool is_url(const std::string& text);
  explicit SdkCache(std::string url) : url_(std::move(url)) {}

  /// Blocks. Throws std::runtime_error with a sentence for operators.
  bool is_prepared_as(const SettlementOrder& order);

  /// Throws in the same way if the SDK has kept a message about this id, as it does with
  /// ENABLE_TEST_FEATURES.
  void expect_no_test_features(const std::string& id);
  /// Throws unless the SDK that gave this answer to GET /transfers writes here.
  void expect_question(const std::string& transfer, const std::string& answer);
  /// Throws if there is none.
  std::string model_of(const std::string& transfer, bool incoming);

 private:
  void connect();
  std::string get(const std::string& key);
  /// Returns the text of the answer; empty if it has none.
  std::string ask(const std::vector<std::string>& words);

  const std::string url_;
  std::shared_ptr<redisContext> line_;
};

}  // namespace settled
