// settlectl connector xml: signs a document with a key of the installation, and checks the signature of a
// bank's.
#include "apps/settlectl/command_line.hpp"
#include "apps/settlectl/install/local_installation.hpp"
#include "apps/settlectl/terminal.hpp"
#include "security/signing/verifier.hpp"
#include "storage/refused_pins.hpp"
#include "text/catalogue/ctl.hpp"
#include "text/catalogue/secrets.hpp"

#include <CLI/CLI.hpp>
#include <pqxx/except>

#include <fstream>
#include <iostream>
#include <iterator>

namespace settled::ctl {
namespace {
struct XmlFlags {
  std::string file, key, certificate;
  std::string algorithm{to_string(SignatureAlgorithm::rsa_sha256)};
};

std::string whole_document(const std::string& file) {
  std::ifstream in(file, std::ios::binary);
  if (!in) throw Stop(exit_data, say_ctl("ctl_unreadable", file));
  return {std::istreambuf_iterator<char>(in), {}};
}

/// Shares the refused PINs with the nodes. Signing needs no database, so without one the PIN is just tried.
PinGuard guard_of_nodes(const Context& context, const Config& config) {
  return [&](const std::string& pin, const std::function<bool()>& log_in) {
    const auto url = database_url_of(context), secret = secret_key_of(context, config);
    if (url.empty() || secret.empty()) return log_in();
    std::optional<bool> accepted;
    try {
      return try_pin_once(url, digest_of_pin(secret, config.hsm.token, pin),
                          [&] { return accepted.emplace(log_in()); });
    } catch (const pqxx::failure&) {
      return accepted ? *accepted : log_in();
    }
  };
}

void sign_document(const Context& context, const XmlFlags& o) {
  const auto local = local_config(context).value_or(LoadedConfig{});
  if (!local.problems.empty()) throw Stop(exit_config, local.problems.front());
  const auto* algorithm = std::find_if(signature_algorithms.begin(), signature_algorithms.end(),
                                       [&](auto one) { return to_string(one) == o.algorithm; });
  const auto signer = Signers(local.config.hsm, !has_production_rules(local.config.environment),
                              guard_of_nodes(context, local.config))
                          .open(o.key.starts_with(hsm_scheme) ? o.key : whole_document(o.key), *algorithm);
  const auto certificate = o.certificate.empty() ? "" : whole_document(o.certificate);
  const auto document = signer->sign_xml(whole_document(o.file), certificate);
  if (!certificate.empty()) Verifier(certificate).verified_xml(document);  // it may be another key's
  std::cout << document;
}

void verify_document(const Context&, const XmlFlags& o) {
  Verifier(whole_document(o.certificate)).verified_xml(whole_document(o.file));
  print(say_secret("xml_signature_right"));
}
}  // namespace

void add_xml(CLI::App& app, Line& line) {
  const std::string signing = "  settlectl connector xml sign pain001.xml --key hsm:payments > signed.xml\n",
                    verifying = "  settlectl connector xml verify pain002.xml --certificate bank.pem\n";
  auto* xml = command(app, "connector xml", "Make and check XML signatures", signing + verifying);
  xml->require_subcommand(1);
  const auto o = std::make_shared<XmlFlags>();
  const auto add = [&](CLI::App* one, void (*work)(const Context&, const XmlFlags&)) {
    one->add_option("FILE", o->file, "The XML document")->required()->check(CLI::ExistingFile);
    return one->callback([&line, o, work] {
      line.run = [&line, o, work] {
        try {
          work(line.context, *o);
          return exit_ok;
        } catch (const SecurityError& wrong) {
          throw Stop(exit_data, wrong.text);
        }
      };
    });
  };
  std::vector<std::string> algorithms;
  algorithms.reserve(signature_algorithms.size());
  for (const auto one : signature_algorithms) algorithms.emplace_back(to_string(one));
  auto* sign = add(command(*xml, "sign", "Print the document with its signature", signing), sign_document);
  sign->add_option("--key", o->key, "hsm:LABEL; in development also a PEM file")->required();
  sign->add_option("--algorithm", o->algorithm, "The signature algorithm")
      ->check(CLI::IsMember(algorithms))
      ->capture_default_str();
  sign->add_option("--certificate", o->certificate,
                   "The key's certificate, which the signature then contains")
      ->check(CLI::ExistingFile);
  add(command(*xml, "verify", "Check that this certificate has signed the whole document", verifying),
      verify_document)
      ->add_option("--certificate", o->certificate, "A PEM file")
      ->required()
      ->check(CLI::ExistingFile);
}
}  // namespace settled::ctl
