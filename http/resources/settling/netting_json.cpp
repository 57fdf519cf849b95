#include "http/resources/settling/netting_json.hpp"

#include "domain/nettings/gridlock.hpp"
#include "http/json/json_words.hpp"
#include "security/digest.hpp"
#include "text/catalogue/house/nettings.hpp"
#include "text/encoding/hex.hpp"

namespace settled {
namespace {
void option_rows(Shape out, const NettingOutlook& outlook, Currency currency) {
  out.named("NettingOption");
  out.text("option", to_string(outlook.option), {.one_of = "all|wait|partial|without|release"});
  out.flag("feasible", outlook.first_short() == nullptr, {"No bank is short now."});
  out.number("obligations", std::ssize(outlook.settles));
  out.amount("settles", sum_of_obligations(outlook.settles), currency);
  out.amount("left", outlook.left, currency);
  out.texts("without", outlook.without);
  out.list("positions", outlook.positions, [&](const NettingOutlook::Position& one) {
    out.text("bank", one.bank);
    out.text_or_null("before", one.before ? format_amount(*one.before, currency) : "",
                     {"Its funds above its floor. Null: not known."});
    out.amount("net", one.net, currency, {"Positive when the bank receives."});
    out.text_or_null("after", one.before ? format_amount(*one.before + one.net, currency) : "");
    out.amount("short_by", one.short_by(), currency);
  });
  out.text("basis", hex_of(sha256(outlook.basis)),
           {"A decision that names it is refused if this option has changed."});
}

void net_amount_rows(Shape out, const NetAmounts::value_type& one, Currency currency) {
  out.text("bank", one.first);
  out.amount("net", one.second, currency, {"Positive when the bank receives."});
}

void instruction_rows(Shape out, const NettingInstruction& one, Currency currency) {
  out.text("id", one.id);
  out.text("state", to_string(one.state),
           {.one_of = "waiting|sent|stopped|disputed|executed|refused|dropped"});
  out.text_or_null("note", one.note);
  out.list("legs", one.legs, with(net_amount_rows, currency));
}
}  // namespace

void netting_options_shape(Shape out, const RunFound& found, const NettingChoice& asked) {
  const NettingRun& run = found.run;
  const Funds& funds = run.at_a_bank() ? asked.funds : found.funds;
  const auto owed = run.with_fate(NettingFate::owed);
  const auto causes = resolve_gridlock(owed, funds, run.fair_order);
  std::vector<NettingOutlook> options;
  if (run.state() <= RunState::waiting)
    for (const auto option : {NettingOption::all, NettingOption::wait, NettingOption::partial,
                              NettingOption::without, NettingOption::release})
      options.push_back(outlook_of(run, {.option = option, .without = asked.without}, funds));
  out.named("NettingOptions");
  out.currency(run.currency());
  out.list("positions", net_amounts(run.obligations), with(net_amount_rows, run.currency()),
           {"Of all its obligations."});
  auto cause = causes.begin();
  out.list("left_over", owed, [&](const Obligation& one) {
    const auto order = run.by_window ? SettlementId::from(one.id) : std::nullopt;
    out.text("obligation_id", one.id);
    out.text("from_bank", one.from);
    out.text("to_bank", one.to);
    out.amount("amount", one.amount.minor, run.currency());
    out.text_or_null("held_up_by", cause == causes.end() ? "" : *cause++,
                     {"The bank that is short. Null: a partial netting would settle it now."});
    out.time("owed_since", time_of_id(order ? order->uuid : run.id.uuid));
  });
  out.list("options", options, with(option_rows, run.currency()));
}

void netting_run_shape(Shape out, const RunFound& found, const NettingChoice& asked) {
  const NettingRun& run = found.run;
  out.named("NettingRun");
  out.text("id", run.id.text());
  out.time("at", time_of_id(run.id.uuid));
  out.text("state", to_string(run.state()), {.one_of = "open|waiting|at_bank|in_doubt|ended"});
  out.time("waits_until", run.state() == RunState::waiting ? run.wait_until : 0);
  out.flag("has_proposal", found.has_proposal,
           {"The record netting_decision with its id waits for approval."});
  approval_row(out, found.has_proposal, approval_of_record(netting_decision_type.name, run.id.text()));
  for (const auto& [name, fate] : {std::pair("settled", NettingFate::settled),
                                   {"at_bank", NettingFate::at_bank},
                                   {"owed", NettingFate::owed},
                                   {"released", NettingFate::released}})
    out.amount(name, sum_of_obligations(run.with_fate(fate)), run.currency());
  out.texts("journals", run.journals, {"The parts that were booked on vostros."});
  out.object_or_null("settlement_bank", run.at_a_bank(), [&] {
    out.text("bank", run.bank.bic);
    out.text("message", netting_messages.at(static_cast<std::size_t>(run.bank.message)));
    out.text_or_null("connector", run.bank.connector);
  });
  out.list("instructions", run.instructions, with(instruction_rows, run.currency()));
  netting_options_shape(out, found, asked);
}

void netting_position_shape(Shape out, const NettingPosition& position) {
  out.named("NettingPosition");
  out.text("id", position.id.text(), {"A vostro's statement has it as the journal of its line."});
  out.time("at", time_of_id(position.id.uuid));
  out.text("bank", position.bank);
  out.text("state", to_string(position.state), {.one_of = "open|waiting|at_bank|in_doubt|ended"});
  out.list("positions", position.sums, [&](const NettingPosition::Sum& sum) {
    out.currency(sum.currency);
    out.amount("pays", sum.pays, sum.currency);
    out.amount("receives", sum.receives, sum.currency);
    out.amount("net", sum.receives - sum.pays, sum.currency, {"Positive when the bank receives."});
    out.amount("unsettled", sum.unsettled, sum.currency,
               {"The part of net that is not settled yet. Below zero: what the bank must have for it."});
  });
  out.list("obligations", position.obligations, [&](const std::pair<Obligation, NettingFate>& one) {
    out.text("obligation_id", one.first.id);
    out.text("from_bank", one.first.from);
    out.text("to_bank", one.first.to);
    out.money(one.first.amount);
    out.text("state", to_string(one.second), {.one_of = "owed|at_bank|settled|released"});
  });
  out.list("legs", position.legs,
           [&](const NettingPosition::Leg& leg) {
             out.text("instruction", leg.instruction);
             out.text("state", to_string(leg.state),
                      {.one_of = "waiting|sent|stopped|disputed|executed|refused|dropped"});
             out.amount("net", leg.net, position.sums.empty() ? Currency{} : position.sums.front().currency);
           },
           {"What the bank pays or receives at the settlement bank."});
}

Response netting_sheet(const std::string& reference, const NetAmounts& legs, Currency currency, Lang lang) {
  CellRows rows{title_cells(say_netting("sheet_titles"), lang)};
  for (const bool debits : {true, false})
    for (const auto& [bank, net] : legs)
      if (const auto sum = amount_cell(std::abs(net), currency); net != 0 && (net < 0) == debits)
        rows.push_back({{reference},
                        {bank},
                        debits ? sum : SheetCell{},
                        debits ? SheetCell{} : sum,
                        {std::string(currency.code())}});
  return csv_response(reference, rows, lang);
}

}  // namespace settled
