// The sentences that a second person reads, in an answer.
#pragma once
#include "domain/records/words.hpp"
#include "text/json/json_text.hpp"

namespace settled {

/// The member "words", and "amount" and "currency" if the decision moves money.
inline void append_words(std::string& out, const InWords& words, Lang lang) {
  append_json_name(out, "words");
  out += json_array(words.sentences, [lang](const Text& one) { return json_string(one.in(lang)); });
  if (!words.amount) return;
  append_json_member(out, "amount", format_amount(words.amount->minor, words.amount->currency));
  append_json_member(out, "currency", words.amount->currency.code());
}
}  // namespace settled
