// What follows from a bank's reports about one file with the payments A, B and C, of 100 francs each.
#include "domain/bank_files/bank_report.hpp"

#include "tests/sim/memory_file_store.hpp"
#include "tests/values.hpp"

#include <boost/test/unit_test.hpp>

using namespace settled;
using namespace settled::tests;

BOOST_AUTO_TEST_SUITE(bank_report_test)
namespace {
struct SentFile {
  SentFile() {
    std::vector<SettlementPtr> payments;
    for (const char* reference : {"A", "B", "C"}) {
      const Settlement s{.id = {make_uuid_v7(1, 1, payments.size())},
                         .order = {.amount = {100, xof}},
                         .reference = reference};
      books.settlements[s.id].settlement = payments.emplace_back(s);
    }
    store.add({.file = {.id = id, .message_id = "M", .payments = 3, .uploads = 1}, .payments = payments});
  }

  /// The three states afterwards.
  std::string after(const ReportedStatus& of_file, const std::vector<ReportedPayment>& lines = {},
                    const char* sum = "") {
    const auto found = findings_of(
        {.groups = {{.message_id = "M", .said = of_file, .control_sum = sum}}, .payments = lines}, store);
    store.receive({}, "", found.about, found.changed);
    std::string states = found.faults.empty() ? "" : "fault:";
    for (const auto& [reference, one] : kept.payments)
      states.append(states.empty() ? "" : " ").append(to_string(one.status));
    return states;
  }

  const BankFileId id{make_uuid_v7(2, 2, 2)};
  MemoryBooks books;
  MemoryFiles kept;
  MemoryFileStore store{kept, books, [] {}};
};

ReportedPayment about(const char* reference, ReportedStatus said) {
  return {.end_to_end = reference, .said = std::move(said)};
}
}  // namespace

BOOST_FIXTURE_TEST_CASE(only_a_settled_status_pays_and_a_late_receipt_changes_nothing, SentFile) {
  BOOST_TEST(after({"ACSP"}) == "accepted accepted accepted");
  BOOST_TEST(after({"PART"}, {about("B", {"RJCT", {"AC04"}})}) == "accepted rejected accepted");
  BOOST_TEST(after({"ACSC"}) == "paid rejected paid");
  BOOST_TEST(after({"ACTC"}) == "paid rejected paid");
}

BOOST_FIXTURE_TEST_CASE(a_duplicate_or_an_unknown_payment_is_no_failure, SentFile) {
  BOOST_TEST(after({}, {about("A", {"RJCT", {"NOOR"}})}) == "filed filed filed");
  for (const char* code : {"AM05", "DU01", "DU02", "DU03", "DU04", "DU05"})
    BOOST_TEST(after({"RJCT", {"FF01", code}}) == "doubted doubted doubted");
}

BOOST_FIXTURE_TEST_CASE(the_refusal_of_a_second_copy_as_a_duplicate_shows_that_the_first_arrived, SentFile) {
  kept.files.at(id).uploads = 2;
  for (const char* code : {"AM05", "DU01", "DU02", "DU03", "DU04", "DU05"})
    BOOST_TEST(after({"RJCT", {"FF01", code}}) == "accepted accepted accepted");
}

BOOST_FIXTURE_TEST_CASE(the_refusal_of_a_second_copy_says_nothing_about_the_first, SentFile) {
  kept.files.at(id).uploads = 2;
  for (const char* code : {"DT01", "AM04", "AC02", "MS03", "FRAD"})
    BOOST_TEST(after({}, {about("A", {"RJCT", {code}})}) == "filed filed filed");
  BOOST_TEST(after({"RJCT", {"TM01"}}) == "filed filed filed");
  kept.files.at(id).uploads = 1;
  BOOST_TEST(after({"RJCT", {"TM01"}}) == "rejected rejected rejected");
}

BOOST_FIXTURE_TEST_CASE(a_closed_account_refuses_each_copy, SentFile) {
  kept.files.at(id).uploads = 2;
  BOOST_TEST(after({}, {about("A", {"RJCT", {"AC04"}})}) == "rejected filed filed");
}

BOOST_FIXTURE_TEST_CASE(paid_and_refused_is_a_dispute, SentFile) {
  after({}, {about("A", {"ACSC"}), about("B", {"RJCT"})});
  BOOST_TEST(after({}, {about("A", {"RJCT"}), about("B", {"ACSC"})}) == "disputed disputed filed");
}

BOOST_FIXTURE_TEST_CASE(another_sum_proves_nothing_and_a_strange_line_holds_up_no_other, SentFile) {
  BOOST_TEST(after({"ACSC"}, {}, "301") == "fault: filed filed filed");
  BOOST_TEST(after({}, {about("A", {"ACSC"}), about("D", {"ACSC"})}) == "fault: paid filed filed");
  BOOST_TEST(after({"ACSC"}, {}, "300.00") == "paid paid paid");
}

BOOST_FIXTURE_TEST_CASE(a_return_may_be_less_than_the_payment_and_never_more, SentFile) {
  const auto back = [&](const char* amount) {
    return findings_of(
        {.kind = BankReport::Kind::returns, .payments = {{.end_to_end = "A", .returned = {amount, "XOF"}}}},
        store);
  };
  BOOST_TEST(back("85").told.at(0).facts.at(0).amount == 85);
  BOOST_TEST(back("101").told.empty());
  BOOST_TEST(back("101").faults.size() == 1U);
}

BOOST_AUTO_TEST_SUITE_END()
