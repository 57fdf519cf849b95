#include "domain/settlements/reasons.hpp"

#include "domain/records/json_fields.hpp"
#include "text/json/json_text.hpp"

namespace settled {

std::string stored_form_of(const Reasons& reasons) {
  std::string json;
  for (const auto& [kind, subject] : reasons)
    json += (json.empty() ? '[' : ',') +
            JsonObject{}.text("kind", row_of(kind).name).text("subject", subject).done();
  return json.empty() ? json : json + ']';
}

Reasons stored_reasons(std::string_view json) {
  Reasons reasons;
  if (json.empty()) return reasons;
  const JsonValue all = json_value_from(json).value();
  for (const JsonValue& one : all.below) {
    const auto* row = std::ranges::find(reason_rows, text_of(one, "kind"), &ReasonRow::name);
    reasons.push_back(
        {row == reason_rows.end() ? ReasonKind::unspecified : row->kind, text_of(one, "subject")});
  }
  return reasons;
}

Text sentence_of(const FoundReasons& found) {
  Text all;
  for (const FoundReason& one : found) all = and_also(std::move(all), one.why.detail);
  return all;
}

void set_reasons(Settlement& s, const FoundReasons& found) {
  s.reasons.clear();
  for (const FoundReason& one : found) s.reasons.push_back(one.reason);
  s.waiting = found.empty()                    ? Waiting::no
              : s.status == Status::VALIDATING ? Waiting::compliance
                                               : row_of(s.reasons.front().kind).waiting;
  set_waiting_detail(s, sentence_of(found));
}

const Reason* find_reason(std::span<const Reason> reasons, ReasonKind kind) {
  const auto at = std::ranges::find(reasons, kind, &Reason::kind);
  return at == reasons.end() ? nullptr : &*at;
}

Micros expiry_of(const Settlement& s) {
  const auto expires = [](const Reason& one) { return row_of(one.kind).expires; };
  return std::ranges::any_of(s.reasons, expires) ? s.next_cut_off : 0;
}

Errc code_after_rejection(const Reasons& reasons) {
  return row_of(std::ranges::min(reasons, {}, &Reason::kind).kind).after_rejection;
}

}  // namespace settled
