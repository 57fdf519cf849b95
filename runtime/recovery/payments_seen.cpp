#include "runtime/recovery/payments_seen.hpp"

#include "runtime/process/data_folder.hpp"
#include "telemetry/log.hpp"

#include <algorithm>
#include <atomic>
#include <condition_variable>
#include <fcntl.h>
#include <fstream>
#include <unistd.h>
#include <zlib.h>

namespace settled {
namespace fs = std::filesystem;
namespace {
constexpr int files_of_payments = 32;

std::string checksum_of(std::string_view fields) {
  return std::to_string(::crc32_z(0, reinterpret_cast<const Bytef*>(fields.data()), fields.size()));
}

void write_line(std::string& out, const SeenPayment& payment) {
  const auto begin = out.size();
  write_fields(out, payment);
  out += checksum_of(std::string_view(out).substr(begin)) + '\n';
}

std::optional<SeenPayment> read_line(std::string_view line) {
  const auto fields = line.substr(0, line.rfind('\t') + 1);
  return line.substr(fields.size()) == checksum_of(fields) ? seen_payment_from(fields) : std::nullopt;
}

/// Each reading gives the same place the same id.
SeenPayment gap_in(const fs::path& file, std::int64_t line, Micros until) {
  const auto place = file.stem().string() + ':' + std::to_string(line);
  const Uuid id = make_uuid_v7(until / 1'000, 0, std::hash<std::string>{}(place));
  return {.kind = SeenAs::gap, .id = {id}, .at = until, .reference = place};
}

Micros last_written(const fs::path& file) {
  const auto time = std::chrono::file_clock::to_sys(fs::last_write_time(file));
  return micros(std::chrono::ceil<std::chrono::microseconds>(time.time_since_epoch()));
}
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

void PaymentsSeen::saw(std::vector<SeenPayment> payments, std::int64_t era, Micros lost_after) {
  if (payments.empty()) return;
  constexpr std::size_t usual_line_bytes = 300;
  std::string lines;
  lines.reserve(payments.size() * usual_line_bytes);
  for (SeenPayment& payment : payments) {
    payment.era = era;
    payment.era_after = lost_after;
    write_line(lines, payment);
  }
  const std::lock_guard lock(mutex_);
  try {
    append(lines);
    while (gap_until_ != 0) {
      std::string gap;
      write_line(gap, gap_in(file_->path, 0, std::exchange(gap_until_, 0)));
      append(gap);
    }
    has_failed_ = false;
  } catch (const std::exception& e) {
    // It may end in half a line.
    if (std::error_code ignored; file_ && file_->size == 0) fs::remove(file_->path, ignored);
    file_.reset();
    gap_until_ = wall_time();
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
  for (const auto& entry : fs::recursive_directory_iterator(folder_))
    if (entry.is_regular_file() && entry.path().has_extension()) all.push_back(entry.path());
  std::ranges::sort(all, {}, &fs::path::filename);
  return all;
}

void PaymentsSeen::remove_oldest() {
  auto all = files();
  std::ranges::reverse(all);
  std::uintmax_t newer = 0;
  for (const fs::path& file : all) {
    newer += fs::file_size(file);
    const Micros until = last_written(file);
    if (newer <= kept_.bytes && until > wall_time() - micros(kept_.time)) continue;
    if (file.extension() == '.' + books_) gap_until_ = std::max(gap_until_, until);
    fs::remove(file);
  }
}

void PaymentsSeen::for_each(const std::function<void(const SeenPayment&)>& take) const {
  for (const fs::path& file : files()) {
    if (file.extension() != '.' + books_) continue;
    std::ifstream in(file);
    std::int64_t number = 0, first_damaged = 0;
    for (std::string line; std::getline(in, line);) {
      ++number;
      const auto payment = read_line(line);
      if (!payment && first_damaged == 0) first_damaged = number;
      if (!payment) continue;
      if (first_damaged != 0) take(gap_in(file, std::exchange(first_damaged, 0), payment->at));
      take(*payment);
    }
    if (!in.eof()) throw std::runtime_error("cannot read " + file.string());
    if (first_damaged != 0) take(gap_in(file, first_damaged, last_written(file)));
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
