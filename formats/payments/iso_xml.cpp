#include "formats/payments/iso_xml.hpp"

#include "text/encoding/markup.hpp"
#include "text/time.hpp"

#include <algorithm>
#include <sstream>

namespace settled {

IsoElement IsoElement::add(std::string_view path) const {
  pugi::xml_node node = node_;
  while (!path.empty()) {
    const std::string name(path.substr(0, path.find('/')));
    node = node.append_child(name.c_str());
    path.remove_prefix(std::min(name.size() + 1, path.size()));
  }
  return IsoElement(node);
}

const IsoElement& IsoElement::text(std::string_view path, const std::string& value) const {
  if (!value.empty()) add(path).node_.text().set(xml_characters(value).c_str());
  return *this;
}

const IsoElement& IsoElement::amount(std::string_view path, const Money& value) const {
  pugi::xml_node node = add(path).node_;
  node.append_attribute("Ccy") = std::string(value.currency.code()).c_str();
  node.text().set(format_amount(value.minor, value.currency).c_str());
  return *this;
}

IsoDocument::IsoDocument(const std::string& message, const char* root) {
  const auto name = message.find(':') == message.npos ? "urn:iso:std:iso:20022:tech:xsd:" + message : message;
  tree_.append_child(root).append_attribute("xmlns") = name.c_str();
}

std::string IsoDocument::text() const {
  std::ostringstream out;
  tree_.save(out, "", pugi::format_raw | pugi::format_no_declaration, pugi::encoding_utf8);
  return std::move(out).str();
}

std::string iso_time(std::int64_t at) { return rfc3339(at).substr(0, 19) + "+00:00"; }
}  // namespace settled
