// Lists and payrolls in random layouts, with second sheets and rival columns. Each is read as it was meant,
// or its reader asks, and the answer then gives what was meant. A failure prints its seed.
#include "domain/compliance/screening_list.hpp"
#include "domain/compliance/screening_lists.hpp"
#include "formats/lists/list_file.hpp"
#include "tests/formats/saved_files.hpp"

#include <boost/test/unit_test.hpp>

#include <numeric>
#include <random>

BOOST_AUTO_TEST_SUITE(whole_files_test)
using namespace settled;
using namespace settled::tests;

namespace {
using Row = std::vector<std::string>;
constexpr unsigned seeds = 500;

class Author {
 public:
  explicit Author(unsigned seed) : random_(seed) {}

  std::size_t below(std::size_t end) { return random_() % end; }
  std::string one_of(const Row& some) { return some[below(some.size())]; }
  std::string word() {
    return one_of({"Zor", "Kwi", "Bral", "Tuv"}) + one_of({"ba", "qi", "vo", "ndu"}) +
           one_of({"tek", "lim", "rax", "wun"});
  }

  void shuffle_columns(TextSheet& sheet) {
    std::vector<std::size_t> order(sheet.rows[0].size());
    std::iota(order.begin(), order.end(), 0);
    std::ranges::shuffle(order, random_);
    for (Row& row : sheet.rows) {
      const Row before = row;
      for (std::size_t i = 0; i < order.size(); ++i) row[i] = before[order[i]];
    }
  }

 private:
  std::mt19937 random_;
};

struct RandomList {
  std::vector<TextSheet> sheets;
  Row names;

  explicit RandomList(Author author) {
    sheets.push_back(
        {"Persons",
         {{"S/N", author.one_of({"Firstname", "First name", "Prénom(s)", "Forenames", "Zz"}),
           author.one_of({"Surname", "Nom", "Last Name"}), author.one_of({"Alias", "Also known as"})}}});
    for (auto count = 1 + author.below(5); count > 0; --count) {
      const Row words{author.word(), author.word(), author.word() + " Abc", author.word() + " Def"};
      names.insert(names.end(), {words[0] + ' ' + words[1], words[2], words[3]});
      sheets[0].rows.push_back({std::to_string(count), words[0], words[1],
                                words[2] + author.one_of({", ", "; ", " / "}) + words[3]});
    }
    names.push_back("Transports " + author.word());
    sheets.push_back(
        {"Others",
         {{"N°", author.one_of({"Entity Name", "Dénomination", "Raison sociale", "Company name", "Yy"})},
          {"1", names.back()}}});
    for (TextSheet& sheet : sheets) author.shuffle_columns(sheet);
  }
};

struct RandomPayroll {
  std::vector<TextSheet> sheets{{"Pay", {}}};
  std::string result_title, meant;
  bool has_more_payments = false;

  explicit RandomPayroll(Author author) {
    const std::size_t rule = author.below(3);
    result_title = author.one_of({"Reste à payer", "Total", "Final", "À percevoir"});
    sheets[0].rows.push_back(
        {"Téléphone", "Salaire", Row{"Avance", "Prime", "Jours"}[rule], result_title, "Poste"});
    for (auto count = 1 + author.below(12); count > 0; --count) {
      const auto salary = 5'000 * (10 + author.below(40)),
                 other = rule == 2 ? 2 + author.below(20) : 1'000 * (count == 1 ? 7 : author.below(3));
      const auto result = std::to_string(rule == 0   ? salary - other
                                         : rule == 1 ? salary + other
                                                     : salary * other);
      const auto phone = "+2217700000" + std::to_string(10 + count);
      sheets[0].rows.push_back({phone, std::to_string(salary), std::to_string(other), result, "Aide"});
      meant.append(meant.empty() ? "" : ", ").append(phone).append(" ").append(result);
    }
    // A result that stands before its terms needs a title that says so.
    if (result_title != "Final") author.shuffle_columns(sheets[0]);
    has_more_payments = author.below(3) == 0;
    sheets.push_back(has_more_payments ? TextSheet{"More", {{"Qui", "Dû"}, {"77 000 00 01", "9000"}}}
                                       : TextSheet{"More", {{"Signed"}}});
  }
};
}  // namespace

BOOST_AUTO_TEST_CASE(a_list_stops_each_of_its_names_or_is_a_question) {
  unsigned read = 0;
  for (unsigned seed = 1; seed <= seeds; ++seed) {
    const RandomList list{Author(seed)};
    auto files = read_lists({FileBytes(workbook_with(list.sheets))});
    if (!files) {
      BOOST_TEST(files.refusal().field == "name_column", "SEED=" << seed);
      continue;
    }
    const ScreeningLists lists{
        {{"own", std::make_shared<const ScreeningList>(std::move(files->at(0).entries))}}};
    for (const std::string& name : list.names)
      BOOST_TEST(lists.holds({name}), "SEED=" << seed << ' ' << name);
    ++read;
  }
  BOOST_TEST(read > seeds / 2);
}

BOOST_AUTO_TEST_CASE(a_payroll_asks_about_its_second_sheet_and_its_rival_column_and_obeys_the_answers) {
  for (unsigned seed = 1; seed <= seeds; ++seed) {
    const RandomPayroll payroll{Author(seed)};
    const auto file = workbook_with(payroll.sheets);
    BOOST_TEST(read_payroll(file).refusal.field == (payroll.has_more_payments ? "sheet" : "amount_column"),
               "SEED=" << seed);
    BOOST_TEST(read_payroll(file, {.sheet = "Pay"}).refusal.field == "amount_column", "SEED=" << seed);
    const auto read = read_payroll(file, {.sheet = "Pay", .columns = {{"amount", payroll.result_title}}});
    BOOST_TEST(read.text() == payroll.meant, "SEED=" << seed << ' ' << read.text());
    BOOST_TEST(read.layout.sheets_left_out == Row{"More"});
  }
}

BOOST_AUTO_TEST_SUITE_END()
