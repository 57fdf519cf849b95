#include "storage/books/pg_merchant_drafts.hpp"

#include "domain/payouts/payout.hpp"
#include "domain/rules/wallet_limits.hpp"
#include "domain/wallets/fees.hpp"
#include "storage/books/pg_merchants.hpp"
#include "storage/pg/pg_array.hpp"
#include "storage/pg/pg_results.hpp"
#include "storage/rows/pg_facts.hpp"
#include "storage/rows/pg_settlement_row.hpp"
#include "text/json/json_text.hpp"

#include <fmt/format.h>

namespace settled {
namespace {
// The last settlement of each wallet that has money, and the unpaid parts that no settlement has carried on.
// A part that has an open break is left out, because its bank may have paid it.
constexpr const char* last_settlements = R"(
  select w.place, a.tier, coalesce(before.number, 0) + 1 as number, coalesce(before.last_version, 0) as after_version, before.at,
         (select due_since from merchant_dues where account = a.id) as due_since,
         (with recent as (select payout, carries from merchant_settlements where account = a.id order by number desc limit 30)
          select json_agg(s.id) from recent, lateral (select * from settlement_transactions where payout = recent.payout offset 0) s
          where (s.status in ('FAILED','ROLLED_BACK') or s.returned <> 0 or s.compensated_by is not null)
            and s.id not in (select unnest(carries) from recent)
            and not exists (select from breaks where settlement_id = s.id and state = 'open' offset 0)
            and not exists (select from settlement_transactions where parent = s.id offset 0)) as carries
  from unnest($1::uuid[]) with ordinality w(id, place)
  cross join lateral (select * from accounts where id = w.id offset 0) a
  left join lateral (select * from merchant_settlements where account = a.id order by number desc limit 1) before on true
  where a.balance > a.held
  order by w.place)";

// What can be paid is the balance without holds, waiting payments, a debt, and credits after the cut-off. The
// money of an open break stays too: a bank may have paid that part, or an operator may have reversed that
// sale. Money that has come back has no delay, so it is in the settlement that carries its part.
constexpr const char* funds_of_wallets = R"(
  with kept as materialized (
    select id, sum(amount) as total from (
      select debit_account, amount + fee from settlement_transactions where status in ('PENDING','VALIDATING')
    union all
      select case when s.payout is null then s.credit_account else s.debit_account end,
             case when s.payout is null then least(b.reversed, s.amount - s.refunded - s.returned)
                  when s.status = 'COMPLETED' and s.compensated_by is null then s.returned else s.amount + s.fee end
      from (select settlement_id, sum(-posting) filter (where kind = 'returned' and posting < 0) as reversed
            from breaks where state = 'open' group by 1) b,
           lateral (select * from settlement_transactions where id = b.settlement_id offset 0) s
      where s.payout is not null and s.finalized_at is not null
         or s.kind = 'collection' and s.status = 'COMPLETED' and s.compensated_by is null and b.reversed > 0
    ) parts(id, amount) group by id)
  select cut.version as last_version, a.balance + later.total as closing,
         a.balance - a.held - later.credits - coalesce(kept.total, 0)
           - coalesce((select balance from accounts where kind = 'debt' and external_id = w.name), 0) as funds
  from unnest($1::uuid[], $2::timestamptz[], $3::bigint[], $4::text[]) with ordinality w(id, cut_off, after, name, place)
  cross join lateral (select * from accounts where id = w.id offset 0) a
  left join kept on kept.id = w.id
  cross join lateral (select greatest(w.after, version_before(a.id, a.version, w.cut_off)) as version offset 0) cut
  cross join lateral (select coalesce(sum(amount), 0) as total, coalesce(sum(-amount) filter (where amount < 0 and (
                          exists (select from settlement_transactions where id = journal_id offset 0)
                          or exists (select from journal_entries where id = journal_id and kind = 'funding' offset 0))), 0) as credits
                      from ledger_entries where account_id = a.id and version > cut.version) later
  order by w.place)";

