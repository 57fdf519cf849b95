// Whole lines as the server records them, and in French (recorded.ts). The first that fits is taken.
// {text} is such a line again, and {status} that of a payment; other values stay as they are.
export const recordedTexts: Record<string, string> = {
  // What two people sign. The reason comes first, so that no other form takes a person's words.
  "reason: {reason}": "motif : {reason}",
  "obligation {id}": "obligation {id}",
  "asked for by {client}": "demandé par {client}",
  "bank reference {id}": "référence de la banque {id}",
  "reference {id}": "référence {id}",
  "status {status}, sent {count} time{s} reference {id}": "état {status}, envoyé {count} fois, référence {id}",
  "  {obligation}, sent {count} time{s} reference {id}": "  {obligation}, envoyé {count} fois, référence {id}",
  "for all slices of {payout} that are under review with it: up to {sum}":
    "pour toutes les tranches de {payout} examinées avec elle : jusqu'à {sum}",
  "{sum} at once, and at most {most} is allowed (rule {rule})": "{sum} en une fois, et {most} au plus est permis (règle {rule})",
  "{sum} in 1 payment": "{sum} en 1 paiement",
  "{sum} in {count} payments": "{sum} en {count} paiements",
  "{sum} from {payer} to {payee}": "{sum} de {payer} à {payee}",

  // Why a bank does not get a payment. The server puts the cause into a French sentence untranslated.
  "pas encore envoyé : {text}": "pas encore envoyé : {text}",
  "Pas de réponse de la banque : {text}.": "Pas de réponse de la banque : {text}.",
  "No answer from the bank: {text}.": "Pas de réponse de la banque : {text}.",
  "the connector did not answer": "le connecteur n'a pas répondu",
  "the connector did not answer in time": "le connecteur n'a pas répondu à temps",
  "our access to {connector} failed: {text}": "notre accès à {connector} a échoué : {text}",
  "{connector} did not answer": "{connector} n'a pas répondu",
  "{connector} took no payment": "{connector} n'a pris aucun paiement",
  "{connector} took no payment for {bank}": "{connector} n'a pris aucun paiement pour {bank}",
  "{connector} has as many payments as it takes": "{connector} a autant de paiements qu'il en accepte",
  "Operation timed out after {time} milliseconds with {count} bytes received": "délai dépassé après {time} ms (octets reçus : {count})",
  "Failed to connect to {host} port {port} after {time} ms: {text}":
    "échec de la connexion à {host}, port {port}, après {time} ms : {text}",
  "Couldn't connect to server": "serveur injoignable",
  "Could not resolve host: {host}": "nom inconnu : {host}",
  "Empty reply from server": "réponse vide",

  // The results of jobs.
  "the books are right": "les comptes sont justes",
  "{count} violations": "anomalies : {count}",
  "no archive is set up": "aucune archive n'est configurée",
  "{count} settlements archived, {read} files read again, {purged} purged":
    "règlements archivés : {count}, fichiers relus : {read}, purgés : {purged}",
  "{count} locks archived": "réservations archivées : {count}",
  "{count} reports kept": "rapports conservés : {count}",
  "{count} breaks opened": "écarts ouverts : {count}",
  "{seals} seals, {count} partitions": "sceaux : {seals}, partitions : {count}",
  "{count} overdue holds taken up": "réservations échues reprises : {count}",
  "{count} accounts compared": "comptes comparés : {count}",
  "{count} accounts compared; {text}": "comptes comparés : {count} ; {text}",
  "{count} parked settlements taken up, {asked} ended ones asked about":
    "paiements relancés : {count}, vérifiés auprès des banques : {asked}",

  // The calendars that a new installation has.
  "Federal Reserve": "Réserve fédérale",
  "New Year's Day": "Jour de l'an",
  "Constitution Day": "Jour de la Constitution",
  "Independence Day": "Fête de l'indépendance",
  "Good Friday": "Vendredi saint",
  "Easter Monday": "Lundi de Pâques",
  "May Day": "Fête du travail",
  "Labour Day": "Fête du travail",
  "Labor Day": "Fête du travail",
  "Republic Day": "Fête de la République",
  "Founders' Day": "Jour des fondateurs",
  "Farmers' Day": "Fête des agriculteurs",
  "Christmas Day": "Noël",
  "Boxing Day": "Lendemain de Noël",
  "26 December": "Lendemain de Noël",
  "Eid-ul-Fitr": "Aïd el-Fitr",
  "Shaqq Day": "Lendemain de l'Aïd el-Fitr",
  "Eid-ul-Adha": "Aïd el-Adha",
  "Birthday of Martin Luther King, Jr.": "Anniversaire de Martin Luther King",
  "Washington's Birthday": "Anniversaire de Washington",
  "Memorial Day": "Jour du Souvenir",
  "Juneteenth National Independence Day": "Jour de l'émancipation",
  "Columbus Day": "Jour de Christophe Colomb",
  "Veterans Day": "Jour des anciens combattants",
  "Thanksgiving Day": "Action de grâce",
};
