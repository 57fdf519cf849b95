// The JSON of Mojaloop's central-settlement and central-ledger. Their answers are read leniently where
// releases differ: numbers may be texts, and unknown members are ignored. Amounts are read exactly.
#pragma once
#include "domain/hub/hub_settlement.hpp"

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace settled {

/// The names of participants, by the numbers of their accounts.
using HubNames = std::map<std::int64_t, std::string>;

/// The settlement, with participants that have no names yet. Nothing: the text is something else.
std::optional<HubSettlement> hub_settlement_from(std::string_view json);
/// The numbers in a list of settlements.
std::optional<std::vector<std::int64_t>> hub_ids_from(std::string_view json);
std::optional<HubNames> hub_names_from(std::string_view json);

struct HubError {
  std::string code, text;  // "3100", "Generic validation error - …"
};
std::optional<HubError> hub_error_from(std::string_view json);
/// An answer with status 200 may refuse single accounts: "account 7: State change not allowed". Empty: none.
std::string refused_accounts(std::string_view json);

/// The body of PUT /settlements/{id}.
std::string to_json(const HubStep& step);

}  // namespace settled
