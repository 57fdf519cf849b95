#include "formats/statements/pawapay_reader.hpp"

#include "domain/money.hpp"
#include "formats/file_kind.hpp"
#include "formats/pieces.hpp"
#include "formats/sheets/csv.hpp"
#include "formats/statements/field_values.hpp"
#include "text/catalogue/banks/statements.hpp"
#include "text/encoding/utf8.hpp"
#include "text/words.hpp"

#include <algorithm>
#include <sstream>
#include <unordered_map>

namespace settled {
namespace pawapay {
namespace {
// The columns Reason and Metadata are left out on purpose. They may have our reference, with which a line
// would end a doubt. But pawaPay books a payout before it knows the outcome.
enum Column : std::uint8_t { created, payment_id, amount, provider, type, balance, msisdn, currency };
constexpr auto titles = std::to_array<std::string_view>(
    {"creation date", "transaction id", "amount", "mno", "type", "balance", "msisdn", "currency"});
constexpr std::size_t needed_columns = msisdn;
using Places = std::array<std::size_t, titles.size()>;

std::string in_small_letters(std::string_view text) {
  std::string small(trimmed(text));
  std::ranges::transform(small, small.begin(), [](unsigned char c) { return std::tolower(c); });
  return small;
}

/// A French spreadsheet saves the file with semicolons.
char delimiter_of(std::string_view text) {
  const auto first = text.find_first_of(",;");
  return first == std::string_view::npos ? ',' : text[first];
}

/// Nothing: a column that we need is missing.
std::optional<Places> places_in(const std::optional<CsvRow>& head) {
  if (!head) return std::nullopt;
  Places places{};
  for (std::size_t n = 0; n < titles.size(); ++n) {
    const auto found = std::ranges::find(head->fields, titles.at(n), in_small_letters);
    if (found == head->fields.end() && n < needed_columns) return std::nullopt;
    places.at(n) = found == head->fields.end() ? std::string::npos
                                               : static_cast<std::size_t>(found - head->fields.begin());
  }
  return places;
}

struct JournalLine {
  std::size_t row = 0;
  std::string time, id, type, phone;
  BankAmount amount, balance;  // the balance after it

