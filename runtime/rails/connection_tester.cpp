#include "runtime/rails/connection_tester.hpp"

#include "connectors/bank_files/file_connector.hpp"
#include "text/catalogue/house/setup.hpp"

#include <caf/typed_event_based_actor.hpp>

#include <future>

namespace settled {
namespace {
/// Returns why it does not work, or an empty text.
Text fault_of_connection(Connector& connector) {
  if (const FileChannel* files = connector.files()) {
    try {
      files->transport->list();
      return {};
    } catch (const TransportFailure& failure) {
      return say_setup("test_fails", cause_of({.code = failure.code, .detail = failure.what()}));
    }
  }
  const auto answered = std::make_shared<std::promise<RailAnswer>>();
  connector.check(no_payment(), [answered](RailAnswer answer) { answered->set_value(std::move(answer)); });
  const RailAnswer answer = answered->get_future().get();
  const bool is_clear = answer.outcome != Outcome::unknown && answer.outcome != Outcome::not_sent;
  return is_clear && !answer.about_us ? Text() : say_setup("test_fails", cause_of(answer));
}

ConnectionTesterActor::behavior_type connection_tester(ConnectionTesterActor::pointer self,
                                                       const std::shared_ptr<Connector>& connector) {
  return {[=](const TestConnector&) {
    using enum ConnectorTested::Outcome;
    Text fault = fault_of_connection(*connector);
    self->quit();
    return fault.empty() ? ConnectorTested{works, say_setup("test_works")}
                         : ConnectorTested{fails, std::move(fault)};
  }};
}
}  // namespace

ConnectionTesterActor spawn_connection_tester(caf::actor_system& system,
                                              std::shared_ptr<Connector> connector) {
  return system.spawn<caf::detached>(connection_tester, std::move(connector));
}

}  // namespace settled
