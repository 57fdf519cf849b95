// The types of connector whose banks take files. They differ in their format alone.
#pragma once
#include "connectors/bank_files/file_connector.hpp"
#include "connectors/connector_type.hpp"
#include "formats/payments/iso_format.hpp"

namespace settled {

struct FileBankSettings {
  TransportSettings transport;
  PayoutOffer payouts;
  AccountHolder holder;
  FileRules rules;
  IsoProfile profile{.place_for_signature = true};
  std::string schema_file, layout;
  Secret signing_key, signing_certificate, bank_certificate;
  SignatureAlgorithm signing_algorithm = SignatureAlgorithm::rsa_sha256;
  bool header_signature = false;
  Packing packing;
  Secret pgp_key, pgp_passphrase, pgp_bank_key;
};

ConnectorType iso20022_type();
ConnectorType swift_mt_type();
ConnectorType ach_file_type();
ConnectorType statements_type();

// file_settings.cpp

using FileSettingList = std::vector<Setting<FileBankSettings>>;
/// Those of all three types, and then `own`.
FileSettingList file_settings(const FileSettingList& own);
/// Those of them that a connector needs which only reads.
FileSettingList reading_settings();
std::vector<std::string> reading_problems(const FileBankSettings& settings, const std::string& who,
                                          Environment environment);
std::vector<std::string> file_problems(const FileBankSettings& settings, const std::string& who,
                                       Environment environment);

/// Leads to a member of a part of the settings.
template <auto part, auto member>
inline constexpr auto part_of = [](auto& settings) -> auto& {
  return settings.*part.*member;
};
}  // namespace settled
