// The two sides that are compared: lines of the bank's statements, and entries of our account at that bank.
// An item keeps only what matching needs, so that millions fit into memory.
#pragma once
#include "domain/ids.hpp"
#include "domain/phone.hpp"
#include "domain/reconciliation/match_terms.hpp"

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace settled {

struct BankEntry;
struct EntryPart;

/// A hash of the other party's bank or phone number. 0: it is not known.
using PartyKey = std::uint64_t;
PartyKey party_key(std::string_view bank, std::string_view phone_or_account);
/// Both are banks, or both are phone numbers, and they differ.
constexpr bool other_parties(PartyKey a, PartyKey b) { return a != 0 && b != 0 && a != b && a % 2 == b % 2; }

struct OpenItem {
  std::int64_t id = 0;      // of a line; of an entry: its version
  std::int64_t amount = 0;  // in minor units; negative: out of our account
  PartyKey party = 0;
  DayNumber day = 0;
  std::uint32_t first_key = 0;
  std::uint32_t file = 0;  // entries of one file of payments have the same number; 0: none
  bool has_break = false;  // an open one. Known only if uploads are distrusted
  // Of a line.
  bool ours = false;       // it has a reference of our form, so no other payment can be meant
  bool described = false;  // it has another's reference, or names a party or an account
  bool reversal = false, charge = false, evidence = false;
  bool of_open_sale = false;  // It has the reference of a collection that has no entry yet.
  // Of an entry.
  bool funding = false;
  /// Its line counts no more, as one of an advice that the final statement lacks. Only evidence can match it.
  bool lacks_line = false;
  bool taken_back = false;  // that is because its file was taken back
};

struct OpenItems {
  struct Key {
    std::uint64_t hash = 0;  // of a reference
    std::uint32_t item = 0;
  };
  std::vector<OpenItem> items;
  std::vector<Key> keys;

  /// `references` are as LineClues has them.
  void add_line(OpenItem line, std::string_view references);
  /// Each reference is as it was written, or empty.
  void add_entry(const OpenItem& entry, std::initializer_list<std::string_view> references);
  void add_reference(std::uint32_t entry, std::string_view reference);
};

/// A bank may cut our reference to so many characters, as in the field :61: of MT940. They are still unique.
inline constexpr std::size_t short_reference_size = 16;

/// What a line says about the payment behind it.
struct LineClues {
  /// In capitals and without signs, with a blank between two. If it has references of ours, it has only
  /// those.
  std::string references;
  PartyKey party = 0;
  bool ours = false, described = false, reversal = false, charge = false;
};
LineClues clues_of(const BankEntry& entry);

/// A payment of ours in a line that the bank has booked as one sum.
struct LinePart {
  std::string reference;  // perhaps cut
  const EntryPart* part = nullptr;
};
/// Those with an amount. None if the line is one payment.
std::vector<LinePart> our_parts_of(const BankEntry& entry);

/// Only its letters and digits, in capitals: banks drop signs, and break a text into lines anywhere.
std::string bare_reference(std::string_view text);

/// The account of a participant that a payer has named: by its id, or by the number of its wallet.
struct NamedAccount {
  AccountId id = {};
  PhoneNumber phone = {};
  explicit operator bool() const { return id || phone; }
};
/// None if the text names several.
NamedAccount account_named_in(std::string_view text);

}  // namespace settled
