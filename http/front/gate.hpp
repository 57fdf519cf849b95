// What the head of a request alone decides: is there such a route, who asks, may he, has he said what is
// needed. Whoever does not pass costs us no body and no actor.
#pragma once
#include "api/access/key_ring.hpp"
#include "api/access/tokens.hpp"
#include "http/problem.hpp"
#include "http/routes.hpp"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace settled {

struct GateRules {
  std::vector<ApiKey> keys;
  bool first_clients_are_persons = true;        // those of `keys`; see KeyRing
  bool metrics_open_on_loopback = false;        // development only
  bool development = false;                     // a browser on this machine is the first of `keys`
  std::string_view environment = "production";  // its name, for clients
  TokenRules tokens = {};
  std::vector<std::string> connector_secrets = {};  // security.connector_secrets
  bool has_tls = false;                             // of the port
};

/// The header Host in two parts: "127.0.0.1" and "8086".
struct Host {
  std::string_view name, port;
};
Host host_of(const Request& request);
/// The name of the cookie. Cookies belong to a host, whatever its port. So the name has the port: two
/// `settled` on one machine would otherwise sign each other's browsers out.
std::string session_cookie(const Request& request);

/// SHA-256 of the key, or of the session's cookie, that the request carries; nothing when it carries none.
std::optional<Digest> key_of(const Request& request);
/// The key or token in its headers.
std::optional<std::string_view> presented_key(const Request& request);
std::optional<std::string_view> cookie_of(const Request& request, const std::string& name);

/// Notes the client of the request's key, cookie or token in it, or says why there is none.
std::optional<Refusal> identify(Request& request, const GateRules& rules, const KeyRing& keys, Micros now);
/// REQUIRES: the request has a client.
Credential credential_of(const Request& request);

/// Notes route, client and trace in the request, or says why not.
std::optional<Problem> pass_gate(Request& request, const GateRules& rules, const KeyRing& keys, Micros now);

}  // namespace settled
