#include "storage/read/pg_settlement_search.hpp"

#include "domain/bank.hpp"
#include "storage/rows/pg_facts.hpp"
#include "storage/rows/pg_filter.hpp"
#include "storage/rows/pg_flows.hpp"
#include "storage/rows/pg_kept_sums.hpp"
#include "storage/rows/pg_search_index.hpp"
#include "storage/rows/pg_settlement_row.hpp"
#include "storage/rows/pg_sums.hpp"

#include <fmt/format.h>
#include <pqxx/pqxx>

#include <chrono>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace settled {
namespace {
/// What a row must have, as SQL, and the values of its parameters.
class Conditions {
 public:
  /// `wallets`: the ids of those that have the question's phone number.
  explicit Conditions(const ListSettlements& q, std::vector<std::string> wallets = {});

  const std::string& all() const { return all_; }
  /// A table with the newest of those that match, and its order. It may set how the server plans the rest of
  /// the transaction.
  std::string newest(pqxx::transaction_base& tx, std::int64_t most) const;

  std::string parameter(std::string value) {
    values_.push_back(std::move(value));
    return '$' + std::to_string(values_.size());
  }
  pqxx::result run(pqxx::transaction_base& tx, const std::string& sql) const {
    return tx.exec_params(sql, pqxx::prepare::make_dynamic_params(values_));
  }

 private:
  void add(const std::string& condition) { all_ += " and " + condition; }
  /// An empty value is no condition.
  void equal(const char* column, Searched field, const std::string& value) {
    if (value.empty()) return;
    add(std::string(column) + " = " + parameter(value));
    terms_.add(field, value);
  }
  void of_parties(const ListSettlements& q);
  void of_times(const ListSettlements& q);
  void of_orders(std::optional<PaymentOutcome> outcome);
  void of_amount(const AmountRange& range, const std::string& currency);
  void of_bank(const std::string& bank);
  /// What follows a column that must have this bank, in either spelling.
  std::string is_bank(const std::string& bank) {
    const auto value = parameter(bank), second = other_spelling(bank);
    return second == bank ? " = " + value : " in (" + value + ", " + parameter(second) + ')';
  }

  std::string source_;  // the few rows that can match; empty: any settlement can
  std::vector<std::string> values_, wallets_;
  std::string all_ = "true";
  SearchTerms terms_;
};

/// Orders that ended unpaid. Also those that we booked, that the bank denied, and whose money went back: they
/// stay COMPLETED. With `or`, the server would read all settlements.
constexpr const char* unpaid_orders = R"((
  select * from settlement_transactions where status in ('FAILED', 'ROLLED_BACK')
  union all
  select * from settlement_transactions where compensated_by is not null
    and id = any(array(select settlement_id from breaks where kind = 'late_refusal'))) settlement_transactions)";

/// A retry has the key that is made of an earlier attempt's id.
constexpr const char* is_a_retry = R"(first_try is not null and idem_key in (
  select 'retry-' || type_id('set', settlement_transactions.first_try)
  union all
  select 'retry-' || type_id('set', earlier.id) from settlement_transactions earlier
  where earlier.first_try = settlement_transactions.first_try))";
constexpr const char* later_attempts =
    "(select * from settlement_transactions where first_try is not null offset 0) settlement_transactions";

// An order is still owed unless one of these two finds something. `offset 0` makes the server look up each
// order in the index. As a join, it might read all settlements.
const std::string same_order_later = R"(
    (select later.id from settlement_transactions later
    where settlement_transactions.flow = 'disbursement' and later.id > settlement_transactions.id
      and later.first_try = coalesce(settlement_transactions.first_try, settlement_transactions.id) offset 0)
    union all
    (select later.id from settlement_transactions later
    where settlement_transactions.obligation_id <> ''
      and hashtextextended(later.obligation_id, 0) = hashtextextended(settlement_transactions.obligation_id, 0)
      and (later.obligation_id, later.from_bank, later.to_bank, later.amount, later.currency)
        = (settlement_transactions.obligation_id, settlement_transactions.from_bank,
           settlement_transactions.to_bank, settlement_transactions.amount, settlement_transactions.currency)
      and later.created_at > settlement_transactions.finalized_at offset 0))";
