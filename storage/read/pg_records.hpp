// The work lists. Each is a view (storage/views/), and each record is a JSON object with the view's columns.
#pragma once
#include "messages/operating.hpp"

#include <pqxx/pqxx>

namespace settled {
WorkItemPage read_records(pqxx::transaction_base& tx, const ListWorkItems& question);
GroupSums sum_records(pqxx::transaction_base& tx, const ListWorkItems& question);
}  // namespace settled
