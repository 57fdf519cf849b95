// Gridlock: not all obligations can settle, because banks wait for one another. These functions find those
// that can.
//
// REQUIRES, for all: the obligations are of one currency, their sum fits into an int64, and they stand in
// their turn.
#pragma once

#include "domain/settlements/netting.hpp"

#include <map>
#include <span>

namespace settled {

Funds funds_of(const std::vector<Means>& means, Currency currency);

/// The most urgent first. Equal ones keep their order.
void put_in_turn(std::vector<Obligation>& obligations);

/// For each obligation, the bank whose shortfall holds it up. Empty: it settles.
///
/// In fair order the longest beginning of each payer's queue settles. Otherwise the sum is at least as large.
/// The largest sum is a knapsack problem, so it is searched for only among few obligations.
std::vector<std::string> resolve_gridlock(std::span<const Obligation> obligations, const Funds& funds,
                                          bool fair_order);

/// What settles in fair order, cut into portions that can be booked one after the other. A portion is larger
/// than `size` only where the funds allow no smaller one.
std::vector<std::vector<Obligation>> portions_to_settle(std::vector<Obligation> obligations, Funds funds,
                                                        std::size_t size);

}  // namespace settled
