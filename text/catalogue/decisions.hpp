// Texts about what people decide: on settlements, parties, records and connectors.
#pragma once
#include "text/say.hpp"

namespace settled {

inline constexpr auto decision_catalogue = std::to_array<Phrase>({
    // Settlements, and what people decide about them.
    {"no_settlement", "there is no settlement {settlement}.", "il n'y a pas de règlement {settlement}."},
    {"settlement_ended", "{settlement} is final already.", "{settlement} est déjà terminé."},
    {"settlement_is", "{settlement} is {status} already.", "{settlement} est déjà {status}."},
    {"cancel_locked", "{settlement} cannot be cancelled: its bank has accepted it once.",
     "{settlement} ne peut pas être annulé : sa banque l'a déjà accepté une fois."},
    {"cancel_sent",
     "{settlement} is {status}: the bank may have the order. Wait for its outcome; a completed one can be "
     "compensated.",
     "{settlement} est {status} : la banque a peut-être l'ordre. Attendez sa fin ; s'il est exécuté, il peut "
     "être contre-passé."},
    {"cancellable", "an order that has moved no money: PENDING, VALIDATING or FUNDS_LOCKED",
     "un ordre qui n'a pas déplacé d'argent : PENDING, VALIDATING ou FUNDS_LOCKED"},
    {"bank_says_paid", "{settlement} is {status}, but its bank says that it paid.",
     "{settlement} est {status}, mais sa banque dit qu'elle a payé."},
    {"executed_or_close", "executed; or close the break", "executed ; ou clore l'écart"},
    {"no_doubt", "{settlement} is {status}: its outcome is not in doubt.",
     "{settlement} est {status} : son issue ne fait pas de doute."},
    {"one_in_doubt", "a settlement of GET /api/v1/unknowns", "un règlement de GET /api/v1/unknowns"},
    {"compensated_already", "{settlement} was compensated by {journal}.",
     "{settlement} a été contre-passé par {journal}."},
    {"not_for_kind", "{settlement} is a {kind}, which cannot be compensated.",
     "{settlement} est de la sorte {kind}, qui ne peut pas être contre-passée."},
    {"refund_of_transfer", "an order between banks; a transfer is given back by its refund",
     "un ordre entre banques ; un transfert est rendu par son remboursement"},
    {"money_went_back",
     "the money of {settlement} went back to its payer, or is on its way. Agree with the bank on who has it "
     "now, and close the break.",
     "l'argent de {settlement} est retourné à son payeur, ou est en route. Voyez avec la banque qui l'a "
     "maintenant, et fermez l'écart."},
    {"paid_after_all", "{settlement} was paid after all, so nothing has to go back.",
     "{settlement} a finalement été payé : il n'y a rien à rendre."},
    {"refund_would_wait", "this refund would have to wait, and refunds do not wait: {why}",
     "ce remboursement devrait attendre, et un remboursement n'attend pas : {why}"},
    {"refund_later", "the same later, with the same Idempotency-Key",
     "le même plus tard, avec la même Idempotency-Key"},
    {"not_paid", "{settlement} is {status}: only a completed payment can be compensated.",
     "{settlement} est {status} : seul un paiement exécuté peut être contre-passé."},
    {"a_completed_one", "a COMPLETED settlement", "un règlement COMPLETED"},
    {"not_held", "{settlement} is {status}, and not in review.",
     "{settlement} est {status}, et n'est pas en examen."},
    {"one_held", "a settlement of GET /api/v1/held", "un règlement de GET /api/v1/held"},
    {"same_person", "you requested this yourself: another person must approve it.",
     "vous avez demandé cela vous-même : une autre personne doit l'approuver."},
    {"not_a_digest", "this is not a digest", "ce n'est pas une empreinte"},
    {"digest_form", "64 hex digits: those of the action that you have read",
     "64 chiffres hexadécimaux : ceux de la demande que vous avez lue"},
    {"another_digest", "this is not the digest of the action.", "ce n'est pas l'empreinte de la demande."},
    {"digest_of_action", "the digest of GET /api/v1/actions, after reading it",
     "l'empreinte de GET /api/v1/actions, après l'avoir lue"},
    {"changed_since", "the settlement has changed since this was requested. Request it again.",
     "le règlement a changé depuis cette demande. Refaites la demande."},
    {"nothing_to_approve",
     "{id} has no request that waits for approval: it was approved, rejected, replaced, or never made.",
     "{id} n'a pas de demande en attente d'approbation : elle a été approuvée, refusée, remplacée, ou jamais "
     "faite."},
    {"a_pending_action", "a pending one of GET /api/v1/actions",
     "une demande en attente de GET /api/v1/actions"},
    {"reference_of_nothing", "a payment that was not executed has no bank reference",
     "un paiement non exécuté n'a pas de référence de la banque"},
    {"reference_or_executed", "no bank_reference, or the verdict executed",
     "pas de bank_reference, ou le verdict executed"},
    {"no_open_break", "there is no open break {id}.", "il n'y a pas d'écart ouvert {id}."},
    {"a_break", "a break of GET /api/v1/breaks", "un écart de GET /api/v1/breaks"},
    {"no_cancel_in_quarantine",
     "no order can be cancelled in quarantine or before a recovery's sign-off: its bank may have executed an "
     "order that this ledger shows as waiting.",
     "aucun ordre n'est terminé à la main en quarantaine ni avant la clôture d'une reprise : sa banque a "
     "peut-être exécuté un ordre que ce grand livre montre en attente."},
    {"no_netting_in_quarantine",
     "no orders are netted in quarantine or before a recovery's sign-off: a bank may have executed an order "
     "that this ledger shows as waiting.",
     "aucun ordre n'est compensé en quarantaine ni avant la clôture d'une reprise : une banque a peut-être "
     "exécuté un ordre que ce grand livre montre en attente."},
    {"after_quarantine", "the same after the recovery has ended", "la même chose après la fin de la reprise"},

    // Blocked parties.
    {"blocked_bank", "{bank} is on the blocked list: {why}.",
     "{bank} figure sur la liste de blocage : {why}."},
    {"unblocked_bank", "a bank that is not on it", "une banque qui n'y figure pas"},
    {"match_exact", "\"{name}\" is \"{entry}\" (line {line}, compared as \"{words}\")",
     "« {name} » est « {entry} » (ligne {line}, comparé comme « {words} »)"},
    {"match_joined", "\"{name}\" is, but for the blanks, \"{entry}\" (line {line}, compared as \"{words}\")",
     "« {name} » est, aux espaces près, « {entry} » (ligne {line}, comparé comme « {words} »)"},
    {"match_contains", "\"{name}\" contains all words of \"{entry}\" (line {line}, compared as \"{words}\")",
     "« {name} » contient tous les mots de « {entry} » (ligne {line}, comparé comme « {words} »)"},
    {"match_contained", "\"{name}\" is a part of \"{entry}\" (line {line}, compared as \"{words}\")",
     "« {name} » est une partie de « {entry} » (ligne {line}, comparé comme « {words} »)"},

    // Records: participants, clients, fee schedules and other settings that people change.
    {"no_kind_of_record", "there is no kind of record \"{kind}\"",
     "il n'y a pas de type d'enregistrement « {kind} »"},
    {"no_such_record", "there is no {kind} \"{name}\"", "il n'y a pas de {kind} « {name} »"},
    {"name_of_record", "a name of GET /api/v1/records/{kind}", "un nom de GET /api/v1/records/{kind}"},
    {"record_is_object", "the value of a record is an object", "la valeur d'un enregistrement est un objet"},
    {"record_at_once", "a {kind} changes at once, not at a later time",
     "un {kind} change tout de suite, et non plus tard"},
    {"leave_it_out", "leave it out", "omettez-le"},
    {"day_begun", "{day} has already begun", "le {day} a déjà commencé"},
    {"later_day", "a later day in UTC, or none: then the change applies at once",
     "un jour ultérieur en UTC, ou aucun : le changement vaut alors tout de suite"},
    {"record_name_characters", "\"{name}\" has characters that a name here cannot have",
     "« {name} » a des caractères qu'un nom ne peut pas avoir ici"},
    {"record_name_built_in", "\"{name}\" is the name of a built-in participant or client",
     "« {name} » est le nom d'un participant ou d'un client intégré"},
    {"another_name", "another name", "un autre nom"},
    {"bic_taken", "the participant \"{name}\" already has this BIC",
     "le participant « {name} » a déjà ce BIC"},
    {"one_participant", "one participant for each bank", "un participant par banque"},
    {"empty_list", "the list is empty", "la liste est vide"},
    {"all_of_the_role", "no list: then the client has all scopes of its role",
     "pas de liste : le client a alors tous les droits de son rôle"},
    {"scope_not_of_role", "the role {role} does not have {scope}", "le rôle {role} n'a pas {scope}"},
    {"scope_of_role", "a scope of the role", "un droit du rôle"},
    {"no_participant", "there is no participant \"{name}\"", "il n'y a pas de participant « {name} »"},
    {"participant_form", "house, or a name of GET /api/v1/records/participant",
     "house, ou un nom de GET /api/v1/records/participant"},
    {"client_stays", "the client belongs to \"{name}\", and a client does not change its participant",
     "le client appartient à « {name} », et un client ne change pas de participant"},
    {"another_client", "a new client with another name", "un nouveau client avec un autre nom"},
    {"not_a_person",
     "money depends on this, so it needs dual approval; the client \"{client}\" is not a person",
     "de l'argent en dépend, il faut donc une double validation ; le client « {client} » n'est pas une "
     "personne"},
    {"key_of_a_person", "the key of a client that is a person", "la clé d'un client qui est une personne"},
    {"no_proposal", "no change of the {kind} \"{name}\" waits for approval",
     "aucun changement de {kind} « {name} » n'attend une approbation"},
    {"key_of_another_person", "the key of another person", "la clé d'une autre personne"},

    // Connections to banks.
    {"no_such_connector", "there is no connector {name}.", "il n'y a pas de connecteur {name}."},
    {"bank_silent", "No answer from the bank since {time}. Payments are paused. Next check at {next}.",
     "Pas de réponse de la banque depuis {time}. Les paiements sont suspendus. Prochain essai à {next}."},
    {"bank_recovering",
     "The bank answers again since {time}. Payments go one by one until it has confirmed some.",
     "La banque répond de nouveau depuis {time}. Les paiements partent un à un jusqu'à ce qu'elle en ait "
     "confirmé."},
    {"bank_held",
     "{person} has paused this connector at {time}: {reason}. Nothing is sent, and no order expires, "
     "except collections.",
     "{person} a suspendu ce connecteur à {time} : {reason}. Rien n'est envoyé, et aucun ordre n'expire, "
     "sauf les encaissements."},
    {"bank_held_silent",
     "{person} has paused this connector at {time}: {reason}. Nothing is sent, and no order expires, "
     "except collections. The bank does not answer.",
     "{person} a suspendu ce connecteur à {time} : {reason}. Rien n'est envoyé, et aucun ordre n'expire, "
     "sauf les encaissements. La banque ne répond pas."},
    {"held_already", "{connector} is paused already, by {person} since {time}: {reason}.",
     "{connector} est déjà suspendu, par {person} depuis {time} : {reason}."},
    {"not_held_now", "{connector} is not paused.", "{connector} n'est pas suspendu."},
    {"a_held_connector", "a paused connector, which has the state held: GET /api/v1/connectors",
     "un connecteur suspendu, qui a l'état held : GET /api/v1/connectors"},
    {"no_incident", "there is no incident {id}.", "il n'y a pas d'incident {id}."},
    {"no_open_incident", "there is no open incident {id}.", "il n'y a pas d'incident ouvert {id}."},
    {"an_open_incident", "an incident of GET /api/v1/incidents", "un incident de GET /api/v1/incidents"},

    // Decisions about a list of payments.
    {"list_changed", "{settlement} has changed since the list was shown. It was left out.",
     "{settlement} a changé depuis que la liste a été montrée. Il a été laissé de côté."},
    {"list_is_over", "none of the payments in this list is still in doubt as it was shown.",
     "plus aucun paiement de cette liste n'est en doute tel qu'il a été montré."},
    {"list_twice", "{settlement} is in the list twice.", "{settlement} est deux fois dans la liste."},
    {"list_length", "the list has {count} settlements", "la liste a {count} règlements"},
    {"list_of_ids", "{least} to {most} ids such as set_01j9…",
     "de {least} à {most} identifiants tels que set_01j9…"},

    {"another_record_digest", "this is not the digest of what is shown now",
     "ce n'est pas l'empreinte de ce qui est affiché maintenant"},
});

/// say_decision("id", values…)
inline constexpr Says<decision_catalogue> say_decision{};

}  // namespace settled
