// Makes the keys of the API.
#pragma once
#include "domain/digest.hpp"
#include "domain/request_mark.hpp"

#include <string>
#include <string_view>

namespace settled {
struct NewKey {
  std::string text;  // sk_live_ or sk_test_, and 36 letters and digits, of which 140 bits are secret
  std::string id;    // the first 8 of them, which may be shown
};
/// The key of a request with a mark has the same id each time, and another secret.
NewKey make_access_key(bool test = false, const RequestMark& mark = {});
/// Two people make the key of a third. The first gets a key as above, which proves nothing alone. The second
/// gets this: a point and 36 letters and digits. The holder writes one behind the other.
std::string make_second_half();
/// What is stored of a key of two halves, from the SHA-256 of each. So no half is kept while the key waits.
Digest digest_of_halves(const Digest& first, const Digest& second);
/// What is stored of a key, of one piece or of two halves.
Digest digest_of_key(std::string_view key);
/// What proves the session of a browser: 36 letters and digits.
std::string make_session_text();
}  // namespace settled
