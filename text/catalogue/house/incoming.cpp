// Money that other houses send to our wallets.
#include "text/catalogue/house/incoming.hpp"

namespace settled {

constexpr decltype(incoming_catalogue) incoming_catalogue = std::to_array<Phrase>({
    {"names_no_wallet", "It names no wallet of ours.", "Il ne désigne aucun de nos portefeuilles."},
    {"wallet_is_frozen", "Its wallet is frozen.", "Son portefeuille est gelé."},
    {"rail_has_objected",
     "The payment scheme has since reported something else about it: see its break bank_notice.",
     "Son réseau en a dit autre chose : voir son écart bank_notice."},
    {"not_while_restoring", "A backup was restored, so no incoming payment is credited yet.",
     "Une sauvegarde a été restaurée : aucun fonds n'est encore accepté."},
    {"arrived_as", "The money with the reference {reference} has come in as {payment}.",
     "Les fonds de référence {reference} sont entrés sous {payment}."},
    {"close_not_credited", "no deposit; if the money is in suspense, close its break not_credited",
     "rien ; s'ils sont en compte d'attente, fermez leur écart not_credited"},
    {"is_going_back", "A refund of {payment} is under way.", "Un remboursement de {payment} est en cours."},

    {"break_is_closed", "The break of {payment} is closed, so its money is not there to return.",
     "L'écart de {payment} est fermé : ses fonds ne sont plus à renvoyer."},
    {"disburse_instead", "a disbursement from the account that has the money",
     "un versement depuis le compte qui détient les fonds"},
    {"returns_whole", "Money in suspense goes back as a whole.",
     "Des fonds en compte d'attente sont renvoyés en entier."},
    {"return_from_suspense", "it returns money that was not credited: {why}",
     "il renvoie des fonds qui n'ont pas été crédités : {why}"},
    {"returned_before", "The participant shows that it was returned.",
     "Le participant indique qu'il a été retourné."},
    {"answers_a_request", "It answers a request to pay that we cannot identify.",
     "Il répond à une demande de paiement que nous n'identifions pas."},

    {"recall_is_refused", "The recall of {reference} was refused ({code}). Ask the participant.",
     "Le rappel de {reference} a été refusé ({code}). Interrogez le participant."},
    {"return_not_booked", "{reference} has come back, and is not booked: {why}",
     "{reference} est revenu, sans être comptabilisé : {why}"},
    {"feed_fails", "What has come in over {connector} is not all booked: {why}",
     "Ce qui est entré par {connector} n'est pas entièrement comptabilisé : {why}"},
    {"alias_or_number", "A party has only one of these: a number, an alias or an IBAN.",
     "Une partie n'a qu'un seul de ces identifiants : un numéro, un alias ou un IBAN."},
    {"wallet_or_position",
     "a wallet or vostro in {currency}; or its nostro, if the money is not there. To return it, refund the "
     "payment. To keep it in suspense, leave the break open",
     "un portefeuille ou un vostro en {currency} ; ou son nostro, si les fonds n'y sont pas. Pour les "
     "renvoyer, remboursez le paiement. Pour les garder en attente, laissez l'écart ouvert"},
    {"text_unreadable", "Its payer's name or its motif has control characters, so it was not screened.",
     "Le nom du payeur ou le motif a des caractères de contrôle : il n'a pas été filtré."},
    {"request_paid_twice", "It is a second payment of the request {payment}.",
     "C'est un second paiement de la demande {payment}."},
    {"funded_otherwise",
     "Your staff have booked its reference before, with another amount or to no customer.",
     "Sa référence a déjà été passée à la main, pour un autre montant ou sans client."},
    {"given_back_elsewhere",
     "The payment scheme shows that {payment} has gone back to its payer, although it was not refunded here. "
     "settled books that refund if the account has the money. If the refund fails, recover the money from "
     "the account's holder.",
     "Le système de paiement montre que {payment} est retourné à son payeur, sans avoir été remboursé ici. "
     "settled comptabilise ce remboursement si le compte a les fonds. S'il échoue, récupérez l'argent auprès "
     "du titulaire du compte."},
    {"incoming_is_refused", "The last transfer that came in over {connector} was refused: {why}",
     "Le dernier transfert entrant par {connector} a été refusé : {why}"},
});

}  // namespace settled
