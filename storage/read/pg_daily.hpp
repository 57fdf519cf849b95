// The daily report of payments: made of the recorded settlements and entries, or kept since the day ended.
#pragma once
#include "messages/books/daily.hpp"
#include "messages/operating.hpp"

#include <pqxx/transaction_base>

namespace settled {

DayReport read_day(pqxx::transaction_base& tx, const ReadDay& question);
/// Throws if the database does not know the time zone.
Count keep_days(pqxx::transaction_base& tx, const KeepDays& request);

}  // namespace settled
