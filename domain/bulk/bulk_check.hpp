// Checks a file of payments row by row, and finds everything that is wrong with each row.
#pragma once
#include "domain/bulk/bulk.hpp"
#include "domain/rules/limits.hpp"
#include "domain/rules/wallet_limits.hpp"
#include "domain/wallets/fees.hpp"
#include "domain/wallets/operators.hpp"
#include "domain/written/number_plan.hpp"

#include <array>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <unordered_map>
#include <vector>

namespace settled {

/// A row as the file has it.
struct BulkCells {
  std::int64_t number = 0;  // as a spreadsheet counts
  std::string payee = {}, amount = {}, currency = {}, reference = {}, purpose = {}, name = {};
  std::optional<std::string> id_type = {};  // nothing: the file has no such column
  std::string unit = {};                    // the currency in the title of the amount
  DecimalSign decimal = DecimalSign::unknown;
  std::vector<BulkError> errors = {};  // what the reader of the file has found already
  std::string bank_account = {}, bank = {};
  std::string method = {};           // "Virement", "Wave"
  bool has_accounts = false;         // the file has such a column
  std::int64_t account_also_in = 0;  // a row with this bank account and another name
  std::string provider = {};         // of the wallet, from a column of its own or the title of the numbers
  std::string birth_date = {};
};

/// An operator, and how many payments a second go over its connector, about.
struct ReachedOperator {
  Operator one;
  std::int64_t per_second = 1;
  bool any_party = false;  // see WalletRail
  using ProviderOf = std::function<std::optional<std::string>(PhoneNumber)>;
  ProviderOf provider_of = {};  // see Connector; may be empty
};

/// What the rows are compared with.
struct BulkFacts {
  Currency currency;    // of the account that pays
  std::string country;  // the code for numbers without one, such as "221"; may be empty
  AmountLimits limits;
  std::vector<ReachedOperator> operators;
  std::optional<FeeSchedule> in_house_fees, payout_fees;
  std::array<WalletLimits, 10> tiers;
  std::optional<std::int16_t> payer_tier;  // nothing: the account that pays is no wallet
  NumberPlans plans = known_number_plans();
  std::string pay_to = {};  // as in FileChoices
  std::string payer_owner = {};
  bool is_shown_to_owner = false;  // Then the check must tell nothing about the wallets of others.
};

class BulkCheck {
 public:
  explicit BulkCheck(BulkFacts facts) : facts_(std::move(facts)) {}

  /// Reads the cells. Call `place` next: only the database knows where the payee has a wallet.
  BulkRow read(BulkCells cells) const;
  /// Finds the way to the payee. The ledger's rules are asked next. REQUIRES: each row once, in their order.
  void place(BulkRow& row, const BulkPayee& payee);
  /// Adds the row to the totals, or to the wrong ones. REQUIRES: each row once, in their order.
  void count(BulkRow& row);

  /// Sets rows, totals and the expected time of the job.
  void sum_up(BulkJob& job) const;

 private:
  struct Payment {
    std::uint64_t phone;
    std::int64_t amount;
    friend bool operator==(const Payment&, const Payment&) = default;
  };
  struct PaymentHash {
    std::size_t operator()(const Payment& p) const noexcept {
      return static_cast<std::size_t>((p.phone ^ static_cast<std::uint64_t>(p.amount) << 20) *
                                      0x9E3779B97F4A7C15ULL);
    }
  };
  void read_payee(const BulkCells& cells, BulkRow& row) const;
  void read_bank_account(const std::string& number, const BulkCells& cells, BulkRow& row) const;
  void read_amount(const BulkCells& cells, BulkRow& row) const;
  const Operator* operator_of_number(BulkRow& row) const;
  const Operator* scheme_of_party(BulkRow& row) const;
  bool is_scheme_for_ids(const ReachedOperator& reached) const;
  void check_payer_tier(BulkRow& row) const;
  void check_payee_tier(BulkRow& row, const BulkPayee& payee);
  void add(BulkRow& row);

  const BulkFacts facts_;
  std::unordered_map<Payment, std::int64_t, PaymentHash> first_;  // the first row that pays this
  /// What earlier rows pay to each wallet or customer that has a limit, by phone number.
  std::unordered_map<std::uint64_t, std::int64_t> credited_;
  std::vector<BulkTotal> totals_;
  std::int64_t rows_ = 0, wrong_ = 0, repeated_ = 0, sum_ = 0;
};

/// The error of a cell. The value is shortened, and shown as text.
BulkError cell_error(std::string_view column, std::string_view value, const Refusal& why);

}  // namespace settled
