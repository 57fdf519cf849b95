// Nettings that take several steps: their options, the decision of two people, and the sheet
// (docs/guides/netting.md).
#include "domain/bank.hpp"
#include "domain/nettings/hub_netting.hpp"
#include "http/answers.hpp"
#include "http/call.hpp"
#include "http/json/json_in_operating.hpp"
#include "http/resources/resources.hpp"
#include "http/resources/settling/netting_json.hpp"
#include "http/resources/setup/records.hpp"
#include "http/tasks.hpp"
#include "text/catalogue/house/nettings.hpp"
#include "text/catalogue/windows.hpp"
#include "text/whole_number.hpp"

namespace settled {
namespace {
std::pair<std::string, std::int64_t> stated_funds_body(Body& in, Currency currency) {
  const auto bank = in.bic("bank", true);
  const auto amount = in.text("amount", true, {.as = "AmountText"});
  return {std::string(short_bic(bank)),
          std::min(largest_balance,
                   in.checked("amount", parse_amount(amount.value_or("0"), currency)).value_or(0))};
}

NettingChoice what_if_body(Body& in, Currency currency) {
  in.named("NettingWhatIf");
  NettingChoice choice;
  if (const auto* banks = in.array("without", false, say_request("array_of_bics"),
                                   {"The banks to leave out. Left out: those that are short.", "Bic"}))
    choice.without = distinct_bics(in, "without", *banks);
  const auto* funds = in.array("funds", false, verbatim("bank, amount"),
                               {"What banks can pay at the settlement bank. The others have no limit."},
                               described<stated_funds_body>);
  for (std::size_t n = 0; funds && n < funds->size(); ++n)
    if (auto one = in.below<stated_funds_body>(&(*funds)[n], "funds/" + std::to_string(n), currency);
        one && !choice.funds.insert(*one).second)
      in.refuse("funds", Errc::invalid_value, say_window("bank_twice", one->first), say_window("bank_once"));
  return choice;
}

ProposeNettingChoice netting_choice_body(Body& in, Currency currency) {
  in.named("NettingChoice");
  NettingChoice choice = what_if_body(in, currency);
  choice.option = in.choice("option", true, netting_option_from,
                            "all, wait, partial, without, release, executed, not_executed")
                      .value_or(choice.option);
  choice.until = time_from(in.text("until", choice.option == NettingOption::wait,
                                   {"For wait: a time within seven days."})
                               .value_or(""))
                     .value_or(0);
  choice.instruction =
      in.line("instruction", choice.is_verdict(), 1, 35, {"For executed and not_executed."}).value_or("");
  choice.bank_reference = in.line("bank_reference", choice.is_verdict(), 1, 64,
                                  {"For the same: the bank's letter or message that says so."})
                              .value_or("");
  for (const auto& [field, is_used] : {std::pair("without", choice.option == NettingOption::without),
                                       {"until", choice.option == NettingOption::wait},
                                       {"instruction", choice.is_verdict()}})
    if (in.given(field) && !is_used)
      in.refuse(field, Errc::invalid_value, say_netting("not_with_this_option"), {});
  return {{},
          {},
          std::move(choice),
          in.reason(true),
          in.line("basis", false, 64, 64, {"Of the option as you have seen it."}).value_or("")};
}

void run_summary_shape(Shape out, const RunSummary& run) {
  out.named("NettingRunSummary");
  out.text("id", run.id.text());
  out.time("at", time_of_id(run.id.uuid));
  out.text("state", to_string(run.state), {.one_of = "open|waiting|at_bank|in_doubt|ended"});
  out.amount("unsettled", run.owed.minor, run.owed.currency);
  out.currency(run.owed.currency);
}

Task list_runs(Call& call) {
  const auto query = query_of(call, {"limit", "cursor", "open"});
  if (!query) return {};
  const auto& open = (*query)["open"];
  if (!open.empty() && open != "true") call.errors.push_back(not_allowed("open", open, verbatim("true")));
  return ask<RunPage>(&FrontActors::settler_reader,
                      ListNettingRuns{!open.empty(), cursor_of(call, *query), limit_of(call, *query)},
                      [](PendingRequest& asker, const RunPage& page) {
                        answer_page(asker, page.items, page.next, run_summary_shape);
                      });
}

FollowNettingRun run_in_path(Call& call) { return {id_in_path<JournalId>(call).value_or(JournalId{})}; }

void answer_run(PendingRequest& asker, const RunFound& found) {
  if (!refused(asker, found.refusal)) answer_with(asker, 200, netting_run_shape, found, NettingChoice{});
}

Task show_run(Call& call) {
  query_of(call);
  return ask_for_much<RunFound>(&FrontActors::ledger, run_in_path(call), answer_run);
}

Task retry_run(Call& call) {
  expect_no_body(call);
  return ask_for_much<RunFound>(&FrontActors::ledger,
                                FollowNettingRun{run_in_path(call).id, {}, call.acting(), true}, answer_run);
}

/// Its amounts need the currency of the run. Nothing: the client has got its refusal.
template <auto shape>
auto body_for_run(PendingRequest& asker, const RunFound& found, std::string body) {
  auto parsed = parse<shape>(body, found.run.currency());
  if (refused(asker, found.refusal))
    parsed.value.reset();
  else if (!parsed)
    asker.refuse(problem_of(parsed.errors, MoneyState::untouched));
  return parsed.value;
}

Task try_options(Call& call) {
  return ask_for_much<RunFound>(&FrontActors::ledger, run_in_path(call),
                                [body = call.request.body](PendingRequest& asker, const RunFound& found) {
                                  if (const auto asked = body_for_run<what_if_body>(asker, found, body))
                                    answer_with(asker, 200, netting_run_shape, found, *asked);
                                });
}

Task decide_run(Call& call) {
  return [run = run_in_path(call), body = call.request.body, caller = call.acting(), now = call.now](
             FrontContext context, const PendingPtr& asker) {
    const auto show = [=](PendingRequest& last, const RecordsFound& made) {
      if (!made.refusals.empty()) return last.refuse(problem_of(made.refusals, MoneyState::untouched));
      answer_changed_record(last, made.records, netting_decision_type.name, run.id.text(), now);
    };
    context.ask<RunFound>(
        &FrontActors::ledger, run, asker, [=](PendingRequest& first, const RunFound& found) {
          if (const auto asked = body_for_run<netting_choice_body>(first, found, body))
            context.ask<RecordsFound>(
                &FrontActors::ledger,
                ProposeNettingChoice{caller, run.id, asked->choice, asked->reason, asked->basis}, asker,
                show);
        });
  };
}

Task show_run_sheet(Call& call) {
  const auto query = query_of(call, {"lang"});
  if (!query) return {};
  return ask<RunFound>(&FrontActors::ledger, run_in_path(call),
                       [lang = lang_of(call, *query)](PendingRequest& asker, const RunFound& found) {
                         if (refused(asker, found.refusal)) return;
                         const NettingRun& run = found.run;
                         if (run.bank.message != NettingMessage::sheet || run.state() != RunState::at_bank)
                           return asker.decline({Errc::illegal_transition, "", say_netting("no_sheet_now")});
                         asker.answer(netting_sheet(run.instructions.back().id, run.instructions.back().legs,
                                                    run.currency(), lang));
                       });
}

template <bool as_sheet>
Task show_hub_netting(Call& call) {
  const auto query = query_of(call, {"currency", "lang"});
  if (!query) return {};
  const auto show = [code = currency_filter(call, *query), lang = lang_of(call, *query)](
                        PendingRequest& asker, const HubCasesFound& found) {
    if (refused(asker, found.refusal)) return;
    const HubCase& one = found.cases.at(0);
    if (outcome_of(one.hub.state) != PaymentOutcome::pending)
      return asker.decline({Errc::illegal_transition, "", say_netting("hub_settlement_is_over")});
    const HubProgress progress = progress_of(one.hub, one.notices, found.policy);
    const auto netting =
        progress.dues.empty()
            ? std::nullopt
            : netting_of(progress, code.empty() ? progress.dues.front().net.currency : *currency_from(code));
    if (!netting) return asker.refuse(nothing_here(say_netting("hub_has_no_positions")));
    const NettingRun& run = netting->first;
    NetAmounts legs;
    for (const HubDue& due : progress.dues)
      if (due.net.currency == run.currency()) legs[due.participant] = -due.net.minor;
    if (as_sheet)
      return asker.answer(netting_sheet("hub-" + std::to_string(one.id), legs, run.currency(), lang));
    answer_with(asker, 200, netting_options_shape, RunFound{.run = run, .funds = netting->second},
                NettingChoice{});
  };
  return [show, number = whole_number_in<std::int64_t>(call.slot()).value_or(0)](FrontContext context,
                                                                                 const PendingPtr& asker) {
    if (number <= 0 || !context.state.actors.hub)
      return asker->refuse(nothing_here(say_netting("hub_has_no_positions")));
    ask_for_much<HubCasesFound>(&FrontActors::hub, ReadHubCase{number}, show)(context, asker);
  };
}

Route run_question(std::string_view pattern, std::string_view summary, std::string_view answer,
                   Task (*read)(Call&), std::vector<std::string_view> parameters = {}) {
  return {.method = "GET",
          .pattern = pattern,
          .summary = summary,
          .needs = Scope::operations_read,
          .answer = answer,
          .parameters = std::move(parameters),
          .refusals = {Errc::not_found, Errc::illegal_transition},
          .read = read};
}
}  // namespace

Resource netting_run_resource() {
  const std::vector refusals{Errc::not_found,          Errc::already_resolved, Errc::illegal_transition,
                             Errc::netting_infeasible, Errc::nothing_to_net,   Errc::digest_mismatch,
                             Errc::bank_suspended,     Errc::blocked_party,    Errc::account_unavailable,
                             Errc::account_closed,     Errc::no_rail};
  return {.shapes = {described<what_if_body>, described<netting_choice_body>, described<run_summary_shape>,
                     described<netting_run_shape>, described<netting_options_shape>},
          .routes = {
              run_question("/api/v1/netting-runs", "Nettings in several steps, newest first",
                           "[NettingRunSummary]", list_runs, {"only_open_runs"}),
              run_question("/api/v1/netting-runs/{id}", "A netting, what holds it up, and the options",
                           "NettingRun", show_run),
              run_question("/api/v1/netting-runs/{id}/sheet",
                           "Its approved instruction as CSV, for a bank that takes no message", "text/csv",
                           show_run_sheet, {"lang"}),
              run_question("/api/v1/hub-settlements/{id}/options",
                           "What a default would mean for a settlement of the hub", "NettingOptions",
                           show_hub_netting<false>, {"currency", "lang"}),
              run_question("/api/v1/hub-settlements/{id}/sheet", "Its positions as CSV", "text/csv",
                           show_hub_netting<true>, {"currency", "lang"}),
              {.method = "POST",
               .pattern = "/api/v1/netting-runs/{id}/options",
               .summary = "The options with other banks left out, or with stated funds",
               .needs = Scope::operations_read,
               .control = Control::free,
               .body = "NettingWhatIf",
               .answer = "NettingRun",
               .refusals = {Errc::not_found},
               .read = try_options},
              {.method = "POST",
               .pattern = "/api/v1/netting-runs/{id}/retry",
               .summary = "Settle on vostros what its request allows, with the funds of now",
               .needs = Scope::operations_write,
               .control = Control::own_money,
               .body = Route::no_body,
               .answer = "NettingRun",
               .refusals = refusals,
               .read = retry_run},
              {.method = "POST",
               .pattern = "/api/v1/netting-runs/{id}/decide",
               .summary = "Choose an option, or record the bank's answer. Another person approves",
               .needs = Scope::operations_write,
               .control = Control::two_people,
               .body = "NettingChoice",
               .status = 202,
               .answer = "RecordStory",
               .refusals = refusals,
               .read = decide_run,
               .by_person = true},
          }};
}

}  // namespace settled
