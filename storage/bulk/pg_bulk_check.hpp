// What the store does while a file is checked. messages/bulk.hpp says what each request means.
#pragma once
#include "messages/bulk.hpp"

#include <pqxx/transaction_base>

namespace settled {

BulkFound begin_bulk_check(pqxx::transaction_base& tx, const BeginBulk& q);
PayeesFound find_bulk_payees(pqxx::transaction_base& tx, const FindPayees& q);
Count keep_bulk_rows(pqxx::transaction_base& tx, const KeepBulkRows& q);
Count drop_bulk_job(pqxx::transaction_base& tx, const DropBulk& q);
BulkFound end_bulk_check(pqxx::transaction_base& tx, const EndBulkCheck& q);

}  // namespace settled
