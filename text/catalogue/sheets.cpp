// Texts about statements in sheets. text/catalogue/general.cpp says how one is written.
#include "text/catalogue/sheets.hpp"

namespace settled {

constexpr decltype(sheet_catalogue) sheet_catalogue = std::to_array<Phrase>({
    // Questions, each with its answers.
    {"amounts_open",
     "The sign in {amount} may separate thousands or decimals, and the other amounts do not show which.",
     "Le signe de {amount} peut séparer les milliers ou les décimales, et les autres montants ne permettent "
     "pas de choisir."},
    {"choose_decimal", "the sign before the decimals: --decimal point, or --decimal comma",
     "le signe des décimales : --decimal point, ou --decimal comma"},
    {"signs_mixed",
     "The amount \"{value}\" in row {row} may be money in or money out. Its sign does not go with its "
     "column, "
     "its direction or the other rows, and no balance decides.",
     "Le montant « {value} » de la ligne {row} peut être une entrée ou une sortie. Son signe ne concorde pas "
     "avec sa colonne, son sens ou les autres lignes, et aucun solde ne permet de choisir."},
    {"no_signs",
     "The amount \"{value}\" in row {row} may be money in or money out. No amount has a sign, no column is "
     "read "
     "as the direction, and no balance decides.",
     "Le montant « {value} » de la ligne {row} peut être une entrée ou une sortie. Aucun montant n'a de "
     "signe, "
     "aucune colonne n'est lue comme le sens, et aucun solde ne permet de choisir."},
    {"choose_debits",
     "how this sheet writes money that leaves: debits=negative if it has a minus, debits=positive if it has "
     "none (settlectl: --debits negative). If a column says debit or credit, name it (--column "
     "direction=TITLE)",
     "la façon dont cette feuille écrit une sortie : debits=negative si elle a un signe moins, "
     "debits=positive "
     "si elle n'en a pas (settlectl : --debits negative). Si une colonne indique débit ou crédit, nommez-la "
     "(--column direction=TITRE)"},
    {"choose_bare",
     "all_rows=in if all rows are money in, or all_rows=out if all are money out (settlectl: --all-rows in, "
     "or "
     "--all-rows out). If they go both ways, the column that says which way (--column direction=TITLE)",
     "all_rows=in si toutes les lignes sont des entrées, ou all_rows=out si toutes sont des sorties "
     "(settlectl : "
     "--all-rows in, ou --all-rows out). Si elles vont dans les deux sens, la colonne qui l'indique "
     "(--column direction=TITRE)"},
    {"side_open",
     "The amount \"{value}\" in row {row} may be money in or money out. The sheet has no balance before it, "
     "and the other rows do not show which.",
     "Le montant « {value} » de la ligne {row} peut être une entrée ou une sortie. La feuille n'a pas de "
     "solde avant lui, et les autres lignes ne permettent pas de choisir."},
    {"choose_side",
     "credit for money in or debit for money out, in the parameter rows (settlectl: --rows {row}=credit, or "
     "--rows {row}=debit)",
     "credit pour une entrée ou debit pour une sortie, dans le paramètre rows (settlectl : --rows "
     "{row}=credit, ou --rows {row}=debit)"},
    {"with_answer",
     "{question} With {choice} {answer}, money in adds up to {credits} and money out to {debits}.",
     "{question} Avec {choice} {answer}, les entrées totalisent {credits} et les sorties {debits}."},
    {"dates_half_swapped",
     "Some dates are texts, such as {text}, and others are not. A spreadsheet may have swapped day and month "
     "in those: "
     "row {row} has {date}, and may mean {other}.",
     "Certaines dates sont des textes, comme {text}, et d'autres non. Un tableur y a peut-être inversé le "
     "jour et le "
     "mois : la ligne {row} contient {date}, et signifie peut-être {other}."},
    {"choose_date_cells",
     "the bank's original file; or date_cells=swapped for the second meaning, date_cells=right for the first "
     "(settlectl: --date-cells swapped)",
     "le fichier d'origine de la banque ; ou date_cells=swapped pour le second sens, date_cells=right pour "
     "le premier (settlectl : --date-cells swapped)"},
    {"choose_fee_columns",
     "all columns of fees, as the parameter fee_column (settlectl: --column \"fee={all}\"). If this one is "
     "no fee, --column \"fee={others}\"",
     "toutes les colonnes de frais, dans le paramètre fee_column (settlectl : --column 'fee={all}'). Si "
     "celle-ci n'en est pas une, --column 'fee={others}'"},
    {"direction_open", "\"{value}\" in row {row} does not say whether the amount is a debit or a credit.",
     "« {value} » à la ligne {row} n'indique pas si le montant est un débit ou un crédit."},
    {"choose_directions",
     "debit or credit for this word, in the parameter directions (settlectl: --directions '{word}=…'). "
     "If the amounts have their own signs, debits=negative",
     "debit ou credit pour ce mot, dans le paramètre directions (settlectl : --directions '{word}=…'). "
     "Si les montants portent leur signe, debits=negative"},
    {"fee_open",
     "The fee in row {row} may be a part of its amount or come besides it, and no balance decides.",
     "Les frais de la ligne {row} peuvent être compris dans son montant ou s'y ajouter, et aucun solde ne "
     "permet de choisir."},
    {"choose_fees",
     "fees=inside if the balance changes by the amount alone, fees=beside if the fee is taken too "
     "(settlectl: "
     "--fees inside)",
     "fees=inside si le solde varie du seul montant, fees=beside si les frais sont prélevés en plus "
     "(settlectl : --fees inside)"},
    {"status_open", "The status \"{value}\" in row {row} (column \"{title}\") is not known.",
     "Le statut « {value} » de la ligne {row} (colonne « {title} ») est inconnu."},
    {"status_empty", "Row {row} has no status, although other rows say that they are booked.",
     "La ligne {row} n'a pas de statut, alors que d'autres lignes se disent comptabilisées."},
    {"choose_statuses",
     "booked, pending or failed for this word, in the parameter statuses (settlectl: --statuses "
     "'{word}=…')",
     "booked, pending ou failed pour ce mot, dans le paramètre statuses (settlectl : --statuses "
     "'{word}=…')"},
    {"may_be_field", "{column} is not read as the {field}, but has {word}.",
     "{column} n'est pas lue comme le champ {field}, mais contient {word}."},
    {"choose_field",
     "the right column, as the parameter {field}_column (settlectl: --column {field}={letter}). If the sheet "
     "has none, {field}=none",
     "la bonne colonne, dans le paramètre {field}_column (settlectl : --column {field}={letter}). Si la "
     "feuille n'en a pas, {field}=none"},
    {"choose_sides",
     "the columns of both sides, as debit_column and credit_column (settlectl: --column debit=TITLE --column "
     "credit=TITLE). If that row is no payment, --rows {row}=remark",
     "les colonnes des deux sens, dans debit_column et credit_column (settlectl : --column debit=TITRE "
     "--column credit=TITRE). Si cette ligne n'est pas un paiement, --rows {row}=remark"},
    {"amounts_scaled", "Row {row} has \"{words}\", so the amounts may not be whole.",
     "La ligne {row} contient « {words} » : les montants ne sont peut-être pas entiers."},
    {"whole_amounts",
     "an export with whole amounts. If these are whole, remark in the parameter rows (settlectl: --rows "
     "{row}=remark)",
     "un export aux montants entiers. S'ils le sont, remark dans le paramètre rows (settlectl : --rows "
     "{row}=remark)"},
    {"total_fits_nothing",
     "Row {row} says \"{label}\", but {amount} is not the sum of the other rows. One may be missing.",
     "La ligne {row} indique « {label} », mais {amount} n'est pas la somme des autres lignes. Il en manque "
     "peut-être une."},
    {"row_open",
     "Row {row} has \"{label}\" and {amount}. It may be a payment, a balance or a total, and no other row "
     "shows "
     "which.",
     "La ligne {row} contient « {label} » et {amount}. Ce peut être un paiement, un solde ou un total, et "
     "aucune autre ligne ne permet de choisir."},
    {"row_undated", "Row {row} has {amount} and no date. No balance shows that it is a payment.",
     "La ligne {row} contient {amount} et pas de date. Aucun solde ne montre que c'est un paiement."},
    {"row_is_sum",
     "Row {row} is the last one, and the other rows add up to its {amount}. It may be no payment.",
     "La ligne {row} est la dernière, et les autres lignes donnent son montant de {amount}. Ce n'est "
     "peut-être "
     "pas un paiement."},
    {"choose_row",
     "a whole export with balances; or line, balance or total for this row, in the parameter rows "
     "(settlectl: "
     "--rows {row}=…)",
     "un export complet avec les soldes ; ou line, balance ou total pour cette ligne, dans le paramètre rows "
     "(settlectl : --rows {row}=…)"},
    {"heading_open",
     "Row {row} has \"{words}\". The lines below it may have another account, currency, status or direction.",
     "La ligne {row} contient « {words} ». Les lignes qui suivent ont peut-être un autre compte, une autre "
     "devise, "
     "un autre statut ou un autre sens."},
    {"choose_remark",
     "a file for each account, and a column for the status and the direction. If this row changes nothing, "
     "remark "
     "in the parameter rows (settlectl: --rows {row}=remark)",
     "un fichier par compte, et une colonne pour le statut et pour le sens. Si cette ligne ne change rien, "
     "remark "
     "dans le paramètre rows (settlectl : --rows {row}=remark)"},
    {"row_other_currency", "Row {row} is in {currency}, and the statement is in {own}.",
     "La ligne {row} est en {currency}, et le relevé est en {own}."},
    {"one_currency", "a statement for each currency, and the account in that currency",
     "un relevé par devise, et le compte dans cette devise"},
    {"pairs_form", "pairs such as {example}, with commas between them. After the sign: {meanings}",
     "des paires telles que {example}, séparées par des virgules. Après le signe : {meanings}"},

    // Problems of a statement.
    {"cell_no_amount", "\"{value}\" is no amount. Correct the cell, or export the statement again.",
     "« {value} » n'est pas un montant. Corrigez la cellule, ou exportez de nouveau le relevé."},
    {"row_without_day", "The row has an amount, but \"{value}\" is no date. Write it as YYYY-MM-DD.",
     "La ligne a un montant, mais « {value} » n'est pas une date. Écrivez-la AAAA-MM-JJ."},
    {"row_without_amount", "The row has a date but no amount, and is left out.",
     "La ligne a une date mais pas de montant, et est ignorée."},
    {"row_balance_differs",
     "The balance is {stated}, but the rows above lead to {reached}. A row is missing or wrong.",
     "Le solde est de {stated}, mais les lignes précédentes mènent à {reached}. Une ligne manque ou est "
     "fausse."},
    {"chain_has_gap",
     "The balance after this row is {balance}, and no other row goes on from it. A row is missing or wrong.",
     "Le solde après cette ligne est de {balance}, et aucune autre ligne n'en repart. Une ligne manque ou "
     "est fausse."},
    {"row_amount_differs",
     "The balances of this row differ by {change}, which its amount and fees do not explain. That difference "
     "is used as its amount.",
     "Les soldes de cette ligne diffèrent de {change}, ce que son montant et ses frais n'expliquent pas. "
     "C'est la différence qui compte."},
    {"row_contradicts",
     "The balances of this row differ by {change}, which contradicts its amount. If they are not this row's "
     "balances, give --column balance_before=none.",
     "Les soldes de cette ligne diffèrent de {change}, ce qui contredit son montant. Si ce ne sont pas les "
     "soldes de cette ligne, indiquez --column balance_before=none."},
    {"side_inferred",
     "No balance stands before this row. It is read as {amount}, because the later rows go that way. If that "
     "is wrong, give --rows {row}={side}.",
     "Aucun solde ne précède cette ligne. Elle est lue comme {amount}, car les lignes suivantes vont dans ce "
     "sens. Si c'est faux, indiquez --rows {row}={side}."},
    {"sheet_without_account", "The sheet names no account. Give it with --account.",
     "La feuille n'indique aucun compte. Indiquez-le avec --account."},
    {"sheet_without_currency", "The sheet does not say which currency it is in. Give it with --currency.",
     "La feuille ne précise pas sa devise. Indiquez-la avec --currency."},
    {"sheet_without_balances",
     "The sheet lacks a balance, so nothing shows that it is complete. Export it with the balances.",
     "Un solde manque dans la feuille : rien ne montre qu'elle est complète. Exportez-la avec les soldes."},
    // Only in the problems of files that are stored.
    {"cell_no_direction",
     "\"{value}\" does not say whether this amount is a debit or a credit, so the row is left out. Needed: D "
     "or C, or signed amounts.",
     "« {value} » n'indique pas si ce montant est un débit ou un crédit : la ligne est ignorée. Attendu : D "
     "ou C, ou des montants signés."},
    {"sheet_without_direction",
     "No amount is negative and no balance confirms them, so all are read as credits. If a column says debit "
     "or credit, name it with --column direction=TITLE.",
     "Aucun montant n'est négatif et aucun solde ne les confirme : tous comptent comme des crédits. Si une "
     "colonne indique débit ou crédit, nommez-la avec --column direction=TITRE."},

    // How a sheet was read.
    {"known_export", "Read as an export of {name}.", "Lu comme un export de {name}."},
    {"choices_made", "Choices: {choices}", "Choix : {choices}"},
    {"rows_no_lines", "Rows that are no lines: {count} ({rows}).",
     "Lignes qui ne sont pas des écritures : {count} ({rows})."},
});

}  // namespace settled