const std::string netted_later = R"(
    select from netted_obligations o join nettings n on n.id = o.netting_id,
      json_to_recordset(n.obligations::json) owed(id text, "from" text, amount text)
    where o.obligation_id = settlement_transactions.obligation_id and n.at >= settlement_transactions.created_at
      and o.from_bank = any(spellings(settlement_transactions.from_bank))
      and o.to_bank = any(spellings(settlement_transactions.to_bank))
      and (owed.id, owed."from", replace(owed.amount, '.', '')::bigint) = (o.obligation_id, o.from_bank, settlement_transactions.amount)
    offset 0)";
const std::string paid_after_the_end =
    "select settlement_id from breaks where state = 'open' and kind = 'late_success'";

Conditions::Conditions(const ListSettlements& q, std::vector<std::string> wallets)
    : wallets_(std::move(wallets)) {
  of_times(q);
  of_parties(q);
  of_amount(q.amount, q.currency);
  if (q.outcome && !q.as_ordered) add(has_outcome(*q.outcome));
  if (!q.status.empty()) add("status = any(" + parameter('{' + q.status + '}') + "::settlement_status[])");
  if (!q.failure_code.empty())
    add("status in ('FAILED', 'ROLLED_BACK') and failure_code = " + parameter(q.failure_code));
  if (q.in_doubt) add("status = 'CONFIRMING' and unknown_since is not null");
  if (!q.flows.empty()) add(flow_in(q.flows));
  terms_.any_flow(q.flows);
  if (q.outcome == PaymentOutcome::failed && !q.as_ordered) terms_.add(Searched::unpaid, "true");
  equal("currency", Searched::currency, q.currency);
  equal("caller", Searched::caller, q.caller);
  equal("connector", Searched::connector, q.connector);
  equal("reference", Searched::reference, q.reference);
  if (!q.bank_reference.empty())
    add(parameter(q.bank_reference) + " in (bank_reference, provider_reference)");
  terms_.add(Searched::bank_reference, q.bank_reference);
  equal("trace_id", Searched::trace_id, q.trace_id);
  // Open and unpaid orders have small indexes of their own.
  if (q.in_doubt || !q.failure_code.empty() || q.outcome == PaymentOutcome::pending ||
      q.outcome == PaymentOutcome::in_doubt ||
      (!q.status.empty() && q.status.find("COMPLETED") == std::string::npos))
    terms_ = {};
  if (q.as_ordered) of_orders(q.outcome);
  if (!q.obligation_id.empty()) {
    const auto same = has_obligation(parameter(q.obligation_id));
    add(same);
    source_ = "(select * from settlement_transactions where " + same + " offset 0) settlement_transactions";
  }
  if (q.is_retry) {
    add(is_a_retry);
    source_ = later_attempts;
  }
  if (q.still_owed) {
    source_ = unpaid_orders;
    add("failure_code is distinct from 'already_resolved'");  // it was paid before a restore
    add("not exists (" + same_order_later + ") and id not in (" + paid_after_the_end + ")");
    add("not exists (" + netted_later + ")");
  }
}

std::string Conditions::newest(pqxx::transaction_base& tx, std::int64_t most) const {
  if (source_.empty() && !terms_.empty())
    return fmt::format(
        "({}) found(its), lateral (select * from settlement_transactions where id = its offset 0) s order by "
        "id desc",
        terms_.newest(tx, "settlement_transactions", all_, most));
  return (source_.empty() ? "settlement_transactions" : source_) + " where " + all_ + " order by id desc";
}

void Conditions::of_orders(std::optional<PaymentOutcome> outcome) {
  add("(parent is null or " + flow_where([](const FlowRow& row) { return row.gives_back; }) + ')');
  if (!outcome) return;
  add('(' + has_outcome(*outcome) +
      " or exists (select from settlement_transactions next where next.parent = settlement_transactions.id "
      "offset 0))");
  if (outcome == PaymentOutcome::partial) terms_.any_flow({Flow::payout_slice});
  if (outcome == PaymentOutcome::failed) {
    std::vector<SearchTerms::Term> terms{{Searched::unpaid, "true"}};
    for (const FlowRow& row : flow_rows)
      if (row.if_paid)
        terms.push_back({Searched::flow, std::string(row.name)});  // a later leg may have failed
    terms_.any_of(std::move(terms));
  }
  if (has_ended(*outcome)) return;
  source_ = R"((
    with recursive up(id, parent) as (
      select id, parent from settlement_transactions where )" +
            has_outcome(*outcome) + R"(
      union select s.* from up, lateral (select id, parent from settlement_transactions where id = up.parent offset 0) s)
    select s.* from (table up order by id desc) up, lateral (select * from settlement_transactions where id = up.id offset 0) s) settlement_transactions)";
}

