// What people read when they are refused, in both languages.
#include "http/problem.hpp"

#include "domain/account.hpp"
#include "domain/rules/limits.hpp"
#include "http/json/json_out.hpp"
#include "text/catalogue/accounts.hpp"
#include "text/catalogue/general.hpp"
#include "text/catalogue/windows.hpp"

#include <boost/test/unit_test.hpp>
#include <nlohmann/json.hpp>

#include <string>

using namespace settled;

BOOST_AUTO_TEST_SUITE(problem_test)

namespace {
nlohmann::json body(const Problem& problem, Lang lang) {
  return nlohmann::json::parse(problem_response(problem, {lang, "t"}).body);
}
std::string detail(const Refusal& refusal, Lang lang, MoneyState money = MoneyState::untouched) {
  return body(problem_of(refusal, money), lang).at("detail");
}
}  // namespace

BOOST_AUTO_TEST_CASE(every_code_has_its_title_in_both_languages) {
  for (const Errc code : all_refusals()) {
    BOOST_TEST(title(code, Lang::en).size() >= 5U);
    BOOST_TEST(title(code, Lang::fr).size() >= 5U);
    BOOST_TEST(title(code, Lang::en) != title(code, Lang::fr));
    BOOST_TEST(http_status(code) >= 400);
  }
}

BOOST_AUTO_TEST_CASE(a_refusal_is_one_sentence_behind_its_field_in_each_language) {
  AmountLimits limits;
  BOOST_TEST(limits.set({{"MIN_TRANSACTION_AMOUNT", "100"}}).empty());
  const auto breach = limits.check({50, {}});
  BOOST_REQUIRE(breach);
  const Refusal refusal{Errc::amount_below_min, "/amount", breach->detail, say("at_least", "100 XOF")};
  BOOST_TEST(detail(refusal, Lang::en) ==
             "amount: 50 XOF is below the minimum of 100 XOF. Nothing was recorded.");
  BOOST_TEST(detail(refusal, Lang::fr) ==
             "amount : 50 XOF est inférieur au minimum de 100 XOF. Rien n'a été enregistré.");
  const auto error = body(problem_of(refusal, MoneyState::untouched), Lang::fr).at("errors").at(0);
  BOOST_TEST(error.at("reason") == "50 XOF est inférieur au minimum de 100 XOF");
  BOOST_TEST(error.at("allowed") == "au moins 100 XOF");
  // Without a field, and with its own full stop.
  BOOST_TEST(detail({Errc::overloaded, "", say_account("busy")}, Lang::fr, MoneyState::none) ==
             "Le service est occupé. Réessayez dans 1 s.");
}

BOOST_AUTO_TEST_CASE(many_errors_are_counted_in_the_detail_and_listed_one_by_one) {
  const auto problem = problem_of({{Errc::missing_field, "/amount", say("field_missing")},
                                   {Errc::missing_field, "/currency", say("field_missing")}},
                                  MoneyState::untouched);
  const auto french = body(problem, Lang::fr);
  BOOST_TEST(french.at("detail") == "2 champs sont incorrects, voir errors[]. Rien n'a été enregistré.");
  BOOST_TEST(french.at("errors").at(1).at("reason") == "ce champ est obligatoire");
}

BOOST_AUTO_TEST_CASE(an_amount_in_another_form_is_answered_with_ours) {
  const auto ghs = *currency_from("GHS");
  const auto said = [&](std::string_view text) {
    return parse_amount(text, ghs).refusal().detail.in(Lang::fr);
  };
  BOOST_TEST(said("1 250,50") == "« 1 250,50 » n'est pas un montant : écrivez 1250.50");
  BOOST_TEST(said("1,5") == "« 1,5 » n'est pas un montant : écrivez 1.5");
  // It could be 1250 or 1.25, so nothing is proposed.
  for (const char* unclear : {"1,250", "1,250.50", "1.250,50", ",5", "5,", "-5", "1e3", "", " "})
    BOOST_TEST(said(unclear).find("des chiffres") != std::string::npos, unclear);
}

BOOST_AUTO_TEST_CASE(a_recorded_detail_is_shown_in_the_readers_language) {
  Settlement s;
  s.status = s.opened_as = Status::FAILED;
  Account vostro;
  vostro.bank = "ABIDCIAB";
  vostro.balance = 90'000;
  vostro.held = 47'700;
  s.failure_code = "insufficient_funds";
  set_failure_detail(s, insufficient_funds(vostro, 50'000).detail);
  const auto failure = [&](Lang lang) {
    std::string settlement, receipt;
    settlement = shaped(settlement_shape, s, Viewer(lang), Aftermath{});
    receipt = shaped(receipt_shape, s, Viewer(lang));
    std::string told = nlohmann::json::parse(settlement).at("failure").at("detail");
    BOOST_TEST(nlohmann::json::parse(receipt).at("failure").at("detail") == told);
    return told;
  };
  BOOST_TEST(failure(Lang::en) == s.failure_detail);
  BOOST_TEST(
      failure(Lang::fr) ==
      "vostro ABIDCIAB : 50 000 XOF demandés, 42 300 XOF disponibles (solde 90 000 XOF, bloqués 47 700 XOF). "
      "Aucun blocage n'a été posé.");
  // An older row has the English words only.
  s.phrase.clear();
  BOOST_TEST(failure(Lang::fr) == s.failure_detail);

  s = {};
  s.waiting = Waiting::window;
  set_waiting_detail(s, say_window("closed_today", "STAR-UEMOA"));
  std::string out;
  out = shaped(settlement_shape, s, Viewer(Lang::fr), Aftermath{});
  BOOST_TEST(nlohmann::json::parse(out).at("waiting").at("detail") ==
             "STAR-UEMOA est fermée pour aujourd'hui");
}

BOOST_AUTO_TEST_CASE(the_end_of_a_sentence_tells_what_became_of_the_money) {
  const Refusal away{Errc::database_unavailable, "", say_account("database_silent")};
  BOOST_TEST(detail(away, Lang::en, MoneyState::doubt).ends_with("It is never paid twice."));
  BOOST_TEST(detail(away, Lang::en, MoneyState::unsure).ends_with("look before you ask again."));
  BOOST_TEST(detail(away, Lang::fr, MoneyState::unsure).ends_with("regardez avant de redemander."));
}

BOOST_AUTO_TEST_CASE(a_language_tag_of_any_length_is_read_without_reaching_beyond_it) {
  const auto lang = [](const char* header) {
    Request request;
    request.headers.push_back({"Accept-Language", header});
    return lang_from(request);
  };
  BOOST_CHECK(lang("*") == Lang::en);
  BOOST_CHECK(lang("f") == Lang::en);
  BOOST_CHECK(lang(",,") == Lang::en);
  BOOST_CHECK(lang("fr") == Lang::fr);
  BOOST_CHECK(lang("fra, en;q=0.1") == Lang::en);
  BOOST_CHECK(lang("en;q=0.2, fr-SN") == Lang::fr);
}

BOOST_AUTO_TEST_SUITE_END()
