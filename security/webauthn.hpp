// Checks what a browser hands over from a passkey (Web Authentication, level 3, sections 7.1 and 7.2).
// OpenSSL checks the signatures.
//
// The browser gives us the public key in DER, so no CBOR is read. We ask for no attestation, because the
// approver vouches for the person, and the make of the device does not matter. Nor do we compare signature
// counters, which synchronised passkeys leave at zero. Instead, each challenge is accepted only once.
#pragma once
#include "domain/access/passkey.hpp"
#include "domain/refusal.hpp"

#include <string>
#include <string_view>

namespace settled {

// `answer` is the authenticator's data, the client's data and, of an assertion, the signature: each in
// base64url, with points between them. Both functions require that the device has verified its user, and
// return the challenge that it has answered. Refusal: passkey_refused.

Result<std::string> challenge_of_registration(const Passkey& passkey, std::string_view answer);
Result<std::string> challenge_of_assertion(const Passkey& passkey, std::string_view answer);

Refusal refused_passkey(Text why);

}  // namespace settled
