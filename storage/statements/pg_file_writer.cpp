// Writes a file of statements in one transaction, with little memory.
#include "storage/pg/pg_copy.hpp"
#include "storage/pg/pg_parameters.hpp"
#include "storage/statements/pg_files.hpp"
#include "storage/statements/pg_parts.hpp"
#include "telemetry/failpoint.hpp"
#include "text/json/json_text.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>

namespace settled {
namespace {
/// Nothing: it cannot be money in this currency. No real line has 10^15 minor units.
std::optional<std::int64_t> minor_units_of(const BankAmount& amount, Currency currency) {
  constexpr std::int64_t minor_max = 1'000'000'000'000'000;
  if (!amount.fits(currency.exponent())) return std::nullopt;
  const auto minor = parse_signed_amount(amount.text(), currency);
  return minor && *minor != 0 && std::abs(*minor) < minor_max ? std::optional(*minor) : std::nullopt;
}

std::optional<std::string> or_nothing(const std::string& text) {
  return text.empty() ? std::nullopt : std::optional(text);
}

/// The days of the lines that were read since the last statement.
struct LineDays {
  std::string first = {}, last = {}, first_booked = {};
  bool without_currency = false;

  static void lower(std::string& least, const std::string& day) {
    if (!day.empty() && (least.empty() || day < least)) least = day;
  }
  void add(const BankEntry& entry) {
    const std::string& day = entry.booking_date.empty() ? entry.value_date : entry.booking_date;
    lower(first, day);
    last = std::max(last, day);
    lower(first_booked, entry.booking_date);
    without_currency = without_currency || entry.currency.empty();
  }
};

/// A statement with all its pages.
struct WholeStatement {
  std::int64_t id = 0, first_line = 0, last_line = 0;
  Account account;
  BankStatement all, last_page;
  std::string first_day, last_day;
  bool needs_currency = false;  // some lines have none, or another one

  bool goes_on_with(const BankStatement& page, const Account& of) const {
    return of.id == account.id && page.format == all.format && is_final(page.format) && all.closing &&
           page.opening && page.closing && gaps_between(last_page, page).empty() &&
           ((page.number == all.number && !page.page.empty() && page.page != all.page) ||
            page.closing->date == all.closing->date);
  }

  void add(const BankStatement& page) {
    all.number = page.number;
    all.page = page.page;
    all.closing = page.closing;
    all.credits += page.credits;
    all.debits += page.debits;
    if (all.counts && page.counts)
      all.counts = {all.counts->credits + page.counts->credits, all.counts->debits + page.counts->debits};
    const auto errors = all.errors + page.errors, warnings = all.warnings + page.warnings;
    for (const StatementProblem& problem : page.problems) all.add(problem);
    all.errors = errors;
    all.warnings = warnings;
  }
};

/// An opening balance has the date of the first day, or of the day before.
std::pair<std::string, std::string> days_of(const BankStatement& statement, const LineDays& lines) {
  const bool has_days = is_final(statement.format);
  auto last = has_days && statement.closing ? statement.closing->date : "";
  if (last.empty()) last = lines.last;
  if (last.empty()) last = rfc3339(wall_time()).substr(0, 10);
  auto first = lines.first.empty() ? last : lines.first;
  if (const auto opened = has_days && statement.opening ? date_from(statement.opening->date) : std::nullopt)
    first = lines.first_booked == statement.opening->date || statement.opening->date >= last
                ? statement.opening->date
                : to_string(*opened + std::chrono::days(1));
  return {std::min(first, last), last};
}

class PgFileWriter final : public StatementWriter {
 public:
  PgFileWriter(std::unique_ptr<StatementWork> work, StatementFileId file)
      : work_(std::move(work)),
        file_(file),
        lines_(
            work_->handle(),
            "bank_statement_lines(id, statement_id, minor, party, line, booking_date, value_date, reversal, "
            "ours, described, takes_back, charge, keys, amount, currency, status, transaction_type, "
            "reference, "
            "end_to_end_id, batch_reference, bank_reference, counterparty_name, counterparty_account, "
            "counterparty_bank, description, return_reason, information, time, charges)") {
    const auto last = work_->one(
        "select (select max(id) from bank_statement_lines), (select max(id) from bank_statements)");
    first_line_ = next_line_ = page_line_ = number_in(last[0]) + 1;
    last_statement_ = number_in(last[1]);
  }

  std::optional<Refusal> replace(StatementFileId earlier) override { return withdraw_file(*work_, earlier); }

