// Picks the payments that a node keeps outside the database.
#pragma once
#include "domain/recovery/seen_payment.hpp"

#include <vector>

namespace settled {

struct LedgerBatch;

/// `payee` is a phone number or another id, as it is stored.
std::string mark_of_row(std::string_view payee, const Money& amount);
std::string mark_of_row(const SettlementOrder& order);

/// True if it has been paid between two customers' accounts, without a rail.
bool was_paid_inside(const Settlement& s);
/// `at` is when it was paid or has left; 0: it waits. Its era is not set.
SeenPayment as_seen(SeenAs kind, const Settlement& s, std::string key = {});
std::vector<SeenPayment> payments_to_keep(const LedgerBatch& batch);

}  // namespace settled
