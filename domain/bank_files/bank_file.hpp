// The files that we exchange with a bank, and what it has said about the payments in ours.
#pragma once
#include "domain/settlements/settlement.hpp"

#include <optional>
#include <string>

namespace settled {

enum class FileState : std::uint8_t {
  written,   // it is durable, and has provably not reached the bank
  in_doubt,  // it may have reached the bank
  delivered,
  withdrawn,  // the bank has never taken it, and it is not offered again
  // Of a bank's file:
  read,
  quarantined,
};
std::string_view to_string(FileState state);
std::optional<FileState> file_state_from(std::string_view text);

struct BankFile {
  BankFileId id;
  std::string connector;
  bool incoming = false;
  std::string format = {};  // "pain.001.001.09", "MT103", "pain.002", "statement"
  std::string name = {}, message_id = {};
  FileState state = FileState::written;
  std::string sha256 = {};
  std::int64_t size = 0;
  std::int64_t payments = 0;  // that it orders
  std::int64_t uploads = 0;   // that may have reached the bank
  std::string address = {};   // of the last of them
  Text problem = {};
  Uuid statement = {};  // as which it was imported
  Micros created_at = 0, delivered_at = 0;
};

enum class FiledStatus : std::uint8_t {
  filed,  // the bank has said nothing
  accepted,
  paid,
  rejected,
  disputed,   // the bank has said both
  withdrawn,  // we have taken it back before it left
  lost,       // a restored backup may lack its file
  doubted,    // the bank has answered, and only a person can tell whether it will pay
};
std::string_view to_string(FiledStatus status);
std::optional<FiledStatus> filed_status_from(std::string_view text);
constexpr bool has_verdict(FiledStatus status) {
  return status != FiledStatus::filed && status != FiledStatus::accepted && status != FiledStatus::lost &&
         status != FiledStatus::doubted;
}

inline constexpr const char* frozen_status = "BLCK";
/// No status of a bank: it has refused the file, and names only other payments.
inline constexpr const char* refused_above = "RJCT_ABOVE";
/// It proves nothing, because the bank may repair the message and send it.
inline constexpr const char* refused_by_network = "NAK";
/// With this status, a payment neither goes on nor ends by itself.
bool waits_for_people(std::string_view status);
/// Why a payment is `doubted`, by its code.
Text doubt_in_words(std::string_view code);

inline bool is_recall(const BankFile& ours) { return ours.format.starts_with("camt"); }

struct FiledPayment {
  SettlementPtr settlement;
  BankFileId file = {};  // none: it must never go into one
  FiledStatus status = FiledStatus::filed;
  /// The bank's reason. If it was withdrawn: the name of an Errc, and Text::stored.
  std::string code = {}, words = {};
  std::string bank_reference = {};
  bool recalled = false;
  std::string recall_answer = {}, recall_code = {};  // of a camt.029: "CNCL", "RJCR", "PDCR"
};

FiledPayment withdrawn_payment(SettlementPtr settlement, BankFileId file, const Refusal& why);

/// A recall that two people have approved.
struct Recall {
  ActionId action;
  std::string reference, code;
};

/// The payment's id at SWIFT, in the form of a version 4 UUID. It is made of the reference.
std::string uetr_of(std::string_view reference);
}  // namespace settled
