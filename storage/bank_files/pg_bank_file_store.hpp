// The files of one connector in PostgreSQL.
#pragma once
#include "domain/bank_files/bank_file_store.hpp"
#include "security/secrets/file_cipher.hpp"
#include "storage/database_url.hpp"

#include <memory>

namespace settled {

/// The session is opened when it is needed.
std::unique_ptr<BankFileStore> pg_bank_file_store(DatabaseUrl database, std::string connector,
                                                  std::shared_ptr<FileCipher> cipher);
}  // namespace settled
