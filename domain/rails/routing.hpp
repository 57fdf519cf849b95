// Chooses the rail of an order: of those whose banks and methods match, the first by rank that works.
#pragma once
#include "domain/settlements/settlement.hpp"

#include <functional>
#include <map>
#include <string>
#include <vector>

namespace settled {

/// What a connector offers to payouts.
struct PayoutOffer {
  std::string bank = {};  // it pays from our treasury accounts there; empty: it takes no payouts
  std::map<Currency, std::int64_t> slice_max = {};  // in minor units
  std::size_t in_flight_max = 5'000, per_account_max = 5'000;
};

/// What a connector can do beside paying.
struct RailTerms {
  PayoutOffer payouts = {};
  /// Empty: all flows between banks.
  std::vector<Flow> flows = {};
  bool takes_files = false, recalls = false;
  /// Why its format or its scheme cannot carry an order. Any thread may ask. May be empty.
  std::function<std::optional<Refusal>(const SettlementOrder&)> objection = {};
  bool only_reads = false;  // statements and reports: it carries no payment
  bool takes_nettings = false;
};

struct RailRule {
  std::string connector;
  std::vector<std::string> banks;  // BICs of the banks that it pays, or collects from; "*" is every bank
  std::vector<Method> methods;     // empty: every method
  /// True: the payee's bank also has its vostro here. The order is a transfer in our ledger, and no message
  /// leaves.
  bool on_us = false;
  /// True: `banks` are operators of wallets. The ledger chooses among such rails
  /// (domain/wallets/payment_route.hpp).
  bool wallets = false;
  bool collects = true;    // with `wallets`: can it ask a customer for money?
  bool pays = true;        // with `wallets`: can it pay to a wallet?
  bool any_party = false;  // with `wallets`: also to one that is named by another id than its number
  bool open = true;        // it takes new orders
  bool drains = false;     // it is not open, but gives back money for which there is no other rail
  int rank = 0;            // the lowest comes first
  std::string tie = {};    // decides between equal ranks; after that, the place in the list does
  /// People have given it a priority. Only such rails stand in for each other.
  bool stands_in = false;
  RailTerms terms = {};
};

using RailWorks = std::function<bool(const std::string& connector)>;

/// True if an order may go to the one or the other, as their health is.
bool stand_in_for_each_other(const RailRule& a, const RailRule& b);

/// True if the order's bank, method and flow are among those of the rail.
bool serves(const RailRule& rail, const SettlementOrder& order);

/// What it carries: "settlements" between banks, "payouts" to bank accounts, "wallets".
std::vector<std::string> carried_by(const RailRule& rail);

/// A payout in euros goes by SWIFT if none of our banks that could carry it is in SEPA.
Method method_within_reach(const std::vector<RailRule>& rails, SettlementOrder order);

/// Could this rail take a payment over operators, or a payout? The ledger chooses among those that can.
bool may_carry(const RailRule& rail, const SettlementOrder& order);

/// Returns the index of the rail, or nullopt if no rail serves this bank with this method. For a collection,
/// the bank is the payer's. Money that stays in our ledger needs no rail. For a payment over operators it is
/// any rail that may take it. If no rail works, the order waits for the first.
std::optional<std::size_t> route(const std::vector<RailRule>& rails, const SettlementOrder& order,
                                 const RailWorks& works = {});

/// Returns how many more settlements may be in flight on rail `which`. All rails together may have `most`.
/// Half of these places are open to every rail. The other half is divided equally among the rails that send
/// to a bank, so that one bank that takes nothing cannot block the others.
/// `load` is the number in flight now, per rail. Entries beyond `rails` have no reserved places.
std::size_t room_on_rail(const std::vector<RailRule>& rails, const std::vector<std::size_t>& load,
                         std::size_t which, std::size_t most);

}  // namespace settled
