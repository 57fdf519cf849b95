// The elements of an entry in camt.052, .053 and .054. What is there decides how it is read, not the version.
#pragma once
#include "formats/statements/statement_builder.hpp"

#include <initializer_list>

namespace pugi {
class xml_node;
}

namespace settled {

/// The tidy text of the first of these paths that has one, such as "Acct/Id/IBAN".
std::string camt_text(const pugi::xml_node& element, std::initializer_list<const char*> paths);
/// The number of an account, in any of its forms.
std::string camt_account(const pugi::xml_node& account);
/// The Amt of an entry or a balance. `direction` is CRDT or DBIT. The builder is told if it cannot be read.
std::optional<BankAmount> camt_signed_amount(const pugi::xml_node& element, std::string_view direction,
                                             std::size_t line, StatementBuilder& builder);
/// The day in its child of this name. Empty if there is none; the builder is warned if it is wrong.
std::string camt_day(const pugi::xml_node& element, const char* name, std::size_t line,
                     StatementBuilder& builder);

/// Collects an entry. It may have many transactions, so they are read and removed before it ends.
class CamtEntry {
 public:
  explicit CamtEntry(StatementBuilder& builder) : builder_(builder) {}

  void take_transaction(const pugi::xml_node& tx_dtls);
  void take_batch(const pugi::xml_node& btch);
  /// Gives it to the builder, and is ready for the next one.
  void end(const pugi::xml_node& ntry, std::size_t line);

 private:
  StatementBuilder& builder_;
  std::vector<EntryPart> parts_;
  std::string batch_, information_;
  std::optional<BankAmount> charges_;
};

}  // namespace settled
