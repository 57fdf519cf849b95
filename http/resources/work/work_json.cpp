#include "http/resources/work/work_json.hpp"

#include "http/json/json_words.hpp"
#include "text/catalogue/decisions.hpp"
#include "text/catalogue/house/work.hpp"
#include "text/encoding/hex.hpp"
#include "text/sentence.hpp"

#include <fmt/format.h>

#include <set>

namespace settled {
namespace {
std::string_view outcome_of_item(const ItemResult& result) {
  if (result.refusal.code != Errc::ok) return "skipped";
  return result.approval.empty() ? "done" : "requested";
}
}  // namespace

void sums_row(Shape out, const Sums& sums) {
  out.list("sums", sums.amounts,
           [&](const Sum& sum) {
             out.money({sum.minor, sum.currency});
           },
           {"One for each currency. It is empty if no money is involved."});
}

void work_item_shape(Shape out, const WorkItem& item, const Client& client, Lang lang) {
  const auto& batch = item.request.batch;
  out.named("WorkItem");
  out.text("id", item.id,
           {"That of the request for approval, the payment, the break or whatever else waits."});
  out.text("kind", row_of(item.kind).name, {.as = "WorkKind"});
  out.text_or_null("topic", item.topic,
                   {"Tells items of one kind apart, such as the kind of a break or a record."});
  out.text("title", item.title.in(lang));
  out.text_or_null("detail", item.whole_detail().in(lang));
  sums_row(out, item.sums);
  out.time("since", item.since, {"Null for a match of a wallet."});
  out.time("deadline", item.deadline, {"A payment in review fails then."});
  out.text("owner", to_string(item.owner), {.as = "WorkOwner"});
  out.flag("mine", is_task_of(item, client), {"You can act on it."});
  out.texts("actions", actions_on(item, client),
            {.says = "What you can do with it here. Other items are dealt with on their own pages.",
             .one_of = "approve|withdraw|reject|release|executed|not_executed|clear|close|accept"});
  out.text_or_null("requested_by", item.request.requested_by, {"Of a request for approval."});
  out.text_or_null(
      "batch", batch ? row_of(*batch).name : "",
      {"Requests with the same value can be approved with one signature. Null: only by itself."});
  out.text_or_null("subject", item.subject, {"The payment or the account that it is about."});
  out.text_or_null("connector", item.connector);
  out.text("page", "/console/" + item.page);
  out.text_or_null("runbook", item.runbook.empty()
                                  ? ""
                                  : fmt::format("docs/{}/runbook.md#{}", lang == Lang::fr ? "fr" : "operate",
                                                item.runbook));
}

void approval_request_shape(Shape out, const WorkItem& item, const Client& client, Lang lang) {
  const ApprovalRequest& request = item.request;
  out.named("ApprovalRequest");
  out.extends(with(work_item_shape, item, client, lang));
  out.text("state", to_string(request.state), {.one_of = "pending|approved|superseded|rejected"});
  out.text_or_null("reason", request.reason);
  sentences_row(out, request.words, lang);
  out.texts("releases", request.releases,
            {"Of a false positive: the payments in review that its approval releases."});
  out.text("shown", request.shown, {"What is signed, one fact per line."});
  out.text("digest", hex_of(request.digest),
           {"The SHA-256 of `shown`. For a payroll it is that of the file."});
  out.text_or_null("decided_by", request.decided_by);
  out.time("decided_at", request.decided_at);
}

void item_result_shape(Shape out, const ItemResult& result, Lang lang) {
  const Refusal& refusal = result.refusal;
  out.named("ItemResult");
  out.text("id", result.id);
  out.text_or_null("title", result.title.in(lang));
  out.text("outcome", outcome_of_item(result), {.one_of = "done|requested|skipped"});
  approval_row(out, true, result.approval);
  out.texts("released", result.released, {"The payments that a false positive has released."});
  out.text_or_null("code", refusal.code == Errc::ok ? "" : to_string(refusal.code), {"Why it was skipped."});
  out.text_or_null("detail",
                   refusal.code == Errc::ok ? "" : sentences(refusal.detail, refusal.allowed, lang));
}

void item_results_shape(Shape out, const std::vector<ItemResult>& results, Lang lang) {
  out.named("ItemResults");
  for (const std::string_view outcome : {"done", "requested", "skipped"})
    out.number(outcome, std::ranges::count(results, outcome, outcome_of_item));
  out.list("results", results, with(item_result_shape, lang), {"In the order of the request."});
}

void check_ids(Body& in, std::string_view field, const std::vector<std::string>& ids) {
  const auto allowed = say_work("work_list_form", batch_items_max);
  if (in.given(field) && (ids.empty() || ids.size() > batch_items_max))
    return in.refuse(field, Errc::invalid_value, say_work("work_list_length", ids.size()), allowed);
  std::set<std::string_view> named;
  for (const std::string& id : ids)
    if (!named.insert(id).second)
      return in.refuse(field, Errc::invalid_value, say_decision("list_twice", excerpt(id)), allowed);
}

std::vector<std::string> read_ids(Body& in, const char* says) {
  std::vector<std::string> ids;
  const auto* list = in.array("ids", true, say_work("work_list_form", batch_items_max),
                              {.says = says, .more = R"({"minItems":1,"maxItems":1000,"uniqueItems":true})"});
  if (!list) return ids;
  for (const JsonValue& id : *list) ids.push_back(id.text);
  check_ids(in, "ids", ids);
  return ids;
}

std::map<std::string_view, const WorkItem*> visible_items(WorkFound& found, const Client& client) {
  std::erase_if(found.items, [&](const WorkItem& item) { return !item.is_seen_by(client); });
  std::map<std::string_view, const WorkItem*> by_id;
  for (const WorkItem& item : found.items) by_id.emplace(item.id, &item);
  return by_id;
}

WorkPage::WorkPage(Call& call, const Query& query)
    : limit(limit_of(call, query, static_cast<int>(batch_items_max))), after(query["cursor"]) {}

std::vector<const WorkItem*> WorkPage::of(const std::vector<const WorkItem*>& all, std::string& next) const {
  std::vector<std::pair<std::string, const WorkItem*>> later;
  for (const WorkItem* item : all)
    if (auto place = item->place(); place > after) later.emplace_back(std::move(place), item);
  const auto end = later.begin() + std::min<std::ptrdiff_t>(limit, std::ssize(later));
  std::partial_sort(later.begin(), end, later.end());
  if (end != later.end()) next = std::prev(end)->first;
  std::vector<const WorkItem*> page;
  for (auto one = later.begin(); one != end; ++one) page.push_back(one->second);
  return page;
}

}  // namespace settled
