// SEALER: seals each period as soon as it is full, so that a start has little to prove.
//
// Spawned by   runtime/, detached, because it blocks on the database.
// Remembers    nothing. It has a session only while it has work.
// Slows        new orders, through the SealGap, while it is behind and makes progress.
// On failure   lets orders go, and tries again later. A period that it cannot prove is left to the books
//              checker, which names the fault and stops the sends. `on_fault` has it run at once.
#pragma once
#include "messages/transport/local.hpp"
#include "storage/check/pg_sealing.hpp"
#include "storage/check/seal_gap.hpp"

#include <caf/typed_event_based_actor.hpp>

namespace settled {

/// The sealer sends this to itself.
struct SealOn {};
using SealerActor = caf::typed_actor<caf::reacts_to<SealOn>>;
SealerActor::behavior_type pg_sealer(SealerActor::pointer self, const SealingSettings& settings,
                                     const std::shared_ptr<SealGap>& gap,
                                     const std::function<void()>& on_fault);

}  // namespace settled
