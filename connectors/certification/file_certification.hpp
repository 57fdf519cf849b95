// Sends a bank's test system the files that banks ask for, and reads its answers. They may take hours, so a
// run goes on where an unfinished one has stopped.
#pragma once

#include "connectors/certification/certification.hpp"

namespace settled {

/// Blocks for about a minute at most. `earlier` is the last report with the same settings; it may be null.
CertificationReport certify_files(const CertificationPlan& plan, const JsonValue& earlier);

}  // namespace settled
