#include "connectors/rest_bank/rest_bank_line.hpp"

#include "security/hmac.hpp"
#include "text/encoding/base64.hpp"

namespace settled {
namespace {
// The trace that led to this call; without one, a new trace.
std::string trace_for(const std::string& trace_id) {
  const bool usable = trace_id.size() == 32 && trace_id.find_first_not_of('0') != std::string::npos &&
                      trace_id.find_first_not_of("0123456789abcdef") == std::string::npos;
  return usable ? trace_id : random_hex(16);
}

void add_header(HttpRequest& request, std::string_view name, std::string_view value) {
  std::string line;
  line.reserve(name.size() + 2 + value.size());
  request.headers.push_back(std::move(line.append(name).append(": ").append(value)));
}
}  // namespace

RestBankLine::RestBankLine(RestBankSettings own, HttpClient* client)
    : settings(std::move(own)), client_(client) {
  const auto path = settings.base_url.find('/', settings.base_url.find("://") + 3);
  if (path != std::string::npos) path_prefix_ = settings.base_url.substr(path);
  if (!settings.bank_certificate.empty()) verifier_.emplace(settings.bank_certificate.reveal());
}

RestBankLine::Call RestBankLine::signed_call(Call call, const std::string& path,
                                             const std::string& nonce) const {
  HttpRequest& request = call.request;
  const auto now = settings.unix_seconds ? settings.unix_seconds() : wall_time() / one_second;
  call.signed_text = canonical_request(request.method, path_prefix_ + path, now, nonce, request.body);
  request.url = settings.base_url + path;
  if (verifier_) request.wanted_header = answer_signature_header;
  add_header(request, key_id_header, settings.key_id);
  add_header(request, timestamp_header, std::to_string(now));
  add_header(request, nonce_header, nonce);
  if (!settings.secret.empty())
    add_header(request, signature_header, hmac_sha256_hex(settings.secret.reveal(), call.signed_text));
  if (!settings.bearer_token.empty())
    add_header(request, "Authorization", "Bearer " + settings.bearer_token.reveal());
  add_header(request, "Accept", "application/json");
  try {
    if (settings.signer)
      add_header(request, key_signature_header, base64_text(settings.signer->sign(call.signed_text)));
  } catch (const SecurityError& e) {
    call.unsigned_because = e.what();
  }
  return call;
}

RestBankLine::Call RestBankLine::get(std::string_view operation, const SettlementPtr& settlement,
                                     const std::string& path) const {
  return signed_call({operation, settlement, 0, {.total_max = settings.inquiry_max}}, path, random_hex(16));
}

void RestBankLine::check_signature(const std::string& request, HttpResponse& response) const {
  if (!verifier_ || response.kind != HttpResponse::Kind::answered) return;
  if (verifier_->accepts(canonical_answer(request, response.status, response.body),
                         bytes_from_base64(response.header).value_or("")))
    return;
  response.kind = HttpResponse::Kind::unknown;
  response.code = "bad_signature";
  response.detail =
      "the answer HTTP " + std::to_string(response.status) +
      (response.header.empty() ? " is not signed" : " has a signature that bank_certificate does not verify");
}

void RestBankLine::perform(Call call, Read read, Connector::Done done) const {
  auto request = std::move(call.request);
  const auto unsigned_because = std::move(call.unsigned_because);
  auto span_id = random_hex(8);
  add_header(request, "traceparent", "00-" + trace_for(call.settlement->trace_id) + '-' + span_id + "-01");
  auto ended = [line = shared_from_this(), call = std::move(call), span_id = std::move(span_id),
                read = std::move(read), done = std::move(done)](HttpResponse response) {
    line->check_signature(call.signed_text, response);
    RailAnswer result = read(response);
    const Settlement& s = call.settlement;
    if (line->settings.on_call)
      line->settings.on_call({line->settings.name, call.operation, s.reference, s.trace_id, call.attempt,
                              result.outcome, result.code, response.status, response.duration, span_id, s.id,
                              &response});
    done(std::move(result));
  };
  if (unsigned_because.empty()) return client_->perform(std::move(request), std::move(ended));
  ended({.kind = HttpResponse::Kind::not_sent, .code = "not_signed", .detail = unsigned_because});
}
}  // namespace settled
