// Texts of the controls: two people, daily sums, shares, and breaks about money. text/catalogue.hpp says how
// one is written.
#pragma once
#include "text/say.hpp"

namespace settled {

inline constexpr auto control_catalogue = std::to_array<Phrase>({
    // Two people.
    {"key_made_by_asker",
     "the key {key} was made by {person}, who has asked for this. One person could be both",
     "la clé {key} a été créée par {person}, qui a fait cette demande. Une seule personne pourrait être les "
     "deux"},
    {"made_key_of_asker",
     "{client} has made a key of {person}, who has asked for this. One person could be both",
     "{client} a créé une clé de {person}, qui a fait cette demande. Une seule personne pourrait être les "
     "deux"},
    {"key_of_two_halves", "another person, or keys that two people have made: POST /api/v1/keys",
     "une autre personne, ou des clés créées par deux personnes : POST /api/v1/keys"},
    // Daily sums.
    {"beyond_daily_sum",
     "{client} acts in the name of {whose}, and may do so alone for {left} more today. Two people decide",
     "{client} agit au nom de {whose}, et ne peut plus le faire seul que pour {left} aujourd'hui. Deux "
     "personnes décident"},
    {"person_or_mandate",
     "the participant's own key, a request of a person, or a larger sum in the record mandate",
     "la clé du participant, la demande d'une personne, ou une somme plus élevée dans l'enregistrement "
     "mandate"},
});

/// say_control("id", values…)
inline constexpr Says<control_catalogue> say_control{};

}  // namespace settled
