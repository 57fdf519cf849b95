#include "storage/statements/pg_fees.hpp"

#include "storage/pg/pg_copy.hpp"
#include "storage/rows/pg_facts.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace settled {
namespace {
constexpr const char* groups_with_files = R"(
    statement_fees g join bank_statements s on s.id = g.statement_id join bank_statements_raw f on f.id = s.file_id
    where g.account_id = $1 and g.unbooked <> 0)";

/// A statement may be taken back after people have booked its fees. If evidence then states the same sum for
/// that day, the booking stands for these fees.
void give_bookings_to_equal_fees(StatementWork& work, std::vector<UnbookedFees>& all) {
  for (UnbookedFees& booked : all) {
    if (booked.agreed || booked.amount >= 0) continue;
    const auto stated = std::ranges::find_if(all, [&](const UnbookedFees& one) {
      return !one.agreed && one.evidence && one.bookings == 0 && one.day == booked.day &&
             one.amount == -booked.amount;
    });
    if (stated == all.end()) continue;
    work.run(R"(
        with stated as (delete from statement_fees where id = $2 returning *),
        moved as (update reconciliation_matches m set fee_group = $1 from stated
                  where m.account_id = stated.account_id and fee is not null and fee_group = $2)
        update statement_fees g set statement_id = stated.statement_id, unbooked = 0, fees = g.fees + stated.fees,
                                    unnamed = g.unnamed + stated.unnamed
        from stated where g.id = $1)",
             booked.id, stated->id);
    booked.amount = stated->amount = 0;
  }
  std::erase_if(all, [](const UnbookedFees& one) { return one.amount == 0; });
}
}  // namespace

void StatementFees::reopen_unaccepted() {
  for (const auto& row : work_.run(
           fmt::format("select g.id, s.first_day from {} and g.bookings = 0 and f.standing <> 'evidence'",
                       groups_with_files),
           id_))
    work_.run(reopening("delete from reconciliation_matches",
                        "account_id = $1 and fee is not null and fee_group = $2 and last_day >= $3::date"),
              id_, number_in(row[0]), std::string(row[1].c_str()));
}

std::int64_t StatementFees::price_of(SettlementId payment, std::string_view connector, std::string_view bank,
                                     std::int64_t posting) const {
  return prices_.fee_for(
      {connector, bank, posting > 0, {std::abs(posting), account_.currency}, time_of_id(payment.uuid)});
}

void StatementFees::mark_agreed(std::vector<StatedFee>& fees) {
  std::vector<SettlementId> payments;
  for (const StatedFee& fee : fees)
    if (fee.price > 0) payments.push_back(fee.payment);
  if (payments.empty()) return;
  std::map<SettlementId, std::int64_t> earlier;
  for (const auto& row : work_.run(fmt::format(R"(
         select fee_of, {} from reconciliation_matches
         where fee_of = any($1::uuid[]) and state = 'matched' group by 1)",
                                               bounded("sum(fee)")),
                                   ids_text(payments)))
    earlier.emplace(SettlementId{uuid_in(row[0])}, number_in(row[1]));
  mark_agreed_fees(fees, std::move(earlier));
}

std::int64_t StatementFees::open_group(std::int64_t statement, bool agreed) {
  return number_in(
      work_.one("select max(id) from statement_fees where statement_id = $1 and agreed = $2 and bookings = 0",
                statement, agreed)[0]);
}

void StatementFees::add_to_groups(std::span<StatedFee> fees) {
  std::map<std::pair<std::int64_t, bool>, UnbookedFees> groups;  // by statement, and whether they are agreed
  for (StatedFee& fee : fees) {
    UnbookedFees& group = groups[{fee.statement, fee.agreed}];
    if (group.id == 0) group.id = open_group(fee.statement, fee.agreed);
    if (group.id == 0)
      group.id = number_in(work_.one(
          "insert into statement_fees(account_id, statement_id, agreed) values ($1, $2, $3) returning id",
          id_, fee.statement, fee.agreed)[0]);
    fee.group = group.id;
    ++group.count;
    group.amount = must_add(group.amount, fee.amount);
    if (!fee.payment) group.unnamed += fee.amount;
  }
  for (const auto& [key, group] : groups)
    work_.run(
        "update statement_fees set fees = fees + $2, unbooked = unbooked + $3, unnamed = unnamed + $4 where "
        "id = $1",
        group.id, group.count, group.amount, group.unnamed);
}

void StatementFees::add(std::vector<StatedFee>& fees) {
  mark_agreed(fees);
  add_to_groups(fees);
}

