#include "actors/hub/hub_settlement.hpp"

#include "text/catalogue/banks/hub.hpp"

#include <algorithm>
#include <utility>

namespace settled {
namespace {
using HubSelf = HubSettlementWithCalls::stateful_pointer<HubSettlementState>;
using Asked = HubSettlementState::Asked;

Micros now(const HubSettlementState& s) { return s.context->clock(); }
bool known(const HubSettlementState& s) { return s.one.read_at != 0; }
bool over(const HubSettlementState& s) { return known(s) && is_final(s.one.hub.state); }
bool newer_than(const HubSettlementState& s, std::chrono::milliseconds age) {
  return known(s) && now(s) - s.one.read_at < micros(age);
}
void leave_alone(HubSettlementState& s, int failures) {
  s.call_at = now(s) + micros(backoff(s.context->retry, failures, s.context->chance()));
}

void go_on(HubSelf self);

// Writing.

/// After each write, also one that has failed: it may have been committed.
void wake_recorder(HubSelf self) { self->send(self->state.context->recorder, RecordHubEvents{}); }

void write_facts(HubSelf self) {
  auto& s = self->state;
  s.changed = false;
  s.writing = true;
  const auto judged = std::exchange(s.judged, {});
  KeepHubCase facts{.facts = s.one, .judged = judged};
  facts.facts.notices.clear();
  facts.facts.steps.clear();
  self->request(s.context->books, caf::infinite, std::move(facts))
      .then(
          [=](const HubCaseKept&) {
            self->state.writing = false;
            wake_recorder(self);
            go_on(self);
          },
          [=](const caf::error&) {
            // Again with the next tick.
            auto& state = self->state;
            state.writing = false;
            state.changed = true;
            state.judged.insert(state.judged.begin(), judged.begin(), judged.end());
            wake_recorder(self);
          });
}

// Notices.

void answer(const HubSettlementState& s, Asked& asked, HubNoticeAnswered answered) {
  if (answered.refusal.code == Errc::ok) answered.receipt = s.context->receipt(answered.notice);
  asked.promise.deliver(std::move(answered));
}

void judge(const HubSettlementState& s, const std::vector<HubNotice>& earlier, Asked& asked) {
  const auto* before = standing_notice(earlier, asked.notice);
  if (!before && !known(s)) return;  // it stays unverified
  asked.refusal = before ? reference_taken(*before) : check_notice(s.one.hub, earlier, asked.notice);
  const bool refused = asked.refusal.code != Errc::ok;
  asked.notice.verdict = refused ? HubVerdict::refused : HubVerdict::accepted;
  asked.notice.why = asked.refusal.detail;
}

/// The notices are durable.
void kept(HubSelf self, std::vector<Asked>& asked, HubNoticesKept& answers) {
  auto& s = self->state;
  s.writing = false;
  wake_recorder(self);
  for (std::size_t i = 0; i < asked.size(); ++i) {
    HubNoticeAnswered& one = answers.answers.at(i);
    one.refusal = std::move(asked[i].refusal);
    // The books may have kept it at an earlier try, whose answer was lost.
    const bool missed = one.replayed && one.notice.settlement == s.one.id &&
                        repeats(one.notice, asked[i].notice) &&
                        std::none_of(s.one.notices.begin(), s.one.notices.end(),
                                     [&](const HubNotice& known) { return known.id == one.notice.id; });
    if (!one.replayed || missed) {
      // The hub may have answered while this was written down.
      s.must_read = s.must_read || one.notice.verdict == HubVerdict::unverified;
      s.one.notices.push_back(one.notice);
    } else if (!repeats(one.notice, asked[i].notice)) {  // of another settlement
      one.refusal = reference_taken(one.notice);
    }
    answer(s, asked[i], std::move(one));
  }
  go_on(self);
}

/// Judges all notices that wait, and writes them down together.
void judge_waiting(HubSelf self) {
  auto& s = self->state;
  std::vector<HubNotice> all = s.one.notices;
  KeepHubNotices fresh;
  std::vector<Asked> asked, later;
  for (Asked& one : std::exchange(s.waiting, {})) {
    const auto* before = standing_notice(all, one.notice);
    if (before && repeats(*before, one.notice)) {
      // The first one may be among these: then it is not durable yet.
      if (before >= all.data() + s.one.notices.size())
        later.push_back(std::move(one));
      else
        answer(s, one, {.notice = *before, .replayed = true});
      continue;
    }
    judge(s, all, one);
    if (one.notice.verdict == HubVerdict::refused && refused_before(all, one.notice)) {
      answer(s, one, {.notice = one.notice, .refusal = one.refusal});
      continue;
    }
    all.push_back(one.notice);
    fresh.notices.push_back(one.notice);
    asked.push_back(std::move(one));
  }
  s.waiting = std::move(later);
  s.asked_hub = !s.waiting.empty();
  if (asked.empty()) return;
  s.writing = true;
  const auto shared = std::make_shared<std::vector<Asked>>(std::move(asked));
  self->request(s.context->books, caf::infinite, std::move(fresh))
      .then([=](HubNoticesKept& answers) { kept(self, *shared, answers); },
            [=](const caf::error& why) {
              self->state.writing = false;
              wake_recorder(self);
              for (Asked& one : *shared) one.promise.deliver(why);
            });
}

// What the hub says.

void read_hub(HubSelf self) {
  self->state.calling = true;
  self->state.context->hub->read(self->state.one.id, [me = HubSettlementWithCalls{self}](HubReading reading) {
    caf::anon_send(me, HubSaid{std::move(reading)});
  });
}

/// Judges the notices that came while the hub was away.
void judge_unverified(HubSettlementState& s) {
  for (HubNotice& notice : s.one.notices) {
    if (notice.verdict != HubVerdict::unverified) continue;
    const auto refusal = s.gone ? Refusal{Errc::not_found, "", say_hub("no_hub_settlement", s.one.id)}
                                : check_notice(s.one.hub, s.one.notices, notice);
    notice.verdict = refusal.code == Errc::ok ? HubVerdict::accepted : HubVerdict::refused;
    notice.why = refusal.detail;
    s.judged.push_back(notice);
    s.changed = true;
  }
}

/// Answers all who ask about a settlement that the hub does not have. Ends when nothing is to be written
/// down. REQUIRES: the books have no question.
void leave(HubSelf self) {
  auto& s = self->state;
  const Refusal refusal{Errc::not_found, "path:id", say_hub("no_hub_settlement", s.one.id)};
  for (Asked& one : std::exchange(s.waiting, {})) answer(s, one, {.notice = one.notice, .refusal = refusal});
  for (auto& reader : std::exchange(s.readers, {})) {
    if (s.one.notices.empty())
      reader.deliver(HubCasesFound{.cases = {}, .refusal = refusal});
    else
      reader.deliver(HubCasesFound{.cases = {s.one}, .policy = s.context->policy});
  }
  if (s.changed)
    write_facts(self);
  else
    self->quit();
}

bool same_states(const HubSettlement& a, const HubSettlement& b) {
  return a.state == b.state && std::equal(a.accounts.begin(), a.accounts.end(), b.accounts.begin(),
                                          b.accounts.end(), [](const HubAccount& x, const HubAccount& y) {
                                            return x.id == y.id && x.state == y.state;
                                          });
}

void read(HubSettlementState& s, const HubSettlement& said) {
  const bool moved = !known(s) || !same_states(s.one.hub, said);
  s.silences = 0;
  s.looked = true;
  s.one.hub = said;
  s.one.read_at = now(s);
  if (std::exchange(s.stepped, false)) s.idle_steps = moved ? 0 : s.idle_steps + 1;
  s.call_at = 0;
  if (s.idle_steps > 0) {  // the hub may still be at it: look again before the next try
    s.looked = false;
    leave_alone(s, s.idle_steps);
  }
  if (s.idle_steps == 0) {
    const auto trouble = why_a_person_is_needed(said);
    s.changed = std::exchange(s.one.trouble, trouble) != trouble || s.changed;
  }
  s.changed = s.changed || moved;
  judge_unverified(s);
}

void heard(HubSelf self, const HubReading& reading) {
  auto& s = self->state;
  s.calling = s.must_read = false;
  s.asked_hub = true;
  if (reading.kind == HubReading::Kind::not_found && !known(s)) {
    s.gone = true;
    judge_unverified(s);
  } else if (reading.kind == HubReading::Kind::found) {
    read(s, reading.settlement);
  } else {
    s.must_read = true;
    leave_alone(s, ++s.silences);
    s.one.trouble = reading.trouble.empty() ? "the hub does not know it any more" : reading.trouble;
  }
  go_on(self);
}

// Closing.

bool closes(const HubSettlementState& s) {
  return known(s) && !over(s) &&
         (s.one.quorum_at != 0 || progress_of(s.one.hub, s.one.notices, s.context->policy).quorum);
}

void take(HubSelf self, const HubStep& step) {
  auto& s = self->state;
  s.writing = s.calling = true;
  const HubStepTaken intent{.number = static_cast<std::int64_t>(s.one.steps.size()) + 1,
                            .to = step.to,
                            .intended_at = now(s),
                            .answer = {}};
  self->request(s.context->books, caf::infinite, KeepHubStep{s.one.id, intent})
      .then(
          [=](const HubCaseKept&) {
            auto& state = self->state;
            state.writing = state.looked = false;
            state.stepped = true;
            state.one.steps.push_back(intent);
            state.context->hub->take(step, [me = HubSettlementWithCalls{self}](HubStepAnswer answer) {
              caf::anon_send(me, HubAnsweredStep{std::move(answer)});
            });
          },
          [=](const caf::error&) { self->state.writing = self->state.calling = false; });
}

void answered(HubSelf self, const HubStepAnswer& answer) {
  auto& s = self->state;
  s.calling = false;
  s.must_read = true;
  s.one.trouble = answer.trouble;
  HubStepTaken& step = s.one.steps.back();
  step.answered_at = now(s);
  step.answer = answer.text;
  // For people only. If it is not written, the intent says enough.
  self->request(s.context->books, caf::infinite, KeepHubStep{s.one.id, step})
      .then([](const HubCaseKept&) {}, [](const caf::error&) {});
  go_on(self);
}

/// REQUIRES: neither the hub nor the books have a question.
void close(HubSelf self) {
  auto& s = self->state;
  if (s.one.quorum_at == 0) {
    s.one.quorum_at = now(s);
    return write_facts(self);
  }
  if (!s.looked || !newer_than(s, s.context->just_read)) return read_hub(self);
  const auto step = next_step(s.one.hub, s.one.notices);
  if (step && !step->accounts.empty()) return take(self, *step);
  // The hub is between two states.
  s.looked = false;
  leave_alone(s, 1);
}

// The order of things.

void answer_readers(HubSettlementState& s) {
  if (!known(s) && s.silences == 0) return;
  for (auto& reader : std::exchange(s.readers, {}))
    reader.deliver(HubCasesFound{.cases = {s.one}, .policy = s.context->policy});
}

/// Does what comes next. Called after all that happens.
void go_on(HubSelf self) {
  auto& s = self->state;
  if (!s.loaded) return;
  if (s.gone) {
    if (!s.writing) leave(self);
    return;
  }
  answer_readers(s);
  const bool can_judge = s.asked_hub || newer_than(s, s.context->fresh) || over(s);
  if (!s.writing && !s.waiting.empty() && can_judge) judge_waiting(self);
  if (!s.writing && s.changed) write_facts(self);
  const bool notices_ask = !s.waiting.empty() && !can_judge;
  if (s.calling || (now(s) < s.call_at && !notices_ask)) return;
  if (s.must_read || notices_ask)
    read_hub(self);
  else if (!s.writing && closes(s))
    close(self);
}

void remind(HubSettlementState& s) {
  const Micros cut_off = cut_off_of(s.one, s.context->policy);
  if (cut_off == 0 || over(s) || s.one.quorum_at != 0) return;
  const Micros before = std::chrono::microseconds(s.context->policy.remind_before).count();
  if (now(s) >= cut_off && s.one.late_at == 0) {
    s.one.late_at = now(s);
    s.changed = true;
  } else if (now(s) >= cut_off - before && s.one.reminded_at == 0 && s.one.late_at == 0) {
    s.one.reminded_at = now(s);
    s.changed = true;
  }
}

/// The reconciler notes in the books which notices a statement shows.
void read_evidence(HubSelf self) {
  const auto& s = self->state;
  const auto waits = [](const HubNotice& one) {
    return one.verdict == HubVerdict::accepted && !one.evidence;
  };
  if (s.context->policy.quorum != HubQuorum::notice_and_evidence ||
      std::ranges::none_of(s.one.notices, waits))
    return;
  self->request(s.context->books, caf::infinite, ReadHubCase{s.one.id})
      .then(
          [=](const HubCasesFound& found) {
            for (const HubCase& kept : found.cases)
              for (const HubNotice& shown : kept.notices)
                for (HubNotice& notice : self->state.one.notices)
                  if (notice.id == shown.id) notice.evidence = shown.evidence;
            go_on(self);
          },
          [](const caf::error&) {});  // again with the next tick
}

void tick(HubSelf self) {
  auto& s = self->state;
  if (s.loaded && !over(s)) {
    remind(s);
    read_evidence(self);
    s.must_read = s.must_read || !newer_than(s, s.context->fresh);
  }
  go_on(self);
  if (!over(s) || s.changed || s.writing) self->delayed_send(self, s.context->look_every, HubTick{});
}

void load(HubSelf self) {
  self->request(self->state.context->books, caf::infinite, ReadHubCase{self->state.one.id})
      .then(
          [=](HubCasesFound& found) {
            auto& s = self->state;
            if (!found.cases.empty()) s.one = std::move(found.cases.front());
            s.loaded = true;
            s.must_read = !over(s);
            tick(self);
          },
          [=](const caf::error& why) { self->quit(why); });
}
}  // namespace

HubSettlementWithCalls::behavior_type hub_settlement(HubSelf self, std::shared_ptr<const HubContext> context,
                                                     std::int64_t id) {
  self->state.context = std::move(context);
  self->state.one.id = id;
  load(self);
  return {
      [=](SubmitHubNotice& submitted) -> caf::result<HubNoticeAnswered> {
        auto promise = self->make_response_promise<HubNoticeAnswered>();
        auto& s = self->state;
        submitted.notice.id = s.context->ids();
        submitted.notice.at = now(s);
        s.waiting.push_back({.notice = std::move(submitted.notice), .promise = promise});
        s.asked_hub = false;
        go_on(self);
        return promise;
      },
      [=](const ReadHubCase&) -> caf::result<HubCasesFound> {
        auto promise = self->make_response_promise<HubCasesFound>();
        self->state.readers.push_back(promise);
        go_on(self);
        return promise;
      },
      [=](const HubTick&) { tick(self); },
      [=](const HubSaid& said) { heard(self, said.reading); },
      [=](const HubAnsweredStep& step) { answered(self, step.answer); },
  };
}
}  // namespace settled
