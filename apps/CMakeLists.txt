settled_program(settled SOURCES settled.cpp init LINK ${allocator} settled_runtime)
settled_compile_by_unit(settled)
settled_link_hot_first(settled ${server_libraries})
settled_program(settlectl SOURCES settlectl LINK settled_formats settled_delivery ${client_libraries})
settled_compile_by_unit(settlectl)
settled_link_hot_first(settlectl text domain formats)

# The search for leaks is a third of a command's time, and only those of the server would harm anybody.
if(SETTLED_SANITIZE STREQUAL "address")
  add_library(settled_asan_of_server OBJECT ${CMAKE_SOURCE_DIR}/tests/asan_defaults.cpp)
  add_library(settled_asan_of_tools OBJECT ${CMAKE_SOURCE_DIR}/tests/asan_defaults.cpp)
  target_compile_definitions(settled_asan_of_tools PRIVATE SETTLED_MAY_LEAK)
  target_link_libraries(settled PRIVATE settled_asan_of_server)
  target_link_libraries(settlectl PRIVATE settled_asan_of_tools)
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
  settled_compile_by_unit(settled-mutant)
  target_compile_definitions(settled-mutant PRIVATE SETTLED_MUTANTS)
  set_target_properties(settled-mutant PROPERTIES EXCLUDE_FROM_ALL ON)
endif()
