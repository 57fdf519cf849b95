#include "storage/statements/pg_statement_reader.hpp"

#include "domain/archived.hpp"
#include "security/secrets/file_cipher.hpp"
#include "storage/statements/pg_files.hpp"
#include "storage/statements/pg_matches.hpp"
#include "storage/statements/pg_words.hpp"
#include "text/catalogue/reconciliation.hpp"

#include <fmt/format.h>

namespace settled {
namespace {
using StatementReaderSelf = StatementReaderActor::stateful_pointer<PgStatementReaderState>;

std::string text_or_empty(AccountId account) { return account ? to_string(account.uuid) : ""; }

std::string page_of_ids(const char* id, std::int64_t before, int limit) {
  return fmt::format(" and ({1} = 0 or {0} < {1}) order by {0} desc limit {2}", id, before, limit + 1);
}

StatementFilesFound found(StatementWork& work, const ReadStatementFile& q, const StatementFiles&) {
  auto file = read_file(work, q.id);
  if (!file) return {.refusal = no_such_file(q.id)};
  return {.files = {std::move(*file)}};
}

StatementFilesFound found(StatementWork& work, const ListStatementFiles& q, const StatementFiles&) {
  const auto which = fmt::format(
      "($1 = '' or exists (select from bank_statements where file_id = f.id and account_id = nullif($1, "
      "'')::uuid)) "
      "{} order by f.id desc limit {}",
      q.before ? "and f.id < '" + to_string(q.before) + '\'' : "", q.limit + 1);
  StatementFilesFound page{.files = read_files(work, which, text_or_empty(q.account))};
  if (const auto* last = cut_to(page.files, q.limit)) page.next = last->id.uuid;
  return page;
}

StatementLinesFound found(StatementWork& work, const ReadStatementLines& q, const StatementFiles&) {
  if (read_files(work, "f.id = $1", to_string(q.file.uuid)).empty()) return {.refusal = no_such_file(q.file)};
  StatementLinesFound page{.lines = read_lines(work, q.file, q.after, q.limit + 1)};
  if (const auto* last = cut_to(page.lines, q.limit)) page.next = last->id;
  return page;
}

StatementBytesFound found(StatementWork& work, const ReadStatementBytes& q, const StatementFiles& kept) {
  const auto files = read_files(work, "f.id = $1", to_string(q.file.uuid));
  if (files.empty()) return {.refusal = no_such_file(q.file)};
  const ImportedFile& file = files.front();
  const auto size = static_cast<std::size_t>(file.size), at = std::min(size, q.offset.value_or(0));
  if (!q.offset && size > ReadStatementBytes::bytes_max)
    return {.refusal = {Errc::missing_field, "?offset", say_reconciliation("file_in_pieces", size),
                        say_reconciliation("offset_of_piece", ReadStatementBytes::bytes_max)}};
  const auto count = std::min(size - at, ReadStatementBytes::bytes_max);
  const auto stored = [&](std::size_t from, std::size_t bytes) {
    if (file.object.empty()) return read_bytes(work, file, from, bytes);
    if (!kept.objects) throw std::runtime_error("statements.s3_url is not set");
    return kept.objects->read({file.object, file.object_version}, from, bytes);
  };
  try {
    return {.bytes = count == 0 ? "" : kept.cipher->content_of(stored, size, file.hash).read(at, count)};
  } catch (const SecurityError& e) {
    return {.refusal = {Errc::peer_unavailable, "", e.text}};
  } catch (const std::runtime_error& e) {
    if (file.object.empty()) throw;
    return {.refusal = {Errc::peer_unavailable, "", say_reconciliation("object_not_read", e.what())}};
  }
}

MatchesFound found(StatementWork& work, const ListMatches& q, const StatementFiles&) {
  const auto which =
      q.id != 0 ? fmt::format("$1 = '' and m.id = {}", q.id)
                : fmt::format("($1 = '' or m.account_id = nullif($1, '')::uuid) and m.state = '{}'{}",
                              to_string(q.state), page_of_ids("m.id", q.before, q.limit));
  MatchesFound page{.matches = read_matches(work, which, text_or_empty(q.account))};
  if (const auto* last = cut_to(page.matches, q.limit)) page.next = last->id;
  return page;
}

ProofFound found(StatementWork& work, const ReadProof& q, const StatementFiles&) {
  const auto account = read_our_account(work, q.account);
  if (!account)
    return {.refusal = {Errc::not_found, "path:id", say_reconciliation("not_our_account", q.account.text()),
                        say_reconciliation("nostro_or_treasury")}};
  if (!work.run("select from archive_end where nullif($1, '')::date < last_at::date", q.day).empty())
    return {.refusal = in_the_archive()};
  auto proof = read_proof(work, *account, q.day, true);
  if (!proof)
    return {.refusal = {Errc::not_found, "path:id", say_reconciliation("no_statement_yet", q.account.text()),
                        say_reconciliation("import_one")}};
  return {.proof = std::move(*proof)};
}

ReportsFound found(StatementWork& work, const ListReports& q, const StatementFiles&) {
  const auto which = q.account ? "r.account_id = $1::uuid"
                               : "$1 = '' and r.id in (select (select max(id) from reconciliation_reports "
                                 "where account_id = a.account_id) from reconciled_accounts a)";
  ReportsFound page{.reports = read_reports(work, which + page_of_ids("r.id", q.before, q.limit),
                                            text_or_empty(q.account))};
  if (const auto* last = cut_to(page.reports, q.limit)) page.next = last->id;
  return page;
}

InWords found(StatementWork& work, const DescribeProposal& q, const StatementFiles&) {
  return read_words(work, q.proposal);
}
InWords found(StatementWork& work, const DescribeAction& q, const StatementFiles&) {
  return read_words(work, q.action);
}

/// If the connection has died since the last question, it tries once more on a new one.
template <class Question>
auto answers(StatementReaderSelf self) {
  using Answer =
      decltype(found(std::declval<StatementWork&>(), std::declval<const Question&>(), StatementFiles{}));
  return [self](const Question& question) -> caf::result<Answer> {
    auto& state = self->state;
    for (;;) {
      const bool fresh = !state.db || state.db->outdated();
      try {
        if (fresh) state.db = connect_for_statements(state.database_url);
        StatementWork work(*state.db);
        work.run("set local statement_timeout = '45s'");
        return found(work, question, state.files);
      } catch (const std::exception& e) {
        state.db.reset();
        if (fresh) return caf::make_error(caf::sec::runtime_error, std::string("database: ") + e.what());
      }
    }
  };
}
}  // namespace

StatementReaderActor::behavior_type pg_statement_reader(StatementReaderSelf self, DatabaseUrl database_url,
                                                        StatementFiles files) {
  self->state.database_url = std::move(database_url);
  self->state.files = std::move(files);
  return {
      answers<ReadStatementFile>(self),  answers<ListStatementFiles>(self), answers<ReadStatementLines>(self),
      answers<ReadStatementBytes>(self), answers<ListMatches>(self),        answers<ReadProof>(self),
      answers<ListReports>(self),        answers<DescribeProposal>(self),   answers<DescribeAction>(self)};
}
}  // namespace settled
