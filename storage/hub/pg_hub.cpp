#include "storage/hub/pg_hub.hpp"

#include "domain/hub/hub_events.hpp"
#include "storage/pg/database_actor.hpp"
#include "storage/pg/pg_columns.hpp"
#include "storage/pg/pg_connect.hpp"
#include "storage/pg/pg_parameters.hpp"
#include "storage/rows/pg_filter.hpp"

#include <pqxx/pqxx>

#include <algorithm>
#include <map>
#include <thread>

namespace settled {
namespace {
constexpr int hub_events_at_once = 100;

Micros time_of(const pqxx::field& field) { return field.is_null() ? 0 : micros_from(field.c_str()); }

/// A recorded word that this version does not know is a fault of ours.
template <class T>
T known(const T& found) {
  ensure(static_cast<bool>(found), "a recorded word is one that we know");
  return found;
}
Money money_of(const pqxx::row& row, const char* amount) {
  return {row[amount].as<std::int64_t>(), *known(currency_from(row["currency"].c_str()))};
}

// Reading.

HubNotice notice_from(const pqxx::row& row) {
  const std::string why = row["why"].c_str();
  return {.id = *known(uuid_from(row["id"].c_str())),
          .settlement = row["settlement"].as<std::int64_t>(),
          .participant = row["participant"].c_str(),
          .amount = money_of(row, "amount"),
          .reference = row["reference"].c_str(),
          .direction = *known(hub_direction_from(row["direction"].c_str())),
          .caller = row["caller"].c_str(),
          .at = time_of(row["at"]),
          .verdict = *known(hub_verdict_from(row["verdict"].c_str())),
          .why = Text::from_stored(why).value_or(verbatim(why)),
          .evidence = row["evidence"].as<bool>()};
}

HubAccount hub_account_from(const pqxx::row& row) {
  HubAccount one{.id = row["account"].as<std::int64_t>(),
                 .participant = row["participant"].as<std::int64_t>(),
                 .name = row["name"].c_str(),
                 .state = *known(hub_state_from(row["state"].c_str())),
                 .net = {},
                 .rest = row["rest"].as<std::int32_t>()};
  if (const std::string amount = row["unknown_amount"].c_str(); !amount.empty())
    one.unknown = UnknownMoney{amount, row["currency"].c_str()};
  else
    one.net = money_of(row, "net");
  return one;
}

HubCase case_from(const pqxx::row& row) {
  HubCase one{.id = row["id"].as<std::int64_t>(),
              .read_at = time_of(row["read_at"]),
              .quorum_at = time_of(row["quorum_at"]),
              .reminded_at = time_of(row["reminded_at"]),
              .late_at = time_of(row["late_at"]),
              .trouble = row["trouble"].c_str()};
  one.hub.id = one.id;
  one.hub.created_at = time_of(row["created_at"]);
  if (const std::string state = row["state"].c_str(); !state.empty())
    one.hub.state = *known(hub_state_from(state));
  return one;
}

/// Adds the accounts, notices and steps of these settlements.
void read_parts(pqxx::work& tx, std::vector<HubCase>& cases) {
  std::map<std::int64_t, HubCase*> by_id;
  std::string ids;
  for (HubCase& one : cases) {
    by_id.emplace(one.id, &one);
    ids += (ids.empty() ? "" : ",") + std::to_string(one.id);
  }
  if (ids.empty()) return;
  const auto of = [&](const pqxx::row& row) -> HubCase& {
    return *by_id.at(row["settlement"].as<std::int64_t>());
  };
  for (const auto& row :
       tx.exec("select * from hub_accounts where settlement in (" + ids + ") order by settlement, account"))
    of(row).hub.accounts.push_back(hub_account_from(row));
  for (const auto& row : tx.exec("select * from hub_notices where settlement in (" + ids + ") order by id"))
    of(row).notices.push_back(notice_from(row));
  for (const auto& row :
       tx.exec("select * from hub_steps where settlement in (" + ids + ") order by settlement, number"))
    of(row).steps.push_back({.number = row["number"].as<std::int64_t>(),
                             .to = *known(hub_state_from(row["to_state"].c_str())),
                             .intended_at = time_of(row["intended_at"]),
                             .answered_at = time_of(row["answered_at"]),
                             .answer = row["answer"].c_str()});
}

HubCasesFound answer(pqxx::work& tx, const ReadHubCase& q) {
  HubCasesFound found;
  for (const auto& row : tx.exec_params("select * from hub_settlements where id = $1", q.settlement))
    found.cases.push_back(case_from(row));
  read_parts(tx, found.cases);
  return found;
}

HubCasesFound answer(pqxx::work& tx, const ListHubCases& q) {
  HubCasesFound found;
  const std::string open = q.only_open ? "and state not in ('SETTLED', 'ABORTED') " : "";
  const auto read = [&](std::int64_t before, int most) {
    std::vector<HubCase> cases;
    for (const auto& row :
         tx.exec_params("select * from hub_settlements where ($1::bigint = 0 or id < $1) " + open + "and " +
                            in_period("created_at", q.filter.created) + " order by id desc limit $2",
                        before, most))
      cases.push_back(case_from(row));
    return cases;
  };
  found.next = fill_page(
      found.cases, q.before, q.limit, read, [](const HubCase& one) { return one.id; },
      [&](const HubCase& one) { return q.filter.takes(outcome_of(one.hub.state)); });
  read_parts(tx, found.cases);
  return found;
}

// Events.

/// The event of a notice is kept once, also if the write is repeated.
void keep_hub_event(pqxx::work& tx, std::int64_t settlement, HubEvent event) {
  const auto number = tx.exec1("select nextval('hub_events_id_seq')")[0].as<std::int64_t>();
  tx.exec_params0(R"(
      insert into hub_events(id, settlement, kind, payload, notice, conflict, after_seq) overriding system value
      select $1, $2, $3, $4, $5, $6, coalesce(min(last_seq), 0) from ledger_writers on conflict do nothing)",
                  number, settlement, event.kind, event.payload.number("change", number).done(),
                  or_null(event.notice ? event.notice->id : Uuid{}), event.conflict);
}

/// Deletes the events that the chain has, and returns the oldest of the others.
HubEventsFound answer(pqxx::work& tx, const ReadHubEvents&) {
  tx.exec_params0(R"(
      delete from hub_events o where exists (
        select from events e
        where e.subject = $1::uuid and e.seq > o.after_seq and e.kind = o.kind
          and e.payload::json ->> 'change' = o.id::text
        offset 0))",
                  to_string(Uuid{}));
  HubEventsFound found;
  for (const auto& row :
       tx.exec_params("select * from hub_events order by id limit $1", hub_events_at_once)) {
    NoteEvent note{.kind = row["kind"].c_str(), .payload = row["payload"].c_str()};
    if (row["conflict"].as<bool>())
      note.conflict =
          notice_from(tx.exec_params1("select * from hub_notices where id = $1", row["notice"].c_str()));
    found.events.push_back({row["settlement"].as<std::int64_t>(), std::move(note)});
  }
  return found;
}

