#include "runtime/guard/high_water.hpp"

#include "runtime/clock.hpp"
#include "runtime/process/data_folder.hpp"

#include <chrono>
#include <fstream>
#include <iterator>
#include <stdexcept>

namespace settled {
namespace fs = std::filesystem;
namespace {
constexpr const char* file_name = "high_water";
}  // namespace

HighWater::HighWater(const fs::path& data_dir, std::string books)
    : file_(data_dir / file_name), quarantine_file_(data_dir / "quarantine"), books_(std::move(books)) {
  std::string known, hash;
  SeenEvent event;
  if (std::ifstream in(file_); in >> known >> event.number && known == books_) {
    in >> hash >> last_run_until_ >> event.era;  // earlier versions wrote less
    event.hash = digest_from(hash).value_or(Digest{});
    newest_ = written_ = event;
  }
  keeper_ = std::thread([this] { keep(); });
}

HighWater::~HighWater() {
  {
    const std::lock_guard lock(mutex_);
    ending_ = true;
  }
  changed_.notify_all();
  keeper_.join();
}

std::string HighWater::ledger_of(const fs::path& data_dir) {
  std::string id;
  std::ifstream(data_dir / file_name) >> id;
  return id;
}

SeenEvent HighWater::seen() const {
  const std::lock_guard lock(mutex_);
  return newest_;
}

Micros HighWater::seen_at() const {
  const std::lock_guard lock(mutex_);
  return std::max(seen_at_, last_run_until_);
}

void HighWater::saw(const SeenEvent& event) {
  const std::lock_guard lock(mutex_);
  if (event.era == newest_.era && event.number > newest_.number) {
    newest_ = event;
    seen_at_ = wall_time();
  }
}

void HighWater::go_back_to(const SeenEvent& event) {
  const std::lock_guard lock(mutex_);
  newest_ = event;
}

void HighWater::keep() {
  std::unique_lock lock(mutex_);
  for (bool last = false; !last;) {
    last = changed_.wait_for(lock, std::chrono::milliseconds(500), [this] { return ending_; });
    const auto newest = newest_;
    if (newest == written_) continue;
    lock.unlock();  // the disk may be slow, and the ledger writer calls saw() for each commit
    bool written = true;
    try {
      write_whole_file(file_, books_ + ' ' + std::to_string(newest.number) + ' ' + hex_of(newest.hash) + ' ' +
                                  std::to_string(system_clock()()) + ' ' + std::to_string(newest.era) + '\n');
    } catch (const std::exception&) {
      written = false;  // a full disk must not stop payments; the next round tries again
    }
    lock.lock();
    if (written) written_ = newest;
  }
}

// The file holds the number, "set" or "unset", and the reason.
std::optional<Quarantine> HighWater::quarantine() const {
  if (!fs::exists(quarantine_file_)) return std::nullopt;
  Quarantine quarantine;
  std::string set;
  std::ifstream in(quarantine_file_);
  if (!(in >> quarantine.number >> set >> std::ws))
    return Quarantine{.why =
                          "quarantine 0: " + quarantine_file_.string() +
                          " is of an earlier version, or damaged. Nothing is sent. Compare with the banks' "
                          "statements (docs/operate/runbook.md), then start with --lift-quarantine 0."};
  quarantine.number_was_set = set == "set";
  quarantine.why.assign(std::istreambuf_iterator<char>(in), std::istreambuf_iterator<char>());
  return quarantine;
}
void HighWater::begin_quarantine(const Quarantine& quarantine) {
  write_whole_file(quarantine_file_, std::to_string(quarantine.number) +
                                         (quarantine.number_was_set ? " set " : " unset ") + quarantine.why);
}
void HighWater::lift_quarantine() { fs::remove(quarantine_file_); }
}  // namespace settled
