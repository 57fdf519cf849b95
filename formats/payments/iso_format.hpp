// Payments as ISO 20022, and the messages that ask about them and recall them.
#pragma once
#include "formats/payments/payment_format.hpp"
#include "formats/payments/xml_schema.hpp"

#include <array>

namespace settled {

class IsoDocument;  // formats/payments/iso_xml.hpp
class IsoElement;

enum class IsoMessage : std::uint8_t {
  pain001_09,
  pain001_03,
  pacs008,  // and pacs.009 for orders between banks
};
inline constexpr std::array iso_messages{IsoMessage::pain001_09, IsoMessage::pain001_03, IsoMessage::pacs008};
constexpr std::string_view to_string(IsoMessage message) {
  return std::array<std::string_view, 3>{"pain.001.001.09", "pain.001.001.03", "pacs.008.001.08"}.at(
      static_cast<std::size_t>(message));
}

struct IsoProfile {
  IsoMessage message = IsoMessage::pain001_09;
  bool we_bear_charges = false;
  bool any_characters = false;                         // in LOCAL_ACH
  std::string business_service = "swift.cbprplus.03";  // of the header
  /// Leaves an empty element where the schema allows a signature: AppHdr/Sgntr, or SplmtryData/Envlp.
  bool place_for_signature = false;
  std::optional<XmlSchema> schema = {};  // the bank's own, of `message`
  std::string customer_number = {}, customer_scheme = "CUST";
  bool payrolls_are_salaries = false;
};

class IsoFormat final : public PaymentFormat, public FollowUps {
 public:
  IsoFormat(AccountHolder holder, IsoProfile profile)
      : holder_(std::move(holder)), profile_(std::move(profile)) {}

  std::optional<Refusal> objection(const SettlementOrder& order) const override;
  Result<WrittenFile> write(const FileHead& head, std::span<const SettlementPtr> payments) const override;

  /// Over SWIFT a message has one payment, and a header.
  bool goes_alone(const SettlementOrder& order) const override {
    return between_banks() && order.method == Method::SWIFT;
  }
  const FollowUps* follow_ups() const override { return this; }

  // iso_follow_ups.cpp
  WrittenFile question(const FileHead& head, const BankFile& about,
                       std::span<const SettlementPtr> payments) const override;
  WrittenFile recall(const FileHead& head, const BankFile& about, const Settlement& payment,
                     const std::string& code) const override;

  // iso_netting.cpp
  std::optional<WrittenFile> instruction(const FileHead& head, const NettingRun& run) const override;

 private:
  void write_pain(const IsoElement& message, const FileHead& head,
                  std::span<const SettlementPtr> payments) const;
  void write_pacs(const IsoElement& message, const FileHead& head,
                  std::span<const SettlementPtr> payments) const;
  /// Adds the header and the place for the signature.
  WrittenFile finished(const IsoDocument& document, const IsoElement& message, const std::string& name,
                       const FileHead& head, const SettlementOrder& order) const;

  bool between_banks() const { return profile_.message == IsoMessage::pacs008; }
  bool basic_latin(const SettlementOrder& order) const;
  std::string carried(const SettlementOrder& order, const std::string& text, std::size_t most) const;
  std::string charge_bearer(const SettlementOrder& order) const;
  void add_party(const IsoElement& party, const SettlementOrder& order, const std::string& name,
                 const PostalAddress& address) const;
  /// Returns its FinInstnId.
  IsoElement add_agent(const IsoElement& parent, std::string_view role, const std::string& bic) const;
  bool is_salary(const SettlementOrder& order) const;
  void add_true_payer(const IsoElement& parent, const SettlementOrder& order) const;
  void add_debtor(const IsoElement& parent, const SettlementOrder& order) const;
  void add_creditor(const IsoElement& parent, const SettlementOrder& order) const;

  const AccountHolder holder_;
  const IsoProfile profile_;
};
}  // namespace settled
