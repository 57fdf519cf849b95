// Texts about tokens, browsers and rate limits. text/catalogue/general.cpp says how one is written.
#include "text/catalogue/access.hpp"

namespace settled {

constexpr decltype(access_catalogue) access_catalogue = std::to_array<Phrase>({

    // Tokens.
    {"token_unreadable", "this token is no signed JWT, or is cut short",
     "ce jeton n'est pas un JWT signé, ou il est tronqué"},
    {"token_algorithm", "tokens with the algorithm \"{algorithm}\" are not taken here",
     "les jetons d'algorithme « {algorithm} » ne sont pas acceptés ici"},
    {"token_algorithms", "HS256 with the setting jwt.enabled; RS256, ES256 or EdDSA with oidc.issuer",
     "HS256 avec le réglage jwt.enabled ; RS256, ES256 ou EdDSA avec oidc.issuer"},
    {"token_signature", "the signature of this token is wrong", "la signature de ce jeton est fausse"},
    {"token_key_unknown",
     "the provider has published no key \"{key}\" for {algorithm}. A new key is known within seconds",
     "le fournisseur n'a publié aucune clé « {key} » pour {algorithm}. Une nouvelle clé est connue en "
     "quelques secondes"},
    {"token_claim", "the claim {claim} of this token is not \"{wanted}\"",
     "la déclaration {claim} de ce jeton n'est pas « {wanted} »"},
    {"token_time", "the claim {claim} of this token is no time in seconds since 1970",
     "la déclaration {claim} de ce jeton n'est pas une heure en secondes depuis 1970"},
    {"token_subject", "the claim sub of this token is missing, or is no text",
     "la déclaration sub de ce jeton manque, ou n'est pas un texte"},
    {"token_expired", "this token has expired at {time}", "ce jeton a expiré le {time}"},
    {"token_early", "this token is not valid before {time}", "ce jeton n'est pas valable avant le {time}"},
    {"a_new_token", "a new token", "un nouveau jeton"},
    {"token_of_nobody", "no client has the identity \"{subject}\" of the issuer {issuer}",
     "aucun client n'a l'identité « {subject} » de l'émetteur {issuer}"},
    {"an_identity", "a record of the kind identity for it, which the institution's admin creates",
     "un enregistrement de type identity, que crée l'administrateur de l'établissement"},
    {"jwt_secret_unusable", "no token can be checked: the shared secret is weak, or can no longer be read",
     "aucun jeton ne peut être vérifié : le secret partagé est faible, ou ne peut plus être lu"},

    // Identities.
    {"issuer_form", "the address in the setting oidc.issuer, or shared_secret",
     "l'adresse du réglage oidc.issuer, ou shared_secret"},
    {"identity_taken", "the identity {name} has this issuer and subject already",
     "l'identité {name} a déjà cet émetteur et ce sujet"},
    {"one_identity", "remove that one first", "supprimez d'abord celle-ci"},
    {"secret_is_no_person",
     "{client} is a person, and a token of the shared secret cannot stand for a person: any holder of that "
     "secret could make one",
     "{client} est une personne, et un jeton du secret partagé ne peut pas représenter une personne : tout "
     "détenteur de ce secret pourrait en créer un"},
    {"a_system_client", "a client that is a system", "un client qui est un système"},

    // Signing in through a provider.
    {"provider_away", "the identity provider cannot be used now. The log of settled says why",
     "le fournisseur d'identité est inutilisable pour le moment. Le journal de settled en donne la raison"},
    {"provider_refuses", "the identity provider has refused the sign-in: {why}",
     "le fournisseur d'identité a refusé la connexion : {why}"},
    {"no_provider", "no identity provider is set up for the console",
     "aucun fournisseur d'identité n'est configuré pour la console"},
    {"sign_in_not_begun", "this browser has not begun this sign-in, or it has taken more than ten minutes",
     "ce navigateur n'a pas commencé cette connexion, ou elle a duré plus de dix minutes"},
    {"sign_in_again", "sign in again at {address}", "reconnectez-vous sur {address}"},

    // Pages of other sites.
    {"origin_not_listed", "pages of {origin} may not call this API",
     "les pages de {origin} ne peuvent pas appeler cette API"},
    {"a_listed_origin", "an origin that the institution has listed in CORS_ALLOWED_ORIGINS",
     "une origine que l'établissement a inscrite dans CORS_ALLOWED_ORIGINS"},
    {"only_for_checkout", "a payment token pays its one payment, and does nothing else",
     "un jeton de paiement règle son seul paiement, et rien d'autre"},
    {"needs_payment_token", "this route takes only a payment token",
     "cette route n'accepte qu'un jeton de paiement"},
    {"token_maker_gone", "the key that has made this token is no longer valid",
     "la clé qui a créé ce jeton n'est plus valable"},
    {"checkout_expired", "this payment token has expired. If its payment has begun, it goes on",
     "ce jeton de paiement a expiré. Si son paiement a commencé, il continue"},
    {"checkout_used", "this payment token was used with other details",
     "ce jeton de paiement a déjà servi avec d'autres données"},
    {"checkout_refused", "this payment cannot be collected from this number now",
     "ce paiement ne peut pas être encaissé de ce numéro pour le moment"},
    {"ask_the_merchant", "ask the merchant before you pay again",
     "renseignez-vous auprès du marchand avant de payer de nouveau"},
    {"other_number_or_later", "another number, or the same one later",
     "un autre numéro, ou le même plus tard"},
    {"an_open_wallet", "an open wallet in {currency}", "un portefeuille ouvert en {currency}"},

    // Rate limits.
    {"rate_of_client",
     "the client {client} is above its limit of requests, which is {requests} in {seconds} s",
     "le client {client} dépasse sa limite de requêtes, qui est de {requests} en {seconds} s"},
    {"rate_of_token", "this payment token is above its limit of requests, which is {requests} in {seconds} s",
     "ce jeton de paiement dépasse sa limite de requêtes, qui est de {requests} en {seconds} s"},
    {"rate_of_failures", "this key or token is not valid, and too many invalid ones have come from {address}",
     "cette clé ou ce jeton n'est pas valable, et {address} en a trop envoyé"},
    {"wait_seconds", "the same request in {seconds} s", "la même requête dans {seconds} s"},
    {"a_valid_key", "a valid key, which is let in at once", "une clé valable, qui est admise aussitôt"},
    {"rate_limit_names", "the name of a client, @clients or @failed-sign-ins",
     "le nom d'un client, @clients ou @failed-sign-ins"},
    {"rate_of_sign_ins", "too many sign-ins have come from {address}",
     "trop de connexions sont venues de {address}"},

    // gRPC.
    {"rpc_unreadable", "the message is no {type}, or one of its texts is not UTF-8",
     "le message n'est pas un {type}, ou l'un de ses textes n'est pas en UTF-8"},
    {"rpc_unknown_field", "{type} has no field {number} of this type",
     "{type} n'a pas de champ {number} de ce type"},
    {"rpc_our_proto", "a client that is made from the settlement.proto of this server",
     "un client généré à partir du settlement.proto de ce serveur"},
    {"rpc_key_missing",
     "the key is missing. Make one for each order, store it before you call, and send it again with each "
     "retry",
     "la clé manque. Créez-en une par ordre, enregistrez-la avant l'appel, et renvoyez-la à chaque nouvel "
     "essai"},
    {"rpc_two_keys", "the metadata idempotency-key has another key",
     "la métadonnée idempotency-key contient une autre clé"},
    {"rpc_no_account", "no account that you may see has this bank and currency",
     "aucun compte que vous pouvez voir n'a cette banque et cette devise"},
    {"rpc_all_accounts", "an empty request lists them all", "une requête vide les liste tous"},
    {"rpc_stream_ended", "The stream was closed. Call again, with the id of your last event as after.",
     "Le flux a été fermé. Rappelez, avec l'identifiant de votre dernier événement dans after."},

    // NATS.
    {"nats_not_set", "no events go to NATS here", "aucun événement n'est envoyé à NATS ici"},
    {"nats_not_sent", "event {event} was never sent, so it cannot be sent again",
     "l'événement {event} n'a jamais été envoyé : il ne peut pas être renvoyé"},
    {"nats_resent", "The events from {event} on go to NATS again: {count}.",
     "Les événements à partir de {event} repartent vers NATS : {count}."},

    // A participant's own keys.
    {"not_with_this_key", "a token, or a key that was replaced, cannot change keys",
     "un jeton, ou une clé qui a été remplacée, ne peut pas modifier de clés"},
    {"your_newest_key", "your newest key. If you do not have it, ask the institution",
     "votre clé la plus récente. Si vous ne l'avez pas, adressez-vous à l'établissement"},
    {"key_is_over", "the key {id} has been replaced, or has expired",
     "la clé {id} a été remplacée, ou a expiré"},
    {"too_many_rotations", "you have rotated {count} keys in one day",
     "vous avez renouvelé {count} clés en un jour"},
    {"tomorrow_or_house", "the same request tomorrow, or a key from the institution",
     "la même requête demain, ou une clé fournie par l'établissement"},

    // A client that leaves.
    {"requester_has_left",
     "{client} was removed or has lost the right to this request, so the request is void",
     "{client} a été supprimé ou a perdu le droit de faire cette demande, qui est donc caduque"},
    {"a_colleagues_request", "a new request by a colleague", "une nouvelle demande, faite par un collègue"},
    {"leaver_keeps_no_key", "you cannot keep a key that you have seen when you remove yourself",
     "vous ne pouvez pas conserver une clé que vous avez vue en vous supprimant vous-même"},
    {"removal_by_a_colleague", "the same request by another admin",
     "la même requête, faite par un autre administrateur"},
    {"not_a_key_of_leaver", "\"{key}\" is not the id of a valid key that {client} has made",
     "« {key} » n'est pas l'identifiant d'une clé valide créée par {client}"},
    {"keys_of_dry_run", "the ids that a dry run of the removal lists",
     "les identifiants que donne un essai à blanc de la suppression"},
    {"leaver_requests", "Removing {client} withdraws its open requests, and ends its own keys.",
     "La suppression de {client} retire ses demandes en attente, et met fin à ses propres clés."},
    {"leaver_key_revoked", "  The key {key} of {holder} is revoked, because {client} has seen it.",
     "  La clé {key} de {holder} est révoquée, car {client} l'a vue."},
    {"leaver_key_kept",
     "  The key {key} of {holder} is kept, although {client} has seen it. Replace it soon.",
     "  La clé {key} de {holder} est conservée, bien que {client} l'ait vue. Remplacez-la bientôt."},
    {"leaver_key_in_halves",
     "  The key {key} of {holder} stays valid, because {client} has not seen all of it.",
     "  La clé {key} de {holder} reste valide, car {client} ne l'a pas vue en entier."},
    {"leaver_webhook",
     "  The webhook to {origin} pauses, and its events wait. To resume it: settlectl webhook set {webhook} "
     "--enabled true",
     "  Le webhook vers {origin} est mis en pause, et ses événements attendent. Pour le reprendre : "
     "settlectl "
     "webhook set {webhook} --enabled true"},
    {"leaver_confirm", "Remove the client, and revoke these keys? --keep-key ID keeps one.",
     "Supprimer le client, et révoquer ces clés ? --keep-key ID en conserve une."},
    {"concern_webhook_paused", "A webhook is paused", "Un webhook est en pause"},
    {"remedy_webhook_paused",
     "Check its address. Then resume it with settlectl webhook set ID --enabled true, or remove it. Its "
     "events "
     "wait until their month is archived.",
     "Vérifiez son adresse. Puis reprenez-le avec settlectl webhook set ID --enabled true, ou supprimez-le. "
     "Ses "
     "événements attendent jusqu'à l'archivage de leur mois."},
    {"webhook_of_leaver",
     "{client} has made or changed the webhook {webhook} of {participant}, and was removed or has lost that "
     "right",
     "{client} a créé ou modifié le webhook {webhook} de {participant}, puis a été supprimé ou a perdu ce "
     "droit"},
});

}  // namespace settled
