// messages/transport/ replaces the classes in which CAF carries a message and calls its handler.
#include "api/front/front_context.hpp"
#include "messages/transport/errors.hpp"
#include "messages/transport/local.hpp"
#include "tests/sim/virtual_actors.hpp"

#include <boost/test/unit_test.hpp>
#include <caf/event_based_actor.hpp>
#include <caf/send.hpp>
#include <caf/typed_event_based_actor.hpp>

#include <string>
#include <vector>

namespace settled {
/// Knows through how many copies it has gone.
struct CopyCount {
  CopyCount() = default;
  CopyCount(const CopyCount& other) : copies(other.copies + 1) {}
  CopyCount(CopyCount&&) noexcept = default;
  CopyCount& operator=(CopyCount&&) noexcept = default;
  int copies = 0;
};
struct Shout {
  std::string text;
  CopyCount count = {};
};
struct Echoed {
  std::string text;
  CopyCount count = {};
};
struct AskForError {};
struct AskForSilence {};
}  // namespace settled

BOOST_AUTO_TEST_SUITE(transport_test)

namespace {
using namespace settled;
using namespace std::chrono_literals;

using EchoActor = caf::typed_actor<caf::replies_to<Shout>::with<Echoed>>;
using MoodyEchoActor = Extended<EchoActor, caf::replies_to<AskForError>::with<Echoed>,
                                caf::replies_to<AskForSilence>::with<Echoed>>;

static_assert(InterfaceOf<EchoActor>::answers<Shout, Echoed> &&
              !InterfaceOf<EchoActor>::answers<Shout, Shout>);
static_assert(InterfaceOf<MoodyEchoActor>::takes<AskForError> && !InterfaceOf<EchoActor>::takes<AskForError>);

struct Echo {
  std::vector<std::string> heard;  // by the actor
  std::vector<std::string> responses;
  std::vector<caf::typed_response_promise<Echoed>> unanswered;
  tests::VirtualActors world;
  MoodyEchoActor actor = world.system().spawn(moody_echo, this);

  static MoodyEchoActor::behavior_type moody_echo(MoodyEchoActor::pointer self, Echo* test) {
    return {[test](Shout& shout) {
              test->heard.push_back(shout.text);
              return Echoed{std::exchange(shout.text, "taken"), std::move(shout.count)};
            },
            [](const AskForError&) -> caf::result<Echoed> { return caf::sec::runtime_error; },
            [test, self](const AskForSilence&) {
              return test->unanswered.emplace_back(self->make_response_promise<Echoed>());
            }};
  }

  ~Echo() {
    unanswered.clear();
    world.kill_all_but({});
  }

  void note(const Echoed& echoed) {
    responses.push_back(echoed.text + " copies=" + std::to_string(echoed.count.copies));
  }
  void note(const caf::error& why) { responses.push_back(to_string(static_cast<caf::sec>(why.code()))); }

  /// Asks twice: as an actor does, and in an envelope as the front does.
  void ask_both_ways(const MoodyEchoActor& receiver, auto make_question) {
    const auto asker = [=, this](caf::event_based_actor* self, const MoodyEchoActor& whom) {
      self->request(whom, 5s, make_question())
          .then([this](Echoed& echoed) { note(echoed); }, [this](const caf::error& why) { note(why); });
      const auto sent =
          self->request(ActorRef<MoodyEchoActor>(whom).untyped(), 5s, Envelope::of(make_question()));
      self->add_multiplexed_response_handler(
          sent.id(), response_behavior(typeid(Echoed), [this](void* answer, const caf::error& why) {
            answer ? note(*static_cast<Echoed*>(answer)) : note(why);
          }));
    };
    world.system().spawn(asker, receiver);
    world.settle();
  }
  static std::vector<std::string> twice(const std::string& response) { return {response, response}; }
};
}  // namespace

