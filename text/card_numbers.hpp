// Masks the numbers of payment cards in what people write: "4111 11** **** 1111".
//
// A number is a card's if it has an issuer's prefix, that issuer's length and a right check digit. One
// account number in ten that begins alike has all three. So a number stays if its place says that it is
// something else: inside an id or an IBAN, behind a word such as "account", or in a member with such a name.
#pragma once
#include <string>
#include <string_view>

namespace settled {
std::string without_card_numbers(std::string text);

/// The same for the values of a JSON text. A masked number becomes a string.
std::string json_without_card_numbers(std::string json);

/// True for the name of a field that holds an id or an account number: "order_id", "creditorAccount", "IBAN".
bool names_an_id(std::string_view name);
}  // namespace settled
