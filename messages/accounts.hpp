// Messages about accounts. The API asks; ledger/commit/ledger_writer creates and funds them.
#pragma once
#include "domain/request_mark.hpp"
#include "messages/settling.hpp"

namespace settled {

/// Creates an account. `account` has the kind, bank, currency, name, floor and default flag. The ledger
/// writer gives the id. Answered with AccountChanged. Refusals: account_exists (with the existing account),
/// invalid_value.
struct OpenAccount {
  Caller caller;
  Account account;
  RequestMark mark = {};
};

/// Money has come in from outside. It is moved into the account from the clearing account of its currency,
/// which stands for the outside world. Above the limit of one person it becomes a record of the kind
/// `funding`, and is moved when a second person approves that. Answered with AccountChanged. Refusals:
/// unknown_account, currency_mismatch, account_closed, invalid_value, amount_overflow, idempotency_mismatch,
/// reference_exists.
struct FundAccount {
  Caller caller;
  std::string idempotency_key;
  Digest request_digest{};
  AccountId account;
  Money amount;
  std::string reference = {};   // of the payment at the bank or in its statement; once per account
  std::string value_date = {};  // YYYY-MM-DD; empty: the day of the entry
};

/// Durable when it arrives. `refusal.code` is ok if the request was carried out.
struct AccountChanged {
  Account account;
  JournalId journal;      // only after a funding
  bool replayed = false;  // an earlier request with this idempotency key did the same
  Refusal refusal;
  /// A funding, a credit line or a tier that waits for a second person: the record's name, and the text that
  /// this person approves.
  std::string proposal = {}, shown = {};
};

}  // namespace settled
