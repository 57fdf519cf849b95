// The providers of mobile wallets in the region: how people name them, which numbers each has issued, and how
// pawaPay calls them. One number can have a wallet at several: Wave works on the numbers of all networks.
#pragma once
#include "domain/phone.hpp"

#include <span>
#include <string>
#include <string_view>

namespace settled {

struct WalletProvider {
  std::string_view code;   // in orders: "orange"
  std::string_view name;   // for people: "Orange Money"
  std::string_view words;  // by which people name it, also formerly; with blanks between them
};
std::span<const WalletProvider> wallet_providers();

/// Returns Orange Money for "Virement OM", "ORANGE_SEN" and "N° Orange Money". Null: the text names no
/// provider, or several.
const WalletProvider* provider_in(std::string_view text);
/// The same, but returns the provider's name, or an empty text.
std::string_view provider_named(std::string_view text);
/// True if the text names a provider and nothing else: "MTN MoMo", "Paiements Wave de mars".
bool is_provider_name(std::string_view text);
/// True if the text leaves the choice of the provider to us: "Mobile money", "Virement", or no word at all.
bool names_any_wallet(std::string_view text);

/// A provider in one country.
struct WalletNetwork {
  std::string_view provider;    // its code
  std::string_view country;     // how all numbers there begin
  std::string_view prefixes;    // how those go on that it has issued; with blanks between them
  std::string_view at_pawapay;  // "ORANGE_SEN"; empty: pawaPay does not reach it
  /// Its payers must open a link or give a one-time code, for which a collection of ours has no step.
  bool needs_checkout = false;
};
std::span<const WalletNetwork> wallet_networks();

/// Returns the network of this provider in the number's country, or null. Without a provider, it returns the
/// network that has issued the number, although its holder may have moved since.
const WalletNetwork* network_of(PhoneNumber phone, std::string_view provider = {});

}  // namespace settled
