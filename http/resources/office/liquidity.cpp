// How long our money at each bank and operator will last.
#include "http/answers.hpp"
#include "http/call.hpp"
#include "http/json/account_fields.hpp"
#include "http/json/json_out.hpp"
#include "http/resources/resources.hpp"
#include "http/tasks.hpp"

#include <algorithm>
#include <tuple>

namespace settled {
namespace {
void outlook_shape(Shape out, const LiquidityOutlook& outlook) {
  const Currency currency = outlook.account.currency;
  out.named("Liquidity");
  out.object("account", with(account_shape, outlook.account));
  out.text("state",
           outlook.urgent             ? "urgent"
           : outlook.runs_dry_at != 0 ? "short"
                                      : "enough",
           {.says = "urgent: add_by is within two hours.", .one_of = "enough|short|urgent"});
  out.amount("queued", outlook.queued, currency, {"Due now, and not held yet."});
  out.amount("scheduled", outlook.scheduled, currency, {"Due later in this outlook."});
  out.number("weeks_known", outlook.weeks,
             {"So many earlier weeks say what is usual. With 0, only what is ordered counts."});
  out.time("next_cut_off", outlook.next_cut_off);
  out.time("runs_dry_at", outlook.runs_dry_at);
  out.amount("to_add", outlook.to_add, currency, {"So that the money lasts to the end of this outlook."});
  out.time("add_by", outlook.add_by,
           {"The last moment before runs_dry_at at which the banks are open, or now."});
  out.amount("refill", outlook.refill, currency,
             {"The treasury transfer to make now, with a margin for a busy day. 0: none is needed yet."});
  out.time("refill_by", outlook.refill_by, {"Its last moment."});
  out.amount(
      "incoming", outlook.incoming, currency,
      {"Treasury transfers to this account that have not arrived, also those that wait for approval."});
  out.amount("recommended", outlook.recommended, currency,
             {"The sum to send: refill, or to_add if no refill is needed yet, less incoming."});
  out.time("recommended_by", outlook.recommended_by, {"Its last moment."});
  out.list("expected", outlook.expected,
           [&](const auto& point) {
             out.named("BalanceAt");
             out.text("at", rfc3339(point.at), {.format = "date-time"});
             out.amount("balance", point.available, currency);
           },
           {"What will be available, now and at each full hour."});
}

Task show_liquidity(Call& call) {
  const auto query = query_of(call, {"limit", "cursor"});
  if (!query) return {};
  const auto answer = [skipped = number_cursor_of(call, *query), limit = limit_of(call, *query)](
                          PendingRequest& asker, std::vector<LiquidityOutlook> all) {
    std::ranges::stable_sort(all, {}, [](const LiquidityOutlook& one) {
      return std::tuple(!one.urgent, one.add_by == 0, one.add_by);
    });
    answer_part(asker, all, skipped, limit, outlook_shape);
  };
  return [answer, now = call.now](FrontContext context, const PendingPtr& asker) {
    const auto with_facts = [=](PendingRequest&, const LiquidityFound& found) {
      const auto facts = std::make_shared<const LiquidityFound>(found);
      context.ask<SessionsFound>(&FrontActors::intake, sessions_for(found), asker,
                                 [=](PendingRequest&, const SessionsFound& windows) {
                                   context.answer_later(asker, [=](PendingRequest& t) {
                                     answer(t, foresee_all(*facts, windows, now));
                                   });
                                 });
    };
    context.search<LiquidityFound>(ReadLiquidity{now}, asker, with_facts, Text());
  };
}
}  // namespace

Resource liquidity_resource() {
  return {
      .shapes = {described<outlook_shape>},
      .routes = {{.method = "GET",
                  .pattern = "/api/v1/liquidity",
                  .summary = "When each account at a bank or an operator will run dry, the most urgent first",
                  .needs = house_only(Scope::accounts_read),
                  .answer = "[Liquidity]",
                  .refusals = {Errc::search_too_long},
                  .read = show_liquidity}}};
}
}  // namespace settled
