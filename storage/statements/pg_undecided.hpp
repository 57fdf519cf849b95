// Reads the evidence about a break of a statement (domain/reconciliation/break_evidence.hpp).
#pragma once
#include "domain/reconciliation/break_evidence.hpp"

#include <pqxx/transaction_base>

namespace settled {

/// The files that have come after the break `b`, and are not accepted. A file of later days has no part in
/// the balances of evidence.
inline constexpr const char* uploads_after_break = R"(
    select f.id from bank_statements_raw f join bank_statements s on s.file_id = f.id
    where f.standing in ('unconfirmed','faulty') and s.account_id = b.account_id and f.imported_at > b.opened_at
      and (b.item_kind in ('line', 'entry') or s.first_day <= all (
        select max(t.last_day) from bank_statements t join bank_statements_raw g on g.id = t.file_id
        where t.account_id = b.account_id and t.final and t.closing is not null and g.standing = 'evidence'
        having count(*) > 0)))";

/// Each item of the account $1 that is in a suggestion, with that match.
inline constexpr const char* suggested_items = R"(
    (select id, unnest(array(select 'line ' || unnest(lines)) || array(select 'entry ' || unnest(entries))) as item
     from reconciliation_matches where account_id = $1 and state = 'suggested') suggested)";

/// Where two people have booked the break with this alias. Null: they have not closed it.
std::string booked_to(std::string_view alias);

BreakEvidence read_break_evidence(pqxx::transaction_base& tx, AccountId ours, BreakId id);
CreditEvidence read_credit_evidence(pqxx::transaction_base& tx, BreakId id, AccountId owner);

}  // namespace settled
