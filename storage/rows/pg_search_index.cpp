#include "storage/rows/pg_search_index.hpp"

#include "storage/rows/pg_filter.hpp"

#include <fmt/format.h>
#include <pqxx/pqxx>

namespace settled {
namespace {
constexpr std::pair<Searched, const char*> searched_values[] = {
    {Searched::amount, "amount"},
    {Searched::reference, "left(reference, 16)"},  // MT940 has no more of it
    {Searched::bank_reference, "nullif(bank_reference, '')"},
    {Searched::bank_reference, "nullif(provider_reference, '')"},
    {Searched::trace_id, "trace_id"},
    {Searched::payer, "from_bank"},
    {Searched::payer, "'+' || payer_msisdn"},
    {Searched::payee, "to_bank"},
    {Searched::payee, "'+' || payee_msisdn"},
    {Searched::payee, "payee_party"},
    {Searched::currency, "currency"},
    {Searched::connector, "connector"},
    {Searched::caller, "caller"},
    {Searched::flow, "flow"},
    {Searched::account, "own_account"},
    {Searched::owner, "nullif(owner, '')"},
    {Searched::owner, "nullif(payee_owner, '')"},
    {Searched::unpaid, "status in ('FAILED', 'ROLLED_BACK') or compensated_by is not null"},
    {Searched::day_ended, "finalized_at::date - 'epoch'::date"}};

std::string array_of_terms(const auto& terms) {
  std::string list;
  for (const auto& [field, value] : terms)
    list += fmt::format("{}search_term({}, ({})::text)", list.empty() ? "" : ", ", static_cast<int>(field),
                        value);
  return "array[" + list + ']';
}

constexpr std::int64_t terms_of_range_max = 62;

constexpr const char* indexed_until = R"(
  select coalesce(last_seq, 0) as seq, coalesce(last_settlement, first_id_at('epoch')) as id
  from (select) one left join (select * from seals where sealed_at is not null order by number desc limit 1) newest on true)";
}  // namespace

// A block is cut again if one of its settlements has an event in the period. After a clock was set back, that
// may be a new one.
void index_period(pqxx::transaction_base& tx, int number) {
  const auto ranges = tx.exec_params1(R"(
    with period as (
      select coalesce(before.last_seq, 0) as after_seq, s.last_seq, coalesce(before.last_settlement, first_id_at('epoch')) as after_id,
             s.last_settlement as last_id
      from seals s left join seals before on before.number = s.number - 1 where s.number = $1),
    changed as (
      select distinct subject from period p, lateral (
        select subject from events where stream = 0 and seq > p.after_seq and seq <= p.last_seq and subject <= p.after_id
                                     and kind like 'settlement%' offset 0) e),
    outdated as (
      delete from search_blocks where last_id = any(array(
        select (select last_id from search_blocks where last_id >= subject order by last_id limit 1) from changed))
      returning last_id)
    select array_agg(after_id), array_agg(last_id) from (
      select coalesce((select last_id from search_blocks where last_id < ends.last_id order by last_id desc limit 1), first_id_at('epoch')), last_id
      from (table outdated union select last_id from period where not exists (select from search_blocks where last_id = period.last_id)) ends
    ) ranges(after_id, last_id))",
                                      number);
  tx.exec_params(fmt::format(R"(
    insert into search_blocks
    select b.*, array(select distinct term from (select unnest({}) from settlement_transactions where id > b.after_id and id <= b.last_id) t(term)
                      where term is not null)
    from unnest($1::uuid[], $2::uuid[]) r(after_id, last_id), lateral (
      select lag(id, 1, r.after_id) over (order by id) as after_id, id as last_id
      from (select id from (select id, row_number() over (order by id) as n from settlement_transactions
                            where id > r.after_id and id < r.last_id) numbered where n % 64 = 0
            union all select r.last_id) ends) b)",
                             array_of_terms(searched_values)),
                 ranges[0].as<std::string>("{}"), ranges[1].as<std::string>("{}"));
}

void SearchTerms::any_of(std::vector<Term> terms) {
  if (!terms.empty()) terms_.push_back(std::move(terms));
}

void SearchTerms::add(Searched field, const std::string& value) {
  if (!value.empty()) any_of({{field, value}});
}

void SearchTerms::any_flow(const std::vector<Flow>& flows) {
  std::vector<Term> terms(flows.size());
  std::ranges::transform(flows, terms.begin(), [](Flow flow) {
    return Term{Searched::flow, std::string(to_string(flow))};
  });
  any_of(std::move(terms));
}

