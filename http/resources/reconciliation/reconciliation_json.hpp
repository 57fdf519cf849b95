// What the resources of this folder answer with. Each function appends one object.
#pragma once
#include "domain/reconciliation/reconciliation.hpp"

namespace settled {

/// Leaves the object open.
void begin_file_json(std::string& out, const ImportedFile& file, Lang lang);
void append_line_json(std::string& out, const LineView& line);
void append_match_json(std::string& out, const MatchView& match, Lang lang);
void append_proof_json(std::string& out, const Proof& proof);
void append_report_json(std::string& out, const ReconciliationReport& report);
/// Appends the member "reports".
void append_reports_json(std::string& out, const std::vector<ReconciliationReport>& reports);

}  // namespace settled
