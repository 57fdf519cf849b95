#include "formats/spreadsheet.hpp"

#include "text/catalogue.hpp"
#include "text/utf8.hpp"

#include <algorithm>
#include <array>
#include <utility>

namespace settled {
namespace {
struct Title {
  std::string_view words, field;
};
// Small letters without accents.
constexpr auto titles = std::to_array<Title>({
    {"obligation", "obligation_id"},
    {"obligation id", "obligation_id"},
    {"invoice", "obligation_id"},
    {"invoice number", "obligation_id"},
    {"reference", "obligation_id"},
    {"facture", "obligation_id"},
    {"numero de facture", "obligation_id"},
    {"n facture", "obligation_id"},
    {"no facture", "obligation_id"},
    {"from bank", "from_bank"},
    {"payer", "from_bank"},
    {"payer bank", "from_bank"},
    {"payeur", "from_bank"},
    {"banque payeur", "from_bank"},
    {"banque payeuse", "from_bank"},
    {"banque du payeur", "from_bank"},
    {"banque emettrice", "from_bank"},
    {"donneur d ordre", "from_bank"},
    {"to bank", "to_bank"},
    {"payee", "to_bank"},
    {"payee bank", "to_bank"},
    {"beneficiary", "to_bank"},
    {"beneficiary bank", "to_bank"},
    {"beneficiaire", "to_bank"},
    {"banque beneficiaire", "to_bank"},
    {"banque du beneficiaire", "to_bank"},
    {"banque destinataire", "to_bank"},
    {"amount", "amount"},
    {"montant", "amount"},
    {"somme", "amount"},
    {"currency", "currency"},
    {"devise", "currency"},
    {"monnaie", "currency"},
    {"date", "settlement_date"},
    {"settlement date", "settlement_date"},
    {"date de reglement", "settlement_date"},
    {"date de paiement", "settlement_date"},
    {"date d execution", "settlement_date"},
    {"priority", "priority"},
    {"priorite", "priority"},
    {"urgence", "priority"},
    {"method", "method"},
    {"methode", "method"},
    {"purpose", "purpose"},
    {"motif", "purpose"},
    {"objet", "purpose"},
    {"libelle", "purpose"},
    {"metadata", "metadata"},
    {"kind", "kind"},
    {"allow repeat", "allow_repeat"},
    {"instalment", "allow_repeat"},
    {"versement partiel", "allow_repeat"},
});

char32_t without_accent(char32_t c) {
  constexpr std::u32string_view with = U"àâäáãçéèêëíìîïñóòôöõúùûüÀÂÄÁÃÇÉÈÊËÍÌÎÏÑÓÒÔÖÕÚÙÛÜ",
                                plain = U"aaaaaceeeeiiiinooooouuuuaaaaaceeeeiiiinooooouuuu";
  static_assert(with.size() == plain.size());
  const auto at = with.find(c);
  return at == with.npos ? c : plain[at];
}

/// Without the blanks that separate thousands; some of them do not break a line.
std::string without_blanks(std::string_view cell) {
  std::string text(cell);
  for (const std::string_view blank : {" ", "\u00A0", "\u202F", "\u2009"})
    for (auto at = text.find(blank); at != text.npos; at = text.find(blank, at)) text.erase(at, blank.size());
  return text;
}

bool digits(std::string_view text) {
  return !text.empty() && text.find_first_not_of("0123456789") == text.npos;
}

/// Are there thousands between these signs, such as in "1,250,000"?
bool groups_of_three(std::string_view text, char sign) {
  const auto first = text.find(sign);
  if (first == 0 || first > 3 || first == text.npos || !digits(text.substr(0, first))) return false;
  for (text.remove_prefix(first); !text.empty(); text.remove_prefix(4))
    if (text.size() < 4 || text[0] != sign || !digits(text.substr(1, 3))) return false;
  return true;
}

std::string without(std::string text, char sign) {
  std::erase(text, sign);
  return text;
}

/// "150000.00" as "150000": a spreadsheet adds the zeros, also for money that has no cents.
std::string without_zero_cents(std::string text) {
  const auto point = text.find('.');
  if (point != text.npos && point + 1 < text.size() && text.find_first_not_of('0', point + 1) == text.npos)
    text.resize(point);
  return text;
}
}  // namespace

std::string plain_title(std::string_view title) {
  std::string words;
  bool gap = false;
  for (char32_t c : decode_utf8(title).value_or(U"")) {
    c = without_accent(c);
    if (c >= 'A' && c <= 'Z') c += 'a' - 'A';
    const bool part = (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9');
    if (part && gap && !words.empty()) words += ' ';
    gap = !part;
    if (part) words += static_cast<char>(c);
  }
  return words;
}

bool shortened_number(std::string_view cell) {
  if (cell.find_first_of("eE") == cell.npos) return false;
  const auto whole = without_blanks(cell);
  const std::string_view text = whole;
  const auto e = text.find_first_of("eE");
  if (e == text.npos || e == 0) return false;
  auto exponent = text.substr(e + 1);
  if (exponent.starts_with('+') || exponent.starts_with('-')) exponent.remove_prefix(1);
  return digits(exponent) && text.substr(0, e).find_first_not_of("0123456789.,") == text.npos;
}

std::string_view field_for_title(std::string_view title) {
  const auto words = plain_title(title);
  const auto* const at = std::ranges::find(titles, words, &Title::words);
  return at == titles.end() ? std::string_view() : at->field;
}

Result<std::string> amount_in_cell(std::string_view cell) {
  auto text = without_blanks(cell);
  if (shortened_number(text))
    return Refusal{Errc::invalid_value, "amount", say("amount_shortened", excerpt(cell)),
                   say("number_format")};
  const auto commas = std::count(text.begin(), text.end(), ','),
             points = std::count(text.begin(), text.end(), '.');
  if (commas > 0 && points > 0) {
    // The last sign separates the cents.
    const char decimal = text.rfind(',') > text.rfind('.') ? ',' : '.',
               thousands = decimal == ',' ? '.' : ',';
    const auto whole = text.substr(0, text.rfind(decimal));
    if (std::count(text.begin(), text.end(), decimal) != 1 || !groups_of_three(whole, thousands))
      return std::string(cell);
    text = without(std::move(text), thousands);
  } else if (commas > 1 || points > 1) {
    const char thousands = commas > 0 ? ',' : '.';
    if (!groups_of_three(text, thousands)) return std::string(cell);
    text = without(std::move(text), thousands);
  } else if (commas == 1 && groups_of_three(text, ',') && text.size() == cell.size()) {
    return Refusal{Errc::invalid_value, "amount",
                   say("amount_ambiguous", excerpt(cell), without(text, ','),
                       [&] {
                         auto decimal = text;
                         std::replace(decimal.begin(), decimal.end(), ',', '.');
                         return decimal;
                       }()),
                   say("amount_form")};
  } else if (points == 1 && groups_of_three(text, '.') && text.size() == cell.size()) {
    return text;  // "150.000" may be thousands. With its zeros, only a currency of three decimals takes it
  }
  std::replace(text.begin(), text.end(), ',', '.');
  return without_zero_cents(std::move(text));
}

std::string date_in_cell(std::string_view cell) {
  auto text = cell.substr(0, cell.find(' '));  // a spreadsheet may add the time 00:00
  const auto sign = text.find_first_of("/.-");
  if (sign == text.npos || sign > 2) return std::string(cell);
  const auto second = text.find(text[sign], sign + 1);
  if (second == text.npos) return std::string(cell);
  const auto day = text.substr(0, sign), month = text.substr(sign + 1, second - sign - 1),
             year = text.substr(second + 1);
  if (!digits(day) || !digits(month) || month.size() > 2 || !digits(year) ||
      (year.size() != 4 && year.size() != 2))
    return std::string(cell);
  const auto two = [](std::string_view part) {
    return std::string(2 - part.size(), '0') + std::string(part);
  };
  return (year.size() == 2 ? "20" : "") + std::string(year) + '-' + two(month) + '-' + two(day);
}

std::string priority_in_cell(std::string_view cell) {
  const auto words = plain_title(cell);
  for (const auto& [word, priority] :
       {std::pair("normale", "NORMAL"), {"haute", "HIGH"}, {"urgente", "URGENT"}})
    if (words == word) return priority;
  return std::string(cell);
}

std::string utf8_from_windows(std::string_view bytes) {
  // 0x80 to 0x9F; the other bytes are the code points of Latin-1.
  constexpr std::array<char32_t, 32> special{0x20AC, 0xFFFD, 0x201A, 0x0192, 0x201E, 0x2026, 0x2020, 0x2021,
                                             0x02C6, 0x2030, 0x0160, 0x2039, 0x0152, 0xFFFD, 0x017D, 0xFFFD,
                                             0xFFFD, 0x2018, 0x2019, 0x201C, 0x201D, 0x2022, 0x2013, 0x2014,
                                             0x02DC, 0x2122, 0x0161, 0x203A, 0x0153, 0xFFFD, 0x017E, 0x0178};
  std::string text;
  text.reserve(bytes.size() + bytes.size() / 8);
  for (const char byte : bytes) {
    const auto value = static_cast<unsigned char>(byte);
    append_utf8(text, value >= 0x80 && value < 0xA0 ? special.at(value - 0x80U) : char32_t{value});
  }
  return text;
}
}  // namespace settled
