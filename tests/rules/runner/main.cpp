// rules_tests TABLE [CASE…]: runs the cases of a table in memory and on PostgreSQL (tests/rules/README.md).
#include "tests/rules/runner/verbs.hpp"

#include <iostream>
#include <ranges>

namespace settled::tables {
namespace {
/// So much virtual time follows each action. A payout can go to its bank, be refused, and be paid by the next
/// one.
constexpr std::chrono::seconds time_of_a_line{5};

struct Call {
  Verb verb = {};
  bool is_question = false;
  std::size_t name_size = 0;  // in words
};

/// Returns the verb with the longest name that begins the line.
Call call_in(const Line& line) {
  Call call;
  std::string beginning;
  for (const auto& [n, word] : std::views::enumerate(line.words)) {
    append(beginning, word.text);
    for (const auto list : {staff_verbs, order_verbs, bank_verbs, questions})
      for (const Verb& verb : list())
        if (verb.name == beginning) call = {verb, list == questions, static_cast<std::size_t>(n + 1)};
  }
  if (!call.verb.run) throw std::runtime_error("the line begins with no verb of tests/rules/README.md");
  return call;
}

std::string shown(const std::string& words, const std::string& sentence) {
  return sentence.empty() ? words : words + " \"" + sentence + '"';
}

void check(Scene& scene, const std::vector<Word>& expected, const Found& found) {
  std::string words, quotations;
  bool is_said = true;
  for (const Word& word : expected) {
    const auto text = scene.with_ids(word.text);
    append(word.is_quoted ? quotations : words, text);
    if (word.is_quoted && !found.sentence.contains(text)) is_said = false;
  }
  if (words != found.words || !is_said)
    throw std::runtime_error("expected " + shown(words, quotations) + "\n  found    " +
                             shown(found.words, found.sentence));
}

void play(Scene& scene, const Line& line) {
  const Call call = call_in(line);
  if (call.is_question && !line.expected) throw std::runtime_error("a question needs => and its answer");
  std::vector<std::string> words;
  for (const Word& word : line.words | std::views::drop(call.name_size))
    words.push_back(scene.with_ids(word.text));
  Arguments in(std::move(words));
  Found found;
  bool is_refused = false;
  try {
    found = call.verb.run(scene, in);
  } catch (const Refused& refused) {
    is_refused = true;
    found = {"refused " + std::string(to_string(refused.why.code)), refused.why.detail.in(Lang::en)};
    append(found.sentence, refused.why.allowed.in(Lang::en));
  }
  in.expect_end();
  if (!call.is_question) scene.service.work(time_of_a_line);
  if (call.verb.outcome && !is_refused) found = call.verb.outcome(scene, found);
  if (line.expected)
    check(scene, *line.expected, found);
  else if (is_refused || found.words == "quarantined")
    throw std::runtime_error("expected that it is accepted\n  found    " +
                             shown(found.words, found.sentence));
  if (line.name.empty()) return;
  if (found.id.empty()) throw std::runtime_error("this line makes nothing that `as` could name");
  scene.names[line.name] = found.id;
}

void check_invariants(Scene& scene) {
  std::vector<BankEffect> executed;
  bool is_complete = true;
  std::set<std::string> sent;
  for (const BankRail& rail : scene.service.rails()) {
    executed.append_range(rail.bank.executed);
    is_complete = is_complete && !rail.bank.has_lost_a_file;
    for (const Bank::File& file : rail.bank.files)
      for (const BankEffect& payment : file.payments)
        if (!sent.insert(payment.reference).second)
          throw std::runtime_error(payment.reference + " was sent twice");
  }
  const auto wrong = scene.store.wrong_in_books(is_complete ? std::optional(executed) : std::nullopt);
  if (!wrong.empty()) throw std::runtime_error("the books are not right: " + wrong);
}

/// What both stores must have at the end of a case, whether or not the case asks for it.
std::string summary_of(Store& store) {
  std::string summary;
  for (const Account& one : store.accounts())
    append(summary, std::string(to_string(one.kind)) + '=' + std::to_string(one.balance) + '/' +
                        std::to_string(one.held));
  for (const SliceView& one : store.payments()) {
    append(summary, states_of({one}).words + '/' + std::to_string(one.settlement().returned));
    append(summary, one.settlement().failure_code);
  }
  for (const BreakView& one : store.open_breaks())
    append(summary, one.kind + '=' + std::to_string(one.amount));
  return summary;
}

/// Returns the summary, or prints why the case has failed and returns nothing.
std::optional<std::string> run_on(Store& store, const std::string& file, const Case& one) {
  const Line end{one.number, "at the end of the case"};
  const Line* line = &end;
  try {
    Scene scene(store);
    for (const Line& next : one.lines) play(scene, *(line = &next));
    line = &end;
    if (std::ranges::none_of(one.lines | std::views::drop(one.given),
                             [](const Line& any) { return any.expected.has_value(); }))
      throw std::runtime_error("the case expects nothing");
    check_invariants(scene);
    return summary_of(store);
  } catch (const std::exception& failure) {
    std::cout << file << ':' << line->number << ": "
              << (store.is_postgresql() ? "on PostgreSQL" : "in memory") << ": " << line->written << "\n  "
              << failure.what() << '\n';
    return std::nullopt;
  }
}

bool passes(const std::string& file, const Case& one) {
  const auto in_memory = one.needs_postgresql ? std::nullopt : run_on(*make_memory_store(), file, one);
  if (!one.needs_postgresql && !in_memory) return false;
  const auto on_postgresql = run_on(*make_postgres_store(), file, one);
  if (!in_memory || !on_postgresql || in_memory == on_postgresql) return on_postgresql.has_value();
  std::cout << file << ':' << one.number << ": the stores differ at the end\n  memory     " << *in_memory
            << "\n  PostgreSQL " << *on_postgresql << '\n';
  return false;
}

int run_table(const std::string& file, const std::vector<std::string>& chosen) {
  const auto cases = read_table(file);
  for (const std::string& name : chosen)
    if (!std::ranges::contains(cases, name, &Case::name))
      throw std::runtime_error("the table has no case " + name);
  int failed = 0;
  for (const Case& one : cases) {
    if (!chosen.empty() && !std::ranges::contains(chosen, one.name)) continue;
    const bool ok = passes(file, one);
    failed += ok ? 0 : 1;
    std::cout << (ok ? "ok     " : "FAILED ") << one.name << std::endl;
  }
  return failed == 0 ? 0 : 1;
}
}  // namespace
}  // namespace settled::tables

int main(int argc, char** argv) try {
  if (argc < 2 || argv[1][0] == '-') throw std::runtime_error("usage: rules_tests TABLE [CASE…]");
  return settled::tables::run_table(argv[1], {argv + 2, argv + argc});
} catch (const std::exception& wrong) {
  std::cerr << wrong.what() << '\n';
  return 64;
}
