// settlectl connector secret: the local store that stands in for Vault in development.
#include "text/catalogue/secrets.hpp"

#include "apps/settlectl/command_line.hpp"
#include "apps/settlectl/install/local_installation.hpp"
#include "apps/settlectl/terminal.hpp"
#include "security/secrets/local_store.hpp"
#include "security/secrets/secret_cache.hpp"

#include <CLI/CLI.hpp>

#include <iostream>
#include <iterator>

namespace settled::ctl {
namespace {
int put_secret(const Context& context, std::string name) try {
  if (const auto local = local_config(context);
      local && (has_production_rules(local->config.environment) || !local->config.vault.address.empty()))
    throw Stop(exit_not_allowed, say_secret("local_store_unused"));
  if (name.starts_with("vault:")) name.erase(0, name.find(':') + 1);
  const auto value = without_line_end({std::istreambuf_iterator<char>(std::cin), {}});
  if (value.empty()) throw Stop(exit_data, say_secret("secret_on_stdin", name));
  LocalStore(context.data_dir).put(SecretName::from(name), value);
  print(say_secret("secret_stored", name));
  return exit_ok;
} catch (const SecurityError& wrong) {
  throw Stop(exit_data, wrong.text);
}
}  // namespace

void add_secrets(CLI::App& app, Line& line) {
  const std::string example = "  settlectl connector secret set bank/dakar#hmac < hmac.txt\n";
  auto* secret =
      command(app, "connector secret", "The local store that stands in for Vault in development", example);
  secret->require_subcommand(1);
  const auto name = std::make_shared<std::string>();
  auto* put = command(*secret, "set", "Store or rotate a secret, from standard input", example);
  put->add_option("NAME", *name, "The secret's name, as PATH#KEY")->required();
  put->callback([&line, name] { line.run = [&line, name] { return put_secret(line.context, *name); }; });
}
}  // namespace settled::ctl
