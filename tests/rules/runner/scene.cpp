#include "tests/rules/runner/scene.hpp"

#include "security/digest.hpp"

namespace settled::tables {

void expect_accepted(const Refusal& refusal) {
  if (refusal.code != Errc::ok) throw Refused(refusal);
}

Caller requester() { return Caller::a_person("awa"); }
Caller approver() { return Caller::a_person("kofi"); }

std::string Scene::id_of(const std::string& name) {
  if (knows(name)) return names.at(name);
  const auto all = store.payments();
  for (std::size_t n = 0; n < all.size(); ++n)
    if (name == std::to_string(n + 1)) return all[n].settlement().id.text();
  throw std::runtime_error("nothing has the name " + name);
}

std::string Scene::with_ids(const std::string& text) {
  const auto begin = text.find('$');
  if (begin == std::string::npos) return text;
  const auto end = std::find_if(text.begin() + static_cast<std::ptrdiff_t>(begin) + 1, text.end(),
                                [](unsigned char c) { return !std::isalnum(c) && c != '_'; });
  const std::string name(text.begin() + static_cast<std::ptrdiff_t>(begin) + 1, end);
  return text.substr(0, begin) + id_of(name) + with_ids({end, text.end()});
}

AccountId Scene::account(const std::string& name) {
  if (const auto id = AccountId::from(id_of(name))) return *id;
  throw std::runtime_error(name + " is not an account");
}

SliceView Scene::payment(const std::string& name) {
  const auto all = store.payments();
  if (name.empty() && !all.empty()) return all.back();
  const auto id = name.empty() ? name : id_of(name);
  for (const SliceView& one : all)
    if (one.settlement().id.text() == id || PayoutId{one.settlement().id.uuid}.text() == id) return one;
  throw std::runtime_error("there is no payment " + name);
}

BankRail& Scene::rail(Arguments& in) {
  last_bank_ = in.option("at");
  return last_rail();
}

BankRail& Scene::last_rail() {
  for (BankRail& one : service.rails())
    if (last_bank_.empty() || one.bic == last_bank_) return one;
  throw std::runtime_error("no bank " + last_bank_ + " is connected");
}

void Scene::approve(std::string_view kind, const std::string& name) {
  const auto known =
      service.ask<RecordsFound>(service.ledger(), ReadRecords{std::string(kind), name}).records;
  const Record* proposal = known.proposed(kind, name);
  if (!proposal) throw std::runtime_error("the request has not waited for an approver");
  const DecideRecord approval{approver(), std::string(kind), name, true, sha256(shown_text(*proposal, known)),
                              ""};
  const auto decided = service.ask<RecordsFound>(service.ledger(), approval);
  if (!decided.refusals.empty())
    throw std::runtime_error("the request was taken, and its approval is refused: " +
                             decided.refusals.front().detail.in(Lang::en));
}

Found states_of(const std::vector<SliceView>& payments) {
  Found found;
  for (const SliceView& one : payments) {
    const Settlement& s = one.settlement();
    const auto state = one.status == SliceState::none ? to_string(s.status) : to_string(one.status);
    append(found.words,
           s.status == Status::VALIDATING && s.waiting == Waiting::compliance ? "review" : state);
    for (const std::string& why : {s.waiting_detail, s.failure_code, s.failure_detail})
      append(found.sentence, why);
  }
  return found;
}

void append(std::string& words, std::string_view word) {
  if (!words.empty() && !word.empty()) words += ' ';
  words += word;
}
}  // namespace settled::tables
