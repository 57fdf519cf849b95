# settled_program(NAME SOURCES file-or-folder... LINK target...): one main each. What a program does is in the
# folders that it links, or in a folder of its own.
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
set(server_libraries text domain formats security telemetry ledger storage connectors delivery actors port api http rpc
    cluster runtime)
set(client_libraries settled_storage PkgConfig::HTTPLIB CLI11::CLI11 nlohmann_json::nlohmann_json)
