#include "ledger/state/event_chain.hpp"

#include "security/digest.hpp"
#include "text/json/json_text.hpp"

#include <algorithm>

namespace settled {
namespace {
/// Adds `client` and `key` to a JSON object.
void name_cause(std::string& payload, const Caller* cause) {
  auto json = JsonObject::reopened(std::move(payload));
  const bool known = cause && !cause->client.empty();
  json.text("client", known ? cause->client : runtime_client);
  if (known) json.text_if_given("key", cause->key);
  payload = std::move(json).done();
}
}  // namespace

std::string event_text(const EventRow& event) {
  std::string text;
  text.reserve(event.payload.size() + event.kind.size() + 80);
  text += std::to_string(event.seq);
  text += '|';
  text += std::to_string(event.at);
  text += '|';
  text += event.kind;
  text += '|';
  text += to_string(event.subject);
  text += '|';
  text += event.payload;
  return text;
}

void EventChain::append(LedgerBatch& batch, Micros at, std::string_view kind, const Uuid& subject,
                        std::string payload) {
  name_cause(payload, batch.cause);
  EventRow event{
      .seq = ++seq_, .at = at, .kind = std::string(kind), .subject = subject, .payload = std::move(payload)};
  const auto text = event_text(event);
  hash_ = started_ ? sha256(hash_, text) : sha256(text);
  started_ = true;
  event.hash = hash_;
  batch.events.push_back(std::move(event));
}
}  // namespace settled
