#include "storage/statements/pg_words.hpp"

#include "domain/books/journal_entry.hpp"
#include "domain/records/decisions.hpp"
#include "domain/records/json_fields.hpp"
#include "domain/recovery/recovery_records.hpp"
#include "domain/rules/funding.hpp"
#include "storage/recovery/pg_lost_items.hpp"
#include "storage/rows/pg_settlement_row.hpp"
#include "text/catalogue/approvals.hpp"
#include "text/catalogue/house/books.hpp"
#include "text/catalogue/house/work.hpp"

#include <sstream>

namespace settled {
namespace {
/// Of each side of a match, and of the payments of a list.
constexpr std::size_t described_max = 50;

AccountOf accounts_in(StatementWork& work) {
  return [&work](AccountId id) -> std::optional<Account> {
    const auto rows =
        work.run("select " + account_columns + " from accounts where id = $1", to_string(id.uuid));
    return rows.empty() ? std::nullopt : std::optional(account_from_row(rows[0]));
  };
}

void describe_items(StatementWork& work, const HandMatch& items, std::vector<Text>& out) {
  constexpr const char* listed = "select unnest($2::bigint[]) as id";
  const auto account = read_our_account(work, items.account);
  if (!account) return;
  const auto first = [](const std::vector<std::int64_t>& ids) {
    return array_text(std::span(ids).first(std::min(ids.size(), described_max)));
  };
  const auto or_dash = [](const std::string& text) { return text.empty() ? "-" : text; };
  const auto size_of = [&](const ItemView& item) {
    const Currency currency = account->currency;
    const auto minor = parse_amount(item.amount.substr(item.amount.starts_with('-') ? 1 : 0), currency);
    const auto size = minor ? format_for_people(*minor, currency) : item.amount;
    return item.amount.starts_with('-') ? say_approval("money_out", size) : say_approval("money_in", size);
  };
  const auto lines = view_lines(work, *account, listed, first(items.lines)),
             entries = view_entries(work, *account, listed, first(items.entries));
  for (const ItemView& line : lines)
    out.push_back(say_approval("line_of_bank", size_of(line), line.day, or_dash(line.party),
                               or_dash(line.text), or_dash(line.reference)));
  for (const ItemView& entry : entries)
    out.push_back(say_approval("entry_of_ours", size_of(entry), entry.day, or_dash(entry.party),
                               or_dash(entry.reference)));
  if (const auto more = items.lines.size() + items.entries.size() - lines.size() - entries.size(); more > 0)
    out.push_back(say_approval("and_more", more));
}

void describe_break(StatementWork& work, BreakId id, std::vector<Text>& out) {
  for (const auto& row :
       work.run("select account_id, item_kind, settlement_id, detail, item_id from breaks where id = $1",
                to_string(id.uuid))) {
    out.push_back(say_approval("break_says", row[3].c_str()));
    HandMatch own{.account = {uuid_in(row[0])}};
    if (const auto item = item_in(row)) {
      if (item->of == ItemName::Of::line) own.lines = {item->id};
      if (item->of == ItemName::Of::entry) own.entries = {item->id};
      describe_items(work, own, out);
    }
    for (const auto& payment :
         work.run("select " + settlement_columns + " from settlement_transactions where id = $1",
                  to_string(uuid_in(row[2]))))
      for (Text& sentence : payment_in_words(settlement_from_row(payment), accounts_in(work)))
        out.push_back(std::move(sentence));
  }
}

/// Two files may tell one credit, and a line that names no account gives no sign of that.
void warn_of_equal_credit(StatementWork& work, const Record& closing, std::vector<Text>& out) {
  constexpr const char* equal = R"(
      select name from (select distinct on (name) * from records
                        where kind = 'break_closing' and name <> $1 and at > now() - interval '31 days' order by name, version desc) r
      where state <> 'rejected' and $2::json ->> 'credit' = $2::json ->> 'book_to' and $2::json ->> 'credit' <> 'suspense'
        and nullif(value, '')::jsonb @> jsonb_build_object('credit', $2::json ->> 'credit', 'amount', $2::json ->> 'amount') limit 1)";
  for (const auto& row : work.run(equal, closing.name, closing.value))
    out.push_back(say_approval("equal_credit", row[0].c_str()));
}

/// A funding by hand and a line of the bank need share neither amount nor reference.
void warn_of_fundings(StatementWork& work, const Record& proposal, std::vector<Text>& out) {
  const bool by_hand = proposal.kind == funding_type.name;
  const auto id = AccountId::from(
      text_of(json_value_from(proposal.value).value_or(JsonValue{}), by_hand ? "account" : "credit"));
  const auto account = id ? accounts_in(work)(*id) : std::nullopt;
  if (!account || (account->kind != AccountKind::wallet && account->kind != AccountKind::vostro)) return;
  for (const auto& row :
       work.run("select amount, at::date, reference from " + fundings_around("current_date") +
                    " funded where $2 or not proved order by at desc limit 3",
                to_string(id->uuid), by_hand))
    out.push_back(say_approval("recent_funding", format_for_people(number_in(row[0]), account->currency),
                               row[1].c_str(), row[2].c_str()));
}

/// Names the customers who have lately got about as much as a break has lost, unless one of them bears it.
void warn_of_undone_funding(StatementWork& work, const Record& closing, std::vector<Text>& out) {
  constexpr const char* funded = R"(
      with near as (
        select a.id as account, j.amount, j.currency, coalesce(j.value_date, j.at::date) as day, j.id, abs(j.amount + b.posting) as distance,
               (select bool_or(own.end_to_end_id = its.end_to_end_id and own.end_to_end_id <> '') from bank_statement_lines own, bank_statement_lines its
                where b.item_kind = 'line' and own.id = b.item_id
                  and j.for_item_kind = 'line' and its.id = j.for_item_id) is true as has_its_reference
        from breaks b
        join journal_entries j on j.id > first_id_at(b.opened_at - interval '31 days') and j.currency = b.currency
                              and (j.kind = 'funding' or j.booked_as = 'owner') and abs(j.amount + b.posting) <= j.amount / 10
        join accounts a on a.id = j.account_id and a.kind in ('wallet','vostro')
        where b.id = $1 and b.posting < 0 and b.settlement_id is null)
      select account, amount, currency, day, count(*) over () from near where $2 not in (select type_id('acc', account) from near)
      order by has_its_reference desc, distance, id desc limit 3)";
  const auto rows =
      work.run(funded, to_string(BreakId::from(closing.name).value().uuid), book_to_of(closing));
  for (const auto& row : rows)
    out.push_back(
        say_approval("loss_may_undo_funding", account_in_words({uuid_in(row[0])}, accounts_in(work)),
                     format_for_people(number_in(row[1]), *currency_from(row[2].c_str())), row[3].c_str()));
  if (const auto more = rows.empty() ? 0 : rows[0][4].as<std::size_t>() - rows.size(); more > 0)
    out.push_back(say_approval("and_more", more));
}

