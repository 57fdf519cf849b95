// Webhooks, their deliveries and their events as JSON.
#pragma once
#include "domain/access/access.hpp"
#include "http/json/shape.hpp"
#include "messages/webhooks.hpp"

namespace settled {

/// The object is as its GET shows it to this client.
void client_event_shape(Shape out, const ClientEvent& event, const EventObject& object, const Client& reader);
/// `secret` is empty unless it is new.
void webhook_shape(Shape out, const Webhook& webhook, const std::string& secret);
void delivery_shape(Shape out, const WebhookDelivery& delivery);

}  // namespace settled
