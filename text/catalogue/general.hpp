// The catalogue of texts that several parts of the program use, in all languages; general/ has its rows by
// subject. A row is a phrase: its id, then its words in English and in French. text/say.hpp makes a text of
// it. A subject whose texts only a few files use has a catalogue of its own, such as payments.hpp.
//
// Style: say what is wrong, with the value; then what to do next. A text is shown behind the name of its
// field ("amount: …"), so it begins with a small letter if it goes on from there.
#pragma once
#include "text/catalogue/general/accounts.hpp"
#include "text/catalogue/general/decisions.hpp"
#include "text/catalogue/general/fields.hpp"
#include "text/catalogue/general/order_files.hpp"
#include "text/catalogue/general/orders.hpp"
#include "text/catalogue/general/requests.hpp"
#include "text/catalogue/general/windows.hpp"

namespace settled {

inline constexpr auto catalogue = joined(field_phrases, order_phrases, account_phrases, decision_phrases,
                                         window_phrases, request_phrases, order_file_phrases);

inline constexpr Says<catalogue> say{};

}  // namespace settled
