// The hub of a payment scheme for development: Mojaloop's settlement API (central-settlement, v2), and the
// list of participants of its ledger. It answers as the real one does, with its errors and oddities:
// tests/sandbox/hub_test.cpp compares it with recorded answers.
//
// What it has depends only on the requests and their times. So a log of these is enough to restore it.
#pragma once
#include "text/time.hpp"

#include <chrono>
#include <cstdint>
#include <memory>
#include <string>

namespace settled::sandbox {

struct HubReply {
  int status = 200;
  std::string body;
  bool effect = false;  // a settlement or one of its accounts has another state now
};

class HubBooks;  // hub_books.hpp

class Hub {
 public:
  /// A closed window is ready for a settlement after this time. Until then, the hub works on it.
  static constexpr std::chrono::milliseconds closing_takes{200};

  explicit Hub(Micros now);
  ~Hub();
  /// `target` is the path with its query. Below /v2 is the settlement API, and /participants is the ledger's.
  /// The real hub has nothing like these two, which make something to settle:
  ///   POST /sandbox/transfers    {"from":"mtn-ci","to":"wave-sn","amount":"9500","currency":"XOF"}
  ///   POST /sandbox/settlements  {"transfers":[…]}: also closes the window, and makes the settlement
  HubReply handle(const std::string& method, const std::string& target, const std::string& body, Micros now);

 private:
  std::unique_ptr<HubBooks> books_;
};

}  // namespace settled::sandbox
