// The frame of an actor that answers from the database. A subject writes a function for each question, and
// says which policy it has. Spawn it detached, because it blocks.
#pragma once
#include "messages/transport/local.hpp"
#include "storage/pg/actor_session.hpp"

#include <caf/expected.hpp>
#include <caf/typed_event_based_actor.hpp>

#include <optional>

namespace settled {

template <class Question, class... Others>
concept OneOf = (std::same_as<Question, Others> || ...);

/// `in_archive`, `search_too_long`, or a failure of the database. No error: it is committed.
caf::error error_of_work(ActorSession& session, const PgPolicy& policy, const ActorSession::Work& work);

/// What `work(tx)` returns.
template <class Work, class Answer = std::invoke_result_t<Work, pqxx::work&>>
caf::expected<Answer> answer_in(ActorSession& session, const PgPolicy& policy, const Work& work) {
  std::optional<Answer> answer;
  if (auto error = error_of_work(session, policy, [&](pqxx::work& tx) { answer = work(tx); })) return error;
  return std::move(*answer);
}

template <class Signature>
struct HandlerOf;
template <class Question, class Answer>
struct HandlerOf<caf::typed_mpi<caf::detail::type_list<Question>, caf::output_tuple<Answer>>> {
  static auto with(auto answer) {
    return [answer](const Question& question) -> caf::result<Answer> { return answer(question); };
  }
};

/// Gives each question of the handle to `answer(session, question)`.
template <class Handle>
typename Handle::behavior_type database_actor(ActorSession session, auto answer) {
  const auto on_session = [kept = std::make_shared<ActorSession>(std::move(session)),
                           answer](const auto& question) { return answer(*kept, question); };
  return [&]<class... Signatures>(caf::detail::type_list<Signatures...>) -> typename Handle::behavior_type {
    return {HandlerOf<Signatures>::with(on_session)...};
  }(typename Handle::signatures{});
}

}  // namespace settled
