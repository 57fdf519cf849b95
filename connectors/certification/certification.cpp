#include "connectors/certification/certification.hpp"

#include "security/hmac.hpp"

#include <algorithm>
#include <future>
#include <map>
#include <set>
#include <thread>

namespace settled {
namespace {
using namespace std::chrono_literals;

enum class Belief : std::uint8_t { paid, not_paid, in_doubt };
constexpr std::array<std::string_view, 3> belief_names{"paid", "not_paid", "in_doubt"};

/// What is wrong in a case.
enum class Finding : std::uint8_t {
  none,
  paid_twice,
  not_found_too_early,
  no_not_found,
  wrong_belief,
  no_verdict,
  not_paid
};
constexpr std::array<std::string_view, 7> finding_names{
    "", "paid_twice", "not_found_too_early", "no_not_found", "wrong_belief", "no_verdict", "not_paid"};

/// One test payment. It draws from each answer what a settlement would.
class Trial {
 public:
  explicit Trial(const CertificationPlan& plan) : plan_(plan), bank_(plan.connector.capability()) {
    payment_.id = {plan.ids()};
    payment_.order = plan.order;
    payment_.reference = std::string(certification_prefix) + base32(payment_.id.uuid);
    payment_.trace_id = random_hex(16);
  }

  const Capability& declared() const { return bank_; }
  bool plan_fault(const JsonObject& fault) const {
    return plan_.far_end.plan_fault(payment_.reference, fault);
  }

  void send() { take(deliver("send")); }
  void send_and_lose_answer() { deliver("send, answer lost"); }
  void expect_refusal() { must_be_paid_ = false; }
  void expect_not_found() {
    if (ask() != Outcome::not_found) note(Finding::no_not_found);
  }

