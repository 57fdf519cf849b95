// What all routes share that change a record.
#pragma once
#include "domain/records/record.hpp"
#include "http/pending_request.hpp"
#include "http/routes.hpp"
#include "messages/records.hpp"

namespace settled {

/// Answers with the record and its history after a change: 202 if the change waits for a second person.
void answer_changed_record(PendingRequest& asker, const Records& records, std::string_view kind,
                           std::string_view name, Micros now);

/// Asks the ledger writer, and answers in this way.
Task change_record(const ChangeRecord& change, Micros now);

inline Route::OtherAnswer waits_for_second_person() {
  return {202, "The change waits for approval", "RecordStory"};
}

}  // namespace settled
