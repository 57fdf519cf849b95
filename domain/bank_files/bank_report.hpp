// What a bank says about our payments in a status report, a return or its answer to a recall.
#pragma once
#include "domain/bank_files/bank_file.hpp"
#include "domain/bank_files/reported_amount.hpp"
#include "domain/settlements/facts.hpp"

#include <set>
#include <string>
#include <vector>

namespace settled {

class BankFileStore;

/// All texts are as written, and may be empty.
struct ReportedStatus {
  std::string status = {};  // "ACSC", "RJCT"
  std::vector<std::string> reasons = {};
  std::string words = {};
};

/// `filed`: it says nothing. A word that we do not know shows that the bank has the payment.
FiledStatus meaning_of(const ReportedStatus& said);
/// What a part says, completed by what its whole says.
ReportedStatus within(ReportedStatus part, const ReportedStatus& whole);

struct ReportedPayment {
  std::string message_id = {};  // of our file
  std::string end_to_end = {}, instruction = {}, uetr = {};
  ReportedStatus said = {};
  std::string bank_reference = {};
  ReportedAmount amount = {}, returned = {};
  std::string transaction = {};  // another id that we have given it
  std::string return_id = {};
};

/// What holds for a whole file of ours, or for a batch in it.
struct ReportedGroup {
  std::string message_id = {}, batch_id = {};
  ReportedStatus said = {};
  std::string count = {}, control_sum = {};
  bool counts_others = false;  // by its numbers for each status, some payments have another one
};

struct BankReport {
  enum class Kind : std::uint8_t { status, returns, recall_answer };
  Kind kind = Kind::status;
  std::string format = {};  // "pain.002"
  std::string message_id = {};
  std::vector<ReportedGroup> groups = {};  // a file comes before its batches
  std::vector<ReportedPayment> payments = {};
};

struct ReportFindings {
  std::vector<BankFileId> about;
  std::vector<FiledPayment> changed;
  std::vector<ToldFacts> told;
  std::set<AccountId> to_compare;  // what their statements show may mean something else now
  std::vector<Text> faults;        // one for each line that is not ours, or has a wrong amount
  bool has_placed = false;         // something in it is about a message or a payment of ours
  /// What it calls payments that the bank has. A restored backup may have lost them.
  std::vector<std::string> unknown_references;
  Text contradiction;  // it says the opposite of an earlier report, or of what people have decided
};

/// Compares the report with what we have sent, and only reads the store. Reports may come twice and in any
/// order. A word counts for what it names, and a line that cannot be placed holds up no other.
ReportFindings findings_of(const BankReport& report, BankFileStore& store);

}  // namespace settled
