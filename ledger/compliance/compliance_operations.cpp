#include "ledger/compliance/compliance_operations.hpp"

#include "domain/access/access_key.hpp"
#include "domain/compliance/screening_list.hpp"
#include "domain/input.hpp"
#include "domain/settlements/kinds.hpp"
#include "domain/settlements/reasons.hpp"
#include "ledger/checks/account_checks.hpp"
#include "security/digest.hpp"
#include "text/catalogue/accounts.hpp"
#include "text/catalogue/house/compliance.hpp"
#include "text/encoding/hex.hpp"
#include "text/json/json_text.hpp"

namespace settled {
namespace {
bool can_be_stopped(const Settlement& s) { return !holds_nothing(s.status) && s.stopped < Stop::compliance; }
}  // namespace

void ComplianceOperations::load(const std::map<std::string, std::string>& contents, std::int64_t epoch) {
  epoch_ = epoch;
  for (const auto& digest : list_contents_in_use(records_.records())) {
    const auto stored = contents.find(digest);
    ensure(stored != contents.end() && hex_of(sha256(stored->second)) == digest,
           "screening_contents has each list as it was loaded");
    if (ListPtr& list = contents_[digest]; !list)
      list = std::make_shared<const ScreeningList>(stored_entries(stored->second));
  }
  lists_.file = settings_.blocked_file();
  read_records();
}

void ComplianceOperations::read_records() {
  const Records& records = records_.records();
  const auto in_use = list_contents_in_use(records);
  std::erase_if(contents_, [&](const auto& one) { return std::ranges::count(in_use, one.first) == 0; });
  lists_.loaded.clear();
  for (const Record* list : records.in_force(screening_list_type.name, at_any_time))
    lists_.loaded[list->name] = contents_.at(list_version_from(*list).content);
  ScreeningLists proposed;
  for (const auto name : records.names(screening_list_type.name))
    if (const Record* list = records.proposed(screening_list_type.name, name); list && !list->removed())
      proposed.loaded[list->name] = contents_.at(list_version_from(*list).content);
  customers_.know_proposed(std::move(proposed));
  book_.read_freezes(records);
  ++revision_;
}

ComplianceOperations::OpenHits ComplianceOperations::open_hits() const {
  OpenHits all;
  if (!screener_.has_lists()) return all;
  for (const auto& [id, s] : open_.all())
    if (can_be_stopped(s))
      for (const PartyHit& one : screener_.hits_of(screener_.names_of(*s)))
        if (one.holds()) all[id].push_back({ReasonKind::sanctions_match, one.hit.subject});
  return all;
}

void ComplianceOperations::stop_where(const std::function<bool(const Settlement&)>& wanted,
                                      LedgerBatch& batch) {
  for (const SettlementId id : steps_.stop_quietly(wanted, Stop::compliance, batch))
    core_.event(batch, settings_.clock(), "screening.stopped", {},
                JsonObject{}.text("settlement", id.text()).done());
}

void ComplianceOperations::stop_payments(const OpenHits& before, LedgerBatch& batch) {
  if (!screener_.has_lists() && !book_.has_freezes()) return;
  stop_where(
      [&](const Settlement& s) {
        const auto old = before.find(s.id);
        return can_be_stopped(s) &&
               !apply_checks(checks_,
                             {CheckMoment::new_list, s, {}, old == before.end() ? Reasons{} : old->second})
                    .found.empty();
      },
      batch);
}

RecordsFound ComplianceOperations::following(const std::function<RecordsFound()>& change,
                                             LedgerBatch& batch) {
  const auto before = open_hits();
  auto found = change();
  read_records();
  if (found.refusals.empty()) stop_payments(before, batch);
  return found;
}

Count ComplianceOperations::screen_again(const ScreenAgain&, LedgerBatch& batch) {
  // As for the legs that open during a recovery (ledger/operations/successors.cpp).
  const auto may_be_replaced = [recovering = settings_.recovering()](const Settlement& s) {
    return recovering && s.stopped == Stop::no && is_second_leg(s);
  };
  for (const SettlementId id : steps_.stop_quietly(may_be_replaced, Stop::restored, batch))
    steps_.note_stop(open_.at(id), batch);
  const auto stopped = batch.stopped.size();
  const auto before = open_hits();
  lists_.file = settings_.blocked_file();
  stop_payments(before, batch);
  // The file may also have changed while no process ran.
  if (screener_.has_lists())
    stop_where(
        [&](const Settlement& s) {
          // Money in transit must arrive somewhere. A release is that of the first try.
          const bool is_ordered = !s.order.parent || is_slice(s.order) || gives_back(s.order);
          return is_ordered && !holds_nothing(s.status) && s.accepted_at == 0 && !collects(s.order) &&
                 !apply_checks(checks_, {CheckMoment::new_list, s}).found.empty();
        },
        batch);
  return {static_cast<std::int64_t>(batch.stopped.size() - stopped)};
}

RecordsFound ComplianceOperations::change_list(const ChangeList& request, LedgerBatch& batch) {
  const auto in_force = lists_.loaded.find(request.name);
  if ((in_force == lists_.loaded.end() ? nullptr : in_force->second) != request.based_on)
    return {{}, {{Errc::changed_meanwhile, input::record_name, say_compliance("list_changed_meanwhile")}}};
  if (auto refusal = revoked_meanwhile(records_.records(), request.caller))
    return {{}, {std::move(*refusal)}};
  if (request.proposed && !request.caller.person) return {{}, {not_a_person(request.caller)}};

  const std::string kind(screening_list_type.name);
  // A nightly load of the same file must not end what waits for a second person.
  if (const Record* now = records_.records().in_force(kind, request.name, at_any_time);
      now && request.at_once && !request.proposed && records_.records().proposed(kind, request.name) &&
      list_version_from(*now).content == request.at_once->about.content)
    return records_.read({kind, request.name});

  // From here on it cannot fail.
  const auto stored = [&](const ChangeList::Version& version) {
    if (contents_.emplace(version.about.content, version.list).second)
      batch.list_contents.emplace(version.about.content, version.content);
    return ChangeRecord{
        .caller = request.caller, .kind = kind, .name = request.name, .value = value_of(version.about)};
  };
  return following(
      [&] {
        // The newest version holds, also after a clock that was ahead.
        const auto versions = records_.records().history(kind, request.name);
        const Micros now = std::max(settings_.clock(), versions.empty() ? 0 : versions.back().valid_from);
        if (request.at_once)
          records_.change_alone(stored(*request.at_once), screening_list_type.changed_event, now, core_,
                                batch);
        if (request.proposed) records_.propose(stored(*request.proposed), now, core_, batch);
        return records_.read({kind, request.name});
      },
      batch);
}

RecordsFound ComplianceOperations::clear_namesake(const ClearNamesake& request, LedgerBatch& batch) {
  const auto found = hits(request.among);
  if (found.refusal.code != Errc::ok) return {{}, {found.refusal}};
  const auto one = std::ranges::find(found.hits, request.hit, &PartyHit::id);
  if (one == found.hits.end())
    return {{}, {{Errc::not_found, "/hit", say_compliance("no_such_hit"), say_compliance("a_hit_now")}}};
  const auto value = JsonObject{}
                         .text("name", one->name.text)
                         .text("party", one->name.party)
                         .text("list", one->hit.list)
                         .text("reference", one->hit.entry->reference)
                         .text("listed_name", one->hit.entry->name)
                         .done();
  ++revision_;
  return records_.change({.caller = request.caller,
                          .kind = std::string(namesake_type.name),
                          .name = one->id,
                          .value = value,
                          .reason = request.reason},
                         settings_.clock(), core_, batch);
}

Count ComplianceOperations::note_refused(const NoteRefusedParty& request, LedgerBatch& batch) {
  return {steps_.note_refused_parties({.order = request.order}, batch)};
}

CustomersFound ComplianceOperations::change_customer(const ChangeCustomer& request, LedgerBatch& batch) {
  // Customers come by the thousand, so the open payments are screened only if one may be theirs.
  auto wallets = request.terms.add_wallets;
  if (const Customer* known = book_.find(request.id))
    wallets.insert(wallets.end(), known->wallets.begin(), known->wallets.end());
  if (std::ranges::none_of(wallets, [&](AccountId id) {
        return core_.accounts().find(id) && (core_.accounts().at(id).held > 0 || open_.incoming_to(id) > 0);
      }))
    return customers_.change(request, batch);
  const auto before = open_hits();
  auto changed = customers_.change(request, batch);
  if (changed.refusal.code == Errc::ok) stop_payments(before, batch);
  return changed;
}

std::optional<Refusal> ComplianceOperations::cannot_freeze(const Freeze& freeze) const {
  const Customer* customer = book_.find(freeze.customer);
  if (freeze.customer && !customer) return no_such_customer(freeze.customer, "/customer");
  if (const AccountRow* account = core_.accounts().find(freeze.account);
      !customer && (!account || !of_a_customer(account->kind)))
    return Refusal{Errc::unknown_account, input::account,
                   say_compliance("not_freezable", freeze.account.text()), verbatim("GET /api/v1/accounts")};
  const auto has_currency = [&](AccountId id) {
    return core_.accounts().at(id).currency == freeze.sum.currency;
  };
  if (freeze.sum.minor > 0 &&
      std::ranges::none_of(customer ? customer->wallets : std::vector{freeze.account}, has_currency))
    return Refusal{Errc::currency_mismatch, input::currency,
                   say_compliance("nothing_in_currency", freeze.sum.currency.code()),
                   say_compliance("currency_or_no_sum")};
  return std::nullopt;
}

RecordsFound ComplianceOperations::change_record(const ChangeRecord& request, LedgerBatch& batch) {
  ensure(request.kind == freeze_type.name || request.value.empty(),
         "lists, namesakes and terms have operations of their own");
  if (!request.value.empty())
    if (auto refusal = cannot_freeze(freeze_from({.value = request.value})))
      return {{}, {std::move(*refusal)}};
  return following([&] { return records_.change(request, settings_.clock(), core_, batch); }, batch);
}

RecordsFound ComplianceOperations::decide_record(const DecideRecord& request, LedgerBatch& batch) {
  return following(
      [&] {
        const Record* terms = request.approve && request.kind == customer_terms_type.name
                                  ? records_.records().proposed(request.kind, request.name)
                                  : nullptr;
        return terms ? customers_.approve_terms(request, Record(*terms), batch)
                     : records_.decide(request, settings_.clock(), core_, batch);
      },
      batch);
}

HitsFound ComplianceOperations::hits(const ReadHits& question) const {
  if (const SettlementPtr* s = open_.find(open_.attempt_in_review(question.payment)))
    return screener_.hits_of(**s);
  if (question.payment)
    return {.refusal = {Errc::not_found, "", say_compliance("no_open_payment", question.payment.text()),
                        verbatim("GET /api/v1/held")}};
  HitsFound found{screener_.hits_of(std::vector{question.name})};
  if (question.of_refused)
    for (const Record* refused : refused_parties(records_.records()))
      std::ranges::move(screener_.hits_of(std::vector{refused_name_from(*refused)}),
                        std::back_inserter(found.hits));
  for (const AccountId id : question.wallets) {
    const AccountRow* wallet = core_.accounts().find(id);
    if (!wallet || !of_a_customer(wallet->kind))
      return {.refusal = {Errc::unknown_account, "", say_compliance("not_freezable", id.text())}};
    for (PartyHit& one : screener_.hits_of(screener_.names_of(*wallet, book_.of_wallet(id)))) {
      one.wallet = id;
      one.frozen = book_.frozen({id, 1}).has_value();
      found.hits.push_back(std::move(one));
    }
  }
  return found;
}

WalletNames ComplianceOperations::wallet_names(ReadWalletNames question) const {
  const auto& rows = core_.accounts().rows();
  const auto& renamed = customers_.renamed();
  if (question.epoch != epoch_) question = {epoch_, 0, renamed.size(), question.most};
  WalletNames found{.lists = lists_, .revision = revision_};
  for (const auto name : records_.records().names(refused_party_type.name))
    found.revision += std::ssize(records_.records().history(refused_party_type.name, name));
  found.wallets.reserve(std::min(question.most, rows.size() - question.account));
  const auto has_more = [&] { return question.account < rows.size() || question.renamed < renamed.size(); };
  while (has_more() && found.wallets.size() < question.most) {
    const AccountRow& row = question.account < rows.size() ? rows[question.account++]
                                                           : core_.accounts().at(renamed[question.renamed++]);
    if (row.kind == AccountKind::wallet)
      found.wallets.emplace_back(row.id, row.status == AccountStatus::open
                                             ? screener_.names_of(row, book_.of_wallet(row.id))
                                             : std::vector<ScreenedName>());
  }
  found.has_more = has_more();
  found.next = question;
  return found;
}

InWords ComplianceOperations::in_words(const Record& proposal) const {
  return compliance_in_words(
      proposal, records_.records(),
      [&](AccountId id) { return core_.accounts().whole(core_.accounts().at(id)); },
      [&](CustomerId id) { return book_.all().at(id).name + " (" + book_.all().at(id).reference + ')'; });
}

}  // namespace settled
