// Texts about the hub of a payment scheme, and its settlements. text/catalogue/general.cpp says how one is
// written.
#include "text/catalogue/banks/hub.hpp"

namespace settled {

constexpr decltype(hub_catalogue) hub_catalogue = std::to_array<Phrase>({
    {"no_hub", "no hub is configured", "aucun hub n'est configuré"},
    {"a_hub_url", "HUB_BASE_URL, or base_url below [hub] in settled.toml",
     "HUB_BASE_URL, ou base_url sous [hub] dans settled.toml"},
    {"not_a_hub_number", "\"{value}\" is not the number of a settlement",
     "« {value} » n'est pas le numéro d'un règlement"},
    {"hub_number_form", "a whole number above zero, such as 32",
     "un nombre entier supérieur à zéro, par exemple 32"},
    {"no_hub_settlement", "the hub has no settlement {id}", "le hub n'a pas de règlement {id}"},
    {"hub_settlement_aborted", "settlement {id} was aborted at the hub",
     "le règlement {id} a été abandonné sur le hub"},
    {"open_hub_settlement", "a settlement that was not aborted", "un règlement qui n'a pas été abandonné"},

    // Notices.
    {"not_in_hub_settlement", "{participant} takes no part in settlement {id}",
     "{participant} ne participe pas au règlement {id}"},
    {"hub_participant", "a participant of this settlement, by its name at the hub",
     "un participant de ce règlement, par son nom sur le hub"},
    {"nothing_due_in", "{participant} has no {currency} account in this settlement",
     "{participant} n'a pas de compte en {currency} dans ce règlement"},
    {"nothing_due", "{participant} has nothing to settle in {currency}",
     "{participant} n'a rien à régler en {currency}"},
    {"no_notice_needed", "no notice, because such a participant is settled without one",
     "aucun avis : le participant compte de lui-même comme réglé"},
    {"hub_has_payer", "{participant} has to pay in this settlement",
     "{participant} doit payer dans ce règlement"},
    {"hub_has_payee", "{participant} is to be paid in this settlement",
     "{participant} doit être payé dans ce règlement"},
    {"hub_has_amount", "the hub has {amount} for {participant}, and not {given}",
     "le hub indique {amount} pour {participant}, et non {given}"},
    {"reference_of_other_notice", "{participant} has used this reference for {amount} in settlement {id}",
     "{participant} a utilisé cette référence pour {amount} dans le règlement {id}"},
    {"new_reference", "the same notice again, or a reference of its own",
     "le même avis à nouveau, ou une référence propre"},
    {"notified_already", "{participant} has settled {currency} already, with the reference {reference}",
     "{participant} a déjà réglé en {currency}, avec la référence {reference}"},
    {"no_second_notice", "one notice for each currency", "un seul avis par devise"},
    {"speaks_for_another", "this client speaks for {own}, and not for {participant}",
     "ce client parle pour {own}, et non pour {participant}"},
    {"dfsp_taken", "the participant {name} has this name at the hub",
     "le participant {name} porte ce nom sur le hub"},
    {"another_dfsp", "another name", "un autre nom"},

    // What closes a settlement.
    {"hub_unknown_currency",
     "Account {account} of {participant} has {amount} {currency}, a currency that settled does not know: a "
     "person has to close this settlement at the hub.",
     "Le compte {account} de {participant} a {amount} {currency}, une devise que settled ne connaît pas : "
     "une personne doit clore ce règlement sur le hub."},
    {"quorum_all", "Each participant that owes or is owed money must send a notice.",
     "Tous ceux qui doivent ou reçoivent de l'argent doivent envoyer un avis."},
    {"quorum_net_debtors", "Each participant that owes money must send a notice.",
     "Tous ceux qui doivent de l'argent doivent envoyer un avis."},
    {"quorum_amount", "Notices for {percent} % of the money are needed, in each currency.",
     "Il faut des avis pour {percent} % de l'argent, dans chaque devise."},
    {"quorum_notice_and_evidence", "Each notice needs a line in a bank's statement.",
     "Chaque avis doit correspondre à une ligne d'un relevé bancaire."},
});

}  // namespace settled
