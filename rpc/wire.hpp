// Our values in the messages of proto/settlement.proto.
#pragma once
#include "api/problem.hpp"

#include <grpcpp/support/byte_buffer.h>
#include <grpcpp/support/status.h>
#include <settlement.pb.h>

namespace settled::rpc {

namespace pb = ::settlement;
using Message = google::protobuf::Message;

grpc::ByteBuffer bytes_of(const Message& message);
/// Errors: malformed_body, unknown_field.
std::optional<Refusal> parse(grpc::ByteBuffer& bytes, Message& message);
/// A field that we do not know may ask for something else than we would do.
std::optional<Refusal> unknown_field_in(const Message& message);

void put(Micros at, google::protobuf::Timestamp& out);
void put(const Problem& problem, Lang lang, pb::Problem& out);
grpc::Status status_of(const Problem& problem, Lang lang, const std::string& trace_id);
}  // namespace settled::rpc
