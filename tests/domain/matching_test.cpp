// Which lines of the bank and which entries of ours are the same money.
#include "domain/reconciliation/matching.hpp"

#include <boost/test/unit_test.hpp>

#include <algorithm>
#include <map>
#include <random>

using namespace settled;

BOOST_AUTO_TEST_SUITE(matching_test)

namespace {
struct Sides {
  MatchInput in{.lines = {}, .entries = {}, .first_day = 0, .last_day = 40};

  void entry(OpenItem item, const std::string& reference = "") {
    item.id = std::ssize(in.entries.items);
    in.entries.add_entry(item, {reference});
  }
  void line(OpenItem item, const std::string& references = "") {
    item.id = std::ssize(in.lines.items);
    item.ours = references.starts_with("ST");
    in.lines.add_line(item, references);
  }
  /// "reference 0:1,2; amount 1:0".
  static std::string text_of(const ItemGroups& groups) {
    std::string text;
    const auto add = [&text](ItemGroups::Places places) {
      for (const auto& place : places)
        text.append(&place == places.data() ? "" : ",").append(std::to_string(place));
    };
    for (std::size_t n = 0; n < groups.size(); ++n) {
      text.append(n == 0 ? "" : "; ").append(to_string(groups[n].reason)).append(" ");
      add(groups[n].lines);
      text += ':';
      add(groups[n].entries);
    }
    return text;
  }
  std::string matches() { return text_of(match_items(in).matches); }
  std::string suggestions() { return text_of(match_items(in).suggestions); }
};

const PartyKey dakar = party_key("DAKRSNDA", ""), lome = party_key("LOMETGTG", "");
}  // namespace

