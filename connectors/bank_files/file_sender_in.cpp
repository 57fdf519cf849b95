// The bank's files. Each is recorded, then booked, and only then moved. So after a crash it is read again,
// and that changes nothing.
#include "connectors/bank_files/file_sender.hpp"
#include "domain/beneficiaries/bank_account.hpp"
#include "domain/bulk/bulk.hpp"
#include "formats/statements/statement_file.hpp"
#include "security/digest.hpp"
#include "telemetry/failpoint.hpp"
#include "telemetry/log.hpp"
#include "text/catalogue/banks/bank_files.hpp"
#include "text/catalogue/banks/channels.hpp"
#include "text/catalogue/files.hpp"
#include "text/encoding/hex.hpp"
#include "text/encoding/utf8.hpp"

#include <algorithm>

namespace settled {

const FileChannel* FileSender::signing_sibling_in(const ReportFindings& found) {
  for (const auto& sibling : siblings_)
    for (const BankFileId ours : found.about)
      if (sibling->bank_signs() && store_->file(ours).connector == sibling->connector) return sibling.get();
  return nullptr;
}

bool FileSender::read_report(BankFile& file, const std::string& bytes, const FileChannel::Content& content,
                             std::vector<Text>& faults) {
  BankReport report = content.report.value();
  file.format = report.format;
  file.message_id = excerpt(report.message_id);
  auto words = take_instruction_words(report);
  const bool is_all = !words.empty() && report.groups.empty() && report.payments.empty();
  auto found = is_all ? ReportFindings{} : findings_of(report, *store_);
  words = placed(std::move(words), found);
  if (const FileChannel* sibling = content.is_signed ? nullptr : signing_sibling_in(found)) {
    file.problem = say_channel("unsigned_for_sibling", sibling->connector);
    return false;
  }
  faults = std::move(found.faults);
  for (const InstructionWord& word : words)
    if (const auto run = links_.tell_run(word); !run) faults.push_back(run.refusal().detail);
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

// It shows at most that a file has arrived. So it ends no payment, and needs no signature.
bool FileSender::read_receipt(BankFile& file, const UnpackedFile& part, Receipt receipt) {
  file.format = "receipt";
  if (receipt == Receipt::negative) {
    file.problem = say_channel("negative_receipt", excerpt(part.bytes.substr(part.name.size() + 1)));
    return false;
  }
  std::vector<BankFileId> arrived;
  for (const BankFile& ours : store_->undelivered())
    if (ours.state == FileState::in_doubt && is_receipt_for(part.name, ours)) arrived.push_back(ours.id);
  store_->receive(file, part.bytes, arrived, {});
  if (!arrived.empty()) delivery_.hurry();
  return true;
}

bool FileSender::read(BankFile& file, const UnpackedFile& part, std::vector<Text>& faults) {
  const auto content = channel_->content_of(part);
  if (content && content->report) return read_report(file, part.bytes, *content, faults);

  // Of a bank that signs, a format without a signature waits for two people.
  const bool bank_signs = channel_->bank_signs() || std::ranges::any_of(siblings_, &FileChannel::bank_signs);
  const auto imported =
      content ? links_.import_statement(*channel_, file.name,
                                        content->covered.empty() ? part.bytes : content->covered,
                                        content->is_signed || !bank_signs)
              : content.refusal();
  if (!imported) {
    file.problem = note_of(imported.refusal());
    return false;
  }
  file.format = "statement";
  file.statement = *imported;
  return content->covered.empty();
}

BankFile FileSender::record(UnpackedFile part, std::uint64_t size) {
  const Receipt receipt = part.problem.empty() ? receipt_in(part) : Receipt::none;
  // Most receipts are empty, and a file is known by its content.
  if (receipt != Receipt::none) part.bytes.insert(0, part.name + '\n');
  BankFile file{.id = {links_.ids()},
                .connector = channel_->connector,
                .incoming = true,
                .name = valid_utf8(part.name) && !has_control(part.name) ? part.name : excerpt(part.name),
                .state = FileState::read,
                .sha256 = hex_of(sha256(size == 0 ? part.bytes : part.name + ' ' + std::to_string(size))),
                .size = static_cast<std::int64_t>(size + part.bytes.size()),
                .problem = part.problem,
                .created_at = links_.clock()};
  std::vector<Text> faults;
  if (file.problem.empty() &&
      (receipt == Receipt::none ? read(file, part, faults) : read_receipt(file, part, receipt)))
    part.bytes.clear();
  if (faults.empty() && !file.problem.empty()) faults = {file.problem};

  if (!file.problem.empty()) file.state = FileState::quarantined;
  file.id = store_->receive(file, part.bytes, {}, {});
  links_.announce(*channel_, file, faults);
  return file;
}

void FileSender::take(Seen& seen) {
  std::unique_lock turn_at_inbox(*links_.shared_inbox, std::defer_lock);
  if (!siblings_.empty()) turn_at_inbox.lock();
  const RemoteFile& remote = seen.file;
  std::string bytes;
  Text problem;
  try {
    if (remote.size > bank_file_bytes_max)
      problem = say_bank_file("bank_file_too_large", bank_file_bytes_max >> 20U);
    else
      bytes = transport().fetch(remote);
  } catch (const TransportFailure& failure) {
    if (failure.cause != TransportFailure::Cause::file) throw;
    // A sibling has taken it.
    if (!siblings_.empty() && std::ranges::count(transport().list(), remote.name, &RemoteFile::name) == 0)
      return;
    problem = verbatim(failure.what());
  }
  const bool fetched = problem.empty();
  if (fetched && !remote.whole && bytes.size() != remote.size) return;  // it has grown meanwhile
  auto parts = fetched ? channel_->packing.unpacked({remote.name, std::move(bytes)})
                       : std::vector<UnpackedFile>{{remote.name, "", false, problem}};
  auto shelf = FileTransport::Shelf::archive;
  for (UnpackedFile& part : parts)
    if (record(std::move(part), fetched ? 0 : remote.size).state == FileState::quarantined)
      shelf = FileTransport::Shelf::quarantine;
  failpoint("before_file_archive");
  try {
    transport().put_away(remote.name, shelf, base32(links_.ids()));
    seen = {};
  } catch (const TransportFailure& failure) {
    if (failure.cause != TransportFailure::Cause::file) throw;
    log_warning("bank_file_not_moved", {{"connector", channel_->connector}, {"why", failure.what()}});
    seen.taken = true;
  }
}

void FileSender::collect() {
  if (links_.testing()) return;
  auto listed = transport().list();
  std::erase_if(listed, [](const RemoteFile& one) { return one.is_unfinished(); });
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
