// What a thief may have made with a key. Sessions and payment tokens end with their key by themselves.
#pragma once
#include "domain/access/access_key.hpp"

#include <limits>

namespace settled {

struct MadeWithKey {
  /// A key from the moment on when the thief may have had it.
  struct StolenKey {
    AccessKey key;
    Micros since = 0;
    Micros until = std::numeric_limits<Micros>::max();
  };
  /// The key itself comes first. Also those that have ended, because what they have made goes on.
  std::vector<StolenKey> keys = {};
  /// A record names its client, and not its key. So these are all that the keys' clients have asked for.
  std::vector<std::string> identities = {};
  std::vector<std::string> invitations = {};  // that are still open; a registered passkey is a proposal
  std::vector<Record> proposals = {};
  /// Other records that they have changed or approved since. These stay, for people to read.
  std::vector<Record> changes = {};

  /// True if the thief could act as this client at some moment of that time.
  bool could_act_as(std::string_view client, Micros from, Micros to) const;
  bool is_by_thief(std::string_view client, Micros at) const { return could_act_as(client, at, at); }
};
/// REQUIRES: there is such a key.
MadeWithKey made_with_key(const Records& records, std::string_view id, Micros since);

}  // namespace settled
