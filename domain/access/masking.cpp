#include "domain/access/masking.hpp"

#include "domain/access/access.hpp"
#include "domain/access/invitation.hpp"
#include "domain/compliance/compliance_records.hpp"
#include "domain/written/written_phone.hpp"
#include "text/json/json_value.hpp"

namespace settled {
namespace {
void mask(JsonValue& value, bool of_a_client) {
  std::erase_if(value.below, [](const JsonValue& part) {
    return part.name.ends_with("digest") || part.name == "public_key" || part.name == "invitation" ||
           part.name == "bank_account" || part.name == "email";
  });
  for (JsonValue& part : value.below) mask(part, of_a_client);
  if (value.kind != JsonKind::text) return;
  // A long amount can look like a number, too. Only lists and texts with a plus have numbers.
  if (const auto phone = any_phone_from(value.name.empty() || value.text.starts_with('+') ? value.text : ""))
    value.text = phone.masked();
  else if (of_a_client && value.name == "name")
    value.text = masked_name(value.text);
}
}  // namespace

std::string masked_name(std::string_view name) {
  std::string out;
  for (std::size_t at = name.find_first_not_of(' '); at < name.size();
       at = name.find_first_not_of(' ', name.find(' ', at))) {
    std::size_t size = 1;
    while (at + size < name.size() && (static_cast<unsigned char>(name[at + size]) & 0xC0U) == 0x80U) ++size;
    out.append(out.empty() ? "" : " ").append(name.substr(at, size)).append("***");
  }
  return out;
}

std::string masked_value(std::string_view kind, const std::string& value) {
  auto tree = json_value_from(value).value_or(JsonValue{});
  // These name people.
  if (kind == namesake_type.name || kind == refused_party_type.name || kind == screening_list_type.name)
    std::erase_if(tree.below, [](const JsonValue& part) {
      return part.kind == JsonKind::array || part.name.ends_with("name") || part.name == "party" ||
             part.name == "reference";
    });
  mask(tree, kind == client_type.name || kind == invitation_type.name);
  return json_text(tree);
}
}  // namespace settled
