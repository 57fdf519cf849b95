// The views with documented names say what the API says.
#include "tests/e2e/load.hpp"

#include <boost/test/unit_test.hpp>
#include <nlohmann/json.hpp>
#include <pqxx/pqxx>

#include <csignal>
#include <string>
#include <vector>

using namespace settled;
using namespace settled::tests;
using nlohmann::json;

BOOST_AUTO_TEST_SUITE(documented_tables_test)

namespace {
/// One vostro, and two nostros at one bank.
struct House {
  House() {
    it.start();
    vostro = open_account(it, "vostro", "ABIDCIAB", "XOF", "1000");
    nostros = {open_account(it, "nostro", "DAKRSNDA", "XOF", "100"),
               open_account(it, "nostro", "DAKRSNDA", "XOF", "500")};
  }
  /// Sends an order, and returns it when it has this status.
  json order(const std::string& key, const std::string& amount, const std::string& status) const {
    const auto id =
        it.http()
            .post("/api/v1/settlements", order_body(key, "ABIDCIAB", "DAKRSNDA", amount, "XOF"), key)
            .text("id");
    Reply shown;
    const bool there = eventually(
        [&] { return (shown = it.http().get("/api/v1/settlements/" + id)).text("status") == status; });
    BOOST_REQUIRE_MESSAGE(there, shown.body);
    return shown.json();
  }
  json account_at(const std::string& id) const { return it.http().get("/api/v1/accounts/" + id).json(); }
  /// The rows of a query, as objects.
  json rows(const std::string& sql) const {
    pqxx::connection db(it.database_url());
    return json::parse(
        pqxx::nontransaction(db).exec1("select coalesce(json_agg(r), '[]') from (" + sql + ") r")[0].c_str());
  }

  Settled it;
  std::string vostro;
  std::vector<std::string> nostros;
};

std::string as_in_the_api(const std::string& time) {
  return "to_char(" + time + R"( at time zone 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS.US"Z"') as )" + time;
}
json members_of(const json& object, const std::vector<std::string>& names) {
  json some;
  for (const auto& name : names) some[name] = object.at(name);
  return some;
}
}  // namespace

BOOST_FIXTURE_TEST_CASE(a_second_nostro_at_one_bank_pays_what_the_first_cannot, House) {
  order("small", "60", "COMPLETED");
  order("large", "300", "COMPLETED");
  BOOST_TEST(account_at(nostros[0]).at("balance") == "40");
  BOOST_TEST(account_at(nostros[1]).at("balance") == "200");
  BOOST_TEST(order("more-than-each", "220", "FAILED").at("failure").is_object());
  BOOST_TEST(it.verify({}).ok());
}

BOOST_FIXTURE_TEST_CASE(the_views_show_accounts_orders_and_checkpoints_as_the_api_does, House) {
  std::vector<json> orders{order("paid", "60", "COMPLETED"), order("short", "5000", "FAILED")};
  it.fault("refuse", R"("count":1)");
  orders.push_back(order("refused", "10", "ROLLED_BACK"));
  it.fault("pending", R"("count":1,"ms":600000)");
  orders.push_back(order("open", "300", "CONFIRMING"));

  for (const json& shown : orders) {
    const auto id = '\'' + shown.at("id").get<std::string>() + '\'';
    auto operation = members_of(shown, {"attempts", "created_at", "finalized_at"});
    operation["state"] = shown.at("status");
    BOOST_TEST(rows("select state, attempts, " + as_in_the_api("created_at") + ", " +
                    as_in_the_api("finalized_at") +
                    " from settlement_atomic_operations where type_id('set', id) = " + id) ==
               json::array({operation}));
    BOOST_TEST(rows("select name, " + as_in_the_api("at") +
                    " from settlement_operation_checkpoints where type_id('set', settlement_id) = " + id +
                    " order by position(name in 'Validation Lock Transfer Confirm Finalize')") ==
               shown.at("checkpoints"));
  }

  const std::string columns =
      "select type_id('acc', id) as id, bank, currency, status, balance::text, held::text, floor::text from ";
  const auto shown = [&](const std::string& id) {
    return members_of(account_at(id), {"id", "bank", "currency", "status", "balance", "held", "floor"});
  };
  BOOST_TEST(shown(vostro).at("held") == "300");
  BOOST_TEST(rows(columns + "vostro_accounts") == json::array({shown(vostro)}));
  BOOST_TEST(rows(columns + "nostro_accounts order by 1") ==
             json::array({shown(nostros[0]), shown(nostros[1])}));
  it.end(SIGKILL);  // an orderly end would wait for the open order
}

BOOST_AUTO_TEST_SUITE_END()
