#include "http/openapi/merchant_document.hpp"

#include "domain/refusal.hpp"
#include "http/openapi/openapi.hpp"

#include <nlohmann/json.hpp>

#include <array>
#include <vector>

namespace settled {
namespace {
using Document = nlohmann::ordered_json;

struct MerchantOperation {
  const char *group, *method, *path;
};
/// In the order of the page.
constexpr MerchantOperation merchant_operations[] = {
    {"Payments", "post", "payments/initiate"},
    {"Payments", "get", "payments/{id}"},
    {"Payments", "get", "payments"},
    {"Payments", "post", "payments/{id}/cancel"},
    {"Payments", "post", "payments/{id}/retry"},
    {"Payments", "post", "fees/quote"},
    {"Webhooks", "post", "webhooks"},
    {"Webhooks", "get", "webhooks"},
    {"Webhooks", "patch", "webhooks/{id}"},
    {"Webhooks", "delete", "webhooks/{id}"},
    {"Webhooks", "post", "webhooks/{id}/test"},
    {"Webhooks", "post", "webhooks/{id}/rotate"},
    {"Webhooks", "get", "webhooks/{id}/deliveries"},
    {"Webhooks", "post", "webhooks/{id}/resend"},
    {"Webhooks", "get", "webhook-events"},
    {"Refunds", "post", "refunds"},
    {"Refunds", "get", "refunds/{id}"},
    {"Refunds", "get", "refunds"},
    {"Checkout", "post", "payment-tokens"},
    {"Checkout", "post", "checkout"},
    {"Payouts", "post", "payouts"},
    {"Payouts", "get", "payouts/{id}"},
    {"Payouts", "get", "payouts"},
    {"Payouts", "post", "payouts/{id}/cancel"},
    {"Your money", "get", "accounts"},
    {"Your money", "get", "accounts/{id}/statement"},
    {"Your money", "get", "merchants/{name}/settlements"},
    {"Your money", "get", "merchant-settlements/{id}/lines"},
    {"Your money", "get", "merchants/{name}/fees"},
    {"Keys", "post", "keys/{name}/rotate"},
};

/// It is Markdown, and SERVER stands for the server's address.
constexpr std::string_view merchant_introduction =
    R"(Collect from your customers' mobile wallets, hear of it by webhook, and give money back.

```sh
URL=SERVER KEY=…   # the key that your payment institution has given you
WALLET=$(curl -s "$URL/api/v1/accounts" -H "Authorization: Bearer $KEY" | jq -r '.data[0].id')
```

**1. Collect 5,000 XOF.** The customer approves it on the phone. Store the `Idempotency-Key` before you call, and send the same one with each retry. Then nobody is charged twice.

```sh
PAYMENT=$(curl -s "$URL/api/v1/payments/initiate" -H "Authorization: Bearer $KEY" -H 'Idempotency-Key: order-1042' -H 'Prefer: wait=30' \
  --json '{"type": "collect", "amount": "5000", "currency": "XOF", "payer_msisdn": "+2250555501234", "account": "'$WALLET'"}' | jq -r .id)
```

**2. Get a webhook** when a payment or a refund ends. The answer has the secret that signs each delivery, as Standard Webhooks describes.

```sh
curl -s "$URL/api/v1/webhooks" -H "Authorization: Bearer $KEY" \
  --json '{"url": "https://shop.example.com/events", "types": ["payment.*", "refund.*"]}'
```

**3. Refund 1,000 XOF of it.**

```sh
curl -s "$URL/api/v1/refunds" -H "Authorization: Bearer $KEY" -H 'Idempotency-Key: refund-1042' -H 'Prefer: wait=30' \
  --json '{"payment": "'$PAYMENT'", "amount": "1000"}'
```

- `outcome` says what has become of the money. If it is `pending` or `in_doubt`, wait, and do not order the payment again.
- Amounts are decimal text, times are UTC, and errors are problem documents (RFC 9457).
- A list has `data` and `next_cursor`. Read on until that is null.
- Answers have further members for other programs. Ignore what this document does not name.

For Node.js, `npm install SERVER/api/pages/settled-client.tgz` gives you a typed client that retries safely and checks webhooks.
)";

void remove_member(Document& schema, const char* member) {
  schema.at("properties").erase(member);
  if (schema.contains("required")) std::erase(schema.at("required").get_ref<Document::array_t&>(), member);
}

/// `outcome` replaces the older words for the state, and the legs are the institution's business.
void keep_one_state(Document& schema) {
  if (!schema.is_object() || !schema.contains("properties") || !schema.at("properties").contains("outcome"))
    return;
  for (const char* older : {"status", "state", "stage", "in_doubt", "final", "transfer_id", "job_id", "legs"})
    remove_member(schema, older);
}

/// Copies each component to which `node` refers into `own`, with those to which it refers in turn.
void copy_components(const Document& node, const Document& whole, Document& own) {
  if (node.is_object() && node.contains("$ref")) {
    const Document::json_pointer target(node.at("$ref").get<std::string>().substr(1));
    if (!own.contains(target)) {
      Document component = whole.at(target);
      keep_one_state(component);
      own[target] = component;
      copy_components(component, whole, own);
    }
  }
  if (node.is_structured())
    for (const Document& below : node) copy_components(below, whole, own);
}

Document cut_out_of_whole() {
  const auto whole = Document::parse(openapi_document());
  Document paths, webhooks = whole.at("webhooks");
  for (const auto& [group, method, path] : merchant_operations) {
    const auto pattern = "/api/v1/" + std::string(path);
    Document& operation = paths[pattern][method] = whole.at("paths").at(pattern).at(method);
    ensure(!operation.contains("deprecated"), "a merchant is shown no deprecated operation");
    operation["tags"] = {group};
    // Its example is for the sandbox.
    const auto description = operation.at("description").get<std::string>();
    operation["description"] = description.substr(0, description.find("\n\n"));
    if (operation.contains("parameters"))
      std::erase(operation.at("parameters").get_ref<Document::array_t&>(),
                 Document{{"$ref", "#/components/parameters/status"}});
  }
  webhooks["event"]["post"]["tags"] = {"Webhooks"};
  Document own{{"openapi", whole.at("openapi")},
               {"info", {{"title", "settled for merchants"}, {"version", "1"}}},
               {"paths", paths},
               {"webhooks", webhooks},
               {"components", {{"securitySchemes", whole.at("components").at("securitySchemes")}}}};
  copy_components(Document::array({paths, webhooks}), whole, own);
  return own;
}
}  // namespace

std::string merchant_document(const std::string& server) {
  static const Document without_server = cut_out_of_whole();
  constexpr std::string_view slot = "SERVER";
  std::string introduction(merchant_introduction);
  for (auto at = introduction.find(slot); at != introduction.npos;
       at = introduction.find(slot, at + server.size()))
    introduction.replace(at, slot.size(), server);
  Document own = without_server;
  own["info"]["description"] = introduction;
  own["servers"] = Document::array({{{"url", server}}});
  return own.dump();
}
}  // namespace settled
