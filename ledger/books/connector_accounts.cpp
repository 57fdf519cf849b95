#include "ledger/books/connector_accounts.hpp"

#include "domain/bank.hpp"
#include "domain/books/own_account.hpp"
#include "domain/rails/new_connector.hpp"
#include "domain/statements/account_number.hpp"
#include "text/catalogue/house/setup.hpp"

namespace settled {
namespace {
/// Without two numbers, only the kind and the bank can tell two accounts apart.
bool is_same_bank_account(const Account& a, const Account& b) {
  if (a.currency != b.currency) return false;
  if (!a.external_id.empty() && !b.external_id.empty())
    return same_account_number(a.external_id, b.external_id);
  return a.kind == b.kind && one_bank(a.bank, b.bank) && a.status == b.status;
}
}  // namespace

std::optional<Refusal> check_connector_accounts(const std::string& value, const LedgerCore& core) {
  const auto wanted = connector_accounts(value);
  if (wanted.empty()) return std::nullopt;
  std::vector<Account> ours;
  for (const AccountRow& row : core.accounts().rows())
    if (has_statements(row.kind)) ours.push_back(core.accounts().whole(row));
  for (const auto& [n, one] : std::views::enumerate(wanted)) {
    const Account& account = one.account;
    if (std::ranges::any_of(ours, std::bind_front(is_same_bank_account, account)))
      return Refusal{Errc::account_exists, "/accounts/" + std::to_string(n),
                     say_setup("account_is_open", account.currency.code(), account.bank),
                     say_setup("leave_account_out")};
    ours.push_back(account);
  }
  return std::nullopt;
}

void ConnectorAccountOpening::open(const Record& proposal, const DecideRecord& approval,
                                   LedgerBatch& batch) const {
  const Caller requester = Caller::a_person(proposal.changed_by);
  for (const ConnectorAccount& one : connector_accounts(proposal.value)) {
    const AccountId id = accounts.open_account({settings.ids()}, {requester, one.account}, batch).account.id;
    const auto propose = [&](const RecordType& type, std::string value) {
      records.propose_part({.kind = std::string(type.name), .name = id.text(), .value = std::move(value)},
                           proposal, settings.clock(), core, batch);
    };
    // If the ledger refuses one, as it does a balance that is too large, that one waits like any request.
    const auto approve = [&](const RecordType& type, const auto& carry_out) {
      const Record* waiting = records.records().proposed(type.name, id.text());
      if (!waiting) return;
      const Record same = *waiting;  // the decision adds a version
      carry_out(records.approval_by(approval.caller, same), same);
    };

    if (one.safeguarding) propose(own_account_type, R"({"safeguarding":true})");
    if (one.opening_balance > 0)
      propose(funding_type,
              value_of(Funding{id, {one.opening_balance, one.account.currency}, one.reference, {}}));
    approve(account_terms_type, [&](const DecideRecord& decision, const Record& terms) {
      accounts.approve_terms(decision, terms, batch);
    });
    approve(own_account_type, [&](const DecideRecord& decision, const Record&) {
      records.decide(decision, settings.clock(), core, batch);
    });
    approve(funding_type, [&](const DecideRecord& decision, const Record& funding) {
      accounts.approve_funding(decision, funding, batch);
    });
  }
}

}  // namespace settled
