#include "security/webauthn.hpp"

#include "domain/records/json_fields.hpp"
#include "security/digest.hpp"
#include "security/openssl_owner.hpp"
#include "security/signature_check.hpp"
#include "security/unsigned_bytes.hpp"
#include "text/catalogue/house/people.hpp"
#include "text/encoding/base64.hpp"
#include "text/encoding/utf8.hpp"

#include <openssl/err.h>
#include <openssl/evp.h>
#include <openssl/x509.h>

#include <algorithm>
#include <ranges>

namespace settled {
namespace {
using PasskeysKey = OpensslOwner<EVP_PKEY, EVP_PKEY_free>;

struct DeviceAnswer {
  std::string authenticator_data, client_data, signature;
};

/// A part that is missing or is not base64url stays empty, and fails the checks.
DeviceAnswer device_answer_from(std::string_view text) {
  std::vector<std::string> parts;
  for (const auto part : std::views::split(text, '.'))
    parts.push_back(bytes_from_base64url(std::string_view(part)).value_or(""));
  parts.resize(3);
  return {parts[0], parts[1], parts[2]};
}

/// Returns null unless it is a key for ES256, EdDSA or RS256.
PasskeysKey public_key_of(const Passkey& passkey) {
  const auto der = bytes_from_base64url(passkey.public_key).value_or("");
  const unsigned char* at = unsigned_bytes(der);
  PasskeysKey key(d2i_PUBKEY(nullptr, &at, static_cast<long>(der.size())));
  ERR_clear_error();  // TLS on this thread would take an error for its own.
  if (!key) return nullptr;
  const auto is = [&](const char* type) { return EVP_PKEY_is_a(key.get(), type) == 1; };
  const int bits = EVP_PKEY_get_bits(key.get());
  if (is("ED25519") || (is("EC") && bits == 256) || (is("RSA") && bits >= 2'048)) return key;
  return nullptr;
}

std::string signed_part_of(const DeviceAnswer& answer) {
  const Digest client_digest = sha256(answer.client_data);
  return answer.authenticator_data + std::string(client_digest.begin(), client_digest.end());
}

/// Returns "pay.example.org" for "https://pay.example.org:8443". WebAuthn calls it the relying party's id.
std::string_view site_of(std::string_view origin) {
  const auto host = origin.substr(origin.rfind('/') + 1);
  return host.substr(0, host.find(':'));
}

/// The authenticator's data begins with the SHA-256 of the site, a byte of flags and a counter.
Result<std::string> challenge_in(const DeviceAnswer& answer, std::string_view type,
                                 const std::string& origin) {
  constexpr std::size_t flags_at = 32, shortest = 37;
  constexpr unsigned user_present = 0x01, user_verified = 0x04, both = user_present | user_verified;
  const auto client = json_value_from(answer.client_data).value_or(JsonValue{});
  auto challenge = bytes_from_base64url(text_of(client, "challenge"));
  if (answer.authenticator_data.size() < shortest || !challenge || text_of(client, "type") != type)
    return refused_passkey(say_people("passkey_unreadable"));
  if (text_of(client, "origin") != origin || text_of(client, "crossOrigin") == "true")
    return refused_passkey(
        say_people("passkey_other_origin", excerpt(text_of(client, "origin")), excerpt(origin)));
  const std::span data(unsigned_bytes(answer.authenticator_data), shortest);
  if (!std::ranges::equal(data.first(flags_at), sha256(site_of(origin))))
    return refused_passkey(say_people("passkey_other_site", excerpt(site_of(origin))));
  if ((data[flags_at] & both) != both) return refused_passkey(say_people("passkey_not_verified"));
  return std::move(*challenge);
}
}  // namespace

Refusal refused_passkey(Text why) {
  return {Errc::passkey_refused, "", std::move(why), say_people("passkey_again")};
}

Result<std::string> challenge_of_registration(const Passkey& passkey, std::string_view answer) {
  if (!public_key_of(passkey)) return refused_passkey(say_people("passkey_algorithm"));
  return challenge_in(device_answer_from(answer), "webauthn.create", passkey.origin);
}

Result<std::string> challenge_of_assertion(const Passkey& passkey, std::string_view answer) {
  const DeviceAnswer parts = device_answer_from(answer);
  if (!has_signed(public_key_of(passkey).get(), EVP_sha256(), signed_part_of(parts), parts.signature))
    return refused_passkey(say_people("passkey_signature"));
  return challenge_in(parts, "webauthn.get", passkey.origin);
}

}  // namespace settled
