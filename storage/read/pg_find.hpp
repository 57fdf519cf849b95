// Finds anything by a text that a person has: from a customer, a statement or the log.
#pragma once
#include "messages/reading.hpp"

#include <pqxx/dbtransaction>

namespace settled {

/// Looks where a text of this form can be, one place after another. A place that takes too long is left, and
/// the answer says that there may be more.
FoundThings find_text(pqxx::dbtransaction& tx, const FindText& question);

}  // namespace settled
