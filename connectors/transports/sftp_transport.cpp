// Files over SFTP. Ours is written under a hidden name, flushed, and renamed. Some gateways take each upload
// when it is closed, so the upload is harmless only at a bank that has promised to ignore that name.
#include "connectors/transports/ssh_session.hpp"
#include "telemetry/failpoint.hpp"
#include "text/encoding/utf8.hpp"

#include <algorithm>
#include <fcntl.h>
#include <optional>

namespace settled {
namespace {

class SftpTransport final : public FileTransport {
 public:
  explicit SftpTransport(TransportSettings settings)
      : settings_(std::move(settings)), root_(folder_in(settings_.url)) {}

  void stage(const std::string& name, const std::string& bytes) override {
    with_session([&](SshSession& ssh) {
      if (upload_is_harmless()) return upload(ssh, staged_path(name), bytes);
      // A dead connection shows here, and puts no file in doubt.
      const auto outbox = path_of(settings_.outbox, "");
      if (!Attributes(sftp_stat(ssh.step(), outbox.c_str())) &&
          sftp_get_error(ssh.step()) != SSH_FX_PERMISSION_DENIED)
        ssh.fail("cannot write " + staged_path(name));
    });
  }

  void publish(const std::string& name, const std::string& bytes) override {
    if (upload_is_harmless()) return publish_staged(name, bytes);
    wrote_ = false;
    try {
      with_session([&](SshSession& ssh) {
        if (settings_.upload_under_final_name) return upload(ssh, path_of(settings_.outbox, name), bytes);
        upload(ssh, staged_path(name), bytes);
        // If the whole file has gone from a folder that is still there, the bank has taken it.
        if (!renamed(ssh, name) && !has_vanished(ssh, name)) ssh.fail("cannot rename " + staged_path(name));
      });
    } catch (TransportFailure& failure) {
      failure.nothing_left = !wrote_;
      throw;
    }
  }

  void publish_staged(const std::string& name, const std::string&) override {
    with_session([&](SshSession& ssh) {
      if (!renamed(ssh, name)) ssh.fail("cannot rename " + staged_path(name));
    });
  }

  Trace trace_of(const std::string& name, std::uint64_t size) override {
    Trace trace = Trace::none;
    with_session([&](SshSession& ssh) {
      const auto is_whole = [&](const std::string& path) {
        const Attributes found(sftp_stat(ssh.step(), path.c_str()));
        return found && found->size == size;
      };
      trace = is_whole(path_of(settings_.outbox, name)) ? Trace::published
              : is_whole(staged_path(name))             ? Trace::staged
                                                        : Trace::none;
    });
    return trace;
  }

  std::vector<RemoteFile> list() override {
    std::vector<RemoteFile> files;
    with_session([&](SshSession& ssh) {
      constexpr std::size_t files_max = 100'000;
      const auto path = path_of(settings_.inbox, "");
      const SshOwner<sftp_dir_struct, sftp_closedir> folder(sftp_opendir(ssh.step(), path.c_str()));
      if (!folder) ssh.fail("cannot read " + path);
      for (std::size_t seen = 0; seen < files_max; ++seen) {
        const Attributes one(sftp_readdir(ssh.step(), folder.get()));
        if (!one && sftp_dir_eof(folder.get()) == 0) ssh.fail("cannot read " + path);
        if (!one) return;
        if (one->type == SSH_FILEXFER_TYPE_REGULAR) files.push_back({one->name, one->size, one->mtime});
      }
    });
    return files;
  }

  std::string fetch(const RemoteFile& listed) override {
    std::string bytes, buffer(piece, '\0');
    with_session([&](SshSession& ssh) {
      const File file(sftp_open(ssh.step(), path_of(settings_.inbox, listed.name).c_str(), O_RDONLY, 0));
      for (ssize_t count = 1; count > 0 && bytes.size() <= listed.size; ssh.step()) {
        count = file ? sftp_read(file.get(), buffer.data(), buffer.size()) : -1;
        if (count < 0) ssh.fail("cannot read " + excerpt(listed.name));
        bytes.append(buffer, 0, static_cast<std::size_t>(count));
      }
    });
    return bytes;
  }

