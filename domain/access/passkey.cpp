#include "domain/access/passkey.hpp"

#include "domain/records/json_fields.hpp"
#include "text/json/json_text.hpp"

namespace settled {

std::string value_of(const Passkey& passkey) {
  return JsonObject{}
      .text("credential", passkey.credential)
      .text("public_key", passkey.public_key)
      .text("origin", passkey.origin)
      .done();
}

std::optional<Passkey> passkey_in(const JsonValue& value) {
  const JsonValue* passkey = value.member("passkey");
  if (!passkey) return std::nullopt;
  return Passkey{text_of(*passkey, "credential"), text_of(*passkey, "public_key"),
                 text_of(*passkey, "origin")};
}

}  // namespace settled
