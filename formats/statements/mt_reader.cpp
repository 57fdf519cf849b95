#include "formats/statements/mt_reader.hpp"

#include "formats/file_kind.hpp"
#include "formats/statements/field_values.hpp"
#include "formats/statements/mt_entry.hpp"
#include "text/catalogue/banks/statements.hpp"
#include "text/encoding/utf8.hpp"
#include "text/words.hpp"

#include <algorithm>

namespace settled {
namespace {
/// Takes three capitals from the start of the text. Empty: there are none.
std::string_view take_currency_code(std::string_view& text) {
  const auto code = text.substr(0, 3);
  if (code.size() < 3 || !std::ranges::all_of(code, [](char c) { return c >= 'A' && c <= 'Z'; })) return {};
  text.remove_prefix(code.size());
  return code;
}

class MtReader {
 public:
  explicit MtReader(StatementBuilder& builder) : builder_(builder) {}

  void take(const MtField& field) {
    last_line_ = field.line;
    if (field.kind != MtTag::information && field.kind != MtTag::non_swift) {
      end_entry();
      is_in_entry_ = field.kind == MtTag::entry;
    }
    if (field.kind == MtTag::envelope) {
      end_statement();
      envelope_ = field.text;
    } else if (field.kind == MtTag::end) {
      seen_.end = true;
    } else {
      if (begins_statement(field.kind)) begin_statement(field);
      read_field(field);
    }
  }

  void finish() {
    end_entry();
    // An MT942 has no balance that would show a missing entry.
    if (builder_.is_open() && !is_final(builder_.statement().format) && !seen_.end && seen_.totals == 0)
      builder_.error({last_line_}, say_statement("mt942_unfinished"));
    end_statement();
    if (envelope_)
      builder_.refuse(file_refusal(say_statement("mt_cut", last_line_), say_statement("fetch_again")));
  }

 private:
  /// Of the open statement. A field that could not be read counts.
  struct Seen {
    bool opening = false, closing = false, end = false;
    int totals = 0;
  };

  bool begins_statement(MtTag kind) const {
    const bool is_head = kind == MtTag::account || kind == MtTag::number || kind == MtTag::opening;
    return !builder_.is_open() || kind == MtTag::reference ||
           (is_head && (seen_.closing || seen_.totals > 0));
  }

  void begin_statement(const MtField& field) {
    // Some banks go on with the next day without naming the account again.
    const bool goes_on = builder_.is_open() && field.kind != MtTag::reference;
    const auto account = goes_on ? builder_.statement().account : std::string();
    end_statement();
    const auto type = std::exchange(envelope_, std::nullopt).value_or("");
    using enum StatementFormat;
    builder_.begin(type == "942" ? mt942 : type == "950" ? mt950 : mt940, field.line).account = account;
    seen_ = {};
  }

  void end_statement() {
    if (!builder_.is_open() || builder_.refusal()) return;
    const BankStatement& statement = builder_.statement();
    if (statement.account.empty()) builder_.error({statement.line, ":25:"}, say_statement("account_missing"));
    if (is_final(statement.format) && !seen_.opening)
      builder_.error({statement.line, ":60F:"}, say_statement("opening_missing"));
    if (is_final(statement.format) && !seen_.closing)
      builder_.error({statement.line, ":62F:"}, say_statement("closing_missing"));
    builder_.end();
  }

  void read_field(const MtField& field) {
    BankStatement& statement = builder_.statement();
    const auto line = trimmed(std::string_view(field.text).substr(0, field.text.find('\n')));
    switch (field.kind) {
      case MtTag::reference:
        statement.reference = tidy_text(line);
        break;
      case MtTag::account:
        statement.account = tidy_text(line);
        break;
      case MtTag::number:
        statement.number = tidy_text(line.substr(0, line.find('/')));
        if (line.find('/') != line.npos) statement.page = tidy_text(line.substr(line.find('/') + 1));
        break;
      case MtTag::floor_limit:
        read_floor_limit(line, place_of(field));
        break;
      case MtTag::opening:
        read_opening(line, place_of(field));
        break;
      case MtTag::entry:
        entry_ = read_mt_entry(field, builder_);
        break;
      case MtTag::information:
      case MtTag::non_swift:
        read_information(field);
        break;
      case MtTag::closing:
        read_closing(line, place_of(field));
        break;
      case MtTag::available:
        statement.available = balance_from(line, place_of(field));
        break;
      case MtTag::total:
        read_total(line, place_of(field));
        break;
      case MtTag::time:  // an MT940 may have one, too
      case MtTag::related:
      case MtTag::forward:
      case MtTag::envelope:
      case MtTag::end:
        break;
    }
  }

