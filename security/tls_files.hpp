// The files of a server that speaks TLS. security/tls.hpp reads them.
#pragma once
#include <string>

namespace settled {

/// All are PEM.
struct TlsFiles {
  std::string certificate;  // the server's own first, then its chain
  std::string key;
  std::string
      client_ca;  // each client must show a certificate that one of these has signed; empty: none must
};

/// What those files hold.
struct TlsTexts {
  std::string certificate, key, client_ca;
  bool operator==(const TlsTexts&) const = default;
};

}  // namespace settled