// Writing.

HubCaseKept answer(pqxx::work& tx, const KeepHubCase& q, const HubPolicy& policy) {
  const HubCase& one = q.facts;
  const auto before = read_hub_case(tx, one.id).value_or(HubCase{});
  tx.exec_params0(
      "insert into hub_settlements(id, state, created_at, read_at, quorum_at, reminded_at, late_at, trouble) "
      "values ($1, $2, " +
          time_param(3) + ", " + time_param(4) + ", " + time_param(5) + ", " + time_param(6) + ", " +
          time_param(7) + R"(, $8)
        on conflict (id) do update
        set state = excluded.state, created_at = excluded.created_at, read_at = excluded.read_at,
            quorum_at = excluded.quorum_at, reminded_at = excluded.reminded_at, late_at = excluded.late_at,
            trouble = excluded.trouble)",
      one.id, one.read_at == 0 ? std::string() : std::string(to_string(one.hub.state)), one.hub.created_at,
      one.read_at, one.quorum_at, one.reminded_at, one.late_at, one.trouble);
  for (const HubAccount& account : one.hub.accounts)
    tx.exec_params0(R"(
        insert into hub_accounts(settlement, account, participant, name, state, net, currency, rest,
                                 unknown_amount)
        values ($1, $2, $3, $4, $5, $6, $7, $8, $9)
        on conflict (settlement, account) do update
        set participant = excluded.participant, name = excluded.name, state = excluded.state,
            net = excluded.net, currency = excluded.currency, rest = excluded.rest,
            unknown_amount = excluded.unknown_amount)",
                    one.id, account.id, account.participant, account.name,
                    std::string(to_string(account.state)), account.net.minor,
                    account.unknown ? account.unknown->currency : std::string(account.net.currency.code()),
                    account.rest, account.unknown ? account.unknown->amount : std::string());
  for (const HubNotice& notice : q.judged)
    tx.exec_params0("update hub_notices set verdict = $2, why = $3 where id = $1 and verdict = 'unverified'",
                    to_string(notice.id), std::string(to_string(notice.verdict)), notice.why.stored());
  for (HubEvent& event : events_between(before, read_hub_case(tx, one.id).value(), policy))
    keep_hub_event(tx, one.id, std::move(event));
  return {};
}

