// A participant's team: its clients, their keys and invitations, and its rule of a second person. Its own
// admin looks after them, and its own approver is their second person. Neither touches any other record.
#pragma once
#include "domain/access/access.hpp"

namespace settled {

bool is_kind_of_teams(std::string_view kind);
/// The participant whose team this version belongs to. Empty: none.
std::string team_of(const Record& version, const Records& records);
/// Why a participant's client cannot make this change. REQUIRES: its scopes allow it.
std::optional<Refusal> not_for_own_team(const Caller& caller, const Record& change, const Records& records);
bool has_second_person(const Records& records, std::string_view participant, Micros now);
/// Returns true if a payroll's participant has dual approval now, and its own approver has not signed. The
/// rule may be younger than the file. `records` need only that rule and the client `signer`.
bool lacks_own_signature(const Records& records, const std::string& participant, const std::string& uploader,
                         const std::string& signer);

}  // namespace settled
