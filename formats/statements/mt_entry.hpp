// The two fields of an entry in MT940, MT942 and MT950: the line :61:, and the information :86: about it.
#pragma once
#include "formats/statements/mt_fields.hpp"
#include "formats/statements/statement_builder.hpp"

namespace settled {

/// Nothing if its direction or its amount cannot be read. The builder gets all problems.
std::optional<BankEntry> read_mt_entry(const MtField& field, StatementBuilder& builder);

/// Adds references, counterparty and text. It knows the subfields "?20" of German and Polish banks, and the
/// codes "/EREF/" of SWIFT. Anything else is the entry's text. `lines` has \n between them.
void read_mt_information(std::string_view lines, BankEntry& entry);

/// A text of several lines as one. A line that the bank has wrapped goes on without a blank.
std::string mt_free_text(std::string_view lines);
/// The amount after "/CHGS/", if it is in this currency.
std::optional<BankAmount> mt_charges(std::string_view text, std::string_view currency);

}  // namespace settled
