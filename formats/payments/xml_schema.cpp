#include "formats/payments/xml_schema.hpp"

#include "text/words.hpp"

#include <filesystem>
#include <libxml/parser.h>
#include <libxml/schemasInternals.h>
#include <libxml/xmlschemas.h>
#include <stdexcept>

namespace settled {
namespace {

template <class T>
std::unique_ptr<T, void (*)(T*)> owned(T* made, void (*free)(T*)) {
  return {made, free};
}

void keep_first(void* first, xmlError* error) {
  auto& text = *static_cast<std::string*>(first);
  if (!text.empty() || error->level < XML_ERR_ERROR || !error->message) return;
  text = trimmed(error->message);
  // Each name has its namespace in braces.
  for (auto at = text.find("{urn:"); at != text.npos; at = text.find("{urn:"))
    text.erase(at, text.find('}', at) - at + 1);
}

}  // namespace

struct XmlSchema::Parsed {
  std::unique_ptr<xmlSchema, void (*)(xmlSchema*)> schema;
};

XmlSchema::XmlSchema(const std::string& file) {
  [[maybe_unused]] static const bool offline = [] {
    xmlInitParser();
    xmlSetExternalEntityLoader(xmlNoNetExternalEntityLoader);
    return true;
  }();
  if (std::error_code none; !std::filesystem::is_regular_file(file, none))
    throw std::runtime_error(file + " is no file");
  std::string fault;
  const auto parser = owned(xmlSchemaNewParserCtxt(file.c_str()), xmlSchemaFreeParserCtxt);
  xmlSchemaSetParserStructuredErrors(parser.get(), keep_first, &fault);
  xmlSetStructuredErrorFunc(&fault, keep_first);  // of this thread. Otherwise a line of the file is printed
  parsed_ = std::make_shared<const Parsed>(Parsed{owned(xmlSchemaParse(parser.get()), xmlSchemaFree)});
  xmlSetStructuredErrorFunc(nullptr, nullptr);
  if (!parsed_->schema || !parsed_->schema->targetNamespace)
    throw std::runtime_error(file + " is no XSD of a message: " + fault);
}

std::string XmlSchema::target_namespace() const {
  return reinterpret_cast<const char*>(parsed_->schema->targetNamespace);
}

std::string XmlSchema::fault_in(const std::string& document) const {
  std::string fault;
  const auto tree = owned(xmlReadMemory(document.data(), static_cast<int>(document.size()), nullptr, "UTF-8",
                                        XML_PARSE_NONET | XML_PARSE_NOERROR),
                          xmlFreeDoc);
  const auto validator = owned(xmlSchemaNewValidCtxt(parsed_->schema.get()), xmlSchemaFreeValidCtxt);
  xmlSchemaSetValidStructuredErrors(validator.get(), keep_first, &fault);
  if (xmlSchemaValidateDoc(validator.get(), tree.get()) != 0 && fault.empty())
    fault = "it is not well-formed";
  return fault;
}
}  // namespace settled
