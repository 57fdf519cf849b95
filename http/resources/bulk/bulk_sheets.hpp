// What a payroll clerk downloads: an empty file to fill in, and the result of a file.
#pragma once
#include "http/call.hpp"
#include "http/tasks.hpp"

namespace settled {

Task bulk_template(Call& call);
Task bulk_result(Call& call);

}  // namespace settled
