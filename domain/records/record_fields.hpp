// The fields of each kind of record that people write as JSON. A kind's reader refuses all others, and the
// OpenAPI document and the manual are made of these rows. record_fields_test.cpp compares each
// row with its reader.
#pragma once
#include "domain/records/field.hpp"

namespace settled::record_fields {
using enum Field::Holds;
using enum Field::Need;

// Objects inside records.

inline constexpr Field fee_band[] = {
    {"up_to", text, optional, "The largest amount to which this price applies."},
    {"flat", text, optional, "The fixed part of the fee."},
    {"percent", text, optional, R"(The part that grows with the amount, such as `"1.5"`.)"},
    {"min", text, optional, "The smallest fee."},
    {"max", text, optional, "The largest fee."},
};

inline constexpr Field price[] = {
    {"currency", text, required, "The currency of the payments."},
    {"for", text, optional, "Only for payments in this direction.", "collect|pay"},
    {"bank", text, optional, "Only for this bank or operator."},
    {"up_to", text, optional, "The largest amount to which this price applies."},
    {"flat", text, optional, "The fixed part of the fee."},
    {"percent", text, optional, R"(The part that grows with the amount, such as `"1.5"`.)"},
    {"min", text, optional, "The smallest fee."},
    {"max", text, optional, "The largest fee."},
};

inline constexpr Field bank_account[] = {
    {"name", text, required, "The holder's name."},
    {"account_number", text, required, "An IBAN, a RIB or a national number."},
    {"bank", text, required, "The BIC of its bank."},
    {"town", text, optional, "The holder's town, for a payment abroad."},
    {"country", text, optional, "The holder's country, such as `SN`."},
};

inline constexpr Field listed_bank[] = {
    {"code", text, required, "The bank's code in account numbers."},
    {"bic", text, required, "Its BIC."},
    {"name", text, optional, "Its name."},
};

inline constexpr Field layout_field[] = {
    {"value", text, optional, "What is written here, such as `amount`. A field has this or `text`."},
    {"text", text, optional, "A text that is always the same."},
    {"width", number, optional, "The number of characters."},
    {"zeros", flag, optional, "True to fill it with zeros on the left."},
};

// The kinds.

inline constexpr Field bank_directory[] = {
    {"banks", objects, required, "The list of banks.", {}, listed_bank},
};

inline constexpr Field bulk_limits[] = {
    {"one_person_max", text, required,
     R"(The largest total of a file that its uploader may approve alone, such as `"500000"`.)"},
};

inline constexpr Field chart[] = {
    {"accounts", text_by_name, required,
     "For each kind of account, or for an account's id, its number in your chart."},
};

inline constexpr Field client[] = {
    {"participant", text, required,
     "The participant to which the client belongs. Your own institution is `house`."},
    {"name", text, optional, "The name that lists and approvals show."},
    {"role", text, required, "Its role, such as `operator`.",
     "viewer|operator|approver|admin|payroll|accounting|compliance|treasurer"},
    {"scopes", texts, optional, "If set, the client has only these scopes of its role."},
    {"person", flag, optional, "True for a person, who can request and approve changes."},
    {"email", text, optional, "Where this person is told that work waits."},
    {"language", text, optional, "The language of those e-mails.", "en|fr"},
};

inline constexpr Field connector_price[] = {
    {"prices", objects, required, "The list of prices.", {}, price},
};

inline constexpr Field cover_rule[] = {
    {"transit_days", number, optional,
     "The business days for which money may be in transit: 3 by default, and at most 10."},
};

inline constexpr Field setup_step[] = {
    {"skipped", flag, optional, "If true, the set-up checklist no longer asks for this step."},
};

inline constexpr Field fee_schedule[] = {
    {"paid_by", text, optional, "Who pays the fee. The default is the sender.", "sender|receiver"},
    {"bands",
     objects,
     required,
     "The prices by amount, the smallest first. Each has an `up_to`, except the last.",
     {},
     fee_band},
};

inline constexpr Field fee_tax[] = {
    {"percent", text, required, R"(The rate, such as `"18"`.)"},
    {"included", flag, optional, "True if your prices already contain the tax."},
};

inline constexpr Field file_layout[] = {
    {"separator", text, optional, "The text between two fields. Without it, fields have fixed widths."},
    {"line_end", text, optional, "How each line ends.", "CRLF|LF"},
    {"date", text, optional, "How dates are written.",
     "YYYYMMDD|YYMMDD|DDMMYYYY|DDMMYY|YYYY-MM-DD|DD/MM/YYYY"},
    {"decimal", text, optional, "How the decimals of amounts are written.", ".|,"},
    {"header", objects, optional, "The fields of the first line.", {}, layout_field},
    {"row", objects, required, "The fields of each payment's line.", {}, layout_field},
    {"trailer", objects, optional, "The fields of the last line.", {}, layout_field},
};

inline constexpr Field funding[] = {
    {"account", text, required, "The account that gets the deposit."},
    {"amount", text, required, "Its amount."},
    {"currency", text, required, "Its currency."},
    {"reference", text, required, "Its reference on the bank's statement."},
    {"value_date", text, optional, "Its value date."},
};

inline constexpr Field identity[] = {
    {"issuer", text, required, "The identity provider that issues the tokens."},
    {"subject", text, required, "The user's id at that provider."},
    {"client", text, required, "The client that this user acts as."},
};

inline constexpr Field mandate[] = {
    {"daily_max", text_by_name, required,
     R"(The daily limit for each currency, such as `{"XOF": "50000000"}`.)"},
};

inline constexpr Field merchant_plan[] = {
    {"merchant", text, required, "The merchant that owns the wallet."},
    {"currency", text, required, "The wallet's currency."},
    {"bank_account", object, required, "The account that is paid.", {}, bank_account},
    {"delay_days", number, optional, "How many days later a day's sales are paid."},
    {"at", text, optional, "The time of day, in UTC, at which the plan is due."},
    {"weekdays", numbers, optional, "The days on which it is due. Monday is 1."},
    {"minimum", text, optional, "A smaller payout is postponed."},
    {"reserve", text, optional, "The amount that stays in the wallet."},
    {"new_account", flag, optional,
     "The ledger sets this if the bank account is new to the merchant, so that it is paid only after 48 "
     "hours."},
};

inline constexpr Field number_plan[] = {
    {"country", text, required, "The country's name, for messages."},
    {"lengths", numbers, required, "The allowed numbers of digits after the calling code."},
    {"starts", texts, required, "The digits with which a number may begin."},
    {"trunk_zero", flag, optional, "True if people write a 0 before the number inside the country."},
    {"currency", text, optional, "The country's currency."},
};

inline constexpr Field wallet_operator[] = {
    {"title", text, required, "The operator's name."},
    {"currency", text, required, "The currency of its wallets."},
    {"country", text, optional, "The calling code of its country."},
    {"prefixes", texts, optional, "The first digits of the numbers that it has issued."},
    {"min", text, optional, "The smallest payment that it takes."},
    {"max", text, optional, "The largest payment that it takes."},
    {"flat_cost", text, optional,
     "What a payment costs you there. Only routing uses it; `connector_price` books fees."},
    {"percent_cost", text, optional, "The same as a percentage of the amount."},
    {"cut_off", text, optional, "From this time of day, in UTC, other operators are preferred."},
    {"opens", text, optional, "Until this time of day, in UTC, they are preferred."},
};

inline constexpr Field own_account[] = {
    {"safeguarding", flag, optional, "True if the account holds customers' money."},
    {"pay_in",
     object,
     optional,
     "The bank account to which a top-up is paid, with its number and its holder's name.",
     {},
     bank_account},
    {"refill_from", text, optional, "The account from which top-ups of this one are proposed."},
};

inline constexpr Field participant[] = {
    {"kind", text, required, "What the participant is.", "bank|wallet_operator|merchant"},
    {"name", text, required, "The name that lists show."},
    {"bic", text, optional, "For a bank: its BIC. Its clients see that bank's vostros and settlements."},
    {"dfsp", text, optional, "Its name at a Mojaloop hub, if that differs from the record's name."},
};

inline constexpr Field rate_limit[] = {
    {"requests", number, required, "How many requests are allowed in each period."},
    {"seconds", number, required, "The length of that period."},
};

inline constexpr Field reconciliation_rule[] = {
    {"tolerance_days", number, optional,
     "How many days a line and an entry may lie apart, if they share no reference. The default is 3."},
    {"due_days", number, optional,
     "After how many days an entry without a line becomes a break. The default is 2."},
    {"fetch", flag, optional, "True to fetch the bank's statement each day."},
    {"fund_max", text, optional, "The largest deposit that is credited automatically."},
};

inline constexpr Field recovery_decision[] = {
    {"replay", texts, optional, "The ids of the lost transfers to make again."},
    {"book", text_by_name, optional,
     "For the id of each statement line to book, the account that it is booked to."},
    {"waive", texts, optional, "The ids of the items that need not come again."},
    {"cancel", texts, optional, "The ids of the backup's orders that must not be sent."},
    {"skipped", text_by_name, optional, "The items that could not be carried out. The ledger fills this in."},
};

inline constexpr Field risk_rule[] = {
    {"check", text, required, "What is checked.", "amount|count|total|new_payee|number"},
    {"action", text, required,
     "`hold` puts the payment in review, and `refuse` fails it. A list of numbers can also `pass`.",
     "pass|hold|refuse"},
    {"text", text, required, "What the reviewer reads, in up to 140 characters."},
    {"tier", number, optional,
     "The rule applies only to payers of this tier. A payer without a wallet here has tier 0."},
    {"hours", text, optional, "The rule applies only in these hours of UTC, such as `22:00-05:00`."},
    {"decide_within_s", number, optional,
     "After this time, a payment in review expires. It is a day by default, and from a minute to a week."},
    {"currency", text, optional, "The currency of the payments that the rule looks at."},
    {"above", text_or_number, optional,
     "The threshold: decimal text for an amount, and a JSON number for a count."},
    {"by", text, optional, "Whose payments are counted together.", "payer|payee|pair|device"},
    {"window_s", number, optional, "How far back payments are counted, at most 86,400 seconds."},
    {"from", text, optional, "Only payments of at least this amount are counted."},
    {"to", text, optional, "Only payments of at most this amount are counted."},
    {"numbers", texts, optional, "For the check `number`: up to 1,000 phone numbers."},
};

inline constexpr Field routing[] = {
    {"number", number, required, "The weight, from 0 to 1,000, of having issued the number."},
    {"success", number, required, "The weight of clear answers to recent payments."},
    {"cost", number, required, "The weight of a low cost."},
    {"funds", number, required, "The weight of a full float."},
    {"speed", number, required, "The weight of fast answers."},
};

inline constexpr Field second_person[] = {
    {"daily_max", text_by_name, required,
     R"(The team's daily limit for each currency, such as `{"XOF": "500000"}`.)"},
};

inline constexpr Field statement_mapping[] = {
    {"columns", text_by_name, optional, "For each field, the title of its column."},
    {"titles", text, optional, "The titles by which this layout is recognised."},
    {"sheet", text, optional, "The sheet of a workbook that is read."},
    {"decimal", text, optional, "The sign before the decimals: `point` or `comma`."},
    {"dates", text, optional, "`day_first` or `month_first`."},
    {"debits", text, optional, "Whether money that leaves is `negative` or `positive`."},
    {"fees", text, optional, "Whether a fee is `inside` its amount or `beside` it."},
    {"statuses", text, optional, "What each word of the status column means."},
    {"directions", text, optional, "What each word of the direction column means."},
    {"rows", text, optional, "What single rows are. This answers a question about one file."},
    {"all_rows", text, optional, "Whether all rows are money `in` or `out`. This too is about one file."},
    {"date_cells", text, optional,
     "Whether a spreadsheet has swapped days and months. This too is about one file."},
};

inline constexpr Field wallet_limits[] = {
    {"transfer_max", text, optional, "The largest single payment."},
    {"balance_max", text, optional, "The largest balance."},
    {"day_max", text, optional, "The most that may be sent in a day."},
    {"month_max", text, optional, "The most that may be sent in a month."},
    {"month_in_max", text, optional, "The most that may be received in a month."},
};

}  // namespace settled::record_fields
