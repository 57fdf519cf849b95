#include "http/json/json_out.hpp"

#include "domain/payouts/bank_reasons.hpp"
#include "domain/rules/risk.hpp"
#include "domain/settlements/allowed.hpp"
#include "domain/settlements/order_fields.hpp"
#include "domain/settlements/payment_outcome.hpp"
#include "domain/settlements/reasons.hpp"
#include "domain/settlements/tries.hpp"
#include "http/list_filter.hpp"
#include "telemetry/version.hpp"
#include "text/json/json_text.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>

namespace settled {
namespace {

/// The table of these fields has their schemas.
void order_rows(Shape out, const SettlementOrder& order) {
  for (const OrderField& field : order_fields()) {
    if (field.shown == OrderField::Shown::never) continue;
    const auto value = field.text(order);
    const Shape row = out.only_if(!value.empty() || field.shown == OrderField::Shown::always);
    if (field.form == OrderField::Form::object)
      row.json(field.name, value);
    else
      row.text(field.name, value);
  }
}

/// Those that it has passed. A receipt shows none beyond `last`.
void checkpoints_row(Shape out, const Settlement& s, bool validated, Checkpoint last) {
  using enum Checkpoint;
  using Passed = std::pair<Checkpoint, Micros>;
  std::array<Passed, 5> passed;
  std::size_t count = 0;
  for (const Passed& one : {Passed(Validation, validated ? s.created_at : 0),
                            {Lock, s.locked_at},
                            {Transfer, s.sent_at},
                            {Confirm, s.confirmed_at},
                            {Finalize, s.finalized_at}}) {
    if (one.second != 0) passed.at(count++) = one;
    if (one.first == last) break;
  }
  out.list("checkpoints", std::span(passed).first(count), [&](const Passed& one) {
    out.named("Checkpoint");
    out.text("name", to_string(one.first), {.one_of = "Validation|Lock|Transfer|Confirm|Finalize"});
    out.time("at", one.second);
  });
}

void waiting_shape(Shape out, const Settlement& view, Lang lang) {
  out.text("for", to_string(view.waiting), {.one_of = "window|liquidity|compliance|bank"});
  out.text("detail", detail_in(lang, view, view.waiting_detail));
  const Shape times = out.only_if(true);  // the stored note of a receipt may lack them
  reasons_row(times, "reasons", view);
  times.time("release_at", view.release_at);
  times.time("until", expiry_of(view));
}

void schedule_rows(Shape out, const Settlement& view, bool waits, Lang lang) {
  out.text_or_null("value_date", view.value_date,
                   {.says = "The business day that it counts for.", .format = "date"});
  out.time("next_cut_off", view.next_cut_off);
  out.object_or_null("waiting", waits, with(waiting_shape, view, lang),
                     {.says = "What the order waits for. It holds funds only where it waits for its bank.",
                      .as = "Waiting"});
}

}  // namespace

void reasons_row(Shape out, const char* name, const Settlement& view) {
  static const std::string kinds = [] {
    std::string all;
    for (const ReasonRow& row : reason_rows) all.append(all.empty() ? "" : "|").append(row.name);
    return all;
  }();
  out.list(name, view.reasons,
           [&](const Reason& one) {
             out.named("Reason");
             out.text("kind", row_of(one.kind).name, {.one_of = kinds.c_str()});
             out.text("subject", one.subject,
                      {"What it is about, such as an account or a rule. It may be empty."});
           },
           {"Why the order waits. A participant sees only the reasons that are not private."});
}

void failure_row(Shape out, std::string_view code, Decline decline, std::string_view detail) {
  const auto rows = [&] {
    out.text("code", code);
    out.only_if(decline != Decline::none)
        .text("decline", to_string(decline),
              {.says = "Why a wallet operator or a bank did not pay, if it has said so.",
               .one_of = "no_funds|wrong_pin|limit|no_wallet|refused_by_customer|not_approved_in_time|"
                         "operator_closed|compliance"});
    out.text("detail", detail);
  };
  out.object_or_null("failure", !code.empty(), rows, {.as = "Failure"});
}

void failure_row(Shape out, bool has_failed, const Settlement& view, Lang lang) {
  if (!has_failed || view.failure_code.empty()) return failure_row(out, "", Decline::none, "");
  failure_row(out, view.failure_code, view.decline, detail_in(lang, view, view.failure_detail));
}

void links_row(Shape out, const std::string& self) {
  out.object("links", [&] {
    out.named("Links");
    out.text("self", self);
    out.text("timeline", self + "/timeline");
  });
}

void receipt_shape(Shape out, const Settlement& s, const Viewer& viewer) {
  const auto of_partner = viewer.of_the_house() ? std::nullopt : std::optional(for_partner(s, viewer.lang));
  const Settlement& view = of_partner ? *of_partner : s;
  const bool on_us = view.opened_as == Status::COMPLETED;  // it had an end at once
  const bool held = view.opened_as == Status::EXECUTING || on_us, failed = view.opened_as == Status::FAILED;
  const auto id = view.id.text();
  out.named("Receipt", "What the first commit recorded; a replay is equal byte for byte.");
  out.text("id", id);
  out.text("status", to_string(view.opened_as),
           {.says = "COMPLETED at once: both banks have their accounts here.",
            .one_of = "EXECUTING|FAILED|PENDING|VALIDATING|COMPLETED"});
  order_rows(out, view.order);
  out.text("reference", view.reference);
  out.time("created_at", view.created_at);
  // An order that waits is not through its validation.
  checkpoints_row(out, view, held || failed,
                  on_us  ? Checkpoint::Finalize
                  : held ? Checkpoint::Lock
                         : Checkpoint::Validation);
  failure_row(out, failed, view, viewer.lang);
  out.stored_members(view.opened_note);  // these rows, as they were then
  schedule_rows(out.only_if(view.opened_note.empty()), view, false, viewer.lang);
  links_row(out, "/api/v1/settlements/" + id);
}

void settlement_shape(Shape out, const Settlement& s, const Viewer& viewer, const Aftermath& after) {
  const Lang lang = viewer.lang;
  const auto of_partner = viewer.of_the_house() ? std::nullopt : std::optional(for_partner(s, lang));
  const Settlement& view = of_partner ? *of_partner : s;
  const auto id = view.id.text();
  out.named("Settlement");
  out.text("id", id);
  out.text("status", to_string(view.status), {.as = "Status"});
  order_rows(out, view.order);
  stage_row(out, stage_of(outcome_of(view), view));
  out.text("flow", to_string(view.order.flow));
  out.id_or_null("debit_account", view.debit_account);
  out.id_or_null("credit_account", view.credit_account);
  out.only_if(static_cast<bool>(view.order.parent))
      .text("parent", view.order.parent.text(), {"The settlement that this one follows or refunds."});
  out.only_if(static_cast<bool>(view.order.payout.id))
      .text("payout", view.order.payout.id.text(), {"Of which it is a part."});
  if (const Shape part = out.only_if(view.returned != 0)) {
    part.amount("returned", view.returned, view.order.amount.currency);
    part.text("return_reason", reason_in_words(view.return_reason).in(lang));
  }
  out.text("connector", view.connector);
  out.text("reference", view.reference);
  out.text_or_null("bank_reference", view.bank_reference);
  out.number("attempts", view.attempts);
  out.text_or_null("outcome", view.last_outcome, {"The bank's last answer."});
  out.text("payment_outcome", to_string(outcome_of(view)),
           {.says = "What other kinds call outcome.", .as = "Outcome"});
  out.flag("unknown", view.unknown_since != 0 && !final_status(view.status),
           {"The bank has given no verdict: it may have paid. We keep asking; do not send a new order."});
  checkpoints_row(out, view, view.locked_at != 0 || view.status == Status::FAILED,
                  view.status == Status::COMPLETED ? Checkpoint::Finalize : Checkpoint::Confirm);
  failure_row(out, true, view, lang);
  schedule_rows(out, view, view.waiting != Waiting::no, lang);
  out.id_or_null("compensated_by", view.compensated_by, {"The entry that gave the money back."});
  out.id_or_null("replaced_by", after.replaced_by, {"The same order, sent after this one had ended unpaid."});
  out.texts("actions", allowed_actions(viewer, s, after),
            {.says = "What you may ask for now.",
             .one_of = "cancel|retry|resolve|book|compensate|decide|say_booked"});
  out.text("trace_id", view.trace_id);
  out.time("created_at", view.created_at);
  out.time("locked_at", view.locked_at);
  out.time("sent_at", view.sent_at);
  out.time("confirmed_at", view.confirmed_at);
  out.time("finalized_at", view.finalized_at);
  links_row(out, "/api/v1/settlements/" + id);
}

void payment_actions_row(Shape out, const Settlement& newest, bool is_refundable) {
  std::vector<std::string_view> actions;
  if (!cannot_cancel(newest)) actions.emplace_back("cancel");
  if (newest.order.flow == Flow::disbursement && !cannot_retry(newest) && !ended_as_paid_before(newest))
    actions.emplace_back("retry");
  if (is_refundable) actions.emplace_back("refund");
  out.texts("actions", actions,
            {.says = "What its state allows now. Each needs the scope transfers:write.",
             .one_of = "cancel|retry|refund"});
}

void entry_shape(Shape out, const EntryView& entry, Currency currency) {
  auto magnitude = format_amount(entry.amount, currency);
  out.named("Entry");
  if (magnitude.starts_with('-')) magnitude.erase(0, 1);
  out.number("version", entry.version);
  out.text("journal", entry.journal);
  out.text("amount", magnitude, {.as = "AmountText"});
  out.currency(currency);
  out.text("direction", entry.amount < 0 ? "credit" : "debit", {.one_of = "debit|credit"});
  out.amount("balance_after", entry.balance_after, currency);
  out.time("at", entry.at);
  out.text_or_null("counterparty", entry.counterparty,
                   {"The other side of its payment. On an account of the institution: payer and payee."});
  out.text_or_null("reference", entry.reference, {"Of its payment or its deposit."});
}

void sums_shape(Shape out, const Sums& sums) {
  out.named("Sums");
  out.number("count", sums.count());
  out.list("amounts", sums.amounts, [&](const Sum& one) {
    out.currency(one.currency);
    out.amount("amount", one.minor, one.currency);
    out.number("count", one.count);
  });
  out.flag("more", sums.more, {"There are more. Counting stops at 100,000."});
}

void event_shape(Shape out, const EventView& event) {
  out.named("Event");
  out.text("id", event_id(event.stream, event.seq), {.like = "0-17"});
  out.text("kind", event.kind, {.like = "settlement.completed"});
  out.text("subject", event.subject);
  out.time("at", event.at);
  out.json("payload", event.payload);
  out.only_if(!event.about.empty())
      .text("about", event.about, {"In the audit log: the name of its account, or who pays whom."});
  out.only_if(!event.sentence.empty())
      .text("sentence", event.sentence, {"In the timeline of a payment: what has happened, for people."});
}

void stored_shape(Shape out, std::string_view object) {
  const auto first = object.find('{') + 1;
  out.stored_members(object.substr(first, object.rfind('}') - first));
}

}  // namespace settled
