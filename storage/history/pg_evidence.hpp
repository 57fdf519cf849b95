// Reads what a file of evidence has (docs/operate/retention.md), in one snapshot. A role that may only read
// is enough.
#pragma once
#include "domain/ids.hpp"
#include "security/evidence/evidence_writer.hpp"
#include "storage/database_url.hpp"
#include "storage/history/seal_anchor.hpp"

namespace settled {

/// An export throws SecurityError if the database's seals do not fit the anchor.
struct EvidenceSource {
  DatabaseUrl url;
  SealAnchor anchor;
};

// Both throw InArchive, and what libpqxx throws.

/// With all its legs, slices and refunds. False: there is no such settlement.
bool write_payment_evidence(const EvidenceSource& source, const Uuid& id, EvidenceWriter& out);
/// Each period that has a part of this time, whole.
void write_period_evidence(const EvidenceSource& source, Micros from, Micros to, EvidenceWriter& out);
}  // namespace settled
