// pain.001, customer credit transfer initiation. Each credit transfer is one order from the debtor's agent to
// the creditor's agent. The reader accepts .001.03 to .12 and the German subsets. It looks at the elements
// that are there, not at the version.
#pragma once
#include "domain/beneficiaries/bank_directory.hpp"
#include "formats/orders/order_row.hpp"
#include "formats/sheets/decimal_sum.hpp"
#include "formats/xml_stream.hpp"

#include <deque>
#include <string>
#include <string_view>
#include <vector>

namespace settled {

struct Pain001Transfer {
  OrderRow row;
  std::string payment_information_id, instruction_id, end_to_end_id;
  std::string amount, currency, date;  // as written, also if the row is refused
  std::string debtor, creditor, creditor_account, creditor_bic;
  bool has_iban = false;               // creditor_account is one
  std::string remittance;              // all of RmtInf
  std::optional<Refusal> no_transfer;  // why no reader may pay it, such as a cheque
};

/// Reads the transfers one by one, from a file of any size. A transfer that cannot be an order has its own
/// refusal; the others are read.
class Pain001Stream {
 public:
  /// With `directories`, a bank without a BIC is found by its clearing number, or by the IBAN. They are asked
  /// only then.
  explicit Pain001Stream(const FileBytes& content, Directories directories = {});
  /// Returns nothing at the end. Only then do `refusal` and `warnings` speak for the whole file.
  std::optional<Pain001Transfer> next();
  /// The file is not well-formed, or it is another message.
  const std::optional<Refusal>& refusal() const { return xml_.refusal(); }
  /// The first NbOfTxs and CtrlSum that differ from the transfers, with both numbers. The caller must decide:
  /// a file that was cut short has such differences, but so do some correct files.
  const std::vector<Text>& warnings() const { return warnings_; }
  /// Such as "pain.001.001.09"; empty if the file names no namespace. Known after the first `next`.
  const std::string& version() const { return version_; }
  const std::string& message_id() const { return message_id_; }

 private:
  Pain001Stream(Result<Pieces> text, Directories directories);
  bool take(const pugi::xml_node& element, std::size_t depth);

  struct Counted {
    std::size_t transfers = 0;
    DecimalSum sum;
  };
  XmlStream xml_;
  Directories directories_;
  std::deque<Pain001Transfer> ready_;
  Counted block_, file_;
  std::vector<Text> warnings_;
  std::string version_, message_id_;
};

}  // namespace settled