void SearchTerms::any_amount(const AmountRange& range) {
  std::vector<Term> terms;
  for (int exponent = 0; exponent < AmountRange::exponents; ++exponent) {
    const auto& limits = range.of(exponent);
    if (limits.least < limits.most) return;
    if (limits.least == limits.most) terms.push_back({Searched::amount, std::to_string(limits.least)});
  }
  any_of(std::move(terms));
}

void SearchTerms::ended_within(const TimeRange& time) {
  constexpr Micros day = micros(std::chrono::days(1));
  const auto first = time.from / day, last = (time.to != 0 ? time.to - 1 : wall_time() + day) / day;
  if (last - first >= terms_of_range_max) return;
  std::vector<Term> terms;
  for (auto one = first; one <= last; ++one) terms.push_back({Searched::day_ended, std::to_string(one)});
  any_of(std::move(terms));
}

void SearchTerms::within(const TimeRange& created, const Uuid& before) {
  const auto up_to_first_block_with = [&](const std::string& condition) {
    bounds_ += " and last_id <= coalesce((select last_id from search_blocks where " + condition +
               " order by last_id limit 1), 'ffffffff-ffff-ffff-ffff-ffffffffffff')";
  };
  bounds_ += " and " + ids_around("last_id", {.from = created.from});
  if (created.to != 0) up_to_first_block_with("not (" + ids_around("last_id", {.to = created.to}) + ')');
  if (before) up_to_first_block_with("last_id >= '" + to_string(before) + '\'');
}

// The server reads the parts of a `union all` in their order, and stops at the limit. So a frequent term ends
// among the recent blocks, and only a rare one gets to the GIN index, which must return all its blocks.
std::string SearchTerms::newest(pqxx::transaction_base& tx, const char* name, const std::string& condition,
                                std::int64_t most) const {
  const auto matching = fmt::format("select id from settlement_transactions {} where {}", name, condition);
  if (terms_.empty()) return fmt::format("{} order by id desc limit {}", matching, most);
  const auto until =
      tx.exec1(std::string("set local enable_seqscan = off; set local max_parallel_workers_per_gather = 0;") +
               indexed_until);
  std::string terms;
  for (auto any : terms_) {
    for (Term& term : any)
      term.value =
          term.field == Searched::reference ? "left(" + tx.quote(term.value) + ", 16)" : tx.quote(term.value);
    terms += " and terms && " + array_of_terms(any);
  }
  using fmt::arg;
  return fmt::format(R"(
    with recent as (select * from search_blocks where last_id <= '{id}' {bounds} order by last_id desc limit 500),
    blocks as (
      select after_id, last_id from recent where true {terms}
      union all (select * from (select after_id, last_id from search_blocks where true {terms} offset 0) found
                 where last_id < (select last_id from recent offset 499) {bounds} order by last_id desc)),
    in_blocks as (
      select id from (table blocks offset 0) b, lateral ({matching} and id > b.after_id and id <= b.last_id order by id desc) found limit {most}),
    changed as (
      select id from (select distinct subject from (select subject from events where stream = 0 and seq > {seq} and {seq} > 0 offset 0) unsealed
                      where subject <= '{id}') e, lateral ({matching} and id = e.subject offset 0) found)
    ({matching} and id > '{id}' order by id desc limit {most})
    union all (table in_blocks union table changed order by id desc) limit {most})",
                     arg("seq", until[0].c_str()), arg("id", until[1].c_str()), arg("terms", terms),
                     arg("bounds", bounds_), arg("matching", matching), arg("most", most));
}

std::string settlements_that_may_have(Searched field, const std::string& values) {
  return fmt::format(R"((
    with until as ({}),
    ranges as (
      select b.* from (select distinct search_term({}, value) as term from ({}) v(value)) t,
                      lateral (select after_id, last_id from search_blocks where terms && array[term] offset 0) b
      union select id, 'ffffffff-ffff-ffff-ffff-ffffffffffff' from until
      union select subject, subject from until u, lateral (select subject from events where stream = 0 and seq > u.seq offset 0) e where subject <= u.id)
    select s.* from ranges, lateral (select * from settlement_transactions where id between after_id and last_id offset 0) s offset 0))",
                     indexed_until, static_cast<int>(field), values);
}
}  // namespace settled
