// settled-prepare FOLDER: makes the data folder that tests copy (prepared_data.hpp).
#include "postgres/private_postgres.hpp"
#include "storage/migrate.hpp"

#include <filesystem>
#include <iostream>

int main(int argc, char** argv) {
  if (argc != 2) {
    std::cerr << "usage: settled-prepare FOLDER\n";
    return 64;
  }
  const std::filesystem::path folder = argv[1];
  std::filesystem::remove_all(folder);
  settled::PrivatePostgres postgres(folder);
  postgres.start();
  std::cout << "schema " << settled::migrate(postgres.database_url()) << '\n';
}
