# One library for each folder, one program for each file of apps/. docs/inside/architecture.md says which folder may
# include which; tests/tree/include_rules_test.cpp checks it.
cmake_minimum_required(VERSION 4.4)
project(settled VERSION 0.6.0 LANGUAGES CXX)

if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND CMAKE_CXX_COMPILER_VERSION VERSION_LESS 16)
  message(FATAL_ERROR "settled needs GCC 16 or later, and ${CMAKE_CXX_COMPILER} is ${CMAKE_CXX_COMPILER_VERSION}. "
                      "See docs/start/install.md. Then remove ${CMAKE_BINARY_DIR}, where CMake remembers the compiler.")
endif()

set(CMAKE_CXX_STANDARD 23)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_CXX_SCAN_FOR_MODULES OFF)
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/bin)

include(cmake/units.cmake)
include(cmake/packages.cmake)
include(cmake/options.cmake)
include(cmake/migrations.cmake)
include(cmake/version.cmake)
include(cmake/proto.cmake)
include(cmake/catalogue.cmake)

# settled_library(NAME [DIR folder] [LINK target...]): every .cpp of the folder, which is NAME unless
# DIR says another.
function(settled_library name)
  cmake_parse_arguments(arg "" "DIR" "LINK" ${ARGN})
  if(NOT arg_DIR)
    set(arg_DIR ${name})
  endif()
  file(GLOB_RECURSE sources CONFIGURE_DEPENDS ${arg_DIR}/*.cpp)
  if(NOT sources)
    add_library(settled_${name} INTERFACE)
    target_include_directories(settled_${name} INTERFACE ${CMAKE_SOURCE_DIR})
    target_link_libraries(settled_${name} INTERFACE settled_options ${arg_LINK})
    return()
  endif()
  add_library(settled_${name} STATIC ${sources})
  settled_compile_by_unit(settled_${name})
  target_include_directories(settled_${name} PUBLIC ${CMAKE_SOURCE_DIR})
  target_link_libraries(settled_${name} PUBLIC settled_options ${arg_LINK})
endfunction()

settled_library(text LINK simdjson::simdjson PkgConfig::UTF8PROC)
settled_write_catalogue_headers(${CMAKE_SOURCE_DIR} ${generated}/include)
target_include_directories(settled_text PUBLIC ${generated}/include)
settled_library(domain LINK settled_text)
settled_library(formats LINK settled_domain pugixml::pugixml LibXml2::LibXml2 PkgConfig::ZIP)
# ASan does not see an index that is past the end of a view or a string, but still inside its allocation. Only code
# without actors gets the library's own checks, because CAF's headers fail them.
if(SETTLED_SANITIZE STREQUAL "address")
  foreach(name text domain formats)
    target_compile_definitions(settled_${name} PRIVATE _GLIBCXX_ASSERTIONS)
  endforeach()
endif()
settled_library(messages LINK settled_domain CAF::core)
settled_library(telemetry LINK settled_text settled_version prometheus-cpp::core spdlog::spdlog fmt::fmt)
settled_library(security LINK settled_domain OpenSSL::SSL CURL::libcurl)
target_link_libraries(settled_security PRIVATE PkgConfig::XMLSEC PkgConfig::ZSTD PkgConfig::RNP)
settled_library(config LINK settled_security settled_telemetry tomlplusplus::tomlplusplus CLI11::CLI11)
settled_library(postgres LINK settled_text)
settled_library(ledger LINK settled_messages settled_security settled_telemetry)
settled_library(storage LINK settled_ledger settled_postgres PkgConfig::PQXX settled_migrations)
settled_library(connectors LINK settled_config settled_formats settled_messages settled_security
                settled_telemetry CURL::libcurl simdjson::simdjson nlohmann_json::nlohmann_json)
target_link_libraries(settled_connectors PRIVATE PkgConfig::SSH ${HIREDIS})
settled_library(delivery LINK settled_connectors)
target_link_libraries(settled_delivery PRIVATE PkgConfig::NATS)
settled_library(actors LINK settled_messages settled_delivery settled_telemetry)
settled_library(port LINK settled_domain fmt::fmt Boost::headers OpenSSL::SSL)
settled_library(api LINK settled_messages settled_security settled_telemetry)
settled_library(http LINK settled_api settled_port settled_formats settled_messages settled_security settled_telemetry
                simdjson::simdjson nlohmann_json::nlohmann_json)
include(cmake/examples.cmake)
settled_library(rpc LINK settled_api settled_port)
target_link_libraries(settled_rpc PRIVATE settled_proto)
settled_library(cluster LINK settled_port settled_messages settled_security settled_telemetry CAF::io)
settled_library(runtime LINK settled_cluster settled_actors settled_storage settled_http settled_rpc settled_config)
target_link_libraries(settled_runtime PRIVATE ${ZLIB_LIBRARIES})
settled_library(sandbox DIR tools/sandbox LINK settled_formats settled_security Boost::headers CURL::libcurl fmt::fmt
                simdjson::simdjson nlohmann_json::nlohmann_json)

# The sandbox need only keep up with the benchmark.
target_compile_options(settled_sandbox PRIVATE -O1)

include(cmake/programs.cmake)
add_subdirectory(apps)
add_subdirectory(tools)
include(cmake/install.cmake)
enable_testing()
add_subdirectory(tests)