/// The notice that stands under this reference.
HubNotice standing(pqxx::work& tx, const HubNotice& asked) {
  return notice_from(tx.exec_params1(
      "select * from hub_notices where participant = $1 and reference = $2 and verdict <> 'refused'",
      asked.participant, asked.reference));
}

/// The notices of its settlement that have its participant and its reference.
std::vector<HubNotice> namesakes(pqxx::work& tx, const HubNotice& notice) {
  std::vector<HubNotice> found;
  for (const auto& row :
       tx.exec_params("select * from hub_notices where settlement = $1 and participant = $2 and reference = "
                      "$3 and id <> $4",
                      notice.settlement, notice.participant, notice.reference, to_string(notice.id)))
    found.push_back(notice_from(row));
  return found;
}

HubNoticesKept answer(pqxx::work& tx, const KeepHubNotices& q) {
  HubNoticesKept kept;
  for (const HubNotice& notice : q.notices) {
    // The hub may have said nothing about its settlement yet.
    tx.exec_params0("insert into hub_settlements(id) values ($1) on conflict do nothing", notice.settlement);
    const auto added = tx.exec_params(
        "insert into hub_notices(id, settlement, participant, amount, currency, reference, direction, "
        "caller, "
        "at, verdict, why) values ($1, $2, $3, $4, $5, $6, $7, $8, " +
            time_param(9) + ", $10, $11) on conflict do nothing returning id",
        to_string(notice.id), notice.settlement, notice.participant, notice.amount.minor,
        std::string(notice.amount.currency.code()), notice.reference,
        std::string(to_string(notice.direction)), notice.caller, notice.at,
        std::string(to_string(notice.verdict)), notice.why.stored());
    if (!added.empty()) keep_hub_event(tx, notice.settlement, event_of_notice(notice, namesakes(tx, notice)));
    if (!added.empty() || notice.verdict == HubVerdict::refused) {
      kept.answers.push_back({.notice = notice});
      continue;
    }
    // Perhaps our own, whose commit had happened although its answer was lost.
    auto before = standing(tx, notice);
    const bool ours = before.id == notice.id;
    if (!repeats(before, notice))
      keep_hub_event(tx, notice.settlement, event_of_taken_reference(notice, before));
    kept.answers.push_back({.notice = std::move(before), .replayed = !ours});
  }
  return kept;
}

HubCaseKept answer(pqxx::work& tx, const KeepHubStep& q) {
  const HubStepTaken& step = q.step;
  tx.exec_params0(
      "insert into hub_steps(settlement, number, to_state, intended_at, answered_at, answer) values ($1, $2, "
      "$3, " +
          time_param(4) + ", " + time_param(5) +
          ", $6) on conflict (settlement, number) do update set answered_at = excluded.answered_at, answer = "
          "excluded.answer",
      q.settlement, step.number, std::string(to_string(step.to)), step.intended_at, step.answered_at,
      step.answer);
  return {};
}

// The actor.

PgPolicy hub_policy(const ListHubCases&) { return pg_policy::list; }
PgPolicy hub_policy(const ReadHubCase&) { return pg_policy::read; }
PgPolicy hub_policy(const auto&) { return pg_policy::repeatable_write; }
}  // namespace

HubBooksWithEvents::behavior_type pg_hub(const PgHubSettings& settings) {
  const auto patiently = [settings]<class Question>(ActorSession& session, const Question& q) {
    PgPolicy policy = hub_policy(q);
    policy.patience = settings.patience;
    return answer_in(session, policy, [&](pqxx::work& tx) {
      if constexpr (std::same_as<Question, KeepHubCase>)
        return answer(tx, q, settings.policy);
      else
        return answer(tx, q);
    });
  };
  return database_actor<HubBooksWithEvents>(ActorSession(settings.database_url), patiently);
}

std::optional<HubCase> read_hub_case(pqxx::work& tx, std::int64_t settlement) {
  auto found = answer(tx, ReadHubCase{settlement});
  return found.cases.empty() ? std::nullopt : std::optional(std::move(found.cases.front()));
}

}  // namespace settled
