// Who may do what. A participant is a bank, a wallet operator, a merchant, or the house: the operator of this
// installation. A client is a system or a person of a participant. It proves itself with a key.
//
// Participants and clients are records (domain/records/record.hpp), so they change while the program runs.
#pragma once
#include "domain/access/caller.hpp"
#include "domain/access/scope.hpp"
#include "domain/records/record.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace settled {

/// A role is a set of scopes. `operating` is "operator" in JSON, which is a keyword of C++.
enum class Role : std::uint8_t {
  viewer,
  operating,
  approver,
  admin,
  payroll,
  accounting,
  compliance,
  treasurer
};
std::string_view to_string(Role role);
std::optional<Role> role_from(std::string_view text);
bool role_has(Role role, Scope scope);
/// Those of a viewer of the house.
Scopes reading_scopes();

/// The participant that operates this installation. It has no record.
inline constexpr std::string_view house = "house";
/// The clients of the keys in the configuration. They have no records: they are admins of the house.
inline constexpr std::string_view first_client = "default", second_client = "approver";
constexpr bool is_built_in(std::string_view client) {
  return client == first_client || client == second_client;
}

struct Participant {
  std::string id, name;
  std::string bic;  // empty: it is no bank
};
/// Every name and BIC that a participant has ever had. Its money stays another's after it is removed.
std::vector<Participant> participants_from(const Records& records);
/// REQUIRES: the record is a client's.
bool is_person(const Record& client);
/// REQUIRES: the same. A removal has only `Scope::open`.
Scopes scopes_of_client(const Record& client);
bool was_ever_a_person(const Records& records, std::string_view client);
/// It never changes, and is known after the client is removed. The house, if there never was such a client.
std::string participant_of_client(const Records& records, std::string_view client);

struct Client {
  std::string id;  // idempotency keys and bank references belong to it
  std::string participant = std::string(house);
  /// The BIC of the only bank whose settlements and accounts the client sees. Empty for the house, which sees
  /// all. `no_bank` for a participant that is no bank: it sees none.
  std::string bank;
  /// The name of its participant at the hub of a payment scheme. The client sends notices for this name only.
  /// Empty for the house, which may record them for all.
  std::string dfsp;
  Role role = Role::admin;
  Scopes scopes;
  bool person = false;  // a system cannot be one of the two people who decide
  /// The same client with the key of its request. api/access/key_ring.hpp fills it in.
  Caller acting = {};
  /// One person has made this key, so it has lost the scopes that change something.
  bool key_only_reads = false;

  /// The participant whose wallets, transfers and payments alone the client sees. Empty for the house.
  std::string only_owner() const { return participant == house ? "" : participant; }
};
inline constexpr std::string_view no_bank = "-";

/// A participant names the clients that it enrols itself `NAME@PARTICIPANT`. For limits that each client has,
/// they count together under the participant's name.
constexpr std::string_view counted_as(std::string_view client) { return client.substr(client.find('@') + 1); }

/// A client of the house with all scopes.
Client house_admin(std::string_view id, bool person);
/// The client as the records say; nothing if it or its participant is not there. A stored client that has the
/// name `runtime_client` is never there, because it would act as the server.
std::optional<Client> client_from(const Records& records, std::string_view id, Micros now);

extern const RecordType participant_type, client_type;

}  // namespace settled
