// Questions about webhooks, to storage/webhooks/pg_webhook_store.
#pragma once
#include "domain/access/theft.hpp"
#include "domain/nettings/netting_run.hpp"
#include "domain/request_mark.hpp"
#include "domain/webhooks/webhook.hpp"
#include "messages/bulk.hpp"
#include "messages/hub.hpp"
#include "messages/page.hpp"
#include "messages/payments.hpp"
#include "messages/payouts.hpp"
#include "messages/transport/interface.hpp"

#include <variant>

namespace settled {

struct HubCaseView {
  HubCase one;
  HubPolicy policy;
};
/// What an event is about, as it is now. Nothing: it is a test, or the object is not there.
using EventObject =
    std::variant<std::monostate, Settlement, PaymentView, PayoutView, BulkView, HubCaseView, NettingRun>;

/// Another participant's webhook is not found.
struct OwnWebhook {
  WebhookId id;
  std::string only_owner;  // empty: the house, which sees all
};

/// Without an id it makes a new one. What is not given stays.
struct ChangeWebhook {
  OwnWebhook which = {};
  std::string participant = {}, client = {};  // of the request
  std::optional<std::string> url = {}, description = {};
  std::optional<WebhookState> state = {};
  std::optional<std::vector<std::string>> types = {};
  std::optional<int> overlap_hours = {};  // makes a new secret
  std::string key = {};                   // of the request
  RequestMark mark = {};                  // of the request for a new one
};
/// Removes the webhooks that these keys have made, and switches off those that they have changed.
struct EndWebhooksOfKeys {
  std::vector<MadeWithKey::StolenKey> keys;
  bool only_list = false;
};
/// The newest first; with an id, that one.
struct ListWebhooks {
  OwnWebhook which;
  Uuid before = {};
  int limit = 1;
  std::string shaped_by = {};  // only those that this client has made or changed, and all of them
};
struct WebhookPage : Page<Webhook> {
  std::string secret = {};  // if it is new
  Refusal refusal = {};
  bool replayed = false;  // an earlier request with this mark has made it
};

struct ListDeliveries {
  OwnWebhook which;
  std::string state;
  std::int64_t before = 0;
  int limit = 50;
};
struct QueueTestEvent {
  OwnWebhook which;
};
struct ResendDeliveries {
  OwnWebhook which;
  std::int64_t number = 0;  // 0: all that have failed
};
struct DeliveryPage : Page<WebhookDelivery, std::int64_t> {
  std::int64_t queued = 0;
  Refusal refusal = {};
};

struct ReadClientEvents {
  EventChoice choice;
  std::optional<std::int64_t> after;  // nothing: from now on
  int limit = 50;
};
struct ClientEventPage {
  std::vector<ClientEvent> events = {};
  std::vector<EventObject> objects = {};  // one for each
  std::int64_t next = 0;
  bool more = false;
  Refusal refusal = {};
};

/// Store to sender, after each commit that it must know of, also if that is in doubt.
struct WebhooksChanged {};
using WebhookSenderActor = caf::typed_actor<caf::reacts_to<WebhooksChanged>>;

using WebhookStoreActor = caf::typed_actor<
    caf::replies_to<ChangeWebhook>::with<WebhookPage>, caf::replies_to<ListWebhooks>::with<WebhookPage>,
    caf::replies_to<EndWebhooksOfKeys>::with<WebhookPage>,
    caf::replies_to<ListDeliveries>::with<DeliveryPage>, caf::replies_to<QueueTestEvent>::with<DeliveryPage>,
    caf::replies_to<ResendDeliveries>::with<DeliveryPage>,
    caf::replies_to<ReadClientEvents>::with<ClientEventPage>>;
}  // namespace settled
