#include "security/signing/header_signature.hpp"

#include "security/pem.hpp"
#include "security/signing/xml_tree.hpp"
#include "text/catalogue/secrets.hpp"
#include "text/encoding/base64.hpp"

#include <openssl/ec.h>
#include <openssl/x509v3.h>

#include <libxml/c14n.h>
#include <set>

namespace settled {
namespace {
constexpr const char* exclusive_form = "http://www.w3.org/2001/10/xml-exc-c14n#";
using EcdsaSignature = OpensslOwner<ECDSA_SIG, ECDSA_SIG_free>;

struct BusinessMessage {
  xmlNode *header, *place, *document;
};

/// An envelope with a header and a document, and nothing else.
std::optional<BusinessMessage> business_message_in(const XmlDocument& tree) {
  xmlNode* root = xmlDocGetRootElement(tree.get());
  xmlNode *header = xmlFirstElementChild(root), *document = xmlLastElementChild(root);
  if (xmlChildElementCount(root) != 2 || !is_named(header, "AppHdr") || !is_named(document, "Document"))
    return std::nullopt;
  for (xmlNode* child = xmlFirstElementChild(header); child; child = xmlNextElementSibling(child))
    if (is_named(child, "Sgntr")) return BusinessMessage{header, child, document};
  return std::nullopt;
}

std::string canonical(xmlNode* element, const xmlNode* without = nullptr) {
  struct Range {
    const xmlNode *top, *without;
  } range{element, without};
  const auto is_visible = [](void* data, xmlNode* node, xmlNode* parent) {
    const Range& wanted = *static_cast<Range*>(data);
    for (const xmlNode* at = node && node->type != XML_NAMESPACE_DECL ? node : parent;
         at && at != wanted.without; at = at->parent)
      if (at == wanted.top) return 1;
    return 0;
  };
  const OpensslOwner<xmlOutputBuffer, xmlOutputBufferClose> out(xmlAllocOutputBuffer(nullptr));
  if (xmlC14NExecute(element->doc, is_visible, &range, XML_C14N_EXCLUSIVE_1_0, nullptr, 0, out.get()) < 0)
    throw SecurityError(say_secret("xml_not_signable"));
  return {reinterpret_cast<const char*>(xmlOutputBufferGetContent(out.get())),
          xmlOutputBufferGetSize(out.get())};
}

unsigned char* raw_bytes(std::string& text) { return reinterpret_cast<unsigned char*>(text.data()); }

std::string hashed(const std::string& bytes, const EVP_MD* method) {
  std::string digest(static_cast<std::size_t>(EVP_MD_get_size(method)), '\0');
  if (EVP_Digest(bytes.data(), bytes.size(), raw_bytes(digest), nullptr, method, nullptr) != 1)
    throw std::bad_alloc();
  return digest;
}

xmlNode* only_below(xmlNode* parent, const char* name) {
  const auto all = all_below(parent, xml_text(name));
  if (all.size() != 1) throw SecurityError(say_secret("xml_wrapped"));
  return all.front();
}

/// Takes the text over.
std::string owned_text(xmlChar* text) {
  const std::unique_ptr<xmlChar, xmlFreeFunc> owner(text, xmlFree);
  return text ? reinterpret_cast<const char*>(text) : "";
}

std::string decoded_below(xmlNode* parent, const char* name) {
  auto text = owned_text(xmlNodeGetContent(only_below(parent, name)));
  std::erase_if(text, [](unsigned char c) { return c <= ' '; });
  return bytes_from_base64(text).value_or("");
}

void encode_below(xmlNode* parent, const char* name, const std::string& bytes) {
  xmlNodeSetContent(only_below(parent, name), xml_text(base64_text(bytes).c_str()));
}

/// By its place in the message, and never by a search that a forged element could mislead.
xmlNode* target_of(xmlNode* reference, const BusinessMessage& message) {
  if (!xmlHasProp(reference, xml_text("URI"))) return message.document;
  return owned_text(xmlGetProp(reference, xml_text("URI"))).empty() ? message.header
                                                                    : only_below(message.place, "KeyInfo");
}

// XML has the two numbers of ECDSA side by side. Signer and Verifier have them in DER.

std::string side_by_side(std::string der, int size) {
  const unsigned char* at = raw_bytes(der);
  const EcdsaSignature both(d2i_ECDSA_SIG(nullptr, &at, std::ssize(der)));
  std::string out(2 * static_cast<std::size_t>(size), '\0');
  if (!both || BN_bn2binpad(ECDSA_SIG_get0_r(both.get()), raw_bytes(out), size) < 0 ||
      BN_bn2binpad(ECDSA_SIG_get0_s(both.get()), raw_bytes(out) + size, size) < 0)
    throw SecurityError(say_secret("xml_not_signable"));
  return out;
}

std::string in_der(std::string numbers) {
  const int size = static_cast<int>(numbers.size() / 2);
  const EcdsaSignature both(ECDSA_SIG_new());
  ECDSA_SIG_set0(both.get(), BN_bin2bn(raw_bytes(numbers), size, nullptr),
                 BN_bin2bn(raw_bytes(numbers) + size, size, nullptr));
  std::string der(static_cast<std::size_t>(i2d_ECDSA_SIG(both.get(), nullptr)), '\0');
  unsigned char* at = raw_bytes(der);
  i2d_ECDSA_SIG(both.get(), &at);
  return der;
}

std::string signature_template(SignatureAlgorithm algorithm, X509* certificate) {
  constexpr std::array methods{"rsa-sha256", "rsa-sha512", "ecdsa-sha256"};
  const auto step = [](const std::string& name, const std::string& method) {
    return "<ds:" + name + " Algorithm=\"" + method + "\"/>";
  };
  const auto reference = [&](const std::string& uri, const std::string& first_step) {
    return "<ds:Reference" + uri + "><ds:Transforms>" + first_step + step("Transform", exclusive_form) +
           "</ds:Transforms>" + step("DigestMethod", "http://www.w3.org/2001/04/xmlenc#sha256") +
           "<ds:DigestValue/></ds:Reference>";
  };
  std::string key;
  if (const ASN1_OCTET_STRING* id = X509_get0_subject_key_id(certificate))
    key = "<ds:X509SKI>" +
          base64_text({reinterpret_cast<const char*>(id->data), static_cast<std::size_t>(id->length)}) +
          "</ds:X509SKI>";
  key += "<ds:X509Certificate>" + base64_text(written_by([&](BIO* out) { i2d_X509_bio(out, certificate); })) +
         "</ds:X509Certificate>";
  return R"(<ds:Signature xmlns:ds="http://www.w3.org/2000/09/xmldsig#"><ds:SignedInfo>)" +
         step("CanonicalizationMethod", exclusive_form) +
         step("SignatureMethod", std::string("http://www.w3.org/2001/04/xmldsig-more#") +
                                     methods.at(static_cast<std::size_t>(algorithm))) +
         reference(R"( URI="")", step("Transform", "http://www.w3.org/2000/09/xmldsig#enveloped-signature")) +
         reference(R"( URI="#key")", "") + reference("", "") +
         R"(</ds:SignedInfo><ds:SignatureValue/><ds:KeyInfo Id="key"><ds:X509Data>)" + key +
         "</ds:X509Data></ds:KeyInfo></ds:Signature>";
}
}  // namespace

std::optional<std::string> with_header_signature(std::string_view message, Signer& signer,
                                                 SignatureAlgorithm algorithm,
                                                 const std::string& certificate) {
  const auto tree = parsed_document(message);
  const auto parts = business_message_in(tree);
  if (!parts || parts->place->children) return std::nullopt;
  const OwnedCertificate ours = std::move(read_certificates(certificate).front());
  const auto blank = parsed_document(signature_template(algorithm, ours.get()));
  xmlNode* signature =
      xmlAddChild(parts->place, xmlDocCopyNode(xmlDocGetRootElement(blank.get()), tree.get(), 1));
  for (xmlNode* reference : all_below(signature, xml_text("Reference")))
    encode_below(reference, "DigestValue",
                 hashed(canonical(target_of(reference, *parts), signature), EVP_sha256()));
  auto value = signer.sign(canonical(only_below(signature, "SignedInfo")));
  if (algorithm == SignatureAlgorithm::ecdsa_sha256)
    value = side_by_side(value, (EVP_PKEY_get_bits(X509_get0_pubkey(ours.get())) + 7) / 8);
  encode_below(signature, "SignatureValue", value);
  return written_document(tree);
}

std::optional<std::string> covered_by_header_signature(const XmlDocument& tree, const Verifier& verifier) {
  const auto parts = business_message_in(tree);
  if (!parts || all_below(parts->place, xml_text("Reference")).size() != 3) return std::nullopt;
  xmlNode *signature = only_below(parts->place, "Signature"),
          *signed_info = only_below(signature, "SignedInfo");
  std::set<xmlNode*> intact;
  for (xmlNode* reference : all_below(signed_info, xml_text("Reference"))) {
    xmlNode* target = target_of(reference, *parts);
    const auto bytes = canonical(target, signature), digest = decoded_below(reference, "DigestValue");
    if (digest == hashed(bytes, EVP_sha256()) || digest == hashed(bytes, EVP_sha512())) intact.insert(target);
  }
  const auto bytes = canonical(signed_info), value = decoded_below(signature, "SignatureValue");
  if (intact.size() != 3 || !(verifier.accepts(bytes, value) || verifier.accepts(bytes, in_der(value))))
    throw SecurityError(say_secret("xml_signature_wrong"));
  return "<Envelope>" + canonical(parts->header, signature) + canonical(parts->document) + "</Envelope>";
}

}  // namespace settled
