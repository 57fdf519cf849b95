// What all ways to sign a browser in share.
#pragma once
#include "http/front/gate.hpp"

namespace settled {

void set_cookie(Response& response, const Request& request, const std::string& name, const std::string& text,
                Micros lasts);
/// Opens a session for a valid key or identity, and sets its cookie.
void open_session(Response& response, const Request& request, const Digest& key, const KeyRing& keys,
                  Micros now);
}  // namespace settled
