#include "actors/figures.hpp"

#include <iterator>
#include <memory>
#include <utility>

namespace settled {
namespace {
using FiguresSelf = FiguresActor::stateful_pointer<FiguresState>;

/// Plans the next look when the last question of this one has ended, with or without an answer. So a slow
/// database never has two looks at once.
void answered(FiguresSelf self) {
  if (--self->state.open == 0) self->delayed_send(self, self->state.settings.every, LookAtFigures{});
}

/// Reads the accounts page by page, and reports them when it has all.
void read_accounts(FiguresSelf self, const char* kind, const Uuid& after,
                   std::shared_ptr<std::vector<Account>> all) {
  const auto& s = self->state.settings;
  self->request(s.reader, s.patience, ListAccounts{.kind = kind, .after = after, .limit = s.page})
      .then(
          [=](AccountPage& page) {
            all->insert(all->end(), std::make_move_iterator(page.accounts.begin()),
                        std::make_move_iterator(page.accounts.end()));
            if (page.next) return read_accounts(self, kind, page.next, all);
            self->state.settings.on_accounts(*all);
            answered(self);
          },
          [=](const caf::error&) { answered(self); });
}

void look(FiguresSelf self) {
  const auto& s = self->state.settings;
  const auto silence = [self](const caf::error&) { answered(self); };
  s.on_look();
  self->state.open = s.intake ? 4 : 3;
  if (s.intake)
    self->request(s.intake, s.patience, ReadHealth{})
        .then(
            [self](const HealthReport& report) {
              self->state.settings.on_load(report);
              answered(self);
            },
            silence);
  for (const char* kind : {"nostro", "vostro"})
    read_accounts(self, kind, {}, std::make_shared<std::vector<Account>>());
  self->request(s.reader, s.patience, ReadMoneyAtBanks{})
      .then(
          [self](const MoneyAtBanks& money) {
            self->state.settings.on_money(money);
            answered(self);
          },
          silence);
}
}  // namespace

FiguresActor::behavior_type figures(FiguresSelf self, FiguresSettings settings) {
  self->state.settings = std::move(settings);
  self->send(self, LookAtFigures{});
  return {[=](const LookAtFigures&) { look(self); }};
}
}  // namespace settled
