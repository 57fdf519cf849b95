# What telemetry/version.hpp declares. Each build looks at the commit, and compiles this one file again if it is another.
list(GET migration_files -1 newest_migration)
get_filename_component(newest_migration ${newest_migration} NAME)
string(REGEX MATCH "[1-9][0-9]*" schema ${newest_migration})
add_custom_target(settled_find_version BYPRODUCTS ${generated}/version.cpp
  COMMAND ${CMAKE_COMMAND} -D SOURCE=${CMAKE_SOURCE_DIR} -D VERSION=${PROJECT_VERSION} -D SCHEMA=${schema}
          -D OUT=${generated}/version.cpp -P ${CMAKE_SOURCE_DIR}/cmake/write_version.cmake VERBATIM)
add_library(settled_version STATIC ${generated}/version.cpp)
add_dependencies(settled_version settled_find_version)
target_include_directories(settled_version PUBLIC ${CMAKE_SOURCE_DIR})
target_link_libraries(settled_version PRIVATE settled_options)
