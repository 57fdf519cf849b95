#include "actors/scheduler.hpp"
#include "runtime/bucket.hpp"
#include "runtime/parts/own_books.hpp"
#include "runtime/parts/parts.hpp"
#include "runtime/policy.hpp"
#include "security/hmac.hpp"
#include "storage/check/pg_books_checker.hpp"
#include "storage/check/pg_sealer.hpp"
#include "storage/history/pg_archivist.hpp"
#include "telemetry/log.hpp"

#include <caf/send.hpp>

#include <fstream>
#include <sstream>

namespace settled {
namespace {
std::string content_of_file(const std::filesystem::path& file) {
  std::ostringstream bytes;
  bytes << std::ifstream(file, std::ios::binary).rdbuf();
  return std::move(bytes).str();
}

/// It does not make its folder: one that is missing may be a disk that is not mounted.
class ArchiveFolder final : public ArchiveStore {
 public:
  explicit ArchiveFolder(std::filesystem::path folder) : folder_(std::move(folder)) {}

  std::string put(const std::string& name, const std::string& bytes, Micros) override {
    write_whole_file(folder_ / name, bytes);
    return {};
  }
  std::string get(const std::string& name, const std::string&, std::size_t size) override {
    if (std::filesystem::file_size(folder_ / name) != size)
      throw std::runtime_error("it has another size than was written");
    return content_of_file(folder_ / name);
  }
  std::string newest(const std::string& name) override {
    probe();
    return content_of_file(folder_ / name);
  }
  bool can_remove(const std::string& name) override { return std::filesystem::exists(folder_ / name); }
  void probe() override {
    if (!std::filesystem::is_directory(folder_))
      throw std::runtime_error("there is no folder " + folder_.string() +
                               ". Mount its disk, or correct archive.folder");
  }
  std::vector<std::string> names() override {
    probe();
    std::vector<std::string> all;
    for (const auto& file : std::filesystem::directory_iterator(folder_))
      all.push_back(file.path().filename());
    return all;
  }
  void remove(const std::string& name, const std::string&) override {
    probe();
    for (const char* unfinished : {"", ".part"}) std::filesystem::remove(folder_ / (name + unfinished));
  }

 private:
  const std::filesystem::path folder_;
};

/// A rehearsal may have production's archive in its configuration.
class ReadOnlyArchive final : public ArchiveStore {
 public:
  explicit ReadOnlyArchive(std::shared_ptr<ArchiveStore> store) : store_(std::move(store)) {}

  std::string put(const std::string&, const std::string&, Micros) override { refuse(); }
  void remove(const std::string&, const std::string&) override { refuse(); }
  std::string get(const std::string& name, const std::string& version, std::size_t size) override {
    return store_->get(name, version, size);
  }
  std::string newest(const std::string& name) override { return store_->newest(name); }
  void probe() override { store_->probe(); }
  std::vector<std::string> names() override { return store_->names(); }

 private:
  [[noreturn]] static void refuse() { throw std::runtime_error("a rehearsal does not change the archive"); }

