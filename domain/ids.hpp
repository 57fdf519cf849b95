// Ids. Inside the program an id is a UUIDv7, outside it is a TypeID ("set_01j9…"). Each kind of id has its
// own type.
#pragma once
#include <array>
#include <compare>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>

namespace settled {

/// 16 bytes in network byte order. All zero means "none".
struct Uuid {
  std::array<std::uint8_t, 16> bytes{};
  friend auto operator<=>(const Uuid&, const Uuid&) = default;
  explicit operator bool() const { return *this != Uuid{}; }
};

/// RFC 9562, version 7: 48 bits of Unix milliseconds, then random bits. The caller passes the time and the
/// random bits. This function sets the version and the variant.
Uuid make_uuid_v7(std::int64_t unix_ms, std::uint64_t random_high, std::uint64_t random_low);
/// The Unix milliseconds in a version 7 id.
std::int64_t unix_ms_of(const Uuid& id);
/// The same in microseconds.
inline std::int64_t time_of_id(const Uuid& id) { return unix_ms_of(id) * 1'000; }
/// The number of the ledger that has made this id: 8 bits behind the time. So any node can tell where to ask.
/// Ids from before this rule are of ledger 0, but have a random number here.
constexpr std::uint8_t ledger_of(const Uuid& id) { return id.bytes[7]; }
/// "0192f0c1-…", 36 characters, lower case.
std::string to_string(const Uuid& id);
std::optional<Uuid> uuid_from(std::string_view text);
/// 26 characters of Crockford base 32: the suffix of a TypeID. The texts have the same order as the ids.
std::string base32(const Uuid& id);
std::optional<Uuid> uuid_from_base32(std::string_view text);

/// An id of one kind. It does not convert to an id of another kind. Tag::prefix is the prefix of its TypeID.
template <class Tag>
struct Id {
  Uuid uuid;
  friend auto operator<=>(const Id&, const Id&) = default;
  explicit operator bool() const { return static_cast<bool>(uuid); }
  /// "set_01j9…": the form in the API and in the log.
  std::string text() const { return std::string(Tag::prefix) + '_' + base32(uuid); }
  /// Reads the TypeID form only.
  static std::optional<Id> from(std::string_view text) {
    constexpr std::string_view prefix = Tag::prefix;
    if (text.size() != prefix.size() + 27 || !text.starts_with(prefix) || text[prefix.size()] != '_')
      return std::nullopt;
    auto uuid = uuid_from_base32(text.substr(prefix.size() + 1));
    if (!uuid) return std::nullopt;
    return Id{*uuid};
  }
};
struct SettlementTag {
  static constexpr std::string_view prefix = "set";
};
struct AccountTag {
  static constexpr std::string_view prefix = "acc";
};
struct JournalTag {
  static constexpr std::string_view prefix = "jrn";
};
struct ActionTag {
  static constexpr std::string_view prefix = "act";
};
struct BreakTag {
  static constexpr std::string_view prefix = "brk";
};
struct BulkTag {
  static constexpr std::string_view prefix = "blk";
};
struct PayoutTag {
  static constexpr std::string_view prefix = "out";
};
struct CustomerTag {
  static constexpr std::string_view prefix = "cus";
};
struct BankFileTag {
  static constexpr std::string_view prefix = "fil";
};

using SettlementId = Id<SettlementTag>;
using AccountId = Id<AccountTag>;
/// A journal: the entries that are posted together. A settlement's journal has the settlement's uuid.
using JournalId = Id<JournalTag>;
/// A decision of one person that a second person must approve.
using ActionId = Id<ActionTag>;
/// A disagreement between our ledger and a bank. A person must look at it.
using BreakId = Id<BreakTag>;
/// A file of payments.
using BulkId = Id<BulkTag>;
/// A payout to a bank account. It has the uuid of its first slice.
using PayoutId = Id<PayoutTag>;
using CustomerId = Id<CustomerTag>;
/// A file that we send to a bank, or get from it.
using BankFileId = Id<BankFileTag>;

/// Our reference for a bank: "ST" and 128 bits in base 32, 28 characters. ISO 20022 allows 35.
/// ledger/bank_reference.hpp decides what the bits are.
std::string reference_text(const Uuid& bits);

}  // namespace settled

template <>
struct std::hash<settled::Uuid> {
  std::size_t operator()(const settled::Uuid& id) const noexcept {
    // The low half of a version 7 id is already random.
    std::uint64_t low = 0;
    for (int i = 8; i < 16; ++i) low = low << 8 | id.bytes[static_cast<std::size_t>(i)];
    return static_cast<std::size_t>(low * 0x9E3779B97F4A7C15ULL);
  }
};
template <class Tag>
struct std::hash<settled::Id<Tag>> {
  std::size_t operator()(const settled::Id<Tag>& id) const noexcept {
    return std::hash<settled::Uuid>{}(id.uuid);
  }
};
