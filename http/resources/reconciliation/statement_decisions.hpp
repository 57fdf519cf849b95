// Two people accept a file of statements as the bank's word, or take it back.
#pragma once
#include "http/call.hpp"
#include "http/tasks.hpp"

namespace settled {

Task accept_statement_file(Call& call);
Task retract_statement_file(Call& call);

}  // namespace settled
