// Makes the keys of the API.
#pragma once
#include "domain/digest.hpp"
#include "domain/request_mark.hpp"

#include <string>
#include <string_view>

namespace settled {
inline constexpr std::size_t key_id_letters = 8;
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
/// Returns the secret of an invitation's link. It begins with its id, as a key does after sk_live_.
std::string make_invitation_token(const RequestMark& mark);
/// Returns the code that a new person reads out to an approver, such as "7KQ2 M9XD".
std::string make_spoken_code();
/// Ignores case, blanks and hyphens, and takes O for 0, and I and L for 1.
Digest digest_of_spoken_code(std::string_view typed);
}  // namespace settled
