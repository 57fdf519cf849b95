// What an answer says about an approval: which request waits, and the sentences that the approver reads.
#pragma once
#include "domain/records/words.hpp"
#include "domain/work/approval_id.hpp"
#include "http/json/shape.hpp"
#include "text/json/json_text.hpp"

namespace settled {

/// The member by which every object that waits for approval names its request.
inline void approval_row(Shape out, bool waits, const std::string& id) {
  out.text_or_null("approval", waits ? id : "",
                   {"The request in /api/v1/approval-requests for which it waits. Null: it waits for none."});
}

inline void sentences_row(Shape out, const std::vector<Text>& sentences, Lang lang) {
  out.json("words", json_array(sentences, [lang](const Text& one) { return json_string(one.in(lang)); }),
           {.as = "Words"});
}

/// The member "words", and "amount" and "currency" if the decision moves money.
inline void words_rows(Shape out, const InWords& words, Lang lang) {
  sentences_row(out, words.sentences, lang);
  out.only_if(words.amount.has_value())
      .money(words.amount.value_or(Money{}), {"With the words, if the approval books money."});
}
}  // namespace settled
