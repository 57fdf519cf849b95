// Which of pawaPay's providers has issued a phone number.
#pragma once

#include "domain/phone.hpp"

#include <string>
#include <vector>

namespace settled {

/// `changes` come first, each like "22170=ORANGE_SEN". Empty: pawaPay does not reach it.
std::string pawapay_provider_of(PhoneNumber phone, const std::vector<std::string>& changes);
bool is_provider_change(std::string_view entry);
/// "SEN" of "PAWA-SN". Empty if it is not known.
std::string_view pawapay_country_of(std::string_view operator_code);

}  // namespace settled
