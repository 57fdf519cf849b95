#include "storage/history/pg_seal_guard.hpp"

#include "storage/history/pg_partitions.hpp"
#include "storage/history/pg_sealed_records.hpp"
#include "storage/pg/pg_connect.hpp"
#include "text/catalogue/history.hpp"

#include <fmt/format.h>
#include <pqxx/pqxx>

#include <algorithm>

namespace settled {
namespace {
std::string words_of_reseal(pqxx::transaction_base& tx, Micros at, const std::string& reason) {
  return fmt::format("reseal\t{}\t{}\t{}", tx.exec1("select id from installation")[0].c_str(), at, reason);
}

/// The time of a reseal that is later than the anchor; 0: there is none. A former key may have leaked, so
/// only the present one counts.
Micros resealed_at(pqxx::transaction_base& tx, const SealAnchor& anchor) {
  if (anchor.keys.empty() || tx.exec1("select to_regclass('reseals')")[0].is_null()) return 0;
  for (const auto& row : tx.exec_params(
           "select at, reason, signature from reseals where at > $1 order by at desc", anchor.taken_at))
    if (const auto at = row[0].as<Micros>();
        is_signed_by(words_of_reseal(tx, at, row[1].c_str()), anchor.keys.front(), row[2].c_str()))
      return at;
  return 0;
}

/// The last of those that follow one another without a gap.
int newest_seal_number(pqxx::transaction_base& tx) {
  return tx
      .exec1(
          "select coalesce(min(number) filter (where sealed_at is null) - 1, max(number), 0) from seals")[0]
      .as<int>();
}

Text replaced_seal(pqxx::transaction_base& tx, const SealAnchor& anchor) {
  const int number = anchor.number();
  if (newest_seal_number(tx) >= number && line_of_seal(tx, number) == anchor.seal) return {};
  return resealed_at(tx, anchor) != 0 ? Text() : say_history("seal_replaced", number);
}

Text foreign_seal(pqxx::transaction_base& tx, const std::vector<std::string>& trusted) {
  const auto key_after = [&](const std::string& key) {
    return tx.exec_params1("select min(public_key) from seals where public_key > $1", key)[0].as<std::string>(
        "");
  };
  for (auto key = key_after(""); !key.empty() && !trusted.empty(); key = key_after(key))
    if (std::ranges::count(trusted, key) == 0) return say_history("seal_of_other_key", key);
  return {};
}

std::string words_of_archive(pqxx::transaction_base& tx, int seal) {
  return "archive\t" + line_of_seal(tx, seal);
}

/// Periods up to `end` are in no check and in no evidence.
Text false_archive(pqxx::transaction_base& tx, const SealAnchor& anchor, int end) {
  if (anchor.archived < 0 || end <= anchor.archived || resealed_at(tx, anchor) != 0) return {};
  const auto words = words_of_archive(tx, end);
  for (const auto& row : tx.exec_params("select signature from archives where seal = $1", end))
    for (const std::string& key : anchor.keys)
      if (is_signed_by(words, key, row[0].c_str())) return {};
  return say_history("archive_not_ours", end);
}
}  // namespace

std::string signature_of_archive(pqxx::transaction_base& tx, const SealKey& key, int seal) {
  return key.sign(words_of_archive(tx, seal));
}

Text fault_of_seals(pqxx::transaction_base& tx, const SealAnchor& anchor) {
  if (anchor.is_awaited) return say_history("anchor_awaited");
  auto replaced = replaced_seal(tx, anchor);
  if (replaced.empty()) replaced = false_archive(tx, anchor, end_of_archive(tx).seal);
  return replaced.empty() ? foreign_seal(tx, anchor.keys) : replaced;
}

void reseal(const DatabaseUrl& url, const SealKey& key, const SealAnchor& former, const std::string& reason) {
  const auto db = pg_connect(url);
  pqxx::work tx(*db);
  const Micros at = std::max(wall_time(), former.taken_at + 1);
  tx.exec_params0("insert into reseals values ($1, $2, $3, $4, $5) on conflict do nothing", at, reason,
                  former.seal, key.public_key(), key.sign(words_of_reseal(tx, at, reason)));
  tx.commit();
}

SealGuard::SealGuard(SealAnchor kept, const SealKey& key, std::function<void(const SealAnchor&)> keep,
                     std::shared_ptr<ArchiveStore> shared)
    : keep_(std::move(keep)),
      shared_(std::move(shared)),
      kept_(kept),
      knows_shared_(!shared_),
      anchor_(std::move(kept)) {
  anchor_.keys = key.trusted();
  anchor_.is_awaited = shared_ && anchor_.seal.empty();
  if (anchor_.is_awaited) store(anchor_);
}

bool SealGuard::follow(pqxx::transaction_base& tx) {
  const std::lock_guard one_at_a_time(following_);
  auto next = anchor();
  // Before the comparison, so that seals which are removed meanwhile do not move the anchor back.
  const SealAnchor newest{line_of_seal(tx, newest_seal_number(tx))};
  const Micros resealed = resealed_at(tx, next);
  const int archived = end_of_archive(tx).seal;
  auto replaced = replaced_seal(tx, next);
  if (replaced.empty()) replaced = false_archive(tx, next, archived);
  const bool holds = replaced.empty() && knows_shared_;
  if (holds) next.archived = archived;
  if (holds && (resealed != 0 || newest.number() > next.number())) {
    next.seal = newest.seal;
    next.taken_at = std::max({wall_time(), resealed, next.taken_at});
  }
  auto found = replaced.empty() ? foreign_seal(tx, next.keys) : replaced;
  {
    const std::lock_guard lock(mutex_);
    anchor_ = next;
    fault_ = std::move(found);
  }
  store(std::move(next));
  return holds;
}

void SealGuard::store(SealAnchor next) {
  try {
    if (next != kept_) keep_(next);
    kept_ = std::move(next);
    keep_failure_.clear();
  } catch (const std::runtime_error& full) {
    keep_failure_ = full.what();  // the check of the books must not fail for this
  }
}

void SealGuard::read_shared_copy() {
  const auto copy = SealAnchor::from(shared_->newest(SealAnchor::file_name));
  shared_seal_ = copy.seal;
  const std::scoped_lock both(following_, mutex_);
  if (copy.taken_at > anchor_.taken_at) anchor_ = {copy.seal, copy.taken_at, anchor_.keys, copy.archived};
  anchor_.is_awaited = false;
  knows_shared_ = true;
}

void SealGuard::look(pqxx::transaction_base& tx) {
  const std::lock_guard one_at_a_time(looking_);
  if (!knows_shared_) read_shared_copy();
  const bool holds = follow(tx);
  if (const auto now = anchor(); holds && shared_ && now.seal != shared_seal_) {
    shared_->put(SealAnchor::file_name, now.text(), wall_time() + micros(std::chrono::days(366)));
    shared_seal_ = now.seal;
  }
  const std::lock_guard lock(following_);
  if (!keep_failure_.empty()) throw std::runtime_error(keep_failure_);
}

Text SealGuard::fault() const {
  const std::lock_guard lock(mutex_);
  return fault_;
}

SealAnchor SealGuard::anchor() const {
  const std::lock_guard lock(mutex_);
  return anchor_;
}

}  // namespace settled
