#include "actors/list_loader.hpp"

#include "actors/blocking_asker.hpp"
#include "domain/compliance/screening_list.hpp"
#include "formats/file_kind.hpp"
#include "formats/lists/list_file.hpp"
#include "text/catalogue/house/compliance.hpp"
#include "text/encoding/hex.hpp"

#include <set>

namespace settled {
namespace {
/// Above this share of our wallets, additions may be a wrong file that stops the house.
constexpr std::int64_t held_percent_max = 1;

bool holds_any(const ScreeningLists& lists, const std::vector<ScreenedName>& names) {
  return std::ranges::any_of(names, [&](const ScreenedName& name) { return lists.holds(name); });
}

ListVersion::Part first_of(const std::vector<std::string>& titles) {
  constexpr std::ptrdiff_t shown_max = 100;
  return {std::ssize(titles), {titles.begin(), titles.begin() + std::min(shown_max, std::ssize(titles))}};
}

/// What is known of the wallets between two rounds.
struct WalletWatch {
  ScreeningLists lists;
  ReadWalletNames next;
  std::set<AccountId> suspects;
  std::optional<std::int64_t> revision;  // of `hits`
  std::vector<PartyHit> hits;
};

class ListWork : BlockingAsker {
 public:
  ListWork(caf::actor_system& system, const ListLoaderSettings& settings)
      : BlockingAsker(system), settings_(settings) {}

  ListLoaded load(const LoadList& request) {
    const auto refused = [](Refusal why) { return ListLoaded{{{}, {std::move(why)}}}; };
    auto files = read_lists(request.files, request.choices);
    if (!files) return refused(files.refusal());
    if (files->size() != 1)
      return refused(
          file_refusal(say_compliance("list_one_at_a_time", files->size()), say_compliance("list_formats")));
    ListFile& file = files->front();

    auto loaded = wallets({.most = 0}).lists.loaded;
    ChangeList change{request.caller, request.name, loaded[request.name]};
    const ListPtr before =
        change.based_on ? change.based_on : std::make_shared<const ScreeningList>(ListEntries());
    auto changes = changes_between(before->entries(), file.entries);
    const bool adds = !changes.fresh.empty(), removes = !changes.lost.empty();
    const auto [held, all] = adds ? wallets_held_by(std::move(changes.fresh), before) : WalletCount{};
    const bool holds_many = held * 100 > all * held_percent_max;
    if (holds_many) file.warnings.push_back(say_compliance("list_holds_many", held, all));
    if (holds_many && !request.caller.person)
      return refused({Errc::forbidden, "file", file.warnings.back(), say_compliance("list_by_a_person")});

    if (!holds_many && (adds || !removes)) {
      ListEntries both = std::move(changes.lost);
      both.insert(both.end(), file.entries.begin(), file.entries.end());
      std::ranges::sort(both);
      if (names_in(both) > 2 * list_names_max)
        return refused(
            file_refusal(say_compliance("list_many_names", list_names_max), say_compliance("list_split")));
      change.at_once = version_of(file, std::move(both), *before, held);
    }
    if (removes && !request.caller.person)
      file.warnings.push_back(say_compliance("list_removals_left"));
    else if (removes || holds_many)
      change.proposed = version_of(file, file.entries, change.at_once ? *change.at_once->list : *before,
                                   holds_many ? held : 0);
    return {ask<RecordsFound>(settings_.ledger, std::move(change)), std::move(file.warnings)};
  }

  void look(WalletWatch& watch) {
    std::vector<Concern> concerns;
    if (const auto file = settings_.read_blocked_file(); !file)
      concerns.push_back({ConcernKind::screening, std::string(blocked_list_name), file.refusal().detail});
    else if (*file != watch.lists.file)
      ask<Count>(settings_.ledger, ScreenAgain{});
    if (settings_.has_lists())
      screen_wallets(watch);
    else
      watch = {};
    std::set<AccountId> listed;
    for (const PartyHit& one : watch.hits)
      if (one.wallet && !one.frozen) listed.insert(one.wallet);
    if (const auto refused = std::ranges::count(watch.hits, AccountId{}, &PartyHit::wallet); refused > 0)
      concerns.push_back(
          {ConcernKind::screening, "refused", say_compliance("parties_were_refused"), 0, refused});
    if (!listed.empty())
      concerns.push_back(
          {ConcernKind::screening, "wallets", say_compliance("wallets_are_listed"), 0, std::ssize(listed)});
    settings_.on_concerns(std::move(concerns));
  }

