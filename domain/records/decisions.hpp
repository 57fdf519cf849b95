// Changes that wait for a second person as records. The ledger carries each out in the commit that approves
// it.
#pragma once
#include "domain/ids.hpp"
#include "domain/money.hpp"
#include "domain/records/record.hpp"

#include <optional>
#include <string>

namespace settled {

/// A credit line, a tier, or another number at the bank. The record has the name of its account.
struct AccountTerms {
  std::optional<std::int64_t> floor;
  std::optional<int> tier;
  std::optional<std::string> external_id = {};
  bool empty() const { return !floor && !tier && !external_id; }
};
extern const RecordType account_terms_type;
/// `holder` and the terms of today are for the second person to read.
std::string value_of(const AccountTerms& terms, const AccountTerms& today, const std::string& holder,
                     Currency currency);
/// REQUIRES: the record is of this type, and is not removed.
AccountTerms account_terms_from(const Record& record, Currency currency);

/// The end of a break about money. The record has the name of its break.
extern const RecordType break_closing_type;
/// Where the difference of a break goes, unless it goes to an account that is named by its id.
inline constexpr std::string_view to_suspense = "suspense", to_nothing = "nothing";
struct ClosingEntries {
  Money amount = {};                  // 0: none, or only the words say them
  AccountId debit = {}, credit = {};  // none: suspense
  std::int64_t fee = 0;               // that the payer pays besides
};
/// `booking` says in words what will be posted.
std::string break_closing_value(std::string_view kind, SettlementId settlement, const std::string& book_to,
                                const std::string& booking, const ClosingEntries& entries);
/// A proposal of an earlier release has only the words.
bool is_same_closing(const std::string& proposed, const std::string& now);
std::string book_to_of(const Record& closing);

}  // namespace settled
