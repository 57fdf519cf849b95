#include "domain/bank_files/bank_file.hpp"

#include "domain/payouts/bank_reasons.hpp"
#include "text/catalogue/banks/bank_files.hpp"
#include "text/catalogue/banks/channels.hpp"
#include "text/encoding/hex.hpp"
#include "text/words.hpp"

#include <array>

namespace settled {
namespace {

constexpr std::array<std::string_view, 6> file_states{"written",   "in_doubt", "delivered",
                                                      "withdrawn", "read",     "quarantined"};
constexpr std::array<std::string_view, 8> filed_statuses{"filed",    "accepted",  "paid", "rejected",
                                                         "disputed", "withdrawn", "lost", "doubted"};

}  // namespace

std::string_view to_string(FileState state) { return file_states.at(static_cast<std::size_t>(state)); }
std::optional<FileState> file_state_from(std::string_view text) {
  return named<FileState>(file_states, text);
}
std::string_view to_string(FiledStatus status) { return filed_statuses.at(static_cast<std::size_t>(status)); }
std::optional<FiledStatus> filed_status_from(std::string_view text) {
  return named<FiledStatus>(filed_statuses, text);
}

bool waits_for_people(std::string_view status) {
  return status == frozen_status || status == "PATC" || status == "RVCM" || status == refused_above ||
         status == refused_by_network;
}

Text doubt_in_words(std::string_view code) {
  if (code == frozen_status) return say_bank_file("doubt_frozen");
  if (code == "PATC") return say_bank_file("doubt_unsigned");
  if (code == "RVCM") return say_bank_file("doubt_other_payee");
  if (code == refused_by_network) return say_channel("doubt_nak");
  if (code == refused_above) return say_bank_file("doubt_not_listed");
  return say_bank_file("doubt_duplicate", reason_in_words(code));
}

FiledPayment withdrawn_payment(SettlementPtr settlement, BankFileId file, const Refusal& why) {
  return {std::move(settlement), file, FiledStatus::withdrawn, std::string(to_string(why.code)),
          why.detail.stored()};
}

std::string uetr_of(std::string_view reference) {
  // A reference is random, so each half of it gives 64 bits.
  const auto half = (reference.size() + 2) / 2;
  Uuid id;
  read_hex(stable_hash_text(reference.substr(0, half)) + stable_hash_text(reference), id.bytes);
  id.bytes[6] = static_cast<std::uint8_t>(0x40U | (id.bytes[6] & 0x0FU));
  id.bytes[8] = static_cast<std::uint8_t>(0x80U | (id.bytes[8] & 0x3FU));
  return to_string(id);
}
}  // namespace settled
