#include "api/refusal_table.hpp"

#include <algorithm>
#include <array>

namespace settled {
namespace {
struct Row {
  Errc code;
  int status;
  std::array<std::string_view, lang_count> title;  // by Lang
};

constexpr std::array problem_rows{
    Row{Errc::ok, 200, {"Done", "Fait"}},
    Row{Errc::malformed_body, 400, {"The request cannot be read", "La requête est illisible"}},
    Row{Errc::unknown_field, 422, {"Unknown field", "Champ inconnu"}},
    Row{Errc::missing_field, 422, {"A field is missing", "Un champ manque"}},
    Row{Errc::wrong_type, 422, {"A field has the wrong type", "Un champ n'a pas le bon type"}},
    Row{Errc::invalid_value, 422, {"A value is not allowed", "Une valeur n'est pas admise"}},
    Row{Errc::amount_decimals, 422, {"The amount has too many decimals", "Le montant a trop de décimales"}},
    Row{Errc::amount_overflow, 422, {"The amount is too large", "Le montant est trop grand"}},
    Row{Errc::amount_not_positive, 422, {"The amount is not above zero", "Le montant n'est pas positif"}},
    Row{Errc::unknown_currency, 422, {"Unknown currency", "Devise inconnue"}},
    Row{Errc::currency_mismatch, 422, {"The currencies differ", "Les devises diffèrent"}},
    Row{Errc::unknown_bank, 422, {"No account serves this bank", "Aucun compte ne sert cette banque"}},
    Row{Errc::unknown_account, 404, {"No such account", "Compte inconnu"}},
    Row{Errc::account_exists, 409, {"The account exists already", "Le compte existe déjà"}},
    Row{Errc::account_closed, 422, {"The account is closed", "Le compte est clos"}},
    Row{Errc::insufficient_funds, 422, {"Not enough funds", "Fonds insuffisants"}},
    Row{Errc::idempotency_key_missing,
        400,
        {"The Idempotency-Key header is missing", "L'en-tête Idempotency-Key manque"}},
    Row{Errc::idempotency_mismatch,
        409,
        {"The key was used for another request", "La clé a servi à une autre requête"}},
    Row{Errc::idempotency_in_progress,
        409,
        {"The first call with this key is still running", "Le premier appel avec cette clé est en cours"}},
    Row{Errc::same_bank, 422, {"Payer and payee are the same bank", "Payeur et bénéficiaire identiques"}},
    Row{Errc::not_found, 404, {"Not found", "Introuvable"}},
    Row{Errc::unauthorized, 401, {"No valid API key", "Pas de clé d'API valable"}},
    Row{Errc::method_not_allowed, 405, {"Method not allowed here", "Méthode non admise ici"}},
    Row{Errc::unsupported_media_type,
        415,
        {"The body is not plain JSON", "Le corps n'est pas du JSON simple"}},
    Row{Errc::body_too_large, 413, {"The request is too large", "La requête est trop grande"}},
    Row{Errc::too_many_requests, 429, {"Too many requests", "Trop de requêtes"}},
    Row{Errc::overloaded, 503, {"The service is full", "Le service est saturé"}},
    Row{Errc::database_unavailable,
        503,
        {"The database does not answer", "La base de données ne répond pas"}},
    Row{Errc::internal, 500, {"Our fault", "Erreur de notre part"}},
    Row{Errc::bank_refused, 422, {"The bank refused", "La banque a refusé"}},
    Row{Errc::expired, 422, {"Not sent in time", "Non envoyé à temps"}},
    Row{Errc::not_allowed_here, 403, {"Not allowed in this environment", "Non admis dans cet environnement"}},
    Row{Errc::shutting_down, 503, {"The service is stopping", "Le service s'arrête"}},
    Row{Errc::no_rail, 422, {"No connector carries this order", "Aucun connecteur pour cet ordre"}},
    Row{Errc::illegal_transition, 409, {"Not possible in this state", "Impossible dans cet état"}},
    Row{Errc::amount_below_min, 422, {"The amount is too small", "Le montant est trop petit"}},
    Row{Errc::amount_above_max, 422, {"The amount is above the limit", "Le montant dépasse la limite"}},
    Row{Errc::window_closed, 422, {"The settlement window is closed", "La fenêtre de règlement est fermée"}},
    Row{Errc::date_past, 422, {"The settlement date is past", "La date de règlement est passée"}},
    Row{Errc::blocked_party, 422, {"A party is blocked", "Une partie est bloquée"}},
    Row{Errc::cancelled, 422, {"The order was cancelled", "L'ordre a été annulé"}},
    Row{Errc::already_resolved, 409, {"Nothing is left to decide", "Il n'y a plus rien à décider"}},
    Row{Errc::same_person, 403, {"Another person must approve", "Une autre personne doit approuver"}},
    Row{Errc::digest_mismatch, 409, {"This is not what was shown", "Ce n'est pas ce qui a été montré"}},
    Row{Errc::resolved_not_executed, 422, {"Resolved as not executed", "Décidé : non exécuté"}},
    Row{Errc::bank_suspended, 422, {"The bank is suspended", "La banque est suspendue"}},
    Row{Errc::netting_infeasible, 422, {"The netting cannot be settled", "La compensation est irréalisable"}},
    Row{Errc::nothing_to_net, 422, {"There is nothing to net", "Il n'y a rien à compenser"}},
    Row{Errc::search_too_long, 422, {"The search takes too long", "La recherche est trop longue"}},
    Row{Errc::forbidden, 403, {"This client may not do this", "Ce client n'en a pas le droit"}},
    Row{Errc::obligation_exists,
        409,
        {"The obligation has a payment already", "L'obligation a déjà un paiement"}},
    Row{Errc::reference_exists, 409, {"This money was recorded already", "Ces fonds sont déjà enregistrés"}},
    Row{Errc::already_held, 409, {"The connector is held already", "Le connecteur est déjà retenu"}},
    Row{Errc::not_held, 409, {"The connector is not held", "Le connecteur n'est pas retenu"}},
    Row{Errc::risk_refused,
        422,
        {"A rule against fraud refused the payment", "Une règle contre la fraude a refusé le paiement"}},
    Row{Errc::no_operator,
        422,
        {"No operator can take this payment", "Aucun opérateur ne peut prendre ce paiement"}},
    Row{Errc::file_refused, 422, {"The file has errors", "Le fichier contient des erreurs"}},
    Row{Errc::hub_mismatch, 409, {"The hub says something else", "Le hub dit autre chose"}},
    Row{Errc::operator_funds,
        422,
        {"The institution cannot pay at this operator now",
         "L'établissement ne peut pas payer chez cet opérateur pour le moment"}},
    Row{Errc::booked_elsewhere,
        422,
        {"The money was booked elsewhere", "Les fonds ont été comptabilisés ailleurs"}},
    Row{Errc::peer_unavailable, 502, {"Another system has failed", "Un autre système a échoué"}},
    Row{Errc::connector_exists, 409, {"The connector exists already", "Le connecteur existe déjà"}},
    Row{Errc::connector_in_use, 409, {"The connector is in use", "Le connecteur est utilisé"}},
    Row{Errc::archived, 410, {"It is archived", "Données archivées"}},
    Row{Errc::no_owner, 503, {"No node takes orders now", "Aucun nœud ne prend d'ordres pour le moment"}},
    Row{Errc::owner_lost, 503, {"The outcome is unknown", "Le résultat est inconnu"}},
    Row{Errc::changed_meanwhile,
        409,
        {"Somebody has changed it meanwhile", "Quelqu'un l'a modifié entre-temps"}},
    Row{Errc::unbalanced, 422, {"The entry does not balance", "L'écriture n'est pas équilibrée"}},
    Row{Errc::period_closed, 409, {"The period is closed", "La période est clôturée"}},
    Row{Errc::cover_short,
        422,
        {"Customers' money would not be covered", "Les fonds des clients ne seraient pas couverts"}},
    Row{Errc::chart_gap, 409, {"The chart of accounts has a gap", "Le plan comptable est incomplet"}},
    Row{Errc::account_unavailable, 409, {"An account is not available", "Un compte n'est pas disponible"}},
    Row{Errc::still_working, 503, {"The work has not ended yet", "Le travail n'est pas encore terminé"}},
    Row{Errc::rejected_in_review, 422, {"Rejected in review", "Rejeté après examen"}},
    Row{Errc::invitation_invalid, 403, {"The invitation is not valid", "L'invitation n'est pas valable"}},
    Row{Errc::passkey_refused, 403, {"The passkey was refused", "La clé d'accès a été refusée"}},
    Row{Errc::wrong_code, 422, {"The code is wrong", "Le code est incorrect"}},
    Row{Errc::sent_twice, 409, {"The form was sent before", "Le formulaire a déjà été envoyé"}},
};
constexpr bool in_order() {
  for (std::size_t i = 0; i < problem_rows.size(); ++i)
    if (static_cast<std::size_t>(problem_rows[i].code) != i) return false;
  return true;
}
static_assert(in_order(), "the table is indexed by the code");
static_assert(problem_rows.size() == static_cast<std::size_t>(Errc::sent_twice) + 1, "a row for every code");

const Row& row(Errc code) { return problem_rows.at(static_cast<std::size_t>(code)); }
}  // namespace

int http_status(Errc code) { return row(code).status; }
std::string_view title(Errc code, Lang lang) { return row(code).title.at(static_cast<std::size_t>(lang)); }

std::vector<Errc> all_refusals() {
  std::vector<Errc> codes;
  for (const Row& r : problem_rows)
    if (r.code != Errc::ok) codes.push_back(r.code);
  return codes;
}

}  // namespace settled
