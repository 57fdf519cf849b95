// A restore can lose a payment that its rail has made. People book it by hand, and its order still comes
// again. It must count once.
#pragma once
#include "domain/records/record.hpp"
#include "domain/settlements/settlement.hpp"

#include <optional>

namespace settled {

/// Its rail is asked whether it has the payment already. Only then is the intent to send recorded.
inline bool asks_before_sending(const Settlement& s) {
  return s.status == Status::EXECUTING && s.attempts == 0;
}
/// That inquiry has had no answer yet, so the order must not end as unpaid.
inline bool awaits_first_answer(const Settlement& s) {
  return s.status == Status::FUNDS_LOCKED && s.attempts == 0 && s.sent_at != 0;
}
/// It is paid, and completes when two people have said what they had booked of it.
bool awaits_booked_parts(const Settlement& s);
/// Tells them how.
Refusal ask_for_booked_parts(const Settlement& s);

struct BookedParts {
  bool amount = false;  // on its customer's account
  bool fee = false;     // with its tax
};
/// Its name is a settlement's id.
extern const RecordType lost_payment_type;
BookedParts booked_parts_from(const Record& record);
std::optional<BookedParts> booked_parts(const Records& records, SettlementId id);

}  // namespace settled
