// Lets a call in by its metadata, reads it, and hands it to the front actor.
#pragma once
#include "rpc/call.hpp"
#include "rpc/server.hpp"

namespace settled::rpc {

/// REQUIRES: proto/settlement.proto has it.
const Method& method_named(const std::string& name);
/// On the loop's thread. The call gets an answer, whatever happens.
void take_call(const Method& method, Exchange& exchange, const Remote& remote, Door& door,
               const ServerSettings& settings);
}  // namespace settled::rpc
