// The payments that a node keeps outside the database, because nothing else tells them after a restore. No
// statement shows a payment inside the ledger, and no rail knows a payroll's row under a new reference.
#pragma once
#include "domain/settlements/settlement.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace settled {

enum class SeenAs : std::uint8_t {
  transfer,  // was paid inside the ledger, so a restore undoes it
  netted,    // the same for an obligation that had no order. Its id is that of its journal
  gap,       // here a node has failed to keep payments
  ordered,   // a transfer that waits. Only then is its key at hand
  row,       // of a file; it has left for a bank or an operator
  unsent,    // such a row or a payout has ended, and its rail has not paid it
  file,      // was approved
  waiver,    // a version of a record `lost_transfers`; only the release with schema 78 wrote these
  sent,      // a payout has left for a bank
  record,    // In the database alone: a version of a record is lost (runtime/recovery/records_seen.hpp).
};
std::string_view to_string(SeenAs kind);
std::optional<SeenAs> seen_from(std::string_view text);

/// It has no name and no whole phone number.
struct SeenPayment {
  SeenAs kind = SeenAs::transfer;
  SettlementId id = {};
  Micros at = 0;
  std::int64_t era = 0, era_after = 0;  // Installation::era and lost_after
  BulkId job = {};
  std::int64_t row = 0;
  std::string mark = {};  // equal for those that pay the same. Of a file: its digest; of a waiver: its value
  std::string reference = {};  // ours, or what else tells it from others of its kind
  std::string connector = {};  // of a row
  std::string client = {}, key = {};
  std::string name =
      {};  // what its client calls it: transfer_id, obligation_id or reference. Of a refund: its payment
  AccountId debit = {}, credit = {};
  std::string payer = {}, payee = {};  // masked
  Money amount = {};

  /// "set_…", "jrn_…" or "gap_…".
  std::string id_text() const;
};

/// Appends its fields, each with a tab behind it.
void write_fields(std::string& out, const SeenPayment& payment);
/// Nothing: the line is damaged.
std::optional<SeenPayment> seen_payment_from(std::string_view line);

enum class LostState : std::uint8_t {
  missing,     // a transfer whose payee lacks its money
  waiting,     // it has been sent again, and is not paid yet
  made_again,  // and has been paid
  waived,      // two people need it no more
  left,        // a row that its rail may have paid
};
std::string_view to_string(LostState state);

/// A payment that a node has seen, and the restored database has not.
struct LostPayment {
  SeenPayment seen;
  Micros lost_in = 0;  // the time of the restore
  /// A later payment can be the same one. Usually `lost_in`. If it was made after the restore of an even
  /// older backup, this database may have its original.
  Micros again_after = 0;
  /// False if that account is lost too. If its wallet was opened again, `seen` has the new id.
  bool has_its_payer = true, has_its_payee = true;
  bool is_between_wallets = false;
  bool has_its_job = false;   // The database has its payroll, with the same approver.
  SettlementId refunds = {};  // The transfer that it gives back, as the database knows it.
  LostState state = LostState::missing;
  /// What has come in its place. Of a missing one: an equal payment that may have.
  SettlementId again = {};
};

}  // namespace settled
