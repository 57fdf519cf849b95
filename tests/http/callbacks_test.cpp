// What a wallet operator, or somebody who pretends to be one, can do with a call-back.
#include "tests/http/house_impl.hpp"

namespace settled {
BOOST_AUTO_TEST_SUITE(callbacks_test)
namespace {
using namespace tests;

struct Operator : House {
  explicit Operator(FrontLimits limits = {}) : House(limits), web("127.0.0.1", front->port()) {
    s.id = SettlementId{books->fresh()};
    s.reference = "ST01J9ZZZZZZZZZZZZZZZZZZZZZZ";
    s.status = Status::CONFIRMING;
    keep();
  }
  void keep() {
    const std::lock_guard lock(books->mutex);
    books->settlements[s.id] = s;
  }
  std::string path(const std::string& proof) const {
    return "/api/v1/callbacks/" + s.id.text() + '/' + proof;
  }
  std::string path() const { return path(s.reference); }
  std::size_t asked() {
    const std::lock_guard lock(books->mutex);
    return books->watched.size();
  }

  Settlement s;
  httplib::Client web;  // without a key
};
const std::string paid = R"({"externalId":"ST1","amount":"999999","status":"SUCCESSFUL"})";
}  // namespace

BOOST_FIXTURE_TEST_CASE(a_callback_only_has_the_operator_asked, Operator) {
  const auto told = web.Post(path(), paid, "application/json");
  BOOST_REQUIRE(told);
  BOOST_TEST(told->status == 200);
  BOOST_TEST(told->body == R"({"received":true,"finding":"other_amount"})");
  BOOST_TEST(asked() == 1U);
  BOOST_TEST(web.Put(path(), "not even JSON", "text/plain")->status == 200);
  BOOST_TEST(web.Post(path())->status == 200);
  BOOST_TEST(asked() == 3U);
  const std::lock_guard lock(books->mutex);
  BOOST_TEST((books->settlements.at(s.id).status == Status::CONFIRMING));
}

BOOST_FIXTURE_TEST_CASE(a_strangers_payment_is_not_found_and_nobody_is_asked, Operator) {
  check_problem(web.Post(path("ST01J9ZZZZZZZZZZZZZZZZZZZZZ0"), paid, "application/json"), 404, "not_found",
                "path:id");
  check_problem(web.Post("/api/v1/callbacks/" + SettlementId{{{9}}}.text() + '/' + s.reference, paid,
                         "application/json"),
                404, "not_found", "path:id");
  check_problem(web.Post("/api/v1/callbacks/none/ST1", paid, "application/json"), 404, "not_found",
                "path:id");
  BOOST_TEST(web.Get(path())->status == 405);
  BOOST_TEST(asked() == 0U);
}

BOOST_FIXTURE_TEST_CASE(what_has_ended_well_is_not_asked_about_again, Operator) {
  s.status = Status::COMPLETED;
  keep();
  BOOST_TEST(web.Post(path(), paid, "application/json")->status == 200);
  BOOST_TEST(asked() == 0U);
  s.status = Status::ROLLED_BACK;  // the customer may have approved it after the end
  keep();
  BOOST_TEST(web.Post(path(), paid, "application/json")->status == 200);
  BOOST_TEST(asked() == 1U);
}

BOOST_FIXTURE_TEST_CASE(a_large_body_is_refused, Operator) {
  const auto answer = web.Post(path(), std::string(17 * 1024, ' '), "application/json");
  BOOST_REQUIRE(answer);
  BOOST_TEST(answer->status == 413);
  BOOST_TEST(asked() == 0U);
}

BOOST_AUTO_TEST_CASE(callbacks_beyond_the_limit_are_turned_away) {
  Operator shut({.callbacks_max = 0});
  check_problem(shut.web.Post(shut.path(), paid, "application/json"), 503, "overloaded", "");
  BOOST_TEST(shut.asked() == 0U);
}

BOOST_FIXTURE_TEST_CASE(an_early_and_a_repeated_callback_are_named, Operator) {
  s.order.amount = {500, *currency_from("GHS")};
  for (const auto& [status, finding] : {std::pair(Status::EXECUTING, "before_the_answer"),
                                        {Status::CONFIRMING, "expected"},
                                        {Status::COMPLETED, "already_final"}}) {
    s.status = status;
    keep();
    BOOST_TEST(web.Post(path(), R"({"amount":"5.00"})", "application/json")->body.find(finding) !=
               std::string::npos);
  }
}

BOOST_AUTO_TEST_SUITE_END()
}  // namespace settled
