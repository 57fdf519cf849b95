// The bytes of the files of payments, as they were uploaded.
#pragma once
#include "domain/bulk/bulk.hpp"
#include "domain/bulk/file_bytes.hpp"

#include <string>

namespace pqxx {
class transaction_base;
}

namespace settled {

void insert_bulk_file(pqxx::transaction_base& tx, BulkId job, const FileBytes& content);
/// Reads from the database piece by piece, on a connection of its own. REQUIRES: the job has a file.
FileBytes::Read stored_bulk_file(const std::string& database_url, BulkId job);

}  // namespace settled
