// Events are never erased, so they have no whole phone number and no name of a person.
#pragma once
#include <string>
#include <string_view>

namespace settled {

/// "Awa Diop" becomes "A*** D***".
std::string masked_name(std::string_view name);
/// The value of a record for an event: numbers and the name of a client are masked, and the digest of a key
/// is left out. "null" for a record that is not there.
std::string masked_value(std::string_view kind, const std::string& value);

}  // namespace settled
