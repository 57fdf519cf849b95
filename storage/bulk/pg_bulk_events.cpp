#include "storage/bulk/pg_bulk_events.hpp"

#include "text/encoding/hex.hpp"
#include "text/json/json_text.hpp"

#include <pqxx/pqxx>

namespace settled {
namespace {
constexpr int bulk_events_at_once = 100;

/// Events are never erased. So it has nothing that the file says about people, and not the file's name.
std::string bulk_event_payload(std::int64_t number, const BulkJob& job, bool checked_unpaid) {
  JsonObject payload;
  payload.number("change", number)
      .text("job", job.id.text())
      .text("state", to_string(job.state))
      .text("digest", hex_of(job.digest))
      .text("account", job.account.text())
      .number("rows", job.rows)
      .number("payments", job.payments())
      .text("amount", format_amount(job.amount().minor, job.currency))
      .text("needed", format_amount(job.needed().minor, job.currency))
      .text("currency", job.currency.code());
  for (const auto& [name, other] :
       {std::pair("rerun_of", job.rerun_of), {"replaces", job.replaces}, {"replaced_by", job.replaced_by}})
    if (other) payload.text(name, other.text());
  if (!job.choices.edits.empty())
    payload.raw("edited_rows",
                json_array(job.choices.edits, [](const auto& edit) { return std::to_string(edit.first); }));
  if (job.choices.pay_at != 0) payload.text("pay_at", rfc3339(job.choices.pay_at));
  if (!job.twins.empty())
    payload.raw("pays_again", json_array(job.twins, [](const BulkJob::Twin& twin) {
                  return JsonObject{}.text("job", twin.job.text()).number("rows", twin.rows).done();
                }));
  if (job.matched.count > 0)
    payload.number("matched_rows", job.matched.count)
        .text("last_matching_payment", job.matched.newest_payment.text());
  if (checked_unpaid) payload.raw("checked_unpaid", "true");
  return payload.done();
}
}  // namespace

void keep_bulk_event(pqxx::transaction_base& tx, std::string_view kind, const BulkJob& job,
                     const Caller& caller, bool checked_unpaid) {
  const auto number = tx.exec1("select nextval('bulk_events_id_seq')")[0].as<std::int64_t>();
  tx.exec_params0(R"(
      insert into bulk_events(id, kind, payload, client, key, after_seq) overriding system value
      select $1, $2, $3, $4, $5, coalesce(min(last_seq), 0) from ledger_writers)",
                  number, std::string(kind), bulk_event_payload(number, job, checked_unpaid), caller.client,
                  caller.key);
}

BulkEvents read_bulk_events(pqxx::transaction_base& tx) {
  tx.exec_params0(R"(
      delete from bulk_events o where exists (
        select from events e
        where e.subject = $1::uuid and e.seq > o.after_seq and e.kind = o.kind
          and e.payload::json ->> 'change' = o.id::text
        offset 0))",
                  to_string(Uuid{}));
  BulkEvents found;
  for (const auto& row : tx.exec_params(
           "select kind, payload, client, key from bulk_events order by id limit $1", bulk_events_at_once)) {
    NoteEvent event{.kind = row[0].c_str(), .payload = row[1].c_str(), .caller = row[2].c_str()};
    event.caller.key = row[3].c_str();
    found.events.push_back(std::move(event));
  }
  return found;
}
}  // namespace settled
