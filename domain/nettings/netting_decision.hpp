// What two people can decide about a netting, and what each choice would do.
#pragma once

#include "domain/nettings/netting_run.hpp"
#include "domain/records/words.hpp"

namespace settled {

enum class NettingOption : std::uint8_t {
  all,
  wait,  // on vostros, all settles as soon as it can
  partial,
  without,
  release,  // what is owed leaves the run, for orders or another netting
  // The bank's word about one instruction.
  executed,
  not_executed,
};
inline constexpr std::array<std::string_view, 7> netting_options{
    "all", "wait", "partial", "without", "release", "executed", "not_executed"};
constexpr std::string_view to_string(NettingOption option) {
  return netting_options.at(static_cast<std::size_t>(option));
}
std::optional<NettingOption> netting_option_from(std::string_view text);

struct NettingChoice {
  NettingOption option = NettingOption::all;
  Micros until = 0;
  std::vector<std::string> without = {};  // empty: the banks that are short
  Funds funds = {};                       // at a settlement bank, as far as people know them
  std::string instruction = {}, bank_reference = {};

  bool is_verdict() const { return option >= NettingOption::executed; }
};

struct NettingOutlook {
  struct Position {
    std::string bank;
    std::optional<std::int64_t> before;  // its funds
    std::int64_t net = 0;

    std::int64_t short_by() const { return before ? std::max<std::int64_t>(0, -net - *before) : 0; }
  };

  NettingOption option = NettingOption::all;
  std::vector<Obligation> settles = {};
  std::int64_t left = 0;  // the sum that it does not settle
  std::vector<Position> positions = {};
  std::vector<std::string> without = {};
  /// All that a signature depends on: what is owed, what settles, who is short, and what the bank has said.
  std::string basis = {};

  /// Null: the funds allow it.
  const Position* first_short() const;
};

/// `wait` shows what settles when the missing money has come.
NettingOutlook outlook_of(const NettingRun& run, const NettingChoice& choice, const Funds& funds);
/// Why the run cannot take this choice now. Screening and freezes are the ledger's matter.
std::optional<Refusal> cannot_choose(const NettingRun& run, const NettingChoice& choice,
                                     const NettingOutlook& outlook, Micros now);

/// The record has the name of its run.
extern const RecordType netting_decision_type;
/// `digest` is that of the outlook's basis.
std::string value_of(const NettingRun& run, const NettingChoice& choice, const NettingOutlook& outlook,
                     const std::string& digest);
NettingChoice netting_choice_from(const Record& decision);
std::string basis_digest_in(const Record& decision);
InWords netting_decision_in_words(const Record& decision);

}  // namespace settled
