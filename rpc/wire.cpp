#include "rpc/wire.hpp"

#include "text/catalogue/access.hpp"

#include <grpcpp/impl/codegen/proto_utils.h>

namespace settled::rpc {
namespace {
grpc::StatusCode code_of(const Problem& problem) {
  switch (http_status(problem)) {
    case 401:
      return grpc::UNAUTHENTICATED;
    case 403:
      return grpc::PERMISSION_DENIED;
    case 404:
      return grpc::NOT_FOUND;
    case 409:
      return transient(problem.code) ? grpc::ABORTED : grpc::ALREADY_EXISTS;
    case 413:
    case 429:
      return grpc::RESOURCE_EXHAUSTED;
    case 500:
      return grpc::INTERNAL;
    case 502:
    case 503:
      return grpc::UNAVAILABLE;
    default:
      return grpc::INVALID_ARGUMENT;
  }
}
}  // namespace

std::optional<Refusal> parse(const std::string& bytes, Message& message) {
  if (message.ParseFromString(bytes)) return unknown_field_in(message);
  return Refusal{Errc::malformed_body, "", say_access("rpc_unreadable", message.GetTypeName()),
                 say_access("rpc_our_proto")};
}

std::optional<Refusal> unknown_field_in(const Message& message) {
  const auto& unknown = message.GetReflection()->GetUnknownFields(message);
  if (unknown.empty()) return std::nullopt;
  return Refusal{Errc::unknown_field, "",
                 say_access("rpc_unknown_field", message.GetTypeName(), unknown.field(0).number()),
                 say_access("rpc_our_proto")};
}

void put(Micros at, google::protobuf::Timestamp& out) {
  out.set_seconds(at / one_second);
  out.set_nanos(static_cast<std::int32_t>(at % one_second * 1'000));
}

void put(const Problem& problem, Lang lang, pb::Problem& out) {
  out.set_code(std::string(to_string(problem.code)));
  out.set_title(std::string(title(problem.code, lang)));
  out.set_status(http_status(problem));
  out.set_detail(detail_of(problem, lang));
  for (const Refusal& refusal : problem.errors) {
    auto& error = *out.add_errors();
    error.set_pointer(refusal.field);
    error.set_code(std::string(to_string(refusal.code)));
    error.set_reason(refusal.detail.in(lang));
    error.set_allowed(refusal.allowed.in(lang));
  }
  out.set_existing(problem.existing_id);
  out.set_retryable(transient(problem.code));
  out.set_retry_after_seconds(retry_after(problem));
}

Response answer_of(const Problem& problem, Lang lang, const std::string& trace_id) {
  constexpr std::size_t bytes_max = 4'000;  // clients refuse trailers above 8 KiB
  constexpr std::size_t words_max = 200;
  pb::Problem document;
  put(problem, lang, document);
  document.set_trace_id(trace_id);
  while (document.ByteSizeLong() > bytes_max && document.errors_size() > 0)
    document.mutable_errors()->RemoveLast();
  std::string words = document.detail();  // all that many clients show
  if (document.errors_size() > 1)
    for (const auto& error : document.errors())
      if (words.size() < words_max) words += ' ' + error.pointer();
  pb::StatusDetails details;
  details.set_code(code_of(problem));
  details.set_message(words);
  details.add_details()->PackFrom(document);
  return {.status = http_status(problem), .content_type = {}, .body = details.SerializeAsString()};
}

grpc::Status status_of(const Response& refusal) {
  pb::StatusDetails details;
  if (!details.ParseFromString(refusal.body) || details.code() == grpc::OK) return {grpc::INTERNAL, ""};
  return {static_cast<grpc::StatusCode>(details.code()), details.message(), refusal.body};
}
}  // namespace settled::rpc
