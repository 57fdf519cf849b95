// Files of statements in the database: how one is written, counted, withdrawn and read.
#pragma once
#include "storage/statements/pg_items.hpp"

namespace settled {

/// pg_file_writer.cpp
std::unique_ptr<StatementWriter> begin_statement_file(std::unique_ptr<StatementWork> work,
                                                      StatementFileId id);
inline constexpr std::size_t statement_piece_bytes = 1U << 20U;

// pg_repeats.cpp
/// What becomes of statements with errors. They count once two people have accepted their file.
enum class WithErrors : std::uint8_t { stay_apart, count };
/// From now on the lines of the file count, but for those that another statement has.
void count_statements_of(StatementWork& work, StatementFileId file, WithErrors with_errors);
/// Those that count, and may have lines of this one: an array of ids, or empty.
std::string statements_overlapping(StatementWork& work, std::int64_t statement);
/// Of a line and its repeats, the one that is evidence speaks. So what a client has sent never becomes
/// evidence because the bank has a line like it. `firsts` is a query for `first`, with `value` as $1.
void choose_speakers(StatementWork& work, const std::string& firsts, const std::string& value);

// pg_lines_aside.cpp. Lines, entries and statements are arrays of ids.
void set_lines_aside(StatementWork& work, std::int64_t statement);
/// Undoes it for the lines of these statements. False: none was set aside.
bool count_lines_again(StatementWork& work, const std::string& statements);
/// Returns the entries that are open again.
std::string end_matches_of(StatementWork& work, const std::string& lines);

// pg_standing.cpp
/// Two people have accepted a file, or have taken it back.
void follow_decisions_on_files(StatementWork& work);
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
