// The bank's files. Each is recorded, then booked, and only then moved. So after a crash it is read again,
// and that changes nothing.
#include "connectors/bank_files/file_sender.hpp"
#include "domain/beneficiaries/bank_account.hpp"
#include "domain/bulk/bulk.hpp"
#include "formats/file_kind.hpp"
#include "formats/payments/iso_report.hpp"
#include "formats/payments/iso_xml.hpp"
#include "formats/statements/statement_file.hpp"
#include "security/digest.hpp"
#include "telemetry/failpoint.hpp"
#include "telemetry/log.hpp"
#include "text/catalogue/banks/bank_files.hpp"
#include "text/catalogue/files.hpp"
#include "text/encoding/hex.hpp"
#include "text/encoding/utf8.hpp"

#include <algorithm>

namespace settled {
namespace {

constexpr std::uint64_t bank_file_bytes_max = 128U << 20U;

/// The names under which a file is still being written.
bool is_unfinished(const std::string& name) {
  return name.empty() || name.starts_with('.') || name.find('/') != name.npos || name.ends_with(".part") ||
         name.ends_with(".tmp") || name.ends_with(".filepart");
}

}  // namespace

bool FileSender::read_report(BankFile& file, const std::string& bytes, const BankReport& report,
                             std::vector<Text>& faults) {
  file.format = report.format;
  file.message_id = excerpt(report.message_id);
  auto found = findings_of(report, *store_);
  faults = std::move(found.faults);
  if (!found.unknown_references.empty()) store_->note_unknown(found.unknown_references);
  // The ledger comes first: it stops the later tries of a payment before the next file is written.
  if (!found.told.empty()) std::ranges::move(links_.tell_facts(found.told), std::back_inserter(faults));
  if (!found.contradiction.empty()) faults.insert(faults.begin(), found.contradiction);
  if (!faults.empty() && (!found.has_placed || !found.contradiction.empty())) file.problem = faults.front();
  failpoint("before_answer_commit");
  store_->receive(file, bytes, found.about, found.changed);
  failpoint("after_answer_commit");
  tell(found.changed);
  if (!doubts_.empty()) delivery_.hurry();
  to_compare_.merge(found.to_compare);
  return true;
}

bool FileSender::read(BankFile& file, const std::string& bytes, std::vector<Text>& faults) {
  const auto kind = kind_of_file(FileBytes(bytes));
  const bool is_xml = kind && *kind == FileKind::xml, is_signed = is_xml && channel_->verified;
  std::string covered;
  try {
    if (is_signed) covered = xml_declaration + channel_->verified(bytes);
  } catch (const SecurityError& wrong) {
    file.problem = wrong.text;
    return false;
  }
  const std::string& content = is_signed ? covered : bytes;
  const auto report = is_xml ? read_bank_report(FileBytes(content)) : std::optional<BankReport>();
  if (report && *report) return read_report(file, bytes, **report, faults);

  // Of a bank that signs, a format without a signature waits for two people.
  const bool is_evidence = is_signed || !channel_->verified;
  const auto imported =
      report ? links_.import_statement(*channel_, file.name, content, is_evidence) : report.refusal();
  if (!imported) {
    file.problem = note_of(imported.refusal());
    return false;
  }
  file.format = "statement";
  file.statement = *imported;
  return !is_signed;
}

void FileSender::take(Seen& seen) {
  std::unique_lock turn_at_inbox(*links_.shared_inbox, std::defer_lock);
  if (!siblings_.empty()) turn_at_inbox.lock();
  const RemoteFile& remote = seen.file;
  BankFile file{
      .id = {links_.ids()},
      .connector = channel_->connector,
      .incoming = true,
      .name = valid_utf8(remote.name) && !has_control(remote.name) ? remote.name : excerpt(remote.name),
      .state = FileState::read,
      .size = static_cast<std::int64_t>(remote.size),
      .created_at = links_.clock()};
  const auto mark = base32(file.id.uuid);
  std::string bytes;
  try {
    if (remote.size > bank_file_bytes_max)
      file.problem = say_bank_file("bank_file_too_large", bank_file_bytes_max >> 20U);
    else
      bytes = transport().fetch(remote);
  } catch (const TransportFailure& failure) {
    if (failure.cause != TransportFailure::Cause::file) throw;
    // A sibling has taken it.
    if (!siblings_.empty() && std::ranges::count(transport().list(), remote.name, &RemoteFile::name) == 0)
      return;
    file.problem = verbatim(failure.what());
  }
  const bool fetched = file.problem.empty();
  if (fetched && !remote.whole && bytes.size() != remote.size) return;  // it has grown meanwhile
  if (fetched) file.size = static_cast<std::int64_t>(bytes.size());
  file.sha256 = hex_of(sha256(fetched ? bytes : remote.name + ' ' + std::to_string(remote.size)));
  std::vector<Text> faults;
  if (fetched && read(file, bytes, faults)) bytes.clear();
  if (faults.empty() && !file.problem.empty()) faults = {file.problem};

  if (!file.problem.empty()) file.state = FileState::quarantined;
  file.id = store_->receive(file, bytes, {}, {});
  links_.announce(*channel_, file, faults);
  failpoint("before_file_archive");
  try {
    transport().put_away(
        remote.name, file.problem.empty() ? FileTransport::Shelf::archive : FileTransport::Shelf::quarantine,
        mark);
    seen = {};
  } catch (const TransportFailure& failure) {
    if (failure.cause != TransportFailure::Cause::file) throw;
    log_warning("bank_file_not_moved", {{"connector", file.connector}, {"why", failure.what()}});
    seen.taken = true;
  }
}

void FileSender::collect() {
  if (links_.testing()) return;
  auto listed = transport().list();
  std::erase_if(listed, [](const RemoteFile& one) { return is_unfinished(one.name); });
  std::sort(listed.begin(), listed.end(), [](const auto& a, const auto& b) {
    return std::tie(a.changed, a.name) < std::tie(b.changed, b.name);
  });
  const Micros now = links_.steady();
  auto before = std::exchange(inbox_, {});
  for (const RemoteFile& remote : listed) {
    const Seen& last = before[remote.name];
    if (!last.file.name.empty() && last.file != remote)
      log_info("bank_file_still_growing", {{"connector", channel_->connector}, {"file", remote.name}});
    inbox_[remote.name] =
        last.file == remote ? last : Seen{remote, now + (remote.whole ? 0 : micros(rules().stable_for))};
  }
  for (const RemoteFile& remote : listed) {
    Seen& seen = inbox_.at(remote.name);
    if (seen.taken || seen.file.name.empty()) continue;
    if (now < seen.ready_at || links_.steady() > now + turn) {
      polling_.at_the_latest(seen.ready_at);
      continue;
    }
    // If this one throws, the files behind it get their turn first.
    seen.ready_at = now + 5 * turn;
    polling_.at_the_latest(now + turn);
    take(seen);
  }
}
}  // namespace settled
