// Texts of the commands in apps/settlectl/install/. text/catalogue/general.cpp says how one is written.
#include "text/catalogue/install.hpp"

namespace settled {

constexpr decltype(install_catalogue) install_catalogue = std::to_array<Phrase>({
    // Reaching the server.
    {"folder_closed",
     "This user may not read the data folder {folder}. Use sudo, or set SETTLED_URL and SETTLED_API_KEY.",
     "Cet utilisateur ne peut pas lire le dossier de données {folder}. Utilisez sudo, ou définissez "
     "SETTLED_URL et SETTLED_API_KEY."},
    {"bad_client_certificate",
     "The certificate {certificate} and the key {key} cannot be used. Name PEM files that fit together with "
     "--client-cert and --client-key.",
     "Le certificat {certificate} et la clé {key} sont inutilisables. Indiquez des fichiers PEM qui vont "
     "ensemble avec --client-cert et --client-key."},
    {"bad_ca_file", "--ca-file {file} cannot be read. Name a file of PEM certificates.",
     "--ca-file {file} est illisible. Indiquez un fichier de certificats PEM."},
    {"not_trusted",
     "The certificate of {url} is not trusted, has expired, or is for another name. Name it or its CA with "
     "--ca-file (SETTLED_CA_FILE).",
     "Le certificat de {url} n'est pas reconnu, a expiré ou porte un autre nom. Indiquez-le, ou son "
     "autorité, avec --ca-file (SETTLED_CA_FILE)."},
    {"perhaps_client_certificate",
     "If the server runs and asks for a client certificate, name yours with --client-cert and --client-key.",
     "Si le serveur tourne et exige un certificat client, indiquez le vôtre avec --client-cert et "
     "--client-key."},
    {"database_away", "The database does not answer. Check its URL, and that PostgreSQL runs. {why}",
     "La base de données ne répond pas. Vérifiez son URL, et que PostgreSQL tourne. {why}"},
    {"config_first", "Correct the configuration first, or name the database with --database-url. {problem}",
     "Corrigez d'abord la configuration, ou indiquez la base avec --database-url. {problem}"},

    // settlectl demo.
    {"demo_waits",
     "Waiting for a settled in {folder}. Start it in another terminal: settled (in a checkout: ./dev run)",
     "En attente d'un settled dans {folder}. Démarrez-le dans un autre terminal : settled (depuis les "
     "sources : ./dev run)"},
    {"demo_refused",
     "{url} runs as {environment}, and the demo invents money. Nothing was sent. Start settled without a "
     "configuration in an empty folder, and run the demo there.",
     "{url} tourne en {environment}, et la démo invente de l'argent. Rien n'a été envoyé. Démarrez settled "
     "sans configuration dans un dossier vide, et lancez-y la démo."},
    {"no_examples", "{folder} is missing. Install settled again.",
     "{folder} est introuvable. Réinstallez settled."},
    {"demo_stopped", "Step {step} of the demo has failed: see above. Running it again pays nothing twice.",
     "L'étape {step} de la démo a échoué : voir ci-dessus. La relancer ne paie rien deux fois."},
    {"demo_banks", "Accounts of eight banks", "Les comptes de huit banques"},
    {"demo_csv",
     "A CSV file of 1 000 orders; some must fail: no funds, unknown bank, wrong decimals, a duplicate",
     "Un fichier CSV de 1 000 ordres ; certains doivent échouer : fonds insuffisants, banque inconnue, "
     "décimales, doublon"},
    {"demo_pain", "An ISO 20022 file (pain.001) of 20 credit transfers",
     "Un fichier ISO 20022 (pain.001) de 20 virements"},
    {"demo_wallets", "Four wallets, and transfers between them",
     "Quatre portefeuilles, et des transferts entre eux"},
    {"demo_operators", "A payment over two operators: from MTN MoMo to Telecel Cash",
     "Un paiement par deux opérateurs : de MTN MoMo à Telecel Cash"},
    {"demo_payroll", "A payroll, to wallets here and at MTN",
     "Une paie, vers des portefeuilles d'ici et de MTN"},
    {"demo_balances", "Balances", "Les soldes"},
    {"demo_timeline", "The way of one settlement", "Le parcours d'un règlement"},
    {"demo_verify", "Are the books right, and did the banks do exactly what they say?",
     "Les comptes sont-ils justes, et les banques ont-elles fait exactement ce qu'ils disent ?"},
    {"demo_reconcile", "The statement of our account in Accra: it has a charge that our books do not have",
     "Le relevé de notre compte à Accra : il porte des frais que nos livres n'ont pas"},
    {"demo_no_sandbox", "Left out: this step needs the sandbox of a server on this machine.",
     "Étape omise : elle demande le bac à sable d'un serveur sur cette machine."},
    {"demo_console", "The console: {url}", "La console : {url}"},

    // settlectl server backup, restore and quarantine.
    {"backup_exists", "{file} exists already, and was not touched. Name a new file, or a folder.",
     "{file} existe déjà et n'a pas été touché. Indiquez un nouveau fichier, ou un dossier."},
    {"backup_folder", "{folder} cannot be written: {why}. Name a file in a folder that this user may write.",
     "Impossible d'écrire dans {folder} : {why}. Indiquez un fichier dans un dossier où cet utilisateur peut "
     "écrire."},
    {"no_ledger_there",
     "This database has no ledger, so there is nothing to back up. Check --config or --database-url.",
     "Cette base n'a pas de grand livre, il n'y a donc rien à sauvegarder. Vérifiez --config ou "
     "--database-url."},
    {"backup_failed",
     "The backup has failed, and no part of it was kept: {why}\n{folder} has {megabytes} MB free. If that is "
     "too little, make room or name another disk.",
     "La sauvegarde a échoué, et rien n'en a été gardé : {why}\n{folder} a {megabytes} Mo libres. Si c'est "
     "trop peu, faites de la place ou indiquez un autre disque."},
    {"backup_done", "{file}: {bytes} bytes, schema {schema}, read back to its end.",
     "{file} : {bytes} octets, schéma {schema}, relu jusqu'au bout."},
    {"other_checksum", "its checksum is not the one in the file beside it",
     "sa somme de contrôle n'est pas celle du fichier voisin"},
    {"backup_damaged",
     "{file} is cut, damaged or no backup ({why}). Nothing was restored. Copy it again, or take an earlier "
     "backup.",
     "{file} est tronqué, abîmé ou n'est pas une sauvegarde ({why}). Rien n'a été restauré. Recopiez-le, ou "
     "prenez une sauvegarde antérieure."},
    {"backup_of_another",
     "{file} has no ledger of settled. Nothing was restored. Name a file of settlectl server backup.",
     "{file} ne contient pas de grand livre de settled. Rien n'a été restauré. Indiquez un fichier de "
     "settlectl server backup."},
    {"backup_too_new",
     "{file} has schema {schema}, and this version knows up to {known}. Nothing was restored. Install a "
     "newer settled.",
     "{file} a le schéma {schema}, et cette version va jusqu'à {known}. Rien n'a été restauré. Installez un "
     "settled plus récent."},
    {"restore_not_empty",
     "The database has tables, and was not touched. Name an empty one with --database-url. For a private "
     "PostgreSQL, stop settled and move {folder}/postgres away.",
     "La base a des tables et n'a pas été touchée. Indiquez-en une vide avec --database-url. Pour un "
     "PostgreSQL privé, arrêtez settled et déplacez {folder}/postgres."},
    {"restore_failed",
     "The restore has failed, and the database is still empty. Remove the cause and run it again: {why}",
     "La restauration a échoué, et la base est toujours vide. Supprimez la cause et relancez-la : {why}"},
    {"restored", "Restored up to {time}. Accounts: {accounts}. Settlements: {settlements}.",
     "Restauré jusqu'au {time}. Comptes : {accounts}. Règlements : {settlements}."},
    {"restored_right", "The books of this copy balance.", "Les comptes de cette copie sont équilibrés."},
    {"quarantine_follows",
     "settled will start in quarantine, because the banks may have made payments that this database lacks. "
     "Start it, and follow docs/operate/recovery.md.",
     "settled démarrera en quarantaine, car les banques ont pu exécuter des paiements qui manquent à cette "
     "base. Démarrez-le, et suivez docs/operate/recovery.md."},
    {"no_quarantine_follows",
     "You have stated that nothing is lost. settled will send payments at once, unless its data folder has "
     "seen later events. If you are not sure, run settlectl server quarantine first.",
     "Vous avez déclaré que rien n'est perdu. settled enverra aussitôt des paiements, sauf si son dossier de "
     "données a vu des événements ultérieurs. Dans le doute, exécutez d'abord settlectl server quarantine."},
    {"marked", "The database is marked. A settled that runs on it now still sends payments: restart it.",
     "La base est marquée. Un settled qui tourne déjà sur elle envoie encore des paiements : redémarrez-le."},
    {"quarantine_stands",
     "This database is already marked or in quarantine, and this command does not undo that. Follow "
     "docs/operate/recovery.md.",
     "Cette base est déjà marquée ou en quarantaine, et cette commande n'y change rien. Suivez "
     "docs/operate/recovery.md."},
    {"no_ledger_to_mark",
     "This database has no ledger, and was not marked. Check --config or --database-url.",
     "Cette base n'a pas de grand livre, et n'a pas été marquée. Vérifiez --config ou --database-url."},
    {"not_marked",
     "The database was NOT marked, so do not start settled yet. Remove the cause and run this again: {why}",
     "La base n'a PAS été marquée : ne démarrez pas encore settled. Supprimez la cause et recommencez : "
     "{why}"},
    {"restored_wrong",
     "THE BOOKS OF THIS COPY ARE WRONG. Findings: {count}. settlectl verify names them. Try an earlier "
     "backup.",
     "LES COMPTES DE CETTE COPIE SONT FAUX. Écarts : {count}. settlectl verify les nomme. Essayez une "
     "sauvegarde antérieure."},

    // settlectl doctor.
    {"doctor_sum", "Failures: {failures}. Warnings: {warnings}.",
     "Échecs : {failures}. Avertissements : {warnings}."},
    {"not_this_machine",
     "Configuration, database, disk and certificate files are not checked. Run this on the server's machine.",
     "La configuration, la base, le disque et les certificats ne sont pas vérifiés. Lancez ceci sur la "
     "machine du serveur."},
    {"config_unknown", "Not checked: none was found for this data folder. Name it with --config.",
     "Non vérifiée : aucune ne correspond à ce dossier de données. Indiquez-la avec --config."},
    {"config_none", "No file: the defaults and the environment.",
     "Pas de fichier : les valeurs par défaut et l'environnement."},
    {"database_unknown", "Not checked: no URL is known, and a private database runs only with its settled.",
     "Non vérifiée : aucune URL n'est connue, et une base privée ne tourne qu'avec son settled."},
    {"no_backup_tool",
     "No backup can be made here. {cause} The apt repository of the PostgreSQL project has newer clients "
     "than Debian.",
     "Aucune sauvegarde ne peut être faite ici. {cause} Le dépôt apt du projet PostgreSQL a des clients plus "
     "récents que Debian."},
    {"bundle_unwritten", "{file} cannot be written. Name a new file in a folder that you may write.",
     "{file} ne peut pas être écrit. Indiquez un nouveau fichier dans un dossier où vous pouvez écrire."},
    {"bundle_written", "For your support team: {file}", "Pour votre support : {file}"},
    {"database_unsafe",
     "{setting} is off, so a power failure can lose acknowledged orders. Turn it on in PostgreSQL.",
     "{setting} est désactivé, une coupure de courant peut donc perdre des ordres acceptés. Activez-le dans "
     "PostgreSQL."},
    {"schema_newer", "It has schema {schema}, and this version knows up to {known}. Install a newer settled.",
     "Elle a le schéma {schema}, et cette version va jusqu'à {known}. Installez un settled plus récent."},
    {"schema_older",
     "It has schema {schema}. The next start of settled brings it to {known}: make a backup first.",
     "Elle a le schéma {schema}. Le prochain démarrage de settled la porte à {known} : sauvegardez-la "
     "d'abord."},
    {"database_ok", "PostgreSQL {version}, schema {schema}.", "PostgreSQL {version}, schéma {schema}."},
    {"copies_two", "Each commit waits for a synchronous standby.",
     "Chaque validation attend une réplique synchrone."},
    {"copies_by_provider",
     "cluster.replication says that your provider keeps a synchronous copy. settled cannot verify that.",
     "Selon cluster.replication, votre hébergeur tient une copie synchrone. settled ne peut pas le "
     "vérifier."},
    {"copies_one_accepted",
     "The ledger has one copy, as cluster.replication accepts. A lost disk loses all that came after the "
     "last backup.",
     "Le grand livre n'a qu'une copie, ce que cluster.replication accepte. La perte du disque efface tout ce "
     "qui suit la dernière sauvegarde."},
    {"clock_apart", "This machine and the database are {seconds} s apart. Set both clocks by NTP.",
     "Cette machine et la base ont {seconds} s d'écart. Réglez les deux horloges par NTP."},
    {"clock_free",
     "No time service sets it, and cut-offs and signatures depend on it. Install chrony or "
     "systemd-timesyncd.",
     "Aucun service ne la règle, alors que les heures limites et les signatures en dépendent. Installez "
     "chrony ou systemd-timesyncd."},
    {"disk_unknown", "There is no data folder {folder}. Run settled init, or name it with --data-dir.",
     "Le dossier de données {folder} n'existe pas. Lancez settled init, ou indiquez-le avec --data-dir."},
    {"disk_ok", "{megabytes} MB ({percent} %) are free for {folder}.",
     "{megabytes} Mo ({percent} %) sont libres pour {folder}."},
    {"disk_low",
     "Only {megabytes} MB ({percent} %) are free for {folder}. Make the disk larger, or move old backups "
     "away.",
     "Seuls {megabytes} Mo ({percent} %) sont libres pour {folder}. Agrandissez le disque, ou déplacez les "
     "anciennes sauvegardes."},
    {"certificate_early",
     "{file} is valid only from {time}. Check the clock, or use the certificate before it.",
     "{file} n'est valable qu'à partir du {time}. Vérifiez l'horloge, ou utilisez le certificat précédent."},
    {"certificate_ended", "{file} has expired on {day}. Replace it.",
     "{file} a expiré le {day}. Remplacez-le."},
    {"certificate_ends", "{file} expires on {day}. Replace it before.",
     "{file} expire le {day}. Remplacez-le avant."},
    {"certificate_ok", "{file} ({subject}) is valid until {day}.",
     "{file} ({subject}) est valable jusqu'au {day}."},
    {"server_ok", "{url} takes orders (version {version}).", "{url} accepte les ordres (version {version})."},
    {"server_not_ready", "{url} is not ready. The next lines say why, and the runbook what to do.",
     "{url} n'est pas prêt. Les lignes suivantes disent pourquoi, et le guide d'exploitation quoi faire."},
    {"server_unchecked", "{why} So connectors, accounts and windows are not checked.",
     "{why} Les connecteurs, les comptes et les fenêtres ne sont donc pas vérifiés."},
    {"connectors_none",
     "There is none, and without one the server is not ready. Connect a bank in the console, or with "
     "settlectl connector add.",
     "Il n'y en a aucun, et sans connecteur le serveur n'est pas prêt. Connectez une banque dans la console, "
     "ou par settlectl connector add."},
    {"connector_held", "{name} is paused. To resume it: settlectl bank release {name} --reason …",
     "{name} est suspendu. Pour le reprendre : settlectl bank release {name} --reason …"},
    {"connector_fails",
     "{name}: {state} {error} Check its url, ca_file and secret; then: settlectl bank check {name}",
     "{name} : {state} {error} Vérifiez url, ca_file et secret ; ensuite : settlectl bank check {name}"},
    {"connector_untried", "{name} has not answered yet, and could not be asked now. Send a small payment.",
     "{name} n'a pas encore répondu, et n'a pas pu être interrogé. Envoyez un petit paiement."},
    {"connector_ok", "{name} answers.", "{name} répond."},
    {"no_nostro_at",
     "{bank} (connector {connector}) has no nostro, which all orders but payouts need: settlectl account "
     "open --kind "
     "nostro --bank {bank} --currency …",
     "{bank} (connecteur {connector}) n'a pas de nostro, que tous les ordres exigent sauf les virements "
     "sortants : settlectl account "
     "open --kind nostro --bank {bank} --currency …"},
    {"nostros_none",
     "There is no nostro, so no bank can be paid: settlectl account open --kind nostro --bank … --currency …",
     "Il n'y a pas de nostro, aucune banque ne peut donc être payée : settlectl account open --kind nostro "
     "--bank … --currency …"},
    {"nostro_empty",
     "The nostro at {bank} has no {currency}: settlectl account fund {id} AMOUNT {currency} --reference …",
     "Le nostro chez {bank} n'a pas de {currency} : settlectl account fund {id} MONTANT {currency} "
     "--reference …"},
    {"no_payer",
     "There is no vostro and no wallet that could pay: settlectl account open --kind vostro --bank … "
     "--currency …",
     "Aucun vostro ni portefeuille ne peut payer : settlectl account open --kind vostro --bank … --currency "
     "…"},
    {"accounts_ok", "Each connector's bank has a nostro with money. Nostros: {count}.",
     "La banque de chaque connecteur a un nostro approvisionné. Nostros : {count}."},
    {"window_open", "{currency} is open until {time} UTC.", "{currency} est ouvert jusqu'au {time} UTC."},
    {"window_none",
     "{currency} has no settlement window, so its orders cannot be sent. Define one: settlectl calendar "
     "window set FILE",
     "{currency} n'a pas de fenêtre, ses ordres ne peuvent donc pas partir. Définissez-en une : settlectl "
     "calendar window set FICHIER"},
    {"window_closed",
     "{currency} is closed until {time} UTC, and its orders wait ({reason}). For other hours: settlectl "
     "calendar window set FILE",
     "{currency} est fermé jusqu'au {time} UTC, et ses ordres attendent ({reason}). Pour d'autres horaires : "
     "settlectl calendar window set FICHIER"},

    // settlectl server load.
    {"load_refused",
     "{url} is in production, and a load test moves real money. Nothing was sent. Use staging, or add "
     "--production.",
     "{url} est en production, et un test de charge déplace de l'argent réel. Rien n'a été envoyé. Utilisez "
     "staging, ou ajoutez --production."},
    {"load_mix",
     "--mix {part}: write each of settlement, transfer, collect and disburse at most once, with a share from "
     "1 on, such as settlement=70,transfer=30.",
     "--mix {part} : écrivez au plus une fois settlement, transfer, collect et disburse, avec une part d'au "
     "moins 1, par exemple settlement=70,transfer=30."},
    {"load_name_account",
     "Outside development, the load test invents no account and no money. Name yours with {flag}.",
     "Hors développement, le test de charge n'invente ni compte ni argent. Indiquez le vôtre avec {flag}."},
    {"load_progress", "{now} of {all} s  {acknowledged} acknowledged  {rate}/s  {errors} errors",
     "{now} s sur {all}  {acknowledged} acceptés  {rate}/s  {errors} erreurs"},
    {"load_checks", "bookings", "écritures"},
    {"head_kind_of_load", "kind", "type"},
    {"head_acknowledged", "acknowledged", "acceptés"},
    {"head_errors", "errors", "erreurs"},
    {"load_all", "all", "tous"},
    {"load_unsent",
     "Requests that were due and found no free client: {count}. The server does not reach this rate, or "
     "needs more --clients.",
     "Requêtes dues restées sans client libre : {count}. Le serveur n'atteint pas ce débit, ou il faut plus "
     "de --clients."},
    {"load_booked",
     "acknowledged {acknowledged} = completed {completed} + failed {failed} + open {open} + missing "
     "{missing}",
     "acceptés {acknowledged} = réglés {completed} + échoués {failed} + en cours {open} + introuvables "
     "{missing}"},
    {"load_missing", "{id} was acknowledged, and is not in the ledger.",
     "{id} a été accepté, et n'est pas dans le grand livre."},
    {"load_books_unchecked",
     "The books were not checked. With an operator's key: settlectl server job run check_invariants",
     "Les comptes n'ont pas été vérifiés. Avec une clé d'opérateur : settlectl server job run "
     "check_invariants"},
    {"demo_payout", "A payout to an IBAN: our file, the bank's status report, its statement, and the proof",
     "Un virement vers un IBAN : notre fichier, le compte rendu de la banque, son relevé et le "
     "rapprochement"},
    {"demo_gridlock", "A gridlock: three banks have 100,000 francs each, and none can pay alone",
     "Un blocage : trois banques ont 100 000 francs chacune, et aucune ne peut payer seule"},
    {"demo_pays_in", "{bank} pays in what it lacks.", "{bank} verse ce qui lui manque."},
    {"demo_merchant", "A merchant's takings go to its bank account, less its own price",
     "Les recettes d'un marchand vont sur son compte bancaire, moins son propre tarif"},
});

}  // namespace settled
