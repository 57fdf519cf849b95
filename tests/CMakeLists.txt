# One program for each folder of tests, one CTest entry for each file: tests/http/json_in_test.cpp is the suite
# json_in_test of the program http_tests, and `./dev test -R http_json_in` builds and runs it.

set(time_limit 600)
if(SETTLED_SANITIZE STREQUAL "thread")
  set(time_limit 1500)  # ten times slower
elseif(SETTLED_COVERAGE)
  set(time_limit 900)  # little optimised, and threads contend for the counters
endif()
set(tsan_options "ignore_noninstrumented_modules=1 suppressions=${CMAKE_SOURCE_DIR}/tests/tsan.supp log_path=${CMAKE_BINARY_DIR}/races/of")
set(test_environment
  "SETTLED_BIN=${CMAKE_RUNTIME_OUTPUT_DIRECTORY};SETTLED_SOURCE=${CMAKE_SOURCE_DIR};LSAN_OPTIONS=suppressions=${CMAKE_SOURCE_DIR}/tests/lsan.supp:print_suppressions=0;TSAN_OPTIONS=${tsan_options}")

add_library(settled_test_main OBJECT main.cpp)
target_link_libraries(settled_test_main PRIVATE settled_options Boost::unit_test_framework settled_test_options)

# settled_tests(FOLDER [ONE_THREAD] [LINK target...] [PROGRAMS target...]): every *_test.cpp of tests/FOLDER.
# A *_peer_test.cpp is run by the script that starts its peer.
# Their label is `unit`, unless LABELS names another. PROGRAMS are what the tests start.
# Tests that start no thread have no races, so TSan leaves them out.
function(settled_tests folder)
  cmake_parse_arguments(arg "ONE_THREAD" "" "LINK;PROGRAMS;LABELS" ${ARGN})
  if(arg_ONE_THREAD AND SETTLED_SANITIZE STREQUAL "thread")
    return()
  endif()
  if(NOT arg_LABELS)
    set(arg_LABELS unit)
  endif()
  file(GLOB_RECURSE sources CONFIGURE_DEPENDS ${folder}/*_test.cpp)
  add_executable(${folder}_tests ${sources})
  target_link_libraries(${folder}_tests PRIVATE settled_test_main ${arg_LINK} Boost::unit_test_framework
                        settled_test_options)
  if(arg_PROGRAMS)
    add_dependencies(${folder}_tests ${arg_PROGRAMS})
  endif()
  list(FILTER sources EXCLUDE REGEX "_peer_test.cpp$")
  foreach(source ${sources})
    get_filename_component(suite ${source} NAME_WE)
    string(REGEX REPLACE "_test$" "" name ${suite})
    add_test(NAME ${folder}_${name} COMMAND ${folder}_tests --run_test=${suite} --log_level=message)
    set_tests_properties(${folder}_${name} PROPERTIES TIMEOUT ${time_limit} LABELS "${arg_LABELS}"
                         SKIP_RETURN_CODE 77 ENVIRONMENT "${test_environment}")
  endforeach()
endfunction()

settled_tests(text ONE_THREAD LINK settled_text)
settled_tests(domain ONE_THREAD LINK settled_domain)
settled_tests(formats ONE_THREAD LINK settled_formats nlohmann_json::nlohmann_json)
settled_tests(security LINK settled_security)
settled_tests(telemetry LINK settled_telemetry)
settled_tests(config ONE_THREAD LINK settled_config settled_connectors)
settled_tests(postgres LINK settled_postgres PkgConfig::PQXX)
settled_tests(connectors LINK settled_delivery settled_sandbox settled_json_schema PROGRAMS settled-sandbox)
settled_tests(sandbox LINK settled_sandbox PkgConfig::HTTPLIB PROGRAMS settled-sandbox)
settled_tests(port LINK settled_http)
settled_tests(cluster ONE_THREAD LINK settled_cluster)
add_library(settled_json_schema STATIC json_schema.cpp)
target_link_libraries(settled_json_schema PUBLIC settled_text nlohmann_json::nlohmann_json PRIVATE settled_test_options)
settled_tests(http LINK settled_http settled_json_schema PkgConfig::HTTPLIB nlohmann_json::nlohmann_json)
settled_tests(tree ONE_THREAD LINK settled_domain settled_http settled_config)
add_dependencies(tree_tests settlectl)
# The package clients/typescript. Needs npm.
add_custom_target(client_tests DEPENDS settled settled-sandbox)
add_test(NAME api_client COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/api_client/client_tests ${CMAKE_BINARY_DIR}/api_client)
add_test(NAME openapi_readers COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/openapi/http_tests ${CMAKE_BINARY_DIR}/openapi)
set_tests_properties(api_client openapi_readers PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT ${time_limit} ENVIRONMENT "${test_environment}")
# The connector mtn_momo against a model of MTN's API, which needs Node; and once more with Prism between them, which
# the first run fetches with npm. The script has the name of the target that it needs (./dev).
set(mtn_peer ${CMAKE_CURRENT_SOURCE_DIR}/peers/mtn/connectors_tests $<TARGET_FILE:connectors_tests>)
add_test(NAME mtn_peer COMMAND ${mtn_peer} ${CMAKE_BINARY_DIR}/mtn_peer)
add_test(NAME mtn_peer_shapes COMMAND ${mtn_peer} ${CMAKE_BINARY_DIR}/prism shapes)
# Our requests to a Mojaloop hub against its official document.
add_test(NAME hub_shapes COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/peers/hub/connectors_tests $<TARGET_FILE:connectors_tests>
                                 ${CMAKE_BINARY_DIR}/prism)
set_tests_properties(mtn_peer mtn_peer_shapes hub_shapes PROPERTIES RESOURCE_LOCK prism
                     SKIP_RETURN_CODE 77 TIMEOUT ${time_limit}
                     ENVIRONMENT "${test_environment}")

# The ledger over a store in memory, and over PostgreSQL.
add_library(settled_memory_store STATIC ledger/memory_ledger_store.cpp)
target_link_libraries(settled_memory_store PUBLIC settled_ledger PRIVATE settled_test_options)
settled_tests(ledger LINK settled_memory_store settled_storage)
settled_tests(storage LINK settled_memory_store settled_storage settled_http)

# The actors under virtual time and seeded order, with a ledger in memory and a simulated bank.
add_library(settled_virtual_actors STATIC sim/virtual_actors.cpp sim/sim_books.cpp)
target_link_libraries(settled_virtual_actors PUBLIC settled_memory_store settled_actors)
add_library(settled_sim STATIC sim/sim_bank.cpp sim/lossy_rail.cpp sim/sim_process.cpp
            sim/sim_clients.cpp sim/sim_payroll.cpp sim/sim_statements.cpp sim/sim_treasury.cpp sim/sim_compliance.cpp sim/sim_file_bank.cpp
            sim/sim_nettings.cpp sim/sim_merchant.cpp sim/scenario.cpp)
target_link_libraries(settled_sim PUBLIC settled_virtual_actors settled_runtime settled_sandbox)
add_executable(settled-sim sim/main.cpp)
target_link_libraries(settled-sim PRIVATE settled_sim)
add_test(NAME sim COMMAND settled-sim --seeds 2000 --jobs 2)
set_tests_properties(sim PROPERTIES LABELS smoke)
settled_tests(actors LINK settled_sim)
settled_tests(runtime
              LINK settled_sim settled_storage PkgConfig::HTTPLIB nlohmann_json::nlohmann_json)

# One CTest entry for each table of rules. The runner needs neither http/ nor runtime/, so it is soon built again.
file(GLOB runner CONFIGURE_DEPENDS rules/runner/*.cpp)
add_executable(rules_tests ${runner})
target_link_libraries(rules_tests PRIVATE settled_virtual_actors settled_storage settled_test_options)
if(SETTLED_MUTANTS)
  add_executable(settled-mutant-rules EXCLUDE_FROM_ALL $<TARGET_OBJECTS:rules_tests>
                 "$<FILTER:$<TARGET_OBJECTS:settled-mutant>,EXCLUDE,_apps[^/]*$>")
  target_link_libraries(settled-mutant-rules PRIVATE settled_virtual_actors settled_storage settled_test_options)
endif()
file(GLOB tables CONFIGURE_DEPENDS rules/*.table)
if(SETTLED_SANITIZE STREQUAL "thread")
  set(tables)  # They run on one thread.
endif()
foreach(table ${tables})
  get_filename_component(name ${table} NAME_WE)
  add_test(NAME rules_${name} COMMAND rules_tests ${table})
  set_tests_properties(rules_${name} PROPERTIES TIMEOUT ${time_limit} LABELS unit ENVIRONMENT "${test_environment}")
endforeach()
add_test(NAME wrong_rules COMMAND rules_tests ${CMAKE_CURRENT_SOURCE_DIR}/rules/runner/wrong.table)
set_tests_properties(wrong_rules PROPERTIES LABELS unit ENVIRONMENT "${test_environment}" FAIL_REGULAR_EXPRESSION "(^|\n)ok "
                     PASS_REGULAR_EXPRESSION "wrong.table:8: [^\n]*\n  expected 5\n  found    100\n")

# Without optimisation, the C++ library checks its pointers. CAF's headers fail that for an actor without arguments.
foreach(name actors runtime rules)
  target_compile_definitions(${name}_tests PRIVATE _GLIBCXX_NO_ASSERTIONS)
endforeach()

# Random input for the parsers. Without libFuzzer it is only compiled, so that it follows them.
add_library(settled_fuzzed OBJECT fuzz/parsers.cpp)
target_link_libraries(settled_fuzzed PUBLIC settled_http settled_connectors)
if(SETTLED_SANITIZE STREQUAL "fuzzer")
  add_executable(settled-fuzz)
  target_link_libraries(settled-fuzz PRIVATE settled_fuzzed -fsanitize=fuzzer)
else()
  target_link_libraries(settled_fuzzed PRIVATE settled_test_options)
endif()

# The whole program with its children, driven over its port.
settled_tests(e2e LABELS e2e
              LINK settled_harness settled_storage settled_http settled_json_schema settled_sandbox
              PROGRAMS settled settled-sandbox settlectl)
target_sources(e2e_tests PRIVATE e2e/process_fixture.cpp e2e/documented_answers.cpp e2e/load.cpp)
# It starts the program anew for each failpoint.
math(EXPR sweep_time_limit "3 * ${time_limit}")
set_tests_properties(e2e_failpoint_sweep PROPERTIES TIMEOUT ${sweep_time_limit} COST 1000)

set(bench ${CMAKE_SOURCE_DIR}/tools/bench)
settled_tests(bench LINK settled_domain nlohmann_json::nlohmann_json)
target_sources(bench_tests PRIVATE ${bench}/stats.cpp ${bench}/result.cpp ${bench}/orders.cpp)

# A few rounds of the drill, always the same ones.
add_test(NAME drill_smoke COMMAND settled-drill --rounds 6 --seed 1 --quiet)
add_test(NAME drill_world COMMAND settled-drill --world --seeds 3 --quiet)
set_tests_properties(drill_smoke drill_world PROPERTIES TIMEOUT ${time_limit} LABELS "e2e" ENVIRONMENT "${test_environment}")
set_property(TEST drill_smoke APPEND PROPERTY LABELS smoke)

if(SETTLED_SANITIZE STREQUAL "thread")
  add_custom_target(race_tests ALL DEPENDS settled-drill settled-mutant)
  add_test(NAME race_of_two_actors COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/mutants/race_tests)
  set_tests_properties(race_of_two_actors PROPERTIES TIMEOUT ${time_limit} LABELS "e2e" ENVIRONMENT "${test_environment}")
endif()

# The alerts for Prometheus. The target builds nothing: ./dev fetches what the test needs.
add_custom_target(alerts_tests)
add_test(NAME alerts COMMAND ${CMAKE_SOURCE_DIR}/deploy/prometheus/alerts_tests)
set_tests_properties(alerts PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT ${time_limit})

add_custom_target(dev_tests)
add_test(NAME dev_scripts COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/dev/dev_tests)

if(CMAKE_BUILD_TYPE STREQUAL "Release" AND CMAKE_UNITY_BUILD)
  add_custom_target(link_tests DEPENDS settled)
  add_test(NAME link_order COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/dev/link_tests ${CMAKE_BINARY_DIR})
endif()

# settled with one more migration, for the test of a rolling upgrade.
settled_embed_migrations(next_migrations OBJECT ${CMAKE_CURRENT_SOURCE_DIR}/upgrade/next/9000_next_release.sql)
add_executable(settled-next $<TARGET_OBJECTS:settled>)
target_link_libraries(settled-next PRIVATE settled_next_migrations settled_runtime)

# What an operator does with an installation, in shell. The name of the program is that of the target which builds what
# it needs (./dev).
add_custom_target(install_tests DEPENDS settled settled-sandbox settlectl settled-next settled-cluster)
file(GLOB_RECURSE install_suites CONFIGURE_DEPENDS install/*_test.sh)
foreach(suite ${install_suites})
  string(REGEX REPLACE ".*/(.*)_test.sh" "\\1" name ${suite})
  add_test(NAME install_${name} COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/install/install_tests ${name})
  set_tests_properties(install_${name} PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT ${sweep_time_limit} LABELS "e2e"
                       ENVIRONMENT "${test_environment}")
endforeach()
# These start a server for each of many tests. They begin first, so that no core waits for one of them at the end.
set_tests_properties(install_archive install_evidence install_vault install_cluster_guards install_bank_word
                     install_late_news install_chains install_controls install_month
                     install_own_books install_settling install_restores install_connectors install_cluster
                     install_patroni install_tries install_database install_standby drill_world
                     PROPERTIES TIMEOUT ${sweep_time_limit} COST 1000)

# The console in a browser. The name of its program is that of the target which builds what it needs (./dev).
if(NOT SETTLED_SANITIZE STREQUAL "thread")
  add_custom_target(console_tests DEPENDS settled settled-sandbox settlectl)
  set(console_tests console tokens passkeys browsers webhooks nats one_api examples office office_api unpaid team books compliance settling setup manual work mail)
  foreach(name ${console_tests})
    add_test(NAME ${name} COMMAND ${CMAKE_SOURCE_DIR}/console/test/console_tests ${name})
    set_tests_properties(${name} PROPERTIES TIMEOUT ${time_limit} LABELS "e2e" ENVIRONMENT "${test_environment}")
  endforeach()
  # The browser and the service take a core each, so these count for three of the tests that ./dev runs at once.
  set_tests_properties(console office unpaid PROPERTIES PROCESSORS 3)
  # These mostly wait for retries, so they begin early.
  set_tests_properties(webhooks nats one_api PROPERTIES COST 1000)
endif()

# Payments over Mojaloop against the real SDK. The name of its program is that of the target which builds what it needs
# (./dev). Needs npm and Redis; the first run fetches 580 packages.
add_custom_target(mojaloop_peer DEPENDS connectors_tests e2e_tests)
add_test(NAME mojaloop_peer COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/peers/mojaloop/mojaloop_peer ${CMAKE_BINARY_DIR}/mojaloop
                                    $<TARGET_FILE:connectors_tests> $<TARGET_FILE:e2e_tests>)
# Few tests run beside it, because the SDK gives up after two seconds.
set_tests_properties(mojaloop_peer PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT ${time_limit} PROCESSORS 3 LABELS "e2e"
                     ENVIRONMENT "${test_environment}")

add_custom_target(rail_peers DEPENDS settled settled-sandbox settlectl)
foreach(name being_paid sdk_check)
  add_test(NAME ${name} COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/install/rails/rail_peers ${name})
  set_tests_properties(${name} PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT ${time_limit} LABELS "e2e" RESOURCE_LOCK prism
                       ENVIRONMENT "${test_environment}")
endforeach()

# A data folder with a migrated database. A test copies it, and saves two seconds for each server.
set(prepared ${CMAKE_BINARY_DIR}/prepared)
get_directory_property(with_database TESTS)
list(FILTER with_database INCLUDE REGEX "^(e2e|install|ledger|rules|storage|runtime)_|^mojaloop_peer$")
set_tests_properties(${with_database} ${console_tests} PROPERTIES FIXTURES_REQUIRED prepared
                     ENVIRONMENT_MODIFICATION SETTLED_PREPARED=set:${prepared})
add_executable(settled-prepare prepare.cpp)
target_link_libraries(settled-prepare PRIVATE settled_storage settled_test_options)
add_test(NAME prepare COMMAND settled-prepare ${prepared})
set_tests_properties(prepare PROPERTIES FIXTURES_SETUP prepared TIMEOUT ${time_limit} ENVIRONMENT "${test_environment}")
