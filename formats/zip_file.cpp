#include "formats/zip_file.hpp"

#include "domain/refusal.hpp"

#include <algorithm>
#include <exception>
#include <set>
#include <zip.h>

namespace settled {
namespace {
/// libzip keeps the list of parts in memory. That of a workbook has a few KiB.
constexpr std::size_t directory_bytes_max = 2U << 20;
}  // namespace

struct ZipFile::Archive {
  FileBytes content;
  std::size_t bytes_left = 0;  // for parts that were not opened yet
  std::set<zip_uint64_t> opened;
  std::size_t at = 0, read_to_open = 0;
  zip_error_t error{};
  std::exception_ptr thrown;  // by the disk. It must not pass through libzip, which is C
  Fault fault = Fault::none;
  std::unique_ptr<zip_t, decltype(&zip_discard)> zip{nullptr, zip_discard};

  void fail(Fault why) {
    if (thrown) std::rethrow_exception(thrown);
    if (fault == Fault::none) fault = why;
  }

  zip_int64_t read(void* data, std::size_t size) {
    try {
      if (!zip && (read_to_open += size) > directory_bytes_max) return -1;
      const auto bytes = content.read(at, size);
      std::copy(bytes.begin(), bytes.end(), static_cast<char*>(data));
      at += bytes.size();
      return static_cast<zip_int64_t>(bytes.size());
    } catch (const std::exception&) {
      thrown = std::current_exception();
      return -1;
    }
  }

  static zip_int64_t serve(void* self, void* data, zip_uint64_t size, zip_source_cmd_t command) {
    Archive& a = *static_cast<Archive*>(self);
    switch (command) {
      case ZIP_SOURCE_READ:
        return a.read(data, size);
      case ZIP_SOURCE_SEEK: {
        const auto to = zip_source_seek_compute_offset(a.at, a.content.size(), data, size, &a.error);
        if (to >= 0) a.at = static_cast<std::size_t>(to);
        return to < 0 ? -1 : 0;
      }
      case ZIP_SOURCE_TELL:
        return static_cast<zip_int64_t>(a.at);
      case ZIP_SOURCE_STAT: {
        auto* stat = static_cast<zip_stat_t*>(data);
        zip_stat_init(stat);
        stat->size = a.content.size();
        stat->valid = ZIP_STAT_SIZE;
        return sizeof(zip_stat_t);
      }
      case ZIP_SOURCE_ERROR:
        return zip_error_to_data(&a.error, data, size);
      case ZIP_SOURCE_SUPPORTS:
        return ZIP_SOURCE_SUPPORTS_SEEKABLE;
      default:  // open, close, free
        return 0;
    }
  }
};

ZipFile::ZipFile(FileBytes content, std::size_t unpacked_bytes_max) : archive_(std::make_shared<Archive>()) {
  Archive& a = *archive_;
  a.content = std::move(content);
  a.bytes_left = unpacked_bytes_max;
  zip_source_t* source = zip_source_function_create(Archive::serve, &a, nullptr);
  if (!source) throw std::bad_alloc();
  a.zip.reset(zip_open_from_source(source, ZIP_RDONLY, nullptr));
  if (a.zip) return;
  zip_source_free(source);
  a.fail(Fault::damaged);
}

std::vector<ZipFile::Part> ZipFile::parts() const {
  std::vector<Part> all;
  zip_stat_t stat{};
  while (archive_->zip && zip_stat_index(archive_->zip.get(), all.size(), 0, &stat) == 0)
    all.push_back({stat.name, stat.size});
  return all;
}

bool ZipFile::has(const std::string& name) const {
  return archive_->zip && zip_name_locate(archive_->zip.get(), name.c_str(), ZIP_FL_NOCASE) >= 0;
}

Pieces ZipFile::part(const std::string& name) const {
  Archive& a = *archive_;
  zip_stat_t stat{};
  const bool found = a.zip && zip_stat(a.zip.get(), name.c_str(), ZIP_FL_NOCASE, &stat) == 0;
  if (found && stat.encryption_method != ZIP_EM_NONE) a.fail(Fault::password);
  if (found && a.opened.insert(stat.index).second) {
    if (stat.size > a.bytes_left) a.fail(Fault::too_large);
    a.bytes_left -= std::min<std::size_t>(a.bytes_left, stat.size);
  }
  std::shared_ptr<zip_file_t> file;
  if (zip_file_t* opened =
          found && a.fault == Fault::none ? zip_fopen_index(a.zip.get(), stat.index, 0) : nullptr)
    file.reset(opened, [outlives_it = archive_](zip_file_t* done) { zip_fclose(done); });
  else
    a.fail(Fault::damaged);
  return [archive = archive_, file, left = stat.size]() mutable {
    if (archive->fault != Fault::none) return std::string();
    std::string piece(FileBytes::piece, '\0');
    const auto size = zip_fread(file.get(), piece.data(), piece.size());
    // A part that has more than it says is not unpacked any further.
    if (size < 0 || static_cast<zip_uint64_t>(size) > left) {
      archive->fail(Fault::damaged);
      return std::string();
    }
    piece.resize(static_cast<std::size_t>(size));
    left -= piece.size();
    return piece;
  };
}

ZipFile::Fault ZipFile::fault() const { return archive_->fault; }

std::string zipped(const std::vector<std::pair<std::string, std::string>>& parts) {
  const std::unique_ptr<zip_source_t, decltype(&zip_source_free)> memory(
      zip_source_buffer_create(nullptr, 0, 0, nullptr), zip_source_free);
  zip_t* zip = memory ? zip_open_from_source(memory.get(), ZIP_TRUNCATE, nullptr) : nullptr;
  if (!zip) throw std::bad_alloc();
  zip_source_keep(memory.get());
  for (const auto& [name, content] : parts) {
    const auto index =
        zip_file_add(zip, name.c_str(), zip_source_buffer(zip, content.data(), content.size(), 0), 0);
    constexpr zip_uint32_t fastest = 1;  // as Excel packs
    ensure(index >= 0 &&
               zip_set_file_compression(zip, static_cast<zip_uint64_t>(index), ZIP_CM_DEFLATE, fastest) == 0,
           "a part is added to a ZIP file");
  }
  ensure(zip_close(zip) == 0 && zip_source_open(memory.get()) == 0, "a ZIP file is written to memory");
  std::string bytes, piece(FileBytes::piece, '\0');
  for (zip_int64_t size = 0; (size = zip_source_read(memory.get(), piece.data(), piece.size())) > 0;)
    bytes.append(piece, 0, static_cast<std::size_t>(size));
  zip_source_close(memory.get());
  return bytes;
}
}  // namespace settled
