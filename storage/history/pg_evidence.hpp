// Reads what a file of evidence has (docs/evidence.md), in one snapshot. A role that may only read is enough.
#pragma once
#include "domain/ids.hpp"
#include "security/evidence/evidence_writer.hpp"
#include "storage/database_url.hpp"

namespace settled {

// Both throw InArchive, and what libpqxx throws.

/// With all its legs, slices and refunds. False: there is no such settlement.
bool write_payment_evidence(const DatabaseUrl& url, const Uuid& id, EvidenceWriter& out);
/// Each period that has a part of this time, whole.
void write_period_evidence(const DatabaseUrl& url, Micros from, Micros to, EvidenceWriter& out);
}  // namespace settled
