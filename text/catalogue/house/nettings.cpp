// Texts about gridlock, defaults and settlement banks. text/catalogue/general.cpp says how a text is written.
#include "text/catalogue/house/nettings.hpp"

namespace settled {

constexpr decltype(netting_catalogue) netting_catalogue = std::to_array<Phrase>({
    {"no_such_instruction", "This netting has no instruction \"{id}\".",
     "Cette compensation n'a pas d'instruction « {id} »."},
    {"instruction_is", "The instruction {id} is {state}, so this verdict does not apply.",
     "L'instruction {id} est {state} : ce verdict ne s'applique pas."},
    {"decide_all", "Settle all that is owed in the netting {id}.",
     "Régler tout ce qui est dû dans la compensation {id}."},
    {"decide_wait",
     "Let the netting {id} wait until {time}. On vostros, all of it settles as soon as the funds are there.",
     "Faire attendre la compensation {id} jusqu'à {time}. Sur les comptes vostro, tout est réglé dès que les "
     "fonds sont là."},
    {"decide_partial", "Settle what the funds allow of the netting {id}. The rest stays owed.",
     "Régler ce que les fonds permettent de la compensation {id}. Le reste demeure dû."},
    {"decide_without", "Settle the netting {id} without {banks}. The rest stays owed.",
     "Régler la compensation {id} sans {banks}. Le reste demeure dû."},
    {"decide_release",
     "Take what is still owed out of the netting {id}. Orders or another netting can then settle it.",
     "Retirer de la compensation {id} ce qui reste dû. Des ordres ou une autre compensation pourront le "
     "régler."},
    {"decide_executed",
     "The settlement bank has executed the instruction {id}. Its confirmation: {reference}.",
     "La banque de règlement a exécuté l'instruction {id}. Sa confirmation : {reference}."},
    {"decide_not_executed",
     "The settlement bank has not executed the instruction {id}, and never will. Its confirmation: "
     "{reference}. These sums can then be sent again.",
     "La banque de règlement n'a pas exécuté l'instruction {id}, et ne le fera pas. Sa confirmation : "
     "{reference}. Ces sommes pourront être renvoyées."},
    {"run_has_ended", "Nothing is owed in this netting any more.",
     "Plus rien n'est dû dans cette compensation."},
    {"instruction_may_have_left",
     "An instruction may have reached the settlement bank, and its outcome is not known.",
     "Une instruction a pu atteindre la banque de règlement, et n'a pas de verdict."},
    {"record_banks_word",
     "wait for the bank's report, or record its answer with the option executed or not_executed",
     "attendez le rapport de la banque, ou enregistrez sa réponse avec l'option executed ou not_executed"},
    {"funds_are_known", "The funds on our vostros are known. Leave this out.",
     "Les fonds de nos comptes vostro sont connus. Omettez ce champ."},
    {"wait_needs_time", "To wait, name a time within the next seven days, such as 2027-01-04T16:00Z.",
     "Pour attendre, indiquez une heure dans les sept prochains jours, telle que 2027-01-04T16:00Z."},
    {"no_bank_is_short", "No bank is known to be short. Name the banks to leave out.",
     "Aucune banque n'est connue comme défaillante. Nommez les banques à exclure."},
    {"bank_is_short_by", "{bank} would be short by {amount}.", "Il manquerait {amount} à {bank}."},
    {"other_option", "another option, or more banks to leave out",
     "une autre option, ou d'autres banques à exclure"},
    {"option_settles_nothing", "No obligation would settle.", "Aucune obligation ne serait réglée."},
    {"too_many_instructions", "A netting has at most {count} instructions.",
     "Une compensation a au plus {count} instructions."},
    {"settles_and_leaves", "It settles obligations of {amount}, and leaves {rest}.",
     "Elle règle des obligations de {amount}, et laisse {rest}."},
    {"moves_on_vostros", "The money moves on our vostros.", "Les fonds sont passés sur nos comptes vostro."},
    {"moves_at_bank", "The money moves at the settlement bank {bank}, and not on our vostros.",
     "Les fonds sont passés à la banque de règlement {bank}, et non sur nos comptes vostro."},
    {"legs_go_through", "It goes through the account {account} there.",
     "Ils y transitent par le compte {account}."},
    {"bank_pays_net", "{bank} pays {amount}.", "{bank} paie {amount}."},
    {"bank_receives_net", "{bank} receives {amount}.", "{bank} reçoit {amount}."},
    {"ask_after_restore",
     "A backup was restored at {time}. If these obligations are older, first ask the bank whether it has had "
     "them, for example as {id}.",
     "Une sauvegarde a été restaurée à {time}. Si ces obligations sont antérieures, demandez d'abord à la "
     "banque si elle les a reçues, par exemple sous {id}."},
    {"concern_netting", "A netting is blocked, or its settlement bank has not answered",
     "Une compensation est bloquée, ou sa banque de règlement n'a pas répondu"},
    {"remedy_netting",
     "Find it with settlectl settlement netting list --open. settlectl settlement netting show ID then gives "
     "its options.",
     "Trouvez-la avec settlectl settlement netting list --open. settlectl settlement netting show ID donne "
     "ensuite ses options."},
    {"run_too_large",
     "{count} orders wait, and such a netting takes {most}. Name fewer banks, or set resolves_gridlock on "
     "their window.",
     "{count} ordres attendent, et une telle compensation en prend {most}. Nommez moins de banques, ou "
     "activez resolves_gridlock sur leur fenêtre."},
    {"run_has_one_currency", "Such a netting has one currency. Send one for each.",
     "Une telle compensation n'a qu'une devise. Envoyez-en une par devise."},
    {"netting_has_changed",
     "The obligations or the funds have changed since this option was shown. A bank may have paid in, or "
     "another may be short.",
     "Les obligations ou les fonds ont changé depuis l'affichage de cette option. Une banque a pu verser, ou "
     "une autre faire défaut."},
    {"look_at_options", "look at the options again, and propose anew",
     "consultez à nouveau les options, puis refaites la proposition"},
    {"no_such_run", "There is no such netting run.", "Cette compensation n'existe pas."},
    {"takes_no_nettings", "The connector {name} takes no instruction for this settlement bank.",
     "Le connecteur {name} ne prend pas d'instruction pour cette banque de règlement."},
    {"iso_connector_or_sheet", "a connector of the type iso20022 with holder_bic, or the message sheet",
     "un connecteur de type iso20022 avec holder_bic, ou le message sheet"},
    {"instruction_needs_two", "Each instruction to a settlement bank needs dual approval.",
     "Chaque instruction à une banque de règlement demande une double validation."},
    {"taken_by_run",
     "The obligation {id} of {from} to {to} belongs to the netting {run}, which is still open. The option "
     "release frees what it still owes.",
     "L'obligation {id} de {from} envers {to} appartient à la compensation {run}, qui est encore ouverte. "
     "L'option release libère ce qui y reste dû."},
    {"claimed_by_run",
     "The bank of the netting {run} may have settled the obligation {id} of {from} to {to} after all. It "
     "waits until that netting is closed.",
     "La banque de la compensation {run} a peut-être tout de même réglé l'obligation {id} de {from} envers "
     "{to}. Celle-ci attend la fin de cette compensation."},
    {"job_nettings", "open nettings: {count}; orders netted: {orders}",
     "compensations ouvertes : {count} ; ordres compensés : {orders}"},
    {"not_with_this_message", "This message does not use it. Leave it out.",
     "Ce message ne l'utilise pas. Omettez-le."},
    {"order_needs_partial", "The order matters only if a part can settle. Add \"partial\": true.",
     "L'ordre ne compte que si une partie peut être réglée. Mettez « partial » à true."},
    {"bank_takes_listed",
     "A settlement bank takes a list of obligations, and you decide later, with dual approval, which part of "
     "it is sent. Leave out window and partial.",
     "Une banque de règlement prend une liste d'obligations, et vous décidez ensuite, avec double "
     "validation, de la part qui est envoyée. Omettez window et partial."},
    {"not_with_this_option", "This option does not use it. Leave it out.",
     "Cette option ne l'utilise pas. Omettez-le."},
    {"no_sheet_now", "No sheet of this netting may go to the bank now. Each one needs dual approval.",
     "Aucun tableau de cette compensation ne peut partir à la banque maintenant. Chacun demande une double "
     "validation."},
    {"hub_has_no_positions", "The hub has no positions in this currency that add up.",
     "Le hub n'a pas de positions équilibrées dans cette devise."},
    {"sheet_titles", "reference;participant;debit;credit;currency",
     "référence;participant;débit;crédit;devise"},
    {"ctl_position", "{id}: the net position in {currency} is {net}, of which {unsettled} is not settled.",
     "{id} : la position nette en {currency} est de {net}, dont {unsettled} restent à régler."},
    {"ctl_netting_option", "Option {name}: settles {amount}, leaves {rest}",
     "Option {name} : règle {amount}, laisse {rest}"},
    {"ctl_netting_run", "{id} is {state}. In {currency}: settled {settled}, at the bank {sent}, owed {owed}.",
     "{id} est {state}. En {currency} : réglé {settled}, à la banque {sent}, dû {owed}."},
    {"ctl_left_over", "Obligations left over: {count}. At most {most} are shown; --json has all.",
     "Obligations restantes : {count}. {most} au plus sont affichées ; --json les donne toutes."},
    {"ctl_decide_with",
     "Choose an option, with dual approval: settlectl settlement netting decide {id} OPTION --reason …",
     "Choisissez une option, avec double validation : settlectl settlement netting decide {id} OPTION "
     "--reason …"},
    {"col_funds_before", "before", "avant"},
    {"col_funds_after", "after", "après"},
    {"col_held_up_by", "blocked by", "bloquée par"},
    {"col_owed_since", "since", "depuis"},
    {"decide_pay_back",
     "Pay back the executed legs of the netting {id}. Its obligations stay taken; release them afterwards.",
     "Rembourser les mouvements exécutés de la compensation {id}. Ses obligations restent prises ; "
     "libérez-les ensuite."},
    {"restored_run_sends_nothing",
     "A backup was restored, so this netting sends nothing. Record the bank's answer about each instruction.",
     "Une sauvegarde a été restaurée : cette compensation n'envoie rien. Enregistrez la réponse de la banque "
     "pour chaque instruction."},
    {"hub_settlement_is_over", "This settlement of the hub is closed. Nothing is to be paid.",
     "Ce règlement du hub est terminé. Rien n'est à payer."},
    {"ctl_run_released",
     "Released, and not settled here: {amount}. To net the same file again, name a new --key.",
     "Libéré, et non réglé ici : {amount}. Pour compenser de nouveau le même fichier, indiquez une autre "
     "--key."},
    {"ctl_run_reopened",
     "Released, but blocked until this netting is closed: {amount}. The option release pays back what the "
     "bank has executed.",
     "Libéré, mais bloqué jusqu'à la clôture de cette compensation : {amount}. L'option release rembourse ce "
     "que la banque a exécuté."},
    {"ctl_run_waits", "It waits until {time}.", "Elle attend jusqu'à {time}."},
    {"ctl_record_word",
     "Without a report, record the bank's answer, with dual approval: settlectl settlement netting decide "
     "{id} executed (or not_executed) --instruction …",
     "Sans compte rendu, enregistrez la réponse de la banque, avec double validation : settlectl settlement "
     "netting decide {id} executed (ou not_executed) --instruction …"},

    {"nettings_may_be_lost",
     "A settlement bank may have executed a netting that the restored backup lacks. So nothing is sent, and "
     "no obligation is settled. If you use such a bank, ask it, enter each lost netting again, and record "
     "its answer. Then resume, with dual approval: settlectl record remove netting_hold {name}",
     "Une banque de règlement a peut-être exécuté une compensation absente de la sauvegarde restaurée. Rien "
     "n'est donc envoyé, et aucune obligation n'est réglée. Si vous avez une telle banque, interrogez-la, "
     "ressaisissez chaque compensation perdue, et enregistrez sa réponse. Puis reprenez, avec double "
     "validation : settlectl record remove netting_hold {name}"},
    {"end_netting_hold",
     "Obligations between banks are settled again. Approve only if you have used no settlement bank, even "
     "after the backup; or if each has listed its instructions since then, and a netting here shows each of "
     "them. A lost netting that is entered later is paid twice.",
     "Les obligations entre banques sont de nouveau réglées. N'approuvez que si vous n'avez utilisé aucune "
     "banque de règlement, même après la sauvegarde ; ou si chacune a listé ses instructions depuis lors, et "
     "qu'une compensation montre ici chacune d'elles. Une compensation perdue, saisie plus tard, est payée "
     "deux fois."},
    {"concern_restore_hold", "Payments are stopped since a restore",
     "Les paiements sont arrêtés depuis une restauration"},
    {"remedy_restore_hold", "Follow the list of settlectl server lost, up to the sign-off.",
     "Suivez la liste de settlectl server lost, jusqu'à la clôture."},
    {"bic_of_a_bank", "the BIC of the bank whose part you want to see",
     "le BIC de la banque dont vous voulez voir la part"},
    {"your_own_bank", "your own bank, or no bank", "votre propre banque, ou aucune"},
    {"no_position", "This bank has no obligation in a netting with this id.",
     "Cette banque n'a aucune obligation dans une compensation portant cet identifiant."},
});

}  // namespace settled
