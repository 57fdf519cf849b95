// Statements in random layouts. Each is read as it was meant, or the reader says that it is not.
#include "tests/formats/statement_files.hpp"

#include <random>

BOOST_AUTO_TEST_SUITE(sheet_layouts_test)
using namespace settled;
using namespace settled::tests;

namespace {
class RandomSheet {
 public:
  explicit RandomSheet(unsigned seed) : random_(seed) {
    for (int account = 1; account <= accounts_; ++account) write_section(account);
  }

  std::string text, meant;

 private:
  enum class Form : std::uint8_t { signed_amount, two_columns, negative_debits, direction };
  struct Row {
    std::string day, id, words;
    std::int64_t debit = 0, credit = 0;  // a negative debit is money that comes back
    std::optional<std::int64_t> balance = {};
    std::string status = {};
  };

  int below(int end) { return static_cast<int>(random_() % static_cast<unsigned>(end)); }
  bool in_100(int times) { return below(100) < times; }
  template <std::size_t n>
  std::string one_of(const std::array<const char*, n>& words) {
    return words.at(static_cast<std::size_t>(below(n)));
  }

  std::string number(std::int64_t amount) const {
    auto digits = std::to_string(std::abs(amount));
    if (with_blanks_ && digits.size() > 3) digits.insert(digits.size() - 3, " ");
    if (with_blanks_ && digits.size() > 7) digits.insert(digits.size() - 7, " ");
    return amount >= 0 ? digits : in_brackets_ ? '(' + digits + ')' : '-' + digits;
  }

  std::string money_cells(const Row& row) const {
    const auto or_empty = [this](std::int64_t amount) { return amount == 0 ? "" : number(amount); };
    if (form_ == Form::two_columns || form_ == Form::negative_debits)
      return or_empty(form_ == Form::two_columns ? row.debit : -row.debit) + ';' + or_empty(row.credit);
    const auto change = row.credit - row.debit;
    if (form_ == Form::signed_amount) return or_empty(change);
    return or_empty(std::abs(change)) + (change == 0 ? ";" : change < 0 ? ";D" : ";C");
  }

  void write(const Row& row, int account) {
    text += row.day + ';' + (has_ids_ ? row.id + ';' : "") + row.words + ';' + money_cells(row);
    if (has_column_) text += ';' + (row.balance ? number(*row.balance) : "");
    if (has_status_) text += ';' + row.status;
    text += (accounts_ > 1 ? ";4400" + std::to_string(account) : "") + '\n';
  }

  void write_titles() {
    constexpr std::array amounts{"Montant", "Débit;Crédit", "Withdrawn;Paid In", "Amount;Sens"};
    text += std::string("Date;") + (has_ids_ ? "Référence;" : "") + "Libellé;" +
            amounts.at(static_cast<std::size_t>(form_)) + (has_column_ ? ";Solde" : "") +
            (has_status_ ? ';' + status_title_ : "") + (accounts_ > 1 ? ";Compte" : "") + '\n';
  }

  Row balance_row(const std::string& day, std::string words, std::int64_t balance) const {
    Row row{dated_labels_ ? day : "", "", std::move(words)};
    if (has_column_)
      row.balance = balance;
    else
      (balance < 0 ? row.debit : row.credit) = std::abs(balance);
    return row;
  }

  /// Only a debit that is booked can come back.
  Row next_line(int day, bool has_debit) {
    constexpr std::array usual{"Facture 117", "Loyer", "Transfert", "Frais", "Dépôt agence", "Salaire mars"};
    constexpr std::array tricky{"Solde final",   "Ancien solde", "Solde au 30 novembre",
                                "TOTAL SENEGAL", "Total",        "Previous balance",
                                "Solde",         "Report",       "Annulé"};
    Row row{std::to_string(day) + "/03/2026", 'R' + std::to_string(++lines_),
            in_100(4) ? one_of(tricky) : one_of(usual)};
    const std::int64_t amount = in_100(30) ? 5'000 * (1 + below(3)) : 1 + below(900'000);
    if (in_100(50))
      row.credit = amount;
    else
      row.debit = has_debit && in_100(4) ? -amount : amount;
    row.status = has_status_ && in_100(15) ? one_of(std::array{"Failed", "Échec", "En attente"}) : "Succès";
    return row;
  }

  void write_section(int account) {
    const std::int64_t opening = below(3'000'000) - 300'000;
    std::int64_t balance = opening;
    Row total{"", "", one_of(std::array{"Total", "TOTAUX", "Total des mouvements"})};
    std::vector<Row> rows;
    int day = 13;
    for (int count = 1 + below(12); count > 0; --count) {
      Row& row = rows.emplace_back(next_line(day += below(2), total.debit != 0));
      if (row.status != "Succès") continue;
      row.balance = balance += row.credit - row.debit;
      total.debit += row.debit;
      total.credit += row.credit;
    }
    const auto last_day = rows.back().day;
    Row first = balance_row("13/03/2026",
                            one_of(std::array{"Solde initial", "Report à nouveau", "Balance b/f"}), opening);
    Row last = balance_row(last_day, one_of(std::array{"Solde final", "Closing balance", "Solde à reporter"}),
                           balance);
    if (newest_first_) {
      std::ranges::reverse(rows);
      std::swap(first, last);
    }
    write_titles();
    if (has_balance_rows_) write(first, account);
    std::string day_above;
    for (Row& row : rows) {
      if (row.status == "Succès") meant += std::to_string(row.credit - row.debit) + ' ';
      if (std::exchange(day_above, row.day) == row.day && merges_days_) row.day.clear();
      write(row, account);
    }
    if (dated_labels_) total.day = last_day;
    if (has_total_) write(total, account);
    if (has_balance_rows_) write(last, account);
  }

  std::mt19937 random_;
  const Form form_ = static_cast<Form>(below(4));
  const int accounts_ = in_100(15) ? 2 : 1;
  const bool has_ids_ = in_100(70), has_column_ = in_100(50), has_status_ = in_100(40),
             has_total_ = in_100(40), has_balance_rows_ = in_100(50), dated_labels_ = in_100(30),
             newest_first_ = in_100(25), merges_days_ = in_100(10), with_blanks_ = in_100(50),
             in_brackets_ = in_100(15);
  const std::string status_title_ = one_of(std::array{"Statut", "Payment Status", "Résultat", "Txn Status"});
  int lines_ = 0;
};
}  // namespace

BOOST_AUTO_TEST_CASE(each_is_read_as_meant_or_refused_and_nine_in_ten_are_read) {
  constexpr unsigned seeds = 2'000;
  unsigned read = 0;
  for (unsigned seed = 1; seed <= seeds; ++seed) {
    const RandomSheet sheet(seed);
    const auto file = statements_in(sheet.text);
    if (file.refusal) continue;
    std::string booked;
    for (const WholeStatement& statement : file.statements)
      for (const BankEntry& entry : statement.entries)
        if (entry.status == EntryStatus::booked) booked += entry.amount.text() + ' ';
    BOOST_TEST((booked == sheet.meant && !file.has_errors()),
               "SEED=" << seed << '\n'
                       << sheet.text << "meant " << sheet.meant << "\nread  " << reading_of(sheet.text));
    ++read;
  }
  BOOST_TEST_MESSAGE(read << " of " << seeds << " are read");
  BOOST_TEST(read >= seeds * 9 / 10);
}

BOOST_AUTO_TEST_SUITE_END()
