#include "apps/settlectl/input_file.hpp"

#include "apps/settlectl/client/context.hpp"
#include "apps/settlectl/terminal.hpp"
#include "text/catalogue/ctl.hpp"
#include "text/catalogue/files.hpp"
#include "text/closest_name.hpp"
#include "text/sentence.hpp"

#include <CLI/CLI.hpp>

#include <algorithm>
#include <cstdio>
#include <memory>
#include <sys/stat.h>
#include <unistd.h>

namespace settled::ctl {
namespace {
using OpenFile = std::shared_ptr<std::FILE>;

OpenFile owned(std::FILE* file, const std::string& path) {
  if (!file) throw Stop(exit_data, say_ctl("ctl_orders_unreadable", path));
  return {file, [](std::FILE* done) { std::fclose(done); }};
}

/// Copies a pipe, and returns how many bytes it had. It stops above the limit.
std::size_t copy_pipe(std::FILE* from, std::FILE* to, const std::string& path, std::size_t bytes_max) {
  std::string piece(FileBytes::piece, '\0');
  std::size_t size = 0;
  while (const auto count = std::fread(piece.data(), 1, piece.size(), from)) {
    if ((size += count) > bytes_max)
      throw Stop(exit_data, say_file("pipe_too_large", path, bytes_max >> 20U));
    if (std::fwrite(piece.data(), 1, count, to) != count) break;
  }
  if (std::ferror(from) != 0 || std::ferror(to) != 0 || std::fflush(to) != 0)
    throw Stop(exit_data, say_ctl("ctl_orders_unreadable", path));
  return size;
}
}  // namespace

FileBytes open_input(const std::string& path, std::size_t bytes_max) {
  auto file = owned(std::fopen(path.c_str(), "rbe"), path);
  struct stat facts {};
  if (fstat(fileno(file.get()), &facts) != 0) throw Stop(exit_data, say_ctl("ctl_orders_unreadable", path));
  if (S_ISDIR(facts.st_mode)) throw Stop(exit_data, say_ctl("ctl_is_folder", path));
  auto size = static_cast<std::size_t>(facts.st_size);
  if (size > bytes_max)
    throw Stop(exit_data,
               say_file("file_too_large", path, size, (size + (1U << 19U)) >> 20U, bytes_max >> 20U));
  if (!S_ISREG(facts.st_mode)) {
    const auto pipe = std::exchange(file, owned(std::tmpfile(), path));
    size = copy_pipe(pipe.get(), file.get(), path, bytes_max);
  }
  return {size, [file, path](std::size_t at, std::size_t count) {
            std::string bytes(count, '\0');
            if (pread(fileno(file.get()), bytes.data(), count, static_cast<off_t>(at)) !=
                static_cast<ssize_t>(count))
              throw Stop(exit_data, say_ctl("ctl_orders_unreadable", path));
            return bytes;
          }};
}

void add_reading_flags(CLI::App& command, ReadingFlags& flags, bool has_dates) {
  command.add_option("--sheet", flags.sheet, "The sheet of a workbook, if several can be meant");
  command
      .add_option("--column", flags.columns,
                  "The column of a field, by its title or letter: amount=\"Net pay\"")
      ->type_name("FIELD=TITLE")
      ->allow_extra_args(false);
  command.add_option("--decimal", flags.decimal, "The sign before the decimals, for amounts such as 1,500")
      ->check(CLI::IsMember({"point", "comma"}));
  if (has_dates)
    command.add_option("--dates", flags.dates, "How dates such as 1/5/2027 are meant")
        ->check(CLI::IsMember({"day_first", "month_first"}));
}

FileChoices choices_of(const ReadingFlags& flags, const TableForm& form) {
  FileChoices choices{.sheet = flags.sheet,
                      .decimal = decimal_sign_from(flags.decimal).value_or(DecimalSign::unknown),
                      .dates = date_order_from(flags.dates).value_or(DateOrder::unknown)};
  std::vector<std::string_view> fields;
  for (const TableColumn& column : form.columns) fields.push_back(column.field);
  for (const std::string& choice : flags.columns) {
    const auto field = choice.substr(0, choice.find('='));
    if (field.size() + 1 >= choice.size() || std::ranges::count(fields, field) == 0)
      throw Stop(exit_usage, say_file("column_flag", choice, listed(fields)));
    choices.columns[field] = choice.substr(field.size() + 1);
  }
  return choices;
}

void refuse_file(const std::string& path, const Refusal& why) {
  throw Stop(exit_data, say_file("file_refused", path, sentences(why.detail, why.allowed, own_lang())));
}

std::vector<Text> remarks_on(const FileLayout& layout) {
  std::vector<Text> remarks;
  if (const auto& titles = layout.columns_left_out; !titles.empty())
    remarks.push_back(say_file("columns_left_out", listed({titles.begin(), titles.end()})));
  if (const auto& names = layout.sheets_left_out; !names.empty())
    remarks.push_back(say_file("sheets_left_out", listed({names.begin(), names.end()})));
  std::string rows;
  for (const auto row : layout.rows_left_out) rows += (rows.empty() ? "" : ", ") + std::to_string(row);
  if (!rows.empty()) remarks.push_back(say_file("rows_left_out", rows));
  return remarks;
}
}  // namespace settled::ctl