void StatementFees::note_booking(std::int64_t group, std::int64_t posting) {
  work_.run("update statement_fees set unbooked = unbooked + $2, bookings = bookings + 1 where id = $1",
            group, posting);
}

void StatementFees::take_fee_lines(Leftovers& left,
                                   const std::set<std::pair<std::int64_t, std::int64_t>>& barred) {
  std::vector<const LeftItem*> lines;
  std::vector<std::int64_t> ids;
  for (const LeftItem& item : left.items)
    if (is_only_a_fee(item) && -item.amount <= stated_fee_max && !barred.contains({item.name.id, 0})) {
      lines.push_back(&item);
      ids.push_back(item.name.id);
    }
  if (lines.empty()) return;

  std::vector<StatedFee> fees;
  for (const auto& row : work_.run(fmt::format(R"(
         select v.statement_id, s.connector, case s.kind when 'collection' then s.from_bank else s.to_bank end
         {} left join lateral (select * from settlement_transactions where id = i.settlement_id offset 0) s on true
         order by i.id)",
                                               best_lines_of(asked_lines_sql)),
                                   id_, array_text(ids))) {
    const LeftItem& line = *lines.at(fees.size());
    StatedFee& fee = fees.emplace_back(StatedFee{number_in(row[0]), -line.amount});
    if (line.payment.posting == 0) continue;
    fee.payment = line.payment.id;
    if (line.payment.status != Status::FAILED && line.payment.status != Status::ROLLED_BACK)
      fee.price = price_of(fee.payment, row[1].c_str(), row[2].c_str(), line.payment.posting);
  }
  mark_agreed(fees);

  // A statement's only fee without a price keeps a break of its own, which names its line.
  std::map<std::int64_t, int> others;
  for (const StatedFee& fee : fees) others[fee.statement] += fee.agreed ? 0 : 1;
  std::vector<StatedFee> taken;
  std::vector<DayNumber> days;
  ids.clear();
  for (std::size_t n = 0; n < fees.size(); ++n) {
    if (!fees[n].agreed && others.at(fees[n].statement) == 1 && open_group(fees[n].statement, false) == 0)
      continue;
    taken.push_back(fees[n]);
    ids.push_back(lines[n]->name.id);
    days.push_back(lines[n]->day);
  }
  add_to_groups(taken);

  CopyIn rows(work_.handle(), matches_to_copy);
  for (std::size_t n = 0; n < taken.size(); ++n) {
    const auto day = day_text(days[n]);
    rows.text(id_).number(0).text(day).text(day).text("matched").text(to_string(MatchReason::fees));
    rows.text(array_text({&ids[n], 1})).text("{}").number(taken[n].amount).number(taken[n].group);
    rows.text_or_null(taken[n].payment ? to_string(taken[n].payment.uuid) : "").end_row();
  }
  rows.flush();
  work_.run(
      "delete from reconciliation_open_items where account_id = $1 and is_line and id = any($2::bigint[])",
      id_, array_text(ids));
  std::erase_if(left.items, [&](const LeftItem& item) {
    return item.name.of == ItemName::Of::line && std::ranges::binary_search(ids, item.name.id);
  });
}

std::vector<UnbookedFees> StatementFees::unbooked() {
  std::vector<UnbookedFees> all;
  for (const auto& row : work_.run(
           fmt::format("select g.*, {} as day, f.standing = 'evidence' as evidence from {} order by g.id",
                       day_number("s.last_day"), groups_with_files),
           id_))
    all.push_back({.id = number_in(row["id"]),
                   .amount = number_in(row["unbooked"]),
                   .count = number_in(row["fees"]),
                   .bookings = number_in(row["bookings"]),
                   .unnamed = number_in(row["unnamed"]),
                   .day = row["day"].as<DayNumber>(),
                   .agreed = row["agreed"].as<bool>(),
                   .evidence = row["evidence"].as<bool>()});
  give_bookings_to_equal_fees(work_, all);
  return all;
}

std::int64_t read_unbooked_fees(pqxx::transaction_base& tx, AccountId account, const std::string& day) {
  const auto query = fmt::format(R"(
      select (select {} from statement_fees where account_id = $1 and unbooked <> 0)
           - (select {} from reconciliation_matches
              where account_id = $1 and fee is not null and last_day > $2::date and state = 'matched'))",
                                 bounded("sum(unbooked)"), bounded("sum(fee)"));
  return number_in(tx.exec_params1(query, to_string(account.uuid), day)[0]);
}

}  // namespace settled
