// What the words in a statement's sheet can mean. No word decides alone that a row is no line.
#pragma once
#include "domain/statements/sheet_mapping.hpp"
#include "formats/sheets/sheet.hpp"

namespace settled {

/// Both take a word_key. Nothing: a word that we do not know.
std::optional<EntryStatus> status_named(std::string_view key);
std::optional<Direction> direction_named(std::string_view key);
/// True for "Failed", "En attente" and "Transaction annulée".
bool says_not_booked(std::string_view cell);
/// True for "Code statut", "Success" and "Error message".
bool says_status(std::string_view title);
/// The wallet of an account that needs no name of its own: "Normal".
bool is_main_wallet(std::string_view cell);

/// "Solde initial : 5 000" in one cell, or in two.
struct Labelled {
  std::string_view label;
  SheetCell value;
};
Labelled labelled_at(const SheetRow& row, std::size_t place);

/// A cell that may say that its row is a balance or a total.
struct RowLabel {
  enum class Says : std::uint8_t {
    nothing,
    total_among_words,  // "TOTAL SENEGAL"
    total,              // "Total des mouvements"
    balance,            // "Solde", "Report"
    balance_of_a_day,   // "Solde au 31/12/2026"
    opening,
    closing,
  };
  Says says = Says::nothing;
  std::size_t place = 0;
  bool may_be_a_name = false;  // it is one word

  bool is_total() const { return says == Says::total || says == Says::total_among_words; }
  bool is_balance() const { return says >= Says::balance; }
};
/// Of the words before a colon.
RowLabel::Says label_in(std::string_view cell);
/// The cell that says most.
RowLabel label_of(const SheetRow& row);

}  // namespace settled
