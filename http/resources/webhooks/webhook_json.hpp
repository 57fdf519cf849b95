// Webhooks, their deliveries and their events as JSON.
#pragma once
#include "domain/access/access.hpp"
#include "messages/webhooks.hpp"

namespace settled {

/// The object is as its GET shows it to this client.
void append_client_event(std::string& out, const ClientEvent& event, const EventObject& object,
                         const Client& reader);
/// `secret` is empty unless it is new.
void append_webhook(std::string& out, const Webhook& webhook, const std::string& secret);
void append_delivery(std::string& out, const WebhookDelivery& delivery);

extern const char* const webhook_schemas;
}  // namespace settled
