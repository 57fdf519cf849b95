// The errors with which our actors answer in place of a message.
#pragma once

#include <caf/sec.hpp>

namespace settled {

/// The books checker has no database. That is no sign of a wrong ledger.
inline constexpr auto database_away = caf::sec::cannot_connect_to_node;
/// An error of ledger/commit/ledger_writer: this request fails by itself, and the writer goes on.
inline constexpr auto not_recorded = caf::sec::invalid_argument;
/// The error of a search that would have to read too many rows. Searches are all questions about many rows.
inline constexpr auto search_too_long = caf::sec::unavailable_or_would_block;
/// The error of a question about rows that have left for the archive.
inline constexpr auto in_archive = caf::sec::end_of_stream;
/// The error of a question that the database has refused, and will refuse again.
inline constexpr auto query_is_faulty = caf::sec::bad_function_call;

}  // namespace settled
