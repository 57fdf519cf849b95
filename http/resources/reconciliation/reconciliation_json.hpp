// What the resources of this folder answer with. Each function appends one object.
#pragma once
#include "domain/reconciliation/reconciliation.hpp"
#include "http/json/shape.hpp"

namespace settled {

void file_shape(Shape out, const ImportedFile& file, Lang lang);
void line_shape(Shape out, const LineView& line);
void match_shape(Shape out, const MatchView& match, Lang lang);
void proof_shape(Shape out, const Proof& proof);
void report_shape(Shape out, const ReconciliationReport& report);
/// Appends the member "reports".
void reports_rows(Shape out, const std::vector<ReconciliationReport>& reports);

}  // namespace settled
