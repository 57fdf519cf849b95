// Texts about people's files and the values in them. text/catalogue/general.cpp says how one is written.
#include "text/catalogue/files.hpp"

namespace settled {

constexpr decltype(file_catalogue) file_catalogue = std::to_array<Phrase>({
    {"needed", "Needed: {what}", "Attendu : {what}"},
    {"in_column", "Column \"{title}\": {words}", "Colonne « {title} » : {words}"},
    {"one_or_other", "{one} or {other}", "{one} ou {other}"},
    {"same_field", "{field} is given twice", "{field} est donné deux fois"},

    // The file.
    {"other_format", "The file is in a format that cannot be read: {format}.",
     "Le fichier est dans un format qui ne peut pas être lu : {format}."},
    {"save_as_xlsx", "an .xlsx or CSV file. In the spreadsheet, choose \"Save as\" and one of these formats",
     "un fichier .xlsx ou CSV. Dans le tableur, choisissez « Enregistrer sous » et l'un de ces formats"},
    {"web_page", "The file is a web page or the XML of Excel 2003, whatever its name says.",
     "Le fichier est une page web ou du XML d'Excel 2003, quel que soit son nom."},
    {"workbook_password", "The workbook is protected by a password.",
     "Le classeur est protégé par un mot de passe."},
    {"save_without_password", "a copy that is saved without the password",
     "une copie enregistrée sans mot de passe"},
    {"workbook_damaged", "The workbook (.xlsx) is cut short or damaged.",
     "Le classeur (.xlsx) est incomplet ou endommagé."},
    {"save_again", "the whole file. Open it in the spreadsheet, save it again, and send the new one",
     "le fichier entier. Ouvrez-le dans le tableur, enregistrez-le de nouveau et envoyez le nouveau"},
    {"workbook_too_large", "The workbook is too large: it unpacks to more than {most} MiB.",
     "Le classeur est trop grand : décompressé, il dépasse {most} Mio."},
    {"many_sheets", "The workbook has more than {most} sheets.", "Le classeur a plus de {most} feuilles."},
    {"only_the_table", "a file with one table of payments. Copy the table into a new file, or split it",
     "un fichier avec un seul tableau de paiements. Copiez le tableau dans un nouveau fichier, ou "
     "divisez-le"},
    {"formula_without_value", "The cell {cell} has a formula without a value.",
     "La cellule {cell} contient une formule sans valeur."},
    {"calculate_and_save", "a workbook with its results. Open it in a spreadsheet and save it again",
     "un classeur avec ses résultats. Ouvrez-le dans un tableur et enregistrez-le de nouveau"},
    {"sheets_compete", "Several sheets have payments: {names}.",
     "Plusieurs feuilles contiennent des paiements : {names}."},
    {"no_such_sheet", "The workbook has no sheet \"{name}\". Its sheets are: {names}.",
     "Le classeur n'a pas de feuille « {name} ». Ses feuilles sont : {names}."},
    {"choose_sheet",
     "the name of the sheet to read, as the parameter sheet (settlectl: --sheet NAME). If another sheet "
     "counts too, save it as a file of its own",
     "le nom de la feuille à lire, dans le paramètre sheet (settlectl : --sheet NOM). Si une autre feuille "
     "compte aussi, enregistrez-la dans un fichier à part"},
    {"sheet_without_table", "The sheet \"{name}\" has rows that cannot be read. {why}",
     "La feuille « {name} » a des lignes qui ne peuvent pas être lues. {why}"},
    {"or_other_sheets",
     "a row of titles at the top of that sheet, if its first row is an entry. Otherwise {remedy}. If that "
     "sheet does not count, the other ones as the parameter sheet (settlectl: --sheet "
     "\"{names}\")",
     "une ligne de titres en haut de cette feuille, si sa première ligne est une entrée. Sinon, {remedy}. Si "
     "cette feuille ne compte pas, les autres dans le paramètre sheet (settlectl : --sheet "
     "'{names}')"},
    {"sheets_left_out", "Sheets that are left out: {names}.", "Feuilles ignorées : {names}."},
    {"scaled_amounts", "Row {row} has \"{words}\", so the amounts may not be in whole units of the currency.",
     "La ligne {row} contient « {words} » : les montants ne sont peut-être pas en unités entières de la "
     "devise."},
    {"write_whole_amounts", "a file without these words, in which each amount is written as it is paid",
     "un fichier sans ces mots, où chaque montant est écrit tel qu'il est payé"},
    {"body_size", "the body is larger than {most} bytes: it has {size}",
     "le corps dépasse {most} octets : il en a {size}"},
    {"file_empty", "The file is empty.", "Le fichier est vide."},
    {"many_rows", "The file has more than {most} rows: row {row} is one too many.",
     "Le fichier a plus de {most} lignes : la ligne {row} est de trop."},
    {"check_failed", "The file could not be checked in {count} attempts. Send it again.",
     "Le fichier n'a pas pu être vérifié en {count} tentatives. Envoyez-le de nouveau."},
    {"cause_and_remedy", "{cause} Needed: {remedy}.", "{cause} Attendu : {remedy}."},

    // Titles and columns.
    {"no_titles", "The file does not name the columns. Its row {row} is: {cells}.",
     "Le fichier ne nomme pas les colonnes. Sa ligne {row} est : {cells}."},
    {"title_row", "a row of titles above the payments, with at least {fields}",
     "une ligne de titres au-dessus des paiements, avec au moins {fields}"},
    {"column_missing", "No column has a title for {field}. The titles in row {row} are: {titles}.",
     "Aucune colonne n'a de titre pour {field}. Les titres de la ligne {row} sont : {titles}."},
    {"no_such_column", "The file has no column \"{title}\". Its titles are: {titles}.",
     "Le fichier n'a pas de colonne « {title} ». Ses titres sont : {titles}."},
    {"titled_column", "\"{title}\" (column {letter})", "« {title} » (colonne {letter})"},
    {"columns_compete", "{one} and {other} can both be the {field}.",
     "{one} et {other} peuvent tous deux être le champ {field}."},
    {"amount_follows",
     "{other} is not read, but its figures or its title say that it may be the real amount, in place of "
     "{amount}. If it corrects only some rows, copy its figures into that column, and delete it.",
     "{other} n'est pas lue, mais ses chiffres ou son titre indiquent que c'est peut-être le vrai montant, à "
     "la place de {amount}. Si elle ne corrige que quelques lignes, copiez ses chiffres dans cette colonne, "
     "puis supprimez-la."},
    {"column_sums", "{question} Column {one} adds up to {sum}, and column {other} to {other_sum}.",
     "{question} La colonne {one} totalise {sum}, et la colonne {other} {other_sum}."},
    {"choose_of_two",
     "the letter of the right column, as the parameter {field}_column (settlectl: --column {field}={one} or "
     "--column {field}={other})",
     "la lettre de la bonne colonne, dans le paramètre {field}_column (settlectl : --column {field}={one} ou "
     "--column {field}={other})"},
    {"column_misspelt", "The column \"{title}\" may be meant as {field}.",
     "La colonne « {title} » désigne peut-être {field}."},
    {"choose_column",
     "one column with the title {field}, or the title of the right column as the parameter {field}_column "
     "(settlectl: --column {field}=TITLE)",
     "une seule colonne au titre {field}, ou le titre de la bonne colonne dans le paramètre {field}_column "
     "(settlectl : --column {field}=TITRE)"},
    {"column_hidden", "{column} is hidden in the workbook, and the payments depend on it.",
     "{column} est masquée dans le classeur, et les paiements en dépendent."},
    {"show_column",
     "a workbook that shows this column; or the right one, as the parameter {field}_column (settlectl: "
     "--column {field}=TITLE)",
     "un classeur qui affiche cette colonne ; ou la bonne, dans le paramètre {field}_column (settlectl : "
     "--column {field}=TITRE)"},
    {"second_table", "Row {row} begins a second table with other columns.",
     "La ligne {row} commence un second tableau avec d'autres colonnes."},
    {"total_differs", "The total in row {row} is \"{total}\", but the amounts above it add up to {sum}.",
     "Le total de la ligne {row} est « {total} », mais la somme des montants au-dessus est {sum}."},
    {"correct_total",
     "a total that is the sum. Look for a row that is missing or wrong, or correct the total",
     "un total égal à la somme. Cherchez une ligne manquante ou fausse, ou corrigez le total"},

    // Rows.
    {"the_row", "The row {problem}.", "La ligne {problem}."},
    {"row_width", "The titles have {titles} columns, and the row has {count}.",
     "Les titres ont {titles} colonnes, et la ligne en a {count}."},
    {"one_cell_each", "one cell for each title, with quotes around a cell that contains \"{delimiter}\"",
     "une cellule par titre, avec des guillemets autour d'une cellule qui contient « {delimiter} »"},
    {"row_hidden", "The row is hidden or filtered out in the workbook.",
     "La ligne est masquée ou filtrée dans le classeur."},
    {"show_or_delete", "a visible row if it is to be paid. Otherwise delete it",
     "une ligne visible si elle doit être payée. Sinon, supprimez-la"},
    {"cell_empty", "The cell is empty.", "La cellule est vide."},

    // Amounts.
    {"no_amount", "\"{value}\" is not an amount", "« {value} » n'est pas un montant"},
    {"whole_amount_form", "a whole number above 0, such as 150000 or 150 000",
     "un nombre entier supérieur à 0, tel que 150000 ou 150 000"},
    {"an_amount_or_no_row", "an amount. Delete the row if nothing is due",
     "un montant. Supprimez la ligne si rien n'est dû"},
    {"amount_two_meanings",
     "\"{value}\" can be {thousands} or {decimal}: its sign may separate thousands or decimals",
     "« {value} » peut être {thousands} ou {decimal} : son signe peut séparer les milliers ou les décimales"},
    {"without_thousands", "the amount without a sign for thousands, such as {amount}",
     "le montant sans signe pour les milliers, tel que {amount}"},
    {"without_thousands_or", "{one} or {other}, without a sign for thousands",
     "{one} ou {other}, sans signe pour les milliers"},
    {"or_choose_decimal",
     "{form}. If the file has this sign for thousands, send it with decimal={sign} (settlectl: --decimal "
     "{sign})",
     "{form}. Si ce signe sépare les milliers dans le fichier, envoyez-le avec decimal={sign} (settlectl : "
     "--decimal {sign})"},
    {"round_formula", "{form}. If the cell shows fewer decimals, put its formula into ROUND(…, {decimals})",
     "{form}. Si la cellule affiche moins de décimales, placez sa formule dans ARRONDI(… ; {decimals})"},
    {"other_currency", "\"{value}\" is not in {currency}", "« {value} » n'est pas en {currency}"},
    {"column_currency",
     "the title of the column, or a heading above it, says {unit}, and the payment is in {currency}",
     "le titre de la colonne, ou un en-tête au-dessus, indique {unit}, et le paiement est en {currency}"},

    // Dates.
    {"date_two_meanings",
     "The date \"{value}\" in row {row} can be {one} or {other}, and no other row shows which.",
     "La date « {value} » de la ligne {row} peut être {one} ou {other}, et aucune autre ligne ne permet de "
     "choisir."},
    {"value_in_row", "\"{value}\" in row {row}", "« {value} » à la ligne {row}"},
    {"dates_disagree", "The date {one} has the day first, and {other} has the month first.",
     "La date {one} commence par le jour, et {other} par le mois."},
    {"choose_dates", "dates as YYYY-MM-DD, or --dates day_first, or --dates month_first",
     "des dates AAAA-MM-JJ, ou --dates day_first, ou --dates month_first"},

    // Phone numbers and other ids.
    {"phone_start", "\"{value}\" cannot exist: no number of {country} begins with {digits}.",
     "« {value} » ne peut pas exister : aucun numéro de ce pays ({country}) ne commence par {digits}."},
    {"phone_starts", "a number that begins with {starts}, after the country code",
     "un numéro qui commence par {starts}, après l'indicatif"},
    {"put_in_front", "the number with {digits} in front: {number}",
     "le numéro précédé de {digits} : {number}"},
    {"phone_two_meanings", "\"{value}\" can be {one} or {other}.", "« {value} » peut être {one} ou {other}."},
    {"choose_country",
     "a number with its country code, or the country code of the whole file (the field country, or "
     "--country)",
     "un numéro avec son indicatif, ou l'indicatif de tout le fichier (le champ country, ou --country)"},
    {"plan_items", "a list of 1 to {most} items", "une liste de 1 à {most} éléments"},
    {"plan_start_form", "1 to 4 digits as a string, such as \"07\"",
     "1 à 4 chiffres dans une chaîne, tels que « 07 »"},
    {"plan_code_form", "a country code of three digits, such as 221",
     "un indicatif de pays à trois chiffres, tel que 221"},
    {"no_id_type", "\"{value}\" is not a type of id.", "« {value} » n'est pas un type d'identifiant."},
    {"no_party_id", "\"{value}\" is not an id of the type {type}.",
     "« {value} » n'est pas un identifiant du type {type}."},
    {"party_id_form", "1 to {most} characters without accents, blanks, /, #, % and \\",
     "1 à {most} caractères sans accents, espaces, /, #, % ni \\"},
    {"id_as_number", "\"{value}\" was saved as a number, so zeros in front of it are lost.",
     "« {value} » a été enregistré comme un nombre, et les zéros qui le précèdent sont perdus."},
    {"text_format", "the whole id: give the column the format \"text\" and enter it again",
     "l'identifiant entier : donnez à la colonne le format « texte » et saisissez-le de nouveau"},

    {"two_payees", "The row has a phone number and a bank account, and nothing says which one is paid.",
     "La ligne a un numéro de téléphone et un compte bancaire, et rien n'indique lequel est payé."},
    {"choose_payee",
     "one of the two; a column \"Payment method\"; or the parameter pay_to, with bank_account or msisdn "
     "(settlectl: --pay-to bank_account)",
     "l'un des deux ; une colonne « Mode de paiement » ; ou le paramètre pay_to, avec bank_account ou msisdn "
     "(settlectl : --pay-to bank_account)"},
    {"other_method", "The row is to be paid by \"{method}\", and has no payee for that.",
     "La ligne doit être payée par « {method} », et n'a pas de bénéficiaire pour cela."},
    {"payee_of_method",
     "a bank account for a transfer, or a phone number for a wallet. Delete a row that is paid in cash or by "
     "cheque",
     "un compte bancaire pour un virement, ou un numéro de téléphone pour un portefeuille. Supprimez une "
     "ligne "
     "payée en espèces ou par chèque"},
    {"account_or_wallet", "\"{title}\" may be a bank account or a wallet, and row {row} names no bank.",
     "« {title} » peut être un compte bancaire ou un portefeuille, et la ligne {row} n'indique aucune "
     "banque."},
    {"choose_account_column",
     "a BIC or a sort code in each row; or this title as the parameter bank_account_column or msisdn_column "
     "(settlectl: "
     "--column bank_account=TITLE)",
     "un BIC ou un code bancaire dans chaque ligne ; ou ce titre dans le paramètre bank_account_column ou "
     "msisdn_column "
     "(settlectl : --column bank_account=TITRE)"},
    {"may_name_payee", "{column} is not read, but has {word}, which may say how that row is paid.",
     "{column} n'est pas lue, mais contient {word}, ce qui peut indiquer comment cette ligne est payée."},
    {"read_or_leave",
     "this column as the parameter {field}_column (settlectl: --column {field}={letter}). If it says nothing "
     "about the payee, {field}=none",
     "cette colonne dans le paramètre {field}_column (settlectl : --column {field}={letter}). Si elle ne dit "
     "rien du bénéficiaire, {field}=none"},
    {"provider_not_reached", "The row names {named}, and no connector can pay {phone} there.",
     "La ligne indique {named}, et aucun connecteur ne peut y payer {phone}."},
    {"provider_unclear", "\"{value}\" does not name exactly one provider of wallets that is known here.",
     "« {value} » ne désigne pas un seul fournisseur de portefeuilles connu ici."},
    {"one_provider",
     "one provider, such as Wave or Orange Money; or \"Mobile money\", to pay the number at whichever "
     "provider it has",
     "un seul fournisseur, comme Wave ou Orange Money ; ou « Mobile money », pour payer le numéro chez son "
     "fournisseur, quel qu'il soit"},
    {"number_of_provider",
     "a number with a wallet that can be paid, or a bank account. To pay this number at whichever provider "
     "it has, "
     "write \"Mobile money\" in place of {named}",
     "un numéro dont le portefeuille peut être payé, ou un compte bancaire. Pour payer ce numéro chez son "
     "opérateur "
     "quel qu'il soit, écrivez « Mobile money » à la place de {named}"},
    {"code_without_country", "\"{value}\" is a bank's national code, and nothing says of which country.",
     "« {value} » est le code national d'une banque, et rien n'indique de quel pays."},
    {"country_of_code",
     "the bank's BIC, or the country code of the whole file (the field country, or --country 221)",
     "le BIC de la banque, ou l'indicatif de tout le fichier (le champ country, ou --country 221)"},
    {"code_lost_zero",
     "\"{value}\" is one digit short of a sort code. A spreadsheet may have dropped its first 0.",
     "Il manque un chiffre à « {value} » pour être un code bancaire. Un tableur a peut-être supprimé son "
     "premier 0."},
    {"no_bank_account", "\"{value}\" is not the number of a bank account.",
     "« {value} » n'est pas un numéro de compte bancaire."},
    {"whole_account", "the whole IBAN, RIB or account number, with at least 5 digits",
     "l'IBAN, le RIB ou le numéro de compte entier, avec au moins 5 chiffres"},
    {"account_of_many", "Row {row} has this account under another name.",
     "La ligne {row} a ce compte sous un autre nom."},
    {"own_account", "each person's own account. For a joint account, write its holder's name in each row",
     "le compte de chaque personne. Pour un compte joint, écrivez le nom de son titulaire dans chaque ligne"},

    {"no_scheme",
     "A payee of the type {type} is paid over Mojaloop, and no such scheme is connected for {currency} in "
     "this country.",
     "Un bénéficiaire du type {type} est payé par Mojaloop, et aucun système de ce genre n'est connecté pour "
     "{currency} dans ce pays."},
    {"number_or_scheme", "the payee's phone number with the type MSISDN, or a connector mojaloop_sdk",
     "le numéro de téléphone du bénéficiaire avec le type MSISDN, ou un connecteur mojaloop_sdk"},
    {"schemes_compete", "An id of the type {type} may be one of {one} or of {other}.",
     "Un identifiant du type {type} peut relever de {one} ou de {other}."},
    {"no_paying_wallet", "{phone} has no open wallet here.", "{phone} n'a pas de portefeuille ouvert ici."},
    {"paying_wallets", "{phone} has wallets in several currencies.",
     "{phone} a des portefeuilles dans plusieurs devises."},
    {"account_or_sender", "either account, with the id of the account that pays, or sender_msisdn",
     "soit account, avec l'identifiant du compte qui paie, soit sender_msisdn"},

    // pain.001.
    {"pain_count", "{part}: NbOfTxs says \"{said}\", the file has {count}",
     "{part} : NbOfTxs indique « {said} », le fichier en a {count}"},
    {"pain_sum", "{part}: CtrlSum says \"{said}\", the amounts add up to {sum}",
     "{part} : CtrlSum indique « {said} », la somme des montants est {sum}"},
    {"pain_method",
     "the payment method is \"{method}\", which is not a transfer. A cheque (CHK) cannot be paid here",
     "le mode de paiement est « {method} », qui n'est pas un virement. Un chèque (CHK) ne peut pas être payé "
     "ici"},
    {"pain_past",
     "Transfers that ask for a day that is past: {count}. What was not sent before goes today, {day}.",
     "Virements demandés pour un jour passé : {count}. Ce qui n'a pas déjà été envoyé part aujourd'hui, le "
     "{day}."},
    {"pain_accounts",
     "Transfers that name the creditor's account: {count}. Account and name are kept in the order's "
     "metadata. A connector of the type rest_bank sends them to the bank.",
     "Virements qui nomment le compte du créancier : {count}. Le compte et le nom sont gardés dans les "
     "métadonnées de l'ordre. Un connecteur de type rest_bank les transmet à la banque."},

    // The template and the result.
    {"template_file", "payroll", "paie"},
    {"template_name", "Name", "Nom"},
    {"template_reference", "Employee number", "Matricule"},
    {"template_phone", "Phone", "Téléphone"},
    {"template_amount", "Amount", "Montant"},
    {"template_purpose", "Purpose", "Motif"},
    {"result_name", "result", "resultat"},
    {"in_the_house", "house", "interne"},
    {"row_rejected", "rejected", "rejeté"},
    {"row_validated", "not sent", "non envoyé"},
    {"row_submitted", "on its way", "en cours"},
    {"row_unknown", "in doubt", "en doute"},
    {"row_completed", "paid", "payé"},
    {"row_failed", "failed", "échoué"},

    // settlectl.
    {"file_refused", "{file}: {why} Nothing was sent.", "{file} : {why} Rien n'a été envoyé."},
    {"file_too_large",
     "{file} has {bytes} bytes ({size} MiB), and a file may have {most} MiB. Split it. Nothing was sent.",
     "{file} a {bytes} octets ({size} Mio), et un fichier peut avoir {most} Mio. Divisez-le. Rien n'a été "
     "envoyé."},
    {"pipe_too_large", "{file} is larger than {most} MiB. Split it. Nothing was sent.",
     "{file} dépasse {most} Mio. Divisez-le. Rien n'a été envoyé."},
    {"column_flag", "--column {value}: write FIELD=TITLE, with one of these fields: {fields}.",
     "--column {value} : écrivez CHAMP=TITRE, avec l'un de ces champs : {fields}."},
    {"columns_left_out", "Columns that are left out: {titles}.", "Colonnes ignorées : {titles}."},
    {"rows_left_out", "Rows with a total or a remark, which are not paid: {rows}.",
     "Lignes de total ou de remarque, qui ne sont pas payées : {rows}."},
    {"row_of", "Row {row} ({who}): {why}", "Ligne {row} ({who}) : {why}"},
    {"one_row", "1 row", "1 ligne"},
    {"some_rows", "{count} rows", "{count} lignes"},
    {"one_payment", "1 payment", "1 paiement"},
    {"some_payments", "{count} payments", "{count} paiements"},
    {"one_order", "1 order", "1 ordre"},
    {"some_orders", "{count} orders", "{count} ordres"},
});

}  // namespace settled
