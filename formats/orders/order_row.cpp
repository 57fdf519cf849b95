#include "formats/orders/order_row.hpp"

#include "text/encoding/hex.hpp"

#include <cstdint>

namespace settled {
namespace {
/// Tells the payments for one obligation apart. No other key contains "%+".
std::string instalment(const SettlementOrder& order) {
  if (!order.allow_repeat) return {};
  return "%+" + stable_hash_text(std::to_string(order.amount.minor) + '\n' + order.settlement_date + '\n' +
                                 order.payee.bank + '\n' + order.purpose + '\n' + order.metadata);
}
}  // namespace

std::string idempotency_key_of(const SettlementOrder& order, const std::string& payer_code) {
  constexpr char hex[] = "0123456789ABCDEF";
  const auto own = instalment(order);
  const std::size_t longest = 255 - own.size();
  std::string key = "obl:" + (payer_code.empty() ? order.payer.bank : payer_code) + ':';
  for (const char c : order.obligation_id) {
    const auto byte = static_cast<unsigned char>(c);
    // A '"' would make the key ambiguous in its header. '%' is our own escape character.
    if (byte > 0x20 && byte < 0x7F && c != '%' && c != '"') {
      key += c;
    } else {
      key += '%';
      key += hex[byte >> 4];
      key += hex[byte & 15];
    }
  }
  if (key.size() <= longest) return key + own;
  // The id has many letters that are not ASCII. Keep a beginning that people recognise, and add a hash of the
  // whole id. No other key contains "%~". If two ids ever had the same hash, the second order would be
  // refused, not paid.
  const auto number = stable_hash_text(order.obligation_id) +
                      stable_hash_text(std::string(order.obligation_id.rbegin(), order.obligation_id.rend()));
  auto head = key.substr(0, longest - number.size() - 2);
  if (const auto cut = head.find('%', head.size() - 2); cut != std::string::npos) head.resize(cut);
  return head + "%~" + number + own;
}
}  // namespace settled
