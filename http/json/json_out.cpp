#include "http/json/json_out.hpp"

#include "domain/payouts/bank_reasons.hpp"
#include "domain/rules/risk.hpp"
#include "domain/settlements/order_fields.hpp"
#include "domain/settlements/payment_outcome.hpp"
#include "telemetry/version.hpp"
#include "text/json/json_text.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>

namespace settled {
namespace {
// Stored as a JSON object; line ends, which only a foreign writer could have put between its values, would
// break an event stream.
void append_object(std::string& out, std::string_view name, std::string_view object) {
  append_json_name(out, name);
  if (object.empty()) {
    out += "{}";
    return;
  }
  const auto start = out.size();
  out += object;
  std::replace_if(
      out.begin() + static_cast<std::ptrdiff_t>(start), out.end(),
      [](char c) { return c == '\n' || c == '\r'; }, ' ');
}

void append_order(std::string& out, const SettlementOrder& order) {
  for (const OrderField& field : order_fields()) {
    if (field.shown == OrderField::Shown::never) continue;
    const auto value = field.text(order);
    if (value.empty() && field.shown == OrderField::Shown::if_given) continue;
    if (field.form == OrderField::Form::object)
      append_object(out, field.name, value);
    else
      append_json_member(out, field.name, value);
  }
}

void append_checkpoint(std::string& out, Checkpoint checkpoint, Micros at) {
  if (at == 0) return;
  out += out.back() == '[' ? "{" : ",{";
  append_json_member(out, "name", to_string(checkpoint));
  append_json_time(out, "at", at);
  out += '}';
}

void append_failure(std::string& out, const Settlement& view, Lang lang) {
  append_json_name(out, "failure");
  if (view.failure_code.empty()) {
    out += "null";
    return;
  }
  append_failure_object(out, view, lang);
}

void append_waiting(std::string& out, const Settlement& view, Lang lang) {
  append_json_name(out, "waiting");
  if (view.waiting == Waiting::no) {
    out += "null";
    return;
  }
  out += '{';
  append_json_member(out, "for", to_string(view.waiting));
  append_json_member(out, "detail", detail_in(lang, view, view.waiting_detail));
  append_json_time(out, "release_at", view.release_at);
  // Beyond its cut-off an order does not wait for these.
  const bool ends = view.waiting == Waiting::bank || view.waiting == Waiting::liquidity || held_by_rule(view);
  append_json_time(out, "until", ends ? view.next_cut_off : 0);
  out += '}';
}

void append_links(std::string& out, const std::string& id) {
  append_json_name(out, "links");
  fmt::format_to(std::back_inserter(out),
                 R"({{"self":"/api/v1/settlements/{0}","timeline":"/api/v1/settlements/{0}/timeline"}})", id);
}
}  // namespace

void append_failure_object(std::string& out, const Settlement& view, Lang lang) {
  out += '{';
  append_json_member(out, "code", view.failure_code);
  if (view.decline != Decline::none) append_json_member(out, "decline", to_string(view.decline));
  append_json_member(out, "detail", detail_in(lang, view, view.failure_detail));
  out += '}';
}

void append_receipt(std::string& out, const Settlement& view, Lang lang) {
  const bool on_us = view.opened_as == Status::COMPLETED;  // it had an end at once
  const bool held = view.opened_as == Status::EXECUTING || on_us, failed = view.opened_as == Status::FAILED;
  const auto id = view.id.text();
  out += '{';
  append_json_member(out, "id", id);
  append_json_member(out, "status", to_string(view.opened_as));
  append_order(out, view.order);
  append_json_member(out, "reference", view.reference);
  append_json_time(out, "created_at", view.created_at);
  append_json_name(out, "checkpoints");
  out += '[';
  // An order that waits is not through its validation.
  if (held || failed) append_checkpoint(out, Checkpoint::Validation, view.created_at);
  if (held) append_checkpoint(out, Checkpoint::Lock, view.locked_at);
  if (on_us) {
    append_checkpoint(out, Checkpoint::Transfer, view.sent_at);
    append_checkpoint(out, Checkpoint::Confirm, view.confirmed_at);
    append_checkpoint(out, Checkpoint::Finalize, view.finalized_at);
  }
  out += ']';
  if (failed) {
    append_failure(out, view, lang);
  } else {
    out += ",\"failure\":null";
  }
  if (!view.opened_note.empty()) {
    out += ',';
    out += view.opened_note;
  } else {
    append_json_nullable(out, "value_date", view.value_date);
    append_json_time(out, "next_cut_off", view.next_cut_off);
    out += ",\"waiting\":null";
  }
  append_links(out, id);
  out += '}';
}

void append_receipt(std::string& out, const Settlement& s, const Viewer& viewer) {
  viewer.of_the_house() ? append_receipt(out, s, viewer.lang)
                        : append_receipt(out, for_partner(s, viewer.lang), viewer.lang);
}

void append_settlement(std::string& out, const Settlement& s, const Viewer& viewer, const Aftermath& after) {
  const Lang lang = viewer.lang;
  const auto of_partner = viewer.of_the_house() ? std::nullopt : std::optional(for_partner(s, lang));
  const Settlement& view = of_partner ? *of_partner : s;
  const auto id = view.id.text();
  out += '{';
  append_json_member(out, "id", id);
  append_json_member(out, "status", to_string(view.status));
  append_order(out, view.order);
  append_json_member(out, "flow", to_string(view.order.flow));
  append_json_nullable(out, "debit_account", view.debit_account ? view.debit_account.text() : "");
  append_json_nullable(out, "credit_account", view.credit_account ? view.credit_account.text() : "");
  if (view.order.parent) append_json_member(out, "parent", view.order.parent.text());
  if (view.order.payout.id) append_json_member(out, "payout", view.order.payout.id.text());
  if (view.returned != 0) {
    append_json_member(out, "returned", format_amount(view.returned, view.order.amount.currency));
    append_json_member(out, "return_reason", reason_in_words(view.return_reason).in(lang));
  }
  append_json_member(out, "connector", view.connector);
  append_json_member(out, "reference", view.reference);
  append_json_nullable(out, "bank_reference", view.bank_reference);
  append_json_number(out, "attempts", view.attempts);
  append_json_nullable(out, "outcome", view.last_outcome);
  append_json_member(out, "payment_outcome", to_string(outcome_of(view)));
  append_json_bool(out, "unknown", view.unknown_since != 0 && !final_status(view.status));
  append_json_name(out, "checkpoints");
  out += '[';
  const bool validated = view.locked_at != 0 || view.status == Status::FAILED;
  append_checkpoint(out, Checkpoint::Validation, validated ? view.created_at : 0);
  append_checkpoint(out, Checkpoint::Lock, view.locked_at);
  append_checkpoint(out, Checkpoint::Transfer, view.sent_at);
  append_checkpoint(out, Checkpoint::Confirm, view.confirmed_at);
  append_checkpoint(out, Checkpoint::Finalize, view.status == Status::COMPLETED ? view.finalized_at : 0);
  out += ']';
  append_failure(out, view, lang);
  append_json_nullable(out, "value_date", view.value_date);
  append_json_time(out, "next_cut_off", view.next_cut_off);
  append_waiting(out, view, lang);
  append_json_nullable(out, "compensated_by", view.compensated_by ? view.compensated_by.text() : "");
  append_json_nullable(out, "replaced_by", after.replaced_by ? after.replaced_by.text() : "");
  append_json_name(out, "actions");
  out += '[';
  for (const auto action : allowed_actions(viewer, s, after))
    append_json_string(out += out.back() == '[' ? "" : ",", action);
  out += ']';
  append_json_member(out, "trace_id", view.trace_id);
  append_json_time(out, "created_at", view.created_at);
  append_json_time(out, "locked_at", view.locked_at);
  append_json_time(out, "sent_at", view.sent_at);
  append_json_time(out, "confirmed_at", view.confirmed_at);
  append_json_time(out, "finalized_at", view.finalized_at);
  append_links(out, id);
  out += '}';
}

void append_entry(std::string& out, const EntryView& entry, Currency currency) {
  auto magnitude = format_amount(entry.amount, currency);
  if (magnitude.starts_with('-')) magnitude.erase(0, 1);
  out += '{';
  append_json_number(out, "version", entry.version);
  append_json_member(out, "journal", entry.journal);
  append_json_member(out, "amount", magnitude);
  append_json_member(out, "currency", currency.code());
  append_json_member(out, "direction", entry.amount < 0 ? "credit" : "debit");
  append_json_member(out, "balance_after", format_amount(entry.balance_after, currency));
  append_json_time(out, "at", entry.at);
  out += '}';
}

void append_sums(std::string& out, const Sums& sums) {
  out += '{';
  append_json_number(out, "count", sums.count());
  append_json_name(out, "amounts");
  out += '[';
  for (const Sum& one : sums.amounts) {
    if (out.back() != '[') out += ',';
    out += '{';
    append_json_member(out, "currency", one.currency.code());
    append_json_member(out, "amount", format_amount(one.minor, one.currency));
    append_json_number(out, "count", one.count);
    out += '}';
  }
  out += ']';
  append_json_bool(out, "more", sums.more);
}

void append_event(std::string& out, const EventView& event) {
  out += '{';
  append_json_member(out, "id", event_id(event.stream, event.seq));
  append_json_member(out, "kind", event.kind);
  append_json_member(out, "subject", event.subject);
  append_json_time(out, "at", event.at);
  append_object(out, "payload", event.payload);
  out += '}';
}

void append_health(std::string& out, const HealthReport& report, bool detailed) {
  const bool ok = std::all_of(report.items.begin(), report.items.end(), [](const auto& i) { return i.ok; });
  out += '{';
  append_json_member(out, "status", ok ? "ok" : "degraded");
  append_json_member(out, "version", this_build.version);
  append_json_member(out, "commit", this_build.commit);
  append_json_number(out, "schema", this_build.schema);
  if (detailed) {
    append_json_bool(out, "ready", report.ready);
    append_json_name(out, "items");
    out += '[';
    for (const HealthItem& item : report.items) {
      out += out.back() == '[' ? "{" : ",{";
      append_json_member(out, "name", item.name);
      append_json_bool(out, "ok", item.ok);
      append_json_member(out, "detail", item.detail);
      out += '}';
    }
    out += ']';
    append_json_number(out, "in_flight", report.in_flight);
    append_json_number(out, "unknown", report.unknown);
    append_json_number(out, "recovering", report.recovering);
  }
  out += '}';
}

void append_page_end(std::string& out, std::string_view next) {
  out += ']';
  append_json_nullable(out, "next_cursor", next);
  out += '}';
}
}  // namespace settled
