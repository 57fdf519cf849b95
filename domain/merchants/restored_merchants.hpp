// A restored backup shows takings that lost settlements have paid out, and may lack their plans, too. So a
// hold keeps the money in all merchants' wallets until two people have said that each is right again.
#pragma once

#include "domain/account.hpp"
#include "domain/records/record.hpp"

namespace settled {

extern const RecordType merchant_hold_type;
/// Its value if the data folder knows of a plan that the backup lacks.
inline constexpr const char* hold_for_lost_plan = R"({"lost_plan":true})";

/// The name of the newest hold that stands. Empty: there is none.
std::string merchant_hold(const Records& records);
/// Then people's word does not end a hold before the banks' statements have come.
bool is_known_to_use_plans(const Records& records);
/// Our account at a bank or an operator, by which a merchant's money can have left.
bool pays_for_wallets(const Account& ours);

}  // namespace settled
