#include "storage/rows/pg_facts.hpp"

#include "storage/pg/pg_columns.hpp"
#include "storage/pg/pg_parameters.hpp"
#include "storage/pg/pg_results.hpp"

#include <fmt/format.h>

namespace settled {
namespace {
// Lines are read where they are, so a file that is withdrawn, accepted or contradicted needs no second list.
// Of a line and its repeats, one speaks. A credit moves money by itself only if it is evidence, gives the
// reason of a return, and is of a payment that has left in a file.
constexpr const char* facts_of_payments = R"(
  select s.id, f.* from unnest($1::uuid[]) wanted(id),
    lateral (select * from settlement_transactions where id = wanted.id offset 0) s,
    lateral (
      select kind, channel, amount, bank_id, message, code, certain, journal_id, account_id, at, n
      from payment_facts where settlement_id = s.id
    union all
      -- Debits that people have booked by themselves: one of another amount, and that of a payment which a restored backup had
      -- lost or never sent. If that was sent again to another bank, no line of its own account shows the debit.
      select told.kind, told.channel, told.amount, '', '', b.code, true, told.journal,
             case when j.booked_as = 'owner' then j.account_id else a.id end, j.at, 0
      from (select b.id, b.posting, b.account_id, 'set_aside', '' from unknown_references u
            join breaks b on b.kind = 'unknown_to_us' and b.state = 'closed' and b.posting < 0 and left(b.reference, 16) = u.reference
                         and (b.settlement_id is null or b.account_id <> s.credit_account)
            where u.reference = left(s.reference, 16) and not exists (  -- the sum of several payments
              select from bank_statement_lines where b.item_kind = 'line' and id = b.item_id and keys ~ '^ST\w+ ST' and b.posting <> -s.amount)
          union all
            select id, posting, account_id, case kind when 'amount_differs' then 'differed' else 'set_aside' end, kind
            from breaks where settlement_id = s.id and state = 'closed' and account_id = s.credit_account
              and (kind = 'amount_differs' or kind = 'unknown_to_us' and (posting <> -s.amount or s.status = 'FAILED')
                                              and (s.status <> 'COMPLETED' or opened_at < s.finalized_at))
              and exists (select from bank_statement_lines where item_kind = 'line' and id = item_id and minor < 0)
           ) b(id, posting, account_id, fact, code),
        lateral (select * from journal_entries where for_break = b.id and booked_as in ('break', 'owner') order by at desc limit 1) j
        left join lateral (select a.id from records r join accounts a on type_id('acc', a.id) = r.value::json ->> 'book_to'
                           where r.kind = 'break_closing' and r.name = type_id('brk', b.id) and r.state = 'in_force'
                           order by r.version desc limit 1) a on true,
        lateral (select b.fact, 'people', b.posting, j.id union all
                 select 'debited', 'statement', -b.posting, null where b.account_id <> s.credit_account)
          told(kind, channel, amount, journal)
    union all
      select case when said.minor > 0 or l.takes_back then 'returned' else 'debited' end,
             case when b.final or exists (select from bank_statement_repeats r join bank_statements t on t.id = r.statement_id
                                          where r.first = own.line and t.final offset 0) then 'statement' else 'advice' end,
             case when said.minor > s.amount  -- the bank may give back a debit with the charges that it has stated in it
                  then said.minor - coalesce((select (l.charges * b.scale)::bigint from bank_statement_lines l
                                              where {0} and l.minor = -said.minor and l.charges > 0 limit 1), 0)
                  when said.minor > 0 or l.takes_back then said.minor
                  else -said.minor - case when said.is_part then 0 else least(coalesce(l.charges * b.scale, 0), -said.minor)::bigint end end,
             'line ' || own.line, '', left(said.reason, 35),
             raw.standing = 'evidence' and (said.minor < 0 or said.reason <> '' and exists (
               select from bank_file_payments p where p.reference = s.reference collate "C" offset 0)),
             null, null, raw.imported_at, 0
      from (select id, minor, return_reason, false, false from (
              select * from bank_statement_lines l where {0}
              union all
              select * from bank_statement_lines l
              where takes_back and not ours and minor between 1 and s.amount and bank_reference = nullif(s.bank_reference, '')) l
            where not exists (select from bank_statement_parts p where p.line = l.id offset 0)
          union all
            select line, minor, return_reason, true, entry is not null from bank_statement_parts p
            where settlement_id = s.id and minor is not null and (entry is null or exists (
              select from reconciliation_matches m where m.lines[1] = p.line and state = 'matched' and p.entry = any(m.entries) offset 0))
           ) said(line, minor, reason, is_part, is_matched),
        lateral (select * from bank_statement_lines where id = said.line offset 0) l,
        lateral (select * from bank_statements where id = l.statement_id offset 0) b,
        lateral (select * from bank_statements_raw where id = b.file_id offset 0) raw,
        lateral (select coalesce((select first from bank_statement_repeats where line = l.id), l.id)) own(line)
      where l.minor is not null and b.account_id = s.credit_account and b.stage <> 'apart'
        and (not l.charge or said.is_part or -l.minor >= s.amount and l.charges is distinct from -l.amount)
        and (said.is_matched or l.id = coalesce((select line from bank_statement_repeats where first = own.line and speaks), own.line))
    ) f
  order by s.id, f.at, f.n)";
}  // namespace

std::string ids_text(std::span<const SettlementId> ids) {
  std::string text = "{";
  for (const SettlementId id : ids) text += (text.size() > 1 ? "," : "") + to_string(id.uuid);
  return text + '}';
}

std::map<SettlementId, std::vector<PaymentFact>> read_facts(pqxx::transaction_base& tx,
                                                            std::span<const SettlementId> payments,
                                                            const std::string& tables) {
  static const std::string query = fmt::format(facts_of_payments, line_names_payment);
  std::map<SettlementId, std::vector<PaymentFact>> found;
  if (payments.empty()) return found;
  for (const auto& row :
       tx.exec_params(tables.empty() ? query : "with " + tables + query, ids_text(payments)))
    found[{uuid_in(row["id"])}].push_back({.kind = fact_kind_from(row["kind"].c_str()).value(),
                                           .channel = fact_channel_from(row["channel"].c_str()).value(),
                                           .amount = row["amount"].as<std::int64_t>(),
                                           .bank_id = row["bank_id"].c_str(),
                                           .message = row["message"].c_str(),
                                           .code = row["code"].c_str(),
                                           .certain = row["certain"].as<bool>(),
                                           .journal = {uuid_in(row["journal_id"])},
                                           .account = {uuid_in(row["account_id"])},
                                           .at = micros_from(row["at"].c_str())});
  return found;
}

void insert_fact(pqxx::transaction_base& tx, SettlementId payment, const PaymentFact& fact) {
  tx.exec_params0(
      "insert into payment_facts(settlement_id, kind, channel, amount, bank_id, message, code, certain, "
      "journal_id, account_id, at) values ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, " +
          time_param(11) + ')',
      to_string(payment.uuid), std::string(to_string(fact.kind)), std::string(to_string(fact.channel)),
      fact.amount, fact.bank_id, fact.message, fact.code, fact.certain, or_null(fact.journal.uuid),
      or_null(fact.account.uuid), fact.at);
}

}  // namespace settled
