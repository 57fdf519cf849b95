// LIST LOADER: reads sanctions lists and screens all wallets, so that the ledger writer need not.
//
// Spawned by   runtime/, detached, because a list or a million wallets take seconds.
// Remembers    which wallets have hits. A new loader finds them again. No payment depends on this: the
//              ledger writer screens each one itself.
// Each second  it reads the blocked list's file, and screens the wallets that are new or renamed.
// On failure   the request gets an error, and the lists in force stay.
#pragma once

#include "domain/concerns.hpp"
#include "messages/actors.hpp"
#include "messages/transport/local.hpp"

#include <caf/typed_event_based_actor.hpp>

namespace settled {

struct ListLoaderSettings {
  LedgerActor ledger;
  Clock clock;
  std::function<Digest(std::string_view)> digest;
  /// The blocked list with the names that its file has gained, or what is wrong with that file.
  std::function<Result<BlockedFilePtr>()> read_blocked_file;
  std::function<bool()> has_lists, goes_on;
  std::function<void(std::vector<Concern>)> on_concerns;
};

ListLoaderActor::behavior_type list_loader(ListLoaderActor::pointer self, const ListLoaderSettings& settings);

}  // namespace settled
