// grpc: the same orders over both fronts of one process, by turns.
#include "tools/bench/cases.hpp"

#include <ctime>
#include <grpcpp/create_channel.h>
#include <settlement.grpc.pb.h>

namespace settled::bench {
namespace {
namespace pb = ::settlement;

void fill_request(pb::SettlementRequest& out, const Order& order) {
  const std::string key(order.key.data(), order.key.size());
  out.set_idempotency_key(key);
  out.set_obligation_id("OB-" + key.substr(0, 16));
  out.set_from_bank(order.from.data(), order.from.size());
  out.set_to_bank(order.to.data(), order.to.size());
  out.set_amount(std::to_string(order.amount));
  out.set_currency(std::string(Town::currency));
  out.set_priority("NORMAL");
  out.set_method("LOCAL_ACH");
  out.set_metadata(R"({"invoice":"F-)" + key.substr(16, 12) + "\"}");
}

/// gRPC's own client, on the calling thread, with one connection.
class RpcDriver {
 public:
  RpcDriver(const Server& server, Orders& orders, int batch)
      : stub_(grpc::CreateChannel(server.grpc_address(), grpc::InsecureChannelCredentials())),
        key_(server.api_key()),
        orders_(orders) {
    for (int i = 0; i < batch; ++i) many_.add_orders();
  }

  /// Keeps as many calls open as the load has connections.
  Traffic run(const Load& load) {
    Traffic traffic{.begun_us = now_us()};
    traffic.ended_us = traffic.begun_us + static_cast<std::int64_t>(load.seconds * 1e6);
    const auto cpu = std::clock();
    for (int i = 0; i < load.connections; ++i) send();
    void* tag = nullptr;
    bool ok = false;
    for (int open = load.connections; open > 0 && queue_.Next(&tag, &ok);) {
      count(*std::unique_ptr<OpenCall>(static_cast<OpenCall*>(tag)), traffic);
      if (now_us() < traffic.ended_us)
        send();
      else
        --open;
    }
    traffic.cpu_s = static_cast<double>(std::clock() - cpu) / CLOCKS_PER_SEC;
    return traffic;
  }

 private:
  struct OpenCall {
    grpc::ClientContext context;
    grpc::Status status;
    pb::SettlementResponse one;
    pb::SettlementBatchResponse many;
  };

  void send() {
    auto* call = new OpenCall;
    call->context.AddMetadata("x-api-key", key_);
    if (many_.orders().empty()) {
      fill_request(one_, orders_.next());
      return stub_.AsyncExecuteSettlement(&call->context, one_, &queue_)
          ->Finish(&call->one, &call->status, call);
    }
    for (auto& order : *many_.mutable_orders()) fill_request(order, orders_.next());
    many_.set_idempotency_key(many_.orders(0).idempotency_key());
    stub_.AsyncExecuteSettlementBatch(&call->context, many_, &queue_)
        ->Finish(&call->many, &call->status, call);
  }

  static void count(const OpenCall& call, Traffic& traffic) {
    if (call.one.has_settlement()) ++traffic.acknowledged;
    for (const auto& result : call.many.results())
      ++(result.has_settlement() ? traffic.acknowledged : traffic.refusals);
    if (!call.status.ok() && ++traffic.failed == 1) traffic.first_failure = call.status.error_message();
  }

  pb::SettlementService::Stub stub_;
  const std::string key_;
  Orders& orders_;
  grpc::CompletionQueue queue_;
  pb::SettlementRequest one_;
  pb::SettlementBatchRequest many_;
};

/// `batch` 0: single orders.
Result beside_rest(Lab& lab, const std::string& name, int batch, double bar) {
  Stand stand(lab, name);
  auto orders = stand.orders();
  RpcDriver driver(stand.server(), orders, batch);
  const Load load = batch == 0 ? stand.load(stand.best_connections(), lab.options.seconds)
                               : stand.load(4, 2 * lab.options.seconds);
  const auto rounds = lab.rounds([&] {
    const auto rest = stand.drive(load, orders, batch),
               ours = stand.measure([&] { return driver.run(load); });
    return Round{{"reference", rest.completed_per_s},
                 {"reference_cpu_us", rest.cpu_us},
                 {"ours", ours.completed_per_s},
                 {"cpu_us", ours.cpu_us},
                 {"driver_us", ours.driver_cpu_us}};
  });
  auto result = compared(name, "settlements/s", rounds);
  result.bar = bar;
  result.broken = stand.miscounted();
  result.note = whole(load.connections) + " calls at a time; reference: REST, " +
                whole(median(column(rounds, "reference_cpu_us"))) + " us each";
  return result.settle();
}
}  // namespace

std::vector<Result> over_grpc(Lab& lab) {
  lab.by_turns = true;
  return {beside_rest(lab, "grpc", 0, 0.7), beside_rest(lab, "grpc-batch", 1'000, 0.9)};
}
}  // namespace settled::bench
