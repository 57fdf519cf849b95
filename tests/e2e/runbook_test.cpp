// Runs every command of docs/operate/runbook.md, in the situation of its section. The French page has the
// same commands.
//
// Of a block "```sh", each line is a command. "```sh no-test" is left out, and a block with another name is
// run by a suite in tests/install/recovery. "```csv first.csv" is written to that file.
#include "tests/e2e/load.hpp"
#include "tools/sandbox/server.hpp"

#include <boost/test/unit_test.hpp>
#include <nlohmann/json.hpp>

#include <cstdlib>
#include <fstream>
#include <functional>
#include <list>
#include <map>
#include <regex>
#include <sstream>
#include <string>
#include <sys/wait.h>
#include <vector>

using namespace settled;
using namespace settled::tests;
using nlohmann::json;

BOOST_AUTO_TEST_SUITE(runbook_test)

namespace {
std::string variable(const char* name) {
  const char* value = std::getenv(name);
  BOOST_REQUIRE_MESSAGE(value, name << " must be set");
  return value;
}

struct Block {
  std::string section;     // "bank-silent"
  std::string kind, name;  // "csv", "first.csv"
  std::vector<std::string> lines;
};

std::vector<Block> blocks_of(const std::string& page) {
  std::ifstream in(variable("SETTLED_SOURCE") + "/docs/" + page);
  BOOST_REQUIRE_MESSAGE(in, page << " can be read");
  std::vector<Block> blocks;
  std::string section;
  bool inside = false;
  std::size_t indent = 0;
  for (std::string line; std::getline(in, line);) {
    const auto text = std::min(line.find_first_not_of(' '), line.size());
    if (line.starts_with("<a id=\"")) section = line.substr(7, line.find('"', 7) - 7);
    if (line.compare(text, 3, "```") == 0) {
      inside = !inside;
      indent = text;
      if (!inside) continue;
      Block block{.section = section, .kind = {}, .name = {}, .lines = {}};
      std::istringstream(line.substr(text + 3)) >> block.kind >> block.name;
      blocks.push_back(std::move(block));
    } else if (inside) {
      blocks.back().lines.push_back(line.substr(std::min(indent, text)));
    }
  }
  return blocks;
}

/// A settled with two banks, and the values that stand for the words in capitals.
class Duty {
 public:
  Duty() {
    settled_.start();
    open_account(settled_, "vostro", "ABIDCIAB", "XOF", "1000000");
    nostro_ = open_account(settled_, "nostro", "DAKRSNDA", "XOF", "1000000");
    std::filesystem::create_directories(desk_);
    std::filesystem::copy_file(settled_.folder() / "approver_key", desk_ / "second.key");
  }

  void prepare(const std::string& section) {
    if (section == "bank-silent") {
      settled_.fault("drop_answer", R"("rate":1,"op":"ANY")");
      Load(settled_, orders("silent", 12, "ABIDCIAB", "DAKRSNDA", "1000"), 4).finish();
      BOOST_REQUIRE(eventually([&] {
        const auto bank = ask("/api/v1/connectors/sandbox");
        return bank.at("incident").is_string() &&
               bank.at("in_doubt").at("count").get<int>() + bank.at("waiting").at("count").get<int>() == 12;
      }));
    } else if (section == "bank-wrong") {
      await_all_final(settled_);
      settled_.fault("refuse", R"("count":1)");
      unpaid_ = ended("refused", "ROLLED_BACK");
      paid_ = ended("paid", "COMPLETED");
    } else if (section == "people") {
      const auto asked =
          settled_.http().post("/api/v1/settlements/" + ended("returned", "COMPLETED") + "/compensate",
                               R"({"reason":"paid twice"})");
      BOOST_REQUIRE_MESSAGE(asked.status == 201, asked.body);
    }
  }

  void write(const Block& file) {
    std::ofstream out(desk_ / file.name, std::ios::app);
    for (const auto& line : file.lines) out << line << '\n';
  }

  void run(const std::string& written) {
    if (written.find("bank release") != std::string::npos) settled_.clear_faults();
    const auto command = with_values(written);
    std::ofstream(desk_ / "command") << command << '\n';
    const auto shell = "cd '" + desk_.string() + "' && env PATH='" + variable("SETTLED_BIN") +
                       "':/usr/bin:/bin LANG=C.UTF-8 SETTLED_DATA_DIR='" + settled_.folder().string() +
                       "' SETTLED_URL=" + settled_.url() + " SETTLED_API_KEY=" + settled_.api_key() +
                       " bash command >said 2>&1 </dev/null";
    const int status = std::system(shell.c_str());
    const int code = WIFEXITED(status) ? WEXITSTATUS(status) : -1;
    // 1: something needs attention, or a file of the database has gone while du looked at it.
    const bool good =
        code == 0 || (code == 1 && (command == "settlectl status" || command.starts_with("du ")));
    BOOST_TEST(good, command << " ended with " << code << ": " << tools::content_of(desk_ / "said"));
  }

