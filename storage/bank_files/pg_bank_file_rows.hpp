// The rows of bank_files and bank_file_payments, for their store and their reader.
#pragma once
#include "domain/bank_files/bank_file.hpp"
#include "security/secrets/file_cipher.hpp"
#include "storage/pg/pg_results.hpp"

#include <pqxx/pqxx>

namespace settled {

/// "select … from bank_files f ".
extern const std::string select_bank_files;
std::vector<BankFile> bank_files_from(const pqxx::result& rows);
/// As the column `problem` has it.
std::string stored_problem(const Text& problem);

/// The columns that filed_payment_from reads, of a settlement `s` and its row `p` in bank_file_payments,
/// which may be null.
const std::string& filed_payment_columns();
FiledPayment filed_payment_from(const pqxx::row& row);
/// "select … from … ", of the payments that have such a row.
std::string select_filed_payments();
std::vector<FiledPayment> filed_payments_from(const pqxx::result& rows);

/// Nothing: they are not kept. Throws SecurityError.
std::optional<std::string> bytes_of_bank_file(pqxx::transaction_base& tx, const BankFile& file,
                                              FileCipher& cipher);

Digest hash_of(const BankFile& file);
}  // namespace settled