  /// It asks at least once. It goes on after a final 'not found', because that may prove false.
  void ask_until_verdict() {
    const auto final_after = bank_.not_found_final_after;
    const auto until =
        BootClock::now() + std::min<std::chrono::milliseconds>(final_after.value_or(2min) + 10s, 2min);
    int failures = 0;
    for (auto pause = 100ms; plan_.keep_going(); pause = std::min(2 * pause, 2'000ms)) {
      const bool is_final = final_after && BootClock::now() - sent_at_ >= *final_after;
      const Outcome said = ask();
      if (said == Outcome::completed || said == Outcome::rejected) return;
      proved_absent_ = proved_absent_ || (said == Outcome::not_found && is_final);
      failures = said == Outcome::unknown ? failures + 1 : 0;
      if (BootClock::now() > until || failures == 5 || !has_left_) break;
      std::this_thread::sleep_for(pause);
    }
    unanswered_ = true;
  }

  /// Compares what was believed with what is true.
  Finding judge() {
    executions_ = plan_.far_end.executions_of(payment_.reference);
    if (!executions_ && (!unanswered_ || !paid_as_.empty())) executions_ = static_cast<int>(paid_as_.size());
    if (executions_ > 1) finding_ = Finding::paid_twice;
    if (proved_absent_) belief_ = Belief::not_paid;
    if (proved_absent_ && executions_ > 0) note(Finding::not_found_too_early);
    if (unanswered_) note(Finding::no_verdict);
    if ((belief_ == Belief::paid) != (executions_ > 0)) note(Finding::wrong_belief);
    if (must_be_paid_ && belief_ != Belief::paid) note(Finding::not_paid);
    return finding_;
  }

  void report(JsonObject& json) const {
    const auto call_json = [](const Call& call) {
      return JsonObject{}
          .text("call", call.name)
          .text("outcome", to_string(call.answer.outcome))
          .text("code", call.answer.code)
          .number("times", call.times)
          .done();
    };
    json.raw("sent", json_array(calls_, call_json));
    if (calls_.empty()) return;
    json.text("reference", payment_.reference)
        .text("believed", belief_names.at(static_cast<std::size_t>(belief_)));
    if (executions_) json.number("executions", *executions_);
    if (finding_ != Finding::none) json.text("finding", finding_names.at(static_cast<std::size_t>(finding_)));
  }

 private:
  struct Call {
    std::string_view name;
    RailAnswer answer;
    int times = 1;
  };

  RailAnswer call(std::string_view name, const std::function<void(Connector::Done)>& begin) {
    const auto answered = std::make_shared<std::promise<RailAnswer>>();
    begin([answered](RailAnswer answer) { answered->set_value(std::move(answer)); });
    auto answer = answered->get_future().get();
    if (answer.outcome == Outcome::completed && (paid_as_.empty() || !answer.bank_reference.empty())) {
      paid_as_.erase("");
      paid_as_.insert(answer.bank_reference);
    }
    if (!calls_.empty() && calls_.back().name == name && calls_.back().answer.outcome == answer.outcome)
      ++calls_.back().times;
    else
      calls_.push_back({name, answer});
    return answer;
  }

  RailAnswer deliver(std::string_view name) {
    const auto begin = [&](Connector::Done done) {
      const auto not_after =
          std::chrono::duration_cast<std::chrono::microseconds>((BootClock::now() + 5s).time_since_epoch());
      ++payment_.attempts;
      plan_.connector.send(payment_, payment_.attempts, not_after.count(), std::move(done));
    };
    auto answer = call(name, begin);
    if (answer.outcome == Outcome::not_sent &&
        !answer.bank_reference.empty()) {  // the rail has only named the payment
      calls_.back().name = "quote";
      --payment_.attempts;
      take(answer);
      answer = call(name, begin);
    }
    sent_at_ = BootClock::now();
    has_left_ = has_left_ || answer.outcome != Outcome::not_sent;
    return answer;
  }

  /// By our reference alone: a lost answer leaves no more.
  Outcome ask() {
    return take(
        call("inquiry", [&](Connector::Done done) { plan_.connector.inquire(payment_, std::move(done)); }));
  }

  Outcome take(const RailAnswer& answer) {
    if (!answer.bank_reference.empty()) payment_.bank_reference = answer.bank_reference;
    if (answer.outcome != Outcome::completed && answer.outcome != Outcome::rejected) return answer.outcome;
    const auto verdict = answer.outcome == Outcome::completed ? Belief::paid : Belief::not_paid;
    if (belief_ == Belief::in_doubt) belief_ = verdict;
    if (belief_ != verdict) note(Finding::wrong_belief);
    return answer.outcome;
  }

  void note(Finding finding) {
    if (finding_ == Finding::none) finding_ = finding;
  }

  const CertificationPlan& plan_;
  const Capability bank_;
  Settlement payment_;
  BootClock::time_point sent_at_;
  std::vector<Call> calls_;
  std::set<std::string> paid_as_;  // the bank's ids
  Belief belief_ = Belief::in_doubt;
  Finding finding_ = Finding::none;
  std::optional<int> executions_;
  bool must_be_paid_ = true, has_left_ = false, proved_absent_ = false, unanswered_ = false;
};

struct CertificationCase {
  std::string_view name;
  /// Does what comes before the last inquiries. False: the case cannot be run here.
  bool (*run)(Trial&);
};

constexpr auto certification_cases = std::to_array<CertificationCase>({
    {"payment",
     [](Trial& t) {
       t.send();
       return true;
     }},
    {"refusal",
     [](Trial& t) {
       if (!t.plan_fault(JsonObject{}.text("kind", "refuse"))) return false;
       t.expect_refusal();
       t.send();
       return true;
     }},
    {"duplicate",
     [](Trial& t) {
       if (!t.declared().idempotent_by_reference) return false;
       t.send();
       t.ask_until_verdict();
       t.send();
       return true;
     }},
    {"lost_answer",
     [](Trial& t) {
       t.send_and_lose_answer();
       return true;
     }},
    {"not_found",
     [](Trial& t) {
       t.expect_not_found();
       t.send();
       return true;
     }},
    {"late_effect",
     [](Trial& t) {
       if (!t.plan_fault(JsonObject{}.text("kind", "late_effect").number("ms", 1'000))) return false;
       t.send();
       return true;
     }},
});

const char* json_flag(bool is) { return is ? "true" : "false"; }

/// `found` has the cases that have run.
std::string capabilities_json(const Capability& bank, const std::map<std::string_view, Finding>& found) {
  const auto row = [&](std::string_view name, const std::string& declared, std::string_view shown_by,
                       std::initializer_list<Finding> disproofs) {
    const bool disproved = std::any_of(found.begin(), found.end(), [&](const auto& one) {
      return std::count(disproofs.begin(), disproofs.end(), one.second) > 0;
    });
    const bool shown = found.contains(shown_by) && found.at(shown_by) == Finding::none;
    return JsonObject{}
        .text("name", name)
        .text("declared", declared)
        .raw("holds", disproved || shown ? json_flag(!disproved) : "null")
        .done();
  };
  const auto final_after = bank.not_found_final_after;
  return '[' +
         row("idempotent_by_reference", json_flag(bank.idempotent_by_reference), "duplicate",
             {Finding::paid_twice}) +
         ',' +
         row("status_by_reference", json_flag(bank.status_by_reference), "lost_answer",
             {Finding::no_not_found, Finding::no_verdict, Finding::wrong_belief}) +
         (final_after ? ',' + row("not_found_final_after_ms", std::to_string(final_after->count()),
                                  "late_effect", {Finding::not_found_too_early})
                      : "") +
         ']';
}
}  // namespace

CertificationReport certify(const CertificationPlan& plan) {
  CertificationReport report{.passed = true};
  std::map<std::string_view, Finding> found;
  const auto cases = json_array(certification_cases, [&](const CertificationCase& one) {
    Trial trial(plan);
    // If a plain payment fails, the other cases would show nothing.
    const bool runs =
        plan.keep_going() && (found.empty() || found.at("payment") == Finding::none) && one.run(trial);
    if (runs) {
      trial.ask_until_verdict();
      found[one.name] = trial.judge();
    }
    const bool failed = runs && found.at(one.name) != Finding::none;
    report.passed = report.passed && !failed && plan.keep_going();
    JsonObject json;
    trial.report(json.text("name", one.name)
                     .text("result", !runs    ? "skipped"
                                     : failed ? "failed"
                                              : "passed"));
    return json.done();
  });
  const auto settings = json_array(plan.connector.try_settings(plan.order), [&](const TriedSetting& one) {
    const bool is_wrong = !one.accepted.empty() && std::ranges::count(one.accepted, one.in_use) == 0;
    report.passed = report.passed && !is_wrong;
    return JsonObject{}
        .text("name", one.name)
        .text("in_use", one.in_use)
        .raw("accepted", json_strings(one.accepted))
        .done();
  });
  report.json.raw("passed", json_flag(report.passed))
      .text("truth", plan.far_end.is_sandbox() ? "sandbox" : "answers")
      .raw("cases", cases)
      .raw("settings", settings)
      .raw("capabilities", capabilities_json(plan.connector.capability(), found));
  return report;
}
}  // namespace settled
