// A file of payments as it comes in: alone, or in a form.
#pragma once
#include "http/call.hpp"
#include "http/json/body.hpp"
#include "http/tasks.hpp"

namespace settled {

/// The function of the routes that take a file.
Task upload_bulk(Call& call);
Task correct_bulk(Call& call);
UploadBulk::Correction bulk_correction_body(Body& in, Micros now);
/// Answers with the job, or with the reasons why there is none.
void answer_bulk(PendingRequest& asker, BulkFound& found, int status);

}  // namespace settled
