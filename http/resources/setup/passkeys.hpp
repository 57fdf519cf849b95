#pragma once
#include "http/front/gate.hpp"

namespace settled {

/// Returns why an approval is refused if its client has signed in with a passkey, and that passkey has not
/// signed the digest in its body. REQUIRES: the request has passed the gate.
std::optional<Refusal> lacks_touch(const Request& request, const PasskeyRing& passkeys, Micros now);

}  // namespace settled
