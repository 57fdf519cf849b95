// How a key ends. A plain revocation names what the key has made, which goes on. One for theft ends that,
// too.
#include "api/webhooks.hpp"
#include "http/json/body.hpp"
#include "http/resources/resources.hpp"
#include "http/resources/setup/keys.hpp"
#include "http/tasks.hpp"
#include "text/catalogue/controls.hpp"

#include <set>

namespace settled {
namespace {
struct Revocation {
  Caller caller = {};
  std::string key = {};
  std::optional<Micros> stolen_since = {};
  bool dry_run = false;
  Micros now = 0;

  bool ends_all() const { return stolen_since && !dry_run; }
};

/// What was made with the key.
struct Offspring {
  KeyRevoked in_ledger;
  std::vector<Webhook> webhooks;
  std::vector<BulkJob> files = {};
  std::set<SettlementId> orders = {}, sent_orders = {}, paid_orders = {};
  std::vector<SettlementId> to_recall = {};
  std::set<SettlementId> to_cancel = {};

  std::vector<AccessKey> living_keys(const Revocation& asked) const {
    std::vector<AccessKey> keys;
    for (const auto& one : in_ledger.made.keys)
      if (one.key.id != asked.key && !one.key.has_ended(asked.now)) keys.push_back(one.key);
    return keys;
  }
};
using ShowOffspring = void (*)(PendingRequest&, const Revocation&, const Offspring&);

void record_name_shape(Shape out, const Record& record) {
  out.named("RecordName");
  out.text("kind", record.kind);
  out.text("name", record.name);
}

void offspring_shape(Shape out, const Revocation& asked, const Offspring& found) {
  const MadeWithKey& made = found.in_ledger.made;
  // Records name only their client, so they would all stand in a list that has no beginning.
  const auto if_stolen = [&](const auto& all) {
    return std::span(all).first(asked.stolen_since ? all.size() : 0);
  };
  std::vector<BulkId> files;
  std::ranges::transform(found.files, std::back_inserter(files), &BulkJob::id);
  out.named("MadeWithKey");
  out.text("key", asked.key);
  out.flag("all_ended", asked.ends_all(), {"False: what is listed goes on."});
  out.list("keys", found.living_keys(asked), with(key_shape, 0, asked.now, ""),
           {"Its successors, and the keys that they have made, as they were before this request."});
  out.list("webhooks", found.webhooks,
           [&](const Webhook& one) {
             out.text("id", one.id.text());
             out.text("origin", origin_of(one));
             out.text("state", to_string(one.state));
           },
           {"One that they have made is removed. One that they have changed is disabled."});
  out.texts("identities", if_stolen(made.identities));
  out.texts("invitations", if_stolen(made.invitations), {"Their links end. Passkeys are among the keys."});
  out.list("proposals", if_stolen(made.proposals), record_name_shape);
  out.texts("actions", if_stolen(found.in_ledger.actions),
            {"Requests that wait for approval, which are cancelled."});
  out.texts("files", files, {"Files of payments that they have uploaded or signed. They are stopped."});
  out.list("changes", made.changes, record_name_shape,
           {"Other records that they have changed or approved. These stay: read them."});
  out.texts(
      "waiting_orders", found.orders,
      {"Unpaid orders that these clients have sent, replayed or approved since then. They are recalled."});
  out.texts("sent_orders", found.sent_orders,
            {"Those of them that may have left already, and end as their banks say."});
  out.texts("paid_orders", found.paid_orders,
            {"Their parts of payouts and collections at banks that are paid. What comes back of them is not "
             "sent again."});
}

void show_in_body(PendingRequest& asker, const Revocation& asked, const Offspring& found) {
  answer_with(asker, 200, offspring_shape, asked, found);
}

void show_in_headers(PendingRequest& asker, const Revocation& asked, const Offspring& found) {
  auto response = json_response(204);
  const auto name_all = [&](const char* header, const auto& things, auto id_of) {
    constexpr std::size_t named_max = 50;
    std::string ids;
    for (const auto& one : std::span(things).first(std::min(things.size(), named_max)))
      ids.append(ids.empty() ? "" : ", ").append(id_of(one));
    if (!ids.empty()) response.headers.emplace_back(header, std::move(ids));
  };
  name_all("Left-Keys", found.living_keys(asked), [](const AccessKey& key) { return key.id; });
  name_all("Left-Webhooks", found.webhooks, [](const Webhook& one) { return one.id.text(); });
  asker.answer(std::move(response));
}

/// All at once, so that few commits take them. One that cannot be cancelled may have left.
void cancel_orders(const FrontContext& context, const PendingPtr& asker, const Revocation& asked,
                   const std::shared_ptr<Offspring>& found) {
  const auto& open = found->to_cancel;
  if (open.empty()) return show_in_body(*asker, asked, *found);
  const auto unanswered = std::make_shared<std::size_t>(open.size());
  const auto reason = say_control("key_was_stolen", asked.key).in(Lang::en);
  for (const SettlementId id : open)
    context.ask_besides<ActionAnswered>(&FrontActors::intake, CancelSettlement{asked.caller, id, reason},
                                        asker, [=](PendingRequest& t, const ActionAnswered* answer) {
                                          if (!answer || answer->refusal.code != Errc::ok)
                                            found->sent_orders.insert(id);
                                          if (--*unanswered == 0) show_in_body(t, asked, *found);
                                        });
}

/// In portions, so that other clients' orders get commits in between.
void recall_orders(const FrontContext& context, const PendingPtr& asker, const Revocation& asked,
                   const std::shared_ptr<Offspring>& found) {
  constexpr std::ptrdiff_t portion = 500;
  auto& rest = found->to_recall;
  const auto first = rest.end() - std::min(std::ssize(rest), portion);
  RevokeStolenKey some{asked.caller, asked.key, found->in_ledger.made.keys.front().since};
  some.further_orders.assign(first, rest.end());
  rest.erase(first, rest.end());
  context.ask<KeyRevoked>(&FrontActors::ledger, some, asker, [=](PendingRequest&, const KeyRevoked& stopped) {
    found->to_cancel.insert(stopped.still_open.begin(), stopped.still_open.end());
    if (found->to_recall.empty()) return cancel_orders(context, asker, asked, found);
    recall_orders(context, asker, asked, found);
  });
}

void follow_orders(const FrontContext& context, const PendingPtr& asker, const Revocation& asked,
                   const std::shared_ptr<Offspring>& found) {
  const KeyRevoked& first = found->in_ledger;
  found->orders.insert(first.waiting_orders.begin(), first.waiting_orders.end());
  FindHandledOrders question{.clients = {}, .since = first.made.keys.front().since};
  for (const auto& stolen : first.made.keys) question.clients.push_back(stolen.key.client);
  context.ask<HandledOrders>(
      &FrontActors::payouts, question, asker,
      [=](PendingRequest& t, const HandledOrders& handled) {
        for (const auto& one : handled.all)
          if (found->in_ledger.made.is_by_thief(one.client, one.at) &&
              (one.paid ? found->paid_orders : found->orders).insert(one.order).second)
            found->to_recall.push_back(one.order);
        if (!asked.ends_all()) return show_in_body(t, asked, *found);
        recall_orders(context, asker, asked, found);
      },
      &FrontLimits::job_max);
}

bool has_signed(const MadeWithKey& thief, const BulkView& file, Micros now) {
  const BulkJob& job = file.job;
  for (const auto& [client, until] : file.further_signatures)
    if (thief.could_act_as(client, job.uploaded_at, until)) return true;
  // A file that a system has uploaded does not say when its first person has signed.
  const Micros signed_by = job.first_person == job.uploaded_by ? job.uploaded_at
                           : job.approved_at != 0              ? job.approved_at
                                                               : now;
  return thief.is_by_thief(job.uploaded_by, job.uploaded_at) ||
         thief.could_act_as(job.first_person, job.uploaded_at, signed_by) ||
         thief.is_by_thief(job.approved_by, job.approved_at);
}

/// Stops the files from this place on. One that is being checked is refused at the end of its check.
void halt_files(const FrontContext& context, const PendingPtr& asker, const Revocation& asked,
                const std::shared_ptr<Offspring>& found, std::size_t place) {
  if (!asked.ends_all() || place == found->files.size()) return follow_orders(context, asker, asked, found);
  const BulkJob& job = found->files[place];
  const ChangeBulk halt{.job = job.id,
                        .step = BulkStep::stop,
                        .caller = asked.caller,
                        .note = say_control("key_was_stolen", asked.key)};
  context.ask<BulkFound>(
      &FrontActors::bulk, halt, asker,
      [=](PendingRequest&, const BulkFound&) { halt_files(context, asker, asked, found, place + 1); },
      &FrontLimits::job_max);
}

void follow_files(const FrontContext& context, const PendingPtr& asker, const Revocation& asked,
                  const std::shared_ptr<Offspring>& found, Uuid before = {}) {
  const ListBulks page_of_all{.before = before, .limit = 200, .after_changes = true};
  context.ask<BulkPage>(
      &FrontActors::bulk, page_of_all, asker,
      [=](PendingRequest&, const BulkPage& page) {
        for (const BulkView& one : page.items)
          if ((one.job.state == BulkState::CHECKING || next(one.job.state, BulkStep::stop)) &&
              has_signed(found->in_ledger.made, one, asked.now))
            found->files.push_back(one.job);
        if (page.next) return follow_files(context, asker, asked, found, page.next);
        halt_files(context, asker, asked, found, 0);
      },
      &FrontLimits::job_max);
}

/// Keys end first, so that they make no further webhook. If a later step fails, the request can be
/// repeated.
void follow_offspring(const FrontContext& context, const PendingPtr& asker, const Revocation& asked,
                      ShowOffspring show) {
  const RevokeStolenKey request{asked.caller, asked.key,
                                asked.stolen_since ? std::max<Micros>(*asked.stolen_since, 1) : 0,
                                !asked.ends_all()};
  context.ask<KeyRevoked>(
      &FrontActors::ledger, request, asker, [=](PendingRequest&, const KeyRevoked& revoked) {
        context.ask_besides<WebhookPage>(
            &FrontActors::webhooks, EndWebhooksOfKeys{revoked.made.keys, request.only_list}, asker,
            [=](PendingRequest& t, const WebhookPage* page) {
              if (!page) return asked.stolen_since ? t.fail(NoAnswer::away) : show(t, asked, {revoked, {}});
              if (asked.ends_all())
                for (const Webhook& one : page->items)
                  note_webhook(context, asked.caller,
                               one.state == WebhookState::removed ? "webhook.removed" : "webhook.changed",
                               one);
              const auto found = std::make_shared<Offspring>(Offspring{revoked, page->items});
              if (!asked.stolen_since) return show(t, asked, *found);
              follow_files(context, asker, asked, found);
            });
      });
}

Task revoke_key(const Call& call, Revocation asked, ShowOffspring show) {
  asked.caller = call.acting();
  asked.now = call.now;
  Task task = [=](FrontContext context, const PendingPtr& asker) {
    if (asked.stolen_since || asked.dry_run) return follow_offspring(context, asker, asked, show);
    const ChangeRecord removal{.caller = asked.caller,
                               .kind = std::string(key_type.name),
                               .name = asked.key,
                               .value = {},
                               .reason = "revoked"};
    context.ask<RecordsFound>(&FrontActors::ledger, removal, asker,
                              [=](PendingRequest& t, const RecordsFound& found) {
                                if (!found.refusals.empty())
                                  return t.refuse(problem_of(found.refusals, MoneyState::untouched));
                                follow_offspring(context, asker, asked, show);
                              });
  };
  return with_key(
      call.client(), asked.key, [task](const auto&...) { return task; }, asked.stolen_since || asked.dry_run);
}

Task revoke_plainly(Call& call) {
  const auto id = name_in_path(call);
  return call.errors.empty() ? revoke_key(call, {.key = id}, show_in_headers) : Task();
}

Revocation revocation_body(Body& in, const std::string& key, Micros now) {
  in.named("KeyRevocation");
  const auto since = in.text(
      "stolen_since", false,
      {.says =
           "A day or a time. What the key has made since then ends with it. The key may be revoked already.",
       .like = "2026-12-24T18:00:00Z"});
  Revocation asked{.key = key, .dry_run = in.flag("dry_run", {"Only the list: nothing ends."})};
  if (!since) return asked;
  asked.stolen_since = time_from(*since);
  if (!asked.stolen_since)
    in.refuse_word("stolen_since", *since, say_request("day_or_time"));
  else if (*asked.stolen_since > now)
    in.refuse("stolen_since", Errc::invalid_value, say_control("stolen_since_future"),
              say_request("day_or_time"));
  return asked;
}

Task revoke_as_asked(Call& call) {
  const auto id = name_in_path(call);
  const auto asked = read_body<revocation_body>(call, id, call.now);
  return asked && call.errors.empty() ? revoke_key(call, *asked, show_in_body) : Task();
}
}  // namespace

Resource key_revocation_resource() {
  const std::vector refusals{Errc::not_found, Errc::already_resolved, Errc::illegal_transition};
  return {
      .shapes = {described<revocation_body>, described<offspring_shape>},
      .routes = {
          {.method = "POST",
           .pattern = "/api/v1/keys/{name}/revoke",
           .summary = "Revoke a key and list what it has made; for a stolen key, end that too",
           .needs = or_own(Scope::clients_write),
           .control = Control::free,
           .body = "KeyRevocation",
           .answer = "MadeWithKey",
           .refusals = refusals,
           .read = revoke_as_asked},
          {.method = "DELETE",
           .pattern = "/api/v1/keys/{name}",
           .summary = "Revoke a key at once; the headers Left-Keys and Left-Webhooks name what it has made",
           .needs = or_own(Scope::clients_write),
           .control = Control::free,
           .status = 204,
           .refusals = refusals,
           .read = revoke_plainly},
      }};
}
}  // namespace settled
