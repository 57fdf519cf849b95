// Why a request was refused, and what became of its money. Each front prints it in its own way.
#pragma once
#include "api/front/requester.hpp"
#include "api/refusal_table.hpp"
#include "domain/refusal.hpp"

#include <string>
#include <string_view>
#include <vector>

namespace settled {

/// The language that the client likes best; English when it names none of ours.
Lang lang_from(std::string_view accept_language);

/// What became of the money, said at the end of every refusal of an order.
enum class MoneyState : std::uint8_t {
  none,       // a question, nothing that moves money
  untouched,  // nothing was recorded
  doubt,      // the commit's answer did not come: the same key finds out
  unsure,     // the same where there is no key: only a look finds out
};

struct Problem {
  Errc code = Errc::internal;
  std::vector<Refusal> errors;  // what is wrong, field by field
  MoneyState money = MoneyState::none;
  int status = 0;           // 0: the table's
  int retry_after = 0;      // seconds; 0: as the status suggests
  std::string allow;        // 405: the methods that there are
  std::string existing_id;  // account_exists, idempotency_mismatch: what is there already
};

/// A refusal of one field or rule, with itself as the only entry of errors[].
Problem problem_of(Refusal refusal, MoneyState money);
/// All errors of one body.
Problem problem_of(std::vector<Refusal> errors, MoneyState money);

/// REQUIRES: the order was refused.
Problem problem_of(const Submission& submission);
/// The same for an order of a batch. The ledger speaks of one order, and the client has sent many.
Problem problem_in_batch(const Submission& submission, std::size_t index);

// `doubt` is what a lost answer means for the request: none, doubt or unsure.

Problem problem_of(NoAnswer why, MoneyState doubt);
/// `sent`: the request had left for the node that owned the ledger.
Problem without_owner(bool sent, MoneyState doubt);
/// Nothing was recorded, unless the database left us in doubt.
Problem declined(Refusal refusal, MoneyState doubt);
/// Of one order, before it is recorded.
MoneyState money_after(const Refusal& refusal);

std::string detail_of(const Problem& problem, Lang lang);
int http_status(const Problem& problem);
/// In seconds. 0: waiting does not help.
int retry_after(const Problem& problem);
}  // namespace settled
