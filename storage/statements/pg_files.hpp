// Files of statements in the database: how one is written, counted, withdrawn and read.
#pragma once
#include "storage/statements/pg_items.hpp"

namespace settled {

/// pg_file_writer.cpp
std::unique_ptr<StatementWriter> begin_statement_file(std::unique_ptr<StatementWork> work,
                                                      StatementFileId id);
inline constexpr std::size_t statement_piece_bytes = 1U << 20U;

// pg_repeats.cpp
/// From now on the lines of the file count, but for those that another statement has.
void count_statements_of(StatementWork& work, StatementFileId file);
void take_accepted_files(StatementWork& work);
std::optional<Refusal> withdraw_file(StatementWork& work, StatementFileId file);

// pg_files.cpp
/// `which` is a condition on `f`, with its order and limit, and may use $1. Without their statements.
std::vector<ImportedFile> read_files(StatementWork& work, const std::string& which, const std::string& value);
/// With its statements.
std::optional<ImportedFile> read_file(StatementWork& work, StatementFileId id);
Refusal no_such_file(StatementFileId id);
/// REQUIRES: the row has all columns of bank_statements.
BankStatement statement_from(const pqxx::row& row);
std::vector<LineView> read_lines(StatementWork& work, StatementFileId file, std::int64_t after, int limit);
/// REQUIRES: the file is in the database, and has these bytes.
std::string read_bytes(StatementWork& work, const ImportedFile& file, std::size_t at, std::size_t count);

}  // namespace settled
