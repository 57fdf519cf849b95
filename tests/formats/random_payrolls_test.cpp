// Random payrolls in every form that people save are read back as they were meant, and damaged cells are
// never read as something else. A failure prints its seed.
#include "formats/sheets/workbook.hpp"
#include "tests/formats/saved_files.hpp"

#include <boost/test/unit_test.hpp>

#include <algorithm>
#include <random>

namespace settled {
BOOST_AUTO_TEST_SUITE(random_payrolls_test)
namespace {
using Cells = std::vector<SheetCell>;
constexpr auto as_number = SheetCell::Kind::number;

struct Country {
  const char *code, *currency, *sign, *trunk;
  std::vector<std::string> starts;
  std::size_t digits;
};
const std::vector<Country> countries{{"225", "XOF", "FCFA", "", {"01", "05", "07"}, 10},
                                     {"221", "XOF", "F CFA", "", {"76", "77", "78"}, 9},
                                     {"229", "XOF", "XOF", "", {"019", "016"}, 10},
                                     {"226", "XOF", "F", "", {"70", "65", "05"}, 8},
                                     {"233", "GHS", "GH¢", "0", {"24", "55", "20"}, 9}};

struct Employee {
  std::string national;
  std::int64_t amount;  // minor units
};

std::string in_groups(std::string digits, const std::string& sign, std::size_t size = 3) {
  for (auto at = digits.size(); at > size;) digits.insert(at -= size, sign);
  return digits;
}

class Clerk {
 public:
  Country country;
  std::vector<Employee> staff;

