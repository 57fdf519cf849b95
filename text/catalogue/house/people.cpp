// Texts about invitations, passkeys and new merchants. text/catalogue/general.cpp says how one is written.
#include "text/catalogue/house/people.hpp"

namespace settled {

constexpr decltype(people_catalogue) people_catalogue = std::to_array<Phrase>({

    // Invitations.
    {"invitation_unknown", "there is no invitation with this link",
     "aucune invitation ne correspond à ce lien"},
    {"invitation_whole_link",
     "the whole link, as your admin has sent it. That of a new merchant works once the merchant is approved",
     "le lien entier, tel que votre administrateur l'a envoyé. Celui d'un nouveau marchand fonctionne dès "
     "que le marchand est approuvé"},
    {"invitation_used", "the invitation {id} has been used already. If that was not you, tell your admin now",
     "l'invitation {id} a déjà été utilisée. Si ce n'était pas vous, prévenez votre administrateur "
     "maintenant"},
    {"invitation_expired", "the invitation {id} has expired", "l'invitation {id} a expiré"},
    {"invitation_cancelled", "the invitation {id} was cancelled or rejected",
     "l'invitation {id} a été annulée ou rejetée"},
    {"invitation_void",
     "the invitation {id} is no longer valid, because its person or the access of its inviter has changed",
     "l'invitation {id} n'est plus valable, car sa personne ou l'accès de son auteur a changé"},
    {"a_new_invitation", "a new invitation from an admin", "une nouvelle invitation d'un administrateur"},
    {"no_open_invitation", "there is no open invitation \"{id}\"",
     "il n'y a pas d'invitation ouverte « {id} »"},
    {"invitation_sent_twice", "this form was sent before, and has made the invitation {id}",
     "ce formulaire a déjà été envoyé, et a créé l'invitation {id}"},
    {"link_is_shown_once", "a link is shown only once. If you do not have it, invite the person again",
     "un lien n'est affiché qu'une fois. Si vous ne l'avez pas, invitez la personne de nouveau"},
    {"person_exists", "there is a person or a system \"{id}\" already",
     "il existe déjà une personne ou un système « {id} »"},
    {"new_passkey_or_other_name", "a new passkey for that person, or a fuller name for another one",
     "une nouvelle clé d'accès pour cette personne, ou un nom plus complet pour une autre"},
    {"not_a_person_here", "there is no person \"{id}\" whom you can invite",
     "il n'y a pas de personne « {id} » que vous puissiez inviter"},
    {"person_or_name", "the id of a person, or the name and the role of a new one",
     "l'identifiant d'une personne, ou le nom et le rôle d'une nouvelle personne"},
    {"name_gives_no_id", "the name \"{name}\" has no Latin letter or digit, so no id can be made of it",
     "le nom « {name} » n'a ni lettre latine ni chiffre : aucun identifiant ne peut en être tiré"},
    {"name_in_latin", "the name in Latin letters", "le nom en lettres latines"},

    // The code of a new passkey.
    {"code_missing", "this approval needs the code that the invited person reads out",
     "cette approbation demande le code que la personne invitée vous lit"},
    {"code_wrong", "this is not the code of the invited person. Attempts that are left: {left}",
     "ce n'est pas le code de la personne invitée. Essais restants : {left}"},
    {"code_wrong_too_often", "the code was wrong {count} times, so the invitation is cancelled",
     "le code était incorrect {count} fois : l'invitation est annulée"},
    {"code_from_the_person", "the code from the invited person, and never from the inviter",
     "le code donné par la personne invitée, et jamais par l'auteur de l'invitation"},
    {"passkey_for_new", "A new person gets a passkey: {person}.",
     "Une nouvelle personne reçoit une clé d'accès : {person}."},
    {"passkey_for", "This person gets a further passkey: {person}.",
     "Cette personne reçoit une clé d'accès de plus : {person}."},
    {"passkey_registered_at", "It was registered at {origin}.", "Elle a été enregistrée sur {origin}."},
    {"ask_the_person",
     "Get the code from this person: face to face, or by calling a number that you know. Never take it from "
     "{inviter}, who made the invitation.",
     "Demandez le code à cette personne : en face à face, ou en appelant un numéro que vous connaissez. Ne "
     "l'acceptez jamais de {inviter}, qui a créé l'invitation."},
    {"ask_the_inviter",
     "{inviter} has made this invitation for themselves. Get the code from them: face to face, or by calling "
     "a number that you know.",
     "{inviter} a créé cette invitation pour son propre compte. Demandez-lui le code : en face à face, ou en "
     "appelant un numéro que vous connaissez."},

    // Passkeys.
    {"passkey_unreadable", "the answer of this passkey cannot be read",
     "la réponse de cette clé d'accès est illisible"},
    {"passkey_algorithm", "this passkey has no public key for ES256, EdDSA, or RS256 with 2,048 bits or more",
     "cette clé d'accès n'a pas de clé publique pour ES256, EdDSA, ou RS256 d'au moins 2 048 bits"},
    {"passkey_other_origin", "this passkey has answered the page {origin}, and not {own}",
     "cette clé d'accès a répondu à la page {origin}, et non à {own}"},
    {"passkey_other_site", "this passkey belongs to another site than {own}",
     "cette clé d'accès appartient à un autre site que {own}"},
    {"passkey_not_verified", "the device has not checked a fingerprint, a face or a PIN",
     "l'appareil n'a vérifié ni empreinte, ni visage, ni code PIN"},
    {"passkey_signature", "the signature of this passkey is wrong",
     "la signature de cette clé d'accès est fausse"},
    {"passkey_other_challenge", "this passkey has signed something else than this request",
     "cette clé d'accès a signé autre chose que cette requête"},
    {"passkey_too_late", "this signature is too old, or the server has restarted since",
     "cette signature est trop ancienne, ou le serveur a redémarré depuis"},
    {"passkey_replayed", "this signature has been used already", "cette signature a déjà été utilisée"},
    {"passkey_unknown", "this passkey is not registered here", "cette clé d'accès n'est pas enregistrée ici"},
    {"passkey_revoked", "this passkey was revoked", "cette clé d'accès a été révoquée"},
    {"passkey_waits", "this passkey has no rights until an approver has entered your code",
     "cette clé d'accès n'a aucun droit tant qu'un approbateur n'a pas saisi votre code"},
    {"passkey_touch_missing", "you are signed in with a passkey, so an approval needs its signature",
     "votre session a été ouverte avec une clé d'accès : une approbation demande sa signature"},
    {"passkey_again", "a new attempt with your passkey in the console",
     "un nouvel essai avec votre clé d'accès dans la console"},
    {"passkey_is_not_rotated", "{id} is a passkey, which cannot be rotated",
     "{id} est une clé d'accès, qui ne peut pas être renouvelée"},
    {"theft_invitation", "  invitation {id}", "  invitation {id}"},

    // A new merchant.
    {"merchant_exists", "there is or was a participant \"{id}\" already",
     "un participant « {id} » existe ou a déjà existé"},
    {"merchant_other_name", "a fuller name, such as one with its town, or another id",
     "un nom plus complet, par exemple avec sa ville, ou un autre identifiant"},
    {"merchant_sent_twice", "the merchant \"{id}\" was requested before, and waits for approval",
     "le marchand « {id} » a déjà été demandé, et attend une approbation"},
    {"merchant_withdraw_first",
     "its approval. To change it or to get a new link, withdraw that request first",
     "son approbation. Pour le modifier ou obtenir un nouveau lien, retirez d'abord cette demande"},
    {"merchant_is_added", "{name} becomes a merchant, with a wallet in {currency} under the number {number}.",
     "{name} devient marchand, avec un portefeuille en {currency} sous le numéro {number}."},
    {"merchant_pays", "It pays {percent} % plus {flat} for each collection.",
     "Il paie {percent} % plus {flat} pour chaque encaissement."},
    {"merchant_pays_general", "It pays your general price for collections.",
     "Il paie votre tarif général pour les encaissements."},
    {"merchant_first_admin",
     "{name} is invited as its first admin, and gets no rights until an approver has entered that person's "
     "code.",
     "{name} reçoit une invitation comme premier administrateur, et n'a aucun droit tant qu'un approbateur "
     "n'a pas saisi son code."},
});

}  // namespace settled
