#include "tools/sandbox/teller.hpp"

#include <utility>

namespace settled::sandbox {
namespace {
constexpr std::string_view dropped = "dropped", hung = "hung";

Answer no_answer() { return {.drop = true}; }

/// As usual, but the client gets another answer than the verdict.
Treatment answering(Treatment usual, std::string answer) {
  usual.answer = std::move(answer);
  return usual;
}
Treatment later(Treatment usual, Standing standing, std::chrono::milliseconds time, std::string answer = {}) {
  usual.standing = standing;
  usual.time = time;
  return answering(std::move(usual), std::move(answer));
}
}  // namespace

Treatment delivered_twice(const Treatment& usual) { return answering(usual, "delivered twice"); }

Answer Teller::send(const Order& order, const Treatment& usual, const ShowVerdict& show) const {
  return server_.after(delay_, [=, this] {
    const auto decision = faults_.decide(Operation::SEND, order.other_bank(), order.reference);
    return server_.after(decision.delay, [=, this, fault = decision.fault] {
      return fault ? send_with(*fault, order, usual, show) : show(bank_.submit(order, usual));
    });
  });
}

Answer Teller::send_now(const Order& order, const Treatment& usual, const ShowVerdict& show) const {
  const auto decision = faults_.decide(Operation::SEND, order.other_bank(), order.reference);
  auto answer =
      decision.fault ? send_with(*decision.fault, order, usual, show) : show(bank_.submit(order, usual));
  return server_.after(delay_ + decision.delay, [answer = std::move(answer)] { return answer; });
}

Answer Teller::send_with(const Fault& fault, const Order& order, const Treatment& usual,
                         const ShowVerdict& show) const {
  switch (fault.kind) {
    case FaultKind::silent:
    case FaultKind::out_of_order:
    case FaultKind::give_back:
    case FaultKind::delay:
      break;  // never come here: three are of files, and FaultBook::decide adds up the delays
    case FaultKind::error:
    case FaultKind::poison:
      if (fault.after)
        bank_.submit(order, answering(usual, std::to_string(fault.status)));
      else
        bank_.note_order(order, std::to_string(fault.status));
      return problem(fault.status, "sandbox_fault");
    case FaultKind::refuse:
      return show(bank_.submit(order, {Standing::REJECTED, {}, fault.code, fault.reason, ""}));
    case FaultKind::drop_answer:
      bank_.submit(order, answering(usual, std::string(dropped)));
      return no_answer();
    case FaultKind::hang:
      if (fault.after)
        bank_.submit(order, answering(usual, std::string(hung)));
      else
        bank_.note_order(order, hung);
      return server_.after(fault.time, no_answer);
    case FaultKind::duplicate:
      bank_.submit(order, delivered_twice(usual));
      break;
    case FaultKind::drop_before:
      bank_.note_order(order, dropped);
      return no_answer();
    case FaultKind::pending:
      return show(bank_.submit(order, later(usual, Standing::PENDING, fault.time)));
    case FaultKind::hide: {
      auto hiding = later(usual, Standing::PENDING, fault.time);
      hiding.hidden = true;
      return show(bank_.submit(order, hiding));
    }
    case FaultKind::pay_twice: {
      auto forgetful = usual;
      forgetful.forgets = true;
      return show(bank_.submit(order, forgetful));
    }
    case FaultKind::late_effect:
      bank_.submit(order, later(usual, Standing::LATE, fault.time, "504"));
      return problem(504, "sandbox_fault");
  }
  return show(bank_.submit(order, usual));
}

Answer Teller::inquire(const std::string& asked, bool by_id, const ShowPayment& show) const {
  return server_.after(delay_, [=, this] {
    const auto decision = faults_.decide(Operation::INQUIRY, bank_.creditor_of(asked));
    return server_.after(decision.delay, [=, this, fault = decision.fault] {
      return inquire_with(fault, asked, by_id, show);
    });
  });
}

Answer Teller::inquire_with(const std::optional<Fault>& fault, const std::string& asked, bool by_id,
                            const ShowPayment& show) const {
  const auto look = [&](std::string_view answer) {
    return by_id ? bank_.by_id(asked, answer) : bank_.by_reference(asked, answer);
  };
  if (!fault) return show(look(""));
  if (fault->kind == FaultKind::error) {
    look(std::to_string(fault->status));
    return problem(fault->status, "sandbox_fault");
  }
  look(fault->kind == FaultKind::hang ? hung : dropped);
  return server_.after(fault->kind == FaultKind::hang ? fault->time : std::chrono::milliseconds(0),
                       no_answer);
}

HttpServer::Handler written(Bank& bank, HttpServer::Handler handler) {
  struct Tell {
    Bank& bank;
    Answer operator()(Answer answer) const {
      if (answer.wait) {
        answer.then = [*this, then = std::move(answer.then)] { return (*this)(then()); };
        return answer;
      }
      return {.wait = [&b = bank](std::function<void()> go_on) { b.log().when_written(std::move(go_on)); },
              .then = [answer = std::move(answer)] { return answer; }};
    }
  };
  return [tell = Tell{bank}, handler = std::move(handler)](const Request& r) { return tell(handler(r)); };
}
}  // namespace settled::sandbox
