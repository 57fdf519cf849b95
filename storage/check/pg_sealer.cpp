#include "storage/check/pg_sealer.hpp"

#include "telemetry/log.hpp"

#include <pqxx/pqxx>

namespace settled {
namespace {
class Sealer {
 public:
  using Steady = std::chrono::steady_clock;

  Sealer(SealingSettings settings, std::shared_ptr<SealGap> gap, std::function<void()> on_fault)
      : settings_(std::move(settings)), gap_(std::move(gap)), on_fault_(std::move(on_fault)) {}

  /// Returns the pause before the next step.
  Steady::duration go_on() {
    using namespace std::chrono_literals;
    const auto began = Steady::now();
    if (gap_->unsealed() < settings_.period_events) {
      gap_->sealer_is_well(began);
      if (began - worked_ > 10s) sealing_.reset();
      return sealing_ ? 20ms : 200ms;
    }
    const bool goes_well = try_to_seal();
    worked_ = Steady::now();
    if (goes_well) return 1ms;  // the books checker may wait for its turn
    gap_->sealer_has_stopped();
    sealing_.reset();
    return 2s;
  }

 private:
  bool try_to_seal() {
    try {
      if (!sealing_ || sealing_->session().outdated()) sealing_ = std::make_unique<Sealing>(settings_);
      return seal_oldest_period();
    } catch (const std::exception& e) {
      if (std::exchange(failure_, e.what()) != e.what()) log_warning("sealing_failed", {{"why", failure_}});
      return false;
    }
  }

  bool seal_oldest_period() {
    sealing_->close_period_if_due();
    const auto before = ask(sealed_until);
    if (const auto waiting = ask(unproved_periods); !waiting.empty()) {
      const int oldest = waiting.front();
      if (oldest == stuck_at_ && Steady::now() < next_try_) return false;
      if (!sealing_->prove(oldest) && sealing_->is_wrong_in_sql(oldest)) on_fault_();
      if (!ask([&](auto& tx) { return is_proved(tx, oldest); })) {
        stuck_at_ = oldest;
        next_try_ = Steady::now() + std::chrono::seconds(30);
        return false;
      }
    }
    const auto until = ask(sealed_until);
    gap_->sealed(until, until - before, Steady::now());
    failure_.clear();
    return std::exchange(seen_sealed_, until) != until;
  }

  template <class Question>
  std::invoke_result_t<Question, pqxx::nontransaction&> ask(Question question) {
    pqxx::nontransaction session(sealing_->session());
    return question(session);
  }

  const SealingSettings settings_;
  const std::shared_ptr<SealGap> gap_;
  const std::function<void()> on_fault_;
  std::unique_ptr<Sealing> sealing_;
  std::int64_t seen_sealed_ = 0;
  int stuck_at_ = 0;
  Steady::time_point worked_, next_try_;
  std::string failure_;  // that was logged last
};
}  // namespace

SealerActor::behavior_type pg_sealer(SealerActor::pointer self, const SealingSettings& settings,
                                     const std::shared_ptr<SealGap>& gap,
                                     const std::function<void()>& on_fault) {
  self->send(self, SealOn{});
  return {[self, sealer = std::make_shared<Sealer>(settings, gap, on_fault)](const SealOn&) {
    self->delayed_send(self, sealer->go_on(), SealOn{});
  }};
}

}  // namespace settled
