// What a call proves that has brought no verdict about its payment. The same for all connectors that speak
// HTTP.
//
// Some failures are about us and not about the payment: a key, a certificate, the settings of our account.
// Each payment would meet them, and only a person can end them. So no payment fails for them.
#pragma once
#include "connectors/http_client.hpp"
#include "domain/rails/rail.hpp"

namespace settled {

/// The other side, or our proxy, does not accept who we are, or we do not accept its certificate.
bool is_about_us(const HttpResponse& response);
/// A gateway answers with these statuses before the payment is looked at.
bool is_turned_away(const HttpResponse& response);

/// not_sent. REQUIRES: is_turned_away(response)
RailAnswer turned_away(const HttpResponse& response);
/// not_sent if no byte has left us, otherwise unknown. REQUIRES: the response is not `answered`.
RailAnswer unanswered(const HttpResponse& response);
/// The same answer to an inquiry, which has no effect that could be "not sent".
RailAnswer as_inquiry(RailAnswer answer);

}  // namespace settled
