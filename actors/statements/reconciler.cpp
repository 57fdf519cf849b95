#include "actors/statements/reconciler.hpp"

#include "actors/statements/statement_import.hpp"
#include "telemetry/failpoint.hpp"
#include "text/catalogue/banks/reconciliation.hpp"
#include "text/encoding/hex.hpp"
#include "text/json/json_text.hpp"

#include <caf/scoped_actor.hpp>
#include <caf/send.hpp>

#include <algorithm>

namespace settled {
namespace {
/// The work for one request.
class Reconciliation {
 public:
  Reconciliation(caf::actor_system& system, const ReconcilerSettings& settings)
      : settings_(settings), asker_(system), store_(settings.open_store()) {}

  StatementImported answer(const ImportStatement& request) {
    return compared(import_statement(settings_, *store_, request), request.caller);
  }

  StatementImported answer(const FetchStatement& request) {
    return compared(fetch_statement(settings_, *store_, request), request.caller);
  }

  StatementImported answer(const WithdrawStatement& request) {
    if (auto refusal = ends_breaks_alone(settings_, *store_, request.id))
      return {.refusal = std::move(*refusal)};
    if (auto refusal = store_->withdraw(request.id)) return {.refusal = std::move(*refusal)};
    StatementImported done{.file = store_->file(request.id).value()};
    note("statement.withdrawn", JsonObject{}.text("statement", request.id.text()), request.caller);
    done.reports = compare(accounts_of(done.file)).reports;
    return done;
  }

  ReportsFound answer(const Reconcile& request) {
    if (request.fetch) fetch_by_rules();
    if (request.of_file) return compare(accounts_of(store_->file(request.of_file).value()));
    if (!request.account) return compare({std::from_range, request.among});
    const auto ours = store_->our_accounts();
    if (std::ranges::count(ours, request.account, &Account::id) > 0) return compare({request.account});
    return {.refusal = {Errc::not_found, "/account",
                        say_reconciliation("not_our_account", request.account.text()),
                        say_reconciliation("nostro_or_treasury")}};
  }

  MatchesFound answer(const MatchByHand& request) {
    auto match = store_->try_match(request.match);
    if (!match) return {.refusal = std::move(match.refusal())};
    if (!settings_.two_people_end_breaks) return make_match(*match, request.caller, "");
    auto asked = ask<RecordsFound>(settings_.ledger, ChangeRecord{.caller = request.caller,
                                                                  .kind = std::string(hand_match_type.name),
                                                                  .name = record_name_of(*match),
                                                                  .value = value_of(*match),
                                                                  .reason = {}});
    if (!asked.refusals.empty()) return {.refusal = std::move(asked.refusals.front())};
    return {.proposal = std::move(asked.records)};
  }

  /// A crash after the approval leaves the breaks open, and people ask again.
  RecordsFound answer(const DecideRecord& request) {
    const auto known = ask<RecordsFound>(settings_.ledger, ReadRecords{request.kind, request.name});
    const Record* proposal = known.records.proposed(request.kind, request.name);
    if (auto match = proposal ? store_->try_match(hand_match_from(*proposal)) : HandMatch{}; !match)
      return {.records = {}, .refusals = {std::move(match.refusal())}};
    auto approved = ask<RecordsFound>(settings_.ledger, request);
    if (!approved.refusals.empty()) return approved;
    const Record& decision = approved.records.history(request.kind, request.name).back();
    if (auto made = make_match(hand_match_from(decision), request.caller, decision.changed_by);
        made.matches.empty())
      approved.refusals.push_back(std::move(made.refusal));
    return approved;
  }

  MatchesFound answer(const UndoMatch& request) {
    // Its break would stay closed, and its entry could then stand for another line.
    if (settings_.two_people_end_breaks && store_->has_a_booking(request.id))
      return {.refusal = {Errc::illegal_transition, "path:id",
                          say_reconciliation("match_has_booking", request.id),
                          say_reconciliation("retract_its_file")}};
    return decided(store_->undo(request.id, request.caller.client), "statement.unmatched", request.caller);
  }

 private:
  /// So many go into one commit of the ledger, which payments wait for.
  static constexpr std::size_t portion = 100;

