// XML signatures through xmlsec: enveloped, over the whole document, in exclusive canonical form.
#include "security/pem.hpp"
#include "security/signing/nss.hpp"
#include "security/signing/verifier.hpp"
#include "security/signing/xml_tree.hpp"
#include "text/catalogue/secrets.hpp"
#include "text/encoding/base64.hpp"

#include <xmlsec/nss/crypto.h>
#include <xmlsec/nss/pkikeys.h>
#include <xmlsec/templates.h>
#include <xmlsec/xmldsig.h>
#include <xmlsec/xmltree.h>

namespace settled {
namespace {
using SignatureContext = OpensslOwner<xmlSecDSigCtx, xmlSecDSigCtxDestroy>;

/// In the order of SignatureAlgorithm.
std::array<xmlSecTransformId, 3> signature_methods() {
  return {xmlSecNssTransformRsaSha256Id, xmlSecNssTransformRsaSha512Id, xmlSecNssTransformEcdsaSha256Id};
}

/// The end of a business header, or of the supplementary data of a message. Otherwise the root.
xmlNode* place_in(xmlNode* root) {
  xmlNode* last = xmlLastElementChild(xmlFirstElementChild(root));
  if (is_named(last, "Sgntr")) return last;
  return is_named(last, "SplmtryData") && is_named(xmlLastElementChild(last), "Envlp")
             ? xmlLastElementChild(last)
             : root;
}

/// Anything else would let an attacker put a signed part beside a forged one.
xmlNode* only_signature(xmlNode* root) {
  const auto signatures = all_below(root, xmlSecNodeSignature),
             references = all_below(root, xmlSecNodeReference);
  if (signatures.empty()) throw SecurityError(say_secret("xml_unsigned"));
  const xmlAttr* uri = references.size() == 1 ? xmlHasProp(references[0], xmlSecAttrURI) : nullptr;
  const bool whole = uri && (!uri->children || xmlStrlen(uri->children->content) == 0);
  if (!whole || signatures.size() > 1 ||
      (signatures[0]->parent != root && signatures[0]->parent != place_in(root)) ||
      !all_below(root, xmlSecNodeObject).empty())
    throw SecurityError(say_secret("xml_wrapped"));
  return signatures[0];
}

/// Takes the keys over. To verify, `secret` is null.
SignatureContext context_with(SECKEYPrivateKey* secret, SECKEYPublicKey* known) {
  SignatureContext context(xmlSecDSigCtxCreate(nullptr));
  if (!context) throw std::bad_alloc();
  context->signKey = xmlSecKeyCreate();
  xmlSecKeySetValue(context->signKey, xmlSecNssPKIAdoptKey(secret, known));
  context->enabledReferenceUris = xmlSecTransformUriTypeEmpty;
  return context;
}

SignatureContext context_to_verify(X509* certificate) {
  auto der = written_by([&](BIO* out) { i2d_PUBKEY_bio(out, X509_get0_pubkey(certificate)); });
  const SECItem item{siBuffer, reinterpret_cast<unsigned char*>(der.data()),
                     static_cast<unsigned>(der.size())};
  const OpensslOwner<CERTSubjectPublicKeyInfo, SECKEY_DestroySubjectPublicKeyInfo> info(
      SECKEY_DecodeDERSubjectPublicKeyInfo(&item));
  auto context = context_with(nullptr, info ? SECKEY_ExtractPublicKey(info.get()) : nullptr);
  context->flags |= XMLSEC_DSIG_FLAGS_STORE_SIGNEDINFO_REFERENCES;
  for (const auto* method : signature_methods()) xmlSecDSigCtxEnableSignatureTransform(context.get(), method);
  for (const auto* step : {xmlSecTransformExclC14NId, xmlSecTransformInclC14NId, xmlSecTransformEnvelopedId,
                           xmlSecNssTransformSha256Id, xmlSecNssTransformSha512Id}) {
    xmlSecDSigCtxEnableSignatureTransform(context.get(), step);
    xmlSecDSigCtxEnableReferenceTransform(context.get(), step);
  }
  return context;
}

void show_certificate(xmlNode* signature, const std::string& pem) {
  const auto der = written_by([&](BIO* out) { i2d_X509_bio(out, read_certificates(pem).front().get()); });
  xmlNode* data = xmlSecTmplKeyInfoAddX509Data(xmlSecTmplSignatureEnsureKeyInfo(signature, nullptr));
  xmlNodeSetContent(xmlSecTmplX509DataAddCertificate(data), xml_text(base64_text(der).c_str()));
}
}  // namespace

std::string signed_xml(std::string_view document, const NssKey& key, SignatureAlgorithm algorithm,
                       const std::string& certificate) {
  const auto tree = parsed_document(document);
  xmlNode* root = xmlDocGetRootElement(tree.get());
  if (!all_below(root, xmlSecNodeSignature).empty()) throw SecurityError(say_secret("xml_signed_already"));
  xmlNode* signature =
      xmlAddChild(place_in(root)->children ? root : place_in(root),
                  xmlSecTmplSignatureCreateNsPref(tree.get(), xmlSecTransformExclC14NId,
                                                  signature_methods().at(static_cast<std::size_t>(algorithm)),
                                                  nullptr, xml_text("ds")));
  const auto* digest =
      algorithm == SignatureAlgorithm::rsa_sha512 ? xmlSecNssTransformSha512Id : xmlSecNssTransformSha256Id;
  xmlNode* reference = xmlSecTmplSignatureAddReference(signature, digest, nullptr, xml_text(""), nullptr);
  xmlSecTmplReferenceAddTransform(reference, xmlSecTransformEnvelopedId);
  xmlSecTmplReferenceAddTransform(reference, xmlSecTransformExclC14NId);
  if (xmlSecDSigCtxSign(
          context_with(SECKEY_CopyPrivateKey(key.get()), SECKEY_ConvertToPublicKey(key.get())).get(),
          signature) != 0)
    signing_failed();
  if (!certificate.empty()) show_certificate(signature, certificate);

  return written_document(tree);
}

std::string Verifier::verified_xml(std::string_view document) const {
  const auto tree = parsed_document(document);
  if (auto covered = covered_by_header_signature(tree, *this)) return std::move(*covered);
  xmlNode* signature = only_signature(xmlDocGetRootElement(tree.get()));
  for (const auto& certificate : certificates_) {
    const auto context = context_to_verify(certificate.get());
    if (xmlSecDSigCtxVerify(context.get(), signature) != 0 || context->status != xmlSecDSigStatusSucceeded)
      continue;
    xmlSecBuffer* covered = xmlSecDSigReferenceCtxGetPreDigestBuffer(
        static_cast<xmlSecDSigReferenceCtx*>(xmlSecPtrListGetItem(&context->signedInfoReferences, 0)));
    return {reinterpret_cast<const char*>(xmlSecBufferGetData(covered)), xmlSecBufferGetSize(covered)};
  }
  throw SecurityError(say_secret("xml_signature_wrong"));
}
}  // namespace settled
