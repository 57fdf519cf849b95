// Records: settings that people change while the program runs. Each change is checked by its type. If money
// depends on it, a second person approves it.
#pragma once
#include "ledger/ledger_core.hpp"
#include "messages/records.hpp"

#include <span>

namespace settled {

class RecordBook {
 public:
  explicit RecordBook(Records records, std::span<const RecordType> types = record_types())
      : records_(std::move(records)), types_(types) {}

  const Records& records() const { return records_; }
  RecordsFound read(const ReadRecords& question) const;
  RecordsFound change(const ChangeRecord& request, Micros now, LedgerCore& core, LedgerBatch& batch);
  /// A change that needs no second person, whatever its type says. `event` reports it.
  RecordsFound change_alone(const ChangeRecord& request, std::string_view event, Micros now, LedgerCore& core,
                            LedgerBatch& batch);
  RecordsFound decide(const DecideRecord& request, Micros now, LedgerCore& core, LedgerBatch& batch);

 private:
  const RecordType* type(std::string_view name) const;
  RecordsFound new_version(const ChangeRecord& request, RecordState state, std::string_view event, Micros now,
                           LedgerCore& core, LedgerBatch& batch);
  void add(Record record, std::string_view event, LedgerCore& core, LedgerBatch& batch);

  Records records_;
  std::span<const RecordType> types_;
};

}  // namespace settled
