#include "runtime/bucket.hpp"
#include "runtime/system_impl.hpp"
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
  std::string newest(const std::string& name) override { return content_of_file(folder_ / name); }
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

std::shared_ptr<ArchiveStore> archive_store_of(const ArchiveConfig& archive) {
  if (!archive.s3_url.empty()) return make_s3_archive(s3_settings_of(archive));
  return archive.folder.empty() ? nullptr : std::make_shared<ArchiveFolder>(archive.folder);
}
}  // namespace

SealKey Process::seal_key() const { return SealKey(secret_key, config.history.former_keys); }

void Process::guard_seals() {
  const std::filesystem::path folder = config.storage.data_dir;
  const auto keep = [folder](const SealAnchor& anchor) {
    write_whole_file(folder / SealAnchor::file_name, anchor.text());
    if (!anchor.seal.empty()) log_info("sealed", {{"seal", anchor.seal}});
  };
  seals = std::make_shared<SealGuard>(
      SealAnchor::in(folder), seal_key(), keep,
      config.history.anchor_in_archive ? archive_store_of(config.archive) : nullptr);
}

ArchivistActor System::Impl::start_archivist(const char* name) {
  const ArchiveConfig& archive = config.archive;
  const ArchivistSettings settings{
      .database_url = database_url,
      .key = process.seal_key(),
      .archive = {archive_store_of(archive), archive.after, std::min(archive.anonymous_after, archive.retain),
                  archive.retain, [this] { return goes_on(); }, config.storage.encrypt_for,
                  hmac_sha256_hex(process.secret_key, "archive files")},
      .folder = archive.folder,
      .statements =
          config.statements.s3_url.empty() ? nullptr : make_s3_archive(s3_settings_of(config.statements)),
      .seals = process.seals,
      .quarantined = [this] { return books.quarantined(); },
      .note =
          [writer = ledger](const std::string& kind, const std::string& payload) {
            caf::anon_send(writer, NoteEvent{.kind = kind, .payload = payload});
          }};
  return caf::actor_cast<ArchivistActor>(supervised(
      ActorKind::archivist,
      [settings](caf::event_based_actor* self) {
        return caf::actor_cast<caf::actor>(self->spawn<caf::detached>(pg_archivist, settings));
      },
      name));
}
}  // namespace settled
