// Texts about the archive, evidence and the key for backups. text/catalogue/general.cpp says how one is
// written.
#include "text/catalogue/history.hpp"

namespace settled {

constexpr decltype(history_catalogue) history_catalogue = std::to_array<Phrase>({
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
     "nothing can be encrypted for {file}: {why}. Give one public key that can encrypt, or make one with "
     "`settlectl server backup-key make`",
     "rien ne peut être chiffré pour {file} : {why}. Donnez une seule clé publique de chiffrement, ou "
     "créez-en une avec `settlectl server backup-key make`"},
    {"pgp_file_unreadable", "the file cannot be read", "le fichier est illisible"},
    {"pgp_revoked", "the key is revoked", "la clé est révoquée"},
    {"pgp_no_secret_key",
     "{file} cannot be read, or has no secret OpenPGP key. Name an intact copy of the key's secret half.",
     "{file} est illisible, ou ne contient pas de clé secrète OpenPGP. Indiquez une copie intacte de la "
     "moitié secrète de la clé."},
    {"pgp_other_key",
     "{file} is not encrypted for the key {key}. Name the key that was in use when the file was made.",
     "{file} n'est pas chiffré pour la clé {key}. Indiquez la clé qui servait quand le fichier a été créé."},
    {"pgp_has_passphrase",
     "The secret key has a passphrase. Open {file} with gpg --decrypt, and restore the result.",
     "La clé secrète a une phrase de passe. Ouvrez {file} avec gpg --decrypt, et restaurez le résultat."},
    {"pgp_damaged", "{file} is cut or damaged ({why}). Copy it again, or take an earlier backup.",
     "{file} est tronqué ou abîmé ({why}). Recopiez-le, ou prenez une sauvegarde plus ancienne."},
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
    {"backup_encrypted", "It is encrypted for the key {key}.", "Il est chiffré pour la clé {key}."},
    {"backup_would_be_plain",
     "Production makes no unencrypted backup. Make a key with `settlectl server backup-key make FILE`, or "
     "take the risk with storage.accept_plain_copies = true.",
     "La production ne fait pas de sauvegarde non chiffrée. Créez une clé avec `settlectl server backup-key "
     "make FICHIER`, ou acceptez le risque avec storage.accept_plain_copies = true."},
    {"backup_needs_secret_key",
     "{file} is encrypted. Name the secret half of its key with --secret-key FILE.",
     "{file} est chiffré. Indiquez la moitié secrète de sa clé avec --secret-key FICHIER."},
    {"key_to_confirm",
     "{file} is the secret half of the key for backups. No backup can be opened without it.\nMove it off "
     "this machine, and keep two copies in safe places. Then show that a copy works, for example one on a "
     "USB drive:\n  settlectl server backup-key confirm COPY\nThe key is used only after that.",
     "{file} est la moitié secrète de la clé des sauvegardes. Sans elle, aucune sauvegarde ne peut être "
     "ouverte.\nDéplacez-la hors de cette machine, et gardez-en deux copies en lieu sûr. Montrez ensuite "
     "qu'une copie fonctionne, par exemple sur une clé USB :\n  settlectl server backup-key confirm "
     "COPIE\nLa clé ne sert qu'après cela."},
    {"key_not_written",
     "{file} cannot be written: {why}. Name a new file, and use sudo if the configuration belongs to root.",
     "Impossible d'écrire {file} : {why}. Indiquez un nouveau fichier, et utilisez sudo si la configuration "
     "appartient à root."},
    {"no_key_waits",
     "No new key waits to be written to {file}. Name the installation with --config, or make a key with "
     "`settlectl server backup-key make FILE`.",
     "Aucune nouvelle clé n'attend d'être écrite dans {file}. Indiquez l'installation avec --config, ou "
     "créez une clé avec `settlectl server backup-key make FICHIER`."},
    {"secret_half_still_here",
     "The secret half is still in {file}. Copy it off this machine, delete it here, and then confirm the "
     "copy.",
     "La moitié secrète est toujours dans {file}. Copiez-la hors de cette machine, supprimez-la ici, puis "
     "confirmez la copie."},
    {"copy_of_other_key",
     "{file} has the key {found}, but the new key is {expected}. Name a copy of the new one.",
     "{file} contient la clé {found}, mais la nouvelle clé est {expected}. Indiquez une copie de la "
     "nouvelle."},
    {"test_file_differs", "{file} has not opened the test file. Name another copy, or make a new key.",
     "{file} n'a pas ouvert le fichier d'essai. Indiquez une autre copie, ou créez une nouvelle clé."},
    {"key_confirmed",
     "The copy has opened a test file. The public half is now in {file}. Each other node, and a standby "
     "machine, needs that file too.\nKeep the copy off this machine. If all copies are lost, so are all "
     "backups.",
     "La copie a ouvert un fichier d'essai. La moitié publique est maintenant dans {file}. Chaque autre "
     "nœud, et une machine de secours, ont aussi besoin de ce fichier.\nGardez la copie hors de cette "
     "machine. Si toutes les copies sont perdues, toutes les sauvegardes le sont aussi."},
    {"key_replaced",
     "Keep the secret half of the former key too. Earlier backups and archived months need it.",
     "Gardez aussi la moitié secrète de l'ancienne clé. Les sauvegardes et les mois archivés antérieurs en "
     "ont besoin."},
    {"key_to_name",
     "Add this line to the section [storage] of the configuration, on each node:\n  encrypt_for = {file}",
     "Ajoutez cette ligne à la section [storage] de la configuration, sur chaque nœud :\n  encrypt_for = "
     "{file}"},
    {"archive_copied", "{file} has the archive's folder.", "{file} contient le dossier des archives."},
    {"archive_not_known",
     "The backup lacks the archive's folder, because archive.folder was not found here. Make backups on the "
     "server, with --config.",
     "La sauvegarde ne contient pas le dossier des archives, car archive.folder est introuvable ici. Faites "
     "les sauvegardes sur le serveur, avec --config."},
    {"archive_not_copied", "The database is backed up, but the whole archive is not. {why}",
     "La base est sauvegardée, mais pas la totalité des archives. {why}"},
    {"archive_lacks_files",
     "Files are missing or changed in {folder}: {count}, such as {file}. Mount the archive's disk, or bring "
     "them back from a backup that has them: settlectl server restore FILE --archive-only",
     "Des fichiers manquent ou sont modifiés dans {folder} : {count}, dont {file}. Montez le disque des "
     "archives, ou récupérez-les d'une sauvegarde qui les contient : settlectl server restore FICHIER "
     "--archive-only"},
    {"archive_needs_folder",
     "The archive's files are not restored. Create their folder, name it in archive.folder, and run: "
     "settlectl server restore {file} --archive-only",
     "Les fichiers d'archive ne sont pas restaurés. Créez leur dossier, indiquez-le dans archive.folder, et "
     "lancez : settlectl server restore {file} --archive-only"},
    {"archive_restored", "Files brought back into the archive's folder: {count}.",
     "Fichiers remis dans le dossier des archives : {count}."},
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

}  // namespace settled
