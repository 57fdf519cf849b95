// What the sandbox's hub has, what it does with it (hub_books.cpp), and how it shows it (hub_json.cpp).
#pragma once
#include "domain/money.hpp"
#include "text/time.hpp"

#include <nlohmann/json_fwd.hpp>

#include <cstdint>
#include <initializer_list>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace settled::sandbox {

/// The hub has four decimals for every currency.
using Decimal4 = std::int64_t;

/// The transfers of one currency in a window.
struct HubContent {
  std::int64_t id = 0;
  std::string state;
  Currency currency;
  std::int64_t settlement = 0;  // 0: in none
  Micros created = 0, changed = 0;
};
struct HubWindow {
  std::int64_t id = 0;
  std::string state = "OPEN", reason;
  Micros created = 0, changed = 0;
  Micros closed_at = 0;                                       // PROCESSING: when it will be CLOSED
  std::map<Currency, std::map<std::int64_t, Decimal4>> nets;  // by participant; above zero: it has sent more
  std::vector<HubContent> content;
};
struct AccountAtHub {
  std::int64_t id = 0, participant = 0;
  std::string state;
  std::optional<std::string> reason;
  Decimal4 net = 0;
  Currency currency;
};
struct SettlementAtHub {
  std::int64_t id = 0;
  std::string model, state = "PENDING_SETTLEMENT", reason;
  Micros created = 0, changed = 0;
  std::vector<std::int64_t> windows;
  std::vector<AccountAtHub> accounts;
};

/// The hub's own errors have a code, a standard text, and a detail.
struct HubError {
  int status = 400;
  std::string code, detail;
};
/// {"errorCode":"3100","errorDescription":"Generic validation error - …"}
nlohmann::ordered_json information(const std::string& code, const std::string& detail);
/// Throws HubError if a member is missing.
void must_have(const nlohmann::ordered_json& body, std::initializer_list<const char*> names);
/// A number of the hub. Throws HubError if it is none, as the functions below do with all that the hub
/// refuses.
std::int64_t number_from(std::string_view text);

class HubBooks {
 public:
  using Json = nlohmann::ordered_json;
  using Query = std::map<std::string, std::string>;

  Micros now = 0;
  bool effect = false;  // a settlement or one of its accounts has another state now

  // Windows.
  HubWindow& open_window(const std::string& reason);
  /// The hub closes windows in the background.
  void finish_closing();
  Json find_windows(const Query& query) const;
  Json read_window(std::int64_t id) const;
  Json close_window(std::int64_t id, const Json& body);

  // Settlements.
  Json create(const Json& body);
  Json read_settlement(std::int64_t id);
  Json find_settlements(const Query& query) const;
  /// `account` 0: all accounts of the participant.
  Json read_part(std::int64_t id, std::int64_t participant, std::int64_t account);

  // Changes of states.
  /// PUT of a settlement: other states for its accounts, or its end.
  Json change(std::int64_t id, const Json& body);

  // What only the sandbox has.
  Json add_transfer(const Json& transfer);
  Json make_settlement(const Json& body);
  /// {"older":true}: an empty list is "not found", as before release 17.2.5. Otherwise it has other words.
  Json choose_words(const Json& body);

 private:
  bool applicable(std::int64_t id, Currency currency) const;
  /// Takes the transfers of its windows into the settlement.
  void bind(SettlementAtHub& settlement, Currency currency);
  SettlementAtHub& find(std::int64_t id, const std::string& otherwise = "Settlement not found");
  /// What is wrong with one account stands in the answer. The others are changed all the same.
  Json change_account(SettlementAtHub& settlement, std::int64_t participant, const Json& wish,
                      std::vector<std::int64_t>& done, bool& changed) const;
  bool follow_accounts(SettlementAtHub& settlement) const;
  void settle_windows(const SettlementAtHub& settlement);
  /// Aborting has not worked since April 2021: the real hub answers with an error and changes nothing.
  Json abort(std::int64_t id, const Json& body);

  std::vector<HubWindow> windows_;
  std::vector<SettlementAtHub> settlements_;
  std::int64_t contents_ = 0;
  bool older_words_ = false;
};

/// Where a window is shown: its members differ.
enum class WindowIn : std::uint8_t { list, closing, settlement, settlement_list };

/// "2026-12-17T06:57:11.000Z" of what the database has; "2026-12-17 06:57:11.228" of what was just written.
std::string stored_time(Micros at);
std::string fresh_time(Micros at);
/// `text`: as PUT answers it.
nlohmann::ordered_json net_of(const AccountAtHub& account, bool text);
/// `settlement`: only the content that belongs to it. 0: all.
nlohmann::ordered_json to_json(const HubWindow& window, WindowIn in, std::int64_t settlement = 0);
nlohmann::ordered_json participants_of(const std::vector<AccountAtHub>& accounts);
nlohmann::ordered_json to_json(const SettlementAtHub& settlement, const std::vector<HubWindow>& windows,
                               bool created);
/// In a list, a settlement has the reason and the times of its first window.
nlohmann::ordered_json listed(const SettlementAtHub& settlement, const std::vector<HubWindow>& windows);
/// The ledger's list of participants.
nlohmann::ordered_json all_participants();
/// 0: there is none.
std::int64_t participant_of(std::string_view name);
std::int64_t position_account(std::int64_t participant, Currency currency);

}  // namespace settled::sandbox
