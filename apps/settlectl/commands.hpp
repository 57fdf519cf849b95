// The commands of settlectl. Each returns its exit code. An error throws Stop with a sentence.
#pragma once
#include "apps/settlectl/client/context.hpp"
#include "apps/settlectl/input_file.hpp"

#include <cstddef>
#include <string>
#include <vector>

namespace settled::ctl {

struct SettleOptions {
  std::string file, out;
  std::size_t batch = 200, connections = 4;
  bool no_wait = false, ignore_totals = false, dry_run = false, yes = false;
  ReadingFlags reading = {};
};
int settle(const Context& context, const SettleOptions& options);
struct RetryOptions {
  std::string id;  // one order; empty: those that expired
  std::string bank, since, out;
  bool dry_run = false, yes = false;
};
int retry_expired(const Context& context, const RetryOptions& options);
int retry_one(const Context& context, const std::string& id);

struct WatchOptions {
  std::string kind, after;
  std::size_t count = 0;  // end after so many events; 0: never
};
int follow_events(const Context& context, const WatchOptions& options);

struct AccountOpenOptions {
  std::string kind, bank, msisdn, owner, currency, name, floor, external_id;
  bool is_default = false, if_missing = false;
};
int account_open(const Context& context, const AccountOpenOptions& options);
struct AccountFundOptions {
  std::vector<std::string> words;  // [ID] AMOUNT CURRENCY
  std::string bank, kind, key, reference, value_date;
  bool open = false;
};
int account_fund(const Context& context, const AccountFundOptions& options);
struct AccountSetOptions {
  std::string id, floor;
  std::string low, high, external_id;  // "none" removes one
  bool close = false, open = false;
};
int account_set(const Context& context, const AccountSetOptions& options);
struct AccountListOptions {
  std::string kind, bank, currency, name, owner;
};
int account_list(const Context& context, const AccountListOptions& options);
int account_show(const Context& context, const std::string& id);
struct StatementOptions {
  std::string id, date, from, to;
  bool csv = false;
};
int account_statement(const Context& context, const StatementOptions& options);

struct SettlementListOptions {
  std::string status, from_bank, to_bank, currency, obligation_id;
  std::string connector, bank, amount, reference, bank_reference, failure_code, created_from, created_to;
  bool in_doubt = false;
  std::size_t limit = 50;
};
int settlement_list(const Context& context, const SettlementListOptions& options);
int settlement_show(const Context& context, const std::string& id);
int settlement_status(const Context& context, const std::string& id);
/// Banks, money in doubt, books and signatures on one screen.
int situation(const Context& context);
int timeline(const Context& context, const std::string& id);

struct VerifyOptions {
  std::string database_url, sandbox, acknowledged;
  std::vector<std::string> bank_logs;  // CONNECTOR=URL
  bool replica = false;
};
int verify_books(const Context& context, const VerifyOptions& options);

}  // namespace settled::ctl
