// The level of controls: what is open below the highest one, and what that one stops.
#include "domain/access/identity.hpp"
#include "domain/access/strict_controls.hpp"
#include "domain/rails/connector_record.hpp"
#include "http/call.hpp"
#include "http/front/gate.hpp"
#include "http/resources/resources.hpp"
#include "http/tasks.hpp"

namespace settled {
namespace {
struct ControlFinding {
  std::string_view kind;
  std::string name;
  Text words;
};

void controls_shape(Shape out, const GateRules& gate, const std::vector<ControlFinding>& findings,
                    Lang lang) {
  out.named("Controls");
  out.number("level", gate.controls, {"The setting security.controls."});
  out.text("environment", gate.environment);
  out.list("findings", findings,
           [&](const ControlFinding& one) {
             out.text("kind", one.kind, {.one_of = "hole|key|identity|connector|people|play_money"});
             out.text("name", one.name);
             out.text("detail", one.words.in(lang));
           },
           {"Development has none."});
}

class ControlsReview {
 public:
  ControlsReview(GateRules gate, Micros now) : gate_(std::move(gate)), now_(now) {}

  /// A kind that it has already stays.
  void learn(const Records& more) {
    for (const RecordType& type : record_types())
      for (const auto name : more.names(type.name))
        if (records_.history(type.name, name).empty())
          for (const Record& version : more.history(type.name, name)) records_.add(version);
  }

  void answer(PendingRequest& asker, const KeyRing& keys, const GroupSums& play_money) {
    if (!gate_.development) {
      if (gate_.controls < 2) name_holes();
      name_keys();
      name_identities();
      if (gate_.controls < 2) name_secrets();
      if (!keys.has_two_people(records_, {true, in_production()}, now_))
        findings_.push_back({"people", "", say_level("too_few_people")});
    }
    if (in_production())
      for (const GroupSum& sum : play_money.rows) {
        const std::string currency(sum.currency.code());
        findings_.push_back(
            {"play_money", currency, say_level("play_money", sum.amount + ' ' + currency, sum.count)});
      }
    answer_with(asker, 200, controls_shape, gate_, findings_, asker.lang);
  }

 private:
  bool in_production() const { return gate_.environment == "production"; }

  void name_holes() {
    for (const StrictControl& control : strict_controls)
      findings_.push_back(
          {"hole", std::string(control.name), say_level("open_at_level_1", Text(*control.gap.phrase, {}))});
    findings_.push_back({"key", "configured", say_level("stops_configured")});
  }

  bool only_reads(const std::string& id) const {
    const auto client = client_from(records_, id, now_);
    return !is_built_in(id) && (!client || client->scopes.within(reading_scopes()));
  }

  void name_keys() {
    for (const AccessKey& key : access_keys(records_)) {
      if (key.proposed || key.has_ended(now_)) continue;
      const auto fault = fault_of(key, records_, in_production());
      if (fault == KeyFault::test)
        findings_.push_back({"key", key.id, say_level("stops_test_key", key.id, key.client)});
      if (fault == KeyFault::of_one_person && !only_reads(key.client))
        findings_.push_back(
            {"key", key.id, say_level("stops_lone_key", key.id, key.client, key.made_alone_by)});
    }
  }

  void name_identities() {
    for (const TokenIdentity& one : token_identities(records_))
      if (const auto client = client_from(records_, one.client, now_); !one.of_two_people)
        findings_.push_back({"identity", one.name, say_level("stops_lone_identity", one.name, one.client)});
      else if (client && client->person && gate_.controls < 2 && gate_.tokens.applications.empty())
        findings_.push_back({"identity", one.name, say_level("stops_person_token", one.client, one.name)});
  }

  void name_secrets() {
    for (const ConnectorRecord& connector : connector_records(records_))
      for (const ForeignSecret& secret :
           secrets_outside(gate_.connector_secrets, connector.removed ? "" : connector.value))
        findings_.push_back(
            {"connector", connector.name, say_level("stops_secret", connector.name, secret.reference)});
  }

  const GateRules gate_;
  const Micros now_;
  Records records_;
  std::vector<ControlFinding> findings_;
};

/// Reads the kinds one after the other, and then answers.
void review_controls(const FrontContext& context, const PendingPtr& asker,
                     const std::shared_ptr<ControlsReview>& review,
                     std::span<const RecordType* const> kinds) {
  if (kinds.empty())
    return context.search<GroupSums>(
        SumPlayMoney{}, asker,
        [review, keys = context.self->state.keys](PendingRequest& t, const GroupSums& sums) {
          review->answer(t, *keys, sums);
        },
        {});
  context.ask<RecordsFound>(&FrontActors::ledger, ReadRecords{std::string(kinds.front()->name), ""}, asker,
                            [=](PendingRequest&, const RecordsFound& found) {
                              review->learn(found.records);
                              review_controls(context, asker, review, kinds.subspan(1));
                            });
}

Task show_controls(Call& call) {
  query_of(call);
  return [review = std::make_shared<ControlsReview>(call.gate, call.now)](FrontContext context,
                                                                          const PendingPtr& asker) {
    static constexpr std::array kinds{&key_type, &identity_type, &connector_record_type};
    review_controls(context, asker, review, kinds);
  };
}
}  // namespace

Resource control_resource() {
  return {.shapes = {described<controls_shape>},
          .routes = {{.method = "GET",
                      .pattern = "/api/v1/controls",
                      .summary = "The level of controls, its open holes, and what strict controls would stop",
                      .needs = Scope::clients_write,
                      .answer = "Controls",
                      .refusals = {Errc::search_too_long},
                      .read = show_controls}}};
}
}  // namespace settled
