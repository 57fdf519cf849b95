// The work queue, and one person's decision about many of its items.
#include "api/approvals.hpp"
#include "domain/reconciliation/reconciliation_records.hpp"
#include "domain/records/decisions.hpp"
#include "domain/work/approval_id.hpp"
#include "http/resources/reconciliation/statement_decisions.hpp"
#include "http/resources/resources.hpp"
#include "http/resources/work/work_json.hpp"
#include "text/catalogue/house/work.hpp"

namespace settled {
namespace {
struct WorkFilter {
  std::optional<WorkKind> kind;
  std::optional<Role> owner;
  std::string topic, connector, id;
  bool only_mine = false;

  bool takes(const WorkItem& item, const Client& client) const {
    const auto fits = [](const std::string& wanted, const std::string& found) {
      return wanted.empty() || wanted == found;
    };
    return kind.value_or(item.kind) == item.kind && owner.value_or(item.owner) == item.owner &&
           fits(topic, item.topic) && fits(connector, item.connector) && fits(id, item.id) &&
           (!only_mine || is_task_of(item, client));
  }
};

WorkFilter work_filter(Call& call, const Query& query) {
  const std::string &kind = query["kind"], &owner = query["owner"], &mine = query["mine"];
  WorkFilter filter{work_kind_from(kind), role_from(owner), query["topic"],
                    query["connector"],   query["id"],      mine == "true"};
  std::string kinds;
  for (const WorkKindRow& row : work_kinds()) kinds.append(kinds.empty() ? "" : ", ").append(row.name);
  if (!kind.empty() && !filter.kind) call.errors.push_back(not_allowed("kind", kind, verbatim(kinds)));
  if (!owner.empty() && !filter.owner)
    call.errors.push_back(not_allowed(
        "owner", owner, verbatim("operator, approver, payroll, accounting, compliance, treasurer")));
  if (!mine.empty() && mine != "true" && mine != "false")
    call.errors.push_back(not_allowed("mine", mine, verbatim("true, false")));
  return filter;
}

struct WorkCount {
  WorkKind kind = WorkKind::alert;
  std::string topic = {};
  std::int64_t all = 0, mine = 0;
};
struct QueuePage {
  std::vector<const WorkItem*> items;
  std::string next;
  std::vector<WorkCount> counts;
  bool is_whole = true;
};

void queue_shape(Shape out, const QueuePage& page, const Client& client, Lang lang) {
  out.named("WorkQueue");
  out.list("data", page.items, [&](Shape row, const WorkItem* item) {
    static const WorkItem none;
    work_item_shape(row, item ? *item : none, client, lang);
  });
  out.text_or_null("next_cursor", page.next);
  out.list("counts", page.counts,
           [&](const WorkCount& count) {
             out.text("kind", row_of(count.kind).name, {.as = "WorkKind"});
             out.text_or_null("topic", count.topic);
             out.number("count", count.all);
             out.number("mine", count.mine);
           },
           {"Of all that you may see, whatever the filters are."});
  out.flag("complete", page.is_whole,
           {"False: a source has not answered, or has more than 20,000 items. So more may wait."});
}

QueuePage page_of_queue(const WorkFound& found, const Client& client, const WorkFilter& filter,
                        const WorkPage& wanted) {
  std::map<std::pair<WorkKind, std::string_view>, WorkCount> counts;
  std::vector<const WorkItem*> taken;
  for (const WorkItem& item : found.items) {
    if (!item.is_seen_by(client)) continue;
    WorkCount& count =
        counts.try_emplace({item.kind, item.topic}, WorkCount{item.kind, item.topic}).first->second;
    ++count.all;
    count.mine += is_task_of(item, client) ? 1 : 0;
    if (filter.takes(item, client)) taken.push_back(&item);
  }
  QueuePage page{.is_whole = found.is_whole};
  page.items = wanted.of(taken, page.next);
  for (auto& [key, count] : counts) page.counts.push_back(std::move(count));
  return page;
}

Task list_work(Call& call) {
  const auto query = query_of(call, {"kind", "topic", "owner", "connector", "id", "mine", "limit", "cursor"});
  if (!query) return {};
  return ask_for_much<WorkFound>(
      &FrontActors::work, ReadWork{call.acting().participant},
      [client = call.request.client, filter = work_filter(call, *query), wanted = WorkPage(call, *query)](
          PendingRequest& asker, const WorkFound& found) {
        answer_with(asker, 200, queue_shape, page_of_queue(found, *client, filter, wanted), *client,
                    asker.lang);
      });
}

struct DecisionOnMany {
  WorkDecision decision = WorkDecision::release;
  std::vector<std::string> ids;
  std::string reason, book_to;
};

DecisionOnMany decision_on_many_body(Body& in) {
  in.named("WorkDecision");
  DecisionOnMany asked;
  asked.decision = in.choice("decision", true, work_decision_from,
                             "release, reject, executed, not_executed, clear, close, accept",
                             {"One of the `actions` of these items."})
                       .value_or(asked.decision);
  asked.ids = read_ids(in, "Of items of the work queue.");
  asked.reason = in.reason(true);
  asked.book_to =
      in.line("book_to", false, 1, 40, {"Only with close. It is the same as for one break."}).value_or("");
  if (!asked.book_to.empty() && asked.decision != WorkDecision::close)
    in.refuse("book_to", Errc::invalid_value, say_work("work_other_decision"), verbatim("close"));
  return asked;
}

/// Sends each item the way that its own route would, so each gets that route's checks.
class ItemRequests : public std::enable_shared_from_this<ItemRequests> {
 public:
  ItemRequests(FrontContext context, PendingPtr asker, ClientPtr client, DecisionOnMany asked)
      : context_(context), asker_(std::move(asker)), client_(std::move(client)), asked_(std::move(asked)) {}

