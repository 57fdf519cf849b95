#include "security/signing/xml_tree.hpp"

#include "domain/refusal.hpp"
#include "security/signing/nss.hpp"
#include "text/catalogue/secrets.hpp"

#include <climits>

#include <xmlsec/nss/crypto.h>
#include <xmlsec/xmltree.h>
// It needs the headers above, and does not include them.
#include <xmlsec/errors.h>

namespace settled {
namespace {
void start_xmlsec() {
  static const bool started = [] {
    start_nss();
    xmlInitParser();
    const bool ready = xmlSecInit() == 0 && xmlSecNssInit() == 0;
    xmlSecErrorsDefaultCallbackEnableOutput(0);
    return ready;
  }();
  ensure(started, "xmlsec starts");
}

void find_below(xmlNode* parent, const xmlChar* name, std::vector<xmlNode*>& found) {
  for (xmlNode* child = xmlFirstElementChild(parent); child; child = xmlNextElementSibling(child)) {
    if (xmlSecCheckNodeName(child, name, xmlSecDSigNs) != 0) found.push_back(child);
    find_below(child, name, found);
  }
}

}  // namespace

XmlDocument parsed_document(std::string_view text) {
  start_xmlsec();
  XmlDocument document(text.size() > INT_MAX
                           ? nullptr
                           : xmlReadMemory(text.data(), static_cast<int>(text.size()), nullptr, nullptr,
                                           XML_PARSE_NONET | XML_PARSE_NOERROR | XML_PARSE_NOWARNING));
  if (!document || document->intSubset) throw SecurityError(say_secret("xml_not_signable"));
  return document;
}

std::string written_document(const XmlDocument& tree) {
  xmlChar* bytes = nullptr;
  int size = 0;
  xmlDocDumpMemoryEnc(tree.get(), &bytes, &size, "UTF-8");
  const std::unique_ptr<xmlChar, xmlFreeFunc> owner(bytes, xmlFree);
  if (!bytes) throw std::bad_alloc();
  return {reinterpret_cast<const char*>(bytes), static_cast<std::size_t>(size)};
}

std::vector<xmlNode*> all_below(xmlNode* parent, const xmlChar* name) {
  std::vector<xmlNode*> found;
  find_below(parent, name, found);
  return found;
}

bool is_named(const xmlNode* node, const char* name) {
  return node && xmlStrEqual(node->name, xml_text(name)) != 0;
}

}  // namespace settled
