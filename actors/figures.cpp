#include "actors/figures.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

namespace settled {
namespace {
using FiguresSelf = FiguresActor::stateful_pointer<FiguresState>;

/// Plans the next look when the last question of this one has ended, with or without an answer. So a slow
/// database never has two looks at once.
void answered(FiguresSelf self) {
  if (--self->state.open == 0) self->delayed_send(self, self->state.settings.every, LookAtFigures{});
}

/// Reads the next page of accounts, and reports them after the last page. A look reads one page only, so
/// that many accounts do not slow the payments down.
void read_accounts(FiguresSelf self, const char* kind) {
  const auto& s = self->state.settings;
  const ListAccounts next{.kind = kind, .after = self->state.read[kind].next, .limit = s.page};
  self->request(s.reader, s.patience, next)
      .then(
          [=](AccountPage& page) {
            AccountPage& read = self->state.read[kind];
            std::move(page.items.begin(), page.items.end(), std::back_inserter(read.items));
            read.next = page.next;
            if (!read.next) self->state.settings.on_accounts(std::exchange(read.items, {}));
            answered(self);
          },
          [=](const caf::error&) { answered(self); });
}

void look_ahead(FiguresSelf self) {
  const auto silence = [](const caf::error&) {};
  const Micros now = wall_time();
  const auto with_facts = [=](const LiquidityFound& found) {
    self->request(self->state.settings.intake, self->state.settings.patience, sessions_for(found))
        .then(
            [=](const SessionsFound& windows) {
              self->state.settings.on_liquidity(foresee_all(found, windows, now));
            },
            silence);
  };
  self->request(self->state.settings.searcher, self->state.settings.patience, ReadLiquidity{now})
      .then(with_facts, silence);
}

void look(FiguresSelf self) {
  const auto& s = self->state.settings;
  const auto silence = [self](const caf::error&) { answered(self); };
  s.on_look();
  // Not at the first look, which is a part of the start.
  if (s.searcher && s.intake && self->state.looks++ % s.looks_per_outlook == 1) look_ahead(self);
  self->state.open = s.intake ? 4 : 3;
  if (s.intake)
    self->request(s.intake, s.patience, ReadHealth{})
        .then(
            [self](const HealthReport& report) {
              self->state.settings.on_load(report);
              answered(self);
            },
            silence);
  for (const char* kind : {"nostro", "vostro"}) read_accounts(self, kind);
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
