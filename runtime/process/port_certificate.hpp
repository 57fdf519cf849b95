// The certificate that the port shows. New connections get a renewed one as soon as its files fit together.
// Until then, the one before stays in force.
#pragma once
#include "messages/reading.hpp"
#include "security/tls.hpp"

#include <filesystem>
#include <mutex>
#include <string>

namespace settled {

class PortCertificate {
 public:
  /// Throws WrongTlsFile.
  PortCertificate(TlsFiles files, const std::filesystem::path& data_dir);

  /// Takes the files if they have changed. REQUIRES: one thread at a time.
  void look();
  /// These may be called from any thread.
  ServerIdentity now() const;
  TlsTexts texts() const;
  HealthItem health(Micros at) const;
  /// Has the certificate that is in force, so that settlectl knows this server under any name.
  std::string shown_file() const { return shown_file_; }

 private:
  void take(const TlsTexts& content);

  const TlsFiles files_;
  const std::filesystem::path shown_file_;
  mutable std::mutex mutex_;
  TlsTexts taken_;
  ServerIdentity identity_;
  std::string trouble_;  // with the files, since they have changed
};

}  // namespace settled
