#include "storage/read/pg_settlement_search.hpp"

#include "domain/bank.hpp"
#include "storage/rows/pg_filter.hpp"
#include "storage/rows/pg_flows.hpp"
#include "storage/rows/pg_settlement_row.hpp"
#include "storage/rows/pg_sums.hpp"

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
  explicit Conditions(const ListSettlements& q);

  /// The rows to which the conditions are applied, under the name settlement_transactions.
  const char* source() const { return source_; }
  /// An index has these in the order of the ids.
  const std::string& in_order() const { return in_order_; }
  const std::string& others() const { return others_; }
  std::string all() const { return in_order_ + " and " + others_; }
  /// The index settlement_search has one of the columns, and no smaller index has the rows.
  bool indexed() const { return indexed_; }
  /// About one obligation: an index of its own finds the few rows.
  bool about_one() const { return about_one_; }

  std::string parameter(std::string value) {
    values_.push_back(std::move(value));
    return '$' + std::to_string(values_.size());
  }
  pqxx::result run(pqxx::transaction_base& tx, const std::string& sql) const {
    return tx.exec_params(sql, pqxx::prepare::make_dynamic_params(values_));
  }

 private:
  void in_order(const std::string& condition) { in_order_ += " and " + condition; }
  void other(const std::string& condition) { others_ += " and " + condition; }
  /// An empty value is no condition.
  void equal(const char* column, const std::string& value) {
    if (!value.empty()) other(std::string(column) + " = " + parameter(value));
  }
  void of_amount(const AmountRange& range, const std::string& currency);
  void of_bank(const std::string& bank);
  /// What follows a column that must have this bank, in either spelling.
  std::string is_bank(const std::string& bank) {
    const auto value = parameter(bank), second = other_spelling(bank);
    return second == bank ? " = " + value : " in (" + value + ", " + parameter(second) + ')';
  }

  const char* source_ = "settlement_transactions";
  std::vector<std::string> values_;
  std::string in_order_ = "true", others_ = "true";
  bool indexed_ = false, about_one_ = false;
};

/// Orders that ended unpaid. Also those that we booked, that the bank denied, and whose money went back: they
/// stay COMPLETED. With `or`, the server would read all settlements.
constexpr const char* unpaid_orders = R"((
  select * from settlement_transactions where status in ('FAILED', 'ROLLED_BACK')
  union all
  select * from settlement_transactions where compensated_by is not null
    and id = any(array(select settlement_id from breaks where kind = 'late_refusal'))) settlement_transactions)";

/// A retry has a key made of the unpaid order's id, so the index of keys finds these few rows.
constexpr const char* retries =
    "(select * from settlement_transactions where idem_key like 'retry-set\\_%' offset 0) "
    "settlement_transactions";

// An order is still owed unless one of these two finds something. `offset 0` makes the server look up each
// order in the index. As a join, it might read all settlements.
const std::string same_order_later = R"(
    select later.id from settlement_transactions later
    where settlement_transactions.obligation_id <> ''
      and hashtextextended(later.obligation_id, 0) = hashtextextended(settlement_transactions.obligation_id, 0)
      and (later.obligation_id, later.from_bank, later.to_bank, later.amount, later.currency)
        = (settlement_transactions.obligation_id, settlement_transactions.from_bank,
           settlement_transactions.to_bank, settlement_transactions.amount, settlement_transactions.currency)
      and later.created_at > settlement_transactions.finalized_at offset 0)";
const std::string paid_after_the_end =
    "select settlement_id from breaks where state = 'open' and kind = 'late_success'";

Conditions::Conditions(const ListSettlements& q) {
  if (q.before) in_order("id < " + parameter(to_string(q.before)) + "::uuid");
  in_order(ids_around("id", q.created));
  other(in_period("created_at", q.created));
  if (q.outcome) in_order(has_outcome(*q.outcome));
  // Each of these three has an index that holds few rows.
  if (!q.status.empty())
    in_order("status = any(" + parameter('{' + q.status + '}') + "::settlement_status[])");
  if (!q.failure_code.empty()) in_order("status in ('FAILED', 'ROLLED_BACK')");
  if (q.in_doubt) in_order("status = 'CONFIRMING' and unknown_since is not null");

  about_one_ = !q.obligation_id.empty();
  indexed_ = !q.still_owed && !q.is_retry &&
             (!q.from_bank.empty() || !q.to_bank.empty() || !q.bank.empty() || !q.only_bank.empty() ||
              !q.currency.empty());
  if (about_one_) {
    const auto value = parameter(q.obligation_id);
    other("hashtextextended(obligation_id, 0) = hashtextextended(" + value +
          ", 0) and obligation_id = " + value);
  }
  const auto party = [&](const std::string& column, const char* phone, const std::string& value) {
    if (value.empty()) return;
    if (!q.by_phone) return other(column + is_bank(value));
    other('(' + column + " = " + parameter(value) + " or " + phone + " = " + parameter(value) + "::bigint)");
  };
  party("from_bank", "payer_msisdn", q.from_bank);
  party("to_bank", "payee_msisdn", q.to_bank);
  equal("currency", q.currency);
  of_bank(q.bank);
  of_bank(q.only_bank);
  if (!q.only_owner.empty()) {
    const auto owner = parameter(q.only_owner);
    in_order("(owner = " + owner + " or (payee_owner = " + owner + " and status = 'COMPLETED'))");
  }
  equal("caller", q.caller);
  equal("connector", q.connector);
  equal("failure_code", q.failure_code);
  equal("reference", q.reference);
  equal("bank_reference", q.bank_reference);
  equal("trace_id", q.trace_id);
  if (q.is_retry) source_ = retries;
  if (q.still_owed) {
    if (q.is_retry) other("idem_key like 'retry-set\\_%'");
    source_ = unpaid_orders;
    other("not exists (" + same_order_later + ") and id not in (" + paid_after_the_end + ")");
  }
  of_amount(q.amount, q.currency);
  other(in_period("finalized_at", q.finalized));
  if (!q.flows.empty()) other(flow_in(q.flows));
}

