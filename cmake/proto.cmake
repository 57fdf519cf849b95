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
# The messages of the health calls.
execute_process(COMMAND ${PROTOC} -I /usr/share/grpc-proto/grpc/health/v1 --cpp_out=${made}/new health.proto
                COMMAND_ERROR_IS_FATAL ANY)
foreach(name settlement.pb settlement.grpc.pb health.pb)
  foreach(ending h cc)
    file(COPY_FILE ${made}/new/${name}.${ending} ${made}/${name}.${ending} ONLY_IF_DIFFERENT)
  endforeach()
endforeach()

add_library(settled_proto STATIC ${made}/settlement.pb.cc ${made}/settlement.grpc.pb.cc ${made}/health.pb.cc)
set_source_files_properties(${made}/health.pb.cc PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
target_compile_options(settled_proto PRIVATE -ffile-prefix-map=${CMAKE_SOURCE_DIR}=.)
target_include_directories(settled_proto SYSTEM PUBLIC ${made})
# The headers must agree with Debian's libraries, which are built without assertions.
target_compile_definitions(settled_proto PUBLIC NDEBUG)
# By name, because pkg-config takes most of a minute to follow what gRPC needs of Abseil.
target_link_libraries(settled_proto PUBLIC grpc++_reflection grpc++ grpc gpr absl_synchronization protobuf)
