#include "domain/merchants/restored_merchants.hpp"

#include "domain/compliance/compliance_records.hpp"

namespace settled {

const RecordType merchants_restored_type{
    .name = "merchants_restored",
    .purpose = "the settlements that a restore has lost are booked, so merchants' plans go on",
    .check = [](const RecordCheck&) {},
    .changed_with = Scope::operations_write,
    .two_people = true,
    .at_once = true};

bool may_settle_merchants(const Records& records, Micros restored_at) {
  return restored_at == 0 ||
         records.in_force(merchants_restored_type.name, std::to_string(restored_at), at_any_time);
}

}  // namespace settled
