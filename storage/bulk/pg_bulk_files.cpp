#include "storage/bulk/pg_bulk_files.hpp"

#include "storage/pg/pg_connect.hpp"

#include <pqxx/pqxx>

#include <memory>
#include <mutex>

namespace settled {
namespace {
constexpr std::size_t stored_piece = 1U << 20;

/// Remembers the last piece, because readers ask for smaller ones.
class StoredFile {
 public:
  StoredFile(std::string database_url, BulkId job) : database_url_(std::move(database_url)), job_(job) {}

  std::string read(std::size_t at, std::size_t count) {
    const std::lock_guard mine(busy_);
    std::string bytes;
    while (bytes.size() < count) {
      const auto from = at + bytes.size();
      load(from / stored_piece);
      ensure(from % stored_piece < piece_.size(), "a stored file has all its bytes");
      bytes.append(piece_, from % stored_piece, count - bytes.size());
    }
    return bytes;
  }

 private:
  void load(std::size_t n) {
    if (!piece_.empty() && n == loaded_) return;
    if (!db_) db_ = pg_connect(database_url_);
    pqxx::nontransaction tx(*db_);
    const auto row = tx.exec_params1("select bytes from bulk_files where job = $1::uuid and n = $2",
                                     to_string(job_.uuid), n);
    piece_ = pqxx::binarystring(row[0]).str();
    loaded_ = n;
  }

  const std::string database_url_;
  const BulkId job_;
  std::mutex busy_;
  std::unique_ptr<PgConnection> db_;
  std::string piece_;
  std::size_t loaded_ = 0;
};
}  // namespace

void insert_bulk_file(pqxx::transaction_base& tx, BulkId job, const FileBytes& content) {
  for (std::size_t at = 0; at < content.size(); at += stored_piece)
    tx.exec_params0("insert into bulk_files(job, n, bytes) values ($1::uuid, $2, $3)", to_string(job.uuid),
                    at / stored_piece, pqxx::binarystring(content.read(at, stored_piece)));
}

FileBytes::Read stored_bulk_file(const std::string& database_url, BulkId job) {
  return std::bind_front(&StoredFile::read, std::make_shared<StoredFile>(database_url, job));
}
}  // namespace settled