void Conditions::of_times(const ListSettlements& q) {
  if (q.before) add("id < " + parameter(to_string(q.before)) + "::uuid");
  add(ids_around("id", q.created));
  add(in_period("created_at", q.created));
  add(ids_around("id", {.to = q.finalized.to}));
  add(in_period("finalized_at", q.finalized));
  terms_.within(q.created, q.before);
  terms_.ended_within(q.finalized);
}

void Conditions::of_parties(const ListSettlements& q) {
  const auto party = [&](const std::string& column, const char* phone, Searched field,
                         const std::string& value) {
    if (value.empty()) return;
    terms_.any_of({{field, value}, {field, other_spelling(value)}});
    if (!q.by_phone) return add(column + is_bank(value));
    add('(' + column + " = " + parameter(value) + " or " + phone + " = " + parameter(value) + "::bigint)");
  };
  party("from_bank", "payer_msisdn", Searched::payer, q.from_bank);
  party("to_bank", "payee_msisdn", Searched::payee, q.to_bank);
  if (q.phone) {
    const auto number = q.phone.text();
    // A payment over an operator, or to a bank, names its wallet here by the account.
    std::vector<SearchTerms::Term> terms{{Searched::payer, number}, {Searched::payee, number}};
    for (const auto& id : wallets_) terms.push_back({Searched::account, id});
    add(fmt::format(
        "({} in (from_bank, to_bank) or {} in (payer_msisdn, payee_msisdn) or own_account = any('{{{}}}'))",
        parameter(number), q.phone.digits(), fmt::join(wallets_, ",")));
    terms_.any_of(std::move(terms));
  }
  of_bank(q.bank);
  if (q.as_ordered && !q.only_owner.empty()) {
    add(seen_by_participant(parameter(q.only_bank), parameter(q.only_owner)));
    const auto second = other_spelling(q.only_bank);
    return terms_.any_of({{Searched::owner, q.only_owner},
                          {Searched::payer, q.only_bank},
                          {Searched::payer, second},
                          {Searched::payee, q.only_bank},
                          {Searched::payee, second}});
  }
  of_bank(q.only_bank);
  if (q.only_owner.empty()) return;
  const auto owner = parameter(q.only_owner);
  add("(owner = " + owner + " or (payee_owner = " + owner + " and status = 'COMPLETED'))");
  terms_.add(Searched::owner, q.only_owner);
}

void Conditions::of_bank(const std::string& bank) {
  if (bank.empty()) return;
  const auto condition = is_bank(bank), second = other_spelling(bank);
  terms_.any_of({{Searched::payer, bank},
                 {Searched::payer, second},
                 {Searched::payee, bank},
                 {Searched::payee, second}});
  add("(from_bank" + condition + " or to_bank" + condition + ')');
}

/// The same text is another number of minor units for each number of decimals.
void Conditions::of_amount(const AmountRange& range, const std::string& currency) {
  if (!range.narrowed()) return;
  terms_.any_amount(range);
  const auto between = [&](int exponent) {
    const auto& limits = range.of(exponent);
    return "amount between " + std::to_string(limits.least) + " and " + std::to_string(limits.most);
  };
  if (const auto one = currency_from(currency)) return add(between(one->exponent()));
  std::string any;
  for (int exponent = 0; exponent < AmountRange::exponents; ++exponent) {
    if (range.of(exponent).least > range.of(exponent).most) continue;
    std::string codes;
    for (std::uint8_t i = 0; i < Currency::count(); ++i)
      if (const auto each = Currency::from_index(i); each.exponent() == exponent)
        codes.append(codes.empty() ? "'" : ", '").append(each.code()).append("'");
    if (!codes.empty())
      any += (any.empty() ? "(" : " or (") + between(exponent) + " and currency in (" + codes + "))";
  }
  add(any.empty() ? "false" : '(' + any + ')');
}