  void begin(WorkFound& queue) {
    const auto items = visible_items(queue, *client_);
    for (const std::string& id : asked_.ids) {
      ItemResult& result = results_.emplace_back(ItemResult{id});
      const auto found = items.find(id);
      if (found == items.end()) {
        result.refusal = {
            Errc::already_resolved, "",
            queue.is_whole ? say_work("work_not_open", excerpt(id)) : say_work("work_is_incomplete")};
        continue;
      }
      const WorkItem& item = *found->second;
      result.title = item.title;
      if (std::ranges::count(item.decisions, asked_.decision) == 0)
        result.refusal = {Errc::illegal_transition, "", say_work("work_other_decision")};
      else if (!is_task_of(item, *client_))
        result.refusal = without_scope(*client_, item.needs);
      else
        open_.push_back({results_.size() - 1, item.subject});
    }
    const auto self = shared_from_this();
    in_turns(
        open_.size(),
        [self](std::size_t n, const std::function<void()>& done) { self->request(self->open_[n], done); },
        [self] { answer_with(*self->asker_, 200, item_results_shape, self->results_, self->asker_->lang); });
  }

 private:
  struct OpenItem {
    std::size_t result;
    std::string subject;
  };

  static void note(ItemResult& result, const RecordsFound& found) {
    if (!found.refusals.empty()) result.refusal = found.refusals.front();
    for (const Record* proposal : found.records.proposals())
      result.approval = approval_of_record(proposal->kind, proposal->name);
  }
  static void note(ItemResult& result, const ActionAnswered& answered) {
    result.refusal = answered.refusal;
    if (answered.refusal.code == Errc::ok && answered.action.id) result.approval = answered.action.id.text();
    note(result, RecordsFound{answered.proposal, {}});
  }

  void request(const OpenItem& item, const std::function<void()>& done) {
    ItemResult& result = results_[item.result];
    const Caller& caller = client_->acting;
    const auto keep = [&result, done](const auto& answer) {
      note(result, answer);
      done();
    };
    const auto on_answer = [keep](PendingRequest&, const auto& answer) { keep(answer); };
    const auto propose = [&](ActionKind kind) {
      context_.ask<ActionAnswered>(&FrontActors::ledger,
                                   ProposeAction{caller, kind, SettlementId::from(result.id).value(),
                                                 std::string(to_string(asked_.decision)), asked_.reason},
                                   asker_, on_answer);
    };
    switch (asked_.decision) {
      case WorkDecision::release:
      case WorkDecision::reject:
        return propose(ActionKind::decide);
      case WorkDecision::executed:
      case WorkDecision::not_executed:
        return propose(ActionKind::resolve);
      case WorkDecision::clear: {
        const auto wallet = AccountId::from(item.subject);
        const ReadHits among = wallet ? ReadHits{.wallets = {*wallet}} : ReadHits{.of_refused = true};
        return context_.ask<RecordsFound>(
            &FrontActors::ledger, ClearNamesake{caller, among, result.id, asked_.reason}, asker_, on_answer);
      }
      case WorkDecision::close:
        return context_.ask<ActionAnswered>(
            &FrontActors::ledger,
            CloseBreak{caller, BreakId::from(result.id).value(), asked_.reason, asked_.book_to}, asker_,
            on_answer);
      case WorkDecision::accept:
        return propose_about_file(context_, asker_,
                                  {.caller = caller,
                                   .kind = std::string(statement_acceptance_type.name),
                                   .name = result.id,
                                   .reason = asked_.reason},
                                  keep);
    }
  }

  const FrontContext context_;
  const PendingPtr asker_;
  const ClientPtr client_;
  const DecisionOnMany asked_;
  std::vector<ItemResult> results_;
  std::vector<OpenItem> open_;
};

Task decide_work(Call& call) {
  auto asked = read_body<decision_on_many_body>(call);
  if (!asked) return {};
  return [asked = std::move(*asked), client = call.request.client](FrontContext context,
                                                                   const PendingPtr& asker) {
    context.ask<WorkFound>(&FrontActors::work, ReadWork{client->acting.participant}, asker,
                           [=](PendingRequest&, WorkFound& queue) {
                             std::make_shared<ItemRequests>(context, asker, client, asked)->begin(queue);
                           });
  };
}
}  // namespace

Resource work_queue_resource() {
  return {.schemas = R"json({
"WorkKind": {"enum": ["alert", "approval", "review", "doubt", "match", "break", "statement", "payout", "payroll", "notice"]},
"WorkOwner": {"enum": ["operator", "approver", "payroll", "accounting", "compliance", "treasurer"], "description": "The role whose work it is."}
})json",
          .shapes = {described<work_item_shape>, described<queue_shape>, described<decision_on_many_body>,
                     described<item_result_shape>, described<item_results_shape>},
          .routes = {
              {.method = "GET",
               .pattern = "/api/v1/work",
               .summary = "All that waits for a person, the most urgent kind first, and then the oldest item",
               .needs = by_item(Scope::operations_read),
               .answer = "WorkQueue",
               .parameters = {"work_kind", "work_topic", "work_owner", "connector", "work_item", "mine",
                              "work_limit", "cursor"},
               .read = list_work},
              {.method = "POST",
               .pattern = "/api/v1/work/decide",
               .summary = "Request one decision for up to 1,000 items of the work queue",
               .needs = by_item(Scope::operations_write),
               .control = Control::two_people,
               .body = "WorkDecision",
               .answer = "ItemResults",
               .read = decide_work,
               .large_body = true,
               .by_person = true},
          }};
}
}  // namespace settled
