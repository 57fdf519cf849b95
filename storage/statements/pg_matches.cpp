#include "storage/statements/pg_matches.hpp"

#include "domain/archived.hpp"
#include "storage/statements/pg_parts.hpp"
#include "text/catalogue/banks/reconciliation.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace settled {
namespace {
constexpr const char* listed_ids = "select unnest($2::bigint[]) as id";

Refusal no_such_match(std::int64_t id) {
  return {Errc::not_found, input::subject, say_reconciliation("no_match", id),
          say_reconciliation("a_listed_match")};
}

MatchView match_with_id(StatementWork& work, std::int64_t id) {
  return read_matches(work, "m.id = $1", std::to_string(id)).at(0);
}

/// The first of these that is not open.
std::optional<Refusal> not_open(StatementWork& work, AccountId account, ItemName::Of side,
                                const std::vector<std::int64_t>& ids) {
  const bool lines = side == ItemName::Of::line;
  const auto missing = work.run(
      "select unnest($3::bigint[]) except select id from reconciliation_open_items where account_id = $1 and "
      "is_line = $2 order by 1 limit 1",
      to_string(account.uuid), lines, array_text(ids));
  if (missing.empty()) return std::nullopt;
  const auto id = number_in(missing[0][0]);
  return Refusal{Errc::already_resolved, lines ? "/lines" : "/entries",
                 lines ? say_reconciliation("line_not_open", id) : say_reconciliation("entry_not_open", id),
                 say_reconciliation("open_items_of_proof")};
}
}  // namespace

std::vector<MatchView> read_matches(StatementWork& work, const std::string& which, const std::string& value) {
  std::vector<MatchView> matches;
  for (const auto& row : work.run(fmt::format(R"(
         select m.id, m.account_id, m.state, m.reason, m.amount, m.decided_by, m.at,
                cardinality(m.lines), cardinality(m.entries), m.lines[1:{0}], m.entries[1:{0}],
                (select value_date from bank_statement_lines where id = m.lines[1])
                - (select at::date from ledger_entries where account_id = m.account_id and version = m.entries[1]), m.fee
         from reconciliation_matches m where {1})",
                                              MatchView::items_shown, which),
                                  value)) {
    const Account account = read_our_account(work, {uuid_in(row[1])}).value();
    MatchView& match =
        matches.emplace_back(MatchView{.id = number_in(row[0]),
                                       .account = account.id,
                                       .currency = account.currency,
                                       .state = match_state_from(row[2].c_str()).value(),
                                       .reason = match_reason_from(row[3].c_str()).value(),
                                       .amount = number_in(row[4]),
                                       .value_days = row[11].as<int>(0),
                                       .line_count = number_in(row[7]),
                                       .entry_count = number_in(row[8]),
                                       .items = view_lines(work, account, listed_ids, row[9].c_str()),
                                       .by = row[5].c_str(),
                                       .at = micros_from(row[6].c_str()),
                                       .fee = number_in(row[12])});
    for (ItemView& entry : view_entries(work, account, listed_ids, row[10].c_str()))
      match.items.push_back(std::move(entry));
  }
  return matches;
}

Result<MatchView> make_match(StatementWork& work, HandMatch& request, const std::string& by) {
  const std::string reason(to_string(MatchReason::by_hand));
  if (request.suggestion != 0) {
    const auto found = work.run(
        "delete from reconciliation_matches where id = $1 and state = 'suggested' returning account_id, "
        "lines, entries",
        request.suggestion);
    if (found.empty()) return no_such_match(request.suggestion);
    request = {{uuid_in(found[0][0])}, numbers_in(found[0][1]), numbers_in(found[0][2]), request.suggestion};
  }
  const auto account = read_our_account(work, request.account);
  if (!account)
    return Refusal{Errc::not_found, "/account", say_reconciliation("not_our_account", request.account.text()),
                   say_reconciliation("nostro_or_treasury")};
  for (auto* ids : {&request.lines, &request.entries}) {
    std::sort(ids->begin(), ids->end());
    ids->erase(std::unique(ids->begin(), ids->end()), ids->end());
  }
  if (auto refusal = not_open(work, account->id, ItemName::Of::line, request.lines))
    return std::move(*refusal);
  if (auto refusal = not_open(work, account->id, ItemName::Of::entry, request.entries))
    return std::move(*refusal);

  const auto id = to_string(account->id.uuid), lines = array_text(request.lines),
             entries = array_text(request.entries);
  const auto sums = work.one(
      fmt::format(R"(
      select {}, {}, min(day), max(day) from (
        select v.minor as line, 0 as entry, v.day {} union all
        select 0, amount, day from {} v where account_id = $1 and version = any($3::bigint[])) items)",
                  bounded("sum(line)"), bounded("sum(entry)"), best_lines_of(listed_ids), entries_sql),
      id, lines, entries);
  if (work.one("select bool_or(v.evidence) and not bool_and(v.evidence) and min(v.minor) < 0 and "
               "max(v.minor) > 0" +
                   best_lines_of(listed_ids) + "where v.account_id = $1",
               id, lines)[0]
          .as<bool>(false))
    return Refusal{Errc::invalid_value, "/lines", say_reconciliation("evidence_against_a_file"),
                   say_reconciliation("accept_it_first")};
  if (!work.run("select" + best_lines_of(listed_ids) + R"(
          join reconciliation_open_items o on o.account_id = $1 and not o.is_line and o.id = any($3::bigint[])
          where o.lacks_line and not v.evidence)",
                id, lines, entries)
           .empty())
    return Refusal{Errc::invalid_value, "/lines", say_reconciliation("entry_needs_evidence"),
                   say_reconciliation("accept_it_first")};
  const auto at_bank = number_in(sums[0]), in_books = number_in(sums[1]);
  if (at_bank != in_books)
    return Refusal{Errc::invalid_value, "/lines",
                   say_reconciliation("sums_of_match_differ", format_for_people(at_bank, account->currency),
                                      format_for_people(in_books, account->currency)),
                   say_reconciliation("equal_sums")};
  work.run(
      "delete from reconciliation_open_items where account_id = $1 and "
      "id = any(case when is_line then $2::bigint[] else $3::bigint[] end)",
      id, lines, entries);
  // A suggestion keeps its id.
  const auto made = work.one(R"(
      insert into reconciliation_matches(id, account_id, amount, first_day, last_day, state, reason, lines, entries, decided_by)
      overriding system value
      values (coalesce(nullif($9::bigint, 0), nextval('reconciliation_matches_id_seq')), $1, $2, $3, $4, 'matched', $5, $6, $7, $8)
      returning id)",
                             id, in_books, std::string(sums[2].c_str()), std::string(sums[3].c_str()), reason,
                             lines, entries, by, request.suggestion);
  note_matched_returns(work, id, "m.id = " + std::to_string(number_in(made[0])));
  return match_with_id(work, number_in(made[0]));
}

Result<MatchView> undo_match(StatementWork& work, std::int64_t id, const std::string& by) {
  constexpr const char* undo =
      "update reconciliation_matches set state = 'undone', decided_by = $2, at = now()";
  if (work.run(reopening(undo, "id = $1"), id, by).affected_rows() == 0)
    work.run(std::string(undo) + " where id = $1 and state = 'suggested'", id, by);
  if (!work.run("select from reconciliation_matches where id = $1 and state = 'matched'", id).empty())
    return in_the_archive();
  auto found = read_matches(work, "m.id = $1", std::to_string(id));
  if (found.empty()) return no_such_match(id);
  return std::move(found.front());
}
}  // namespace settled
