# settled_program(NAME SOURCES file-or-folder... LINK target...): one main each. What a program does is in the
# folders that it links, or in a folder of its own here.
function(settled_program name)
  cmake_parse_arguments(arg "" "" "SOURCES;LINK" ${ARGN})
  set(sources "")
  foreach(source ${arg_SOURCES})
    if(source MATCHES "\\.cpp$")
      list(APPEND sources ${source})
    else()
      file(GLOB_RECURSE found CONFIGURE_DEPENDS ${source}/*.cpp)
      list(APPEND sources ${found})
    endif()
  endforeach()
  add_executable(${name} ${sources})
  target_link_libraries(${name} PRIVATE ${arg_LINK})
endfunction()

# Orders are many small pieces of memory that one thread takes and another gives back. A sanitizer brings its
# own allocator.
if(NOT SETTLED_SANITIZE)
  set(allocator mimalloc)
endif()
set(client_libraries settled_storage PkgConfig::HTTPLIB CLI11::CLI11 nlohmann_json::nlohmann_json)

settled_program(settled SOURCES settled.cpp init LINK ${allocator} settled_runtime)
settled_program(settlectl SOURCES settlectl LINK settled_formats settled_connectors ${client_libraries})
settled_compile_by_folder(settlectl)
settled_program(settled-sandbox SOURCES tools/settled_sandbox.cpp LINK ${allocator} settled_sandbox settled_telemetry settled_version
                CLI11::CLI11)
# What starts a real settled, for the drill, the bench and the tests.
file(GLOB harness CONFIGURE_DEPENDS tools/harness/*.cpp)
add_library(settled_harness STATIC ${harness})
target_link_libraries(settled_harness PUBLIC settled_postgres settled_security fmt::fmt PkgConfig::HTTPLIB PkgConfig::PQXX
                      nlohmann_json::nlohmann_json)

settled_program(settled-cluster SOURCES tools/settled_cluster.cpp LINK settled_harness)

settled_program(settled-drill SOURCES tools/drill LINK settled_harness settled_sandbox ${client_libraries})
settled_compile_by_folder(settled-drill)
target_compile_definitions(settled-drill PRIVATE SETTLED_MOJALOOP_SDK="${CMAKE_SOURCE_DIR}/tests/peers/mojaloop/sdk.sh"
                           SETTLED_SSHD="${CMAKE_SOURCE_DIR}/tests/peers/openssh/sshd.sh")
add_dependencies(settled-drill settled settled-sandbox)

# The benchmark, and the slow disk that it preloads into PostgreSQL.
settled_program(settled-bench SOURCES tools/bench
                LINK ${allocator} settled_harness settled_runtime settled_sandbox settled_proto ${client_libraries})
target_compile_definitions(settled-bench PRIVATE SETTLED_BENCH_FOLDER="${CMAKE_SOURCE_DIR}/bench")
enable_language(C)
add_library(settled-slow-sync MODULE ${CMAKE_SOURCE_DIR}/bench/slow_sync.c)
set_target_properties(settled-slow-sync PROPERTIES LIBRARY_OUTPUT_DIRECTORY ${CMAKE_RUNTIME_OUTPUT_DIRECTORY})
target_link_libraries(settled-slow-sync PRIVATE ${CMAKE_DL_LIBS})
add_dependencies(settled-bench settled settlectl settled-sandbox settled-slow-sync)

foreach(target settlectl settled-cluster)
  target_link_libraries(${target} PRIVATE settled_little_optimised)
endforeach()

# In a build for the tests, the drill is one of them. The benchmark is only compiled, so that it follows the code.
if(NOT CMAKE_BUILD_TYPE STREQUAL "Release")
  foreach(target settled settled-sandbox settled_harness)
    target_link_libraries(${target} PRIVATE settled_little_optimised)
  endforeach()
  target_link_libraries(settled-drill PRIVATE settled_test_options)
  target_link_libraries(settled-bench PRIVATE settled_test_options)
  if(NOT SETTLED_SANITIZE STREQUAL "address")
    set_target_properties(settled-bench PROPERTIES EXCLUDE_FROM_ALL ON)
  endif()
endif()

# The search for leaks is a third of a command's time, and only those of the server would harm anybody.
if(SETTLED_SANITIZE STREQUAL "address")
  add_library(settled_asan_of_server OBJECT ${CMAKE_SOURCE_DIR}/tests/asan_defaults.cpp)
  add_library(settled_asan_of_tools OBJECT ${CMAKE_SOURCE_DIR}/tests/asan_defaults.cpp)
  target_compile_definitions(settled_asan_of_tools PRIVATE SETTLED_MAY_LEAK)
  target_link_libraries(settled PRIVATE settled_asan_of_server)
  target_link_libraries(settlectl PRIVATE settled_asan_of_tools)
  target_link_libraries(settled-sandbox PRIVATE settled_asan_of_tools)
endif()

# settled with its defects built in (tests/mutants): the folders that have hooks are compiled once more, and
# the linker takes these objects and not those of the libraries. Built on request only.
option(SETTLED_MUTANTS "offer the target settled-mutant" OFF)
if(SETTLED_MUTANTS)
  set(with_hooks actors ledger storage)
elseif(SETTLED_SANITIZE STREQUAL "thread")
  set(with_hooks actors)
endif()
if(with_hooks)
  list(TRANSFORM with_hooks PREPEND ${CMAKE_SOURCE_DIR}/)
  settled_program(settled-mutant SOURCES ${CMAKE_SOURCE_DIR}/apps/settled.cpp ${CMAKE_SOURCE_DIR}/apps/init ${with_hooks}
                  LINK settled_runtime)
  settled_compile_by_folder(settled-mutant)
  target_compile_definitions(settled-mutant PRIVATE SETTLED_MUTANTS)
  set_target_properties(settled-mutant PROPERTIES EXCLUDE_FROM_ALL ON)
endif()
