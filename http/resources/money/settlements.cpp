// Settlements as they are recorded: list, state, events, and the cancellation of one that waits.
#include "api/settlements.hpp"

#include "http/call.hpp"
#include "http/json/json_in_operating.hpp"
#include "http/list_filter.hpp"
#include "http/resources/operating/timelines.hpp"
#include "http/resources/resources.hpp"
#include "http/tasks.hpp"
#include "text/catalogue/general.hpp"
#include "text/catalogue/requests.hpp"

#include <algorithm>
#include <utility>

namespace settled {
namespace {
const auto filters =
    with_filter({"status", "connector", "bank", "from_bank", "to_bank", "currency", "amount", "amount_min",
                 "amount_max", "reference", "bank_reference", "obligation_id", "failure_code",
                 "finalized_from", "finalized_to", "in_doubt", "still_owed", "is_retry"});

void check_statuses(Call& call, std::string_view all) {
  while (!all.empty()) {
    const auto one = all.substr(0, all.find(','));
    all.remove_prefix(std::min(one.size() + 1, all.size()));
    if (!status_from(one))
      call.errors.push_back(
          not_allowed("status", std::string(one),
                      verbatim("PENDING, VALIDATING, FUNDS_LOCKED, EXECUTING, CONFIRMING, COMPLETED, FAILED, "
                               "ROLLED_BACK")));
  }
}

bool flag_filter(Call& call, const Query& query, const char* name) {
  const auto& value = query[name];
  if (!value.empty() && value != "true" && value != "false")
    call.errors.push_back(not_allowed(name, value, verbatim("true, false")));
  return value == "true";
}

/// The filters of a list of settlements and of its sums.
ListSettlements read_filters(Call& call, const Query& query) {
  ListSettlements question;
  only_settlements_of(call.viewer(), question);
  question.status = query["status"];
  check_statuses(call, question.status);
  question.bank = bank_filter(call, query, "bank");
  question.from_bank = bank_filter(call, query, "from_bank");
  question.to_bank = bank_filter(call, query, "to_bank");
  question.currency = currency_filter(call, query);
  question.amount = amount_filter(call, query);
  question.connector = query["connector"];
  question.reference = query["reference"];
  question.bank_reference = query["bank_reference"];
  question.obligation_id = query["obligation_id"];
  if (question.obligation_id.size() > 256)
    call.errors.push_back(not_allowed("obligation_id", question.obligation_id, say("characters", 1, 64)));
  question.failure_code = query["failure_code"];
  if (!question.failure_code.empty() && !errc_from(question.failure_code))
    call.errors.push_back(not_allowed("failure_code", question.failure_code, say_request("a_failure_code")));
  add_filter(
      call, query, [](Flow flow) { return to_string(row_of(flow).kind); }, question);
  question.finalized = {time_filter(call, query, "finalized_from"),
                        time_filter(call, query, "finalized_to", true)};
  question.in_doubt = flag_filter(call, query, "in_doubt");
  question.still_owed = flag_filter(call, query, "still_owed");
  question.is_retry = flag_filter(call, query, "is_retry");
  return question;
}

Task list_settlements(Call& call) {
  auto known = filters;
  known.insert(known.end(), {"limit", "cursor"});
  const auto query = query_of(call, known);
  if (!query) return {};
  auto question = read_filters(call, *query);
  question.limit = limit_of(call, *query);
  question.before = cursor_of(call, *query);
  question.with_aftermaths = true;
  return search<SettlementPage>(
      std::move(question),
      [](PendingRequest& asker, const SettlementPage& page) {
        answer_page(asker, page.items, page.next, [&](Shape out, const Settlement& s) {
          const auto after = page.aftermaths.find(s.id);
          settlement_shape(out, s, asker.viewer,
                           after == page.aftermaths.end() ? Aftermath{} : after->second);
        });
      },
      say_request("also_obligation"));
}

void status_sums_shape(Shape out, const GroupSums& sums) {
  out.named("StatusSums");
  out.list("data", sums.rows, [&](const GroupSum& sum) {
    out.text("status", sum.of, {.as = "Status"});
    out.currency(sum.currency);
    out.number("count", sum.count);
    out.text("amount", sum.amount, {.as = "AmountText"});
  });
  out.flag("more", sums.more, {"There are more settlements. Only the newest 100,000 were counted."});
}

Task sum_up_settlements(Call& call) {
  const auto query = query_of(call, filters);
  if (!query) return {};
  return search<GroupSums>(
      SumSettlements{read_filters(call, *query)},
      [](PendingRequest& asker, const GroupSums& sums) { answer_with(asker, 200, status_sums_shape, sums); },
      say_request("also_obligation"));
}

WithSettlement show_to(const PendingPtr& asker) {
  return [asker](const Settlement& s, const Aftermath& after) {
    answer_with(*asker, 200, settlement_shape, s, asker->viewer, after);
  };
}

Task show_settlement(Call& call) {
  query_of(call);
  const auto id = id_in_path<SettlementId>(call);
  if (!id) return {};
  return [id = *id](FrontContext context, const PendingPtr& asker) {
    find_settlement(context, asker, id, show_to(asker));
  };
}

Task read_cancellation(Call& call) {
  const auto id = id_in_path<SettlementId>(call);
  auto reason = id ? body_of(call, parse_cancellation(call.request.body)) : std::nullopt;
  if (!reason) return {};
  return [request = CancelSettlement{call.acting(), *id, std::move(*reason)}](FrontContext context,
                                                                              const PendingPtr& asker) {
    cancel_settlement(context, asker, request, show_to(asker));
  };
}
}  // namespace

Resource settlement_resource() {
  return {.shapes = {described<settlement_shape>, described<status_sums_shape>},
          .routes = {
              {.method = "GET",
               .pattern = "/api/v1/settlements",
               .summary = "Settlements, newest first",
               .needs = Scope::settlements_read,
               .answer = "[Settlement]",
               .parameters = filters,
               .refusals = {Errc::search_too_long},
               .read = list_settlements,
               .answered_by = AnsweredBy::any_node},
              {.method = "GET",
               .pattern = "/api/v1/settlements/summary",
               .summary = "How many settlements match, and their amounts",
               .needs = Scope::settlements_read,
               .answer = "StatusSums",
               .parameters = filters,
               .refusals = {Errc::search_too_long},
               .read = sum_up_settlements,
               .answered_by = AnsweredBy::any_node},
              {.method = "GET",
               .pattern = "/api/v1/settlements/{id}",
               .summary = "One settlement as it stands",
               .needs = Scope::settlements_read,
               .answer = "Settlement",
               .refusals = {Errc::not_found},
               .read = show_settlement},
              {.method = "GET",
               .pattern = "/api/v1/settlements/{id}/timeline",
               .summary = "Everything that happened to a settlement",
               .needs = Scope::settlements_read,
               .answer = "Timeline",
               .parameters = {"limit", "cursor"},
               .refusals = {Errc::not_found},
               .read = read_timeline<SettlementId>},
              {.method = "POST",
               .pattern = "/api/v1/settlements/{id}/cancel",
               .summary = "Cancel an order of which nothing has left",
               .needs = Scope::settlements_write,
               .control = Control::free,
               .body = Route::cancellation,
               .answer = "Settlement",
               .refusals = {Errc::not_found, Errc::already_resolved, Errc::illegal_transition},
               .read = read_cancellation},
          }};
}
}  // namespace settled
