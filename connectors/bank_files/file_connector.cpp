#include "connectors/bank_files/file_connector.hpp"

#include "formats/file_kind.hpp"
#include "formats/payments/iso_report.hpp"
#include "formats/payments/iso_xml.hpp"
#include "formats/payments/mt_report.hpp"
#include "text/catalogue/banks/channels.hpp"

namespace settled {
PackedFile FileChannel::ready_to_send(const FileHead& head, WrittenFile written) const {
  if (sign) written.bytes = sign(written.bytes);
  return packing.packed(head, std::move(written));
}

Result<FileChannel::Content> FileChannel::content_of(const UnpackedFile& file) const {
  Content content{.is_signed = file.is_signed};
  if (const auto kind = kind_of_file(FileBytes(file.bytes)); !kind || *kind != FileKind::xml) {
    if (file.is_signed || !bank_signs()) content.report = read_mt_report(file.bytes);
    const auto has = [&](const char* part) { return file.bytes.find(part) != std::string::npos; };
    if (!content.report && has("{1:F") &&
        std::ranges::none_of(std::array{":60F:", ":60M:", ":61:", ":34F:"}, has))
      return Refusal{Errc::file_refused, "", say_channel("mt_not_read")};
    return content;
  }
  try {
    if (verified) content = {.covered = xml_declaration + verified(file.bytes), .is_signed = true};
  } catch (const SecurityError& wrong) {
    return Refusal{Errc::file_refused, "", wrong.text};
  }
  auto report = read_bank_report(FileBytes(verified ? content.covered : file.bytes));
  if (!report) return std::move(report.refusal());
  content.report = std::move(*report);
  return content;
}

}  // namespace settled
