// Texts about the payments that a restore has lost. text/catalogue/general.hpp says how a text is written.
#pragma once
#include "text/say.hpp"

namespace settled {

inline constexpr auto lost_catalogue = std::to_array<Phrase>({
    {"lost_file_has_paid",
     "the file {job} was lost in a restore, but has sent the same as rows of this file: {count}. settlectl "
     "server lost lists them",
     "le fichier {job} a été perdu dans une restauration, mais a envoyé la même chose que des lignes de ce "
     "fichier : {count}. settlectl server lost les liste"},
    {"lost_row_has_paid",
     "the same payment has left as row {row} of {job}, approved by {client}, and a restore has lost it: "
     "reject "
     "this row unless that one is unpaid, or it is paid twice",
     "le même paiement est parti comme ligne {row} de {job}, approuvé par {client}, et une restauration l'a "
     "perdu : rejetez cette ligne, sauf si l'autre est impayée, sinon elle est payée deux fois"},
    {"one_has_checked",
     "{client} says that its rows are unpaid. After a restore a second person must say so, too: "
     "--checked-unpaid",
     "{client} déclare ses lignes impayées. Après une restauration, une seconde personne doit le déclarer "
     "aussi : --checked-unpaid"},
    {"hold_awaits_lost_transfers",
     "Transfers that the restore has lost have not come again: {count}, the first of {amount} by {client}. "
     "settlectl server lost lists them. Have each sent with its old key or transfer_id. Two people waive the "
     "others with the record lost_transfers.",
     "Des transferts que la restauration a perdus ne sont pas revenus : {count}, le premier de {amount} par "
     "{client}. settlectl server lost les liste. Faites renvoyer chacun avec son ancienne clé ou son "
     "transfer_id. Deux personnes renoncent aux autres par l'enregistrement lost_transfers."},
    {"payments_not_kept", "payments_seen has lost lines at {place}, so unknown transfers may be missing",
     "payments_seen a perdu des lignes à {place} : des transferts inconnus peuvent manquer"},
    {"hold_awaits_gap",
     "{why}. Ask your clients for them. Then two people waive {id} with the record lost_transfers.",
     "{why}. Demandez-les à vos clients. Puis deux personnes renoncent à {id} par l'enregistrement "
     "lost_transfers."},
    {"transfers_are_waived",
     "These lost transfers need not come again: {count}. Unless one was sent anew, its payer keeps the "
     "money, "
     "and its payee loses it. settlectl server lost shows each. {ids}",
     "Ces transferts perdus n'ont pas à revenir : {count}. Si l'un n'a pas été refait, son payeur garde "
     "l'argent, et son bénéficiaire le perd. settlectl server lost montre chacun. {ids}"},
    {"concern_lost_transfers", "A restore has undone transfers", "Une restauration a annulé des transferts"},
    {"remedy_lost_transfers",
     "See settlectl server lost. Have them sent again, or let two people waive them.",
     "Voyez settlectl server lost. Faites-les renvoyer, ou que deux personnes y renoncent."},
    {"ctl_none_is_lost", "No lost payment is known.", "Aucun paiement perdu n'est connu."},
    {"ctl_lost_is_partial",
     "This is what the nodes' data folders have kept. A new folder knows nothing. Other payments to banks "
     "and "
     "operators are on their statements.",
     "C'est ce qu'ont gardé les dossiers de données des nœuds. Un dossier neuf ne sait rien. Les autres "
     "paiements aux banques et aux opérateurs figurent sur leurs relevés."},
    {"ctl_more_are_lost", "{count} more are not shown.", "{count} autres ne sont pas affichés."},
    {"ctl_may_be_again", "{id} is equal", "{id} est identique"},
    {"ctl_lost_row", "{job}, row {row}", "{job}, ligne {row}"},
});
inline constexpr Says<lost_catalogue> say_lost;

}  // namespace settled
