// For a detached actor whose work is a row of questions to other actors.
#pragma once
#include "messages/transport/local.hpp"

#include <caf/actor_system.hpp>
#include <caf/scoped_actor.hpp>

#include <optional>
#include <stdexcept>

namespace settled {

class BlockingAsker {
 public:
  explicit BlockingAsker(caf::actor_system& system) : asker_(system) {}

  /// Throws if there is no answer.
  template <class Answer, class Whom, class Question>
  Answer ask(const Whom& whom, Question question, std::chrono::seconds patience = std::chrono::minutes(1)) {
    std::optional<Answer> answer;
    std::string failure;
    asker_->request(whom, patience, std::move(question))
        .receive([&](Answer& given) { answer = std::move(given); },
                 [&](const caf::error& why) { failure = asker_->system().render(why); });
    if (!answer) throw std::runtime_error(failure);
    return std::move(*answer);
  }

 private:
  caf::scoped_actor asker_;
};

}  // namespace settled
