// The comparison of our accounts with their statements: its reports, its matches, and the proof of a day.
#include "http/json/body.hpp"
#include "http/resources/reconciliation/proof_page.hpp"
#include "http/resources/reconciliation/reconciliation_json.hpp"
#include "http/resources/resources.hpp"
#include "http/resources/setup/records.hpp"
#include "http/tasks.hpp"
#include "text/catalogue/banks/proof.hpp"
#include "text/catalogue/banks/reconciliation.hpp"
#include "text/catalogue/general.hpp"
#include "text/catalogue/orders.hpp"
#include "text/catalogue/requests.hpp"
#include "text/whole_number.hpp"

namespace settled {
namespace {
AccountId account_filter(Call& call, const Query& query) {
  return {id_in_query<AccountId>(call, query, "account", say_request("account_id"))};
}

void compared_shape(Shape out, const ReportsFound& found) {
  out.named("Compared");
  reports_rows(out, found.reports);
  out.text_or_null("trouble", found.trouble, {"What could not be fetched or compared."});
}

Reconcile comparison_body(Body& in, const Caller& caller) {
  in.named("Comparison");
  return {caller, in.account("account", false, {"Left out: all that have statements."}),
          in.flag("fetch", {"First ask the banks for the statements that the accounts' rules want."})};
}

Task run_comparison(Call& call) {
  auto request = read_body<comparison_body>(call, call.acting());
  if (!request) return {};
  return ask<ReportsFound>(
      &FrontActors::reconciler, std::move(*request),
      [](PendingRequest& asker, const ReportsFound& found) {
        if (refused(asker, found.refusal)) return;
        answer_with(asker, 200, compared_shape, found);
      },
      &FrontLimits::statement_max);
}

Task list_reports(Call& call) {
  const auto query = query_of(call, {"account", "limit", "cursor"});
  if (!query) return {};
  const ListReports question{account_filter(call, *query), number_cursor_of(call, *query),
                             limit_of(call, *query)};
  return ask<ReportsFound>(&FrontActors::statements, question,
                           [](PendingRequest& asker, const ReportsFound& found) {
                             answer_page(asker, found.reports, found.next, report_shape);
                           });
}

Task show_proof(Call& call) {
  const auto query = query_of(call, {"date", "format", "lang"});
  const auto id = id_in_path<AccountId>(call);
  if (!query || !id) return {};
  const auto& day = (*query)["date"];
  if (!day.empty() && !date_from(day)) call.errors.push_back(not_allowed("date", day, say_order("day_form")));
  return ask_for_much<ProofFound>(
      &FrontActors::statements, ReadProof{*id, day},
      [form = report_form_of(call, *query), now = call.now](PendingRequest& asker, const ProofFound& found) {
        if (refused(asker, found.refusal)) return;
        const Proof& proof = found.proof;
        if (form.format == ReportForm::Format::json) return answer_with(asker, 200, proof_shape, proof);
        answer_report(asker, form, "proof-" + proof.account.id.text() + '-' + proof.day,
                      form.format == ReportForm::Format::csv ? proof_csv(proof, form.lang)
                                                             : proof_html(proof, form.lang, now));
      });
}

Task list_matches(Call& call) {
  const auto query = query_of(call, {"account", "state", "limit", "cursor"});
  if (!query) return {};
  const auto& word = (*query)["state"];
  const auto state = word.empty() ? MatchState::suggested : match_state_from(word);
  if (!state) call.errors.push_back(not_allowed("state", word, verbatim("suggested, matched, undone")));
  const ListMatches question{.account = account_filter(call, *query),
                             .state = state.value_or(MatchState::suggested),
                             .before = number_cursor_of(call, *query),
                             .limit = limit_of(call, *query)};
  return ask_for_much<MatchesFound>(
      &FrontActors::statements, question, [](PendingRequest& asker, const MatchesFound& found) {
        answer_page(asker, found.matches, found.next, with(match_shape, asker.lang));
      });
}

/// 0 with the error noted.
std::int64_t match_in_path(Call& call) {
  const auto id = whole_number_in<std::int64_t>(call.slot()).value_or(0);
  if (id <= 0)
    call.errors.push_back({Errc::not_found, "path:id", say_reconciliation("no_match", excerpt(call.slot())),
                           say_reconciliation("a_listed_match")});
  return id;
}

template <class Actor, class Question>
Task ask_for_match(Actor FrontActors::*whom, Question question, int status) {
  return ask<MatchesFound>(
      whom, std::move(question),
      [status](PendingRequest& asker, const MatchesFound& found) {
        if (refused(asker, found.refusal)) return;
        if (const auto waiting = found.proposal.proposals(); !waiting.empty())
          return answer_changed_record(asker, found.proposal, waiting.front()->kind, waiting.front()->name,
                                       waiting.front()->at);
        answer_with(asker, status, match_shape, found.matches.at(0), asker.lang);
      },
      &FrontLimits::statement_max);
}

Task show_match(Call& call) {
  query_of(call);
  return ask_for_match(&FrontActors::statements, ListMatches{.id = match_in_path(call)}, 200);
}

Task accept_suggestion(Call& call) {
  return ask_for_match(&FrontActors::reconciler,
                       MatchByHand{call.acting(), {.suggestion = match_in_path(call)}}, 200);
}

Task undo_match(Call& call) {
  return ask_for_match(&FrontActors::reconciler, UndoMatch{call.acting(), match_in_path(call)}, 200);
}

std::vector<std::int64_t> read_item_ids(Body& in, std::string_view name) {
  const auto* list =
      in.array(name, false, say_proof("ids_of_items"), {.more = R"({"items":{"type":"integer"}})"});
  if (!list) return {};
  std::vector<std::int64_t> ids;
  for (const JsonValue& item : *list) {
    const auto id = item.kind == JsonKind::number ? whole_number_in<std::int64_t>(item.text) : std::nullopt;
    if (!id) {
      in.refuse_word(name, item.text, say_proof("ids_of_items"));
      break;
    }
    ids.push_back(*id);
  }
  return ids;
}

MatchByHand hand_match_body(Body& in, const Caller& caller) {
  in.named("HandMatch");
  HandMatch match{in.account("account", true), read_item_ids(in, "lines"), read_item_ids(in, "entries")};
  if (in.error_count() == 0 && match.lines.empty() && match.entries.empty())
    in.refuse("lines", Errc::missing_field, say("field_missing"), say_proof("ids_of_items"));
  return {caller, std::move(match)};
}

Task match_by_hand(Call& call) {
  auto request = read_body<hand_match_body>(call, call.acting());
  return request ? ask_for_match(&FrontActors::reconciler, std::move(*request), 201) : Task{};
}

Route match_decision(std::string_view pattern, std::string_view summary, Task (*read)(Call&),
                     Control control) {
  std::vector<Route::OtherAnswer> others;
  if (control == Control::two_people) others.push_back(waits_for_second_person());
  return {.method = "POST",
          .pattern = pattern,
          .summary = summary,
          .needs = Scope::reconciliation_write,
          .control = control,
          .body = Route::no_body,
          .answer = "Match",
          .refusals = {Errc::not_found, Errc::already_resolved},
          .other_answers = std::move(others),
          .read = read};
}
}  // namespace

Resource reconciliation_resource() {
  return {.shapes = {described<comparison_body>, described<hand_match_body>, described<proof_shape>,
                     described<match_shape>, described<report_shape>, described<compared_shape>},
          .routes = {
              {.method = "POST",
               .pattern = "/api/v1/reconciliations",
               .summary = "Compare the books with the statements now",
               .needs = Scope::reconciliation_write,
               .control = Control::free,
               .body = "Comparison",
               .answer = "Compared",
               .refusals = {Errc::not_found},
               .read = run_comparison},
              {.method = "GET",
               .pattern = "/api/v1/reconciliations",
               .summary = "The last report of each account, or all reports of one",
               .needs = Scope::operations_read,
               .answer = "[ReconciliationReport]",
               .parameters = {"account"},
               .refusals = {Errc::search_too_long},
               .read = list_reports,
               .answered_by = AnsweredBy::any_node},
              {.method = "GET",
               .pattern = "/api/v1/accounts/{id}/proof",
               .summary = "From the book balance to the bank's, with each open item",
               .needs = Scope::operations_read,
               .answer = "Proof|text/csv|text/html",
               .parameters = {"proof_date", "report_format", "lang"},
               .refusals = {Errc::not_found},
               .read = show_proof,
               .answered_by = AnsweredBy::any_node},
              {.method = "GET",
               .pattern = "/api/v1/matches",
               .summary = "Suggestions, or matches, each with its reason",
               .needs = Scope::operations_read,
               .answer = "[Match]",
               .parameters = {"account", "match_state"},
               .refusals = {Errc::search_too_long},
               .read = list_matches,
               .answered_by = AnsweredBy::any_node},
              {.method = "POST",
               .pattern = "/api/v1/matches",
               .summary = "Match open lines and entries by hand",
               .needs = Scope::reconciliation_write,
               .control = Control::two_people,
               .body = "HandMatch",
               .status = 201,
               .answer = "Match",
               .refusals = {Errc::not_found, Errc::already_resolved},
               .other_answers = {waits_for_second_person()},
               .read = match_by_hand},
              {.method = "GET",
               .pattern = "/api/v1/matches/{id}",
               .summary = "One match or suggestion",
               .needs = Scope::operations_read,
               .answer = "Match",
               .refusals = {Errc::not_found},
               .read = show_match},
              match_decision("/api/v1/matches/{id}/accept", "Make a match of a suggestion", accept_suggestion,
                             Control::two_people),
              match_decision("/api/v1/matches/{id}/undo", "End a match, or reject a suggestion", undo_match,
                             Control::free),
          }};
}

}  // namespace settled
