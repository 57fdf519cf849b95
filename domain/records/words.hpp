// What a second person reads: the facts of a proposal as sentences, with the names that ids stand for. The
// digest is that of the text `shown`, whose ids fix these facts. The functions know all subjects, so they
// stand in domain/proposal_words.cpp.
#pragma once
#include "domain/account.hpp"
#include "domain/records/record.hpp"

#include <functional>

namespace settled {

struct OperatorAction;
struct Settlement;

struct InWords {
  std::vector<Text> sentences = {};
  std::optional<Money> amount = {};  // that the decision moves
};

/// Nothing: the reader is not to learn about this account.
using AccountOf = std::function<std::optional<Account>(AccountId)>;

/// "the wallet of Awa Diop, +221771234567 (acc_…)".
Text account_in_words(AccountId id, const AccountOf& account_of);
std::vector<Text> payment_in_words(const Settlement& s, const AccountOf& account_of);
/// `payments` are the first ones of the action.
InWords action_in_words(const OperatorAction& action, const std::vector<Settlement>& payments,
                        const AccountOf& account_of);

/// True if its words need the books: accounts, a break, or a bank's lines.
bool is_about_the_books(const Record& proposal);
/// What such a proposal would post or change.
InWords booking_in_words(const Record& proposal, const AccountOf& account_of);
/// Of any other proposal. `records` have its versions, and for a key or an identity all clients and
/// participants.
InWords setting_in_words(const Record& proposal, const Records& records);

}  // namespace settled