  void add(const BankEntry& entry) override {
    days_.add(entry);
    // Whether a page goes on with the statement before it is known at its end. Pages are short.
    if (whole_ && page_.size() < page_entries_max) return page_.push_back(entry);
    if (whole_) end_statement();
    write(entry, last_statement_ + 1);
  }

  void add(const BankStatement& page, const Account& account) override {
    const auto [first_day, last_day] = days_of(page, days_);
    if (whole_ && whole_->goes_on_with(page, account)) {
      whole_->add(page);
      whole_->last_day = std::max(whole_->last_day, last_day);
      write_page(whole_->id);
    } else {
      end_statement();
      whole_ = {.id = ++last_statement_,
                .first_line = page_line_,
                .account = account,
                .all = page,
                .last_page = {},
                .first_day = first_day,
                .last_day = last_day};
      // The reader has compared the later ones with those before them in the file.
      if (is_final(page.format) && accounts_.insert(account.id).second) name_gaps(*whole_);
    }
    whole_->last_page = page;
    whole_->last_line = next_line_ - 1;
    whole_->needs_currency = whole_->needs_currency || days_.without_currency || page.errors > 0;
    page_line_ = next_line_;
    days_ = {};
  }

  void commit(const ImportedFile& file, const FileBytes& content) override {
    end_statement();
    write_parts();
    const pqxx::binarystring hash(file.hash.data(), file.hash.size());
    // An earlier import may have stored the same file, perhaps under another key.
    const bool kept =
        !file.object.empty() ||
        !work_->run("select from bank_statement_bytes where file_hash = $1 and n = 0", hash).empty();
    for (std::size_t at = 0; !kept && at < content.size(); at += statement_piece_bytes)
      work_->run("insert into bank_statement_bytes values ($1, $2, $3)", hash, at / statement_piece_bytes,
                 pqxx::binarystring(content.read(at, statement_piece_bytes)));
    JsonObject columns;
    for (const auto& [field, title] : file.reading.columns) columns.text(field, title);
    JsonObject reading;
    append_reading_members(reading, file.reading);
    work_->run("insert into bank_statements_raw values ($1, $2, $3, $4, $5, $6, " + time_param(7) +
                   ", $8, $9, $10, $11, $12)",
               to_string(file_.uuid), hash, file.name, file.size, file.fetched_from, file.imported_by,
               file.imported_at, file.object, file.object_version, columns.done(),
               std::string(to_string(file.standing)), reading.done());
    constexpr std::int64_t lines_that_change_plans = 20'000;
    if (next_line_ - first_line_ > lines_that_change_plans)
      work_->run("analyze bank_statement_lines (id, statement_id, minor)");
    count_statements_of(*work_, file_, WithErrors::stay_apart);
    failpoint("in_statement_import");
    work_->commit();
  }

 private:
  static constexpr std::size_t page_entries_max = 2'000, parts_at_once = 10'000;

  void write(const BankEntry& entry, std::int64_t statement) {
    const auto currency = currency_from(entry.currency);
    const LineClues clues = clues_of(entry);
    const auto& [references, other, text, return_reason] = entry.details;
    const bool counts = currency && entry.status == EntryStatus::booked;
    for (auto& [reference, part] : counts&& clues.ours ? our_parts_of(entry) : std::vector<LinePart>())
      if (const auto minor = minor_units_of(*part->amount, *currency))
        parts_.push_back({next_line_, *minor, std::move(reference), part->details.return_reason});
    lines_.number(next_line_++).number(statement);
    lines_.number(counts ? minor_units_of(entry.amount, *currency) : std::nullopt);
    lines_.number(static_cast<std::int64_t>(clues.party)).number(static_cast<std::int64_t>(entry.line));
    lines_.text_or_null(entry.booking_date).text_or_null(entry.value_date);
    for (const bool flag : {entry.reversal, clues.ours, clues.described, clues.reversal, clues.charge})
      lines_.text(flag ? "t" : "f");
    lines_.text(clues.references)
        .text(entry.amount.text())
        .text(entry.currency)
        .text(to_string(entry.status));
    for (const std::string* words :
         {&entry.type, &references.owner, &references.end_to_end, &references.batch, &references.bank,
          &other.name, &other.account, &other.bank, &text, &return_reason, &entry.information, &entry.time})
      lines_.text(*words);
    lines_.text_or_null(entry.charges ? entry.charges->text() : "").end_row();
    if (parts_.size() >= parts_at_once) write_parts();
  }