void describe_closing(StatementWork& work, const Record& closing, std::vector<Text>& out) {
  warn_of_equal_credit(work, closing, out);
  warn_of_undone_funding(work, closing, out);
  describe_break(work, BreakId::from(closing.name).value(), out);
}

/// An earlier request about one of the same payments may have said the opposite.
void describe_earlier_requests(StatementWork& work, ActionId id, std::vector<Text>& out) {
  constexpr const char* earlier = R"(
      select before.kind, before.verdict, before.requested_by, before.state
      from operator_actions own, lateral (select * from operator_actions where id < own.id order by id desc limit 200) before
      where own.id = $1 and array_remove(before.settlements || before.settlement_id, null) && (own.settlements || own.settlement_id)
      order by before.id desc limit 3)";
  for (const auto& row : work.run(earlier, to_string(id.uuid))) {
    const OperatorAction action{.kind = action_kind_from(row[0].c_str()).value(), .verdict = row[1].c_str()};
    out.push_back(say_work("work_asked_before", row[2].c_str(), row[3].c_str(),
                           action_in_words(action, {}, accounts_in(work)).sentences.front()));
  }
}

/// Each line gets the warnings of a closing that would book the same.
void describe_entry(StatementWork& work, const Record& proposal, std::vector<Text>& out) {
  constexpr const char* equal = R"(
      select name from (select distinct on (name) * from records
                        where kind = 'journal_entry' and name <> $1 and at > now() - interval '31 days' order by name, version desc) r
      where state <> 'rejected' and nullif(value, '')::jsonb -> 'lines' @> ($2::jsonb -> 'lines') limit 1)";
  for (const auto& row : work.run(equal, proposal.name, proposal.value))
    out.push_back(say_books("words_equal_entry", row[0].c_str()));
  const JournalEntry entry = journal_entry_from(proposal);
  for (const auto& line : entry.lines) {
    ClosingEntries booked{{std::abs(line.amount), entry.currency}};
    (line.amount > 0 ? booked.debit : booked.credit) = line.account;
    const Record closing{.name = entry.item.text(),
                         .value = break_closing_value("", {}, line.account.text(), "", booked)};
    warn_of_fundings(work, closing, out);
    if (entry.item && line.kind != AccountKind::suspense) describe_closing(work, closing, out);
  }
}
}  // namespace

InWords read_words(StatementWork& work, const Record& proposal) {
  if (is_of_recovery(proposal))
    return recovery_in_words(proposal, read_lost_items(work.transaction()), accounts_in(work));
  InWords words = booking_in_words(proposal, accounts_in(work));
  warn_of_fundings(work, proposal, words.sentences);
  if (proposal.kind == hand_match_type.name) describe_items(work, hand_match_from(proposal), words.sentences);
  if (proposal.kind == break_closing_type.name) describe_closing(work, proposal, words.sentences);
  if (proposal.kind == journal_entry_type.name) describe_entry(work, proposal, words.sentences);
  return words;
}

InWords read_words(StatementWork& work, ActionId id) {
  const auto rows = work.run(
      "select kind, verdict, array_to_string(settlements || settlement_id, ' ') from operator_actions where "
      "id = $1",
      to_string(id.uuid));
  if (rows.empty()) return {};
  OperatorAction action{
      .id = id, .kind = action_kind_from(rows[0][0].c_str()).value(), .verdict = rows[0][1].c_str()};
  std::istringstream ids(rows[0][2].c_str());
  for (std::string one; ids >> one;) action.settlements.push_back({uuid_from(one).value()});
  std::vector<Settlement> payments;
  for (const SettlementId one :
       std::span(action.settlements).first(std::min(action.settlements.size(), described_max)))
    for (const auto& row :
         work.run("select " + settlement_columns + " from settlement_transactions where id = $1",
                  to_string(one.uuid)))
      payments.push_back(settlement_from_row(row));
  InWords words = action_in_words(action, payments, accounts_in(work));
  describe_earlier_requests(work, id, words.sentences);
  return words;
}
}  // namespace settled
