// The orders of a load: payer, payee and key. The same seed gives the same orders.
#pragma once
#include "tools/bench/stats.hpp"

#include <array>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace settled::bench {

/// The accounts that all cases use. There are few banks, and some are much busier than others. Each bank has
/// a vostro with us, and we have a nostro there. There are many counterparties, and each has a vostro.
struct Town {
  int counterparties = 100'000;
  int banks = 1'000;
  static constexpr double zipf = 1.1;
  static constexpr std::string_view currency = "XOF";
};
/// The country in the BIC shows which of the two kinds a bank is.
std::array<char, 8> counterparty_bic(std::uint32_t number);
std::array<char, 8> bank_bic(std::uint32_t number);

struct Order {
  std::array<char, 32> key;  // random hexadecimal digits, like the UUIDs of real clients
  std::array<char, 8> from, to;
  int amount;
};

struct OrderSettings {
  std::uint64_t seed = 1;
  int counterparties = 0;  // drawn with equal probability
  /// Drawn by Zipf's law, from `first_bank` on. With 1, its account is the busiest one.
  int banks = 0;
  int first_bank = 0;
  bool uniform = false;  // banks are drawn with equal probability, too
  /// True: the bank pays a counterparty, from one vostro to another. False: the counterparty pays the bank
  /// through our nostro there.
  bool on_us = false;
  /// After this many orders, the same orders come again with the same keys. 0: never.
  std::uint64_t repeat_after = 0;
};

class Orders {
 public:
  explicit Orders(OrderSettings settings);
  Order next();

 private:
  OrderSettings settings_;
  Random random_;
  Zipf zipf_;
  std::uint64_t made_ = 0;
};

/// The text of a request. Only the parts that change are written again.
class RequestText {
 public:
  /// `batch` 0: a single order. `more_headers`: each ends with CR LF.
  RequestText(std::string_view api_key, int batch, std::string_view more_headers = {});
  /// Any other POST. Each `#` in the body becomes a random digit.
  RequestText(std::string_view api_key, std::string_view path, std::string_view body);
  /// A whole request with new orders, valid until the next call. The request's key is the first order's key.
  std::string_view fill(Orders& orders);
  int orders_per_request() const { return per_request_; }

 private:
  struct Places {
    std::size_t key, obligation, from, to, amount, invoice;
  };
  std::size_t add_order(std::string& body, bool with_key);
  void put_together(std::string_view api_key, std::string_view path, std::string_view more_headers,
                    std::string_view body);
  int per_request_ = 1;
  std::vector<std::size_t> random_digits_;  // places in the text
  std::string text_;
  std::size_t head_key_ = 0, first_order_ = 0, order_stride_ = 0;
  Places in_order_{};
};

}  // namespace settled::bench
