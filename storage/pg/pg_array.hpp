// Writes PostgreSQL's binary array format. A column of a batch is sent as one parameter, and its values are
// not converted to text and back.
#pragma once
#include "domain/ids.hpp"
#include "messages/settling.hpp"

#include <algorithm>
#include <array>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace settled {

/// One column of a batch. Its type must be the one that the statement names, such as uuid for $1::uuid[].
class PgArray {
 public:
  enum class Of : std::uint32_t {  // type oids, fixed in PostgreSQL's catalogue
    bytea = 17,
    int8 = 20,
    text = 25,
    timestamptz = 1184,
    uuid = 2950,
    date = 1082,
    boolean = 16,
  };
  explicit PgArray(Of type) {
    put(1U);  // dimensions
    put(0U);  // flags: 0 allows nulls, too
    put(static_cast<std::uint32_t>(type));
    put(0U);  // elements, set when it is sent
    put(1U);  // index of the first element
  }
  void int8(std::int64_t value) { element(big_endian(static_cast<std::uint64_t>(value))); }
  void boolean(bool value) { element(std::array{static_cast<char>(value)}); }
  void text(std::string_view value) { element(value); }
  void bytea(const Digest& value) { text({reinterpret_cast<const char*>(value.data()), value.size()}); }
  void uuid(const Uuid& value) {
    text({reinterpret_cast<const char*>(value.bytes.data()), value.bytes.size()});
  }
  /// Zero becomes null. PostgreSQL counts microseconds from 2000-01-01.
  void timestamptz(Micros value) {
    if (value == 0) return null();
    int8(value - 946'684'800'000'000);
  }
  /// An empty text becomes null.
  void text_or_null(std::string_view value) {
    if (value.empty()) return null();
    text(value);
  }
  void uuid_or_null(const Uuid& value) {
    if (!value) return null();
    uuid(value);
  }
  /// PostgreSQL counts days from 2000-01-01.
  void date(std::chrono::sys_days day) {
    element(big_endian(static_cast<std::uint32_t>(day.time_since_epoch().count() - 10'957)));
  }
  void null() { add(null_size, {}); }

  /// All values.
  const std::string& bytes() {
    if (alike_) repeat_first();
    const auto count = big_endian(count_);
    std::copy(count.begin(), count.end(), out_.begin() + 12);
    return out_;
  }
  std::size_t size() const { return count_; }
  /// True if all values are equal. REQUIRES: `bytes` was not called.
  bool alike() const { return alike_; }
  /// That value alone, without an array around it. Nothing: null. REQUIRES: alike(), and size() > 0.
  std::optional<std::string_view> only_value() const {
    if (is_first(null_size, {})) return std::nullopt;
    return std::string_view(out_).substr(header + sizeof null_size);
  }

 private:
  static constexpr std::size_t header = 20;
  static constexpr std::uint32_t null_size = 0xFFFFFFFF;
  template <class Unsigned>
  static std::array<char, sizeof(Unsigned)> big_endian(Unsigned value) {
    std::array<char, sizeof(Unsigned)> bytes{};
    for (std::size_t i = 0; i < bytes.size(); ++i)
      bytes[i] = static_cast<char>(value >> (8 * (bytes.size() - 1 - i)));
    return bytes;
  }
  void put(std::uint32_t value) {
    const auto bytes = big_endian(value);
    out_.append(bytes.data(), bytes.size());
  }
  void element(std::string_view value) { add(static_cast<std::uint32_t>(value.size()), value); }
  template <std::size_t size>
  void element(const std::array<char, size>& value) {
    element(std::string_view(value.data(), size));
  }
  /// As long as all values are equal, only the first one is in `out_`.
  void add(std::uint32_t size, std::string_view value) {
    const bool repeated = alike_ && count_ > 0 && is_first(size, value);
    if (alike_ && count_ > 0 && !repeated) repeat_first();
    if (count_ == 0) first_size_ = size;
    ++count_;
    if (repeated) return;
    put(size);
    out_ += value;
  }
  bool is_first(std::uint32_t size, std::string_view value) const {
    return size == first_size_ && std::string_view(out_).ends_with(value);
  }
  /// From now on, `out_` has all values.
  void repeat_first() {
    const auto first = out_.substr(header);
    for (std::uint32_t i = 1; i < count_; ++i) out_ += first;
    alike_ = false;
  }

  std::string out_;
  std::uint32_t count_ = 0, first_size_ = 0;
  bool alike_ = true;
};

}  // namespace settled
