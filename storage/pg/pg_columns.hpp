// Describes each column of a table once: its name, its type, how it is written and how it is read.
#pragma once
#include "domain/calendars/calendar.hpp"
#include "domain/money.hpp"
#include "domain/party.hpp"
#include "domain/phone.hpp"
#include "storage/pg/pg_array.hpp"

#include <pqxx/pqxx>

#include <charconv>
#include <optional>
#include <span>
#include <string>
#include <string_view>

namespace settled {

/// A value as the server writes it in text form. Nothing: null.
using PgText = std::optional<std::string_view>;
inline PgText text_of(const pqxx::field& field) {
  return field.is_null() ? PgText() : std::string_view(field.c_str(), field.size());
}

template <class Row>
struct PgColumn {
  /// When the batch writer writes the value: never, only with a new row, or also with each change.
  enum class Written : std::uint8_t { never, once, always };

  const char* name;
  PgArray::Of type;
  void (*write)(PgArray& values, const Row& row);
  void (*read)(Row& row, PgText text);  // null becomes the member's default
  Written written = Written::once;
  const char* words = nullptr;  // the type of a column that is sent as text and stored as an enumeration
};

/// The type's name in SQL, such as "uuid" in $1::uuid[].
const char* sql_type(PgArray::Of type);

/// The column list of a select. `read_row` reads its rows.
template <class Row>
std::string column_names(std::span<const PgColumn<Row>> columns) {
  std::string list;
  for (const auto& column : columns) list += (list.empty() ? "" : ", ") + std::string(column.name);
  return list;
}

template <class Row>
Row read_row(std::span<const PgColumn<Row>> columns, const pqxx::row& fields) {
  Row row;
  for (pqxx::row::size_type i = 0; const auto& column : columns) column.read(row, text_of(fields[i++]));
  return row;
}

/// Reads a timestamptz as our sessions write it, in UTC and ISO style: "2026-11-21 10:02:31.5+00".
Micros micros_from(std::string_view text);

/// Null is 0.
template <class Integer>
Integer integer_from(PgText text) {
  Integer value = 0;
  if (!text) return value;
  const auto [end, error] = std::from_chars(text->data(), text->data() + text->size(), value);
  ensure(error == std::errc{} && end == text->data() + text->size(), "a recorded number is one that fits");
  return value;
}

/// Columns for members of different types.
namespace column {
using Of = PgArray::Of;

/// The member at the end of a path, such as &Settlement::order, &SettlementOrder::method.
template <auto first, auto... more>
auto& member(auto& row) {
  if constexpr (sizeof...(more) == 0)
    return row.*first;
  else
    return member<more...>(row.*first);
}

template <class Enum>
struct Words {};  // for each recorded enumeration: from(text), and `type` if SQL has one for it

/// A column for a text, a number, a bool, an id or an enumeration.
template <class Row, auto... path>
constexpr PgColumn<Row> of(const char* name,
                           typename PgColumn<Row>::Written written = PgColumn<Row>::Written::once) {
  using T = std::remove_cvref_t<decltype(member<path...>(std::declval<Row&>()))>;
  const auto put = [](PgArray& values, const Row& row) {
    const T& value = member<path...>(row);
    if constexpr (std::is_same_v<T, std::string>)
      values.text(value);
    else if constexpr (std::is_same_v<T, bool>)
      values.boolean(value);
    else if constexpr (std::is_enum_v<T>)
      values.text(to_string(value));
    else if constexpr (std::is_integral_v<T>)
      values.int8(value);
    else
      values.uuid(value.uuid);
  };
  const auto get = [](Row& row, PgText text) {
    T& value = member<path...>(row);
    if constexpr (std::is_same_v<T, std::string>) {
      value = text.value_or("");
    } else if constexpr (std::is_same_v<T, bool>) {
      value = text == "t";
    } else if constexpr (std::is_integral_v<T>) {
      value = integer_from<T>(text);
    } else if constexpr (std::is_enum_v<T>) {
      const auto found = Words<T>::from(text.value_or(""));
      ensure(found.has_value(), "a recorded word is one that we know");
      value = *found;
    } else {
      const auto id = text ? uuid_from(*text) : Uuid{};
      ensure(id.has_value(), "a recorded id is a uuid");
      value = {*id};
    }
  };
  constexpr Of type = std::is_same_v<T, bool>                               ? Of::boolean
                      : std::is_same_v<T, std::string> || std::is_enum_v<T> ? Of::text
                      : std::is_integral_v<T>                               ? Of::int8
                                                                            : Of::uuid;
  if constexpr (requires { Words<T>::type; }) return {name, type, put, get, written, Words<T>::type};
  return {name, type, put, get, written};
}

/// A column for an id that there need not be. No id becomes null.
template <class Row, auto... path>
constexpr PgColumn<Row> optional_id(const char* name) {
  auto column = of<Row, path...>(name);
  column.write = [](PgArray& values, const Row& row) { values.uuid_or_null(member<path...>(row).uuid); };
  return column;
}

/// A column for a phone number. None becomes null.
template <class Row, auto... path>
constexpr PgColumn<Row> phone(const char* name) {
  return {
      name, Of::int8,
      [](PgArray& values, const Row& row) {
        const PhoneNumber phone = member<path...>(row);
        if (phone)
          values.int8(static_cast<std::int64_t>(phone.digits()));
        else
          values.null();
      },
      [](Row& row, PgText text) { member<path...>(row) = PhoneNumber(integer_from<std::uint64_t>(text)); }};
}

/// A column for a party with an id. None becomes null.
template <class Row, auto... path>
constexpr PgColumn<Row> party(const char* name) {
  return {name, Of::text,
          [](PgArray& values, const Row& row) {
            const PartyId& named = member<path...>(row);
            if (named)
              values.text(named.text());
            else
              values.null();
          },
          [](Row& row, PgText text) { member<path...>(row) = recorded_party_id(text.value_or("")); }};
}

/// A column for a time in microseconds. 0 becomes null.
template <class Row, auto... path>
constexpr PgColumn<Row> time(const char* name,
                             typename PgColumn<Row>::Written written = PgColumn<Row>::Written::once) {
  return {name, Of::timestamptz,
          [](PgArray& values, const Row& row) { values.timestamptz(member<path...>(row)); },
          [](Row& row, PgText text) { member<path...>(row) = text ? micros_from(*text) : 0; }, written};
}

/// A column for a day as "YYYY-MM-DD". An empty text becomes null.
template <class Row, auto... path>
constexpr PgColumn<Row> day(const char* name,
                            typename PgColumn<Row>::Written written = PgColumn<Row>::Written::once) {
  return {name, Of::date,
          [](PgArray& values, const Row& row) {
            const auto day = date_from(member<path...>(row));
            if (day)
              values.date(*day);
            else
              values.null();
          },
          [](Row& row, PgText text) { member<path...>(row) = text.value_or(""); }, written};
}

template <class Row, auto... path>
constexpr PgColumn<Row> currency(const char* name) {
  return {name, Of::text, [](PgArray& values, const Row& row) { values.text(member<path...>(row).code()); },
          [](Row& row, PgText text) {
            const auto found = currency_from(text.value_or(""));
            ensure(static_cast<bool>(found), "a recorded currency is one that we know");
            member<path...>(row) = *found;
          }};
}
}  // namespace column
}  // namespace settled
