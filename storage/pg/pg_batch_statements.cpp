#include "storage/pg/pg_batch_statements.hpp"

#include <fmt/format.h>

namespace settled {
namespace {
constexpr char as_array = 'a', as_single_value = '1';
/// Each shape is a statement with a plan of its own (docs/decisions/postgresql.md). A few rows agree in a
/// column by chance, and would make ever new shapes.
constexpr std::size_t rows_for_a_shape_min = 32, statements_max = 200;
}  // namespace

std::string PgRows::names() const {
  std::string list;
  for (const Column& one : columns_) list.append(list.empty() ? "" : ", ").append(one.name);
  return list;
}

std::string PgRows::assignments(std::size_t key_columns) const {
  std::string list;
  for (std::size_t i = key_columns; i < columns_.size(); ++i)
    list += fmt::format("{0}{1} = t.{1}", list.empty() ? "" : ", ", columns_[i].name);
  return list;
}

std::string PgRows::shape(bool with_single_values) const {
  std::string letters;
  for (const Column& one : columns_) {
    ensure(size() > 0 && one.values.size() == size(), "each column has a value for each row");
    letters += with_single_values && one.values.alike() ? as_single_value : as_array;
  }
  letters.front() = as_array;  // it gives the number of rows
  return letters;
}

// `unnest` stands in the select list, where the server streams the values. In the from clause, it would store
// them first, which takes a third of an insert's time.
std::string PgRows::table(const std::string& shape) const {
  std::string list;
  for (std::size_t i = 0; i < columns_.size(); ++i) {
    const Column& one = columns_[i];
    const auto value = shape[i] == as_array ? fmt::format("unnest(${}::{}[])", i + 1, sql_type(one.type))
                                            : fmt::format("${}", i + 1);
    list += fmt::format("{}{}::{} as {}", i == 0 ? "" : ", ", value,
                        one.words ? one.words : sql_type(one.type), one.name);
  }
  return "(select " + list + ") t";
}

void PgStatements::run(const std::string& name, const std::function<std::string()>& sql,
                       std::span<const PgPipeline::Value> values) {
  if (const auto known = db_.prepared.names.find(name); known != db_.prepared.names.end())
    return pipeline_.exec_prepared(known->second.c_str(), values);
  const auto& at_server = new_names_[name] = "commit_" + std::to_string(++db_.prepared.count);
  pipeline_.prepare(at_server.c_str(), sql().c_str());
  pipeline_.exec_prepared(at_server.c_str(), values);
}

void PgStatements::write(const std::string& name, PgRows& rows, const Sql& sql) {
  auto shape = rows.shape(rows.size() == 1 || rows.size() >= rows_for_a_shape_min);
  if (db_.prepared.count >= statements_max && !db_.prepared.names.contains(name + shape))
    shape = rows.shape(false);
  std::vector<PgPipeline::Value> values;
  values.reserve(shape.size());
  for (auto& column : rows.columns_)
    values.push_back({shape[values.size()] == as_array ? std::string_view(column.values.bytes())
                                                       : column.values.only_value()});
  run(
      name + shape, [&] { return sql(rows.table(shape)); }, values);
}

void PgStatements::insert(const std::string& table, PgRows& rows) {
  write(table, rows, [&](const std::string& t) {
    return "insert into " + table + '(' + rows.names() + ") select * from " + t;
  });
}

void PgStatements::update(const std::string& rule, PgRows& rows, const Sql& sql) {
  write(rule, rows, [&](const std::string& t) { return must_change(sql(t), "cardinality($1)", rule); });
}

void PgStatements::finish() {
  pipeline_.finish();
  db_.prepared.names.merge(new_names_);
}

std::string must_change(const std::string& update, const std::string& wanted, const std::string& rule) {
  return "with changed as (" + update + " returning 1) select must_change(count(*), " + wanted + ", '" +
         rule + "') from changed";
}
}  // namespace settled
