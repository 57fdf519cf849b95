#include "tools/drill/plan.hpp"
#include "tools/drill/world/settling.hpp"

#include <fmt/format.h>
#include <nlohmann/json.hpp>
#include <pugixml.hpp>

namespace settled::drill::world {
namespace {
constexpr std::array netting_banks{"NETASNDA", "NETBSNDA", "NETCSNDA", "NETDSNDA"};
}

DefaultPlay::DefaultPlay(House& house, sandbox::Bank& bank, std::filesystem::path received,
                         std::uint64_t seed)
    : house_(house), bank_(bank), received_(std::move(received)), chance_(chance_of(seed, 0, 2)) {
  for (const char* bic : netting_banks) {
    on_vostros_[bic] = between(chance_, 1, 300);
    at_bank_[bic] = 0;
    vostros_[bic] = house_.funded_account("vostro", "bank", bic, on_vostros_[bic]);
  }
}

void DefaultPlay::pay_in(const std::string& bank, std::int64_t francs) {
  if (francs == 0) return;
  house_.fund(vostros_.at(bank), francs);
  on_vostros_[bank] += francs;
}

void DefaultPlay::open_run(int number) {
  const std::array ways{
      R"({"partial":true})", R"({"settlement_bank":{"message":"pacs.029","connector":"files"}})",
      R"({"on_default":"decide","fair_order":false})",
      R"({"settlement_bank":{"message":"pacs.009","connector":"files","account":"CLEARING"}})"};
  json body = json::parse(ways.at(static_cast<std::size_t>(number) % ways.size()));
  Francs& book = body.contains("settlement_bank") ? at_bank_ : on_vostros_;
  auto banks = netting_banks;
  for (int n = 0; n < 8; ++n) {
    std::ranges::shuffle(banks, chance_);
    const int amount = between(chance_, 1, 1'000 * (number + 1));
    book[banks[0]] -= amount;
    book[banks[1]] += amount;
    body["obligations"].push_back({{"obligation_id", fmt::format("N-{}-{}", number, n)},
                                   {"from_bank", banks[0]},
                                   {"to_bank", banks[1]},
                                   {"amount", std::to_string(amount)},
                                   {"currency", "XOF"}});
  }
  house_.insist("/nettings", body);
  if (accepted(house_.post("/nettings", body)))
    throw Broken("a second netting has taken the same obligations");
}

void DefaultPlay::decide(const std::string& id, json choice, const std::function<void()>& meanwhile) {
  choice["reason"] = "for the drill";
  const auto asked = house_.post("/netting-runs/" + id + "/decide", choice);
  meanwhile();
  if (accepted(asked))
    house_.post_as_approver("/records/netting_decision/" + id + "/approve",
                            {{"digest", asked.text("proposal/digest")}});
}

// People ask for any option at any time, and settled must refuse what is unsafe. But they state only what the
// bank's books show.
void DefaultPlay::work_on(const std::string& id, bool is_calm) {
  const json run = house_.get("/netting-runs/" + id);
  for (const json& one : run.at("instructions")) {
    const auto known = bank_.by_reference(text_in(one, "id"));
    // A dispute stops the other legs of its netting, and some of them may not have left yet.
    const bool has_never_left = !known && is_calm && text_in(one, "state") == "stopped";
    const bool is_executed = known && known->standing == sandbox::Standing::COMPLETED;
    if ((known || has_never_left) && one_in(chance_, 3))
      decide(id, {{"option", is_executed ? "executed" : "not_executed"},
                  {"instruction", one.at("id")},
                  {"bank_reference", "by phone"}});
  }
  if (is_calm && !run.at("options").empty())
    for (const json& one : run.at("options").at(0).at("positions"))
      pay_in(text_in(one, "bank"), francs_in(one, "short_by"));
  const char* bank = netting_banks.at(chance_() % netting_banks.size());
  if (is_calm || one_in(chance_, 4))
    decide(id, {{"option", "all"}});
  else if (one_in(chance_, 3))
    house_.post("/netting-runs/" + id + "/retry");
  else if (one_in(chance_, 2))
    decide(id, {{"option", "without"}, {"without", {bank}}});
  else
    decide(id, {{"option", "partial"}}, [&] { pay_in(bank, between(chance_, 0, 500)); });
}

void DefaultPlay::turn(int number) {
  if (number % 3 == 1) open_run(number / 3);
  for (const json& run : house_.list("/netting-runs?open=true")) work_on(text_in(run, "id"), false);
  for (const auto& [bank, id] : vostros_)
    if (francs_in(house_.get("/accounts/" + id), "balance") < 0) throw Broken(bank + " has passed its floor");
}

DefaultPlay::Francs DefaultPlay::moved_by_bank() const {
  Francs moved;
  for (const auto& file : std::filesystem::directory_iterator(received_)) {
    pugi::xml_document message;
    message.load_file(file.path().c_str());
    const auto text = [](const pugi::xml_node& from, const char* path) {
      return std::string(from.select_node(path).node().child_value());
    };
    const auto known = bank_.by_reference(text(message, "//GrpHdr/MsgId"));
    if (!known || known->standing != sandbox::Standing::COMPLETED) continue;
    for (const auto& one : message.select_nodes("//MvmntRcrd"))
      moved[text(one.node(), ".//AnyBIC")] +=
          std::stoll(text(one.node(), "Amt/Amt")) * (text(one.node(), "Amt/CdtDbt") == "DBIT" ? -1 : 1);
    for (const auto& leg : message.select_nodes("//FICdtTrf/CdtTrfTxInf")) {
      moved[text(leg.node(), "Dbtr//BICFI")] -= known->amount.minor;
      moved[text(leg.node(), "Cdtr//BICFI")] += known->amount.minor;
    }
  }
  return moved;
}

std::string DefaultPlay::difference() {
  const auto open = house_.list("/netting-runs?open=true");
  for (const json& run : open) work_on(text_in(run, "id"), true);
  if (!open.empty()) {
    const json run = house_.get("/netting-runs/" + text_in(open.front(), "id"));
    return "a netting stays: " + open.front().dump() + ", with the instructions " +
           run.at("instructions").dump();
  }
  Francs moved = moved_by_bank();
  for (const auto& [bank, id] : vostros_) {
    if (const auto has = francs_in(house_.get("/accounts/" + id), "balance"); has != on_vostros_.at(bank))
      return fmt::format("the vostro of {} has {}, not {}", bank, has, on_vostros_.at(bank));
    if (moved[bank] != at_bank_.at(bank))
      return fmt::format("the settlement bank has moved {} for {}, not {}", moved[bank], bank,
                         at_bank_.at(bank));
  }
  return {};
}

}  // namespace settled::drill::world
