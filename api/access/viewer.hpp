// Who may see and touch what. A client of another participant sees only its own things, and not the house's
// own words about accounts and lists: "nostro DAKRSNDA: 500 available" is the house's business.
#pragma once
#include "domain/access/access.hpp"
#include "messages/payments.hpp"
#include "messages/reading.hpp"

#include <string>
#include <vector>

namespace settled {

/// The client of a request.
struct Viewer {
  Viewer() = default;
  Viewer(const Client& client, Lang language)
      : bank(client.bank), owner(client.only_owner()), scopes(client.scopes), lang(language) {}
  explicit Viewer(Lang language) : lang(language) {}

  std::string bank;   // Client::bank
  std::string owner;  // Client::only_owner
  Scopes scopes;
  Lang lang = Lang::en;

  bool of_the_house() const { return bank.empty() && owner.empty(); }
  bool sees_freezes() const { return of_the_house() && scopes.has(Scope::operations_read); }
  /// What we have said to banks.
  bool sees_exchanges() const { return of_the_house() && scopes.has(Scope::operations_read); }
};

bool sees(const Viewer& viewer, const Settlement& settlement);
bool sees(const Viewer& viewer, const Account& account);
/// The same for a transfer or a payment, which belongs to the owners of its wallets. The receiver sees it
/// once it is paid.
bool owns(const Viewer& viewer, const Settlement& settlement);
/// Only the payer's bank, and the house, may send, cancel or repeat an order.
bool pays(const Viewer& viewer, const SettlementOrder& order);
bool may_disburse(const Viewer& viewer, const Settlement& settlement);
/// The names under which events are the viewer's own (EventView::banks). None: it sees all.
std::vector<std::string> parties_of(const Viewer& viewer);

// Narrow a question to what the viewer may see.
void only_settlements_of(const Viewer& viewer, ListSettlements& question);
void only_transfers_of(const Viewer& viewer, ListSettlements& question);
void only_activity_of(const Viewer& viewer, ListSettlements& question);
void only_own(const Viewer& viewer, ListPayments& question);
void only_own(const Viewer& viewer, ListAccounts& question);
void only_own(const Viewer& viewer, ReadTimeline& question);

/// Without the words of the house.
Settlement for_partner(Settlement settlement, Lang lang);
EventView for_partner(EventView event);
/// Returns the event of a freeze without its reason and its subject, and that of a match without its party.
EventView without_freeze(EventView event);
/// Returns true if no participant may see this event. It would tell a fraud rule from a sanctions match.
inline bool is_private(const EventView& event) { return event.kind == "settlement.assessed"; }
/// As the viewer may read it.
SettlementPtr as_seen(const Viewer& viewer, const SettlementPtr& settlement);
PaymentView as_seen(const Viewer& viewer, PaymentView payment);

/// What the viewer may ask for now: cancel, retry, resolve, book, compensate, decide.
std::vector<std::string_view> allowed_actions(const Viewer& viewer, const Settlement& settlement,
                                              const Aftermath& after);
/// A participant sends notices to the hub only under its own name.
std::optional<Refusal> speaks_for_another(const Client& client, const std::string& participant);

}  // namespace settled
