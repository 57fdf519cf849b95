#include "storage/statements/pg_statement_store.hpp"

#include "storage/rows/pg_settlement_row.hpp"
#include "storage/statements/pg_files.hpp"
#include "storage/statements/pg_matches.hpp"
#include "storage/statements/pg_undecided.hpp"
#include "text/encoding/hex.hpp"

#include <fmt/format.h>

namespace settled {
namespace {
class PgStatementStore final : public StatementStore {
 public:
  explicit PgStatementStore(const DatabaseUrl& database_url) : db_(connect_for_statements(database_url)) {}

  std::vector<Account> our_accounts() override {
    std::vector<Account> accounts;
    const auto of_kind = "select " + account_columns + " from accounts where kind = ";
    const auto query = of_kind + "'nostro' union all " + of_kind + "'treasury' order by id";
    for (const auto& row : begin()->run(query)) accounts.push_back(account_from_row(row));
    return accounts;
  }

  std::vector<AccountId> accounts_with_statements() override {
    std::vector<AccountId> accounts;
    for (const auto& row : begin()->run("select account_id from reconciled_accounts union "
                                        "select account_id from bank_statements where stage = 'new'"))
      accounts.push_back({uuid_in(row[0])});
    return accounts;
  }

  std::optional<ImportedFile> file_with(const Digest& hash, bool fetched) override {
    const auto work = begin();
    const auto found =
        read_files(*work,
                   std::string("f.file_hash = decode($1, 'hex') and f.standing <> 'withdrawn'") +
                       (fetched ? " and f.fetched_from <> ''" : ""),
                   hex_of(hash));
    return found.empty() ? std::nullopt : read_file(*work, found.front().id);
  }

  std::optional<ImportedFile> file(StatementFileId id) override { return read_file(*begin(), id); }

  std::unique_ptr<StatementWriter> begin_file(StatementFileId id) override {
    return begin_statement_file(begin(), id);
  }

  std::optional<Refusal> withdraw(StatementFileId id) override {
    return committed([&](StatementWork& work) { return withdraw_file(work, id); });
  }

  std::optional<DayNumber> last_fetched(AccountId account) override {
    // A statement that was fetched during its day is not the whole of it.
    const auto rows = begin()->run("select " + day_number("s.last_day") + R"(
        from bank_statements s join bank_statements_raw f on f.id = s.file_id
        where s.account_id = $1 and f.fetched_from <> '' and f.imported_at::date > s.last_day
        order by s.last_day desc limit 1)",
                                   to_string(account.uuid));
    return rows.empty() ? std::nullopt : std::optional(rows[0][0].as<DayNumber>());
  }

  std::string last_archived_day() override {
    return begin()->one("select (select last_at::date from archive_end)")[0].c_str();
  }

  void take_evidence() override {
    const auto work = begin();
    follow_decisions_on_files(*work);
    find_hub_evidence(*work);
    work->commit();
  }

  std::optional<Leftovers> match(const Account& account, const ReconciliationRule& rule) override {
    return committed([&](StatementWork& work) { return compare_account(work, account, rule); });
  }

  Result<MatchView> match_by_hand(const HandMatch& request, const std::string& by) override {
    const auto work = begin();
    HandMatch whole = request;
    auto made = make_match(*work, whole, by);
    if (made) work->commit();
    return made;
  }

  Result<HandMatch> try_match(const HandMatch& request) override {
    HandMatch whole = request;
    if (auto made = make_match(*begin(), whole, ""); !made) return std::move(made.refusal());
    return whole;
  }

  bool has_open_breaks(StatementFileId id) override {
    return !begin()
                ->run(R"(
        select from bank_statements s join bank_statements_raw f on f.id = s.file_id
        join breaks b on b.account_id = s.account_id and b.state = 'open'
        where f.id = $1 and f.standing in ('unconfirmed','faulty')
          and case when item_kind = 'line' then item_id between first_line and last_line
                   else b.opened_at >= f.imported_at end
        limit 1)",
                      to_string(id.uuid))
                .empty();
  }