  template <class Answer, class Whom, class Question>
  Answer ask(const Whom& whom, Question question) {
    if (!settings_.keep_going()) throw std::runtime_error("settled stops");
    Answer answer;
    std::string failure;
    asker_->request(whom, settings_.ledger_max, std::move(question))
        .receive([&](Answer& given) { answer = std::move(given); },
                 [&](const caf::error& why) { failure = "the ledger: " + asker_->system().render(why); });
    if (!failure.empty()) throw std::runtime_error(failure);
    return answer;
  }

  template <class Item>
  static void in_portions(const std::vector<Item>& all, const auto& send) {
    for (std::size_t at = 0; at < all.size(); at += portion) {
      const auto part = std::span(all).subspan(at, std::min(portion, all.size() - at));
      send(std::vector<Item>(part.begin(), part.end()));
    }
  }

  /// REQUIRES: what it tells is durable.
  void note(std::string kind, const JsonObject& payload, const Caller& caller) {
    ask<EventNoted>(settings_.ledger,
                    NoteEvent{.kind = std::move(kind), .payload = payload.done(), .caller = caller});
  }

  /// None stands for all.
  static std::set<AccountId> accounts_of(const ImportedFile& file) {
    std::set<AccountId> accounts;
    if (std::cmp_equal(file.statements.size(), file.statement_count))
      for (const ImportedStatement& one : file.statements) accounts.insert(one.account);
    return accounts;
  }

  void note_import(const StatementImported& done, const Caller& caller) {
    if (done.duplicate) return;
    note("statement.imported",
         JsonObject{}
             .text("statement", done.file.id.text())
             .text("sha256", hex_of(done.file.hash))
             .text("standing", to_string(done.file.standing))
             .number("lines", done.file.lines),
         caller);
  }

  /// Also after a duplicate: the first request may have been cut off.
  StatementImported compared(StatementImported done, const Caller& caller) {
    if (done.refusal.code != Errc::ok) return done;
    auto accounts = accounts_of(done.file);
    if (done.replaces) {
      note("statement.withdrawn", JsonObject{}.text("statement", done.replaces.text()), caller);
      if (accounts_of(store_->file(done.replaces).value()) != accounts) accounts.clear();
    }
    note_import(done, caller);
    done.reports = compare(accounts).reports;
    return done;
  }

  static bool has_item(const HandMatch& match, const ItemName& item) {
    return (item.of == ItemName::Of::line && std::ranges::count(match.lines, item.id) > 0) ||
           (item.of == ItemName::Of::entry && std::ranges::count(match.entries, item.id) > 0);
  }

  /// `first_person` is empty if the caller acts alone.
  MatchesFound make_match(const HandMatch& match, const Caller& caller, const std::string& first_person) {
    const bool alone = first_person.empty();
    const auto people = alone ? caller.client : first_person + ", " + caller.client;
    by_hand_ = {match, alone ? "" : caller.client, std::string(closed_by_match) + people};
    return decided(store_->match_by_hand(match, people), "statement.matched", caller);
  }

  MatchesFound decided(Result<MatchView> match, const char* event, const Caller& caller) {
    if (!match) return {.refusal = std::move(match.refusal())};
    note(event, JsonObject{}.number("match", match->id).text("account", match->account.text()), caller);
    compare({match->account});
    return {.matches = {std::move(*match)}};
  }

  void add_trouble(const Account& account, const std::string& what) {
    const auto sentence = account.id.text() + ": " + what;
    settings_.on_trouble(sentence);
    trouble_.append(trouble_.empty() ? "" : "; ").append(sentence);
  }

  /// Each day that has ended since the last statement, or yesterday.
  void fetch_by_rules() {
    constexpr DayNumber days_max = 31;
    const Records records = settings_.records();
    const Micros now = settings_.clock();
    const auto today = static_cast<DayNumber>(now / micros(std::chrono::days(1)));
    for (const Account& account : store_->our_accounts()) {
      if (!reconciliation_rule(records, account.id, now).fetch) continue;
      const auto first = std::max(store_->last_fetched(account.id).value_or(today - 2) + 1, today - days_max);
      for (DayNumber day = first; day < today && settings_.keep_going(); ++day) {
        const auto fetched = fetch_statement(settings_, *store_, {{}, account.id, day_text(day)});
        if (fetched.refusal.code == Errc::ok) {
          note_import(fetched, {});
        } else if (fetched.refusal.code != Errc::not_found) {  // a bank has no statement of a holiday
          const bool is_not_ready = fetched.refusal.code == Errc::overloaded;
          if (!is_not_ready) add_trouble(account, fetched.refusal.detail.in(Lang::en));
          break;
        }
      }
    }
  }

