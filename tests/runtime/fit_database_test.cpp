#include "runtime/process/fit_database.hpp"

#include <boost/test/unit_test.hpp>

namespace settled {
BOOST_AUTO_TEST_SUITE(fit_database_test)
namespace {
using enum Environment;

/// A ledger of this release with two copies, on a PostgreSQL of the operator's own.
struct Starting {
  DatabaseSurvey database{.schema = 1'000, .in_use = true, .copies = Copies::two};
  Config config{.database = {.url = "postgresql:///settled"}};

  std::vector<std::string> objections_in(Environment environment) {
    config.environment = environment;
    return objections_to(database, config);
  }
  bool starts_in(Environment environment) { return objections_in(environment).empty(); }
  bool is_refused_in(Environment environment, std::string_view remedy) {
    const auto all = objections_in(environment);
    return all.size() == 1 && all.front().contains(remedy);
  }
};
}  // namespace

BOOST_FIXTURE_TEST_CASE(a_ledger_that_has_run_in_production_starts_nowhere_else, Starting) {
  database.has_run_in_production = true;
  BOOST_TEST(starts_in(production));
  BOOST_TEST(is_refused_in(development, "ENVIRONMENT=production"));
  BOOST_TEST(is_refused_in(staging, "--rehearsal"));
}

BOOST_FIXTURE_TEST_CASE(a_ledger_that_was_made_for_a_trial_never_starts_in_production, Starting) {
  for (const char* made_in : {"development", "staging"}) {
    database.made_in = made_in;
    BOOST_TEST(is_refused_in(production, made_in));
    BOOST_TEST((starts_in(development) && starts_in(staging)));
  }
}

BOOST_FIXTURE_TEST_CASE(a_ledger_that_has_not_recorded_its_origin_starts_anywhere, Starting) {
  BOOST_TEST((starts_in(development) && starts_in(staging) && starts_in(production)));
}

BOOST_FIXTURE_TEST_CASE(a_rehearsal_of_production_starts_anywhere_but_in_a_cluster, Starting) {
  database = {.schema = 1'000, .in_use = true, .has_run_in_production = true, .is_rehearsal = true};
  BOOST_TEST((starts_in(development) && starts_in(staging) && starts_in(production)));
  config.cluster.address = "10.0.0.5:8087";
  database.copies = Copies::two;
  BOOST_TEST(is_refused_in(staging, "cluster.address"));
}

BOOST_FIXTURE_TEST_CASE(production_starts_on_one_copy_only_after_a_failover_or_if_a_setting_says_so,
                        Starting) {
  database.copies = Copies::one;
  BOOST_TEST(is_refused_in(production, "accept_loss"));
  BOOST_TEST(starts_in(staging));
  database.runs_alone = true;
  BOOST_TEST(starts_in(production));
  database.runs_alone = false;
  for (const Replication named : {Replication::provider, Replication::accept_loss}) {
    config.cluster.replication = named;
    BOOST_TEST(starts_in(production));
  }
}

BOOST_FIXTURE_TEST_CASE(a_start_waits_for_a_standby_that_is_away, Starting) {
  database.copies = Copies::standby_missing;
  BOOST_TEST(starts_in(production));
}

BOOST_FIXTURE_TEST_CASE(a_database_that_does_not_sync_is_refused_unless_a_setting_names_the_risk, Starting) {
  database.unsafe = {"fsync", "full_page_writes"};
  BOOST_TEST(is_refused_in(production, "fsync and full_page_writes off"));
  BOOST_TEST(starts_in(development));
  config.database.accept_no_sync = true;
  BOOST_TEST(starts_in(production));
}

BOOST_FIXTURE_TEST_CASE(a_used_ledger_of_an_earlier_release_is_migrated_only_with_controls_2, Starting) {
  database.schema = 88;
  BOOST_TEST(is_refused_in(production, "key rotate KEY --two-people"));
  BOOST_TEST(is_refused_in(staging, "controls = 2"));
  BOOST_TEST(starts_in(development));
  database.in_use = false;  // as after a first start that was interrupted
  BOOST_TEST(starts_in(production));
  database.in_use = true;
  config.security.controls = 2;
  BOOST_TEST(starts_in(production));
}

BOOST_FIXTURE_TEST_CASE(all_causes_are_named_at_once, Starting) {
  database = {.schema = 88, .in_use = true, .unsafe = {"fsync"}, .made_in = "staging"};
  BOOST_TEST(objections_in(production).size() == 4U);
}

BOOST_AUTO_TEST_SUITE_END()
}  // namespace settled
