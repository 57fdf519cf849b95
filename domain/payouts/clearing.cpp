#include "domain/payouts/clearing.hpp"

#include "domain/payouts/beneficiary.hpp"

#include <array>

namespace settled {
namespace {
constexpr auto clearing_systems = std::to_array<ClearingSystem>({
    {"AT", 5, 5, "ATBLZ", "AT"},
    {"AU", 6, 6, "AUBSB", "AU"},
    {"CA", 9, 9, "CACPA", "CC"},
    {"CH", 3, 5, "CHBCC", "SW", true},
    {"CH", 6, 6, "CHSIC", "SW", true},
    {"CN", 12, 12, "CNAPS", "CN"},
    {"DE", 8, 8, "DEBLZ", "BL"},
    {"ES", 8, 9, "ESNCC", "ES"},
    {"GB", 6, 6, "GBDSC", "SC"},
    {"GG", 6, 6, "GBDSC", "SC"},
    {"GR", 7, 7, "GRBIC", "GR"},
    {"HK", 3, 3, "HKNCC", "HK"},
    {"IE", 6, 6, "IENCC", "IE"},
    {"IM", 6, 6, "GBDSC", "SC"},
    {"IN", 11, 11, "INFSC", "IN"},
    {"IT", 10, 10, "ITNCC", "IT"},
    {"JE", 6, 6, "GBDSC", "SC"},
    {"JP", 7, 7, "JPZGN"},
    {"NZ", 6, 6, "NZNCC", "NZ"},
    {"PL", 8, 8, "PLKNR", "PL"},
    {"PT", 8, 8, "PTNCC", "PT"},
    {"RU", 9, 9, "RUCBC", "RU", true},
    {"SE", 4, 4, "SESBA"},
    {"SG", 7, 7, "SGIBG"},
    {"TH", 3, 3, "THCBC"},
    {"TW", 7, 7, "TWNCC"},
    {"US", 9, 9, "USABA", "FW", true},
    {"ZA", 6, 6, "ZANCC", "ZA"},
});
}  // namespace

const ClearingSystem* clearing_system_of(const SettlementOrder& order) {
  const auto country = country_of_account(order);
  const auto size = order.payout.clearing_number.size();
  for (const ClearingSystem& system : clearing_systems)
    if (system.country == country && size >= system.shortest && size <= system.longest) return &system;
  return nullptr;
}

bool needs_clearing_number(const SettlementOrder& order) {
  return !order.payout.clearing_number.empty() && order.payee.id.type != IdType::IBAN;
}

}  // namespace settled
