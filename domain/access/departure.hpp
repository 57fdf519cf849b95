// What a client takes along when it is removed, or loses a right: the requests that rest on that right, and
// the keys that it has seen. Everything here follows from the versions of the client's record. So what is
// stored outside the ledger, such as a payroll or a webhook, is void from the commit of that version on.
#pragma once
#include "domain/access/access.hpp"
#include "domain/access/access_key.hpp"

#include <limits>

namespace settled {

struct BulkJob;

/// Each of these scopes gives the right. `Scope::open` is a right that only a removal takes.
using Right = std::vector<Scope>;
/// As `since`: only a right that the client lacks now.
inline constexpr Micros from_now_on = std::numeric_limits<Micros>::max();

/// Returns when the client lost this right, if it has lacked it at any moment since `since`, and otherwise 0.
/// A right that is given back does not revive what rested on it. A person who becomes a system loses all
/// rights.
Micros lost_right_at(const Records& records, std::string_view client, const Right& right, Micros since);

/// Returns why a request of that time cannot be approved: its requester has lost the right, or its
/// requester's participant was removed. Refusal: already_resolved.
std::optional<Refusal> requester_has_left(const Records& records, const std::string& requester,
                                          const Right& right, Micros requested_at);
/// The same for a proposal.
std::optional<Refusal> requester_has_left(const Records& records, const Record& proposal);
/// The same for a payroll that waits, and for the person who has given its first signature.
std::optional<Refusal> requester_has_left(const Records& records, const BulkJob& payroll);

/// Returns the valid keys of other clients that this client has made, or that were made with a key that it
/// has seen.
std::vector<AccessKey> keys_made_by(const Records& records, const std::string& client, Micros now);
/// Returns false for a key that was given out in two halves. REQUIRES: it is one of `keys_made_by`.
inline bool was_seen_whole(const AccessKey& key) { return !key.made_alone_by.empty(); }
/// Returns why `remover` cannot keep these keys when it removes `client`. Refusals: invalid_value,
/// same_person.
std::optional<Refusal> cannot_keep_keys(const Records& records, const Caller& remover,
                                        const std::string& client, const std::vector<std::string>& keep,
                                        Micros now);

}  // namespace settled
