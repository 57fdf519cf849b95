#include "apps/settlectl/client/api_json.hpp"

#include "apps/settlectl/terminal.hpp"
#include "text/catalogue/ctl.hpp"
#include "text/payment_words.hpp"

#include <nlohmann/json.hpp>

#include <cstdio>
#include <iostream>

namespace settled::ctl {

std::string text(const json& object, const char* key) {
  if (!object.is_object()) return {};
  const auto at = object.find(key);
  if (at == object.end() || at->is_null()) return {};
  return at->is_string() ? at->get<std::string>() : at->dump();
}

std::string money(const json& object) {
  return grouped(text(object, "amount")) + ' ' + text(object, "currency");
}

std::string shown_status(const json& payment) {
  const auto code = text(payment, payment.contains("status") ? "status" : "outcome");
  const auto word =
      in_own(state_in_words(payment.value("stage", text(payment, "in_doubt") == "true" ? "in_doubt" : code)));
  const auto is = [&](const char* stage) { return word == in_own(state_in_words(stage)); };
  const Colour colour = is("paid")                                         ? Colour::green
                        : is("in_doubt")                                   ? Colour::violet
                        : is("failed") || is("expired") || is("cancelled") ? Colour::red
                                                                           : Colour::plain;
  return coloured(word, colour) + (word == code ? "" : coloured(" (" + code + ')', Colour::dim));
}

std::string moment(const json& object, const char* key) {
  auto at = text(object, key).substr(0, 19);
  if (at.size() == 19) at[10] = ' ';
  return at;
}

std::string age(const json& seconds) {
  if (!seconds.is_number_integer()) return {};
  const auto s = seconds.get<long long>();
  const auto two = [](long long large, const std::string& one, long long small, const char* other) {
    return std::to_string(large) + ' ' + one + (small > 0 ? ' ' + std::to_string(small) + ' ' + other : "");
  };
  if (s >= 86'400) return two(s / 86'400, in_own(say_ctl("ctl_unit_days")), s % 86'400 / 3'600, "h");
  if (s >= 3'600) return two(s / 3'600, "h", s % 3'600 / 60, "min");
  if (s >= 60) return two(s / 60, "min", s % 60, "s");
  return std::to_string(s) + " s";
}

std::string dumped(const json& body) { return body.dump(-1, ' ', false, json::error_handler_t::replace); }

json parsed(const Answer& answer, const std::string& url) {
  require(answer, url);
  auto body = json::parse(answer.body, nullptr, false);
  if (!body.is_object()) throw Stop(exit_our_fault, say_ctl("ctl_answer_not_json", url));
  return body;
}

json fetch(ApiClient& client, const std::string& path) { return parsed(client.get(path), client.url()); }

std::vector<json> all_pages(ApiClient& client, const std::string& path, std::size_t most) {
  std::vector<json> out;
  std::string cursor;
  do {
    const auto body = fetch(client, cursor.empty() ? path : path + "&cursor=" + percent_encoded(cursor));
    for (const auto& item : body.value("data", json::array()))
      if (out.size() < most) out.push_back(item);
    cursor = text(body, "next_cursor");
  } while (!cursor.empty() && out.size() < most);
  return out;
}

std::string filter(std::string_view name, const std::string& value) {
  return value.empty() ? std::string{} : '&' + std::string(name) + '=' + percent_encoded(value);
}

void print_json(const std::vector<json>& items) {
  for (const auto& item : items) std::puts(dumped(item).c_str());
}

std::string name_to_type(const json& record) {
  const auto name = text(record, "name");
  return name.find(' ') == std::string::npos ? name : '"' + name + '"';
}

void print_proposal(const json& story) {
  const auto &proposal = story.at("proposal"), &newest = story.at("history").at(0);
  print(say_ctl("ctl_change_waits", text(proposal, "shown"), text(proposal, "digest"), text(newest, "kind"),
                name_to_type(newest)));
}

void print_action(const json& action) {
  print(say_ctl("ctl_action_head", text(action, "id"), text(action, "state"), text(action, "requested_by"),
                moment(action, "requested_at")));
  print(say_ctl("ctl_with_digest", text(action, "shown"), text(action, "digest")));
  print(verbatim(""));
  print(say_ctl("ctl_action_waits", text(action, "id")));
}

std::string concern_in_words(const json& concern) {
  std::string facts = text(concern, "cause");
  const auto add = [&](const std::string& one) { facts.append(facts.empty() ? "" : "; ").append(one); };
  if (const auto count = concern.value("count", 0LL); count > 1) add(grouped(count) + " ×");
  for (const json& sum : concern.at("sums")) add(money(sum));
  return text(concern, "title") + (facts.empty() ? "" : " (" + facts + ')') + ". " + text(concern, "remedy");
}

void print_words(const json& request) {
  if (!request.contains("words")) return;
  for (const json& sentence : request.at("words")) print_err(verbatim(sentence.get<std::string>()));
  print_err(verbatim(""));
}

bool confirmed(const Text& question, const Text& instead) {
  if (!is_terminal(0)) throw Stop(exit_usage, say_ctl("ctl_no_terminal", instead));
  std::fprintf(stderr, "%s %s ", in_own(question).c_str(), say_ctl("ctl_type_yes").in(own_lang()).c_str());
  std::fflush(stderr);
  std::string answer;
  std::getline(std::cin, answer);
  return answer == "yes" || answer == "oui";
}
int print_download(const Context& context, const std::string& path) {
  ApiClient client(context);
  const Answer file = client.get(path);
  require(file, client.url());
  std::fwrite(file.body.data(), 1, file.body.size(), stdout);
  return exit_ok;
}

}  // namespace settled::ctl
