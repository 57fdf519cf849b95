// The two people who work in the generated days. Paths are below /api/v1, and a refusal throws Stop.
#pragma once
#include "apps/settlectl/client/api_json.hpp"
#include "apps/settlectl/install/practice.hpp"

namespace settled::ctl {

class DemoClerk {
 public:
  explicit DemoClerk(const Context& context);

  ApiClient& client() { return client_; }
  json post(const std::string& path, const json& body);
  std::string open(const PracticeAccount& account);
  /// Returns the proposal, or null if one person is enough.
  json propose(const std::string& kind, const std::string& name, const json& value);
  /// As the second person. Null needs no approval.
  void approve(const std::string& path, const json& shown);
  void record(const std::string& kind, const std::string& name, const json& value);

 private:
  const Context& context_;
  ApiClient client_, approver_;
};
}  // namespace settled::ctl
