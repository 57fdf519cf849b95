// What one client has said about a break of a statement, and two people have not decided yet. At level 2
// such a break neither ends by itself nor is booked: its money may stand in a second break.
#pragma once
#include "domain/ids.hpp"
#include "domain/refusal.hpp"

#include <pqxx/transaction_base>

#include <optional>

namespace settled {

/// The files that have come after the break `b`, and are not accepted. A file of later days has no part in
/// the balances of evidence.
inline constexpr const char* uploads_after_break = R"(
    select f.id from bank_statements_raw f join bank_statements s on s.file_id = f.id
    where f.standing in ('unconfirmed','faulty') and s.account_id = b.account_id and f.imported_at > b.opened_at
      and (b.item like 'line %' or b.item like 'entry %' or s.first_day <= all (
        select max(t.last_day) from bank_statements t join bank_statements_raw g on g.id = t.file_id
        where t.account_id = b.account_id and t.final and t.closing is not null and g.standing = 'evidence'
        having count(*) > 0)))";

/// Each item of the account $1 that is in a suggestion, with that match.
inline constexpr const char* suggested_items = R"(
    (select id, unnest(array(select 'line ' || unnest(lines)) || array(select 'entry ' || unnest(entries))) as item
     from reconciliation_matches where account_id = $1 and state = 'suggested') suggested)";

/// Where two people have booked the break with this alias. Null: they have not closed it.
std::string booked_to(std::string_view alias);

/// Names the file or the suggestion that people must decide before they book this break of the account.
std::optional<Refusal> read_undecided(pqxx::transaction_base& tx, AccountId ours, BreakId id);

/// Refuses to book a line or an entry while the comparison has not caught up with an entry or an own transfer
/// of its amount, or with its own payment.
std::optional<Refusal> read_booked_by_hand(pqxx::transaction_base& tx, BreakId id);

/// Refuses to give `owner` a credit that the bank has reversed, or that it has got by a file that was taken
/// back.
std::optional<Refusal> read_undone_credit(pqxx::transaction_base& tx, BreakId id, AccountId owner);

/// Refuses to give the credit of this break to `owner` if it may be one that two files tell: no balance
/// covers it yet, or the bank's balance lacks half of it or more, and no credit that is held back explains
/// that.
std::optional<Refusal> read_doubled_credit(pqxx::transaction_base& tx, BreakId id, AccountId owner);

}  // namespace settled
