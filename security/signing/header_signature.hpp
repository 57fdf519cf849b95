// The signature of ISO 20022's business header. It stands in AppHdr/Sgntr, and has three references: the
// header (URI ""), its own KeyInfo (by Id), and the Document (no URI). xmlsec takes both the first and the
// last for the whole file. Verifier::verified_xml reads this kind, too.
#pragma once

#include "security/signing/signer.hpp"

#include <optional>

namespace settled {

/// Nothing: the message has no header with an empty Sgntr. Throws SecurityError.
std::optional<std::string> with_header_signature(std::string_view message, Signer& signer,
                                                 SignatureAlgorithm algorithm,
                                                 const std::string& certificate);

}  // namespace settled
