// What both kinds of XML signature need of libxml2. For this folder only.
#pragma once

#include "security/openssl_owner.hpp"
#include "security/signing/verifier.hpp"

#include <libxml/parser.h>
#include <optional>

namespace settled {

using XmlDocument = OpensslOwner<xmlDoc, xmlFreeDoc>;

inline const xmlChar* xml_text(const char* text) { return reinterpret_cast<const xmlChar*>(text); }
/// Throws SecurityError.
XmlDocument parsed_document(std::string_view text);
std::string written_document(const XmlDocument& tree);
/// The elements of XML Signature with this name, at any depth.
std::vector<xmlNode*> all_below(xmlNode* parent, const xmlChar* name);
bool is_named(const xmlNode* node, const char* name);

/// Nothing: it has no signature of that kind (header_signature.cpp). Throws SecurityError.
std::optional<std::string> covered_by_header_signature(const XmlDocument& tree, const Verifier& verifier);

}  // namespace settled
