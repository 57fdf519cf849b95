// All lists that are in force, and what they say of one name.
#pragma once

#include "domain/compliance/list_entry.hpp"

#include <map>
#include <memory>

namespace settled {

/// What hits call the file of `compliance.blocked_list`.
inline constexpr std::string_view blocked_list_name = "blocked_list";

struct BlockedFile;
class ScreeningList;
using ListPtr = std::shared_ptr<const ScreeningList>;
using BlockedFilePtr = std::shared_ptr<const BlockedFile>;

bool has_names(const BlockedFile& file);

struct ListHit {
  std::string list;
  std::shared_ptr<const ListEntry> entry = std::make_shared<const ListEntry>();
  std::string listed_name = {};
  int score = 0;
  Text reason = {};
  Text sentence = {};  // all of this, as the reason for a review
  /// Names the list, the entry and the screened text. It stays the same if the entry moves to another line.
  std::string subject = {};

  bool holds() const { return score >= alike_score; }
};

/// A name or another text of a payment or a wallet.
struct ScreenedName {
  std::string text;
  /// Whose it is: a phone number, an account at a bank, or a BIC. Of a free text: payer and payee.
  std::string party = {};
  std::optional<Date> born = {};
  TextKind kind = TextKind::name;
  std::string stated_birth = {};  // as a payroll has it; YYYY-MM-DD if it has one meaning
  bool operator==(const ScreenedName&) const = default;
};

struct ScreeningLists {
  std::map<std::string, ListPtr> loaded = {};
  BlockedFilePtr file = {};

  bool empty() const { return loaded.empty() && (!file || !has_names(*file)); }
  /// The highest score first.
  std::vector<ListHit> hits(const ScreenedName& name) const;
  bool holds(const ScreenedName& name) const;
  bool operator==(const ScreeningLists&) const = default;
};

}  // namespace settled
