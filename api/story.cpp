#include "api/story.hpp"

#include "domain/payouts/bank_reasons.hpp"
#include "domain/records/json_fields.hpp"
#include "text/catalogue/story.hpp"
#include "text/encoding/plain_text.hpp"

#include <map>

namespace settled {
namespace {
class Narrator {
 public:
  /// `order` is the payload of the payment's first event, unless that is on another page.
  Narrator(const EventView& whole, const EventView& seen, const JsonValue& order)
      : kind_(whole.kind), whole_(payload_of(whole)), seen_(payload_of(seen)), order_(order) {}

  static JsonValue payload_of(const EventView& event) {
    return json_value_from(event.payload).value_or(JsonValue{});
  }

  Text sentence() const {
    Slots slots{{"sum", verbatim(sum())},
                {"reference", verbatim(seen({"bank_reference"}))},
                {"by", verbatim(seen({"rejected_by", "by", "caller", "requested_by", "client"}))},
                {"words", verbatim(seen({"words"}))},
                {"text", verbatim(seen({"why", "text", "reason"}))}};
    slots["why"] = filled("stopped_" + seen({"because"}), slots);
    slots["fact"] =
        filled("fact_" + (seen({"amount"}).starts_with('-') ? "taken_back" : seen({"fact"})), slots);
    return filled(phrase_name(), slots);
  }

 private:
  using Slots = std::map<std::string_view, Text>;

  static Text filled(const std::string& name, const Slots& slots) {
    const auto* phrase = std::ranges::find(story_catalogue, "story_" + name, &Phrase::id);
    if (phrase == story_catalogue.end()) return {};
    std::vector<Text> values;
    for (const auto slot : slots_of(phrase->words[0])) values.push_back(slots.at(slot));
    return {*phrase, std::move(values)};
  }

  /// The first of these that the viewer may read.
  std::string seen(std::initializer_list<const char*> names) const {
    for (const char* name : names)
      if (auto value = text_of(seen_, name); !value.empty()) return value;
    return {};
  }

  std::string sum() const {
    auto digits = seen({"amount"});
    std::erase(digits, '-');
    const auto currency = currency_from(text_of(seen_.member("currency") ? seen_ : order_, "currency"));
    if (!currency) return digits;
    const auto minor = parse_amount(digits, *currency);
    return minor ? format_for_people(*minor, *currency) : digits;
  }

  // How an order went to its bank, and that people have decided, is no secret. So these come from `whole_`.
  std::string phrase_name() const {
    auto name = kind_.starts_with("settlement.") ? kind_.substr(kind_.find('.') + 1) : kind_;
    std::ranges::replace(name, '.', '_');
    const bool collects = text_of(order_, "kind") == "collection";
    if (name == "noted" && seen_.member("channel")) return "noted_" + seen({"channel"});
    if (name == "inquired" && seen_.member("words") && seen({"asked"}) == "unknown") return "unclear";
    if (name == "confirming" && text_of(whole_, "asked") == "completed") return "found_paid";
    if (name == "funds_locked" && whole_.member("asked") && text_of(whole_, "asked") != "not_found")
      return "first_unanswered";
    if (name == "funds_locked" && text_of(whole_, "sent") == "not_sent" && whole_.member("bank_reference") &&
        (text_of(whole_, "answer") == "INITIE" || text_of(whole_, "answer") == "payee_found"))
      return "party_found";
    if (name == "funds_locked" && whole_.member("proof")) return "never_arrived";
    if (name == "confirming" && text_of(whole_, "sent") != "accepted" &&
        text_of(whole_, "asked") != "accepted")
      return "no_answer";
    if (name == "executing" && whole_.member("proof")) return "sent_again";
    if (name == "executing" && whole_.member("incoming")) return "incoming";
    if (name == "executing" && seen_.member("amount")) return collects ? "collecting" : "reserved";
    if (name == "returned" && text_of(whole_, "code") == advanced_by_house) return "advanced";
    if (name == "returned" && text_of(whole_, "code") == reversed_by_operator) return "sale_reversed";
    if (name == "break_closed" && seen({"by"}) == runtime_client) return "break_ended";
    if (name == "completed" && whole_.member("late")) return "paid_late";
    if (name == "completed" && whole_.member("booked_by")) return "decided_paid";
    if (name == "completed") return seen_.member("bank_reference") ? "paid_reference" : "paid";
    if (name != "failed" && name != "rolled_back") return name;

    auto code = seen({"code"});
    if (code == "resolved_not_executed") return "decided_unpaid";
    if (code == "booked_elsewhere" || code == "cancelled" || code == "expired") return code;
    return collects ? "not_collected" : name;
  }

  const std::string& kind_;
  const JsonValue whole_, seen_;
  const JsonValue& order_;
};
}  // namespace

std::vector<EventView> as_story(const std::vector<EventView>& events, const Viewer& viewer) {
  std::map<std::string, JsonValue> orders;  // by settlement
  std::vector<EventView> story;
  for (const EventView& event : events) {
    if (!viewer.of_the_house() && is_private(event)) continue;
    JsonValue& order = orders[event.subject];
    if (!order.member("currency")) order = Narrator::payload_of(event);
    EventView& seen = story.emplace_back(viewer.of_the_house() ? event : for_partner(event));
    seen.sentence = without_outer_blanks(Narrator(event, seen, order).sentence().in(viewer.lang));
  }
  return story;
}
}  // namespace settled
