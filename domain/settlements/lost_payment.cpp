#include "domain/settlements/lost_payment.hpp"

#include "domain/compliance/compliance_records.hpp"
#include "domain/rails/rail.hpp"
#include "domain/records/json_fields.hpp"
#include "text/catalogue/house/merchants.hpp"

namespace settled {
namespace {
BookedParts read_booked_parts(const JsonValue& value, std::vector<Refusal>& problems) {
  JsonFields fields(value, "", {"amount_booked", "fee_booked"}, problems);
  const auto answer = [&fields](std::string_view name) {
    return fields.find(name, true) && fields.flag(name);
  };
  return {answer("amount_booked"), answer("fee_booked")};
}
}  // namespace

bool awaits_booked_parts(const Settlement& s) {
  return s.status == Status::CONFIRMING && s.last_outcome == to_string(Outcome::completed);
}

Refusal ask_for_booked_parts(const Settlement& s) {
  const auto command =
      R"(echo '{"amount_booked": true, "fee_booked": false}' | settlectl record set lost_payment )" +
      s.id.text() + " -";
  return {Errc::illegal_transition, "", say_merchant("may_be_booked_by_hand", s.id.text(), command)};
}

const RecordType lost_payment_type{
    .name = "lost_payment",
    .purpose = "what people have booked by hand of a payment that a restore had lost",
    .check = [](const RecordCheck& check) { read_booked_parts(check.value, check.problems); },
    .changed_with = Scope::operations_write,
    .two_people = true,
    .at_once = true};

BookedParts booked_parts_from(const Record& record) {
  std::vector<Refusal> none;
  return read_booked_parts(json_value_from(record.value).value(), none);
}

std::optional<BookedParts> booked_parts(const Records& records, SettlementId id) {
  const Record* said = records.in_force(lost_payment_type.name, id.text(), at_any_time);
  return said ? std::optional(booked_parts_from(*said)) : std::nullopt;
}

}  // namespace settled
