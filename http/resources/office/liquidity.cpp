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
void append_outlook(std::string& out, const LiquidityOutlook& outlook) {
  const auto amount = [&](std::int64_t minor) { return format_amount(minor, outlook.account.currency); };
  out += '{';
  append_json_name(out, "account");
  append_account(out, outlook.account);
  append_json_member(out, "state", outlook.urgent ? "urgent" : outlook.runs_dry_at != 0 ? "short" : "enough");
  append_json_member(out, "queued", amount(outlook.queued));
  append_json_member(out, "scheduled", amount(outlook.scheduled));
  append_json_number(out, "weeks_known", outlook.weeks);
  append_json_time(out, "next_cut_off", outlook.next_cut_off);
  append_json_time(out, "runs_dry_at", outlook.runs_dry_at);
  append_json_member(out, "to_add", amount(outlook.to_add));
  append_json_time(out, "add_by", outlook.add_by);
  append_json_name(out, "expected");
  out += json_array(outlook.expected, [&](const auto& point) {
    return JsonObject().text("at", rfc3339(point.at)).text("balance", amount(point.available)).done();
  });
  out += '}';
}

Task show_liquidity(Call& call) {
  const auto query = query_of(call, {"limit", "cursor"});
  if (!query) return {};
  const auto answer = [skipped = number_cursor_of(call, *query), limit = limit_of(call, *query)](
                          PendingRequest& asker, std::vector<LiquidityOutlook> all) {
    std::ranges::stable_sort(all, {}, [](const LiquidityOutlook& one) {
      return std::tuple(!one.urgent, one.add_by == 0, one.add_by);
    });
    const auto first = std::clamp<std::int64_t>(skipped, 0, std::ssize(all)),
               end = std::min<std::int64_t>(first + limit, std::ssize(all));
    answer_page(asker, std::span(all.begin() + first, all.begin() + end),
                end < std::ssize(all) ? std::to_string(end) : "", append_outlook);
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
  return {.schemas = R"json({
"Liquidity": {"type": "object", "required": ["account", "state", "queued", "scheduled", "weeks_known", "next_cut_off", "runs_dry_at", "to_add", "add_by", "expected"], "properties": {
  "account": {"$ref": "#/components/schemas/Account"}, "state": {"enum": ["enough", "short", "urgent"], "description": "urgent: add_by is within two hours."},
  "queued": {"$ref": "#/components/schemas/AmountText", "description": "Due now, and not held yet."}, "scheduled": {"$ref": "#/components/schemas/AmountText", "description": "Due later in this outlook."},
  "weeks_known": {"type": "integer", "description": "So many earlier weeks say what is usual. With 0, only what is ordered counts."},
  "next_cut_off": {"$ref": "#/components/schemas/Time"}, "runs_dry_at": {"$ref": "#/components/schemas/Time"},
  "to_add": {"$ref": "#/components/schemas/AmountText", "description": "So that the money lasts to the end of this outlook."},
  "add_by": {"$ref": "#/components/schemas/Time", "description": "The last moment before runs_dry_at at which the banks are open, or now."},
  "expected": {"type": "array", "items": {"$ref": "#/components/schemas/BalanceAt"}, "description": "What will be available, now and at each full hour."}}}
})json",
          .routes = {{.method = "GET",
                      .pattern = "/api/v1/liquidity",
                      .summary = "When each nostro and float will run dry, the most urgent first",
                      .needs = house_only(Scope::accounts_read),
                      .answer = "[Liquidity]",
                      .refusals = {Errc::search_too_long},
                      .read = show_liquidity}}};
}
}  // namespace settled
