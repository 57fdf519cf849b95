// One call on its way through the front actor, and the methods that it can ask for.
#pragma once
#include "api/access/admission.hpp"
#include "api/front/front_context.hpp"
#include "api/front/shared_front.hpp"
#include "port/exchange.hpp"
#include "rpc/wire.hpp"

namespace settled::rpc {

class Call;
using CallPtr = std::shared_ptr<Call>;
using Task = std::function<void(const FrontContext&, const CallPtr&)>;

struct Method {
  std::string_view path;  // "/settlement.SettlementService/…"
  Needs needs;
  MoneyState doubt;  // if its answer is lost
  /// Makes the task, or notes in `call.errors` what is wrong.
  Task (*read)(Call& call, const Request& sent);
};

/// Null if the service has none.
const Method* method_at(std::string_view path);

/// Empty if the client has not sent it.
std::string_view metadata(const Request& sent, std::string_view name);
inline Lang lang_of(const Request& sent) { return lang_from(metadata(sent, "accept-language")); }

/// What the metadata of a call say.
struct Head {
  const Method& method;
  Lang lang;
  std::string address, traceparent, trace_id;
  std::chrono::steady_clock::time_point received_at;
  Micros now = 0;
  CheckedToken who = {};  // without a client if it was not let in
  std::vector<std::pair<std::string, std::string>> answer_metadata = {};
};

class Call final : public Requester, public std::enable_shared_from_this<Call> {
 public:
  Call(Head said, Responder way_back, const SharedFront& shared);
  /// Without an answer, the client learns that the outcome is unknown: the front actor has failed.
  ~Call() override;

  void begin(const FrontContext& context) override { task(context, shared_from_this()); }
  void recorded(const FrontContext& context, const Submissions& results) override {
    on_recorded(context, shared_from_this(), results);
  }
  void decline(Refusal refusal) override;
  void fail(NoAnswer why) override { refuse(problem_of(why, head.method.doubt)); }

  void answer(const Message& message);
  void refuse(const Problem& problem);
  /// Counts the call as answered, with the status that REST would give.
  void seen(int status);
  /// False with the error noted.
  bool read(const Request& sent, Message& request);
  /// REQUIRES: it was let in.
  const Client& client() const { return *head.who.client; }

  const Head head;
  const Responder responder;
  std::vector<Refusal> errors;
  Task task;
  std::size_t orders = 0;  // that its task hands to the intake
  std::function<void(const FrontContext&, const CallPtr&, const Submissions&)> on_recorded;

 private:
  const std::shared_ptr<std::atomic<std::size_t>> pending_;
  const OnRequest on_request_;
  std::atomic<bool> answered_{false};
};

Refusal not_allowed(const char* pointer, const std::string& value, Text allowed);

Task execute_settlement(Call& call, const Request& sent);
Task execute_batch(Call& call, const Request& sent);
Task get_status(Call& call, const Request& sent);
Task stream_events(Call& call, const Request& sent);
Task get_nostro(Call& call, const Request& sent);
Task get_vostro(Call& call, const Request& sent);
Task reconcile(Call& call, const Request& sent);
}  // namespace settled::rpc
