# settled_proto: the messages and the service of proto/settlement.proto.
find_program(PROTOC protoc REQUIRED)
find_program(GRPC_PLUGIN grpc_cpp_plugin REQUIRED)

# Made when CMake runs, so that the linters find the headers without a build. A file that stays the same keeps its time.
set(proto ${CMAKE_SOURCE_DIR}/proto/settlement.proto)
set(made ${CMAKE_BINARY_DIR}/proto)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${proto})
file(MAKE_DIRECTORY ${made}/new)
execute_process(COMMAND ${PROTOC} -I ${CMAKE_SOURCE_DIR}/proto --cpp_out=${made}/new --grpc_out=${made}/new
                        --plugin=protoc-gen-grpc=${GRPC_PLUGIN} ${proto} COMMAND_ERROR_IS_FATAL ANY)
foreach(ending pb.h pb.cc grpc.pb.h grpc.pb.cc)
  file(COPY_FILE ${made}/new/settlement.${ending} ${made}/settlement.${ending} ONLY_IF_DIFFERENT)
endforeach()

add_library(settled_proto STATIC ${made}/settlement.pb.cc ${made}/settlement.grpc.pb.cc)
target_compile_options(settled_proto PRIVATE -ffile-prefix-map=${CMAKE_SOURCE_DIR}=.)
target_include_directories(settled_proto SYSTEM PUBLIC ${made})
# The headers must agree with Debian's libraries, which are built without assertions.
target_compile_definitions(settled_proto PUBLIC NDEBUG)
target_link_libraries(settled_proto PUBLIC grpc++_reflection PkgConfig::GRPC)
