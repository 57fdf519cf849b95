// Orders between banks. Their fields are those of domain/settlements/order_fields.hpp, found by name.
#include "api/settlements.hpp"

#include "api/front/gathering.hpp"
#include "domain/settlements/order_fields.hpp"
#include "domain/settlements/payment_outcome.hpp"
#include "domain/settlements/reasons.hpp"
#include "rpc/call.hpp"
#include "text/catalogue/access.hpp"
#include "text/catalogue/decisions.hpp"
#include "text/catalogue/general.hpp"
#include "text/catalogue/orders.hpp"
#include "text/catalogue/requests.hpp"
#include "text/json/json_value.hpp"

#include <google/protobuf/wire_format_lite.h>
#include <grpcpp/support/proto_buffer_reader.h>

namespace settled::rpc {
namespace {
using FieldOfMessage = const google::protobuf::FieldDescriptor*;

/// In the order of order_fields(). Null for one that an answer never shows.
std::vector<FieldOfMessage> order_fields_in(const google::protobuf::Descriptor& type, bool is_answer) {
  std::vector<FieldOfMessage> found;
  for (const OrderField& field : order_fields()) {
    found.push_back(type.FindFieldByName(std::string(field.name)));
    ensure(found.back() != nullptr || (is_answer && field.shown == OrderField::Shown::never),
           "proto/settlement.proto has each field of an order");
  }
  return found;
}

void put_settlement(const Settlement& recorded, const Viewer& viewer, pb::Settlement& out) {
  static const auto fields = order_fields_in(*pb::Settlement::descriptor(), true);
  const auto of_partner =
      viewer.of_the_house() ? std::nullopt : std::optional(for_partner(recorded, viewer.lang));
  const Settlement& s = of_partner ? *of_partner : recorded;
  out.set_id(s.id.text());
  out.set_status(std::string(to_string(s.status)));
  out.set_outcome(std::string(to_string(outcome_of(s))));
  for (std::size_t i = 0; i < fields.size(); ++i)
    if (auto text = fields[i] ? order_fields()[i].text(s.order) : ""; !text.empty())
      pb::Settlement::GetReflection()->SetString(&out, fields[i], std::move(text));
  out.set_reference(s.reference);
  out.set_bank_reference(s.bank_reference);
  out.set_value_date(s.value_date);
  if (!s.failure_code.empty()) {
    out.set_failure_code(s.failure_code);
    out.set_detail(detail_in(viewer.lang, s, s.failure_detail));
  } else if (s.waiting != Waiting::no) {
    out.set_waiting_for(std::string(to_string(s.waiting)));
    for (const Reason& one : s.reasons) out.add_waiting_reasons(std::string(row_of(one.kind).name));
    out.set_detail(detail_in(viewer.lang, s, s.waiting_detail));
  }
  put(s.created_at, *out.mutable_created_at());
  if (s.locked_at != 0) put(s.locked_at, *out.mutable_locked_at());
  if (s.sent_at != 0) put(s.sent_at, *out.mutable_sent_at());
  if (s.confirmed_at != 0) put(s.confirmed_at, *out.mutable_confirmed_at());
  if (s.finalized_at != 0) put(s.finalized_at, *out.mutable_finalized_at());
}

/// In the spelling that REST keeps, so that the digests are the same. Empty with the error noted.
std::string compact_object(std::string text, std::string_view name, std::vector<Refusal>& errors) {
  std::string compact;
  const auto [tree, fault] = read_json(text, JsonOrigin::request);
  if (tree && tree->kind == JsonKind::object)
    compact = json_text(*tree);
  else
    errors.push_back({Errc::invalid_value, '/' + std::string(name),
                      tree ? say_request("wrong_type", say_request("json_array"), say_request("json_object"))
                           : fault.detail,
                      say_request("own_object")});
  return compact;
}

OrderText text_of(const pb::SettlementRequest& request, std::vector<Refusal>& errors) {
  static const auto fields = order_fields_in(*pb::SettlementRequest::descriptor(), false);
  const auto& reflection = *pb::SettlementRequest::GetReflection();
  OrderText text;
  for (std::size_t i = 0; i < fields.size(); ++i) {
    if (!reflection.HasField(request, fields[i])) continue;
    const OrderField& field = order_fields()[i];
    text.at(i) = field.form == OrderField::Form::flag ? "true" : reflection.GetString(request, fields[i]);
    if (field.form == OrderField::Form::object) text.at(i) = compact_object(text.at(i), field.name, errors);
  }
  return text;
}

/// From the message or from the metadata. Empty if neither has one.
std::string key_of(Call& call, const Request& sent, const std::string& in_message) {
  std::string_view beside = metadata(sent, "idempotency-key");
  if (beside.empty()) return in_message;
  beside = unquoted_key(beside);
  if (!in_message.empty() && in_message != beside)
    call.errors.push_back({Errc::invalid_value, "/idempotency_key", say_access("rpc_two_keys"), say("once")});
  return std::string(beside);
}

void check_key(const std::string& key, std::vector<Refusal>& errors) {
  if (key.empty())
    errors.push_back({Errc::idempotency_key_missing, "/idempotency_key", say_access("rpc_key_missing"),
                      say_order("key_form")});
  else if (!valid_idempotency_key(key))
    errors.push_back(
        {Errc::invalid_value, "/idempotency_key", say_order("not_a_key"), say_order("key_form")});
}

/// Before they are parsed: two bytes can make an order that takes hundreds in memory.
bool has_too_many_orders(const std::string& bytes) {
  using Wire = google::protobuf::internal::WireFormatLite;
  google::protobuf::io::CodedInputStream in(reinterpret_cast<const std::uint8_t*>(bytes.data()),
                                            static_cast<int>(bytes.size()));
  std::size_t orders = 0;
  for (auto tag = in.ReadTag(); tag != 0 && Wire::SkipField(&in, tag); tag = in.ReadTag())
    if (Wire::GetTagFieldNumber(tag) == pb::SettlementBatchRequest::kOrdersFieldNumber &&
        ++orders > batch_orders_max)
      return true;
  return false;
}

/// The well-formed orders of one call.
class Orders {
 public:
  explicit Orders(Call& call)
      : call_(call),
        today_(rfc3339(call.head.now).substr(0, 10)),
        question_{.caller = call.client().acting} {}

