// A list of banks as a clearing house publishes it: a sheet with a code, a BIC and perhaps a name in each
// row.
#pragma once
#include "domain/beneficiaries/bank_directory.hpp"
#include "formats/sheets/find_table.hpp"

namespace settled {

TableForm directory_form();

struct DirectorySheet {
  BankDirectory directory;
  std::vector<std::pair<std::size_t, Refusal>> wrong_rows = {};  // the first ones, by their numbers
  std::size_t without_bic = 0;  // such a bank cannot be paid, so its row is left out
};

/// The refusal is about the whole file.
Result<DirectorySheet> read_directory(const FileBytes& content, const FileChoices& choices,
                                      const std::string& country);
}  // namespace settled