  void put_away(const std::string& name, Shelf shelf, const std::string& mark) override {
    with_session([&](SshSession& ssh) {
      const auto& folder = shelf == Shelf::archive ? settings_.archive : settings_.quarantine;
      const auto moved_to = [&](const std::string& path) {
        return sftp_rename(ssh.step(), path_of(settings_.inbox, name).c_str(), path.c_str()) == 0;
      };
      const bool taken = Attributes(sftp_stat(ssh.step(), path_of(folder, name).c_str())) != nullptr;
      const auto path = path_of(folder, taken ? mark + '.' + name : name);
      if (moved_to(path)) return;
      sftp_mkdir(ssh.step(), path_of(folder, "").c_str(), 0750);
      if (!moved_to(path)) ssh.fail("cannot move " + excerpt(name) + " to " + folder);
    });
  }

  void rest() override {
    if (session_ && session_->idle_for() > settings_.patience / 2) session_.reset();
  }

 private:
  using File = SshOwner<sftp_file_struct, sftp_close>;
  using Attributes = SshOwner<sftp_attributes_struct, sftp_attributes_free>;
  /// Each server takes so much in one packet.
  static constexpr std::size_t piece = 32U << 10U;

  bool upload_is_harmless() const {
    return settings_.ignores_hidden_names && !settings_.upload_under_final_name;
  }

  void upload(SshSession& ssh, const std::string& path, const std::string& bytes) {
    File file(sftp_open(ssh.step(), path.c_str(), O_WRONLY | O_CREAT | O_TRUNC, 0640));
    if (!file) ssh.fail("cannot write " + path);
    wrote_ = true;
    for (std::size_t at = 0; at < bytes.size(); ssh.step()) {
      const auto written = sftp_write(file.get(), bytes.data() + at, std::min(piece, bytes.size() - at));
      if (written <= 0) ssh.fail("cannot write " + path);
      at += static_cast<std::size_t>(written);
      failpoint("in_file_upload");
    }
    const bool can_flush = sftp_extension_supported(ssh.step(), "fsync@openssh.com", "1") != 0;
    if ((can_flush && sftp_fsync(file.get()) != 0) || sftp_close(file.release()) != 0)
      ssh.fail("cannot finish " + path);
  }

  bool renamed(SshSession& ssh, const std::string& name) const {
    return sftp_rename(ssh.step(), staged_path(name).c_str(), path_of(settings_.outbox, name).c_str()) == 0;
  }

  /// REQUIRES: the last call has failed.
  bool has_vanished(SshSession& ssh, const std::string& name) const {
    return sftp_get_error(ssh.step()) == SSH_FX_NO_SUCH_FILE &&
           !Attributes(sftp_stat(ssh.step(), staged_path(name).c_str())) &&
           Attributes(sftp_stat(ssh.step(), path_of(settings_.outbox, "").c_str()));
  }

  std::string path_of(const std::string& folder, const std::string& name) const {
    return (folder.starts_with('/') ? "" : root_) + folder + '/' + name;
  }
  std::string staged_path(const std::string& name) const {
    return path_of(settings_.outbox, '.' + name + ".part");
  }

  void with_session(const auto& work) {
    rest();
    try {
      if (!session_) session_.emplace(settings_);
      work(*session_);
    } catch (TransportFailure& failure) {
      failure.nothing_left = !session_;
      session_.reset();
      throw;
    }
  }

  const TransportSettings settings_;
  const std::string root_;
  std::optional<SshSession> session_;
  bool wrote_ = false;  // a byte of the last upload may have left
};

}  // namespace

std::unique_ptr<FileTransport> sftp_transport(TransportSettings settings) {
  return std::make_unique<SftpTransport>(std::move(settings));
}
}  // namespace settled
