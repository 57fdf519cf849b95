// Texts of the controls: two people, daily sums, shares, and breaks about money. text/catalogue/general.hpp
// says how one is written.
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
    {"key_waits",
     "the key {key} waits for its second half. To end it, reject it: settlectl record reject key {key}",
     "la clé {key} attend sa seconde moitié. Pour y mettre fin, rejetez-la : settlectl record reject key "
     "{key}"},
    {"key_of_two_halves", "another person, or keys that two people have made: POST /api/v1/keys",
     "une autre personne, ou des clés créées par deux personnes : POST /api/v1/keys"},
    // Daily sums.
    {"beyond_daily_sum",
     "{client} acts in the name of {whose}, and may do so alone for {left} more today. Two people decide",
     "{client} agit au nom de {whose}, et ne peut plus le faire seul que pour {left} aujourd'hui. Deux "
     "personnes décident"},
    {"own_key_or_mandate",
     "the participant's own key, or a larger sum in the record mandate, which two people approve",
     "la clé du participant, ou une somme plus élevée dans l'enregistrement mandate, que deux personnes "
     "approuvent"},
    {"person_or_mandate",
     "the participant's own key, a request of a person, or a larger sum in the record mandate",
     "la clé du participant, la demande d'une personne, ou une somme plus élevée dans l'enregistrement "
     "mandate"},
    // Accounts.
    {"account_of_the_ledger",
     "{account} is the ledger's own {kind} account. Its status and its floor do not change",
     "{account} est le compte {kind} propre au grand livre. Son état et son plancher ne changent pas"},
    {"thresholds_only", "its thresholds, or another account", "ses seuils, ou un autre compte"},

    // Shares.
    {"kept_for_others",
     "our account at {bank} has {left} for this payment, and {amount} is asked. The rest is in transit for "
     "other payments, or is the share of other participants",
     "notre compte chez {bank} dispose de {left} pour ce paiement, et {amount} est demandé. Le reste est en "
     "transit pour d'autres paiements, ou revient à d'autres participants"},
    {"cannot_pay_on", "the house cannot pay this amount at {bank} now, so the payer is not asked for it",
     "la maison ne peut pas payer ce montant chez {bank} pour le moment ; il n'est donc pas demandé au "
     "payeur"},
    {"later_or_less", "a smaller amount, or the same payment after the house has added funds",
     "un montant plus petit, ou le même paiement après un apport de fonds de la maison"},
    {"share_of_places",
     "{participant} has {count} payments in flight, which is its share of the places at {connector}",
     "{participant} a {count} paiements en cours, soit toute sa part des places chez {connector}"},
    {"rest_too_small", "this refund would leave {rest}, and {bank} pays nothing below {least}",
     "ce remboursement laisserait {rest}, et {bank} ne paie rien en dessous de {least}"},
    {"all_or_less", "all that is left, or at most {most}", "tout le reste, ou au plus {most}"},
    {"transfer_id_taken",
     "this wallet has used the transfer_id {id} for another transfer: {settlement}, {amount}",
     "ce portefeuille a utilisé le transfer_id {id} pour un autre transfert : {settlement}, {amount}"},
    {"same_transfer", "the same transfer again, or a new transfer_id",
     "le même transfert, ou un nouveau transfer_id"},

    // Breaks.
    {"transit_under_way", "the money is on its way with {settlement}, which is {status}",
     "l'argent est en route avec {settlement}, qui est {status}"},
    {"after_its_outcome",
     "the same request after that settlement has ended; if it is in doubt, resolve it first",
     "la même demande après la fin de ce règlement ; s'il est en doute, tranchez-le d'abord"},
    {"places_for_transit",
     "suspense; an open wallet or vostro in {currency} that gets the money; or the nostro from which it was "
     "paid outside",
     "suspense ; un portefeuille ou vostro ouvert en {currency} qui reçoit l'argent ; ou le nostro depuis "
     "lequel il a été payé à l'extérieur"},
    {"booked_elsewhere", "its money was booked elsewhere: {reason}",
     "son argent a été comptabilisé ailleurs : {reason}"},
    {"money_has_moved_on", "the money of {settlement} was paid on or refunded, so it cannot be taken back",
     "l'argent de {settlement} a été reversé ou remboursé ; il ne peut donc pas être repris"},
    {"close_with_difference", "close its break, which books the difference: POST /api/v1/breaks/ID/close",
     "clore son écart, ce qui comptabilise la différence : POST /api/v1/breaks/ID/close"},
    {"not_recorded",
     "the ledger could not record this request. The server's log has the reason, under "
     "request_refused_by_database",
     "le grand livre n'a pas pu enregistrer cette requête. Le journal du serveur en donne la raison, sous "
     "request_refused_by_database"},

    // settlectl.
    {"first_half",
     "This is the first half of the key {key} for {client}. Give it to its holder only. A second person gets "
     "the other half: settlectl record approve key {key}",
     "Voici la première moitié de la clé {key} de {client}. Remettez-la à son titulaire seulement. Une "
     "deuxième personne reçoit l'autre moitié : settlectl record approve key {key}"},
    {"second_half",
     "This is the second half of the key. Give it to its holder only, who writes it behind the first half.",
     "Voici la seconde moitié de la clé. Remettez-la à son titulaire seulement, qui l'écrit à la suite de la "
     "première."},
    {"terms_wait", "This waits for a second person: settlectl record approve account_terms {record}",
     "Une deuxième personne doit approuver : settlectl record approve account_terms {record}"},
    {"other_signatures", "These wait for a second person, too:", "Ceci attend aussi une deuxième personne :"},
});

/// say_control("id", values…)
inline constexpr Says<control_catalogue> say_control{};

}  // namespace settled
