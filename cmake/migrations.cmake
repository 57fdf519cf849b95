# The SQL files of storage/migrations and storage/views, embedded so that the binary needs no files beside it.
set(generated ${CMAKE_BINARY_DIR}/generated)
file(GLOB migration_files CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/storage/migrations/*.sql)
file(GLOB former_files CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/storage/migrations/former/*.sql)
file(GLOB view_files CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/storage/views/*.sql)

# settled_embed_migrations(NAME KIND [file...]): the library settled_NAME, with these migrations after ours.
function(settled_embed_migrations name kind)
  set(files ${migration_files} ${ARGN})
  add_custom_command(OUTPUT ${generated}/${name}.cpp
    COMMAND ${CMAKE_COMMAND} -D "MIGRATIONS=${files}" -D "FORMER=${former_files}" -D "VIEWS=${view_files}"
            -D OUT=${generated}/${name}.cpp -P ${CMAKE_SOURCE_DIR}/cmake/embed_migrations.cmake
    DEPENDS ${files} ${former_files} ${view_files} ${CMAKE_SOURCE_DIR}/cmake/embed_migrations.cmake VERBATIM)
  add_library(settled_${name} ${kind} ${generated}/${name}.cpp)
  target_include_directories(settled_${name} PRIVATE ${CMAKE_SOURCE_DIR})
  target_link_libraries(settled_${name} PRIVATE settled_options)
endfunction()
settled_embed_migrations(migrations STATIC)