  bool has_a_booking(std::int64_t match) override {
    constexpr const char* bookings = R"(
        select from reconciliation_matches m join ledger_entries e on e.account_id = m.account_id and e.version = any(m.entries)
        join journal_entries j on j.id = e.journal_id
        where m.id = $1 and m.state = 'matched' and j.for_item_id is not null limit 1)";
    return !begin()->run(bookings, match).empty();
  }

  Result<MatchView> undo(std::int64_t match, const std::string& by) override {
    return committed([&](StatementWork& work) { return undo_match(work, match, by); });
  }

  std::vector<KnownBreak> breaks_of(AccountId account) override {
    std::vector<KnownBreak> breaks;
    // What people have closed matters as long as its item is open. A loss that the facts still show after its
    // booking is a further one.
    for (const auto& row :
         begin()->run(fmt::format(R"(
           select id, kind, item_kind, posting, book_to, state = 'open', settlement_id,
                  state = 'open' and item_kind <> 'fees' and (item_kind in ('opening', 'gap') or exists (
                    select from reconciliation_open_items o where o.account_id = $1 and o.is_line = (item_kind = 'line')
                      and o.id = item_id))
                  and (exists ({}) or item in (select suggested.item from {})),
                  state <> 'open' and settlement_id is null and {} = 'nothing' and exists (
                    select from breaks half
                    where half.account_id = $1 and sign(half.posting) = -sign(b.posting)
                      and (half.kind, b.kind) in (('unexplained', 'unknown_to_us'), ('unknown_to_us', 'unexplained'))
                      and half.opened_at < b.closed_at and b.opened_at < half.closed_at and {} <> 'nothing'),
                  item_id
           from breaks b
           where account_id = $1 and (state = 'open' or closed_by <> 'settled' and not starts_with(close_reason, $2) and case
               when item_kind in ('opening', 'gap') then true
               when item_kind = 'fees' then exists (select from statement_fees where id = item_id and unbooked <> 0)
               else exists (select from reconciliation_open_items o
                            where o.account_id = $1 and o.is_line = (item_kind = 'line') and o.id = item_id) end)
             and not (kind = 'paid_twice' and exists (
               select from journal_entries j, reconciled_accounts r
               join ledger_entries compared on compared.account_id = r.account_id and compared.version = r.last_version
               where r.account_id = $1 and j.at <= compared.at and j.for_break = b.id and j.for_settlement = b.settlement_id)))",
                                  uploads_after_break, suggested_items, booked_to("b"), booked_to("half")),
                      to_string(account.uuid), std::string(closed_by_match)))
      breaks.push_back({.id = {uuid_in(row[0])},
                        .kind = row[1].c_str(),
                        .item = item_in(row).value(),
                        .posting = number_in(row[3]),
                        .book_to = {uuid_in(row[4])},
                        .open = row[5].as<bool>(),
                        .payment = {uuid_in(row[6])},
                        .may_be_explained_away = row[7].as<bool>(false),
                        .lacks_its_half = row[8].as<bool>(false)});
    return breaks;
  }

  std::optional<ReconciliationReport> report(AccountId account, std::int64_t lost) override {
    return committed([&](StatementWork& work) { return write_report(work, account, lost); });
  }

 private:
  std::unique_ptr<StatementWork> begin() { return std::make_unique<StatementWork>(*db_); }

  template <class Do>
  std::invoke_result_t<Do, StatementWork&> committed(Do done) {
    const auto work = begin();
    auto result = done(*work);
    work->commit();
    return result;
  }

  const BorrowedSession db_;
};
}  // namespace

std::unique_ptr<StatementStore> open_pg_statement_store(const DatabaseUrl& database_url) {
  return std::make_unique<PgStatementStore>(database_url);
}
}  // namespace settled
