# The headers of the catalogues. The header of text/catalogue/orders.cpp has the id and the number of slots of each
# row, but no words, and it is written only if it differs. So a reworded text compiles only the catalogues again.
# They are made when CMake runs, so that the linters find them without a build.

# Sets `name` to the name of the array in this source, and `rows` to its rows as the header has them.
function(settled_read_catalogue source)
  file(READ ${source} text)
  if(NOT text MATCHES "\nconstexpr decltype[(]([a-z_]*catalogue)[)] ")
    message(FATAL_ERROR "${source} defines no catalogue. Begin its array as text/catalogue/jobs.cpp does.")
  endif()
  set(name ${CMAKE_MATCH_1} PARENT_SCOPE)
  # Remove comments, escaped characters, and what has a meaning in a list of CMake. Then join the parts of long texts.
  string(REGEX REPLACE "\n *//[^\n]*|\\\\.|[][;]" "" text "${text}")
  string(REGEX REPLACE "\"\n *\"" "" text "${text}")
  string(REGEX MATCHALL "{\"[^\"]+\",[ \n]+\"[^\"]*" beginnings "${text}")
  set(rows "")
  foreach(id_and_english IN LISTS beginnings)
    string(REGEX MATCH "\"[^\"]+\"" id "${id_and_english}")
    string(REGEX MATCHALL "{[^\"}]*}" slots "${id_and_english}")
    list(REMOVE_DUPLICATES slots)
    list(LENGTH slots count)
    list(APPEND rows "{${id}, ${count}}")
  endforeach()
  set(rows "${rows}" PARENT_SCOPE)
endfunction()

# settled_write_catalogue_headers(SOURCE_DIR OUT_DIR): a header for each catalogue, and text/catalogue/all.hpp.
function(settled_write_catalogue_headers from to)
  file(GLOB_RECURSE sources RELATIVE ${from} ${from}/text/catalogue/*.cpp)
  set(includes "")
  set(catalogues "")
  foreach(source ${sources})
    set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${from}/${source})
    settled_read_catalogue(${from}/${source})
    list(LENGTH rows count)
    list(JOIN rows ",\n    " rows)
    string(REGEX REPLACE "_catalogue$" "" say say_${name})
    string(REGEX REPLACE "cpp$" "hpp" header ${source})
    configure_file(${from}/text/catalogue/header.hpp.in ${to}/${header} @ONLY)
    string(APPEND includes "#include \"${header}\"\n")
    string(APPEND catalogues "\n    {${name}, shapes_of<${name}>},")
  endforeach()
  configure_file(${from}/text/catalogue/all.hpp.in ${to}/text/catalogue/all.hpp @ONLY)
endfunction()
