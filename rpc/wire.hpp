// Our values in the messages of proto/settlement.proto.
#pragma once
#include "api/problem.hpp"
#include "port/exchange.hpp"

#include <grpcpp/support/byte_buffer.h>
#include <grpcpp/support/status.h>
#include <settlement.pb.h>

namespace settled::rpc {

namespace pb = ::settlement;
using Message = google::protobuf::Message;

/// Errors: malformed_body, unknown_field.
std::optional<Refusal> parse(const std::string& bytes, Message& message);
/// A field that we do not know may ask for something else than we would do.
std::optional<Refusal> unknown_field_in(const Message& message);

void put(Micros at, google::protobuf::Timestamp& out);
void put(const Problem& problem, Lang lang, pb::Problem& out);
/// With the status of REST. Its body is the details of gRPC's status.
Response answer_of(const Problem& problem, Lang lang, const std::string& trace_id);
grpc::Status status_of(const Response& refusal);
}  // namespace settled::rpc
