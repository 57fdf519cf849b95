// Texts about the rules that look for fraud. text/catalogue/general.cpp says how one is written.
#include "text/catalogue/risk.hpp"

namespace settled {

constexpr decltype(risk_catalogue) risk_catalogue = std::to_array<Phrase>({
    // Why a payment is held or refused. The amounts and numbers come first, because people look for them.
    {"risk_rule", "{fact} (rule {rule}: {text})", "{fact} (règle {rule} : {text})"},
    {"risk_and", "{first}; {next}", "{first} ; {next}"},
    {"risk_amount", "{amount} at once, and at most {most} is allowed",
     "{amount} en une fois, et {most} au plus est permis"},
    {"risk_count", "{count} payments {whose} within {length}, and at most {most} are allowed",
     "{count} paiements {whose} en {length}, et {most} au plus sont permis"},
    {"risk_total", "{total} {whose} within {length}, and at most {most} is allowed",
     "{total} {whose} en {length}, et {most} au plus est permis"},
    {"risk_new_payee", "{amount} to a number that this payer has never paid, and at most {most} is allowed",
     "{amount} à un numéro que ce payeur n'a jamais payé, et {most} au plus est permis"},
    {"risk_number", "{number} is on the list", "{number} est sur la liste"},
    {"risk_of_payer", "of this payer", "de ce payeur"},
    {"risk_to_payee", "to this payee", "à ce bénéficiaire"},
    {"risk_of_pair", "of this payer to this payee", "de ce payeur à ce bénéficiaire"},
    {"risk_from_device", "from this device", "depuis cet appareil"},
    {"risk_undecided", "The payment was in review, and was not decided before {time}. Nothing was paid.",
     "Le paiement était en examen, et n'a pas été décidé avant {time}. Rien n'a été payé."},

    // What is wrong with a rule.
    {"risk_too_many_rules", "there are {count} rules against fraud already",
     "il y a déjà {count} règles contre la fraude"},
    {"risk_rules_max", "at most {most} rules: change one of them",
     "au plus {most} règles : modifiez l'une d'elles"},
    {"risk_number_count", "there are {count} numbers", "il y a {count} numéros"},
    {"risk_hours_form", "two different times in UTC, such as 22:00-05:00",
     "deux heures différentes en UTC, par exemple 22:00-05:00"},
    {"risk_from_first", "not less than from", "pas moins que from"},
});

}  // namespace settled
