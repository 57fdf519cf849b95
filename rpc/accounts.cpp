// Balances, and their comparison with the banks' statements.
#include "domain/bank.hpp"
#include "domain/wallets/operators.hpp"
#include "rpc/call.hpp"
#include "text/catalogue/access.hpp"
#include "text/catalogue/orders.hpp"
#include "text/catalogue/requests.hpp"

namespace settled::rpc {
namespace {
void answer_balances(Call& call, const AccountPage& page) {
  if (page.items.empty())
    return call.decline({Errc::not_found, "", say_access("rpc_no_account"), say_access("rpc_all_accounts")});
  pb::BalanceResponse response;
  for (const Account& account : page.items) {
    auto& out = *response.add_accounts();
    out.set_id(account.id.text());
    out.set_bank(account.bank);
    out.set_currency(std::string(account.currency.code()));
    out.set_status(std::string(to_string(account.status)));
    out.set_balance(format_amount(account.balance, account.currency));
    out.set_held(format_amount(account.held, account.currency));
    out.set_available(format_amount(available(account), account.currency));
    out.set_floor(format_amount(account.floor, account.currency));
  }
  if (page.next) response.set_next_cursor(base32(page.next));
  call.answer(response);
}

Task get_balances(AccountKind kind, Call& call, const Request& sent) {
  pb::BalanceRequest request;
  if (!call.read(sent, request)) return {};
  ListAccounts question{.kind = std::string(to_string(kind)),
                        .bank = request.bank(),
                        .currency = request.currency(),
                        .after = uuid_from_base32(request.cursor()).value_or(Uuid{}),
                        .limit = 200};
  if (!question.bank.empty() && !bank_or_operator_from(question.bank))
    call.errors.push_back(not_allowed("/bank", question.bank, say_order("a_bic")));
  if (!question.currency.empty() && !currency_from(question.currency))
    call.errors.push_back(not_allowed("/currency", question.currency, say_request("a_currency")));
  if (!request.cursor().empty() && !question.after)
    call.errors.push_back(not_allowed("/cursor", request.cursor(), say_request("next_cursor")));
  only_own(call.viewer, question);
  return [question](const FrontContext& context, const CallPtr& asker) {
    context.search<AccountPage>(question, asker, answer_balances, Text());
  };
}

void answer_reports(Call& call, const ReportsFound& found) {
  if (found.refusal.code != Errc::ok) return call.decline(found.refusal);
  pb::ReconcileResponse response;
  for (const ReconciliationReport& report : found.reports) {
    const Proof& proof = report.proof;
    const auto amount = [&](std::optional<std::int64_t> minor) {
      return minor ? format_amount(*minor, proof.account.currency) : "";
    };
    auto& out = *response.add_reports();
    out.set_account_id(proof.account.id.text());
    out.set_bank(proof.account.bank);
    out.set_currency(std::string(proof.account.currency.code()));
    out.set_date(proof.day);
    out.set_book_balance(amount(proof.book_balance));
    out.set_not_in_books(amount(proof.open_lines));
    out.set_not_at_bank(amount(proof.open_entries));
    out.set_opening_difference(amount(proof.opening_difference));
    out.set_unexplained(amount(proof.unexplained()));
    out.set_bank_balance(amount(proof.bank_balance));
    out.set_unmatched_lines(report.unmatched_lines);
    out.set_unmatched_entries(report.unmatched_entries);
    out.set_breaks(report.breaks);
  }
  response.set_trouble(found.trouble);
  call.answer(response);
}
}  // namespace

Task get_nostro(Call& call, const Request& sent) { return get_balances(AccountKind::nostro, call, sent); }
Task get_vostro(Call& call, const Request& sent) { return get_balances(AccountKind::vostro, call, sent); }

Task reconcile(Call& call, const Request& sent) {
  pb::ReconcileRequest request;
  if (!call.read(sent, request)) return {};
  const Reconcile asked{call.client().acting, AccountId::from(request.account_id()).value_or(AccountId{}),
                        request.fetch()};
  if (!request.account_id().empty() && !asked.account)
    call.errors.push_back(not_allowed("/account_id", request.account_id(), say_request("account_id")));
  return [asked](const FrontContext& context, const CallPtr& asker) {
    context.ask<ReportsFound>(&FrontActors::reconciler, asked, asker, answer_reports,
                              &FrontLimits::statement_max);
  };
}
}  // namespace settled::rpc
