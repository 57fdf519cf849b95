// Texts about orders: their fields and keys, why they wait and how they end.
#include "text/catalogue/orders.hpp"

namespace settled {

constexpr decltype(order_catalogue) order_catalogue = std::to_array<Phrase>({
    // Orders.
    {"not_a_bic", "\"{value}\" is not a BIC", "« {value} » n'est pas un BIC"},
    {"bic_form", "8 or 11 capital letters and digits such as ABIDCIAB (ISO 9362)",
     "8 ou 11 majuscules et chiffres tels que ABIDCIAB (ISO 9362)"},
    {"a_bic", "a BIC", "un BIC"},
    {"same_bank", "the payer and the payee are the same bank ({bank})",
     "le payeur et le bénéficiaire sont la même banque ({bank})"},
    {"two_banks", "two different banks", "deux banques différentes"},
    {"not_a_day", "\"{value}\" is not a calendar day", "« {value} » n'est pas un jour du calendrier"},
    {"day_form", "YYYY-MM-DD, a day that exists", "AAAA-MM-JJ, un jour qui existe"},
    {"date_past", "{date} is past: today is {today}.", "la date {date} est passée : nous sommes le {today}."},
    {"date_far", "{date} is more than {days} days ahead.", "la date {date} est à plus de {days} jours."},
    {"metadata_size", "the object has {count} bytes", "l'objet a {count} octets"},
    {"at_most_bytes", "at most {most} bytes", "au plus {most} octets"},
    {"bank_suspended", "{bank} is suspended and can neither pay nor be paid.",
     "{bank} est suspendue : elle ne peut ni payer ni être payée."},
    {"active_bank", "another bank, or the same one when it is active again",
     "une autre banque, ou la même quand elle sera de nouveau active"},
    {"no_connector", "no connector sends payments to {bank} by {method}.",
     "aucun connecteur n'envoie de paiements à {bank} par {method}."},
    {"another_connector", "another method or bank: see the configured connectors",
     "une autre méthode ou banque : voir les connecteurs configurés"},
    {"insufficient_funds",
     "{account}: {asked} asked, {available} available (balance {balance}, held {held}). No hold was placed.",
     "{account} : {asked} demandés, {available} disponibles (solde {balance}, bloqués {held}). Aucun blocage "
     "n'a été "
     "posé."},

    // Idempotency keys.
    {"key_missing",
     "the Idempotency-Key header is missing. Make one key per order, store it before you call, and send the "
     "same key "
     "on every retry",
     "l'en-tête Idempotency-Key manque. Créez une clé par ordre, gardez-la avant l'appel et renvoyez la même "
     "à chaque "
     "nouvel essai"},
    {"not_a_key", "this is not an idempotency key", "ce n'est pas une clé d'idempotence"},
    {"key_form", "1 to 255 visible ASCII characters", "de 1 à 255 caractères ASCII visibles"},
    {"key_of_order",
     "This key was used on {date} at {time} for {settlement}: {amount} from {from} to {to}. This request has "
     "other "
     "values in: {fields}. For a new order, use a new key. To read the first order: GET "
     "/api/v1/settlements/{settlement}",
     "Cette clé a servi le {date} à {time} pour {settlement} : {amount} de {from} à {to}. Champs différents "
     "dans cette "
     "requête : {fields}. Pour un nouvel ordre, prenez une nouvelle clé. Pour lire le premier ordre : GET "
     "/api/v1/settlements/{settlement}"},
    {"date_or_wishes", "settlement_date, outside_window or insufficient_funds",
     "settlement_date, outside_window ou insufficient_funds"},
    {"same_order", "the same order as before, or a new key", "le même ordre qu'avant, ou une nouvelle clé"},
    {"obligation_exists",
     "\"{obligation}\" of {bank} has a payment already: {settlement} of {date}, {amount}, {status}.",
     "« {obligation} » de {bank} a déjà un paiement : {settlement} du {date}, {amount}, {status}."},
    {"no_retry", "{settlement} is {status}: only an order that ended unpaid can be sent again",
     "{settlement} est {status} : seul un ordre qui a fini sans paiement peut être renvoyé"},
    {"ended_unpaid", "an order that is FAILED or ROLLED_BACK", "un ordre FAILED ou ROLLED_BACK"},
    {"or_allow_repeat", "another obligation_id; or \"allow_repeat\": true, if this is a further instalment",
     "un autre obligation_id ; ou « allow_repeat » : true, s'il s'agit d'un versement de plus"},
    {"reference_exists", "{account} has money with the reference \"{reference}\" already ({journal}).",
     "{account} a déjà reçu des fonds sous la référence « {reference} » ({journal})."},
    {"another_reference", "the reference of another payment", "la référence d'un autre paiement"},
    {"funding_reference_missing",
     "the reference of the payment is missing: it keeps money from being counted twice",
     "il manque la référence du paiement : elle évite de compter deux fois les mêmes fonds"},
    {"a_reference", "1 to 35 characters, as in the bank's statement",
     "de 1 à 35 caractères, comme sur le relevé de la banque"},
    {"key_of_funding", "This key was used for another deposit ({journal}). Use a new key for a new deposit.",
     "Cette clé a servi à un autre dépôt ({journal}). Prenez une nouvelle clé pour un nouveau dépôt."},
    {"same_funding", "the same deposit as before, or a new key",
     "le même dépôt qu'avant, ou une nouvelle clé"},
    {"key_of_netting", "This key was used for another netting ({journal}). Use a new key for a new netting.",
     "Cette clé a servi à une autre compensation ({journal}). Prenez une nouvelle clé pour une nouvelle "
     "compensation."},
    {"same_netting", "the same netting as before, or a new key",
     "la même compensation qu'avant, ou une nouvelle clé"},

    // Orders that wait, and how they end.
    {"waits_behind_others", "Waiting for funds: older or more urgent orders on this account go first.",
     "En attente de fonds : des ordres plus anciens ou plus urgents de ce compte passent d'abord."},
    {"waits_for_room", "{connector} has as many payments as it takes; older ones go first.",
     "{connector} a autant de paiements qu'il en accepte ; les plus anciens passent d'abord."},
    {"not_sent_yet", "not sent yet: {reason}", "pas encore envoyé : {reason}"},
    {"not_taken_yet", "not sent yet: {connector} did not take it",
     "pas encore envoyé : {connector} ne l'a pas pris"},
    {"windows_changed", "the windows have changed", "les fenêtres ont changé"},
    {"windows_changed_why", "the windows have changed: {reason}", "les fenêtres ont changé : {reason}"},
    {"held_for_compliance", "in review for compliance: {why} (entry \"{entry}\", line {line}: {reason})",
     "en examen de conformité : {why} (entrée « {entry} », ligne {line} : {reason})"},
    {"released_by", "released by {requester} and {approver}: {reason}",
     "libéré par {requester} et {approver} : {reason}"},
    {"too_many_wait_of_client",
     "{count} orders of this client are waiting, which is the limit. Retry when some have been sent, or "
     "cancel some.",
     "{count} ordres de ce client attendent : c'est la limite. Réessayez quand certains seront terminés, ou "
     "annulez-en."},
    {"too_many_wait",
     "{count} orders are waiting, which is the limit. Retry when some have been sent, or cancel some.",
     "{count} ordres attendent : c'est la limite. Réessayez quand certains seront terminés, ou annulez-en."},
    {"not_funded_in_time", "not funded before the cut-off at {time}. No hold was placed.",
     "pas de fonds avant l'heure limite de {time}. Aucun blocage n'a été posé."},
    {"cancelled_by", "cancelled by {client}: {reason}", "annulé par {client} : {reason}"},
    {"rejected_for_compliance", "{why}; rejected: {reason}", "{why} ; rejeté : {reason}"},
    {"decided_not_executed", "decided by {requester} and {approver}: {reason}. The hold was released.",
     "décidé par {requester} et {approver} : {reason}. Le blocage est levé."},
    {"bank_refused", "the bank refused. The hold was released.", "la banque a refusé. Le blocage est levé."},
    {"bank_refused_because", "the bank refused: {words}. The hold was released.",
     "la banque a refusé : {words}. Le blocage est levé."},
    {"bank_refused_with", "the bank refused with {code}. The hold was released.",
     "la banque a refusé avec {code}. Le blocage est levé."},
    {"bank_refused_with_because", "the bank refused with {code}: {words}. The hold was released.",
     "la banque a refusé avec {code} : {words}. Le blocage est levé."},
    {"expired", "{why} Nothing was paid, and the money is available again. To pay, send a new order.",
     "{why} Rien n'a été payé, et l'argent est de nouveau disponible. Pour payer, envoyez un nouvel ordre."},
    {"turned_away", "{connector} turned the payment away for {seconds} s.",
     "{connector} a renvoyé le paiement pendant {seconds} s."},
    {"cut_off_missed", "{connector} did not take the payment before its cut-off at {time}.",
     "{connector} n'a pas pris le paiement avant son heure limite de {time}."},
    {"will_miss_cut_off", "This payment fails at {time}, at its cut-off, unless {connector} takes it before.",
     "Ce paiement échouera à {time}, son heure limite, si {connector} ne le prend pas avant."},
    {"will_be_turned_away",
     "{connector} turns this payment away. It fails in {seconds} s unless {connector} takes it before.",
     "{connector} renvoie ce paiement. Il échouera dans {seconds} s si {connector} ne le prend pas avant."},

    // Money that is collected at one bank and paid on at another.
    {"transit_by_ledger", "transit accounts are opened by the ledger itself.",
     "les comptes de transit sont ouverts par le grand livre lui-même."},
    {"another_kind", "another kind", "un autre type"},
    {"funding_of_transit", "only collections bring money to a transit account.",
     "seuls les encaissements alimentent un compte de transit."},
    {"account_awaits", "{settlement} is under way and will move money on this account.",
     "{settlement} est en cours et mouvementera ce compte."},
    {"account_at_rest", "an account that no open settlement needs",
     "un compte dont aucun règlement en cours n'a besoin"},
    {"money_not_taken_back", "the bank did not take the money back: {reason}",
     "la banque n'a pas repris l'argent : {reason}"},
    {"reversal_stays", "{id} gives back money that could not be paid on. It cannot be cancelled.",
     "{id} rend de l'argent qui n'a pas pu être transmis. Il ne peut pas être annulé."},
    {"order_of_a_client", "an order that a client has sent", "un ordre envoyé par un client"},
});

}  // namespace settled