  static FilePlace place_of(const MtField& field) { return {field.line, std::string(field.tag)}; }

  /// "C260406XOF1000000,"
  std::optional<BankBalance> balance_from(std::string_view line, const FilePlace& place) {
    const auto mark = line.substr(0, 1), after_mark = line.substr(mark.size());
    const auto digits = std::min(after_mark.find_first_not_of(ten_digits), after_mark.size());
    const auto date = after_mark.substr(0, digits == 8 && after_mark.size() > 11 ? 8 : 6);
    auto rest = after_mark.substr(date.size());
    const auto currency = take_currency_code(rest);
    const auto amount = amount_in_field(rest, ',');
    // Without a currency, digits of the amount could be taken for the century.
    if ((mark != "C" && mark != "D") || !all_digits(date) || !amount ||
        (currency.empty() && date.size() > 6)) {
      builder_.error(place, say_statement("mt_balance_unreadable", excerpt(line)));
      return std::nullopt;
    }
    builder_.take_currency(currency, place);
    BankBalance balance{mark == "D" ? -*amount : *amount, compact_day(date)};
    if (balance.date.empty()) builder_.warning(place, say_statement("entry_no_day", excerpt(date)));
    return balance;
  }

  void read_opening(std::string_view line, const FilePlace& place) {
    if (std::exchange(seen_.opening, true)) return builder_.error(place, say_statement("balance_twice"));
    builder_.statement().opening = balance_from(line, place);
  }

  void read_closing(std::string_view line, const FilePlace& place) {
    // A bank may write :62M: and :62F: on its last page.
    if (std::exchange(seen_.closing, true) && builder_.statement().last_page)
      builder_.error(place, say_statement("balance_twice"));
    builder_.statement().last_page = place.tag != ":62M:";
    if (auto balance = balance_from(line, place)) builder_.take_closing(std::move(*balance), place);
  }

  void note_report() {
    if (!seen_.opening) builder_.statement().format = StatementFormat::mt942;
  }

  void read_floor_limit(std::string_view line, const FilePlace& place) {
    note_report();
    builder_.take_currency(take_currency_code(line), place);
  }

  /// "3XOF150000,"
  void read_total(std::string_view line, const FilePlace& place) {
    constexpr std::size_t digits_max = 9;
    note_report();
    ++seen_.totals;
    const auto count = line.substr(0, line.find_first_not_of(ten_digits));
    auto rest = line.substr(count.size());
    const auto currency = take_currency_code(rest);
    const auto sum = amount_in_field(rest, ',');
    if (count.size() > digits_max || !sum || (count.empty() && *sum != BankAmount()))
      return builder_.error(place, say_statement("mt_total_unreadable", excerpt(line)));
    builder_.take_currency(currency, place);
    builder_.take_total(place.tag == ":90D:",
                        {place, count.empty() ? 0 : std::stoul(std::string(count)), sum});
  }

  void read_information(const MtField& field) {
    const bool is_standard = field.kind == MtTag::information;
    if (!is_in_entry_) {
      if (is_standard) append_text(builder_.statement().text, ' ', mt_free_text(field.text), field);
    } else if (entry_ && is_standard) {
      append_text(information_, '\n', field.text, field);
    } else if (entry_) {
      append_text(entry_->information, ' ', mt_free_text(field.text), field);
    }
  }

  /// A bank may repeat the tag for each line of a text.
  void append_text(std::string& text, char between, std::string_view more, const MtField& field) {
    if (!text.empty() && !more.empty()) text += between;
    if (text.append(more).size() > mt_field_bytes_max) builder_.refuse(mt_field_too_long(field.line));
  }

  void end_entry() {
    if (!entry_) return;
    read_mt_information(information_, *entry_);
    entry_->charges = mt_charges(entry_->information, builder_.statement().currency);
    builder_.add(std::move(*entry_), ":61:");
    entry_.reset();
    information_.clear();
  }

  StatementBuilder& builder_;
  std::optional<std::string> envelope_;  // the type of a message whose first field has not come yet
  Seen seen_;
  std::optional<BankEntry> entry_;  // waits for its fields :86:
  bool is_in_entry_ = false;        // also in one that could not be read
  std::string information_;
  std::size_t last_line_ = 0;
};
}  // namespace

void read_mt(const FileBytes& content, StatementBuilder& builder) {
  MtReader reader(builder);
  const auto refusal = split_mt_fields(text_pieces(content), [&](const MtField& field) {
    reader.take(field);
    return !builder.refusal();
  });
  if (refusal) builder.refuse(*refusal);
  reader.finish();
}

}  // namespace settled
