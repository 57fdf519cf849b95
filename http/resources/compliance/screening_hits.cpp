// Hits of the sanctions lists, and the namesakes among them.
#include "http/answers.hpp"
#include "http/call.hpp"
#include "http/json/json_in_operating.hpp"
#include "http/json/json_words.hpp"
#include "http/resources/resources.hpp"
#include "http/resources/setup/records.hpp"
#include "http/tasks.hpp"
#include "messages/compliance.hpp"
#include "text/catalogue/house/compliance.hpp"

namespace settled {
namespace {
void hit_shape(Shape out, const PartyHit& one, Lang lang) {
  const ListEntry& entry = *one.hit.entry;
  out.named("ScreeningHit");
  out.text("id", one.id, {"The same for this party and name, until the entry changes."});
  out.id_or_null("account", one.wallet,
                 {"In the hits of wallets. Null for a party whose payment was refused."});
  out.text("name", one.name.text, {"Our name or text."});
  out.text("party", one.name.party, {"Whose it is. A free text has its payer and its payee."});
  out.text_or_null("birth_date", one.name.born ? to_string(*one.name.born) : "");
  out.text_or_null("stated_birth_date", one.name.stated_birth,
                   {"As the payroll has it. Nobody has checked it, so it never lowers the score."});
  out.text("list", one.hit.list);
  out.text("listed_name", one.hit.listed_name, {"The name or alias that matches."});
  out.number("score", one.hit.score, {"Up to 100. It holds from 80 on."});
  out.text("reason", one.hit.reason.in(lang));
  out.flag("holds", one.holds());
  out.flag("cleared", one.cleared, {"It is cleared as a false positive."});
  out.flag("frozen", one.frozen, {"Nothing can leave its account."});
  approval_row(out, one.clearing_waits, approval_of_record(namesake_type.name, one.id));
  out.object("entry", [&] {
    out.text("reference", entry.reference);
    out.text("name", entry.name);
    out.texts("aliases", entry.aliases);
    out.texts("weak_aliases", entry.weak_aliases);
    out.texts("born", entry.born, {.like = "1971-03-24, 1971, 1969/1973"});
    out.text("note", entry.note);
  });
}

void screening_shape(Shape out, const HitsFound& found, Lang lang) {
  out.named("Screening");
  out.flag("held", std::ranges::any_of(found.hits, &PartyHit::holds));
  out.text_or_null("payer", found.payer);
  out.text_or_null("payee", found.payee);
  out.text_or_null("purpose", found.purpose);
  out.list("hits", found.hits, with(hit_shape, lang), {"The highest score first."});
}

void read_subject_of_hits(Body& in, ReadHits& among) {
  if (const auto id = in.text("settlement", false, {"An open payment, as GET /api/v1/held names it."})) {
    among.payment =
        SettlementId::from(*id).value_or(SettlementId{PayoutId::from(*id).value_or(PayoutId{}).uuid});
    if (!among.payment) in.refuse_word("settlement", *id, say_request("id_form"));
  }
  if (const AccountId id = in.account("account", false, {"A wallet or a vostro."})) among.wallets = {id};
}

ReadHits screening_body(Body& in) {
  in.named("NewScreening", {"One of name, settlement and account."});
  ReadHits among{.name = {.text = in.line("name", false, 1, listed_name_max).value_or(""),
                          .born = in.date("birth_date", false)}};
  read_subject_of_hits(in, among);
  if (in.given("name") + in.given("settlement") + in.given("account") != 1)
    in.refuse_whole({Errc::missing_field, "", say_compliance("exactly_one_of", "name, settlement, account")});
  return among;
}

ClearNamesake namesake_body(Body& in) {
  in.named("NewNamesake",
           {"With the settlement or the account that has the hit; with neither for a refused party."});
  ClearNamesake request{.hit = in.line("hit", true, 32, 32, {"Its id."}).value_or(""),
                        .reason = in.reason(true)};
  read_subject_of_hits(in, request.among);
  request.among.of_refused = !in.given("settlement") && !in.given("account");
  if (in.given("settlement") && in.given("account"))
    in.refuse_whole({Errc::missing_field, "", say_compliance("exactly_one_of", "settlement, account")});
  return request;
}

Task screen_now(Call& call) {
  auto among = read_body<screening_body>(call);
  if (!among) return {};
  return ask<HitsFound>(&FrontActors::ledger, std::move(*among),
                        [](PendingRequest& asker, const HitsFound& found) {
                          if (!refused(asker, found.refusal))
                            answer_with(asker, 200, screening_shape, found, asker.lang);
                        });
}

Task list_wallet_hits(Call& call) {
  const auto query = query_of(call, {"limit", "cursor"});
  if (!query) return {};
  return ask<HitsFound>(
      &FrontActors::lists, ReadWalletHits{},
      [skipped = number_cursor_of(call, *query), limit = limit_of(call, *query)](PendingRequest& asker,
                                                                                 const HitsFound& found) {
        answer_part(asker, found.hits, skipped, limit, with(hit_shape, asker.lang));
      },
      &FrontLimits::statement_max);
}

Task propose_namesake(Call& call) {
  auto request = read_body<namesake_body>(call);
  if (!request) return {};
  request->caller = call.acting();
  return ask<RecordsFound>(
      &FrontActors::ledger, *request,
      [name = request->hit, now = call.now](PendingRequest& asker, const RecordsFound& found) {
        if (!found.refusals.empty()) return asker.refuse(problem_of(found.refusals, MoneyState::untouched));
        answer_changed_record(asker, found.records, namesake_type.name, name, now);
      });
}

void clearing_shape(Shape out, const Record* clearing) {
  const Record record = clearing ? *clearing : Record{};
  const auto value = json_value_from(record.value).value_or(JsonValue{});
  out.named("Namesake");
  out.text("id", record.name, {"That of its match."});
  for (const char* member : {"name", "party", "list", "listed_name"})
    out.text(member, text_of(value, member));
  out.text("reason", record.reason);
  out.text("requested_by", record.changed_by);
  out.text("approved_by", record.approved_by);
  out.time("at", record.at);
}

Task list_namesakes(Call& call) {
  const auto query = query_of(call, {"limit", "cursor"});
  if (!query) return {};
  return ask_for_much<RecordsFound>(
      &FrontActors::ledger, ReadRecords{std::string(namesake_type.name), ""},
      [skipped = number_cursor_of(call, *query), limit = limit_of(call, *query)](PendingRequest& asker,
                                                                                 const RecordsFound& found) {
        auto all = found.records.in_force(namesake_type.name, at_any_time);
        std::ranges::stable_sort(all, std::greater{}, &Record::at);
        answer_part(asker, all, skipped, limit, clearing_shape);
      });
}

Task remove_namesake(Call& call) {
  return change_record(
      {.caller = call.acting(), .kind = std::string(namesake_type.name), .name = name_in_path(call)},
      call.now);
}

Task dismiss_refused_party(Call& call) {
  return change_record(
      {.caller = call.acting(), .kind = std::string(refused_party_type.name), .name = name_in_path(call)},
      call.now);
}
}  // namespace

Resource screening_hit_resource() {
  return {.shapes = {described<hit_shape>, described<screening_shape>, described<screening_body>,
                     described<namesake_body>, described<clearing_shape>},
          .routes = {
              {.method = "POST",
               .pattern = "/api/v1/screenings",
               .summary = "The hits of a name, an open payment or an account",
               .needs = Scope::operations_read,
               .control = Control::free,
               .body = "NewScreening",
               .answer = "Screening",
               .refusals = {Errc::not_found, Errc::unknown_account},
               .read = screen_now},
              {.method = "GET",
               .pattern = "/api/v1/screening-hits",
               .summary = "The hits of open wallets and of refused parties that are not cleared",
               .needs = Scope::operations_read,
               .answer = "[ScreeningHit]",
               .read = list_wallet_hits},
              {.method = "DELETE",
               .pattern = "/api/v1/screening-hits/{id}",
               .summary = "Take the true match of a refused party off the list; its payments stay refused",
               .needs = Scope::compliance_write,
               .control = Control::free,
               .answer = "RecordStory",
               .refusals = {Errc::not_found},
               .read = dismiss_refused_party},
              {.method = "POST",
               .pattern = "/api/v1/namesakes",
               .summary = "Propose that a sanctions match is a false positive",
               .needs = Scope::compliance_write,
               .control = Control::two_people,
               .body = "NewNamesake",
               .answer = "RecordStory",
               .refusals = {Errc::not_found, Errc::unknown_account},
               .other_answers = {waits_for_second_person()},
               .read = propose_namesake,
               .by_person = true},
              {.method = "GET",
               .pattern = "/api/v1/namesakes",
               .summary = "The matches that are cleared as false positives, newest first",
               .needs = Scope::operations_read,
               .answer = "[Namesake]",
               .read = list_namesakes},
              {.method = "DELETE",
               .pattern = "/api/v1/namesakes/{id}",
               .summary = "Let a cleared hit hold again",
               .needs = Scope::compliance_write,
               .control = Control::free,
               .answer = "RecordStory",
               .refusals = {Errc::not_found},
               .read = remove_namesake},
          }};
}

}  // namespace settled
