#include "storage/statements/pg_statement_reader.hpp"

#include "domain/archived.hpp"
#include "security/secrets/file_cipher.hpp"
#include "storage/pg/database_actor.hpp"
#include "storage/statements/pg_files.hpp"
#include "storage/statements/pg_matches.hpp"
#include "storage/statements/pg_words.hpp"
#include "text/catalogue/banks/reconciliation.hpp"

#include <fmt/format.h>

namespace settled {
namespace {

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
    return {.refusal = {Errc::not_found, input::subject,
                        say_reconciliation("not_our_account", q.account.text()),
                        say_reconciliation("nostro_or_treasury")}};
  if (!work.run("select from archive_end where nullif($1, '')::date < last_at::date", q.day).empty())
    return {.refusal = in_the_archive()};
  auto proof = read_proof(work, *account, q.day, true);
  if (!proof)
    return {.refusal = {Errc::not_found, input::subject,
                        say_reconciliation("no_statement_yet", q.account.text()),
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

PgPolicy statement_policy(const ListMatches& q) { return q.id != 0 ? pg_policy::long_read : pg_policy::list; }
PgPolicy statement_policy(const OneOf<ListStatementFiles, ListReports> auto&) { return pg_policy::list; }
PgPolicy statement_policy(const auto&) { return pg_policy::long_read; }
}  // namespace

StatementReaderActor::behavior_type pg_statement_reader(DatabaseUrl database_url,
                                                        const StatementFiles& files) {
  const auto answer = [files](ActorSession& session, const auto& q) {
    return answer_in(session, statement_policy(q), [&](pqxx::work& tx) {
      StatementWork work(session.connection(), tx);
      return found(work, q, files);
    });
  };
  // A transaction may wait for a bucket.
  constexpr const char* settings = "set idle_in_transaction_session_timeout = '10min'; set work_mem = '32MB'";
  return database_actor<StatementReaderActor>(ActorSession(std::move(database_url), settings), answer);
}
}  // namespace settled
