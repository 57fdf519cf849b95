// The rules that only strict controls (security.controls = 2) apply. Each rule asks for its own row, and
// `doctor` lists the rows, so that it names all that legacy controls leave open.
#pragma once
#include "text/catalogue/levels.hpp"

namespace settled {

struct StrictControl {
  std::string_view name;
  PhraseWith<level_catalogue, 0> gap;  // what is possible without it
  bool also_in_development = false;    // Development keeps its set-up with one key.

  constexpr bool applies(int level, bool has_production_rules) const {
    return level >= 2 && (has_production_rules || also_in_development);
  }
};

inline constexpr auto strict_controls = std::to_array<StrictControl>({
    {"keys", "hole_keys"},
    {"wallets", "hole_wallets"},
    {"matches", "hole_matches"},
    {"suspense", "hole_suspense"},
    {"copied_credits", "hole_copied_credits"},
    {"beneficiary", "hole_beneficiary"},
    {"account_number", "hole_account_number"},
    {"equal_payout", "hole_equal_payout", true},
    {"sdk", "hole_sdk"},
    {"near_matches", "hole_near_matches", true},
    {"listed_deposits", "hole_listed_deposits", true},
    {"tipping_off", "hole_tipping_off", true},
    {"refunds", "hole_refunds", true},
    {"waiting_orders", "hole_waiting_orders", true},
    {"all_currencies", "hole_all_currencies", true},
    {"restore", "hole_restore"},
    {"treasury", "hole_treasury", true},
    {"test_keys", "hole_test_keys"},
    {"sign_in", "hole_sign_in"},
    {"secrets", "hole_secrets"},
    {"seals", "hole_seals", true},
});

/// The name of a strict control. The compiler looks up its row.
struct StrictControlName {
  consteval StrictControlName(const char* name)
      : row(strict_controls.at(static_cast<std::size_t>(
            std::ranges::find(strict_controls, name, &StrictControl::name) - strict_controls.begin()))) {}
  const StrictControl& row;
};

}  // namespace settled
