#include "connectors/certification/test_system.hpp"

#include "domain/records/json_fields.hpp"
#include "text/whole_number.hpp"

#include <future>

namespace settled {
TestSystem::TestSystem(std::shared_ptr<HttpClient> http, const std::string& address)
    : http_(std::move(http)), origin_(address.substr(0, address.find('/', address.find("://") + 3))) {
  is_sandbox_ = address.starts_with("http") && executions_of("none").has_value();
}

JsonValue TestSystem::call(const std::string& path, const std::string& body) const {
  if (!is_sandbox_) return {};
  const auto answered = std::make_shared<std::promise<std::string>>();
  http_->perform({.method = body.empty() ? "GET" : "POST",
                  .url = origin_ + path,
                  .body = body,
                  .total_max = std::chrono::seconds(5)},
                 [answered](const HttpResponse& response) {
                   answered->set_value(response.status / 100 == 2 ? response.body : "");
                 });
  return json_value_from(answered->get_future().get()).value_or(JsonValue{});
}

bool TestSystem::plan_fault(const std::string& reference, JsonObject fault) const {
  return call("/sandbox/faults", fault.text("reference", reference).number("count", 1).done()).member("id") !=
         nullptr;
}

std::optional<int> TestSystem::executions_of(const std::string& reference) const {
  const auto count = text_of(call("/sandbox/executions/" + reference), "executions");
  return whole_number_in<int>(std::string_view(count));
}
}  // namespace settled
