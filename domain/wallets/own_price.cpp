#include "domain/wallets/own_price.hpp"

namespace settled {

std::string whose_price(const Records& records, Currency currency, Micros now, Charged what,
                        const std::string& sender, const std::string& receiver) {
  if (what != Charged::transfer) return sender;
  const auto is_for_receiving = [&](const std::string& owner) {
    if (owner.empty() ||
        !records.in_force(fee_schedule_type.name, fee_schedule_name(currency, what, owner), now))
      return false;
    const auto own = fee_schedule(records, currency, now, what, owner);
    return own && own->payee_pays;
  };
  if (is_for_receiving(receiver)) return receiver;
  return is_for_receiving(sender) ? "" : sender;
}

}  // namespace settled
