// The far end of a certification. The sandbox makes faults on request, and says how often it has paid. A
// bank's own test system does neither.
#pragma once
#include "connectors/http_client.hpp"
#include "text/json/json_text.hpp"
#include "text/json/json_value.hpp"

namespace settled {

/// Its functions block.
class TestSystem {
 public:
  /// Finds out whether the sandbox is behind `address`.
  TestSystem(std::shared_ptr<HttpClient> http, const std::string& address);

  bool is_sandbox() const { return is_sandbox_; }
  /// The next send of this reference meets the fault. False: it will not.
  bool plan_fault(const std::string& reference, JsonObject fault) const;
  /// Nothing: it does not say.
  std::optional<int> executions_of(const std::string& reference) const;

 private:
  JsonValue call(const std::string& path, const std::string& body = {}) const;

  std::shared_ptr<HttpClient> http_;
  std::string origin_;
  bool is_sandbox_ = true;
};
}  // namespace settled
