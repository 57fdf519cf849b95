// Events that reach the hash chain from outside the ledger.
#pragma once
#include "domain/access/caller.hpp"
#include "domain/hub/hub_settlement.hpp"
#include "messages/reading.hpp"

#include <optional>
#include <string>
#include <vector>

namespace settled {

/// Adds an event about something that is not in the ledger. Sent to ledger/commit/ledger_writer. Answered
/// with EventNoted.
struct NoteEvent {
  std::string kind;     // "hub.settled"
  std::string payload;  // a JSON object
  /// A notice that contradicts an earlier one with the same reference. It opens a break.
  std::optional<HubNotice> conflict = {};
  Caller caller = {};  // none: the runtime
  /// A bank's file, or lines in it, that cannot be used. Each fault opens a break.
  struct FaultyFile {
    BankFileId id;
    std::string connector, bank;
    std::vector<std::string> faults;
  };
  std::optional<FaultyFile> faulty_file = {};
};
struct EventNoted {};

}  // namespace settled
