#include "tools/drill/world/scene.hpp"

#include "tools/drill/world/rules.hpp"

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include <algorithm>

namespace settled::drill::world {
namespace {
/// REQUIRES: `place` and `number` are below 26.
std::string bic_of(char role, int place, int number) {
  return fmt::format("W{}{}{}SNDA", role, static_cast<char>('A' + place), static_cast<char>('A' + number));
}

std::string open_account(House& house, json terms) {
  terms["currency"] = "XOF";
  auto id = text_in(house.insist("/accounts", terms), "id");
  house.insist("/accounts/" + id + "/fund",
               {{"amount", std::to_string(opening_balance)}, {"currency", "XOF"}});
  return id;
}
}  // namespace

Scene::Scene(std::uint64_t of_seed, int place, sandbox::HttpServer& server)
    : seed(of_seed),
      habits(draw_habits(seed)),
      obligations(draw_obligations(seed)),
      branches{Branch{bic_of('B', place, 0)}, Branch{bic_of('B', place, 1)}} {
  for (int n = 0; Obligation & one : obligations) one.payer_bank = bic_of('P', place, n++);
  for (Branch& branch : branches) {
    branch.mailbox.add_routes(server, "/files/" + branch.bic);
    branch.bank.emplace(terms_of(branch), branch.mailbox);
  }
}

sandbox::WaywardTerms Scene::terms_of(const Branch& branch) {
  const bool is_first = branch.bic == payees_bank();
  const Money opening{opening_balance, *currency_from("XOF")};
  sandbox::WaywardTerms terms{
      .accounts = {{"TREASURY" + branch.bic, opening}},
      .refuses_duplicates = is_first,
      .books_sums = habits.books_sums,
      .fate_of = [this](const Transfer& transfer) { return admit(transfer); },
      .note =
          [this, bic = branch.bic](const Transfer& transfer, const std::string& sentence) {
            if (transfer.order.amount.minor < own_transfer_min)
              note(owner_of(transfer), fmt::format("{}: {} {}", transfer.order.reference, bic, sentence));
          }};
  // Orders between banks leave from a nostro.
  if (is_first) terms.accounts.emplace_back("NOSTRO" + branch.bic, opening);
  return terms;
}

std::string Scene::settings(int port) const {
  std::string toml;
  for (const Branch& branch : branches)
    toml += fmt::format(R"([[connector]]
name = "{0}"
type = "iso20022"
banks = ["{1}"]
paying_bank = "{0}"
url = "http://127.0.0.1:{2}/files/{0}"
holder_name = "The House"
holder_town = "Dakar"
holder_country = "SN"
holder_bic = "SETLSNDA"
gather_ms = {3}
before_cut_off_s = 0
poll_every_s = 1
{4}
)",
                        branch.bic, payees_bank(), port, habits.gather_ms,
                        branch.bic == payees_bank()
                            ? "priority = 1\nmessage = \"pacs.008.001.08\"\nrefuses_duplicates = true"
                            : "priority = 2");
  return toml;
}

void Scene::open_accounts(House& house) {
  for (Branch& branch : branches)
    for (const sandbox::AccountBook& book : branch.bank->accounts()) {
      const auto id = open_account(house, {{"kind", branch.accounts.empty() ? "treasury" : "nostro"},
                                           {"bank", branch.bic},
                                           {"external_id", book.number()}});
      if (habits.funds_by_rule) house.set_record("reconciliation_rule/" + id, {{"fund_max", "1000000"}});
      house.set_record("own_account/" + id, {{"safeguarding", true}});
      branch.accounts.push_back(id);
    }
  for (Obligation& one : obligations)
    one.payer = open_account(house, {{"kind", "vostro"}, {"bank", one.payer_bank}});
  customer = open_account(house, {{"kind", "vostro"}, {"bank", branches.back().bic}});
  owed = opening_balance * (std::ssize(obligations) + 1);
}

