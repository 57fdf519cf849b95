#pragma once
#include "text/json/json_value.hpp"

#include <optional>
#include <string>

namespace settled {

/// The public half of a person's WebAuthn credential. It is stored as a key of that person's client, so it is
/// listed, revoked and counted for dual approval like any other key.
struct Passkey {
  std::string credential;  // the device's id for it, in base64url
  std::string public_key;  // a SubjectPublicKeyInfo in DER, in base64url
  std::string origin;      // the only page that it may answer: "https://pay.example.org"
};
std::string value_of(const Passkey& passkey);
/// Reads the member "passkey" of a record's value, if it has one.
std::optional<Passkey> passkey_in(const JsonValue& value);

}  // namespace settled
