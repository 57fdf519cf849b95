settled_program(settled-sandbox SOURCES settled_sandbox.cpp LINK ${allocator} settled_sandbox settled_telemetry settled_version
                CLI11::CLI11 settled_little_optimised)
settled_link_hot_first(settled-sandbox sandbox)
# What starts a real settled, for the drill, the bench and the tests.
file(GLOB harness CONFIGURE_DEPENDS harness/*.cpp)
add_library(settled_harness STATIC ${harness})
target_link_libraries(settled_harness PUBLIC settled_postgres settled_security fmt::fmt PkgConfig::HTTPLIB PkgConfig::PQXX
                      nlohmann_json::nlohmann_json)
# Only this small file knows the checkout's path, so the compiler's cache serves all others in another clone.
set_source_files_properties(harness/source_folder.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON
                            COMPILE_DEFINITIONS SETTLED_SOURCE_FOLDER="${CMAKE_SOURCE_DIR}")

settled_program(settled-cluster SOURCES settled_cluster.cpp LINK settled_harness)

settled_program(settled-drill SOURCES drill LINK settled_harness settled_sandbox ${client_libraries})
settled_compile_by_unit(settled-drill)
add_dependencies(settled-drill settled settled-sandbox)

# The benchmark, and the slow disk that it preloads into PostgreSQL.
settled_program(settled-bench SOURCES bench
                LINK ${allocator} settled_harness settled_runtime settled_sandbox settled_proto ${client_libraries})
settled_link_hot_first(settled-bench ${server_libraries})
enable_language(C)
add_library(settled-slow-sync MODULE ${CMAKE_SOURCE_DIR}/bench/slow_sync.c)
set_target_properties(settled-slow-sync PROPERTIES LIBRARY_OUTPUT_DIRECTORY ${CMAKE_RUNTIME_OUTPUT_DIRECTORY})
target_link_libraries(settled-slow-sync PRIVATE ${CMAKE_DL_LIBS})
add_dependencies(settled-bench settled settlectl settled-sandbox settled-slow-sync)

foreach(target settled-cluster settled_harness)
  target_link_libraries(${target} PRIVATE settled_little_optimised)
endforeach()

# In a build for the tests, the drill is one of them. The benchmark is only compiled, so that it follows the code.
if(NOT CMAKE_BUILD_TYPE STREQUAL "Release")
  target_link_libraries(settled-drill PRIVATE settled_test_options)
  target_link_libraries(settled-bench PRIVATE settled_test_options)
  target_compile_definitions(settled-bench PRIVATE _GLIBCXX_NO_ASSERTIONS)
  if(NOT SETTLED_SANITIZE STREQUAL "address")
    set_target_properties(settled-bench PROPERTIES EXCLUDE_FROM_ALL ON)
  endif()
endif()

if(SETTLED_SANITIZE STREQUAL "address")
  target_link_libraries(settled-sandbox PRIVATE settled_asan_of_tools)
endif()
