// All cases. bench/README.md says what each one measures, and why.
#pragma once
#include "tools/bench/lab.hpp"

namespace settled::bench {

std::vector<Result> http_single(Lab& lab);
std::vector<Result> http_batch(Lab& lab);
std::vector<Result> sustained(Lab& lab);
std::vector<Result> cost_of_sealing(Lab& lab);
std::vector<Result> over_grpc(Lab& lab);
std::vector<Result> with_tls(Lab& lab);
std::vector<Result> hot_account(Lab& lab);
std::vector<Result> sync_2ms(Lab& lab);
std::vector<Result> with_standby(Lab& lab);
std::vector<Result> two_phase(Lab& lab);
std::vector<Result> latency(Lab& lab);
std::vector<Result> sick_bank(Lab& lab);
std::vector<Result> managed_connectors(Lab& lab);
std::vector<Result> overload(Lab& lab);
std::vector<Result> rollback(Lab& lab);
std::vector<Result> recovery(Lab& lab);
std::vector<Result> memory(Lab& lab);
std::vector<Result> growth(Lab& lab);
std::vector<Result> long_history(Lab& lab);
std::vector<Result> edge(Lab& lab);
std::vector<Result> core(Lab& lab);
std::vector<Result> bulk(Lab& lab);
std::vector<Result> files(Lab& lab);
std::vector<Result> reconcile(Lab& lab);
std::vector<Result> statement_readers(Lab& lab);
std::vector<Result> statement_sheets(Lab& lab);
std::vector<Result> transfers(Lab& lab);
std::vector<Result> neighbours(Lab& lab);
std::vector<Result> payments(Lab& lab);
std::vector<Result> payouts(Lab& lab);
std::vector<Result> payouts_with_pgp(Lab& lab);
std::vector<Result> incoming(Lab& lab);
std::vector<Result> webhooks(Lab& lab);
std::vector<Result> consoles(Lab& lab);
std::vector<Result> console_pages(Lab& lab);
std::vector<Result> find_by_name(Lab& lab);
std::vector<Result> long_work_queue(Lab& lab);
std::vector<Result> many_wallets(Lab& lab);
std::vector<Result> soak(Lab& lab);
std::vector<Result> own_books(Lab& lab);
std::vector<Result> takeover(Lab& lab);
std::vector<Result> screening(Lab& lab);
std::vector<Result> gridlock(Lab& lab);
std::vector<Result> merchants(Lab& lab);

void open_transfer_wallets(Stand& stand);
RequestText transfer_request(Stand& stand);

// Loads that a case shares with its twin of --against.

enum class PaymentKind : std::uint8_t { collection, two_operators };
/// Returns the shop's wallet.
std::string open_floats_and_shop(Stand& stand);
/// Rate and CPU are for whole payments, not for their legs.
Stand::Run drive_payments(Stand& stand, const Load& load, Orders& orders, PaymentKind kind,
                          const std::string& shop);

struct PaidFile {
  double checked_s = 0, per_s = 0, cpu_us = 0, grown_mib = 0;
  std::int64_t payments = 0;
};
/// Returns the employer's account.
std::string open_payroll_accounts(Stand& stand);
/// Three rows in a hundred are wrong. Each file has other amounts, so that none is taken for an earlier one.
std::string file_of(int number);
PaidFile pay_file(Stand& stand, Cluster& cluster, const std::string& account, const std::string& text);

/// A connector that signs files of payouts for this bank.
std::string domestic_file_connector(const Bank& bank, const std::filesystem::path& folder);
void open_paying_treasury(Stand& stand, const std::string& currency);
/// With its second person.
void put_record(Stand& stand, const std::string& path, const std::string& record, const std::string& body);
void approve_record(Stand& stand, const std::string& record, const tools::Reply& asked);
/// Waits for the end of the run, however long it takes. Returns the job as JSON.
std::string run_job(Stand& stand, const std::string& name);

// What names and books share.

inline constexpr int named_wallets = 100'000;
void open_named_wallets(Lab& lab, Stand& stand);
std::string named_payroll(int month, int count);
/// Throws unless the answer has that text.
double ms_of_answer(tools::Web& web, const std::string& path, std::string_view expected);

}  // namespace settled::bench
