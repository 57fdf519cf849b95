#include "storage/books/pg_settler_reader.hpp"

#include "storage/books/pg_merchant_drafts.hpp"
#include "storage/books/pg_merchants.hpp"
#include "storage/books/pg_netting_runs.hpp"
#include "storage/pg/database_actor.hpp"

namespace settled {
namespace {
struct SettlerAnswers {
  auto operator()(const DraftSettlements& question) const { return draft_settlements(tx, question, sources); }
  auto operator()(const KeepMerchantDues& dues) const { return keep_merchant_dues(tx, dues); }
  auto operator()(const ListMerchantSettlements& question) const {
    return list_merchant_settlements(tx, question, *sources.records());
  }
  auto operator()(const ReadSettlementLines& question) const { return read_merchant_lines(tx, question); }
  auto operator()(const ReadMerchant& question) const { return read_merchant(tx, question.name, sources); }
  auto operator()(const ReadMerchantFees& question) const {
    return read_merchant_fees(tx, question, *sources.records());
  }
  auto operator()(const ListNettingRuns& question) const { return list_netting_runs(tx, question); }
  auto operator()(const ListNettingPositions& question) const { return list_netting_positions(tx, question); }

  pqxx::work& tx;
  const CoverSources& sources;
};
}  // namespace

SettlerReaderActor::behavior_type pg_settler_reader(const DatabaseUrl& database,
                                                    const CoverSources& sources) {
  const auto answer = [sources]<class Question>(ActorSession& session, const Question& question) {
    const PgPolicy policy{.one_snapshot = !OneOf<Question, KeepMerchantDues>,
                          .statement_max = OneOf<Question, DraftSettlements> ? draft_time_max
                                           : OneOf<Question, ReadMerchantFees>
                                               ? pg_policy::long_read.statement_max
                                               : pg_policy::read.statement_max};
    return answer_in(session, policy, [&](pqxx::work& tx) { return SettlerAnswers{tx, sources}(question); });
  };
  return database_actor<SettlerReaderActor>(ActorSession(database, "set enable_seqscan = off; set jit = off"),
                                            answer);
}

}  // namespace settled
