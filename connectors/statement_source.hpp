// A bank that gives the statements of our accounts over its API.
#pragma once
#include "domain/account.hpp"

#include <string>

namespace settled {

/// Each function blocks, and returns the bytes of a file that formats/statements/ reads. Refusals: not_found
/// (the bank has none), overloaded (it is not ready yet), peer_unavailable.
class StatementSource {
 public:
  virtual ~StatementSource() = default;
  virtual bool needs_account_number() const { return true; }
  /// What the bank has booked on that day. REQUIRES: the account has its external id, if that is needed.
  virtual Result<std::string> statement_of(const Account& account, const std::string& day) = 0;
  /// The bank reads a file that has a format of its own. The answer is no word of the bank about our account.
  virtual Result<std::string> read_for_us(const std::string& file) = 0;
};

}  // namespace settled
