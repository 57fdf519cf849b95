#include "runtime/recovery/records_seen.hpp"

#include "domain/access/access.hpp"
#include "domain/access/access_key.hpp"
#include "domain/access/departure.hpp"
#include "domain/access/identity.hpp"
#include "domain/compliance/compliance_records.hpp"
#include "domain/recovery/restored_nettings.hpp"
#include "runtime/process/data_folder.hpp"
#include "telemetry/log.hpp"

#include <algorithm>
#include <fstream>
#include <iomanip>
#include <sstream>
#include <utility>

namespace settled {
namespace {
constexpr const char* key_was_revoked = "revoked";
constexpr const char* decided_at_a_bank = "decided";

const char* verb_of(const Record& record) {
  if (may_have_instructed(record)) return decided_at_a_bank;
  if (record.state == RecordState::proposed) return "proposed";
  if (record.state == RecordState::rejected) return "rejected";
  if (record.removed()) return "removed";
  return record.version == 1 ? "created" : "changed";
}

std::string subject_of_freeze(const Record& record) {
  const Freeze freeze = freeze_from(record);
  if (freeze.is_of_all()) return {};
  return freeze.account ? freeze.account.text() : freeze.customer.text();
}
}  // namespace

bool RecordsSeen::Change::is_in(const Records& records) const {
  if (verb == key_was_revoked) {
    const auto key = access_key_from(records, name);
    return !key || key->revoked_at != 0;
  }
  const auto versions = records.history(kind, name);
  return std::any_of(versions.begin(), versions.end(),
                     [this](const Record& one) { return one.version == version && one.at == at; });
}

bool RecordsSeen::Change::removes_a_client() const { return kind == client_type.name && verb == "removed"; }

std::string RecordsSeen::Change::sentence() const {
  const auto what = kind + ' ' + name +
                    (client.empty() ? "" : (kind == freeze_type.name ? " of " : " of client ") + client);
  if (verb == key_was_revoked) return what + " was revoked after the backup; settled has revoked it again";
  if (removes_a_client()) return what + " was removed after the backup; settled has removed it again";
  return what + " was " + verb + " by " + by + " at " + rfc3339(at) +
         (verb == decided_at_a_bank ? "; a settlement bank may have executed it"
                                    : "; this must be done again");
}

// The file has the installation's id, and then a line for each change.
RecordsSeen::RecordsSeen(const std::filesystem::path& data_dir, std::string books, bool in_quarantine)
    : file_(data_dir / "records_seen"), books_(std::move(books)) {
  std::ifstream in(file_);
  std::string known, list;
  if (!(in >> known) || known != books_) return;
  for (Change one; in >> list >> one.kind >> std::quoted(one.name) >> one.version >> one.at >> one.verb >>
                   std::quoted(one.by) >> std::quoted(one.client);)
    if (list == "seen")
      seen_.push_back(one);
    else if (in_quarantine)
      lost_.push_back(one);
}

void RecordsSeen::write() const {
  std::ostringstream out;
  out << books_ << '\n';
  for (const auto& [list, changes] : {std::pair("seen", &seen_), {"lost", &lost_}})
    for (const Change& one : *changes)
      out << list << ' ' << one.kind << ' ' << std::quoted(one.name) << ' ' << one.version << ' ' << one.at
          << ' ' << one.verb << ' ' << std::quoted(one.by) << ' ' << std::quoted(one.client) << '\n';
  try {
    write_whole_file(file_, out.str());
  } catch (const std::exception& e) {
    // A full disk must not stop the ledger writer. The next change writes all of it again.
    log_warning("records_seen_not_written", {{"why", e.what()}});
  }
}

std::vector<RecordsSeen::Change> RecordsSeen::newest_of(const Records& records) {
  std::vector<Change> all;
  for (const RecordType& type : record_types())
    for (const auto name : records.names(type.name)) {
      const Record& last = records.history(type.name, name).back();
      Change& change = all.emplace_back(
          Change{last.kind, last.name, last.version, last.at, verb_of(last), last.changed_by, {}});
      if (type.name == freeze_type.name)
        change.client = subject_of_freeze(records.history(type.name, name).front());
      // A key also ends with its client, without a new version of its own record.
      if (const auto key = type.name == key_type.name ? access_key_from(records, name) : std::nullopt) {
        change.client = key->client;
        if (key->revoked_at != 0) change.verb = key_was_revoked;
      }
    }
  return all;
}

void RecordsSeen::saw(const Records& records) {
  auto newest = newest_of(records);
  const std::lock_guard lock(mutex_);
  if (std::exchange(compares_, false)) {
    for (const Change& one : seen_)
      if (!one.is_in(records) && std::find(lost_.begin(), lost_.end(), one) == lost_.end())
        lost_.push_back(one);
    std::stable_partition(lost_.begin(), lost_.end(), [](const Change& one) {
      return one.kind == key_type.name || one.kind == client_type.name;
    });
  }
  seen_ = std::move(newest);
  write();
}

std::vector<std::string> RecordsSeen::lost() const {
  const std::lock_guard lock(mutex_);
  std::vector<std::string> sentences;
  sentences.reserve(lost_.size());
  for (const Change& one : lost_) sentences.push_back(one.sentence());
  return sentences;
}

std::vector<SeenPayment> RecordsSeen::lost_for_the_list() const {
  const std::lock_guard lock(mutex_);
  std::vector<SeenPayment> rows;
  for (const Change& one : lost_) {
    const bool is_freeze = one.kind == freeze_type.name;
    if (one.verb == key_was_revoked || one.removes_a_client() || one.verb == "rejected" ||
        (is_freeze && one.client.empty() && one.name.starts_with(restore_freeze_prefix)))
      continue;
    // The proposal of a list may follow a version that held at once. That of a freeze is one to lift it.
    const bool is_control = (is_freeze || one.kind == screening_list_type.name) && one.verb != "removed";
    rows.push_back({.kind = SeenAs::record,
                    .at = one.at,
                    .mark = one.sentence(),
                    .reference = one.kind + '/' + one.name + '/' + std::to_string(one.version),
                    .connector = one.kind,
                    .name = one.name,
                    .payer = is_freeze ? one.client : "",
                    .payee = is_control ? "control" : ""});
  }
  return rows;
}

bool RecordsSeen::has_lost(std::string_view kind) const {
  const std::lock_guard lock(mutex_);
  return std::ranges::any_of(lost_, [&](const Change& one) { return one.kind == kind; });
}

bool RecordsSeen::may_have_lost_an_instruction() const {
  const std::lock_guard lock(mutex_);
  return std::ranges::count(lost_, decided_at_a_bank, &Change::verb) > 0;
}

std::vector<std::string> RecordsSeen::keys_that_came_back(const Records& records) const {
  const std::lock_guard lock(mutex_);
  std::vector<std::string> ids;
  for (const Change& one : lost_)
    if (one.verb == key_was_revoked && !one.is_in(records)) ids.push_back(one.name);
  return ids;
}

std::vector<std::string> RecordsSeen::clients_that_came_back(const Records& records) const {
  const std::lock_guard lock(mutex_);
  std::vector<std::string> names;
  for (const Change& one : lost_)
    if (const Record* client =
            one.removes_a_client() ? records.in_force(one.kind, one.name, one.at) : nullptr;
        client && client == records.in_force(one.kind, one.name, from_now_on))
      names.push_back(one.name);
  return names;
}

std::vector<std::string> RecordsSeen::identities_that_came_back(const Records& records) const {
  const std::lock_guard lock(mutex_);
  std::vector<std::string> names;
  for (const TokenIdentity& identity : token_identities(records)) {
    const Micros made_at =
        records.history(identity_type.name, identity.name)[static_cast<std::size_t>(identity.version - 1)].at;
    const auto has_ended_it = [&](const Change& one) {
      return one.at > made_at &&
             (one.kind == identity_type.name ? one.name == identity.name
                                             : one.removes_a_client() && one.name == identity.client);
    };
    if (std::ranges::any_of(lost_, has_ended_it)) names.push_back(identity.name);
  }
  return names;
}

}  // namespace settled
