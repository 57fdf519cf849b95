#include "rpc/health.hpp"

#include <health.pb.h>
#include <settlement.pb.h>

namespace settled::rpc {
namespace {
using HealthAnswer = grpc::health::v1::HealthCheckResponse;

grpc::ByteBuffer health_message(bool is_known, bool serves) {
  HealthAnswer answer;
  answer.set_status(!is_known ? HealthAnswer::SERVICE_UNKNOWN
                    : serves  ? HealthAnswer::SERVING
                              : HealthAnswer::NOT_SERVING);
  return buffer_of(answer.SerializeAsString());
}
}  // namespace

void HealthService::answer(const std::shared_ptr<Exchange>& call, bool watches) {
  grpc::health::v1::HealthCheckRequest asked;
  if (!asked.ParseFromString(call->as_request("").body))
    return call->end({grpc::INVALID_ARGUMENT, "This is no HealthCheckRequest."});
  const bool is_known = asked.service().empty() ||
                        asked.service() == pb::Settlement::descriptor()->file()->service(0)->full_name();
  if (!watches)
    return is_known ? call->answer(health_message(true, serves_))
                    : call->end({grpc::NOT_FOUND, "There is no such service."});
  call->open_stream([](std::size_t) {});
  call->write(health_message(is_known, serves_));
  std::erase_if(watchers_, [](const auto& one) { return one.expired(); });
  if (is_known) watchers_.push_back(call);
}

void HealthService::set_serving(bool serves) {
  if (std::exchange(serves_, serves) == serves) return;
  for (const auto& watcher : watchers_)
    if (const auto call = watcher.lock()) call->write(health_message(true, serves));
}
}  // namespace settled::rpc
