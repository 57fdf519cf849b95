// A netting that may take several steps. It takes its obligations at once, so that nothing else settles them,
// and keeps each until it is settled or two people release it.
//
// At a settlement bank it counts what each bank has really paid. An instruction is the difference between
// that and the positions that are to be settled. So one rule makes the first instruction, the next one after
// a refusal, and the way back.
#pragma once

#include "domain/ids.hpp"
#include "domain/settlements/netting.hpp"

#include <span>

namespace settled {

enum class NettingMessage : std::uint8_t { none, pacs029, pacs009, sheet };
inline constexpr std::array<std::string_view, 4> netting_messages{"", "pacs.029", "pacs.009", "sheet"};

struct SettlementBank {
  NettingMessage message = NettingMessage::none;  // none: it settles on our vostros
  std::string bic = {}, connector = {};
  std::string account = {};  // through which the legs of pacs.009 go
};

/// By `short_bic`. Above zero the bank receives.
using NetAmounts = std::map<std::string, std::int64_t, std::less<>>;
NetAmounts net_amounts(std::span<const Obligation> obligations);

enum class InstructionState : std::uint8_t {
  waiting,   // for the banks that owe
  sent,      // it may have left
  stopped,   // the same, and it must not leave any more
  disputed,  // the bank's word is unclear, or contradicts its verdict
  executed,
  refused,
  dropped,  // it has never left
};
inline constexpr std::array<std::string_view, 7> instruction_states{
    "waiting", "sent", "stopped", "disputed", "executed", "refused", "dropped"};
constexpr std::string_view to_string(InstructionState state) {
  return instruction_states.at(static_cast<std::size_t>(state));
}

/// One message to the settlement bank, which executes all of it or nothing.
struct NettingInstruction {
  std::string id;
  NetAmounts legs;
  InstructionState state = InstructionState::sent;
  std::string note = {};  // the bank's reason or reference

  bool is_open() const { return state < InstructionState::executed; }
  /// What is debited, or else what is credited.
  std::int64_t amount() const;
};

/// An instruction's id is "SN", four digits, and the reference of its run.
inline constexpr std::size_t run_reference_size = 22, instructions_max = 9'999;
/// Empty: it is no such id.
std::string run_reference_in(std::string_view id);

enum class NettingFate : char { owed = 'o', at_bank = 'b', settled = 's', released = 'r' };

enum class RunState : std::uint8_t { open, waiting, at_bank, in_doubt, ended };
inline constexpr std::array<std::string_view, 5> run_states{"open", "waiting", "at_bank", "in_doubt",
                                                            "ended"};
constexpr std::string_view to_string(RunState state) {
  return run_states.at(static_cast<std::size_t>(state));
}

struct NettingRun {
  JournalId id = {};
  /// Made of its client and key, so that a restored backup gives its instructions the same ids.
  std::string reference = {};
  std::vector<Obligation> obligations = {};  // in their turn
  std::vector<NettingFate> fates = {};       // one for each
  bool by_window = false;                    // their ids are those of orders, which wait on
  bool partial = false;                      // one person may settle a part, until two have decided
  bool fair_order = true;
  SettlementBank bank = {};
  std::vector<NettingInstruction> instructions = {};
  std::vector<JournalId> journals = {};  // of the parts that were booked on vostros
  Micros wait_until = 0, changed_at = 0;
  Micros restored_at = 0;  // when a backup was last restored. It is not stored with the run

  bool at_a_bank() const { return bank.message != NettingMessage::none; }
  Currency currency() const { return obligations.empty() ? Currency{} : obligations.front().amount.currency; }
  RunState state() const;
  bool has_open_instruction() const;
  std::vector<Obligation> with_fate(NettingFate fate) const;
  /// Null: it has none with this id.
  const NettingInstruction* instruction(std::string_view message) const;
  /// Returns true if this instruction has left, and posts this amount on the account that its legs go
  /// through. A credit is positive.
  bool passes_through(std::string_view message, std::int64_t posting) const;
  std::string instruction_id(std::size_t number) const;
  /// What the bank must still move for the obligations that are settled or at the bank, and for these. No leg
  /// is 0.
  NetAmounts legs_for(std::span<const Obligation> more) const;
  /// For lists and concerns. A run that its bank's word has opened again may owe only the way back.
  std::int64_t sum_at_stake() const;

  /// They are all owed. Errors: those of `net`, several currencies, too many.
  std::optional<Refusal> take(std::vector<Obligation> owed);
  void mark(std::span<const Obligation> some, NettingFate fate);
  /// REQUIRES: no instruction is open.
  void instruct(std::span<const Obligation> chosen);
  /// Nothing more leaves.
  void stop(const std::string& why);
  /// The bank's word. Only people end a dispute. REQUIRES: it has this instruction.
  void hear(std::string_view message, bool executed, const std::string& note, bool by_people);
  /// The bank has said something about it that is no clear verdict.
  void doubt(std::string_view message, const std::string& note);

 private:
  void go_on();
};

std::int64_t sum_of_obligations(std::span<const Obligation> obligations);

/// All but its id, its reference, its obligations and its last two times, as JSON.
std::string progress_of(const NettingRun& run);
void read_progress(const std::string& json, NettingRun& run);

}  // namespace settled
