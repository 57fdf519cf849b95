// The records of a recovery: the holds that a restore sets, and what two people decide about its list.
#pragma once
#include "domain/ids.hpp"
#include "domain/records/record.hpp"

#include <map>
#include <set>

namespace settled {

/// While this hold stands, the ledger is recovering. Its approved removal is the sign-off.
extern const RecordType merchant_hold_type;
/// While this one stands, no obligation between banks is accepted, because a lost netting may have settled
/// it.
extern const RecordType netting_hold_type;
/// The value of a netting_hold that holds nothing, because no settlement bank was in use. It is set all the
/// same, for programs that remove it after each restore.
inline constexpr std::string_view idle_netting_hold = R"({"idle":true})";

/// Returns the name of the newest merchant_hold that stands, or an empty text.
std::string merchant_hold(const Records& records);
/// Returns why no obligation may be settled now.
std::optional<Refusal> netting_hold(const Records& records);
/// Returns all that the sign-off removes: the two holds, and the freezes of all accounts.
std::vector<const Record*> recovery_holds(const Records& records);
/// Returns true if one of those keeps the ledger recovering.
bool has_recovery_hold(const Records& records);
/// Returns true if the approval of such a record may move money, as messages/recovery.hpp describes.
bool is_decided_by_recovery(std::string_view kind);
/// Returns true if the proposal is a decision about the list, or the sign-off.
bool is_of_recovery(const Record& proposal);

/// What two people decide about items of the list, which it names by their ids.
struct RecoveryDecision {
  std::set<std::string> replay, waive, cancel;
  std::map<std::string, AccountId> book;  // An empty account stands for suspense.
  /// The ledger writes a record of its own with the items that it had to skip, and why.
  std::map<std::string, std::string> skipped;
};
extern const RecordType recovery_decision_type;
RecoveryDecision recovery_decision_from(const Record& record);

/// Its value lists items that need not come again, as `waive` does.
extern const RecordType lost_transfers_type;
/// Its name is that of an item which people have booked themselves.
extern const RecordType lost_payment_type;
/// It lets one lost netting be booked again before the sign-off. The netting's refusal gives its name.
extern const RecordType lost_request_type;

}  // namespace settled
