// What a second person reads (domain/records/words.hpp). text/catalogue/general.cpp says how a text is
// written.
#include "text/catalogue/approvals.hpp"

namespace settled {

constexpr decltype(approval_catalogue) approval_catalogue = std::to_array<Phrase>({
    // Accounts.
    {"account_wallet", "the wallet ({holder})", "le portefeuille ({holder})"},
    {"account_vostro", "the vostro account ({holder})", "le compte vostro ({holder})"},
    {"account_ours", "our account at the bank ({holder})", "notre compte en banque ({holder})"},
    {"account_clearing", "the clearing account ({holder})", "le compte de compensation ({holder})"},
    {"account_fee", "our fee income", "nos produits de frais"},
    {"account_suspense", "the suspense account", "le compte d'attente"},
    {"account_transit", "the transit account", "le compte de transit"},
    // Payments.
    {"payment_of", "The payment: {amount}. Payer: {payer}. Payee: {payee}.",
     "Le paiement : {amount}. Payeur : {payer}. Bénéficiaire : {payee}."},
    {"payment_reference", "Its reference: {reference}", "Sa référence : {reference}"},
    {"payment_purpose", "Its purpose: {purpose}", "Son motif : {purpose}"},
    {"payment_is_held", "Why it waits: {why}", "Pourquoi il attend : {why}"},
    {"wish_paid", "Record that the bank has paid.", "Enregistrer que la banque a payé."},
    {"wish_not_paid", "Record that the bank has not paid, and give the payer its money back.",
     "Enregistrer que la banque n'a pas payé, et rendre son argent au payeur."},
    {"wish_compensate", "Give the payer its money back in our books.",
     "Rendre son argent au payeur dans nos livres."},
    {"wish_recall", "Ask the bank to send the payment back, with the reason {code}.",
     "Demander à la banque le retour du paiement, avec le motif {code}."},
    {"wish_release", "Release the payment. This covers only the reasons below.",
     "Libérer le paiement. Cela ne couvre que les raisons ci-dessous."},
    {"wish_reject", "Reject the payment.", "Rejeter le paiement."},
    {"equal_credit",
     "Warning: the closing of {other} gives this account the same amount. Approve only if the bank confirms "
     "two payments.",
     "Attention : la clôture de {other} donne le même montant à ce compte. N'approuvez que si la banque "
     "confirme deux paiements."},
    {"loss_may_undo_funding",
     "Warning: {account} got a deposit of {amount} on {day}. If this loss is the bank's reversal of that "
     "deposit, the account keeps the money and you bear the loss.",
     "Attention : {account} a reçu un dépôt de {amount} le {day}. Si cette perte est l'annulation de ce "
     "dépôt par la banque, le compte garde l'argent et vous supportez la perte."},
    {"arrival_of_funding",
     "If a deposit was recorded by hand and no statement has shown it yet, this money is taken as that "
     "deposit.",
     "Si un dépôt a été saisi à la main et qu'aucun relevé ne l'a encore montré, cet argent est considéré "
     "comme ce dépôt."},
    {"recent_funding",
     "Warning: this account got a deposit of {amount} on {day} (reference {reference}). Approve only if this "
     "is other money.",
     "Attention : ce compte a reçu un dépôt de {amount} le {day} (référence {reference}). N'approuvez que "
     "s'il s'agit d'autre argent."},
    {"break_says", "The break says: {detail}", "L'écart indique, en anglais : {detail}"},
    {"and_more", "And {count} more.", "Et {count} de plus."},
    // Bookings.
    {"funding_of",
     "Book {amount} as money that came in. It goes to {account}. The bank's reference: {reference}",
     "Comptabiliser {amount} comme argent reçu. Compte crédité : {account}. Référence de la banque : "
     "{reference}"},
    {"closing_books", "Close the break, and book {amount}. Debit: {debit}. Credit: {credit}.",
     "Clore l'écart et comptabiliser {amount}. Débit : {debit}. Crédit : {credit}."},
    {"closing_fee", "The payer also pays the fee of {fee}.", "Le payeur paie aussi les frais de {fee}."},
    {"closing_books_nothing", "Close the break, and book nothing.", "Clore l'écart sans rien comptabiliser."},
    {"closing_as_written", "Close the break with this booking: {booking}",
     "Clore l'écart avec cette écriture : {booking}"},
    {"closing_goes_to", "The other side is {account}.", "La contrepartie est {account}."},
    {"match_by_hand",
     "Record these items of {account} as the same money. Their breaks are closed, and nothing is booked.",
     "Enregistrer ces éléments comme le même argent, sur {account}. Leurs écarts prennent fin, et rien n'est "
     "comptabilisé."},
    {"money_in", "{amount} in", "une entrée de {amount}"},
    {"money_out", "{amount} out", "une sortie de {amount}"},
    {"line_of_bank",
     "The bank shows {money} on {day}. Counterparty: {party}. Its text: {text}. Reference: {reference}",
     "La banque indique {money} le {day}. Contrepartie : {party}. Son libellé : {text}. Référence : "
     "{reference}"},
    {"entry_of_ours", "Our books have {money} on {day}. Counterparty: {party}. Reference: {reference}",
     "Nos livres ont {money} le {day}. Contrepartie : {party}. Référence : {reference}"},
    {"terms_floor", "Let {account} go down to {floor} {currency}, in place of {before}.",
     "Laisser {account} descendre à {floor} {currency}, au lieu de {before}."},
    {"terms_tier", "Give {account} the tier {tier}, in place of {before}.",
     "Pour {account} : le niveau {tier}, au lieu de {before}."},
    {"terms_number", "Give {account} the number {number} at its bank, in place of {before}.",
     "Pour {account} : le numéro {number} à sa banque, au lieu de {before}."},
    {"terms_first_number", "Give {account} its first number at its bank: {number}.",
     "Pour {account} : un premier numéro à sa banque, {number}."},
    // Rights and settings.
    {"a_person", "{name}, a person of {participant} with the role {role}",
     "{name}, une personne de {participant} avec le rôle {role}"},
    {"a_system", "{name}, a system of {participant} with the role {role}",
     "{name}, un système de {participant} avec le rôle {role}"},
    {"own_institution", "your institution", "votre établissement"},
    {"client_becomes", "Enrol {client}.", "Inscrire {client}."},
    {"key_for",
     "Make a key for {client}. Give its second half only to the holder, never to the person who asked.",
     "Créer une clé pour {client}. Ne donnez sa seconde moitié qu'au titulaire, jamais à la personne qui l'a "
     "demandée."},
    {"identity_for", "Let the tokens of {subject} from {issuer} stand for {client}.",
     "Les jetons de {subject}, émis par {issuer}, vaudront pour {client}."},
    {"mandate_for",
     "Let {client} pay this much of other people's money in a day without dual approval: {sums}.",
     "Laisser {client} payer par jour, sans double validation, ce montant de l'argent d'autrui : {sums}."},
    {"own_sum_of",
     "Let the clients of {participant} pay this much in a day without dual approval: {sums}. Other "
     "currencies have no limit.",
     "Laisser l'équipe de {participant} payer par jour, sans double validation : {sums}. Les autres "
     "devises n'ont pas de limite."},
    {"setting_set", "Set {kind} \"{name}\":", "Définir {kind} « {name} » :"},
    {"field_too_long", "{field}: {count} entries, which only the signed text has. Read them there.",
     "{field} : {count} entrées, qui ne figurent que dans le texte signé. Lisez-les là."},
    {"from_day", "It applies from {day} on.", "Cela vaut à partir du {day}."},
    {"setting_removed", "Remove {kind} \"{name}\".", "Supprimer {kind} « {name} »."},
});

}  // namespace settled
