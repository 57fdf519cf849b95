// Messages about nettings that take several steps (domain/nettings/netting_run.hpp), to the ledger writer.
#pragma once

#include "domain/nettings/instruction_report.hpp"
#include "domain/nettings/netting_decision.hpp"
#include "messages/operating.hpp"

namespace settled {

/// Answered with RunFound. Refusals: those of BookNetting, but for a lack of funds.
struct OpenNettingRun {
  Caller caller;
  BookNetting netting;
  bool partial = false, fair_order = true;
  SettlementBank bank = {};
};

/// Brings a run up to date: orders that have left, a wait that is over, a restore, a freeze. Answered with
/// RunFound.
struct FollowNettingRun {
  JournalId id = {};
  InstructionWord word = {};  // names the run in place of `id`
  Caller caller = std::string(runtime_client);
  bool tries_again = false;  // the caller wants to settle on vostros what the request allows
};

struct RunFound {
  Refusal refusal = {};
  NettingRun run = {};
  Funds funds = {};  // on vostros
  bool replayed = false, has_proposal = false;
};

/// Answered with RecordsFound, which has the proposal.
struct ProposeNettingChoice {
  Caller caller;
  JournalId id;
  NettingChoice choice = {};
  std::string reason = {};
  std::string basis = {};  // the digest of the option that the person has seen; may be empty
};

}  // namespace settled
