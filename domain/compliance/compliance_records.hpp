// What people decide for compliance, as records: versions of lists, namesakes, freezes, and the terms of
// customers.
#pragma once

#include "domain/records/record.hpp"
#include "domain/records/words.hpp"

namespace settled {

struct CustomerTerms;
struct ScreenedName;

extern const RecordType screening_list_type, namesake_type, freeze_type, customer_terms_type,
    refused_party_type;
bool is_of_compliance(std::string_view kind);
/// For Records::in_force. These records hold at once, also on a node whose clock is behind.
inline constexpr Micros at_any_time = std::numeric_limits<Micros>::max();
/// The SHA-256 of each list that is in force or proposed.
std::vector<std::string> list_contents_in_use(const Records& records);

/// The value of a list's record. The entries are stored apart, under their SHA-256.
struct ListVersion {
  std::string content, format;
  std::string date;  // the file's own, or else the day on which it was loaded
  std::int64_t entries = 0, names = 0;
  std::int64_t wallets = 0;  // that its additions hold
  /// Against the version before.
  struct Part {
    std::int64_t count = 0;
    std::vector<std::string> first = {};
  };
  Part added = {}, changed = {}, removed = {};
};
std::string value_of(const ListVersion& version);
ListVersion list_version_from(const Record& record);

/// The value of a record refused_party, which is named after the match that has refused a payment.
std::string value_of(const ScreenedName& refused);
ScreenedName refused_name_from(const Record& record);
/// Returns those that are neither dismissed nor cleared as false positives.
std::vector<const Record*> refused_parties(const Records& records);

struct Freeze {
  AccountId account;
  CustomerId customer;  // in place of the account
  bool both_ways = false;
  Money sum = {};  // 0: all of it

  /// Only a restore by an earlier release has made such a freeze. It keeps the ledger recovering.
  bool is_of_all() const { return !account && !customer; }
};
std::string value_of(const Freeze& freeze);
Freeze freeze_from(const Record& record);
inline constexpr const char* restore_freeze_prefix = "frz_restore_";

std::string value_of(const CustomerTerms& terms);
CustomerTerms customer_terms_from(const Record& record);

InWords compliance_in_words(const Record& proposal, const Records& records, const AccountOf& account_of,
                            const std::function<std::string(CustomerId)>& name_of);

}  // namespace settled
