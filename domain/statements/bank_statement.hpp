// What a bank or a wallet operator says about an account of ours, whatever the format of its file. Texts are
// UTF-8 on one line, and dates are YYYY-MM-DD. Both are empty where the file has none.
#pragma once
#include "domain/statements/bank_amount.hpp"
#include "text/text.hpp"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace settled {

enum class StatementFormat : std::uint8_t { mt940, mt942, mt950, camt052, camt053, camt054, csv, xlsx, json };
/// "mt940", "camt.053".
std::string_view to_string(StatementFormat format);
std::optional<StatementFormat> statement_format_from(std::string_view text);
/// False for reports during the day and for advices, whose entries a statement repeats.
bool is_final(StatementFormat format);

/// Only a booked entry changes the balance.
enum class EntryStatus : std::uint8_t { booked, pending, information };
std::string_view to_string(EntryStatus status);
std::optional<EntryStatus> entry_status_from(std::string_view text);

struct Counterparty {
  std::string name, account, bank;
};

/// Words such as NONREF, which say that there is none, are left out.
struct EntryReferences {
  std::string owner;       // that the account's owner gave to the bank
  std::string end_to_end;  // that the payer gave to the payment
  std::string batch;       // of the payer's file, or of a group in it
  std::string bank;
  std::string creditor;  // of the invoice
  std::string uetr;
};

struct EntryDetails {
  EntryReferences references;
  Counterparty counterparty;
  std::string text;           // what the payment is for
  std::string return_reason;  // if it is a payment that comes back
};

/// One of several payments that the bank has booked as one sum.
struct EntryPart {
  std::optional<BankAmount> amount;  // nothing: it is not given in the entry's currency
  EntryDetails details;
};

struct BankEntry {
  std::size_t line = 0;  // of the file; of a sheet: its row
  BankAmount amount;     // negative: out of the account. For a reversal, too
  std::string currency;
  EntryStatus status = EntryStatus::booked;
  bool reversal = false;
  std::string value_date, booking_date;
  std::string type;  // the bank's code, such as NTRF or PMNT/ICDT/DMCT
  EntryDetails details;
  std::string information;  // what else the bank has written
  std::optional<BankAmount> charges;
  std::vector<EntryPart> parts;
  std::string time = {};  // HH:MM, if a sheet has it
};

struct BankBalance {
  BankAmount amount;  // negative: we owe the bank
  std::string date;
};

struct StatementProblem {
  /// After an error, the entries may be wrong or incomplete. A warning is about something else.
  enum class Severity : std::uint8_t { warning, error };
  Severity severity = Severity::error;
  std::size_t line = 0;
  std::string tag;  // ":61:", "Ntry/Amt", or the title of a column
  Text text;
};

/// A statement or one page of it, without its entries.
struct BankStatement {
  static constexpr std::size_t problems_max = 100;

  StatementFormat format = StatementFormat::mt940;
  std::size_t line = 0;
  std::string reference, account, currency;
  std::string number, page;  // as written
  bool last_page = true;
  std::string text;
  std::optional<BankBalance> opening, closing, available;
  std::size_t entry_count = 0;
  BankAmount credits, debits;  // the sums of the booked entries; neither is negative
  std::vector<StatementProblem> problems;
  std::size_t errors = 0, warnings = 0;  // also those beyond `problems_max`
  struct Counts {
    std::size_t credits = 0, debits = 0;
  };
  std::optional<Counts> counts = {};  // of the booked entries. Nothing: it was stored without them

  /// Whether the booked entries lead from the opening to the closing balance. Nothing: one is missing.
  std::optional<bool> balances_agree() const;
  void add(StatementProblem problem);
};

/// The decimals of a currency; two if it is unknown.
int decimals_of(std::string_view currency);
/// "-1250.50 GHS".
std::string amount_with_currency(BankAmount amount, std::string_view currency);

/// Why `next` does not follow `last`: it repeats it, a number is missing, or it opens with another balance.
/// REQUIRES: both are final statements of one account.
std::vector<Text> gaps_between(const BankStatement& last, const BankStatement& next);

}  // namespace settled
