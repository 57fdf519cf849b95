#include "formats/statements/sheets/sheet_words.hpp"

#include "domain/written/written_amount.hpp"
#include "domain/written/written_date.hpp"
#include "formats/sheets/titles.hpp"
#include "text/encoding/unicode.hpp"
#include "text/words.hpp"

#include <algorithm>

namespace settled {
namespace {
using LabelSays = RowLabel::Says;
constexpr std::size_t label_bytes_max = 100;

/// A quick look, because nearly no cell is a label.
bool may_be_label(std::string_view cell) {
  const auto has_at = [cell](std::size_t at, std::string_view word) {
    return cell.size() - at >= word.size() && std::equal(word.begin(), word.end(), cell.begin() + at,
                                                         [](char a, char b) { return a == (b | ' '); });
  };
  if (cell.size() > label_bytes_max) return false;
  for (std::size_t at = 0; at < cell.size(); ++at) switch (cell[at] | ' ') {
      case 'b':
        if (has_at(at, "bal") || has_at(at, "b/") || has_at(at, "brought")) return true;
        break;
      case 'c':
        if (has_at(at, "cumul") || has_at(at, "c/") || has_at(at, "carried")) return true;
        break;
      case 'n':
        if (has_at(at, "nouveau")) return true;
        break;
      case 'r':
        if (has_at(at, "report")) return true;
        break;
      case 's':
        if (has_at(at, "solde") || has_at(at, "somme") || has_at(at, "sum")) return true;
        break;
      case 't':
        if (has_at(at, "tota")) return true;
        break;
      default:
        break;
    }
  return false;
}

bool is_filler(const std::string& word) {
  return listed_in("a account as at au compte d de des du en for l la le of on period periode the", word) ||
         all_digits(word) || month_named(word) || is_currency_word(word);
}

LabelSays balance_in(const std::vector<std::string>& words, std::string_view joined) {
  constexpr std::string_view of_opening =
      "ancien anterieur b beginning bf bfwd brought debut depart douverture initial opening ouverture "
      "precedent previous reporte starting veille";
  constexpr std::string_view of_closing =
      "c carried cf cfwd closing cloture end ending fin final nouveau reporter";
  constexpr std::string_view others =
      "actuel available bal balance book comptable crediteur current day debiteur disponible f forward fwd "
      "jour ledger mois month page report solde";
  if (listed_in("bf bd bfwd broughtforward anouveau", joined) || joined.starts_with("reportanouveau"))
    return LabelSays::opening;
  if (listed_in("cf cd cfwd carriedforward areporter", joined)) return LabelSays::closing;
  const auto is_known = [&](const std::string& word) {
    return listed_in(of_opening, word) || listed_in(of_closing, word) || listed_in(others, word) ||
           is_filler(word);
  };
  if (!any_listed("bal balance report solde", words) || !std::ranges::all_of(words, is_known))
    return LabelSays::nothing;
  if (any_listed(of_opening, words)) return LabelSays::opening;
  if (any_listed(of_closing, words)) return LabelSays::closing;
  return any_listed("as at au on", words) ? LabelSays::balance_of_a_day : LabelSays::balance;
}

LabelSays total_in(const std::vector<std::string>& words) {
  constexpr std::string_view totals = "cumul somme subtotal sum total totals totaux";
  constexpr std::string_view others =
      "activites amount capitaux credit credits daily day debit debits deposits echecs entrees general grand "
      "in jour journee mois montant month mouvement mouvements movements net operations out page paid "
      "sorties sous sub transactions withdrawals withdrawn";
  if (!any_listed(totals, words)) return LabelSays::nothing;
  const auto is_known = [&](const std::string& word) {
    return listed_in(totals, word) || listed_in(others, word) || is_filler(word);
  };
  return std::ranges::all_of(words, is_known) ? LabelSays::total : LabelSays::total_among_words;
}
}  // namespace

std::optional<EntryStatus> status_named(std::string_view key) {
  // French words end as their subject does.
  while (key.ends_with('e') || key.ends_with('s')) key.remove_suffix(1);
  if (key.empty()) return std::nullopt;
  if (listed_in("abouti book booked cleared complet completed comptabili effectu execut ok posted processed "
                "reussi settled "
                "succ succeeded successful termin trait valid",
                key))
    return EntryStatus::booked;
  if (listed_in("attent enattent encour inprogr pdng pending processing", key)) return EntryStatus::pending;
  if (listed_in("annul canceled cancelled declined echec echou expir expired fail failed failur refu refused "
                "rejected rejet unsuccessful",
                key))
    return EntryStatus::information;
  return std::nullopt;
}

std::optional<Direction> direction_named(std::string_view key) {
  if (listed_in("- d db dbit debit dr out rc sortie", key)) return Direction::debit;
  if (listed_in("+ c cr crdt credit entree in rd", key)) return Direction::credit;
  return std::nullopt;
}

bool says_not_booked(std::string_view cell) {
  const auto is_not_booked = [](const std::string& key) {
    return status_named(key).value_or(EntryStatus::booked) != EntryStatus::booked;
  };
  if (cell.size() > label_bytes_max) return false;
  const auto words = folded_words(cell);
  const auto denies = [](const std::string& word, const std::string& next) {
    return listed_in("non not pas", word) && (status_named(next) || listed_in("paid paye payee", next));
  };
  return is_not_booked(word_key(cell)) || std::ranges::any_of(words, is_not_booked) ||
         std::ranges::adjacent_find(words, denies) != words.end() ||
         any_listed("impaye impayee impayes insufficient insuffisant insuffisante uncleared unpaid", words);
}

bool says_status(std::string_view title) {
  const auto key = word_key(title);
  return key.find("statu") != key.npos || status_named(key) || says_not_booked(title) ||
         any_listed("erreur error etat outcome reponse response result resultat situation",
                    folded_words(title));
}

bool is_main_wallet(std::string_view cell) { return listed_in("main none normal principal", word_key(cell)); }

Labelled labelled_at(const SheetRow& row, std::size_t place) {
  const auto cell = plain_cell(row.cells[place].text);
  const auto colon = std::min(cell.rfind(':'), cell.size());
  Labelled found{cell.substr(0, colon),
                 {std::string(plain_cell(cell.substr(std::min(colon + 1, cell.size()))))}};
  while (plain_cell(found.value.text).empty() && ++place < row.cells.size()) found.value = row.cells[place];
  return found;
}

RowLabel::Says label_in(std::string_view cell) {
  cell = cell.substr(0, cell.rfind(':'));
  if (!may_be_label(cell)) return LabelSays::nothing;
  const auto words = folded_words(cell);
  const auto balance = balance_in(words, word_key(cell));
  return balance == LabelSays::nothing ? total_in(words) : balance;
}

RowLabel label_of(const SheetRow& row) {
  RowLabel label;
  for (std::size_t place = 0; place < row.cells.size(); ++place)
    if (const auto says = label_in(row.cells[place].text); says > label.says)
      label = {says, place, folded_words(row.cells[place].text).size() == 1};
  return label;
}

}  // namespace settled
