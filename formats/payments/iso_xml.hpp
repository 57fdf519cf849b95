// Writes a message of ISO 20022 with pugixml. A path such as "CdtrAgt/FinInstnId/BICFI" makes all its
// elements.
#pragma once
#include "domain/money.hpp"
#include "pugixml.hpp"

#include <string>
#include <string_view>

namespace settled {

class IsoElement {
 public:
  explicit IsoElement(pugi::xml_node node) : node_(node) {}

  /// Returns the innermost new element.
  IsoElement add(std::string_view path) const;
  /// These return this element. An empty text adds nothing.
  const IsoElement& text(std::string_view path, const std::string& value) const;
  const IsoElement& amount(std::string_view path, const Money& value) const;

 private:
  pugi::xml_node node_;
};

class IsoDocument {
 public:
  /// `message` is its name, such as "pacs.008.001.08", or a whole namespace.
  explicit IsoDocument(const std::string& message, const char* root = "Document");

  IsoElement root() const { return IsoElement(tree_.document_element()); }
  /// Without a declaration.
  std::string text() const;

 private:
  pugi::xml_document tree_;
};

inline constexpr const char* xml_declaration = "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n";

/// "2026-11-21T10:02:31+00:00"
std::string iso_time(std::int64_t at);
}  // namespace settled
