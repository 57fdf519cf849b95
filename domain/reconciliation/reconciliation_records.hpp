// What people set for reconciliation, as records.
#pragma once
#include "domain/ids.hpp"
#include "domain/money.hpp"
#include "domain/rails/connector_price.hpp"
#include "domain/records/record.hpp"
#include "domain/statements/sheet_mapping.hpp"

namespace settled {

/// The rule of one account of ours at a bank. The record has the name of the account.
struct ReconciliationRule {
  int tolerance_days = 3;  // between a line and an entry that share no reference
  int due_days = 2;        // an entry must be on a statement so many days after its own
  bool fetch = false;      // the bank is asked for the statement of each day
  /// A credit up to this amount funds the account that it names, without an approval. Empty: none does.
  std::string fund_max = {};
  /// In production, a line that is no evidence changes nothing about a break, or about evidence.
  bool distrusts_uploads = false;
  ConnectorPrices prices = {};
};
extern const RecordType reconciliation_rule_type;
ReconciliationRule reconciliation_rule(const Records& records, AccountId account, Micros now);
bool funds_by_itself(const ReconciliationRule& rule, Money credit);

/// Lines and entries that a person says are the same money: by their ids, or a suggestion.
struct HandMatch {
  AccountId account = {};
  std::vector<std::int64_t> lines = {}, entries = {};
  std::int64_t suggestion = 0;
};
/// Such a match, while it waits for a second person. The reconciler makes it.
extern const RecordType hand_match_type;
/// REQUIRES: it has a line or an entry.
std::string record_name_of(const HandMatch& match);
std::string value_of(const HandMatch& match);
HandMatch hand_match_from(const Record& record);

/// How the sheets of one bank or wallet operator are read. The record has the name of its BIC or code.
extern const RecordType statement_mapping_type;
/// Returns the versions of this record since it was last removed, the newest first. A bank has several
/// layouts, so a version replaces only those of its own layout.
std::vector<SheetMapping> statement_mappings(const Records& records, std::string_view name, Micros now);

/// Two people say that a file is the bank's word. The record has the name of the file's id.
extern const RecordType statement_acceptance_type;
/// Two people say that a file was misread, or is not the bank's word. The record has the same name.
extern const RecordType statement_retraction_type;

}  // namespace settled