 private:
  struct WalletCount {
    std::int64_t held = 0, all = 0;
  };

  WalletNames wallets(const ReadWalletNames& which) {
    if (!settings_.goes_on()) throw std::runtime_error("the server stops");
    return ask<WalletNames>(settings_.ledger, which);
  }

  WalletCount wallets_held_by(ListEntries additions, const ListPtr& before) {
    ScreeningLists fresh{{{"", std::make_shared<const ScreeningList>(std::move(additions))}}},
        old{{{"", before}}};
    WalletCount count;
    for (WalletNames page{.has_more = true}; page.has_more;) {
      page = wallets(page.next);
      for (const auto& [id, names] : page.wallets) {
        count.all += !names.empty();
        count.held += holds_any(fresh, names) && !holds_any(old, names);
      }
    }
    return count;
  }

  ChangeList::Version version_of(const ListFile& file, ListEntries entries, const ScreeningList& before,
                                 std::int64_t held) const {
    const auto changes = changes_between(before.entries(), entries);
    const auto content = std::make_shared<const std::string>(stored_form_of(entries));
    const auto today = to_string(utc_day_of(settings_.clock()));
    ListVersion about{hex_of(settings_.digest(*content)),
                      file.format,
                      file.published.empty() ? today : std::min(today, file.published),
                      std::ssize(entries),
                      static_cast<std::int64_t>(names_in(entries)),
                      held,
                      first_of(changes.added),
                      first_of(changes.changed),
                      first_of(changes.removed)};
    return {std::move(about), content, std::make_shared<const ScreeningList>(std::move(entries))};
  }

  void screen_wallets(WalletWatch& watch) {
    WalletNames page{.has_more = true};
    while (page.has_more) {
      page = wallets(watch.next);
      if (page.lists != watch.lists) {
        watch = {.lists = page.lists};
        page.has_more = true;
        continue;
      }
      for (const auto& [id, names] : page.wallets) {
        const bool was_suspect = watch.suspects.erase(id) > 0, is_suspect = holds_any(page.lists, names);
        if (is_suspect) watch.suspects.insert(id);
        if (was_suspect || is_suspect) watch.revision.reset();
      }
      watch.next = page.next;
    }
    if (watch.revision == page.revision) return;
    watch.hits = hits_of(watch.suspects);
    watch.revision = page.revision;
  }

  /// Only the ledger knows which are cleared. Payments go on between its answers.
  std::vector<PartyHit> hits_of(const std::set<AccountId>& suspects) {
    constexpr std::size_t at_a_time = 200;
    std::vector<PartyHit> all;
    for (auto next = suspects.begin(); next != suspects.end();) {
      ReadHits some;
      while (next != suspects.end() && some.wallets.size() < at_a_time) some.wallets.push_back(*next++);
      std::ranges::copy_if(ask<HitsFound>(settings_.ledger, std::move(some)).hits, std::back_inserter(all),
                           &PartyHit::holds);
    }
    for (PartyHit& one : ask<HitsFound>(settings_.ledger, ReadHits{.of_refused = true}).hits)
      if (one.holds() && std::ranges::count(all, one.id, &PartyHit::id) == 0) all.push_back(std::move(one));
    return all;
  }

  const ListLoaderSettings& settings_;
};
}  // namespace

ListLoaderActor::behavior_type list_loader(ListLoaderActor::pointer self,
                                           const ListLoaderSettings& settings) {
  const auto watch = std::make_shared<WalletWatch>();
  const auto look = [=]() -> caf::error {
    try {
      ListWork(self->system(), settings).look(*watch);
      return {};
    } catch (const std::exception& e) {
      settings.on_concerns(
          {{ConcernKind::screening, "failure", say_compliance("wallets_not_screened", e.what())}});
      return caf::sec::request_receiver_down;
    }
  };
  self->send(self, ScreenWallets{});
  return {[=](const LoadList& request) -> caf::result<ListLoaded> {
            try {
              return ListWork(self->system(), settings).load(request);
            } catch (const std::exception& e) {
              return caf::make_error(caf::sec::request_receiver_down, std::string(e.what()));
            }
          },
          [=](const ReadWalletHits&) -> caf::result<HitsFound> {
            if (auto failure = look()) return failure;
            return HitsFound{watch->hits};
          },
          [=](const ScreenWallets&) {
            look();
            self->delayed_send(self, std::chrono::seconds(1), ScreenWallets{});
          }};
}

}  // namespace settled
