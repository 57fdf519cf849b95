#include "connectors/bank_files/packing.hpp"

#include "connectors/transports/file_transport.hpp"
#include "formats/zip_file.hpp"
#include "security/secret.hpp"
#include "text/catalogue/banks/channels.hpp"
#include "text/encoding/hex.hpp"
#include "text/words.hpp"

#include <algorithm>
#include <set>

namespace settled {
namespace {
constexpr std::size_t files_inside_max = 1'000, layers_max = 4, short_id_size = 12;

std::string short_id_of(const std::string& message_id) {
  return message_id.substr(message_id.size() - short_id_size);
}

std::string name_by(std::string pattern, const FileHead& head, const WrittenFile& file) {
  auto digits = rfc3339(head.at);
  std::erase_if(digits, [](char c) { return ten_digits.find(c) == std::string_view::npos; });
  using Slot = std::pair<std::string_view, std::string>;
  for (const auto& [slot, value] : {Slot{"{message_id}", head.message_id},
                                    {"{short_id}", short_id_of(head.message_id)},
                                    {"{date}", digits.substr(0, 8)},
                                    {"{time}", digits.substr(8, 6)},
                                    {"{format}", file.format},
                                    {"{ending}", file.ending}})
    for (auto at = pattern.find(slot); at != pattern.npos; at = pattern.find(slot, at + value.size()))
      pattern.replace(at, slot.size(), value);
  return pattern;
}

std::string in_small_letters(std::string_view text) {
  std::string small(text);
  std::ranges::transform(small, small.begin(), [](unsigned char c) { return std::tolower(c); });
  return small;
}

std::string ending_of(std::string_view name) {
  return in_small_letters(name.substr(std::min(name.rfind('.'), name.size())));
}

/// Throws SecurityError.
class Unpacker {
 public:
  explicit Unpacker(const Packing& packing) : packing_(packing) {}

  void add(UnpackedFile file, std::size_t layer = 0) {
    if (layer > layers_max || files.size() == files_inside_max)
      throw SecurityError(say_channel("too_many_inside", files_inside_max));
    if (looks_like_pgp(file.bytes)) return add(opened(file), layer + 1);
    if (file.bytes.starts_with("PK\x03\x04"))
      if (const ZipFile zip(FileBytes(file.bytes), bytes_left_);
          !zip.has("[Content_Types].xml"))  // no workbook
        return add_parts(zip, file, layer);
    if (receipt_in(file) == Receipt::none) expect_promise_kept(file);
    files.push_back(std::move(file));
  }

  std::vector<UnpackedFile> files;

 private:
  /// Only the innermost file is judged, because a bank may sign in one layer and encrypt in another.
  void expect_promise_kept(const UnpackedFile& file) const {
    if (packing_.bank_encrypts() && !file.was_encrypted)
      throw SecurityError(say_channel("pgp_not_encrypted"));
    if (packing_.bank_signs() && !file.is_signed) throw SecurityError(say_channel("pgp_unsigned"));
  }

  UnpackedFile opened(const UnpackedFile& file) {
    if (!packing_.pgp) throw SecurityError(say_channel("pgp_not_set_up"));
    OpenedPgp layer = packing_.pgp->opened(file.bytes, bytes_left_);
    UnpackedFile inner{.name = file.name,
                       .bytes = std::move(layer.bytes),
                       .is_signed = file.is_signed || layer.was_signed,
                       .was_encrypted = file.was_encrypted || layer.was_encrypted};
    bytes_left_ -= inner.bytes.size();
    if (const auto ending = ending_of(file.name); ending == ".pgp" || ending == ".gpg" || ending == ".asc")
      inner.name.resize(file.name.size() - ending.size());
    return inner;
  }

  void add_parts(const ZipFile& zip, const UnpackedFile& whole, std::size_t layer) {
    const auto before = files.size();
    for (std::set<std::string> names; const ZipFile::Part& part : zip.parts()) {
      const auto name = part.name.substr(part.name.rfind('/') + 1);
      if (name.empty() || name.starts_with('.')) continue;
      if (!names.insert(in_small_letters(part.name)).second)
        throw SecurityError(say_channel("zip_name_twice"));
      if (part.size > bytes_left_)
        throw SecurityError(say_channel("unpacks_without_end", bank_file_bytes_max >> 20U));
      bytes_left_ -= part.size;
      UnpackedFile inner{whole.name + '/' + name, "", whole.is_signed, {}, whole.was_encrypted};
      const Pieces next = zip.part(part.name);
      for (auto piece = next(); !piece.empty(); piece = next()) inner.bytes += piece;
      if (zip.fault() != ZipFile::Fault::none || inner.bytes.size() != part.size)
        throw SecurityError(say_channel("zip_unreadable"));
      add(std::move(inner), layer + 1);
    }
    if (files.size() == before) throw SecurityError(say_channel("zip_unreadable"));
  }

  const Packing& packing_;
  std::size_t bytes_left_ = bank_file_bytes_max;
};
}  // namespace

PackedFile Packing::packed(const FileHead& head, WrittenFile written) const {
  PackedFile file{name_by(file_name, head, written), std::move(written.bytes)};
  if (zip) file = {file.name + ".zip", zipped({{file.name, file.bytes}})};
  if (pgp) file = {file.name + pgp_ending, pgp->sealed(file.bytes, file.name, armoured)};
  return file;
}

std::vector<UnpackedFile> Packing::unpacked(PackedFile file) const {
  Unpacker unpacker(*this);
  try {
    unpacker.add({file.name, file.bytes});
  } catch (const SecurityError& wrong) {
    unpacker.files.clear();
    unpacker.files.push_back({std::move(file.name), std::move(file.bytes), false, wrong.text});
  }
  return std::move(unpacker.files);
}

std::string Packing::problem_of_name() const {
  const auto example = [this](char id) {
    return name_by(file_name, {std::string(28, id), one_second}, {"MT103", ".fin", ""}) +
           (pgp ? pgp_ending : "");
  };
  const auto name = example('A');
  if (name != example('B') && percent_encoded(name) == name && !RemoteFile{name}.is_unfinished() &&
      name.size() <= 150)
    return {};
  return "file_name needs {message_id} or {short_id}, so that no file replaces another. It may also have "
         "{date}, {time}, {format}, {ending}, letters, digits and . _ -, for up to 150 characters. It cannot "
         "end in .part or .tmp.";
}

Receipt receipt_in(const UnpackedFile& file) {
  // Some banks give their reports such names.
  constexpr std::size_t receipt_bytes_max = 4'096;
  if (file.bytes.size() > receipt_bytes_max || file.bytes.find("Document") != std::string::npos ||
      file.bytes.find("{1:") != std::string::npos)
    return Receipt::none;
  const auto ending = ending_of(file.name);
  if (ending == ".ack" || ending == ".ok")
    return in_small_letters(file.bytes).find("reje") == std::string::npos ? Receipt::positive
                                                                          : Receipt::negative;
  return ending == ".nak" || ending == ".nack" || ending == ".ko" || ending == ".err" ? Receipt::negative
                                                                                      : Receipt::none;
}

bool is_receipt_for(std::string_view receipt, const BankFile& ours) {
  return receipt.find(short_id_of(ours.message_id)) != receipt.npos;
}

}  // namespace settled
