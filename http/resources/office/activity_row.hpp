// A payment of any kind, as the one list shows and exports it.
#pragma once
#include "api/access/viewer.hpp"
#include "formats/sheets/sheet.hpp"
#include "http/json/shape.hpp"
#include "messages/office.hpp"

namespace settled {

void activity_shape(Shape out, const ActivityItem& item, const ActivityPage& page, const Viewer& viewer);
std::vector<SheetCell> activity_titles(Lang lang);
void add_activity_rows(CellRows& rows, const ActivityPage& page, const Viewer& viewer);
}  // namespace settled
