// Two people accept a file of statements as the bank's word, or take it back.
#pragma once
#include "http/call.hpp"
#include "http/tasks.hpp"

namespace settled {

/// `request` is the acceptance or the retraction of the file that it names. This gives it its value.
void propose_about_file(const FrontContext& context, const PendingPtr& asker, const ChangeRecord& request,
                        const std::function<void(const RecordsFound&)>& then);

Task accept_statement_file(Call& call);
Task retract_statement_file(Call& call);

}  // namespace settled
