#include "storage/statements/pg_hand_bookings.hpp"

#include "storage/statements/pg_items.hpp"
#include "storage/statements/pg_undecided.hpp"

#include <fmt/format.h>

namespace settled {
namespace {
/// The account that has got the difference of the closed break `b`, at once or out of suspense, as text.
std::string bearer_sql() {
  return fmt::format(R"(coalesce(
      (select type_id('acc', account_id) from journal_entries where caller = 'settled' and idem_key = 'owner of ' || type_id('brk', b.id)), {}))",
                     booked_to("b"));
}

void add_hand_booking(HandBookings& all, std::string_view reference, HandBooking booking) {
  auto bare = bare_reference(reference);
  if (bare.starts_with("ST") && bare.size() == reference_text({}).size()) bare.resize(short_reference_size);
  if (!bare.empty()) all.emplace(std::move(bare), std::move(booking));
}

/// Without a sum of several payments, and without a booking that was taken back with its file.
void read_closed_lines(pqxx::transaction_base& tx, HandBookings& all) {
  const auto query = fmt::format(R"(
      select distinct b.id, j.id as journal, b.account_id, b.posting, b.in_suspense <> 0 as in_suspense, {} as bearer,
             unnest(string_to_array(l.keys, ' ')) as reference
      from (select *, substring(item from '^line (\d+)')::bigint as line from breaks
            where kind = 'unknown_to_us' and state = 'closed' and closed_by <> 'settled' and settlement_id is null) b
      join journal_entries j on j.caller = 'settled' and j.idem_key = b.item || ' of ' || type_id('brk', b.id)
      join bank_statement_lines l on l.id = any(b.line || array(select line from bank_statement_repeats where first = b.line))
      where not (l.ours and strpos(l.keys, ' ') > 0)
        and not exists (select from breaks back where back.account_id = b.account_id and back.state = 'closed' and back.closed_by <> 'settled'
                          and back.posting = -b.posting and back.item = 'entry ' || entry_of(b.account_id, j.id, j.at)))",
                                 bearer_sql());
  for (const auto& row : tx.exec(query)) {
    const auto amount = number_in(row["posting"]);
    HandBooking booking{.journal = {uuid_in(row["journal"])},
                        .postings = {{{uuid_in(row["account_id"])}, amount}},
                        .closed = {uuid_in(row["id"])},
                        .in_suspense = row["in_suspense"].as<bool>()};
    if (const auto bearer = AccountId::from(row["bearer"].c_str()); bearer && !booking.in_suspense)
      booking.postings.push_back({*bearer, -amount});
    add_hand_booking(all, row["reference"].c_str(), std::move(booking));
  }
}

void read_fundings_and_entries(pqxx::transaction_base& tx, HandBookings& all) {
  constexpr const char* query = R"(
      with restore as (select max(since) as at from restored_accounts)
      select j.id, j.reference, posted.account_id, posted.amount
      from restore join journal_entries j on j.id between first_id_at(restore.at - interval '7 days') and first_id_at(restore.at + interval '31 days'),
           lateral (select account_id, amount from manual_lines where journal_id = j.id
                    union all
                    select unnest(array[funded.id, clearing.id]), unnest(array[-j.amount, j.amount])
                    from accounts funded, (select id from accounts where kind = 'clearing' and bank = '' and currency = j.currency) clearing
                    where j.kind = 'funding' and j.caller <> 'settled' and funded.id = j.account_id and funded.kind = 'wallet') posted
      join accounts a on a.id = posted.account_id and a.kind <> 'suspense'
      where j.reference <> '' order by a.kind in ('nostro','treasury') desc, a.kind = 'wallet' desc)";
  std::map<std::pair<JournalId, std::string>, std::vector<Posting>> journals;
  for (const auto& row : tx.exec(query))
    journals[{{uuid_in(row[0])}, row[1].c_str()}].push_back({{uuid_in(row[2])}, number_in(row[3])});
  for (auto& [name, posted] : journals) add_hand_booking(all, name.second, {name.first, std::move(posted)});
}
}  // namespace

HandBookings read_hand_bookings(pqxx::transaction_base& tx) {
  HandBookings all;
  read_closed_lines(tx, all);
  read_fundings_and_entries(tx, all);
  return all;
}

void name_bearers_of_gaps(pqxx::transaction_base& tx, AccountId ours, Leftovers& left) {
  const auto query = fmt::format(R"(
      select {} from breaks b where account_id = $1 and item ~ '^(gap|opening)' and posting = -$2::bigint and closed_by <> 'settled'
        and closed_at > (select since from restored_accounts where account_id = $1) order by id desc limit 1)",
                                 bearer_sql());
  for (LeftItem& item : left.items)
    if (item.name.of == ItemName::Of::gap || item.was_opening)
      for (const auto& row : tx.exec_params(query, to_string(ours.uuid), item.amount))
        item.beneficiary.account = AccountId::from(row[0].c_str()).value_or(AccountId{});
}

}  // namespace settled
