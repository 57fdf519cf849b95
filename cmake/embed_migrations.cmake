# Writes OUT with the text of all SQL files: MIGRATIONS and FORMER in the order of their numbers, and VIEWS.

# One literal holds at most 64 KiB portably: the text is cut into pieces.
function(literal_of file result)
  file(READ ${file} sql)
  string(LENGTH "${sql}" length)
  set(pieces "")
  set(at 0)
  while(at LESS length)
    string(SUBSTRING "${sql}" ${at} 8000 piece)
    string(APPEND pieces "R\"sql(${piece})sql\"\n")
    math(EXPR at "${at} + 8000")
  endwhile()
  set(${result} "${pieces}" PARENT_SCOPE)
endfunction()

function(migrations_of files result)
  list(SORT files)
  set(rows "")
  foreach(file ${files})
    get_filename_component(name ${file} NAME_WE)
    string(REGEX MATCH "^[0-9]+" number ${name})
    math(EXPR number "${number}")
    literal_of(${file} sql)
    string(APPEND rows "    {${number}, \"${name}\", ${sql}},\n")
  endforeach()
  set(${result} "${rows}" PARENT_SCOPE)
endfunction()

migrations_of("${MIGRATIONS}" migrations)
migrations_of("${FORMER}" former)

set(views "")
foreach(file ${VIEWS})
  literal_of(${file} sql)
  string(APPEND views "    ${sql},\n")
endforeach()

file(WRITE ${OUT} "// Generated from storage/migrations and storage/views by cmake/embed_migrations.cmake.
#include \"storage/migrations.hpp\"
namespace settled {
std::span<const MigrationFile> embedded_migrations() {
  static const MigrationFile files[] = {
${migrations}  };
  return files;
}
std::span<const MigrationFile> former_migrations() {
  static const MigrationFile files[] = {
${former}  };
  return files;
}
std::span<const std::string_view> embedded_views() {
  static const std::string_view files[] = {
${views}  };
  return files;
}
}  // namespace settled
")
