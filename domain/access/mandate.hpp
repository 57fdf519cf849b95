// Acting in another participant's name. A client of the house may do so alone up to a daily sum. A mandate is
// a record that gives one client sums of its own; its name is the client's.
#pragma once
#include "domain/hub/hub_settlement.hpp"
#include "domain/money.hpp"
#include "domain/records/record.hpp"

#include <optional>
#include <string>

namespace settled {

extern const RecordType mandate_type;
/// Nothing: the client has no mandate for this currency.
std::optional<std::int64_t> mandated(const Records& records, std::string_view client, Currency currency,
                                     Micros now);

/// A participant's own rule, under its name: what its clients together may pay in a day without its second
/// person.
extern const RecordType second_person_type;
/// Nothing: there is no limit in this currency.
std::optional<std::int64_t> without_second_person(const Records& records, std::string_view participant,
                                                  Currency currency, Micros now);

/// A notice to the hub that the house sends in a participant's name.
extern const RecordType notice_type;
/// Each notice has a record of its own, so that a repeated one counts once.
std::string record_name_of(const HubNotice& notice);
std::string value_of(const HubNotice& notice);
/// REQUIRES: the record is of this type, and is not removed.
HubNotice notice_from(const Record& record);

}  // namespace settled
