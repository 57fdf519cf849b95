// Lets a call in by its metadata, reads it, and hands it to the front actor.
#pragma once
#include "api/front/shared_front.hpp"
#include "port/exchange.hpp"

namespace settled::rpc {

/// From any thread. The call gets an answer, whatever happens.
void take_call(const Request& request, const Responder& responder, SharedFront& shared);

/// See domain/shares.hpp.
std::string share_of(const Request& request, const SharedFront& shared);
/// False if the call only reads.
bool may_change(const Request& request);
/// See `without_owner` in api/problem.hpp.
Response answer_without_owner(const Request& request, bool sent);

/// Asks what GET /api/v1/health/ready asks. Without an answer, the process is not ready.
void ask_readiness(const SharedFront& shared, const std::function<void(bool)>& tell);
}  // namespace settled::rpc
