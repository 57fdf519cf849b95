// A bank's own part of each netting (docs/guides/netting.md).
#include "domain/bank.hpp"
#include "http/answers.hpp"
#include "http/call.hpp"
#include "http/resources/resources.hpp"
#include "http/resources/settling/netting_json.hpp"
#include "http/tasks.hpp"
#include "text/catalogue/house/nettings.hpp"

namespace settled {
namespace {
/// Returns the client's own bank. The house names one.
std::string bank_of(Call& call, const Query& query) {
  const std::string &own = call.client().bank, &named = query["bank"];
  if (own.empty() ? named.empty() : !named.empty() && !one_bank(own, named))
    call.errors.push_back(not_allowed(
        "bank", named, own.empty() ? say_netting("bic_of_a_bank") : say_netting("your_own_bank")));
  return own.empty() ? named : own;
}

Task list_positions(Call& call) {
  constexpr int page_max = 10;  // Each netting has up to 10,000 obligations.
  const auto query = query_of(call, {"bank", "limit", "cursor"});
  if (!query) return {};
  return ask_for_much<NettingPositionPage>(
      &FrontActors::settler_reader,
      ListNettingPositions{
          bank_of(call, *query), {}, cursor_of(call, *query), std::min(page_max, limit_of(call, *query))},
      [](PendingRequest& asker, const NettingPositionPage& page) {
        answer_page(asker, page.items, page.next, netting_position_shape);
      });
}

Task show_position(Call& call) {
  const auto query = query_of(call, {"bank"});
  const auto id = id_in_path<JournalId>(call);
  if (!query || !id) return {};
  return ask_for_much<NettingPositionPage>(
      &FrontActors::settler_reader, ListNettingPositions{bank_of(call, *query), *id},
      [](PendingRequest& asker, const NettingPositionPage& page) {
        if (page.items.empty()) return asker.refuse(nothing_here(say_netting("no_position")));
        answer_with(asker, 200, netting_position_shape, page.items.front());
      });
}
}  // namespace

Resource netting_position_resource() {
  return {.shapes = {described<netting_position_shape>},
          .routes = {
              {.method = "GET",
               .pattern = "/api/v1/netting-positions",
               .summary = "A bank's own obligations and position in each netting, newest first",
               .needs = Scope::settlements_read,
               .answer = "[NettingPosition]",
               .parameters = {"position_bank"},
               .read = list_positions},
              {.method = "GET",
               .pattern = "/api/v1/netting-positions/{id}",
               .summary = "A bank's own obligations and position in one netting",
               .needs = Scope::settlements_read,
               .answer = "NettingPosition",
               .parameters = {"position_bank"},
               .refusals = {Errc::not_found},
               .read = show_position},
          }};
}

}  // namespace settled