BOOST_FIXTURE_TEST_CASE(a_question_and_its_answer_arrive_without_a_copy, Echo) {
  ask_both_ways(actor, [] { return Shout{"hello"}; });
  BOOST_TEST(responses == twice("hello copies=0"), boost::test_tools::per_element());
  BOOST_TEST(world.ask<Echoed>(actor, Shout{"blocking"}).count.copies == 0);
}

BOOST_FIXTURE_TEST_CASE(an_error_arrives_in_place_of_the_answer, Echo) {
  ask_both_ways(actor, [] { return AskForError{}; });
  BOOST_TEST(responses == twice("runtime_error"), boost::test_tools::per_element());
}

BOOST_FIXTURE_TEST_CASE(a_request_fails_when_its_time_limit_has_passed, Echo) {
  ask_both_ways(actor, [] { return AskForSilence{}; });
  world.advance(4s);
  BOOST_TEST(responses.empty());
  world.advance(2s);
  BOOST_TEST(responses == twice("request_timeout"), boost::test_tools::per_element());
}

BOOST_FIXTURE_TEST_CASE(a_request_to_an_actor_that_has_ended_fails, Echo) {
  world.kill(actor);
  ask_both_ways(actor, [] { return Shout{"hello"}; });
  BOOST_TEST(responses == twice("request_receiver_down"), boost::test_tools::per_element());
}

BOOST_FIXTURE_TEST_CASE(a_supervisor_passes_a_question_on_without_a_copy, Echo) {
  const auto supervisor = [](caf::event_based_actor* self, const caf::actor& child) -> caf::behavior {
    self->set_default_handler([child](caf::scheduled_actor* me, caf::message_view& view) {
      me->make_response_promise().delegate(child, view.move_content_to_message());
      return caf::result<caf::message>(caf::delegated<caf::message>{});
    });
    return {[](const Echoed&) {}};
  };
  const auto slot = world.system().spawn(supervisor, caf::actor_cast<caf::actor>(actor));
  ask_both_ways(caf::actor_cast<MoodyEchoActor>(slot), [] { return Shout{"hello"}; });
  BOOST_TEST(responses == twice("hello copies=0"), boost::test_tools::per_element());
}

BOOST_FIXTURE_TEST_CASE(a_handler_changes_only_its_own_copy_of_a_shared_message, Echo) {
  const caf::message shared = make_message(Shout{"hello"});
  caf::anon_send(caf::actor_cast<caf::actor>(actor), shared);
  world.settle();
  BOOST_TEST(heard == std::vector<std::string>{"hello"}, boost::test_tools::per_element());
  BOOST_TEST(shared.get_as<Shout>(0).text == "hello");
}

BOOST_FIXTURE_TEST_CASE(an_actor_that_also_takes_messages_of_caf_gets_ours, Echo) {
  const auto mixed = [](caf::event_based_actor*, Echo* test) -> caf::behavior {
    return {[](int) {}, [](const Echoed&) {},
            [test](const Shout& shout) { test->heard.push_back(shout.text); }};
  };
  caf::anon_send(world.system().spawn(mixed, this), Shout{"hello"});
  world.settle();
  BOOST_TEST(heard == std::vector<std::string>{"hello"}, boost::test_tools::per_element());
}

BOOST_FIXTURE_TEST_CASE(a_reference_reaches_its_actor_and_a_null_one_drops_the_message, Echo) {
  const ActorRef<EchoActor> reference = actor, null = EchoActor();
  BOOST_TEST((reference && !null));
  BOOST_TEST((reference.handle() == actor));
  null.tell(Shout{"lost"});
  reference.tell(Shout{"hello"});
  world.settle();
  BOOST_TEST(heard == std::vector<std::string>{"hello"}, boost::test_tools::per_element());
}

BOOST_AUTO_TEST_CASE(a_refused_change_is_told_from_a_faulty_query) {
  BOOST_TEST((no_answer(caf::make_error(not_recorded)) == NoAnswer::not_recorded));
  BOOST_TEST((no_answer(caf::make_error(query_is_faulty)) == NoAnswer::fault));
}

BOOST_AUTO_TEST_SUITE_END()
