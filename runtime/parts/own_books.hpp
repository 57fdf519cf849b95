// What other parts need of the house's own books.
#pragma once
#include "runtime/parts/context.hpp"
#include "storage/books/pg_bookkeeper.hpp"

namespace settled {

CoverSources cover_sources(PartContext& context);
/// With the bookkeeper. REQUIRES: ledger, intake, readers and reconciler run.
TreasurerActor start_treasurer(PartContext& context);

}  // namespace settled
