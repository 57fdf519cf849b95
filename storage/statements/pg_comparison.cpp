// One comparison of an account: reads what is open or new, has it matched, and records the result.
#include "storage/pg/pg_copy.hpp"
#include "storage/rows/pg_facts.hpp"
#include "storage/statements/pg_fees.hpp"
#include "storage/statements/pg_matches.hpp"
#include "storage/statements/pg_parts.hpp"
#include "telemetry/failpoint.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <limits>
#include <unordered_map>

namespace settled {
namespace {
class Comparison {
 public:
  Comparison(StatementWork& work, const Account& account, const ReconciliationRule& rule)
      : work_(work), account_(account), id_(to_string(account.id.uuid)), rule_(rule) {
    in_.tolerance_days = rule.tolerance_days;
    in_.due_days = rule.due_days;
    in_.distrusts_uploads = rule.distrusts_uploads;
  }

  std::optional<Leftovers> run() {
    if (in_.distrusts_uploads) find_last_evidence();
    if (!find_range()) return forget_account();
    fees_.reopen_unaccepted();
    find_reversals();
    references_of_files_ = find_parts(work_, id_);
    read_lines();
    mark_lines_of_open_sales();
    read_entries();
    read_owners(work_, account_, in_);
    if (in_.distrusts_uploads) mark_items_with_breaks();
    for (const auto& row : work_.run("select lines[1], entries[1] from reconciliation_matches where "
                                     "account_id = $1 and state = 'undone'",
                                     id_))
      in_.barred.emplace(number_in(row[0]), number_in(row[1]));

    const Matching matching = match_items(in_);
    in_.lines.keys = in_.entries.keys = {};
    const auto last_match = number_in(work_.one("select max(id) from reconciliation_matches")[0]);
    write_matches(matching);
    if (!adjustments_.empty())
      note_matched_returns(work_, id_, "m.amount > 0 and m.id > " + std::to_string(last_match));
    write_open(true, in_.lines.items, matching.lines, open_lines_);
    write_open(false, in_.entries.items, matching.entries, open_entries_);
    work_.run("update bank_statements set stage = 'compared' where account_id = $1 and stage = 'new'", id_);
    failpoint("in_statement_matching");

    Ids of_others;
    std::ranges::merge(match_hub_lines(work_, account_.id),
                       match_netting_lines(work_, account_.id, in_.last_day - in_.due_days),
                       std::back_inserter(of_others));
    Leftovers left = leftovers_of(in_, matching, of_others);
    describe_leftovers(work_, account_, rule_, left);
    fees_.take_fee_lines(left, in_.barred);
    left.fees = fees_.unbooked();
    add_gap(left);
    name_bearers_of_entries(left);
    if (!has_nameless_debit(left)) end_wait_after_restore();
    return left;
  }

 private:
  using Ids = std::vector<std::int64_t>;

  void find_last_evidence() {
    const auto query = fmt::format("select {} from {} s where account_id = $1", day_number("max(last_day)"),
                                   balanced_statements_sql);
    last_day_of_evidence_ = work_.one(query, id_)[0].as<DayNumber>(0);
  }

  /// Marks the journal entries, each with the customer that has got or given its whole amount.
  void name_bearers_of_entries(Leftovers& left) {
    constexpr const char* query = R"(
        select e.version, (select account_id from manual_lines other join accounts a on a.id = account_id
                           where other.journal_id = e.journal_id and other.amount = -made.amount and a.kind in ('wallet','vostro') limit 1)
        from reconciliation_open_items o join ledger_entries e on e.account_id = o.account_id and e.version = o.id
        join manual_lines made on made.journal_id = e.journal_id and made.account_id = e.account_id
        where o.account_id = $1 and not o.is_line)";
    std::map<std::int64_t, AccountId> bearers;
    for (const auto& row : work_.run(query, id_))
      bearers.emplace(number_in(row[0]), AccountId{uuid_in(row[1])});
    for (LeftItem& item : left.items)
      if (const auto at = bearers.find(item.name.id);
          at != bearers.end() && item.name.of == ItemName::Of::entry) {
        item.by_hand = true;
        item.beneficiary.account = at->second;
      }
  }

