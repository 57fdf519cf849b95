#include "connectors/bank_files/file_types.hpp"

#include "connectors/http_client.hpp"
#include "domain/rules/rule_records.hpp"
#include "security/signing/header_signature.hpp"
#include "security/signing/verifier.hpp"
#include "text/catalogue/banks/bank_files.hpp"

namespace settled {
namespace {

using Own = FileBankSettings;

const Own& own_in(const std::any& own) { return std::any_cast<const Own&>(own); }

AccountHolder holder_of(const Own& own) {
  AccountHolder holder = own.holder;
  holder.bank = own.payouts.bank;
  return holder;
}

Setting<Own> charges_setting() {
  return setting::on_off<Own>("we_bear_charges", part_of<&Own::profile, &IsoProfile::we_bear_charges>)
      .means("the institution pays the charges of all banks on the way (DEBT, OUR); not in SEPA");
}

Setting<Own> bank_certificate_setting() {
  return setting::secret<Own>("bank_certificate", &Own::bank_certificate)
      .means("PEM; one of these must have signed each XML file. Empty: the bank does not sign");
}

std::vector<std::string> with_bic(const Own& own, const std::string& who, Environment environment) {
  auto wrong = file_problems(own, who, environment);
  if (own.holder.bic.empty())
    wrong.push_back(who + ": holder_bic is missing. Messages between banks name the BIC of their sender.");
  return wrong;
}

RailTerms file_terms(const Own& own, bool between_banks, bool recalls) {
  RailTerms terms{own.payouts, {Flow::payout_slice, Flow::own_transfer}, true, recalls};
  if (between_banks) terms.flows.push_back(Flow::between_banks);
  return terms;
}

std::shared_ptr<Connector> make_file_connector(const Own& own, std::shared_ptr<const PaymentFormat> format,
                                               ConnectorContext context) {
  TransportSettings line = own.transport;
  line.patience = context.send_max;
  if (line.is_sftp() && !context.http->settings().proxy.empty())
    throw WrongSetting("proxy", "SFTP cannot go through a proxy. Leave it out");
  if (const auto& name = own.rules.calendar;
      !name.empty() && !find_calendar(rules_from(*context.records()).calendars, name))
    throw WrongSetting("calendar", "there is no calendar " + name + ". settlectl calendar lists them");
  if (own.packing.promise == PgpPromise::encrypts && !context.has_dual_approval)
    throw WrongSetting(
        "pgp_bank_files",
        "unsigned files count only with dual approval, which the configuration file does not have. "
        "Add this connector with settlectl connector add");
  const auto new_transport = [line, http = context.http] {
    return line.is_sftp() ? sftp_transport(line) : https_transport(line, http);
  };
  FileChannel channel{.connector = std::move(context.name),
                      .bank = own.payouts.bank,
                      .address = line.user + ' ' + line.url + ' ' + line.outbox,
                      .rules = own.rules,
                      .queue = std::move(context.queue),
                      .format = std::move(format),
                      .transport = new_transport(),
                      .on_call = std::move(context.on_call),
                      .packing = own.packing,
                      .new_transport = new_transport};
  try {
    if (!own.pgp_key.empty())
      channel.packing.pgp.emplace(own.pgp_key.reveal(), own.pgp_passphrase.reveal(),
                                  own.pgp_bank_key.reveal());
  } catch (const SecurityError& wrong) {
    throw WrongSetting("pgp_key", wrong.what());
  }
  if (!own.signing_key.empty())
    channel.sign = [signer = context.signers->open(own.signing_key.reveal(), own.signing_algorithm),
                    shown = own.signing_certificate.reveal(), algorithm = own.signing_algorithm,
                    in_header = own.header_signature](const std::string& xml) {
      auto with_three = in_header ? with_header_signature(xml, *signer, algorithm, shown) : std::nullopt;
      return with_three ? std::move(*with_three) : signer->sign_xml(xml, shown);
    };
  if (!own.bank_certificate.empty())
    channel.verified = [verifier = Verifier(own.bank_certificate.reveal())](const std::string& xml) {
      return verifier.verified_xml(xml);
    };
  return std::make_shared<FileConnector>(std::move(channel), context.capability);
}

using MakeFormat = std::shared_ptr<const PaymentFormat> (*)(const Own&, const ConnectorContext&);

ConnectorType file_type(ConnectorSchema schema, RailTerms (*terms)(const std::any&), MakeFormat format) {
  schema.not_found_final_after = std::chrono::milliseconds(1);
  return {.schema = std::move(schema),
          .capability = file_capability,
          .terms = terms,
          .make = [format](const std::any& own, const ConnectorContext& context) {
            return make_file_connector(own_in(own), format(own_in(own), context), context);
          }};
}

std::shared_ptr<const PaymentFormat> make_iso(const Own& own, const ConnectorContext&) {
  IsoProfile profile = own.profile;
  profile.place_for_signature = profile.place_for_signature && !own.signing_key.empty();
  try {
    if (!own.schema_file.empty()) profile.schema.emplace(own.schema_file);
  } catch (const std::runtime_error& e) {
    throw WrongSetting("schema_file", e.what());
  }
  return std::make_shared<IsoFormat>(holder_of(own), std::move(profile));
}

std::shared_ptr<const PaymentFormat> make_mt(const Own& own, const ConnectorContext&) {
  return mt_format(holder_of(own), own.profile.we_bear_charges);
}

std::shared_ptr<const PaymentFormat> make_flat(const Own& own, const ConnectorContext& context) {
  struct Known {
    std::mutex mutex;
    std::int64_t version = 0;
    std::shared_ptr<const PaymentLayout> layout;
  };
  const FindLayout find = [name = own.layout, records = context.records,
                           known =
                               std::make_shared<Known>()]() -> Result<std::shared_ptr<const PaymentLayout>> {
    const auto all = records();
    const Record* record = all->in_force(file_layout_type.name, name, wall_time());
    if (!record) return Refusal{Errc::no_rail, "", say_bank_file("no_layout", name)};
    const std::lock_guard lock(known->mutex);
    if (std::vector<Refusal> none; std::exchange(known->version, record->version) != record->version)
      known->layout =
          std::make_shared<const PaymentLayout>(layout_from(json_value_from(record->value).value(), none));
    return known->layout;
  };
  if (const auto layout = find(); !layout) throw WrongSetting("layout", layout.refusal().detail.in(Lang::en));
  return flat_format(holder_of(own), find);
}

}  // namespace

ConnectorType iso20022_type() {
  const auto settings = file_settings({
      setting::choice<Own>("message", part_of<&Own::profile, &IsoProfile::message>, iso_messages)
          .means("what a payout becomes. With pain.001 it takes payouts only. With pacs.008, an order "
                 "between banks becomes a pacs.009"),
      setting::path<Own>("schema_file", &Own::schema_file, "an XSD")
          .means("the bank's own schema of that message. Each payout is checked against it, and gets its "
                 "namespace"),
      setting::on_off<Own>("any_characters", part_of<&Own::profile, &IsoProfile::any_characters>)
          .means("in LOCAL_ACH the bank takes accents and other scripts"),
      charges_setting(),
      setting::text<Own>("business_service", part_of<&Own::profile, &IsoProfile::business_service>,
                         "up to 35 characters")
          .means("BizSvc in the header of a message over SWIFT"),
      setting::number<Own>("ask_after_s", part_of<&Own::rules, &FileRules::ask_after>, 0, 604'800, "seconds")
          .means(
              "a pacs.028 asks about payments that have had no verdict for so long; 0: the bank takes none"),
      setting::signing_key<Own>("signing_key", &Own::signing_key)
          .means("a private key that signs each file; empty: none"),
      setting::choice<Own>("signing_algorithm", &Own::signing_algorithm, signature_algorithms)
          .means("how that key signs"),
      setting::secret<Own>("signing_certificate", &Own::signing_certificate)
          .means("PEM; the signature shows it. Empty: none"),
      setting::on_off<Own>("signature_inside", part_of<&Own::profile, &IsoProfile::place_for_signature>)
          .means("the signature stands where the schema allows it; false: at the end of the root"),
      setting::on_off<Own>("header_signature", &Own::header_signature)
          .means("over SWIFT the signature has three references, as ISO 20022 describes it: header, key and "
                 "document. false: one, over the envelope"),
      bank_certificate_setting(),
      setting::text<Own>("customer_number", part_of<&Own::profile, &IsoProfile::customer_number>,
                         "up to 35 characters")
          .means("ours at the bank, for InitgPty of a pain.001"),
      setting::text<Own>("customer_scheme", part_of<&Own::profile, &IsoProfile::customer_scheme>,
                         "CUST, BANK, or empty")
          .means("what the bank calls that number"),
      setting::on_off<Own>("payrolls_are_salaries",
                           part_of<&Own::profile, &IsoProfile::payrolls_are_salaries>)
          .means("each row of a file of payments has the category SALA"),
  });
  const auto problems = [](const Own& own, const std::string& who, Environment environment) {
    return (own.profile.message == IsoMessage::pacs008 ? with_bic : file_problems)(own, who, environment);
  };
  const auto terms = [](const std::any& own) {
    RailTerms its = file_terms(own_in(own), own_in(own).profile.message == IsoMessage::pacs008, true);
    its.takes_nettings = !own_in(own).holder.bic.empty();
    return its;
  };
  return file_type(connector_schema<Own>("iso20022", settings, problems), terms, make_iso);
}

ConnectorType swift_mt_type() {
  const auto terms = [](const std::any& own) { return file_terms(own_in(own), true, false); };
  return file_type(connector_schema<Own>("swift_mt", file_settings({charges_setting()}), with_bic), terms,
                   make_mt);
}

ConnectorType ach_file_type() {
  const auto settings = file_settings(
      {setting::text<Own>("layout", &Own::layout, "the name of a record")
           .needed()
           .means("the `file_layout` that describes the bank's file. This type takes payouts only")});
  const auto terms = [](const std::any& own) { return file_terms(own_in(own), false, false); };
  return file_type(connector_schema<Own>("ach_file", settings, file_problems), terms, make_flat);
}
ConnectorType statements_type() {
  auto settings = reading_settings();
  settings.push_back(bank_certificate_setting());
  auto schema = connector_schema<Own>("statements", settings, reading_problems);
  schema.banks = {"*"};
  return file_type(
      std::move(schema), [](const std::any&) { return RailTerms{.takes_files = true, .only_reads = true}; },
      [](const Own&, const ConnectorContext&) { return std::shared_ptr<const PaymentFormat>(); });
}

}  // namespace settled
