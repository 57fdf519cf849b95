#include "runtime/guard/payments_seen.hpp"

#include "runtime/process/data_folder.hpp"
#include "telemetry/log.hpp"

#include <algorithm>
#include <atomic>
#include <condition_variable>
#include <fcntl.h>
#include <fstream>
#include <ranges>
#include <unistd.h>

namespace settled {
namespace fs = std::filesystem;
namespace {
constexpr int files_of_payments = 32;
}  // namespace

struct PaymentsSeen::File {
  explicit File(fs::path name)
      : path(std::move(name)), handle(::open(path.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600)) {
    if (handle < 0) throw CannotWrite(path);
  }
  ~File() {
    sync();
    ::close(handle);
  }
  File(const File&) = delete;
  File& operator=(const File&) = delete;

  void sync() {
    if (is_dirty.exchange(false)) ::fsync(handle);
  }

  const fs::path path;
  const int handle;
  const Micros begun = wall_time();
  std::uintmax_t size = 0;
  std::atomic<bool> is_dirty = false;
};

PaymentsSeen::PaymentsSeen(const fs::path& data_dir, std::string books, PaymentsKept kept)
    : folder_(data_dir / "payments_seen"), books_(std::move(books)), kept_(kept) {}

void PaymentsSeen::saw(std::vector<SeenPayment> payments, std::int64_t era) {
  if (payments.empty()) return;
  std::string lines;
  for (SeenPayment& payment : payments) {
    payment.era = era;
    write_line(lines, payment);
  }
  const std::lock_guard lock(mutex_);
  try {
    append(lines);
    has_failed_ = false;
  } catch (const std::exception& e) {
    // It may end in half a line.
    if (std::error_code ignored; file_ && file_->size == 0) fs::remove(file_->path, ignored);
    file_.reset();
    if (!std::exchange(has_failed_, true)) log_error("payments_seen_not_written", {{"why", e.what()}});
  }
}

void PaymentsSeen::append(const std::string& lines) {
  if (!file_ || file_->size > kept_.bytes / files_of_payments || wall_time() > file_->begun + one_day) {
    fs::create_directories(folder_);
    remove_oldest();
    file_ = std::make_shared<File>(folder_ / (std::to_string(wall_time()) + '.' + books_));
  }
  for (std::string_view rest = lines; !rest.empty();) {
    const auto written = ::write(file_->handle, rest.data(), rest.size());
    if (written < 0) throw CannotWrite(file_->path);
    rest.remove_prefix(static_cast<std::size_t>(written));
  }
  file_->size += lines.size();
  file_->is_dirty = true;
}

std::vector<fs::path> PaymentsSeen::files() const {
  std::vector<fs::path> all;
  if (!fs::exists(folder_)) return all;
  for (const auto& entry : fs::directory_iterator(folder_))
    if (entry.path().has_extension()) all.push_back(entry.path());
  std::ranges::sort(all);
  return all;
}

void PaymentsSeen::remove_oldest() const {
  const auto all = files();
  std::uintmax_t newer = 0;
  for (const fs::path& file : all | std::views::reverse) {
    newer += fs::file_size(file);
    if (newer > kept_.bytes || fs::last_write_time(file) < fs::file_time_type::clock::now() - kept_.time)
      fs::remove(file);
  }
}

void PaymentsSeen::each_since(Micros since, const std::function<void(const SeenPayment&)>& take) const {
  for (const fs::path& file : files()) {
    if (file.extension() != '.' + books_) continue;
    std::ifstream in(file);
    for (std::string line; std::getline(in, line);)
      if (const auto payment = seen_payment_from(line); payment && payment->at >= since) take(*payment);
    if (!in.eof()) throw std::runtime_error("cannot read " + file.string());
  }
}

bool PaymentsSeen::has_told(std::int64_t era) const {
  std::int64_t last = 0;
  return !fs::exists(folder_) || (std::ifstream(folder_ / "told") >> last && last == era);
}

void PaymentsSeen::told(std::int64_t era) const { std::ofstream(folder_ / "told") << era << '\n'; }

void PaymentsSeen::sync_until(const std::stop_token& stop) {
  std::condition_variable_any never;
  std::unique_lock lock(mutex_);
  while (!stop.stop_requested()) {
    never.wait_for(lock, stop, std::chrono::milliseconds(500), [] { return false; });
    auto file = file_;
    lock.unlock();  // the disk may be slow
    if (file) file->sync();
    file.reset();
    lock.lock();
  }
}

}  // namespace settled
