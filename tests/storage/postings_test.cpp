// What a settlement posts is written down twice: in domain/settlements/postings.cpp, and in SQL for the
// checks.
#include "domain/settlements/postings.hpp"

#include "tests/database_fixture.hpp"

#include <boost/test/unit_test.hpp>

#include <map>
#include <random>
#include <string>

namespace settled {
BOOST_AUTO_TEST_SUITE(postings_test)

BOOST_FIXTURE_TEST_CASE(the_program_and_the_database_post_the_same_for_thousands_of_settlements,
                        tests::DatabaseFixture) {
  std::mt19937_64 chance(20261217);
  const auto pick = [&](std::int64_t least, std::int64_t most) {
    return std::uniform_int_distribution<std::int64_t>(least, most)(chance);
  };
  std::map<std::string, std::int64_t> wanted;  // by settlement and account
  std::string rows;
  for (std::uint64_t n = 1; n <= 4'000; ++n) {
    Settlement s;
    s.id = {make_uuid_v7(1'800'000'000'000, n, n)};
    s.debit_account = {make_uuid_v7(1, n, 1)};
    s.credit_account = {make_uuid_v7(1, n, 2)};
    s.order.amount.minor = pick(1, 1'000'000'000'000);
    s.payee_pays_fee = pick(0, 1) == 1;
    if (pick(0, 2) > 0) {
      s.fee = pick(0, 1) == 1 ? pick(1, s.order.amount.minor) : -pick(1, s.order.amount.minor);
      s.fee_account = {make_uuid_v7(1, n, 3)};
    }
    const auto quoted = [](const Uuid& id) { return id ? '\'' + to_string(id) + "'::uuid" : "null"; };
    rows += (rows.empty() ? "(" : ",(") + quoted(s.id.uuid) + ',' + quoted(s.debit_account.uuid) + ',' +
            quoted(s.credit_account.uuid) + ',' + std::to_string(s.order.amount.minor) + ',' +
            std::to_string(s.fee) + ',' + (s.payee_pays_fee ? "true" : "false") + ',' +
            quoted(s.fee_account.uuid) + ')';
    for (const Posting& posting : postings(s))
      if (posting.amount != 0)
        wanted[to_string(s.id.uuid) + ' ' + to_string(posting.account.uuid)] = posting.amount;
  }
  execute(
      "insert into settlement_transactions(id, caller, idem_key, request_digest, obligation_id, from_bank, "
      "to_bank, "
      "currency, settlement_date, priority, method, status, reference, created_at, kind, flow, "
      "debit_account, "
      "credit_account, amount, fee, payee_pays_fee, fee_account) "
      "select id, 'test', id::text, '', '', '', '', 'XOF', '2026-12-17', 'NORMAL', 'MOCK', 'COMPLETED', "
      "id::text, "
      "now(), 'transfer', 'transfer', debit, credit, amount, fee, payee_pays, fee_account from (values " +
      rows + ") t(id, debit, credit, amount, fee, payee_pays, fee_account)");
  std::map<std::string, std::int64_t> found;
  pqxx::work tx(db);
  for (const auto& row :
       tx.exec("select settlement_id, account_id, amount from settlement_postings where amount <> 0"))
    found[std::string(row[0].c_str()) + ' ' + row[1].c_str()] = row[2].as<std::int64_t>();
  BOOST_TEST(found.size() == wanted.size());
  BOOST_TEST((found == wanted));
}

BOOST_AUTO_TEST_SUITE_END()
}  // namespace settled
