// How payments are written for one bank. A format knows no transport.
#pragma once
#include "domain/bank_files/bank_file.hpp"
#include "domain/bank_files/file_layout.hpp"
#include "domain/nettings/netting_run.hpp"
#include "domain/payouts/beneficiary.hpp"

#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <string>

namespace settled {

/// The house, as its bank knows it.
struct AccountHolder {
  std::string name = {}, town = {}, country = {};
  std::string bic = {};   // its own; may be empty
  std::string bank = {};  // that keeps its accounts
  std::string street = {};

  PostalAddress address() const { return {.street = street, .town = town, .country = country}; }
};

struct FileHead {
  std::string message_id;
  Micros at = 0;
};

struct WrittenFile {
  std::string format, ending, bytes;  // "pain.001.001.09", ".xml"
};

/// The messages about a file that has left.
class FollowUps {
 public:
  virtual ~FollowUps() = default;
  virtual WrittenFile question(const FileHead& head, const BankFile& about,
                               std::span<const SettlementPtr> payments) const = 0;
  virtual WrittenFile recall(const FileHead& head, const BankFile& about, const Settlement& payment,
                             const std::string& code) const = 0;
};

/// Thread-safe.
class PaymentFormat {
 public:
  virtual ~PaymentFormat() = default;

  /// Why it cannot carry this order, with the field and the remedy.
  virtual std::optional<Refusal> objection(const SettlementOrder& order) const = 0;
  /// Refuses if one of them, or their total, does not fit. REQUIRES: they have the same flow, method,
  /// priority, value date and account of ours.
  virtual Result<WrittenFile> write(const FileHead& head, std::span<const SettlementPtr> payments) const = 0;

  /// True if each such order needs a file of its own.
  virtual bool goes_alone(const SettlementOrder& /*order*/) const { return false; }
  /// Nothing: it has no message for a settlement bank.
  virtual std::optional<WrittenFile> instruction(const FileHead&, const NettingRun&) const {
    return std::nullopt;
  }
  /// Null: it has none.
  virtual const FollowUps* follow_ups() const { return nullptr; }
};

/// MT103 for payouts, and MT202 between banks (mt_format.cpp).
std::unique_ptr<PaymentFormat> mt_format(AccountHolder holder, bool we_bear_charges);

/// Gives the layout that holds now, or says that there is none.
using FindLayout = std::function<Result<std::shared_ptr<const PaymentLayout>>()>;
std::unique_ptr<PaymentFormat> flat_format(AccountHolder holder, FindLayout layout);

// For the formats (scheme_rules.cpp).

/// The rules of the order's method. LOCAL_ACH has those of ISO 20022 alone, and with `basic_latin` its
/// characters.
std::optional<Refusal> against_scheme(const SettlementOrder& order, const AccountHolder& holder,
                                      bool basic_latin);
/// Refuses a name or an address that would lose a character, or its end.
std::optional<Refusal> cannot_carry(std::string_view scheme, const char* field, std::string_view text,
                                    std::size_t most);
/// Refuses an order that needs its clearing number, for a format that cannot carry it. The slicer overrules
/// this if the number only names the bank. So it is the last objection, and `write` does not repeat it.
std::optional<Refusal> loses_clearing_number(std::string_view format, const SettlementOrder& order);
/// The payment's value date, or the day of the file if that is later.
std::string execution_date(const Settlement& payment, Micros written_at);
/// The id of the account for which the house pays, in letters and digits. Empty: it pays for itself.
std::string true_payer_of(const SettlementOrder& order);
std::int64_t total_of(std::span<const SettlementPtr> payments);
}  // namespace settled
