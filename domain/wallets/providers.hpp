// The providers of mobile wallets in the region, as people name them, and the numbers that each has issued.
// One number can have a wallet at several of them: Wave works on the numbers of all networks.
#pragma once
#include "domain/phone.hpp"

#include <string>
#include <string_view>

namespace settled {

/// Returns "Orange Money" for "Virement OM", "ORANGE_SEN" and "N° Orange Money". Empty: the text names no
/// provider, or several networks. Of "Orange / Wave" it returns the network.
std::string_view provider_named(std::string_view text);
/// True if the text names a provider and nothing else: "MTN MoMo", "Paiements Wave de mars".
bool is_provider_name(std::string_view text);

struct NumberRange {
  std::string_view provider;  // as pawaPay calls it: "ORANGE_SEN"
  std::string_view country;   // how all its numbers begin
  std::string_view prefixes;  // how they go on; with blanks between them
  bool is_paid_by_pawapay = true;
};
/// Returns the range of the network that has issued this number, or null. Its holder may have moved since.
const NumberRange* range_of(PhoneNumber phone);

}  // namespace settled
