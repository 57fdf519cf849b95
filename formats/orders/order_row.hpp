// One order from a file: its row, and either the order or the reason why it cannot be one.
#pragma once
#include "domain/refusal.hpp"
#include "domain/settlements/settlement.hpp"

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

namespace settled {

struct OrderRow {
  std::size_t number = 0;          // the CSV row, or the place of the transfer in the XML file, from 1
  std::string obligation_id;       // as far as it could be read
  SettlementOrder order;           // valid only without `refusal`; settlement_date may be empty
  std::optional<Refusal> refusal;  // `field` is the name of the column or element
  std::vector<Refusal> others;     // what else is wrong with the row
  std::string former_key;          // if an earlier version made another key of this row, or another request
  /// The IBAN or clearing number of the payer, if a directory has given its BIC. The key has it in place of
  /// the BIC, so that the file is the same after the directory has changed.
  std::string payer_code = {};
};

/// "obl:<from_bank>:<obligation_id>". The key names what the order pays, so a file that is sent twice pays
/// nothing twice. Characters other than visible ASCII are percent-encoded. If the key would be too long, its
/// end is a hash of the whole id. Two obligations do not share a key. A payment that is one of several has a
/// key of its own, with a hash of its amount, day and purpose.
std::string idempotency_key_of(const SettlementOrder& order, const std::string& payer_code = {});

}  // namespace settled
