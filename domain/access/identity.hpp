// An identity says which client the tokens of one issuer and subject stand for. The role is the client's: no
// claim of a token gives a right.
#pragma once
#include "domain/records/record.hpp"

namespace settled {

/// In place of a provider's address.
inline constexpr std::string_view shared_secret_issuer = "shared_secret";

struct TokenIdentity {
  std::string name, issuer, subject, client;
  std::int64_t version = 0;
  bool of_two_people = false;  // outside production one person is enough
};
/// Those that hold. An identity ends with its client, as a key does.
std::vector<TokenIdentity> token_identities(const Records& records);
/// Returns what a request with a token has in place of the id of its key.
std::string key_id_of_token(std::string_view identity, std::int64_t version);
/// Returns the client that such an id has stood for. Empty: it is the id of no token.
std::string client_of_token(const Records& records, std::string_view key_id);

extern const RecordType identity_type;
}  // namespace settled
