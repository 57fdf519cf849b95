// Who may have webhooks, and which events a participant gets.
#pragma once
#include "api/front/front_context.hpp"

namespace settled {

/// For EventChoice.
std::vector<std::string> event_parties_of(const Client& client);

/// Events have whole objects, so the client must be allowed to read each kind.
std::optional<Refusal> cannot_read_objects(const Client& client);
/// A webhook of the house sends everybody's payments out of it. So it needs what a new key needs.
std::optional<Refusal> cannot_change_webhooks(const Client& client);

/// Scheme, host and port. The rest of an address may have a password.
std::string origin_of(const Webhook& webhook);

/// Records who has changed it, as an event of this kind.
void note_webhook(const FrontContext& context, const Caller& caller, const char* kind,
                  const Webhook& changed);
/// Also notes it.
void change_webhook(const FrontContext& context, const RequesterPtr& requester, const Caller& caller,
                    const char* kind, ChangeWebhook change,
                    const std::function<void(const WebhookPage&)>& then);
}  // namespace settled
