// Files of payments and their rows, as the API shows them.
#pragma once
#include "http/json/body.hpp"
#include "http/json/shape.hpp"
#include "messages/bulk.hpp"

#include <string>

namespace settled {

void bulk_shape(Shape out, const BulkView& view, Lang lang);
void bulk_item_shape(Shape out, const BulkItem& item, const BulkJob& job, Lang lang);

/// The operator that has the payment, or that will get it.
const std::string& operator_of(const BulkItem& item);
/// The error in sentences, with the title that the file gives its column.
std::string message_of(const BulkError& error, const BulkJob& job, Lang lang);
/// The fields `repeat_of` and `allow_matches_up_to` of the approval of a payroll.
std::optional<std::vector<BulkId>> read_repeat_of(Body& in);
SettlementId read_allow_matches_up_to(Body& in);

}  // namespace settled