class SettlementDrafter {
 public:
  SettlementDrafter(pqxx::work& tx, const CoverSources& sources) : tx_(tx), sources_(sources) {}

  std::vector<NextSettlement> draft(const DraftSettlements& question) {
    std::vector<Wallet> wallets = read_turns(question), later;
    read_amounts(wallets);
    // What a due plan cannot pay yet, it pays at its coming turn.
    for (const Wallet& one : wallets)
      if (one.next.draft.amount.minor == 0 && one.next.turn.due_at <= now_ && !question.by_a_person)
        later.emplace_back(one).next.turn = coming_turn(*one.plan, now_);
    read_amounts(later);
    std::vector<NextSettlement> all;
    for (std::vector<Wallet>* some : {&wallets, &later})
      for (Wallet& one : *some)
        if (one.next.draft.amount.minor != 0) all.push_back(std::move(one.next));
    return all;
  }

 private:
  struct Wallet {
    const MerchantPlan* plan;
    std::int16_t tier;
    NextSettlement next;
  };

  std::vector<UnpaidPart> read_unpaid(std::span<const SettlementId> ids) {
    std::vector<UnpaidPart> all;
    if (ids.empty()) return all;
    for (const auto& row : tx_.exec_params(fmt::format(R"(
           select {}, (select code from settlement_attempts where settlement_id = s.id order by n desc limit 1) as bank_code
           from unnest($1::uuid[]) wanted(part), lateral (select * from settlement_transactions where id = part offset 0) s)",
                                                       settlement_columns),
                                           ids_text(ids)))
      all.push_back({settlement_from_row(row), row["bank_code"].c_str()});
    return all;
  }

  std::vector<Wallet> read_turns(const DraftSettlements& question) {
    PgArray ids(PgArray::Of::uuid);
    for (const MerchantPlan& plan : question.plans) ids.uuid(plan.wallet.uuid);
    std::vector<Wallet> all;
    for (const auto& row : tx_.exec_params(last_settlements, pqxx::binarystring(ids.bytes()))) {
      const MerchantPlan& plan = question.plans.at(row["place"].as<std::size_t>() - 1);
      const MerchantSettlement draft{.wallet = plan.wallet,
                                     .number = row["number"].as<std::int64_t>(),
                                     .merchant = plan.merchant,
                                     .after_version = row["after_version"].as<std::int64_t>(),
                                     .carries = carried_parts(row["carries"]),
                                     .plan_version = plan.version};
      const auto time_in = [&row](const char* column) {
        return row[column].is_null() ? 0 : micros_from(row[column].c_str());
      };
      all.push_back({&plan,
                     row["tier"].as<std::int16_t>(),
                     {draft, question.by_a_person ? SettlementTurn{now_, plan.cut_off(now_)}
                                                  : next_turn(plan, time_in("at"), read_unpaid(draft.carries),
                                                              now_, time_in("due_since"))}});
    }
    return all;
  }

  /// A settlement that is sent later also covers the turns that come until then.
  void find_time(Wallet& wallet) {
    NextSettlement& next = wallet.next;
    next.pays_at = opening_from(*wallet.plan, std::max({next.turn.due_at, wallet.plan->pays_from, now_}));
    next.goes_now = next.pays_at <= now_ && next.turn.waits_for.empty();
    if (next.pays_at > now_)
      next.turn.cut_off = std::max(next.turn.cut_off, cut_off_at(*wallet.plan, next.pays_at));
  }

  void read_amounts(std::vector<Wallet>& wallets) {
    if (wallets.empty()) return;
    using Of = PgArray::Of;
    PgArray ids(Of::uuid), cut_offs(Of::timestamptz), afters(Of::int8), names(Of::text);
    for (Wallet& one : wallets) {
      find_time(one);
      ids.uuid(one.plan->wallet.uuid);
      cut_offs.timestamptz(one.next.turn.cut_off);
      afters.int8(one.next.draft.after_version);
      names.text(one.plan->wallet.text());
    }
    auto wallet = wallets.begin();
    for (const auto& row : tx_.exec_params(
             funds_of_wallets, pqxx::binarystring(ids.bytes()), pqxx::binarystring(cut_offs.bytes()),
             pqxx::binarystring(afters.bytes()), pqxx::binarystring(names.bytes()))) {
      wallet->next.draft.last_version = row["last_version"].as<std::int64_t>();
      wallet->next.draft.closing = row["closing"].as<std::int64_t>();
      share_out(*wallet++, row["funds"].as<std::int64_t>());
    }
  }

  /// Divides the funds into the reserve, the payout and its fee.
  void share_out(Wallet& wallet, std::int64_t funds) const {
    constexpr std::int64_t whole_parts_max = slices_max - 10;  // Each further bank may add a smaller part.
    const MerchantPlan& plan = *wallet.plan;
    const auto fees = fee_schedule(*records_, plan.currency, now_, Charged::payout, plan.merchant);
    const auto part_max = wallet_limits(*records_, plan.currency, wallet.tier, now_).transfer_max;
    auto amount = payout_within(funds - plan.reserve, fees);
    if (amount / whole_parts_max >= part_max) amount = whole_parts_max * part_max;
    MerchantSettlement& draft = wallet.next.draft;
    draft.amount = {amount < plan.minimum ? 0 : amount, plan.currency};
    draft.reserve = plan.reserve;
    draft.payout_fee = fees ? fee_of(*fees, amount) : 0;
  }

  Micros opening_from(const MerchantPlan& plan, Micros at) {
    const Method method = payout_to(plan).method;
    const auto [known, is_new] = openings_.try_emplace({plan.currency, method, at});
    if (is_new) known->second = sources_.opening_from(*records_, plan.currency, method, at);
    return known->second;
  }

  pqxx::work& tx_;
  const CoverSources& sources_;
  const std::shared_ptr<const Records> records_ = sources_.records();
  const Micros now_ = sources_.clock();
  std::map<std::tuple<Currency, Method, Micros>, Micros> openings_;
};
}  // namespace

