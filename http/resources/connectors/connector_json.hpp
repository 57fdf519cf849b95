// Connectors and their exchanges as the API shows them.
#pragma once
#include "http/json/shape.hpp"
#include "http/pending_request.hpp"
#include "messages/bank_watch.hpp"
#include "messages/connectors.hpp"

namespace settled {

void connector_shape(Shape out, const ConnectorView& c, Lang lang);
/// The member "breakers".
void breakers_rows(Shape out, const RailStatus& rail);
void exchange_shape(Shape out, const BankExchange& exchange);

/// Or its refusal.
void answer_document(PendingRequest& asker, const ConnectorDocument& found);

}  // namespace settled
