// One line or two?
#include "domain/reconciliation/repeats.hpp"

#include <boost/test/unit_test.hpp>

BOOST_AUTO_TEST_SUITE(repeats_test)
using namespace settled;

namespace {
using Lines = std::vector<ComparedLine>;
constexpr DayNumber day = 20'500;

StatementSpan span_of(StatementFormat format) { return {format, day, day}; }
const StatementSpan sheet = span_of(StatementFormat::csv), advice = span_of(StatementFormat::camt054),
                    report = span_of(StatementFormat::mt942),
                    statement{StatementFormat::camt053, day, day, "0", "100"};

/// "11=1 12?2": the later lines are numbered from 11, and "?" is a doubt.
std::string pairs_of(StatementSpan first, Lines earlier, StatementSpan second, Lines later) {
  std::map<std::int64_t, std::pair<Lines, Lines>> by_amount;
  const auto add = [&](StatementSpan& span, Lines& lines, std::int64_t id, bool is_later) {
    span.lines_of_day[day] = lines.size();
    for (ComparedLine& line : lines) {
      line.id = id++;
      line.statement = &span;
      line.booking_day = line.value_day = day;
      (is_later ? by_amount[line.amount].first : by_amount[line.amount].second).push_back(line);
    }
  };
  add(first, earlier, 1, false);
  add(second, later, 11, true);
  RepeatFinder finder;
  for (const auto& [amount, lines] : by_amount) finder.compare(lines.first, lines.second);
  std::string text;
  for (const LinePair& pair : finder.pairs())
    text += (text.empty() ? "" : " ") + std::to_string(pair.later) + (pair.is_certain ? '=' : '?') +
            std::to_string(pair.earlier);
  return text;
}
}  // namespace

BOOST_AUTO_TEST_CASE(another_id_party_or_time_is_another_payment) {
  BOOST_TEST(pairs_of(sheet, {{.bank_reference = "T_A1"}}, sheet, {{.bank_reference = "T_B2"}}) == "");
  BOOST_TEST(pairs_of(sheet, {{.party = "Adjoa"}}, sheet, {{.party = "Sekou"}}) == "");
  BOOST_TEST(pairs_of(sheet, {{.time = "08:00"}}, sheet, {{.time = "15:30"}}) == "");
  BOOST_TEST(
      pairs_of(advice, {{.text = "pour +221770000001"}}, statement, {{.text = "pour +221770000002"}}) == "");
}

BOOST_AUTO_TEST_CASE(a_number_that_counts_the_lines_decides_nothing) {
  BOOST_TEST(pairs_of(advice, {{.end_to_end = "V-22", .bank_reference = "1"}}, statement,
                      {{.end_to_end = "V-21", .bank_reference = "1"},
                       {.end_to_end = "V-22", .bank_reference = "2"}}) == "12=1");
  BOOST_TEST(pairs_of(sheet, {{.bank_reference = "7", .time = "08:00"}}, sheet,
                      {{.bank_reference = "1", .time = "08:00"}}) == "11=1");
  BOOST_TEST(pairs_of(report, {{.reference = "V-21", .bank_reference = "VIREMENT"}}, report,
                      {{.reference = "V-22", .bank_reference = "VIREMENT"}}) == "");
}

BOOST_AUTO_TEST_CASE(a_cut_text_and_a_reference_of_another_format_decide_nothing) {
  BOOST_TEST(pairs_of(sheet, {{.party = "Societe Generale de Tra", .time = "08:00"}}, sheet,
                      {{.party = "Societe Generale de Travaux", .time = "08:00"}}) == "11=1");
  BOOST_TEST(pairs_of(report, {{.reference = "FACTURE-2026-000", .bank_reference = "M9001"}}, statement,
                      {{.end_to_end = "FACTURE-2026-000", .bank_reference = "C7002"}}) == "11=1");
  BOOST_TEST(pairs_of(report, {{.reference = "FACTURE-2026-000"}}, statement,
                      {{.end_to_end = "FACTURE-2026-000417"}}) == "11=1");
}

BOOST_AUTO_TEST_CASE(where_nothing_shows_one_or_two_it_is_a_doubt) {
  BOOST_TEST(pairs_of(sheet, {{.text = "Depot"}}, sheet, {{.text = "Depot"}}) == "11?1");
  BOOST_TEST(pairs_of(sheet, {{}, {}}, sheet, {{}, {}}) == "11?1 12?2");
  BOOST_TEST(pairs_of(sheet, {{.bank_reference = "B20260316", .party = "Adjoa"}}, sheet,
                      {{.bank_reference = "B20260316", .party = "Sekou"}}) == "11?1");
}

BOOST_AUTO_TEST_CASE(our_reference_does_not_make_two_advised_reversals_one) {
  const auto reversal = [](std::string end_to_end) {
    return Lines{{.amount = -20'000,
                  .ours = "SALE0123456789AB",
                  .end_to_end = std::move(end_to_end),
                  .is_reversal = true}};
  };
  BOOST_TEST(pairs_of(advice, reversal("R-1"), advice, reversal("R-2")) == "");
  BOOST_TEST(pairs_of(advice, reversal(""), advice, reversal("")) == "11?1");
  BOOST_TEST(pairs_of(advice, reversal("R-1"), statement, reversal("R-2")) == "11=1");
}

BOOST_AUTO_TEST_CASE(lines_without_ids_are_one_if_a_statement_has_the_whole_day) {
  BOOST_TEST(pairs_of(sheet, {{}}, {StatementFormat::xlsx, day - 1, day + 1}, {{}, {}}) == "11=1");
  BOOST_TEST(pairs_of(report, {{}}, statement, {{.end_to_end = "V-21"}}) == "11=1");
  BOOST_TEST(pairs_of(sheet, {{.amount = 5}, {.amount = 7}}, sheet,
                      {{.amount = 5}, {.amount = 7}, {.amount = 9}}) == "11=1 12=2");
}

BOOST_AUTO_TEST_CASE(a_line_that_a_release_has_read_with_fewer_columns_is_found_again) {
  BOOST_TEST(pairs_of(sheet, {{.reference = "MP2604.A1"}}, sheet,
                      {{.bank_reference = "MP2604.A1", .text = "Cash in", .time = "08:00"}}) == "11=1");
  BOOST_TEST(pairs_of(sheet, {{.amount = 5}, {.amount = 7}}, sheet,
                      {{.amount = 5, .bank_reference = "T_A1", .party = "Adjoa", .time = "08:00"},
                       {.amount = 7, .bank_reference = "T_A2", .party = "Sekou", .time = "09:00"}}) ==
             "11=1 12=2");
}

BOOST_AUTO_TEST_SUITE_END()