  void end() {
    await_all_final(settled_);
    settled_.end_in_order();
  }

 private:
  json ask(const std::string& path) {
    const auto reply = settled_.http().get(path);
    BOOST_REQUIRE_MESSAGE(reply.status == 200, path << ": " << reply.body);
    return reply.json();
  }

  /// Sends an order, and waits for this end.
  std::string ended(const std::string& key, const std::string& status) {
    const auto reply = settled_.http().post("/api/v1/settlements",
                                            order_body(key, "ABIDCIAB", "DAKRSNDA", "1000", "XOF"), key);
    BOOST_REQUIRE_MESSAGE(reply.status == 202, reply.body);
    auto id = reply.text("id");
    BOOST_REQUIRE(eventually([&] { return ask("/api/v1/settlements/" + id).at("status") == status; }));
    return id;
  }

  /// Starts a bank that knows the secret which the runbook has made.
  std::string new_bank(const char* name) {
    std::string key;
    std::ifstream(desk_ / "dakar.secret") >> key;
    return banks_.emplace_back(sandbox::Settings{.data_dir = desk_ / name, .key_id = "our-key", .key = key})
        .url();
  }

  std::string digest_for(const std::string& command) {
    const bool of_connector = command.find("approve connector") != std::string::npos;
    return (of_connector ? ask("/api/v1/records/connector/dakar").at("proposal")
                         : ask("/api/v1/actions").at("data").at(0))
        .at("digest");
  }

  std::string with_values(std::string command) {
    const std::map<std::string, std::function<std::string()>> values{
        {"BANK", [] { return "sandbox"; }},
        {"INCIDENT", [&] { return ask("/api/v1/connectors/sandbox").at("incident").get<std::string>(); }},
        {"ACTION", [&] { return ask("/api/v1/actions").at("data").at(0).at("id").get<std::string>(); }},
        {"DIGEST", [&] { return digest_for(command); }},
        {"TEST_URL", [&] { return new_bank("test"); }},
        {"LIVE_URL", [&] { return new_bank("live"); }},
        {"PROMISE", [] { return "2000"; }},
        {"ACCOUNT", [&] { return nostro_; }},
        {"UNPAID", [&] { return unpaid_; }},
        {"PAID", [&] { return paid_; }},
        {"KEY",
         [&] { return ask("/api/v1/keys?client=dakar-erp").at("keys").at(0).at("id").get<std::string>(); }}};
    for (const auto& [word, value] : values)
      if (const std::regex whole("\\b" + word + "\\b"); std::regex_search(command, whole))
        command = std::regex_replace(command, whole, value());
    return command;
  }

  Settled settled_;
  const std::filesystem::path desk_ = settled_.folder() / "desk";  // where the commands run
  std::string nostro_, unpaid_, paid_;
  std::list<sandbox::Server> banks_;
};
}  // namespace

BOOST_AUTO_TEST_CASE(both_languages_have_the_same_commands_in_the_same_order) {
  const auto english = blocks_of("operate/runbook.md"), french = blocks_of("fr/runbook.md");
  BOOST_REQUIRE(english.size() == french.size());
  for (std::size_t n = 0; n < english.size(); ++n) {
    BOOST_TEST(english[n].section == french[n].section);
    BOOST_TEST(english[n].name == french[n].name);
    BOOST_REQUIRE(english[n].lines.size() == french[n].lines.size());
    for (std::size_t line = 0; line < english[n].lines.size(); ++line) {
      const auto &one = english[n].lines[line], &other = french[n].lines[line];
      BOOST_TEST(one.substr(0, one.find("  #")) ==
                 other.substr(0, other.find("  #")));  // without its comment
    }
  }
}

BOOST_AUTO_TEST_CASE(each_command_does_what_the_runbook_needs) {
  Duty duty;
  int run = 0, left_out = 0;
  std::string section;
  for (const Block& block : blocks_of("operate/runbook.md")) {
    if (section != block.section) duty.prepare(section = block.section);
    if (block.kind != "sh") {
      duty.write(block);
    } else if (block.name == "no-test") {
      ++left_out;
    } else if (block.name.empty()) {
      for (const auto& command : block.lines) {
        duty.run(command);
        ++run;
      }
    }
  }
  BOOST_TEST(run > 60);
  BOOST_TEST(left_out < 8);
  duty.end();
}

BOOST_AUTO_TEST_SUITE_END()