  const std::shared_ptr<ArchiveStore> store_;
};

std::shared_ptr<ArchiveStore> archive_store_of(const Config& config) {
  const ArchiveConfig& archive = config.archive;
  if (!archive.is_set_up()) return nullptr;
  const std::shared_ptr<ArchiveStore> store = archive.s3_url.empty()
                                                  ? std::make_shared<ArchiveFolder>(archive.folder)
                                                  : make_s3_archive(s3_settings_of(archive));
  return config.is_rehearsal ? std::make_shared<ReadOnlyArchive>(store) : store;
}

ArchivistActor start_archivist(PartContext& context, const char* name) {
  const ArchiveConfig& archive = context.config.archive;
  const ArchivistSettings settings{
      .database_url = context.database_url,
      .key = context.process.seal_key(),
      .archive = {archive_store_of(context.config), archive.after,
                  std::min(archive.anonymous_after, archive.retain), archive.retain,
                  [&context] { return context.goes_on(); }, context.config.storage.encrypt_for,
                  hmac_sha256_hex(context.process.secret_key, "archive files")},
      .folder = archive.folder,
      .statements = context.config.statements.s3_url.empty()
                        ? nullptr
                        : make_s3_archive(s3_settings_of(context.config.statements)),
      .seals = context.process.seals,
      .quarantined = [&context] { return context.books.quarantined(); },
      .note =
          [writer = context.actors.ledger.handle()](const std::string& kind, const std::string& payload) {
            caf::anon_send(writer, NoteEvent{.kind = kind, .payload = payload});
          }};
  return context.supervision.start<caf::detached>({ActorKind::archivist, name}, pg_archivist, settings);
}
}  // namespace

SealKey Process::seal_key() const { return SealKey(secret_key, config.history.former_keys); }

void Process::guard_seals() {
  const std::filesystem::path folder = config.storage.data_dir;
  const auto keep = [folder](const SealAnchor& anchor) {
    write_whole_file(folder / SealAnchor::file_name, anchor.text());
    if (!anchor.seal.empty()) log_info("sealed", {{"seal", anchor.seal}});
  };
  // The archive's anchor is production's, and is newer than any rehearsal.
  seals = std::make_shared<SealGuard>(SealAnchor::in(folder), seal_key(), keep,
                                      config.is_rehearsal ? nullptr : archive_store_of(config));
}

void start_scheduler(PartContext& context) {
  const SealingSettings sealing{.database_url = context.database_url,
                                .key = context.process.seal_key(),
                                .period_max = context.config.history.seal_every,
                                .seals = context.process.seals};
  auto settings = scheduler_settings(context.config);
  settings.intake = context.actors.intake;
  settings.ledger = context.actors.ledger;
  settings.books_checker = context.supervision.start<caf::detached>(
      ActorKind::books_checker, pg_books_checker, PgBooksCheckerSettings{sealing});
  settings.historian = start_archivist(context, "history");
  settings.history_at_start = context.config.archive.is_set_up();
  settings.archivist = start_archivist(context, "archive");
  settings.reconciler = context.actors.reconciler;
  settings.settler = context.actors.settler;
  settings.treasurer = start_treasurer(context);
  settings.clock = context.clock;
  settings.steady = context.steady;
  settings.believed = [&context] { return context.believed.now(); };
  settings.on_unchecked = [&context](const std::string& why) { context.books.unchecked(why); };
  settings.on_invariants = [&context](const InvariantReport& report) {
    for (const auto& one : report.invariants)
      context.metrics.set(LabelledGauge::invariant, one.name, one.violations);
    context.metrics.books_checked(static_cast<double>(report.at) / 1e6, report.seconds);
    context.books.checked(report);
  };
  context.books.wait_for_first_check();
  settings.on_job = [&context](const JobView& job) {
    context.metrics.job_failing(job.name, !job.last_ok);
    if (!job.last_ok) log_warning("job_failed", {{"job", job.name}, {"why", job.last_result}});
  };
  context.actors.scheduler = context.supervision.start(ActorKind::scheduler, scheduler, settings);

  if (settings.check_every > std::chrono::hours(1))
    return;  // whoever puts the check off for so long puts off sealing, too
  const std::function<void()> check_now = [jobs = context.actors.scheduler.handle()] {
    caf::anon_send(jobs, RunJob{.name = "check_invariants"});
  };
  context.supervision.start<caf::detached>({ActorKind::books_checker, "sealer"}, pg_sealer, sealing,
                                           context.seal_gap, check_now);
}

// Waits 0.5 s at most. If the ledger is small, its first check is then over, and the first order can leave
// at once. If it is large, orders are accepted and leave after the check.
void wait_for_the_first_check(PartContext& context) {
  using namespace std::chrono_literals;
  const auto until = std::chrono::steady_clock::now() + 500ms;
  while (!context.books.waits_for_first_check().empty() && !context.ending &&
         std::chrono::steady_clock::now() < until)
    std::this_thread::sleep_for(5ms);
}
}  // namespace settled
