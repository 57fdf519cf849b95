// What staff and operators do: set up, decide, and look after the service.
#include "domain/records/decisions.hpp"
#include "security/digest.hpp"
#include "tests/rules/runner/verbs.hpp"

#include <ranges>

namespace settled::tables {
namespace {
constexpr const char* given_reason = "we have asked the bank";

void fund(Scene& scene, AccountId account, std::int64_t amount) {
  const auto reference = scene.unique();
  const FundAccount request{requester(), reference, sha256(reference), account, xof(amount), reference};
  const auto funded = scene.service.ask<AccountChanged>(scene.service.ledger(), request);
  expect_accepted(funded.refusal);
  if (!funded.proposal.empty()) scene.approve("funding", funded.proposal);
}

void open_with(Scene& scene, const std::string& name, Account account, std::int64_t amount) {
  account.currency = xof(0).currency;
  const auto opened =
      scene.service.ask<AccountChanged>(scene.service.ledger(), OpenAccount{requester(), account});
  expect_accepted(opened.refusal);
  if (!opened.proposal.empty()) scene.approve("account_terms", opened.proposal);
  scene.names[name] = opened.account.id.text();
  if (amount > 0) fund(scene, opened.account.id, amount);
}

Found open_account(Scene& scene, Arguments& in) {
  const auto kind = account_kind_from(in.word("a kind of account"));
  if (!kind) throw std::runtime_error(std::string("the kinds of account are ") + all_account_kinds);
  const auto name = in.word("a name"), holder = in.word("a BIC or a phone number");
  open_with(scene, name,
            kind == AccountKind::wallet ? Account{.kind = *kind, .phone = recorded_phone(holder)}
                                        : Account{.kind = *kind, .bank = holder},
            in.amount());
  return {};
}

Found connect_bank(Scene& scene, Arguments& in) {
  const auto bic = in.word("a BIC");
  BankRail& rail = scene.service.add_rail(bic, in.amount());
  scene.service.configure(rail, in.other_options());
  open_with(scene, bic, {.kind = AccountKind::treasury, .bank = bic, .external_id = rail.bank.account_number},
            rail.bank.balance);
  return {};
}

Found set_connector(Scene& scene, Arguments& in) {
  BankRail& rail = scene.rail(in);
  scene.service.configure(rail, in.other_options());
  return {};
}

Found deposit(Scene& scene, Arguments& in) {
  const AccountId account = scene.account(in.word("an account"));
  fund(scene, account, in.amount());
  return {};
}

Found set_record(Scene& scene, Arguments& in) {
  const ChangeRecord change{.caller = requester(),
                            .kind = in.word("a kind of record"),
                            .name = in.word("a name"),
                            .value = in.word("a value"),
                            .reason = given_reason};
  const auto changed = scene.service.ask<RecordsFound>(scene.service.ledger(), change);
  for (const Refusal& refusal : changed.refusals) expect_accepted(refusal);
  scene.approve(change.kind, change.name);
  return {};
}

void approve_action(Scene& scene, const OperatorAction& action) {
  const ApproveAction approval{.caller = approver(), .action = action.id, .digest = action.digest};
  const auto refusal = scene.service.ask<ActionAnswered>(scene.service.intake(), approval).refusal;
  if (refusal.code != Errc::ok)
    throw std::runtime_error("the request was taken, and its approval is refused: " +
                             refusal.detail.in(Lang::en));
}

Found decide(Scene& scene, Arguments& in, ActionKind kind, const std::string& verdict) {
  const ProposeAction request{requester(), kind,         scene.payment(in).settlement().id,
                              verdict,     given_reason, ""};
  const auto asked = scene.service.ask<ActionAnswered>(scene.service.ledger(), request);
  expect_accepted(asked.refusal);
  approve_action(scene, asked.action);
  return {};
}

Found resolve(Scene& scene, Arguments& in) {
  return decide(scene, in, ActionKind::resolve, in.word("a verdict"));
}
Found recall(Scene& scene, Arguments& in) { return decide(scene, in, ActionKind::recall, in.word("a code")); }
Found compensate(Scene& scene, Arguments& in) { return decide(scene, in, ActionKind::compensate, ""); }
Found release(Scene& scene, Arguments& in) { return decide(scene, in, ActionKind::decide, "release"); }

/// `which` is a name, or the kind of the newest open break that has it.
BreakId break_named(Scene& scene, const std::string& which) {
  if (scene.knows(which)) return BreakId::from(scene.id_of(which)).value();
  const auto open = scene.store.open_breaks();
  for (const BreakView& one : std::views::reverse(open))
    if (one.kind == which) return one.id;
  std::string kinds;
  for (const BreakView& one : open) append(kinds, one.kind);
  throw std::runtime_error("no break " + which + " is open. These are: " + kinds);
}

Found close_break(Scene& scene, Arguments& in) {
  const BreakId id = break_named(scene, in.word("a break"));
  const auto to = in.option("to");
  const CloseBreak request{requester(), id, given_reason, scene.knows(to) ? scene.id_of(to) : to};
  const auto asked = scene.service.ask<ActionAnswered>(scene.service.ledger(), request);
  expect_accepted(asked.refusal);
  if (asked.action.id)
    approve_action(scene, asked.action);
  else
    scene.approve(break_closing_type.name, id.text());
  if (scene.store.is_postgresql()) scene.compare();
  return {.id = id.text()};
}

Found reconcile(Scene& scene, Arguments&) {
  scene.compare();
  return {};
}

Found upload_statement(Scene& scene, Arguments& in) {
  const ImportStatement upload{requester(), FileBytes(scene.rail(in).bank.statement(scene.service.today()))};
  expect_accepted(scene.service.ask<StatementImported>(scene.service.reconciler(), upload).refusal);
  return {};
}

Found look_for_debts(Scene& scene, Arguments&) {
  scene.service.ask<Count>(scene.service.ledger(), EscalateUnknowns{.debts = scene.store.changed_debts()});
  return {};
}

Found restart(Scene& scene, Arguments&) {
  scene.service.restart();
  return {};
}

Found let_time_pass(Scene& scene, Arguments& in) {
  using namespace std::chrono_literals;
  const auto time = in.word("a time, such as 11d or 5h");
  if (!time.ends_with('d') && !time.ends_with('h')) throw std::runtime_error("write a time as 11d or 5h");
  scene.service.skip(Arguments::number_in(time.substr(0, time.size() - 1)) *
                     (time.ends_with('d') ? 24h : 1h));
  scene.service.work(1min);  // Each open payment asks its connector again.
  return {};
}
}  // namespace

std::vector<Verb> staff_verbs() {
  return {{"open", open_account},
          {"connect", connect_bank},
          {"set connector", set_connector},
          {"deposit", deposit},
          {"record", set_record},
          {"resolve", resolve},
          {"recall", recall},
          {"compensate", compensate},
          {"release", release},
          {"close", close_break},
          {"reconcile", reconcile},
          {"upload statement", upload_statement},
          {"look for debts", look_for_debts},
          {"restart", restart},
          {"after", let_time_pass}};
}
}  // namespace settled::tables
