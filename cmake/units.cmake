# Which files the compiler reads as one unit, and how far it optimises them (docs/decisions/build.md).
# A folder that is not named here is a hot unit by itself.
option(CMAKE_UNITY_BUILD "compile the files of a folder together" ON)
set(CMAKE_UNITY_BUILD_BATCH_SIZE 24)

# settled_unit(hot|cold TOP part...): a part is a folder below TOP, which is itself called ".", or a source without
# its ending. A source that is named leaves the unit of its folder.
function(settled_unit heat top first)
  foreach(part ${first} ${ARGN})
    string(REPLACE "/." "" part ${top}/${part})
    if(NOT IS_DIRECTORY ${CMAKE_SOURCE_DIR}/${part} AND NOT EXISTS ${CMAKE_SOURCE_DIR}/${part}.cpp)
      message(FATAL_ERROR "cmake/units.cmake names ${part}, which is neither a folder nor a source.")
    endif()
    string(REPLACE "/." "" unit ${top}/${first})
    set_property(GLOBAL PROPERTY settled_unit_of_${part} ${heat}_${unit})
  endforeach()
endfunction()

# Hot code runs for each payment, row or name.
settled_unit(hot text . encoding json)
settled_unit(hot domain . access calendars records written webhooks recovery)
settled_unit(hot domain settlements bulk payouts wallets beneficiaries hub)
settled_unit(hot domain rules rails compliance nettings merchants)
settled_unit(hot domain reconciliation statements bank_files)
settled_unit(hot formats . sheets orders lists)
settled_unit(hot formats statements statements/sheets payments)
settled_unit(hot messages . transport)
settled_unit(hot security . evidence secrets signing tokens backups)
# The ledger's units are small, because its rules change most often.
settled_unit(hot ledger commit/ledger_writer commit/group_commit)
settled_unit(hot ledger commit)
settled_unit(hot ledger state . recovery/seen_payments)
settled_unit(hot ledger operations)
settled_unit(hot ledger checks kinds compliance)
settled_unit(hot storage write pg rows check/pg_period_pass connectors/pg_exchange_log)
settled_unit(hot storage bulk bank_files webhooks nats)
settled_unit(hot connectors . on_us rest_bank operators mojaloop_hub mojaloop_sdk)
settled_unit(hot connectors at_money mtn_momo telecel_cash pawapay pi_spi)
settled_unit(hot connectors bank_files transports)
settled_unit(hot delivery webhooks nats s3 mail)
settled_unit(hot actors intake rails settlement settlement_rules)
settled_unit(hot actors bulk statements/statement_import list_loader nats_bridge webhook_sender)
settled_unit(hot api . front access)
settled_unit(hot http . front json)
settled_unit(hot http/resources money payouts webhooks/webhook_json bulk/bulk_json bulk/bulk_sheets books/book_rows
             office/activity_row)
settled_unit(hot runtime incoming clock trace_export guard/high_water recovery/payments_seen supervision/actor_clock
             rails/connector_health rails/connector_registry)
settled_unit(hot tools/sandbox . hub)

# Cold code runs at the start, for a job, or for what a person asks.
settled_unit(cold text/catalogue . banks house)
settled_unit(cold domain books work setup concerns proposal_words access/invitation access/stopped_keys access/theft
             merchants/new_merchant recovery/lost_item recovery/restored_nettings)
settled_unit(cold config . sources connectors)
settled_unit(cold postgres .)
settled_unit(cold ledger people books recovery compliance/stopped_payments operations/account_terms
             operations/break_bookings operations/break_facts operations/rule_operations)
settled_unit(cold storage check history . cluster recovery statements/pg_proof statements/pg_standing statements/pg_words)
settled_unit(cold storage read books work hub connectors payouts statements/pg_statement_reader)
settled_unit(cold connectors certification registry payout_settings at_money/at_money_type bank_files/file_settings
             bank_files/file_types mojaloop_sdk/mojaloop_sdk_type mtn_momo/mtn_momo_type rest_bank/rest_bank_type
             telecel_cash/telecel_cash_type)
settled_unit(cold actors . hub statements work)
settled_unit(cold http openapi report_page front/pages json/json_in_operating resources/books resources/settling
             resources/work resources/recovery)
settled_unit(cold http/resources operating office connectors compliance money/external_settlement money/fees money/nettings
             money/routing payouts/bank_files)
settled_unit(cold http/resources setup bulk reconciliation webhooks)
settled_unit(cold runtime . guard parts process supervision)
settled_unit(cold runtime rails cluster recovery)
settled_unit(cold apps . init)
settled_unit(cold apps/settlectl . client money operating setup)
settled_unit(cold apps/settlectl install install/backups connectors payouts statements webhooks books compliance)
settled_unit(cold tools/sandbox statements books files rails)
settled_unit(cold tools/drill .)
settled_unit(cold tools/drill world)

# Replaces the sources of the target by its units.
function(settled_compile_by_unit target)
  if(NOT CMAKE_UNITY_BUILD)
    return()
  endif()
  get_target_property(sources ${target} SOURCES)
  set(units "")
  foreach(source ${sources})
    cmake_path(ABSOLUTE_PATH source)
    cmake_path(RELATIVE_PATH source BASE_DIRECTORY ${CMAKE_SOURCE_DIR})
    cmake_path(REMOVE_EXTENSION source OUTPUT_VARIABLE stem)
    cmake_path(GET source PARENT_PATH folder)
    get_property(own GLOBAL PROPERTY settled_unit_of_${stem})
    get_property(of_folder GLOBAL PROPERTY settled_unit_of_${folder})
    set(choices ${own} ${of_folder} hot_${folder})
    list(GET choices 0 unit)
    string(MAKE_C_IDENTIFIER ${unit} unit)
    list(APPEND units ${unit})
    string(APPEND text_of_${unit} "#include \"${source}\"\n")
  endforeach()
  list(REMOVE_DUPLICATES units)
  set_target_properties(${target} PROPERTIES SOURCES "" UNITY_BUILD OFF)
  foreach(unit ${units})
    set(file ${CMAKE_BINARY_DIR}/Unity/${unit}.cxx)
    file(CONFIGURE OUTPUT ${file} CONTENT "${text_of_${unit}}")
    target_sources(${target} PRIVATE ${file})
    if(unit MATCHES ^cold_)
      set_source_files_properties(${file} PROPERTIES COMPILE_OPTIONS -Og)
    endif()
  endforeach()
endfunction()

# settled_link_hot_first(PROGRAM library...): the linker keeps the first copy of an inline function that it sees, for
# all callers. Options stand before the objects of a program, so the hot units of these libraries come first.
function(settled_link_hot_first program)
  foreach(library ${ARGN})
    target_link_options(${program} PRIVATE "$<FILTER:$<TARGET_OBJECTS:settled_${library}>,INCLUDE,/hot_[^/]*$>")
  endforeach()
endfunction()
