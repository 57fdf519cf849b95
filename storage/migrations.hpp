// The SQL files of storage/migrations and storage/views, embedded in the binary by cmake/migrations.cmake.
#pragma once
#include <span>
#include <string_view>

namespace settled {

struct MigrationFile {
  int number;             // of the schema after it
  std::string_view name;  // the file's name without its ending
  std::string_view sql;
};

/// In the order of their numbers. The first one makes the schema of an empty database.
std::span<const MigrationFile> embedded_migrations();

/// The last of the steps that the first migration has joined. They bring the database of the first release to
/// the schema that this migration makes.
std::span<const MigrationFile> former_migrations();

/// Each makes one view of the schema `lists`, which is empty before.
std::span<const std::string_view> embedded_views();

}  // namespace settled
