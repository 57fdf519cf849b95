#include "runtime/process/port_certificate.hpp"

#include "runtime/process/data_folder.hpp"
#include "telemetry/log.hpp"

#include <fstream>
#include <sstream>

namespace settled {
namespace {
TlsTexts content_of(const TlsFiles& files) {
  const auto read = [](const std::string& file) {
    std::ostringstream text;
    text << std::ifstream(file).rdbuf();
    return text.str();
  };
  return {read(files.certificate), read(files.key), read(files.client_ca)};
}
}  // namespace

PortCertificate::PortCertificate(TlsFiles files, const std::filesystem::path& data_dir)
    : files_(std::move(files)), shown_file_(std::filesystem::absolute(data_dir / "port.pem")) {
  take(content_of(files_));
}

void PortCertificate::take(const TlsTexts& content) {
  auto fresh = server_identity(files_);
  write_whole_file(shown_file_, fresh.certificate.pem);
  log_info("certificate",
           {{"subject", fresh.certificate.subject}, {"ends", rfc3339(fresh.certificate.ends_at)}});
  const std::lock_guard lock(mutex_);
  taken_ = content;
  identity_ = std::move(fresh);
}

void PortCertificate::look() {
  std::string trouble;
  try {
    if (const auto content = content_of(files_); content != taken_) take(content);
  } catch (const std::runtime_error& wrong) {
    trouble = wrong.what();
  }
  const std::lock_guard lock(mutex_);
  if (!trouble.empty() && trouble != trouble_) log_warning("certificate_not_taken", {{"why", trouble}});
  trouble_ = std::move(trouble);
}

ServerIdentity PortCertificate::now() const {
  const std::lock_guard lock(mutex_);
  return identity_;
}

TlsTexts PortCertificate::texts() const {
  const std::lock_guard lock(mutex_);
  return taken_;
}

HealthItem PortCertificate::health(Micros at) const {
  const std::lock_guard lock(mutex_);
  const Certificate& shown = identity_.certificate;
  const auto term =
      shown.subject + (at < shown.ends_at ? " ends at " : " has ended at ") + rfc3339(shown.ends_at);
  if (!trouble_.empty()) return {"certificate", false, term + ". The new one is not taken: " + trouble_};
  if (shown.ends_at - at > micros(certificate_notice)) return {"certificate", true, term};
  return {"certificate", false, term + ". Put a renewed one into " + files_.certificate + '.'};
}

}  // namespace settled
