// Operators of mobile wallets, such as MTN MoMo in Ghana. Their codes stand where banks have their BIC: in
// the `banks` of a connector, and in the nostro account that has our money there (the float).
#pragma once
#include "domain/money.hpp"
#include "domain/phone.hpp"
#include "domain/records/record.hpp"

#include <cstdint>
#include <limits>
#include <string>
#include <vector>

namespace settled {

struct Operator {
  std::string code;  // "MTN-GH"
  std::string title;
  Currency currency;
  std::string country;  // the country code of its numbers, "233"; empty: of every country
  /// How its numbers begin, after the country code. A hint: people keep their number when they change the
  /// operator. None: it reaches the numbers of all operators.
  std::vector<std::string> prefixes;
  std::int64_t min = 1, max = std::numeric_limits<std::int64_t>::max();  // of one payment, in minor units
  std::int64_t flat_cost = 0, per_million_cost = 0;                      // what a payment costs us
  /// Its daily pause, in minutes after midnight UTC. Equal: it works day and night.
  int cut_off = 0, opens = 0;
};
/// The instant payments of all UEMOA. They reach aliases, and no phone numbers.
inline constexpr const char* pi_spi_code = "PISPI-WA";

/// True from its cut-off until it opens again.
bool after_cut_off(const Operator& one, Micros now);

/// Records of this type change the operators that the program knows from the start, and add others.
extern const RecordType operator_type;
/// Those that hold at this time.
std::vector<Operator> operators(const Records& records, Micros now);

/// How well a number fits to an operator, in thousandths: 1000 it begins like its numbers, 500 the operator
/// reaches the numbers of others, too, 0 the number was another operator's first. Nothing: another country.
std::optional<int> fit(const Operator& one, PhoneNumber phone);

/// True for our accounts at pawaPay, which is told the provider with each payment.
bool is_aggregator(std::string_view operator_code);
/// True if this operator pays the number's wallet at this provider, and not at another one. A scheme finds
/// the wallet by itself, and is taken to find that of the network which has issued the number.
bool reaches(const Operator& one, PhoneNumber phone, std::string_view provider);

}  // namespace settled
