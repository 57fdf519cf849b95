#include "port/upload_file.hpp"

#include "text/catalogue/bulk.hpp"

#include <cerrno>
#include <cstdlib>
#include <fcntl.h>
#include <filesystem>
#include <system_error>
#include <unistd.h>
#include <utility>

namespace settled {
UploadFile::UploadFile(const std::string& folder, std::size_t size_max, const HttpLimits& limits,
                       OpenCount open)
    : open_(std::move(open)) {
  std::error_code unreadable;  // then mkostemp fails, too
  auto name = folder + "/upload-XXXXXX";
  if (open_->fetch_add(1) >= limits.upload_files) {
    trouble_ = say_bulk("bulk_many_uploads", limits.upload_files);
    close();
  } else if (std::filesystem::space(folder, unreadable).available <
             open_->load() * size_max + limits.disk_reserve_bytes) {
    give_up(ENOSPC);
  } else {
    descriptor_ = ::mkostemp(name.data(), O_CLOEXEC);
    if (descriptor_ < 0 || ::unlink(name.c_str()) != 0) give_up(errno);
  }
}

void UploadFile::append(std::string_view bytes) {
  while (descriptor_ >= 0 && !bytes.empty()) {
    const auto written = ::write(descriptor_, bytes.data(), bytes.size());
    if (written < 0) return give_up(errno);
    size_ += static_cast<std::size_t>(written);
    bytes.remove_prefix(static_cast<std::size_t>(written));
  }
}

FileBytes UploadFile::content() const {
  const auto read = [file = shared_from_this()](std::size_t at, std::size_t count) {
    std::string bytes(count, '\0');
    const auto got = ::pread(file->descriptor_, bytes.data(), count, static_cast<off_t>(at));
    if (got != static_cast<ssize_t>(count))
      throw std::system_error(got < 0 ? errno : EIO, std::generic_category(), "the upload cannot be read");
    return bytes;
  };
  return {size_, read};
}

void UploadFile::give_up(int error) {
  trouble_ = say_bulk("bulk_not_stored", std::generic_category().message(error));
  close();
}

void UploadFile::close() {
  if (descriptor_ >= 0) ::close(std::exchange(descriptor_, -1));
  if (open_) --*std::exchange(open_, nullptr);
}
}  // namespace settled
