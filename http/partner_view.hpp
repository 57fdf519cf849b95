// What a client of another participant may read of things that it may see. The house's own words about
// accounts and lists are left out: "nostro DAKRSNDA: 500 available" is nobody else's business.
#pragma once
#include "http/ticket.hpp"
#include "messages/payments.hpp"

#include <string>

namespace settled {

void append_receipt(std::string& out, const Settlement& settlement, const Ticket& ticket);
void append_settlement(std::string& out, const Settlement& settlement, const Ticket& ticket);

/// As the client of the ticket may read it.
SettlementPtr as_seen(const Ticket& ticket, const SettlementPtr& settlement);
PaymentView as_seen(const Ticket& ticket, PaymentView payment);
/// The event as a client of another participant may read it.
EventView for_partner(EventView event);

/// May the client of the ticket see it?
bool sees(const Ticket& ticket, const Settlement& settlement);
bool sees(const Ticket& ticket, const Account& account);
/// The same for a transfer or a payment, which belongs to the owners of its wallets. The receiver sees it
/// once it is paid.
bool owns(const Ticket& ticket, const Settlement& settlement);

}  // namespace settled