  /// `wanted`: none stands for all. Then one that fails does not keep the others from being compared.
  ReportsFound compare(const std::set<AccountId>& wanted) {
    store_->take_evidence();
    const auto with_statements = store_->accounts_with_statements();
    ReportsFound found;
    for (const Account& account : with_statements.empty() ? std::vector<Account>() : store_->our_accounts()) {
      if (std::ranges::count(with_statements, account.id) == 0 ||
          (!wanted.empty() && !wanted.contains(account.id)))
        continue;
      try {
        if (auto report = compare_account(account)) found.reports.push_back(std::move(*report));
      } catch (const std::exception& e) {
        if (!wanted.empty() || !settings_.keep_going()) throw;
        add_trouble(account, e.what());
      }
    }
    found.trouble = trouble_;
    return found;
  }

  std::optional<ReconciliationReport> compare_account(const Account& account) {
    const Records records = settings_.records();
    auto rule = reconciliation_rule(records, account.id, settings_.clock());
    rule.prices = ConnectorPrices(records);
    rule.distrusts_uploads = settings_.two_people_end_breaks;
    const auto match = [&] {
      const auto left = store_->match(account, rule);
      failpoint("after_statement_matching");
      return consequences_of(left.value_or(Leftovers{}), account.currency);
    };
    Consequences next = match();
    // What the ledger has posted is matched in the next round. A payment that it leaves out would come again.
    constexpr int rounds_max = 50;
    for (int round = 1; round < rounds_max && move_money(account.id, rule, next); ++round) next = match();
    const auto opened = update_breaks(account.id, next.breaks);
    auto report = store_->report(account.id, std::ranges::count(next.breaks, true, &StatementBreak::lost));
    settings_.on_compared(account, report ? &*report : nullptr, opened);
    return report;
  }

  /// True if something may have changed.
  bool move_money(AccountId account, const ReconciliationRule& rule, Consequences& next) {
    std::erase_if(next.paid,
                  [this](const PaidAtBank& paid) { return !asked_.insert(paid.settlement).second; });
    in_portions(next.paid, [&](std::vector<PaidAtBank> some) {
      ask<ActionAnswered>(settings_.intake, ProveByStatement{account, std::move(some)});
    });
    std::erase_if(next.to_settle, [this](SettlementId id) { return !settled_.insert(id).second; });
    in_portions(next.to_settle, [&](const std::vector<SettlementId>& some) {
      TellFacts nothing_new;
      for (const SettlementId id : some) nothing_new.payments.push_back({id});
      ask<ActionAnswered>(settings_.intake, std::move(nothing_new));
    });
    std::int64_t booked =
        next.arrivals.empty() ? 0 : ask<Count>(settings_.ledger, BookArrivals{next.arrivals}).value;
    if (!rule.fund_max.empty())
      in_portions(next.incoming, [&](std::vector<IncomingMoney> some) {
        booked += ask<Count>(settings_.ledger, FundByStatement{account, std::move(some)}).value;
      });
    in_portions(next.reversals, [&](std::vector<ReversedSale> some) {
      booked += ask<Count>(settings_.ledger, ReverseSales{std::move(some)}).value;
    });
    // Payments that this round has confirmed bring their fees in the next one, so those are booked together.
    if (next.paid.empty() && !next.fees.empty())
      booked += ask<Count>(settings_.ledger, BookFees{account, next.fees}).value;
    return booked > 0 || !next.paid.empty() || !next.to_settle.empty();
  }

  using Differences = std::map<std::tuple<ItemName, std::string_view, SettlementId>, const StatementBreak*>;

