// What people ask of the connector manager.
#include "config/connectors/connector_json.hpp"
#include "config/setting.hpp"
#include "connectors/registry.hpp"
#include "domain/rails/new_connector.hpp"
#include "domain/records/json_fields.hpp"
#include "domain/settlements/kinds.hpp"
#include "runtime/rails/connection_tester.hpp"
#include "runtime/rails/connector_manager.hpp"
#include "text/catalogue/banks/connectors.hpp"
#include "text/catalogue/controls.hpp"
#include "text/catalogue/decisions.hpp"
#include "text/catalogue/house/setup.hpp"
#include "text/encoding/utf8.hpp"
#include "text/json/json_text.hpp"

#include <caf/scoped_actor.hpp>
#include <caf/send.hpp>

namespace settled {
struct LookAtRails {};

namespace {
/// A connector keeps the secrets that it has.
std::vector<Refusal> foreign_secrets(const Config& config, const std::string& value,
                                     const std::vector<SecretInUse>& kept) {
  if (!has_production_rules(config.environment)) return {};
  const auto& prefixes = config.security.connector_secrets;
  std::vector<Refusal> refused;
  for (const ForeignSecret& one : secrets_outside(prefixes, value))
    if (std::ranges::count(kept, one.reference, &SecretInUse::reference) == 0)
      refused.push_back({Errc::invalid_value, "/settings/" + one.setting, say_control("secret_not_allowed"),
                         say_control("secret_under", setting::joined(prefixes, ", "))});
  return refused;
}

using ConnectorManagerWithTimer = ConnectorManagerActor::extend<caf::reacts_to<LookAtRails>>;

/// Each has two actors, and its labels in the metrics.
constexpr std::size_t connectors_max = 500;

bool is_connector_name(const std::string& name) {
  const auto allowed = [](unsigned char c) { return std::isalnum(c) != 0 || c == '-' || c == '_'; };
  return std::all_of(name.begin(), name.end(), allowed) && name != house_connector && name != "netting" &&
         name != "hub" && name != "reset-circuit";
}

/// True if the change drains the rail, and its problems are with secrets that the rail has already.
bool only_drains(const Rail& rail, const MadeRail& change) {
  const auto before = json_value_from(rail.setup.settings).value_or(JsonValue{}),
             after = json_value_from(change.rail.setup.settings).value_or(JsonValue{});
  return change.rail.config.status == ConnectorStatus::draining && change.rail.address == rail.address &&
         std::ranges::all_of(change.problems, [&](const Refusal& problem) {
           const auto written = text_of(after, setting_of(problem));
           return !written.empty() && written == text_of(before, setting_of(problem));
         });
}

Refusal unknown_connector(const std::string& name) {
  return {Errc::not_found, "path:name", say_decision("no_such_connector", name)};
}

ConnectorManagerWithTimer::behavior_type connector_manager(ConnectorManagerWithTimer::pointer self,
                                                           const std::shared_ptr<ConnectorManager>& manager) {
  self->send(self, LookAtRails{});
  return {
      [=](const LookAtRails&) {
        manager->look(false);
        self->delayed_send(self, std::chrono::milliseconds(250), LookAtRails{});
      },
      [=](const FollowRecords&) {
        manager->look(true);
        return ManagerAnswer{};
      },
      [=](const CheckConnectorChange& change) { return ManagerAnswer{manager->check(change)}; },
      [=](const TestConnector& test) -> caf::result<ConnectorTested> {
        auto refusals = manager->check({CheckConnectorChange::Kind::add, test.name, test.value});
        if (!refusals.empty()) return ConnectorTested{.refusals = std::move(refusals)};
        auto connector = manager->connector_to_test(test);
        if (!connector) return ConnectorTested{.text = say_setup("test_after_approval")};
        return self->delegate(spawn_connection_tester(self->system(), std::move(connector)), test);
      },
      [=](const ResetCircuit& request) -> caf::result<ManagerAnswer> { return manager->reset(request); },
      [](const ReadConnectorTypes&) { return ConnectorDocument{connector_types_json(connector_schemas())}; },
  };
}
}  // namespace

std::vector<Refusal> ConnectorManager::check(const CheckConnectorChange& change) {
  using Kind = CheckConnectorChange::Kind;
  const std::lock_guard lock(mutex_);
  const std::string& name = change.name;
  const auto rail = settings_.registry.find(name);
  const bool exists = rail && !rail->removed;
  if (change.kind == Kind::add) {
    if (exists)
      return {{Errc::connector_exists, "/name", say_connector("connector_is_there", name),
               say_connector("change_or_rename")}};
    if (!is_connector_name(name))
      return {{Errc::invalid_value, "/name", say_connector("connector_name_wrong", excerpt(name)),
               say_connector("connector_name_form")}};
    if (settings_.registry.running().size() >= connectors_max)
      return {{Errc::invalid_value, "/name", say_connector("too_many_connectors", connectors_max)}};
  } else if (!exists) {
    return {unknown_connector(name)};
  } else if (rail->setup.source == ConnectorSource::sandbox) {
    return {{Errc::connector_in_use, "path:name", say_connector("connector_of_sandbox", name),
             say_connector("a_new_connector")}};
  }
  if (change.kind == Kind::remove) {
    if (!in_file(name)) return {};
    return {{Errc::connector_in_use, "path:name", say_connector("connector_in_file", name),
             say_connector("remove_from_file")}};
  }
  // Before any of them is read: the check would send it to the address of the record.
  if (auto refused = foreign_secrets(settings_.factory.config, change.value,
                                     exists ? rail->setup.secrets : std::vector<SecretInUse>());
      !refused.empty())
    return refused;
  auto made = settings_.factory.of_record({name, 0, change.value});
  const std::string& type = made.rail.config.type;
  if (const auto known = known_.find(name);
      known != known_.end() && !type.empty() && known->second.type != type)
    return {{Errc::invalid_value, "/type", say_connector("connector_keeps_type", name, known->second.type),
             say_connector("a_new_connector")}};
  if (exists && only_drains(*rail, made)) return {};
  return std::move(made.problems);
}

std::shared_ptr<Connector> ConnectorManager::connector_to_test(const TestConnector& test) const {
  if (!is_testable_alone(test.value, settings_.factory.config.security.connector_secrets)) return nullptr;
  // The log of exchanges and the metrics know only approved connectors.
  ConnectorFactory unlogged = settings_.factory;
  unlogged.on_call = [](const CallRecord&, const ConnectorFactory::Secrets&) {};
  return unlogged.of_record({test.name, 0, test.value}).rail.connector;
}

caf::expected<ManagerAnswer> ConnectorManager::reset(const ResetCircuit& request) {
  if (!request.name.empty() && !settings_.registry.find(request.name))
    return ManagerAnswer{{unknown_connector(request.name)}};
  const caf::scoped_actor self{system_};
  for (const RailPtr& rail : settings_.registry.running()) {
    if (!rail->breaker || (!request.name.empty() && request.name != rail->name())) continue;
    const NoteEvent event{.kind = "connector.circuit_reset",
                          .payload = JsonObject{}
                                         .text("name", rail->name())
                                         .text("before", to_string(settings_.health.breaker_of(rail->name())))
                                         .text("reason", request.reason)
                                         .done(),
                          .caller = request.caller};
    caf::error failure;
    self->request(settings_.ledger, std::chrono::seconds(5), event)
        .receive([](const EventNoted&) {}, [&](caf::error& why) { failure = std::move(why); });
    if (failure) return failure;
    caf::anon_send(rail->breaker, ResetBreaker{});
  }
  return ManagerAnswer{};
}

ConnectorManagerActor spawn_connector_manager(caf::actor_system& system,
                                              const std::shared_ptr<ConnectorManager>& manager) {
  return system.spawn<caf::detached>(connector_manager, manager);
}
}  // namespace settled
