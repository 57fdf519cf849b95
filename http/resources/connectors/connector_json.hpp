// Connectors and their exchanges as the API shows them.
#pragma once
#include "http/pending_request.hpp"
#include "messages/bank_watch.hpp"
#include "messages/connectors.hpp"

namespace settled {

void append_connector(std::string& out, const ConnectorView& c, Lang lang);
/// The member "breakers".
void append_breakers(std::string& out, const RailStatus& rail);
std::string exchange_json(const BankExchange& exchange);

/// Or its refusal.
void answer_document(PendingRequest& asker, const ConnectorDocument& found);

}  // namespace settled