  /// A journal entry that has no line is matched with its reversal.
  void find_reversals() {
    for (const auto& row : work_.run(R"(
           select entry_of($1, back.journal_id, back.at), entry_of($1, made.journal_id, made.at)
           from records r join manual_lines back on back.entry = r.name and back.account_id = $1
           join manual_lines made on made.entry = r.value::json ->> 'reverses' and made.account_id = $1
           where r.kind = 'journal_entry' and r.state = 'in_force')",
                                     id_))
      replaced_.emplace(number_in(row[0]), number_in(row[1]));
  }

  void mark_lines_of_open_sales() {
    OpenItems sales;
    for (const auto& row : work_.run(R"(
           select reference from settlement_transactions
           where status in ('PENDING','VALIDATING','FUNDS_LOCKED','EXECUTING','CONFIRMING') and kind = 'collection' and debit_account = $1)",
                                     id_))
      sales.add_entry({}, {row[0].c_str()});
    std::ranges::sort(sales.keys, {}, &OpenItems::Key::hash);
    for (const OpenItems::Key& key : in_.lines.keys)
      if (std::ranges::binary_search(sales.keys, key.hash, {}, &OpenItems::Key::hash))
        in_.lines.items[key.item].of_open_sale = true;
  }

  void mark_items_with_breaks() {
    for (const auto& row :
         work_.run("select item_kind, item_id from breaks where account_id = $1 and state = 'open'", id_)) {
      const auto item = item_in(row);
      if (!item || (item->of != ItemName::Of::line && item->of != ItemName::Of::entry)) continue;
      auto& items = (item->of == ItemName::Of::line ? in_.lines : in_.entries).items;
      if (const auto at = std::ranges::lower_bound(items, item->id, {}, &OpenItem::id);
          at != items.end() && at->id == item->id)
        at->has_break = true;
    }
  }

  /// Moves the range of the entries that are compared. False: no statement counts.
  bool find_range() {
    const auto first = work_.run(fmt::format(R"(
            select {}, version_before($1, first_day - $2::int),
                   (select {} from bank_statements where account_id = $1 and stage <> 'apart' and final),
                   (select version from accounts where id = $1)
            from (select first_day, 0 as choice from bank_statements where account_id = $1 and stage <> 'apart'
                  union all  -- What followed from a file that was taken back outlives the account's last statement.
                  select first_day, 1 from reconciled_accounts where account_id = $1
                    and exists (select from reconciliation_open_items where account_id = $1 and taken_back)) days
            order by choice, first_day limit 1)",
                                             day_number("first_day"), day_number("max(last_day)")),
                                 id_, rule_.tolerance_days);
    if (first.empty()) return false;
    const auto row = first[0];
    in_.first_day = row[0].as<DayNumber>();
    in_.last_day = last_day_of_evidence_ != 0 ? last_day_of_evidence_ : row[2].as<DayNumber>(0);
    const auto opening = first_opening();
    first_version_ = known_first_ = known_last_ = number_in(row[1]);
    last_version_ = number_in(row[3]);

    const auto known =
        work_.run("select first_version, last_version, (first_day, opening) is distinct from (" +
                      date_of("$2") + ", $3::bigint) from reconciled_accounts where account_id = $1",
                  id_, in_.first_day, opening);
    if (!known.empty()) {
      known_first_ = number_in(known[0][0]);
      known_last_ = number_in(known[0][1]);
      const bool archived = !work_
                                 .run("select from archived_accounts where account_id = $1 and version > $2",
                                      id_, first_version_)
                                 .empty();
      first_version_ = archived ? known_first_ : std::min(first_version_, known_first_);
      if (known[0][2].as<bool>())  // another statement is the first one now
        work_.run(reopening("delete from reconciliation_matches", "account_id = $1 and reason = 'opening'"),
                  id_);
    }
    work_.run("insert into reconciled_accounts values ($1, " + date_of("$2") +
                  ", $3, $4, $5) on conflict (account_id) do update set (first_day, opening, first_version, "
                  "last_version) = (excluded.first_day, $3, $4, $5)",
              id_, in_.first_day, opening, first_version_, last_version_);
    if (opening) in_.opening_gap = *opening - books_before();
    return true;
  }

  /// The bank's balance before the first line: what the first final statement opens with, less the lines of
  /// reports and advices from before it. Of several on one day, the first is the one that follows no other.
  std::optional<std::int64_t> first_opening() {
    const auto first = work_.run(fmt::format(R"(
        with candidates as not materialized (
          select * from bank_statements where account_id = $1 and stage <> 'apart' and final and opening is not null
            and (not $2 or (select standing from bank_statements_raw f where f.id = file_id) = 'evidence'))
        select {}, first_day from candidates s where first_day = (select min(first_day) from candidates)
        order by exists (select from candidates t where t.last_day = s.first_day and t.closing = s.opening
                                                    and t.opening <> t.closing), id limit 1)",
                                             bounded("opening * scale")),
                                 id_, last_day_of_evidence_ != 0);
    if (first.empty()) return std::nullopt;
    constexpr const char* earlier_lines = R"(
        select l.id from bank_statements s join bank_statement_lines l on l.id between s.first_line and s.last_line
        where s.account_id = $1 and s.stage <> 'apart' and s.first_day < $2::date
          and not exists (select from bank_statement_repeats r where r.line = l.id))";
    const std::string day = first[0][1].c_str();
    if (day == day_text(in_.first_day)) return number_in(first[0][0]);
    const auto earlier = work_.one(fmt::format("select {} {} where v.day < $2::date", bounded("sum(v.minor)"),
                                               best_lines_of(earlier_lines)),
                                   id_, day);
    return number_in(first[0][0]) - number_in(earlier[0]);
  }

  /// What our books have that the first opening balance includes.
  std::int64_t books_before() {
    return number_in(work_.one(R"(
        select coalesce((select balance_after from ledger_entries where account_id = $1 and version = $2), 0)
             + coalesce((select sum(amount) from reconciliation_matches
                         where account_id = $1 and reason = 'opening' and state = 'matched'), 0))",
                               id_, first_version_)[0]);
  }

  /// What the proof of the last final statement leaves unexplained, and no booking has ended.
  void add_gap(Leftovers& left) {
    if (in_.last_day == 0) return;
    const auto day = day_text(in_.last_day);
    const auto gap = read_proof(work_, account_, day, false).value_or(Proof{}).unexplained().value_or(0);
    const auto known = work_.one(R"(
        select count(*), coalesce(sum(amount) filter (where last_day > $2::date), 0),
               -- The statement was made during its day. Its balance lacks what was advised or uploaded since.
               (with known as (
                  select s.*, f.standing = 'evidence' as evidence from bank_statements s join bank_statements_raw f on f.id = s.file_id
                  where s.account_id = $1 and s.stage <> 'apart' and s.last_day = $2::date)
                select coalesce(sum(l.minor), 0) from known s join bank_statement_lines l on l.id between s.first_line and s.last_line
                where not (s.final and s.evidence) and greatest(coalesce(l.booking_date, l.value_date, s.last_day), s.first_day) >= $2::date
                  and s.id > (select id from known where final and closing is not null order by evidence desc, id desc limit 1)
                  and (not s.final or exists (select from known where final and evidence))
                  and not exists (select from bank_statement_repeats r where r.line = l.id))
        from reconciliation_matches where account_id = $1 and reason = 'unexplained' and state = 'matched')",
                                 id_, day);
    if (const auto rest = gap - number_in(known[1]) + number_in(known[2]); rest != 0)
      left.items.push_back(
          {.name = {ItemName::Of::gap, number_in(known[0])}, .amount = rest, .day = in_.last_day});
  }

  /// It may be the sum of lost payouts. Once people have booked it, the ledger knows whose they may be.
  bool has_nameless_debit(const Leftovers& left) {
    constexpr const char* undecided = R"(
        select from restored_accounts a where account_id = $1 and not shown
          and not exists (select from breaks where account_id = $1 and item = $2 and closed_at > a.since and closed_by <> 'settled'))";
    if (!in_.distrusts_uploads || work_.run(undecided, id_, "").empty()) return false;
    return std::ranges::any_of(left.items, [&](const LeftItem& item) {
      return item.amount < 0 && item.name.of != ItemName::Of::entry && !item.ours && !item.charge &&
             !item.payment.id && !work_.run(undecided, id_, item.name.text()).empty();
    });
  }

  /// The sum of a file that the restored backup has lost does not say which payments the bank has made.
  void end_wait_after_restore() {
    work_.run(R"(
        update restored_accounts a set shown = true where account_id = $1 and not shown
          and exists (select from bank_statements s join bank_statements_raw f on f.id = s.file_id
                      where s.account_id = $1 and s.stage = 'compared' and s.format <> 'camt.054'
                        and )" +
                  is_later_than("a.since") + R"()
          and not exists (select from reconciliation_open_items o join bank_statement_lines l on l.id = o.id
                          where o.account_id = $1 and o.is_line and l.minor < 0 and l.keys ~ '(^| )SF[0-7][0-9A-Z]{13}'
                            and not exists (select from bank_statement_parts p where p.line = l.id)))",
              id_);
  }

  /// After all its statements were withdrawn.
  std::optional<Leftovers> forget_account() {
    if (work_.run("delete from reconciled_accounts where account_id = $1", id_).affected_rows() == 0)
      return std::nullopt;
    work_.run("delete from reconciliation_open_items where account_id = $1", id_);
    work_.run("delete from reconciliation_matches where account_id = $1", id_);
    work_.run("update statement_fees set unbooked = 0 where account_id = $1 and unbooked <> 0", id_);
    return Leftovers{};
  }

  std::string open_ids(bool lines) const {
    return fmt::format("select id from reconciliation_open_items where account_id = '{}' and is_line = {}",
                       id_, lines);
  }

  Ids read_open(bool lines) {
    Ids ids;
    copy_out(work_.handle(), open_ids(lines) + " order by id",
             [&](std::span<const PgText> row) { ids.push_back(integer_from<std::int64_t>(row[0])); });
    return ids;
  }

  void read_lines() {
    open_lines_ = read_open(true);
    const auto fresh = work_.run(
        "select first_line, last_line from bank_statements where account_id = $1 and stage = 'new' order by "
        "id",
        id_);
    const auto columns =
        "v.minor, v.party, " + day_number("v.day") +
        ", v.ours, v.described, v.takes_back, v.charge, v.keys, v.evidence, v.statement_id, " +
        fmt::format("case when v.charges * v.scale between 1 and {} then (v.charges * v.scale)::bigint end",
                    stated_fee_max);
    auto count = open_lines_.size();
    for (const auto& row : fresh)
      count += static_cast<std::size_t>(number_in(row[1]) - number_in(row[0]) + 1);
    in_.lines.items.reserve(count);
    in_.lines.keys.reserve(count);

    std::int64_t from = 0;
    const auto read_open_before = [&](std::int64_t end) {
      const auto next = std::lower_bound(open_lines_.begin(), open_lines_.end(), from);
      if (next != open_lines_.end() && *next < end)
        add_lines(fmt::format("select i.id, {} {} where i.id >= {} and i.id < {} order by i.id", columns,
                              best_lines_of(open_ids(true)), from, end));
      from = end;
    };
    for (const auto& row : fresh) {
      read_open_before(number_in(row[0]));
      add_lines(fmt::format(R"(select v.id, {} from {} v where v.id between {} and {} and v.minor is not null
                                 and not exists (select from bank_statement_repeats r where r.line = v.id) order by v.id)",
                            columns, lines_sql, number_in(row[0]), number_in(row[1])));
    }
    read_open_before(std::numeric_limits<std::int64_t>::max());
  }

  void add_lines(const std::string& query) {
    copy_out(work_.handle(), query, [this](std::span<const PgText> row) {
      const auto id = integer_from<std::int64_t>(row[0]);
      const auto file = references_of_files_.find(id);
      const bool is_file = file != references_of_files_.end();
      if (row[11]) {
        in_.fees_in_lines.resize(in_.lines.items.size());
        in_.fees_in_lines.push_back(integer_from<std::int64_t>(row[11]));
        statements_of_lines_.resize(in_.lines.items.size());
        statements_of_lines_.push_back(integer_from<std::int64_t>(row[10]));
      }
      in_.lines.add_line({.id = id,
                          .amount = integer_from<std::int64_t>(row[1]),
                          .party = static_cast<PartyKey>(integer_from<std::int64_t>(row[2])),
                          .day = integer_from<DayNumber>(row[3]),
                          .ours = is_file || row[4] == "t",
                          .described = row[5] == "t",
                          .reversal = row[6] == "t",
                          .charge = row[7] == "t",
                          .evidence = row[9] == "t"},
                         is_file ? file->second : row[8].value_or(""));
    });
  }

  void read_entries() {
    open_entries_ = read_open(false);
    const auto count = open_entries_.size() +
                       static_cast<std::size_t>(known_first_ - first_version_ + last_version_ - known_last_);
    in_.entries.items.reserve(count);
    in_.entries.keys.reserve(3 * count);
    // In portions, so that the database looks each journal up, and never reads all of them.
    const auto add_range = [this](std::int64_t after, std::int64_t last) {
      constexpr std::int64_t portion = 20'000;
      for (; after < last; after += portion)
        add_entries(fmt::format("version > {} and version <= {}", after, std::min(last, after + portion)));
    };
    add_range(first_version_, known_first_);
    if (!open_entries_.empty()) add_entries("version in (" + open_ids(false) + ')');
    add_range(known_last_, last_version_);
    for (const auto& row : work_.run("select id, taken_back from reconciliation_open_items "
                                     "where account_id = $1 and not is_line and lacks_line",
                                     id_)) {
      OpenItem& entry = *std::ranges::lower_bound(in_.entries.items, number_in(row[0]), {}, &OpenItem::id);
      entry.lacks_line = true;
      entry.taken_back = row[1].as<bool>();
    }
    for (const auto& [entry, settlement] : adjustments_) link_to_payment(entry, settlement);
  }

  /// The bank's debit of a payment may be matched already: with a write-off, or with the line of its return.
  /// Then no line will come for the payment's own entry and the booking that cancels it. Left open, they
  /// would attract the lines of other money.
  void link_to_payment(std::uint32_t booking, SettlementId payment) {
    const auto id = to_string(payment.uuid);
    const auto rows = work_.run(fmt::format(R"(
        select reference, exists (select from bank_statement_lines l where {} and l.minor < 0
                 and exists (select from reconciliation_matches m where m.lines[1] = l.id and state = 'matched') offset 0)
        from settlement_transactions s where id = $1)",
                                            line_names_payment),
                                id);
    if (rows.empty()) return;
    in_.entries.add_reference(booking, rows[0][0].c_str());
    if (!rows[0][1].as<bool>()) return;

    std::vector<std::int64_t> opposite;
    for (const OpenItem& entry : in_.entries.items)
      if (entry.amount == -in_.entries.items[booking].amount) opposite.push_back(entry.id);
    if (opposite.empty()) return;
    for (const auto& own : work_.run(R"(
           select e.version from ledger_entries e, settlement_transactions s
           where s.id = $1 and account_id = $2 and e.version = any($3::bigint[]) and journal_id in (s.id, s.compensated_by))",
                                     id, id_, array_text(opposite)))
      in_.bookings.emplace_back(booking, ItemName{ItemName::Of::entry, number_in(own[0])});
  }

  void add_entries(const std::string& which) {
    const auto query = fmt::format(
        "select version, amount, {}, bank, phone, job, funding, is_our_booking, reference, bank_reference, "
        "for_item_kind, for_item_id, corrects {} "
        "from {} v where account_id = '{}' and {} order by version",
        day_number("day"), in_.fees_in_lines.empty() ? "" : ", settlement_id, connector", entries_sql, id_,
        which);
    copy_out(work_.handle(), query, [this](std::span<const PgText> row) {
      OpenItem entry{.id = integer_from<std::int64_t>(row[0]),
                     .amount = integer_from<std::int64_t>(row[1]),
                     .party = party_key(row[3].value_or(""), row[4].value_or("")),
                     .day = integer_from<DayNumber>(row[2]),
                     .funding = row[6] == "t"};
      if (const auto job = row[5])
        entry.file = files_.try_emplace(std::string(*job), files_.size() + 1).first->second;
      if (const auto replaced = replaced_.find(entry.id); replaced != replaced_.end())
        in_.bookings.emplace(in_.bookings.begin(), static_cast<std::uint32_t>(in_.entries.items.size()),
                             ItemName{ItemName::Of::entry, replaced->second});
      if (row[7] == "t")
        note_booking(ItemName::from(row[10].value_or(""), integer_from<std::int64_t>(row[11])),
                     {uuid_from(row[12].value_or("")).value_or(Uuid{})}, entry);
      if (!in_.fees_in_lines.empty()) {
        const SettlementId payment{uuid_from(row[13].value_or("")).value_or(Uuid{})};
        priced_entries_.emplace_back(
            payment, fees_.price_of(payment, row[14].value_or(""), row[3].value_or(""), entry.amount));
      }
      in_.entries.add_entry(entry, {row[8].value_or(""), row[9].value_or("")});
    });
  }

  /// Notes the item and the payment, if any, for which the ledger has made this entry.
  void note_booking(std::optional<ItemName> item, SettlementId payment, OpenItem& entry) {
    const auto place = static_cast<std::uint32_t>(in_.entries.items.size());
    if (item) {
      in_.bookings.emplace_back(place, *item);
      entry.funding = item->of == ItemName::Of::opening;
      if (item->of == ItemName::Of::fees) fee_groups_of_entries_.emplace(place, item->id);
    }
    if (payment) adjustments_.emplace_back(place, payment);
  }

  static std::string ids_text(const std::vector<OpenItem>& items, ItemGroups::Places places) {
    Ids ids;
    for (const std::uint32_t place : places) ids.push_back(items[place].id);
    std::sort(ids.begin(), ids.end());
    return array_text(ids);
  }

  /// Returns the fee of each match whose sides differ, by the number of that match. A booking of fees is
  /// negative.
  std::map<std::size_t, StatedFee> record_fees(const ItemGroups& matches) {
    std::map<std::size_t, StatedFee> by_match;
    std::vector<StatedFee> stated;
    std::vector<std::size_t> numbers;
    for (std::size_t n = 0; n < matches.size(); ++n) {
      const auto [reason, lines, entries] = matches[n];
      const auto more = sum_of(in_.entries, entries) - sum_of(in_.lines, lines);
      if (reason == MatchReason::fees) {
        const auto group = fee_groups_of_entries_.at(entries.front());
        fees_.note_booking(group, more);
        by_match[n] = {.amount = more, .group = group};
      } else if (reason == MatchReason::reference && more != 0) {
        const auto& [payment, price] = priced_entries_.at(entries.front());
        stated.push_back({statements_of_lines_.at(lines.front()), more, payment, price});
        numbers.push_back(n);
      }
    }
    fees_.add(stated);
    for (std::size_t i = 0; i < stated.size(); ++i) by_match[numbers[i]] = stated[i];
    return by_match;
  }

  void write_match(CopyIn& rows, const ItemGroups::Group& group, MatchState state,
                   const StatedFee& fee = {}) const {
    auto first = std::numeric_limits<DayNumber>::max(), last = std::numeric_limits<DayNumber>::min();
    for (const auto& [side, places] : {std::pair(&in_.lines, group.lines), {&in_.entries, group.entries}})
      for (const std::uint32_t place : places) {
        first = std::min(first, side->items[place].day);
        last = std::max(last, side->items[place].day);
      }
    rows.text(id_).number(sum_of(in_.entries, group.entries)).text(day_text(first)).text(day_text(last));
    rows.text(to_string(state)).text(to_string(group.reason));
    rows.text(ids_text(in_.lines.items, group.lines)).text(ids_text(in_.entries.items, group.entries));
    for (const std::int64_t number : {fee.amount, fee.group})
      rows.text_or_null(number == 0 ? "" : std::to_string(number));
    rows.text_or_null(fee.payment ? to_string(fee.payment.uuid) : "").end_row();
  }

  /// A suggestion that still holds keeps its id.
  void write_matches(const Matching& matching) {
    std::unordered_map<std::string, std::int64_t> suggested;
    for (const auto& row : work_.run("select lines::text || entries::text, id from reconciliation_matches "
                                     "where account_id = $1 and state = 'suggested'",
                                     id_))
      suggested.emplace(row[0].c_str(), number_in(row[1]));
    const auto fees = record_fees(matching.matches);
    CopyIn rows(work_.handle(), matches_to_copy);
    for (std::size_t n = 0; n < matching.matches.size(); ++n)
      write_match(rows, matching.matches[n], MatchState::matched,
                  fees.contains(n) ? fees.at(n) : StatedFee{});
    for (std::size_t n = 0; n < matching.suggestions.size(); ++n) {
      const auto group = matching.suggestions[n];
      if (suggested.erase(ids_text(in_.lines.items, group.lines) +
                          ids_text(in_.entries.items, group.entries)) == 0)
        write_match(rows, group, MatchState::suggested);
    }
    rows.flush();
    Ids outdated;
    for (const auto& [items, id] : suggested) outdated.push_back(id);
    work_.run("delete from reconciliation_matches where id = any($1::bigint[])", array_text(outdated));
  }

  void write_open(bool lines, const std::vector<OpenItem>& items, const std::vector<ItemStanding>& standings,
                  const Ids& open_before) {
    Ids matched;
    CopyIn rows(work_.handle(), "reconciliation_open_items(account_id, is_line, id)");
    for (std::size_t place = 0; place < items.size(); ++place) {
      const bool was_open = std::binary_search(open_before.begin(), open_before.end(), items[place].id);
      const bool is_open = standings[place] != ItemStanding::matched;
      if (was_open && !is_open) matched.push_back(items[place].id);
      if (is_open && !was_open) rows.text(id_).text(lines ? "t" : "f").number(items[place].id).end_row();
    }
    rows.flush();
    work_.run(
        "delete from reconciliation_open_items where account_id = $1 and is_line = $2 "
        "and id in (select unnest($3::bigint[]))",
        id_, lines, array_text(matched));
  }

  StatementWork& work_;
  const Account& account_;
  const std::string id_;
  const ReconciliationRule& rule_;
  MatchInput in_;
  StatementFees fees_{work_, account_, rule_.prices};
  // By the places of the items. The first two are filled only if a line includes a fee.
  Ids statements_of_lines_;
  std::vector<std::pair<SettlementId, std::int64_t>> priced_entries_;  // a payment, and its price
  std::map<std::uint32_t, std::int64_t> fee_groups_of_entries_;
  /// Unless it is 0, the balances that the books are compared with are those of evidence alone.
  DayNumber last_day_of_evidence_ = 0;
  // Versions of the account: the range that is compared now, and the one that was before.
  std::int64_t first_version_ = 0, last_version_ = 0, known_first_ = 0, known_last_ = 0;
  Ids open_lines_, open_entries_;                         // before this comparison
  std::unordered_map<std::string, std::uint32_t> files_;  // by job
  std::vector<std::pair<std::uint32_t, SettlementId>> adjustments_;
  std::map<std::int64_t, std::int64_t> replaced_;                      // by the entry that has taken it back
  std::unordered_map<std::int64_t, std::string> references_of_files_;  // by the line that is their sum
};
}  // namespace

std::optional<Leftovers> compare_account(StatementWork& work, const Account& account,
                                         const ReconciliationRule& rule) {
  return Comparison(work, account, rule).run();
}
}  // namespace settled
