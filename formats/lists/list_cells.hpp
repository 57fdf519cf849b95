// What the cells of a list's sheet give to an entry.
#pragma once

#include "domain/compliance/list_entry.hpp"

#include <string_view>

namespace settled {

/// Adds the birth dates of a cell. A date with two meanings has both, so that neither lowers a score. Returns
/// false if it is no date.
bool read_births(std::string_view cell, std::vector<std::string>& born);
/// Returns the aliases of a cell. A comma may stand between two aliases, or inside one: "TAL, Osman". Both
/// readings are listed.
std::vector<std::string> aliases_in(std::string_view cell);
/// Returns the names that follow a word such as "alias" in a remark, up to the end of its sentence.
std::vector<std::string> aliases_in_note(std::string_view note);
/// Adds the phone numbers of a cell. A number without a country code is added for each country in which it
/// can exist. Returns false if the cell has digits that are no number.
bool read_phones(std::string_view cell, std::vector<std::string>& aliases);
/// Adds the BICs of a cell. Returns false if it has none.
bool read_bics(std::string_view cell, std::vector<std::string>& aliases);
/// Returns the other ways in which a payment can have what the entry lists.
std::vector<std::string> other_forms_of(const ListEntry& entry);

}  // namespace settled