std::vector<NextSettlement> next_settlements(pqxx::work& tx, const DraftSettlements& question,
                                             const CoverSources& sources) {
  return SettlementDrafter(tx, sources).draft(question);
}

SettlementDrafts draft_settlements(pqxx::work& tx, const DraftSettlements& question,
                                   const CoverSources& sources) {
  SettlementDrafts drafts{next_settlements(tx, question, sources)};
  std::vector<MerchantSettlement*> payable;
  for (NextSettlement& one : drafts.all)
    if (one.goes_now) payable.push_back(&one.draft);
  read_takings(tx, payable);
  return drafts;
}

Count keep_merchant_dues(pqxx::work& tx, const KeepMerchantDues& dues) {
  const auto rows = json_array(dues.all, [](const MerchantDue& one) {
    return JsonObject{}
        .text("account", to_string(one.wallet.uuid))
        .text("merchant", one.merchant)
        .text("currency", one.amount.currency.code())
        .number("amount", one.amount.minor)
        .time("pays_at", one.pays_at)
        .time("due_since", one.due_since)
        .text("cause", one.cause.stored())
        .flag("needs_a_person", one.needs_a_person)
        .done();
  });
  tx.exec_params0(R"(
      with fresh as (select * from json_populate_recordset(null::merchant_dues, $1::json)),
      ended as (delete from merchant_dues where $2 in ('', merchant) and account not in (select account from fresh))
      insert into merchant_dues as old table fresh
      on conflict (account) do update set
        amount = excluded.amount, pays_at = excluded.pays_at,
        due_since = case when excluded.due_since is not null then least(old.due_since, excluded.due_since) end,
        cause = case when excluded.cause = '' and excluded.due_since is not null then old.cause else excluded.cause end,
        needs_a_person = excluded.needs_a_person or excluded.cause = '' and excluded.due_since is not null and old.needs_a_person)",
                  rows, dues.merchant);
  return {std::ssize(dues.all)};
}

}  // namespace settled
