// The statement of our wallet in one country. pawaPay makes it on request, which may take minutes.
#pragma once

#include "connectors/operators/operator_answer.hpp"
#include "connectors/operators/operator_line.hpp"
#include "connectors/pawapay/pawapay.hpp"
#include "connectors/statement_source.hpp"
#include "domain/calendars/calendar.hpp"

#include <map>
#include <mutex>

namespace settled {

class PawaPayStatements final : public StatementSource {
 public:
  /// REQUIRES: all four live longer than this object.
  PawaPayStatements(const PawaPaySettings& settings, const OperatorLine& line, HttpClient& http,
                    const TokenClient& client)
      : settings_(settings), line_(line), http_(http), client_(client) {}

  bool needs_account_number() const override { return false; }
  Result<std::string> statement_of(const Account& account, const std::string& day) override;
  Result<std::string> read_for_us(const std::string& file) override { return file; }

  struct Wallets {
    HttpResponse response;
    std::vector<OperatorAnswer> found;  // one for the country, or one for each provider
  };
  Wallets wallets_of(const std::string& operator_code, Currency currency) const;

 private:
  /// A statement that we have asked for.
  struct Ordered {
    std::string id;
    Micros at = 0;
    bool is_empty = false;
  };
  Result<std::string> order(const Account& account, Date day) const;
  /// Returns the address of its file, or an empty text if it is not ready yet.
  Result<std::string> await_address(const std::string& id) const;
  Result<std::string> download(const std::string& address) const;
  Refusal failure(const std::string& how) const;

  const PawaPaySettings& settings_;
  const OperatorLine& line_;
  HttpClient& http_;
  const TokenClient& client_;
  std::mutex mutex_;
  std::map<std::pair<AccountId, std::string>, Ordered> ordered_;  // by account and day
};

}  // namespace settled
