// The entries of a sanctions list, how they are stored, and what differs between two versions.
#pragma once

#include "domain/calendars/calendar.hpp"

#include <string>
#include <vector>

namespace settled {

inline constexpr std::size_t list_names_max = 600'000, entry_names_max = 1'000;
inline constexpr std::size_t listed_name_max = 500;  // characters

/// From this score on, two names may be those of one party.
inline constexpr int alike_score = 80;

enum class TextKind : std::uint8_t {
  name,       // of a person or a company; only these have near matches
  code,       // a BIC, a phone number or an account number
  free_text,  // a purpose or an address; it matches a listed name that it contains whole
};

struct ListEntry {
  std::string reference;  // the list's own, such as "QDi.001"
  std::string name;
  std::vector<std::string> aliases = {}, weak_aliases = {};
  /// Each is a day, a year, or a range of years: "1971-03-24", "1971", "1969/1973".
  std::vector<std::string> born = {};
  std::string note = {};  // why it is listed, and what else tells it from a namesake

  std::size_t names() const { return 1 + aliases.size() + weak_aliases.size(); }
  auto operator<=>(const ListEntry&) const = default;
};
/// True for a ship or an aircraft. The note of an entry of OFAC begins with its programmes and its type, as
/// in
/// "[IRAN] vessel". This form is stored, so it holds for lists that an earlier release has loaded too.
bool is_ship_or_aircraft(const ListEntry& entry);

/// Sorted, each once.
using ListEntries = std::vector<ListEntry>;
void put_in_order(ListEntries& entries);
std::size_t names_in(const ListEntries& entries);

enum class BirthFit : std::uint8_t { unknown, same_day, same_year, other_day, other_year };
BirthFit birth_fit(const ListEntry& entry, std::optional<Date> born);

/// One line of JSON for each entry.
std::string stored_form_of(const ListEntry& entry);
std::string stored_form_of(const ListEntries& entries);
ListEntries stored_entries(std::string_view lines);

struct ListChanges {
  /// References and names, for people.
  std::vector<std::string> added = {}, changed = {}, removed = {};
  ListEntries fresh = {};  // the added and the changed ones
  /// Old entries that hold a party which the new version may not: they are gone, have lost a name, or have
  /// other birth dates.
  ListEntries lost = {};
};
ListChanges changes_between(const ListEntries& before, const ListEntries& after);

}  // namespace settled
