#include "storage/rows/pg_incidents.hpp"

#include "storage/pg/pg_parameters.hpp"
#include "text/json/json_text.hpp"
#include "text/json/json_value.hpp"

#include <algorithm>
#include <charconv>

namespace settled {
namespace {
/// More payments are not counted for one answer.
constexpr std::int64_t counted_at_bank_max = 50'000;

std::int64_t number(const JsonValue& object, std::string_view name) {
  const JsonValue* member = object.member(name);
  ensure(member != nullptr, "a recorded incident has its members");
  std::int64_t value = 0;
  std::from_chars(member->text.data(), member->text.data() + member->text.size(), value);
  return value;
}

Currency recorded_currency(const std::string& code) {
  const auto currency = currency_from(code);
  ensure(static_cast<bool>(currency), "a recorded currency is one we know");
  return *currency;
}

const std::string columns =
    "select id, connector, (extract(epoch from opened_at) * 1000000)::bigint, "
    "coalesce((extract(epoch from closed_at) * 1000000)::bigint, 0), owner, most_in_doubt, failed, notes, "
    "cause, phrase from incidents ";

Incident incident_from(const pqxx::row& row) {
  Incident incident{.id = {uuid_from(row[0].c_str()).value()},
                    .connector = row[1].c_str(),
                    .opened_at = row[2].as<std::int64_t>(),
                    .closed_at = row[3].as<std::int64_t>(),
                    .owner = row[4].c_str(),
                    .most_in_doubt = row[5].as<std::int64_t>(),
                    .failed = {},
                    .notes = {},
                    .cause = Text::from_stored(row[9].c_str()).value_or(verbatim(row[8].c_str()))};
  const auto failed = json_value_from(row[6].c_str()), notes = json_value_from(row[7].c_str());
  ensure(failed && notes, "a recorded incident has its JSON");
  for (const JsonValue& sum : failed->below)
    incident.failed.add(
        {recorded_currency(sum.member("currency")->text), number(sum, "minor"), number(sum, "count")});
  for (const JsonValue& note : notes->below)
    incident.notes.push_back({number(note, "at"), note.member("by")->text, note.member("text")->text});
  return incident;
}
}  // namespace

void write_incident(pqxx::transaction_base& tx, const Incident& i) {
  const auto failed = json_array(i.failed.amounts, [](const Sum& sum) {
    return JsonObject{}
        .text("currency", sum.currency.code())
        .number("minor", sum.minor)
        .number("count", sum.count)
        .done();
  });
  const auto notes = json_array(i.notes, [](const IncidentNote& note) {
    return JsonObject{}.number("at", note.at).text("by", note.by).text("text", note.text).done();
  });
  tx.exec_params0(
      "insert into incidents(id, connector, opened_at, closed_at, owner, most_in_doubt, failed, notes, "
      "cause, phrase) "
      "values ($1, $2, " +
          time_param(3) + ", " + time_param(4) +
          ", $5, $6, $7, $8, $9, $10) on conflict (id) do update set closed_at = excluded.closed_at, owner = "
          "excluded.owner, "
          "most_in_doubt = excluded.most_in_doubt, failed = excluded.failed, notes = excluded.notes, "
          "cause = excluded.cause, phrase = excluded.phrase",
      to_string(i.id.uuid), i.connector, i.opened_at, i.closed_at, i.owner, i.most_in_doubt, failed, notes,
      i.cause.in(Lang::en), i.cause.stored());
}

std::vector<Incident> read_open_incidents(pqxx::transaction_base& tx) {
  std::vector<Incident> open;
  for (const auto& row : tx.exec(columns + "where closed_at is null")) open.push_back(incident_from(row));
  return open;
}

MoneyAtBanks read_money_at_banks(pqxx::transaction_base& tx) {
  MoneyAtBanks all;
  std::int64_t counted = 0;
  for (const auto& row : tx.exec(R"(
         select connector, status = 'CONFIRMING', currency, count(*),
                least(sum(amount), 9223372036854775807)::bigint,
                coalesce((extract(epoch from min(unknown_since)) * 1000000)::bigint, 0),
                coalesce((extract(epoch from min(next_cut_off)) * 1000000)::bigint, 0)
         from (select connector, status, currency, amount, unknown_since, next_cut_off
               from settlement_transactions
               where status in ('FUNDS_LOCKED', 'CONFIRMING')
                 and (status = 'FUNDS_LOCKED' or unknown_since is not null)
               limit )" + std::to_string(counted_at_bank_max) +
                                 R"() counted
         group by 1, 2, 3 order by 1, 2, 3)")) {
    if (all.banks.empty() || all.banks.back().connector != row[0].c_str())
      all.banks.push_back({.connector = row[0].c_str(), .in_doubt = {}, .waiting = {}});
    MoneyAtBank& bank = all.banks.back();
    const bool in_doubt = row[1].as<bool>();
    const auto count = row[3].as<std::int64_t>();
    counted += count;
    (in_doubt ? bank.in_doubt : bank.waiting)
        .add({recorded_currency(row[2].c_str()), row[4].as<std::int64_t>(), count});
    // The earliest of all currencies; 0 is none.
    const auto earliest = [](Micros& one, Micros other) {
      if (other != 0 && (one == 0 || other < one)) one = other;
    };
    if (in_doubt)
      earliest(bank.oldest_at, row[5].as<std::int64_t>());
    else
      earliest(bank.first_cut_off, row[6].as<std::int64_t>());
  }
  if (counted >= counted_at_bank_max)
    for (MoneyAtBank& bank : all.banks) bank.in_doubt.more = bank.waiting.more = true;
  return all;
}

IncidentPage read_incidents(pqxx::transaction_base& tx, const ListIncidents& q) {
  const auto or_null = [](const Uuid& id) { return id ? std::optional(to_string(id)) : std::nullopt; };
  IncidentPage page;
  for (const auto& row : tx.exec_params(
           columns + "where ($1 = '' or (closed_at is null) = ($1 = 'open')) and ($2 = '' or connector = $2) "
                     "and ($3::uuid is null or id = $3) and ($4::uuid is null or id < $4) order by id desc "
                     "limit $5",
           q.state, q.connector, or_null(q.id.uuid), or_null(q.before), q.limit + 1)) {
    if (page.items.size() == static_cast<std::size_t>(q.limit)) {
      page.next = page.items.back().incident.id.uuid;
      break;
    }
    page.items.push_back({.incident = incident_from(row), .in_doubt = {}, .waiting = {}});
  }
  const auto open = [](const IncidentView& view) { return view.incident.closed_at == 0; };
  if (std::none_of(page.items.begin(), page.items.end(), open)) return page;
  const auto money = read_money_at_banks(tx);
  for (IncidentView& view : page.items)
    if (const auto* bank = open(view) ? money.find(view.incident.connector) : nullptr) {
      view.in_doubt = bank->in_doubt;
      view.waiting = bank->waiting;
    }
  return page;
}
}  // namespace settled
