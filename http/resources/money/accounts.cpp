// Accounts: open, list, change and fund them; their entries.
#include "api/accounts.hpp"

#include "api/idempotency.hpp"
#include "domain/records/decisions.hpp"
#include "domain/rules/funding.hpp"
#include "http/call.hpp"
#include "http/json/account_fields.hpp"
#include "http/json/json_in_operating.hpp"
#include "http/json/json_words.hpp"
#include "http/resources/operating/timelines.hpp"
#include "http/resources/resources.hpp"
#include "http/tasks.hpp"
#include "security/digest.hpp"
#include "text/encoding/hex.hpp"

namespace settled {
namespace {
void account_proposal_shape(Shape out, const AccountChanged& changed, std::string_view kind) {
  const auto path = "/api/v1/records/" + std::string(kind) + '/' + percent_encoded(changed.proposal);
  out.named("FundingProposal");
  out.text("id", changed.account.id.text(), {"Of the account."});
  out.text("waits_for", "approval", {.more = R"({"const":"approval"})"});
  out.text("record", changed.proposal);
  approval_row(out, true, approval_of_record(kind, changed.proposal));
  out.text("shown", changed.shown, {"What the approver approves."});
  out.text("digest", hex_of(sha256(changed.shown)));
  out.text("approve", path + "/approve", {"Where to send the digest."});
  out.object("account", with(account_shape, changed.account), {"As it is until the approval."});
}

/// A change that waits for a second person, who approves it as a record of this type.
void answer_proposal(PendingRequest& asker, const AccountChanged& changed, const RecordType& type) {
  answer_with(asker, 202, account_proposal_shape, changed, type.name);
}

Task open(Call& call) {
  auto account = read_body<account_body>(call, call.plans);
  if (!account) return {};
  return ask<AccountChanged>(
      &FrontActors::ledger, OpenAccount{call.acting(), std::move(*account), call.mark()},
      [](PendingRequest& asker, const AccountChanged& changed) {
        const Account& opened = changed.account;
        if (changed.refusal.code != Errc::ok) {
          auto problem = refusal_of(asker.route, changed.refusal);
          if (opened.id) problem.existing_id = opened.id.text();
          return asker.refuse(problem);
        }
        if (!changed.proposal.empty()) return answer_proposal(asker, changed, account_terms_type);
        auto response = json_response(201);
        response.headers.emplace_back("Location", "/api/v1/accounts/" + opened.id.text());
        if (changed.replayed) mark_replayed(response);
        response.body = shaped(account_shape, opened);
        asker.answer(std::move(response));
      });
}

Task list_of_kind(Call& call, std::string_view fixed_kind) {
  std::vector<std::string_view> known{"bank", "currency", "limit", "cursor"};
  if (fixed_kind.empty()) known.insert(known.end(), {"kind", "msisdn", "name", "owner"});
  const auto query = query_of(call, known);
  if (!query) return {};
  ListAccounts question;
  question.kind = fixed_kind.empty() ? std::string_view((*query)["kind"]) : fixed_kind;
  if (!question.kind.empty() && !account_kind_from(question.kind))
    call.errors.push_back(not_allowed("kind", question.kind, verbatim(all_account_kinds)));
  question.bank = bank_filter(call, *query, "bank");
  question.phone = phone_filter(call, *query, "msisdn");
  question.currency = currency_filter(call, *query);
  question.name = (*query)["name"];
  question.owner = (*query)["owner"];
  question.limit = limit_of(call, *query);
  question.after = cursor_of(call, *query);
  only_own(call.viewer(), question);
  return search<AccountPage>(std::move(question), [](PendingRequest& asker, const AccountPage& page) {
    answer_page(asker, page.items, page.next, account_shape);
  });
}
Task list_accounts(Call& call) { return list_of_kind(call, ""); }
Task list_nostro(Call& call) { return list_of_kind(call, "nostro"); }
Task list_vostro(Call& call) { return list_of_kind(call, "vostro"); }

/// Finds the account first, because only it knows its currency. `next(request, account)` makes the task that
/// follows, or answers and returns nothing.
template <class Next>
Task with_account(AccountId id, Next next) {
  return [=](FrontContext context, const PendingPtr& asker) {
    find_account(context, asker, id, [=](const Account& account) {
      if (const Task task = next(*asker, account)) task(context, asker);
    });
  };
}

Task show_account(Call& call) {
  query_of(call);
  const auto id = id_in_path<AccountId>(call);
  if (!id) return {};
  return with_account(*id, [](PendingRequest& asker, const Account& account) {
    answer_with(asker, 200, account_shape, account);
    return Task{};
  });
}

/// The amounts of a change, now that the account's currency is known.
std::vector<Refusal> read_amounts(ChangeAccount& change, const AccountChangeIn& in, Currency currency) {
  std::vector<Refusal> errors;
  const auto read = [&](const std::optional<std::string>& text, std::string_view field, std::int64_t& value) {
    if (!text) return;
    auto minor = parse_signed_amount(*text, currency);
    if (minor) {
      value = *minor;
      return;
    }
    minor.refusal().field = field;
    errors.push_back(std::move(minor.refusal()));
  };
  read(in.floor, "/floor", change.floor);
  read(in.low, "/low_threshold", change.low);
  read(in.high, "/high_threshold", change.high);
  return errors;
}

Task change(Call& call) {
  const auto id = id_in_path<AccountId>(call);
  if (!id) return {};
  const auto in = read_body<account_change_body>(call);
  if (!in) return {};
  ChangeAccount wanted;
  wanted.caller = call.acting();
  wanted.id = *id;
  wanted.status = in->status;
  wanted.tier = in->tier;
  wanted.external_id = in->external_id;
  wanted.set_floor = in->floor.has_value();
  wanted.set_low = in->low_given;
  wanted.set_high = in->high_given;
  return with_account(*id, [wanted, in = *in](PendingRequest& asker, const Account& account) {
    auto question = wanted;
    if (auto errors = read_amounts(question, in, account.currency); !errors.empty()) {
      asker.refuse(problem_of(std::move(errors), MoneyState::untouched));
      return Task{};
    }
    return ask<AccountChanged>(&FrontActors::ledger, std::move(question),
                               [](PendingRequest& t, const AccountChanged& changed) {
                                 if (refused(t, changed.refusal)) return;
                                 if (!changed.proposal.empty())
                                   return answer_proposal(t, changed, account_terms_type);
                                 answer_with(t, 200, account_shape, changed.account);
                               });
  });
}

Task list_entries(Call& call) {
  const auto query = query_of(call, {"limit", "cursor"});
  const auto id = id_in_path<AccountId>(call);
  if (!query || !id) return {};
  ReadEntries question;
  question.account = *id;
  question.limit = limit_of(call, *query);
  question.before = number_cursor_of(call, *query);
  question.with_names = call.viewer().of_the_house();
  return with_account(*id, [question](PendingRequest&, const Account& account) {
    return ask<EntryPage>(&FrontActors::reader, question,
                          [currency = account.currency](PendingRequest& asker, const EntryPage& page) {
                            answer_page(asker, page.items, page.next, with(entry_shape, currency));
                          });
  });
}

void funded_shape(Shape out, const AccountChanged& changed, Money amount) {
  out.named("Funded");
  out.object("account", with(account_shape, changed.account));
  out.text("journal", changed.journal.text());
  out.money(amount);
}

Task fund(Call& call) {
  const auto id = id_in_path<AccountId>(call);
  if (!id) return {};
  auto in = read_body<funding_body>(call);
  if (!in) return {};
  const Money amount = in->amount;
  const auto digest = funding_digest(*id, *in);
  return ask<AccountChanged>(&FrontActors::ledger,
                             FundAccount{.caller = call.acting(),
                                         .idempotency_key = *idempotency_key_of(call.request),
                                         .request_digest = digest,
                                         .account = *id,
                                         .amount = amount,
                                         .reference = std::move(in->reference),
                                         .value_date = std::move(in->value_date)},
                             [amount](PendingRequest& asker, const AccountChanged& changed) {
                               if (refused(asker, changed.refusal)) return;
                               if (!changed.proposal.empty())
                                 return answer_proposal(asker, changed, funding_type);
                               auto response = json_response(201);
                               if (changed.replayed) mark_replayed(response);
                               response.body = shaped(funded_shape, changed, amount);
                               asker.answer(std::move(response));
                             });
}
}  // namespace

Resource account_resource() {
  return {
      .shapes = {described<account_body>, described<account_change_body>, described<funding_body>,
                 described<entry_shape>, described<account_proposal_shape>, described<funded_shape>},
      .routes = {
          {.method = "POST",
           .pattern = "/api/v1/accounts",
           .summary = "Open an account",
           .needs = Scope::accounts_write,
           .control = Control::two_people,
           .body = "NewAccount",
           .status = 201,
           .answer = "Account",
           .refusals = {Errc::amount_decimals, Errc::amount_overflow, Errc::unknown_currency,
                        Errc::account_exists},
           .other_answers = {{202, "Opened. Its credit line or its tier waits for approval",
                              "FundingProposal"}},
           .read = open,
           .reads_mark = true},
          {.method = "GET",
           .pattern = "/api/v1/accounts",
           .summary = "Accounts, oldest first",
           .needs = Scope::accounts_read,
           .answer = "[Account]",
           .parameters = {"kind", "bank", "msisdn", "currency", "name_part", "account_owner"},
           .refusals = {Errc::search_too_long},
           .read = list_accounts,
           .answered_by = AnsweredBy::any_node},
          {.method = "GET",
           .pattern = "/api/v1/accounts/nostro",
           .summary = "Nostro accounts",
           .needs = Scope::accounts_read,
           .answer = "[Account]",
           .parameters = {"bank", "currency"},
           .refusals = {Errc::search_too_long},
           .read = list_nostro,
           .answered_by = AnsweredBy::any_node},
          {.method = "GET",
           .pattern = "/api/v1/accounts/vostro",
           .summary = "Vostro accounts",
           .needs = Scope::accounts_read,
           .answer = "[Account]",
           .parameters = {"bank", "currency"},
           .refusals = {Errc::search_too_long},
           .read = list_vostro,
           .answered_by = AnsweredBy::any_node},
          {.method = "GET",
           .pattern = "/api/v1/accounts/{id}",
           .summary = "One account with its balance",
           .needs = Scope::accounts_read,
           .answer = "Account",
           .refusals = {Errc::not_found},
           .read = show_account},
          {.method = "PATCH",
           .pattern = "/api/v1/accounts/{id}",
           .summary = "Change an account's status, floor, thresholds or number at the bank",
           .needs = Scope::accounts_write,
           .control = Control::two_people,
           .body = "AccountChange",
           .answer = "Account",
           .refusals = {Errc::not_found, Errc::unknown_account, Errc::amount_decimals, Errc::amount_overflow,
                        Errc::account_exists},
           .other_answers = {{202, "The credit line, the tier or the number waits for approval",
                              "FundingProposal"}},
           .read = change},
          {.method = "GET",
           .pattern = "/api/v1/accounts/{id}/entries",
           .summary = "Entries of an account, newest first",
           .needs = Scope::accounts_read,
           .answer = "[Entry]",
           .refusals = {Errc::not_found, Errc::search_too_long},
           .read = list_entries,
           .answered_by = AnsweredBy::any_node},
          {.method = "GET",
           .pattern = "/api/v1/accounts/{id}/timeline",
           .summary = "Everything that happened to an account",
           .needs = Scope::accounts_read,
           .answer = "[Event]",
           .refusals = {Errc::not_found},
           .read = read_timeline<AccountId>},
          {.method = "POST",
           .pattern = "/api/v1/accounts/{id}/fund",
           .summary = "Record money that has come in for an account",
           .needs = Scope::accounts_write,
           .control = Control::two_people,
           .moves_money = true,
           .body = "Funding",
           .status = 201,
           .answer = "Funded",
           .refusals = with_amount(with_key(
               {Errc::currency_mismatch, Errc::account_closed, Errc::account_unavailable, Errc::blocked_party,
                Errc::reference_exists, Errc::not_found, Errc::unknown_account, Errc::forbidden})),
           .other_answers = {{202, "Above the daily limit of one client: another person approves it",
                              "FundingProposal"}},
           .read = fund},
      }};
}
}  // namespace settled
