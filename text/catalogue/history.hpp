// Texts about the archive and about evidence. text/catalogue/general.hpp says how one is written.
#pragma once
#include "text/say.hpp"

namespace settled {

inline constexpr auto history_catalogue = std::to_array<Phrase>({
    {"in_archive", "this is no longer in the database, because its month has been archived",
     "ces données ont quitté la base pour les archives"},
    {"ask_for_archive", "a later time; the institution has the files of the archive",
     "une date plus récente ; l'établissement détient les fichiers d'archive"},
    {"key_of_archived", "this was ordered before as {id}, which is archived. Nothing was paid now",
     "cet ordre a déjà été donné sous {id}, qui est archivé. Rien n'a été payé cette fois"},
    {"new_key_for_new_payment", "another key, only if you mean another payment",
     "une autre clé, seulement s'il s'agit d'un autre paiement"},
    {"obligation_of_archived", "obligation {obligation} of {bank} was paid by {id}, which is archived",
     "l'obligation {obligation} de {bank} a été payée par {id}, qui est archivé"},
    {"statement_of_archived", "the file has a line of {day}, and the payments of that day are archived",
     "le fichier contient une ligne du {day}, et les paiements de ce jour sont archivés"},
    {"days_after", "a statement that begins after {day}", "un relevé qui commence après le {day}"},
    {"verified_without_archive",
     "Archived settlements: {count}. To check them: settlectl evidence check MANIFEST --key KEY",
     "Règlements archivés : {count}. Pour les vérifier : settlectl evidence check MANIFEST --key KEY"},
    {"download_cut", "The statement is incomplete, because the connection has ended. Ask for it again.",
     "Le relevé est incomplet, car la connexion a été coupée. Demandez-le à nouveau."},

    // settlectl evidence export
    {"evidence_of_what", "Name a payment by its id (set_…), or a period: --from 2026-11-01 --to 2026-11-30",
     "Indiquez un paiement par son identifiant (set_…), ou une période : --from 2026-11-01 --to 2026-11-30"},
    {"evidence_in_archive",
     "This is archived, in whole or in part. The files of its month are its evidence: settlectl evidence "
     "check MANIFEST --key KEY",
     "Ces données sont archivées, en tout ou en partie. Les fichiers de leur mois en sont la preuve : "
     "settlectl evidence check MANIFEST --key KEY"},
    {"no_seal_key",
     "Evidence is signed with SECRET_KEY, which neither the configuration nor {folder} has. Run this on the "
     "server, with --config.",
     "Les preuves sont signées avec SECRET_KEY, absente de la configuration et de {folder}. Lancez la "
     "commande sur le serveur, avec --config."},
    {"evidence_unwritten", "{file} cannot be written: {why}. Name a new file with --out.",
     "Impossible d'écrire {file} : {why}. Indiquez un nouveau fichier avec --out."},
    {"evidence_intact", "{file} is intact: {about}, exported at {time}.",
     "{file} est intact : {about}, exporté le {time}."},
    {"evidence_sealed",
     "Records that are as they were sealed: {records}. Seals: {seals}, the last of {time}.",
     "Enregistrements conformes à leur sceau : {records}. Sceaux : {seals}, le dernier du {time}."},
    {"evidence_rows", "Rows that no seal includes, and that only this export has signed: {rows}.",
     "Lignes signées seulement lors de l'export : {rows}."},
    {"evidence_signed_by", "Signed by {key}", "Signé par {key}"},
    {"details_missing",
     "The files with names and numbers are not here. That is right only if the month was made anonymous.",
     "Les fichiers des noms et des numéros sont absents. Ce n'est normal que si le mois a été anonymisé."},
    {"details_encrypted",
     "The files with names and numbers are encrypted, and are those that the manifest has signed.",
     "Les fichiers des noms et des numéros sont chiffrés, et sont ceux que le manifeste a signés."},
    {"pgp_unusable",
     "nothing can be encrypted for {file}: {why}. Give one public key that can encrypt and has not expired, "
     "as gpg --export writes it",
     "rien ne peut être chiffré pour {file} : {why}. Donnez une seule clé publique de chiffrement non "
     "expirée, telle que gpg --export l'écrit"},
    {"pgp_keys", "it has {count} keys", "il contient {count} clés"},
    {"pgp_key_is_secret", "{file} has a secret key. Keep that offline, and give what gpg --export writes",
     "{file} contient une clé secrète. Gardez-la hors ligne, et donnez ce que gpg --export écrit"},
    {"backup_needs_its_key",
     "The backups of this ledger are encrypted, and storage.encrypt_for was not found here. Give --config or "
     "--encrypt-for.",
     "Les sauvegardes de ce grand livre sont chiffrées, et storage.encrypt_for est introuvable ici. Donnez "
     "--config ou --encrypt-for."},
    {"publications_left_out",
     "This role cannot create the backup's publications, so they are left out. Have a superuser create them "
     "again.",
     "Ce rôle ne peut pas créer les publications de la sauvegarde : elles sont omises. Faites-les recréer "
     "par un superutilisateur."},
    {"backup_encrypted", "Then it was encrypted for the key {key}.",
     "Il a ensuite été chiffré pour la clé {key}."},
    {"decrypt_backup_first",
     "{file} is encrypted. Restore what this writes: gpg --output books.dump --decrypt {file}",
     "{file} est chiffré. Restaurez ce que ceci écrit : gpg --output books.dump --decrypt {file}"},
    {"evidence_refused", "{file} is NOT VALID: {why}.", "{file} n'est PAS VALABLE : {why}."},
    {"no_evidence", "it is no file of evidence, or an editor has saved it. Of an archive, name the manifest",
     "ce n'est pas un fichier de preuve, ou un éditeur l'a enregistré. Pour une archive, indiquez le "
     "manifeste"},
    {"evidence_line", "line {line} is not as an export writes it. Get another copy",
     "la ligne {line} n'a pas la forme d'un export. Demandez une autre copie"},
    {"evidence_changed", "it was changed after its export. Get another copy",
     "il a été modifié après son export. Demandez une autre copie"},
    {"evidence_cut", "its end is missing. Get another copy; of an archive, name the manifest",
     "sa fin manque. Demandez une autre copie ; pour une archive, indiquez le manifeste"},
    {"part_changed", "{part} is changed or missing. Put a good copy beside the manifest",
     "{part} est modifié ou absent. Placez une copie intacte à côté du manifeste"},
    {"evidence_of_other_key", "another key has signed it: {key}", "une autre clé l'a signé : {key}"},
    {"seal_not_signed", "seal {number} has a wrong signature", "la signature du sceau {number} est fausse"},
    {"anchor_awaited",
     "this node has not read the anchor in the archive, so it cannot tell a forged history. On the node that "
     "owns the ledger, run `settlectl server job run history`, and try again there",
     "ce nœud n'a pas lu l'ancre dans l'archive, et ne peut donc pas déceler un historique falsifié. Sur le "
     "nœud qui tient le grand livre, lancez `settlectl server job run history`, puis réessayez-y"},
    {"seal_replaced",
     "seal {number} in the database is not the one that this node has seen. See "
     "docs/operate/runbook.md#history",
     "le sceau {number} de la base n'est pas celui que ce nœud a vu. Voir docs/fr/runbook.md#history"},
    {"archive_not_ours",
     "the database says that seal {number} is archived, and no node has signed that. See "
     "docs/operate/runbook.md#history",
     "selon la base, le sceau {number} est archivé, et aucun nœud ne l'a signé. Voir "
     "docs/fr/runbook.md#history"},
    {"no_evidence_meanwhile", "No evidence is exported: {cause}", "Aucune preuve n'est exportée : {cause}"},
    {"resealed", "The nodes now trust the seals of this database, and seal the periods that have none.",
     "Les nœuds acceptent désormais les sceaux de cette base, et signent les périodes qui n'en ont pas."},
    {"seal_of_other_key",
     "a seal is signed by the unknown key {key}. If the institution has used it before, add it to "
     "history.former_keys, and for webhooks set security.former_secret_key",
     "un sceau est signé par la clé inconnue {key}. Si l'établissement l'a utilisée autrefois, ajoutez-la à "
     "history.former_keys, et pour les webhooks définissez security.former_secret_key"},
    {"records_changed",
     "an event, entry or payment of period {number} was changed after it was sealed at {time}",
     "un événement, une écriture ou un paiement de la période {number} a été modifié après son scellement du "
     "{time}"},
});

/// say_history("id", values…)
inline constexpr Says<history_catalogue> say_history{};
}  // namespace settled
