// Reads rows of the table events.
#pragma once
#include "messages/views.hpp"

#include <pqxx/result>

namespace settled {

/// The list of a select, with its from clause. event_from_row reads its rows.
extern const char* const event_columns;
/// The same with the banks that may see the event.
extern const char* const event_columns_with_banks;
EventView event_from_row(const pqxx::row& row);

}  // namespace settled
