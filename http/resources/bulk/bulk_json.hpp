// Files of payments and their rows, as the API shows them.
#pragma once
#include "messages/bulk.hpp"

#include <string>

namespace settled {

void append_bulk(std::string& out, const BulkView& view, Lang lang);
void append_bulk_item(std::string& out, const BulkJob& job, const BulkItem& item, Lang lang);

/// The operator that has the payment, or that will get it.
const std::string& operator_of(const BulkItem& item);
/// The error in sentences, with the title that the file gives its column.
std::string message_of(const BulkError& error, const BulkJob& job, Lang lang);

}  // namespace settled
