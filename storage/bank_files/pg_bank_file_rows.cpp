#include "storage/bank_files/pg_bank_file_rows.hpp"

#include "security/digest.hpp"
#include "storage/rows/pg_settlement_row.hpp"
#include "text/encoding/hex.hpp"

namespace settled {

const std::string select_bank_files =
    "select f.id, f.connector, f.incoming, f.format, f.name, f.message_id, f.state, f.sha256, f.size, "
    "f.payments, f.uploads, f.address, f.problem, f.statement, f.created_at, f.delivered_at from bank_files "
    "f ";

Digest hash_of(const BankFile& file) {
  Digest hash{};
  ensure(read_hex(file.sha256, hash), "a file has its hash");
  return hash;
}

std::string stored_problem(const Text& problem) {
  const auto stored = problem.stored();
  return stored.empty() ? problem.in(Lang::en) : stored;
}

std::vector<BankFile> bank_files_from(const pqxx::result& rows) {
  std::vector<BankFile> files;
  for (const auto& row : rows) {
    const auto text = [&](const char* name) { return std::string(row[name].c_str()); };
    const auto number = [&](const char* name) { return row[name].as<std::int64_t>(); };
    files.push_back({{uuid_in(row["id"])},
                     text("connector"),
                     row["incoming"].as<bool>(),
                     text("format"),
                     text("name"),
                     text("message_id"),
                     file_state_from(text("state")).value(),
                     text("sha256"),
                     number("size"),
                     number("payments"),
                     number("uploads"),
                     text("address"),
                     Text::from_stored(text("problem")).value_or(verbatim(text("problem"))),
                     uuid_in(row["statement"]),
                     micros_from(text("created_at")),
                     row["delivered_at"].is_null() ? 0 : micros_from(text("delivered_at"))});
  }
  return files;
}

const std::string& filed_payment_columns() {
  static const std::string list = [] {
    std::string names;
    for (const auto& column : columns_of_settlements()) names.append("s.").append(column.name).append(", ");
    return names +
           "p.file_id, p.status, p.code, p.words, p.bank_reference, p.recall_action, p.recall_answer, "
           "p.recall_code";
  }();
  return list;
}

FiledPayment filed_payment_from(const pqxx::row& row) {
  const auto own = [&](std::size_t n) {
    return row[static_cast<pqxx::row::size_type>(columns_of_settlements().size() + n)];
  };
  return {settlement_from_row(row),
          {uuid_in(own(0))},
          filed_status_from(own(1).c_str()).value_or(FiledStatus::filed),
          own(2).c_str(),
          own(3).c_str(),
          own(4).c_str(),
          !own(5).is_null(),
          own(6).c_str(),
          own(7).c_str()};
}

std::string select_filed_payments() {
  return "select " + filed_payment_columns() +
         " from bank_file_payments p, lateral (select * from settlement_transactions where id = "
         "p.settlement_id offset 0) s ";
}

std::vector<FiledPayment> filed_payments_from(const pqxx::result& rows) {
  std::vector<FiledPayment> payments;
  payments.reserve(rows.size());
  for (const auto& row : rows) payments.push_back(filed_payment_from(row));
  return payments;
}

std::optional<std::string> bytes_of_bank_file(pqxx::transaction_base& tx, const BankFile& file,
                                              FileCipher& cipher) {
  const auto row = tx.exec_params1("select content from bank_files where id = $1", to_string(file.id.uuid));
  if (row[0].is_null()) return std::nullopt;
  const auto stored = pqxx::binarystring(row[0]).str();
  const auto size = static_cast<std::size_t>(file.size);
  auto bytes = cipher
                   .content_of([&](std::size_t at, std::size_t count) { return stored.substr(at, count); },
                               size, hash_of(file))
                   .read(0, size);
  ensure(sha256(bytes) == hash_of(file), "a file is as it was written");
  return bytes;
}
}  // namespace settled
