// Texts about second tries, and about money that comes back. text/catalogue/general.cpp says how one is
// written.
#include "text/catalogue/tries.hpp"

namespace settled {

constexpr decltype(try_catalogue) try_catalogue = std::to_array<Phrase>({
    // Why a try is refused.
    {"other_try_pays", "the payment {id} pays the same obligation: it is open, or was paid",
     "le paiement {id} règle la même obligation : il est en cours, ou a été payé"},
    {"bank_paid_after_all", "its bank says that it has paid {id} after all",
     "sa banque dit avoir finalement payé {id}"},
    {"see_its_break", "the booking of the payment by closing its break, with dual approval",
     "la comptabilisation du paiement par la clôture de son écart, avec double validation"},
    {"was_recalled", "{id} was recalled", "{id} a été rappelé"},
    {"was_dismissed", "{id} was dismissed", "{id} a été classé sans suite"},
    {"a_new_order", "a new order, if the money is still owed", "un nouvel ordre, si l'argent est encore dû"},
    {"equal_payout", "{id} has the same account, reference, amount and beneficiary, and is open or was paid",
     "{id} a les mêmes compte, référence, montant et bénéficiaire, et il est en cours ou a été payé"},
    {"say_again", "another reference; or \"again\": true, if it is to be paid once more",
     "une autre référence ; ou « again » avec la valeur true, s'il doit être payé une fois de plus"},
    {"paid_by_other_door", "the order {id} pays {reference} with the same amount, and is open or was paid",
     "l'ordre {id} paie {reference} du même montant, et il est en cours ou a été payé"},
    {"other_end_to_end_id", "another end-to-end id, if it is to be paid once more",
     "un autre identifiant de bout en bout, s'il doit être payé une fois de plus"},
    {"part_stays_paid", "only {returned} of {id} has come back, so a replay would pay the rest twice",
     "seuls {returned} de {id} sont revenus : un renvoi paierait le reste deux fois"},
    {"pay_what_is_owed", "a new payout of what is still owed; then dismiss this one",
     "un nouveau virement de ce qui reste dû ; classez ensuite celui-ci"},

    // Why it waits for two people.
    {"after_recall", "it repeats {id}, which was recalled", "il reprend {id}, qui a été rappelé"},
    {"after_rejection", "it repeats {id}, which was rejected in review",
     "il reprend {id}, rejeté après examen"},
    {"replay_after_compliance", "it repeats {id}, which was refused for compliance",
     "il reprend {id}, refusé pour des raisons de conformité"},
    {"replay_of_accepted", "it repeats {id}, which its bank has accepted and never refused",
     "il reprend {id}, que sa banque a accepté et jamais refusé"},
    {"equal_payout_since", "the equal payout {id} is open, or was paid",
     "le virement identique {id} est en cours, ou a été payé"},
    {"beneficiary_refused", "a bank has refused {id} to the same account for compliance",
     "une banque a refusé {id} vers le même compte pour des raisons de conformité"},
    {"awaits_statements",
     "the books were restored from a backup, and it may have been paid before: it waits for a statement of "
     "each account at a bank of files",
     "les livres ont été restaurés d'une sauvegarde, et il a pu être payé avant : il attend un relevé de "
     "chaque compte dans une banque à fichiers"},

    {"statements_have_come", "the statements since the restore have come",
     "les relevés postérieurs à la restauration sont arrivés"},

    // Why it has not left.
    {"earlier_slice_taken", "a bank says that it has taken an earlier attempt of this payment",
     "une banque dit avoir pris une tentative précédente de ce paiement"},
    {"stopped_by_restore", "a restored backup may lack a payment of the same money",
     "une sauvegarde restaurée peut ignorer un paiement de la même somme"},
    {"stopped_by_recall", "it was recalled before it was sent", "il a été rappelé avant son départ"},
    {"stopped_for_compliance",
     "a bank has refused another payment to this account for compliance, or a party has come onto the "
     "blocked list",
     "une banque a refusé un autre paiement vers ce compte pour des raisons de conformité, ou une partie a "
     "été ajoutée à la liste de blocage"},

    // Bookings.
    {"charged_for_other_try", "the payer is charged for {other}, another attempt of the same obligation",
     "le payeur est débité pour {other}, une autre tentative de la même obligation"},
    {"recall_or_write_off",
     "the same when that attempt has failed. Otherwise recall one of them, or close the break",
     "quand cette tentative aura échoué. Sinon rappelez l'une des deux, ou clôturez l'écart"},
    {"return_is_no_compensation", "{amount} of {id} has come back. That is a return, which keeps the fee",
     "{amount} de {id} sont revenus. C'est un retour, qui conserve les frais"},
    {"close_its_break", "close its break, which gives the payer what has come back",
     "clôturez son écart, ce qui rend au payeur ce qui est revenu"},
    {"debit_is_booked", "the bank's debit of {id} is booked already, by the closing of its break",
     "le débit de {id} est déjà comptabilisé, par la clôture de son écart"},
    {"end_it_unpaid", "not_executed, which releases the hold and allows no other attempt",
     "not_executed, qui libère la réservation et ne permet aucune autre tentative"},
    {"payer_has_such_a_credit",
     "the payer of {id} has got a credit of that amount without a reference, {line}. It may be the return",
     "le payeur de {id} a reçu un crédit de ce montant sans référence, {line}. Ce peut être le retour"},
    {"wait_for_its_return", "the bank's report or statement of the return, which books it once",
     "l'avis ou le relevé de la banque sur le retour, qui le comptabilise une seule fois"},
    {"a_bank_shows_it",
     "a restored backup has lost it, and a bank shows this order or another attempt of it as paid. To "
     "release it may pay it twice",
     "une sauvegarde restaurée l'a perdu, et une banque montre cet ordre ou une autre de ses tentatives "
     "comme payé. Le libérer peut le payer deux fois"},
    {"given_to_another", "what came back of {id} is booked to another account",
     "ce qui est revenu de {id} est comptabilisé sur un autre compte"},
    {"payer_is_owed", "the payer of {id} is owed {owed}, and not {amount}",
     "le payeur de {id} a droit à {owed}, et non à {amount}"},
    {"difference_has_changed", "the bank has reported more about {id} since this break was opened",
     "les faits de {id} ont changé depuis l'ouverture de cet écart"},
    {"compare_again", "settlectl statement reconcile, and then the break that is left",
     "settlectl statement reconcile, puis l'écart qui reste"},
    {"may_be_a_booked_return", "a return of {amount} was booked after this account was last compared",
     "un retour de {amount} a été comptabilisé depuis le dernier rapprochement de ce compte"},
    {"nothing_in_suspense", "the break {id} is closed, and has nothing in suspense",
     "l'écart {id} est clôturé, et n'a rien en compte d'attente"},
    {"payer_is_charged_once", "the payer of {id} is charged by the payment itself, and only once",
     "le payeur de {id} n'est débité que par le paiement lui-même, et une seule fois"},
    {"resolve_as_executed", "another account; or resolve a payment that has ended unpaid as executed",
     "un autre compte ; ou déclarez exécuté un paiement terminé sans être payé"},
    {"debit_is_no_evidence", "this line may show that {id} was paid, but its file is not accepted",
     "cette ligne peut montrer que {id} a été payé, mais son fichier n'est pas accepté"},
    {"accept_its_file", "accept the file, with dual approval, and then decide the break late_success",
     "acceptez le fichier, avec double validation, puis décidez de l'écart late_success"},
    {"owner_of_item", "an open account in {currency} that is not at a bank",
     "un compte ouvert en {currency} qui n'est pas tenu par une banque"},
    {"payer_or_suspense", "nothing, suspense, or the payer's account {account}",
     "nothing, suspense, ou le compte du payeur {account}"},
    {"return_id_reused", "the return {return} of {id} was reported before with {amount}",
     "le retour {return} de {id} a déjà été annoncé pour {amount}"},
    {"cannot_come_back", "{id} is no payment whose return we can book",
     "{id} n'est pas un paiement dont nous pouvons comptabiliser le retour"},
    {"row_has_no_retry", "{id} is a row of a payroll. Its failed rows are sent again together, by a re-run.",
     "{id} est une ligne d'un fichier de paie. Ses lignes en échec se renvoient ensemble, par une relance."},
    {"kind_has_no_retry",
     "{id} cannot be sent again. That is possible only for an order between banks, and for a disbursement.",
     "{id} ne peut pas être renvoyé. Seuls un ordre entre banques et un décaissement peuvent l'être."},
    {"may_be_same_payment",
     "The payment {id} has the same amount, and the same payee or reference. Its sender may have meant both "
     "payments for one debt.",
     "Le paiement {id} a le même montant, et le même bénéficiaire ou la même référence. Son émetteur a "
     "peut-être destiné les deux paiements à une seule dette."},
    {"row_may_be_paid",
     "Row {row} may be paid already: the single payment {id} has its amount, and its payee or reference.",
     "La ligne {row} est peut-être déjà payée : le paiement isolé {id} a son montant, et son bénéficiaire ou "
     "sa référence."},
    {"more_rows_may_be_paid", "Further rows that a single payment may have paid ({count}): {rows}.",
     "Autres lignes qu'un paiement isolé a peut-être payées ({count}) : {rows}."},
    {"rows_may_be_paid",
     "Row {row} may be paid already: the single payment {id} has its amount, and its payee or reference. "
     "Rows like this: {count}. The file's remarks list them.",
     "La ligne {row} est peut-être déjà payée : le paiement isolé {id} a son montant, et son bénéficiaire ou "
     "sa référence. Lignes dans ce cas : {count}. Les remarques du fichier les énumèrent."},
    {"drop_or_allow_matched",
     "a corrected file without the rows that are paid (settlectl bulk set --drop); or, if all of them are "
     "due too, \"allow_matches_up_to\" with the newest such payment, {id} (settlectl: --allow-matches-up-to)",
     "un fichier corrigé sans les lignes déjà payées (settlectl bulk set --drop) ; ou, si elles sont toutes "
     "dues aussi, « allow_matches_up_to » avec le plus récent de ces paiements, {id} (settlectl : "
     "--allow-matches-up-to)"},
    {"equal_to_open_row",
     "This order may be a duplicate. The payment {id} of a payroll has the same amount and the same payee or "
     "reference, and was still on its way when this order came. If both are for one debt, cancel this order, "
     "unless that payment has ended unpaid.",
     "Cet ordre est peut-être un doublon. Le paiement {id} d'une paie a le même montant et le même "
     "bénéficiaire ou la même référence, et il était encore en cours à l'arrivée de cet ordre. S'ils règlent "
     "une seule dette, annulez "
     "cet ordre, sauf si ce paiement s'est terminé sans être payé."},
    {"equal_to_paid_row",
     "This order may be a duplicate. The payment {id} of a payroll has already paid the same amount, with "
     "the same payee or reference. The sender may not know that.",
     "Cet ordre est peut-être un doublon. Le paiement {id} d'une paie a déjà payé le même montant, avec le "
     "même bénéficiaire ou la même référence. L'émetteur l'ignore peut-être."},
    {"row_paid_since",
     "The payment {id} was ordered after the payroll's approval. It has this row's amount, and its payee or "
     "reference, so the row is not sent.",
     "Le paiement {id} a été ordonné après l'approbation de la paie. Il a le montant de cette ligne, et son "
     "bénéficiaire ou sa référence : la ligne n'est donc pas envoyée."},
    {"compare_payroll_again", "The payroll must first be compared with the newest single payments.",
     "La paie doit d'abord être comparée aux paiements isolés les plus récents."},
    {"row_in_new_file", "a new file with this row, if it is still owed",
     "un nouveau fichier avec cette ligne, si elle reste due"},
    {"equal_to_retry",
     "This order may be a duplicate. An earlier payment ended unpaid, and was already ordered again as {id}, "
     "with the same amount and the same payee or reference. The sender may not know that.",
     "Cet ordre est peut-être un doublon. Un paiement resté impayé a déjà été réordonné sous {id}, avec le "
     "même montant et le même bénéficiaire ou la même référence. L'émetteur l'ignore peut-être."},
    {"retry_needs_scope", "Only a client that may order this payment can send it again.",
     "Seul un client autorisé à ordonner ce paiement peut le renvoyer."},
});

}  // namespace settled