/// Nothing if the kept sums lack a column of these filters.
std::optional<GroupSums> from_kept_sums(pqxx::transaction_base& tx, const ListSettlements& q) {
  ListSettlements kept{
      .status = q.status, .currency = q.currency, .flows = q.flows, .connector = q.connector};
  const Conditions of_groups(kept);
  const bool by_end = q.finalized.from != 0 || q.finalized.to != 0;
  const TimeRange time = by_end ? (kept.finalized = q.finalized) : (kept.created = q.created);
  // Any other filter, also one that is added later, makes the two conditions differ.
  if (q.is_retry || Conditions(kept).all() != Conditions(q).all() || !sums_are_up_to_date(tx))
    return std::nullopt;
  return sums_of(of_groups.run(
      tx, fmt::format("select status::text, '', currency, sum(count), sum(amount), false from ({}) sums "
                      "where {} group by 1, 3 order by 3, 1",
                      sums_between(tx, by_end ? SumsBy::end : SumsBy::creation, time.from, time.to),
                      of_groups.all())));
}
}  // namespace

std::map<SettlementId, Aftermath> read_aftermaths(pqxx::transaction_base& tx,
                                                  std::span<const Settlement> settlements) {
  std::vector<SettlementId> ids;
  for (const Settlement& s : settlements)
    if (has_aftermath(s)) ids.push_back(s.id);
  std::map<SettlementId, Aftermath> found;
  if (ids.empty()) return found;
  static const std::string sql = R"(
      select id,
             exists (select from breaks where settlement_id = settlement_transactions.id and kind in ('late_success','no_verdict')),
             exists (select from breaks where settlement_id = settlement_transactions.id and kind = 'late_refusal'),
             coalesce(id in ()" + paid_after_the_end +
                                 R"(), false),
             exists (select from settlement_transactions next
                     where next.parent = settlement_transactions.id and next.finalized_at is null offset 0),
             (select id from ()" +
                                 same_order_later + R"() same order by id desc limit 1)
      from settlement_transactions where id = any($1::uuid[]))";
  const auto id_in = [](const pqxx::field& field) {
    return SettlementId{uuid_from(field.c_str()).value_or(Uuid{})};
  };
  for (const auto& row : tx.exec_params(sql, ids_text(ids)))
    found.emplace(id_in(row[0]), Aftermath{row[1].as<bool>(), row[2].as<bool>(), row[3].as<bool>(),
                                           row[4].as<bool>(), id_in(row[5])});
  const auto facts = read_facts(tx, ids);
  for (const Settlement& s : settlements)
    if (const auto of_it = facts.find(s.id); of_it != facts.end()) {
      const Position now = position_of(s, of_it->second, Reliance::with_lines);
      found[s.id].has_surplus = now.surplus > now.came_back;
    }
  return found;
}

SettlementPage search_settlements(pqxx::transaction_base& tx, const ListSettlements& q) {
  std::vector<std::string> wallets;
  if (q.phone)
    for (const auto& row :
         tx.exec_params("select id from accounts where kind = 'wallet' and msisdn = $1", q.phone.digits()))
      wallets.emplace_back(row[0].c_str());
  const Conditions wanted(q, std::move(wallets));
  SettlementPage page;
  const auto rows = wanted.run(tx, fmt::format("select {} from {} limit {}", settlement_columns,
                                               wanted.newest(tx, q.limit + 1), q.limit + 1));
  for (const auto& row : rows) {
    if (page.items.size() == static_cast<std::size_t>(q.limit)) {
      page.next = page.items.back().id.uuid;
      break;
    }
    page.items.push_back(settlement_from_row(row));
  }
  if (!q.with_aftermaths) return page;

  page.aftermaths = read_aftermaths(tx, page.items);
  return page;
}

GroupSums sum_settlements(pqxx::transaction_base& tx, const ListSettlements& q) {
  if (auto kept = from_kept_sums(tx, q)) return *std::move(kept);
  const Conditions wanted(q);
  return sums_of(wanted.run(tx, sum_up("status::text", "''", wanted.newest(tx, counted_max + 1))));
}
}  // namespace settled