  explicit Clerk(unsigned seed) : random_(seed) {
    country = one_of(countries);
    for (auto count = 2 + below(12); count > 0; --count) {
      auto national = country.starts[below(country.starts.size())];
      while (national.size() < country.digits) national += static_cast<char>('0' + below(10));
      staff.push_back(
          {national, static_cast<std::int64_t>(1 + below(one_of<std::size_t>({999, 99'999, 99'999'999})))});
    }
  }

  std::size_t below(std::size_t count) { return random_() % count; }
  template <class T = std::string>
  T one_of(const std::vector<T>& all) {
    return all[below(all.size())];
  }

  SheetCell phone(const std::string& national) {
    const std::string code = country.code, home = country.trunk + national;
    if (in_workbook_ && below(3) == 0) return {code + national, as_number};
    return {one_of({'+' + code + national, "00" + code + ' ' + in_groups(national, " ", 2),
                    "(+" + code + ") " + in_groups(national, "-"), code + national + ".0",
                    "\u202A+" + code + ' ' + national + "\u202C", "'+" + code + national, home,
                    in_groups(home, "\u00A0", 2) + ' '})};
  }

  SheetCell amount(std::int64_t minor) {
    const auto plain = format_amount(minor, *currency_from(country.currency));
    if (in_workbook_ && below(2) == 0) return {plain, as_number};
    const auto point = std::min(plain.find('.'), plain.size());
    const auto whole = plain.substr(0, point), cents = point < plain.size() ? plain.substr(point + 1) : "00";
    const auto digits = one_of({plain, whole + ',' + cents, in_groups(whole, " ") + ',' + cents,
                                in_groups(whole, ",") + '.' + cents, in_groups(whole, ".") + ',' + cents,
                                in_groups(whole, "\u00A0") + plain.substr(point)});
    return {one_of({digits, ' ' + digits + ' ', digits + ' ' + country.sign, country.sign + (' ' + digits)})};
  }

  /// `rows` have a phone number and an amount.
  std::string save(std::vector<Cells> rows, bool with_total) {
    std::int64_t sum = 0;
    for (const Employee& one : staff) sum += one.amount;
    for (std::size_t i = 0; i < rows.size(); ++i)
      rows[i].insert(
          rows[i].end(),
          {{"Aïssé \"A\"; N'Guessan, " + std::to_string(i)}, {std::to_string(1'000 + i)}, {"Chef"}});
    if (with_total) rows.push_back({{"Total"}, amount(sum), {}, {}, {}});
    rows.insert(rows.begin() + static_cast<std::ptrdiff_t>(below(rows.size())), Cells(5));
    rows.insert(
        rows.begin(),
        {{one_of({"Téléphone", "N° tél.", "MSISDN", "MoMo number"})},
         {one_of({"Montant", "Net à payer (" + std::string(country.sign) + ')', "AMOUNT", "Net pay"})},
         {one_of({"Nom et prénoms", "Employee name"})},
         {one_of({"Matricule", "N°"})},
         {"Fonction"}});
    std::vector<std::size_t> order{0, 1, 2, 3, 4};
    std::ranges::shuffle(order, random_);
    for (Cells& row : rows) row = {row[order[0]], row[order[1]], row[order[2]], row[order[3]], row[order[4]]};
    if (below(2) == 0) rows.insert(rows.begin(), {{{"Société Exemple, paie de décembre"}}, {}});
    return in_workbook_ ? write_workbook("Paie", rows) : as_text(rows);
  }

  tests::ReadPayroll read(const std::string& file) const {
    return tests::read_payroll(file, {.country = country.code}, country.currency);
  }
  bool is_meant(const BulkRow& row, const Employee& one) const {
    return row.payee.text() == '+' + (country.code + one.national) && row.amount == one.amount;
  }

 private:
  std::string as_text(const std::vector<Cells>& rows) {
    const auto delimiter = one_of({";", ",", "\t", "|"}), line_end = one_of({"\n", "\r\n", "\r"});
    const bool quote_all = below(3) == 0;
    std::string text = below(4) == 0 ? "sep=" + delimiter + line_end : "";
    for (const Cells& row : rows) {
      for (const SheetCell& cell : row) {
        std::string field;
        for (const char c : cell.text) field.append(c == '"' ? 2 : 1, c);
        const bool quoted = quote_all || field.find_first_of(delimiter + '"') != field.npos;
        text += (&cell == row.data() ? "" : delimiter) + (quoted ? '"' + field + '"' : field);
      }
      text += line_end;
    }
    std::string windows;
    for (const char32_t c : decode_utf8(text).value_or(U""))
      if (c < 0x100) windows += static_cast<char>(c);
    return one_of(
        {text, "\uFEFF" + text, windows, tests::in_utf16(text, false), tests::in_utf16(text, true)});
  }

  std::mt19937 random_;
  const bool in_workbook_ = below(3) == 0;
};
}  // namespace

BOOST_AUTO_TEST_CASE(a_payroll_in_any_form_gives_the_same_numbers_and_amounts) {
  for (unsigned seed = 1; seed <= 1'500; ++seed) {
    Clerk clerk(seed);
    std::vector<Cells> rows;
    for (const Employee& one : clerk.staff)
      rows.push_back({clerk.phone(one.national), clerk.amount(one.amount)});
    const auto read = clerk.read(clerk.save(rows, seed % 2 == 0));
    BOOST_REQUIRE_MESSAGE(read.refusal.code == Errc::ok && read.rows.size() == rows.size(),
                          "SEED=" << seed << ' ' << read.text());
    for (std::size_t i = 0; i < rows.size(); ++i)
      BOOST_REQUIRE_MESSAGE(
          read.rows[i].errors.empty() && clerk.is_meant(read.rows[i], clerk.staff[i]),
          "SEED=" << seed << ' ' << rows[i][0].text << ' ' << rows[i][1].text << ": " << read.text());
  }
}

BOOST_AUTO_TEST_CASE(a_damaged_cell_is_read_as_it_was_meant_or_refused) {
  std::size_t repaired = 0, refused = 0;
  for (unsigned seed = 1; seed <= 1'500; ++seed) {
    Clerk clerk(seed);
    std::vector<Cells> rows;
    for (const auto& [national, minor] : clerk.staff) {
      const std::string code = clerk.country.code, all = code + national;
      const auto no_zero = national.substr(national.find_first_not_of('0'));
      const auto plain = format_amount(minor, *currency_from(clerk.country.currency));
      const auto whole = plain.substr(0, plain.find('.')), cents = plain.substr(whole.size());
      const auto grouped = [&](const char* sign) { return in_groups(whole, sign) + cents; };
      const auto phone = clerk.one_of(
          {no_zero, no_zero + ".0", no_zero + ",00", code + no_zero,
           all.substr(0, 3 + clerk.below(national.size())), national.substr(0, national.size() - 1),
           national + '0', all + '0', "2," + all.substr(1, 5) + "E+11", in_groups(all, ","),
           std::string(national).append(" / ").append(national), national + ".5", 'O' + no_zero});
      const auto amount = clerk.one_of(
          {' ' + grouped(",") + ' ', grouped(",") + "\u00A0", grouped(", "), grouped("."), grouped("  "),
           plain + " 00", plain + ' ' + grouped(" ") + " 5", '-' + plain, '(' + plain + ')', plain + 'k',
           plain + " EUR", whole.substr(0, 1) + ",5E+05", "#VALUE!", "########"});
      rows.push_back(clerk.below(2) == 0 ? Cells{{phone}, clerk.amount(minor)}
                                         : Cells{clerk.phone(national), {amount}});
    }
    const auto read = clerk.read(clerk.save(rows, false));
    BOOST_REQUIRE_MESSAGE(read.refusal.code == Errc::ok && read.rows.size() == rows.size(),
                          "SEED=" << seed << ' ' << read.text());
    for (std::size_t i = 0; i < rows.size(); ++i) {
      const BulkRow& row = read.rows[i];
      ++(row.errors.empty() ? repaired : refused);
      BOOST_REQUIRE_MESSAGE(
          row.errors.empty() ? clerk.is_meant(row, clerk.staff[i]) : !row.errors[0].suggestion.empty(),
          "SEED=" << seed << ' ' << rows[i][0].text << ' ' << rows[i][1].text << ": " << read.text());
    }
  }
  BOOST_TEST(repaired > 1'000U);
  BOOST_TEST(refused > 1'000U);
}

BOOST_AUTO_TEST_SUITE_END()
}  // namespace settled
