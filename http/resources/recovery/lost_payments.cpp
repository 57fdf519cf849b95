// The list of a recovery, and the lost payments that the nodes have kept.
#include "http/call.hpp"
#include "http/resources/resources.hpp"
#include "http/tasks.hpp"

#include <algorithm>

namespace settled {
namespace {
constexpr std::size_t lost_shown_max = 100'000;

void lost_payment_shape(Shape out, const LostPayment& lost) {
  const SeenPayment& seen = lost.seen;
  out.named("LostPayment");
  out.text("id", seen.id_text(), {"The id that it had. The obligations of a netting share one."});
  out.text("kind", to_string(seen.kind),
           {.says = "gap: a node has failed to keep payments until then, so any may be lost.",
            .one_of = "transfer|netted|row|gap"});
  out.text("state", to_string(lost.state),
           {.says = "left: a payroll's row that its rail may have paid. The others are of transfers.",
            .one_of = "missing|waiting|made_again|waived|left"});
  out.time("at", seen.at);
  out.money(seen.amount);
  out.text("client", seen.client);
  out.text_or_null("idempotency_key", seen.job ? "" : seen.key);
  out.text_or_null("name", seen.name,
                   {"Its transfer_id, obligation_id or row's reference; of a refund, its payment."});
  out.text("reference", seen.reference, {"Ours, as a statement shows it. Of a gap: its file and line."});
  out.id_or_null("debit_account", seen.debit);
  out.id_or_null("credit_account", seen.credit);
  out.text_or_null("payer", seen.payer, {"Masked."});
  out.text_or_null("payee", seen.payee, {"Masked."});
  out.id_or_null("job", seen.job);
  out.number_or_null("row", static_cast<bool>(seen.job), seen.row);
  out.id_or_null("again", lost.again,
                 {"What has come in its place. Of a missing one: an equal payment that may have."});
}

void lost_item_shape(Shape out, const LostItem& item, Lang lang) {
  out.named("LostItem");
  out.text("id", item.id, {"A record recovery_decision names it so. That of a line is its break."});
  out.text("kind", to_string(item.kind),
           {.says = "control: a lost freeze or sanctions list. sent: a kept payment that no statement shows "
                    "yet. order: unsent in the backup. statement: an account that lacks one.",
            .one_of = "control|record|line|transfer|sent|order|statement|warning"});
  out.text("what", item.what.in(lang));
  out.only_if(item.amount.minor != 0).money({std::abs(item.amount.minor), item.amount.currency});
  out.id_or_null("account", item.account,
                 {"The customer's account that pays or receives it, if it is known."});
  out.flag("can_be_replayed", item.can_be_replayed);
  out.flag("can_be_booked", item.can_be_booked);
  out.text_or_null("skipped_because", item.skipped_because, {"Why the last decision could not end it."});
}

void lost_payments_shape(Shape out, const LostFound& found, Lang lang) {
  const auto shown = std::span(found.all).first(std::min(found.all.size(), lost_shown_max));
  out.named("LostPayments");
  out.list("data", shown, [&](const LostPayment& one) { lost_payment_shape(out, one); });
  out.json("next_cursor", "null", {.more = R"({"type":"null"})"});
  out.number("missing", std::ranges::count(found.all, LostState::missing, &LostPayment::state));
  out.number("not_shown", std::ssize(found.all) - std::ssize(shown), {"Those beyond the first 100,000."});
  const auto items = std::span(found.list.all).first(std::min(found.list.all.size(), lost_shown_max));
  out.list("items", items, [&](const LostItem& one) { lost_item_shape(out, one, lang); },
           {"All that is still unexplained."});
  out.number("items_not_shown", std::ssize(found.list.all) - std::ssize(items));
  out.text_or_null("hold", found.list.hold,
                   {"The name of the merchant_hold. Its approved removal is the sign-off."});
  out.text_or_null("next_step", found.list.next_step().in(lang));
}

Task list_lost_payments(Call& call) {
  query_of(call);
  return ask_for_much<LostFound>(&FrontActors::bookkeeper, ReadLostPayments{},
                                 [](PendingRequest& asker, const LostFound& found) {
                                   answer_with(asker, 200, lost_payments_shape, found, asker.lang);
                                 });
}
}  // namespace

Resource lost_payment_resource() {
  return {.shapes = {described<lost_payments_shape>},
          .routes = {{.method = "GET",
                      .pattern = "/api/v1/lost-payments",
                      .summary = "What a restore has left unexplained, and the lost payments that were kept",
                      .needs = Scope::operations_read,
                      .answer = "LostPayments",
                      .read = list_lost_payments}}};
}
}  // namespace settled
