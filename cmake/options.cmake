# Compiler options of our own code: warnings are errors; sanitizers by preset.
set(SETTLED_SANITIZE "" CACHE STRING "address | thread | fuzzer | empty")
option(SETTLED_COVERAGE "count which lines run" OFF)

# Line numbers are what a stack trace needs; full debug information doubles the time of a sanitizer build.
set(CMAKE_CXX_FLAGS_DEBUG "-g1")
set(CMAKE_CXX_FLAGS_RELEASE "-O2 -g1 -DNDEBUG")
add_library(settled_options INTERFACE)
target_compile_options(settled_options INTERFACE
  -Wall -Wextra -Wno-missing-field-initializers -Wpedantic -Wshadow=local -Wconversion -Wnon-virtual-dtor -Woverloaded-virtual -Werror
  # The headers of Debian's libpqxx and Abseil include <ciso646>, which answers with a #warning.
  -Wno-cpp
  # GCC's optimiser warns falsely about inlined strings, variants and coroutines.
  -Wno-restrict -Wno-array-bounds -Wno-stringop-overflow -Wno-stringop-overread -Wno-maybe-uninitialized
  -Wno-mismatched-new-delete -Wno-dangling-pointer
  # GCC takes the files that are compiled together for headers.
  -Wno-subobject-linkage
  # An object file does not name the folder of its clone, so ccache serves each clone of the machine.
  -ffile-prefix-map=${CMAKE_SOURCE_DIR}=.
  -fstack-protector-strong -fstack-clash-protection -fcf-protection)
# Left alone, GCC spends a tenth of its time on collecting garbage. With this, a compiler still needs less than 2 GB.
target_compile_options(settled_options INTERFACE $<$<CXX_COMPILER_ID:GNU>:--param=ggc-min-heapsize=716800>)
target_compile_definitions(settled_options INTERFACE BOOST_TEST_DYN_LINK)
target_link_libraries(settled_options INTERFACE Threads::Threads)
# LLVM's linker takes a fifth of the time of GNU's.
target_link_options(settled_options INTERFACE -fuse-ld=lld)

if(SETTLED_SANITIZE STREQUAL "address")
  # CAF's headers bind a null reference when an actor is spawned without arguments. The three others check each
  # access to a member, which takes a quarter of the compiler's time; ASan finds most of what they would find.
  target_compile_options(settled_options INTERFACE -O1 -fno-omit-frame-pointer
    -fsanitize=address,undefined -fno-sanitize=null,alignment,object-size,vptr -fno-sanitize-recover=undefined)
  # At a fixed address the loader need not rewrite the sanitizers' tables, a fifth of each start of settlectl.
  target_link_options(settled_options INTERFACE -fsanitize=address,undefined -no-pie)
elseif(SETTLED_SANITIZE STREQUAL "thread")
  # Asio's fences are not seen by GCC's TSan; its queues have locks besides.
  target_compile_options(settled_options INTERFACE -O1 -fno-omit-frame-pointer -fsanitize=thread -Wno-tsan)
  target_link_options(settled_options INTERFACE -fsanitize=thread)
elseif(SETTLED_SANITIZE STREQUAL "fuzzer")
  # Left alone, clang would take the C++ library of Debian's GCC.
  execute_process(COMMAND g++ -print-libgcc-file-name OUTPUT_VARIABLE libgcc COMMAND_ERROR_IS_FATAL ANY)
  cmake_path(GET libgcc PARENT_PATH gcc_folder)
  string(APPEND CMAKE_CXX_FLAGS " --gcc-install-dir=${gcc_folder}")
  list(APPEND CMAKE_BUILD_RPATH ${gcc_folder})
  # Warnings are the business of g++.
  target_compile_options(settled_options INTERFACE -O1 -w -fno-omit-frame-pointer
    -fsanitize=fuzzer-no-link,address,undefined -fno-sanitize=vptr -fno-sanitize-recover=undefined)
  target_compile_definitions(settled_options INTERFACE _GLIBCXX_ASSERTIONS)
  target_link_options(settled_options INTERFACE -fsanitize=address,undefined)
elseif(SETTLED_COVERAGE)
  # A program that a test kills does not write its counts, so what only such programs run counts as not run.
  # Each program merges its counts into files when it ends. Those of the libraries' headers would be most of them.
  target_compile_options(settled_options INTERFACE -Og --coverage -fprofile-update=atomic -fprofile-exclude-files=^/usr/)
  target_link_options(settled_options INTERFACE --coverage)
elseif(CMAKE_BUILD_TYPE STREQUAL "Release")
  target_compile_options(settled_options INTERFACE -U_FORTIFY_SOURCE -D_FORTIFY_SOURCE=2)
  target_link_options(settled_options INTERFACE -Wl,-z,relro,-z,now)
endif()

# For a whole program that no order passes through; units.cmake says the same of single units.
# Linked last, so that this option wins.
add_library(settled_little_optimised INTERFACE)
target_compile_options(settled_little_optimised INTERFACE -Og)

# The tests themselves are not optimised and have no sanitizer, so they compile four times as fast. The code that
# they test keeps the options of its build. Linked last, so that these options win. (TSan must see both sides of a lock.)
add_library(settled_test_options INTERFACE)
# In C++23, -Wconversion objects to each BOOST_TEST that has a message.
target_compile_options(settled_test_options INTERFACE -O0 -U_FORTIFY_SOURCE -Wno-conversion)
if(SETTLED_SANITIZE STREQUAL "address")
  target_compile_options(settled_test_options INTERFACE -fno-sanitize=all -g0)
elseif(CMAKE_BUILD_TYPE STREQUAL "Release")
  target_compile_options(settled_test_options INTERFACE -g0)
endif()
