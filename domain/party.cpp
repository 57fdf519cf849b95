#include "domain/party.hpp"

#include "domain/beneficiaries/bank_account.hpp"
#include "domain/written/written_amount.hpp"
#include "text/catalogue/files.hpp"
#include "text/catalogue/general.hpp"
#include "text/closest_name.hpp"
#include "text/encoding/hex.hpp"
#include "text/encoding/plain_text.hpp"
#include "text/encoding/unicode.hpp"
#include "text/encoding/utf8.hpp"
#include "text/words.hpp"

#include <algorithm>
#include <array>

namespace settled {
namespace {
constexpr std::array<std::string_view, 8> id_types{"MSISDN", "EMAIL",      "PERSONAL_ID", "BUSINESS",
                                                   "DEVICE", "ACCOUNT_ID", "IBAN",        "ALIAS"};
static_assert(id_types.size() == static_cast<std::size_t>(IdType::ALIAS) + 1);
constexpr std::size_t party_id_max = 128;  // FSPIOP, PartyIdentifier

/// "Personal ID" as "personalid".
std::string letters_of(std::string_view text) {
  std::string letters;
  for (const std::string& word : folded_words(text)) letters += word;
  return letters;
}

}  // namespace

std::string_view to_string(IdType type) { return id_types.at(static_cast<std::size_t>(type)); }

Result<IdType> id_type_from(std::string_view text) {
  if (const auto type = named<IdType>(id_types, text)) return *type;
  const auto letters = letters_of(text);
  constexpr std::array<std::string_view, 5> phone{"phone", "phonenumber", "telephone", "tel", "mobile"};
  if (std::ranges::count(phone, letters) > 0) return IdType::MSISDN;
  for (std::size_t i = 0; i < id_types.size(); ++i)
    if (letters == letters_of(id_types[i])) return static_cast<IdType>(i);
  return Refusal{Errc::invalid_value, "", say_file("no_id_type", excerpt(text)),
                 verbatim(listed({id_types.begin(), id_types.end()}))};
}

std::string PartyId::text() const { return id.empty() ? id : std::string(to_string(type)) + '/' + id; }

std::string PartyId::masked() const {
  const std::size_t shown = type == IdType::EMAIL || id.size() < 8 ? 0 : 4;
  return PartyId{type, std::string(id.size() - shown, '*') + id.substr(id.size() - shown)}.text();
}

std::uint64_t PartyId::number() const { return stable_hash(text()) >> 2U | std::uint64_t{1} << 62U; }

PartyId recorded_party_id(std::string_view text) {
  const auto slash = text.find('/');
  const auto type = slash == text.npos ? std::nullopt : named<IdType>(id_types, text.substr(0, slash));
  return type && type != IdType::MSISDN ? PartyId{*type, std::string(text.substr(slash + 1))} : PartyId{};
}

Result<PartyId> party_id_from(IdType type, std::string_view id) {
  const auto refuse = [&](Text detail, Text allowed) {
    return Refusal{Errc::invalid_value, "", std::move(detail), std::move(allowed)};
  };
  if (shortened_number(id)) return refuse(say("amount_shortened", excerpt(id)), say_file("text_format"));
  PartyId party{type, std::string(without_outer_blanks(id))};
  if (type == IdType::IBAN) {
    auto iban = iban_from(id);
    if (!iban) return std::move(iban.refusal());
    party.id = std::move(iban->text);
  }
  // A script has taken it for a number, so its first zeros are lost, too.
  if (party.id.ends_with(".0") && all_digits(std::string_view(party.id).substr(0, party.id.size() - 2)))
    return refuse(say_file("id_as_number", excerpt(id)), say_file("text_format"));
  // The id becomes a part of a URL at the scheme.
  if (party.id.empty() || party.id.size() > party_id_max || !visible_ascii(party.id) ||
      party.id.find_first_of("/?#%\\") != party.id.npos || party.id.starts_with('.') ||
      (type == IdType::EMAIL && party.id.find('@') == party.id.npos))
    return refuse(say_file("no_party_id", excerpt(id), to_string(type)),
                  say_file("party_id_form", party_id_max));
  return party;
}
}  // namespace settled
