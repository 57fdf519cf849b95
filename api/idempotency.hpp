// Orders and fundings as a client has asked for them, and the digest that tells whether a repeated key stands
// for the same request. One key over two fronts is one payment.
#pragma once
#include "domain/settlements/netting.hpp"
#include "messages/operating.hpp"
#include "messages/settling.hpp"
#include "security/digest.hpp"

namespace settled {

struct OrderIn {
  SettlementOrder order;
  std::string asked_date;       // settlement_date as it was given; the order's own is today's where there was
                                // none, and none where it was past and past_date is "today"
  std::string idempotency_key;  // of an element of a batch; empty when it carries none
  std::string former_key = {};  // of an element: see NewSettlement
  std::string asked_obligation = {};  // obligation_id as it was given, if blanks stood around it
};
/// Notes what the client has written, and gives an order without a date that of `today` (YYYY-MM-DD).
void note_as_asked(OrderIn& in, std::string_view obligation_id, std::string_view today);

/// Is this a key that we take: 1 to 255 visible ASCII characters?
bool valid_idempotency_key(std::string_view key);
/// In a header, a key may stand in quotes.
std::string_view unquoted_key(std::string_view key);

inline constexpr std::size_t batch_orders_max = 1000;

/// What errors of an order of a batch point to: "/orders/3", for a bare array too.
std::string order_pointer(std::size_t index);

/// Of an order of a batch that has no key of its own.
std::string key_in_batch(const std::string& batch_key, std::size_t index);

struct FundingIn {
  Money amount;
  std::string reference, value_date;  // may be empty
};

/// What makes two requests under one idempotency key the same request: SHA-256 over the route's kind and
/// the values of all fields, one per line in a fixed order. So blanks, the order of fields, "150.5" or
/// 150.50, and defaults left out or written make no difference; nor does it matter whether an order came
/// alone or in a batch. A settlement_date that was left out stays left out (an empty line), and one that is
/// past by now is still the one that was asked for: a retry after midnight is the same request.
Digest order_digest(const OrderIn& in);
/// Of a payment over operators, or of its refund. `refund_of`: the id that the client has named.
Digest payment_digest(const SettlementOrder& order, std::string_view refund_of = {});
/// Of a payout, or of the replay of a dead letter.
Digest payout_digest(const SettlementOrder& order);
Digest own_transfer_digest(const SettlementOrder& order);
/// Of a transfer or its refund. A transfer_id that serves as the `key` is no part of it.
Digest transfer_digest(const SettlementOrder& order, std::string_view key);
/// False if the order of members cannot matter in this JSON text.
inline bool has_several_members(std::string_view metadata) { return metadata.find(',') != metadata.npos; }
/// The order as the intake takes it. `digest_of` is one of the three above.
NewSettlement with_digest(std::string key, SettlementOrder order, const std::string& trace_id,
                          const auto& digest_of) {
  NewSettlement fresh{std::move(key), digest_of(order), std::move(order), trace_id};
  if (has_several_members(fresh.order.metadata))
    fresh.digest_with = [asked = fresh.order, digest_of](const std::string& metadata) mutable {
      asked.metadata = metadata;
      return digest_of(asked);
    };
  return fresh;
}
/// As order_digest; the account is part of the request.
Digest funding_digest(AccountId account, const FundingIn& in);
Digest netting_digest(const std::vector<Obligation>& obligations);
/// Of the window as it was asked for; in which order it names its banks makes no difference.
Digest netting_digest(const NettingWindow& window);

}  // namespace settled
