#include "cluster/forwarder.hpp"

#include <utility>

namespace settled {

void Forwarder::add(Request request, Responder responder) {
  const auto bytes = request.body.size();
  bytes_ += bytes;
  calls_.emplace(++last_id_, Call{std::move(request), std::move(responder), bytes});
  if (calls_.size() > calls_max || bytes_ > bytes_max) return fail(last_id_);
  wait_again(last_id_);
}

void Forwarder::pass_on(wire::LinkId owner) {
  while (!waiting_.empty()) {
    const auto id = waiting_.begin()->second;
    Call& call = calls_.at(id);
    if (gate_.take(call.request, call.responder)) {
      forget(id);
      continue;
    }
    if (owner == 0) return;
    waiting_.erase(waiting_.begin());
    call.link = owner;
    forward(id, call);
  }
}

void Forwarder::forward(wire::CallId id, const Call& call) {
  const Request& r = call.request;
  wire::Forward out{id, r.grpc, r.takes_file, r.method, r.path, r.query, r.peer, r.request_id, {}, r.body};
  out.headers.reserve(r.headers.size());
  for (const auto& [name, value] : r.headers) out.headers.emplace_back(name, value);
  out.file_size = r.file.size();
  outlet_.send(call.link, std::move(out));
}

void Forwarder::turn_away(Time before) {
  while (!waiting_.empty() && waiting_.begin()->first < before) fail(waiting_.begin()->second);
}

void Forwarder::receive(wire::LinkId link, wire::Message& message) {
  const auto id = wire::call_of(message);
  const auto at = calls_.find(id);
  if (at == calls_.end() || at->second.link != link) return;
  Call& call = at->second;
  if (auto* whole = std::get_if<wire::Answer>(&message)) return answer(call, *whole);
  if (const auto* more = std::get_if<wire::More>(&message)) return send_piece(id, call, more->taken);
  if (std::holds_alternative<wire::Returned>(message)) return wait_again(id);
  auto* piece = std::get_if<wire::Piece>(&message);
  if (!piece) return fail(id);
  call.streamed += piece->bytes.size();
  if (!call.stream.send(std::move(piece->bytes))) give_up(id);
}

void Forwarder::send_piece(wire::CallId id, const Call& call, std::size_t at) {
  try {
    outlet_.send(call.link, wire::Piece{id, call.request.file.read(at, wire::piece_size)});
  } catch (const std::exception&) {
    give_up(id);  // our disk has failed
  }
}

void Forwarder::answer(Call& call, wire::Answer& answer) {
  const auto id = answer.call;
  Response response{answer.status, std::move(answer.content_type), std::move(answer.headers),
                    std::move(answer.body)};
  const auto responder = std::exchange(call.responder, {});
  call.answered = true;
  if (answer.streams) {
    call.stream = responder.stream(std::move(response),
                                   {later(id, &Forwarder::report_room), later(id, &Forwarder::give_up)});
    return;
  }
  if (answer.has_rest)
    response.rest = rest_of(id);
  else
    forget(id);
  responder(std::move(response));
}

std::function<void(Responder)> Forwarder::rest_of(wire::CallId id) {
  // If the client has gone, the port drops the function without a call.
  const std::shared_ptr<bool> called(new bool(false),
                                     [dropped = later(id, &Forwarder::give_up)](const bool* was) {
                                       if (!*was) dropped();
                                       delete was;
                                     });
  return [this, id, called, post = outlet_.post](const Responder& responder) {
    *called = true;
    post([this, id, responder] {
      if (!calls_.contains(id)) return;
      calls_.at(id).responder = responder;
      report_room(id);
    });
  };
}

std::function<void()> Forwarder::later(wire::CallId id, void (Forwarder::*work)(wire::CallId)) {
  return [this, id, work, post = outlet_.post] {
    post([this, id, work] {
      if (calls_.contains(id)) (this->*work)(id);
    });
  };
}

void Forwarder::report_room(wire::CallId id) {
  const Call& call = calls_.at(id);
  outlet_.send(call.link, wire::More{id, call.streamed - call.stream.buffered()});
}

void Forwarder::give_up(wire::CallId id) {
  outlet_.send(calls_.at(id).link, wire::Gone{id});
  fail(id);
}

void Forwarder::wait_again(wire::CallId id) {
  Call& call = calls_.at(id);
  call.link = 0;
  call.since = std::chrono::steady_clock::now();
  waiting_.emplace(call.since, id);
}

void Forwarder::fail(wire::CallId id) {
  Call& call = calls_.at(id);
  call.stream.close();
  if (!call.answered) call.responder(rules_.refusal(call.request, call.link != 0));
  forget(id);
}

void Forwarder::forget(wire::CallId id) {
  const Call& call = calls_.at(id);
  waiting_.erase({call.since, id});
  bytes_ -= call.bytes;
  calls_.erase(id);
}

void Forwarder::link_lost(wire::LinkId link) {
  for (auto at = calls_.begin(); at != calls_.end();) {
    const auto& [id, call] = *at++;
    if (call.link == link) call.answered || rules_.may_change(call.request) ? fail(id) : wait_again(id);
  }
}
}  // namespace settled
