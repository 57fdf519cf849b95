// A request of any operation in the queue of the ledger writer. A new operation needs no class of its own.
#pragma once
#include "ledger/commit/decider.hpp"
#include "messages/transport/local.hpp"

#include <caf/sec.hpp>
#include <caf/typed_response_promise.hpp>

#include <functional>
#include <optional>
#include <type_traits>
#include <utility>

namespace settled {

/// Keeps the answer until it may be sent.
template <class Answer>
class WithAnswer : public QueuedRequest {
 public:
  explicit WithAnswer(caf::typed_response_promise<Answer> promise) : promise_(std::move(promise)) {}
  ~WithAnswer() override {
    if (promise_.pending()) promise_.deliver(caf::make_error(caf::sec::request_receiver_down));
  }
  void answer() override {
    if (answer_) promise_.deliver(*std::exchange(answer_, std::nullopt));
  }
  void fail(const caf::error& why) override { promise_.deliver(why); }
  /// Sends this answer, in place of that of a decision.
  void answer_with(Answer answer) { promise_.deliver(std::move(answer)); }

 protected:
  std::optional<Answer> answer_;

 private:
  caf::typed_response_promise<Answer> promise_;
};

/// `Function` decides the request: a function of the book, or a member function of Decider.
template <class Request, class Answer, class Function>
class PendingOperation final : public WithAnswer<Answer> {
 public:
  PendingOperation(Request&& request, caf::typed_response_promise<Answer> promise, Function function)
      : WithAnswer<Answer>(std::move(promise)), request_(std::move(request)), function_(function) {
    constexpr bool opens = std::is_same_v<Request, OpenSettlements>;
    if constexpr (opens) this->orders = &request_;
    this->decided_while_writing = opens || std::is_same_v<Request, AdvanceSettlement>;
  }
  bool decide(Decider& decider) override {
    if constexpr (requires { request_.caller; }) decider.rows().cause = &request_.caller;
    if constexpr (std::is_invocable_v<Function, LedgerBook&, const Request&, LedgerBatch&>)
      this->answer_ = std::invoke(function_, decider.book(), request_, decider.rows());
    else
      this->answer_ = (decider.*function_)(request_);
    decider.rows().cause = nullptr;
    return this->answer_.has_value();
  }

 private:
  Request request_;
  Function function_;
};

}  // namespace settled