  /// True if the break stays although the comparison no longer shows it. It then stands for what its item
  /// shows now, so that no money has two breaks.
  bool awaits_evidence(const KnownBreak& open, Differences& missing) const {
    if (!settings_.two_people_end_breaks || !open.may_be_explained_away) return false;
    const auto first = missing.lower_bound({open.item, {}, {}});
    const auto last =
        std::find_if(first, missing.end(), [&](const auto& one) { return one.second->item != open.item; });
    const auto is_as_large = [&](const auto& one) {
      return std::abs(one.second->posting) >= std::abs(open.posting);
    };
    if (std::any_of(first, last, is_as_large)) return false;
    missing.erase(first, last);
    return true;
  }

  /// Returns how many it has opened. A break that people have closed stays closed, unless they have booked
  /// only its other half.
  std::size_t update_breaks(AccountId account, const std::vector<StatementBreak>& found) {
    Differences missing;
    for (const StatementBreak& one : found)
      missing.emplace(std::tuple(one.item, one.kind, one.payment), &one);
    const auto known = store_->breaks_of(account);
    std::vector<BreakId> gone, matched;
    std::set<ItemName> halves;
    std::size_t open = 0;
    for (const bool is_open : {true, false})
      for (const KnownBreak& old : known) {
        if (old.open != is_open) continue;
        if (old.lacks_its_half && settings_.two_people_end_breaks) {
          halves.insert(old.item);
          continue;
        }
        const auto same = missing.find({old.item, old.kind, old.payment});
        const bool stands = same != missing.end() && same->second->posting == old.posting &&
                            (!is_open || same->second->book_to == old.book_to);
        if (stands) missing.erase(same);
        if (!is_open) continue;
        if (stands || awaits_evidence(old, missing))
          ++open;
        else
          (has_item(by_hand_.match, old.item) ? matched : gone).push_back(old.id);
      }
    std::vector<StatementBreak> fresh;
    for (const auto& [item, one] : missing)
      if (open + fresh.size() < settings_.open_breaks_max) fresh.push_back(*one);
    for (StatementBreak& one : fresh)
      if (halves.contains(one.item))
        one.detail +=
            " It was closed with no booking, but an opposite difference was booked. The books differ from "
            "the bank until this is booked too.";
    in_portions(gone, [&](std::vector<BreakId> some) {
      ask<Count>(settings_.ledger, ReportDifferences{.account = account, .gone = std::move(some)});
    });
    in_portions(matched, [&](std::vector<BreakId> some) {
      ask<Count>(
          settings_.ledger,
          ReportDifferences{
              .account = account, .gone = std::move(some), .by = by_hand_.by, .reason = by_hand_.reason});
    });
    in_portions(fresh, [&](std::vector<StatementBreak> some) {
      ask<Count>(settings_.ledger, ReportDifferences{.account = account, .found = std::move(some)});
    });
    return fresh.size();
  }

  const ReconcilerSettings& settings_;
  caf::scoped_actor asker_;
  const std::unique_ptr<StatementStore> store_;
  std::set<SettlementId> asked_;    // the ledger was told that the bank has paid them
  std::set<SettlementId> settled_;  // it was asked to book what their facts say
  std::string trouble_;
  /// The match that this request has made, and what the breaks that it ends say.
  struct {
    HandMatch match;
    std::string by, reason;
  } by_hand_;
};

template <class Request>
auto reconciles(ReconcilerActor::pointer self, const ReconcilerSettings& settings) {
  using Answer = decltype(std::declval<Reconciliation>().answer(std::declval<const Request&>()));
  return [self, settings](const Request& request) -> caf::result<Answer> {
    try {
      if (!settings.keep_going()) return caf::make_error(caf::sec::request_receiver_down);
      return Reconciliation(self->system(), settings).answer(request);
    } catch (const std::exception& e) {
      if (settings.keep_going()) settings.on_trouble(e.what());
      return caf::make_error(caf::sec::runtime_error, e.what());
    }
  };
}
}  // namespace

ReconcilerActor::behavior_type reconciler(ReconcilerActor::pointer self, const ReconcilerSettings& settings) {
  caf::anon_send(ReconcilerActor{self}, Reconcile{});
  return {reconciles<ImportStatement>(self, settings),   reconciles<FetchStatement>(self, settings),
          reconciles<WithdrawStatement>(self, settings), reconciles<Reconcile>(self, settings),
          reconciles<MatchByHand>(self, settings),       reconciles<UndoMatch>(self, settings),
          reconciles<DecideRecord>(self, settings)};
}
}  // namespace settled
