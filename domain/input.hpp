// The parts of a request that the ledger can refuse, and how a client finds each (Refusal::field).
#pragma once

namespace settled::input {

inline constexpr const char* key = "header:X-API-Key";
inline constexpr const char* record_kind = "path:kind";
inline constexpr const char* record_name = "path:name";
inline constexpr const char* subject = "path:id";
inline constexpr const char* account = "/account";
inline constexpr const char* amount = "/amount";
inline constexpr const char* based_on = "/based_on";
inline constexpr const char* beneficiary_bank = "/beneficiary/bank";
inline constexpr const char* beneficiary_clearing_number = "/beneficiary/clearing_number";
inline constexpr const char* book_to = "/book_to";
inline constexpr const char* currency = "/currency";
inline constexpr const char* date = "/date";
inline constexpr const char* digest = "/digest";
inline constexpr const char* external_id = "/external_id";
inline constexpr const char* floor = "/floor";
inline constexpr const char* from = "/from";
inline constexpr const char* item = "/item";
inline constexpr const char* kind = "/kind";
inline constexpr const char* lines = "/lines";
inline constexpr const char* low_threshold = "/low_threshold";
inline constexpr const char* method = "/method";
inline constexpr const char* obligation_id = "/obligation_id";
inline constexpr const char* obligations = "/obligations";
inline constexpr const char* owner = "/owner";
inline constexpr const char* participantId = "/participantId";
inline constexpr const char* payee_bank = "/to_bank";
inline constexpr const char* payee_number = "/payee_msisdn";
inline constexpr const char* payee_operator = "/payee_operator";
inline constexpr const char* payer_bank = "/from_bank";
inline constexpr const char* payer_number = "/payer_msisdn";
inline constexpr const char* payer_operator = "/payer_operator";
inline constexpr const char* payment = "/payment";
inline constexpr const char* receiver_number = "/receiver_msisdn";
inline constexpr const char* reference = "/reference";
inline constexpr const char* sender_number = "/sender_msisdn";
inline constexpr const char* settlements = "/settlements";
inline constexpr const char* status = "/status";
inline constexpr const char* tier = "/tier";
inline constexpr const char* to = "/to";
inline constexpr const char* transfer_id = "/transfer_id";
inline constexpr const char* type = "/type";
inline constexpr const char* valid_from = "/valid_from";
inline constexpr const char* value = "/value";
inline constexpr const char* verdict = "/verdict";
inline constexpr const char* window = "/window";

}  // namespace settled::input