  void write_parts() {
    lines_.flush();
    if (!parts_.empty()) insert_parts(*work_, std::exchange(parts_, {}));
  }

  void write_page(std::int64_t statement) {
    for (const BankEntry& entry : page_) write(entry, statement);
    page_.clear();
  }

  /// Compares it with the statement that comes before it in the database.
  void name_gaps(WholeStatement& whole) {
    BankStatement& next = whole.all;
    const auto before = work_->run(
        R"(select * from bank_statements
           where account_id = $1 and final and stage <> 'apart' and last_day <= $2::date and first_day <= $3::date
           order by (opening, closing) = ($4::numeric, $5::numeric) and last_day = $2::date desc nulls last,
                    last_day desc, closing = $4::numeric desc nulls last, id desc limit 1)",
        to_string(whole.account.id.uuid), whole.last_day, whole.first_day,
        next.opening ? std::optional(next.opening->amount.text()) : std::nullopt,
        next.closing ? std::optional(next.closing->amount.text()) : std::nullopt);
    if (before.empty()) return;
    BankStatement last = statement_from(before[0]);
    // It has days of this one: its lines are found again as repeats.
    const std::string last_day = before[0]["last_day"].c_str();
    if (last_day > whole.first_day || (last_day == whole.first_day && last.opening && next.opening &&
                                       last.opening->amount == next.opening->amount))
      return;
    if (last.format != next.format) last.number.clear();
    for (Text& gap : gaps_between(last, next))
      next.add({StatementProblem::Severity::warning, next.line, "", std::move(gap)});
  }

  /// The entries that wait are those of the next statement.
  void end_statement() {
    if (whole_) insert(*whole_);
    whole_.reset();
    write_page(last_statement_ + 1);
  }

  void insert(const WholeStatement& whole) {
    const BankStatement& s = whole.all;
    const Currency currency = whole.account.currency;
    const auto scale = parse_amount("1", currency);
    const auto amount = [](const auto& balance) { return or_nothing(balance ? balance->amount.text() : ""); };
    const auto date = [](const auto& balance) { return or_nothing(balance ? balance->date : ""); };
    const auto counts = s.counts.value_or(BankStatement::Counts{});
    work_->run(
        "insert into bank_statements values ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13, $14, "
        "$15, "
        "$16, $17, $18, $19, $20, $21, $22, $23, $24, default, default, $25, $26)",
        whole.id, to_string(file_.uuid), to_string(whole.account.id.uuid), std::string(to_string(s.format)),
        is_final(s.format), s.line, s.account, std::string(currency.code()), s.reference, s.number, s.page,
        amount(s.opening), date(s.opening), amount(s.closing), date(s.closing), s.credits.text(),
        s.debits.text(), *scale, whole.first_day, whole.last_day, whole.first_line, whole.last_line, s.errors,
        s.warnings, counts.credits, counts.debits);
    int n = 0;
    for (const StatementProblem& problem : s.problems)
      work_->run("insert into bank_statement_problems values ($1, $2, $3, $4, $5, $6)", whole.id, ++n,
                 problem.severity == StatementProblem::Severity::error, problem.line, problem.tag,
                 problem.text.stored().empty() ? problem.text.in(Lang::en) : problem.text.stored());
    if (!whole.needs_currency) return;
    lines_.flush();
    work_->run(R"(
        update bank_statement_lines
        set minor = case when currency = '' and status = 'booked' and amount * $4 = trunc(amount * $4)
                          and abs(amount * $4) between 1 and 1e15 then amount * $4 end
        where id between $1 and $2 and currency <> $3)",
               whole.first_line, whole.last_line, std::string(currency.code()), *scale);
  }

  const std::unique_ptr<StatementWork> work_;
  const StatementFileId file_;
  CopyIn lines_;
  std::int64_t first_line_ = 0, page_line_ = 0, next_line_ = 0, last_statement_ = 0;  // ids
  std::optional<WholeStatement> whole_;  // not written yet: another page may follow
  std::vector<BankEntry> page_;
  std::vector<WrittenPart> parts_;
  LineDays days_;
  std::set<AccountId> accounts_;
};
}  // namespace

std::unique_ptr<StatementWriter> begin_statement_file(std::unique_ptr<StatementWork> work,
                                                      StatementFileId id) {
  return std::make_unique<PgFileWriter>(std::move(work), id);
}
}  // namespace settled
