// One signature for many requests of one kind. Nothing is stored between the preview and the approval: the
// approver sends back the digest of each request, their sums, and the digest of all that.
#include "api/approvals.hpp"
#include "api/compare_again.hpp"
#include "http/json/json_in_operating.hpp"
#include "http/resources/resources.hpp"
#include "http/resources/work/work_json.hpp"
#include "security/digest.hpp"
#include "text/catalogue/decisions.hpp"
#include "text/catalogue/house/work.hpp"
#include "text/encoding/hex.hpp"

namespace settled {
namespace {
/// The requests that a client has named, sorted into those that it can decide and the others.
struct Batch {
  WorkFound found;
  std::vector<ItemResult> results = {};                            // one for each id
  std::vector<std::pair<std::size_t, const WorkItem*>> open = {};  // with their places in `results`
  Sums sums = {};                                                  // of the open ones
};
using BatchPtr = std::shared_ptr<Batch>;
/// Returns why the n-th request is skipped, or nothing.
using Objection = std::function<std::optional<Refusal>(std::size_t n, const WorkItem&)>;

BatchPtr batch_of(WorkFound found, const std::vector<std::string>& ids, const Client& client,
                  const Objection& objection_to) {
  auto batch = std::make_shared<Batch>(Batch{std::move(found)});
  const auto items = visible_items(batch->found, client);
  for (std::size_t n = 0; n < ids.size(); ++n) {
    ItemResult& result = batch->results.emplace_back(ItemResult{ids[n]});
    const auto item = items.find(ids[n]);
    if (item == items.end()) {
      result.refusal = {Errc::not_found, "", say_work("work_no_request", excerpt(ids[n]))};
      continue;
    }
    result.title = item->second->title;
    result.refusal = objection_to(n, *item->second).value_or(Refusal{});
    if (result.refusal.code != Errc::ok) continue;
    batch->open.emplace_back(n, item->second);
    for (const Sum& sum : item->second->sums.amounts) batch->sums.add(sum);
  }
  return batch;
}

std::optional<Refusal> not_of_one_kind(const Batch& batch, const char* field) {
  for (const auto& [place, item] : batch.open) {
    const auto& kind = item->request.batch;
    if (kind && kind == batch.open.front().second->request.batch) continue;
    return Refusal{Errc::invalid_value, field + std::to_string(place),
                   kind ? say_work("work_two_kinds", item->id) : say_work("work_one_by_one", item->id),
                   say_work("work_one_kind")};
  }
  return std::nullopt;
}

Task with_batch(Call& call, const std::vector<std::string>& ids, bool with_words,
                const Objection& objection_to,
                const std::function<void(FrontContext, const PendingPtr&, const BatchPtr&)>& then) {
  return [=, client = call.request.client](FrontContext context, const PendingPtr& asker) {
    context.ask<WorkFound>(
        &FrontActors::approvals, ReadApprovals{client->acting.participant, ids, with_words}, asker,
        [=](PendingRequest&, WorkFound& found) {
          then(context, asker, batch_of(std::move(found), ids, *client, objection_to));
        },
        &FrontLimits::job_max);
  };
}

void decide_batch(const FrontContext& context, const PendingPtr& asker, const BatchPtr& batch,
                  const ApprovalVerdict& verdict) {
  const auto decide_one = [=](std::size_t n, const std::function<void()>& done) {
    const auto [place, item] = batch->open[n];
    decide_request(context, asker, *item, verdict,
                   [&result = batch->results[place], done](RequestDecided decided) {
                     if (!decided.refusals.empty()) result.refusal = decided.refusals.front();
                     result.released = std::move(decided.released);
                     done();
                   });
  };
  in_turns(batch->open.size(), decide_one, [=] {
    const auto kind = batch->open.empty() ? std::nullopt : batch->open.front().second->request.batch;
    if (verdict.approves && (kind == WorkKind::open_break || kind == WorkKind::statement))
      compare_again(context);
    answer_with(*asker, 200, item_results_shape, batch->results, asker->lang);
  });
}

void batch_preview_shape(Shape out, const Batch& batch, const Client& client, Lang lang) {
  std::vector<WorkItem> items;
  std::vector<SignedItem> signed_items;
  for (const auto& [place, item] : batch.open) {
    items.push_back(*item);
    signed_items.push_back({item->id, item->request.digest});
  }
  auto skipped = batch.results;
  std::erase_if(skipped, [](const ItemResult& one) { return one.refusal.code == Errc::ok; });
  const auto shown = shown_batch(signed_items, batch.sums);
  out.named("BatchPreview");
  out.number("count", std::ssize(items));
  sums_row(out, batch.sums);
  out.list("items", items, with(approval_request_shape, client, lang));
  out.list("skipped", skipped, with(item_result_shape, lang),
           {"Those that you cannot approve, such as your own."});
  out.text("shown", shown, {"What is signed: the count, the sums, and the digest of each item."});
  out.text("digest", hex_of(sha256(shown)));
}

std::vector<std::string> batch_choice_body(Body& in) {
  in.named("BatchChoice");
  return read_ids(in, "Of requests for approval that have the same `batch`.");
}

Task preview_batch(Call& call) {
  const auto ids = read_body<batch_choice_body>(call);
  if (!ids) return {};
  const ClientPtr client = call.request.client;
  return with_batch(
      call, *ids, true, [client](std::size_t, const WorkItem& item) { return cannot_approve(item, *client); },
      [client](FrontContext context, const PendingPtr& asker, const BatchPtr& batch) {
        if (auto refusal = not_of_one_kind(*batch, "/ids/")) return asker->decline(std::move(*refusal));
        context.answer_later(asker, [=](PendingRequest& same) {
          answer_with(same, 200, batch_preview_shape, *batch, *client, same.lang);
        });
      });
}

SignedItem signed_item_body(Body& in) {
  in.named("SignedItem");
  return {in.line("id", true, 1, 100).value_or(""), read_digest(in, say_decision("digest_form"))};
}
Money signed_sum_body(Body& in) {
  in.named("SignedSum");
  return in.money();
}

struct BatchSignature {
  std::vector<SignedItem> items;
  std::vector<std::string> ids;
  Sums sums;
  Digest digest{};
};

BatchSignature batch_signature_body(Body& in) {
  in.named("BatchSignature");
  const auto as_previewed = say_work("work_from_preview");
  BatchSignature signature;
  if (const auto* items = in.array("items", true, as_previewed, {"In the order of the preview."},
                                   described<signed_item_body>))
    for (const JsonValue& one : *items) {
      const auto place = "items/" + std::to_string(signature.items.size());
      signature.ids.push_back(
          signature.items.emplace_back(in.below<signed_item_body>(&one, place).value_or(SignedItem{})).id);
      if (in.error_count() > 0) break;
    }
  if (const auto* sums = in.array("sums", true, as_previewed, {}, described<signed_sum_body>))
    for (std::size_t n = 0; n < sums->size() && in.error_count() == 0; ++n)
      if (const auto sum = in.below<signed_sum_body>(&(*sums)[n], "sums/" + std::to_string(n)))
        signature.sums.add({sum->currency, sum->minor, 1});
  signature.digest = read_digest(in, as_previewed);
  if (in.error_count() == 0) check_ids(in, "items", signature.ids);
  if (in.error_count() == 0 && signature.digest != sha256(shown_batch(signature.items, signature.sums)))
    in.refuse("digest", Errc::digest_mismatch, say_work("work_batch_digest"), as_previewed);
  return signature;
}

NoteEvent event_of_signature(const BatchSignature& signature, WorkKind kind, const Caller& caller) {
  JsonObject sums;
  for (const Sum& sum : signature.sums.amounts)
    sums.text(sum.currency.code(), format_amount(sum.minor, sum.currency));
  return {.kind = "approvals.signed",
          .payload = JsonObject{}
                         .text("kind", row_of(kind).name)
                         .number("count", std::ssize(signature.items))
                         .raw("sums", sums.done())
                         .text("digest", hex_of(signature.digest))
                         .done(),
          .caller = caller};
}

Task approve_batch(Call& call) {
  auto read = read_body<batch_signature_body>(call);
  if (!read) return {};
  const auto signature = std::make_shared<const BatchSignature>(std::move(*read));
  const ClientPtr client = call.request.client;
  const auto objection_to = [=](std::size_t n, const WorkItem& item) -> std::optional<Refusal> {
    if (auto refusal = cannot_approve(item, *client)) return refusal;
    if (item.request.digest == signature->items[n].digest) return std::nullopt;
    return Refusal{Errc::digest_mismatch, "", say_work("work_request_changed")};
  };
  return with_batch(
      call, signature->ids, false, objection_to,
      [=](FrontContext context, const PendingPtr& asker, const BatchPtr& batch) {
        if (auto refusal = not_of_one_kind(*batch, "/items/")) return asker->decline(std::move(*refusal));
        if (!is_within(batch->sums, signature->sums))
          return asker->decline(
              {Errc::digest_mismatch, "/sums", say_work("work_batch_sums"), say_work("work_from_preview")});
        const ApprovalVerdict verdict{.caller = client->acting, .is_one_of_many = true};
        if (batch->open.empty()) return decide_batch(context, asker, batch, verdict);
        context.ask<EventNoted>(
            &FrontActors::ledger,
            event_of_signature(*signature, *batch->open.front().second->request.batch, client->acting), asker,
            [=](PendingRequest&, const EventNoted&) { decide_batch(context, asker, batch, verdict); });
      });
}

struct BatchRejection {
  std::vector<std::string> ids;
  std::string reason;
};
BatchRejection batch_rejection_body(Body& in) {
  in.named("BatchRejection");
  return {read_ids(in, "Of requests for approval that have the same `batch`."), in.reason(true)};
}

Task reject_batch(Call& call) {
  const auto rejection = read_body<batch_rejection_body>(call);
  if (!rejection) return {};
  const ClientPtr client = call.request.client;
  const auto objection_to = [client](std::size_t, const WorkItem& item) {
    return actions_on(item, *client).empty() ? cannot_approve(item, *client) : std::nullopt;
  };
  const ApprovalVerdict verdict{.caller = client->acting, .approves = false, .reason = rejection->reason};
  return with_batch(call, rejection->ids, false, objection_to,
                    [verdict](FrontContext context, const PendingPtr& asker, const BatchPtr& batch) {
                      if (auto refusal = not_of_one_kind(*batch, "/ids/"))
                        return asker->decline(std::move(*refusal));
                      decide_batch(context, asker, batch, verdict);
                    });
}
}  // namespace

Resource approval_batch_resource() {
  return {
      .shapes = {described<batch_choice_body>, described<batch_preview_shape>,
                 described<batch_signature_body>, described<batch_rejection_body>},
      .routes = {
          {.method = "POST",
           .pattern = "/api/v1/approval-requests/preview",
           .summary = "Read up to 1,000 requests of one kind, with what one signature for all of them covers",
           .needs = Scope::approve,
           .control = Control::free,
           .body = "BatchChoice",
           .answer = "BatchPreview",
           .read = preview_batch,
           .large_body = true,
           .by_person = true},
          {.method = "POST",
           .pattern = "/api/v1/approval-requests/approve",
           .summary = "Approve the requests of a preview with one signature",
           .needs = Scope::approve,
           .control = Control::two_people,
           .body = "BatchSignature",
           .answer = "ItemResults",
           .refusals = {Errc::digest_mismatch},
           .read = approve_batch,
           .large_body = true,
           .by_person = true},
          {.method = "POST",
           .pattern = "/api/v1/approval-requests/reject",
           .summary = "Reject or withdraw up to 1,000 requests of one kind",
           .needs = by_item(Scope::approve),
           .control = Control::free,
           .body = "BatchRejection",
           .answer = "ItemResults",
           .read = reject_batch,
           .large_body = true,
           .by_person = true},
      }};
}
}  // namespace settled