void Conditions::of_bank(const std::string& bank) {
  if (bank.empty()) return;
  const auto condition = is_bank(bank);
  other("(from_bank" + condition + " or to_bank" + condition + ')');
}

/// The same text is another number of minor units for each number of decimals.
void Conditions::of_amount(const AmountRange& range, const std::string& currency) {
  if (!range.narrowed()) return;
  const auto between = [&](int exponent) {
    const auto& limits = range.of(exponent);
    return "amount between " + std::to_string(limits.least) + " and " + std::to_string(limits.most);
  };
  if (const auto one = currency_from(currency)) return other(between(one->exponent()));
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
  other(any.empty() ? "false" : '(' + any + ')');
}

/// True if one of the newest settlements matches.
bool frequent(pqxx::transaction_base& tx, const Conditions& wanted) {
  const auto found = wanted.run(
      tx, "select exists (select from (select * from settlement_transactions where " + wanted.in_order() +
              " order by id desc limit 20000) settlement_transactions where " + wanted.others() + ')');
  return found[0][0].as<bool>();
}

/// The server cannot know which way is shorter. The orders of a busy bank are found at once by reading the
/// newest ones one by one. The orders of a bank with few orders, and those of one obligation, are found by
/// the index.
void choose_way(pqxx::transaction_base& tx, const Conditions& wanted) {
  if (!wanted.indexed() && !wanted.about_one()) return;
  const bool newest_first = !wanted.about_one() && frequent(tx, wanted);
  tx.exec0("set local enable_seqscan = off");
  tx.exec0(newest_first ? "set local enable_bitmapscan = off" : "set local enable_indexscan = off");
}
}  // namespace

void prepare_search(PgConnection& db, const ListSettlements& search, std::int64_t& known_pages) {
  const Conditions wanted(search);
  if (!wanted.indexed() || wanted.about_one()) return;
  try {
    pqxx::work tx(db);
    // A VACUUM of the table holds the same lock, and updates the index as well.
    tx.exec0("set local lock_timeout = '20ms'; set local statement_timeout = '1s'");
    // Without the last 64 pages: more rows are still to come there, and each would change the index.
    known_pages = tx.exec_params1(
                        R"(
              select coalesce(max(page) + 16, $1::bigint), count(brin_summarize_range('settlement_search', page))
              from generate_series($1::bigint,
                                   pg_relation_size('settlement_transactions') / current_setting('block_size')::int - 64,
                                   16) page)",
                        known_pages)[0]
                      .as<std::int64_t>();
    tx.commit();
  } catch (const pqxx::sql_error&) {
    // This search then reads the new pages themselves. The next one tries again from the same page.
  }
}

std::map<SettlementId, Aftermath> read_aftermaths(pqxx::transaction_base& tx,
                                                  std::span<const Settlement> settlements) {
  std::string ids;
  for (const Settlement& s : settlements)
    if (has_aftermath(s)) ids += (ids.empty() ? "" : ",") + to_string(s.id.uuid);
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
  for (const auto& row : tx.exec_params(sql, '{' + ids + '}'))
    found.emplace(id_in(row[0]), Aftermath{row[1].as<bool>(), row[2].as<bool>(), row[3].as<bool>(),
                                           row[4].as<bool>(), id_in(row[5])});
  return found;
}

SettlementPage search_settlements(pqxx::transaction_base& tx, const ListSettlements& q) {
  const Conditions wanted(q);
  choose_way(tx, wanted);
  SettlementPage page;
  const auto rows =
      wanted.run(tx, "select " + settlement_columns + " from " + wanted.source() + " where " + wanted.all() +
                         " order by id desc limit " + std::to_string(q.limit + 1));
  for (const auto& row : rows) {
    if (page.settlements.size() == static_cast<std::size_t>(q.limit)) {
      page.next = page.settlements.back().id.uuid;
      break;
    }
    page.settlements.push_back(settlement_from_row(row));
  }
  if (!q.with_aftermaths) return page;
  if (wanted.indexed() || wanted.about_one())
    tx.exec0("set local enable_indexscan = on; set local enable_bitmapscan = on");
  page.aftermaths = read_aftermaths(tx, page.settlements);
  return page;
}

GroupSums sum_settlements(pqxx::transaction_base& tx, const ListSettlements& q) {
  const Conditions wanted(q);
  choose_way(tx, wanted);
  return sums_of(wanted.run(
      tx, sum_up("status::text", "''", wanted.source() + (" where " + wanted.all()) + " order by id desc")));
}
}  // namespace settled
