#include "apps/settlectl/client/parameters.hpp"

#include "apps/settlectl/client/api_json.hpp"
#include "text/catalogue/history.hpp"

#include <CLI/CLI.hpp>

#include <cstdio>

namespace settled::ctl {

void with_options(CLI::App* c, Line& line, int (*run)(const Context&, Parameters&),
                  const std::vector<std::pair<std::string, std::string>>& options) {
  const auto given = std::make_shared<Parameters>();
  for (const auto& [name, help] : options) {
    const bool is_word = std::isupper(name.front()) != 0;
    auto flag = is_word ? name : "--" + name;
    std::ranges::replace(flag, '_', '-');
    c->add_option(flag, (*given)[name], help)->required(is_word);
  }
  c->callback([&line, run, given] { line.run = [&line, run, given] { return run(line.context, *given); }; });
}

std::string query_from(const Parameters& given) {
  std::string query = "?";
  for (const auto& [name, value] : given) query += filter(name, value);
  return query;
}

int download(const Context& context, const std::string& path) {
  ApiClient client(context);
  const auto answer = client.stream(path, "", [](std::string_view bytes) {
    return std::fwrite(bytes.data(), 1, bytes.size(), stdout) == bytes.size();
  });
  require(answer, client.url());
  if (!answer.error.empty()) throw Stop(exit_away, say_history("download_cut"));
  return exit_ok;
}
}  // namespace settled::ctl
