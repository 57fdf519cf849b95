// Texts of the controls: two people, daily sums, shares, and breaks about money. text/catalogue/general.cpp
// says how one is written.
#include "text/catalogue/controls.hpp"

namespace settled {

constexpr decltype(control_catalogue) control_catalogue = std::to_array<Phrase>({
    // Two people.
    {"key_made_by_asker",
     "the key {key} was made by {person}, who is the requester. So it cannot approve: one person could be "
     "both requester and approver",
     "la clé {key} a été créée par {person}, qui a fait cette demande. Elle ne peut donc pas approuver : une "
     "seule personne pourrait demander et approuver"},
    {"made_key_of_asker",
     "{client} has made a key of {person}, who is the requester, and so cannot approve: one person could be "
     "both requester and approver",
     "{client} a créé une clé de {person}, qui a fait cette demande, et ne peut donc pas approuver : une "
     "seule personne pourrait demander et approuver"},
    {"key_waits",
     "the key {key} waits for its second half. To cancel it, reject it: settlectl record reject key {key}",
     "la clé {key} attend sa seconde moitié. Pour y mettre fin, rejetez-la : settlectl record reject key "
     "{key}"},
    {"key_of_two_halves", "another approver, or keys that were made with dual approval: POST /api/v1/keys",
     "un autre approbateur, ou des clés créées avec double validation : POST /api/v1/keys"},
    {"key_only_reads", "the key {key} can only read, because {maker} has made it without dual approval",
     "la clé {key} ne fait que lire, car {maker} l'a créée seul"},
    {"key_by_two_people", "a key that is made with dual approval: settlectl key add {client}",
     "une clé créée avec double validation : settlectl key add {client}"},
    {"test_key_in_production", "this is a test key, and production takes only keys that begin with sk_live_",
     "ceci est une clé de test, et la production n'accepte que les clés qui commencent par sk_live_"},
    {"and_also", "{first}; {second}", "{first} ; {second}"},
    {"other_beneficiary", "{client} changes the beneficiary of a payout of {whose}. That needs dual approval",
     "{client} change le bénéficiaire d'un virement de {whose}. Il faut une double validation"},
    // Sign-in.
    {"login_not_fresh", "the identity provider has not asked for a new login",
     "le fournisseur d'identité n'a pas demandé de nouvelle connexion"},
    {"token_of_other_application",
     "the token was made for the application \"{application}\", whose tokens do not stand for a person",
     "le jeton a été créé pour l'application « {application} », dont les jetons ne valent pas pour une "
     "personne"},
    {"a_named_application",
     "an access token of an application that oidc.applications names, or a sign-in at the console",
     "un jeton d'accès d'une application que nomme oidc.applications, ou une connexion à la console"},
    {"token_not_for_person",
     "a person's token is a plain access token that ends within a day. This one has a nonce or cnf, or lasts "
     "longer",
     "le jeton d'une personne est un simple jeton d'accès qui expire dans la journée. Celui-ci a un nonce ou "
     "un cnf, ou dure plus longtemps"},
    {"secret_not_allowed", "a connector's record cannot name this secret",
     "l'enregistrement d'un connecteur ne peut pas désigner ce secret"},
    {"secret_under", "a reference that begins as one of security.connector_secrets: {prefixes}",
     "une référence qui commence comme l'une de security.connector_secrets : {prefixes}"},
    // A participant's team.
    {"not_of_your_team", "this is not for a client of {participant} to change",
     "ce n'est pas à un client de {participant} de modifier ceci"},
    {"names_in_team",
     "its clients, their keys, and the record second_person with its name. A new client is named "
     "NAME@{participant}",
     "ses clients, leurs clés et l'enregistrement second_person à son nom. Un nouveau client se nomme "
     "NOM@{participant}"},
    {"too_many_team_changes",
     "{participant} has made {count} changes in a day, which is the limit. Go on tomorrow, or ask the "
     "institution",
     "{participant} a fait {count} modifications en un jour, ce qui est la limite. Continuez demain, ou "
     "demandez à l'établissement"},
    {"own_second_person",
     "{client} has ordered it above the daily limit of {participant}. An approver of {participant} decides",
     "{client} l'a ordonné au-delà de la limite quotidienne de {participant}. Un approbateur de "
     "{participant} décide"},
    {"then_own_second_person",
     "{reason}. After that, because {client} has ordered it above the daily limit of {participant}, an "
     "approver of {participant} decides",
     "{reason}. Ensuite, comme {client} l'a ordonné au-delà de la limite quotidienne de {participant}, un "
     "approbateur de {participant} décide"},
    {"no_own_approval", "{payment} does not wait for your approver",
     "{payment} n'attend pas votre approbateur"},
    {"not_for_the_house", "the participant's own approver decides this",
     "c'est l'approbateur du participant qui en décide"},
    {"two_of_house_decide", "dual approval by the institution's staff: POST /api/v1/settlements/ID/decide",
     "une double validation par l'établissement : POST /api/v1/settlements/ID/decide"},
    {"refund_above_own_sum",
     "this refund is above what is left of the daily limit of {participant}, and a refund cannot wait for "
     "approval",
     "ce remboursement dépasse le reste de la limite quotidienne de {participant}, et un remboursement ne "
     "peut pas attendre une approbation"},
    {"send_as_transfer", "a transfer of this amount, which can wait for your approver",
     "un transfert de ce montant, qui peut attendre votre approbateur"},
    {"no_own_approvals", "No payment waits for your approver.", "Aucun paiement n'attend votre approbateur."},
    {"own_approval_head", "{payment}, ordered by {client}. Digest: {digest}",
     "{payment}, ordonné par {client}. Empreinte : {digest}"},
    {"no_action_to_describe", "there is no action {action}", "il n'y a pas d'action {action}"},
    {"own_approved", "{payment} is approved, and goes on.", "{payment} est approuvé et suit son cours."},
    {"own_rejected", "{payment} is rejected. No money has moved.",
     "{payment} est rejeté. Aucun argent n'a bougé."},
    // A stolen key.
    {"theft_ended", "The key {key} is revoked, and everything in this list is cancelled.",
     "La clé {key} est révoquée, et tout ce qui figure dans cette liste est annulé."},
    {"stolen_since_future", "the theft cannot begin in the future",
     "le vol ne peut pas commencer dans le futur"},
    {"theft_list", "Revoking the key {key} also cancels:", "La révocation de la clé {key} annule aussi :"},
    {"theft_key", "  key {key} of {client}, with its sessions and payment tokens",
     "  clé {key} de {client}, avec ses sessions et ses jetons de paiement"},
    {"theft_webhook", "  webhook {webhook} to {origin}", "  webhook {webhook} vers {origin}"},
    {"theft_identity", "  identity {name}", "  identité {name}"},
    {"theft_proposal", "  proposal {kind} {name}", "  proposition {kind} {name}"},
    {"theft_action", "  request {action}", "  demande {action}"},
    {"theft_file", "  file {file}", "  fichier {file}"},
    {"theft_change",
     "This was changed or approved since then, and stays in force. Check it: settlectl record show {kind} "
     "{name}",
     "Modifié ou approuvé depuis, et maintenu : settlectl record show {kind} {name}"},
    {"theft_order", "  order {order}, unless it has been sent", "  ordre {order}, sauf s'il est déjà parti"},
    {"theft_paid", "{order} is paid. If it comes back, it is not sent again.",
     "{order} est payé. S'il revient, il n'est pas renvoyé."},
    {"theft_sent", "{order} may have been sent already. Look at it, and ask its bank to send it back.",
     "{order} est peut-être déjà parti. Examinez-le, et demandez à sa banque de le renvoyer."},
    {"key_was_stolen", "the key {key} was stolen", "la clé {key} a été volée"},
    {"theft_confirm", "Cancel all of this?", "Annuler tout cela ?"},
    {"theft_give_yes", "Read the list, then add --yes.", "Lisez la liste, puis ajoutez --yes."},
    {"left_after_revocation",
     "These were made with the key, and stay in force. If it was stolen: settlectl key revoke {key} "
     "--stolen-since TIME",
     "Ceci a été créé avec elle et continue. Si elle a été volée : settlectl key revoke {key} --stolen-since "
     "DATE"},
    {"merchant_key_waits",
     "SETTLED_API_KEY is only the first half of the key. An approver gets the second half: settlectl record "
     "approve key {key}",
     "SETTLED_API_KEY n'est que la première moitié de la clé. Un approbateur obtient la seconde : settlectl "
     "record approve key {key}"},
    // Daily sums.
    {"beyond_daily_sum",
     "{client} acts in the name of {whose}, and has only {left} of its daily limit left. This needs dual "
     "approval",
     "{client} agit au nom de {whose}, et il ne reste que {left} de sa limite quotidienne. Il faut une "
     "double validation"},
    {"own_key_or_mandate",
     "the participant's own key, or a higher daily limit in the record mandate, with dual approval",
     "la clé du participant, ou une limite quotidienne plus élevée dans l'enregistrement mandate, avec "
     "double validation"},
    {"person_or_mandate",
     "the participant's own key, a request of a person, or a higher daily limit in the record mandate",
     "la clé du participant, la demande d'une personne, ou une limite quotidienne plus élevée dans "
     "l'enregistrement mandate"},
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
    {"cannot_pay_on",
     "the institution cannot pay this amount at {bank} now, so the payer is not asked for it",
     "l'établissement ne peut pas payer ce montant chez {bank} pour le moment ; il n'est donc pas demandé au "
     "payeur"},
    {"later_or_less", "a smaller amount, or the same payment after the institution has added funds",
     "un montant plus petit, ou le même paiement après un apport de fonds de l'établissement"},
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
     "the same request when that settlement is final; if it is in doubt, resolve it first",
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
     "This is the first half of the key {key} for {client}. Give it to its holder only. An approver gets the "
     "other half: settlectl record approve key {key}",
     "Voici la première moitié de la clé {key} de {client}. Remettez-la à son titulaire seulement. Un "
     "approbateur reçoit l'autre moitié : settlectl record approve key {key}"},
    {"second_half",
     "This is the second half of the key. Give it to its holder only, who writes it behind the first half.",
     "Voici la seconde moitié de la clé. Remettez-la à son titulaire seulement, qui l'écrit à la suite de la "
     "première."},
    {"terms_wait", "This waits for approval: settlectl record approve account_terms {record}",
     "Cela attend une approbation : settlectl record approve account_terms {record}"},
    // What `doctor` says about the controls.
    {"too_few_people",
     "fewer than two people can sign in to request and to approve. Revoke each key of theirs that has "
     "expired. The two keys "
     "of the configuration then stand in, until they have enrolled two people",
     "moins de deux personnes peuvent se connecter pour demander et approuver. Révoquez chacune de leurs "
     "clés qui a expiré. "
     "Les deux clés de la configuration les remplacent alors, jusqu'à ce qu'elles aient inscrit deux "
     "personnes"},
    {"play_money",
     "{amount} in {count} deposits were booked outside production. Check that a bank has this money, or "
     "begin with an empty ledger",
     "{amount} en {count} dépôts ont été comptabilisés hors production. Vérifiez qu'une banque détient cet "
     "argent, ou repartez d'un grand livre vide"},
    {"controls_unchecked", "the controls were not checked: that needs the key of an admin",
     "les contrôles n'ont pas été vérifiés : il faut la clé d'un administrateur"},
    {"controls_hold", "one person can request, and another one can approve",
     "une personne peut demander, et une autre peut approuver"},
    // Keys that production's rules stop.
    {"stops_test_key",
     "the key {key} of {client} is a test key, which production refuses. Replace it: settlectl key rotate "
     "{key}",
     "la clé {key} de {client} est une clé de test, que la production refuse. Remplacez-la : settlectl key "
     "rotate {key}"},
    {"stops_key_of_own_name",
     "the key {key} is of a client named settled, which is the server's own name. Add a client of another "
     "name, and remove that one",
     "la clé {key} est celle d'un client nommé settled, qui est le nom du serveur lui-même. Ajoutez un "
     "client "
     "d'un autre nom, et supprimez celui-là"},
    {"stops_replaced_key",
     "the key {key} of {client} is replaced, and does not pay during the overlap. When its holder uses the "
     "new key, revoke it: settlectl key revoke {key}",
     "la clé {key} de {client} est remplacée, et ne paie pas pendant le chevauchement. Quand son titulaire "
     "utilise la nouvelle clé, révoquez-la : settlectl key revoke {key}"},
    {"stops_lone_key",
     "the key {key} of {client} was made by {maker} alone, so it only reads. Replace it: settlectl key "
     "rotate {key}",
     "la clé {key} de {client} a été créée par {maker} seul : elle ne fait que lire. Remplacez-la : "
     "settlectl key rotate {key}"},
    {"stops_lone_identity",
     "one person has made the identity {identity} of {client}, so its tokens are refused. Remove it, and "
     "make it anew",
     "une seule personne a créé l'identité {identity} de {client} : ses jetons sont refusés. Supprimez-la, "
     "puis recréez-la"},
    {"other_signatures", "These wait for approval, too:", "Ceci attend aussi une approbation :"},
});

}  // namespace settled
