// Questions about payouts and the files of banks, to storage/payouts/pg_payout_reader.
#pragma once
#include "domain/bank_files/bank_file.hpp"
#include "domain/payouts/payout_state.hpp"
#include "messages/page.hpp"
#include "messages/reading.hpp"
#include "messages/transport/interface.hpp"

namespace settled {

/// The newest first. What is empty is no filter.
struct ListPayouts {
  Uuid with_slice = {};  // a payout's own id is that of a slice
  std::string only_owner = {};
  AccountId account = {};
  std::string reference = {};
  Uuid before = {};
  int limit = 1;
  ListFilter filter = {};
};
using PayoutPage = Page<PayoutView>;

/// The last paid slice to each bank account, unless it was recalled or sent back; the newest first. Not those
/// of files. An order that has paid nothing changes nothing here, or anybody could plant an account for free.
struct ListBeneficiaries {  // answer: SlicePage
  AccountId account;        // that has paid
  std::string name;         // a part of it
  std::string only_owner;
  Uuid before = {};
  int limit = 50;
};

struct ReadPayoutTimeline {
  PayoutId id;
  std::int64_t after = 0;
  int limit = 50;
};

struct ListDeadLetters {
  std::string only_owner;
  Uuid before;
  int limit = 50;
};
struct ListFiledPayments {
  BankFileId file;
  Uuid before;
  int limit = 50;
};
using SlicePage = Page<SliceView>;

struct ListBankFiles {
  BankFileId id = {};
  BankFileId related_to = {};  // its answers, questions and recalls; or the files that it is about
  std::string connector = {}, state = {};
  Uuid before = {};
  int limit = 1;
};
using BankFilePage = Page<BankFile>;

struct ReadBankFileBytes {
  BankFileId id;
};
struct BankFileBytes {
  std::string bytes = {};
  Refusal refusal = {};
};

/// Orders that these clients have sent, replayed or approved since then, and that may still be paid. A payout
/// that is paid counts, too: it may come back, and be replayed.
struct FindHandledOrders {
  std::vector<std::string> clients;
  Micros since = 0;
};
struct HandledOrders {
  struct One {
    SettlementId order;
    std::string client;
    Micros at = 0;
    bool paid = false;
  };
  std::vector<One> all;
};

using PayoutReaderActor = caf::typed_actor<
    caf::replies_to<ListPayouts>::with<PayoutPage>, caf::replies_to<ReadPayoutTimeline>::with<EventPage>,
    caf::replies_to<ListBeneficiaries>::with<SlicePage>, caf::replies_to<ListDeadLetters>::with<SlicePage>,
    caf::replies_to<ListFiledPayments>::with<SlicePage>, caf::replies_to<ListBankFiles>::with<BankFilePage>,
    caf::replies_to<ReadBankFileBytes>::with<BankFileBytes>,
    caf::replies_to<FindHandledOrders>::with<HandledOrders>>;
}  // namespace settled
