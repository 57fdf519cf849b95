// What `doctor` asks about the controls, besides the alerts.
#include "text/catalogue/controls.hpp"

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

void controls_shape(Shape out, std::string_view environment, const std::vector<ControlFinding>& findings,
                    Lang lang) {
  out.named("Controls");
  out.text("environment", environment);
  out.list("findings", findings,
           [&](const ControlFinding& one) {
             out.text("kind", one.kind, {.one_of = "people|play_money"});
             out.text("name", one.name);
             out.text("detail", one.words.in(lang));
           },
           {"Development has none."});
}

Task show_controls(Call& call) {
  query_of(call);
  return
      [environment = call.gate.environment, now = call.now](FrontContext context, const PendingPtr& asker) {
        const auto answer = [=, keys = context.state.keys](PendingRequest& t, const GroupSums& play_money) {
          std::vector<ControlFinding> findings;
          if (!keys->has_two_people(now)) findings.push_back({"people", "", say_control("too_few_people")});
          if (environment == "production")
            for (const GroupSum& sum : play_money.rows) {
              const std::string currency(sum.currency.code());
              findings.push_back({"play_money", currency,
                                  say_control("play_money", sum.amount + ' ' + currency, sum.count)});
            }
          if (environment == "development") findings.clear();
          answer_with(t, 200, controls_shape, environment, findings, t.lang);
        };
        context.search<GroupSums>(SumPlayMoney{}, asker, answer, {});
      };
}
}  // namespace

Resource control_resource() {
  return {.shapes = {described<controls_shape>},
          .routes = {
              {.method = "GET",
               .pattern = "/api/v1/controls",
               .summary = "Whether two people can sign in, and which deposits were booked outside production",
               .needs = Scope::clients_write,
               .answer = "Controls",
               .refusals = {Errc::search_too_long},
               .read = show_controls}}};
}
}  // namespace settled
