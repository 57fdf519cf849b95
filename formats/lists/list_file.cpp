#include "formats/lists/list_file.hpp"

#include "formats/file_kind.hpp"
#include "formats/lists/list_readers.hpp"
#include "formats/zip_file.hpp"
#include "text/catalogue/house/compliance.hpp"

namespace settled {
namespace {
constexpr std::size_t unpacked_list_max = 256 << 20, list_files_max = 32;

Result<std::vector<FileBytes>> files_of_list(const FileBytes& file) {
  if (file.size() == 0) return file_refusal(say_compliance("list_empty"), say_compliance("list_whole_file"));
  if (file.read(0, 4) != "PK\3\4") return std::vector{file};
  const ZipFile zip(file, unpacked_list_max);
  if (zip.has("[Content_Types].xml") || zip.has("mimetype")) return std::vector{file};
  std::vector<FileBytes> all;
  for (const auto& part : zip.parts()) {
    if (part.name.ends_with('/') || part.name.starts_with("__MACOSX/")) continue;
    std::string bytes;
    const Pieces next = zip.part(part.name);
    for (auto piece = next(); !piece.empty(); piece = next()) bytes += piece;
    all.emplace_back(std::move(bytes));
  }
  if (zip.fault() != ZipFile::Fault::none || all.empty() || all.size() > list_files_max)
    return file_refusal(say_compliance("list_bad_zip", list_files_max, unpacked_list_max >> 20),
                        say_compliance("list_whole_file"));
  return all;
}

Result<ListFile> read_single_file(const FileBytes& file, const FileChoices& choices) {
  if (file.size() == 0) return ListBuilder("").finish();
  const auto kind = kind_of_file(file);
  if (!kind) return kind.refusal();
  if (*kind != FileKind::workbook && is_of_eu(file))
    return *kind == FileKind::xml ? read_eu_xml(file) : read_eu_csv(file);
  return *kind == FileKind::xml ? read_un_list(file) : read_list_sheet(file, choices);
}
}  // namespace

Result<std::vector<ListFile>> read_lists(const std::vector<FileBytes>& files, const FileChoices& choices) {
  std::vector<FileBytes> of_ofac, others;
  for (const FileBytes& given : files) {
    const auto unpacked = files_of_list(given);
    if (!unpacked) return unpacked.refusal();
    for (const FileBytes& file : *unpacked) (is_of_ofac(file) ? of_ofac : others).push_back(file);
  }
  std::vector<ListFile> lists;
  for (const FileBytes& file : others) {
    auto list = read_single_file(file, choices);
    if (!list) return list.refusal();
    lists.push_back(std::move(*list));
  }
  if (of_ofac.empty()) return lists;
  auto list = read_ofac_list(of_ofac);
  if (!list) return list.refusal();
  lists.push_back(std::move(*list));
  return lists;
}

}  // namespace settled
