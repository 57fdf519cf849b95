// Makes the items of the work queue of the things that wait, and gives each its title.
#pragma once
#include "domain/bulk/bulk.hpp"
#include "domain/concerns.hpp"
#include "domain/work/work_item.hpp"

#include <functional>

namespace settled {

/// Returns the name of an account or a customer, and any other text as it is.
using NameOfId = std::function<std::string(const std::string& id)>;

/// The caller adds the digest, which needs a hash function.
/// REQUIRES: `version` is the newest one of its record, and is a proposal or the decision about one.
WorkItem item_of_record(const Record& version, const Records& records, const NameOfId& name_of);
/// `payments` names the payer and the payee, or counts the payments of a list.
WorkItem item_of_action(const OperatorAction& action, const Text& payments, bool is_own_transfer);
/// Returns nothing if the file waits for nobody of this participant; an empty one is the institution. Up to
/// `alone_max`, its uploader may approve it.
std::optional<WorkItem> item_of_payroll(const BulkJob& job, const Records& records,
                                        const std::string& participant, std::int64_t alone_max);
/// Returns nothing for an alert that only counts other items.
std::optional<WorkItem> item_of_alert(const Concern& concern);
Text title_of_break(std::string_view kind);

/// Returns no sum for an amount of zero.
Sums sum_of(Money amount);

}  // namespace settled
