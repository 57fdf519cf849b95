// A PostgreSQL for one test program: a private cluster in a temporary folder, with a new database for each
// test.
#pragma once
#include "postgres/private_postgres.hpp"
#include "storage/migrate.hpp"
#include "storage/pg/pg_connect.hpp"
#include "tests/prepared_data.hpp"

#include <pqxx/pqxx>

#include <filesystem>
#include <memory>
#include <string>
#include <unistd.h>
#include <utility>

namespace settled::tests {

/// The cluster of this test program. It starts with the first test that needs it.
class Cluster {
 public:
  static Cluster& instance() {
    static Cluster cluster;
    return cluster;
  }
  std::string make_empty_database() { return copy_database("template1"); }

  /// With our schema.
  std::string make_database() {
    if (!std::exchange(is_migrated_, true)) migrate(postgres_.database_url());
    return copy_database("settled");
  }
  PrivatePostgres& postgres() { return postgres_; }

 private:
  Cluster() : folder_(make_folder()), postgres_(folder_) {
    copy_prepared_data(folder_);
    postgres_.start();
  }
  ~Cluster() {
    postgres_.stop();
    std::error_code ignored;
    std::filesystem::remove_all(folder_, ignored);
  }
  std::string copy_database(const std::string& original) {
    const auto name = "t" + std::to_string(++databases_);
    pqxx::connection db(postgres_.url_for("postgres", "postgres"));
    pqxx::nontransaction(db).exec("create database " + name + " owner settled template " + original);
    return postgres_.url_for("settled", name);
  }

  static std::filesystem::path make_folder() {
    std::string pattern = std::filesystem::temp_directory_path() / "settled-test-XXXXXX";
    if (!::mkdtemp(pattern.data())) throw std::runtime_error("no temporary folder");
    std::filesystem::permissions(pattern, std::filesystem::perms(0755));
    return pattern;
  }
  std::filesystem::path folder_;
  PrivatePostgres postgres_;
  int databases_ = 0;
  bool is_migrated_ = false;
};

struct DatabaseFixture {
  std::string url = Cluster::instance().make_database();
  pqxx::connection db{connection_string(url)};

  template <class T = std::int64_t>
  T query(const std::string& sql) {
    pqxx::nontransaction session(db);
    return session.exec1(sql)[0].template as<T>();
  }
  void execute(const std::string& sql) {
    pqxx::nontransaction session(db);
    session.exec(sql);
  }
  /// `how` is, for example, "connection limit 3".
  void alter_database(const std::string& how) {
    execute("alter database " + query<std::string>("select quote_ident(current_database())") + ' ' + how);
  }
};

}  // namespace settled::tests
