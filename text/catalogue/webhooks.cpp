// Texts about webhooks and merchants. text/catalogue/general.cpp says how one is written.
#include "text/catalogue/webhooks.hpp"

namespace settled {

constexpr decltype(webhook_catalogue) webhook_catalogue = std::to_array<Phrase>({

    // Addresses.
    {"not_a_url", "this is no web address, or has a blank, a # or a character outside ASCII",
     "ce n'est pas une adresse web, ou elle contient une espace, un # ou un caractère hors ASCII"},
    {"url_with_login", "the address has a user name. The signature proves who sends",
     "l'adresse contient un nom d'utilisateur. La signature prouve qui envoie"},
    {"host_not_public", "{host} is not on the public internet", "{host} n'est pas sur l'internet public"},
    {"url_without_tls", "the address uses plain HTTP", "l'adresse utilise HTTP sans chiffrement"},
    {"a_public_url",
     "https:// and a public host. For a program on your own machine: settlectl webhook listen",
     "https:// et un hôte public. Pour un programme sur votre machine : settlectl webhook listen"},
    {"a_url_in_development", "https://…, or http:// to this machine",
     "https://…, ou http:// vers cette machine"},

    // The API.
    {"event_types", "*, a family such as payment.*, or {types}",
     "*, une famille comme payment.*, ou {types}"},
    {"no_such_webhook", "There is no such webhook.", "Ce webhook n'existe pas."},
    {"no_such_delivery", "this webhook has no delivery {number}. They are kept for 30 days",
     "ce webhook n'a pas de livraison {number}. Elles sont gardées 30 jours"},
    {"number_of_a_delivery", "the number of one of its deliveries", "le numéro d'une de ses livraisons"},
    {"too_many_webhooks", "{participant} has {most} webhooks, and cannot have more",
     "{participant} a {most} webhooks, et ne peut pas en avoir plus"},
    {"remove_a_webhook", "remove or change one of them", "supprimez ou modifiez l'un d'eux"},
    {"webhook_is_off", "this webhook is switched off ({state})", "ce webhook est désactivé ({state})"},
    {"enable_it_first", "set enabled to true first", "mettez d'abord enabled à true"},
    {"cursor_beyond_log",
     "this cursor is beyond the end of the log: it is of another database, or a backup was restored",
     "ce curseur dépasse la fin du journal : il vient d'une autre base, ou une sauvegarde a été restaurée"},
    {"begin_without_cursor", "0 for all events, or no cursor for those from now on",
     "0 pour tous les événements, ou aucun curseur pour ceux à venir"},

    // settlectl.
    {"ctl_listening", "Listening. The secret for the signatures is {secret}",
     "À l'écoute. Le secret des signatures est {secret}"},
    {"ctl_not_forwarded", "{address} does not answer: {why}", "{address} ne répond pas : {why}"},
    {"ctl_webhook_secret", "Its secret, which is shown only now: {secret}",
     "Son secret, affiché cette seule fois : {secret}"},
    {"ctl_webhook_removed", "{id} is removed.", "{id} est supprimé."},
    {"ctl_deliveries_queued", "Deliveries that are sent again: {count}.", "Livraisons renvoyées : {count}."},
    {"col_failing_since", "failing since", "en échec depuis"},
    {"col_tries", "attempts", "tentatives"},
    {"col_last_answer", "last answer", "dernière réponse"},
    {"col_next_try", "next attempt", "prochaine tentative"},
    {"ctl_merchant_number_taken",
     "{number} already has a wallet in {currency}. Give the merchant another number. Nothing was made.",
     "{number} a déjà un portefeuille en {currency}. Donnez un autre numéro au marchand. Rien n'a été créé."},
    {"ctl_merchant_exists",
     "The name {name} is or was in use. Choose another. For one more key of it: settlectl key add CLIENT",
     "Le nom {name} est ou a été utilisé. Choisissez-en un autre. Pour une clé de plus : settlectl key "
     "create CLIENT"},
    {"ctl_merchant_ready",
     "The merchant {name} is set up. Give it these three lines; the key is shown only now.",
     "Le marchand {name} est créé. Remettez-lui ces trois lignes ; la clé n'est affichée que cette fois."},
});

}  // namespace settled
