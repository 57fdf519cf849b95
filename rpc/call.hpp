// One call on its way through the front actor, and the methods that it can ask for.
#pragma once
#include "api/admission.hpp"
#include "api/desk.hpp"
#include "api/door.hpp"
#include "rpc/exchange.hpp"
#include "rpc/wire.hpp"

namespace settled::rpc {

class Call;
using CallPtr = std::shared_ptr<Call>;
using Task = std::function<void(const Desk&, const CallPtr&)>;

struct Method {
  std::string_view path;  // "/settlement.SettlementService/…"
  Needs needs;
  MoneyState doubt;  // if its answer is lost
  /// Makes the task, or notes in `call.errors` what is wrong. On the loop's thread.
  Task (*read)(Call& call, Exchange& exchange);
};

/// What the metadata of a call say.
struct Head {
  const Method& method;
  Lang lang;
  std::string address, traceparent, trace_id;
  std::chrono::steady_clock::time_point received_at;
  Micros now = 0;
  CheckedToken who = {};  // without a client if it was not let in
};

class Call final : public Requester, public std::enable_shared_from_this<Call> {
 public:
  Call(Head said, Remote way_back, const Door& door);
  /// Without an answer, the client learns that the outcome is unknown: the front actor has failed.
  ~Call() override;

  void begin(const Desk& desk) override { task(desk, shared_from_this()); }
  void recorded(const Desk& desk, const Submissions& results) override {
    on_recorded(desk, shared_from_this(), results);
  }
  void decline(Refusal refusal) override;
  void fail(NoAnswer why) override { refuse(problem_of(why, head.method.doubt)); }

  void answer(const Message& message);
  void refuse(const Problem& problem);
  /// Counts the call as answered, with the status that REST would give.
  void seen(int status);
  /// False with the error noted.
  bool read(Exchange& exchange, Message& request);
  /// REQUIRES: it was let in.
  const Client& client() const { return *head.who.client; }

  const Head head;
  const Remote remote;
  std::vector<Refusal> errors;
  Task task;
  std::size_t orders = 0;  // that its task hands to the intake
  std::function<void(const Desk&, const CallPtr&, const Submissions&)> on_recorded;

 private:
  const std::shared_ptr<std::atomic<std::size_t>> pending_;
  const OnRequest on_request_;
  std::atomic<bool> answered_{false};
};

Refusal not_allowed(const char* pointer, const std::string& value, Text allowed);

Task execute_settlement(Call& call, Exchange& exchange);
Task execute_batch(Call& call, Exchange& exchange);
Task get_status(Call& call, Exchange& exchange);
Task stream_events(Call& call, Exchange& exchange);
Task get_nostro(Call& call, Exchange& exchange);
Task get_vostro(Call& call, Exchange& exchange);
Task reconcile(Call& call, Exchange& exchange);
}  // namespace settled::rpc
