// Texts of the set-up checklist, and about new connectors. text/catalogue/general.cpp says how a text is
// written. The console shows the checklist's texts, so they name no command and no id.
#include "text/catalogue/house/setup.hpp"

namespace settled {

constexpr decltype(setup_catalogue) setup_catalogue = std::to_array<Phrase>({
    {"step_people", "Invite your colleagues", "Inviter vos collègues"},
    {"step_second_copy", "Keep a second copy of the database", "Garder une seconde copie de la base"},
    {"step_bank", "Connect a bank", "Connecter une banque"},
    {"step_operator", "Connect a mobile money operator", "Connecter un opérateur de paiement mobile"},
    {"step_safeguarding", "Choose the safeguarding account", "Choisir le compte de cantonnement"},
    {"step_sanctions", "Load a sanctions list", "Charger une liste de sanctions"},
    {"step_merchant", "Add a merchant", "Ajouter un marchand"},
    {"step_collection", "Collect a first payment", "Encaisser un premier paiement"},
    {"step_settlement", "Pay the merchant", "Payer le marchand"},

    {"setup_two_people", "Two people can sign in, so one can approve what the other requests.",
     "Deux personnes peuvent se connecter : l'une peut approuver ce que l'autre demande."},
    {"setup_one_person", "Changes that can cost money need an approver, and you have none yet.",
     "Les changements qui peuvent coûter de l'argent demandent un approbateur, et vous n'en avez pas "
     "encore."},
    {"setup_not_in_development", "A development server does not need this.",
     "Un serveur de développement n'en a pas besoin."},
    {"setup_copies", "The database has the copies that the server's configuration asks for.",
     "La base a les copies que demande la configuration du serveur."},
    {"setup_one_copy",
     "The database has one copy. If its disk is lost, you lose orders that banks have paid. The server's "
     "administrator adds the second copy.",
     "La base n'a qu'une copie. Si son disque est perdu, vous perdez des ordres que les banques ont payés. "
     "L'administrateur du serveur ajoute la seconde copie."},
    {"setup_no_bank", "Payouts and merchants' settlements are paid from your account at a bank.",
     "Les virements et les reversements aux marchands partent de votre compte dans une banque."},
    {"setup_no_operator", "Customers pay from their phones through an operator or an aggregator.",
     "Les clients paient depuis leur téléphone par un opérateur ou un agrégateur."},
    {"setup_connected", "{name} is connected, and your account there is open.",
     "La connexion {name} est en place, et votre compte y est ouvert."},
    {"setup_no_account", "{name} is connected, but you have no account there yet.",
     "La connexion {name} est en place, mais vous n'y avez pas encore de compte."},
    {"setup_no_number", "Your account at {bank} pays nothing until you give its number at the bank.",
     "Votre compte chez {bank} ne paie rien tant que vous n'indiquez pas son numéro à la banque."},
    {"setup_waits", "The request of {person} waits for an approver.",
     "La demande de {person} attend un approbateur."},
    {"setup_safeguarded", "You have marked the account that holds your customers' money.",
     "Vous avez désigné le compte qui garde l'argent de vos clients."},
    {"setup_no_safeguarding",
     "Mark the account that holds your customers' money. Each day, its balance is compared with what you owe "
     "them.",
     "Désignez le compte qui garde l'argent de vos clients. Chaque jour, son solde est comparé à ce que vous "
     "leur devez."},
    {"setup_screened", "Payers and payees are screened against your lists.",
     "Les payeurs et les bénéficiaires sont filtrés avec vos listes."},
    {"setup_no_list", "No name is screened until you load a list, such as that of the United Nations.",
     "Aucun nom n'est filtré tant que vous ne chargez pas une liste, par exemple celle des Nations unies."},
    {"setup_merchant", "{merchant} has a wallet and a settlement plan.",
     "{merchant} a un portefeuille et un plan de reversement."},
    {"setup_no_merchant", "A merchant collects its sales in a wallet, and is paid to its bank account.",
     "Un marchand encaisse ses ventes dans un portefeuille, et il est payé sur son compte bancaire."},
    {"setup_collected", "A customer has paid a merchant.", "Un client a payé un marchand."},
    {"setup_collect",
     "Ask a phone of your own for a small amount. The money goes to the wallet of {merchant}.",
     "Demandez un petit montant à l'un de vos téléphones. L'argent va au portefeuille de {merchant}."},
    {"setup_collect_later", "This step needs an operator and a merchant.",
     "Cette étape demande un opérateur et un marchand."},
    {"setup_settled", "The bank has paid a merchant's settlement.",
     "La banque a payé le reversement d'un marchand."},
    {"setup_settle", "{merchant} is owed {amount}. Pay it now, or leave it to the merchant's plan.",
     "Vous devez {amount} à {merchant}. Payez maintenant, ou laissez faire le plan du marchand."},
    {"setup_settle_later", "This step needs a bank and a first payment.",
     "Cette étape demande une banque et un premier paiement."},
    {"setup_settle_by_plan", "The plan of {merchant} pays its sales when they are due.",
     "Le plan de {merchant} reverse ses ventes à leur échéance."},
    {"setup_settlement_sent", "The settlement is ordered. It is paid when the bank confirms it.",
     "Le reversement est ordonné. Il est payé quand la banque le confirme."},
    {"setup_no_funds",
     "{merchant} is owed {amount}, but your account at the bank has less. Record the money that is on it.",
     "Vous devez {amount} à {merchant}, mais votre compte en banque a moins. Enregistrez l'argent qui s'y "
     "trouve."},
    {"setup_is_done", "Each step is done or skipped.", "Chaque étape est faite ou passée."},
    {"setup_in_console", "Do or skip the remaining steps at {url}/console/setup.",
     "Faites ou passez les étapes restantes sur {url}/console/setup."},
    {"no_setup_step", "The set-up has no step \"{name}\".", "La mise en route n'a pas d'étape « {name} »."},

    {"too_many_accounts", "a connector opens at most {count} accounts",
     "un connecteur ouvre au plus {count} comptes"},
    {"accounts_form", "a list of accounts", "une liste de comptes"},
    {"accounts_of_new_connector", "only a new connector opens accounts",
     "seul un nouveau connecteur ouvre des comptes"},
    {"account_is_open", "this account in {currency} at {bank} is open already",
     "ce compte en {currency} chez {bank} est déjà ouvert"},
    {"leave_account_out", "another account, or none", "un autre compte, ou aucun"},
    {"test_works",
     "The connection works, and our login is accepted. No money has moved. The test does not check our "
     "account number.",
     "La connexion fonctionne, et nos identifiants sont acceptés. Aucun argent n'a bougé. Le test ne vérifie "
     "pas notre numéro de compte."},
    {"test_fails", "The connection does not work yet: {cause}",
     "La connexion ne fonctionne pas encore : {cause}"},
    {"test_after_approval",
     "The settings are valid, but the connection can be tested only after the approval. Before it, a secret "
     "is sent only to the host in whose folder it is stored, and never through a proxy.",
     "Les réglages sont valides, mais la connexion ne peut être testée qu'après l'approbation. Avant, un "
     "secret n'est envoyé qu'à l'hôte dans le dossier duquel il est rangé, et jamais par un proxy."},
});

}  // namespace settled
