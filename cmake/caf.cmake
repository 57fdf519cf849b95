# The C++ Actor Framework. Debian's package brings no CMake file.
find_path(CAF_INCLUDE caf/all.hpp REQUIRED)

if(NOT SETTLED_SANITIZE STREQUAL "thread")
  find_library(CAF_CORE_LIB caf_core REQUIRED)
  add_library(CAF::core UNKNOWN IMPORTED)
  set_target_properties(CAF::core PROPERTIES IMPORTED_LOCATION ${CAF_CORE_LIB}
                        INTERFACE_INCLUDE_DIRECTORIES ${CAF_INCLUDE})
  target_link_libraries(CAF::core INTERFACE Threads::Threads)
  find_library(CAF_IO_LIB caf_io REQUIRED)
  add_library(CAF::io UNKNOWN IMPORTED)
  set_target_properties(CAF::io PROPERTIES IMPORTED_LOCATION ${CAF_IO_LIB} INTERFACE_LINK_LIBRARIES CAF::core)
  return()
endif()

# ThreadSanitizer must see how a mailbox hands a message to another thread, or it takes each message for a race. So
# it gets a CAF of its own: Debian's source, with Debian's headers.
set(caf_source ${CMAKE_SOURCE_DIR}/build/tools/caf)
if(NOT EXISTS ${caf_source})
  message(FATAL_ERROR "ThreadSanitizer needs the source of CAF. ./dev build tsan fetches it.")
endif()
foreach(part core io)
  file(GLOB_RECURSE sources ${caf_source}/libcaf_${part}/src/*.cpp)
  add_library(caf_${part} STATIC ${sources})
  set_target_properties(caf_${part} PROPERTIES CXX_STANDARD 14 UNITY_BUILD ON UNITY_BUILD_BATCH_SIZE 24)
  target_compile_options(caf_${part} PRIVATE -O1 -w -fno-omit-frame-pointer -fsanitize=thread
                         -ffile-prefix-map=${CMAKE_SOURCE_DIR}=.)
  add_library(CAF::${part} ALIAS caf_${part})
endforeach()
target_link_libraries(caf_core PUBLIC Threads::Threads ${CMAKE_DL_LIBS})
target_link_libraries(caf_io PUBLIC caf_core)
