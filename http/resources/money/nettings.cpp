// Nettings: book the net positions of a set of obligations, or show what would happen. Every figure names the
// obligations that it was made of.
#include "api/idempotency.hpp"
#include "domain/nettings/gridlock.hpp"
#include "http/call.hpp"
#include "http/json/json_in_operating.hpp"
#include "http/resources/operating/work_lists.hpp"
#include "http/resources/resources.hpp"
#include "http/resources/settling/netting_json.hpp"
#include "http/tasks.hpp"
#include "security/digest.hpp"
#include "text/encoding/plain_text.hpp"

#include <algorithm>

namespace settled {
namespace {

void net_side_shape(Shape out, const GrossSide& side, Currency currency) {
  out.named("NetSide");
  out.amount("sum", side.sum, currency);
  out.texts("obligations", side.ids);
}

void netting_rows(Shape out, const Netting& netting) {
  out.list("totals", netting.totals,
           [&](const CurrencyTotal& t) {
             out.currency(t.currency);
             out.number("obligations", static_cast<std::int64_t>(t.obligations));
             out.amount("gross", t.gross, t.currency);
             out.amount("bilateral", t.bilateral, t.currency);
             out.amount("multilateral", t.multilateral, t.currency);
           },
           {.as = "NetTotals"});
  out.list("positions", netting.multilateral,
           [&](const MultilateralNet& p) {
             out.currency(p.currency);
             out.text("bank", p.participant, {.as = "Bic"});
             out.object("in", with(net_side_shape, p.in, p.currency));
             out.object("out", with(net_side_shape, p.out, p.currency));
             out.amount("net", p.net, p.currency, {"Positive when the bank receives."});
           },
           {.as = "NetPositions"});
  out.list("bilateral", netting.bilateral,
           [&](const BilateralNet& b) {
             out.currency(b.currency);
             out.text("first", b.first, {.as = "Bic"});
             out.text("second", b.second, {.as = "Bic"});
             out.object("first_owes", with(net_side_shape, b.first_owes, b.currency));
             out.object("second_owes", with(net_side_shape, b.second_owes, b.currency));
             out.amount("net", b.net, b.currency, {"Positive when the first receives."});
           },
           {.as = "NetPairs"});
  out.list("payments", netting.payments,
           [&](const NetPayment& p) {
             out.text("from_bank", p.from, {.as = "Bic"});
             out.text("to_bank", p.to, {.as = "Bic"});
             out.amount("amount", p.amount.minor, p.amount.currency);
             out.currency(p.amount.currency);
           },
           {.as = "NetPayments"});
}

void net_line_shape(Shape out, const DryRunLine& line) {
  out.currency(line.currency);
  out.text("bank", line.participant, {.as = "Bic"});
  out.amount("pays", line.pays, line.currency);
  out.amount("receives", line.receives, line.currency);
  // Without means we know no account of this bank.
  out.text_or_null("available", line.means_known ? format_amount(line.available, line.currency) : "",
                   {"Null: we keep no vostro of this bank in the currency."});
  out.text_or_null("net_debit_cap",
                   line.net_debit_cap ? format_amount(*line.net_debit_cap, line.currency) : "");
  out.amount("short_by", line.short_by, line.currency);
  out.amount("over_cap_by", line.over_cap_by, line.currency);
  out.flag("breaks", line.breaks());
}

void dry_run_rows(Shape out, const DryRun& run) {
  out.flag("feasible", run.feasible, {"Nobody's cap or liquidity would break."});
  netting_rows(out, run.netting);
  out.list("lines", run.lines, net_line_shape, {.as = "NetLines"});
}

void net_trial_shape(Shape out, const DryRunComparison& comparison, const std::vector<std::string>& excluded,
                     const RunFound& preview) {
  out.named("NettingDryRun");
  out.flag("dry_run", true, {.more = R"({"const":true})"});
  dry_run_rows(out, comparison.with_all);
  out.only_if(!preview.run.obligations.empty())
      .object("run", with(netting_options_shape, preview, NettingChoice{}),
              {"With partial, on_default or settlement_bank."});
  out.object_or_null("without", !excluded.empty(), [&] {
    out.texts("banks", excluded);
    out.texts("left_open", comparison.excluded_ids);
    dry_run_rows(out, comparison.without_excluded);
    out.list("newly_broken", comparison.newly_broken, net_line_shape, {.as = "NetLines"});
    out.list("healed", comparison.healed, net_line_shape, {.as = "NetLines"});
  });
}
void net_booking_shape(Shape out, const NettingBooked& booked, const Netting& netting) {
  out.named("NettingBooked");
  out.text("id", booked.journal.text(), {.like = "jrn_01m7z0wyhefp0svh80fk7v5vbc"});
  // The id carries its time, so that a replay says the same.
  out.time("at", time_of_id(booked.journal.uuid));
  out.flag("dry_run", false, {.more = R"({"const":false})"});
  netting_rows(out, netting);
}

void show_booked(PendingRequest& asker, const NettingBooked& booked) {
  if (booked.refusal.code != Errc::ok) {
    auto problem = refusal_of(asker.route, booked.refusal);
    if (booked.journal) problem.existing_id = booked.journal.text();
    return asker.refuse(problem);
  }
  const auto netting = net(booked.obligations);
  ensure(static_cast<bool>(netting), "what was booked can be netted again");
  auto response = json_response(201);
  if (booked.replayed) mark_replayed(response);
  response.body = shaped(net_booking_shape, booked, *netting);
  asker.answer(std::move(response));
}

/// What a netting would do with these means. Compares it with one that leaves the banks `without` out, if
/// any.
void show_dry_run(PendingRequest& asker, const std::vector<Obligation>& obligations,
                  const std::vector<Means>& means, const NettingIn& in) {
  const auto& without = in.without;
  RunFound preview{.run = {.by_window = in.window.has_value(), .fair_order = in.fair_order, .bank = in.bank}};
  if (auto refusal = in.is_run() ? preview.run.take(obligations) : std::nullopt)
    return asker.decline(std::move(*refusal));
  preview.funds = funds_of(means, preview.run.currency());
  for (const auto& [bank, net] : net_amounts(preview.run.obligations)) preview.funds.try_emplace(bank);
  if (without.empty()) {
    auto run = dry_run(obligations, means);
    if (!run) return asker.refuse(refusal_of(asker.route, run.refusal()));
    return answer_with(asker, 200, net_trial_shape, DryRunComparison{.with_all = std::move(*run)}, without,
                       preview);
  }
  const auto compared = dry_run_without(obligations, means, without);
  if (!compared) return asker.refuse(refusal_of(asker.route, compared.refusal()));
  answer_with(asker, 200, net_trial_shape, *compared, without, preview);
}

Task ask_dry_run(NettingIn in) {
  if (in.window)
    return ask_for_much<NettingWindowFound>(&FrontActors::ledger, ReadNettingWindow{*in.window},
                                            [in](PendingRequest& asker, const NettingWindowFound& found) {
                                              if (refused(asker, found.refusal)) return;
                                              show_dry_run(asker, found.obligations, found.means, in);
                                            });
  // Shared, because there may be 10,000 obligations, and a task is copied on its way.
  const auto shared = std::make_shared<const NettingIn>(std::move(in));
  return ask_for_much<MeansFound>(&FrontActors::ledger, ReadMeans{},
                                  [shared](PendingRequest& asker, const MeansFound& found) {
                                    show_dry_run(asker, shared->obligations, found.means, *shared);
                                  });
}

Task open_run(BookNetting netting, const NettingIn& in) {
  auto terms = json_strings({in.partial ? "partial" : "", in.fair_order ? "fair" : "",
                             std::to_string(static_cast<int>(in.bank.message)), in.bank.bic,
                             in.bank.connector, in.bank.account});
  for (const Obligation& one : netting.obligations) terms += to_string(one.priority);
  netting.request_digest = sha256(netting.request_digest, terms);
  OpenNettingRun request{netting.caller, std::move(netting), in.partial, in.fair_order, in.bank};
  return ask_for_much<RunFound>(&FrontActors::ledger, std::move(request),
                                [](PendingRequest& asker, const RunFound& found) {
                                  if (refused(asker, found.refusal)) return;
                                  auto response = json_response(202);
                                  if (found.replayed) mark_replayed(response);
                                  response.body = shaped(netting_run_shape, found, NettingChoice{});
                                  asker.answer(std::move(response));
                                });
}

Task post(Call& call) {
  auto in = read_body<netting_body>(call);
  if (!in) return {};
  // Of the ids as they were written, so that a request to an earlier version is recognised.
  const auto digest = in->window ? netting_digest(*in->window) : netting_digest(in->obligations);
  for (Obligation& o : in->obligations) o.id = std::string(without_outer_blanks(o.id));
  if (in->dry_run) return ask_dry_run(std::move(*in));
  BookNetting booking;
  booking.caller = call.acting();
  booking.idempotency_key = *idempotency_key_of(call.request);
  booking.by_window = in->window.has_value();
  booking.request_digest = digest;
  if (in->window) booking.window = std::move(*in->window);
  booking.obligations = std::move(in->obligations);
  if (in->is_run()) return open_run(std::move(booking), *in);
  // The intake compares the obligations with the blocked parties, and passes the netting on to the ledger.
  return ask_for_much<NettingBooked>(&FrontActors::intake, std::move(booking), show_booked);
}

Task list_nettings(Call& call) {
  // Each netting has up to 10,000 obligations.
  return list_records(call, {.kind = RecordKind::nettings, .by_settlement = false, .limit_max = 10});
}
}  // namespace

Resource netting_resource() {
  return {.schemas = R"json({
"BookedNetting": {"type": "object", "required": ["id", "positions", "obligations", "at", "caller"], "properties": {
  "id": {"type": "string"}, "positions": {"type": "array", "items": {"type": "object"}}, "obligations": {"type": "array", "items": {"type": "object"}},
  "at": {"$ref": "#/components/schemas/Time"}, "caller": {"type": "string"}}}
})json",
          .shapes = {described<netting_body>, described<net_trial_shape>, described<net_booking_shape>},
          .routes = {
              {.method = "GET",
               .pattern = "/api/v1/nettings",
               .summary = "Nettings that were booked",
               .needs = Scope::operations_read,
               .answer = "[BookedNetting]",
               .refusals = {Errc::search_too_long},
               .read = list_nettings,
               .answered_by = AnsweredBy::any_node},
              {.method = "POST",
               .pattern = "/api/v1/nettings",
               .summary = "Net a set of obligations and book the positions, or only show what would happen",
               .needs = Scope::operations_write,
               .control = Control::own_money,
               .moves_money = true,
               .body = "Netting",
               .status = 201,
               .answer = "NettingBooked",
               .refusals = with_amount(
                   with_key({Errc::same_bank, Errc::unknown_bank, Errc::account_closed,
                             Errc::account_unavailable, Errc::netting_infeasible, Errc::nothing_to_net,
                             Errc::illegal_transition, Errc::bank_suspended, Errc::blocked_party,
                             Errc::already_resolved, Errc::currency_mismatch, Errc::no_rail})),
               .other_answers = {{200, "With \"dry_run\": true, what would happen", "NettingDryRun"},
                                 {202, "With partial, on_default or settlement_bank", "NettingRun"}},
               .read = post,
               .large_body = true},
          }};
}
}  // namespace settled
