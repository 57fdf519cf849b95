// The drill's verdict. It compares the ledger with itself and with the bank's log (storage/check/verify.hpp),
// and both with what the clients wrote down.
#pragma once
#include "tools/drill/history.hpp"
#include "tools/drill/site.hpp"

#include <cstdint>
#include <map>
#include <string>
#include <unordered_map>
#include <vector>

namespace settled::drill {

/// Reads the bank's log. Each reading continues where the last one ended.
class BankLog {
 public:
  struct Seen {
    int sends = 0;  // requests that reached the bank; one that a fault delivered twice counts once
    int effects = 0;
  };
  /// All lines that moved money, from the first line of the log on.
  const std::vector<BankEffect>& read(const Site& site);
  const std::unordered_map<std::string, Seen>& references() const { return references_; }

 private:
  std::uint64_t last_ = 0;
  std::vector<BankEffect> effects_;
  std::unordered_map<std::string, Seen> references_;
};

struct Judgement {
  Verdict books;
  std::vector<Finding> clients;  // errors that only the clients' notes show
  std::int64_t by_inquiry = 0;   // payments in doubt that an inquiry has resolved
  std::int64_t resent_with_proof = 0;
  bool ok() const { return books.ok() && clients.empty(); }
  std::vector<Finding> all() const;
};

/// The number of settlements that are not final, read from the database.
std::int64_t open_settlements(const std::string& database_url);

Judgement judge(const Site& site, History& history, BankLog& bank);

}  // namespace settled::drill
