// Whether our floats at the operators can pay a whole payroll.
#pragma once
#include "messages/bulk.hpp"

#include <pqxx/pqxx>

namespace settled {

/// Refuses the approval if a float cannot pay its rows and the operator's fees on them. The fees that the
/// operator has probably taken since its last statement count against the float too.
std::optional<Refusal> refuse_short_float(pqxx::transaction_base& tx, const BulkJob& job,
                                          const ChangeBulk& approval);

}  // namespace settled