  /// Leaves the order out if `errors` has or gets any.
  void add(const pb::SettlementRequest& request, std::string key, std::vector<Refusal>& errors) {
    OrderIn in;
    for (Refusal& wrong : text_of(request, errors).read(in.order))
      errors.emplace_back(std::move(wrong)).field.insert(0, "/");
    if (!errors.empty()) return;
    note_as_asked(in, request.obligation_id(), today_);
    if (auto order = new_order(call_.client(), std::move(in), std::move(key), call_.head.trace_id))
      question_.orders.push_back(std::move(*order));
    else
      errors.push_back(std::move(order.refusal()));
  }

  Task submit() {
    call_.orders = question_.orders.size();
    return [question = std::move(question_)](const FrontContext& context, const CallPtr& call) mutable {
      gather(context.self, call, question);
    };
  }

 private:
  Call& call_;
  const std::string today_;
  SubmitSettlements question_;
};

void answer_one(std::chrono::seconds patience, const FrontContext& context, const CallPtr& call,
                const Submissions& all) {
  const Submission& result = all.results.at(0);
  if (result.kind == Submission::Kind::refused) return call->refuse(problem_of(result));
  const auto answer = [call, replayed = result.kind == Submission::Kind::replayed](const Settlement& now,
                                                                                   const Aftermath&) {
    pb::SettlementResponse response;
    response.set_replayed(replayed);
    put_settlement(now, call->viewer, *response.mutable_settlement());
    call->answer(response);
  };
  if (patience.count() == 0) return answer(result.settlement, {});
  await_settlement(context, call, result.settlement, patience, answer);
}

/// `malformed` has the errors of each order. One without any has the next of the results.
void answer_batch(const std::vector<std::vector<Refusal>>& malformed, const FrontContext&,
                  const CallPtr& call, const Submissions& all) {
  google::protobuf::Arena arena;
  auto& response = *google::protobuf::Arena::CreateMessage<pb::SettlementBatchResponse>(&arena);
  for (std::size_t i = 0, next = 0; i < malformed.size(); ++i) {
    auto& out = *response.add_results();
    if (!malformed[i].empty()) {
      put(problem_of(malformed[i], MoneyState::untouched), call->head.lang, *out.mutable_problem());
    } else if (const Submission& result = all.results.at(next++); result.kind == Submission::Kind::refused) {
      put(problem_in_batch(result, i), call->head.lang, *out.mutable_problem());
    } else {
      out.set_replayed(result.kind == Submission::Kind::replayed);
      put_settlement(result.settlement, call->viewer, *out.mutable_settlement());
    }
  }
  call->answer(response);
}
}  // namespace

Task execute_settlement(Call& call, const Request& sent) {
  pb::SettlementRequest request;
  if (!call.read(sent, request)) return {};
  auto key = key_of(call, sent, request.idempotency_key());
  check_key(key, call.errors);
  Orders orders(call);
  orders.add(request, std::move(key), call.errors);
  call.on_recorded =
      std::bind_front(answer_one, std::min(std::chrono::seconds(request.wait_seconds()), patience_max));
  return orders.submit();
}

Task execute_batch(Call& call, const Request& sent) {
  const auto wrong_count = [&](Text why) {
    call.errors.push_back(
        {Errc::invalid_value, "/orders", std::move(why), say_request("orders_count", batch_orders_max)});
    return Task();
  };
  if (has_too_many_orders(sent.body)) return wrong_count(say_request("too_many_orders"));
  google::protobuf::Arena arena;
  auto& request = *google::protobuf::Arena::CreateMessage<pb::SettlementBatchRequest>(&arena);
  if (!call.read(sent, request)) return {};
  const auto batch_key = key_of(call, sent, request.idempotency_key());
  check_key(batch_key, call.errors);
  if (request.orders().empty()) return wrong_count(say_request("no_orders"));
  if (!call.errors.empty()) return {};

  Orders orders(call);
  std::vector<std::vector<Refusal>> malformed;
  for (const auto& one : request.orders()) {
    const auto index = malformed.size();
    auto& errors = malformed.emplace_back();
    if (auto unknown = unknown_field_in(one)) errors.push_back(std::move(*unknown));
    if (one.wait_seconds() != 0)
      errors.push_back(
          not_allowed("/wait_seconds", std::to_string(one.wait_seconds()), say_decision("leave_it_out")));
    const std::string& own_key = one.idempotency_key();
    if (!own_key.empty()) check_key(own_key, errors);
    orders.add(one, own_key.empty() ? key_in_batch(batch_key, index) : own_key, errors);
    for (Refusal& error : errors) error.field.insert(0, order_pointer(index));
  }
  call.on_recorded = std::bind_front(answer_batch, std::move(malformed));
  return orders.submit();
}

Task get_status(Call& call, const Request& sent) {
  pb::SettlementStatusRequest request;
  if (!call.read(sent, request)) return {};
  // An id that cannot exist does not exist.
  return [id = SettlementId::from(request.settlement_id()).value_or(SettlementId{})](
             const FrontContext& context, const CallPtr& asker) {
    find_settlement(context, asker, id, [asker](const Settlement& found, const Aftermath&) {
      pb::Settlement response;
      put_settlement(found, asker->viewer, response);
      asker->answer(response);
    });
  };
}
}  // namespace settled::rpc