BOOST_FIXTURE_TEST_CASE(a_line_matches_its_payment_less_exactly_the_fee_that_it_states, Sides) {
  for (const char* reference : {"ST0A", "ST0B", "ST0C"}) entry({.amount = 10'000}, reference);
  line({.amount = 9'900}, "ST0A");
  line({.amount = 9'800}, "ST0B");
  line({.amount = 9'900}, "ST0C");
  in.fees_in_lines = {100, 100};
  BOOST_TEST(matches() == "reference 0:0");
}

BOOST_FIXTURE_TEST_CASE(a_reference_matches_on_any_day_also_when_the_bank_has_cut_it, Sides) {
  entry({.amount = -100}, "ST0123456789ABCDEFGH");
  entry({.amount = -100}, "ST9");
  line({.amount = -100, .day = 30}, "ST9");
  line({.amount = -100, .day = 30}, "ST0123456789ABCD");
  BOOST_TEST(matches() == "reference 0:1; reference 1:0");
}

BOOST_FIXTURE_TEST_CASE(a_booking_that_cancels_an_entry_is_no_part_of_its_lines_difference, Sides) {
  entry({.amount = 60}, "ST1");
  entry({.amount = 100}, "ST1");
  entry({.amount = -100}, "ST1");
  line({.amount = 100}, "ST1");
  in.bookings = {{2, {ItemName::Of::line, 0}}, {2, {ItemName::Of::entry, 1}}};
  BOOST_TEST(matches() == "booked :1,2");
  BOOST_TEST(text_of(match_items(in).differences) == "reference 0:0");
}

BOOST_FIXTURE_TEST_CASE(a_line_with_a_reference_of_ours_is_never_another_payment, Sides) {
  entry({.amount = -100}, "ST1");
  line({.amount = -100}, "ST2");
  BOOST_TEST(matches() + suggestions() == "");
}

BOOST_FIXTURE_TEST_CASE(the_party_decides_between_equal_amounts_and_without_it_a_person_does, Sides) {
  entry({.amount = -100, .party = dakar});
  entry({.amount = -100, .party = lome});
  line({.amount = -100, .party = lome, .described = true});
  BOOST_TEST(matches() == "amount_and_party 0:1");
  in.lines.items[0].party = 0;
  BOOST_TEST(matches() == "");
  BOOST_TEST(suggestions() == "amount 0:0; amount 0:1");
}

BOOST_FIXTURE_TEST_CASE(a_word_that_two_credits_share_does_not_say_which_one_is_reversed, Sides) {
  line({.amount = 100}, "20112026 FT0001");
  line({.amount = 100}, "20112026 FT0002");
  line({.amount = -100, .reversal = true}, "20112026 FT0001");
  BOOST_TEST(matches() == "reversed 0,2:");
}

BOOST_FIXTURE_TEST_CASE(an_amount_matches_only_within_the_tolerance, Sides) {
  entry({.amount = -100, .day = 10});
  line({.amount = -100, .day = 14});
  BOOST_TEST(matches() + suggestions() == "");
  in.tolerance_days = 4;
  BOOST_TEST(matches() == "amount 0:0");
}

BOOST_FIXTURE_TEST_CASE(a_file_is_one_line_and_an_entry_may_be_several, Sides) {
  for (const std::int64_t amount : {-10, -20, -40}) entry({.amount = amount, .file = 1});
  entry({.amount = 900}, "ST7");
  line({.amount = -70, .described = true});
  line({.amount = 400}, "ST7");
  line({.amount = 500}, "ST7");
  BOOST_TEST(matches() == "reference 1,2:3; file_total 0:0,1,2");
}

BOOST_FIXTURE_TEST_CASE(a_sum_of_some_entries_is_only_a_suggestion, Sides) {
  for (const std::int64_t amount : {-10, -25, -47}) entry({.amount = amount});
  line({.amount = -57});
  BOOST_TEST(matches() == "");
  BOOST_TEST(suggestions() == "some_total 0:0,2");
}

BOOST_FIXTURE_TEST_CASE(what_a_person_has_undone_is_not_matched_again, Sides) {
  entry({.amount = -100}, "ST1");
  line({.amount = -100}, "ST1");
  in.barred.emplace(0, 0);
  BOOST_TEST(matches() + suggestions() == "");
}

BOOST_AUTO_TEST_CASE(in_random_months_no_wrong_pair_is_matched_and_each_fault_is_left) {
  for (unsigned seed = 1; seed <= 300; ++seed) {
    std::mt19937 chance(seed);
    const auto below = [&chance](unsigned n) { return static_cast<int>(chance() % n); };
    Sides month;
    std::vector<int> payment_of_line;  // -1: the line is no right booking of a payment
    std::size_t named = 0, other_amounts = 0;
    const auto book = [&](int payment, const OpenItem& line, const std::string& reference) {
      month.line(line, reference);
      payment_of_line.push_back(payment);
    };
    for (int payment = 0; payment < 80; ++payment) {
      // Few amounts and parties, so that many payments look alike.
      const OpenItem entry{.amount = std::int64_t{-1'000} * (1 + below(6)),
                           .party = below(2) ? dakar : lome,
                           .day = below(31)};
      const auto reference = "ST" + std::to_string(payment);
      month.entry(entry, reference);
      OpenItem line{.amount = entry.amount, .party = below(2) ? entry.party : 0, .day = entry.day + below(3)};
      const int fate = below(12);
      if (fate == 0) {
        line.amount -= 1;
        book(-1, line, reference);
        ++other_amounts;
      } else if (fate <= 2) {
        book(payment, line, "");
      } else {
        book(payment, line, reference);
        ++named;
      }
      if (fate == 3) book(-1, line, reference);  // twice
      if (fate == 4) book(-1, {.amount = -line.amount, .day = line.day, .reversal = true}, reference);
      if (fate == 5) book(-1, {.amount = line.amount, .day = line.day, .charge = true}, "");
      if (fate == 6) book(-1, line, "ST9999");
    }
    const auto found = match_items(month.in);
    std::size_t by_reference = 0;
    for (std::size_t n = 0; n < found.matches.size(); ++n) {
      const auto [reason, lines, entries] = found.matches[n];
      std::vector<int> paid;
      for (const auto line : lines) paid.push_back(payment_of_line[line]);
      std::sort(paid.begin(), paid.end());
      BOOST_REQUIRE_MESSAGE(std::equal(paid.begin(), paid.end(), entries.begin(), entries.end()),
                            "seed " << seed << ": " << to_string(reason) << " at line " << lines[0]);
      by_reference += reason == MatchReason::reference;
    }
    BOOST_TEST(by_reference == named, "seed " << seed);
    BOOST_TEST(found.differences.size() == other_amounts, "seed " << seed);
  }
}

BOOST_AUTO_TEST_SUITE_END()
