// What only a new connector has: the accounts that its approval opens, and a test before that approval.
#pragma once
#include "domain/account.hpp"
#include "domain/records/record.hpp"

namespace settled {

/// An account of ours at the connector's bank or operator.
struct ConnectorAccount {
  Account account;  // without an id and a balance
  bool safeguarding = false;
  std::int64_t opening_balance = 0;
  std::string reference = {};  // of the statement that shows the opening balance
};

/// Reads the member `accounts` of a connector's record, and notes what is wrong with it.
std::vector<ConnectorAccount> read_connector_accounts(const JsonValue& value, std::vector<Refusal>& problems);
/// Returns the accounts that can be read. A removal has none.
std::vector<ConnectorAccount> connector_accounts(const std::string& value);

/// Returns true if one person may have the connector log in before its approval. A login sends the secrets to
/// an address that this person has chosen. So the connector must call only one host, and must have a secret,
/// and each secret must be stored as PREFIX + HOST + "/" + NAME: the person who stored it has named that
/// host.
bool is_testable_alone(const std::string& value, const std::vector<std::string>& secret_prefixes);

}  // namespace settled
