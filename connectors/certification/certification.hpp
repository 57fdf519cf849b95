// Tries whether a bank keeps what its connector declares. Each case is one test payment, which is in no
// ledger.
//
// Lost answers, lost requests and duplicates are made on our side, so they need no help of the bank. A
// refusal and a late effect need the sandbox.
#pragma once
#include "connectors/certification/test_system.hpp"
#include "connectors/connector.hpp"
#include "domain/clock.hpp"

namespace settled {

struct CertificationPlan {
  Connector& connector;
  const TestSystem& far_end;
  SettlementOrder order;
  Ids ids;
  std::function<bool()> keep_going;
};

struct CertificationReport {
  bool passed = false;
  /// Has `passed`, `truth`, `cases`, `settings` and `capabilities` of the API's Certification.
  JsonObject json;
};

/// Blocks, for at most two minutes a case.
CertificationReport certify(const CertificationPlan& plan);
}  // namespace settled
