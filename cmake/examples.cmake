# http/openapi/examples.txt, embedded so that the binary needs no file beside it.
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS http/openapi/examples.txt)
file(READ http/openapi/examples.txt examples)
configure_file(http/openapi/examples_text.cpp.in ${generated}/examples_text.cpp @ONLY)
target_sources(settled_http PRIVATE ${generated}/examples_text.cpp)