Obligation& Scene::owner_of(const Transfer& transfer) {
  const auto at = std::ranges::find(obligations, transfer.order.amount.minor, &Obligation::amount);
  if (at == obligations.end())
    throw Broken(fmt::format("a bank has got {} of {} francs, which no client has ordered",
                             transfer.order.reference, transfer.order.amount.minor));
  return *at;
}

sandbox::Fate Scene::admit(const Transfer& transfer) {
  if (transfer.order.amount.minor >= own_transfer_min)
    return draw_own_fate(seed, transfer.order.amount.minor);
  Obligation& obligation = owner_of(transfer);
  judge_arrival(obligation, transfer);
  auto fate = calm ? sandbox::Fate{} : draw_fate(seed, obligation);
  obligation.transfers.push_back(&transfer);
  return fate;
}

void Scene::look(House& house) {
  const auto before = std::exchange(tries_, {});
  auto all = house.list("/settlements?to_bank=" + payees_bank());
  std::reverse(all.begin(), all.end());
  for (const json& one : all)
    tries_[text_in(one, "debit_account")].push_back(
        {text_in(one, "id"), text_in(one, "reference"), text_in(one, "status"),
         text_in(one, "credit_account"),
         text_in(one, "payment_outcome") == "reversed" || !text_in(one, "compensated_by").empty()});
  for (Obligation& obligation : obligations)
    for (const Attempt& now : tries_of(obligation)) {
      const auto same = [&](const Attempt& was) {
        return was.id == now.id && was.status == now.status && was.given_back == now.given_back;
      };
      if (!before.contains(obligation.payer) || std::ranges::none_of(before.at(obligation.payer), same))
        note(obligation, fmt::format("{}: settled has {} as {}{}", now.reference, now.id, now.status,
                                     now.given_back ? ", given back" : ""));
    }
}

std::vector<json> Scene::open_breaks(House& house) const {
  std::vector<json> all;
  for (const Branch& branch : branches)
    std::ranges::move(house.list("/breaks?bank=" + branch.bic), std::back_inserter(all));
  return all;
}

Obligation* Scene::subject_of(const json& open_break) {
  const auto words = open_break.dump();
  const auto names = [&](const std::string& name) { return !name.empty() && words.find(name) != words.npos; };
  for (Obligation& obligation : obligations) {
    if (names(obligation.payer)) return &obligation;
    for (const Attempt& one : tries_of(obligation))
      if (names(one.id) || names(one.reference)) return &obligation;
  }
  // A credit without a reference is known by its amount.
  for (Obligation& obligation : obligations)
    for (const Transfer* transfer : obligation.transfers)
      if (std::ranges::count(transfer->fate.returns, francs_in(open_break, "amount"),
                             &sandbox::ComingBack::amount) > 0)
        return &obligation;
  return nullptr;
}

void Scene::note(Obligation& obligation, const std::string& sentence) const {
  const auto repeats = [&](const std::string& line) { return line.ends_with(sentence); };
  const bool is_routine =
      sentence.find("sends a statement") != sentence.npos || sentence.find("refused: ") != sentence.npos;
  // After a false advice, the same statement is news.
  const bool corrects = std::ranges::any_of(obligation.transfers, &Transfer::corrected_by_statement);
  if (is_routine && !corrects && std::ranges::any_of(obligation.story, repeats)) return;
  obligation.story.push_back(fmt::format("turn {:2}  {}", turn, sentence));
}

void Scene::stop(House& house, Obligation& obligation, const std::string& why, const Transfer* paid) const {
  // settled marks a file as in doubt before it uploads the first byte.
  std::set<std::string> leaving;
  for (const json& file : house.list("/bank-files?state=in_doubt"))
    leaving.insert(text_in(file, "message_id"));
  obligation.stops.push_back({why, std::chrono::steady_clock::now(), std::move(leaving), paid});
}

}  // namespace settled::drill::world
