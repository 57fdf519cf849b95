#include "http/resources/payouts/payout_json.hpp"

#include "api/payouts.hpp"
#include "domain/payouts/bank_reasons.hpp"
#include "domain/payouts/beneficiary.hpp"
#include "domain/payouts/payout.hpp"
#include "domain/settlements/allowed.hpp"
#include "domain/settlements/kinds.hpp"
#include "http/answers.hpp"
#include "http/json/json_out.hpp"
#include "http/list_filter.hpp"
#include "text/catalogue/payouts.hpp"
#include "text/json/json_text.hpp"

namespace settled {
namespace {

void terms_rows(Shape out, const SettlementOrder& order, std::int64_t amount, Micros created_at) {
  const auto address = PostalAddress::from(order.payout.address);
  out.amount("amount", amount, order.amount.currency);
  out.currency(order.amount.currency);
  JsonObject beneficiary;
  for (const auto& [name, value] :
       {std::pair("name", &order.payee.name),
        {order.payee.id.type == IdType::IBAN ? "iban" : "account_number", &order.payee.id.id},
        {"bank", &order.payee.bank},
        {"clearing_number", &order.payout.clearing_number},
        {"street", &address.street},
        {"postcode", &address.postcode},
        {"town", &address.town},
        {"country", &address.country}})
    if (!value->empty()) beneficiary.text(name, *value);
  out.json("beneficiary", beneficiary.done(), {.as = "Beneficiary"});
  out.text_or_null("purpose", order.purpose);
  out.text("method", to_string(order.method), {.as = "Method"});
  out.time("created_at", created_at);
}

/// A replay may have another beneficiary. The newest slice that has paid names it; without one, the newest.
const SettlementOrder& terms_in_force(const PayoutView& payout) {
  const auto paid = std::find_if(payout.rbegin(), payout.rend(), std::mem_fn(&SliceView::has_paid));
  return (paid == payout.rend() ? payout.back() : *paid).settlement().order;
}

void payout_head_rows(Shape out, const Settlement& first, const SettlementOrder& terms, PayoutState state) {
  const SettlementOrder& order = first.order;
  out.text("id", order.payout.id.text(), {.like = "out_01m7z0ved7fa29z9vrpd70s9f6"});
  out.text("status", to_string(state),
           {.one_of = "PENDING|PROCESSING|COMPLETED|PARTIAL|FAILED|CANCELLED|RETURNED"});
  out.text("account", first.debit_account.text());
  terms_rows(out, terms, order.payout.amount, first.created_at);
  out.id_or_null("repeats", order.repeats,
                 {"A payout with the same account, reference, amount and beneficiary that was open or paid "
                  "when this one came."});
  out.text_or_null("reference", order.obligation_id);
  out.json("metadata", order.metadata);
}

void slice_route_rows(Shape out, const FiledPayment& filed, Lang lang) {
  out.text("connector", filed.settlement->connector);
  out.text("treasury_account", filed.settlement->credit_account.text());
  out.id_or_null("file", filed.file);
  out.text_or_null("at_bank", filed.file ? to_string(filed.status) : "",
                   {.one_of = "filed|accepted|paid|rejected|disputed|withdrawn|lost|doubted"});
  out.text_or_null("bank_words", filed.status == FiledStatus::withdrawn ? "" : filed.words);
  const auto& answer = filed.recall_answer;
  out.text_or_null("recall",
                   !filed.recalled                        ? ""
                   : answer == "RJCR"                     ? "refused"
                   : answer == "CNCL" || answer == "ACCR" ? "granted"
                                                          : "asked",
                   {.one_of = "asked|granted|refused"});
  out.text_or_null("recall_reason",
                   filed.recall_code.empty() ? "" : reason_in_words(filed.recall_code).in(lang));
}

std::string slice_detail(const Settlement& s, Lang lang) {
  if (s.returned != 0) return return_in_words(s).in(lang);
  if (s.compensated_by) return say_payout("slice_compensated", s.compensated_by.text()).in(lang);
  if (!s.failure_code.empty()) return detail_in(lang, s, s.failure_detail);
  return s.waiting == Waiting::no ? "" : detail_in(lang, s, s.waiting_detail);
}

void slice_shape(Shape out, const SliceView& slice, const Viewer& viewer) {
  const SettlementPtr seen = as_seen(viewer, slice.filed.settlement);
  const Settlement& s = seen;
  out.named("Slice", "A settlement. Only the institution sees connector and what follows it.");
  out.text("id", s.id.text());
  out.text_or_null("payout", is_slice(s.order) ? s.order.payout.id.text() : "",
                   {"Null, as status is, for an order between banks in a file."});
  out.text_or_null(
      "status", to_string(slice.status),
      {.one_of = "pending|queued|sent|unknown|settled|failed|cancelled|returned|partly_returned"});
  outcome_row(out, outcome_of(s));
  stage_row(out, stage_of(outcome_of(s), s));
  terms_rows(out, s.order, s.order.amount.minor, s.created_at);
  out.text("end_to_end_id", s.reference);
  out.text_or_null("bank_reference", s.bank_reference);
  out.id_or_null("follows", s.order.parent, {"The part whose place it has taken."});
  out.flag("followed", slice.followed);
  out.flag("dead_letter", !slice.followed && is_dead_letter(s), {"It can be dismissed."});
  out.flag("replayable", !slice.followed && !cannot_replay(s));
  out.text_or_null("stopped", to_string(s.stopped),
                   {.says = "Why it is not sent any more.",
                    .one_of = "replaced|superfluous|restored|compliance|recalled|dismissed"});
  out.text_or_null("waiting", to_string(s.waiting), {.one_of = "window|liquidity|compliance|bank"});
  reasons_row(out, "waiting_reasons", s);
  out.text_or_null("detail", slice_detail(s, viewer.lang), {"Why it waits, has failed or has come back."});
  out.text_or_null("failure_code", s.failure_code);
  const bool was_refused =
      slice.filed.status == FiledStatus::rejected || slice.filed.status == FiledStatus::doubted;
  out.text_or_null("reason_code", was_refused && s.returned == 0 ? slice.filed.code : s.return_reason,
                   {.like = "AC04"});
  out.amount("returned", s.returned, s.order.amount.currency);
  out.time("finalized_at", s.finalized_at);
  out.only_if(viewer.of_the_house()).flag("recallable", slice.can_be_recalled());
  if (const Shape ours = out.only_if(viewer.of_the_house())) slice_route_rows(ours, slice.filed, viewer.lang);
}

}  // namespace

void payout_receipt_shape(Shape out, const Settlement& first) {
  out.named("Payout", "The receipt of a new one lacks outcome, final, slices and the sums.");
  payout_head_rows(out, first, first.order,
                   holds_nothing(first.opened_as) ? PayoutState::PENDING : PayoutState::PROCESSING);
}

void payout_shape(Shape out, const PayoutView& payout, const Viewer& viewer) {
  const Settlement& first = payout.at(0).settlement();
  std::int64_t paid = 0, returned = 0, fee = 0;
  out.named("Payout", "The receipt of a new one lacks outcome, final, slices and the sums.");
  payout_head_rows(out, first, terms_in_force(payout), payout_state(payout));
  outcome_row(out, outcome_of(payout));
  stage_row(out, stage_of_payout(payout));
  out.flag("final", open_slice_of(payout) == nullptr, {"Only a return or a replay can change it."});
  out.list("slices", payout, with(slice_shape, viewer));
  for (const SliceView& slice : payout) {
    const Settlement& s = slice.settlement();
    if (s.status != Status::COMPLETED || s.compensated_by) continue;
    paid += s.order.amount.minor;
    returned += s.returned;
    fee += s.fee;
  }
  out.amount("paid", paid, first.order.amount.currency);
  out.amount("returned", returned, first.order.amount.currency);
  out.amount("fee", fee, first.order.amount.currency);
  const auto unsent =
      std::ranges::find_if(payout, [](const SliceView& one) { return !cannot_cancel(one.settlement()); });
  payment_actions_row(out, unsent == payout.end() ? first : unsent->settlement(), false);
}

void answer_slices(PendingRequest& asker, const SlicePage& page) {
  answer_page(asker, page.items, page.next, with(slice_shape, asker.viewer));
}

std::string_view stage_of_payout(const PayoutView& payout) {
  const SliceView* open = open_slice_of(payout);
  return stage_of(outcome_of(payout), (open ? *open : payout.back()).settlement());
}

}  // namespace settled
