// Lists for a ledger under test.
#pragma once
#include "domain/compliance/blocked_file.hpp"
#include "domain/compliance/screening_list.hpp"
#include "domain/compliance/screening_lists.hpp"
#include "domain/rules/screening.hpp"
#include "messages/compliance.hpp"
#include "security/digest.hpp"
#include "text/encoding/hex.hpp"

namespace settled::tests {
inline BlockedFilePtr blocking(const std::string& name) {
  BlockedList list;
  ensure(list.load(name + "; sanctions; test").empty(), "it is a name");
  return std::make_shared<const BlockedFile>(std::move(list));
}
/// The first version of a list.
inline ChangeList listing(const std::string& name, ListEntries entries) {
  const auto content = std::make_shared<const std::string>(stored_form_of(entries));
  return {.caller = "officer",
          .name = name,
          .at_once = {{{.content = hex_of(sha256(*content))},
                       content,
                       std::make_shared<const ScreeningList>(std::move(entries))}}};
}

}  // namespace settled::tests