  bool is_fee() const { return in_small_letters(type).ends_with("fees"); }
  bool is_one_of(std::initializer_list<std::string_view> types) const {
    return std::ranges::count(types, in_small_letters(type)) > 0;
  }
};

std::optional<BankAmount> signed_amount_in(std::string_view text) {
  const bool minus = text.starts_with('-');
  const auto size = BankAmount::from(text.substr(minus || text.starts_with('+') ? 1 : 0));
  return size && minus ? -*size : size;
}

std::vector<JournalLine> read_lines(CsvReader& csv, const Places& places, StatementBuilder& builder) {
  std::vector<JournalLine> lines;
  while (const auto row = csv.next()) {
    const auto cell = [&](Column column) {
      return places.at(column) < row->fields.size() ? tidy_text(row->fields[places.at(column)]) : "";
    };
    const auto change = signed_amount_in(cell(amount)), after = signed_amount_in(cell(balance));
    if (!row->problem.empty())
      builder.error({row->number}, row->problem);
    else if (!change || !after || iso_day(cell(created)).empty())
      builder.error({row->number}, say_statement("journal_line_unread", excerpt(cell(created)),
                                                 excerpt(cell(amount)), excerpt(cell(balance))));
    else
      lines.push_back(
          {row->number, cell(created), cell(payment_id), cell(type), cell(msisdn), *change, *after});
    builder.take_currency(cell(currency), {row->number, "Currency"});
    if (lines.size() <= builder.limits().entries_max) continue;
    builder.refuse(file_refusal(say_statement("many_entries", builder.limits().entries_max),
                                say_statement("statement_period")));
    return {};
  }
  return lines;
}

bool follows(const JournalLine& before, const JournalLine& line) {
  return before.balance + line.amount == line.balance;
}

/// Puts the oldest line first, and gives debits their sign. The balances must prove both.
void put_in_order(std::vector<JournalLine>& lines, StatementBuilder& builder) {
  if (std::ranges::none_of(lines, &BankAmount::is_negative, &JournalLine::amount))
    for (JournalLine& line : lines)
      if (line.is_fee() || line.is_one_of({"payout", "refund", "withdrawal"})) line.amount = -line.amount;
  std::size_t forwards = 0, backwards = 0;
  for (std::size_t n = 1; n < lines.size(); ++n) {
    forwards += follows(lines[n - 1], lines[n]) ? 1 : 0;
    backwards += follows(lines[n], lines[n - 1]) ? 1 : 0;
  }
  if (backwards > forwards || (backwards == forwards && lines.front().time > lines.back().time))
    std::ranges::reverse(lines);
  for (std::size_t n = 1; n < lines.size(); ++n)
    if (const JournalLine& before = lines[n - 1], &line = lines[n]; !follows(before, line))
      builder.error(
          {line.row, "Balance"},
          say_statement("journal_line_missing", (before.balance + line.amount).text(), line.balance.text()));
}

/// A fee may have a fraction of a franc. The books follow the balance rounded down, so the fractions add up
/// to whole francs in later fees, and never to a difference.
void round_to(int decimals, std::vector<JournalLine>& lines) {
  for (JournalLine& line : lines) {
    const BankAmount before = (line.balance - line.amount).rounded_down(decimals);
    line.balance = line.balance.rounded_down(decimals);
    line.amount = line.balance - before;
  }
}

BankEntry entry_of(const JournalLine& line) {
  constexpr std::size_t clock_at = 11, clock_size = 5;
  BankEntry entry;
  entry.line = line.row;
  entry.amount = line.amount;
  entry.reversal = line.is_one_of({"failed payout refund"});
  entry.value_date = entry.booking_date = iso_day(line.time);
  if (line.time.size() >= clock_at + clock_size) entry.time = line.time.substr(clock_at, clock_size);
  entry.details.references.end_to_end = tidy_reference(line.id);
  entry.details.counterparty.account = line.phone;
  entry.details.text = line.type;
  if (line.is_fee() && line.amount.is_negative()) entry.charges = line.amount.magnitude();
  return entry;
}

void add_entries(const std::vector<JournalLine>& lines, StatementBuilder& builder) {
  const auto is_payment = [](const JournalLine& line) {
    return !line.id.empty() && line.is_one_of({"deposit", "payout", "refund"});
  };
  std::unordered_map<std::string_view, BankAmount> fees;  // of the payments in this file
  for (const JournalLine& line : lines)
    if (is_payment(line)) fees.try_emplace(line.id);
  const auto is_joined = [&](const JournalLine& line) {
    return line.is_fee() && line.amount.is_negative() && fees.contains(line.id);
  };
  for (const JournalLine& line : lines)
    if (is_joined(line)) fees.at(line.id) += line.amount.magnitude();
  for (const JournalLine& line : lines) {
    if (is_joined(line) || line.amount == BankAmount() || builder.refusal()) continue;
    BankEntry entry = entry_of(line);
    if (const BankAmount fee = is_payment(line) ? std::exchange(fees.at(line.id), {}) : BankAmount();
        fee != BankAmount()) {
      entry.amount += -fee;
      entry.charges = fee;
    }
    builder.add(std::move(entry), "Amount");
  }
}
}  // namespace
}  // namespace pawapay

bool begins_as_pawapay(std::string_view text) {
  constexpr std::size_t head_bytes_max = 1'000;
  std::istringstream head(std::string(text.substr(0, std::min(text.find('\n'), head_bytes_max))));
  return pawapay::places_in(CsvReader(head, {}, pawapay::delimiter_of(text)).next()).has_value();
}

void read_pawapay(const FileBytes& content, const StatementChoices& choices, StatementBuilder& builder) {
  PieceStream text(text_pieces(content));
  CsvReader csv(text, {}, pawapay::delimiter_of(text_pieces(content)()));
  const auto places = pawapay::places_in(csv.next());
  if (!places) return;
  BankStatement& statement = builder.begin(StatementFormat::csv, 1);
  statement.account = choices.account;
  builder.take_currency(choices.currency, {1});
  auto lines = pawapay::read_lines(csv, *places, builder);
  if (lines.empty()) return;
  pawapay::put_in_order(lines, builder);
  if (const auto known = currency_from(statement.currency)) pawapay::round_to(known->exponent(), lines);
  const pawapay::JournalLine &first = lines.front(), &last = lines.back();
  statement.opening = {first.balance - first.amount, iso_day(first.time)};
  builder.take_closing({last.balance, iso_day(last.time)}, {last.row, "Balance"});
  pawapay::add_entries(lines, builder);
}

}  // namespace settled
