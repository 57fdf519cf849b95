#include "storage/history/pg_archive_files.hpp"

#include "security/hmac.hpp"
#include "storage/pg/pg_array.hpp"
#include "storage/pg/pg_columns.hpp"
#include "storage/rows/pg_period.hpp"
#include "telemetry/failpoint.hpp"
#include "text/encoding/utf8.hpp"

#include <fmt/format.h>
#include <pqxx/pqxx>

namespace settled {

std::vector<ListedFile> files_of_archive_folder(const std::string& database_url) {
  const auto db = pg_connect(database_url, PgServer::any);
  pqxx::nontransaction session(*db);
  if (session.exec1("select to_regclass('archive_files')")[0].is_null()) return {};
  std::vector<ListedFile> files;
  // Only a bucket gives a file a version.
  for (const auto& row : session.exec(R"(
         select content, name, size, sha256 from archive_files f
         where archive is not null and version = '' and purged_at is null and name !~ '/'
           and to_jsonb(f) ->> 'found_for_purge' is distinct from 'true'
         order by name)"))
    files.push_back({row[0].c_str(), row[1].c_str(), row[2].as<std::size_t>(), row[3].c_str()});
  return files;
}

ArchiveFiles::ArchiveFiles(const DatabaseUrl& url, ArchiveRules rules, Micros now)
    : db_(pg_connect(url)), rules_(std::move(rules)), now_(now) {
  if (!rules_.encrypt_for.empty()) recipient_.emplace(rules_.encrypt_for);
}

ArchiveFiles::Export ArchiveFiles::begin_export(const std::string& month, Micros month_ends) {
  const auto first = pqxx::nontransaction(*db_).exec_params1(
      "select least(min(made_at), $2) from archive_files where archive is null and purged_at is null and "
      "starts_with(name, $1)",
      month, rfc3339(now_));
  return {month + '-' + random_hex(4), month_ends, micros_from(first[0].c_str())};
}

std::optional<ListedFile> ArchiveFiles::left_by_failed_export(const std::string& source) {
  const auto rows = pqxx::nontransaction(*db_).exec_params(
      "select content, name, size, sha256, source from archive_files where archive is null and purged_at is "
      "null and version <> ''");
  for (const auto& row : rows)
    if (row[4].c_str() == hmac_sha256_hex(rules_.secret, source + row[3].c_str())) try {
        read_again(row[1].c_str());
        return ListedFile{row[0].c_str(), row[1].c_str(), row[2].as<std::size_t>(), row[3].c_str()};
      } catch (const std::runtime_error&) {
        if (!rules_.keep_going()) throw;  // otherwise it is in a former bucket
      }
  return std::nullopt;
}

ListedFile ArchiveFiles::put(const Export& of, const std::string& content, int part,
                             const std::string& plain) {
  const bool encrypts = recipient_ && content == "details";
  const auto source = sha256_hex(plain) + (encrypts ? recipient_->fingerprint() : "");
  if (auto left = left_by_failed_export(source)) return std::move(*left);

  const std::string bytes = encrypts ? recipient_->encrypted(plain) : plain;
  ListedFile file{content, "", bytes.size(), sha256_hex(bytes)};
  file.name =
      content == "manifest" ? of.name + ".manifest" : fmt::format("{}.{}.{:05}.zst", of.name, content, part);
  if (encrypts) file.name += PgpRecipient::suffix;
  // A bucket takes no lock that has ended.
  const Micros until =
      std::max(of.month_ends + micros(content == "details" ? rules_.anonymous_after : rules_.retain),
               now_ + micros(std::chrono::days(1)));
  pqxx::nontransaction(*db_).exec_params(
      "insert into archive_files (name, content, size, sha256, locked_until, made_at, source) values ($1, "
      "$2, $3, $4, $5, $6, $7)",
      file.name, content, file.size, file.sha256, rfc3339(until), rfc3339(of.made_at),
      hmac_sha256_hex(rules_.secret, source + file.sha256));
  const auto version = rules_.store->put(file.name, bytes, until);
  failpoint("after_archive_file");
  pqxx::nontransaction(*db_).exec_params("update archive_files set version = $2 where name = $1", file.name,
                                         version);
  read_again(file.name);
  return file;
}

void ArchiveFiles::read_again(const std::string& name) {
  if (!rules_.keep_going()) throw std::runtime_error("settled stops");
  pqxx::nontransaction session(*db_);
  const auto file =
      session.exec_params1("select version, size, sha256 from archive_files where name = $1", name);
  try {
    if (sha256_hex(rules_.store->get(name, file[0].c_str(), file[1].as<std::size_t>())) != file[2].c_str())
      throw std::runtime_error("it has other bytes than were written");
  } catch (const std::runtime_error& e) {
    throw std::runtime_error("the archive's file " + name + " cannot be read back: " + e.what());
  }
  session.exec_params("update archive_files set checked_at = now() where name = $1", name);
}

int ArchiveFiles::read_some_again() {
  const auto files = pqxx::nontransaction(*db_).exec(R"(
    select name from (select name, checked_at, sum(size) over (order by checked_at) as so_far, sum(size) over () as whole
                      from archive_files where archive is not null and due_since is null) files
    where so_far <= greatest(whole / 30, 2 ^ 28) order by checked_at)");
  for (const auto& file : files) read_again(file[0].c_str());
  return static_cast<int>(files.size());
}

// A file must have been due for a week, so that a wrong clock or a mistyped setting can be corrected.
std::vector<std::string> ArchiveFiles::purge() {
  pqxx::nontransaction session(*db_);
  const auto now = rfc3339(now_);
  session.exec_params(R"(
    update archive_files f
    set due_since = case when a.ends + make_interval(days => case content when 'details' then $2::int else $3::int end) <= $1
                         then least(due_since, $1) end
    from archives a where a.seal = f.archive and purged_at is null)",
                      now, rules_.anonymous_after.count(), rules_.retain.count());
  const auto due = session.exec_params(R"(
    select name, version, archive is not null and not found_for_purge as must_be_there,
           archive is null and checked_at is null as may_be_unwritten
    from archive_files
    where purged_at is null and (archive is null or due_since + '7 days' <= $1) and (version = '' or locked_until < $1) order by name)",
                                       now);
  std::vector<std::string> names;
  for (const auto& file : due) {
    const std::string name = file[0].c_str();
    if (name.find('/') != name.npos)
      throw std::runtime_error("archive_files names a file outside the archive");
    if (file["must_be_there"].as<bool>() && !rules_.store->can_remove(name))
      throw std::runtime_error("the archive's file " + name +
                               " is not there, so it cannot be purged. Mount the archive's disk");
    session.exec_params("update archive_files set found_for_purge = true where name = $1", name);
    rules_.store->remove(name, file[1].c_str());
    if (file["may_be_unwritten"].as<bool>()) {
      session.exec_params("delete from archive_files where name = $1", name);
      continue;
    }
    session.exec_params("update archive_files set purged_at = $2 where name = $1", name, now);
    names.push_back(name);
  }
  return names;
}

std::size_t ArchiveFiles::count_strays() {
  PgArray names(PgArray::Of::text);
  for (const std::string& name : rules_.store->names())
    if (valid_utf8(name)) names.text(name);
  const auto strays = pqxx::nontransaction(*db_).exec_params(R"(
    select name, to_date(left(name, 7), 'YYYY-MM')
                 + make_interval(months => 1, days => case when name like '%.details.%' then $2::int else $3::int end) < $4 as due
    from (select unnest($1::text[]) except select name from archive_files where purged_at is null) stray(name)
    where name ~ '^2\d{3}-(0[1-9]|1[0-2])-[0-9a-f]+\.(manifest|ledger|details)' order by due desc, name)",
                                                             pqxx::binarystring(names.bytes()),
                                                             rules_.anonymous_after.count(),
                                                             rules_.retain.count(), rfc3339(now_));
  if (!strays.empty() && strays[0][1].as<bool>())
    throw std::runtime_error(
        fmt::format("the time of the archive's file {} is over, and this database does not know it, as after "
                    "a restore. Delete it yourself, in a bucket with its versions",
                    strays[0][0].c_str()));
  return strays.size();
}
}  // namespace settled
